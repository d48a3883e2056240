//! KB004: two deployments on Kubernetes have the same cluster-id.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "KB004",
    name: "shared-cluster-id",
    severity: Severity::Warning,
    summary: "Two deployments on Kubernetes have the same cluster-id",
    explain: "\
## What it checks
The ConfigMaps with Flink's configuration file in one namespace. They count as two deployments if they have the same
`kubernetes.cluster-id`, and different values in the label `app.kubernetes.io/instance`, `release` or `app`.

## Why it matters
The JobManager of the second deployment becomes a standby of the first, and can take over its jobs.

## Example
The manifests of `orders` were copied for `billing`, and both have `kubernetes.cluster-id: orders`.

## Fix
Give one of them another `kubernetes.cluster-id`. That one then finds no jobs, so take savepoints first.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).headline("SHARED CLUSTER-ID")),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    let mut configurations = reading
        .configured_by
        .iter()
        .filter(|own| own.application.is_some());
    let Some(first) = configurations.next() else {
        return;
    };
    let Some(second) = configurations.find(|own| own.application != first.application) else {
        return;
    };

    let message = Message::new(
        format!(
            "the ConfigMaps {} and {} both configure {}",
            first.map_name, second.map_name, reading.cluster_id
        ),
        "the JobManagers of both deployments form one cluster, and take over each other's jobs",
    );
    let help = "give one of them another kubernetes.cluster-id; that one then finds no jobs, so take savepoints first";
    findings.at(RULE.severity, &reading.name(), message, help);
}
