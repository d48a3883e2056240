//! HA030: a JobManager of Flink 1.18 does not lead again after it has lost its lease.

use super::ha007_local_storage_dir::safe_savepoint_text;
use super::{Check, Findings, Rule, Subject};
use crate::flink::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA030",
    name: "final-lease-loss",
    severity: Severity::Warning,
    summary: "Kubernetes HA with Flink 1.18.0 or 1.18.1: a JobManager that has lost its lease once never leads again",
    explain: "\
## What it checks
Whether Kubernetes elects the leader of Flink 1.18. The rule is silent if the version is only assumed, and if the image
names a later version than 1.18.1.

## Why it matters
A leader loses its lease if the API server does not respond for some seconds. The JobManager then keeps running, so
Kubernetes does not restart it, but it never becomes the leader again (FLINK-34007). When this has happened to each
JobManager, no job runs until somebody restarts one of them.

## Example
```yaml
kind: FlinkDeployment
spec:
  flinkVersion: v1_18
  flinkConfiguration:
    high-availability.type: kubernetes
```

## Fix
Upgrade to Flink 1.19 or later. Stop the jobs with a savepoint for that: Flink 1.19 cannot read the pointers that 1.18 has
written into its ConfigMaps. Until then, delete the pod of a JobManager if the cluster has no leader.

## Flink versions
1.18. Observed with 1.18.1 on a real API server.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let is_affected = subject.version() == Version::V1_18
        && subject.is_release_sure()
        && !has_later_patch(subject);
    let mode = subject.entry(ha.mode.entry());
    let Some(entry) = mode.filter(|_| is_affected && ha.is_by_kubernetes()) else {
        return;
    };

    let help = match safe_savepoint_text(subject) {
        Some(first_step) => format!("upgrade to Flink 1.19 or later; {first_step}"),
        None => {
            "upgrade to Flink 1.19 or later, and stop the jobs with a savepoint for that".to_owned()
        }
    };
    findings
        .entry(
            Severity::Warning,
            entry,
            "in Flink 1.18.0 and 1.18.1, a JobManager that has lost its lease never leads again: a short outage of the API server can stop all jobs until you restart it",
        )
        .help(help);
}

/// True if the image or the Flink home names 1.18.2 or a later version of 1.18.
fn has_later_patch(subject: &Subject<'_>) -> bool {
    let image = subject
        .flink_deployment()
        .and_then(|object| object.image.as_ref());
    let source = subject.target.version_how.to_string();
    let text = image.map_or(source.as_str(), |image| &image.text);

    text.split_once("1.18.").is_some_and(|(_, rest)| {
        let digits = rest.split(|c: char| !c.is_ascii_digit()).next();
        digits.is_some_and(|digits| digits.parse().is_ok_and(|patch: u32| patch > 1))
    })
}
