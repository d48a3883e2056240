//! The files with values that belong to a release of a helmfile. They are checked once, merged.

use super::validate_run::InputFile;
use crate::commands::gather;
use std::collections::HashSet;
use std::path::PathBuf;

/// Removes the files that a helmfile among the others merges. A file that the user named stays.
pub(super) fn remove_merged_files(files: &mut Vec<InputFile>) {
    let found = files.iter().filter(|input| input.file.by_walk);
    let merged: HashSet<PathBuf> = found
        .flat_map(|input| gather::merged_files(&input.file))
        .collect();
    if merged.is_empty() {
        return;
    }

    files.retain(|input| {
        let file = &input.file;
        let path = file.file.as_deref().filter(|_| file.by_walk);
        let real_path = path.and_then(|path| file.bounds.real_path(path));
        real_path.is_none_or(|path| !merged.contains(&path))
    });
}
