//! ZK020: the leader does not know a job that should run.

use super::live::YOUNG_MS;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::{Job, Pointer};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK020",
    name: "job-missing",
    severity: Severity::Error,
    summary: "The leader does not know a job that should run",
    explain: "\
## What it checks
Jobs that the leader does not list, although ZooKeeper has a pointer to their job graph (from Flink 2.0 on: execution
plan). fctl does not check this while the leader is younger than 30 s, because a leader needs time to restore its jobs.
Also jobs that do not run, although `fctl status --expect NAME` names them.

## Why it matters
Such a job does not run, although the next leader would start it.

## Example
ZooKeeper has a pointer to the job graph of `orders`, but the REST API does not list the job.

## Fix
If the job should run, restart the leader, which restarts all jobs, or submit the job. If it should not run, cancel it
after the next failover.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).from_rest().about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    report_expected_jobs(subject, findings);

    let Some(rest) = subject.settled_rest() else {
        return;
    };
    let is_unknown = |job: &&Job| !rest.jobs.iter().any(|rest_job| rest_job.id == job.id);
    for job in subject.cluster.jobs.iter().filter(is_unknown) {
        // ZooKeeper and the REST API are read at different moments.
        let is_settled = |graph: &&Pointer| {
            !graph.deleted && subject.live.at_ms.saturating_sub(graph.written) > YOUNG_MS
        };
        let Some(graph) = job.graph.as_ref().filter(is_settled) else {
            continue;
        };
        // ZK014 reports a pointer that the leader could not decode.
        if subject.cluster.kubernetes.is_some() && graph.handle(&subject.live.tree).is_err() {
            continue;
        }
        let message = Message::new(
            format!("the leader does not know job {}", job.id),
            format!(
                "the job does not run, but {} has its job graph, so the next leader will start it",
                subject.cluster.service_name()
            ),
        );
        let help = "if the job should run, restart the leader, which restarts all jobs; if not, cancel the job \
                    after the next failover";
        findings.at(Severity::Error, &graph.znode.text(), message, help);
    }
}

/// Reports the jobs of `--expect` that do not run.
fn report_expected_jobs(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let rest = subject.live.rest.as_ref();
    let Some(rest) = rest.filter(|rest| rest.error.is_none()) else {
        return;
    };

    let runs = |name: &str| {
        let mut jobs = rest.jobs.iter();
        jobs.any(|job| job.name == name && !job.has_ended())
    };
    for name in subject.expected.iter().filter(|name| !runs(name)) {
        let fact = format!("no job with the name {name} runs");
        findings.at(
            Severity::Error,
            &subject.cluster.namespace,
            fact,
            "submit the job",
        );
    }
}
