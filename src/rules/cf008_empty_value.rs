//! CF008: an option without a value.

use super::{Check, Findings, Rule, Subject};
use crate::config::{NoteKind, Span};
use crate::report::Severity;
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "CF008",
    name: "empty-value",
    severity: Severity::Error,
    summary: "An option without a value: Flink ignores it (flink-conf.yaml) or does not start (config.yaml)",
    explain: "\
## What it checks
`key:` with nothing after it, and `~` or `null` in `config.yaml`.

## Why it matters
`flink-conf.yaml`: Flink ignores the line, logs a WARN and uses the default. `config.yaml`: every process exits with
NullPointerException \"Value must not be null.\"

## Example
```yaml
high-availability.zookeeper.path.root:
```

## Fix
Write a value, or delete the line. An empty text is `''` in `config.yaml`. In `flink-conf.yaml`, a value cannot be
empty.

## Flink versions
All. In `flink-conf.yaml` (up to 1.20) a warning for options of high availability, restarts and checkpoints, and one
info for all others together. In `config.yaml` (1.19 and later) an error.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut idle = Vec::new();
    for note in &subject.config.notes {
        match &note.kind {
            NoteKind::EmptyValue => {
                let key = subject.source.slice(note.span).trim_end_matches(':').trim();
                if matters(key) {
                    dropped(findings, Severity::Warning, &[(note.span, key)]);
                } else {
                    idle.push((note.span, key));
                }
            }
            NoteKind::NullValue(key) => {
                findings
                    .at(Severity::Error, note.span, format!("`{key}` has no value: Flink does not start"))
                    .note("the value is null")
                    .key(key)
                    .help("write a value ('' for an empty text), or delete the line and each key above it that is left without a value; Flink 1.19 and later throws \"Value must not be null.\"");
            }
            _ => {}
        }
    }

    dropped(findings, Severity::Info, &idle);
}

/// True for options whose default can lose jobs after a failure. For all others, the default is
/// probably what was meant.
fn matters(key: &str) -> bool {
    let fronts = [
        "high-availability",
        "restart-strategy",
        "state.checkpoints",
        "execution.checkpointing",
    ];
    fronts.iter().any(|front| key.starts_with(front))
}

fn dropped(findings: &mut Findings<'_>, severity: Severity, lines: &[(Span, &str)]) {
    let Some(((span, key), rest)) = lines.split_first() else {
        return;
    };

    let message = match rest.len() {
        0 => format!("`{key}` has no value: Flink ignores the line"),
        n => format!(
            "`{key}` and {} have no value: Flink ignores the lines",
            counted(n, "more option")
        ),
    };

    let help = match severity {
        Severity::Info => {
            "delete every line without a value: Flink 1.12-1.20 uses the default, but does not start with such a line in config.yaml"
        }
        _ => "write a value (Flink 1.12-1.20 runs as if the line was not there)",
    };

    findings
        .at(severity, *span, message)
        .key(*key)
        .help(help)
        .also(rest.iter().map(|(span, _)| *span), "no value either");
}
