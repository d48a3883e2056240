//! Searches the files around a compose file or a manifest for what they say about it.

use super::containers::read_text;
use super::directory_names::is_dockerfile_name;
use crate::io::Bounds;
use std::path::{Path, PathBuf};

/// At most this many files of a directory are read.
const MOST_FILES: usize = 100;

/// True if a directory beside a compose file does not exist, and no script or Dockerfile creates it or
/// changes its owner.
pub(super) fn is_created_by_docker(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    let exists = path
        .parent()
        .is_none_or(|parent| parent.join(directory).exists());
    let name = directory.trim_end_matches('/').rsplit('/').next();
    let name = name.unwrap_or(directory);
    let changes_owner = |text: &str| {
        let mut lines = text.lines().map(str::trim_end);
        lines.any(|line| {
            let is_change =
                line.contains("chown") || line.contains("chmod") && !line.contains("+x");
            let is_creation =
                line.contains("mkdir") && line.contains(name) && !line.contains("RUN");
            is_creation
                || is_change && (line.contains(name) || line.contains('$') || line.ends_with('.'))
        })
    };
    let can_change_owner = |other: &Path| other == path || is_script(other);
    !exists && !any_file_around(path, bounds, can_change_owner, changes_owner)
}

/// True if the scripts and pages around a manifest name versions of the Flink Kubernetes operator, and all
/// of them are older than 1.7.
pub(super) fn has_old_operator(path: &Path, bounds: &Bounds) -> bool {
    let names_version = |is_wanted: fn((u32, u32)) -> bool| {
        any_file_around(path, bounds, is_script, |text| {
            operator_versions(text).any(is_wanted)
        })
    };
    names_version(|version| version < (1, 7)) && !names_version(|version| version >= (1, 7))
}

/// The versions in names such as `flink-kubernetes-operator-1.5.0`, which the address of its chart has.
fn operator_versions(text: &str) -> impl Iterator<Item = (u32, u32)> {
    let rests = text.split("flink-kubernetes-operator-").skip(1);
    rests.filter_map(|rest| {
        let mut numbers = rest.split('.').map(|number| number.parse().ok());
        Some((numbers.next()??, numbers.next()??))
    })
}

pub(super) fn is_script(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default();
    ["sh", "md", "mk", "ps1"]
        .iter()
        .any(|known| extension == *known)
        || ["Makefile", "justfile", "Taskfile.yml"].contains(&&*name)
        || is_dockerfile_name(&name)
}

/// True if a file has a property: one in the directory of `path`, in the one above it, or in `scripts`
/// and `bin` below them.
pub(super) fn any_file_around(
    path: &Path,
    bounds: &Bounds,
    is_wanted: impl Fn(&Path) -> bool,
    has_property: impl Fn(&str) -> bool,
) -> bool {
    let levels = path.ancestors().skip(1).take(2);
    let levels = levels.filter(|level| bounds.contain_real_path(level));
    let mut directories =
        levels.flat_map(|level| [level.to_owned(), level.join("scripts"), level.join("bin")]);
    directories.any(|directory| {
        let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
        let paths = entries.map(|entry| entry.path());
        let mut wanted: Vec<PathBuf> = paths.filter(|path| is_wanted(path)).collect();
        wanted.truncate(MOST_FILES);
        let mut texts = wanted.iter().filter_map(|path| read_text(path));
        texts.any(|text| has_property(&text))
    })
}
