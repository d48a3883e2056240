//! KB001: the leader on Kubernetes has missed a renewal of its lease.

use super::on_kubernetes::NOT_RENEWED;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::kubernetes::lease::LeaseState;
use crate::report::{Message, Severity};
use crate::words::span;

pub(super) static RULE: Rule = Rule {
    id: "KB001",
    name: "late-lease",
    severity: Severity::Warning,
    summary: "The leader on Kubernetes has missed a renewal of its lease",
    explain: "\
## What it checks
The time since the leader last renewed the lease in its ConfigMap. The lease is late after two thirds of its duration,
which are two missed renewals with Flink's defaults.

## Why it matters
When the lease expires, another JobManager takes over, and all jobs restart.

## Example
The lease lasts 15 s, and was last renewed 12 s ago.

## Fix
Check again. If this happens often, find out why the API server or the JobManager is slow, or raise `lease-duration` and
`renew-deadline` below `high-availability.kubernetes.leader-election`.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).headline("LEASE LATE")),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    let late = subject
        .lease()
        .filter(|lease| lease.state == LeaseState::Late);
    let Some((lease, record)) = late.and_then(|lease| Some((lease, lease.record.as_ref()?))) else {
        return;
    };

    let age_ms = record.age_ms(subject.live.at_ms);
    let message = Message::new(
        format!("the leader has not renewed its lease for {}", span(age_ms)),
        format!(
            "{NOT_RENEWED}; another JobManager may take over in {}",
            span(record.duration_ms.saturating_sub(age_ms))
        ),
    );
    let help = Advice::run("to see what happens next", "fctl leader status --watch");
    findings.at(
        RULE.severity,
        &reading.map_path(&lease.config_map),
        message,
        help,
    );
}
