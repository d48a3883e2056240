//! CF023: a key of `FLINK_PROPERTIES` that is a prefix of another key, in the images from 1.19 on.

use super::cf022_changed_properties::{jvm_flags_help_text, severity_for_script};
use super::keys::{option_of_key, rename};
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::ConfigSource;
use crate::config::{Config, NestedKey, Nesting, NoteKind, Origin, Span};
use crate::flink::catalogue::{self, KeyMeaning};
use crate::flink::options;
use crate::flink::same_value::is_default;
use crate::flink::target::Target;
use crate::report::{Diagnostic, Severity};
use crate::words::counted;
use std::collections::BTreeSet;

pub(super) static RULE: Rule = Rule {
    id: "CF023",
    name: "nested-key",
    severity: Severity::Error,
    summary: "A key of `FLINK_PROPERTIES` is a prefix of another one: the image drops the longer key, or Flink does not start",
    explain: "\
## What it checks
Keys in `FLINK_PROPERTIES` that are a prefix of another key, such as `state.backend` and `state.backend.incremental`.
The keys in the image's own file count, too: `env.java.opts` is a prefix of its `env.java.opts.all`. The start script also
takes comments for options.

It is an error if Flink does not start. It is an info if the dropped options change nothing, or if another compose file can
change the service. The rule does not check a mounted configuration, or a variable from a ConfigMap or an `env_file`.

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
Write the current name of the shorter key, or give it to the container's command as `-D key=value`:
```yaml
  restart-strategy.type: fixed-delay
```

## Flink versions
1.19 and later. Compared with Flink's classes from 1.19 to 2.3, and with the scripts of 1.20 and 2.2. The finding is an info
for later images, and for your own if their script or their options can be other ones.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (nested, place) in nested_keys(subject) {
        let (severity, message) = consequence(subject, nested);
        let severity = if is_sure(subject.target) {
            severity
        } else {
            Severity::Info
        };
        let finding = findings.at(severity, place, message);
        if is_comment(nested) {
            finding.help("delete the comments from FLINK_PROPERTIES");
            continue;
        }

        let finding = finding.key(&nested.key).help(help_text(subject, nested));
        let entry = subject.config.get(&nested.key);
        if let Some((entry, name)) = entry.zip(unused_current_name(subject, &nested.key)) {
            // The dropped options get an effect, and that changes what the cluster does.
            finding.fix(
                format!("write `{name}`"),
                false,
                rename(subject, entry, name),
            );
        }
    }
}

/// The keys that surely do not reach Flink, although it starts.
pub fn dropped_keys(config: &Config, target: &Target) -> BTreeSet<String> {
    let dropped = config.notes.iter().filter_map(|note| match &note.kind {
        NoteKind::NestedInProperties(nested) if nested.outcome == Nesting::DropsLongerKeys => {
            (writes_image_file(target) && is_sure(target)).then_some(&nested.longer_keys)
        }
        _ => None,
    });
    dropped.flatten().cloned().collect()
}

/// Makes warnings of errors in values that do not reach Flink. The help of this rule lets them
/// reach it.
pub(super) fn soften_dropped_values(subject: &Subject<'_>, findings: &mut [Diagnostic]) {
    let dropped = dropped_keys(subject.config, subject.target);
    let entries = subject
        .config
        .entries
        .iter()
        .filter(|entry| entry.origin == Origin::File && dropped.contains(&entry.key));
    let starts: BTreeSet<usize> = entries.map(|entry| entry.value_span.start).collect();

    for finding in findings {
        let is_dropped = finding
            .site
            .span()
            .is_some_and(|span| starts.contains(&span.start));
        if is_dropped
            && finding.severity == Severity::Error
            && ![RULE.id, "KY006"].contains(&finding.rule)
        {
            finding.severity = Severity::Warning;
            finding.message = format!(
                "{}, once you have fixed CF023; until then, this option is dropped",
                finding.message
            )
            .into();
        }
    }
}

/// False if the container can have another start script, or other options.
fn is_sure(target: &Target) -> bool {
    severity_for_script(target) == Some(Severity::Warning) && !target.started.may_be_overridden
}

fn writes_image_file(target: &Target) -> bool {
    let mut processes = target.started.processes.iter();
    processes.any(|process| process.config_source == ConfigSource::Image)
        && severity_for_script(target).is_some()
}

/// True if this rule says what to do with the key.
pub(super) fn gives_advice_for(subject: &Subject<'_>, key: &str) -> bool {
    nested_keys(subject).any(|(nested, _)| nested.key == key)
}

/// The keys to report. There are none unless a start script writes into the file of its image.
fn nested_keys<'a>(subject: &'a Subject<'_>) -> impl Iterator<Item = (&'a NestedKey, Span)> {
    subject.config.notes.iter().filter_map(|note| {
        let NoteKind::NestedInProperties(nested) = &note.kind else {
            return None;
        };

        // It costs nothing to drop comments, or unknown keys, which KY001 reports.
        let is_harmless = is_comment(nested) || has_only_unknown_keys(subject, nested);
        let matters = nested.outcome == Nesting::BreaksFile || !is_harmless;
        (writes_image_file(subject.target) && matters).then_some((nested.as_ref(), note.span))
    })
}

fn is_comment(nested: &NestedKey) -> bool {
    nested.key.starts_with('#')
}

fn has_only_unknown_keys(subject: &Subject<'_>, nested: &NestedKey) -> bool {
    let mut keys = nested.longer_keys.iter();
    keys.all(|key| catalogue::meaning_of_key(key, subject.version()) == KeyMeaning::Unknown)
}

fn consequence(subject: &Subject<'_>, nested: &NestedKey) -> (Severity, String) {
    let key = &nested.key;
    let longer = longer_keys_text(nested);
    let drops = format!("because of `{key}`, the image's start script drops {longer}");
    let mut missed = nested
        .longer_keys
        .iter()
        .filter(|key| is_missed(subject, key));
    let has_ha = subject.settings.ha.mode.value.is_active();

    match nested.outcome {
        Nesting::BreaksFile if is_comment(nested) => (
            Severity::Error,
            "the image's start script fails, because this comment is a prefix of another one: Flink does not start".to_owned(),
        ),
        Nesting::BreaksFile => (
            Severity::Error,
            format!("the image's start script cannot write `{key}` beside {longer}: Flink does not start"),
        ),
        _ if has_ha && missed.clone().any(|key| key == options::STORAGE_DIR) => {
            (Severity::Error, format!("{drops}: Flink does not start"))
        }
        Nesting::Either => (Severity::Warning, format!("{drops}, or Flink does not start")),
        Nesting::DropsLongerKeys if missed.next().is_none() => (Severity::Info, drops),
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

/// False if a dropped option has its default value, or if an argument of each container sets it.
fn is_missed(subject: &Subject<'_>, key: &str) -> bool {
    let version = subject.version();
    let entry_and_option = subject.config.get(key).zip(option_of_key(key, version));
    let has_default =
        entry_and_option.is_some_and(|(entry, option)| is_default(entry, option.key, version));

    let mut processes = subject.target.started.processes.iter();
    let is_argument = processes.all(|process| {
        process
            .properties
            .iter()
            .any(|argument| argument.key == key)
    });
    !has_default && !is_argument
}

/// The current name of the option, if the key can simply get it.
fn unused_current_name(subject: &Subject<'_>, key: &str) -> Option<&'static str> {
    let name = option_of_key(key, subject.version())?.key;
    // The image needs the flags that it has under that name.
    let is_taken = subject.config.get(name).is_some() || options::JVM_FLAGS.contains(&name);
    (name != key && !is_taken).then_some(name)
}

fn help_text(subject: &Subject<'_>, nested: &NestedKey) -> String {
    let key = nested.key.as_str();
    if let Some(name) = unused_current_name(subject, key) {
        return format!("write `{name}`");
    }
    if options::JVM_FLAGS.contains(&key) {
        return jvm_flags_help_text(subject, key).to_owned();
    }
    if has_only_unknown_keys(subject, nested) {
        return format!(
            "delete {}, which Flink does not read",
            longer_keys_text(nested)
        );
    }

    match catalogue::meaning_of_key(key, subject.version()) {
        KeyMeaning::Fallback(_) | KeyMeaning::Elsewhere(_) => "delete this line".to_owned(),
        KeyMeaning::Unknown => "delete this line, or write the whole name of the option".to_owned(),
        _ => format!("move this option into the command of each container, as `-D {key}=...`"),
    }
}
