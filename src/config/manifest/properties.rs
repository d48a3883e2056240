//! `FLINK_PROPERTIES` as the Docker images from 1.19 on read it (`process_flink_properties` in
//! `docker-entrypoint.sh`): they remove the spaces of each line, cut it at its first colon, and give it
//! to Flink as `-Dkey=value`. Up to 1.18 they append the lines to `flink-conf.yaml`.

use super::nested_keys::nested_keys;
use super::template::contains_any;
use crate::config::entries::{Config, Entry, Load, Note, NoteKind, Origin, Raw};
use crate::config::java;
use crate::config::secrets::is_sensitive;
use crate::config::source::{Span, line_spans};

/// Reads the lines of the variable.
pub(super) fn read(text: &str) -> Config {
    let mut config = Config {
        entries: Vec::new(),
        notes: Vec::new(),
        load: Load::Ok,
    };

    for line in line_spans(text) {
        if let Some(note) = equals_sign(text, line) {
            config.notes.push(note);
        } else if let Some(entry) = read_line(text, line) {
            config.notes.extend(lost_spaces(&entry));
            config.notes.extend(kept_comment(&entry));
            config.entries.push(entry);
        }
    }
    config.notes.extend(nested_keys(text));
    config
}

/// Notes `key=value`, of which the script makes `-Dkey=value=`.
fn equals_sign(text: &str, line: Span) -> Option<Note> {
    let sign = line.start + text[line.start..line.end].find('=')?;
    let span = trimmed(text, Span::new(line.start, sign));
    let key = &text[span.start..span.end];
    let is_in_key = |c: char| c.is_ascii_alphanumeric() || ".-".contains(c);

    (!key.is_empty() && key.chars().all(is_in_key)).then(|| Note {
        kind: NoteKind::EqualsInProperties(key.to_owned()),
        span,
    })
}

/// Notes a value whose spaces separate its parts. A size or a duration means the same without them.
fn lost_spaces(entry: &Entry) -> Option<Note> {
    let has_parts = entry.key.starts_with("env.java.") && entry.key.contains("opts")
        || entry.key.ends_with("jaas.config");
    let text = entry.text();
    let value = text.split(" #").next().unwrap_or("");

    // Docker Compose replaces `${FLAGS:?set them first}`.
    let written = value.split('$').next().unwrap_or("");
    (has_parts && written.trim().contains(' ')).then(|| Note {
        kind: NoteKind::SpacesInProperties(entry.key.clone()),
        span: entry.key_span,
    })
}

fn kept_comment(entry: &Entry) -> Option<Note> {
    let text = entry.text();
    let is_quoted = text.starts_with(['"', '\'']) && text.ends_with(['"', '\'']);
    (!is_quoted && contains_any(&text, &[" #", "\t#"])).then_some(Note {
        kind: NoteKind::CommentInProperties,
        span: entry.key_span,
    })
}

/// `None` for a line without a key.
fn read_line(text: &str, line: Span) -> Option<Entry> {
    let colon = line.start + text[line.start..line.end].find(':')?;
    let key_span = trimmed(text, Span::new(line.start, colon));
    let value_span = trimmed(text, Span::new(colon + 1, line.end));

    let key = &text[key_span.start..key_span.end];
    // A comment becomes a key that Flink does not read.
    if key.is_empty() || key.starts_with('#') {
        return None;
    }
    Some(Entry {
        secret: is_sensitive(key),
        key: key.to_owned(),
        key_span,
        raw: Raw::Str(text[value_span.start..value_span.end].to_owned()),
        value_span,
        origin: Origin::File,
    })
}

/// Ends each value at its first `#`, as a `flink-conf.yaml` does.
pub fn remove_comments(config: &mut Config) {
    config
        .notes
        .retain(|note| note.kind != NoteKind::CommentInProperties);

    for entry in &mut config.entries {
        if let Raw::Str(text) = &mut entry.raw
            && let Some((value, _)) = text.split_once('#')
        {
            let value = value.trim_end().to_owned();
            entry.value_span.end = entry
                .value_span
                .end
                .min(entry.value_span.start + value.len());
            *text = value;
        }
    }
}

/// The span without the white space around its text.
fn trimmed(text: &str, span: Span) -> Span {
    let raw = &text[span.start..span.end];
    let inner = java::trim(raw);
    let start = span.start + (inner.as_ptr() as usize - raw.as_ptr() as usize);
    Span::new(start, start + inner.len())
}
