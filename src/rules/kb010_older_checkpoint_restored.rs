//! KB010: an application was restarted without its latest checkpoint.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::report::{Message, Severity};
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "KB010",
    name: "older-checkpoint-restored",
    severity: Severity::Warning,
    summary: "An application was restarted without its latest checkpoint",
    explain: "\
## What it checks
An application cluster on Kubernetes whose job was restored from a checkpoint or savepoint, while the ConfigMap of an earlier
job still has a pointer to a later one.

## Why it matters
The job repeats the work between the two, and sinks can get records twice.

## Example
A failed job was started again under a new id from savepoint 40, and the ConfigMap of the old id has checkpoint 57.

## Fix
If the repeated work does harm, start the job from the later checkpoint. `fctl recovery latest` prints its path.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).headline("OLDER STATE")),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let cluster = subject.cluster;
    let Some(rest) = subject
        .live
        .rest
        .as_ref()
        .filter(|_| cluster.is_application())
    else {
        return;
    };
    let running: Vec<_> = rest.jobs.iter().filter(|job| !job.has_ended()).collect();
    let [job] = running.as_slice() else {
        return;
    };

    let earlier = cluster.jobs.iter().filter(|other| other.id != job.id);
    let latest = earlier
        .filter_map(|other| Some((other.latest_checkpoint_id()?, &other.id)))
        .max();
    if let Some((restored, (latest, earlier_id))) = job.restored_checkpoint.zip(latest)
        && restored < latest
    {
        let message = Message::new(
            format!(
                "{} was restored from checkpoint {restored}, but {latest} is later",
                job.words()
            ),
            format!(
                "checkpoint {latest} belongs to the earlier job {earlier_id}; the work between the two is repeated"
            ),
        );
        let help = Advice::run(
            "to find the later checkpoint",
            format!("fctl recovery latest {}", quoted(earlier_id)),
        );
        findings.at(RULE.severity, &cluster.namespace, message, help);
    }
}
