//! ZK016: the process of the leader has exited.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::address::authority;
use crate::report::{Message, Severity};
use crate::words::millis;

pub(super) static RULE: Rule = Rule {
    id: "ZK016",
    name: "leader-dead",
    severity: Severity::Error,
    summary: "The process of the leader has exited",
    explain: "\
## What it checks
Whether the ports that the leader publishes, REST and RPC, refuse connections. If both do, the process has exited. A
process that does not respond at all may only hang (ZK007). On YARN: whether the application attempt of the leader has
ended, and the next one is waiting.

## Why it matters
The ZooKeeper session of the leader stays open after the process has exited. Until the session has expired, no other
JobManager becomes the leader, and no job runs.

## Example
After `kill -9`, the leader stays published for up to `high-availability.zookeeper.client.session-timeout`.

## Fix
If another JobManager is waiting (on YARN, the next application attempt), `fctl leader switchover` ends the old session
at once. Otherwise, start a JobManager.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).only_for_zookeeper().from_addresses()),
};

/// Before the command that ends the session of the leader.
const END_WAIT: &str = "to end the wait";

/// For a standby whose session has no connection to ZooKeeper. After a long outage of ZooKeeper,
/// the JobManagers from before the outage have exited, and a standby that still runs has a new
/// session.
const AFTER_OUTAGE: &str = "after an outage of ZooKeeper, start the JobManagers that have exited, then the \
                            TaskManagers; otherwise, to end the wait";

/// True if a ZooKeeper server has a connection with this session.
fn is_connected(subject: &LiveSubject<'_>, session: i64) -> bool {
    let mut connections = subject.live.connections.iter();
    connections.any(|connection| connection.session == session)
}

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    if subject.ended().is_some() {
        return;
    }

    let application = subject.application();
    let attempt = application.and_then(|app| app.leading_attempt(subject.cluster));
    let dead_attempt = attempt.filter(|attempt| attempt.is_dead());
    let gone_leader = subject.live.rest.as_ref().filter(|rest| rest.gone);

    let fact = if let Some(attempt) = dead_attempt
        && subject.cluster.has_leader()
    {
        format!("application attempt {} has ended", attempt.number)
    } else if let Some(rest) = gone_leader {
        format!("the leader {} refuses connections", authority(&rest.url))
    } else {
        return;
    };

    let (effect, help) = next_leader(subject, dead_attempt.is_some());
    let message = Message::new(fact, effect);
    findings.at(Severity::Error, &subject.cluster.namespace, message, help);
}

/// Which JobManager leads next and when, and what to do.
fn next_leader(subject: &LiveSubject<'_>, has_dead_attempt: bool) -> (String, Advice) {
    let live = subject.live;
    let wait_ms = live.granted_ms.unwrap_or(live.place.session_timeout_ms);
    let end_wait = |text: &str| Advice::run(text, "fctl leader switchover");

    if has_dead_attempt || subject.is_on_yarn() {
        let mut effect =
            "the next application attempt leads when the old ZooKeeper session has expired"
                .to_owned();
        if has_dead_attempt {
            effect.push_str(&format!(", in at most {}", millis(wait_ms)));
        }
        return (effect, end_wait(END_WAIT));
    }

    let queue = subject.cluster.main_queue();
    let Some(standby) = queue.get(1) else {
        let effect = "no other JobManager is waiting to take over";
        return (effect.to_owned(), subject.start_help().into());
    };
    let effect = format!(
        "the standby JobManager leads in at most {}, if it still runs",
        millis(wait_ms)
    );
    let text = if is_connected(subject, standby.owner) {
        END_WAIT
    } else {
        AFTER_OUTAGE
    };
    (effect, end_wait(text))
}
