//! How a switchover ended, and what happened during it.

use super::Plan;
use super::input::ExpectedJob;
use super::progress::{JobNow, SwitchoverEvent};

/// Why a switchover was not started.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RefusalReason {
    /// A check failed, the operator did not confirm, or something did not respond.
    Plain,
    /// The leader or the next leader has changed since the plan.
    Changed,
    /// The operator's hook, which runs before the switchover, failed.
    Hook,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SwitchoverEnd {
    /// Nothing was changed, because the operator only wanted the checks.
    DryRun,
    /// Nothing was changed, for this reason.
    Refused(RefusalReason),
    /// Another JobManager leads, and everything runs.
    Done,
    /// Something was changed, but not everything runs as it should.
    Incomplete,
}

impl SwitchoverEnd {
    /// The word in machine output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::DryRun => "dry-run",
            Self::Refused(_) => "refused",
            Self::Done => "done",
            Self::Incomplete => "incomplete",
        }
    }
}

/// The attempts on YARN before and after the switchover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AttemptChange {
    /// The number of the attempt that led before.
    pub from: i64,
    /// The number of the attempt that leads now. `None` if YARN shows no running attempt.
    pub to: Option<i64>,
    /// The number of TaskManagers that an earlier attempt had started.
    pub kept: usize,
    /// The number of all TaskManagers.
    pub task_managers: usize,
}

/// The result of a switchover.
#[derive(Debug)]
pub struct SwitchoverResult {
    pub ending: SwitchoverEnd,
    /// The events, each with its time in milliseconds since fctl began to change something.
    pub timeline: Vec<(i64, SwitchoverEvent)>,
    /// When fctl stopped waiting for what is missing, on the same scale. `None` if nothing was
    /// missing then.
    pub gave_up_ms: Option<i64>,
    /// What is missing, or why the switchover was refused.
    pub missing: Vec<String>,
    /// Each job, and its state after the switchover.
    pub jobs: Vec<(ExpectedJob, Option<JobNow>)>,
    /// The jobs that have failed, or that neither the new leader nor ZooKeeper knows.
    pub failed: Vec<ExpectedJob>,
    /// How long two JobManagers led at the same time. 0 if the old leader stepped down before its
    /// session was closed. `None` if it is not known.
    pub overlap_ms: Option<i64>,
    /// The session and the address of the new leader.
    pub leader: Option<(i64, String)>,
    /// True if fctl asked the REST API about the jobs.
    pub asked: bool,
    pub attempts: Option<AttemptChange>,
}

impl SwitchoverResult {
    /// The result of a switchover that was not carried out.
    pub fn not_carried_out(ending: SwitchoverEnd, plan: &Plan, missing: Vec<String>) -> Self {
        Self {
            ending,
            timeline: Vec::new(),
            gave_up_ms: None,
            missing,
            jobs: plan.jobs.iter().map(|job| (job.clone(), None)).collect(),
            failed: Vec::new(),
            overlap_ms: None,
            leader: None,
            asked: false,
            attempts: None,
        }
    }

    /// The time of the first event for which `is_wanted` returns true.
    pub fn first(&self, is_wanted: impl Fn(&SwitchoverEvent) -> bool) -> Option<i64> {
        let mut timeline = self.timeline.iter();
        let event = timeline.find(|(_, event)| is_wanted(event));
        event.map(|(time_ms, _)| *time_ms)
    }

    /// When the leader last lost its connection while a checkpoint was being completed.
    pub fn entangled_ms(&self) -> Option<i64> {
        let mut latest_first = self.timeline.iter().rev();
        let event = latest_first.find(|(_, event)| matches!(event, SwitchoverEvent::Entangled));
        event.map(|(time_ms, _)| *time_ms)
    }

    /// When fctl closed the first session, or gave the lease to the next leader.
    pub fn handed_over_ms(&self) -> Option<i64> {
        self.first(|event| {
            matches!(
                event,
                SwitchoverEvent::SessionClosed { .. } | SwitchoverEvent::LeaseHandedOver { .. }
            )
        })
    }

    /// How long there was no leader: from the step-down of the old leader, or else the end of its
    /// session, to the election of the new one.
    pub fn gap_ms(&self) -> Option<i64> {
        let stepped_down = self.first(|event| matches!(event, SwitchoverEvent::SteppedDown { .. }));
        let elected = self.first(|event| matches!(event, SwitchoverEvent::LeaderElected { .. }))?;
        let leaderless_since = stepped_down.or_else(|| self.handed_over_ms())?;
        Some((elected - leaderless_since).max(0))
    }

    /// The time of the last event, or the time at which fctl stopped waiting.
    pub fn total_ms(&self) -> i64 {
        let times_ms = self.timeline.iter().map(|(time_ms, _)| *time_ms);
        times_ms.chain(self.gave_up_ms).max().unwrap_or(0)
    }
}
