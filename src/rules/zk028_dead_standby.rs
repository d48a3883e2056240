//! ZK028: the next leader is not connected to ZooKeeper.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK028",
    name: "dead-standby",
    severity: Severity::Warning,
    summary: "The next leader is not connected to ZooKeeper",
    explain: "\
## What it checks
Whether the standby JobManager that is next in the queue is connected to a ZooKeeper server. fctl can check this only if
every ZooKeeper server lists its connections (`cons`). It looks twice, because a connection can be lost for a moment.

## Why it matters
The process has exited, or it hangs. It stays in the queue until its ZooKeeper session expires. A failover waits for
that long, even if other standby JobManagers are alive.

## Example
A standby JobManager was killed a moment ago.

## Fix
Restart that JobManager.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Standby).only_for_zookeeper()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let queue = subject.cluster.main_queue();
    let Some(next) = queue.get(1).map(|contender| contender.owner) else {
        return;
    };

    if subject.live.disconnected.contains(&next) {
        let fact = format!(
            "{} is next in the queue, but not connected to ZooKeeper",
            subject.host(next)
        );
        let effect = "the process has exited or hangs, and a failover waits until its ZooKeeper session has expired";
        let message = Message::new(fact, effect);
        let help = "restart that JobManager";
        findings.at(RULE.severity, &subject.cluster.namespace, message, help);
    }
}
