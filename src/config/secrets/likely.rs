//! Finds values that can be secrets, although `names` does not know their names: `STORAGE_KEY=...`, or a
//! random text. They are masked, but they are no finding, because `PARTITION_KEY` looks the same.

use super::generated::looks_generated;
use crate::config::source::{Span, floor_boundary, line_spans};

/// A variable with one of these words in its name can have a secret.
const SECRET_WORDS: [&str; 13] = [
    "AUTH", "CRED", "CREDS", "DSN", "KEYS", "LICENCE", "LICENSE", "PAT", "PIN", "PW", "PWD",
    "SALT", "SAS",
];

/// A random text is no secret if its name ends with one of these.
const HARMLESS_ENDS: &str = "\
    address bucket checksum class classname digest dir endpoint fingerprint host hostname id image jaruri \
    name namespace path quorum root servers tag topic version";

/// This many bytes show whether a text is random. The limit keeps the search linear.
const SAMPLE_LENGTH: usize = 128;

const QUOTES: [char; 2] = ['"', '\''];

/// True if the value of this variable or option must not be shown.
pub(crate) fn is_likely_secret(name: &str, value: &str) -> bool {
    has_secret_name(name, value) || is_random(name, value)
}

/// The places of such values in a file. It reads lines, so that it also works for templates and comments.
pub fn likely_secrets(text: &str) -> Vec<Span> {
    let mut places: Vec<Span> = Vec::new();
    // Kubernetes writes a variable as `name` and `value`, in any order.
    let (mut open_name, mut open_value) = (None, None);

    for pair in line_spans(text).flat_map(|line| pairs_of_line(text, line)) {
        if places.last().is_some_and(|last| pair.start < last.end) {
            continue;
        }

        let place = match pair.name {
            "name" => {
                let name = first_word(pair.value);
                open_name = Some(name);
                let value = open_value.take();
                value.and_then(|value| secret_place(text, name, &value))
            }
            "value" => {
                open_value = pair.begins_item.then_some(pair);
                let name = open_name.take().filter(|_| !pair.begins_item);
                secret_place(text, name.unwrap_or(pair.name), &pair)
            }
            name => secret_place(text, name, &pair),
        };
        places.extend(place);
    }
    places
}

/// `NAME=value` or `name: value`.
#[derive(Clone, Copy)]
struct Pair<'a> {
    name: &'a str,
    /// The rest of the line.
    value: &'a str,
    /// The place of the value in the file.
    start: usize,
    /// The column of the name.
    column: usize,
    /// True for the first key of an item: `- name` or `{name`.
    begins_item: bool,
    /// False for `image:tag`.
    is_separate: bool,
}

fn pairs_of_line(text: &str, line: Span) -> impl Iterator<Item = Pair<'_>> {
    let whole = text[line.start..line.end].trim_end();
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);

    whole.match_indices([':', '=']).map(move |(at, sign)| {
        let with_name = whole[..at].trim_end().trim_end_matches(QUOTES);
        let before = with_name.trim_end_matches(is_in_name);
        let name = &with_name[before.len()..];
        let before = before.trim_end_matches(QUOTES);

        let rest = &whole[at + 1..];
        let value = rest.trim_start();
        Pair {
            name,
            value,
            start: line.start + whole.len() - value.len(),
            column: before.len(),
            begins_item: before.trim_end().ends_with(['-', '{']),
            is_separate: sign == "=" || !rest.starts_with(|c: char| c.is_alphanumeric()),
        }
    })
}

fn secret_place(text: &str, name: &str, pair: &Pair<'_>) -> Option<Span> {
    let value = value_below(text, pair).unwrap_or(pair.value);
    let is_secret = has_secret_name(name, value) || pair.is_separate && is_random(name, value);
    is_secret.then(|| Span::new(pair.start, end_of_value(text, pair)))
}

/// The next line, if the value begins there.
fn value_below<'a>(text: &'a str, pair: &Pair<'_>) -> Option<&'a str> {
    let is_below = ["", "|", "|-", "|+", ">", ">-", ">+"].contains(&pair.value);
    if !is_below {
        return None;
    }

    let rest = &text[pair.start..];
    let line = line_spans(rest).nth(1)?;
    let line = &rest[line.start..line.end];
    (indentation(line) > pair.column).then(|| line.trim_start())
}

/// The end of the line, or of the last line below it that is indented further than the name.
fn end_of_value(text: &str, pair: &Pair<'_>) -> usize {
    let line_end = pair.start + pair.value.len();
    let below = &text[line_end..];
    let lines = line_spans(below).filter(|line| !below[line.start..line.end].trim().is_empty());
    let last = lines
        .take_while(|line| indentation(&below[line.start..line.end]) > pair.column)
        .last();
    line_end + last.map_or(0, |line| line.end)
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The beginning of a value, without its anchor and its quotes.
fn first_word(value: &str) -> &str {
    let sample = &value[..floor_boundary(value, SAMPLE_LENGTH)];
    let behind_anchor = sample.split_once(' ').filter(|_| sample.starts_with('&'));
    let text = behind_anchor.map_or(sample, |(_, rest)| rest);

    let ends_word = |c: char| c.is_whitespace() || ",:]}".contains(c) || QUOTES.contains(&c);
    let mut words = text.trim_start_matches(QUOTES).split(ends_word);
    words.next().unwrap_or("")
}

fn has_secret_name(name: &str, value: &str) -> bool {
    let word = first_word(value);
    // Whoever knows the address of a webhook can use it.
    if word.starts_with("http") && name.to_ascii_lowercase().contains("webhook") {
        return true;
    }

    // Flink's options can end with the name of a variable: `containerized.master.env.NAME`.
    let variable = name.rsplit('.').next().unwrap_or(name);
    let is_secret_word = |word: &str| {
        let word = word.trim_end_matches(|c: char| c.is_ascii_digit());
        SECRET_WORDS.contains(&word) || word.ends_with("KEY") || word.starts_with("PASS")
    };
    variable.split(['_', '-']).any(is_secret_word) && !says_nothing(value)
}

/// True for an empty value, a truth value, and a variable without a default.
fn says_nothing(value: &str) -> bool {
    let text = value.trim_end().trim_matches(QUOTES);
    let is_in_variable = |c: char| c.is_ascii_uppercase() || "$_{}()".contains(c);
    ["", "false", "true"].contains(&text)
        || text.starts_with('$') && text.chars().all(is_in_variable)
}

fn is_random(name: &str, value: &str) -> bool {
    let has_harmless_name = || {
        let lower = name.to_ascii_lowercase();
        HARMLESS_ENDS.split(' ').any(|end| lower.ends_with(end))
    };
    !name.is_empty() && looks_generated(first_word(value)) && !has_harmless_name()
}

#[cfg(test)]
mod tests {
    use super::likely_secrets;

    #[test]
    fn long_lines_do_not_take_long() {
        for piece in [
            "a=",
            "A_KEY=$",
            "value: ",
            "\"=",
            "a:\r",
            "{value: a, name: KEY}",
        ] {
            let text = piece.repeat(300_000);
            assert!(likely_secrets(&text).len() <= 1, "{piece}");
        }
    }
}
