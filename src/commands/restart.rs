//! How a job is started again from a checkpoint. Several commands say it in the same words.
//!
//! Not here: the search for the checkpoint, which is in `gather/start_points.rs`.

use super::gather::start_points::{self, KnownJob};
use super::gather::storage::StorageReading;
use super::gather::{ClusterAccess, Context, operator_start_points};
use super::host::Host;
use super::redeploy::Redeploy;
use crate::advice::Advice;
use crate::cluster::jobs::{JobProblemKind, job_problems};
use crate::cluster::reading::{CheckpointRetention, RestJob};
use crate::cluster::storage::forecast::TakeoverOutcome;
use crate::cluster::storage::metadata;
use crate::cluster::storage::retained::RetainedCheckpoint;
use crate::cluster::storage::start_points::{JobStartPoints, LeftOut, StartPoint};
use crate::error::Error;
use crate::flink::Version;
use crate::flink::start_from::{StartCommand, Submission};
use crate::io::storage::FoundStartPoints;
use crate::plan::repair::JobAfter;
use crate::words::quoted;
use std::collections::BTreeMap;

/// The option that decides whether checkpoints outlive their job.
const RETENTION_KEY: &str = "execution.checkpointing.externalized-checkpoint-retention";

/// A job with its checkpoints, and the command that starts it from the latest one.
#[derive(Debug, Clone)]
pub(crate) struct JobRestart {
    /// The name of the job, or its id, or the directory of a savepoint.
    pub(crate) name: String,
    pub(crate) known: KnownJob,
    pub(crate) points: JobStartPoints,
    pub(crate) submission: Submission,
    /// `None` if there is no checkpoint that can be used.
    pub(crate) command: Option<StartCommand>,
    /// `Some` if the job is started again by a patch of a known FlinkDeployment.
    pub(crate) redeploy: Option<Redeploy>,
}

impl JobRestart {
    /// `version` is the Flink version that will run the job, if it is known.
    pub(crate) fn new(
        known: KnownJob,
        points: JobStartPoints,
        submission: Submission,
        version: Option<Version>,
    ) -> Self {
        let directory = points.directory.as_ref();
        let directory = directory.map(|directory| directory.path.name().to_string());
        let name = known.name.clone().or_else(|| points.job_id.clone());

        let command = points.latest.as_ref().map(|latest| {
            let version = version
                .or_else(|| written_by(latest))
                .unwrap_or(Version::V1_20);
            StartCommand::new(submission, version, &latest.path)
        });
        Self {
            name: name.or(directory).unwrap_or_default(),
            known,
            points,
            submission,
            command,
            redeploy: None,
        }
    }

    /// The same job, started by a patch of its FlinkDeployment.
    fn by_operator(self, redeploy: &Redeploy) -> Self {
        let latest = self.points.latest.as_ref();
        Self {
            submission: Submission::Operator,
            command: latest.map(|latest| redeploy.command(&latest.path)),
            redeploy: Some(redeploy.clone()),
            ..self
        }
    }

    /// The latest checkpoint that fctl could not check.
    pub(crate) fn unchecked(&self) -> Option<&LeftOut> {
        let mut left_out = self.points.left_out.iter();
        left_out.find(|left_out| !left_out.is_broken)
    }

    /// True if the job runs, by what the leader or the operator says.
    fn is_running(&self) -> bool {
        let rest_job = self.known.rest.as_ref();
        let redeploy = self.redeploy.as_ref();
        rest_job.is_some_and(|job| !job.has_ended())
            || redeploy.is_some_and(|own| own.is_running(&self.known, &self.points))
    }

    /// True if the next leader starts the job by itself.
    pub(crate) fn is_taken_over(&self) -> bool {
        // The job graph of a job that has just ended may still be there.
        let has_ended = self.known.rest.as_ref().is_some_and(RestJob::has_ended);
        self.known.is_stored && !has_ended
    }

    /// Why the job must not be submitted, for example `orders runs`. `None` if nothing else starts it.
    pub(crate) fn double_start_text(&self) -> Option<String> {
        if self.is_running() {
            Some(format!("{} runs", self.name))
        } else if self.is_taken_over() {
            Some(format!("the next leader starts {} by itself", self.name))
        } else {
            None
        }
    }

    /// What to do, with the command. `None` if there is no checkpoint.
    pub(crate) fn advice(&self) -> Option<Advice> {
        if let Some(redeploy) = &self.redeploy {
            return redeploy.advice(&self.known, &self.points, self.is_taken_over());
        }
        let command = self.command.as_ref()?;
        if self.is_running() {
            let id = self.points.job_id.as_deref().unwrap_or("ID");
            return Some(Advice::run(
                "the job runs, and its next checkpoint replaces this one; to start the job elsewhere, first stop it with a savepoint",
                format!("flink stop --savepointPath DIR {}", quoted(id)),
            ));
        }

        let text = if !self.is_taken_over() {
            "to start the job from there".to_owned()
        } else if self.known.takeover == Some(TakeoverOutcome::Restores) {
            let from = match self.known.stored_checkpoint {
                Some(id) => format!(" from checkpoint {id}, even if -s names another one"),
                None => String::new(),
            };
            format!(
                "do not submit the job again: the HA data has it, and the next leader starts it{from}; to start it in another cluster, keep every JobManager of this one stopped"
            )
        } else {
            return Some(Advice::run(
                "the HA data still has the job; before you submit it again, check what the next leader does with it",
                "fctl recovery check",
            ));
        };
        let text = match command.note.as_str() {
            "" => text,
            note => format!("{text}, {note}"),
        };
        Some(Advice::run(text, command.line.clone()))
    }

    /// What to do if the job has failed.
    fn advice_after_failure(&self) -> Advice {
        let Some((latest, command)) = self.points.latest.as_ref().zip(self.command.as_ref()) else {
            let NoCheckpoint { reason, is_certain } = self.no_checkpoint();
            if is_certain {
                let text = "fix the cause, and submit the job again; it starts without its state";
                return format!("{text}: {reason}").into();
            }
            if let Some(Advice { text, command }) = self.advice() {
                let text = format!("{reason}; fix the cause, then {text}");
                return Advice { text, command };
            }
            let text = "do not submit the job again yet, because it would start without its state";
            let search = "to search another directory, use `fctl recovery latest --dir DIR`";
            return format!("{text}: {reason}; {search}").into();
        };

        let unchecked = self.unchecked().map_or_else(String::new, |unchecked| {
            let LeftOut { path, reason, .. } = unchecked;
            format!(" (fctl could not check a later one, {path}: {reason})")
        });
        let doubt = match &latest.metadata {
            Some(_) => unchecked,
            None => ", whose files were not checked".to_owned(),
        };
        let note = match command.note.as_str() {
            "" => String::new(),
            note if self.redeploy.is_some() => format!(" {note}"),
            note => format!(", {note}"),
        };
        let text = format!(
            "fix the cause, then start the job again from its latest {}{doubt}{note}",
            latest.text()
        );
        Advice::run(text, command.line.clone())
    }

    /// Why there is no checkpoint to start from, for example `orders has no checkpoint left: ...`.
    pub(crate) fn without_checkpoint_text(&self) -> String {
        self.no_checkpoint().reason
    }

    fn no_checkpoint(&self) -> NoCheckpoint {
        let name = &self.name;
        if let Some(unchecked) = self.unchecked() {
            // On Kubernetes, the reason is seldom a missing permission.
            let help = match self.redeploy {
                Some(_) => "",
                None => "; run fctl as a user who may read it",
            };
            return NoCheckpoint::unknown(format!(
                "fctl cannot tell whether {name} has a checkpoint that can be used: {}: {}{help}",
                unchecked.path, unchecked.reason
            ));
        }
        let rest_job = self.known.rest.as_ref();
        let retention = rest_job.and_then(|job| job.retention);
        let state = rest_job.map_or("", |job| job.state.as_str());
        let has_completed_none = rest_job.is_some_and(|job| {
            job.checkpoints.is_some() && job.checkpoint.is_none() && job.checkpoint_paths.is_empty()
        });
        match (retention, state) {
            (Some(CheckpointRetention::DeletedAtEnd), "FAILED" | "CANCELED") => {
                NoCheckpoint::certain(format!(
                    "{name} has no checkpoint left: Flink deletes them when a job ends; to keep those of failed and cancelled jobs, set {RETENTION_KEY}: RETAIN_ON_CANCELLATION"
                ))
            }
            (Some(CheckpointRetention::DeletedOnCancel), "CANCELED") => {
                NoCheckpoint::certain(format!(
                    "{name} has no checkpoint left: {RETENTION_KEY} is DELETE_ON_CANCELLATION, and the job was cancelled"
                ))
            }
            _ if !self.points.left_out.is_empty() => {
                let LeftOut { path, reason, .. } = &self.points.left_out[0];
                NoCheckpoint::certain(format!(
                    "{name} has no checkpoint that can be used: {path}: {reason}"
                ))
            }
            _ if has_completed_none && self.known.stored_checkpoint.is_none() => {
                NoCheckpoint::certain(format!("{name} has completed no checkpoint"))
            }
            _ => NoCheckpoint::unknown(match self.known.stored_checkpoint {
                Some(id) => {
                    format!("fctl does not know in which directory checkpoint {id} of {name} is")
                }
                None => format!("fctl found no checkpoint of {name}"),
            }),
        }
    }
}

/// Why there is no checkpoint to start a job from.
struct NoCheckpoint {
    reason: String,
    /// False if the job may have one that fctl did not find.
    is_certain: bool,
}

impl NoCheckpoint {
    const fn certain(reason: String) -> Self {
        Self {
            reason,
            is_certain: true,
        }
    }

    const fn unknown(reason: String) -> Self {
        Self {
            reason,
            is_certain: false,
        }
    }
}

/// How jobs are started again, and the directories that could not be searched.
#[derive(Debug)]
pub(crate) struct Restarts {
    pub(crate) jobs: Vec<JobRestart>,
    pub(crate) found: FoundStartPoints,
}

/// Finds the latest usable checkpoint of each of these jobs of a cluster. `submission` is how the
/// user submits them. If it is `None`, fctl guesses that.
pub(crate) fn find(
    access: &ClusterAccess,
    recovery: &StorageReading,
    jobs: &BTreeMap<String, KnownJob>,
    submission: Option<Submission>,
    host: &Host<'_>,
) -> Result<Restarts, Error> {
    let mut found = match start_points::job_deployment(recovery) {
        Some(own) => operator_start_points::of_deployment(access, recovery, own, jobs, host),
        None => start_points::of_jobs(access, recovery, jobs, host)?,
    };
    let mut all_points = std::mem::take(&mut found.jobs);
    let found_ids: Vec<_> = all_points.iter().filter_map(|p| p.job_id.clone()).collect();
    let others = jobs.keys().filter(|id| !found_ids.contains(id));
    all_points.extend(others.map(|id| JobStartPoints {
        job_id: Some(id.clone()),
        directory: None,
        latest: None,
        left_out: Vec::new(),
    }));

    let reading = recovery.reading.as_ref();
    let context = reading.map(|reading| &reading.context);
    let context = context.unwrap_or_else(|| access.without_cluster());
    let version = access.flink_version.or_else(|| running_version(recovery));
    let redeploy = Redeploy::of(recovery, (host.now)());
    let redeploy = redeploy.filter(|_| submission.is_none_or(|own| own == Submission::Operator));

    let restart = |points: JobStartPoints| {
        let id = points.job_id.as_ref();
        let known = id.and_then(|id| jobs.get(id)).cloned().unwrap_or_default();
        let submission =
            submission.unwrap_or_else(|| detect_submission(context, known.name.as_deref()));
        let mut restart = JobRestart::new(known, points, submission, version);
        if let Some(deployment) =
            start_points::job_deployment(recovery).filter(|_| restart.name.is_empty())
        {
            restart.name.clone_from(&deployment.name);
        }
        match &redeploy {
            Some(redeploy) => restart.by_operator(redeploy),
            None => restart,
        }
    };
    Ok(Restarts {
        jobs: all_points.into_iter().map(restart).collect(),
        found,
    })
}

/// Finds out how the failed jobs are started again, for the finding about them. If that is not
/// possible, the finding names the command that says why.
pub(crate) fn add_to_failed_jobs(
    access: &ClusterAccess,
    recovery: &mut StorageReading,
    host: &Host<'_>,
) {
    let Some(reading) = &recovery.reading else {
        return;
    };
    let problems = job_problems(&reading.live, &reading.cluster).into_iter();
    let failed = problems.filter(|problem| problem.kind == JobProblemKind::Failed);
    let failed_ids: Vec<String> = failed.map(|problem| problem.job.id.clone()).collect();
    if failed_ids.is_empty() {
        return;
    }

    let mut jobs = start_points::known_jobs(recovery);
    jobs.retain(|id, _| failed_ids.contains(id));
    let Ok(restarts) = find(access, recovery, &jobs, None, host) else {
        return;
    };

    let is_searched = restarts.found.unlisted.is_empty();
    let reading = recovery.reading.as_mut();
    let rest = reading.and_then(|reading| reading.live.rest.as_mut());
    for rest_job in rest.into_iter().flat_map(|rest| &mut rest.jobs) {
        let mut restarts = restarts.jobs.iter();
        let restart = restarts.find(|job| job.points.job_id.as_ref() == Some(&rest_job.id));
        let restart = restart.filter(|job| is_searched || job.points.latest.is_some());
        rest_job.restart = restart.map(JobRestart::advice_after_failure);
    }
}

/// Finds the latest usable checkpoint of each job that has to be submitted again after a repair. The
/// HA data may name an older one, or none.
pub(crate) fn add_to_repair(
    access: &ClusterAccess,
    recovery: &StorageReading,
    jobs: &mut [JobAfter],
    host: &Host<'_>,
) {
    let mut known = start_points::known_jobs(recovery);
    let by_hand = jobs.iter().filter(|job| job.starts_by_hand());
    let ids: Vec<String> = by_hand.map(|job| job.job.clone()).collect();
    known.retain(|id, _| ids.contains(id));
    if known.is_empty() || access.recording.is_some() {
        return;
    }
    let Ok(restarts) = find(access, recovery, &known, None, host) else {
        return;
    };

    for restart in restarts.jobs {
        let mut jobs = jobs.iter_mut();
        let job = jobs.find(|job| Some(&job.job) == restart.points.job_id.as_ref());
        if let (Some(job), Some(latest)) = (job, restart.points.latest) {
            job.resubmit = Some(RetainedCheckpoint {
                checkpoint: latest.path,
                id: latest.id,
                written_ms: latest.completed_ms,
                usable: Some(true),
            });
        }
    }
}

/// The command that starts a job of this cluster from a checkpoint.
pub(crate) fn start_command(recovery: &StorageReading, job_id: &str, path: &str) -> StartCommand {
    if let Some(redeploy) = Redeploy::of(recovery, recovery.at_ms) {
        return redeploy.command(path);
    }
    let reading = recovery.reading.as_ref();
    let name = reading.and_then(|reading| Some(reading.rest_job(job_id)?.name.as_str()));
    let submission = reading.map_or(Submission::Run, |reading| {
        detect_submission(&reading.context, name)
    });
    let version = recovery.upgrade.map(|upgrade| upgrade.to);
    let version = version.or_else(|| running_version(recovery));
    StartCommand::new(submission, version.unwrap_or(Version::V1_20), path)
}

/// The version that the leader's REST API names.
pub(crate) fn running_version(recovery: &StorageReading) -> Option<Version> {
    let rest = recovery.reading.as_ref()?.live.rest.as_ref()?;
    Version::of_release(rest.flink_version.as_deref()?)
}

/// The oldest version that writes this format of `_metadata`. What it understands, the others do, too.
fn written_by(start_point: &StartPoint) -> Option<Version> {
    let format = start_point.metadata.as_ref()?.format;
    metadata::writers(format).map(|(oldest, _)| oldest)
}

/// True for the names that Flink's SQL client gives its jobs: `insert-into_...`, and in Flink 1.12 the session
/// with the statement, as in `default: INSERT INTO ...`.
fn has_name_of_sql_client(job_name: &str) -> bool {
    let name = job_name.to_ascii_lowercase();
    let is_statement = [": insert into ", ": insert overwrite "]
        .iter()
        .any(|start| name.contains(start));
    name.starts_with("insert-into_") || is_statement
}

/// How a job is probably submitted, by its name and by the configuration.
pub(crate) fn detect_submission(context: &Context, job_name: Option<&str>) -> Submission {
    if job_name.is_some_and(has_name_of_sql_client) {
        return Submission::Sql;
    }
    let target = context.config.get("execution.target");
    match target.map(|entry| entry.text()).as_deref() {
        Some("yarn-application") => Submission::YarnApplication,
        _ => Submission::Run,
    }
}

#[cfg(test)]
mod tests {
    use super::has_name_of_sql_client;

    #[test]
    fn names_of_sql_jobs() {
        for name in [
            "insert-into_default_catalog.default_database.counts",
            "default: INSERT INTO counts SELECT n FROM numbers",
        ] {
            assert!(has_name_of_sql_client(name), "{name}");
        }
        for name in ["orders", "etl: insert orders", "load: Inserts"] {
            assert!(!has_name_of_sql_client(name), "{name}");
        }
    }
}
