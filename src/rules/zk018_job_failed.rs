//! ZK018: a job has failed, and Flink does not restart it.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::jobs::{JobProblem, JobProblemKind};
use crate::cluster::reading::RestJob;
use crate::report::Severity;
use crate::words::{quoted, time};

pub(super) static RULE: Rule = Rule {
    id: "ZK018",
    name: "job-failed",
    severity: Severity::Error,
    summary: "A job has failed, and Flink does not restart it",
    explain: "\
## What it checks
Jobs that the leader's REST API lists as FAILED, until a job with the same name is started. The leader forgets failed
jobs after `jobstore.expiration-time` (1 hour by default), and a new leader does not know them. So fctl also reports,
for 24 hours, the jobs that failed during a switchover by fctl (`fctl leader history`). `fctl status --expect NAME`
checks whether a job with a certain name runs.

## Why it matters
The restart strategy has given up, or there is none. Flink does not start the job again, not even after a failover.

## Example
`restart-strategy.type: none`, and the job cannot read one record.

## Fix
Fix the cause, which the web UI shows in full, and submit the job again. `fctl status` and `fctl recovery latest` print the command that
starts it from its latest checkpoint. By default, Flink deletes the checkpoints of a job that fails, unless
`execution.checkpointing.externalized-checkpoint-retention: RETAIN_ON_CANCELLATION` is set.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).from_rest().about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    findings.of_each_job(subject, JobProblemKind::Failed, RULE.severity, failed_help);

    // A new leader does not know the jobs that failed before it led, but the history does.
    let rest = subject.live.rest.as_ref();
    let Some(rest) = rest.filter(|rest| rest.error.is_none()) else {
        return;
    };

    for (failed_at_ms, failed) in &subject.past.failed_jobs {
        let is_same = |job: &RestJob| {
            job.id == failed.id || failed.name.as_ref().is_some_and(|name| *name == job.name)
        };
        // The leader lists the job. If it has failed there, it is reported above. If not, it runs
        // or has run since.
        if rest.jobs.iter().any(is_same) {
            continue;
        }

        let message = format!(
            "{} failed at {} and does not run",
            failed.name.as_ref().unwrap_or(&failed.id),
            time(*failed_at_ms)
        );
        let help = Advice::run(
            "start the job again, from a retained checkpoint or a savepoint if there is one; to see the switchover in which it failed",
            "fctl leader history",
        );
        findings.at(RULE.severity, &subject.cluster.namespace, message, help);
    }
}

/// What to do about a job that the leader lists.
fn failed_help(problem: &JobProblem<'_>) -> Advice {
    let job = problem.job;
    job.restart.clone().unwrap_or_else(|| {
        let text = "fix the cause; to find the latest checkpoint of the job, and the command that starts it again";
        Advice::run(text, format!("fctl recovery latest {}", quoted(&job.id)))
    })
}
