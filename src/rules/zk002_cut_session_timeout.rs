//! ZK002: ZooKeeper grants another session timeout than Flink asks for.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};
use crate::words::millis;

pub(super) static RULE: Rule = Rule {
    id: "ZK002",
    name: "cut-session-timeout",
    severity: Severity::Info,
    summary: "ZooKeeper grants another session timeout than Flink asks for",
    explain: "\
## What it checks
Whether ZooKeeper grants the session timeout that Flink is configured to ask for. fctl asks for the same timeout and
compares.

## Why it matters
After a crash of the leader, a failover waits until the leader's ZooKeeper session has expired. The granted timeout
decides how long that takes. By default, a ZooKeeper server grants at most 20 times its `tickTime`, whatever the client
asks for: 40 s with the usual 2 s.

## Example
Flink asks for 60 s (`high-availability.zookeeper.client.session-timeout: 60000`), and ZooKeeper grants 40 s.

## Fix
Set the option to what ZooKeeper grants, or raise `maxSessionTimeout` on the ZooKeeper servers.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::ZooKeeper).only_for_zookeeper()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let asked = subject.live.place.session_timeout_ms;
    let Some(granted) = subject.live.granted_ms.filter(|granted| *granted != asked) else {
        return;
    };

    let fact = format!(
        "Flink asks for a session timeout of {}, but ZooKeeper grants {}",
        millis(asked),
        millis(granted),
    );
    let effect = format!(
        "after a crash of the leader, a failover waits up to {}",
        millis(granted)
    );
    let message = Message::new(fact, effect);
    let help = "set high-availability.zookeeper.client.session-timeout to what ZooKeeper grants, or change the limits \
                of the ZooKeeper servers (minSessionTimeout, maxSessionTimeout)";
    findings.at(Severity::Info, &subject.live.place.namespace, message, help);
}
