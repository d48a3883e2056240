//! `fctl recovery repair`: removes broken pointers and broken job results that the next leader
//! would fail on.
//!
//! Not here: which pointers those are, which is in `plan/repair.rs`.

pub(crate) mod apply;
mod kubernetes;
mod results;
mod text;
mod undo;

use super::kubernetes::subject::MapSubject;
use super::{gather_both, plan_options};
use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::cluster::namespaces::is_name_of;
use crate::cluster::place::ClusterLocation;
use crate::commands::confirm::{confirm, exit_and_errors, preview};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::{PlannedUpgrade, StorageReading};
use crate::commands::host::{Host, Outcome};
use crate::commands::restart;
use crate::error::{Error, Exit};
use crate::flink::stored_jobs::Fate;
use crate::io::apply::Undone;
use crate::plan::repair::{self, RepairInput, RepairPlan};
use crate::plan::results::AfterRepair;
use crate::report::{Format, Report, Section, Style};
use crate::words::{counted, quoted};
use std::collections::BTreeMap;

/// What became of a plan.
#[derive(Debug, Default)]
pub(crate) struct RepairOutcome {
    /// Pointers and result files that were removed, and result files that were replaced.
    pub(crate) removed: usize,
    /// Why the other steps were not done.
    pub(crate) failed: Vec<Undone>,
    /// Why the last line is missing in the history.
    pub(crate) unrecorded: Option<Error>,
    /// The file with the namespace as it was before the repair.
    pub(crate) backup: Option<String>,
}

pub(crate) fn run(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    if let Some(file) = &args.undo {
        return match access.kubernetes {
            Some(_) => kubernetes::undo(args, access, file, style, host),
            None => undo::undo(args, access, file, style, host),
        };
    }

    let recovery = gather_both(access, plan_options(&args.recovery), host)?;
    if args.keep_finished && !can_keep_finished(&recovery) {
        return Err(Error::refused(
            "in Flink 2.3, a job stays finished only if its application has a result file, too, and fctl cannot write that file",
            "leave out --keep-finished; the job then starts again, and you can cancel it",
        ));
    }
    if let Some(subject) = MapSubject::find(&recovery) {
        return kubernetes::run(args, access, subject, style, host);
    }
    if args.restore.is_some() {
        return Err(Error::usage(
            "--restore puts back ConfigMaps, but this cluster uses ZooKeeper",
            "leave out --restore",
        ));
    }

    let mut plan = plan_repair(args, &recovery);
    restart::add_to_repair(access, &recovery, &mut plan.jobs, host);
    if !args.apply || plan.is_empty() {
        return report_plan(args, access, style, &recovery, &plan);
    }

    check_allowed(args, &recovery)?;
    if args.recovery.format == Format::Text {
        preview(text::sections(&recovery, &plan), style, host);
    }
    if !args.yes
        && let Some(reading) = &recovery.reading
    {
        confirm(
            &text::question(&recovery, &plan),
            &reading.context,
            style,
            host,
        )?;
    }

    let outcome = apply::apply(args, access, &recovery, &plan, host)?;
    report_outcome(args, access, style, &recovery, &plan, outcome)
}

/// False for Flink 2.3: there a JobManager crashes if it finds the result of a job without that of
/// its application.
pub(crate) fn can_keep_finished(recovery: &StorageReading) -> bool {
    !recovery
        .reading
        .iter()
        .flat_map(|reading| &reading.cluster.detected.candidates)
        .any(|layout| layout.applications)
}

/// The jobs that the version of `--to` cannot start, by id, each with the reason.
fn incompatible_jobs(args: &RecoveryRepair, recovery: &StorageReading) -> BTreeMap<String, String> {
    let Some(to) = args.to else {
        return BTreeMap::new();
    };
    let upgrade = recovery.upgrade_to(PlannedUpgrade {
        from: None,
        to,
        has_begun: false,
    });

    let mut reasons = BTreeMap::new();
    for job in upgrade.iter().flat_map(|upgrade| &upgrade.jobs) {
        let effect = match job.fate(to) {
            Some(Fate::Crash) => "crashes when it starts this job",
            Some(Fate::Fails) => "fails to start this job",
            Some(Fate::LosesState) => "starts this job without its state",
            Some(Fate::Restored | Fate::Forgotten) | None => continue,
        };
        let reason = format!(
            "Flink {to} {effect}, which was stored by {}",
            job.stored_by_text()
        );
        reasons.insert(job.id.clone(), reason);
    }
    reasons
}

/// The plan; an empty one unless both pointers and files were read.
pub(crate) fn plan_repair(args: &RecoveryRepair, recovery: &StorageReading) -> RepairPlan {
    let (Some(reading), Some(store)) = (&recovery.reading, &recovery.store) else {
        return RepairPlan::default();
    };
    let after = if args.keep_finished {
        AfterRepair::StayFinished(reading.live.rest.as_ref())
    } else {
        AfterRepair::StartAgain
    };

    repair::plan(RepairInput {
        check: &recovery.check,
        store: Some(store),
        tree: &reading.live.tree,
        previous_check: recovery.before.as_ref(),
        after,
        incompatible: &incompatible_jobs(args, recovery),
        kubernetes: None,
    })
}

/// Fails while a JobManager has a ZooKeeper session, unless the leaders crash in a loop or
/// `--force` names the cluster.
pub(crate) fn check_allowed(args: &RecoveryRepair, recovery: &StorageReading) -> Result<(), Error> {
    let Some(reading) = &recovery.reading else {
        return Ok(());
    };
    let id = &reading.live.place.cluster_id;

    if let Some(force) = args.force.as_deref() {
        return check_forced_id(force, &reading.live.place);
    }

    if recovery.is_looping() || !recovery.has_live_session() {
        return Ok(());
    }
    Err(Error::refused(
        format!(
            "a JobManager of {} has a ZooKeeper session",
            recovery.name()
        ),
        format!(
            "stop the JobManagers and wait until their ZooKeeper sessions have expired; if they crash one after the other, add --force {}",
            quoted(id)
        ),
    ))
}

/// Fails if `--force` names another cluster.
fn check_forced_id(force: &str, place: &ClusterLocation) -> Result<(), Error> {
    if is_name_of(force, place) {
        return Ok(());
    }
    Err(Error::usage(
        format!(
            "--force {force} does not match the cluster-id {}",
            place.cluster_id
        ),
        "type the cluster-id of the cluster that you want to repair",
    ))
}

/// Reports a plan that is not carried out.
fn report_plan(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    style: Style,
    recovery: &StorageReading,
    plan: &RepairPlan,
) -> Result<Outcome, Error> {
    let mut sections = text::sections(recovery, plan);
    sections.extend(text::wait_section(recovery, plan));
    let report = Report {
        command: "recovery repair",
        data: text::data(recovery, plan, None),
        sections,
        summary: text::summary(access, recovery, plan).to_owned(),
        next: text::apply_advice(args, access, recovery, plan),
        skipped: recovery.skipped.clone(),
        ..Report::default()
    };

    let exit = if plan.is_empty() && plan.refused.is_empty() {
        Exit::Good
    } else if args.apply {
        Exit::Refused
    } else {
        Exit::Findings
    };
    Outcome::from_report(&report, args.recovery.format, style, exit, Vec::new())
}

/// Reports what was done. The plan is not repeated: it was shown above the question.
fn report_outcome(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    style: Style,
    recovery: &StorageReading,
    plan: &RepairPlan,
    outcome: RepairOutcome,
) -> Result<Outcome, Error> {
    let lines = text::outcome_lines(recovery, plan, &outcome);
    let report = Report {
        command: "recovery repair",
        data: text::data(recovery, plan, Some(&outcome)),
        sections: vec![Section::of_lines(lines)],
        next: text::undo_advice(&access.arguments, &outcome),
        skipped: recovery.skipped.clone(),
        ..Report::default()
    };

    let help = Advice::run("to see what is left", "fctl recovery repair");
    let (exit, errors) =
        exit_and_errors(outcome.removed, &outcome.failed, outcome.unrecorded, help);
    Outcome::from_report(&report, args.recovery.format, style, exit, errors)
}

impl StorageReading {
    /// True if a JobManager has a ZooKeeper session in the election: the leader, or a standby.
    pub(crate) fn has_live_session(&self) -> bool {
        self.has_leader()
            || self
                .reading
                .as_ref()
                .is_some_and(|reading| !reading.cluster.queue.is_empty())
    }

    /// True if the leaders crash one after the other: another session led in the reading before.
    pub(crate) fn is_looping(&self) -> bool {
        has_changed_leader(&self.leaders)
    }
}

/// True if two readings saw different leaders. A leader that follows a reading without one does not
/// count: it has just begun to lead, and none has crashed.
fn has_changed_leader(leaders: &[Option<i64>]) -> bool {
    let sessions: Vec<i64> = leaders.iter().copied().flatten().collect();
    sessions.windows(2).any(|pair| pair[0] != pair[1])
}

/// `2 pointers`, `1 job result file`, or both.
pub(crate) fn steps_text(plan: &RepairPlan) -> String {
    let pointers = counted(plan.removals.len(), "pointer");
    let results = counted(plan.results.len(), "job result file");
    match (plan.removals.is_empty(), plan.results.is_empty()) {
        (_, true) => pointers,
        (true, false) => results,
        (false, false) => format!("{pointers} and {results}"),
    }
}

#[cfg(test)]
mod tests {
    use super::has_changed_leader;

    #[test]
    fn only_another_leader_is_a_sign_of_a_crash() {
        for (leaders, expected) in [
            (&[Some(1), Some(2)][..], true),
            (&[Some(1), None, Some(2)], true),
            (&[Some(1), Some(1)], false),
            // One that has just begun to lead must not lose its pointers.
            (&[None, Some(1)], false),
            (&[Some(1), None], false),
            (&[], false),
        ] {
            assert_eq!(has_changed_leader(leaders), expected, "{leaders:?}");
        }
    }
}
