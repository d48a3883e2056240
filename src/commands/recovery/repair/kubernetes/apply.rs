//! Shows the plan of a repair on Kubernetes, carries it out, and undoes it.

use super::plan::KubernetesRepair;
use super::text;
use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::commands::confirm::{confirm, exit_and_errors, preview};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::StorageReading;
use crate::commands::host::{Host, Outcome};
use crate::commands::recovery::kubernetes::backup::MapBackup;
use crate::commands::recovery::kubernetes::change::{Change, ChangeOutcome, default_backup_path};
use crate::commands::recovery::kubernetes::stopped;
use crate::commands::recovery::kubernetes::subject::MapSubject;
use crate::commands::recovery::repair::results::ResultFiles;
use crate::commands::recovery::repair::undo::{check_trusted, missing_files};
use crate::commands::recovery::repair::{check_forced_id, text as common};
use crate::commands::recovery::{gather_both, plan_options};
use crate::commands::restart;
use crate::error::{Error, Exit};
use crate::io::Runtimes;
use crate::plan::config_maps::edit::{MapChange, MapEdit, plan_undo};
use crate::plan::history::HistoryEvent;
use crate::plan::repair::RepairPlan;
use crate::report::{Format, Report, Section, Style};
use crate::words::{counted, quoted};
use serde_json::json;
use std::rc::Rc;
use std::time::Instant;

pub(crate) fn run(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    subject: MapSubject<'_>,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let read_at = Instant::now();
    let mut plan = KubernetesRepair::new(args, subject)?;
    restart::add_to_repair(access, subject.recovery, &mut plan.common.jobs, host);
    let mut report = Report {
        command: "recovery repair",
        data: text::data(args, subject, &plan),
        sections: text::sections(args, subject, &plan),
        skipped: subject.recovery.skipped.clone(),
        ..Report::default()
    };

    let is_empty = plan.step_count() == 0;
    if !args.apply || is_empty {
        text::summary(subject, &plan).clone_into(&mut report.summary);
        report.next = text::apply_advice(args, access).filter(|_| !is_empty);
        let exit = if is_empty && plan.common.refused.is_empty() {
            Exit::Good
        } else if args.apply {
            Exit::Refused
        } else {
            Exit::Findings
        };
        return Outcome::from_report(&report, args.recovery.format, style, exit, Vec::new());
    }

    if !plan.has_only_leases() {
        check_stopped(args, access, subject, host)?;
    }
    if args.recovery.format == Format::Text {
        preview(std::mem::take(&mut report.sections), style, host);
    }
    if !args.yes {
        let question = text::question(subject, &plan);
        confirm(&question, &subject.reading.context, style, host)?;
    }

    stopped::wait_one_lease(subject, read_at, host)?;
    let outcome = apply(args, access, subject, &plan, host)?;
    report.sections = text::outcome_sections(args, subject, &plan, &outcome);
    let undo = format!("fctl recovery repair --undo {}", quoted(&outcome.backup));
    report.next = Some(Advice::run("to undo this", access.arguments.command(&undo)));
    report_outcome(args, report, outcome, style)
}

/// Fails if a JobManager holds a lease, or has a pod. `--force` ignores only the pods.
fn check_stopped(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    subject: MapSubject<'_>,
    host: &mut Host<'_>,
) -> Result<(), Error> {
    if let Some(force) = &args.force {
        check_forced_id(force, &subject.reading.live.place)?;
    }
    stopped::check_no_leader(subject)?;
    if args.force.is_none() {
        stopped::check_no_pod(access, subject, host)?;
    }
    Ok(())
}

/// Reads the cluster again, and carries out the plan if it is still the same.
fn apply(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    first: MapSubject<'_>,
    shown: &KubernetesRepair,
    host: &mut Host<'_>,
) -> Result<ChangeOutcome, Error> {
    let recovery = gather_both(access, plan_options(&args.recovery), host)?;
    let subject = MapSubject::of(&recovery)?;
    if !shown.has_only_leases() {
        stopped::check_same_leases(first, subject)?;
        check_stopped(args, access, subject, host)?;
    }
    let plan = KubernetesRepair::new(args, subject)?;
    if !plan.has_same_steps(shown) {
        return Err(Error::refused(
            format!("{} has changed since the plan was made", recovery.name()),
            Advice::run("to see the current plan", "fctl recovery repair"),
        ));
    }

    let fixes: Vec<_> = plan.common.results.iter().collect();
    let store = recovery.store.as_ref().filter(|_| !fixes.is_empty());
    let (context, runtimes) = (&subject.reading.context, Rc::new(Runtimes::new()?));
    let files =
        store.map(|store| ResultFiles::open(access, context, &store.place, &runtimes, host));
    let files = files.transpose()?;
    let copies = files.as_ref().map(|files| files.back_up(&fixes));
    let backup = MapBackup {
        edits: plan.edits.clone(),
        files: copies.transpose()?.unwrap_or_default(),
    };

    let audit_log = args.audit_log.as_deref();
    let change = Change {
        access,
        subject,
        edits: &plan.edits,
        watches_leases: !plan.has_only_leases(),
        events: [HistoryEvent::RepairBegun, HistoryEvent::RepairEnded],
        audit_log,
        backup_path: match &args.backup {
            Some(given) => given.into(),
            None => default_backup_path("repair", audit_log, host)?,
        },
    };
    let fix_files = || match &files {
        Some(files) => fixes.iter().map(|fix| files.fix(fix)).collect(),
        None => Vec::new(),
    };
    change.carry_out(Some(backup), fix_files, host)
}

/// Puts back the exact values that a repair or a clean-up has changed.
pub(crate) fn undo(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    file: &str,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    check_trusted(file)?;
    let mut recovery = gather_both(access, plan_options(&args.recovery), host)?;
    let read_at = Instant::now();
    let first = MapSubject::of(&recovery)?;
    let backup = MapBackup::read(first, file)?;
    let edits = undo_edits(first, &backup, file)?;
    let runtimes = Rc::new(Runtimes::new()?);
    let files = missing_files(access, &backup.files, &recovery, &runtimes, host)?;

    let paths = files.iter().flat_map(|(_, files)| files);
    let paths: Vec<&str> = paths.map(|(path, _)| path.as_str()).collect();
    let mut report = undo_report(first, &edits, &paths, file);
    if edits.is_empty() && paths.is_empty() {
        return Outcome::from_report(&report, args.recovery.format, style, Exit::Good, Vec::new());
    }

    // A leader does not use a ConfigMap that a clean-up has removed while it was leading.
    let is_creation = |edit: &MapEdit| matches!(edit.change, MapChange::Create(_));
    let needs_stop = !paths.is_empty() || !edits.iter().all(is_creation);
    let steps = counted(edits.len() + paths.len(), "step");
    if needs_stop {
        check_stopped(args, access, first, host)?;
    }
    if args.recovery.format == Format::Text {
        preview(text::undo_sections(&edits, &paths), style, host);
    }
    if !args.yes {
        let question = format!("Undo {steps} in {}?", recovery.name());
        confirm(&question, &first.reading.context, style, host)?;
    }
    if needs_stop {
        stopped::wait_one_lease(first, read_at, host)?;
        recovery = read_still_stopped(args, access, first, host)?;
    }

    let change = Change {
        access,
        subject: MapSubject::of(&recovery)?,
        edits: &edits,
        watches_leases: needs_stop,
        events: [HistoryEvent::UndoBegun, HistoryEvent::UndoEnded],
        audit_log: args.audit_log.as_deref(),
        backup_path: file.into(),
    };
    let write_files = || match files {
        Some((storage, files)) => {
            let write = |(path, content): (String, Vec<u8>)| storage.write(&path, content);
            files.into_iter().map(write).collect()
        }
        None => Vec::new(),
    };
    let outcome = change.carry_out(None, write_files, host)?;

    let line = format!("DONE: undid {steps} in {}", recovery.name());
    report.sections = Vec::from_iter(outcome.failed.is_empty().then(|| Section::of_lines([line])));
    report_outcome(args, report, outcome, style)
}

fn read_still_stopped(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    first: MapSubject<'_>,
    host: &mut Host<'_>,
) -> Result<StorageReading, Error> {
    let recovery = gather_both(access, plan_options(&args.recovery), host)?;
    let second = MapSubject::of(&recovery)?;
    stopped::check_same_leases(first, second)?;
    check_stopped(args, access, second, host)?;
    Ok(recovery)
}

/// Fails if a value is neither the one before the change nor the one after it.
fn undo_edits(
    subject: MapSubject<'_>,
    backup: &MapBackup,
    file: &str,
) -> Result<Vec<MapEdit>, Error> {
    plan_undo(&backup.edits, &subject.maps.reading.config_maps).map_err(|edit| {
        Error::refused(
            format!("{} has changed since the backup {file} was written", edit.target_text()),
            Advice::run(
                "a JobManager has probably run since, so the old values would not fit; to find the latest checkpoint of each job",
                "fctl recovery latest",
            ),
        )
    })
}

/// The report before anything is put back. Its data has the same fields as that of a repair.
fn undo_report(subject: MapSubject<'_>, edits: &[MapEdit], paths: &[&str], file: &str) -> Report {
    let file_steps = paths.iter().map(|path| {
        let reason = "the repair has removed it";
        json!({"action": "restore-result", "target": path, "version": null, "why": reason, "bytes": 0})
    });
    let mut data = common::data(subject.recovery, &RepairPlan::default(), None);
    data["plan"] = subject
        .edits_data(edits)
        .into_iter()
        .chain(file_steps)
        .collect();
    data["backup"] = json!(file);

    let line = format!("NOTHING TO PUT BACK: everything is as in the backup {file}");
    Report {
        command: "recovery repair",
        data,
        sections: vec![Section::of_lines([line])],
        ..Report::default()
    }
}

fn report_outcome(
    args: &RecoveryRepair,
    mut report: Report,
    outcome: ChangeOutcome,
    style: Style,
) -> Result<Outcome, Error> {
    report.data["applied"] = json!(outcome.done);
    report.data["failed"] = outcome.failed.iter().map(ToString::to_string).collect();
    report.data["backup"] = json!(outcome.backup);

    let help = Advice::run("to see what is left", "fctl recovery repair");
    let (exit, errors) = exit_and_errors(outcome.done, &outcome.failed, outcome.unrecorded, help);
    Outcome::from_report(&report, args.recovery.format, style, exit, errors)
}
