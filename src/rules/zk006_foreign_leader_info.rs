//! ZK006: the published leader is not first in the queue.

use super::live::names_text;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::zookeeper::znode::session_text;
use crate::cluster::{Component, PublishState};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK006",
    name: "foreign-leader-info",
    severity: Severity::Error,
    summary: "The published leader is not first in the queue",
    explain: "\
## What it checks
Whether the ZooKeeper session that published the leader is first in the queue, which means that it owns the latch node
with the lowest number. fctl also checks whether the published data can be decoded.

## Why it matters
If somebody deletes the latch node of the leader, two JobManagers lead forever, and each overwrites what the other
publishes. If the published data cannot be decoded, a leader of Flink 1.15 or later repairs it. Up to Flink 1.14, it
stays as it is.

## Example
Session `0x…07` published `rest_server`, but session `0x…03` is first in the queue.

## Fix
Stop every JobManager and TaskManager of the cluster, wait until their ZooKeeper sessions have expired, and start them
again. This restarts all jobs. With Flink 1.20.5 and 2.2.1, it was not enough to restart one of the two JobManagers.
Never delete latch nodes.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).only_for_zookeeper().headline("LEADER CONTESTED").from_addresses().about_two_leaders()),
};

const HELP: &str = "stop every JobManager and TaskManager of the cluster, wait until their ZooKeeper sessions have \
                    expired, and start them again, which restarts all jobs; never delete latch nodes";

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    report_foreign_owners(subject, findings);
    report_unreadable(subject, findings);
}

/// One finding for each session that publishes components, but is not first in the queue.
fn report_foreign_owners(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let components = subject.cluster.components.iter();
    let foreign: Vec<&Component> = components
        .filter(|component| {
            component.state == PublishState::ForeignOwner && component.latch.is_some()
        })
        .collect();
    let mut owners: Vec<Option<i64>> = foreign.iter().map(|component| component.owner).collect();
    owners.dedup();

    for owner in owners {
        let of_owner = foreign.iter().filter(|component| component.owner == owner);
        let published: Vec<&Component> = of_owner.copied().collect();
        let fact = format!(
            "the leader of {} is not first in the queue",
            names_text(&published)
        );
        let publisher = match owner {
            Some(session) => format!("published by session {}", session_text(session)),
            None => "the znode is persistent, so it belongs to no session".to_owned(),
        };
        let effect = format!("two JobManagers may act as the leader ({publisher})");

        if let Some((first, others)) = published.split_first() {
            let message = Message::new(fact, effect);
            findings.at(Severity::Error, &first.znode, message, HELP);
            for other in others {
                findings.related(&other.znode, "likewise");
            }
        }
    }
}

/// Reports published data that cannot be decoded.
fn report_unreadable(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    for component in &subject.cluster.components {
        if let (PublishState::Unreadable, Some(reason)) = (component.state, &component.error) {
            let message = Message::new(
                format!(
                    "the leader information of {} cannot be decoded",
                    component.words()
                ),
                format!("the znode has other data than Flink writes ({reason})"),
            );
            let help = "check again; Flink 1.15 to 2.3 rewrites the data within a second, and up to 1.14 it stays \
                        until the leader changes";
            findings.at(Severity::Error, &component.znode, message, help);
        }
    }
}
