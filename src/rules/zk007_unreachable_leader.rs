//! ZK007: the published leader does not respond.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::address::authority;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK007",
    name: "unreachable-leader",
    severity: Severity::Error,
    summary: "The published leader does not respond",
    explain: "\
## What it checks
Whether the leader's REST API responds at the published URL. If nothing listens there, the process has exited (ZK016).

## Why it matters
A JobManager that hangs is still the leader, because another thread keeps its ZooKeeper session alive. It may continue
to work and write later. So fctl moves its leadership only with `--force`.

## Example
`http://jm1:8081` is published, but accepts no connection within 5 s.

## Fix
Check the process, and the network between it and this machine. `--no-rest` skips this check.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).headline("LEADER SILENT").from_rest()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let component = subject.cluster.component("rest_server");
    let znode = component.map_or(&subject.cluster.namespace, |component| &component.znode);
    let rest = subject.live.rest.as_ref();
    let Some(rest) = rest.filter(|rest| !rest.gone && rest.login_help.is_none()) else {
        return;
    };
    let Some(cause) = &rest.error else { return };

    let leader = authority(&rest.url);
    if rest.alive && cause.starts_with("HTTP 503") {
        let message = Message::new(
            format!("the leader {leader} does not serve its REST API ({cause})"),
            "the state of the jobs is not known",
        );
        let help = "this is normal during an election; if it lasts, read that JobManager's log: it finds no dispatcher";
        findings.at(Severity::Warning, znode, message, help);
    } else if rest.alive {
        let message = Message::new(
            format!("{leader} responds, but not like Flink's REST API"),
            format!("the state of the jobs is not known ({cause})"),
        );
        let help = "check whether the address asks for a login, or whether the JobManager there has no leader";
        findings.at(Severity::Warning, znode, message, help);
    } else {
        let message = Message::new(
            format!("the leader {leader} does not respond ({cause})"),
            "a process that hangs can still be the leader",
        );
        let help = "check the process, and the network between it and this machine";
        findings.at(Severity::Error, znode, message, help);
    }
}
