//! ZK027: a standby JobManager would fail if it became the leader.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK027",
    name: "foreign-standby",
    severity: Severity::Error,
    summary: "A standby JobManager would fail if it became the leader",
    explain: "\
## What it checks
For each JobManager in `conf/masters`: whether it uses the same `high-availability.storageDir` as the leader, whether it
is connected to the leader, and whether its Flink version can start the jobs of the leader's version (ST018). If that
was not measured for these two versions, the message says so.

## Why it matters
A JobManager with another `high-availability.storageDir` finds the jobs in ZooKeeper, but not their files. It crashes as
soon as it becomes the leader, and each crash restarts the jobs.

In Flink 1.12 to 1.14, a standby whose ZooKeeper session has expired can believe for ever that it has no connection
(CURATOR-525). It would start no job as the leader. This rule sees that only if the standby does not find the leader.

## Example
`the standby JobManager jm2:8081 cannot take over the jobs`: it uses `hdfs://ns1/test` as
`high-availability.storageDir`, and the leader uses `hdfs://ns1/prod`.

## Fix
Stop that JobManager. If it belongs to this cluster, start it again with the configuration and the Flink version of the
leader.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Standby).about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let rest = subject.live.rest.iter();
    let standbys = rest.flat_map(|rest| &rest.standbys);
    for standby in standbys {
        let Some(reason) = &standby.foreign else {
            continue;
        };
        let effect = format!("a failover to that JobManager can fail, because {reason}");
        let message = Message::new(standby.fact_text(), effect);
        let help = "stop that JobManager; if it belongs to this cluster, start it again with the leader's \
                    configuration and Flink version";
        let namespace = &subject.cluster.namespace;
        findings.at(RULE.severity, namespace, message, help);
    }
}
