//! ZK010: the leader is published again and again, or the leader changes too often.

use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::report::{Message, Severity};
use crate::words::{millis, span};

pub(super) static RULE: Rule = Rule {
    id: "ZK010",
    name: "rewritten-leader-info",
    severity: Severity::Warning,
    summary: "The leader is published again and again, or the leader changes too often",
    explain: "\
## What it checks
How often the leader information was written since its znode was created, compared with the time between the first and
the last write. fctl ignores this if the last write is ten minutes old or older.

How many leaders were elected in the last hour, as far as `fctl leader history` knows. fctl reports more than three,
until ten minutes after the last one. Elections that `fctl leader switchover` caused do not count.

## Why it matters
Two JobManagers may overwrite each other's information (ZK006), or a leader may write it in a loop (reported in
FLINK-27848). Each failover restarts every job.

## Example
The znode has version 142 after 12 s.

## Fix
If ZK006 is reported, too, do what it says. Otherwise, restart the JobManager that is not first in the queue, and read
the logs of both JobManagers.

## Flink versions
All.",
    check: Check::Live(check, ClusterRule::new(Topic::Leader).only_for_zookeeper().from_addresses()),
};

/// Older writes and elections are ignored.
const RECENT_MS: i64 = 600_000;

/// More elections than this within an hour are reported.
const MAX_ELECTIONS: usize = 3;

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let elections = &subject.past.elections;
    let latest_ms = elections.last().copied().unwrap_or(0);
    let since_ms = subject.live.at_ms.saturating_sub(latest_ms);
    if elections.len() > MAX_ELECTIONS && since_ms < RECENT_MS {
        let fact = format!(
            "{} leaders were elected within an hour, the last one {} ago",
            elections.len(),
            span(since_ms)
        );
        let message = Message::new(fact, "each new leader restarts every job");
        let help = "search the logs of the JobManagers for lost ZooKeeper sessions and long garbage collections";
        findings.at(Severity::Warning, &subject.cluster.namespace, message, help);
    }

    for component in &subject.cluster.components {
        let node = subject.live.tree.get(&component.znode);
        let Some(stat) = node.and_then(|node| node.stat) else {
            continue;
        };

        let written_for_ms = stat.mtime.saturating_sub(stat.ctime);
        let is_recent = subject.live.at_ms.saturating_sub(stat.mtime) < RECENT_MS;
        if is_recent && stat.version >= 5 && written_for_ms / i64::from(stat.version) < 2_000 {
            let fact = format!(
                "the leader information of {} was written {} times in {}",
                component.words(),
                stat.version,
                millis(written_for_ms)
            );
            let effect = "two JobManagers may overwrite each other's information";
            let help =
                "check whether ZK006 is reported, too, and read the logs of both JobManagers";
            findings.at(
                Severity::Warning,
                &component.znode,
                Message::new(fact, effect),
                help,
            );
        }
    }
}
