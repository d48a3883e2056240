//! ZK011: a pointer is locked by a JobManager that is not the leader.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::zookeeper::znode::session_text;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK011",
    name: "foreign-lock",
    severity: Severity::Warning,
    summary: "A pointer is locked by a JobManager that is not the leader",
    explain: "\
## What it checks
Which ZooKeeper sessions have locked the pointers to job graphs and checkpoints.

## Why it matters
Flink locks the pointers that it uses. If the session of a lock is not the leader's, it belongs to a JobManager that has
lost the leadership, and the lock disappears when the session ends. If the lock stays, two JobManagers may use the same
pointer.

## Example
Session `0x…03` has locked a pointer, but session `0x…07` is the leader's.

## Fix
Wait until the old session has ended. If the lock stays, find the process that the session belongs to.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Checkpoints).only_for_zookeeper()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    // Up to Flink 1.14, another session than that of the dispatcher can lead a job's JobMaster.
    let components = subject.cluster.components.iter();
    let leaders: Vec<i64> = components.filter_map(|component| component.owner).collect();
    if leaders.is_empty() {
        return;
    }

    let jobs = subject.cluster.jobs.iter();
    for pointer in jobs.flat_map(|job| job.graph.iter().chain(&job.checkpoints)) {
        let Some(owner) = pointer.locks.iter().find(|owner| !leaders.contains(owner)) else {
            continue;
        };
        let fact = "a pointer is locked by a JobManager that is not the leader";
        let effect = format!(
            "session {} belongs to {}, which has lost the leadership",
            session_text(*owner),
            subject.host(*owner)
        );
        let message = Message::new(fact, effect);
        let help = "wait until that session has ended; if the lock stays, find the process behind that session";
        findings.at(Severity::Warning, &pointer.znode.text(), message, help);
    }
}
