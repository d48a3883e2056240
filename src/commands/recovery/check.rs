//! `fctl recovery check`: whether every pointer has its file and every file its pointer, and what
//! the next leader will do.

use super::data::CheckData;
use super::upgrade;
use crate::cli::recovery::RecoveryCheck;
use crate::cluster::storage::forecast::{Forecast, TakeoverOutcome};
use crate::cluster::storage::{CheckedPointer, FileState, PointerState};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::{self, PlannedUpgrade, StorageReading};
use crate::commands::host::{Host, Outcome};
use crate::commands::restart::running_version;
use crate::commands::verdict;
use crate::error::{Error, Exit};
use crate::report::{Report, Section, Style};
use crate::words::{counted, size, span};

pub(crate) fn run(
    args: &RecoveryCheck,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let mut recovery = storage::gather(access, super::storage_options(&args.recovery), host)?;
    if let Some(to) = args.to {
        recovery.upgrade = Some(PlannedUpgrade {
            from: access.flink_version,
            to,
            has_begun: false,
        });
    }

    let mut findings = recovery.findings(host);
    verdict::complete_commands(&mut findings, &access.arguments);

    let steps = args
        .to
        .map_or_else(Vec::new, |to| upgrade::steps(access, &recovery, to));
    let report = Report {
        command: "recovery check",
        screen: Some(verdict::screen(
            &findings,
            &well_text(&recovery),
            recovery.reading.as_ref(),
        )),
        sections: vec![jobs_section(&recovery)],
        summary: summary(&recovery),
        commands: steps.clone(),
        skipped: recovery.skipped.clone(),
        hides_findings: !args.judged.verbose,
        diagnostics: findings,
        ..Report::default()
    };

    let exit = if recovery.errors.is_empty() {
        verdict::exit(&report.diagnostics, args.judged)
    } else {
        Exit::Unanswered
    };
    let errors = std::mem::take(&mut recovery.errors);
    let data = CheckData {
        recovery: &recovery,
        steps: &steps,
    };
    Outcome::streamed(
        &report,
        &data,
        args.recovery.format,
        style,
        exit,
        errors,
        host,
    )
}

/// The first line of the report if there are no findings.
fn well_text(recovery: &StorageReading) -> String {
    let name = recovery.name();
    if recovery.reading.is_none() {
        return format!("the files of {name}; a failover was not checked");
    }
    if recovery.store.is_none() {
        return format!("the pointers of {name}; a failover was not checked");
    }

    let jobs = match recovery.check.takeover.len() {
        0 => format!("{name} has no job that the next leader would take over"),
        count => format!(
            "the next leader of {name} takes over {}",
            counted(count, "job")
        ),
    };
    match recovery.upgrade.map(|upgrade| upgrade.to) {
        Some(to) if running_version(recovery) == Some(to) => {
            format!("the leader runs Flink {to}, and {jobs}")
        }
        _ => jobs,
    }
}

fn jobs_section(recovery: &StorageReading) -> Section {
    let row = |forecast: &Forecast| {
        let reading = recovery.reading.as_ref();
        let rest_job = reading.and_then(|reading| reading.rest_job(&forecast.job));
        vec![
            rest_job.map_or_else(|| "-".to_owned(), |job| job.name.clone()),
            forecast.job.clone(),
            pointers_text(recovery, &forecast.job),
            takeover_text(recovery, forecast),
        ]
    };
    let rows = recovery.check.takeover.iter().map(row);
    Section::table(["job", "id", "pointers", "next failover"], rows)
}

/// `3 ok` or `1 of 3 not ok`; `3` if the storage was not read.
fn pointers_text(recovery: &StorageReading, job_id: &str) -> String {
    let all_pointers = recovery.check.pointers_of_job(job_id);
    let pointers: Vec<&CheckedPointer> = all_pointers
        .filter(|checked| !checked.pointer.deleted)
        .collect();
    if recovery.store.is_none() {
        return pointers.len().to_string();
    }

    let broken = pointers
        .iter()
        .filter(|checked| checked.state != PointerState::Ok);
    match broken.count() {
        0 => format!("{} ok", pointers.len()),
        count => format!("{count} of {} not ok", pointers.len()),
    }
}

/// What the next leader does with a job.
fn takeover_text(recovery: &StorageReading, forecast: &Forecast) -> String {
    if recovery.store.is_none() {
        return "not known".to_owned();
    }

    match (forecast.outcome, forecast.checkpoint) {
        (TakeoverOutcome::Restores, Some(id)) => format!("restored from checkpoint {id}"),
        (TakeoverOutcome::Restores, None) => "restored".to_owned(),
        (TakeoverOutcome::Fatal, _) => "FATAL".to_owned(),
        (TakeoverOutcome::RestartLoop, Some(id)) => {
            format!("LOOPS in restarts from checkpoint {id}")
        }
        (TakeoverOutcome::RestartLoop, None) => "LOOPS in restarts".to_owned(),
        (TakeoverOutcome::StartsFresh, _) if forecast.state_loss.is_some() => {
            "LOSES ALL STATE".to_owned()
        }
        (TakeoverOutcome::StartsFresh, _) => "starts without its state".to_owned(),
        (TakeoverOutcome::Forgotten, _) => "IS NOT STARTED".to_owned(),
        (TakeoverOutcome::Unknown, _) => "unknown".to_owned(),
    }
}

/// `9 pointers, 1 with a missing or damaged file, 12 files, 2 unreferenced (3 MB, oldest 4 days) in hdfs:///flink/ha/app`
fn summary(recovery: &StorageReading) -> String {
    let check = &recovery.check;
    let mut parts = vec![
        counted(check.pointers.len(), "pointer"),
        format!(
            "{} with a missing or damaged file",
            check.broken_file_count()
        ),
    ];
    let Some(store) = &recovery.store else {
        return parts.join(", ");
    };

    let count = |state| {
        check
            .file_states
            .iter()
            .filter(|file| **file == state)
            .count()
    };

    parts.push(counted(store.files.len(), "file"));
    if !recovery.knows_unreferenced() {
        return format!("{} in {}", parts.join(", "), store.place.cluster);
    }
    parts.push(match count(FileState::Orphan) {
        0 => "0 unreferenced".to_owned(),
        orphans => {
            let bytes = check.orphans(store).map(|file| file.size).sum();
            let oldest_ms = check.orphans(store).map(|file| file.modified_ms).min();
            let oldest = oldest_ms.map_or_else(String::new, |modified_ms| {
                let age = span(store.read_ms.saturating_sub(modified_ms));
                format!(", oldest {age}")
            });
            format!("{orphans} unreferenced ({}{oldest})", size(bytes))
        }
    });

    match count(FileState::Young) {
        0 => {}
        young => parts.push(format!("{young} too new to check")),
    }
    format!("{} in {}", parts.join(", "), store.place.cluster)
}
