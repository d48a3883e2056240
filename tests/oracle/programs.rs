//! Finds the programs that the suite runs in several versions.

use crate::jars::cache;
use std::path::PathBuf;

/// Each version of a program that `tests/run` has put into this directory of the cache.
pub(crate) fn versions_of(directory: &str, name: &str) -> Vec<PathBuf> {
    let versions = std::fs::read_dir(cache().join(directory)).expect(name);
    let programs: Vec<_> = versions
        .map(|entry| entry.expect("an entry").path().join("bin").join(name))
        .collect();
    assert!(!programs.is_empty(), "{name} is missing");
    programs
}
