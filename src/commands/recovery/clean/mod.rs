//! `fctl recovery clean`: removes files of the HA storage that nothing needs any more.
//!
//! Not here: which files those are, which is in `plan/clean`.

mod apply;
mod kubernetes;
mod options;
mod outcome;
mod text;

use super::kubernetes::subject::MapSubject;
use super::{gather_both, plan_options};
use crate::advice::Advice;
use crate::cli::recovery::RecoveryClean;
use crate::cluster::namespaces::is_name_of;
use crate::commands::confirm::{confirm, exit_and_errors, preview};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::StorageReading;
use crate::commands::host::{Host, Outcome};
use crate::error::{Error, Exit};
use crate::io::Runtimes;
use crate::plan::clean::{self, CleanOptions};
use crate::plan::{Need, Plan};
use crate::report::{Format, Report, Section, Style};
use outcome::CleanOutcome;
use std::time::Duration;

/// A cluster whose pointers and files were both read.
struct TimedReading {
    recovery: StorageReading,
    /// When the reading ended, by the clock of this machine, in milliseconds since 1970.
    ended_ms: i64,
}

impl TimedReading {
    fn for_planner(&self) -> Option<clean::ClusterReading<'_>> {
        let reading = self.recovery.reading.as_ref()?;
        let store = self.recovery.store.as_ref()?;
        Some(clean::ClusterReading {
            live: &reading.live,
            cluster: &reading.cluster,
            check: &self.recovery.check,
            store,
            ended_ms: self.ended_ms,
        })
    }
}

pub(crate) fn run(
    args: &RecoveryClean,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let first = read_cluster(args, access, host)?;
    check_confirmed_id(args, &first.recovery)?;
    if let Some(subject) = MapSubject::find(&first.recovery) {
        return kubernetes::run(args, access, subject, style, host);
    }

    let checkpoint_dirs = options::checkpoint_dirs(&first.recovery);
    let foreign = options::foreign_files(access, &first.recovery)?;
    let options = options::clean_options(args, &first.recovery, &checkpoint_dirs, &foreign);
    let mut plan = plan_clean(&options, &first, None);

    let mut last = first;
    if let (Some(not_before_ms), None) = (second_reading_ms(&plan), &access.recording) {
        wait_until(not_before_ms, host)?;
        let second = read_cluster(args, access, host)?;
        plan = plan_clean(&options, &last, Some(&second));
        last = second;
    }
    let recovery = &last.recovery;

    if !args.apply || plan.actions.is_empty() {
        return report_plan(args, access, style, recovery, &plan);
    }

    if args.recovery.format == Format::Text {
        preview(text::sections(recovery, &plan), style, host);
    }
    if !args.yes
        && let Some(reading) = &recovery.reading
    {
        confirm(
            &text::question(recovery, &plan),
            &reading.context,
            style,
            host,
        )?;
    }

    let outcome = apply::apply(args, access, &options, recovery, &plan, host)?;
    report_outcome(args, style, recovery, &plan, outcome)
}

fn read_cluster(
    args: &RecoveryClean,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<TimedReading, Error> {
    Ok(TimedReading {
        recovery: gather_both(access, plan_options(&args.recovery), host)?,
        ended_ms: (host.now)(),
    })
}

/// Fails if `--confirm` names another cluster.
fn check_confirmed_id(args: &RecoveryClean, recovery: &StorageReading) -> Result<(), Error> {
    let (Some(typed), Some(reading)) = (args.confirm.as_deref(), &recovery.reading) else {
        return Ok(());
    };
    let place = &reading.live.place;
    if is_name_of(typed, place) {
        return Ok(());
    }
    let id = &place.cluster_id;
    Err(Error::usage(
        format!("--confirm {typed} does not match the cluster-id {id}"),
        "type the cluster-id of the cluster that you want to clean",
    ))
}

fn plan_clean(
    options: &CleanOptions<'_>,
    first: &TimedReading,
    second: Option<&TimedReading>,
) -> Plan {
    let second = second.and_then(TimedReading::for_planner);
    first
        .for_planner()
        .map_or_else(Plan::default, |first| clean::plan(options, first, second))
}

/// The earliest time for the second reading, if the plan needs one.
fn second_reading_ms(plan: &Plan) -> Option<i64> {
    plan.needs.iter().find_map(|need| match need {
        Need::SecondReading { not_before_ms } => Some(*not_before_ms),
        Need::ClusterId { .. } => None,
    })
}

/// Waits until a time of this machine's clock, but at most a minute.
fn wait_until(time_ms: i64, host: &mut Host<'_>) -> Result<(), Error> {
    let left_ms = time_ms.saturating_sub((host.now)()).clamp(0, 60_000);
    let line = format!(
        "reading again in {} s: only what is unreferenced in both readings can be removed\n",
        (left_ms + 999) / 1000
    );
    let _ = host.stderr.write_all(line.as_bytes());

    let pause = Duration::from_millis(u64::try_from(left_ms).unwrap_or(0) + 50);
    Runtimes::new()?.pause(pause);
    Ok(())
}

/// Reports a plan that is not carried out.
fn report_plan(
    args: &RecoveryClean,
    access: &ClusterAccess,
    style: Style,
    recovery: &StorageReading,
    plan: &Plan,
) -> Result<Outcome, Error> {
    let report = Report {
        command: "recovery clean",
        data: text::data(plan, None),
        sections: text::sections(recovery, plan),
        summary: text::summary(access, plan).to_owned(),
        next: text::apply_advice(args, access, plan),
        skipped: recovery.skipped.clone(),
        ..Report::default()
    };

    let exit = plan_exit(plan, args.apply);
    Outcome::from_report(&report, args.recovery.format, style, exit, Vec::new())
}

fn plan_exit(plan: &Plan, apply: bool) -> Exit {
    let is_clean = plan.actions.is_empty() && plan.needs.is_empty();
    if plan.is_refused {
        Exit::Refused
    } else if is_clean && (!apply || plan.refused.is_empty()) {
        Exit::Good
    } else if apply {
        Exit::Refused
    } else {
        Exit::Findings
    }
}

/// Reports what was done. The plan is not repeated: it was shown above the question.
fn report_outcome(
    args: &RecoveryClean,
    style: Style,
    recovery: &StorageReading,
    plan: &Plan,
    outcome: CleanOutcome,
) -> Result<Outcome, Error> {
    let report = Report {
        command: "recovery clean",
        data: text::data(plan, Some(&outcome)),
        sections: vec![Section::of_lines(text::outcome_lines(
            recovery, plan, &outcome,
        ))],
        skipped: recovery.skipped.clone(),
        ..Report::default()
    };

    let help = Advice::run("to see what is left", "fctl recovery clean");
    let (exit, errors) = exit_and_errors(outcome.done, &outcome.failed, outcome.unrecorded, help);
    Outcome::from_report(&report, args.recovery.format, style, exit, errors)
}
