//! ZK024: a second JobManager leads the same namespace outside of the chroot.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::address::authority;
use crate::cluster::zookeeper::servers::ChrootFate;
use crate::cluster::zookeeper::znode::session_text;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK024",
    name: "leader-outside-chroot",
    severity: Severity::Error,
    summary: "A second JobManager leads outside of the chroot",
    explain: "\
## What it checks
If `high-availability.zookeeper.quorum` has a chroot: whether the same namespace also has a leader at the root of
ZooKeeper.

## Why it matters
A JobManager of Flink 1.15 to 2.2 can lose its chroot when its ZooKeeper session has expired (HA024). It then becomes a
second leader, outside of the chroot. That leader has no jobs, but clients and TaskManagers that have lost the chroot,
too, use it.

## Example
`/apps/flink/orders/leader/latch` and `/flink/orders/leader/latch`, each with a running JobManager.

## Fix
Restart the JobManager outside of the chroot. It reads its configuration again and becomes a standby. Then replace the
chroot (HA024).

If that JobManager belongs to another cluster, which has no chroot, give one of the two clusters another
`high-availability.cluster-id`. That cluster then does not find its jobs, so take savepoints first.

## Flink versions
1.15 to 2.2.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).only_for_zookeeper()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let around = &subject.live.surroundings;
    let Some(leader) = &around.outside_leader else {
        return;
    };
    // No JobManager can have lost this chroot, so the leader outside belongs to another cluster.
    if let ChrootFate::Kept(_) = around.chroot_fate(&subject.cluster.detected) {
        return;
    }

    let who = match &leader.rest {
        Some(url) => authority(url).to_owned(),
        None => format!("session {}", session_text(leader.session)),
    };

    let chroot = &subject.live.place.chroot;
    let message = Message::new(
        format!("{who} is a second leader, outside of the chroot {chroot}"),
        "clients and TaskManagers that have lost the chroot use this leader, which has no jobs",
    );
    let help = Advice::run(
        "restart that JobManager, then replace the chroot; to see how",
        "fctl explain HA024",
    );
    findings.at(Severity::Error, &leader.latch, message, help);
}
