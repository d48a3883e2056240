//! Splits Python into tokens. Code with wrong syntax gives tokens, too.

use crate::config::Span;

/// A name, a number, a text with its quotes, a comment, a line break or one other character.
#[derive(Debug, Clone, Copy)]
pub(super) struct PythonToken<'a> {
    pub(super) text: &'a str,
    pub(super) start: usize,
}

impl PythonToken<'_> {
    pub(super) fn place(&self) -> Span {
        Span::new(self.start, self.start + self.text.len())
    }

    /// The place between the quotes of a string.
    pub(super) fn content(&self) -> Option<Span> {
        ["\"\"\"", "'''", "\"", "'"].iter().find_map(|quote| {
            let content = self.text.strip_prefix(quote)?.strip_suffix(quote)?;
            let start = self.start + quote.len();
            Some(Span::new(start, start + content.len()))
        })
    }

    /// 1 for an opening bracket, and -1 for a closing one.
    pub(super) fn nesting(&self) -> isize {
        match self.text {
            "(" | "[" | "{" => 1,
            ")" | "]" | "}" => -1,
            _ => 0,
        }
    }
}

pub(super) fn tokens(text: &str) -> impl Iterator<Item = PythonToken<'_>> {
    let is_of_word = |c: char| c.is_alphanumeric() || c == '_';
    let mut rest = text;

    std::iter::from_fn(move || {
        rest = rest.trim_start_matches([' ', '\t', '\r', '\u{c}', '\u{feff}']);
        let length = match rest.chars().next()? {
            '#' => rest.find('\n'),
            '"' | '\'' => quoted_length(rest),
            // A backslash joins two lines.
            '\\' => rest.find('\n').map(|end| end + 1),
            first if is_of_word(first) => rest.find(|c| !is_of_word(c)),
            other => Some(other.len_utf8()),
        };

        let start = text.len() - rest.len();
        let (token, later) = rest.split_at(length.unwrap_or(rest.len()));
        rest = later;
        Some(PythonToken { text: token, start })
    })
}

/// The length of the text in quotes at the start. `None` if it has no end.
fn quoted_length(text: &str) -> Option<usize> {
    let is_long = text.starts_with("\"\"\"") || text.starts_with("'''");
    let bytes = text.as_bytes();
    let quote = &bytes[..if is_long { 3 } else { 1 }];

    let mut at = quote.len();
    loop {
        match bytes.get(at)? {
            b'\\' => at += 2,
            _ if bytes[at..].starts_with(quote) => return Some(at + quote.len()),
            _ => at += 1,
        }
    }
}

/// The places of texts, comments and long numbers. Any of them can be a password.
pub(in crate::flink) fn possible_secrets(text: &str) -> Vec<Span> {
    let mut places: Vec<Span> = Vec::new();
    let mut has_open_field = false;

    for token in tokens(text) {
        let is_text = token.text.starts_with(['"', '\'', '#']);
        let is_number =
            token.text.len() > 3 && token.text.starts_with(|c: char| c.is_ascii_digit());
        has_open_field &= token.text != "\n";

        match places.last_mut() {
            Some(last) if has_open_field => last.end = token.place().end,
            _ if is_text || is_number => places.push(token.place()),
            _ => {}
        }
        // Since Python 3.12, a field of an f-string can contain the same quotes.
        has_open_field |= is_text && token.text.rfind('{') > token.text.rfind('}');
    }
    places
}
