//! KY007: an option that is set under two of its names.

use super::cf022_changed_properties::jvm_flags_help_text;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{ConfigSource, ImageMaker};
use crate::config::{Entry, Origin};
use crate::flink::Version;
use crate::flink::catalogue::{self, Spec};
use crate::flink::options;
use crate::flink::same_value::have_same_value;
use crate::flink::shipped::is_shipped;
use crate::flink::target::Deployment;
use crate::report::Severity;
use std::collections::BTreeMap;

pub(super) static RULE: Rule = Rule {
    id: "KY007",
    name: "two-spellings",
    severity: Severity::Warning,
    summary: "An option is set under two of its names: the one that Flink looks up first wins",
    explain: "\
## What it checks
Options that are set under more than one of their names. The finding names the line that has no effect and the one that
wins. The current name wins over old ones. Among old names, the one that the Flink version declares first wins. It is an info
if both have the same value, and for a directory under a name that was already old in Flink 1.12.

Also `jobmanager.heap.size` and `taskmanager.heap.size` beside the option that replaced them. That is an info if they
have its value, or the one with which old Flink versions came. With the image of 1.18, `env.java.opts` in `FLINK_PROPERTIES`
loses against `env.java.opts.all` in the image's own file.

## Why it matters
A change of the line that loses has no effect. Two cases are easy to miss. `-D` with an old name cannot override a file
that uses the current name. And of `recovery.mode` and `high-availability`, the first wins from 1.17 on, but the second
before.

## Example
```yaml
restart-strategy: fixed-delay
restart-strategy.type: none
```
From 1.17 on, Flink restarts no job.

## Fix
Delete the line that has no effect.

## Flink versions
All. The old names are the fallback keys of each option in each version.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let version = subject.version();
    let entries = subject.config.by_key();
    let mut specs: BTreeMap<&str, Spec> = BTreeMap::new();
    for entry in &subject.config.entries {
        for (spec, fallback) in catalogue::options_with_fallback(&entry.key, version) {
            if fallback.deprecated {
                specs.insert(spec.key, spec);
            }
        }
    }

    for spec in specs.values() {
        let names = spec.fallbacks().filter(|f| f.deprecated).map(|f| f.key);
        let mut set = std::iter::once(spec.key)
            .chain(names)
            .filter_map(|name| entries.get(name).copied());
        if let Some(winner) = set.next() {
            for loser in set.filter(|entry| entry.key != winner.key) {
                report(subject, findings, spec, loser, winner);
            }
        }
    }

    for process in ["jobmanager", "taskmanager"] {
        check_old_heap_size(subject, findings, process);
    }
    check_old_jvm_flags(subject, findings);
}

fn check_old_jvm_flags(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let [current_name, old_name] = options::JVM_FLAGS;
    let entry = subject.config.get(old_name);
    let Some(entry) = entry.filter(|entry| loses_to_image(subject, entry)) else {
        return;
    };

    let severity = if subject.target.started.may_be_overridden {
        Severity::Info
    } else {
        Severity::Warning
    };
    let message = format!("`{old_name}` has no effect: the image's own file has `{current_name}`");
    findings
        .entry(severity, entry, message)
        .help(jvm_flags_help_text(subject, old_name));
}

/// True for `env.java.opts` with the image of 1.18, whose file has the current name. CF023 reports
/// what later images do.
pub(super) fn loses_to_image(subject: &Subject<'_>, entry: &Entry) -> bool {
    let [current_name, old_name] = options::JVM_FLAGS;
    let mut processes = subject.target.started.processes.iter();
    entry.key == old_name
        && entry.origin == Origin::File
        && subject.version() == Version::V1_18
        && subject.is_release_sure()
        && subject.config.get(current_name).is_none()
        && processes.any(|process| {
            process.config_source == ConfigSource::Image && process.image_maker == ImageMaker::Flink
        })
}

/// Up to 1.20, the old option for the heap counts only if the option that replaced it is not set.
/// `tests/oracle/memory.rs` compares this with Flink.
fn check_old_heap_size(subject: &Subject<'_>, findings: &mut Findings<'_>, process: &str) {
    if subject.version() >= Version::V2_0 {
        return;
    }

    let is_in_container =
        [Deployment::Yarn, Deployment::Kubernetes].contains(&subject.target.deployment);
    let current_name = match process {
        _ if is_in_container => "process.size",
        "jobmanager" => "heap.size",
        _ => "flink.size",
    };
    let config = subject.config;
    let Some(current) = config.get(&format!("{process}.memory.{current_name}")) else {
        return;
    };

    let old_keys = ["heap.size", "heap.mb"].map(|name| format!("{process}.{name}"));
    for old in old_keys.iter().filter_map(|key| config.get(key)) {
        // With an empty size, somebody wanted the other option to count.
        let is_empty = ["\"\"", "''"].contains(&old.text().as_ref());
        let severity = if is_empty || is_shipped(old) || old.text() == current.text() {
            Severity::Info
        } else {
            Severity::Warning
        };
        findings
            .entry(
                severity,
                old,
                format!(
                    "`{}` has no effect: `{}` sets the size",
                    old.key, current.key
                ),
            )
            .related(current.key_span, "this one counts")
            .help(format!(
                "delete this line, and change `{}` if the size is wrong",
                current.key
            ));
    }
}

/// True for a directory under a name that was already old in Flink 1.12, beside a newer line that wins.
fn is_leftover(spec: &Spec, loser: &Entry, winner: &Entry) -> bool {
    let is_directory = [".dir", ".dirs", "-dir"]
        .iter()
        .any(|end| spec.key.ends_with(end));
    is_directory
        && loser.origin == Origin::File
        && catalogue::option_history(&loser.key).is_empty()
        && !catalogue::option_history(&winner.key).is_empty()
}

fn report(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    spec: &Spec,
    loser: &Entry,
    winner: &Entry,
) {
    let version = subject.version();
    let (severity, same) = if have_same_value(loser, winner, version, subject.target.reader) {
        (Severity::Info, ", with the same value")
    } else if is_leftover(spec, loser, winner) {
        (Severity::Info, "")
    } else {
        (Severity::Warning, "")
    };

    let place = match winner.origin {
        Origin::File => format!(
            "line {}",
            subject.source.position(winner.key_span.start).line
        ),
        Origin::CommandLine => "-D".to_owned(),
        Origin::OtherFile => "in another file".to_owned(),
    };

    let others = catalogue::find_option(&loser.key, version).is_some()
        || catalogue::options_with_fallback(&loser.key, version).len() > 1;
    // The name also sets another option, so the line has an effect. MA006 reports it if that
    // matters.
    if others {
        return;
    }

    let message = format!(
        "`{}` has no effect: `{}` ({place}) sets the same option{same}",
        loser.key, winner.key
    );
    let order = if winner.key == spec.key {
        "the current name before old ones".to_owned()
    } else {
        format!("`{}` before `{}`", winner.key, loser.key)
    };

    let advice = match loser.origin {
        Origin::File | Origin::OtherFile => "delete this line".to_owned(),
        Origin::CommandLine => format!("give `-D {}=...` instead", winner.key),
    };

    findings
        .entry(severity, loser, message)
        .related(winner.key_span, "this one wins")
        .help(format!("{advice}: Flink {version} looks up {order}"));
}
