//! CP006: a state backend or checkpoint storage that this Flink version does not have.

use super::ky004_texts::is_class_name;
use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::flink::catalogue::{KeyMeaning, meaning_of_key};
use crate::flink::options::{CHECKPOINT_STORAGE, STATE_BACKEND};
use crate::flink::removed_values::is_own_storage;
use crate::flink::version::Version::{self, V1_13, V2_0};
use crate::report::Severity;
use strsim::osa_distance;

pub(super) static RULE: Rule = Rule {
    id: "CP006",
    name: "unknown-state-backend",
    severity: Severity::Error,
    summary: "This Flink version has no state backend or checkpoint storage of this name: jobs fail when they are submitted",
    explain: "\
## What it checks
Whether the Flink version has the state backend: `rocksdb` in all versions, `hashmap` from 1.13 on, `forst` from 2.0
on, `filesystem` and `jobmanager` up to 1.20. Also whether the checkpoint storage is `jobmanager` or `filesystem` (from
1.13 on). The name of a factory class, with its package, is not checked.

An unknown backend with options of its own, such as `state.backend.NAME.host`, can belong to a fork of Flink. It is an info if
the Flink version is only assumed.

## Why it matters
Flink takes an unknown name for the name of a class, does not find that class, and refuses each job that takes
checkpoints. After an upgrade to 2.0, this happens with every configuration that has `state.backend: filesystem`.

## Example
```yaml
state.backend.type: filesystem
```
for Flink 2.0.

## Fix
```yaml
state.backend.type: hashmap
```
Since 1.13, `filesystem` and `jobmanager` keep the state in the same way as `hashmap`.

## Flink versions
All.",
    check: Check::Config(check),
};

/// The names that a Flink version accepts. Upper and lower case do not matter.
fn known_backends(version: Version) -> &'static [&'static str] {
    if version >= V2_0 {
        &["hashmap", "rocksdb", "forst"]
    } else if version >= V1_13 {
        &["hashmap", "rocksdb", "filesystem", "jobmanager"]
    } else {
        &["filesystem", "rocksdb", "jobmanager"]
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_backend(subject, findings);
    check_storage(subject, findings);
}

fn check_storage(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    // Before 1.13, the state backend is the storage.
    let storage = subject
        .set(CHECKPOINT_STORAGE)
        .filter(|_| subject.version() >= V1_13);
    let Some(entry) = storage else {
        return;
    };
    let text = entry.text();
    let is_known = ["jobmanager", "filesystem"]
        .iter()
        .any(|name| text.eq_ignore_ascii_case(name));

    let is_class = text.contains('.') && is_class_name(&text);
    if is_known || is_class || has_placeholder(&text) {
        return;
    }
    let backend = subject.set(STATE_BACKEND);
    if backend.is_some_and(|backend| is_own_storage(&backend.text(), subject.version())) {
        return;
    }

    let message = format!(
        "Flink has no checkpoint storage `{}`: every job that takes checkpoints fails",
        subject.shown(entry)
    );
    findings
        .value(Severity::Error, entry, message)
        .help("write `filesystem`, and set the directory for checkpoints");
}

fn check_backend(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(entry) = subject.set(STATE_BACKEND) else {
        return;
    };
    let version = subject.version();
    let known_backends = known_backends(version);
    let text = entry.text();
    let name = text.to_lowercase();

    let is_class = text.contains('.') && is_class_name(&text);
    if is_class || has_placeholder(&text) || known_backends.contains(&name.as_str()) {
        return;
    }

    let message = format!(
        "Flink {version} has no state backend `{}`: every job that takes checkpoints fails",
        subject.shown(entry)
    );
    let is_old_name = ["filesystem", "jobmanager", "memory"].contains(&name.as_str());
    let help = if is_old_name && version >= V1_13 {
        "write `hashmap`, which does the same".to_owned()
    } else {
        format!("write one of {}", known_backends.join(", "))
    };
    if is_of_fork(subject, &name) {
        let help = format!(
            "{help}, unless you run a fork of Flink: the options `state.backend.{name}.*` suggest that"
        );
        findings.value(Severity::Info, entry, message).help(help);
    } else {
        findings.value(Severity::Error, entry, message).help(help);
    }
}

/// True if a backend with a name that is new to Flink has options of its own, and nothing shows which
/// Flink runs.
fn is_of_fork(subject: &Subject<'_>, name: &str) -> bool {
    let known = [
        known_backends(V1_13),
        known_backends(V2_0),
        &["fs", "memory"],
    ]
    .concat();
    let is_new =
        |known: &&str| !known.starts_with(name) && osa_distance(known, name) > known.len() / 3;
    let prefix = format!("state.backend.{name}.");
    let is_unknown =
        |key: &str| matches!(meaning_of_key(key, subject.version()), KeyMeaning::Unknown);
    let mut keys = subject.config.entries.iter().map(|entry| &entry.key);
    !subject.is_release_sure()
        && known.iter().all(is_new)
        && keys.any(|key| key.starts_with(&prefix) && is_unknown(key))
}
