//! ZK001: ZooKeeper servers that do not respond, or no majority of them.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::place::address;
use crate::cluster::reading::{Member, MemberState, has_majority};
use crate::report::{Message, Severity};
use crate::words::millis;

pub(super) static RULE: Rule = Rule {
    id: "ZK001",
    name: "quorum-trouble",
    severity: Severity::Error,
    summary: "ZooKeeper servers do not respond, or there is no majority of them",
    explain: "\
## What it checks
Each ZooKeeper server in `high-availability.zookeeper.quorum`: whether its name resolves, whether it accepts a
connection, and whether it answers `srvr` as part of a working majority.

## Why it matters
Without a majority of the ZooKeeper servers, no leader can be elected. With the default
`tolerate-suspended-connections: false`, the current leader steps down, too. While a majority still works, each server
that is down leaves less reserve for the next failure.

## Example
`ZooKeeper server zk2.example.net:2181 does not respond (connection refused)`

## Fix
Start the server, or remove it from `high-availability.zookeeper.quorum`.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::ZooKeeper).only_for_zookeeper().headline("ZOOKEEPER IN TROUBLE")),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let members = &subject.live.members;
    if !members.is_empty() && !members.iter().any(Member::is_up) {
        return report_outage(subject, findings);
    }

    let up = members.iter().filter(|member| member.serves()).count();
    let servers_text = format!("{up} of {} servers", members.len());
    let (severity, effect) = if has_majority(members) {
        (
            Severity::Warning,
            format!("a majority still works ({servers_text}), but tolerates fewer failures"),
        )
    } else {
        (
            Severity::Error,
            format!("without a majority ({servers_text}), no leader can be elected"),
        )
    };

    let help = "start the server, or remove it from high-availability.zookeeper.quorum";
    for member in members {
        let MemberState::Down { cause, .. } = &member.state else {
            continue;
        };
        let server = address(&member.host, member.port);
        let fact = format!("ZooKeeper server {server} does not respond ({cause})");
        let message = Message::new(fact, effect.clone());
        findings.at(severity, &subject.live.place.namespace, message, help);
    }
}

/// For the case that no ZooKeeper server responds, but a JobManager does. That JobManager has
/// stepped down as the leader, and waits.
fn report_outage(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let causes = subject.live.members.iter().map(|member| {
        let cause = match &member.state {
            MemberState::Down { cause, .. } => cause,
            MemberState::Up { mode, .. } => mode,
        };
        format!("{}: {cause}", address(&member.host, member.port))
    });
    let causes: Vec<String> = causes.take(5).collect();

    let effect = format!(
        "jobs do nothing until ZooKeeper works again ({})",
        causes.join(", ")
    );
    let message = Message::new("no ZooKeeper server responds", effect);
    let help = outage_help_text(subject);
    findings.at(
        Severity::Error,
        &subject.live.place.namespace,
        message,
        help,
    );
}

/// What to do about an outage of ZooKeeper, and for how long it is enough to wait.
fn outage_help_text(subject: &LiveSubject<'_>) -> String {
    if subject.is_on_yarn() {
        return "start ZooKeeper; YARN restarts each ApplicationMaster that exits, and each restart uses up an \
                application attempt"
            .to_owned();
    }
    if !subject.is_standalone() {
        return "start ZooKeeper, then check whether JobManagers and TaskManagers have exited"
            .to_owned();
    }

    let waiting = subject.outage_exits.map_or_else(String::new, |exits| {
        let patience = millis(exits.first_exit_ms());
        format!(
            "if the outage lasts less than {patience}, the jobs restart by themselves; after a longer outage, "
        )
    });
    format!(
        "start ZooKeeper; {waiting}start the JobManagers that have exited, then the TaskManagers that have exited"
    )
}
