//! KB005: the job of an application cluster runs twice.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "KB005",
    name: "job-runs-twice",
    severity: Severity::Error,
    summary: "The job of an application cluster runs twice",
    explain: "\
## What it checks
Whether an application cluster on Kubernetes runs two jobs with the same name.

## Why it matters
After a restart, the JobManager restores the old job from the HA data, and `main()` submits it again under a new id. Both
jobs read the same sources and write to the same sinks.

## Example
The start script sets a new job id at each start.

## Fix
Cancel the job that does not have the state. Give the job a fixed id: `--job-id` of `standalone-job.sh`.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).from_rest()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let rest = subject
        .live
        .rest
        .as_ref()
        .filter(|_| subject.cluster.is_application());
    let jobs = rest.iter().flat_map(|rest| &rest.jobs);
    let mut running: Vec<_> = jobs.filter(|job| !job.has_ended()).collect();
    running.sort_by_key(|job| &job.name);

    for same in running.chunk_by(|one, other| one.name == other.name) {
        let [one, other, ..] = same else {
            continue;
        };
        let message = Message::new(
            format!("{} was restored and submitted again", one.words()),
            format!(
                "both {} and {} read the sources and write to the sinks",
                one.id, other.id
            ),
        );
        let help = "cancel the job that does not have the state, and give the job a fixed id (--job-id of standalone-job.sh)";
        findings.at(RULE.severity, &subject.cluster.namespace, message, help);
    }
}
