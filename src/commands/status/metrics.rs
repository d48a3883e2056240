//! The metrics of `status --format prometheus`. Their names never change.

use crate::cluster::jobs::{JobProblemKind, job_problems};
use crate::cluster::reading::Member;
use crate::cluster::storage::forecast::{Forecast, TakeoverOutcome};
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::storage::StorageReading;
use crate::report::prometheus::{self, Metric};
use crate::report::{Diagnostic, Severity};

/// The metrics if neither ZooKeeper nor a JobManager responds.
pub(super) fn unreachable(cluster: &str, now_ms: i64) -> String {
    prometheus::text(&[up(0), read(now_ms)].map(|metric| metric.with("cluster", cluster)))
}

fn up(value: i64) -> Metric {
    let help = "1 if ZooKeeper answered, or, without ZooKeeper, a JobManager";
    Metric::new("fctl_up", help, value)
}

fn read(at_ms: i64) -> Metric {
    let help = "When this was read, in seconds since 1970";
    Metric::new("fctl_read_timestamp_seconds", help, at_ms / 1000)
}

pub(super) fn of(recovery: &StorageReading, findings: &[Diagnostic]) -> Vec<Metric> {
    let Some(reading) = &recovery.reading else {
        return vec![up(0), read(recovery.at_ms)];
    };
    let (live, cluster) = (&reading.live, &reading.cluster);
    // Without ZooKeeper, the leader's REST API still answers, but no failover is possible.
    let has_answered = live.members.is_empty() || live.members.iter().any(Member::is_up);
    let mut metrics = vec![up(i64::from(has_answered)), read(live.at_ms)];

    for severity in [Severity::Error, Severity::Warning] {
        let count = findings.iter().filter(|f| f.severity == severity).count();
        let help = "Findings of fctl status";
        let metric = Metric::count("fctl_findings", help, count);
        metrics.push(metric.with("severity", severity.name()));
    }

    let help = "1 if a JobManager leads and its REST API answers";
    let is_up = live.rest.as_ref().is_some_and(|rest| rest.error.is_none());
    metrics.push(Metric::new("fctl_leader_up", help, i64::from(is_up)));

    // ConfigMaps do not show standby JobManagers.
    if live.kubernetes.is_none() {
        let standbys = cluster.main_queue().len().saturating_sub(1);
        let help = "Standby JobManagers";
        metrics.push(Metric::count("fctl_standbys", help, standbys));
    }

    metrics.extend(of_running_jobs(reading));
    if recovery.store.is_some() {
        metrics.extend(of_next_failover(recovery, reading));
    }

    // The files of several clusters can be in one directory.
    let namespace = &live.place.namespace;
    metrics
        .into_iter()
        .map(|metric| metric.with("cluster", namespace))
        .collect()
}

/// What the leader's REST API says about TaskManagers and jobs.
fn of_running_jobs(reading: &Reading) -> Vec<Metric> {
    let live = &reading.live;
    let mut metrics = Vec::new();
    let Some(rest) = live.rest.as_ref().filter(|rest| rest.error.is_none()) else {
        return metrics;
    };
    if let Some(count) = rest.task_managers {
        let help = "TaskManagers that are registered at the leader";
        metrics.push(Metric::new("fctl_task_managers", help, count));
    }

    // A failed job does not count if another one with its name runs.
    let problems = job_problems(live, &reading.cluster).into_iter();
    let failed = problems.filter(|problem| problem.kind == JobProblemKind::Failed);
    let failed: Vec<&str> = failed.map(|problem| problem.job.id.as_str()).collect();
    for job in &rest.jobs {
        if job.has_ended() && !failed.contains(&job.id.as_str()) {
            continue;
        }
        let help = "1 if the job is RUNNING";
        let is_running = i64::from(job.state == "RUNNING");
        let metric = Metric::new("fctl_job_running", help, is_running);
        metrics.push(with_job(metric, job.words(), &job.id));

        if let Some(at_ms) = job.checkpoint_at {
            let help = "Age of the latest completed checkpoint";
            let age_s = live.at_ms.saturating_sub(at_ms).max(0) / 1000;
            let metric = Metric::new("fctl_checkpoint_age_seconds", help, age_s);
            metrics.push(with_job(metric, job.words(), &job.id));
        }
    }
    metrics
}

/// Adds the labels of a job. Prometheus has its own label `job`, and renames the one of a metric, so
/// alerts need `job_name`.
fn with_job(metric: Metric, name: &str, id: &str) -> Metric {
    metric
        .with("job", name)
        .with("job_name", name)
        .with("id", id)
}

/// Whether the next failover restores each job.
fn of_next_failover(recovery: &StorageReading, reading: &Reading) -> Vec<Metric> {
    let metric = |forecast: &Forecast| {
        let rest_job = reading.rest_job(&forecast.job);
        let name = rest_job.map_or(forecast.job.as_str(), |job| job.words());
        let is_restored = i64::from(forecast.outcome == TakeoverOutcome::Restores);
        let help = "1 if the next leader restores the job from a checkpoint";
        let metric = Metric::new("fctl_takeover_restores", help, is_restored);
        with_job(metric, name, &forecast.job)
    };
    recovery.check.takeover.iter().map(metric).collect()
}
