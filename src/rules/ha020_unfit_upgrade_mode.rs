//! HA020: the upgrade mode of a FlinkDeployment needs options that are not set.

use super::keys::{shared_directory, storage_hint_text};
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::Object;
use crate::config::{Entry, Span};
use crate::flink::options::{CHECKPOINTS, RenamedOption, SAVEPOINTS, key_in};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA020",
    name: "unfit-upgrade-mode",
    severity: Severity::Error,
    summary: "The upgrade mode of a FlinkDeployment needs directories that are not configured",
    explain: "\
## What it checks
`spec.job.upgradeMode`: `last-state` needs a checkpoint directory, `savepoint` needs a checkpoint directory and a
savepoint directory. A FlinkSessionJob can have them in its FlinkDeployment, which must be in the same file or directory.

A savepoint directory is also needed for `savepointTriggerNonce`, for periodic savepoints, and for a maximum age of the
checkpoint in `last-state` upgrades.

Up to version 1.9 of the operator, `last-state` needs high availability, too. HA029 reports that.

## Why it matters
The Flink Kubernetes operator refuses the FlinkDeployment. If an older version of it exists, the operator continues with
that, and the change never takes effect. Options in the operator's default configuration count, too. The rule is
silent if a recursive search finds a default configuration with such options in another directory.

## Example
```yaml
kind: FlinkDeployment
spec:
  flinkConfiguration:
    state.checkpoints.dir: s3://flink/checkpoints
  job:
    upgradeMode: savepoint
```

## Fix
Set the directories: `state.checkpoints.dir` and `state.savepoints.dir`.

## Flink versions
All. Compared with the operator's own `DefaultValidator`.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject.target.object.as_deref();
    let Some(object) = object.filter(|object| object.is_deployment() || object.cluster.is_some())
    else {
        return;
    };
    let mut features = upgrade_mode(object)
        .into_iter()
        .chain(savepoint_trigger(subject, object));
    let Some((feature, Missing { what, options })) = features.find_map(|feature| {
        missing_directory(subject, feature.directories).map(|missing| (feature, missing))
    }) else {
        return;
    };

    let message = format!(
        "`{}` needs {what}: the operator refuses the {}",
        feature.name, object.kind
    );
    let finding = findings
        .at(Severity::Error, feature.place, message)
        .help(format!(
            "set {options} in `spec.flinkConfiguration`, unless the operator's defaults do{}",
            storage_hint_text(subject)
        ));
    if object.is_deployment() {
        finding.rests_on_missing();
    }
}

/// Options with which the operator takes savepoints.
const SAVEPOINT_OPTIONS: [&str; 2] = [
    "kubernetes.operator.periodic.savepoint.interval",
    "kubernetes.operator.job.upgrade.last-state.max.allowed.checkpoint.age",
];

/// An upgrade mode, a field or an option that needs directories.
struct Feature {
    name: &'static str,
    place: Span,
    directories: &'static [RenamedOption],
}

fn upgrade_mode(object: &Object) -> Option<Feature> {
    let name = object.meant_upgrade_mode()?;
    let directories: &[RenamedOption] = match name {
        "savepoint" => &[CHECKPOINTS, SAVEPOINTS],
        "last-state" => &[CHECKPOINTS],
        _ => return None,
    };
    Some(Feature {
        name,
        place: object.upgrade_mode.as_ref()?.span,
        directories,
    })
}

/// The first field or option with which the operator takes savepoints of the job.
fn savepoint_trigger(subject: &Subject<'_>, object: &Object) -> Option<Feature> {
    let nonce = object
        .savepoint_nonce
        .iter()
        .filter(|nonce| nonce.text.parse::<i64>().is_ok());
    let field = nonce.map(|nonce| ("savepointTriggerNonce", nonce.span));
    let options = SAVEPOINT_OPTIONS
        .into_iter()
        .filter_map(|key| Some((key, subject.config.get(key)?.key_span)));

    // An option from the operator's defaults has no place in this file.
    let (name, place) = field.chain(options).find(|(_, place)| !place.is_empty())?;
    object.has_job.then_some(Feature {
        name,
        place,
        directories: &[SAVEPOINTS],
    })
}

/// What a feature needs and the configuration does not have.
struct Missing {
    what: &'static str,
    /// All options to add, each with an example of its value.
    options: String,
}

fn missing_directory(subject: &Subject<'_>, needed: &[RenamedOption]) -> Option<Missing> {
    let object = subject.target.object.as_ref();
    let cluster = object.and_then(|object| object.cluster.as_ref());
    let is_set = |keys: RenamedOption| {
        let own = keys.iter().find_map(|key| subject.config.get(key));
        let of_cluster = || {
            let options = &cluster?.options;
            keys.iter().find_map(|key| options.get(*key).cloned())
        };
        let value = own.map(Entry::text).or_else(of_cluster);
        value.is_some_and(|value| !value.trim().is_empty())
    };
    let option_text = |keys: RenamedOption, directory: &str| {
        format!(
            "`{}: {}`",
            key_in(keys, subject.version()),
            shared_directory(subject, directory)
        )
    };

    let directories = [
        (CHECKPOINTS, "checkpoints", "a checkpoint directory"),
        (SAVEPOINTS, "savepoints", "a savepoint directory"),
    ];
    let (descriptions, lines): (Vec<&str>, Vec<String>) = directories
        .into_iter()
        .filter(|(keys, ..)| needed.contains(keys) && !is_set(*keys))
        .map(|(keys, name, description)| (description, option_text(keys, name)))
        .unzip();
    Some(Missing {
        what: descriptions.first()?,
        options: lines.join(" and "),
    })
}
