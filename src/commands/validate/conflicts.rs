//! Finds files that disagree about a cluster, or whose releases share a finding. Each of them is
//! checked again, together with what the others say.

use super::check::PathResult;
use super::known_findings::ReleaseFinding;
use super::validate_run::ValidateRun;
use crate::flink::ClusterIdentity;
use std::collections::{BTreeMap, HashMap};

/// For each configuration that disagrees with others, by its title, what they say.
pub(super) fn find_conflicts(results: &[PathResult]) -> BTreeMap<String, Vec<ClusterIdentity>> {
    let all: Vec<&ClusterIdentity> = results.iter().flat_map(relatives).collect();
    ClusterIdentity::find_disagreements(&all)
}

/// For each finding of several releases, their files.
pub(super) fn find_shared(results: &[PathResult]) -> HashMap<ReleaseFinding, Vec<String>> {
    let mut shared: HashMap<ReleaseFinding, Vec<String>> = HashMap::new();
    for (finding, file) in results.iter().flat_map(|result| &result.of_releases) {
        let files = shared.entry(finding.clone()).or_default();
        if !files.contains(file) {
            files.push(file.clone());
        }
    }

    shared.retain(|_, files| files.len() > 1);
    shared
}

/// The indexes of the files that hold these configurations and findings.
pub(super) fn conflicting_files(results: &[PathResult], run: &ValidateRun<'_>) -> Vec<usize> {
    let is_conflicting = |result: &PathResult| {
        relatives(result).any(|relative| run.conflicts.contains_key(&relative.title))
            || result
                .of_releases
                .iter()
                .any(|(finding, _)| run.releases_by_finding.contains_key(finding))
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
    relatives(result).next().is_some() || !result.of_releases.is_empty()
}

/// What the configurations of a file say of their clusters.
fn relatives(result: &PathResult) -> impl Iterator<Item = &ClusterIdentity> {
    result
        .configs
        .iter()
        .filter_map(|config| config.relative.as_deref())
}
