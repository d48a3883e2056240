//! Asks Flink's REST API for the overview, the jobs and their latest checkpoints, with one deadline
//! for all of it.
//!
//! Not here: the HTTP client, which is in `io/http.rs`.

mod failures;
pub mod lost_leadership;
mod options;
pub mod probe;
pub mod standbys;
pub mod stuck_standby;
mod task_managers;

use super::http::{Client, Unanswered, json};
use crate::cluster::jobs::without_old_copies;
use crate::cluster::reading::{CheckpointCounts, CheckpointRetention, Rest, RestJob, Tasks};
use crate::flink::version::Version;
use futures::StreamExt as _;
use serde_json::Value;
use std::collections::{BTreeMap, HashSet};
use std::time::{Duration, Instant};

/// The most jobs whose checkpoints are asked for.
const MAX_JOBS: usize = 1_000;
/// How many jobs are asked about at the same time.
const AT_ONCE: usize = 16;

/// What is known of a cluster before its leader is asked.
#[derive(Debug, Clone, Default)]
pub struct KnownAddresses {
    /// Host and port of the leader's RPC endpoint.
    pub rpc: Option<(String, u16)>,
    /// The REST URLs of the JobManagers in `conf/masters`.
    pub job_managers: Vec<String>,
}

/// Asks the server at `url`. Errors are part of the result.
pub async fn ask(url: String, known: KnownAddresses, deadline: Duration) -> Rest {
    let start = Instant::now();
    let mut rest = Rest {
        url: url.clone(),
        ..Rest::default()
    };

    // The client gets more time, so that the deadline for all requests passes first. Its error text
    // says how long fctl has waited.
    let client = match super::http::client(&url, deadline * 2) {
        Ok(client) => client,
        Err(error) => {
            rest.error = Some(error);
            return rest;
        }
    };

    let end = tokio::time::Instant::now() + deadline;
    let reading = tokio::time::timeout_at(end, read_overview(&client, &mut rest, start));
    match reading.await {
        Ok(Ok(clock_ms)) => {
            read_details(&client, &mut rest, clock_ms, known, deadline, end).await;
        }
        Ok(Err(reason)) => {
            rest.error = Some(reason);
            let url = base_url(&rest.url);
            let any_answer = super::http::get(&client, &url);
            match tokio::time::timeout_at(end, any_answer).await {
                Ok(Ok(_)) => rest.alive = true,
                Ok(Err(Unanswered {
                    login: Some(failure),
                    ..
                })) => {
                    rest.alive = true;
                    rest.error = Some(failure.message);
                    rest.login_help = Some(failure.help);
                }
                _ => {}
            }
        }
        Err(_) => rest.error = Some(format!("no answer within {deadline:?}")),
    }
    rest
}

/// Adds what the cluster shows beyond its overview. Answers that come after `end` are missing in
/// the result.
async fn read_details(
    client: &Client,
    rest: &mut Rest,
    clock_ms: Option<i64>,
    known: KnownAddresses,
    deadline: Duration,
    end: tokio::time::Instant,
) {
    let base = base_url(&rest.url);
    let version = rest.flink_version.as_deref().and_then(Version::of_release);
    let reading_options = tokio::time::timeout_at(end, options::read(client, &base, version));
    let (options, ()) = futures::join!(reading_options, read_checkpoints(client, rest, end));
    let Ok(options) = options else {
        return;
    };
    rest.cache_ms = options.cache_ms;
    rest.backlog_interval_ms = options.backlog_interval_ms;
    rest.options_with_password
        .clone_from(&options.with_password);

    let leader = standbys::LeaderSettings {
        url: &base,
        version,
        options: &options.ha,
    };

    let finding_silent = task_managers::find_silent(client, &base, &options, clock_ms, known.rpc);
    let asking_standbys = standbys::ask(known.job_managers, leader, deadline);
    let (silent, standbys) = futures::join!(
        tokio::time::timeout_at(end, finding_silent),
        tokio::time::timeout_at(end, asking_standbys)
    );
    rest.silent_task_managers = silent.unwrap_or_default();
    rest.standbys = standbys.unwrap_or_default();
}

fn base_url(url: &str) -> String {
    url.trim_end_matches('/').to_owned()
}

/// Reads the cluster and the list of its jobs. Returns the time of the JobManager's clock in
/// milliseconds, which only a running job can show.
async fn read_overview(
    client: &Client,
    rest: &mut Rest,
    start: Instant,
) -> Result<Option<i64>, String> {
    let base = base_url(&rest.url);
    let overview = json(client, &format!("{base}/overview")).await?;
    rest.latency_ms = u64::try_from(start.elapsed().as_millis()).unwrap_or(u64::MAX);
    rest.flink_version = overview["flink-version"]
        .as_str()
        // A build without a version says `<unknown>`.
        .filter(|version| version.starts_with(|first: char| first.is_ascii_digit()))
        .map(str::to_owned);
    rest.task_managers = overview["taskmanagers"].as_i64();
    rest.free_slots = overview["slots-available"].as_i64();
    rest.slots = overview["slots-total"].as_i64();

    let job_overview = json(client, &format!("{base}/jobs/overview")).await?;
    rest.jobs = listed_jobs(&job_overview);

    let jobs = job_overview["jobs"].as_array().into_iter().flatten();
    let running = jobs.filter(|job| job["state"] == "RUNNING");
    Ok(running.filter_map(job_manager_clock).max())
}

/// The time of the JobManager's clock when it answered: the start of the job and its duration until
/// then.
fn job_manager_clock(job: &Value) -> Option<i64> {
    let started_at = job["start-time"].as_i64()?;
    Some(started_at.saturating_add(job["duration"].as_i64()?))
}

/// The jobs of `/jobs/overview`, without the copies that a JobManager keeps from an earlier term.
pub(super) fn listed_jobs(job_overview: &Value) -> Vec<RestJob> {
    let jobs = job_overview["jobs"].as_array().into_iter().flatten();
    without_old_copies(jobs.map(listed_job).collect())
}

fn listed_job(job: &Value) -> RestJob {
    let text = |key: &str| job[key].as_str().unwrap_or("").to_owned();
    let time = |key: &str| job[key].as_i64().filter(|time_ms| *time_ms > 0);

    // When one of the job's tasks last changed its state.
    let changed_at = time("last-modification");
    let state = text("state");
    let steady_ms = || {
        time("start-time")?;
        Some(job_manager_clock(job)?.saturating_sub(changed_at?))
    };

    RestJob {
        id: text("jid"),
        name: text("name"),
        started_at: job["start-time"].as_i64(),
        // Flink shows no end of a job that its JobManager has lost.
        ended_at: time("end-time").or(changed_at.filter(|_| state == "SUSPENDED")),
        tasks: tasks(&job["tasks"]),
        steady_ms: steady_ms(),
        state,
        ..RestJob::default()
    }
}

fn tasks(counts: &Value) -> Option<Tasks> {
    Some(Tasks {
        running: counts["running"].as_i64()?,
        finished: counts["finished"].as_i64()?,
        waiting: counts["created"]
            .as_i64()?
            .saturating_add(counts["scheduled"].as_i64()?),
        total: counts["total"].as_i64()?,
    })
}

/// Adds the checkpoints to the jobs, as far as the answers come before `end`.
async fn read_checkpoints(client: &Client, rest: &mut Rest, end: tokio::time::Instant) {
    let jobs = std::mem::take(&mut rest.jobs);
    let base = base_url(&rest.url);
    let mut answers = futures::stream::iter(jobs.iter().take(MAX_JOBS).cloned())
        .map(|job| with_checkpoints(client.clone(), base.clone(), job))
        .buffer_unordered(AT_ONCE);
    while let Ok(Some(job)) = tokio::time::timeout_at(end, answers.next()).await {
        rest.jobs.push(job);
    }
    drop(answers);

    let missing = jobs.len() - rest.jobs.len();
    if missing > 0 {
        rest.incomplete = Some(format!(
            "the checkpoints of {missing} of {} jobs are not known: not asked for, or no answer in time",
            jobs.len()
        ));
    }
    let answered: HashSet<String> = rest.jobs.iter().map(|job| job.id.clone()).collect();
    let unanswered = jobs.into_iter().filter(|job| !answered.contains(&job.id));
    rest.jobs.extend(unanswered);
    rest.jobs.sort_by(|a, b| a.id.cmp(&b.id));
}

/// Adds its checkpoints to a job. A job that is just starting, or that has none, shows no
/// checkpoints. That is not an error of the server.
async fn with_checkpoints(client: Client, base: String, job: RestJob) -> RestJob {
    let statistics_url = format!("{base}/jobs/{}/checkpoints", job.id);
    let settings_url = format!("{base}/jobs/{}/checkpoints/config", job.id);
    let (statistics, settings, needed_slots) = futures::join!(
        json(&client, &statistics_url),
        json(&client, &settings_url),
        read_needed_slots(&client, &base, &job)
    );
    let (statistics, settings) = (statistics.unwrap_or_default(), settings.unwrap_or_default());

    let latest = &statistics["latest"]["completed"];
    // The next checkpoint starts only after both the interval and the minimal pause.
    let interval_ms = settings["interval"]
        .as_i64()
        .max(settings["min_pause"].as_i64());
    let mut job = RestJob {
        checkpoint: latest["id"].as_i64(),
        checkpoint_at: latest["latest_ack_timestamp"].as_i64(),
        // Without periodic checkpoints, Flink shows the largest number there is.
        interval_ms: interval_ms.filter(|ms| (1..i64::MAX / 4).contains(ms)),
        checkpoints: counts(&statistics["counts"]),
        restored_checkpoint: statistics["latest"]["restored"]["id"].as_i64(),
        needed_slots,
        checkpoint_paths: checkpoint_paths(&statistics["latest"]),
        retention: retention(&settings["externalization"]),
        checkpoint_ms: checkpoint_durations(&statistics["history"]),
        ..job
    };
    job.failures = failures::read(&client, &base, &job).await;
    job
}

/// How long the listed checkpoints took, the latest first. Savepoints do not count, because nobody
/// takes them at an interval.
fn checkpoint_durations(history: &Value) -> Vec<i64> {
    let listed = history.as_array().into_iter().flatten();
    listed
        .filter(|checkpoint| checkpoint["status"] == "COMPLETED")
        .filter(|checkpoint| checkpoint["is_savepoint"] != true)
        .filter_map(|checkpoint| checkpoint["end_to_end_duration"].as_i64())
        .collect()
}

/// The directories of the latest checkpoint, of the latest savepoint, and of the one from which the
/// job was started.
fn checkpoint_paths(latest: &Value) -> Vec<String> {
    ["completed", "savepoint", "restored"]
        .iter()
        .filter_map(|kind| latest[kind]["external_path"].as_str())
        // A checkpoint without a directory has `<checkpoint-not-externally-addressable>`.
        .filter(|path| !path.starts_with('<'))
        .map(str::to_owned)
        .collect()
}

fn retention(externalization: &Value) -> Option<CheckpointRetention> {
    let is_retained = externalization["enabled"].as_bool()?;
    let is_deleted_on_cancel = externalization["delete_on_cancellation"].as_bool()?;
    Some(match (is_retained, is_deleted_on_cancel) {
        (false, _) => CheckpointRetention::DeletedAtEnd,
        (true, true) => CheckpointRetention::DeletedOnCancel,
        (true, false) => CheckpointRetention::Retained,
    })
}

/// The number of slots that a job needs. `None` if all of its tasks have one.
async fn read_needed_slots(client: &Client, base: &str, job: &RestJob) -> Option<i64> {
    job.tasks.filter(|tasks| tasks.waiting > 0)?;
    let details = json(client, &format!("{base}/jobs/{}", job.id)).await;
    needed_slots(&details.ok()?)
}

/// One task of each operator can share a slot, if the operators are in the same group. Old versions
/// do not show the groups; by default, there is only one.
fn needed_slots(job_details: &Value) -> Option<i64> {
    let mut groups: BTreeMap<&str, i64> = BTreeMap::new();
    for vertex in job_details["vertices"].as_array()? {
        let group = vertex["slotSharingGroupId"].as_str().unwrap_or("");
        let slots = groups.entry(group).or_default();
        *slots = vertex["parallelism"].as_i64()?.max(*slots);
    }
    let slots = groups.into_values().fold(0, i64::saturating_add);
    (slots > 0).then_some(slots)
}

fn counts(counts: &Value) -> Option<CheckpointCounts> {
    Some(CheckpointCounts {
        begun: counts["total"].as_i64()?,
        restored: counts["restored"].as_i64()?,
    })
}

#[cfg(test)]
mod tests {
    use super::needed_slots;
    use serde_json::json;

    #[test]
    fn operators_of_a_group_share_slots() {
        let vertex = |parallelism: i64, group: Option<&str>| json!({"parallelism": parallelism, "slotSharingGroupId": group});
        let one_group = json!({"vertices": [vertex(20, None), vertex(4, None)]});
        assert_eq!(needed_slots(&one_group), Some(20));
        let two_groups = json!({"vertices": [vertex(20, Some("a")), vertex(4, Some("b"))]});
        assert_eq!(needed_slots(&two_groups), Some(24));
        assert_eq!(needed_slots(&json!({"vertices": []})), None);
    }
}
