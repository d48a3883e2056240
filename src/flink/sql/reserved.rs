//! The words that need backticks as names. `tests/oracle/sql.rs` gets them from the parser of each
//! Flink version.

use crate::flink::Version;
use std::collections::HashMap;
use std::sync::LazyLock;

/// For each word in upper case, the sorted versions that reserve it.
static VERSIONS: LazyLock<HashMap<&str, Vec<Version>>> = LazyLock::new(|| {
    let mut all = HashMap::new();
    for (versions, words) in include_str!("reserved.tsv")
        .lines()
        .filter_map(|line| line.split_once('\t'))
    {
        let versions: Vec<Version> = versions
            .split(' ')
            .filter_map(Version::of_release)
            .collect();
        all.extend(words.split(' ').map(|word| (word, versions.clone())));
    }
    all
});

pub(super) fn reserving_versions(word: &str) -> &'static [Version] {
    VERSIONS
        .get(word.to_ascii_uppercase().as_str())
        .map_or(&[], Vec::as_slice)
}
