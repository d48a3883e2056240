//! Splits SQL into tokens, and leaves out its comments.

use crate::config::Span;

/// A word, a text or name with its quotes, a `{placeholder}` or one other character.
#[derive(Debug, Clone, Copy)]
pub(in crate::flink) struct SqlToken<'a> {
    pub(super) text: &'a str,
    pub(super) place: Span,
}

impl<'a> SqlToken<'a> {
    /// True for one of the words, in any case. `words` has spaces between them.
    pub(super) fn is(&self, words: &str) -> bool {
        words
            .split(' ')
            .any(|word| word.eq_ignore_ascii_case(self.text))
    }

    pub(super) fn is_string(&self) -> bool {
        self.text.starts_with('\'')
    }

    /// The text between the quotes of a string.
    pub(super) fn string_content(&self) -> Option<&'a str> {
        self.text.strip_prefix('\'')?.strip_suffix('\'')
    }

    /// A name without its backticks.
    pub(super) fn unquoted_name(&self) -> &'a str {
        self.text.trim_matches('`')
    }

    pub(super) fn is_name(&self) -> bool {
        self.text
            .starts_with(|c: char| c.is_alphabetic() || c == '_' || c == '`')
    }
}

/// The tokens in one part of a file.
pub(in crate::flink) fn tokens(file: &str, part: Span) -> Vec<SqlToken<'_>> {
    let mut all = Vec::new();
    let mut rest = &file[part.start..part.end];

    while let Some(first) = rest.chars().next() {
        let skipped = skipped_length(rest, first);
        let length = skipped.unwrap_or_else(|| token_length(rest, first));
        if skipped.is_none() {
            let start = part.end - rest.len();
            all.push(SqlToken {
                text: &rest[..length],
                place: Span::new(start, start + length),
            });
        }
        rest = &rest[length..];
    }
    all
}

/// The length of the comment or space at the start. In a string of Python, a backslash can write a
/// space.
fn skipped_length(text: &str, first: char) -> Option<usize> {
    let starts_with = |signs: &[&str]| text.get(..2).is_some_and(|start| signs.contains(&start));
    if starts_with(&["--", "//"]) {
        // In Python, `\n` ends the comment. Such a line becomes a token that fits no mistake.
        Some(length_with(text, "\n")).filter(|length| !text[..*length].contains("\\n"))
    } else if starts_with(&["/*"]) {
        Some(1 + length_with(&text[1..], "*/"))
    } else if starts_with(&["\\n", "\\t", "\\\n", "\\\r"]) {
        Some(2)
    } else {
        (first.is_whitespace() || first == '\u{feff}').then(|| first.len_utf8())
    }
}

fn token_length(text: &str, first: char) -> usize {
    let is_of_word = |c: char| c.is_alphanumeric() || "_$".contains(c);
    match first {
        '\'' | '"' | '`' => {
            // Two quotes in a row stand for one.
            let mut length = 0;
            while text[length..].starts_with(first) {
                length += length_with(&text[length..], &text[..1]);
            }
            length
        }
        // `#` begins the comment or the placeholder of a template.
        _ if ["#", "--", "//"].iter().any(|sign| text.starts_with(sign)) => length_with(text, "\n"),
        '{' => length_with(text, "}"),
        _ if is_of_word(first) => text.find(|c| !is_of_word(c)).unwrap_or(text.len()),
        _ => first.len_utf8(),
    }
}

/// The length up to and with the next `end` behind the first byte, or else that of the whole text.
fn length_with(text: &str, end: &str) -> usize {
    text[1..]
        .find(end)
        .map_or(text.len(), |at| 1 + at + end.len())
}

/// For each token, the number of round brackets that are open behind it.
pub(super) fn depths(tokens: &[SqlToken<'_>]) -> impl Iterator<Item = isize> {
    tokens.iter().scan(0, |depth, token| {
        *depth += isize::from(token.text == "(") - isize::from(token.text == ")");
        Some(*depth)
    })
}

/// The tokens up to the end of the first pair of round brackets.
pub(super) fn through_brackets<'t, 'a>(tokens: &'t [SqlToken<'a>]) -> Option<&'t [SqlToken<'a>]> {
    let end = depths(tokens)
        .zip(tokens)
        .position(|(depth, token)| depth == 0 && token.is(")"))?;
    Some(&tokens[..=end])
}

/// Splits a list at its own commas. Those in brackets, and in a type such as `MAP<INT, INT>`, do not
/// count.
pub(super) fn list_entries<'t, 'a>(list: &'t [SqlToken<'a>]) -> Vec<&'t [SqlToken<'a>]> {
    let (mut open_brackets, mut open_types) = (0_isize, 0_usize);
    let mut is_behind_type = false;

    let ends_entry = |token: &SqlToken<'_>| {
        open_brackets += isize::from(token.is("( [")) - isize::from(token.is(") ]"));
        open_types += usize::from(is_behind_type && token.is("<"));
        open_types = open_types.saturating_sub(usize::from(token.is(">")));
        is_behind_type = token.is("array map multiset row structured");
        token.is(",") && open_brackets == 0 && open_types == 0
    };
    list.split(ends_entry).collect()
}
