//! XF011: two clusters on Kubernetes have the same cluster-id.

use super::keys::STOP_JOBS_FIRST;
use super::{Check, Findings, Rule, Subject};
use crate::flink::kubernetes_relative::KUBERNETES_CLUSTER_ID;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF011",
    name: "shared-config-maps",
    severity: Severity::Warning,
    summary: "Two clusters have the same `kubernetes.cluster-id` and namespace: they elect one leader together",
    explain: "\
## What it checks
Manifests that are checked together, and that start a JobManager with Kubernetes HA. If they have the same
`kubernetes.cluster-id` and `kubernetes.namespace`, they must have the same `--job-classname`. In one directory, they must
also have the same `high-availability.storageDir`.

Objects with the same name count as alternatives, and are not compared. This is only a warning, because the manifests can be
for different Kubernetes clusters.

## Why it matters
Flink names the ConfigMaps with the leader and the jobs after the cluster-id. The JobManager of the second cluster becomes a
standby of the first. Its own job does not start, and the TaskManagers of both work for the one leader.

## Example
```yaml
high-availability.type: kubernetes
kubernetes.cluster-id: flink
```
in the manifests of two applications.

## Fix
Give each cluster its own `kubernetes.cluster-id`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some((own, others)) = subject.relatives() else {
        return;
    };
    let (Some(data), Some(entry)) = (&own.on_kubernetes, subject.found(KUBERNETES_CLUSTER_ID))
    else {
        return;
    };
    let conflict = others.iter().find_map(|other| {
        let difference = data.shares_config_maps(other.on_kubernetes.as_ref()?)?;
        Some((other, difference))
    });
    let Some((other, difference)) = conflict else {
        return;
    };

    let message = format!(
        "{} has the same cluster-id and namespace, but {difference}: in one Kubernetes cluster, both elect one leader",
        other.title
    );
    findings
        .value(Severity::Warning, entry, message)
        .help(format!(
            "give each cluster its own `{KUBERNETES_CLUSTER_ID}`; {STOP_JOBS_FIRST}"
        ));
}
