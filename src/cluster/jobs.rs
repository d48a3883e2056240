//! Finds problems of jobs, from what the leader's REST API says of them and what ZooKeeper keeps
//! for the next leader.

use super::reading::{Live, Rest, RestJob, Tasks};
use super::{Cluster, Job, PublishState};
use crate::words::{counted, millis, span, time};
use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

/// What is wrong with a job.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JobProblemKind {
    /// The job has failed, and Flink does not restart it.
    Failed,
    /// Its tasks wait for slots, and there is no free one.
    Stuck,
    /// ZooKeeper does not have the address of its JobMaster, so no TaskManager offers it a slot.
    NoAddress,
    /// Its tasks wait although there are free slots.
    Unserved,
    /// It started without its state when a JobManager took it over, although it had checkpoints.
    StateLost,
    /// The job has not ended, but does not run either.
    NotRunning,
}

impl JobProblemKind {
    /// True if the job does nothing, because some of its tasks have no slot.
    pub const fn has_waiting_tasks(self) -> bool {
        matches!(self, Self::Stuck | Self::NoAddress | Self::Unserved)
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JobProblem<'a> {
    pub job: &'a RestJob,
    pub kind: JobProblemKind,
    /// What is wrong, for example `orders failed at 08:14:09 UTC`.
    pub fact: String,
    /// What follows from it, for example `the job stays stopped, even after a failover`. Empty if
    /// the fact says it all.
    pub effect: String,
}

/// The state of a job whose JobManager is no longer the leader.
const SUSPENDED: &str = "SUSPENDED";
/// How long a job may take to start, in milliseconds.
const STARTS_MS: i64 = 30_000;
/// If a job lost its state longer ago than this, fctl no longer reports it, in milliseconds.
const ACCEPTED_MS: i64 = 24 * 60 * 60 * 1000;
/// If a job started longer than this after its job graph was stored, another JobManager has taken
/// it over, in milliseconds.
const TAKEN_OVER_MS: i64 = 10_000;
/// How long Flink repeats an answer about checkpoints by default, in milliseconds
/// (`web.refresh-interval`).
const CACHE_MS: i64 = 3_000;
/// A checkpoint is late after two intervals and this time, in milliseconds.
const GRACE_MS: i64 = 10_000;

/// The problems of the jobs that the leader lists.
pub fn job_problems<'a>(live: &'a Live, cluster: &Cluster) -> Vec<JobProblem<'a>> {
    let Some(rest) = live.rest.as_ref().filter(|rest| rest.error.is_none()) else {
        return Vec::new();
    };

    let problems = rest.jobs.iter().filter_map(|job| {
        if has_no_address(job, cluster) {
            return Some(JobProblem::new(
                job,
                JobProblemKind::NoAddress,
                format!("no task of {} runs", job.words()),
                format!(
                    "the address of the job is missing in {}, so the TaskManagers do not find it",
                    cluster.service_name()
                ),
            ));
        }
        let stored = cluster
            .jobs
            .binary_search_by(|stored| stored.id.cmp(&job.id));
        let stored = stored.ok().map(|index| &cluster.jobs[index]);
        find_problem(job, stored, rest, live.at_ms)
    });
    problems.collect()
}

/// The problem of one job. `stored` is what ZooKeeper has of the job.
fn find_problem<'a>(
    job: &'a RestJob,
    stored: Option<&Job>,
    rest: &Rest,
    now_ms: i64,
) -> Option<JobProblem<'a>> {
    if job.state == "FAILED" {
        return Some(JobProblem::new(
            job,
            JobProblemKind::Failed,
            failed_text(job, rest)?,
            "the job stays stopped, even after a failover",
        ));
    }
    if job.has_ended() {
        return None;
    }

    if let Some(text) = no_free_slot_text(job, rest) {
        let effect = missing_slots_text(job, rest).unwrap_or_default();
        return Some(JobProblem::new(job, JobProblemKind::Stuck, text, effect));
    }
    if let Some(text) = long_wait_text(job, rest) {
        return Some(JobProblem::new(job, JobProblemKind::Unserved, text, ""));
    }
    if job.state != "RUNNING" {
        let text = format!("{} is {}", job.words(), job.state);
        return Some(JobProblem::new(job, JobProblemKind::NotRunning, text, ""));
    }

    if !shows_its_checkpoints(job, rest, now_ms) {
        return None;
    }
    let lost = lost_checkpoints(job, stored?, now_ms)?;
    Some(JobProblem::new(
        job,
        JobProblemKind::StateLost,
        format!(
            "{} started without its state{}",
            job.words(),
            at_text(job.started_at)
        ),
        format!("no earlier checkpoint was restored (the job had at most {lost})"),
    ))
}

/// `orders failed at 08:14:09 UTC`. `None` if a job with the same name was started later.
fn failed_text(job: &RestJob, rest: &Rest) -> Option<String> {
    let ended_at = job.ended_at.or(job.started_at);
    let mut jobs = rest.jobs.iter();
    if jobs.any(|other| other.name == job.name && other.started_at > ended_at) {
        return None;
    }
    let latest = job.failures.first();
    let cause = latest.map(|failure| format!(" ({})", failure.cause));
    Some(format!(
        "{} failed{}{}",
        job.words(),
        at_text(job.ended_at),
        cause.unwrap_or_default()
    ))
}

/// True if the JobMaster has worked for a while, but ZooKeeper has no address of it. Seen on
/// 1.17.2: when the old leader was connected to ZooKeeper again, it deleted the address that the
/// new leader had just written.
pub fn has_no_address(job: &RestJob, cluster: &Cluster) -> bool {
    let mut components = cluster.components.iter();
    let is_missing = cluster.is_single_election()
        && components.any(|c| c.job.as_ref() == Some(&job.id) && c.state == PublishState::Missing);
    let runs_no_task = job.tasks.is_some_and(|tasks| tasks.running == 0);
    let is_settled = job.steady_ms.is_some_and(|ms| ms > STARTS_MS);
    is_missing && runs_no_task && is_settled && !job.has_ended()
}

/// `2 of 4 tasks of orders run`.
fn running_tasks_text(job: &RestJob, tasks: Tasks) -> String {
    let name = job.words();
    match tasks.total {
        0 => format!("no task of {name} runs"),
        1 => format!("{} of 1 task of {name} runs", tasks.working()),
        total => {
            let verb = if tasks.working() == 1 { "runs" } else { "run" };
            format!("{} of {total} tasks of {name} {verb}", tasks.working())
        }
    }
}

/// Why tasks do not start, if there is no slot for them, for example
/// `2 of 4 tasks of orders run, because no slot is free (1 TaskManager)`.
fn no_free_slot_text(job: &RestJob, rest: &Rest) -> Option<String> {
    let (tasks, task_managers) = (job.tasks?, rest.task_managers?);
    let tasks_text = running_tasks_text(job, tasks);

    if task_managers == 0 && tasks.working() < tasks.total.max(1) {
        return Some(format!("{tasks_text}, because there is no TaskManager"));
    }

    // The adaptive scheduler lists no task before there is a slot.
    let has_waiting_tasks = tasks.waiting > 0 || tasks.total == 0;
    // The tasks of a batch job run one after the other, so some of them may wait.
    let may_wait = job.interval_ms.is_none() && tasks.running != 0;
    if !has_waiting_tasks || may_wait || rest.free_slots != Some(0) {
        return None;
    }
    let task_managers = counted(usize::try_from(task_managers).unwrap_or(0), "TaskManager");
    Some(format!(
        "{tasks_text}, because no slot is free ({task_managers})"
    ))
}

/// `19 slots are missing`, or `up to 19 slots are missing` if only the number of tasks and
/// TaskManagers is known. `None` if another job may have the slots.
fn missing_slots_text(job: &RestJob, rest: &Rest) -> Option<String> {
    let (tasks, task_managers) = (job.tasks?, rest.task_managers?);
    let mut jobs = rest.jobs.iter();
    if task_managers == 0 || jobs.any(|other| other.id != job.id && !other.has_ended()) {
        return None;
    }

    // A task needs at most one slot, and a TaskManager has at least one.
    let is_exact = job.needed_slots.is_some() && rest.slots.is_some();
    let needed = job.needed_slots.unwrap_or(tasks.total);
    let missing = needed.saturating_sub(rest.slots.unwrap_or(task_managers));
    let missing = usize::try_from(missing.min(tasks.waiting)).ok()?;

    let limit = if is_exact { "" } else { "up to " };
    match missing {
        0 => None,
        1 => Some("1 slot is missing".to_owned()),
        _ => Some(format!("{limit}{missing} slots are missing")),
    }
}

/// `0 of 4 tasks of orders run after 45 s, although 2 slots are free`. Probably the job needs more
/// slots than that.
fn long_wait_text(job: &RestJob, rest: &Rest) -> Option<String> {
    let (tasks, free_slots) = (job.tasks?, rest.free_slots?);
    let steady_ms = job.steady_ms.filter(|ms| *ms > STARTS_MS)?;
    if tasks.waiting <= 0 || tasks.running != 0 || free_slots <= 0 {
        return None;
    }

    let slots_text = match free_slots {
        1 => "1 slot is free".to_owned(),
        _ => format!("{free_slots} slots are free"),
    };
    Some(format!(
        "{} after {}, although {slots_text}",
        running_tasks_text(job, tasks),
        span(steady_ms)
    ))
}

/// True if the leader's answer about checkpoints is newer than the start of the job. Right after a
/// start, Flink may repeat an older answer, for example that there is no checkpoint yet.
fn shows_its_checkpoints(job: &RestJob, rest: &Rest, now_ms: i64) -> bool {
    let since_start_ms = || Some(now_ms.saturating_sub(job.started_at?));
    let steady_ms = job.steady_ms.or_else(since_start_ms);
    steady_ms.is_some_and(|ms| ms > rest.cache_ms.unwrap_or(CACHE_MS))
}

/// How many checkpoints a job had at most before a JobManager took it over and restored none of
/// them. The counter in ZooKeeper also counts those that failed, and the new leader does not know
/// their number.
fn lost_checkpoints(job: &RestJob, stored: &Job, now_ms: i64) -> Option<i64> {
    let (counts, started_at) = (job.checkpoints?, job.started_at?);
    let graph = stored.graph.as_ref()?;
    let is_taken_over = started_at.saturating_sub(graph.written) > TAKEN_OVER_MS;
    let is_recent = now_ms.saturating_sub(started_at) < ACCEPTED_MS;

    // The counter goes on when another JobManager takes over the job.
    let started_in_all = i64::from(stored.next_checkpoint?) - 1;
    let started_before = started_in_all.saturating_sub(counts.begun);
    let is_lost = is_taken_over && is_recent && counts.restored == 0 && started_before > 0;
    is_lost.then_some(started_before)
}

/// True if the job should have a newer checkpoint by now. `latest_ms` is when its latest checkpoint
/// was written. If the job was restarted later, the time counts from the restart.
pub fn is_late(job: &RestJob, latest_ms: Option<i64>, now_ms: i64) -> bool {
    let since_ms = latest_ms.max(job.started_at);
    let (Some(since_ms), Some(interval_ms)) = (since_ms, job.interval_ms) else {
        return false;
    };
    // While a checkpoint is taken, the one before gets older. ZK029 reports slow checkpoints.
    let usual_ms = job.usual_checkpoint_ms().unwrap_or(0);
    let allowed_ms = interval_ms
        .saturating_mul(2)
        .saturating_add(GRACE_MS)
        .saturating_add(usual_ms);
    now_ms.saturating_sub(since_ms) > allowed_ms
}

/// What to know about a late checkpoint if Flink uses another interval while a source catches up,
/// for example `no checkpoint is taken while a source catches up (...)`.
pub fn backlog_text(rest: &Rest) -> Option<String> {
    let option = "execution.checkpointing.interval-during-backlog";
    Some(match rest.backlog_interval_ms? {
        0 => format!("no checkpoint is taken while a source catches up ({option} is 0)"),
        ms => format!(
            "while a source catches up, a checkpoint is taken every {} ({option})",
            millis(ms)
        ),
    })
}

/// Leaves out old copies of jobs that run. A JobManager that becomes the leader again still lists
/// the jobs of its earlier term, usually as SUSPENDED.
///
/// A running job hides the copies with its id, and one copy with its name that ended before the job
/// started. Only one, because all jobs without a name have the same name.
pub fn without_old_copies(mut jobs: Vec<RestJob>) -> Vec<RestJob> {
    // Keep one job of each id: one that runs, or else the one that started last.
    let order = |job: &RestJob| (!runs(job), Reverse(job.started_at));
    jobs.sort_by(|a, b| a.id.cmp(&b.id).then_with(|| order(a).cmp(&order(b))));
    jobs.dedup_by(|later, first| later.id == first.id);

    // For each name, the copies and when they ended, the latest one last.
    let mut copies: HashMap<&str, Vec<(i64, &str)>> = HashMap::new();
    for job in jobs.iter().filter(|job| job.state == SUSPENDED) {
        if let Some(ended_at) = job.ended_at.or(job.started_at) {
            let same_name = copies.entry(&job.name).or_default();
            same_name.push((ended_at, &job.id));
        }
    }
    copies.values_mut().for_each(|all| all.sort_unstable());

    let mut running: Vec<&RestJob> = jobs.iter().filter(|job| runs(job)).collect();
    running.sort_by_key(|job| job.started_at);
    let take_copy = |job: &RestJob| {
        let same_name = copies.get_mut(job.name.as_str())?;
        let last = same_name.partition_point(|(ended_at, _)| Some(*ended_at) <= job.started_at);
        Some(same_name.remove(last.checked_sub(1)?).1.to_owned())
    };
    let hidden: HashSet<String> = running.into_iter().filter_map(take_copy).collect();

    jobs.retain(|job| !hidden.contains(&job.id));
    jobs
}

fn runs(job: &RestJob) -> bool {
    !job.has_ended() && job.state != SUSPENDED
}

/// ` at 08:14:09 UTC`, or nothing if the time is not known.
fn at_text(time_ms: Option<i64>) -> String {
    time_ms.map_or_else(String::new, |ms| {
        let date_and_time = time(ms);
        let clock = date_and_time.get(11..19).unwrap_or(&date_and_time);
        format!(" at {clock} UTC")
    })
}

impl<'a> JobProblem<'a> {
    fn new(
        job: &'a RestJob,
        kind: JobProblemKind,
        fact: String,
        effect: impl Into<String>,
    ) -> Self {
        Self {
            job,
            kind,
            fact,
            effect: effect.into(),
        }
    }

    /// Fact and effect in one line, for example
    /// `orders failed at 08:14:09 UTC: the job stays stopped, even after a failover`.
    pub fn text(&self) -> String {
        if self.effect.is_empty() {
            self.fact.clone()
        } else {
            format!("{}: {}", self.fact, self.effect)
        }
    }

    /// True if the job may only be starting: on YARN and Kubernetes its containers take a while.
    pub fn may_pass(&self, now_ms: i64) -> bool {
        let started_at = self.job.started_at;
        let is_young = started_at.is_some_and(|at| now_ms.saturating_sub(at) < STARTS_MS);
        let is_starting = match self.kind {
            JobProblemKind::Stuck => true,
            JobProblemKind::NotRunning => {
                matches!(self.job.state.as_str(), "CREATED" | "INITIALIZING")
            }
            _ => false,
        };
        is_young && is_starting
    }
}

impl RestJob {
    /// The name of the job, or its id if it has no name.
    pub fn words(&self) -> &str {
        match self.name.as_str() {
            "" => &self.id,
            name => name,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::without_old_copies;
    use crate::cluster::reading::RestJob;

    /// Calls `without_old_copies` with jobs of id, name, state, start and end. Returns id and state
    /// of those that are left.
    fn left(jobs: &[(&str, &str, &str, i64, Option<i64>)]) -> Vec<(String, String)> {
        let job =
            |(id, name, state, started_at, ended_at): &(&str, &str, &str, i64, Option<i64>)| {
                RestJob {
                    id: (*id).to_owned(),
                    name: (*name).to_owned(),
                    state: (*state).to_owned(),
                    started_at: Some(*started_at),
                    ended_at: *ended_at,
                    ..RestJob::default()
                }
            };
        let left = without_old_copies(jobs.iter().map(job).collect());
        left.into_iter().map(|job| (job.id, job.state)).collect()
    }

    fn pairs(wanted: &[(&str, &str)]) -> Vec<(String, String)> {
        let owned = |(id, state): &(&str, &str)| ((*id).to_owned(), (*state).to_owned());
        wanted.iter().map(owned).collect()
    }

    #[test]
    fn a_job_that_runs_hides_the_copy_with_its_id() {
        for state in ["SUSPENDED", "FAILED", "RESTARTING"] {
            let jobs = [
                ("a", "orders", state, 10, None),
                ("a", "orders", "RUNNING", 90, None),
            ];
            assert_eq!(left(&jobs), pairs(&[("a", "RUNNING")]), "{state}");
        }
        let alone = [("a", "orders", "SUSPENDED", 10, Some(50))];
        assert_eq!(left(&alone), pairs(&[("a", "SUSPENDED")]));
    }

    #[test]
    fn a_job_that_runs_hides_one_copy_with_its_name() {
        // The job was submitted again after its old copy ended.
        let again = [
            ("a", "orders", "SUSPENDED", 10, Some(50)),
            ("b", "orders", "RUNNING", 60, None),
        ];
        assert_eq!(left(&again), pairs(&[("b", "RUNNING")]));

        // It ran beside the copy: both are jobs of their own.
        let beside = [
            ("a", "orders", "SUSPENDED", 10, Some(50)),
            ("b", "orders", "RUNNING", 40, None),
        ];
        assert_eq!(left(&beside).len(), 2);

        // Of two lost jobs without a name, one was submitted again.
        let unnamed = [
            ("a", "", "SUSPENDED", 10, Some(50)),
            ("b", "", "SUSPENDED", 10, Some(51)),
            ("c", "", "RUNNING", 60, None),
        ];
        assert_eq!(
            left(&unnamed),
            pairs(&[("a", "SUSPENDED"), ("c", "RUNNING")])
        );
    }
}
