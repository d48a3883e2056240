//! KY025: an option with which the Flink Kubernetes operator cannot start a cluster.

use super::keys::{option_of_key, rename};
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::manifest::turns_on_ha;
use crate::config::value::{parse_bool, parse_port_range};
use crate::flink::Version;
use crate::report::Severity;
use std::collections::BTreeSet;

pub(super) static RULE: Rule = Rule {
    id: "KY025",
    name: "refused-operator-option",
    severity: Severity::Error,
    summary: "With an option in `spec.flinkConfiguration`, the operator cannot start the cluster",
    explain: "\
## What it checks
These options of a FlinkDeployment:

- `blob.server.port` and `taskmanager.rpc.port` must be single ports, unless the pods use the network of their host.
- A `limit-factor` for memory or CPU must be 1 or more.
- `kubernetes.operator.deployment.rollback.enabled` needs high availability.
- For Flink 2, no key may be a prefix of another one, as `state.backend` is of `state.backend.incremental`.

## Why it matters
The JobManager or the TaskManagers never start. The CRD does not check the meaning of options.

## Example
```yaml
flinkConfiguration:
  kubernetes.taskmanager.memory.limit-factor: \"0.8\"
```

## Fix
```yaml
  kubernetes.taskmanager.memory.limit-factor: \"1.2\"
```

## Flink versions
All. Tried with the classes of operator 1.7 and 1.15. Overlapping keys are an info, because only operator 1.12 and later
refuse them, in `FlinkConfMountDecorator`.",
    check: Check::Config(check),
};

const LIMIT_FACTORS: [&str; 4] = [
    "kubernetes.jobmanager.cpu.limit-factor",
    "kubernetes.jobmanager.memory.limit-factor",
    "kubernetes.taskmanager.cpu.limit-factor",
    "kubernetes.taskmanager.memory.limit-factor",
];

/// The operator does not pass such options on to Flink.
const OPERATOR_PREFIXES: [&str; 2] = ["job.autoscaler.", "kubernetes.operator."];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if subject
        .flink_deployment()
        .is_none_or(|object| object.is_of_emr)
    {
        return;
    }

    check_ports(subject, findings);
    check_limit_factors(subject, findings);
    check_rollback(subject, findings);
    if subject.is_release_sure() && subject.version() >= Version::V2_0 {
        check_prefixes(subject, findings);
    }
}

/// The entry of an option whose value is `true`.
fn enabled<'a>(subject: &'a Subject<'_>, key: &str) -> Option<&'a Entry> {
    subject
        .config
        .get(key)
        .filter(|entry| parse_bool(&entry.text()) == Some(true))
}

fn number(entry: &Entry) -> Option<f64> {
    entry.text().trim().parse().ok()
}

fn check_ports(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if enabled(subject, "kubernetes.hostnetwork.enabled").is_some() {
        return;
    }

    for (key, usual_port) in [("blob.server.port", 6124), ("taskmanager.rpc.port", 6122)] {
        // KY004 reports a value that is no range.
        if let Some(entry) = subject.config.get(key)
            && number(entry).is_none()
            && parse_port_range(&entry.text()).is_ok()
        {
            let message =
                format!("on Kubernetes, `{key}` must be a single port: the cluster does not start");
            findings
                .value(Severity::Error, entry, message)
                .help(format!("write `\"{usual_port}\"`"));
        }
    }
}

fn check_limit_factors(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for entry in LIMIT_FACTORS
        .into_iter()
        .filter_map(|key| subject.found(key))
    {
        if number(entry).is_some_and(|factor| factor < 1.0) {
            let message = format!(
                "`{}` is less than 1: these pods are never created",
                entry.key
            );
            findings
                .value(Severity::Error, entry, message)
                .help("write `\"1\"` or more: the limit is the request times this factor");
        }
    }
}

fn check_rollback(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if let Some(entry) = enabled(subject, "kubernetes.operator.deployment.rollback.enabled")
        && !turns_on_ha(|key| subject.config.get(key).map(Entry::text))
    {
        findings
            .entry(Severity::Error, entry, "a rollback needs high availability: the operator refuses the object")
            .rests_on_missing()
            .help("delete this line, or configure high availability, unless the operator's defaults do");
    }
}

fn check_prefixes(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let is_for_flink = |entry: &&Entry| {
        !OPERATOR_PREFIXES
            .iter()
            .any(|prefix| entry.key.starts_with(prefix))
    };
    let entries = || subject.config.entries.iter().filter(is_for_flink);
    let keys: BTreeSet<&str> = entries().map(|entry| entry.key.as_str()).collect();

    for entry in entries() {
        let prefix = format!("{}.", entry.key);
        let Some(longer) = keys
            .range(prefix.as_str()..)
            .next()
            .filter(|key| key.starts_with(&prefix))
        else {
            continue;
        };

        let message = format!(
            "`{}` is a prefix of `{longer}`: operator 1.12 and later do not start Flink 2 with both",
            entry.key
        );
        let finding = findings.entry(Severity::Info, entry, message);
        match option_of_key(&entry.key, subject.version())
            .filter(|option| !keys.contains(option.key))
        {
            Some(option) => {
                let title = format!("write `{}`", option.key);
                finding
                    .help(title.clone())
                    .fix(title, false, rename(subject, entry, option.key))
            }
            None => finding.help(
                "keep only one of the two, or write another name of one option, if it has one",
            ),
        };
    }
}
