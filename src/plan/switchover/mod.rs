//! Plans a switchover: which leader gives up the leadership, which JobManager leads next, and
//! whether that is safe. Also follows a switchover while it runs, and describes how it ended.
//!
//! Not here: the methods that make a leader give up the leadership, which are in `io/apply/method`.

mod addresses;
pub mod check_list;
mod checks;
mod events;
mod input;
mod job_now;
mod jobs;
mod kubernetes;
mod lost_addresses;
pub mod method;
pub mod outcome;
pub mod progress;
mod queues;
mod standbys;
mod successors;
#[cfg(test)]
mod tests;
mod yarn;

pub use check_list::{CHECKS, SwitchoverCheck, Weight};
pub use input::{
    CheckStatus, ExpectedJob, Facts, FoundJobManager, KubernetesFacts, Move, Party, PlanInput,
    PodLocation, Port, StandbyLife, SwitchoverOptions,
};
pub use lost_addresses::{AddressRequests, LostAddress};
pub use method::Method;
pub use queues::{Queue, queues};

use crate::advice::Advice;
use input::{have_crashed, is_connected, party, ports};

/// The result of one check.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckResult {
    pub check: &'static SwitchoverCheck,
    pub status: CheckStatus,
    /// The reason for the status, in words.
    pub detail: String,
}

/// What a switchover would do, and whether it is safe.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    pub method: &'static Method,
    /// The leaders that are replaced. Empty if there is no leader.
    pub moves: Vec<Move>,
    /// All checks, in the order in which they are shown.
    pub checks: Vec<CheckResult>,
    /// The jobs that must run after the switchover.
    pub jobs: Vec<ExpectedJob>,
    /// The number of TaskManagers that are registered before the switchover.
    pub task_managers: Option<i64>,
    /// True if the process of the next leader would exit because of some job.
    pub next_leader_crashes: bool,
    /// True if a job would start without its state, because no pointer leads to its checkpoints.
    pub loses_state: bool,
    /// What to do about the first failed check on Kubernetes, if `kubectl` helps.
    pub advice: Option<Advice>,
}

impl Plan {
    /// The failed checks that refuse the switchover. With `force`, only those that `--force` does
    /// not override.
    pub fn refusals(&self, force: bool) -> impl Iterator<Item = &CheckResult> {
        self.checks.iter().filter(move |result| {
            let is_overridden = force && result.check.weight == Weight::Force;
            result.status == CheckStatus::Fail && !is_overridden
        })
    }

    /// The result of the check with this name.
    pub fn check(&self, name: &str) -> Option<&CheckResult> {
        self.checks.iter().find(|result| result.check.name == name)
    }

    /// True if the check with this name has this status.
    pub fn has_status(&self, name: &str, status: CheckStatus) -> bool {
        self.check(name)
            .is_some_and(|result| result.status == status)
    }

    /// True if the old leader waits in the queue after the switchover.
    pub fn expects_standby(&self) -> bool {
        // ConfigMaps show no standby at all. In application mode, the old leader exits. One that does
        // not respond may still run, but it does not queue again soon.
        self.method.steps_down
            && !self.method.by_lease
            && !self.crashed()
            && !self.has_status("application-mode", CheckStatus::Warn)
            && !self.has_status("leader-answers", CheckStatus::Fail)
    }

    /// The next leader in words, for example `jm2:8081` or `nobody`.
    pub fn successor(&self, of: &Move) -> String {
        if self.method.by_yarn {
            return "the next attempt on YARN".to_owned();
        }
        match &of.to {
            Some(next) => next.words(),
            None => "nobody".to_owned(),
        }
    }

    /// True if every leader that is replaced has crashed.
    pub fn crashed(&self) -> bool {
        have_crashed(&self.moves)
    }
}

pub fn plan(input: &PlanInput<'_>) -> Plan {
    let moves = moves(input);
    let checks = CHECKS.iter().filter_map(|check| {
        let make = match input.cluster.kubernetes {
            Some(_) => check.make_on_kubernetes?,
            None => check.make?,
        };
        let (status, detail) = make(input, &moves);
        Some(CheckResult {
            check,
            status,
            detail,
        })
    });
    let checks: Vec<CheckResult> = checks.collect();
    let failed = checks
        .iter()
        .filter(|result| result.status == CheckStatus::Fail);
    let failed: Vec<&str> = failed.map(|result| result.check.name).collect();
    let rest = input.live.rest.as_ref();

    Plan {
        method: input.options.method,
        advice: kubernetes::advice(input, &moves, &failed),
        checks,
        jobs: jobs::expected(input, &moves),
        task_managers: rest.and_then(|rest| rest.task_managers),
        next_leader_crashes: jobs::next_leader_dies(input),
        loses_state: jobs::loses_state(input),
        moves,
    }
}

/// One move for each session that leads one of the selected components.
fn moves(input: &PlanInput<'_>) -> Vec<Move> {
    let selected: Vec<&str> = match input.options.components.as_slice() {
        [] => vec!["dispatcher"],
        names => names.iter().map(String::as_str).collect(),
    };
    let mut leaders: Vec<i64> = Vec::new();
    for name in selected {
        let component = input.cluster.component(name);
        if let Some(leader) = component.and_then(|component| component.owner)
            && !leaders.contains(&leader)
        {
            leaders.push(leader);
        }
    }
    leaders
        .into_iter()
        .map(|leader| move_of(input, leader))
        .collect()
}

/// Moves everything that a session leads.
fn move_of(input: &PlanInput<'_>, session: i64) -> Move {
    let components = input.cluster.components.iter();
    let own_components =
        components.filter(|component| component.job.is_none() && component.owner == Some(session));
    let queues: Vec<Queue> = queues(input.cluster)
        .into_iter()
        .filter(|queue| queue.sessions.first() == Some(&session))
        .collect();
    let next_session = queues.iter().find_map(Queue::next);

    let mut planned = Move {
        from: party(input, session),
        to: next_session.map(|next| party(input, next)),
        components: own_components
            .map(|component| component.name.clone())
            .collect(),
        queues,
        crashed: has_crashed(input, session),
    };
    if input.cluster.kubernetes.is_some() {
        kubernetes::standbys::complete_move(input, &mut planned);
    }
    planned
}

/// True if the process of a leader no longer exists.
fn has_crashed(input: &PlanInput<'_>, session: i64) -> bool {
    let ports: Vec<&Port> = ports(input, session).map(|(_, port)| port).collect();
    let is_refusing = ports.len() > 1 && ports.iter().all(|port| **port == Port::Refused);
    // A session that is connected to a ZooKeeper server is alive, whatever its ports do.
    let seems_dead = is_refusing && !is_connected(input, session);

    match yarn::leader(input) {
        // On YARN the ports alone prove nothing. They may refuse connections from other hosts, or
        // already belong to the next attempt.
        Some(attempt) if input.options.method.by_yarn => {
            attempt.is_dead() || (attempt.closed_ports_prove_exit() && seems_dead)
        }
        _ => seems_dead,
    }
}
