//! The state of the jobs after a switchover, as the REST API of the new leader shows it.

use super::input::ExpectedJob;
use crate::cluster::reading::is_end_state;

/// The state of one job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JobNow {
    pub id: String,
    /// `RUNNING`, `INITIALIZING`, ...
    pub state: String,
    /// The number of running tasks, and of all tasks.
    pub tasks: (i64, i64),
    /// The id of the checkpoint that the job was restored from.
    pub restored: Option<i64>,
}

impl JobNow {
    pub(super) fn runs_all_tasks(&self) -> bool {
        let (running, all) = self.tasks;
        self.state == "RUNNING" && all > 0 && running >= all
    }

    /// True if all tasks run, or the job has ended without a failure.
    pub fn runs_or_has_finished(&self) -> bool {
        self.runs_all_tasks() || self.has_ended_without_failure()
    }

    fn has_ended_without_failure(&self) -> bool {
        is_end_state(&self.state) && self.state != "FAILED"
    }

    /// True if the new leader works on the job, but none of its tasks runs.
    pub(super) fn waits_for_slots(&self) -> bool {
        self.tasks.0 == 0 && matches!(self.state.as_str(), "CREATED" | "RUNNING" | "RESTARTING")
    }
}

/// One answer of the new leader's REST API.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct RestNow {
    /// The number of registered TaskManagers.
    pub task_managers: i64,
    pub jobs: Vec<JobNow>,
}

/// Fails if a job does not run, or was restored from a checkpoint that is older than
/// `oldest_allowed`.
pub(super) fn check_running(
    job: &ExpectedJob,
    oldest_allowed: Option<i64>,
    now: &JobNow,
) -> Result<(), String> {
    let who = job.words();

    // A job may finish or be cancelled during the switchover. Only a failure counts.
    if now.has_ended_without_failure() {
        return Ok(());
    }
    if now.state != "RUNNING" {
        return Err(format!("{who} is {}", now.state));
    }

    let (running, all) = now.tasks;
    if running < all || all == 0 {
        return Err(match running {
            0 => format!("no task of {who} runs"),
            _ => format!("only {running} of {all} tasks of {who} run"),
        });
    }

    match (oldest_allowed, now.restored) {
        (Some(oldest), Some(restored)) if restored < oldest => Err(format!(
            "{who} was restored from checkpoint {restored}, older than the expected checkpoint {oldest}"
        )),
        (Some(oldest), None) => Err(format!(
            "{who} runs, but was not restored from checkpoint {oldest}"
        )),
        _ => Ok(()),
    }
}
