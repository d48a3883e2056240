//! What is checked after the leader has changed: the new application attempt on YARN, an old leader that is stuck, and a pointer
//! that the old leader may have written late.

use super::situation::Situation;
use super::{standby_check, text};
use crate::cluster::address::authority;
use crate::cluster::yarn::attempt_number;
use crate::cluster::yarn::leader::PublishedLeader;
use crate::commands::gather;
use crate::commands::host::Host;
use crate::flink::origin::Setting;
use crate::flink::version::Version;
use crate::flink::{convert, options};
use crate::io::rest::stuck_standby::StandbyHealth;
use crate::io::{self, Runtimes};
use crate::plan::switchover::outcome::{AttemptChange, SwitchoverEnd, SwitchoverResult};
use crate::plan::switchover::progress::SwitchoverEvent;
use crate::plan::switchover::{CheckStatus, Plan};
use crate::report::Style;
use crate::words::quoted;
use std::time::{Duration, Instant};

/// How long after its repeated write the old JobManager frees its slots at the latest (measured, `docs/measured.md`).
const SLOTS_FREED: Duration = Duration::from_secs(2);
/// How long an old leader with a new ZooKeeper session may need to find the new leader.
const FINDING_LEADER: Duration = Duration::from_secs(10);
/// Time for the reconnection before Flink repeats a write, and for the write itself.
const RECONNECTION: Duration = Duration::from_secs(3);
/// Flink's default for `high-availability.zookeeper.client.retry-wait`.
const DEFAULT_RETRY_WAIT: Duration = Duration::from_secs(5);
/// fctl waits no longer for a repeated write, whatever is configured.
const MAX_RETRY_WAIT: Duration = Duration::from_secs(60);

/// Asks YARN which attempt runs now, and the new leader which TaskManagers it has kept.
pub(super) fn check_attempt(
    situation: &Situation<'_>,
    ran: &mut SwitchoverResult,
    host: &Host<'_>,
) {
    let Some(master) = &situation.master else {
        return;
    };

    let (access, context) = (situation.access, &situation.reading.context);
    let url = ran.leader.as_ref().map(|(_, at)| format!("http://{at}"));
    let published = url.clone().map(PublishedLeader::at);
    let question = gather::question(access, context, published, false, host);
    let (Ok(Some(mut question)), Ok(runtimes)) = (question, Runtimes::new()) else {
        return;
    };
    // Another application may have resumed its jobs.
    question.application = Some(master.application.clone());

    let step = access.timeout;
    let asked_url = url.filter(|_| ran.asked);
    let answers = runtimes.run(step * 6, async move {
        let task_managers = async {
            match asked_url {
                Some(url) => io::rest::probe::task_managers(&url, step).await,
                None => Vec::new(),
            }
        };
        futures::join!(io::yarn::wait_for_running_attempt(&question), task_managers)
    });
    let Ok((attempt, task_managers)) = answers else {
        return;
    };

    let old_attempt = master.attempt.number;
    let started_by = task_managers.iter().filter_map(|id| attempt_number(id));
    ran.attempts = Some(AttemptChange {
        from: old_attempt,
        to: attempt.as_ref().map(|attempt| attempt.number),
        kept: started_by.filter(|number| *number <= old_attempt).count(),
        task_managers: task_managers.len(),
    });

    if attempt.is_none_or(|attempt| attempt.id == master.attempt.id) {
        ran.missing
            .push("YARN shows no new running application attempt".to_owned());
        ran.ending = SwitchoverEnd::Incomplete;
    }
}

/// Makes a switchover incomplete if an old leader waits again, but is stuck.
pub(super) fn check_old_leaders(
    situation: &Situation<'_>,
    plan: &Plan,
    ran: &mut SwitchoverResult,
    style: Style,
    host: &mut Host<'_>,
) {
    let rest = situation.reading.live.rest.as_ref();
    let is_affected = rest.is_some_and(standby_check::can_be_stuck) && plan.expects_standby();
    // While the new leader has a problem, each standby can answer HTTP 503.
    if ran.ending != SwitchoverEnd::Done || !is_affected {
        return;
    }

    let new_address = ran.leader.as_ref().map(|(_, address)| address.clone());
    for old_leader in plan.moves.iter().map(|planned| &planned.from) {
        let start = Instant::now();
        // Behind a load balancer, all JobManagers publish one address.
        let url = old_leader.rest.clone();
        let health = match url.filter(|url| new_address.as_deref() != Some(authority(url))) {
            Some(url) => standby_check::ask(url, FINDING_LEADER, situation.access.timeout),
            None => StandbyHealth::Unknown(
                "its REST address is unknown, or is that of the new leader".to_owned(),
            ),
        };

        match health {
            StandbyHealth::Well => {}
            StandbyHealth::Stuck(evidence) => {
                let address = old_leader.rest.as_deref().map_or("", authority);
                ran.missing.push(format!(
                    "the old leader {address} would start no job after the next failover: {evidence}; restart this JobManager"
                ));
                let waited_ms = i64::try_from(start.elapsed().as_millis()).unwrap_or(0);
                ran.gave_up_ms = Some(ran.total_ms().saturating_add(waited_ms));
                ran.ending = SwitchoverEnd::Incomplete;
            }
            StandbyHealth::Unknown(reason) => {
                let (at_ms, who) = (ran.total_ms(), old_leader.words());
                let event = SwitchoverEvent::StandbyUnchecked { who, reason };
                text::print_event(situation, at_ms, &event, style, host);
                ran.timeline.push((at_ms, event));
            }
        }
    }
}

/// How long after the election Flink may restart the jobs a second time, in milliseconds. The old JobManager frees the slots of
/// its jobs when it has repeated its last write to ZooKeeper; with a short wait it repeats that more than once. On Kubernetes, it frees
/// them when it steps down.
pub(super) fn second_restart_ms(situation: &Situation<'_>) -> i64 {
    if situation.way.method.by_lease {
        return 0;
    }
    let wait = retry_wait(situation).max(DEFAULT_RETRY_WAIT) + SLOTS_FREED;
    i64::try_from(wait.as_millis()).unwrap_or(i64::MAX)
}

/// How long Flink waits before it repeats a write to ZooKeeper.
fn retry_wait(situation: &Situation<'_>) -> Duration {
    let config = &situation.reading.context.config;
    let text = Setting::raw(options::RETRY_WAIT, config, Version::V1_20).value;
    let duration = text.and_then(|text| convert::duration(&text, Version::V1_20).ok());
    let ms = duration.and_then(crate::config::value::Duration::millis);
    ms.map_or(DEFAULT_RETRY_WAIT, |ms| {
        Duration::from_millis(ms.max(0).unsigned_abs()).min(MAX_RETRY_WAIT)
    })
}

/// Checks whether the old leader has repeated the write of a pointer whose file the new leader has already removed. Flink does
/// not notice, and the next failover would crash every JobManager. `passed` is the time since the write.
pub(super) fn check_late_pointer(
    situation: &Situation<'_>,
    passed: Duration,
    ran: &mut SwitchoverResult,
    host: &mut Host<'_>,
) {
    let arguments = &situation.access.arguments;
    let wait = (RECONNECTION + retry_wait(situation)).saturating_sub(passed);
    let has_waited =
        !Runtimes::new().is_ok_and(|runtimes| !runtimes.pause_unless_interrupted(wait));

    let problem = if has_waited {
        match next_failover(situation, host) {
            Ok(Failover::Safe) => return,
            Ok(Failover::Crash(reason)) => {
                let id = &situation.reading.live.place.cluster_id;
                let repair = format!("fctl recovery repair --apply --force {}", quoted(id));
                format!(
                    "a checkpoint was being completed when the leader changed, and the old leader wrote its pointer again although the file is gone: {reason}; to remove the pointer: {}",
                    arguments.command(&repair)
                )
            }
            Ok(Failover::Unsafe(reason)) => format!("the next failover is not safe: {reason}"),
            Err(reason) => format!("whether the next failover is safe is not known: {reason}"),
        }
    } else {
        format!(
            "interrupted before fctl had checked the pointers again; to see whether the next failover is safe: {}",
            arguments.command("fctl recovery check")
        )
    };

    ran.missing.push(problem);
    ran.ending = SwitchoverEnd::Incomplete;
}

/// What the next failover would do.
enum Failover {
    Safe,
    /// Every JobManager would crash.
    Crash(String),
    /// A job would lose something.
    Unsafe(String),
}

/// Reads the cluster again, up to three times.
///
/// # Errors
/// Why it is not known.
fn next_failover(situation: &Situation<'_>, host: &mut Host<'_>) -> Result<Failover, String> {
    let mut result = read_forecast(situation, host);
    for _ in 1..3 {
        let can_wait =
            || Runtimes::new().is_ok_and(|r| r.pause_unless_interrupted(Duration::from_secs(2)));
        if result.is_ok() || !can_wait() {
            break;
        }
        result = read_forecast(situation, host);
    }
    result
}

fn read_forecast(situation: &Situation<'_>, host: &mut Host<'_>) -> Result<Failover, String> {
    let now = Situation::gather(situation.args, situation.access, host);
    let plan = now.map_err(|error| error.to_string())?.plan();
    let forecast = plan.check("takeover-forecast").ok_or_else(String::new)?;
    let reason = forecast.detail.clone();
    match forecast.status {
        CheckStatus::Fail if plan.next_leader_crashes => return Ok(Failover::Crash(reason)),
        CheckStatus::Fail => return Ok(Failover::Unsafe(reason)),
        _ => {}
    }

    let storage = plan.check("storage");
    match storage.filter(|check| check.status == CheckStatus::Fail) {
        Some(storage) => Err(storage.detail.clone()),
        None if forecast.status == CheckStatus::Skipped => Err(reason),
        None => Ok(Failover::Safe),
    }
}
