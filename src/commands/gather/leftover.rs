//! Recognises by its path a file that a recursive search finds, but that probably starts no cluster.

use super::assessed::LoadedConfig;
use super::directory_names::is_resource;
use crate::flink::target::Discovery;
use crate::io::ConfigFile;
use std::path::Path;

/// The names of directories, and words in the names of files, that mark an old copy.
const COPY_WORDS: [&str; 7] = [
    "backup",
    "backups",
    "bak",
    "bkp",
    "copy",
    "deprecated",
    "old",
];

/// How a configuration was found.
pub(super) fn discovery(file: &ConfigFile, loaded: &LoadedConfig) -> Discovery {
    let path = file.bounds.below_root(Path::new(&file.given));
    let Some(path) = path.filter(|_| file.by_walk) else {
        return Discovery::Named;
    };

    // Files beside it, or a container that gets it, show that it is used.
    let target = &loaded.target;
    let is_plain = loaded.manifest_part.is_none();
    let is_used = is_plain
        && (target.started.is_given_to_container
            || target.masters.is_some()
            || file.beside.home.is_some());
    if is_used {
        Discovery::Searched
    } else if is_old_copy(path) {
        Discovery::OldCopy
    } else if is_plain && is_resource(path) {
        Discovery::Resource
    } else {
        Discovery::Searched
    }
}

/// True for `backup/flink.yaml`, `flink-old.yaml` and `compose copy 2.yaml`, but not for `copy-job.yaml`.
fn is_old_copy(path: &Path) -> bool {
    let is_copy_word = |word: &str| {
        COPY_WORDS
            .iter()
            .any(|copy| word.eq_ignore_ascii_case(copy))
    };
    let directories = path.parent().into_iter().flatten();
    // A directory `copy` can be that of a job that copies data.
    let mut directories =
        directories.filter_map(|name| name.to_str().filter(|name| *name != "copy"));

    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let stem = stem.trim_end_matches(|c: char| !c.is_alphabetic());
    let (start, last_word) = stem.rsplit_once(['-', '_', '.', ' ']).unwrap_or(("", ""));
    // `orders-copy.yaml` and `orders-backup.yaml` can describe such a job, too.
    let is_of_flink = ["compose", "flink-conf"]
        .iter()
        .any(|name| start.contains(name));
    let may_be_job = ["copy", "backup", "backups"].contains(&last_word) && !is_of_flink;

    directories.any(is_copy_word) || is_copy_word(last_word) && !may_be_job
}

#[cfg(test)]
mod tests {
    use super::is_old_copy;
    use std::path::Path;

    #[test]
    fn names_of_old_copies() {
        for path in [
            "Backup/flink.yaml",
            "a/old/b/c.yml",
            "flink_old.yaml",
            "compose copy 2.yaml",
        ] {
            assert!(is_old_copy(Path::new(path)), "{path}");
        }
        for path in [
            "old.yaml",
            "copy/job.yaml",
            "orders-backup.yaml",
            "gold/threshold.yaml",
        ] {
            assert!(!is_old_copy(Path::new(path)), "{path}");
        }
    }
}
