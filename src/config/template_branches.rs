//! Finds the branches of conditions in a template of Jinja, Go or ERB, and the comments of Jinja.

use super::source::{Span, line_spans};

/// Further lines with conditions are ignored, and so are conditions that are nested deeper.
const MOST_STATEMENTS: usize = 10_000;
const MOST_LEVELS: usize = 16;

/// One branch of a condition. Both are known by the offset of the line that opens them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Branch {
    condition: usize,
    start: usize,
}

/// The conditions of a text.
#[derive(Debug)]
pub struct Branches {
    /// For each line with a statement, its offset and the branches that are open behind it.
    changes: Vec<(usize, Vec<Branch>)>,
}

/// What a statement does to a condition.
enum Statement {
    Begin,
    Alternative,
    End,
}

impl Branches {
    /// Only a statement at the start of a line counts.
    pub fn read(text: &str) -> Self {
        let statements = line_spans(text)
            .filter_map(|line| Some((line.start, statement_of(&text[line.start..line.end])?)));

        let mut changes = Vec::new();
        let mut open: Vec<Branch> = Vec::new();
        for (start, statement) in statements.take(MOST_STATEMENTS) {
            match (statement, open.last_mut()) {
                (Statement::Begin, _) => open.push(Branch {
                    condition: start,
                    start,
                }),
                (Statement::Alternative, Some(branch)) => branch.start = start,
                (Statement::End, Some(_)) => drop(open.pop()),
                (_, None) => continue,
            }
            changes.push((start, open.iter().copied().take(MOST_LEVELS).collect()));
        }
        Self { changes }
    }

    /// True if no file that the template becomes has the text at both offsets.
    pub fn exclude_each_other(&self, one: usize, other: usize) -> bool {
        let mut levels = self.open_at(one).iter().zip(self.open_at(other));
        levels.any(|(a, b)| a.condition == b.condition && a.start != b.start)
    }

    /// True if each such file with the text at `one` also has the text at `other`.
    pub fn implies(&self, one: usize, other: usize) -> bool {
        self.open_at(one).starts_with(self.open_at(other))
    }

    fn open_at(&self, offset: usize) -> &[Branch] {
        let count = self.changes.partition_point(|(start, _)| *start <= offset);
        self.changes[..count].last().map_or(&[], |(_, open)| open)
    }
}

/// True for a line that controls a template, and is no part of its result.
pub fn is_statement(line: &str) -> bool {
    line.trim_start().starts_with("{%") || statement_of(line).is_some()
}

/// True if a template can leave out lines of the text. This also sees forms that [`Branches`] cannot
/// follow, such as a condition in the middle of a line.
pub fn can_leave_out_lines(text: &str) -> bool {
    /// The first words of statements in Go's and Terraform's templates.
    const KEYWORDS: [&str; 7] = ["/*", "block ", "define ", "for ", "if ", "range ", "with "];

    let has_keyword_behind = |opener: &str| {
        let mut insides = text.split(opener).skip(1);
        insides.any(|inside| {
            let statement = inside.trim_start_matches(['-', '~', ' ']);
            KEYWORDS.iter().any(|word| statement.starts_with(word))
        })
    };
    let mut erb_tags = text.split("<%").skip(1);

    memchr::memchr2(b'{', b'<', text.as_bytes()).is_some()
        && (text.contains("{%")
            || erb_tags.any(|inside| !inside.starts_with('='))
            || has_keyword_behind("{{")
            || has_keyword_behind("%{")
            || !jinja_comments(text).is_empty())
}

/// What a line such as `{% else %}`, `{{- end }}` or `<% if x -%>` does.
fn statement_of(line: &str) -> Option<Statement> {
    let mut openers = ["{%", "{{", "<%"].iter();
    let inner = openers.find_map(|opener| line.trim_start().strip_prefix(opener))?;
    let words = inner.split(|c: char| !c.is_alphanumeric() && !"\"'._".contains(c));
    let mut words = words.filter(|word| !word.is_empty());
    let is_end = |word: &str| ["end", "endfor", "endif"].contains(&word);

    let first = words.next()?;
    if is_end(first) {
        return Some(Statement::End);
    }
    if ["elif", "else", "elsif", "when"].contains(&first) {
        return Some(Statement::Alternative);
    }

    // A loop can run without any round, too.
    let begins = ["case", "for", "if", "range", "unless", "with"].contains(&first)
        || words.clone().any(|word| word == "do");
    (begins && !words.any(is_end)).then_some(Statement::Begin)
}

/// The places of `{# ... #}`, in the order of the text.
pub fn jinja_comments(text: &str) -> Vec<Span> {
    let mut comments = Vec::new();
    let mut searched = 0;
    while let Some(start) = text[searched..].find("{#").map(|at| searched + at)
        && let Some(length) = text[start + 2..].find("#}")
    {
        searched = start + length + 4;
        // `${#list}` is a length in a shell.
        if !text[..start].ends_with('$') {
            comments.push(Span::new(start, searched));
        }
    }
    comments
}
