//! Remembers the projects that fctl could not search, so that the report can name them.
//!
//! Many checks must know that no file of a project refutes their finding. They are silent if fctl
//! cannot read the project. Their searches are cached for the whole run, so this list is, too.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

static SKIPPED: Mutex<BTreeSet<(PathBuf, String)>> = Mutex::new(BTreeSet::new());

/// `reason` is a sentence about the project, such as `it has submodules`.
pub(super) fn skip_search(project: &Path, reason: impl Into<String>) {
    let mut skipped = SKIPPED.lock().unwrap_or_else(PoisonError::into_inner);
    skipped.insert((project.to_owned(), reason.into()));
}

/// What the report lists as left out, each with its reason.
pub(crate) fn skipped_searches() -> Vec<(String, String)> {
    let skipped = SKIPPED.lock().unwrap_or_else(PoisonError::into_inner);
    let entries = skipped.iter().map(|(project, reason)| {
        let name = project.file_name().unwrap_or_default().to_string_lossy();
        (
            format!("some checks that search all of {name}/"),
            reason.clone(),
        )
    });
    entries.collect()
}
