//! `fctl recovery latest`: the latest usable checkpoint of each job, and the command that starts
//! the job from it.
//!
//! Not here: the search, which is in `io/storage/checkpoint_search.rs`; the command for each Flink
//! version, which is in `flink/start_from.rs`.

mod data;
mod text;

use crate::advice::Advice;
use crate::cli::recovery::RecoveryLatest;
use crate::cluster::zookeeper::znode::is_job_id;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::start_points::{self, KnownJob, WantedJobs};
use crate::commands::gather::storage::{self, StorageOptions, StorageReading};
use crate::commands::host::{Host, Outcome};
use crate::commands::restart::{self, JobRestart, detect_submission};
use crate::error::{Error, Exit};
use crate::io::storage::FoundStartPoints;
use crate::report::{Report, Skipped, Style};
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn run(
    args: &RecoveryLatest,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let mut answer = if args.dir.is_empty() {
        of_cluster(args, access, host)?
    } else {
        of_directories(args, access, host)?
    };
    if let Some(job) = &args.job {
        answer.keep_job(job)?;
    }

    let mut exit = if answer.jobs.iter().all(|job| job.points.latest.is_some()) {
        Exit::Good
    } else {
        Exit::Findings
    };
    // A later checkpoint may be usable.
    let is_uncertain = answer.jobs.iter().any(|job| job.unchecked().is_some());
    if !answer.errors.is_empty() || is_uncertain {
        exit = Exit::Unanswered;
    }
    if args.path {
        return path_alone(answer, exit);
    }

    let now_ms = answer.at_ms;
    let mut report = Report {
        command: "recovery latest",
        data: data::data(&answer.jobs, now_ms),
        skipped: answer.skipped,
        hides_findings: true,
        ..Report::default()
    };
    text::add(&mut report, &answer.jobs, now_ms);
    let outcome = Outcome::from_report(&report, args.format, style, exit, answer.errors)?;
    Ok(Outcome {
        // Nothing stands below the last command.
        text: outcome.text.trim_end().to_owned() + "\n",
        ..outcome
    })
}

/// What was found.
struct Answer {
    jobs: Vec<JobRestart>,
    skipped: Vec<Skipped>,
    errors: Vec<Error>,
    /// When the cluster or the directories were read, in milliseconds since 1970.
    at_ms: i64,
}

impl Answer {
    /// Keeps the jobs with this name, or whose id begins like that.
    fn keep_job(&mut self, wanted: &str) -> Result<(), Error> {
        let is_id = wanted.len() >= 4 && wanted.bytes().all(|byte| byte.is_ascii_hexdigit());
        let is_wanted = |job: &JobRestart| {
            let id = job.points.job_id.as_deref().unwrap_or("");
            job.name == wanted || (is_id && id.starts_with(&wanted.to_ascii_lowercase()))
        };
        if self.jobs.iter().any(is_wanted) {
            self.jobs.retain(is_wanted);
            return Ok(());
        }

        let mut names: Vec<&str> = self.jobs.iter().map(|job| job.name.as_str()).collect();
        names.truncate(10);
        let help = match names.as_slice() {
            [] => "no job was found at all".to_owned(),
            names => format!("the jobs are: {}", names.join(", ")),
        };
        Err(Error::usage(format!("there is no job `{wanted}`"), help))
    }
}

fn of_cluster(
    args: &RecoveryLatest,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<Answer, Error> {
    let (recovery, error) = match storage::gather_reachable(access, StorageOptions::default(), host)
    {
        Ok(recovery) => (recovery, None),
        // The directories of the configuration may still be there.
        Err(error) if error.is_about_service() => {
            (StorageReading::unread((host.now)()), Some(error))
        }
        Err(error) => return Err(error),
    };
    let mut jobs = start_points::known_jobs(&recovery);
    leave_out_old_runs(&mut jobs, args.job.as_deref());
    let mut restarts = restart::find(access, &recovery, &jobs, args.submit, host)?;

    // The operator gives the job a new id at most deployments. The state may be that of an earlier id.
    let has_nothing = |job: &JobRestart| job.points.latest.is_none() && job.advice().is_none();
    let has_deployment = start_points::job_deployment(&recovery).is_some();
    if has_deployment && !jobs.is_empty() && restarts.jobs.iter().all(has_nothing) {
        let mut others = restart::find(access, &recovery, &BTreeMap::new(), args.submit, host)?;
        others.jobs.retain(|job| job.points.latest.is_some());
        if !others.jobs.is_empty() {
            restarts = others;
        }
    }

    if let Some(error) = error {
        // The error of ZooKeeper is the reason why no job was found.
        if restarts.jobs.is_empty() {
            return Err(error);
        }
        return Ok(Answer {
            skipped: skipped(&restarts.found),
            jobs: restarts.jobs,
            errors: vec![error],
            at_ms: recovery.at_ms,
        });
    }
    if restarts.jobs.is_empty() {
        let fact = if access.recording.is_some() && access.kubernetes.is_some() {
            "the output of kubectl names no job; with the operator, get configmaps,flinkdeployments,flinkstatesnapshots"
        } else if restarts.found.unlisted.is_empty() {
            "the cluster has no job, and its directories have no checkpoint"
        } else {
            "the cluster has no job, and not all of its directories could be searched"
        };
        return Err(nothing_found(fact, None));
    }

    Ok(Answer {
        skipped: skipped(&restarts.found),
        jobs: restarts.jobs,
        errors: Vec::new(),
        at_ms: recovery.at_ms,
    })
}

/// Leaves out ended jobs if a job of the same name was started later, and finished ones. A job that
/// the user named stays.
fn leave_out_old_runs(jobs: &mut BTreeMap<String, KnownJob>, wanted: Option<&str>) {
    let started: Vec<(Option<String>, Option<i64>)> = jobs
        .values()
        .map(|job| {
            let started_at = job.rest.as_ref().and_then(|rest_job| rest_job.started_at);
            (job.name.clone(), started_at)
        })
        .collect();

    jobs.retain(|id, job| {
        let Some(rest_job) = job.rest.as_ref().filter(|rest_job| rest_job.has_ended()) else {
            return true;
        };
        let was_replaced = started
            .iter()
            .any(|(name, started_at)| *name == job.name && *started_at > rest_job.started_at);
        let has_id = wanted.is_some_and(|wanted| id.starts_with(wanted));
        let has_name = wanted.is_some() && job.name.as_deref() == wanted;
        has_id || (!was_replaced && (has_name || rest_job.state != "FINISHED"))
    });
}

fn of_directories(
    args: &RecoveryLatest,
    access: &ClusterAccess,
    host: &Host<'_>,
) -> Result<Answer, Error> {
    let context = access.without_cluster();
    let directories: Vec<String> = args.dir.iter().map(|dir| absolute(dir)).collect();
    // The name of a savepoint has only the beginning of the id.
    let job_id = args.job.iter().filter(|job| is_job_id(job));
    let wanted = WantedJobs {
        ids: job_id.map(|id| id.to_ascii_lowercase()).collect(),
        ..WantedJobs::default()
    };
    let found = start_points::search(access, context, &directories, wanted, host)?;

    let missing = found.missing_roots.iter();
    let missing = missing.map(|path| Error::path(path, "there is no such directory", ""));
    let unlisted = found.unlisted.iter();
    let unlisted = unlisted.map(|failure| Error::path(&failure.path, &failure.cause, ""));
    let errors: Vec<Error> = missing.chain(unlisted).collect();
    if found.jobs.is_empty() {
        if let Some(error) = errors.into_iter().next() {
            return Err(error);
        }
        let of_job = args.job.as_ref().filter(|job| is_job_id(job));
        let of_job = of_job.map_or_else(String::new, |id| format!(" of job {id}"));
        let fact = format!(
            "no checkpoint or savepoint{of_job} in {}",
            args.dir.join(", ")
        );
        return Err(nothing_found(&fact, found.ha_file.as_deref()));
    }

    let jobs = found.jobs.into_iter().map(|points| {
        let submission = args
            .submit
            .unwrap_or_else(|| detect_submission(context, None));
        JobRestart::new(
            KnownJob::default(),
            points,
            submission,
            access.flink_version,
        )
    });
    Ok(Answer {
        jobs: jobs.collect(),
        skipped: Vec::new(),
        errors,
        at_ms: (host.now)(),
    })
}

/// A directory on the command line. A path without a scheme is on this machine.
fn absolute(directory: &str) -> String {
    let has_scheme = directory
        .split_once(':')
        .is_some_and(|(scheme, _)| !scheme.contains('/'));
    if has_scheme {
        return directory.to_owned();
    }
    let path = std::path::absolute(directory);
    path.map_or_else(
        |_| directory.to_owned(),
        |path| format!("file:{}", path.display()),
    )
}

fn nothing_found(fact: &str, ha_file: Option<&str>) -> Error {
    let help = match ha_file {
        Some(file) => format!(
            "{file} belongs to high-availability.storageDir, which has no state; name the directory of execution.checkpointing.dir (up to Flink 1.19: state.checkpoints.dir)"
        ),
        None => "name the directory of execution.checkpointing.dir (up to Flink 1.19: state.checkpoints.dir) or of one job with --dir; by default, Flink deletes the checkpoints of a job that ends".to_owned(),
    };
    Error::Unreachable {
        message: fact.to_owned(),
        details: Vec::new(),
        help: Advice::from(help),
    }
}

fn skipped(found: &FoundStartPoints) -> Vec<Skipped> {
    let unlisted = found.unlisted.iter().map(|failure| Skipped {
        check: failure.path.clone(),
        reason: failure.cause.clone(),
    });
    unlisted.collect()
}

/// `--path`: the path of the only job.
fn path_alone(answer: Answer, exit: Exit) -> Result<Outcome, Error> {
    let paths: Vec<&str> = answer
        .jobs
        .iter()
        .filter_map(|job| Some(job.points.latest.as_ref()?.path.as_str()))
        .collect();
    match (paths.as_slice(), answer.jobs.as_slice()) {
        // Scripts pass the path to `flink run`.
        ([path], [only]) => match only.double_start_text() {
            Some(reason) => Err(Error::refused(
                format!("{reason}, so a script must not start it from a checkpoint"),
                only.advice().unwrap_or_default(),
            )),
            None => Ok(Outcome {
                text: format!("{path}\n"),
                errors: answer.errors,
                exit,
            }),
        },
        ([], [only]) => Err(Error::Unreachable {
            message: only.without_checkpoint_text(),
            details: Vec::new(),
            help: Advice::default(),
        }),
        (_, several) => {
            let count = several.len();
            Err(Error::usage(
                format!("--path needs one job, and there are {count}"),
                which_text(several),
            ))
        }
    }
}

/// How to name one of several jobs.
fn which_text(jobs: &[JobRestart]) -> String {
    let shown = || jobs.iter().take(10);
    let names: BTreeSet<&str> = shown().map(|job| job.name.as_str()).collect();
    if names.len() == shown().count() {
        let names: Vec<&str> = shown().map(|job| job.name.as_str()).collect();
        return format!("name one of them: {}", names.join(", "));
    }
    let directories = shown().filter_map(|job| job.points.directory.as_ref());
    let directories: Vec<String> = directories.map(ToString::to_string).collect();
    format!("name one directory with --dir: {}", directories.join(", "))
}
