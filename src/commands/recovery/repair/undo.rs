//! `fctl recovery repair --undo`: puts back what is in the backup of a repair.

use super::results::ResultFiles;
use super::{RepairOutcome, check_allowed, text};
use crate::advice::Advice;
use crate::cli::recovery::RecoveryRepair;
use crate::cluster::place::ClusterLocation;
use crate::cluster::reading::{Live, Removed, RemovedFile};
use crate::commands::audit::Audit;
use crate::commands::confirm::{confirm, exit_and_errors};
use crate::commands::gather::storage::{self, StorageReading};
use crate::commands::gather::{ClusterAccess, cluster};
use crate::commands::host::{Host, Outcome};
use crate::commands::recovery::storage_options;
use crate::error::{Error, Exit};
use crate::io::Runtimes;
use crate::io::apply::{self, Undone, ZnodeToCreate};
use crate::io::files::write::is_own;
use crate::io::zookeeper::ensemble::ZooKeeperSession;
use crate::plan::history::HistoryEvent;
use crate::plan::repair::{self, RepairPlan};
use crate::report::{Report, Section, Style};
use crate::words::{counted, time};
use serde_json::json;
use std::path::Path;
use std::rc::Rc;

/// Puts back what a repair removed: the pointers in one transaction, then the result files.
pub(crate) fn undo(
    args: &RecoveryRepair,
    access: &ClusterAccess,
    file: &str,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    check_trusted(file)?;
    let backup = cluster::read_recording(file)?;
    let context = access.cluster()?;
    let (backup_namespace, namespace) = (&backup.place.namespace, &context.place.namespace);
    if backup_namespace != namespace {
        return Err(not_a_backup(format!(
            "{file} is a backup of {backup_namespace}, not of {namespace}"
        )));
    }
    let removed_znodes = removed_znodes(&backup, &context.place, file)?;

    let recovery = storage::gather(access, storage_options(&args.recovery), host)?;
    check_allowed(args, &recovery)?;

    // Only what is missing: a repair that stopped in the middle has not removed the rest.
    let tree = recovery.reading.as_ref().map(|reading| &reading.live.tree);
    let znodes: Vec<ZnodeToCreate> = removed_znodes
        .into_iter()
        .filter(|znode| tree.is_none_or(|tree| !tree.has(&znode.path)))
        .collect();

    let runtimes = Rc::new(Runtimes::new()?);
    let files = missing_files(access, &backup.removed_files, &recovery, &runtimes, host)?;
    let file_count = files.as_ref().map_or(0, |(_, files)| files.len());
    let mut report = empty_report(&recovery, file, &znodes, &files);
    if znodes.is_empty() && file_count == 0 {
        let line = format!("NOTHING TO PUT BACK: everything in the backup {file} exists already");
        report.sections = vec![Section::of_lines([line])];
        return Outcome::from_report(&report, args.recovery.format, style, Exit::Good, Vec::new());
    }

    let count = count_text(znodes.len(), file_count);
    if !args.yes {
        let read_at = time(backup.at_ms);
        let question = format!("Put {count} of {namespace} back as they were at {read_at}?");
        confirm(&question, context, style, host)?;
    }

    let ensemble =
        ZooKeeperSession::open(&runtimes, &context.place, access.zookeeper_options(), None)?;
    let audit = Audit::begin(
        args.audit_log.as_deref(),
        [HistoryEvent::UndoBegun, HistoryEvent::UndoEnded],
        &context.place,
        tree,
        json!({"backup": file, "znodes": znodes.len(), "files": file_count}),
        host,
    )?;

    let (done, failed) = put_back(znodes, files, &ensemble);
    let failures: Vec<String> = failed.iter().map(ToString::to_string).collect();
    let unrecorded = audit.end(json!({"failed": failures}), host);

    report.data["applied"] = json!(done);
    report.data["failed"] = json!(failures);
    if failed.is_empty() {
        let check = access.arguments.command("fctl recovery check");
        report.sections = vec![Section::of_lines([format!(
            "DONE: put {count} of {namespace} back"
        )])];
        report.next = Some(Advice::run("to see what the next leader will do", check));
    }
    let help = Advice::run("to see the current state", "fctl recovery check");
    let (exit, errors) = exit_and_errors(done, &failed, unrecorded, help);
    Outcome::from_report(&report, args.recovery.format, style, exit, errors)
}

/// The report before anything is put back. Its data has the same fields as that of a repair.
fn empty_report(
    recovery: &StorageReading,
    backup: &str,
    znodes: &[ZnodeToCreate],
    files: &MissingFiles,
) -> Report {
    let step = |action: &str, target: &str, bytes: usize| {
        let reason = "the repair has removed it";
        json!({"action": action, "target": target, "version": null, "why": reason, "bytes": bytes})
    };
    let znode_steps = znodes
        .iter()
        .map(|znode| step("restore-znode", &znode.path, znode.data.len()));
    let file_steps = files
        .iter()
        .flat_map(|(_, files)| files)
        .map(|(path, content)| step("restore-result", path, content.len()));

    let outcome = RepairOutcome {
        backup: Some(backup.to_owned()),
        ..RepairOutcome::default()
    };
    let mut data = text::data(recovery, &RepairPlan::default(), Some(&outcome));
    data["plan"] = znode_steps.chain(file_steps).collect();
    Report {
        command: "recovery repair",
        data,
        ..Report::default()
    }
}

/// Fails if another user can have written the backup.
pub(super) fn check_trusted(file: &str) -> Result<(), Error> {
    if is_own(Path::new(file)) {
        return Ok(());
    }
    Err(Error::refused(
        format!(
            "{file} belongs to another user, or everybody can write to it, and fctl would write its content to the cluster"
        ),
        "check its content, then give --undo a copy that only you can write to",
    ))
}

fn not_a_backup(reason: String) -> Error {
    Error::usage(reason, "name the backup that fctl recovery repair printed")
}

/// The znodes that a repair removed, as they were.
///
/// Fails if the backup names znodes that no repair removes: a forged backup must not be able to
/// create others.
fn removed_znodes(
    backup: &Live,
    place: &ClusterLocation,
    file: &str,
) -> Result<Vec<ZnodeToCreate>, Error> {
    if backup.removed.is_empty() && backup.removed_files.is_empty() {
        let reason =
            format!("{file} is not the backup of a repair: it lists nothing that was removed");
        return Err(not_a_backup(reason));
    }

    let restored = |removed: &Removed| {
        let path = &removed.znode;
        if !repair::is_removable(place, path) {
            let reason = format!("{file} contains {path}, which a repair never removes");
            return Err(not_a_backup(reason));
        }
        let Some(znode) = backup.tree.get(path) else {
            return Err(not_a_backup(format!(
                "{file} does not contain the data of {path}"
            )));
        };
        Ok(ZnodeToCreate {
            path: path.clone(),
            data: znode.data.bytes().into_owned(),
            acl: removed.acl.clone(),
        })
    };
    backup.removed.iter().map(restored).collect()
}

/// `2 znodes`, `1 file`, or both.
fn count_text(znodes: usize, files: usize) -> String {
    match (znodes, files) {
        (_, 0) => counted(znodes, "znode"),
        (0, _) => counted(files, "file"),
        _ => format!(
            "{} and {}",
            counted(znodes, "znode"),
            counted(files, "file")
        ),
    }
}

/// The storage, and the path and content of each result file of the backup that is missing in it.
/// `None` if the backup holds no file.
pub(super) type MissingFiles = Option<(ResultFiles, Vec<(String, Vec<u8>)>)>;

pub(super) fn missing_files(
    access: &ClusterAccess,
    removed_files: &[RemovedFile],
    recovery: &StorageReading,
    runtimes: &Rc<Runtimes>,
    host: &Host<'_>,
) -> Result<MissingFiles, Error> {
    if removed_files.is_empty() {
        return Ok(None);
    }
    let (Some(reading), Some(store)) = (&recovery.reading, &recovery.store) else {
        return Err(Error::refused(
            "high-availability.storageDir was not read, and the backup contains a file from there",
            Advice::run("to see what is wrong", "fctl recovery check"),
        ));
    };

    let storage = ResultFiles::open(access, &reading.context, &store.place, runtimes, host)?;
    let files = storage
        .missing(removed_files, &store.place)
        .map_err(not_a_backup)?;
    Ok(Some((storage, files)))
}

/// Returns how many znodes and files were put back, and why the others were not.
fn put_back(
    znodes: Vec<ZnodeToCreate>,
    files: MissingFiles,
    ensemble: &ZooKeeperSession,
) -> (usize, Vec<Undone>) {
    let mut results = Vec::new();
    if !znodes.is_empty() {
        let count = znodes.len();
        let request = move |client| async move { apply::create_znodes(&client, &znodes).await };
        results.push(ensemble.change(request).map(|()| count));
    }
    if let Some((storage, files)) = files {
        for (path, content) in files {
            results.push(storage.write(&path, content).map(|()| 1));
        }
    }

    let done = results.iter().flatten().sum();
    (done, results.into_iter().filter_map(Result::err).collect())
}
