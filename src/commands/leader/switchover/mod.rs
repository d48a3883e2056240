//! `fctl leader switchover`: checks, shows the plan, asks, moves the leadership, and follows what happens.
//!
//! Not here: the checks, which are in `plan/switchover`; the change itself, which is in `io/apply`.

mod after_act;
mod data;
mod ending;
mod follow;
mod hook;
mod kubernetes;
mod orders;
mod situation;
mod standby_check;
mod text;
mod wait_until;

use crate::advice::Advice;
use crate::cli::switchover::Switchover;
use crate::commands::audit::Audit;
use crate::commands::confirm::{confirm, preview};
use crate::commands::gather::ClusterAccess;
use crate::commands::host::{Host, Outcome};
use crate::commands::typed::TypedCommand;
use crate::error::{Error, Exit};
use crate::io::apply::session::news::Cause;
use crate::plan::history::HistoryEvent;
use crate::plan::switchover::outcome::{RefusalReason, SwitchoverEnd, SwitchoverResult};
use crate::plan::switchover::{CheckStatus, Move, Plan, Weight};
use crate::report::{Format, Report, Style};
use serde_json::Value;
use situation::Situation;
use std::time::Duration;

/// An older plan is refreshed before it is carried out, in milliseconds.
const FRESH_MS: i64 = 10_000;

pub(crate) fn run(
    args: &Switchover,
    typed: TypedCommand<'_>,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    check_arguments(args, access)?;
    if let Some(at) = args.at {
        wait_until::agree(at, (host.now)())?;
    }

    let run = SwitchoverRun {
        args,
        typed,
        access,
        style,
    };

    let mut situation = Situation::gather(args, access, host)?;
    let mut plan = situation.plan();

    // A check that fails now may pass at the time that was agreed on.
    let refusal = refusal(&plan, args.force || args.at.is_some());
    // On a terminal, a refusal names the failed checks itself.
    let has_plan = refusal.is_none() || !style.is_terminal || args.verbose;
    if args.format == Format::Text && has_plan {
        preview(text::sections(&situation, &plan), style, host);
    }

    if let Some(error) = refusal {
        return run.refused(&plan, error);
    }
    if args.dry_run {
        let ran = SwitchoverResult::not_carried_out(SwitchoverEnd::DryRun, &plan, Vec::new());
        return run.finish(&plan, &ran, Vec::new());
    }

    if !args.yes
        && let Err(error) = confirm(
            &text::question(&plan, situation.reading.version),
            &situation.reading.context,
            style,
            host,
        )
    {
        return run.refused(&plan, error);
    }

    if let Some(at) = args.at {
        wait_until::keep(at, host)?;
    }
    let is_old = (host.now)() - situation.gathered_ms > FRESH_MS;
    if (is_old || args.at.is_some())
        && let Err((_, error)) = refresh_plan(&mut situation, &mut plan, host)
    {
        return run.refused(&plan, error);
    }

    run.carry_out(&mut situation, &mut plan, host)
}

fn check_arguments(args: &Switchover, access: &ClusterAccess) -> Result<(), Error> {
    if access.recording.is_some() && !args.dry_run {
        return Err(Error::usage(
            "--from reads a recorded cluster, whose leader cannot be moved",
            "add --dry-run to see the checks that need no live cluster",
        ));
    }

    if args.exec.is_some() && !args.method.is_some_and(|way| way.method.takes_command) {
        return Err(Error::usage(
            "--exec needs --method exec",
            "add --method exec",
        ));
    }

    if access.kubernetes.is_some() && !args.component.is_empty() {
        return Err(Error::usage(
            "on Kubernetes, fctl moves everything that the leader of the dispatcher leads",
            "leave out --component",
        ));
    }
    let is_in_zookeeper = access.kubernetes.is_none() && access.recording.is_none();
    if args.candidate_identity.is_some() && is_in_zookeeper {
        return Err(Error::usage(
            "--candidate-identity is for a cluster whose leader Kubernetes elects",
            "name the next leader with --candidate",
        ));
    }
    Ok(())
}

/// Reads the cluster once more and replaces the plan.
///
/// # Errors
/// If another JobManager leads or is next than in the plan, or if a check fails now.
fn refresh_plan(
    situation: &mut Situation<'_>,
    plan: &mut Plan,
    host: &mut Host<'_>,
) -> Result<(), (RefusalReason, Error)> {
    let plain = |error| (RefusalReason::Plain, error);
    let now = Situation::gather(situation.args, situation.access, host).map_err(plain)?;
    let newer = now.plan();

    let attempt = |of: &Situation<'_>| of.master.as_ref().map(|m| m.attempt.id.clone());
    let is_other_attempt = plan.method.by_yarn && attempt(situation) != attempt(&now);
    if is_other_attempt || leaders(plan) != leaders(&newer) {
        let subject = if plan.method.by_lease {
            "the leader or the standby"
        } else {
            "the queue"
        };
        let error = Error::refused(
            Cause::Changed(subject.to_owned(), None).to_string(),
            Advice::run(
                "to try again",
                format!("fctl leader switchover{}", situation.args.components()),
            ),
        );
        return Err((RefusalReason::Changed, error));
    }

    (*situation, *plan) = (now, newer);
    refusal(plan, situation.args.force).map_or(Ok(()), |error| Err(plain(error)))
}

/// The ZooKeeper sessions of each leader that goes, and of the one that is next.
fn leaders(plan: &Plan) -> Vec<(i64, Option<i64>)> {
    // On YARN the next ApplicationMaster may have begun to wait. That does not change the plan.
    let next = |m: &Move| {
        let next = m.to.as_ref().filter(|_| !plan.method.by_yarn);
        next.map(|party| party.session)
    };
    let moves = plan.moves.iter();
    moves.map(|m| (m.from.session, next(m))).collect()
}

/// All checks that refuse the switchover, as one error.
fn refusal(plan: &Plan, force: bool) -> Option<Error> {
    let first = plan.refusals(force).next()?;
    let name = first.check.name;
    let explain = format!("fctl explain {name}");

    let help = match (name, first.check.weight) {
        // A repair only removes pointers. Here, there is none.
        ("takeover-forecast", _) if plan.loses_state && !plan.next_leader_crashes => Advice::run(
            "take a savepoint first; to see from which checkpoint each job can be started",
            "fctl recovery latest",
        ),
        ("takeover-forecast", _) => Advice::run(
            "repair the HA data first; to see the plan",
            "fctl recovery repair",
        ),
        (_, Weight::Force) => Advice::run(
            "--force overrides this check; to see what it checks",
            explain,
        ),
        _ => Advice::run("to see what this check is about", explain),
    };

    let is_first_failure = plan.refusals(false).next() == Some(first);
    let help = plan
        .advice
        .clone()
        .filter(|_| is_first_failure)
        .unwrap_or(help);

    let all: Vec<String> = plan
        .refusals(force)
        .map(|f| format!("{}: {}", f.check.title, f.detail))
        .collect();
    Some(Error::refused(all.join("; "), help))
}

/// One run of the command, from the plan to the result.
struct SwitchoverRun<'a> {
    args: &'a Switchover,
    typed: TypedCommand<'a>,
    access: &'a ClusterAccess,
    style: Style,
}

impl SwitchoverRun<'_> {
    /// Writes the first line of the history, runs the hooks around the change, and writes the last line.
    fn carry_out(
        &self,
        situation: &mut Situation<'_>,
        plan: &mut Plan,
        host: &mut Host<'_>,
    ) -> Result<Outcome, Error> {
        let mut begun = data::object(
            plan,
            &SwitchoverResult::not_carried_out(SwitchoverEnd::DryRun, plan, Vec::new()),
        );
        begun["outcome"] = Value::Null;

        let live = &situation.reading.live;
        let audit = match Audit::begin(
            self.args.audit_log.as_deref(),
            [HistoryEvent::SwitchoverBegun, HistoryEvent::SwitchoverEnded],
            &live.place,
            Some(&live.tree),
            begun,
            host,
        ) {
            Ok(audit) => audit,
            Err(error) => return self.refused(plan, error),
        };

        let mut ran = self.act(situation, plan, host);
        if let Some(at) = ran.entangled_ms() {
            let passed = Duration::from_millis((ran.total_ms() - at).max(0).unsigned_abs());
            after_act::check_late_pointer(situation, passed, &mut ran, host);
        }

        let has_acted = matches!(ran.ending, SwitchoverEnd::Done | SwitchoverEnd::Incomplete);
        if plan.method.by_yarn && has_acted {
            after_act::check_attempt(situation, &mut ran, host);
        }

        after_act::check_old_leaders(situation, plan, &mut ran, self.style, host);

        complete_last_check(plan, &ran);
        let mut errors = errors(plan, &ran);
        let unrecorded = audit.end(data::object(plan, &ran), host);
        let exit = unrecorded.as_ref().map_or(Exit::Good, |_| Exit::Incomplete);
        errors.extend(unrecorded);
        errors.extend(hook::run_after(situation, plan, &ran));
        let outcome = self.finish(plan, &ran, errors)?;
        Ok(Outcome {
            exit: outcome.exit.worse(exit),
            ..outcome
        })
    }

    /// Runs the first hook and moves the leadership.
    fn act(
        &self,
        situation: &mut Situation<'_>,
        plan: &mut Plan,
        host: &mut Host<'_>,
    ) -> SwitchoverResult {
        if let Err(reason) = hook::run_before(situation, plan) {
            let reason = format!("the hook failed before the switchover: {reason}");
            let ending = SwitchoverEnd::Refused(RefusalReason::Hook);
            return SwitchoverResult::not_carried_out(ending, plan, vec![reason]);
        }

        // The cluster may have changed while the hook ran. A command of the user acts on the JobManager
        // that leads now, so the plan must be up to date for it, too.
        if (self.args.hook.is_some() || plan.method.takes_command)
            && let Err((reason, error)) = refresh_plan(situation, plan, host)
        {
            let ending = SwitchoverEnd::Refused(reason);
            return SwitchoverResult::not_carried_out(ending, plan, vec![error.to_string()]);
        }

        follow::run(situation, plan, self.style, host).unwrap_or_else(|error| {
            SwitchoverResult::not_carried_out(
                SwitchoverEnd::Incomplete,
                plan,
                vec![error.to_string()],
            )
        })
    }

    fn refused(&self, plan: &Plan, error: Error) -> Result<Outcome, Error> {
        let ending = SwitchoverEnd::Refused(RefusalReason::Plain);
        let ran = SwitchoverResult::not_carried_out(ending, plan, vec![error.to_string()]);
        self.finish(plan, &ran, vec![error])
    }

    fn finish(
        &self,
        plan: &Plan,
        ran: &SwitchoverResult,
        mut errors: Vec<Error>,
    ) -> Result<Outcome, Error> {
        let mut report = Report {
            command: "leader switchover",
            data: data::object(plan, ran),
            ..Report::default()
        };

        if self.args.format == Format::Text {
            self.describe_end(plan, ran, &mut errors, &mut report);
        }

        let exit = match ran.ending {
            SwitchoverEnd::Done | SwitchoverEnd::DryRun => Exit::Good,
            SwitchoverEnd::Refused(_) => Exit::Refused,
            SwitchoverEnd::Incomplete => Exit::Incomplete,
        };
        Outcome::from_report(&report, self.args.format, self.style, exit, errors)
    }
}

/// Completes the check `leader-unchanged`, whose result is known only after the change.
fn complete_last_check(plan: &mut Plan, ran: &SwitchoverResult) {
    let mut checks = plan.checks.iter_mut();
    let Some(last) = checks.find(|f| f.check.name == "leader-unchanged") else {
        return;
    };

    match ran.ending {
        SwitchoverEnd::Done | SwitchoverEnd::Incomplete => {
            last.status = CheckStatus::Pass;
            last.detail = "the same one led right before".to_owned();
        }
        SwitchoverEnd::Refused(RefusalReason::Hook) | SwitchoverEnd::DryRun => {}
        SwitchoverEnd::Refused(reason) => {
            if reason == RefusalReason::Changed {
                last.status = CheckStatus::Fail;
            }
            last.detail = ran.missing.join("; ");
        }
    }
}

fn errors(plan: &Plan, ran: &SwitchoverResult) -> Vec<Error> {
    // After a change of the lease, the old leader may lead again.
    let change = if plan.method.by_lease {
        "the lease was changed"
    } else {
        "the leader has changed"
    };
    match ran.ending {
        SwitchoverEnd::Done | SwitchoverEnd::DryRun => Vec::new(),
        SwitchoverEnd::Refused(_) => vec![Error::refused(
            ran.missing.join("; "),
            Advice::run("to see who leads now", "fctl leader status"),
        )],
        SwitchoverEnd::Incomplete => vec![Error::Unreachable {
            message: format!("{change}, but not everything runs as it should"),
            details: ran.missing.clone(),
            help: Advice::run(
                "to see who leads, which jobs run, and what the next failover would do",
                "fctl status",
            ),
        }],
    }
}
