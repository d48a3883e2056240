//! Makes a leader step down by ending its ZooKeeper session, as measured in `docs/measured.md`:
//! fctl takes the session over, sees the old leader step down, and closes the session.
//!
//! Not here: whether that is safe, which `plan/switchover` decides.

pub mod checkpoints;
pub mod close;
pub(super) mod dead;
pub mod news;
mod queues;
mod signs;
mod step_down;

use crate::cluster::reading::Member;
use crate::cluster::zookeeper::znode::session_text;
use crate::io::login;
use crate::io::now_ms;
use crate::io::rest::lost_leadership::LeadershipWatch;
use crate::io::zookeeper::connect::{self, Purpose};
use close::{AttachFailure, HeldSession, LostConnection, SessionToTake};
use news::{Cause, OldLeader, StepDown, SwitchoverStep, ZnodeVersion, report};
use queues::{QueueChange, Successor, check_queues, has_left};
use signs::{check_left, is_rewritten, published_versions, report_rewritten_pointers};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};
use step_down::wait_for_step_down;
use tokio::sync::mpsc::Sender;
use zookeeper_client::Client;

/// The reason when ZooKeeper answers that there is no such session, while its znodes are there.
const UNKNOWN: &str = "the ZooKeeper servers do not know the session of the leader, or its password, but its znodes exist";
/// How long the REST API of an old leader may take to answer again between two attempts. The old
/// leader looks for its session and is elected again, and Curator's retries (5 s, then 10 s) may
/// come between.
const REST_RETURN: Duration = Duration::from_secs(20);
/// Pause between two questions whether the REST API answers again.
const REST_PAUSE: Duration = Duration::from_millis(200);
const MAX_ATTEMPTS: usize = 4;
/// How long a leader that lost its connection may take to publish itself again.
const RECONNECT: Duration = Duration::from_secs(10);
/// The longest wait for one ZooKeeper server. The others must be asked while the old leader is
/// still looking for its session.
const SERVER_TIMEOUT: Duration = Duration::from_secs(2);

/// Ends the session of a leader. Changes nothing if the queues have changed since the plan was
/// made, or if `stop` is set before the first attempt.
pub async fn end_session(
    old: &OldLeader,
    stop: &Arc<AtomicBool>,
    out: &Sender<(i64, SwitchoverStep)>,
) -> StepDown {
    let connecting = async {
        check_logins(old).await?;
        connect_reader(old).await
    };
    let reader = match connecting.await {
        Ok(reader) => reader,
        Err(reason) => return StepDown::Unchanged(Cause::Other(reason)),
    };

    let step_down = end_planned_session(old, &reader, stop, out).await;

    connect::close(reader).await;
    step_down
}

/// Opens a ZooKeeper session of fctl's own, to read the queues with.
async fn connect_reader(old: &OldLeader) -> Result<Client, String> {
    connect_with(old, &old.members).await
}

/// Fails if one of the running servers does not let fctl log in. A server hands a session over
/// before it checks the login, so the leader would step down for nothing.
async fn check_logins(old: &OldLeader) -> Result<(), String> {
    if !login::current().zookeeper().has_credentials() {
        return Ok(());
    }
    let running = old.members.iter().filter(|server| server.is_up());
    let checks = running.map(|server| async {
        connect::close(connect_with(old, std::slice::from_ref(server)).await?).await;
        Ok(())
    });
    futures::future::join_all(checks)
        .await
        .into_iter()
        .collect()
}

async fn connect_with(old: &OldLeader, servers: &[Member]) -> Result<Client, String> {
    let (chroot, timeout) = (&old.chroot, old.session_timeout);
    let connecting = connect::connect_to(servers, chroot, timeout, Purpose::Change);
    match tokio::time::timeout(old.step, connecting).await {
        Ok(Ok(reader)) => Ok(reader),
        Ok(Err(failure)) => Err(format!("{}: {}", failure.step, failure.cause)),
        Err(_) => Err(format!("no ZooKeeper session within {:?}", old.step)),
    }
}

/// Ends the session if the leader is still the one of the plan.
async fn end_planned_session(
    old: &OldLeader,
    reader: &Client,
    stop: &Arc<AtomicBool>,
    out: &Sender<(i64, SwitchoverStep)>,
) -> StepDown {
    let old = match queues::wait_for_successors(old, reader).await {
        Ok(old) => old,
        Err(reason) => return StepDown::Unchanged(Cause::Other(reason)),
    };
    let published_before = published_versions(&old, reader).await;
    if is_rewritten(&old, &published_before) {
        return StepDown::Unchanged(leader_information_changed());
    }

    try_repeatedly(&old, reader, &published_before, stop, out).await
}

/// Makes up to [`MAX_ATTEMPTS`] attempts to end the session.
async fn try_repeatedly(
    old: &OldLeader,
    reader: &Client,
    published_before: &[ZnodeVersion],
    stop: &Arc<AtomicBool>,
    out: &Sender<(i64, SwitchoverStep)>,
) -> StepDown {
    let mut reason = Cause::Silent;
    let mut was_attempted = false;
    let mut pointers = Vec::new();
    let mut servers = running_servers(old);
    for attempt in 0..MAX_ATTEMPTS {
        // When fctl is to stop, it finishes the present attempt and starts no other one.
        if attempt > 0 && stop.load(Ordering::SeqCst) {
            break;
        }

        let Ok(rest_watch) = watch_rest(old, reader, attempt).await else {
            // The REST API answered when the plan was made. Its silence does not prove that the
            // leader has stepped down.
            reason = Cause::Silent;
            break;
        };
        let latest_pointers = if old.crashed {
            Vec::new()
        } else {
            checkpoints::wait_for_quiet_moment(reader, &old.checkpoints, old.max_quiet_wait, stop)
                .await
        };

        let successor = if attempt == 0 {
            Successor::AsPlanned
        } else {
            Successor::Any
        };
        match check_queues(old, reader, successor).await {
            Ok(()) => {}
            // The leader stepped down between two attempts. That is all that was wanted.
            Err(QueueChange::Left) if attempt > 0 => break,
            Err(change) => return result_of_change(old, attempt, change),
        }
        pointers = latest_pointers;
        if attempt == 0
            && let Err(reason) = check_may_start(old, reader, stop).await
        {
            return StepDown::Unchanged(reason);
        }

        was_attempted = true;
        match take_and_close(old, reader, rest_watch, &mut servers, out).await {
            Ok(()) => {
                report_rewritten_pointers(old, reader, &pointers, out).await;
                return StepDown::Done;
            }
            Err(cause) => reason = cause,
        }
        // A leader that has lost its connection may write its pointer again, even if another one
        // leads by then.
        if reason != Cause::Unseen {
            report_rewritten_pointers(old, reader, &pointers, out).await;
        }
        report(out, SwitchoverStep::Retrying(reason.clone())).await;
    }

    let step_down =
        result_without_close(old, reader, reason, was_attempted, published_before).await;
    if step_down == StepDown::Done {
        report_rewritten_pointers(old, reader, &pointers, out).await;
    }
    step_down
}

/// Host and port of each ZooKeeper server that runs.
fn running_servers(old: &OldLeader) -> Vec<(String, u16)> {
    let running = old.members.iter().filter(|server| server.is_up());
    running
        .map(|server| (server.host.clone(), server.port))
        .collect()
}

/// Another JobManager leads by now, or two of them believe to lead and overwrite each other's data.
fn leader_information_changed() -> Cause {
    Cause::Changed("the leader information".to_owned(), None)
}

/// Fails if the first attempt must not start. This is the last moment in which nothing has changed.
async fn check_may_start(
    old: &OldLeader,
    reader: &Client,
    stop: &Arc<AtomicBool>,
) -> Result<(), Cause> {
    if is_rewritten(old, &published_versions(old, reader).await) {
        return Err(leader_information_changed());
    }

    if stop.load(Ordering::SeqCst) {
        return Err(Cause::Other(
            "interrupted, or the deadline has passed".to_owned(),
        ));
    }

    Ok(())
}

/// The result when fctl has closed no session. An attempt may have cost the leader its connection
/// all the same, which shows only after a moment.
async fn result_without_close(
    old: &OldLeader,
    reader: &Client,
    reason: Cause,
    was_attempted: bool,
    published_before: &[ZnodeVersion],
) -> StepDown {
    if !was_attempted {
        return StepDown::Unchanged(reason);
    }

    let end = Instant::now() + RECONNECT;
    while Instant::now() < end {
        let published_now = published_versions(old, reader).await;
        // The leader has stepped down after all, and waits behind the new one.
        if has_left(old, reader).await {
            return StepDown::Done;
        }
        if published_now != published_before || published_now.iter().any(Option::is_none) {
            return StepDown::LeaderReconnected(reason);
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    StepDown::Unchanged(Cause::Later(Box::new(reason)))
}

/// The result when the queues have changed before an attempt.
fn result_of_change(old: &OldLeader, attempt: usize, change: QueueChange) -> StepDown {
    match change {
        QueueChange::Left => StepDown::Unchanged(Cause::Changed(
            "the leader".to_owned(),
            Some(format!(
                "ZooKeeper session {} does not lead any more",
                session_text(old.session)
            )),
        )),
        QueueChange::Other(reason) if attempt > 0 => StepDown::LeaderReconnected(reason),
        QueueChange::Other(reason) => StepDown::Unchanged(reason),
    }
}

/// The REST API does not answer, so that fctl could not see the leader step down.
struct Silent;

/// Begins to ask the REST API of the leader. Returns `None` if its process is gone, or if fctl is
/// to work without REST. After an attempt, the old leader may need a moment until it answers again.
async fn watch_rest(
    old: &OldLeader,
    reader: &Client,
    attempt: usize,
) -> Result<Option<LeadershipWatch>, Silent> {
    let Some(url) = old.rest.as_ref().filter(|_| !old.crashed) else {
        return Ok(None);
    };
    let had_attempt = attempt > 0 || !old.ended_sessions.is_empty();
    let patience = if had_attempt {
        REST_RETURN
    } else {
        Duration::ZERO
    };

    let end = Instant::now() + patience;
    loop {
        let rest_watch = LeadershipWatch::start(url, old.step).await;
        if rest_watch.is_some() {
            return Ok(rest_watch);
        }
        let has_stepped_down = attempt > 0 && has_left(old, reader).await;
        if has_stepped_down || Instant::now() >= end {
            return Err(Silent);
        }
        tokio::time::sleep(REST_PAUSE).await;
    }
}

/// The session of the old leader, with what is needed to take it over.
fn session_to_take(old: &OldLeader) -> SessionToTake {
    SessionToTake {
        session: old.session,
        timeout: old.session_timeout,
        step: old.step.min(SERVER_TIMEOUT),
    }
}

/// Makes one attempt: takes the session over, waits for the step-down, and closes the session.
async fn take_and_close(
    old: &OldLeader,
    reader: &Client,
    rest_watch: Option<LeadershipWatch>,
    servers: &mut Vec<(String, u16)>,
    out: &Sender<(i64, SwitchoverStep)>,
) -> Result<(), Cause> {
    let published_before = published_versions(old, reader).await;
    if let Some(rest_watch) = &rest_watch {
        rest_watch.arm();
    }

    let start = Instant::now();
    let mut held = match close::take_over(&session_to_take(old), servers).await {
        Ok(held) => held,
        // The session has expired by itself.
        Err(AttachFailure::Gone) => {
            let left = check_left(old, reader).await;
            left.map_err(|_| Cause::Other(UNKNOWN.to_owned()))?;
            report(out, SwitchoverStep::Closed(false)).await;
            return Ok(());
        }
        Err(failure) => return Err(Cause::Other(failure.to_string())),
    };
    report(out, SwitchoverStep::Attached).await;

    // Only answers that came after the last server was asked count.
    if let Some(rest_watch) = &rest_watch {
        rest_watch.forget().await;
    }
    // A leader that tolerates the loss of its connection does not step down before its session is
    // gone, so waiting for it would only cost time.
    let was_seen = !old.tolerates_connection_loss
        && wait_for_step_down(rest_watch.as_ref(), old.pause, start, out).await;

    let can_close = check_can_close(
        old,
        reader,
        &mut held,
        rest_watch,
        was_seen,
        &published_before,
    )
    .await;
    if let Err(reason) = can_close {
        // This closes the connection only, not the session.
        drop(held);
        return if has_left(old, reader).await {
            Ok(())
        } else {
            Err(reason)
        };
    }

    held.close(old.step).await;
    let closed_ms = now_ms();
    check_left(old, reader).await.map_err(Cause::Other)?;
    let _ = out
        .send((closed_ms, SwitchoverStep::Closed(was_seen)))
        .await;
    Ok(())
}

/// Fails if the session must not be closed: the old leader has it again, or was not seen to step
/// down although it can be asked. In the second case it has not noticed that its session was taken,
/// and would go on beside the new leader, for seconds at worst (`docs/measured.md`).
async fn check_can_close(
    old: &OldLeader,
    reader: &Client,
    held: &mut HeldSession,
    rest_watch: Option<LeadershipWatch>,
    was_seen: bool,
    published_before: &[ZnodeVersion],
) -> Result<(), Cause> {
    if old.tolerates_connection_loss {
        return Ok(());
    }
    if rest_watch.is_some() && !was_seen {
        return Err(Cause::Unseen);
    }

    // With several ZooKeeper servers, the old leader finds its session again within a second, on
    // another server. Then it waits behind its standby, or it was still first and leads again,
    // which it publishes before its REST API shows it. Each client that attaches takes the session
    // from the one before, so a client that has it now has had it all the time since it attached.
    let answers_again = rest_watch.is_some_and(|rest_watch| was_seen && rest_watch.is_well());
    if !old.crashed && (answers_again || published_versions(old, reader).await != published_before)
    {
        return Err(Cause::Other(LostConnection::Taken.to_string()));
    }
    let still_held = held.check_still_held(old.step.min(SERVER_TIMEOUT)).await;
    still_held.map_err(|lost| Cause::Other(lost.to_string()))
}
