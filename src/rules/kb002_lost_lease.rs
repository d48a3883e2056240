//! KB002: the lease or the ConfigMap of the leader is missing or unreadable.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::kubernetes::lease::LeaseState;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "KB002",
    name: "lost-lease",
    severity: Severity::Error,
    summary: "The lease or the ConfigMap of the leader is missing or unreadable",
    explain: "\
## What it checks
Whether the ConfigMap of the leader exists, and has the annotation `control-plane.alpha.kubernetes.io/leader` in a form
that Flink reads. Its times need exactly six decimals.

## Why it matters
Without a readable lease, no JobManager can become the leader, and Flink does not write a new one. The ConfigMap also has
the pointers to the jobs: without it, a session cluster starts no job.

## Example
A saved ConfigMap was put back with `kubectl replace`, without its annotation.

## Fix
`fctl recovery repair` writes a lease that has expired, so that a JobManager can take it. If the ConfigMap is gone,
`fctl recovery latest` finds the checkpoints from which the jobs can be started.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).headline("NO LEADER").about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    if subject.is_absent() {
        return;
    }

    let Some(lease) = subject.lease() else {
        let effect = if subject.cluster.is_application() {
            "a running leader crashes; the next one creates the ConfigMap again"
        } else {
            "the pointers to the jobs were in it, so the next leader starts no job"
        };
        let message = Message::new("the ConfigMap of the leader is gone", effect);
        let help = Advice::run(
            "to find the latest checkpoint of each job",
            "fctl recovery latest",
        );
        findings.at(RULE.severity, &reading.name(), message, help);
        return;
    };

    let effect = "no JobManager can become the leader again";
    let message = match (lease.state, &lease.problem) {
        (LeaseState::Missing, _) => Message::new(
            format!("the ConfigMap {} has no lease", lease.config_map),
            effect,
        ),
        (_, Some(problem)) => Message::new(
            format!(
                "the lease in the ConfigMap {} is unreadable",
                lease.config_map
            ),
            format!("{effect} ({problem})"),
        ),
        _ => return,
    };
    let help = Advice::run(
        "to see the plan that writes a lease which a JobManager can take",
        "fctl recovery repair",
    );
    findings.at(
        RULE.severity,
        &reading.map_path(&lease.config_map),
        message,
        help,
    );
}
