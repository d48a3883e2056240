//! ZK015: the leader's REST API and ZooKeeper do not agree.

use super::live::YOUNG_MS;
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::cluster::reading::{Rest, RestJob};
use crate::cluster::{Cluster, Job, Pointer};
use crate::flink::version::Version;
use crate::report::{Message, Severity};
use crate::words::span;

pub(super) static RULE: Rule = Rule {
    id: "ZK015",
    name: "rest-disagreement",
    severity: Severity::Warning,
    summary: "The leader's REST API and ZooKeeper do not agree",
    explain: "\
## What it checks
Whether ZooKeeper has a pointer to the job graph (from Flink 2.0 on: to the execution plan) of each job that the leader
runs, and to the latest completed checkpoint of each job. Also whether the znodes fit the Flink version of the leader.

fctl reads the REST API and ZooKeeper at different moments. So it ignores what is younger than 10 s, and a leader that
is younger than 30 s. A leader can also list an old copy of a job from an earlier term. fctl ignores the copy if the job
runs, or if a job with the same name has started since.

## Why it matters
A failover uses only what is in ZooKeeper. A job without a pointer is not started, and a checkpoint without a pointer is
not restored. A job that only ZooKeeper knows is started by the next leader.

## Example
The REST API shows `orders` as SUSPENDED. Flink suspends a job whose job graph is removed from ZooKeeper.

## Fix
Submit a suspended job again from its latest retained checkpoint or a savepoint. If another pointer is missing, read in
the leader's log why.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).from_addresses()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(rest) = subject.settled_rest() else {
        return;
    };
    let (cluster, now_ms) = (subject.cluster, subject.live.at_ms);
    if cluster.kubernetes.is_none() {
        check_version(cluster, rest, findings);
    }

    for rest_job in rest.jobs.iter().filter(|job| !job.has_ended()) {
        let stored_job = cluster.jobs.iter().find(|job| job.id == rest_job.id);
        if let Some(job) = stored_job
            && let Some(graph) = &job.graph
        {
            check_checkpoint(subject, rest_job, job, graph, findings);
            continue;
        }

        let started_ms = rest_job.started_at;
        let is_settled = started_ms.is_some_and(|at_ms| now_ms.saturating_sub(at_ms) >= YOUNG_MS);
        if is_settled && !cluster.is_application() {
            report_missing_graph(rest_job, cluster, findings);
        }
    }
}

/// Reports a job that runs, but that the next leader would not find.
fn report_missing_graph(job: &RestJob, cluster: &Cluster, findings: &mut LiveFindings<'_>) {
    let message = Message::new(
        format!(
            "job {} is {}, but {} has no pointer to its job graph",
            job.id,
            job.state,
            cluster.service_name()
        ),
        format!("the next leader will not start {}", job.words()),
    );
    let help = if job.state == "SUSPENDED" {
        "submit the job again, from a retained checkpoint or a savepoint if there is one; Flink suspends a job \
         whose pointer is removed"
    } else {
        "take a savepoint, cancel the job and start it from the savepoint"
    };
    findings.at(Severity::Warning, &cluster.namespace, message, help);
}

/// The Flink version of the leader against the versions that create such znodes.
fn check_version(cluster: &Cluster, rest: &Rest, findings: &mut LiveFindings<'_>) {
    let candidates = &cluster.detected.candidates;
    let release = rest.flink_version.as_deref();
    let Some(version) = release.and_then(Version::of_release) else {
        return;
    };
    let fits = candidates.is_empty()
        || candidates
            .iter()
            .any(|layout| (layout.releases.0..=layout.releases.1).contains(&version));

    if !fits {
        let fact = format!(
            "the leader is Flink {version}, but the znodes are those of Flink {}",
            cluster.detected.releases().unwrap_or_default()
        );
        let message = Message::new(fact, "another cluster may use this namespace, too");
        let help = "compare high-availability.zookeeper.path.root and high-availability.cluster-id of both clusters";
        findings.at(Severity::Warning, &cluster.namespace, message, help);
    }
}

/// The latest checkpoint that the leader has completed against the latest pointer.
fn check_checkpoint(
    subject: &LiveSubject<'_>,
    job: &RestJob,
    stored: &Job,
    graph: &Pointer,
    findings: &mut LiveFindings<'_>,
) {
    let (Some(latest), Some(completed_ms)) = (job.checkpoint, job.checkpoint_at) else {
        return;
    };
    let kept = stored.latest_checkpoint_id().unwrap_or(0);
    let age_ms = subject.live.at_ms.saturating_sub(completed_ms);
    if latest <= kept || age_ms <= YOUNG_MS {
        return;
    }

    let (pointer, outcome) = match stored.latest_checkpoint() {
        Some(pointer) => (pointer, format!("a failover restores checkpoint {kept}")),
        None => (
            graph,
            "a failover starts the job without its state".to_owned(),
        ),
    };

    let message = Message::new(
        format!(
            "{} has no pointer to checkpoint {latest} of job {}",
            subject.cluster.service_name(),
            job.id
        ),
        format!(
            "{outcome}, although checkpoint {latest} was completed {} ago",
            span(age_ms)
        ),
    );
    let help = "read in the leader's log why the pointer was not written";
    findings.at(Severity::Warning, &pointer.znode.text(), message, help);
}
