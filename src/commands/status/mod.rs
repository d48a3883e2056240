//! `fctl status`: is the cluster all right? One line and one exit code.
//!
//! Not here: the findings, which come from `rules`; their lines, which are in `commands/verdict.rs`.

mod alerts;
mod checks;
mod metrics;

use crate::cli::status::StatusArgs;
use crate::cluster::address::authority;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::storage::{self, StorageOptions, StorageReading};
use crate::commands::host::{Host, Outcome};
use crate::commands::{restart, verdict};
use crate::error::{Error, Exit};
use crate::flink::ha::HaMode;
use crate::io;
use crate::io::files::write::{FileUse, write};
use crate::report::nagios::{self, Status};
use crate::report::{Diagnostic, Format, Report, Severity, Style};
use crate::rules;
use std::path::Path;

pub(crate) fn run(
    args: &StatusArgs,
    access: Result<ClusterAccess, Error>,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    io::set_overall_limit(args.deadline);
    if let Some(path) = &args.state {
        return alerts::run(path, args, &access?, host);
    }

    let context = access
        .as_ref()
        .ok()
        .and_then(|access| access.storage().ok());
    let namespace = context.map_or_else(String::new, |context| context.place.namespace.clone());

    let outcome = match access.and_then(|access| check(args, &access, style, host)) {
        Ok(outcome) => outcome,
        // A monitor reads standard output alone.
        Err(error) => match args.format {
            Format::Nagios => nagios_outcome(&error),
            Format::Prometheus => Outcome {
                text: metrics::unreachable(&namespace, (host.now)()),
                exit: error.exit(),
                errors: vec![error],
            },
            _ => return Err(error),
        },
    };

    let Some(path) = &args.output else {
        return Ok(outcome);
    };
    write(Path::new(path), FileUse::Metrics, |out| {
        out.write_all(outcome.text.as_bytes())
    })?;
    Ok(Outcome {
        text: String::new(),
        ..outcome
    })
}

fn check(
    args: &StatusArgs,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let (recovery, well) = read(args, access, host)?;
    let findings = find(args, access, &recovery, host);
    let checks = checks::all(&recovery, &findings);
    let screen = verdict::screen(&findings, &well, recovery.reading.as_ref());
    let first_line = screen.lines.first().map_or("", String::as_str);
    let sections = if args.judged.verbose {
        vec![checks::section(&checks)]
    } else {
        Vec::new()
    };

    let mut report = Report {
        command: "status",
        data: checks::data(&recovery, &findings, first_line, &checks),
        screen: Some(screen),
        sections,
        metrics: metrics::of(&recovery, &findings),
        skipped: recovery.skipped,
        hides_findings: !args.judged.verbose,
        diagnostics: findings,
        ..Report::default()
    };

    let exit = match args.format {
        Format::Nagios => nagios_exit(&report),
        _ => verdict::exit(&report.diagnostics, args.judged),
    };

    if args.format == Format::Text && !args.judged.verbose {
        // Nothing stands below the verdict.
        report.skipped.clear();
    }

    let outcome = Outcome::from_report(&report, args.format, style, exit, Vec::new())?;
    Ok(Outcome {
        text: outcome.text.trim_end().to_owned() + "\n",
        ..outcome
    })
}

/// The findings, the worst first.
fn find(
    args: &StatusArgs,
    access: &ClusterAccess,
    recovery: &StorageReading,
    host: &Host<'_>,
) -> Vec<Diagnostic> {
    let mut findings = recovery.stored();
    if let Some(reading) = &recovery.reading {
        findings.extend(reading.findings(&args.expect, host));
    }
    rules::clusters::sort(&mut findings);
    verdict::complete_commands(&mut findings, &access.arguments);
    findings
}

/// The answer to Nagios if the cluster cannot be read. By the guidelines for plugins, a cluster that
/// does not respond is critical, and what the user has to correct is unknown.
fn nagios_outcome(error: &Error) -> Outcome {
    let (status, exit) = if matches!(error, Error::Unreachable { .. }) {
        (Status::Critical, Exit::Critical)
    } else {
        (Status::Unknown, Exit::Unanswered)
    };
    Outcome {
        text: nagios::line(status, &error.to_string()),
        errors: Vec::new(),
        exit,
    }
}

/// The exit codes of Nagios: 0 is good, 1 a warning, 2 critical.
fn nagios_exit(report: &Report) -> Exit {
    match report.diagnostics.iter().map(|d| d.severity).max() {
        Some(Severity::Error) => Exit::Critical,
        Some(Severity::Warning) => Exit::Findings,
        _ => Exit::Good,
    }
}

/// Reads everything that can be read. Also returns what the first line says if there is no finding.
fn read(
    args: &StatusArgs,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<(StorageReading, String), Error> {
    let options = StorageOptions {
        is_deep: args.store.deep,
        ..StorageOptions::default()
    };
    let mut recovery = storage::gather_reachable(access, options, host)?;
    // Somebody who has only a kubeconfig seldom has access to the storage. The first line says that it
    // was not checked.
    if access.is_storage_guessed() {
        recovery.errors.clear();
    }
    restart::add_to_failed_jobs(access, &mut recovery, host);
    let Some(reading) = &recovery.reading else {
        return Ok((recovery, String::new()));
    };

    let well = match access.mode_without_zookeeper()? {
        Some(mode) => well_without_zookeeper(reading, mode),
        None => {
            let store = recovery.store.as_ref();
            let well = verdict::well(reading, store.map(|_| recovery.check.takeover.as_slice()));
            well + unchecked_text(reading, store.is_some())
        }
    };
    Ok((recovery, well))
}

/// What is well in a cluster whose high availability does not use ZooKeeper.
fn well_without_zookeeper(reading: &Reading, mode: HaMode) -> String {
    let rest = reading.live.rest.as_ref();
    let jobs = rest.map_or_else(String::new, verdict::running);
    let address = rest.map_or("", |rest| authority(&rest.url));

    let failover = match mode {
        HaMode::None => "without high availability: if the JobManager exits, its jobs are lost",
        _ if reading.context.settings.ha.is_by_kubernetes() => {
            "a failover was not checked: there is no kubeconfig (--kubeconfig)"
        }
        _ => "high availability does not use ZooKeeper: a failover was not checked",
    };
    format!("{address} responds, {jobs}, {failover}")
}

/// What was not checked of a cluster on Kubernetes, for example `, storage not checked`.
fn unchecked_text(reading: &Reading, has_store: bool) -> &'static str {
    match (&reading.live.kubernetes, &reading.live.rest) {
        (Some(_), None) if !has_store && reading.cluster.has_leader() => {
            ", REST API and storage not checked"
        }
        (Some(_), _) if !has_store => ", storage not checked",
        _ => "",
    }
}
