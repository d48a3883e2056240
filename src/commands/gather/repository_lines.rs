//! Searches all text of a repository for a line that refutes a fault.

use super::cache::Cache;
use super::project_files::{ProjectFiles, repository_root, skip_for_submodules};
use crate::io::ConfigFile;
use std::path::PathBuf;

/// True also if fctl cannot read the whole repository. Continued lines are joined, and all are
/// trimmed.
pub(super) fn may_have_line(file: &ConfigFile, is_wanted: impl Fn(&str) -> bool) -> bool {
    may_have_text(file, |text| text.lines().map(str::trim).any(is_wanted))
}

/// As [`may_have_line`], for the text of all files together. One search in it is much faster than
/// one in each line.
pub(super) fn may_have_text(file: &ConfigFile, is_wanted: impl FnOnce(&str) -> bool) -> bool {
    static KNOWN: Cache<PathBuf, Option<String>> = Cache::new();

    let Some(root) = repository_root(file).filter(|root| root.join(".git").exists()) else {
        return true;
    };
    let joined = KNOWN.get(root.clone(), || {
        let texts = ProjectFiles::present_texts(&root)?.into_iter();
        Some(
            texts
                .map(|(_, text)| text.replace('\r', "").replace("\\\n", " ") + "\n")
                .collect(),
        )
    });

    Option::as_ref(&joined).is_none_or(|text| is_wanted(text)) || skip_for_submodules(&root)
}
