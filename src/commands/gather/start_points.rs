//! Finds the checkpoints and savepoints from which jobs can be started again.

use super::cluster::Reading;
use super::read_store::path_defaults;
use super::storage::StorageReading;
use super::{ClusterAccess, Context};
use crate::cluster::kubernetes::deployment::OperatorDeployment;
use crate::cluster::reading::{CheckpointRetention, RestJob};
use crate::cluster::storage::forecast::TakeoverOutcome;
use crate::cluster::storage::location::PathDefaults;
use crate::cluster::storage::retained::best_retained;
use crate::cluster::storage::start_points::{DirectoryName, JobStartPoints, StartPoint};
use crate::cluster::storage::stored_by::stored_graph;
use crate::cluster::storage::{FileSystem, Location};
use crate::cluster::zookeeper::znode::is_job_id;
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::s3::S3Settings;
use crate::io::storage::{
    self, CheckpointSearch, FoundStartPoints, ReadProgress, SearchRoot, Stores,
};
use crate::io::{Runtimes, Spinner, Stopped};
use std::collections::{BTreeMap, BTreeSet};

/// Options whose values are directories with checkpoints or savepoints.
pub(crate) const CHECKPOINT_DIR_KEYS: [&str; 5] = [
    "execution.checkpointing.dir",
    "state.checkpoints.dir",
    "state.backend.fs.checkpointdir",
    "execution.checkpointing.savepoint-dir",
    "state.savepoints.dir",
];

/// A job of a cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct KnownJob {
    pub(crate) name: Option<String>,
    /// What the leader's REST API says of it.
    pub(crate) rest: Option<RestJob>,
    /// True if the HA data has its job graph: then the next leader starts the job by itself.
    pub(crate) is_stored: bool,
    /// The checkpoint that the next leader restores.
    pub(crate) stored_checkpoint: Option<i64>,
    /// What happens when the next leader takes over the job. `None` if the HA data was not read.
    pub(crate) takeover: Option<TakeoverOutcome>,
    /// The savepoints and checkpoints that the Kubernetes operator names for it.
    pub(crate) named_paths: Vec<String>,
}

/// The FlinkDeployment of the cluster, if it has a job.
pub(crate) fn job_deployment(recovery: &StorageReading) -> Option<&OperatorDeployment> {
    let kubernetes = recovery.reading.as_ref()?.live.kubernetes.as_ref()?;
    kubernetes.deployment.as_ref().filter(|own| own.has_job)
}

/// The jobs of a cluster, by their id.
pub(crate) fn known_jobs(recovery: &StorageReading) -> BTreeMap<String, KnownJob> {
    let mut jobs: BTreeMap<String, KnownJob> = BTreeMap::new();
    let Some(reading) = &recovery.reading else {
        return jobs;
    };

    for stored in &reading.cluster.jobs {
        let graph = stored_graph(&recovery.check, recovery.store.as_ref(), &stored.id);
        let mut forecasts = recovery.check.takeover.iter();
        let known = KnownJob {
            name: graph.name.map(str::to_owned),
            rest: None,
            is_stored: reading.cluster.starts_job(stored),
            stored_checkpoint: stored.latest_checkpoint_id(),
            takeover: forecasts.find(|f| f.job == stored.id).map(|f| f.outcome),
            named_paths: Vec::new(),
        };
        jobs.insert(stored.id.clone(), known);
    }

    let rest = reading.live.rest.iter();
    for rest_job in rest.flat_map(|rest| &rest.jobs) {
        let known = jobs.entry(rest_job.id.clone()).or_default();
        known.name = Some(rest_job.words().to_owned());
        known.rest = Some(rest_job.clone());
    }

    // The FlinkDeployment still knows its job when the HA data is gone.
    if let Some(deployment) = job_deployment(recovery)
        && let Some(id) = &deployment.job_id
    {
        let known = jobs.entry(id.clone()).or_default();
        known.name.get_or_insert_with(|| deployment.name.clone());
    }
    jobs
}

/// Finds the latest usable checkpoint of each of these jobs. Without jobs, the directories of the
/// configuration are searched for all.
pub(crate) fn of_jobs(
    access: &ClusterAccess,
    recovery: &StorageReading,
    jobs: &BTreeMap<String, KnownJob>,
    host: &Host<'_>,
) -> Result<FoundStartPoints, Error> {
    if access.recording.is_some() {
        let jobs = jobs.iter();
        let jobs = jobs.filter_map(|(id, known)| recorded(recovery, id, known));
        return Ok(FoundStartPoints {
            jobs: jobs.collect(),
            ..FoundStartPoints::default()
        });
    }

    let context = match &recovery.reading {
        Some(Reading { context, .. }) => context,
        None => access.storage()?,
    };
    let entropy = context.config.get("s3.entropy.key").map(|e| e.text());
    let configured = CHECKPOINT_DIR_KEYS
        .iter()
        .filter_map(|key| context.config.get(key))
        // Flink leaves this part out of the path of `_metadata`.
        .map(|entry| match &entropy {
            Some(entropy) if !entropy.is_empty() => entry.text().replace(entropy.as_str(), ""),
            _ => entry.text(),
        });

    // Flink does not take a relative path.
    let is_absolute = |path: &str| Location::of_path(path, &PathDefaults::default()).is_ok();
    let mut known = Vec::new();
    for (id, job) in jobs {
        let by_rest = job
            .rest
            .iter()
            .flat_map(|rest| rest.checkpoint_paths.clone());
        let store = recovery.store.as_ref();
        let by_pointer = store.and_then(|store| best_retained(&recovery.check, store, id));
        let paths = by_rest.chain(by_pointer.map(|retained| retained.checkpoint));
        let paths = paths.chain(job.named_paths.clone());
        let paths = paths.filter(|path| is_absolute(path));
        known.extend(paths.map(|path| (id.clone(), path)));
    }

    // A job can have a directory of its own. One that was started from a checkpoint of another job
    // knows the directory of that one, too.
    let own = known.iter().filter_map(|(id, path)| {
        let (directory, _) = checkpoint_parts(path)?;
        let is_of_other_job = directory
            .rsplit('/')
            .next()
            .is_some_and(|name| is_job_id(name) && name != id);
        (!is_of_other_job).then(|| directory.to_owned())
    });
    let configured = configured.filter(|path| is_absolute(path));
    let directories: BTreeSet<String> = configured.chain(own).collect();
    let wanted = WantedJobs {
        ids: jobs.keys().cloned().collect(),
        known,
    };
    let directories: Vec<String> = directories.into_iter().collect();
    search(access, context, &directories, wanted, host)
}

/// Which jobs a search is about.
#[derive(Debug, Default)]
pub(crate) struct WantedJobs {
    /// Empty for all jobs.
    pub(crate) ids: BTreeSet<String>,
    /// Paths of their checkpoints and savepoints, each with the id of the job.
    pub(crate) known: Vec<(String, String)>,
}

/// The directory and the name of a checkpoint. `None` for a savepoint.
fn checkpoint_parts(path: &str) -> Option<(&str, &str)> {
    let parts = path.trim_end_matches('/').rsplit_once('/')?;
    matches!(DirectoryName::of(parts.1), DirectoryName::Checkpoint(_)).then_some(parts)
}

/// What a recorded cluster says of a job. Its files cannot be checked any more. `None` if Flink has
/// deleted them.
pub(super) fn recorded(
    recovery: &StorageReading,
    job_id: &str,
    known: &KnownJob,
) -> Option<JobStartPoints> {
    let is_deleted = |rest_job: &RestJob| match rest_job.retention {
        Some(CheckpointRetention::DeletedAtEnd) => rest_job.has_ended(),
        Some(CheckpointRetention::DeletedOnCancel) => rest_job.state == "CANCELED",
        _ => false,
    };
    if known.rest.as_ref().is_some_and(is_deleted) {
        return None;
    }

    let store = recovery.store.as_ref();
    let by_pointer = store.and_then(|store| best_retained(&recovery.check, store, job_id));
    let by_pointer = by_pointer.filter(|retained| retained.usable != Some(false));

    let start_point = match by_pointer {
        Some(retained) => StartPoint {
            path: retained.checkpoint,
            is_savepoint: false,
            id: retained.id,
            completed_ms: retained.written_ms,
            metadata: None,
        },
        None => {
            let rest_job = known.rest.as_ref()?;
            let path = rest_job.checkpoint_paths.first()?;
            StartPoint {
                path: path.clone(),
                is_savepoint: checkpoint_parts(path).is_none(),
                id: rest_job.checkpoint,
                completed_ms: rest_job.checkpoint_at?,
                metadata: None,
            }
        }
    };
    Some(JobStartPoints {
        job_id: Some(job_id.to_owned()),
        directory: Location::of_path(&start_point.path, &PathDefaults::default()).ok(),
        latest: Some(start_point),
        left_out: Vec::new(),
    })
}

/// Searches directories for the checkpoints of jobs.
///
/// # Errors
/// Fails if the search cannot be made at all. A directory that cannot be read is in the result.
pub(crate) fn search(
    access: &ClusterAccess,
    context: &Context,
    directories: &[String],
    wanted: WantedJobs,
    host: &Host<'_>,
) -> Result<FoundStartPoints, Error> {
    context.check_storage_allowed()?;
    let hadoop = storage::hadoop_conf(access.hadoop_conf.as_deref(), &context.config, host.env)?;
    let s3 = S3Settings::resolve(&context.config, &hadoop, host.env);
    let defaults = path_defaults(context, hadoop.default_authority());

    let mut roots: Vec<SearchRoot> = Vec::new();
    for text in directories {
        let root = search_root(text, &defaults)
            .map_err(|reason| Error::path(text, reason, "name the whole path"))?;
        if !roots.iter().any(|known| known.directory == root.directory) {
            roots.push(root);
        }
    }
    let known = wanted.known.into_iter();
    let known = known.filter_map(|(id, path)| Some((id, search_root(&path, &defaults).ok()?)));
    let search = CheckpointSearch {
        roots,
        job_ids: wanted.ids,
        known: known.collect(),
        defaults,
    };

    for root in &search.roots {
        // The search reports each directory that it cannot read, and goes on with the others.
        let _ = storage::log_in(&root.directory.fs, &hadoop);
    }

    let timeout = access.timeout;
    let spinner = Spinner::new("searching for checkpoints");
    let progress = ReadProgress::default();
    let shown_progress = progress.clone();
    // Each request has its own deadline, and may be repeated on the other NameNode.
    let deadline = timeout * 6;
    let answer = Runtimes::new()?.follow(
        deadline,
        || shown_progress.count(),
        |count| spinner.show(count),
        async move {
            let stores = Stores::new(hadoop, s3);
            storage::find_start_points(stores, search, timeout, progress).await
        },
    );
    drop(spinner);

    let reason = match answer {
        Ok(Ok(found)) => return Ok(found),
        Ok(Err(reason)) => reason,
        Err(Stopped::Deadline) => format!("no answer within {} s", deadline.as_secs_f64()),
        Err(Stopped::Lost) => "fctl stopped searching without a result".to_owned(),
    };
    Err(Error::Unreachable {
        message: "the checkpoints could not be searched".to_owned(),
        details: vec![reason],
        help: "name the directory of one job with --dir".into(),
    })
}

fn search_root(text: &str, defaults: &PathDefaults) -> Result<SearchRoot, String> {
    let directory = Location::of_path(text, defaults)?;
    // Flink has a plugin of its own for some schemes of S3.
    let scheme = text.split_once("://").map(|(scheme, _)| scheme);
    let is_s3 = |scheme: &&str| FileSystem::new(scheme, "").scheme == "s3" && *scheme != "s3";
    Ok(SearchRoot {
        directory,
        scheme: scheme.filter(is_s3).map(str::to_owned),
    })
}
