//! ZK008: there is no standby JobManager.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK008",
    name: "no-standby",
    severity: Severity::Warning,
    summary: "There is no standby JobManager",
    explain: "\
## What it checks
On standalone clusters: whether at least two JobManagers are in the queue of the election.

## Why it matters
If the leader fails, no other JobManager takes over. On YARN, one JobManager is normal, because YARN's ResourceManager
starts the next one.

## Example
One JobManager is in the queue, but `conf/masters` lists two hosts.

## Fix
Start the other JobManagers. Restart a JobManager that runs, but is not in the queue (ZK004). `start-cluster.sh` starts
the JobManagers in `conf/masters` only if the HA mode is the word `zookeeper`.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Standby).only_for_zookeeper().from_addresses()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    if subject.cluster.unreadable_election_node().is_some() {
        return;
    }

    let queue = subject.cluster.main_queue();
    if let [only] = queue.as_slice()
        && subject.is_standalone()
    {
        let effect = format!(
            "if {} fails, the jobs stop until a JobManager is started",
            subject.host(only.owner)
        );
        let message = Message::new("only one JobManager is in the queue", effect);
        let help = "start a second JobManager; if the cluster runs on YARN, where one is normal, add --deployment yarn";
        findings.at(Severity::Warning, &subject.cluster.namespace, message, help);
    }
}
