//! Finds out whether another file has a compose file in its `include`.

use super::cache::Cache;
use super::files_around::{MOST_FILES, is_yaml};
use super::plain_path::normalized;
use super::project_files::{ProjectFiles, root_above};
use super::small_file::read_text;
use crate::config::manifest::{file_name, included_paths};
use crate::io::Bounds;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// True if another file has the compose file in its `include`. `path` is a real path.
pub(super) fn is_included(path: &Path, bounds: &Bounds) -> bool {
    static KNOWN: Cache<PathBuf, HashSet<PathBuf>> = Cache::new();

    let is_included_in_repository = |root: &Path| {
        let included = KNOWN.get(root.to_owned(), || all_included_paths(root));
        included.contains(path)
    };
    is_included_from_above(path, bounds)
        || root_above(path, bounds).is_some_and(is_included_in_repository)
}

/// The files that the compose files of a repository include.
fn all_included_paths(root: &Path) -> HashSet<PathBuf> {
    let is_compose_file =
        |path: &Path| is_yaml(path) && file_name(&path.to_string_lossy()).contains("compose");

    let mut included = HashSet::new();
    for (path, text) in ProjectFiles::below(root)
        .texts(is_compose_file)
        .unwrap_or_default()
    {
        let names = included_paths(&text).unwrap_or_default();
        included.extend(
            names
                .iter()
                .map(|name| normalized(&path.with_file_name(name))),
        );
    }
    included
}

/// True if a YAML file beside a file, or in a directory above, has it in its `include`. That file
/// can have any name, and its paths can begin with a variable.
fn is_included_from_above(path: &Path, bounds: &Bounds) -> bool {
    const MOST_LEVELS: usize = 6;

    let levels = bounds.levels(path.parent().unwrap_or(path));
    levels.take(MOST_LEVELS).any(|level| {
        let relative = path.strip_prefix(level).unwrap_or(path).to_string_lossy();
        // A name without a directory is also the end of other paths.
        let names_it = |line: &str| {
            let mut words = line.split([' ', '"', '\'', ',', '[', ']']);
            relative.contains('/') && line.contains(&*relative)
                || words.any(|word| word.trim_start_matches("./") == relative)
        };
        let includes_it = |text: String| {
            let mut lines = text
                .lines()
                .skip_while(|line| !line.starts_with("include:"))
                .take_while(|line| {
                    line.starts_with("include:")
                        || !line.starts_with(|c: char| c.is_alphabetic() || c == '.')
                });
            lines.any(|line| names_it(line) && !line.trim_start().starts_with('#'))
        };

        let files = ProjectFiles::directly_in(level).files;
        files
            .iter()
            .filter(|other| is_yaml(other))
            .take(MOST_FILES)
            .filter_map(|other| read_text(other))
            .any(includes_it)
    })
}
