//! `fctl recovery ...`: what the next leader would find in the HA storage, and how to repair it.
//!
//! Not here: the comparison of pointers and files, which is in `cluster/storage`.

mod check;
mod clean;
mod data;
mod finished;
mod kubernetes;
mod latest;
mod list;
mod repair;
mod scenarios;
mod upgrade;
mod writable_storage;

use super::gather::ClusterAccess;
use super::gather::storage::{self, StorageOptions, StorageReading};
use super::host::{Host, Outcome};
use crate::cli::recovery::{RecoveryArgs, RecoveryCommand};
use crate::error::Error;
use crate::report::Style;
use std::time::Duration;

/// The default of `--min-age`.
const DEFAULT_MIN_AGE: Duration = Duration::from_secs(24 * 60 * 60);

pub(super) fn run(
    command: &RecoveryCommand,
    access: Result<ClusterAccess, Error>,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    match command {
        RecoveryCommand::List(args) => list::run(args, &access?, style, host),
        RecoveryCommand::Clean(args) if args.finished_apps => {
            finished::run(args, &access?, style, host)
        }
        RecoveryCommand::Clean(args) => clean::run(args, &access?, style, host),
        RecoveryCommand::Repair(args) => repair::run(args, &access?, style, host),
        RecoveryCommand::Check(args) => check::run(args, &access?, style, host),
        RecoveryCommand::Latest(args) => latest::run(args, &access?, style, host),
        RecoveryCommand::Scenarios(args) => scenarios::run(args, style, host),
    }
}

/// ` --min-age 72h`, for a proposed command. Empty if the user has not changed the default.
fn min_age_argument(args: &RecoveryArgs) -> String {
    if args.min_age == DEFAULT_MIN_AGE {
        return String::new();
    }
    let age_ms = args.min_age.as_millis();
    let (unit, factor) = match age_ms {
        ms if ms % 3_600_000 == 0 => ("h", 3_600_000),
        ms if ms % 60_000 == 0 => ("m", 60_000),
        ms if ms % 1_000 == 0 => ("s", 1_000),
        _ => ("ms", 1),
    };
    format!(" --min-age {}{unit}", age_ms / factor)
}

/// What is read for the report.
fn storage_options(args: &RecoveryArgs) -> StorageOptions {
    StorageOptions {
        only: args.only,
        min_age: args.min_age,
        asks_rest: !args.no_rest,
        is_deep: args.store.deep,
        opens_all: false,
    }
}

/// What is read for a plan. Every checkpoint is opened, because not only the latest can be broken.
fn plan_options(args: &RecoveryArgs) -> StorageOptions {
    StorageOptions {
        opens_all: true,
        ..storage_options(args)
    }
}

/// Reads the pointers and the files. A plan needs both, so it fails if one cannot be read. On
/// Kubernetes, the ConfigMaps are enough: somebody with a kubeconfig often cannot reach the storage.
fn gather_both(
    access: &ClusterAccess,
    options: StorageOptions,
    host: &mut Host<'_>,
) -> Result<StorageReading, Error> {
    let mut recovery = storage::gather(access, options, host)?;
    let error = recovery.errors.drain(..).next();
    let error = error.filter(|_| kubernetes::subject::MapSubject::find(&recovery).is_none());
    error.map_or(Ok(recovery), Err)
}

/// The job's name and id; the id alone if the REST API did not say the name.
fn job_text(recovery: &StorageReading, id: &str) -> String {
    let reading = recovery.reading.as_ref();
    let rest_job = reading.and_then(|reading| reading.rest_job(id));
    rest_job.map_or_else(|| id.to_owned(), |job| format!("{} ({id})", job.name))
}
