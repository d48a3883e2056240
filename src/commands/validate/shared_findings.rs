//! Several overlays or releases can have one finding, for example in a patch that they share. The
//! first of them reports it and names the others. A baseline still has an entry for each.

use super::checked_config::CheckedConfig;
use super::known_findings::{KnownFinding, ReleaseFinding};
use super::other_values::{file_of, short_name};
use super::validate_run::ValidateRun;
use std::collections::HashSet;

/// A message names at most so many releases.
const MOST_NAMES: usize = 3;

/// Says with which values each finding appears, and removes those that an earlier release reports.
/// Returns all findings, each with the file of the release.
pub(super) fn name_releases(
    config: &mut CheckedConfig,
    run: &ValidateRun<'_>,
) -> Vec<(ReleaseFinding, String)> {
    let own = config
        .loaded
        .source
        .values_file()
        .unwrap_or_default()
        .to_owned();
    let (files, fail_on) = (&config.report.files, run.fail_on(&config.loaded));
    let mut all = Vec::new();

    config.report.diagnostics.retain_mut(|finding| {
        let key = KnownFinding::of(finding, files).map(|known| ReleaseFinding {
            known,
            fails: fail_on.counts(finding.severity),
        });
        let releases = key
            .as_ref()
            .and_then(|key| run.releases_by_finding.get(key));
        let releases = releases.map_or(std::slice::from_ref(&own), Vec::as_slice);
        all.extend(key.map(|key| (key, own.clone())));

        if releases != [file_of(finding, files)] {
            finding.message.fact.insert_str(0, &releases_text(releases));
        }
        releases.first() == Some(&own)
    });
    all
}

/// `with dev/kustomization.yaml or prod/kustomization.yaml, `
fn releases_text(files: &[String]) -> String {
    let shown = &files[..files.len().min(MOST_NAMES)];
    let mut names: Vec<String> = shown.iter().map(|file| short_name(file)).collect();
    if names.iter().collect::<HashSet<_>>().len() < names.len() {
        names = shown.to_vec();
    }

    if files.len() > MOST_NAMES {
        names.push(format!("{} more", files.len() - MOST_NAMES));
    }
    format!("with {}, ", names.join(" or "))
}
