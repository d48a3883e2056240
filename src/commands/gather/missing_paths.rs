//! Decides whether a repository lacks a path that its compose file names.

use super::containers::{normalized, read_text};
use super::copy_source::is_build_output;
use super::created_paths::{is_in_submodule, is_never_created};
use super::project_files::is_tracked;
use super::repository_lines::may_have_line;
use crate::config::manifest::{contains_any, file_name};
use crate::io::{Bounds, ConfigFile, is_repository};
use ignore::gitignore::GitignoreBuilder;
use std::path::Path;

/// True if the directory from which a service builds does not exist, although the whole repository is
/// there. A copy of single files can lack it.
pub(super) fn is_missing_context(compose_file: &Path, directory: &str, bounds: &Bounds) -> bool {
    let path = normalized(&compose_file.with_file_name(directory));
    git_root(compose_file).is_some_and(|root| !is_in_submodule(root, &path, bounds))
        && !compose_file.with_file_name(directory).exists()
        && !exists_from_root(compose_file, directory)
        && !is_ignored_directory(&path, bounds)
}

/// True if a clone of the repository lacks a file that `include` or `extends` names, and no other line
/// explains that. `real_path` is that of the compose file.
pub(super) fn is_missing_compose_file(file: &ConfigFile, real_path: &Path, named: &str) -> bool {
    let bounds = &file.bounds;
    let wanted = normalized(&real_path.with_file_name(named));
    // A partial checkout can lack a file that a clone has.
    let is_in_git = || git_root(real_path).and_then(|root| is_tracked(root, &wanted)) == Some(true);

    let own_name = real_path.file_name().unwrap_or_default().to_string_lossy();
    let explains_file = |line: &str| {
        // Paths begin at the first of several files.
        let merges_files = line.contains(&*own_name) && line.matches("-f ").count() > 1;
        merges_files || line.contains(file_name(named)) && !is_entry_for(line, file_name(named))
    };

    is_missing_context(real_path, named, bounds)
        && is_missing_file(real_path, named, bounds)
        && !is_in_git()
        && !may_have_line(file, explains_file)
}

/// True for a line of `include` or `extends` itself: `- db/NAME`, `file: NAME` or `include: [NAME]`.
fn is_entry_for(line: &str, name: &str) -> bool {
    let code = line.split(" #").next().unwrap_or(line);
    let is_in_brackets =
        code.ends_with([']', '}']) && contains_any(code, &["include:", "extends:"]);

    let is_of_entry =
        |word: &str| word.ends_with(name) || ["", "-", "file:", "path:"].contains(&word);
    is_in_brackets || code.split([' ', '"', '\'']).all(is_of_entry)
}

/// `path` begins at the compose file.
pub(super) fn is_file_beside(compose_file: &ConfigFile, path: &str) -> bool {
    let beside = compose_file
        .file
        .as_deref()
        .map(|own| own.with_file_name(path));
    beside.is_some_and(|path| compose_file.bounds.contain(&path) && path.is_file())
}

/// True if a `.gitignore` hides a directory. Users then create it, for example with a second clone.
pub(super) fn is_ignored_directory(directory: &Path, bounds: &Bounds) -> bool {
    let Some(root) = git_root(directory) else {
        return false;
    };
    let mut levels = directory
        .ancestors()
        .skip(1)
        .take_while(|level| level.starts_with(root));

    // The nearest file with a matching pattern decides.
    let is_ignored = levels.find_map(|level| {
        let file = Some(level.join(".gitignore")).filter(|file| bounds.contain(file))?;
        let mut builder = GitignoreBuilder::new("");
        for line in read_text(&file)?.lines() {
            // Git skips an invalid pattern, too.
            let _ = builder.add_line(None, line);
        }

        let patterns = builder.build().ok()?;
        let matched =
            patterns.matched_path_or_any_parents(directory.strip_prefix(level).ok()?, true);
        (!matched.is_none()).then(|| matched.is_ignore())
    });
    is_ignored == Some(true)
}

/// True if a file that a service mounts does not exist, and no build creates it.
pub(super) fn is_missing_file(compose_file: &Path, source: &str, bounds: &Bounds) -> bool {
    !is_build_output(source)
        && !exists_from_root(compose_file, source)
        && is_never_created(compose_file, source, bounds)
}

/// `--project-directory`, `include` and an earlier `-f` can make paths start at the root of the repository.
pub(super) fn exists_from_root(compose_file: &Path, relative: &str) -> bool {
    git_root(compose_file).is_some_and(|root| {
        let path = normalized(&root.join(relative));
        path.starts_with(root) && path.exists()
    })
}

fn git_root(path: &Path) -> Option<&Path> {
    path.ancestors().find(|level| is_repository(level))
}

/// An empty directory can be a submodule, and a build can create a missing one.
pub(super) fn has_files(directory: &Path, bounds: &Bounds) -> bool {
    bounds.contain(directory)
        && directory
            .read_dir()
            .is_ok_and(|mut entries| entries.next().is_some())
}
