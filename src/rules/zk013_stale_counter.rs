//! ZK013: the next checkpoint id is not above the latest checkpoint.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK013",
    name: "stale-counter",
    severity: Severity::Warning,
    summary: "The next checkpoint id is not above the latest checkpoint",
    explain: "\
## What it checks
Whether the next checkpoint id of each job is higher than the id of its latest checkpoint. In a ConfigMap, it must
also be a number: otherwise Flink starts no checkpoint.

## Why it matters
If it is not higher, the next checkpoint gets an id that is in use. A gap between the two is normal, because aborted
checkpoints use up ids.

## Example
The next id is 12, and the latest checkpoint is 12.

## Fix
Take a savepoint, cancel the job, and start it from the savepoint.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Checkpoints).about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let kubernetes = subject.cluster.kubernetes.iter();
    for (job_id, path) in kubernetes.flat_map(|own| &own.broken_counters) {
        let message = Message::new(
            format!("the next checkpoint id of job {job_id} is not a number"),
            "the job runs, but Flink starts no checkpoint of it",
        );
        let help = Advice::run(
            "to see the plan that writes a number",
            "fctl recovery repair",
        );
        findings.at(Severity::Warning, path, message, help);
    }

    for job in &subject.cluster.jobs {
        let Some(pointer) = job.latest_checkpoint() else {
            continue;
        };

        if let (Some(next), Some(latest)) = (job.next_checkpoint, pointer.checkpoint)
            && i64::from(next) <= latest
        {
            let message = format!(
                "the next checkpoint of job {} gets id {next}, but checkpoint {latest} exists",
                job.id
            );
            let help = "take a savepoint, cancel the job and start it from the savepoint";
            findings.at(Severity::Warning, &pointer.znode.text(), message, help);
        }
    }
}
