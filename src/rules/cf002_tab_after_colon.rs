//! CF002: a tab between colon and value in flink-conf.yaml.

use super::keys::unset_severity;
use super::{Check, Findings, Rule, Subject};
use crate::config::{NoteKind, java};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "CF002",
    name: "tab-after-colon",
    severity: Severity::Error,
    summary: "A tab instead of a space after the colon: Flink ignores the line",
    explain: "\
## What it checks
Lines of `flink-conf.yaml` with a tab instead of a space after the colon. For options of high availability and restarts
this is an error, for all others a warning.

## Why it matters
Flink splits a line only at a colon with a space after it. It ignores a line with a tab there and logs a WARN. In an
editor, the line looks right.

## Example
```yaml
high-availability.storageDir:\thdfs:///flink/recovery
```

## Fix
Replace the tab with a space. The option then takes effect at the next start. If it is the cluster-id or the ZooKeeper
root, first stop each job with a savepoint, and start it from there afterwards: the cluster does not find the jobs in
another place.

## Flink versions
1.12 to 1.20. With such a tab in `config.yaml`, no process starts (CF004).",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for note in &subject.config.notes {
        let NoteKind::TabAfterColon(blanks) = note.kind else {
            continue;
        };
        let line = subject.source.slice(note.span);
        let key = java::trim(line.split(':').next().unwrap_or(""));
        findings
            .at(
                unset_severity(key),
                blanks,
                format!("`{key}` is not set here: Flink ignores a line with a tab after the colon"),
            )
            .note("must be a space")
            .key(key)
            .help("replace the tab with a space (Flink 1.12-1.20 only logs a WARN)")
            .fix(
                "replace the tab with a space",
                true,
                vec![(blanks, " ".to_owned())],
            )
            .changes(subject, [key]);
    }
}
