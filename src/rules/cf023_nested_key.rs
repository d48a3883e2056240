//! CF023: a key of `FLINK_PROPERTIES` with which other keys begin, in the images from 1.19 on.

use super::cf022_changed_properties::{JVM_ARGS_HELP, severity_for_script};
use super::keys::{option_of_key, rename};
use super::{Check, Findings, Rule, Subject};
use crate::config::{NestedKey, Nesting, NoteKind, Span};
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::options;
use crate::flink::same_value::is_default;
use crate::report::Severity;
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "CF023",
    name: "nested-key",
    severity: Severity::Error,
    summary: "A key of `FLINK_PROPERTIES` is the beginning of another one: the image drops the longer key, or Flink does not start",
    explain: "\
## What it checks
Keys in `FLINK_PROPERTIES` that are the beginning of another key, such as `state.backend` and `state.backend.incremental`.
The keys in the image's own file count, too: `env.java.opts` is the beginning of its `env.java.opts.all`. So do comments,
which the start script takes for options. A container that mounts its configuration is not checked.

It is an error if Flink does not start, and an info if the dropped options have their default values.

## Why it matters
The start script writes all options into `config.yaml` as nested maps, where a key cannot be both a value and a map. Either
the longer keys are dropped without a message, or the script writes Java's `ClassCastException` into the file, and Flink
does not start. Any further line can change which of the two happens.

## Example
```yaml
FLINK_PROPERTIES: |
  restart-strategy: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
```
Jobs get the default of one attempt.

## Fix
Write the current name of the shorter key, or give it to the container's command as `-Dkey=value`:
```yaml
  restart-strategy.type: fixed-delay
```

## Flink versions
1.19 and later. Compared with Flink's classes from 1.19 to 2.3, and with the scripts of 1.20 and 2.2. The finding is an info
for later images and for your own, whose script can be another one.",
    check: Check::Config(check),
};

/// The current name of this option would replace the flags that the image needs.
const OLD_JVM_FLAGS: &str = options::JVM_FLAGS[1];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut processes = subject.target.started.processes.iter();
    let has_image_file = processes.any(|process| process.keeps_image_file());
    let Some(for_script) = severity_for_script(subject).filter(|_| has_image_file) else {
        return;
    };

    for note in &subject.config.notes {
        let NoteKind::NestedInProperties(nested) = &note.kind else {
            continue;
        };
        let is_comment = nested.key.starts_with('#');
        if is_comment && nested.outcome != Nesting::BreaksFile {
            continue;
        }

        let (severity, message) = consequence(subject, nested);
        let is_sure = for_script != Severity::Info;
        let severity = if is_sure { severity } else { Severity::Info };
        report(subject, findings, nested, note.span, severity, message);
    }
}

fn consequence(subject: &Subject<'_>, nested: &NestedKey) -> (Severity, String) {
    let key = &nested.key;
    let longer = longer_keys_text(nested);
    let drops = format!("because of `{key}`, the image's start script drops {longer}");

    match nested.outcome {
        Nesting::BreaksFile if key.starts_with('#') => (
            Severity::Error,
            "the image's start script fails at this comment, with which another one begins: Flink does not start".to_owned(),
        ),
        Nesting::BreaksFile => (
            Severity::Error,
            format!("the image's start script cannot write `{key}` beside {longer}: Flink does not start"),
        ),
        _ if drops_storage_dir(subject, nested) => {
            (Severity::Error, format!("{drops}: Flink does not start"))
        }
        Nesting::Either => (
            Severity::Warning,
            format!("{drops}, or Flink does not start"),
        ),
        Nesting::DropsLongerKeys if drops_only_defaults(subject, nested) => (Severity::Info, drops),
        Nesting::DropsLongerKeys => (Severity::Warning, drops),
    }
}

/// `` `state.backend.incremental` and 2 more options``
fn longer_keys_text(nested: &NestedKey) -> String {
    match nested.longer_keys.as_slice() {
        [] => String::new(),
        [only] => format!("`{only}`"),
        [first, others @ ..] => format!("`{first}` and {}", counted(others.len(), "more option")),
    }
}

fn drops_storage_dir(subject: &Subject<'_>, nested: &NestedKey) -> bool {
    let mut keys = nested.longer_keys.iter();
    subject.settings.ha.mode.value.is_active() && keys.any(|key| key == options::STORAGE_DIR)
}

fn drops_only_defaults(subject: &Subject<'_>, nested: &NestedKey) -> bool {
    let version = subject.version();
    nested.longer_keys.iter().all(|key| {
        let entry_and_option = subject.config.get(key).zip(option_of_key(key, version));
        entry_and_option.is_some_and(|(entry, option)| is_default(entry, option.key, version))
    })
}

fn report(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    nested: &NestedKey,
    place: Span,
    severity: Severity,
    message: String,
) {
    let key = nested.key.as_str();
    let finding = findings.at(severity, place, message);
    if key.starts_with('#') {
        finding.help("delete the comments from FLINK_PROPERTIES");
        return;
    }

    let finding = finding.key(key);
    let entry = subject.config.get(key);
    match entry.zip(current_name(subject, key)) {
        Some((entry, name)) if key != OLD_JVM_FLAGS => {
            let title = format!("write `{name}`");
            let edits = rename(subject, entry, name);
            // The dropped options get an effect, and that changes what the cluster does.
            finding.help(title.clone()).fix(title, false, edits);
        }
        _ => {
            finding.help(help_text(subject, nested));
        }
    }
}

/// The name that has replaced this key, unless that one is set, too.
fn current_name(subject: &Subject<'_>, key: &str) -> Option<&'static str> {
    let name = option_of_key(key, subject.version())?.key;
    subject.config.get(name).is_none().then_some(name)
}

/// What to do with a key that cannot simply get its current name.
fn help_text(subject: &Subject<'_>, nested: &NestedKey) -> String {
    let key = &nested.key;
    let is_ignored = match catalogue::meaning_of_key(key, subject.version()) {
        KeyMeaning::Fallback(_) | KeyMeaning::Elsewhere(_) | KeyMeaning::Unknown => true,
        _ => subject.config.get(key).is_none(),
    };

    if key == OLD_JVM_FLAGS {
        JVM_ARGS_HELP.to_owned()
    } else if is_ignored {
        "delete this line, or write the whole name of the option".to_owned()
    } else {
        format!("move this option into the command of each container, as `-D{key}=...`")
    }
}
