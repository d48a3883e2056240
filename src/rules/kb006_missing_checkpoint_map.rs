//! KB006: the ConfigMap with the checkpoints of a job is missing.

use super::live::YOUNG_MS;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::report::{Message, Severity};
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "KB006",
    name: "missing-checkpoint-map",
    severity: Severity::Error,
    summary: "The ConfigMap with the checkpoints of a job is missing",
    explain: "\
## What it checks
Whether each stored job has its ConfigMap `ID-JOB-config-map` (up to Flink 1.14, `ID-JOB-jobmanager-leader`). It is a
warning if fctl cannot ask the leader whether the job takes checkpoints.

## Why it matters
The job goes on, but each checkpoint fails, because Flink does not create the ConfigMap again. The next leader starts the
job without its state, and reports no error.

## Example
A clean-up script has deleted the ConfigMap.

## Fix
`fctl recovery latest` finds the latest checkpoint. Cancelling the job can delete that checkpoint, so copy it first, unless
checkpoints are retained. Then start the job from it.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Checkpoints).headline("FAILOVER LOSES STATE").about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    let with_map = reading.jobs_with_map();
    let rest = subject
        .live
        .rest
        .as_ref()
        .filter(|rest| rest.error.is_none());

    let cluster = subject.cluster;
    for job in cluster
        .jobs
        .iter()
        .filter(|job| cluster.starts_job(job) && !with_map.contains(job.id.as_str()))
    {
        let rest_job = rest.and_then(|rest| rest.jobs.iter().find(|own| own.id == job.id));
        let (severity, effect) = match rest_job {
            // A job that has just been submitted, or takes no checkpoints, may have none.
            Some(own) if own.has_ended() || own.interval_ms.is_none() => continue,
            Some(own) if own.started_at > Some(subject.live.at_ms.saturating_sub(YOUNG_MS)) => {
                continue;
            }
            Some(_) => (
                Severity::Error,
                "each checkpoint fails, and the next leader starts the job without its state",
            ),
            None => (
                Severity::Warning,
                "if the job has state, the next leader starts it without that state",
            ),
        };
        let fact = format!(
            "the ConfigMap with the checkpoints of job {} is missing",
            job.id
        );
        let help = Advice::run(
            "to find the latest checkpoint of the job",
            format!("fctl recovery latest {}", quoted(&job.id)),
        );
        findings.at(
            severity,
            &cluster.namespace,
            Message::new(fact, effect),
            help,
        );
    }
}
