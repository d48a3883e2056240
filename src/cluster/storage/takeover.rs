//! Forecasts what the next leader will do with each job, if the storage stays as it is
//! (measured on five releases: `tests/live/damage_hdfs.rs`).
//!
//! A JobManager that takes over reads every job graph and every pointer to a retained checkpoint
//! before it restores anything. If one of these files is missing or broken, its process exits, and
//! so does that of each standby JobManager after it. A checkpoint pointer whose bytes are garbled
//! is ignored; a job graph's is fatal. If a state file is missing, the job fails again and again.
//! In ConfigMaps, garbled pointers are treated differently: see [`Cluster::skips_undecodable`].

use super::check::StorageCheck;
use super::forecast::{Forecast, TakeoverOutcome};
use super::kind::FileKind;
use super::needs::DirtyResult;
use super::pointer_state::{CheckedPointer, PointerState};
use super::pointers::PointerRef;
use super::reading::StoreReading;
use crate::cluster::Cluster;

/// The forecast for every job that the next leader would find: those with a job graph or an
/// execution plan.
pub(super) fn forecast_takeover(
    cluster: &Cluster,
    check: &StorageCheck,
    store: Option<&StoreReading>,
) -> Vec<Forecast> {
    let jobs = cluster.jobs.iter().filter(|job| cluster.starts_job(job));
    let job_ids = jobs.map(|job| &job.id);

    // A JobManager reads the result files before it looks at any job.
    if let Some(broken) = check.broken_results().next() {
        let mut forecasts: Vec<Forecast> = job_ids
            .map(|id| broken_result_forecast(id, broken))
            .collect();
        if forecasts.is_empty() {
            forecasts.push(broken_result_forecast(&broken.id, broken));
        }
        return forecasts;
    }

    if let Some(reason) = why_unpredictable(cluster, check) {
        let unknown = |id: &String| with_reason(id, TakeoverOutcome::Unknown, reason.clone(), None);
        return job_ids.map(unknown).collect();
    }
    job_ids
        .map(|id| forecast_job(id, cluster, check, store))
        .collect()
}

/// Why nothing can be said about any job, if that is so.
fn why_unpredictable(cluster: &Cluster, check: &StorageCheck) -> Option<String> {
    if cluster.has_two_leaders() {
        return Some("two JobManagers lead, and both change the HA data".to_owned());
    }
    let directory = check.other_storage.as_ref()?;
    Some(format!(
        "the cluster keeps its files in {directory}, which was not read"
    ))
}

fn broken_result_forecast(job_id: &str, result: &DirtyResult) -> Forecast {
    let reason = format!(
        "the result file {} cannot be decoded: {}",
        result.path,
        result.undecodable_reason.as_deref().unwrap_or_default()
    );
    Forecast {
        before_jobs: true,
        ..with_reason(job_id, TakeoverOutcome::Fatal, reason, None)
    }
}

fn forecast_job(
    job_id: &str,
    cluster: &Cluster,
    check: &StorageCheck,
    store: Option<&StoreReading>,
) -> Forecast {
    if let Some(result) = check.dirty.iter().find(|result| result.id == job_id) {
        let reason = format!(
            "the job has ended, but its clean-up has not finished ({})",
            result.path
        );
        return with_reason(job_id, TakeoverOutcome::Unknown, reason, None);
    }

    let pointers: Vec<&CheckedPointer> = check
        .pointers_of_job(job_id)
        .filter(|checked| !checked.pointer.deleted)
        .collect();
    if let Some(forecast) = find_fatal(job_id, &pointers, cluster, check) {
        return forecast;
    }
    // An application submits its job again.
    let skipped_graph = find_graph(&pointers).filter(|graph| graph.is_garbled());
    if let Some(graph) = skipped_graph.filter(|_| !cluster.is_application()) {
        let reason = format!("{}: {}", graph.pointer.text(), graph.reason);
        return with_reason(job_id, TakeoverOutcome::Forgotten, reason, Some(graph));
    }
    if let Some(forecast) = find_unreadable(job_id, &pointers, check) {
        return forecast;
    }

    // The next leader ignores garbled pointers, and restores the latest of the other checkpoints.
    let latest = pointers
        .iter()
        .filter(|checked| !is_graph(checked) && checked.state == PointerState::Ok)
        .max_by_key(|checked| checked.pointer.checkpoint_id);
    match latest {
        Some(latest) => Forecast {
            checkpoint: latest.pointer.checkpoint_id,
            ..forecast_restore(job_id, latest, check, store)
        },
        None => without_reason(job_id, TakeoverOutcome::StartsFresh),
    }
}

/// What crashes the next leader before it restores this job: a broken file, a garbled pointer that
/// it does not skip, or a missing blob.
fn find_fatal(
    job_id: &str,
    pointers: &[&CheckedPointer],
    cluster: &Cluster,
    check: &StorageCheck,
) -> Option<Forecast> {
    let is_fatal = |checked: &CheckedPointer| {
        let PointerRef { kind, znode, .. } = &checked.pointer;
        checked.is_broken_file()
            || (checked.is_garbled() && !cluster.skips_undecodable(*kind, &znode.text()))
    };
    let broken = pointers.iter().copied().find(|checked| is_fatal(checked));

    let (reason, pointer) = match broken {
        Some(broken) => {
            let reason = format!("{}: {}", broken.pointer.text(), broken.reason);
            (reason, Some(broken))
        }
        None => {
            let blob = check.missing_blobs.iter().find(|blob| blob.job == job_id)?;
            let reason = format!("the jar {} {}", blob.path, blob.reason);
            (reason, find_graph(pointers))
        }
    };

    Some(Forecast {
        checkpoint: pointer.and_then(|checked| checked.pointer.checkpoint_id),
        ..with_reason(job_id, TakeoverOutcome::Fatal, reason, pointer)
    })
}

/// What fctl could not read, and may crash the next leader.
fn find_unreadable(
    job_id: &str,
    pointers: &[&CheckedPointer],
    check: &StorageCheck,
) -> Option<Forecast> {
    let is_unreachable = |checked: &&CheckedPointer| checked.state == PointerState::Unreachable;

    let (reason, pointer) = match pointers.iter().copied().find(is_unreachable) {
        Some(unreachable) => {
            let reason = format!("{}: {}", unreachable.pointer.text(), unreachable.reason);
            (reason, Some(unreachable))
        }
        None => {
            let blob = check
                .uncertain_blobs
                .iter()
                .find(|blob| blob.job == job_id)?;
            let reason = format!("{}: {}", blob.location, blob.reason);
            (reason, find_graph(pointers))
        }
    };

    let outcome = TakeoverOutcome::Unknown;
    Some(with_reason(job_id, outcome, reason, pointer))
}

/// Whether the next leader can restore the latest checkpoint: that depends on its state files.
fn forecast_restore(
    job_id: &str,
    latest: &CheckedPointer,
    check: &StorageCheck,
    store: Option<&StoreReading>,
) -> Forecast {
    let is_latest = |job: &Option<String>, id| {
        job.as_deref() == Some(job_id) && id == latest.pointer.checkpoint_id
    };

    let mut missing_state = check.missing_state.iter();
    let missing = missing_state.find(|state| !state.metadata && is_latest(&state.job, state.id));
    if let Some(missing) = missing.filter(|_| store.is_some()) {
        let reason = format!("state file {} does not exist", missing.location);
        return with_reason(job_id, TakeoverOutcome::RestartLoop, reason, Some(latest));
    }

    let mut open_state = check.uncertain_state.iter();
    if let Some(open) = open_state.find(|state| is_latest(&state.job, state.id)) {
        let reason = open.reason.clone();
        return with_reason(job_id, TakeoverOutcome::Unknown, reason, Some(latest));
    }
    without_reason(job_id, TakeoverOutcome::Restores)
}

/// True for the pointer to a job graph, an execution plan or an application.
fn is_graph(checked: &CheckedPointer) -> bool {
    checked.pointer.kind != FileKind::Checkpoint
}

fn find_graph<'a>(pointers: &[&'a CheckedPointer]) -> Option<&'a CheckedPointer> {
    pointers.iter().copied().find(|checked| is_graph(checked))
}

fn without_reason(job_id: &str, outcome: TakeoverOutcome) -> Forecast {
    Forecast {
        job: job_id.to_owned(),
        outcome,
        checkpoint: None,
        reason: None,
        pointer: None,
        state_loss: None,
        before_jobs: false,
    }
}

fn with_reason(
    job_id: &str,
    outcome: TakeoverOutcome,
    reason: String,
    pointer: Option<&CheckedPointer>,
) -> Forecast {
    Forecast {
        reason: Some(reason),
        pointer: pointer.map(|checked| checked.pointer.znode.text()),
        ..without_reason(job_id, outcome)
    }
}
