//! CF018: `FLINK_PROPERTIES` is a map in a compose file.

use super::{Check, Findings, Rule, Subject};
use crate::config::{NoteKind, Span};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "CF018",
    name: "unquoted-variable",
    severity: Severity::Error,
    summary: "`FLINK_PROPERTIES` is a map in a compose file, because quotes are missing: Docker Compose refuses the file",
    explain: "\
## What it checks
`environment` of the services in a compose file. `FLINK_PROPERTIES` must be a text there.

## Why it matters
`- FLINK_PROPERTIES=key: value` is a map to YAML, because of the `: ` in it, and so is `- FLINK_PROPERTIES: |`. Docker
Compose refuses the whole file: `services.jobmanager.environment.[0]: unexpected type map[string]interface {}`.

## Example
```yaml
services:
  jobmanager:
    environment:
      - FLINK_PROPERTIES=jobmanager.rpc.address: jobmanager
```

## Fix
```yaml
services:
  jobmanager:
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
```

## Flink versions
All. Compared with Docker Compose.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let notes = subject.config.notes.iter();
    for note in notes.filter(|note| note.kind == NoteKind::RefusedByCompose) {
        let help = help_text(subject, note.span);
        findings
            .at(
                Severity::Error,
                note.span,
                "`FLINK_PROPERTIES` is a map to YAML: Docker Compose refuses the file",
            )
            .help(help);
    }
}

/// How to write the variable so that it fits beside the other ones.
fn help_text(subject: &Subject<'_>, map: Span) -> &'static str {
    let before = subject.source.slice(Span::new(0, map.start));
    let lines = before
        .lines()
        .rev()
        .filter_map(|line| line.split('#').next());
    let line = lines
        .map(str::trim)
        .find(|line| !line.is_empty())
        .unwrap_or("");

    // YAML allows no `|` between brackets.
    if line.starts_with('-') {
        "write `- |`, and below it `FLINK_PROPERTIES=` and each option on an indented line; delete this entry if another one sets the variable"
    } else if line.ends_with(['[', ',']) {
        r#"write the entry in double quotes, with `\n` between the options: "FLINK_PROPERTIES=key: value""#
    } else if subject.source.slice(map).starts_with('{') {
        r#"write the value in double quotes, with `\n` between the options: FLINK_PROPERTIES: "key: value""#
    } else {
        "write `FLINK_PROPERTIES: |`, and one indented line for each option"
    }
}
