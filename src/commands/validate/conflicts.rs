//! Finds files that disagree about a cluster. Each of them is checked again, together with what the
//! others say.

use super::check::PathResult;
use crate::flink::ClusterIdentity;
use std::collections::BTreeMap;

/// For each configuration that disagrees with others, by its title, what they say.
pub(super) fn find_conflicts(results: &[PathResult]) -> BTreeMap<String, Vec<ClusterIdentity>> {
    let all: Vec<&ClusterIdentity> = results.iter().flat_map(relatives).collect();
    ClusterIdentity::find_disagreements(&all)
}

/// The indexes of the files that hold these configurations.
pub(super) fn conflicting_files(
    results: &[PathResult],
    conflicts: &BTreeMap<String, Vec<ClusterIdentity>>,
) -> Vec<usize> {
    let is_conflicting = |result: &PathResult| {
        relatives(result).any(|relative| conflicts.contains_key(&relative.title))
    };
    results
        .iter()
        .enumerate()
        .filter(|(_, result)| is_conflicting(result))
        .map(|(index, _)| index)
        .collect()
}

/// False for a file that is surely not checked again.
pub(super) fn can_conflict(result: &PathResult) -> bool {
    relatives(result).next().is_some()
}

/// What the configurations of a file say of their clusters.
fn relatives(result: &PathResult) -> impl Iterator<Item = &ClusterIdentity> {
    result
        .configs
        .iter()
        .filter_map(|config| config.relative.as_deref())
}
