//! CF018: `FLINK_PROPERTIES` is a map in a compose file.

use super::{Check, Findings, Rule, Subject};
use crate::config::NoteKind;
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
        // The other variables of a list cannot stand beside a key.
        let line = subject
            .source
            .slice(subject.source.line_at(note.span.start));
        let help = if line.trim_start().starts_with('-') {
            "write `- |`, and below it `FLINK_PROPERTIES=` and each option on an indented line; delete this entry if another one sets the variable"
        } else {
            "write `FLINK_PROPERTIES: |`, and one indented line for each option"
        };
        findings
            .at(
                Severity::Error,
                note.span,
                "`FLINK_PROPERTIES` is a map to YAML: Docker Compose refuses the file",
            )
            .help(help);
    }
}
