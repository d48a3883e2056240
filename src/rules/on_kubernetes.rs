//! What the rules about a missing cluster, a missing leader and mixed layouts report on Kubernetes.
//! The meaning is the same as with ZooKeeper, but the evidence and the advice are not.

use super::live::{LiveFindings, LiveSubject, names_text};
use super::nearest::nearest;
use crate::advice::Advice;
use crate::cluster::kubernetes::deployment::OperatorDeployment;
use crate::cluster::kubernetes::lease::{LeaseRecord, LeaseState};
use crate::cluster::kubernetes::pod::JOB_MANAGER_SELECTOR;
use crate::cluster::kubernetes::reading::KubernetesReading;
use crate::cluster::zookeeper::layout;
use crate::cluster::{Component, PublishState};
use crate::flink::Version;
use crate::report::{Message, Severity};
use crate::words::{counted, quoted, span};

/// Why a lease is not renewed.
pub(super) const NOT_RENEWED: &str = "the JobManager has exited, or could not renew its lease in time because the \
    API server was slow or away (its log then says \"renew deadline reached\")";

/// After this time without a leader, the ConfigMaps may be those of a deleted cluster, in
/// milliseconds.
const LEFT_BEHIND_MS: i64 = 60 * 60 * 1000;
/// How long a new leader may take to publish its addresses, in milliseconds.
const STARTS_MS: i64 = 30_000;

/// The command that shows the pods of the JobManagers, after `text`.
pub(super) fn pods_advice(reading: &KubernetesReading, text: &str) -> Advice {
    let command = format!("{} get pods -l {JOB_MANAGER_SELECTOR}", reading.kubectl());
    Advice::run(format!("{text}; to see the JobManagers"), command)
}

/// ZK003: the cluster has no ConfigMap.
pub(super) fn report_absent(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
    findings: &mut LiveFindings<'_>,
) {
    // A job that ends or is stopped with a savepoint has no HA data. If the operator misses it, KB003
    // says why.
    let is_missed = reading
        .deployment
        .as_ref()
        .is_some_and(OperatorDeployment::misses_ha_data);
    if !subject.is_absent() || reading.is_stopped() || is_missed {
        return;
    }

    let (id, namespace) = (&reading.cluster_id, &reading.namespace);
    let fact = format!("the namespace {namespace} has no HA ConfigMap of {id}");
    let exists = reading.deployment.is_some() || !reading.configured_by.is_empty();
    let similar = nearest(id, reading.other_clusters.iter().map(String::as_str));

    // A FlinkDeployment alone does not show it: the operator may add options of its own.
    let is_off = !reading.configured_by.is_empty() && !reading.is_elected_by_kubernetes();
    let (effect, help) = if is_off {
        (
            "its configuration does not let Kubernetes elect the leader, so Kubernetes has nothing to restore jobs from",
            "set high-availability.type: kubernetes and high-availability.storageDir; if the cluster uses ZooKeeper, name its configuration with --conf".into(),
        )
    } else if exists {
        (
            "no JobManager has started yet, or the ConfigMaps were deleted; the next JobManager restores no job",
            Advice::run(
                "to find the latest checkpoint of each job",
                "fctl recovery latest",
            ),
        )
    } else {
        let hint = similar.map_or_else(String::new, |id| {
            format!("did you mean --cluster-id {}? ", quoted(id))
        });
        let verb = if hint.is_empty() { "to" } else { "To" };
        (
            "high availability is off, the cluster is in another namespace, or its JobManager has no right to create ConfigMaps",
            Advice::run(
                format!("{hint}{verb} see the clusters of the namespace"),
                "fctl cluster list",
            ),
        )
    };
    findings.at(
        Severity::Error,
        &reading.name(),
        Message::new(fact, effect),
        help,
    );
}

/// ZK004: the lease has expired, or its holder has published no address.
pub(super) fn report_no_leader(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
    findings: &mut LiveFindings<'_>,
) {
    let Some((lease, record)) = subject
        .lease()
        .and_then(|lease| Some((lease, lease.record.as_ref()?)))
    else {
        return;
    };
    let path = reading.map_path(&lease.config_map);

    if lease.state != LeaseState::Expired {
        report_missing_addresses(subject, reading, record, findings);
    } else if !reading.is_stopped() {
        let (message, help) = expired_message(subject, reading, record);
        findings.at(Severity::Error, &path, message, help);
    }
}

fn expired_message(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
    record: &LeaseRecord,
) -> (Message, Advice) {
    let age_ms = record.age_ms(subject.live.at_ms);
    let (age, next) = (span(age_ms), next_leader_text(subject));
    let versions = "Flink 1.18.0 and 1.18.1 never lead again after they have lost the lease";
    let restart = "restart the pod of the JobManager, then upgrade to Flink 1.19 or a later 1.18";

    if subject.version == Some(Version::V1_18) {
        let fact = format!("Flink 1.18 has not renewed its lease for {age}");
        return (
            Message::new(fact, format!("{versions}; {next}")),
            pods_advice(reading, restart),
        );
    }

    let (fact, reason) = if record.holder.is_empty() {
        (
            "the last leader has given back its lease".to_owned(),
            "the JobManager was stopped",
        )
    } else {
        (
            format!("no JobManager has renewed the lease for {age}"),
            NOT_RENEWED,
        )
    };
    let may_be_1_18 =
        subject.version.is_none() && subject.cluster.detected.certain() == Some(&layout::L1_15);
    let help = if age_ms > LEFT_BEHIND_MS && reading.deployment.is_none() {
        Advice::run(
            "start a JobManager; if the cluster was deleted for good, to see what it has left behind",
            "fctl recovery clean",
        )
    } else if may_be_1_18 {
        pods_advice(
            reading,
            &format!("{versions}: if the cluster runs one of them, {restart}"),
        )
    } else {
        pods_advice(
            reading,
            "wait for Kubernetes to restart the JobManager, or read its log",
        )
    };
    (Message::new(fact, format!("{reason}; {next}")), help)
}

/// For example `a JobManager with this cluster-id restores job 5e2f... from checkpoint 12`.
fn next_leader_text(subject: &LiveSubject<'_>) -> String {
    let cluster = subject.cluster;
    let jobs: Vec<_> = cluster
        .jobs
        .iter()
        .filter(|job| cluster.starts_job(job))
        .collect();
    let starts = match jobs.as_slice() {
        [] => "no job".to_owned(),
        [job] => match job.latest_checkpoint_id() {
            Some(id) => format!("job {}, which has checkpoint {id}", job.id),
            None => format!("job {}, which has no checkpoint", job.id),
        },
        several => counted(several.len(), "job"),
    };
    format!("the next JobManager with this cluster-id finds {starts}")
}

fn report_missing_addresses(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
    record: &LeaseRecord,
    findings: &mut LiveFindings<'_>,
) {
    let is_missing = |component: &&Component| {
        component.job.is_none() && component.state == PublishState::Missing
    };
    let missing: Vec<&Component> = subject
        .cluster
        .components
        .iter()
        .filter(is_missing)
        .collect();
    let Some(first) = missing.first() else {
        return;
    };

    let message = Message::new(
        "a JobManager holds the lease, but its address is missing",
        format!(
            "TaskManagers and clients do not find the leader of {}",
            names_text(&missing)
        ),
    );
    let leads_ms = subject.live.at_ms.saturating_sub(record.acquired_ms);
    let help = if leads_ms < STARTS_MS {
        Advice::run(
            format!(
                "wait, because it took the lease only {} ago, then check again",
                span(leads_ms)
            ),
            "fctl status",
        )
    } else {
        pods_advice(reading, "restart the JobManager, which restarts all jobs")
    };
    findings.at(Severity::Error, &first.znode, message, help);
}

/// ZK009: ConfigMaps of Flink up to 1.14 stand beside those of a later version.
pub(super) fn report_other_layout(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let detected = &subject.cluster.detected;
    let Some((first, others)) = detected.leftovers.split_first() else {
        return;
    };

    let message = Message::new(
        format!(
            "another Flink version has left {}",
            counted(detected.leftovers.len(), "ConfigMap")
        ),
        format!(
            "Flink {} does not read the jobs and checkpoints in them",
            detected.releases().unwrap_or_default()
        ),
    );
    let help = Advice::run(
        "check whether those jobs are still needed; to see which ConfigMaps can be removed",
        "fctl recovery clean",
    );
    findings.at(Severity::Warning, first, message, help);
    for other in others.iter().take(super::live::NAMED - 1) {
        findings.related(other, "likewise");
    }
}
