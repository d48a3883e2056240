//! KB011: pointers in ConfigMaps that a Flink version ignores.

use super::store::{STOP_WITH_SAVEPOINT, UnseenPointers};
use super::{Check, ClusterRule, LiveFindings, Rule, StoreSubject, Topic};
use crate::advice::Advice;
use crate::cluster::kubernetes::unseen::UnseenKind;
use crate::report::{Message, Severity};
use crate::words::counted;
use std::collections::BTreeSet;

pub(super) static RULE: Rule = Rule {
    id: "KB011",
    name: "unseen-pointer",
    severity: Severity::Error,
    summary: "A Flink version ignores the pointers that another one has written into ConfigMaps",
    explain: "\
## What it checks
Whether the version of `fctl recovery check --to 1.19` sees the pointers to jobs and checkpoints. Without `--to`, fctl
checks the version that the leader runs, or that `--flink-version` or the FlinkDeployment names.

The pointers have changed three times: Flink 1.15 uses other ConfigMaps, Flink 1.19 has changed 8 bytes of each pointer,
and Flink 2.0 stores jobs under another key.

## Why it matters
A JobManager ignores such pointers and reports no error. The jobs of a session cluster are gone. The job of an
application cluster is submitted again, and starts without its state.

## Example
The image of a cluster with a running job is changed from Flink 1.18.1 to 1.19.3.

## Fix
Before the upgrade, stop each job with a savepoint. Or stop the JobManagers and run `fctl recovery repair --to 1.19`,
which rewrites the pointers and says how each job continues. It cannot move pointers between Flink 1.14 and 1.15.

For an application of the operator, change `spec.flinkVersion` together with the image while the job runs: the operator
then takes a savepoint. Start a suspended deployment with its old version first.

## Flink versions
All, with high availability on Kubernetes.",
    check: Check::Store(check, ClusterRule::new(Topic::Failover).headline("UPGRADE LOSES STATE").first()),
};

fn check(subject: &StoreSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(unseen) = &subject.unseen else {
        return;
    };
    let Some(kind) = unseen.pointers.iter().map(|pointer| pointer.kind).min() else {
        return;
    };

    let job_ids: BTreeSet<&str> = unseen.pointers.iter().map(|own| &*own.job_id).collect();
    let jobs = match job_ids.first() {
        Some(id) if job_ids.len() == 1 => format!("job {id}"),
        _ => counted(job_ids.len(), "job"),
    };
    let fact = format!(
        "Flink {} ignores {} of {jobs}",
        unseen.version,
        counted(unseen.pointers.len(), "pointer")
    );

    let reason = match kind {
        UnseenKind::OtherLayout => "the ConfigMaps have changed in Flink 1.15",
        UnseenKind::OtherKey => "the key of a stored job has changed in Flink 2.0",
        UnseenKind::OtherWrapper => "the format of pointers has changed in Flink 1.19",
    };
    let message = Message::new(fact, format!("{} ({reason})", effect_text(unseen)));
    let help = advice(unseen, kind);
    findings.at(RULE.severity, &subject.namespace, message, help);
}

fn effect_text(unseen: &UnseenPointers) -> &'static str {
    let pointers = || unseen.pointers.iter();
    let loses_checkpoints = pointers().any(|pointer| pointer.is_checkpoint());
    let loses_jobs = pointers().any(|pointer| !pointer.is_checkpoint());

    if loses_jobs && !unseen.is_application {
        "without an error, a session cluster starts without the job, and an application without its state"
    } else if loses_checkpoints {
        "a job that is submitted again starts without its state, and Flink reports no error"
    } else {
        "the application submits its job again, which may not be restored from checkpoints of another version"
    }
}

fn advice(unseen: &UnseenPointers, kind: UnseenKind) -> Advice {
    let version = unseen.version;
    let latest = |text: &str| {
        let text = format!("{text}; to find the latest checkpoint of each job");
        Advice::run(text, "fctl recovery latest")
    };

    // The operator takes no savepoints of the jobs of a session cluster when it upgrades the cluster.
    if unseen.has_operator && unseen.is_application {
        return if unseen.can_take_savepoint {
            "change spec.flinkVersion together with the image while the job runs, so that the operator takes a savepoint; do not suspend the deployment for it".into()
        } else {
            latest(
                "start the deployment with its old image and spec.flinkVersion, then change both while the job runs",
            )
        };
    }

    let first = if unseen.can_take_savepoint {
        STOP_WITH_SAVEPOINT
    } else {
        "start the old version again"
    };
    match kind {
        _ if unseen.has_operator => first.into(),
        UnseenKind::OtherLayout if unseen.can_take_savepoint => first.into(),
        UnseenKind::OtherLayout => latest(&format!(
            "{first}, or start the jobs from their checkpoints; if they are not needed any more, fctl recovery clean removes the pointers"
        )),
        UnseenKind::OtherKey | UnseenKind::OtherWrapper => Advice::run(
            format!("{first}; or stop the JobManagers and rewrite the pointers; to see the plan"),
            format!("fctl recovery repair --to {version}"),
        ),
    }
}
