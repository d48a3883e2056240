//! The checks about the JobManagers that wait for the leadership.

use super::checks::exits_without_leadership;
use super::input::{CheckOutcome, Move, PlanInput, StandbyLife, fail, party, pass, skip, warn};
use super::queues::Queue;
use crate::cluster::address::host_of;
use crate::cluster::reading::Standby;
use crate::cluster::zookeeper::znode::{parse_session, session_text};
use crate::words::counted;
use core::net::IpAddr;

/// Fails if no JobManager would take over in one of the queues.
pub(super) fn standby_present(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    if input.options.method.by_yarn {
        return skip("YARN starts the next JobManager");
    }

    let is_moved = |session: i64| moves.iter().any(|leader| leader.from.session == session);
    // Two leaders can take over from each other if the old leaders queue again: the second one is
    // moved when the first one waits again.
    let queue_again = input.options.method.steps_down
        && moves.iter().all(|leader| !leader.crashed)
        && !exits_without_leadership(input);
    for queue in moves.iter().flat_map(|leader| &leader.queues) {
        match queue.next() {
            None => return fail(format!("no standby JobManager waits in {}", queue.words())),
            Some(next) if is_moved(next) && !queue_again => {
                return fail(
                    "the next leader is also to be replaced; replace one leader after the other (--component)",
                );
            }
            Some(_) => {}
        }
    }

    let next_leaders = moves.iter().filter_map(|leader| leader.to.as_ref());
    let texts: Vec<String> = next_leaders
        .map(|next| format!("{} is the next leader", next.words()))
        .collect();
    if texts.is_empty() {
        fail("no standby JobManager waits")
    } else {
        pass(texts.join(", "))
    }
}

/// The sessions that are next in any of the queues, each once.
fn next_sessions(moves: &[Move]) -> Vec<i64> {
    let queues = moves.iter().flat_map(|leader| &leader.queues);
    let mut sessions: Vec<i64> = queues.filter_map(Queue::next).collect();
    sessions.sort_unstable();
    sessions.dedup();
    sessions
}

pub(super) fn standby_alive(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    if let Some(reason) = input.facts.skipped_reason {
        return skip(reason);
    }

    let mut texts = Vec::new();
    let mut is_sure = true;
    for session in next_sessions(moves) {
        let who = party(input, session).words();
        let mut standbys = input.facts.standbys.iter();
        let standby = standbys.find(|(standby_session, _)| *standby_session == session);
        match standby.map(|(_, life)| life) {
            Some(StandbyLife::Alive(evidence)) => texts.push(format!("{who}: {evidence}")),
            Some(StandbyLife::Dead(evidence)) => {
                texts.push(format!(
                    "{who} is still in the queue, but not alive: {evidence}"
                ));
                return fail(texts.join("; "));
            }
            None => {
                is_sure = false;
                texts.push(format!("it is not known whether {who} is alive"));
            }
        }
    }

    if texts.is_empty() {
        skip("no standby JobManager waits")
    } else if is_sure {
        pass(texts.join("; "))
    } else {
        warn(texts.join("; "))
    }
}

/// Fails if a standby is known that would fail as the leader.
pub(super) fn standby_fits(input: &PlanInput<'_>, _: &[Move]) -> CheckOutcome {
    let Some(rest) = input.live.rest.as_ref().filter(|rest| rest.error.is_none()) else {
        return skip("there is no answer from the leader's REST API");
    };

    let standbys = &rest.standbys;
    let failures: Vec<String> = standbys.iter().filter_map(Standby::foreign_text).collect();
    if !failures.is_empty() {
        return fail(failures.join("; "));
    }

    if !input.facts.standby_doubts.is_empty() {
        return warn(input.facts.standby_doubts.join("; "));
    }

    if standbys.is_empty() {
        let source = input
            .cluster
            .kubernetes
            .as_ref()
            .map_or(" of conf/masters", |_| "");
        return skip(format!("no standby JobManager{source} responds"));
    }

    pass(format!(
        "{} with the leader's storageDir",
        counted(standbys.len(), "standby JobManager")
    ))
}

/// Fails if the candidate of the operator is not next in every queue.
pub(super) fn candidate(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    let Some(candidate) = input.options.candidate.as_deref() else {
        return skip("no --candidate is given: the next one in the queue will lead");
    };

    let is_candidate = |session: i64| {
        if candidate.starts_with("0x") {
            return parse_session(candidate) == Some(session);
        }
        let host = party(input, session).host;
        host.is_some_and(|host| is_same_host(&host, candidate, &input.options.addresses))
    };
    let queues: Vec<&Queue> = moves.iter().flat_map(|leader| &leader.queues).collect();
    let is_next = |queue: &&Queue| queue.next().is_some_and(is_candidate);
    if !queues.is_empty() && queues.iter().all(is_next) {
        return pass(format!("{candidate} is the next leader"));
    }

    let orders: Vec<String> = queues
        .iter()
        .map(|queue| queue_text(input, queue))
        .collect();
    fail(format!(
        "{candidate} is not the next leader; {}",
        orders.join("; ")
    ))
}

/// Who waits in a queue, for example `waiting in the queue: jm2:8081 (0x1), jm3 (0x2)`.
fn queue_text(input: &PlanInput<'_>, queue: &Queue) -> String {
    let waiting = queue.sessions.iter().skip(1);
    let names: Vec<String> = waiting
        .map(|session| {
            let who = party(input, *session).words();
            format!("{who} ({})", session_text(*session))
        })
        .collect();
    format!("waiting in {}: {}", queue.words(), names.join(", "))
}

/// True if `host`, with or without a port, is the candidate: by name, or by one of the candidate's
/// IP addresses.
fn is_same_host(host: &str, candidate: &str, addresses: &[IpAddr]) -> bool {
    let host_alone = host_of(host).unwrap_or(host);
    if host.eq_ignore_ascii_case(candidate) || host_alone.eq_ignore_ascii_case(candidate) {
        return true;
    }

    // The port of a standby is usually not known. Then the port of the candidate does not count.
    let has_no_port = host.eq_ignore_ascii_case(host_alone);
    let candidate_alone = host_of(candidate);
    if has_no_port && candidate_alone.is_some_and(|alone| alone.eq_ignore_ascii_case(host_alone)) {
        return true;
    }

    let address = host_alone.parse::<IpAddr>();
    address.is_ok_and(|address| addresses.contains(&address))
}

/// Warns if the components will be led by different processes.
pub(super) fn queue_order(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    if input.cluster.is_single_election() {
        return skip("one queue for all components");
    }
    match next_sessions(moves).len() {
        0 => skip("no standby JobManager waits"),
        1 => pass("the same JobManager is next in each queue"),
        count => warn(format!(
            "{count} JobManagers are next in different queues: each will lead some of the components"
        )),
    }
}
