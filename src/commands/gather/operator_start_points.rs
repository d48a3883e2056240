//! Finds the checkpoints and savepoints of a FlinkDeployment. The operator names some of them, so
//! there is an answer even if fctl cannot open the storage.

use super::ClusterAccess;
use super::kubernetes::state_snapshots;
use super::start_points::{self, KnownJob};
use super::storage::StorageReading;
use crate::cluster::kubernetes::deployment::OperatorDeployment;
use crate::cluster::kubernetes::state_snapshot::NamedState;
use crate::cluster::storage::ListingFailure;
use crate::cluster::storage::start_points::{DirectoryName, JobStartPoints, LeftOut, StartPoint};
use crate::commands::host::Host;
use crate::io::storage::FoundStartPoints;
use std::collections::BTreeMap;

/// How many of the paths that the operator names are tried, beginning with the latest.
const MOST_NAMED: usize = 20;

/// Finds the latest usable checkpoint of each of these jobs, or of all in the directories if there
/// are none.
pub(crate) fn of_deployment(
    access: &ClusterAccess,
    recovery: &StorageReading,
    deployment: &OperatorDeployment,
    jobs: &BTreeMap<String, KnownJob>,
    host: &Host<'_>,
) -> FoundStartPoints {
    let kubernetes = access.kubernetes.as_ref();
    let snapshots = kubernetes.map_or(Ok(Vec::new()), |own| {
        state_snapshots::read(own, access.timeout)
    });
    let mut named = deployment.named_states(snapshots.as_deref().unwrap_or_default());
    named.truncate(MOST_NAMED);

    let mut jobs = jobs.clone();
    if let Some(job) = deployment.job_id.as_ref().and_then(|id| jobs.get_mut(id)) {
        job.named_paths = named.iter().map(|state| state.path.clone()).collect();
    }
    let (mut found, failure) = match start_points::of_jobs(access, recovery, &jobs, host) {
        Ok(found) if access.recording.is_some() => {
            (found, Some("--from reads no files".to_owned()))
        }
        Ok(found) => (found, None),
        Err(error) => (FoundStartPoints::default(), Some(error.to_string())),
    };

    let unread = match failure {
        Some(reason) => Some((checkpoint_directory_text(recovery), reason)),
        None => found
            .unlisted
            .first()
            .map(|own| (own.path.clone(), own.cause.clone())),
    };
    let known = deployment
        .job_id
        .as_ref()
        .and_then(|id| Some((id, jobs.get(id)?)));
    if known.is_some() || (deployment.job_id.is_none() && !named.is_empty()) {
        let by_leader =
            known.and_then(|(id, job)| start_points::recorded(recovery, id, job)?.latest);
        let candidates = by_leader.into_iter().chain(named.iter().map(start_point));
        add_unchecked(&mut found, deployment, candidates.collect(), unread);
    }

    found
        .unlisted
        .extend(snapshots.err().map(|cause| ListingFailure {
            path: "FlinkStateSnapshots".to_owned(),
            cause,
            denied: false,
        }));
    found
}

/// Gives the job of the deployment the first of `candidates` that is not known to be broken, unless
/// a checked one was found. `unread` is a directory that could not be searched, with the reason.
fn add_unchecked(
    found: &mut FoundStartPoints,
    deployment: &OperatorDeployment,
    candidates: Vec<StartPoint>,
    unread: Option<(String, String)>,
) {
    let index = found
        .jobs
        .iter()
        .position(|job| job.job_id == deployment.job_id);
    let mut job = match index {
        Some(index) => found.jobs.remove(index),
        None => JobStartPoints {
            job_id: deployment.job_id.clone(),
            directory: None,
            latest: None,
            left_out: Vec::new(),
        },
    };

    if job.latest.is_none() {
        // Without a job id, the search has not tried the candidates.
        let is_untried = unread.is_some() || deployment.job_id.is_none();
        let may_be_usable = |candidate: &StartPoint| {
            let tried = job
                .left_out
                .iter()
                .find(|own| is_same(&own.path, &candidate.path));
            tried.map_or(is_untried, |tried| !tried.is_broken)
        };
        job.latest = candidates.into_iter().find(may_be_usable);
        // The other candidates are older.
        job.left_out
            .retain(|own| own.is_broken || job.latest.is_none());
    }
    // The operator does not name the periodic checkpoints, which are usually later.
    let unread = unread.map(|(path, reason)| LeftOut {
        path,
        reason,
        is_broken: false,
        written_ms: None,
    });
    job.left_out.splice(0..0, unread);
    found.jobs.insert(0, job);
}

/// True if two paths end with the same two names. Their schemes can be written differently.
fn is_same(one: &str, other: &str) -> bool {
    let (one, other) = (one.trim_end_matches('/'), other.trim_end_matches('/'));
    one.rsplit('/').take(2).eq(other.rsplit('/').take(2))
}

fn start_point(state: &NamedState) -> StartPoint {
    let name = state.path.trim_end_matches('/').rsplit('/').next();
    let id = match DirectoryName::of(name.unwrap_or("")) {
        DirectoryName::Checkpoint(id) => i64::try_from(id).ok(),
        _ => None,
    };
    StartPoint {
        path: state.path.clone(),
        is_savepoint: id.is_none(),
        id,
        completed_ms: state.completed_ms.unwrap_or(0),
        metadata: None,
    }
}

/// The first configured directory, for example `gs://bucket/checkpoints`.
fn checkpoint_directory_text(recovery: &StorageReading) -> String {
    let value = |key: &&str| {
        let reading = recovery.reading.as_ref()?;
        let recorded = || reading.live.kubernetes.as_ref()?.options.get(*key).cloned();
        reading
            .context
            .config
            .get(key)
            .map(|entry| entry.text())
            .or_else(recorded)
    };
    let directory = start_points::CHECKPOINT_DIR_KEYS.iter().find_map(value);
    directory.unwrap_or_else(|| "the checkpoint directory".to_owned())
}
