//! ZK014: a pointer that cannot be decoded.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::storage::FileKind;
use crate::cluster::zookeeper::state_handle::StateHandle;
use crate::cluster::{Job, Pointer};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ZK014",
    name: "undecodable-pointer",
    severity: Severity::Error,
    summary: "A pointer cannot be decoded",
    explain: "\
## What it checks
Whether the pointers to job graphs, execution plans and completed checkpoints can be decoded. Each must contain a
serialized state handle.

## Why it matters
Every JobManager that becomes the leader reads all of them. If Flink cannot decode the pointer to a checkpoint, it skips
that checkpoint and restores an older one. If it cannot decode the pointer to a job graph or an execution plan, the new
leader crashes, and so does each standby JobManager after it.

On Kubernetes, a value that is not Base64 always crashes the leader. From Flink 1.15 on, the leader skips any other pointer
to a job that it cannot decode, so the job is gone without an error.

## Example
A pointer was cut off after 100 bytes.

## Fix
Take a savepoint while the leader still runs, cancel the job, and start it from the savepoint. This writes new pointers.
After a crash, `fctl recovery repair` shows which pointer to a job graph or execution plan to remove, and how to submit
the job again.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Checkpoints).about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    for job in &subject.cluster.jobs {
        for pointer in job.graph.iter().chain(&job.checkpoints) {
            let mut denied = subject.cluster.denied.iter();
            let is_denied = denied.any(|path| pointer.znode == *path.as_str());
            if !is_denied && !pointer.deleted {
                check_pointer(subject, job, pointer, findings);
            }
        }
    }
}

fn check_pointer(
    subject: &LiveSubject<'_>,
    job: &Job,
    pointer: &Pointer,
    findings: &mut LiveFindings<'_>,
) {
    let znode = pointer.znode.text();
    let reason = match pointer.handle(&subject.live.tree) {
        Ok(StateHandle::Unknown { class }) => {
            let message = Message::new(
                format!("fctl cannot follow {}", pointer_text(job, pointer)),
                format!("the pointer has the type {class}, which Flink does not use here"),
            );
            let help = "find out what wrote it; fctl knows files, relative files and byte streams";
            findings.at(Severity::Warning, &znode, message, help);
            return;
        }
        Ok(_) => return,
        Err(_) if subject.cluster.is_not_base64(&znode) => "it is not Base64".to_owned(),
        Err(reason) => reason.to_string(),
    };

    let cluster = subject.cluster;
    let (severity, effect) = if !cluster.skips_undecodable(pointer.kind, &znode) {
        (
            Severity::Error,
            "every JobManager that becomes the leader will crash",
        )
    } else if pointer.kind == FileKind::Checkpoint {
        (
            Severity::Warning,
            "a failover skips this checkpoint and restores an older one, if there is one",
        )
    } else if cluster.is_application() {
        (
            Severity::Warning,
            "the next leader skips it, and the application submits the job again",
        )
    } else {
        (
            Severity::Error,
            "the next leader does not start the job, and reports no error",
        )
    };
    let message = Message::new(
        format!("{} cannot be decoded", pointer_text(job, pointer)),
        format!("{effect} ({reason})"),
    );
    findings.at(severity, &znode, message, help(subject, job, pointer));
}

/// `the pointer to checkpoint 12 of job 5e2f...`, or `the pointer to the job graph of job 5e2f...`.
fn pointer_text(job: &Job, pointer: &Pointer) -> String {
    let kind = pointer.kind.text();
    match pointer.checkpoint {
        Some(id) => format!("the pointer to {kind} {id} of job {}", job.id),
        None => format!("the pointer to the {kind} of job {}", job.id),
    }
}

/// What to do. Only a JobManager that leads can take a savepoint.
fn help(subject: &LiveSubject<'_>, job: &Job, pointer: &Pointer) -> Advice {
    let kind = pointer.kind;
    let is_skipped = subject
        .cluster
        .skips_undecodable(kind, &pointer.znode.text());
    if subject.cluster.has_leader() {
        "take a savepoint while the leader still runs, cancel the job and start it from the savepoint".into()
    } else if kind == FileKind::Checkpoint && !is_skipped {
        Advice::run(
            "remove the pointer, which can lose the state of the job; to see the plan",
            "fctl recovery repair",
        )
    } else if kind == FileKind::Checkpoint {
        "to keep the work of this checkpoint, start the job from it with flink run -s".into()
    } else {
        let from = match job.latest_checkpoint() {
            Some(_) => " from its latest checkpoint",
            None => "",
        };
        let text = format!("remove the pointer, and submit the job again{from}; to see the plan");
        Advice::run(text, "fctl recovery repair")
    }
}
