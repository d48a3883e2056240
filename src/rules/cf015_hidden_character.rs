//! CF015: a character in a key or a value that nobody sees, or that is not what it looks like.

use super::characters::{
    Alphabet, Look, Misleading, cleaned, find_misleading, is_printable_ascii, look, replacement,
    with_article,
};
use super::keys::{option_of_key, unset_severity};
use super::misread::{Misreading, alphabet_of, misreading, shown_value};
use super::{Check, Findings, Rule, Subject, cf016_swallowed_key};
use crate::config::placeholder::has_placeholder;
use crate::config::source::line_spans;
use crate::config::{Entry, Note, NoteKind, Raw, Span, java};
use crate::flink::catalogue::{KeyMeaning, meaning_of_key};
use crate::flink::convert;
use crate::report::Severity;
use crate::words::counted;
use std::cell::LazyCell;
use std::collections::HashSet;

pub(super) static RULE: Rule = Rule {
    id: "CF015",
    name: "hidden-character",
    severity: Severity::Error,
    summary: "An invisible or look-alike character in a key or a value: Flink reads another text than you see",
    explain: "\
## What it checks
Characters that came along when text was copied from a web page, a chat or a document:

- blanks that are no ASCII space: no-break space (U+00A0), ideographic space (U+3000)
- characters without a width: zero-width space (U+200B), soft hyphen, direction marks, control characters
- typographic quotes and dashes, wide letters, and Cyrillic or Greek letters that look like Latin ones
- a space, a tab or a line break at the end of a quoted value, if Flink does not remove it

Free text such as `pipeline.name`, comments, and names in other languages are not reported. Neither are characters that
Flink removes.

## Why it matters
Java removes only characters up to U+0020 from the ends of a value. So ZooKeeper's client looks for the host
`\\u00a0zk2`, the cluster-id `/orders\\u00a0` is another cluster than `/orders`, and a number with such a character is
invalid. In a key, such a character makes another key, and the option is not set.

## Example
```yaml
high-availability.zookeeper.quorum: zk1:2181,\u{a0}zk2:2181,zk3:2181
```
There is a no-break space before `zk2`.

## Fix
Delete the character, or write the one that it looks like. If Flink then uses another cluster-id or another ZooKeeper
root, first stop each job with a savepoint, and start it from there afterwards: the cluster does not find the jobs in
another place. `--fix` does not change these two options; `--unsafe-fixes` does.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_keys(subject, findings);

    let swallowed = LazyCell::new(|| cf016_swallowed_key::keys_with_joined_options(subject));
    for entry in subject.config.effective() {
        let text = entry.text();
        if is_plain_value(&text) || has_placeholder(&text) {
            continue;
        }
        // The values of such entries have a line break in the wrong form.
        if !swallowed.contains(entry.key.as_str()) {
            check_value(subject, findings, entry);
        }
    }

    for note in &subject.config.notes {
        match &note.kind {
            NoteKind::NoSeparator(_) => check_dropped_line(subject, findings, note.span),
            NoteKind::NotYaml(_) | NoteKind::NullValue(_) => {
                check_refused_yaml(subject, findings, note);
            }
            _ => {}
        }
    }
}

/// True for a value in which no character can mislead, whatever its option is.
fn is_plain_value(text: &str) -> bool {
    is_printable_ascii(text) && blanks_at_ends(text).is_none()
}

/// The characters in words: `a no-break space (U+00A0) and 2 more such characters`.
fn characters_text(misleading: &[Misleading]) -> String {
    let Some((first, others)) = misleading.split_first() else {
        return String::new();
    };
    let text = with_article(first.character);
    match others.len() {
        0 => text,
        count => format!("{text} and {}", counted(count, "more such character")),
    }
}

/// Where a character of an entry's text is written. `None` if it is written as an escape, or if the
/// entry is not from the file.
fn place(subject: &Subject<'_>, span: Span, text: &str, found: Misleading) -> Option<Span> {
    let written = subject.source.slice(span);
    // The span of a folded text has all of its lines, and would be searched for each of them.
    if written.len() > 2 * text.len() + 100 {
        return None;
    }
    let count = |text: &str| text.matches(found.character).count();
    if count(written) != count(text) {
        return None;
    }
    let before = count(&text[..found.offset]);
    let (offset, _) = written.match_indices(found.character).nth(before)?;
    let start = span.start + offset;
    Some(Span::new(start, start + found.character.len_utf8()))
}

/// The edits that replace the characters. Empty if one of them is not in the file as it is, or if it
/// is not certain what was meant.
fn edits(
    subject: &Subject<'_>,
    span: Span,
    text: &str,
    misleading: &[Misleading],
    is_sure: bool,
) -> Vec<(Span, String)> {
    /// A value with more of them is no copied text.
    const MAX_EDITS: usize = 100;

    if misleading.len() > MAX_EDITS {
        return Vec::new();
    }
    let edit = |found: &Misleading| {
        let (new, is_certain) = replacement(text, *found);
        let place = place(subject, span, text, *found)?;
        (is_certain || is_sure).then_some((place, new))
    };
    let edits: Option<Vec<_>> = misleading.iter().map(edit).collect();
    edits.unwrap_or_default()
}

fn check_keys(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let version = subject.version();
    // The keys of a nested block share the character of their outer key.
    let mut reported = HashSet::new();
    for entry in subject.written() {
        let key = entry.key.as_str();
        let mut misleading = find_misleading(key, Alphabet::Ascii);
        // CF010 reports the byte order mark of a file.
        misleading.retain(|found| {
            !(entry.key_span.start + found.offset == 0 && found.character == '\u{feff}')
        });
        let Some(first) = misleading.first().copied() else {
            continue;
        };

        let clean = cleaned(key, &misleading);
        let clean = java::trim(&clean);
        let is_known = meaning_of_key(clean, version) != KeyMeaning::Unknown;
        let is_hidden = misleading
            .iter()
            .any(|found| found.look == Look::Nothing || found.look == Look::Like(' '));
        if !(is_known || is_hidden) || !reported.insert(&key[..first.end()]) {
            continue;
        }

        let severity = if is_known {
            unset_severity(clean)
        } else {
            Severity::Warning
        };
        let what = characters_text(&misleading);
        let span = place(subject, entry.key_span, key, first).unwrap_or(entry.key_span);
        findings
            .at(
                severity,
                span,
                format!("`{clean}` is not set: Flink reads {what} as part of its name"),
            )
            .note("here")
            .key(clean)
            .help(format!("write `{clean}` again, without copying it"))
            .fix(
                format!("write `{clean}` instead of `{key}`"),
                true,
                edits(subject, entry.key_span, key, &misleading, is_known),
            )
            .changes(subject, [clean]);
    }
}

/// Blanks at the ends of a value, which nobody sees in quotes or in a block.
fn blanks_at_ends(text: &str) -> Option<Misleading> {
    let trimmed = java::trim(text);
    let (offset, character) = if let Some(last) = text.chars().next_back().filter(|c| *c <= ' ') {
        (text.len() - 1, last)
    } else {
        (0, text.chars().next().filter(|c| *c <= ' ')?)
    };
    (!trimmed.is_empty()).then_some(Misleading {
        offset,
        character,
        look: Look::Like(' '),
    })
}

/// The misleading characters of a value, if Flink cares about them.
fn misleading_in_value(subject: &Subject<'_>, entry: &Entry, text: &str) -> Vec<Misleading> {
    let version = subject.version();
    let Some(alphabet) = alphabet_of(&entry.key, version) else {
        return Vec::new();
    };
    let mut misleading = find_misleading(text, alphabet);
    if misleading.is_empty() {
        // Scripts and lists accept blanks around a value.
        let is_list = option_of_key(&entry.key, version).is_none_or(|spec| spec.list);
        let is_exact = !is_list && !entry.key.starts_with("env.");
        misleading.extend(blanks_at_ends(text).filter(|_| is_exact));
    }
    misleading
}

fn check_value(subject: &Subject<'_>, findings: &mut Findings<'_>, entry: &Entry) {
    let text = entry.text();
    let misleading = misleading_in_value(subject, entry, &text);
    let Some(first) = misleading.first().copied() else {
        return;
    };

    let clean = cleaned(&text, &misleading);
    let meant = java::trim(&clean);
    let shown = format!("`{}`", shown_value(entry, &text));
    let Some(Misreading { severity, effect }) = misreading(subject, entry, meant, &shown) else {
        return;
    };

    let what = characters_text(&misleading);
    let message = format!("`{}` has {what} in its value: {effect}", entry.key);
    // The place inside of a secret would tell how long it is.
    let first_place = place(subject, entry.value_span, &text, first).filter(|_| !entry.secret);
    let finding = match first_place {
        Some(span) => findings.at(severity, span, message).key(&entry.key),
        None => findings.value(severity, entry, message),
    };

    // A number or a word of Flink's is either valid or not.
    let is_sure = is_valid_only_as(subject, entry, meant);
    finding
        .note("here")
        .help(help_text(entry, meant))
        .fix(
            "write the text that people see",
            true,
            edits(subject, entry.value_span, &text, &misleading, is_sure),
        )
        .changes(subject, [entry.key.as_str()]);
}

fn help_text(entry: &Entry, meant: &str) -> String {
    if entry.secret {
        return "type the value again, without copying it".to_owned();
    }
    format!("write `{}`", shown_value(entry, meant))
}

/// True if the type of the option accepts this text, but not the value that it has.
fn is_valid_only_as(subject: &Subject<'_>, entry: &Entry, meant: &str) -> bool {
    let (version, reader) = (subject.version(), subject.target.reader);
    option_of_key(&entry.key, version).is_some_and(|spec| {
        let is_valid = |raw: &Raw| convert::check_value(&spec, raw, version, reader).is_ok();
        !is_valid(&entry.raw) && is_valid(&Raw::Str(meant.to_owned()))
    })
}

/// A line of flink-conf.yaml that Flink ignores because the blank or the colon is another character.
fn check_dropped_line(subject: &Subject<'_>, findings: &mut Findings<'_>, line: Span) {
    let text = subject.source.slice(line);
    let Some((colon, sign)) = text.char_indices().find(|(_, c)| matches!(c, ':' | '：')) else {
        return;
    };
    let behind = &text[colon + sign.len_utf8()..];
    let is_blank = |c: char| matches!(look(c), Some(Look::Nothing | Look::Like(' ')));
    let value = behind.trim_start_matches(|c| c == ' ' || is_blank(c));
    let Some(wrong) = text[colon..].chars().find(|c| is_blank(*c) || *c == '：') else {
        return;
    };
    let has_blank = behind.len() > value.len();
    let key = java::trim(&text[..colon]);
    let is_known = meaning_of_key(key, subject.version()) != KeyMeaning::Unknown;
    if value.is_empty() || !is_known || !(has_blank || sign == '：') {
        return;
    }

    let start = line.start + colon;
    let span = Span::new(start, start + text.len() - colon - value.len());
    findings
        .at(
            unset_severity(key),
            span,
            format!(
                "`{key}` is not set: {} stands where Flink needs a colon and a space, so it ignores the line",
                with_article(wrong)
            ),
        )
        .note("must be a colon and a space")
        .key(key)
        .help(format!("write `{key}: ...`, without copying it (Flink 1.12-1.20 only logs a WARN)"))
        .fix("write a colon and a space", true, vec![(span, ": ".to_owned())])
        .changes(subject, [key]);
}

/// A blank that YAML does not take for one: before a key or behind a colon.
fn misleading_separator(line: &str) -> Option<Misleading> {
    if line.trim_start().starts_with('#') {
        return None;
    }
    let code = line.split(" #").next().unwrap_or(line);
    let mut found = find_misleading(code, Alphabet::Ascii).into_iter();
    found.find(|found| {
        let before = code[..found.offset].trim_end();
        found.look == Look::Like(' ') && (before.is_empty() || before.ends_with([':', '-']))
    })
}

/// Reports such a blank near the place where Flink refuses the file.
fn check_refused_yaml(subject: &Subject<'_>, findings: &mut Findings<'_>, note: &Note) {
    let text = &subject.source.text;
    // The parser can notice it in the next line. A key without a value has its block below.
    let all_lines: Vec<Span> = line_spans(text).collect();
    let next = all_lines.partition_point(|line| line.start <= note.span.start);
    let lines = &all_lines[next.saturating_sub(2)..all_lines.len().min(next + 1)];
    let separator = |line: &Span| {
        let found = misleading_separator(&text[line.start..line.end])?;
        Some((line.start + found.offset, found.character))
    };
    let Some((start, character)) = lines.iter().find_map(separator) else {
        return;
    };

    let is_blank = |c: &char| look(*c) == Some(Look::Like(' '));
    let blanks: Vec<char> = text[start..].chars().take_while(is_blank).collect();
    let end = start + blanks.iter().map(|c| c.len_utf8()).sum::<usize>();
    let message = format!(
        "Flink does not start with this file: {} stands where YAML needs a space",
        with_article(character)
    );
    let mut finding = findings.at(Severity::Error, Span::new(start, end), message);
    if let NoteKind::NullValue(key) = &note.kind {
        finding = finding.key(key);
    }
    finding
        .note("must be a space")
        .help("replace it with a space")
        .fix(
            "write a space",
            true,
            vec![(Span::new(start, end), " ".repeat(blanks.len()))],
        );
}
