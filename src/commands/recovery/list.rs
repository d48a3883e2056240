//! `fctl recovery list`: the files in `high-availability.storageDir`, and what references each.

use super::{data, job_text};
use crate::cli::recovery::RecoveryList;
use crate::cluster::storage::reading::Sibling;
use crate::cluster::storage::{FileKind, FileState, StoreReading, StoredFile};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::storage::{self, StorageReading};
use crate::commands::host::{Host, Outcome};
use crate::error::{Error, Exit};
use crate::report::json::LazyList;
use crate::report::{Format, Report, Section, Style};
use crate::words::{counted, size, span};

pub(crate) fn run(
    args: &RecoveryList,
    access: &ClusterAccess,
    style: Style,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    let mut recovery = storage::gather(access, super::storage_options(&args.recovery), host)?;

    let sections = match &recovery.store {
        Some(store) if args.recovery.format != Format::Json => {
            if args.tree {
                vec![tree_section(&recovery, store)]
            } else {
                table_sections(&recovery, store)
            }
        }
        _ => Vec::new(),
    };

    let report = Report {
        command: "recovery list",
        sections,
        summary: summary(&recovery),
        skipped: recovery.skipped.clone(),
        ..Report::default()
    };

    let exit = if recovery.errors.is_empty() {
        Exit::Good
    } else {
        Exit::Unanswered
    };
    let errors = std::mem::take(&mut recovery.errors);
    let data = LazyList(|| data::files(&recovery));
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

/// A file, and the result of comparing it with the pointers.
struct ComparedFile<'a> {
    file: &'a StoredFile,
    state: FileState,
    /// The index in `StorageCheck::pointers` of the pointer that leads to the file.
    pointer: Option<usize>,
}

fn compared_files<'a>(
    recovery: &'a StorageReading,
    store: &'a StoreReading,
) -> impl Iterator<Item = ComparedFile<'a>> {
    let states = recovery
        .check
        .file_states
        .iter()
        .zip(&recovery.check.pointer_indexes);

    store
        .files
        .iter()
        .zip(states)
        .map(|(file, (state, pointer))| ComparedFile {
            file,
            state: *state,
            pointer: *pointer,
        })
}

/// One table for each kind of file, the other cluster-ids, and what could not be listed.
fn table_sections(recovery: &StorageReading, store: &StoreReading) -> Vec<Section> {
    let mut sections: Vec<Section> = FileKind::ALL
        .into_iter()
        .filter_map(|kind| kind_section(recovery, store, kind))
        .collect();
    sections.extend(siblings_section(store));
    sections.extend(store.listing_failures.iter().map(|failure| {
        let text = format!("{} could not be listed: {}", failure.path, failure.cause);
        Section::default().footer(text)
    }));
    sections
}

/// The files of one kind; `None` if there are none.
fn kind_section(
    recovery: &StorageReading,
    store: &StoreReading,
    kind: FileKind,
) -> Option<Section> {
    let mut files: Vec<ComparedFile<'_>> = compared_files(recovery, store)
        .filter(|compared| compared.file.kind == kind)
        .collect();
    if files.is_empty() {
        return None;
    }
    // The pointers are ordered by job and checkpoint id. Files without a pointer come last.
    files.sort_by_key(|compared| compared.pointer.unwrap_or(usize::MAX));

    let row = |compared: &ComparedFile<'_>| {
        let file = compared.file;
        vec![
            short_path(store, file),
            size(file.size),
            span(store.read_ms.saturating_sub(file.modified_ms)),
            referenced_by_text(recovery, compared),
        ]
    };
    let header = ["file", "size", "age", "referenced by"];
    let title = counted(files.len(), kind.text());
    Some(Section::table(header, files.iter().map(row)).title(title))
}

/// The other cluster-ids below `high-availability.storageDir`; `None` if there are none.
fn siblings_section(store: &StoreReading) -> Option<Section> {
    if store.siblings.is_empty() {
        return None;
    }

    let row = |sibling: &Sibling| {
        let last_change = sibling.newest_ms.map(|modified_ms| {
            let age = span(store.read_ms.saturating_sub(modified_ms));
            format!("{age} ago")
        });
        let has_znode = match sibling.known {
            Some(true) => "yes",
            Some(false) => "no",
            None => "not known",
        };
        vec![
            sibling.name.clone(),
            sibling.files.to_string(),
            size(sibling.bytes),
            last_change.unwrap_or_else(|| "-".to_owned()),
            has_znode.to_owned(),
        ]
    };

    let header = ["cluster-id", "files", "size", "last change", "has a znode"];
    let count = counted(store.siblings.len(), "other cluster-id");
    let title = format!("{count} in {}", store.place.root);
    Some(Section::table(header, store.siblings.iter().map(row)).title(title))
}

/// The path below the directory of the cluster, else below `high-availability.storageDir`, else the
/// whole path.
fn short_path(store: &StoreReading, file: &StoredFile) -> String {
    [&store.place.cluster, &store.place.root]
        .into_iter()
        .find_map(|directory| file.path.below(&directory.path.text()))
        .unwrap_or_else(|| file.path.text())
}

/// The pointer that leads to a file, or the job that needs it.
fn referenced_by_text(recovery: &StorageReading, compared: &ComparedFile<'_>) -> String {
    let file = compared.file;
    if let Some(index) = compared.pointer {
        let pointer = &recovery.check.pointers[index].pointer;
        let job_id = pointer.job.as_deref();
        let job = job_id.map_or_else(String::new, |id| job_text(recovery, id));
        let deleted = if pointer.deleted {
            ", which Flink treats as deleted"
        } else {
            ""
        };
        return format!("{} of {job}{deleted}", pointer.text());
    }

    match (compared.state, file.job.as_deref()) {
        (FileState::Referenced, Some(id)) if file.kind == FileKind::Blob => {
            format!("job {}", job_text(recovery, id))
        }
        (FileState::Referenced, Some(id)) => {
            let is_dirty = file.path.text().ends_with("_DIRTY.json");
            let state = if is_dirty {
                "not cleaned up yet"
            } else {
                "kept in the result store"
            };
            format!("{}, {state}", job_text(recovery, id))
        }
        (FileState::Orphan, _) => "(unreferenced)".to_owned(),
        (FileState::Young, _) => "(new, not referenced yet)".to_owned(),
        _ if recovery.reading.is_none() => "not known: ZooKeeper was not read".to_owned(),
        _ if file.kind == FileKind::Unknown => {
            "(not a file of Flink, as far as fctl knows)".to_owned()
        }
        _ => "not known".to_owned(),
    }
}

/// The files as a tree of directories.
fn tree_section(recovery: &StorageReading, store: &StoreReading) -> Section {
    let root = store.place.root.path.text();
    let mut lines = vec![store.place.root.to_string()];
    let mut open_dirs: Vec<String> = Vec::new();

    for compared in compared_files(recovery, store) {
        let file = compared.file;
        let path = file.path.below(&root).unwrap_or_else(|| file.path.text());
        // Secrets are masked before the path is split: a part of a secret would not be recognised.
        let path = crate::config::secrets::text(&path);
        let mut dirs: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();
        let name = dirs.pop().unwrap_or("");

        let common = dirs
            .iter()
            .zip(&open_dirs)
            .take_while(|(dir, open)| **dir == open.as_str())
            .count();
        open_dirs.truncate(common);
        for dir in &dirs[common..] {
            lines.push(format!("{}{dir}/", "  ".repeat(open_dirs.len() + 1)));
            open_dirs.push((*dir).to_owned());
        }

        lines.push(format!(
            "{}{name}  {}  {}",
            "  ".repeat(open_dirs.len() + 1),
            size(file.size),
            referenced_by_text(recovery, &compared)
        ));
    }

    Section::of_lines(lines)
}

fn summary(recovery: &StorageReading) -> String {
    let Some(store) = &recovery.store else {
        return "the files were not read".to_owned();
    };
    let bytes = store.files.iter().map(|file| file.size).sum();
    let orphans = recovery.check.orphans(store).count();
    let unreferenced = if recovery.knows_unreferenced() {
        format!(", {orphans} unreferenced,")
    } else {
        String::new()
    };
    format!(
        "{} ({}){unreferenced} in {}",
        counted(store.files.len(), "file"),
        size(bytes),
        store.place.cluster,
    )
}
