//! KB007: one of several JobManagers publishes a Service as its address.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::address::host_of;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "KB007",
    name: "leader-behind-service",
    severity: Severity::Warning,
    summary: "One of several JobManagers publishes a Service as its address",
    explain: "\
## What it checks
Whether the RPC address of the leader is the Service with the name of the cluster, although the cluster has more than one
JobManager.

## Why it matters
A Service can lead a TaskManager to a standby JobManager. The TaskManager then cannot register.

## Example
`jobmanager.rpc.address: orders.flink` with two JobManager replicas.

## Fix
Let each JobManager publish the address of its pod: do not set `jobmanager.rpc.address` to the Service.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).from_addresses()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    let Some(dispatcher) = subject.cluster.component("dispatcher") else {
        return;
    };
    let host = dispatcher
        .info
        .as_ref()
        .and_then(|info| host_of(&info.address));
    let is_service = |host: &&str| host.split('.').next() == Some(&reading.cluster_id);
    let replicas = reading.replicas().filter(|count| *count > 1);

    if let Some((host, replicas)) = host.filter(is_service).zip(replicas) {
        let message = Message::new(
            format!("the leader publishes the Service {host}, not its pod"),
            format!(
                "TaskManagers can reach any of the {replicas} JobManagers there, and cannot register at a standby"
            ),
        );
        let help = "let each JobManager publish the address of its pod: do not set jobmanager.rpc.address to the Service";
        findings.at(RULE.severity, &dispatcher.znode, message, help);
    }
}
