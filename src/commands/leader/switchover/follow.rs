//! Moves the leadership, and follows what happens until the jobs run again.

use super::situation::Situation;
use super::{kubernetes, orders, text};
use crate::cluster::Cluster;
use crate::cluster::hosts::PublishedPort;
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::version::Version;
use crate::io::apply::session::news::{StepDown, SwitchoverNews, SwitchoverStep, TimedNews};
use crate::io::apply::switchover;
use crate::io::watch::WatchEvent;
use crate::io::{Runtimes, SpeakerEvent, now_ms};
use crate::plan::switchover::outcome::{RefusalReason, SwitchoverEnd, SwitchoverResult};
use crate::plan::switchover::progress::{SwitchoverEvent, SwitchoverGoals, SwitchoverProgress};
use crate::plan::switchover::{CheckStatus, ExpectedJob, Plan};
use crate::report::Style;
use std::ops::ControlFlow;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Moves the leadership. For people, each step is a line on standard output as it happens.
pub(crate) fn run(
    situation: &Situation<'_>,
    plan: &Plan,
    style: Style,
    host: &mut Host<'_>,
) -> Result<SwitchoverResult, Error> {
    let runtimes = Runtimes::new()?;
    let asks_rest = !situation.args.no_rest;
    let mut follower = Follower::new(situation, plan, style);
    let (leader, asked_leader) = tokio::sync::watch::channel(None);
    let (lost_addresses, requested_addresses) = tokio::sync::watch::channel(Vec::new());
    let stop = &follower.stop;
    let orders = orders::run(situation, plan, stop, asked_leader, requested_addresses);

    runtimes.listen_to_end(
        |out| switchover::carry_out(orders, out),
        |message| {
            let flow = follower.handle(message, host);
            // The REST API of the new leader is asked as soon as its address is known.
            let new_leader = follower.new_leader_rest().filter(|_| asks_rest);
            leader.send_if_modified(|old| std::mem::replace(old, new_leader.clone()) != new_leader);
            let lost = follower.progress.lost_addresses();
            lost_addresses.send_if_modified(|old| std::mem::replace(old, lost.clone()) != lost);
            flow
        },
    );
    Ok(follower.finish(now_ms()))
}

/// What is known about a switchover that is in progress.
struct Follower<'a> {
    situation: &'a Situation<'a>,
    plan: &'a Plan,
    progress: SwitchoverProgress<'a>,
    /// The Flink version, if it is known: it decides how znodes are read.
    version: Option<Version>,
    /// When fctl acted for the first time: the zero of the timeline.
    acted_at: Option<i64>,
    /// When fctl had done everything itself.
    done_at: Option<i64>,
    timeline: Vec<(i64, SwitchoverEvent)>,
    /// How many leaders were seen to step down in time.
    seen: usize,
    /// How many leaders have given up the leadership.
    gone: usize,
    /// How and why it ended early.
    ended: Option<(SwitchoverEnd, String)>,
    style: Style,
    /// True if no further step may begin.
    stop: Arc<AtomicBool>,
}

impl<'a> Follower<'a> {
    fn new(situation: &'a Situation<'a>, plan: &'a Plan, style: Style) -> Self {
        let args = situation.args;
        let wants = SwitchoverGoals {
            rest: !args.no_rest,
            standby: plan.expects_standby(),
            second_restart_ms: super::after_act::second_restart_ms(situation),
        };

        let reading = &situation.reading;
        let rest = reading.live.rest.as_ref();
        let rest_version =
            rest.and_then(|rest| Version::of_release(rest.flink_version.as_deref()?));

        Self {
            situation,
            plan,
            progress: SwitchoverProgress::new(plan, &reading.cluster, wants),
            version: situation.access.flink_version.or(rest_version),
            acted_at: None,
            done_at: None,
            timeline: Vec::new(),
            seen: 0,
            gone: 0,
            ended: None,
            style,
            stop: Arc::new(AtomicBool::new(false)),
        }
    }

    fn handle(&mut self, message: SpeakerEvent<TimedNews>, host: &mut Host<'_>) -> ControlFlow<()> {
        let (at, news) = match message {
            SpeakerEvent::Message(timed) => timed,
            SpeakerEvent::Signal => return self.interrupt(host),
        };

        let events = match news {
            SwitchoverNews::Reading(WatchEvent::Read(tree)) => {
                let place = &self.situation.reading.live.place;
                let cluster = Cluster::read(&tree, &place.namespace, &place.names, self.version);
                self.note_reading(&cluster, at)
            }
            SwitchoverNews::Reading(WatchEvent::ConfigMaps(maps, now_ms)) => {
                self.note_reading(&Cluster::of_config_maps(&maps, now_ms, self.version), at)
            }
            SwitchoverNews::Reading(_) => Vec::new(),
            SwitchoverNews::Step(session, step) => vec![self.event_of(at, session, step)],
            SwitchoverNews::StepDownEnded(StepDown::Done) => {
                self.gone += 1;
                self.acted_at.get_or_insert(at);
                self.done_at = Some(at);
                Vec::new()
            }
            SwitchoverNews::StepDownEnded(step_down) => {
                self.ended = Some(self.early_end(step_down));
                return ControlFlow::Break(());
            }
            SwitchoverNews::Rest(rest) => self.progress.note_rest_answer(rest, at),
            SwitchoverNews::AddressRequested(id, failure) => {
                let job = self.plan.jobs.iter().find(|job| job.id == id);
                let name = job.map_or(id.as_str(), ExpectedJob::words).to_owned();
                vec![SwitchoverEvent::AddressRequested { id, name, failure }]
            }
            SwitchoverNews::Crashed(session) => self.progress.note_crash(session, at),
            SwitchoverNews::Tick => {
                self.progress.note_time(at);
                Vec::new()
            }
        };

        for event in events {
            self.add(at, event, host);
        }
        self.check_end(at)
    }

    fn note_reading(&mut self, cluster: &Cluster, at: i64) -> Vec<SwitchoverEvent> {
        self.progress.note_completed_checkpoints(cluster);
        match self.acted_at {
            Some(_) => self.progress.note_reading(cluster, at),
            None => Vec::new(),
        }
    }

    /// The URL at which the new leader is asked, and the ports that show whether it has crashed.
    fn new_leader_rest(&self) -> Option<(String, Vec<PublishedPort>)> {
        let (url, ports) = self.progress.rest()?.clone();
        if !self.plan.method.by_lease {
            return Some((url, ports));
        }

        // This machine may not reach the address that a pod publishes. Any JobManager that it has
        // reached forwards the requests to the leader.
        let (session, _) = self.progress.leader()?;
        let next = self
            .plan
            .moves
            .first()
            .and_then(|planned| planned.to.as_ref());
        let is_alive = self.plan.has_status("standby-alive", CheckStatus::Pass);
        let of_next = next.filter(|next| next.session == session && is_alive);
        let reached = of_next.and_then(|next| next.rest.clone());
        let reached = reached.or_else(|| kubernetes::leader_url(&self.situation.reading));
        Some((reached.unwrap_or(url), Vec::new()))
    }

    /// Ends the watch when everything is known, or when the deadline is over and nothing is half done.
    fn check_end(&self, at: i64) -> ControlFlow<()> {
        let is_done = self.done_at.is_some() && self.gone == self.plan.moves.len();
        let deadline = self.situation.args.deadline.as_millis();
        let deadline_ms = i64::try_from(deadline).unwrap_or(i64::MAX);
        let is_late = self.acted_at.is_some_and(|act| at - act > deadline_ms);
        if is_late && !is_done {
            // The current step is finished, and no other one begins.
            self.stop.store(true, Ordering::SeqCst);
        }

        let is_settled = self.progress.is_complete(at) || self.progress.is_hopeless(at);
        if is_done && (is_late || is_settled) {
            ControlFlow::Break(())
        } else {
            ControlFlow::Continue(())
        }
    }

    fn interrupt(&mut self, host: &mut Host<'_>) -> ControlFlow<()> {
        self.stop.store(true, Ordering::SeqCst);
        if self.gone == self.plan.moves.len() {
            let reason = "interrupted before fctl had seen every job run again".to_owned();
            self.ended = Some((SwitchoverEnd::Incomplete, reason));
            return ControlFlow::Break(());
        }
        let _ = host.stderr.write_all(
            b"interrupted: finishing the current step; press Ctrl-C again to quit now\n",
        );
        ControlFlow::Continue(())
    }

    /// The event of a step, which may be the first act.
    fn event_of(&mut self, at: i64, session: i64, step: SwitchoverStep) -> SwitchoverEvent {
        let is_act = matches!(
            step,
            SwitchoverStep::Attached
                | SwitchoverStep::Closed(_)
                | SwitchoverStep::AttemptFailed(_)
                | SwitchoverStep::LeaseTaken
                | SwitchoverStep::CommandStarted
        );
        if is_act {
            self.acted_at.get_or_insert(at);
        }

        match step {
            SwitchoverStep::Attached => SwitchoverEvent::Attached { session },
            SwitchoverStep::SteppedDown => {
                self.seen += usize::from(self.plan.method.by_lease);
                let mut moves = self.plan.moves.iter();
                let leader = moves.find(|m| m.from.session == session);
                SwitchoverEvent::SteppedDown {
                    who: leader.map_or_else(String::new, |m| m.from.words()),
                }
            }
            SwitchoverStep::Closed(was_seen) => {
                self.seen += usize::from(was_seen);
                SwitchoverEvent::SessionClosed { session }
            }
            SwitchoverStep::Retrying(cause) => SwitchoverEvent::Again {
                cause: cause.to_string(),
            },
            SwitchoverStep::AttemptFailed(attempt) => SwitchoverEvent::AttemptFailed { attempt },
            SwitchoverStep::RenewalAwaited => SwitchoverEvent::RenewalAwaited,
            SwitchoverStep::LeaseTaken => SwitchoverEvent::LeaseTaken,
            SwitchoverStep::LeaseHandedOver => {
                let planned = self.plan.moves.first();
                SwitchoverEvent::LeaseHandedOver {
                    who: planned.map_or_else(String::new, |m| self.plan.successor(m)),
                }
            }
            SwitchoverStep::LeaseReturned => SwitchoverEvent::LeaseReturned,
            SwitchoverStep::PlaceholderLost => SwitchoverEvent::PlaceholderLost,
            SwitchoverStep::CommandStarted => SwitchoverEvent::CommandStarted,
            SwitchoverStep::CommandEnded(code) => SwitchoverEvent::CommandEnded { code },
            SwitchoverStep::PointerMayReturn => SwitchoverEvent::Entangled,
        }
    }

    /// How the switchover ends if a leader did not step down.
    fn early_end(&self, step_down: StepDown) -> (SwitchoverEnd, String) {
        match step_down {
            StepDown::Unchanged(cause) if self.gone == 0 => {
                let reason = if cause.is_change() {
                    RefusalReason::Changed
                } else {
                    RefusalReason::Plain
                };
                (SwitchoverEnd::Refused(reason), cause.to_string())
            }
            StepDown::Unchanged(cause) => (SwitchoverEnd::Incomplete, cause.to_string()),
            StepDown::LeaderReconnected(cause) => {
                let reason = format!(
                    "the leadership did not move, but the leader may have lost its connection for a moment, and its jobs may have restarted: {cause}"
                );
                (SwitchoverEnd::Incomplete, reason)
            }
            StepDown::Unclear(reason) => (SwitchoverEnd::Incomplete, reason),
            StepDown::Done => (SwitchoverEnd::Done, String::new()),
        }
    }

    fn add(&mut self, at: i64, event: SwitchoverEvent, host: &mut Host<'_>) {
        let since_act = (at - self.acted_at.unwrap_or(at)).max(0);
        text::print_event(self.situation, since_act, &event, self.style, host);
        self.timeline.push((since_act, event));
    }

    /// Says that another JobManager leads than the one that the user or fctl has chosen.
    fn other_leader_text(&self) -> Option<String> {
        let (session, who) = self.progress.leader()?;
        let mut next_leaders = self.plan.moves.iter().filter_map(|m| m.to.as_ref());
        if next_leaders.any(|next| next.session == session) {
            return None;
        }
        if !self.plan.method.by_lease {
            let wanted = self.situation.args.candidate.as_ref()?;
            return Some(format!("{who} leads instead of {wanted}"));
        }

        let planned = self.plan.moves.first()?;
        let again = if planned.from.session == session {
            " again"
        } else {
            ""
        };
        let wanted = self.plan.successor(planned);
        Some(format!(
            "{who} leads{again}, because {wanted} did not take the lease in time"
        ))
    }

    fn finish(mut self, ended_ms: i64) -> SwitchoverResult {
        let leader = self.progress.leader().map(|(s, a)| (s, a.to_owned()));
        let mut missing = match &self.ended {
            Some((_, reason)) => vec![reason.clone()],
            None => self.progress.missing(),
        };

        missing.extend(self.other_leader_text());

        let ending = match &self.ended {
            Some((ending, _)) => *ending,
            None if missing.is_empty() => SwitchoverEnd::Done,
            None => SwitchoverEnd::Incomplete,
        };

        self.timeline.sort_by_key(|(at, _)| *at);
        let job = |job: &ExpectedJob| {
            let wanted = ExpectedJob {
                checkpoint: self.progress.expected(job),
                ..job.clone()
            };
            (wanted, self.progress.job(&job.id).cloned())
        };

        let all_seen = self.gone > 0 && self.seen == self.gone && self.plan.method.steps_down;
        let waited_ms = self.acted_at.map(|acted_ms| ended_ms - acted_ms);
        SwitchoverResult {
            ending,
            gave_up_ms: waited_ms.filter(|_| ending == SwitchoverEnd::Incomplete),
            missing,
            jobs: self.plan.jobs.iter().map(job).collect(),
            failed: self.progress.failed().cloned().collect(),
            overlap_ms: all_seen.then_some(0),
            leader,
            asked: !self.situation.args.no_rest,
            attempts: None,
            timeline: self.timeline,
        }
    }
}
