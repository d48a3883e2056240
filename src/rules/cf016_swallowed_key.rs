//! CF016: a value that goes on with the next option, because the line break between them is missing.

use super::joined_options::{JoinedOption, Strictness, find_joined_options};
use super::keys::option_of_key;
use super::keys::unset_severity;
use super::misread::{alphabet_of, misreading, shown_value};
use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::config::secrets::is_sensitive;
use crate::config::source::{floor_boundary, line_spans};
use crate::config::{Entry, NoteKind, Reader, Span, java};
use crate::flink::catalogue::Type;
use crate::report::Severity;
use crate::words::counted;
use std::cell::LazyCell;
use std::collections::HashSet;

pub(super) static RULE: Rule = Rule {
    id: "CF016",
    name: "swallowed-key",
    severity: Severity::Error,
    summary: "A value that goes on with the next option, because a line break is missing",
    explain: "\
## What it checks
Values that contain the complete name of another option of Flink with a `:` or `=` behind it. The line break before that
name is missing: it was deleted, YAML has joined the lines of a text below `>`, or it is written as `;`, or as `\\n`
outside of double quotes. Or the file had no line break at its end, and a program has written the next option behind it, as in
`truejobmanager.rpc.address: jm1`.

A comment behind a value is checked, too: `key: value # comment key2: value2` does not set `key2`.

## Why it matters
Flink reads the second option as part of the first value. So the second option is not set, and the first one has a value
that nobody wrote. As an HA mode, Flink takes such a value for the name of a class and does not start.

## Example
```yaml
high-availability.type: zookeeper high-availability.storageDir: hdfs:///flink/recovery
```

## Fix
Write each option on a line of its own. In a manifest or a compose file, write `|` instead of `>` before the lines.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for entry in subject.config.effective() {
        let text = entry.text();
        let options = joined_options(subject, entry, &text);
        if !options.is_empty() {
            report(subject, findings, entry, &text, &options);
        }
    }
    for note in &subject.config.notes {
        if let NoteKind::NotYaml(_) = note.kind {
            check_refused_line(subject, findings, note.span);
        }
    }
    check_comments(subject, findings);
}

/// The options in the value of an entry.
fn joined_options(subject: &Subject<'_>, entry: &Entry, text: &str) -> Vec<JoinedOption> {
    // A template engine can add line breaks. A shell variable cannot, but its default can look like an option.
    let is_template = has_placeholder(&text.replace("${", "{"));
    if !text.contains([':', '=']) || is_template || entry.key.starts_with('$') {
        return Vec::new();
    }

    let version = subject.version();
    let spec = option_of_key(&entry.key, version);
    let holds_pairs = spec.is_some_and(|spec| spec.list || spec.kind == Type::Map);
    let is_free_text = alphabet_of(&entry.key, version).is_none();
    let strictness = if holds_pairs || is_free_text || entry.key.starts_with("env.") {
        Strictness::Strict
    } else {
        Strictness::Lenient
    };

    let mut outer_keys = vec![entry.key.as_str()];
    if subject.target.reader == Reader::Yaml {
        outer_keys.extend(entry.key.rsplit_once('.').map(|(outer, _)| outer));
    }
    if strictness == Strictness::Strict {
        outer_keys.clear();
    }
    let mut options = find_joined_options(text, strictness, &outer_keys, version);
    options.retain(|option| !ends_in_variable(&text[..option.name.start]));
    // In `kubernetes.config.file: file:///a`, the scheme looks like the last part of an option.
    options.retain(|option| option.name.start > 0 || !begins_with_scheme(text));
    options
}

/// True for `file:/a` and `s3://a`.
fn begins_with_scheme(text: &str) -> bool {
    text.split_once(":/")
        .is_some_and(|(scheme, _)| scheme.bytes().all(|b| b.is_ascii_alphanumeric()))
}

/// True if a text has a `${` that is not closed. Only its end is searched, which keeps the check linear.
fn ends_in_variable(text: &str) -> bool {
    const LONGEST_VARIABLE: usize = 500;

    let end = &text[floor_boundary(text, text.len().saturating_sub(LONGEST_VARIABLE))..];
    end.matches("${").count() > end.matches('}').count()
}

/// The keys of the entries whose values contain other options.
pub(super) fn keys_with_joined_options<'a>(subject: &Subject<'a>) -> HashSet<&'a str> {
    let has_joined_options =
        |entry: &&Entry| !joined_options(subject, entry, &entry.text()).is_empty();
    let entries = subject.config.effective().filter(has_joined_options);
    entries.map(|entry| entry.key.as_str()).collect()
}

/// The keys of all options that stand in the value of another one.
pub(super) fn swallowed_keys(subject: &Subject<'_>) -> Vec<String> {
    let entries = subject.config.effective();
    let options = entries.flat_map(|entry| joined_options(subject, entry, &entry.text()));
    options.map(|option| option.key).collect()
}

/// Names of options in a message: `` `a`, `b` and 2 more options ``.
fn keys_text(options: &[&JoinedOption]) -> String {
    /// More names make a message unreadable.
    const MAX_NAMES: usize = 3;

    let names: Vec<String> = options
        .iter()
        .map(|option| format!("`{}`", option.key))
        .collect();
    match names.as_slice() {
        [one] => format!("{one} is not set"),
        [first @ .., last] if names.len() <= MAX_NAMES => {
            format!("{} and {last} are not set", first.join(", "))
        }
        _ => {
            let first = names[..MAX_NAMES].join(", ");
            let others = counted(names.len() - MAX_NAMES, "more option");
            format!("{first} and {others} are not set")
        }
    }
}

fn report(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    text: &str,
    options: &[JoinedOption],
) {
    let meant = java::trim(&text[..options[0].gap.start]);
    let written = subject.source.slice(entry.value_span);

    // Without a consequence, the value alone says it all.
    let consequence = misreading(subject, entry, meant, "that")
        .filter(|misreading| misreading.severity == Severity::Error)
        .map_or(String::new(), |misreading| {
            format!("; {}", misreading.effect)
        });
    // Another line can set the same option.
    let is_lost = |option: &&JoinedOption| subject.config.get(&option.key).is_none();
    let lost: Vec<&JoinedOption> = options.iter().filter(is_lost).collect();
    let cause = if is_file_as_key(entry, meant) {
        "the name of a file is no option"
    } else {
        "a line break is missing"
    };
    let (severity, what) = if lost.is_empty() {
        (Severity::Warning, cause.to_owned())
    } else {
        let keys = keys_text(&lost);
        (Severity::Error, format!("{keys}, because {cause}"))
    };
    let severity = if consequence.is_empty() {
        severity
    } else {
        Severity::Error
    };
    let message = format!(
        "{what}: Flink reads `{}` as `{}`{consequence}",
        entry.key,
        shown_with_options(entry, text, options),
    );

    let place = (written == text && !entry.secret).then(|| {
        let start = entry.value_span.start;
        Span::new(start + options[0].name.start, start + options[0].name.end)
    });
    let finding = match place {
        Some(span) => findings
            .at(severity, span, message)
            .key(&entry.key)
            .note("a line break is missing before this"),
        None => findings.value(severity, entry, message),
    };
    let joined_keys = options.iter().map(|option| option.key.as_str());
    finding
        .help(help_text(subject, entry, text, &options[0]))
        .fix(
            format!("write {} on a line of its own", names_text(options)),
            true,
            edits(subject, entry, text, options),
        )
        .changes(subject, joined_keys.chain([entry.key.as_str()]));
}

/// True for `flink-conf.yaml: "rest.port: 8081"`. `meant` is the text in front of the first option.
fn is_file_as_key(entry: &Entry, meant: &str) -> bool {
    meant.is_empty() && entry.key.ends_with(".yaml")
}

/// The names of all options, for the title of an edit: `` `a`, `b` ``.
fn names_text(options: &[JoinedOption]) -> String {
    let names = options.iter().map(|option| format!("`{}`", option.key));
    names.collect::<Vec<_>>().join(", ")
}

/// The value up to the first option that holds a secret.
fn shown_with_options(entry: &Entry, text: &str, options: &[JoinedOption]) -> String {
    let secret = options.iter().find(|option| is_sensitive(&option.key));
    match secret {
        Some(secret) if !entry.secret => {
            let before = &text[..secret.name.start];
            format!("{} ...", shown_value(entry, before.trim_end()))
        }
        _ => shown_value(entry, text.trim_end()),
    }
}

/// How to write the first of the options.
fn help_text(subject: &Subject<'_>, entry: &Entry, text: &str, option: &JoinedOption) -> String {
    let own_line = format!("write `{}: ...` on a line of its own", option.key);
    let meant = java::trim(&text[..option.gap.start]);
    let written = subject.source.slice(entry.value_span);
    // In a text that YAML has folded, all entries have the place of the whole scalar.
    let is_scalar = entry.key_span == entry.value_span;
    if is_scalar && written.starts_with('>') && option.has_semicolon(text) {
        "write `|` instead of `>`, and each option on a line of its own, without any `;` behind it"
            .to_owned()
    } else if is_scalar && written.starts_with('>') {
        "write `|` instead of `>`: YAML joins the lines below `>` to one".to_owned()
    } else if option.has_semicolon(text) && is_scalar && !written.starts_with('|') {
        "write `\\n` in the place of each `;` between options, and the whole text in double quotes"
            .to_owned()
    } else if option.has_semicolon(text) {
        "write each option on a line of its own, without any `;` behind it".to_owned()
    } else if is_file_as_key(entry, meant) {
        format!("{own_line}, in the place of `{}`", entry.key)
    } else if meant.is_empty() && written.starts_with(['>', '|']) {
        let sign = &written[..1];
        format!("delete the `{sign}`: YAML reads the lines below it as one text")
    } else if text[option.gap.start..option.gap.end].contains("\\n") {
        format!("{own_line}: `\\n` is only a line break between double quotes")
    } else if is_scalar && !written.starts_with('|') {
        "write the text in double quotes, with `\\n` between the options: YAML joins its lines to one".to_owned()
    } else if meant.is_empty() {
        own_line
    } else {
        let shown = shown_value(entry, meant);
        if shown == meant || entry.secret {
            format!("{own_line}, below `{}: {shown}`", entry.key)
        } else {
            format!("{own_line}, and keep the text before this option")
        }
    }
}

/// The edits that put each option on a line of its own. Empty if that is not certain to be what was
/// meant.
fn edits(
    subject: &Subject<'_>,
    entry: &Entry,
    text: &str,
    options: &[JoinedOption],
) -> Vec<(Span, String)> {
    let file = subject.source.text.as_str();
    let value_start = entry.value_span.start;
    let is_literal = subject.source.slice(entry.value_span) == text;
    let is_clear = options.iter().all(|option| {
        let before = &text[..option.gap.start];
        let name = &text[option.name.start..option.name.end];
        name == option.key && !before.is_empty() && !before.ends_with([',', ';'])
    });
    if !is_literal || !is_clear || subject.target.reader != Reader::Legacy {
        return Vec::new();
    }

    let Some(new_line) = line_break_and_indentation(file, entry) else {
        return Vec::new();
    };

    let moved = |start: usize, end: usize| Span::new(value_start + start, value_start + end);
    let mut edits = Vec::new();
    for option in options {
        edits.push((moved(option.gap.start, option.gap.end), new_line.clone()));
        // Flink needs `: ` between key and value.
        if !text[option.name.end..].starts_with(": ") {
            edits.push((moved(option.name.end, option.value_start), ": ".to_owned()));
        }
    }

    // The last option can end with a semicolon, too.
    if text.ends_with(';') && options.iter().any(|option| option.has_semicolon(text)) {
        edits.push((moved(text.len() - 1, text.len()), String::new()));
    }
    edits
}

/// What separates a new line from that of an entry: a line break of the same kind, and the same
/// indentation. `None` if the entry does not begin its line.
fn line_break_and_indentation(file: &str, entry: &Entry) -> Option<String> {
    /// Longer lines were not written by hand, and would be searched for each of their entries.
    const MAX_LINE: usize = 10_000;

    let key_start = entry.key_span.start;
    let before = &file[floor_boundary(file, key_start.saturating_sub(MAX_LINE))..key_start];
    let line_start = before.rfind(['\n', '\r']).map_or(0, |at| at + 1);
    let indentation = before[line_start..].trim_start_matches('\u{feff}');
    if !indentation.bytes().all(|b| b == b' ') {
        return None;
    }

    let value_end = entry.value_span.end;
    let behind = &file[value_end..floor_boundary(file, value_end + MAX_LINE)];
    let line_end = behind.find(['\n', '\r']).map_or("", |at| &behind[at..]);
    Some(format!("{}{indentation}", line_break_like(line_end)))
}

/// A line break of the same kind as the one at the start of a text.
fn line_break_like(text: &str) -> &'static str {
    if text.starts_with("\r\n") {
        "\r\n"
    } else {
        "\n"
    }
}

/// Reports an option that stands behind a value of config.yaml, where YAML allows no second `: `.
fn check_refused_line(subject: &Subject<'_>, findings: &mut Findings<'_>, fault: Span) {
    let file = subject.source.text.as_str();
    let lines: Vec<Span> = line_spans(file)
        .take_while(|line| line.start <= fault.start)
        .collect();
    let Some(line) = lines.last() else {
        return;
    };
    let text = &file[line.start..line.end];
    let indentation = text.len() - text.trim_start_matches(' ').len();
    let outer_key = outer_key(file, &lines, indentation);

    let Some(value_start) = text.find(": ").map(|colon| colon + 2) else {
        return;
    };
    let options = find_joined_options(
        &text[value_start..],
        Strictness::Strict,
        &[outer_key.as_str()],
        subject.version(),
    );
    let Some(option) = options.iter().find(|option| option.gap.start > 0) else {
        return;
    };

    let new_line = format!(
        "{}{}",
        line_break_like(&file[line.end..]),
        &text[..indentation]
    );
    let start = line.start + value_start;
    let gap = Span::new(start + option.gap.start, start + option.gap.end);
    findings
        .at(
            Severity::Error,
            Span::new(start + option.name.start, start + option.name.end),
            format!(
                "Flink does not start with this file: a line break is missing before `{}`",
                option.key
            ),
        )
        .note("must begin a new line")
        .key(&option.key)
        .help("write each option on a line of its own")
        .fix(
            format!("write `{}` on a line of its own", option.key),
            true,
            vec![(gap, new_line)],
        );
}

/// The keys above the last line that are less indented, joined with dots. Empty if there are none.
fn outer_key(file: &str, lines: &[Span], mut indentation: usize) -> String {
    let mut keys: Vec<&str> = Vec::new();
    for line in lines.iter().rev() {
        let text = &file[line.start..line.end];
        let own = text.len() - text.trim_start_matches(' ').len();
        if own < indentation
            && let Some((key, _)) = text.trim_start().split_once(':')
            && !key.starts_with('#')
        {
            keys.push(key);
            indentation = own;
        }
    }

    keys.reverse();
    keys.join(".")
}

/// Reports options in a comment behind a value: `key: value # comment key2: value2`.
fn check_comments(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let file = subject.source.text.as_str();
    let set_options = LazyCell::new(|| subject.config.by_key());
    for entry in subject.written() {
        let behind = &file[entry.value_span.end..];
        let Some(rest) = behind.trim_start_matches([' ', '\t']).strip_prefix('#') else {
            continue;
        };
        let start = file.len() - rest.len();
        let comment = rest.split(['\n', '\r']).next().unwrap_or_default();
        let options = find_joined_options(comment, Strictness::Strict, &[], subject.version());
        // `# key: value` is an option that somebody turned off.
        let is_lost = |option: &&JoinedOption| {
            !comment[..option.gap.start].trim().is_empty()
                && !set_options.contains_key(option.key.as_str())
        };
        let Some(option) = options.iter().find(is_lost) else {
            continue;
        };

        let span = Span::new(start + option.name.start, start + option.name.end);
        let severity = unset_severity(&option.key).min(Severity::Warning);
        findings
            .at(
                severity,
                span,
                format!(
                    "`{}` is not set: it stands in the comment behind `{}`",
                    option.key, entry.key
                ),
            )
            .note("a line break may be missing before this")
            .key(&option.key)
            .help(format!(
                "to set it, write `{}: ...` on a line of its own",
                option.key
            ));
    }
}
