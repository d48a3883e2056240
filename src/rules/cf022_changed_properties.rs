//! CF022: the start script of the images from 1.19 on changes a value of `FLINK_PROPERTIES`.

use super::cf001_dropped_line::list_entry_text;
use super::{Check, Findings, Rule, Subject};
use crate::config::NoteKind;
use crate::config::manifest::{FaultKind, ImageMaker};
use crate::flink::Version;
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::target::{FactSource, Target};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "CF022",
    name: "changed-properties",
    severity: Severity::Warning,
    summary: "The start script of the image changes a line of `FLINK_PROPERTIES`: Flink gets another value",
    explain: "\
## What it checks
These lines in `FLINK_PROPERTIES`:

- Several flags for the JVM, or a JAAS configuration. The start script removes all spaces, so the parts are joined.
- `key=value`. The script adds another `=`, so that Flink reads `4=` instead of `4`.
- A comment behind a value. Flink reads `jobmanager#leader` instead of `jobmanager`. If it refuses such a value, the rule for
  that option reports it. That finding is an info if fctl only assumes the Flink version.

## Why it matters
Java refuses a flag such as `-XX:+UseG1GC-Dname=value`, and the container exits. After `-Dname=value`, the JVM starts, but
the other flags are a part of that value and have no effect. The images up to 1.18 keep the spaces.

## Example
```yaml
FLINK_PROPERTIES: |
  env.java.opts.taskmanager: -XX:+UseG1GC -Duser.timezone=UTC
```

## Fix
Give the flags to the container in a variable of their own, or mount a configuration file:
```yaml
JVM_ARGS: -XX:+UseG1GC -Duser.timezone=UTC
```

## Flink versions
1.19 and later. Compared with the scripts of 1.20 and 2.2. The finding is an info for later images and for your own,
whose script can be another one.",
    check: Check::Config(check),
};

/// The options whose flags a container can also get from `JVM_ARGS`.
const FOR_PROCESSES: [&str; 4] = [
    "env.java.opts",
    "env.java.opts.all",
    "env.java.opts.jobmanager",
    "env.java.opts.taskmanager",
];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(severity) = severity_for_script(subject.target) else {
        return;
    };

    super::cf022_comments::report(subject, findings, severity);

    let mut with_equals = Vec::new();
    for note in &subject.config.notes {
        match &note.kind {
            NoteKind::EqualsInProperties(key) if is_meant_for_flink(subject, key) => {
                with_equals.push((key, note.span));
            }
            NoteKind::SpacesInProperties(key) => {
                let message = format!(
                    "the image's start script removes the spaces in `{key}`: its parts are joined into one"
                );
                let finding = findings.at(severity, note.span, message);
                finding.key(key).help(jvm_flags_help_text(subject, key));
            }
            _ => {}
        }
    }

    if let Some(((key, place), others)) = with_equals.split_first() {
        let message =
            format!("`{key}` gets a wrong value: the image's start script adds another `=` to it");
        let line = subject.source.slice(subject.source.line_at(place.start));
        let help = if line.trim_start().starts_with("- FLINK_PROPERTIES=") {
            list_entry_text(key)
        } else {
            format!("write `{key}: ...`")
        };
        findings
            .at(severity, *place, message)
            .key(*key)
            .also(others.iter().map(|(_, place)| *place), "the same here")
            .help(help);
    }
}

fn is_meant_for_flink(subject: &Subject<'_>, key: &str) -> bool {
    catalogue::has_known_first_part(key)
        || catalogue::meaning_of_key(key, subject.version()) != KeyMeaning::Unknown
}

/// `None` unless a container passes the variable to a start script that can be Flink's own. The severity is
/// `Info` if fctl is not sure of that.
pub(super) fn severity_for_script(target: &Target) -> Option<Severity> {
    let started = &target.started;
    let mut makers = started.processes.iter().map(|process| process.image_maker);
    let first_maker = makers.next()?;
    let maker = makers
        .find(|maker| *maker == ImageMaker::Flink)
        .unwrap_or(first_maker);
    let mut faults = started.faults.iter();
    let is_replaced = faults.any(|fault| matches!(fault.kind, FaultKind::ReplacedScript { .. }));
    if started.is_ignored || is_replaced || maker == ImageMaker::Bitnami {
        return None;
    }

    let is_known = target.version_how != FactSource::Assumed && target.version <= Version::V2_2;
    Some(if is_known && maker == ImageMaker::Flink {
        Severity::Warning
    } else {
        Severity::Info
    })
}

/// What to do with an option whose value does not reach the JVM through `FLINK_PROPERTIES`.
pub(super) fn jvm_flags_help_text(subject: &Subject<'_>, key: &str) -> &'static str {
    // Flink's own `-Xmx` replaces one in `JVM_ARGS`.
    let entry = subject.config.get(key);
    let sets_heap = entry.is_some_and(|entry| entry.text().contains("-Xmx"));
    if FOR_PROCESSES.contains(&key) && !sets_heap {
        "delete this line, and set the flags in the variable JVM_ARGS of the containers that need them"
    } else {
        "move this line into a configuration file that the container mounts"
    }
}
