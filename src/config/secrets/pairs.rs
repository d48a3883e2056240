//! Finds the names and values in a text, and the places of those that `likely` takes for secrets.
//!
//! The search reads lines, so that it also works for templates and comments.

use super::find::{end_of_argument, mask_spans, merged, secrets};
use super::generated::looks_generated;
use super::likely::{QUOTES, first_word, is_likely_secret};
use super::logins::find_logins;
use super::names::HIDDEN;
use crate::config::source::{Span, line_spans};

/// The places of the values that can be secrets.
pub fn likely_secrets(text: &str) -> Vec<Span> {
    let mut places: Vec<Span> = Vec::new();
    let mut variable = PodVariable::default();

    for pair in line_spans(text).flat_map(|line| pairs_of_line(text, line)) {
        if places.last().is_some_and(|last| pair.start < last.end) {
            continue;
        }

        let named_pair = match pair.name {
            "name" => variable.add_name(first_word(pair.value)),
            "value" => Some(variable.add_value(pair)),
            _ => Some(pair),
        };
        let place = named_pair.and_then(|pair| pair.secret_place(text));
        places.extend(place.into_iter().flat_map(|place| lines_of(text, place)));
    }

    places.extend(find_logins(text));
    places.extend(line_spans(text).filter_map(|line| random_comment(text, line)));
    merged(places)
}

/// The place of a random word that is a whole comment. People keep old keys in this way.
fn random_comment(text: &str, line: Span) -> Option<Span> {
    let written = text[line.start..line.end].trim_end();
    let word = written.trim_start().strip_prefix('#')?.trim_start();
    let end = line.start + written.len();
    (looks_generated(word) && !word.contains(':')).then(|| Span::new(end - word.len(), end))
}

/// Splits a place into its lines, so that a finding inside of it keeps its line number.
fn lines_of(text: &str, place: Span) -> impl Iterator<Item = Span> {
    let secret = &text[place.start..place.end];
    let lines = line_spans(secret).map(move |line| {
        let start = line.start + indentation(&secret[line.start..line.end]);
        Span::new(place.start + start, place.start + line.end)
    });
    lines.filter(|line| !line.is_empty())
}

/// The value of an option, with a mask for the whole or for each part that can be a secret.
pub(crate) fn without_likely_secrets(key: &str, value: &str) -> String {
    if is_likely_secret(key, value) {
        return HIDDEN.to_owned();
    }

    // A mask can cover the flag by which a later search would find a secret: `a=b;--password c`.
    let mut places = likely_secrets(value);
    if !places.is_empty() {
        places.extend(secrets(value.as_bytes()));
    }
    mask_spans(value, &merged(places))
}

/// Joins `name` and `value`, which a variable of Kubernetes has in any order.
#[derive(Default)]
struct PodVariable<'a> {
    name: Option<&'a str>,
    value: Option<Pair<'a>>,
}

impl<'a> PodVariable<'a> {
    /// Returns the variable if its value came first.
    fn add_name(&mut self, name: &'a str) -> Option<Pair<'a>> {
        self.name = Some(name);
        self.value.take().map(|value| Pair { name, ..value })
    }

    /// Returns the variable, which is called `value` until its name is known.
    fn add_value(&mut self, value: Pair<'a>) -> Pair<'a> {
        let before = value.before.trim_end_matches([' ', '"', '\'']);
        let comes_first = before.ends_with(['-', '{']);
        self.value = comes_first.then_some(value);

        let name = self.name.take().filter(|_| !comes_first);
        name.map_or(value, |name| Pair { name, ..value })
    }
}

/// `NAME=value` or `name: value`.
#[derive(Clone, Copy)]
struct Pair<'a> {
    /// The line up to the name.
    before: &'a str,
    name: &'a str,
    /// The rest of the line.
    value: &'a str,
    /// The place of the value in the text.
    start: usize,
    /// True if no blank stands before the value.
    is_one_word: bool,
}

fn pairs_of_line(text: &str, line: Span) -> impl Iterator<Item = Pair<'_>> {
    let whole = text[line.start..line.end].trim_end();
    let is_in_name = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);

    // The colons of `image:tag` and of `- volume:/path` separate no value. If a line has no sign, a
    // blank can stand for it.
    let item = whole.trim_start().strip_prefix("- ");
    let may_be_mount = item.is_some_and(|item| !is_item_with_key(item));
    let is_in_word = move |at: usize| {
        whole[at + 1..].starts_with(|c: char| c.is_alphanumeric() || may_be_mount && c == '/')
    };
    let signs = whole.match_indices([':', '=']);
    let signs = signs.filter(move |(at, sign)| {
        *sign == "=" || !is_in_word(*at) || whole[..*at].ends_with(char::is_uppercase)
    });
    let blank = whole.rmatch_indices(' ').take(1);
    let blank =
        blank.filter(|(at, _)| !whole.contains([':', '=']) && whole[..*at].contains(['.', '_']));

    signs.chain(blank).map(move |(at, sign)| {
        let with_name = whole[..at].trim_end().trim_end_matches(QUOTES);
        let before = with_name.trim_end_matches(is_in_name);
        let value = whole[at + 1..].trim_start();
        Pair {
            before,
            name: &with_name[before.len()..],
            is_one_word: sign != " " && !whole[at + 1..].starts_with(' '),
            value,
            start: line.start + whole.len() - value.len(),
        }
    })
}

/// True for the item `storage.key:/Xy1`, which is no mount: a key in Base64 has capitals.
fn is_item_with_key(item: &str) -> bool {
    item.split_once(':').is_some_and(|(name, value)| {
        name.ends_with(".key")
            && !name.contains('/')
            && first_word(value).contains(char::is_uppercase)
    })
}

impl Pair<'_> {
    fn secret_place(&self, text: &str) -> Option<Span> {
        // An empty flag, as in `-Dapp.key= -Xmx1g`.
        if self.name.starts_with('-') && !self.is_one_word && self.value.starts_with('-') {
            return None;
        }

        let value = self.value_below(text).map_or(self.value, without_own_value);
        is_likely_secret(self.name, value).then(|| Span::new(self.start, self.end(text)))
    }

    /// The next line, if the value begins there.
    fn value_below<'t>(&self, text: &'t str) -> Option<&'t str> {
        if !["|", "|-", "|+", ">", ">-", ">+", ""].contains(&self.value) {
            return None;
        }

        let rest = &text[self.start..];
        let line = line_spans(rest).nth(1)?;
        let line = &rest[line.start..line.end];
        let opens_map = self.value.is_empty() && (line.contains(": ") || line.ends_with(':'));
        (indentation(line) > self.column() && !opens_map).then(|| line.trim_start())
    }

    /// True for a flag, and for `NAME=value` in the middle of a command.
    fn is_argument(&self) -> bool {
        let command = self.before.trim_start_matches([' ', '\t', '#', '-']);
        let is_in_command = !command.is_empty() && !command.ends_with(QUOTES);
        self.is_one_word && (is_in_command || self.name.starts_with('-'))
    }

    /// The column of the name, or of the quote before it.
    fn column(&self) -> usize {
        self.before.trim_end_matches(QUOTES).len()
    }

    /// The end of the value: that of its last line, or that of its word in a command.
    fn end(&self, text: &str) -> usize {
        if self.is_argument() {
            return self.start + end_of_argument(self.value.as_bytes(), 0);
        }

        let line_end = self.start + self.value.len();
        let below = &text[line_end..];
        let lines = line_spans(below).map(|line| (&below[line.start..line.end], line.end));
        let last = lines
            .filter(|(line, _)| !line.trim().is_empty())
            .take_while(|(line, _)| indentation(line) > self.column())
            .last();
        line_end + last.map_or(0, |(_, end)| end)
    }
}

/// Only the key of a line that sets an option: its value is checked under that key. A line with `@`
/// stays whole, because it can be a login: `first.last:password@host`.
fn without_own_value(line: &str) -> &str {
    let key = line.split_once(':').map(|(key, _)| key);
    key.filter(|key| key.contains('.') && !key.contains(['/', ' ']) && !line.contains('@'))
        .unwrap_or(line)
}

fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

#[cfg(test)]
mod tests {
    use super::likely_secrets;

    #[test]
    fn long_lines_do_not_take_long() {
        for piece in [
            "a=",
            "A_KEY=a ",
            "value: ",
            "\"=",
            "a:\r",
            ",a:@",
            "curl -a\"",
            "{value: a, name: KEY}",
        ] {
            let places = likely_secrets(&piece.repeat(100_000));
            assert_eq!(places.is_empty(), !piece.contains("KEY"), "{piece}");
        }

        let item = format!("{}- {}", " ".repeat(100_000), "a.key:/a".repeat(100_000));
        assert_eq!(likely_secrets(&item), []);
    }
}
