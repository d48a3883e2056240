//! Masks the secrets of a configuration file, so that its lines can be shown.

use super::find::{merged, secrets};
use super::forms::private_keys;
use super::names::{HIDDEN, is_sensitive};
use crate::config::entries::Config;
use crate::config::source::{Source, Span, line_spans};
use crate::visible::with_line_breaks;

/// The places of the secret values of a configuration.
pub fn values(config: &Config) -> Vec<Span> {
    let secret = config.entries.iter().filter(|entry| entry.secret);
    secret.map(|entry| entry.value_span).collect()
}

/// The places of all secrets in a configuration file: `entries`, and those in comments and in lines
/// that no reader accepted.
pub fn spans(source: &Source, entries: &[Span]) -> Vec<Span> {
    let text = source.text.as_str();
    let mut spans: Vec<Span> = entries.to_vec();
    let known_values = entries.iter().filter_map(|s| text.get(s.start..s.end));
    let mut aliases: Vec<&str> = known_values.filter_map(alias_name).collect();
    let mut secret_block: Option<Block> = None;
    let mut private_keys = private_keys(text.as_bytes()).into_iter().peekable();

    for line in line_spans(text) {
        let whole = &text[line.start..line.end];
        let indent = whole.len() - whole.trim_start().len();

        while private_keys.next_if(|key| key.end <= line.start).is_some() {}
        if let Some(key) = private_keys.peek()
            && key.start < line.start
        {
            spans.push(Span::new(line.start + indent, line.end));
            continue;
        }
        if let Some(block) = &mut secret_block
            && block.contains(whole, indent)
        {
            block.awaits_argument &= !whole.trim_start().starts_with('-') || is_secret_flag(whole);
            spans.push(Span::new(line.start + indent, line.end));
            continue;
        }

        let inner = secrets(whole.as_bytes());
        let value_start = secret_of_line(whole);
        // The value can continue in lines with more indentation: a block scalar, a nested map, or a
        // text of several lines.
        let can_continue =
            value_start.is_some() || inner.last().is_some_and(|s| s.end == whole.len());
        let is_comment = whole.trim_start().starts_with('#');
        let awaits_argument = is_secret_flag(whole);
        secret_block = (can_continue && !is_comment || awaits_argument).then(|| Block {
            indent,
            is_key_alone: value_start.is_some_and(|at| whole[at..].trim().is_empty())
                && !is_empty_variable(whole),
            awaits_argument,
        });

        if let Some(start) = value_start {
            let value = whole[start..].trim_start();
            spans.push(Span::new(line.end - value.len(), line.end));
            aliases.extend(alias_name(value));
        }
        let values = inner
            .iter()
            .filter_map(|span| whole.get(span.start..span.end));
        aliases.extend(values.filter_map(alias_name));
        let in_file = |s: Span| Span::new(s.start + line.start, s.end + line.start);
        spans.extend(inner.into_iter().map(in_file));
    }

    spans.extend(secret_anchors(text, aliases));
    merged(spans)
}

fn alias_name(value: &str) -> Option<&str> {
    value.strip_prefix('*').map(anchor_name)
}

/// The name at the start of a text, after the `*` of an alias or the `&` of an anchor. A `&` in a
/// name is rare. It ends the name here, so that a line of many `&` does not take long.
fn anchor_name(text: &str) -> &str {
    let ends_name = |c: char| c.is_whitespace() || "&,[]{}".contains(c);
    text.split(ends_name).next().unwrap_or_default()
}

/// The values that the aliases of secret keys refer to. If Flink refuses the file, no entry has
/// them.
fn secret_anchors(text: &str, mut aliases: Vec<&str>) -> Vec<Span> {
    aliases.retain(|name| !name.is_empty());
    aliases.sort_unstable();
    aliases.dedup();
    if aliases.is_empty() {
        return Vec::new();
    }

    let secret_of_line = |line: Span| {
        let whole = &text[line.start..line.end];
        let is_secret = |at: &usize| {
            let name = anchor_name(&whole[at + 1..]);
            aliases.binary_search(&name).is_ok()
        };
        let mut anchors = whole.match_indices('&').map(|(at, _)| at);
        let first = anchors.find(is_secret)?;
        Some(Span::new(line.start + first, line.end))
    };
    line_spans(text).filter_map(secret_of_line).collect()
}

/// The lines below a secret key, which can belong to its value.
struct Block {
    /// The indentation of the key.
    indent: usize,
    /// True if the line of the key has no value. Then the next line can be the value, with any
    /// indentation.
    is_key_alone: bool,
    /// True from `- --password` to the next item of the list, which can look like a key and a value.
    awaits_argument: bool,
}

impl Block {
    /// True if a line belongs to the value.
    fn contains(&self, line: &str, indent: usize) -> bool {
        // After `? key`, the next line has the colon and the value.
        let is_value = line.trim_start().starts_with(':');
        let is_pair = || !is_value && (line.contains(": ") || line.trim_end().ends_with(':'));
        let is_argument = self.awaits_argument && line.trim_start().starts_with(['-', '#']);
        line.trim().is_empty()
            || indent > self.indent
            || is_argument
            || self.is_key_alone && !is_pair()
    }
}

/// True for `- TOKEN=`. The next item of the list is another variable.
fn is_empty_variable(line: &str) -> bool {
    line.trim_start().starts_with("- ") && line.trim_end().ends_with('=')
}

/// True for an item of a list that has only the name of a secret: `- --password`.
fn is_secret_flag(line: &str) -> bool {
    let item = line.split(" #").next().unwrap_or(line).trim();
    item.starts_with("- ")
        && !item.contains([':', '='])
        && is_sensitive(item.trim_end_matches(['"', '\'']))
}

/// The place after the sign that follows a sensitive word, or after the word itself if the sign is
/// missing (`s3.secret-key abc`).
fn secret_of_line(line: &str) -> Option<usize> {
    let sign = line.find([':', '=']).unwrap_or(line.len());
    let before_sign = &line[..sign];
    if !is_sensitive(before_sign) {
        return None;
    }

    let mut word_start = 0;
    for word in before_sign.split(char::is_whitespace) {
        let word_end = word_start + word.len();
        let rest = &before_sign[word_end..];
        if is_sensitive(word) && !rest.trim().is_empty() {
            return Some(word_end);
        }
        word_start = word_end + rest.chars().next().map_or(0, char::len_utf8);
    }

    Some(if sign < line.len() { sign + 1 } else { sign })
}

/// A text with masked secrets, which also converts offsets of the original text.
#[derive(Debug, Clone)]
pub struct Masked {
    /// The masked text.
    pub text: String,
    masks: Vec<Mask>,
}

#[derive(Debug, Clone)]
struct Mask {
    /// The place of the secret in the original text.
    secret: Span,
    /// The place of the mask in the masked text.
    mask: Span,
}

impl Masked {
    /// Masks the secrets at these places. A secret of several lines becomes one mask.
    pub fn new(text: &str, secrets: &[Span]) -> Self {
        Self::with_masks(text, secrets, |_| HIDDEN.to_owned())
    }

    /// Masks each line of a secret by itself, so that all lines keep their numbers.
    pub fn line_by_line(text: &str, secrets: &[Span]) -> Self {
        Self::with_masks(text, secrets, masked_lines)
    }

    fn with_masks(text: &str, secrets: &[Span], mask_of: fn(&str) -> String) -> Self {
        let mut masked = String::with_capacity(text.len());
        let mut masks = Vec::new();
        let mut at = 0;

        for &secret in secrets {
            let before = text.get(at..secret.start);
            let (Some(before), Some(value)) = (before, text.get(secret.start..secret.end)) else {
                continue;
            };
            masked.push_str(before);
            let start = masked.len();
            masked.push_str(&mask_of(value));
            let mask = Span::new(start, masked.len());
            masks.push(Mask { secret, mask });
            at = secret.end;
        }

        masked.push_str(&text[at..]);
        Self {
            text: with_line_breaks(&masked).into_owned(),
            masks,
        }
    }

    /// The place in the masked text for an offset of the original text. Inside of a secret, it is
    /// the start of the mask.
    pub fn offset(&self, original: usize) -> usize {
        let before = self
            .masks
            .partition_point(|mask| mask.secret.start <= original);
        let Some(Mask { secret, mask }) = self.masks[..before].last() else {
            return original.min(self.text.len());
        };

        if original < secret.end {
            return mask.start;
        }
        (mask.end + (original - secret.end)).min(self.text.len())
    }
}

/// A mask for each line of a secret, with the indentation of that line.
fn masked_lines(secret: &str) -> String {
    let mut masked = HIDDEN.to_owned();
    let rest = secret.find(['\n', '\r']).map_or("", |end| &secret[end..]);

    for line in rest.split_inclusive(['\n', '\r']) {
        let content = line.trim_end_matches(['\n', '\r']);
        let value = content.trim_start();
        masked.push_str(&content[..content.len() - value.len()]);
        if !value.is_empty() {
            masked.push_str(HIDDEN);
        }
        masked.push_str(&line[content.len()..]);
    }
    masked
}

#[cfg(test)]
mod tests {
    use super::super::super::decode::decode;
    use super::super::super::legacy;
    use super::{Masked, Source, spans, values};
    use crate::config::entries::{Config, Reader};

    #[test]
    fn lines_that_no_reader_took() {
        for text in [
            "s3.secret-key hush\n",
            "s3.secret-key\thush:x\n",
            "SECRET hush\n",
            "# the password is hush\n",
            "--- s3.secret-key:hush\n",
            "s3:\n  secret-key: \"a\n    hush\"\nbad: @x\n",
            "a: {b: {secret-key: hush, access-key: hush}}\nbad: @x\n",
            "args:\n- --password\n- 'hush: x'\n",
            "args:\n- --password\n# note: x\n- hush\n",
            "args:\n- --password # a note\n- hush\n",
            "args:\n- \"--db-pass\"\n- hush\n",
            "args:\n- --use-token\n- --password\n- 'hush: x'\n",
            "? s3.secret-key\n: hush\nbad: @x\n",
            "x: &a hush\npassword: *a # a note\nbad: @x\n",
            "x: &a hush\ny: {password: *a}\nbad: @x\n",
            "x: &a hush\ny: {password: *a, z: 1}\nbad: @x\n",
        ] {
            let config = Config::refused(String::new());
            let shown = Masked::new(text, &spans(&Source::new("x", text), &values(&config)));
            assert!(!shown.text.contains("hush"), "{}", shown.text);
        }
    }

    #[test]
    fn many_anchors_do_not_take_long() {
        let text = format!("password: *a\nbad {}\n", "&b".repeat(1_000_000));
        assert_eq!(spans(&Source::new("x", text), &[]).len(), 1);
    }

    #[test]
    fn dropped_lines_and_blocks_are_masked_too() {
        let text = "s3.secret-key:abc\nssl:\n  key-password: |\n    hush\n    hush\nother: x\n";
        let decoded = decode(text.as_bytes(), Reader::Legacy);
        let config = legacy::read(&decoded.text);
        let source = Source::new("x", text);
        let shown = Masked::new(text, &spans(&source, &values(&config)));
        assert!(
            !shown.text.contains("abc") && !shown.text.contains("hush"),
            "{}",
            shown.text
        );
        let at = text.find("other").expect("present");
        assert!(shown.text[shown.offset(at)..].starts_with("other"));
    }
}
