//! ST014: a job that would lose its state in a failover.

use super::{Check, ClusterRule, LiveFindings, Rule, StoreSubject, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ST014",
    name: "failover-loses-state",
    severity: Severity::Error,
    summary: "A job that would lose its state in a failover",
    explain: "\
## What it checks
A job that has completed a checkpoint must have a pointer to a checkpoint in ZooKeeper that Flink can read. fctl asks
the leader's REST API whether a checkpoint has completed. If the REST API does not respond, the counter of checkpoint
ids in ZooKeeper shows it.

## Why it matters
The next leader finds a checkpoint only by its pointer. Without a pointer it starts the job without its state: sums,
windows and positions in the sources are lost, and Flink reports no error.

## Example
Somebody removed `/flink/orders/jobs/<job>/checkpoints` from ZooKeeper while the job ran.

## Fix
While the leader runs, take a savepoint, or wait for the next completed checkpoint, which writes a new pointer. After a
crash, keep the JobManagers stopped until you have found the latest retained checkpoint of the job, and start the job
from it with `flink run -s`.

## Flink versions
All.",
    check: Check::Store(check, ClusterRule::new(Topic::Failover).first()),
};

fn check(subject: &StoreSubject<'_>, findings: &mut LiveFindings<'_>) {
    let help = if subject.has_leader {
        "take a savepoint now; the next completed checkpoint writes a new pointer"
    } else {
        "do not start a JobManager before you have found the latest checkpoint; start the job from it with flink run -s"
    };

    for forecast in &subject.check.takeover {
        let Some(reason) = &forecast.state_loss else {
            continue;
        };
        // KB006 reports a missing ConfigMap. No later checkpoint helps then.
        let with_map = subject.jobs_with_map.as_ref();
        if with_map.is_some_and(|ids| !ids.contains(forecast.job.as_str())) {
            continue;
        }

        let fact = format!("job {} would start without its state", forecast.job);
        let message = Message::new(fact, reason);
        findings.at(Severity::Error, &subject.namespace, message, help);
    }
}
