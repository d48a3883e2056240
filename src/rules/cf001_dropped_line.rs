//! CF001: a line of flink-conf.yaml without `: ` between key and value.

use super::keys::{is_set_by_variable, unset_severity};
use super::less_costly::is_in_compose;
use super::wrapped_values::{WrappedValue, are_in_text_blocks, find_wrapped_values};
use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::config::{NoteKind, Span, java};
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::other_files::is_log4j_setting;
use crate::report::Severity;
use crate::words::counted;
use std::collections::HashSet;
use strsim::osa_distance;

pub(super) static RULE: Rule = Rule {
    id: "CF001",
    name: "dropped-line",
    severity: Severity::Error,
    summary: "A line of flink-conf.yaml without `: ` between key and value: Flink ignores it",
    explain: "\
## What it checks
Lines of `flink-conf.yaml` without a colon and a space between key and value. For options of high availability and
restarts this is an error, for all others a warning, and for a key that is not nearly an option an info. Lines that set no
option at all are reported together, in one finding. If they continue the value above them, the finding is at that value.
Lines of another program, such as settings of Log4j, are reported with the file to which they belong. `---`, `...`,
directives, single letters and the rest of a URL that wrapped out of a comment are reported as info.

## Why it matters
Flink ignores such a line, logs a WARN and uses the default. You see the option in the file, but it is not set: high
availability may be off, or credentials may be missing. Flink reads `flink-conf.yaml` line by line, not as YAML.

## Example
```yaml
high-availability:zookeeper
jobmanager.rpc.address=jm1
```

## Fix
Write `key: value`, with a space after the colon, and a long value in one line. The option then takes effect at the next
start. If it is the cluster-id or the ZooKeeper root, first stop each job with a savepoint, and start it from there
afterwards: the cluster does not find the jobs in another place.

## Flink versions
1.12 to 1.20. From 2.0 on there is only `config.yaml`, which is YAML.",
    check: Check::Config(check),
};

/// fctl looks for similar options for at most this many keys.
const MOST_SEARCHED: usize = 20;

const ONLY_LOGGED: &str = "Flink 1.12-1.20 only logs a WARN";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let wrapped = find_wrapped_values(subject);
    for value in &wrapped {
        report_wrapped_value(subject, findings, value);
    }
    let wrapped_lines: HashSet<usize> = wrapped
        .iter()
        .flat_map(|value| value.lines.iter().map(|line| line.start))
        .collect();

    let mut foreign = Vec::new();
    let mut others = Vec::new();
    let mut dropped = Vec::new();
    for note in &subject.config.notes {
        match &note.kind {
            NoteKind::NoSeparator(_) if wrapped_lines.contains(&note.span.start) => {}
            NoteKind::NoSeparator(repair) => {
                let line = written_line(subject, note.span);
                if let Some(owner) = LineOwner::of(line) {
                    foreign.push((owner, note.span));
                } else if let Some(repair) = repair {
                    dropped.push(DroppedLine::of(subject, note.span, repair.clone()));
                } else if has_placeholder(line) || line.contains('：') {
                    // CF012 reports the lines of templates, and CF015 those with a wide colon.
                } else if let Some(key) = option_before_space(subject, line) {
                    let end_of_key = note.span.start + key.len();
                    let colon = (Span::new(end_of_key, end_of_key), ":".to_owned());
                    dropped.push(DroppedLine::of(subject, note.span, colon));
                } else {
                    others.push(note.span);
                }
            }
            NoteKind::DocumentMarker => report_marker(subject, findings, note.span),
            _ => {}
        }
    }

    report_dropped_lines(subject, findings, dropped);
    report_foreign_lines(subject, findings, &foreign);
    if !are_in_text_blocks(subject, others.iter().copied()) {
        no_settings(subject, findings, &others);
    }
}

/// Reports a value of which Flink reads only the first line.
fn report_wrapped_value(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    value: &WrappedValue<'_>,
) {
    let lines = match value.lines.len() {
        1 => "the line below it".to_owned(),
        count => format!("the {count} lines below it"),
    };
    let message = format!(
        "the value of `{}` ends with its first line: Flink ignores {lines}",
        value.entry.key
    );

    let edits: Vec<Edit> = value.joining_edit(subject).into_iter().collect();
    findings
        .value(Severity::Warning, value.entry, message)
        .note("the value ends here")
        .help(format!("write the whole value in one line ({ONLY_LOGGED})"))
        .fix("write the whole value in one line", true, edits)
        .changes(subject, [value.entry.key.as_str()]);
}

/// The text of an ignored line. In a compose file, a quote and the name of the variable can stand before it:
/// `FLINK_PROPERTIES=rest.port:8081`.
fn written_line<'a>(subject: &Subject<'a>, span: Span) -> &'a str {
    let line = subject.source.slice(span);
    if !subject.is_embedded {
        return line;
    }
    let line = line.trim_matches(['"', '\'']);
    line.strip_prefix("FLINK_PROPERTIES=").unwrap_or(line)
}

/// Where a line belongs that Flink would not read with `: ` either.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LineOwner {
    /// `logger.kafka.level = WARN`
    Log4j,
    /// `export HADOOP_CONF_DIR=/etc/hadoop/conf`
    Environment,
}

impl LineOwner {
    fn of(line: &str) -> Option<Self> {
        if is_log4j_setting(line) {
            return Some(Self::Log4j);
        }
        let (name, _) = line.split_once('=')?;
        let variable = name.strip_prefix("export ").unwrap_or(name);
        let is_of_variable = |c: char| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_';
        let is_variable = variable.contains('_') && variable.chars().all(is_of_variable);
        // In a compose file, `FLINK_PROPERTIES=` stands before the first line.
        (is_variable && variable != "FLINK_PROPERTIES").then_some(Self::Environment)
    }
}

/// True for a line of another file: a setting of Log4j, or an environment variable.
pub(super) fn belongs_elsewhere(line: &str) -> bool {
    LineOwner::of(line).is_some()
}

/// Reports lines of other files, one finding for each file to which they belong.
fn report_foreign_lines(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    lines: &[(LineOwner, Span)],
) {
    let variable_help = if is_in_compose(subject) {
        "make each of these lines an entry of the service's `environment`"
    } else {
        "set them where the process is started; for containers on YARN, write `containerized.master.env.NAME: value` and `containerized.taskmanager.env.NAME: value`"
    };

    for (owner, severity, what, help) in [
        (
            LineOwner::Log4j,
            Severity::Info,
            "settings of Log4j have no effect in flink-conf.yaml",
            "move them to `log4j.properties`, and for containers to `log4j-console.properties`, in the same directory",
        ),
        (
            LineOwner::Environment,
            Severity::Warning,
            "flink-conf.yaml sets no environment variables",
            variable_help,
        ),
    ] {
        let mut spans = lines
            .iter()
            .filter(|line| line.0 == owner)
            .map(|line| line.1);
        let Some(first) = spans.next() else {
            continue;
        };
        let others: Vec<Span> = spans.collect();
        let ignored = match others.len() {
            0 => "this line".to_owned(),
            count => format!("this line and {}", counted(count, "more line")),
        };
        findings
            .at(severity, first, format!("{what}: Flink ignores {ignored}"))
            .help(help)
            .also(others.into_iter(), "ignored, too");
    }
}

/// Reports `---`, `...` or a directive of YAML.
fn report_marker(subject: &Subject<'_>, findings: &mut Findings<'_>, span: Span) {
    let text = subject.source.slice(span).trim_end();
    // The text after the marker can be a secret, so the message leaves it out.
    let marker = text.split_whitespace().next().unwrap_or(text);
    let is_directive = marker.starts_with('%');
    let lost = if marker == text || is_directive {
        "nothing is lost"
    } else {
        "the rest of the line is lost"
    };
    let shown = if is_directive { "%..." } else { marker };

    findings
        .at(
            Severity::Info,
            span,
            format!("`{shown}` has no meaning in flink-conf.yaml: Flink ignores the line"),
        )
        .help(format!(
            "Flink up to 1.20 reads flink-conf.yaml line by line, not as YAML; {lost}"
        ));
}

/// The option in a line without any sign between key and value: `high-availability zookeeper`.
fn option_before_space<'a>(subject: &Subject<'_>, line: &'a str) -> Option<&'a str> {
    let (key, value) = line.split_once([' ', '\t'])?;
    // With more words, the line may be a sentence.
    let has_one_value = java::trim(value).split_whitespace().count() == 1;
    (has_one_value && key.contains(['.', '-']) && is_option(subject, key)).then_some(key)
}

fn is_option(subject: &Subject<'_>, key: &str) -> bool {
    catalogue::meaning_of_key(key, subject.version()) != KeyMeaning::Unknown
}

/// True for an option, and for one with a typing error.
fn means_option(subject: &Subject<'_>, key: &str) -> bool {
    let similar = || catalogue::most_similar_key(key, subject.version());
    is_option(subject, key)
        || similar().is_some_and(|similar| osa_distance(key, similar.similar_to) <= 2)
}

type Edit = (Span, String);

/// A line without `: ` that should set an option.
struct DroppedLine<'a> {
    key: &'a str,
    value: &'a str,
    span: Span,
    /// What is wrong between key and value.
    sign: &'static str,
    /// True if a character such as a no-break space follows the sign. CF015 replaces the finding then.
    has_hidden_space: bool,
    repair: Edit,
}

impl<'a> DroppedLine<'a> {
    fn of(subject: &Subject<'a>, span: Span, repair: Edit) -> Self {
        let text = written_line(subject, span);
        let key = text.split([':', '=', ' ', '\t']).next().unwrap_or(text);
        let sign = if repair.1 == ":" {
            "the colon is missing"
        } else if text[key.len()..].starts_with(':') {
            "a space is missing after the colon"
        } else {
            "write `: ` instead of `=`"
        };
        let after_sign = text[key.len()..].chars().nth(1);
        Self {
            key,
            value: text[key.len()..]
                .trim_start_matches([':', '=', ' ', '\t'])
                .trim_end(),
            span,
            sign,
            has_hidden_space: after_sign.is_some_and(|c| !c.is_ascii()),
            repair,
        }
    }
}

/// Reports the lines, one finding for each mistake. A line whose option is set elsewhere costs nothing.
fn report_dropped_lines(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    lines: Vec<DroppedLine<'_>>,
) {
    let (set, mut unset): (Vec<_>, Vec<_>) = lines.into_iter().partition(|line| {
        subject.config.get(line.key).is_some() || is_set_by_variable(subject, line.key, line.value)
    });
    for line in set {
        let DroppedLine { key, span, .. } = line;
        let origin = subject
            .config
            .get(key)
            .map_or("a variable", |_| "another one");
        let message = format!("Flink ignores this line, and reads `{key}` from {origin}");
        findings
            .at(Severity::Info, span, message)
            .key(key)
            .help(format!("delete this line ({ONLY_LOGGED})"));
    }

    // Important options are apart, because the edits of one finding are made together or not at all.
    while let Some(first) = unset.first() {
        let mistake_of =
            |line: &DroppedLine<'_>| (line.sign, line.has_hidden_space, unset_severity(line.key));
        let (mistake, severity) = (mistake_of(first), unset_severity(first.key));
        let is_same = |line: &DroppedLine<'_>| mistake_of(line) == mistake;
        let (mut same, others): (Vec<_>, Vec<_>) = unset.into_iter().partition(is_same);

        // With `: `, Flink would still ignore a key that is no option. The message names an option first.
        same.sort_by_cached_key(|line| !is_option(subject, line.key));
        let mut first_lines = same.iter().take(MOST_SEARCHED);
        let loses_option = first_lines.any(|line| means_option(subject, line.key));
        let severity = if loses_option || severity == Severity::Error {
            severity
        } else {
            Severity::Info
        };
        report_same_mistake(subject, findings, severity, &same);
        unset = others;
    }
}

fn report_same_mistake(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    severity: Severity,
    lines: &[DroppedLine<'_>],
) {
    let Some((first, others)) = lines.split_first() else {
        return;
    };
    let key = first.key;
    let (message, title) = if others.is_empty() {
        (
            format!("`{key}` is not set here: Flink ignores this line"),
            format!("write `{key}: ...`"),
        )
    } else {
        let more = counted(others.len(), "more option");
        (
            format!("`{key}` and {more} are not set here: Flink ignores these lines"),
            "write `: ` between key and value".to_owned(),
        )
    };
    let help = if is_plain_entry(subject, first.span) {
        list_entry_text(key)
    } else {
        format!("write `{key}: ...` ({ONLY_LOGGED})")
    };
    findings
        .at(severity, first.span, message)
        .note(first.sign)
        .key(key)
        .help(help)
        .also(others.iter().map(|line| line.span), "ignored, too")
        .fix(
            title,
            true,
            lines.iter().map(|line| line.repair.clone()).collect(),
        )
        .changes(subject, lines.iter().map(|line| line.key));
}

/// True for the text of `- FLINK_PROPERTIES=...` without quotes.
fn is_plain_entry(subject: &Subject<'_>, line: Span) -> bool {
    subject.is_embedded && subject.source.slice(line).starts_with("FLINK_PROPERTIES=")
}

/// The help for `- FLINK_PROPERTIES=key=value`. With `: `, YAML would read this entry as a map.
pub(super) fn list_entry_text(key: &str) -> String {
    format!(
        "write `- |`, below it `FLINK_PROPERTIES=`, and then each option as `{key}: ...` on a line of its own"
    )
}

/// Reports the lines that set no option, such as plain text, XML, Markdown or lists.
fn no_settings(subject: &Subject<'_>, findings: &mut Findings<'_>, lines: &[Span]) {
    let Some((first, rest)) = lines.split_first() else {
        return;
    };

    let is_item = |span: &Span| subject.source.slice(*span).starts_with('-');
    let is_xml = ["<?xml", "<configuration"]
        .iter()
        .any(|front| subject.source.text.trim_start().starts_with(front));
    let (what, instead) = match lines.iter().all(is_item) {
        _ if is_xml => (
            "this is XML, not a Flink configuration",
            "check the Flink configuration instead",
        ),
        true => (
            "flink-conf.yaml cannot have YAML lists",
            "write the list after its key, in one line, with `;` between the items",
        ),
        false => (
            "no `: ` between key and value",
            "write `key: value`, or start a comment with `#`",
        ),
    };

    let more = match rest.len() {
        0 => "this line".to_owned(),
        n => format!("this line and {}", counted(n, "more line")),
    };

    let is_harmless = |span: &Span| {
        matches!(subject.source.slice(*span).as_bytes(), [letter] if letter.is_ascii_alphabetic())
            || ends_address_in_comment(subject, *span)
    };
    let severity = if lines.iter().all(is_harmless) {
        Severity::Info
    } else {
        Severity::Warning
    };

    let help = if is_plain_entry(subject, *first) {
        format!("{}; end no line with a backslash", list_entry_text("key"))
    } else {
        format!("{instead} ({ONLY_LOGGED})")
    };
    findings
        .at(severity, *first, format!("Flink ignores {more}: {what}"))
        .help(help);
}

/// True for a single word below a comment that ends with a web address. A terminal has wrapped that line.
fn ends_address_in_comment(subject: &Subject<'_>, line: Span) -> bool {
    let before = subject.source.slice(Span::new(0, line.start));
    let above = before
        .trim_end()
        .lines()
        .next_back()
        .unwrap_or("")
        .trim_start();
    let last_word = above.rsplit(' ').next().unwrap_or(above);

    let is_word = subject
        .source
        .slice(line)
        .chars()
        .all(char::is_alphanumeric);
    is_word && above.starts_with('#') && last_word.contains("://")
}
