//! Checks every configuration in one file.

use super::checked_config::{CheckedConfig, ConfigResult, unique_part};
use super::known_findings::{KnownFindings, ReleaseFinding};
use super::other_values::check_releases;
use super::repeated::merge_repeated;
use super::shared_findings::name_releases;
use super::stats::AvailableFixes;
use super::validate_run::{InputFile, ValidateRun, load_configs};
use crate::commands::host::MachineInput;
use crate::config::{Reader, decode};
use crate::error::Error;
use crate::io::{self, ConfigFile};
use crate::report::Format;
use std::collections::HashMap;

/// What `--fix` or `--diff` did with a file.
#[derive(Debug, Default)]
pub(super) struct AppliedFixes {
    /// Findings that are fixed.
    pub(super) count: usize,
    /// What changes, without secrets.
    pub(super) diff: String,
    /// The new text of the file; `None` if it is unchanged.
    pub(super) text: Option<Vec<u8>>,
}

/// The result for one file.
#[derive(Default)]
pub(super) struct PathResult {
    pub(super) configs: Vec<ConfigResult>,
    /// The findings of overlays and releases, each with the file of the release.
    pub(super) of_releases: Vec<(ReleaseFinding, String)>,
    pub(super) errors: Vec<Error>,
    /// Files that a recursive search found and that fctl never checks, each with the reason.
    pub(super) left_out: Vec<(String, String)>,
    /// Number of files that a recursive search found and that are not Flink's.
    pub(super) foreign: usize,
    pub(super) fixes: AppliedFixes,
    pub(super) available_fixes: AvailableFixes,
}

impl PathResult {
    /// Adds an error. A file that fctl does not check is only an error if the user named it.
    pub(super) fn fail(&mut self, error: Error, by_walk: bool) {
        match error {
            Error::NotJudged { path, reason, .. } if by_walk => self.left_out.push((path, reason)),
            error => self.errors.push(error),
        }
    }
}

/// Checks every configuration in a file.
pub(super) fn check_file(
    input_file: &InputFile,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> PathResult {
    let file = &input_file.file;
    let mut result = PathResult::default();

    match load_configs(file, input_file.from.clone(), run, input) {
        Ok(mut configs) => {
            let releases = check_releases(&mut configs, run, input);
            let mut checked_configs = Vec::new();
            let mut part_counts = HashMap::new();
            let mut known_findings = KnownFindings::default();
            for config in configs {
                match config {
                    Ok(loaded) if loaded.is_foreign => result.foreign += 1,
                    Ok(loaded) => {
                        let part = unique_part(&loaded, &mut part_counts);
                        // People read this in the table.
                        let unknown_version = loaded.target.unknown_version();
                        let is_shown = run.args.format != Format::Text;
                        result.left_out.extend(unknown_version.filter(|_| is_shown));
                        let unread = loaded.target.unread.iter().cloned();
                        result.left_out.extend(unread);

                        let is_joined = !loaded.joined_files.is_empty();
                        let checked = CheckedConfig::new(loaded, part, run, |report| {
                            if is_joined {
                                known_findings.remove_from(report);
                            }
                        });
                        checked_configs.push(checked);
                    }
                    Err(error) => result.fail(error, file.by_walk),
                }
            }

            for mut release in releases {
                result.of_releases.extend(name_releases(&mut release, run));
                checked_configs.push(release);
            }

            // Each release of a helmfile has files of its own.
            let is_part = |config: &&mut CheckedConfig| config.loaded.joined_files.is_empty();
            let parts = checked_configs.iter_mut().filter(is_part);
            merge_repeated(&mut parts.map(CheckedConfig::part_of_file).collect::<Vec<_>>());
            let finished = checked_configs.into_iter().map(|config| config.finish(run));
            // Most files hold one configuration. With ten thousand files, spare room would add up.
            result.configs.reserve_exact(finished.len());
            result.configs.extend(finished);
        }
        Err(error @ Error::NotJudged { .. }) => result.fail(error, file.by_walk),
        Err(_) if is_foreign_binary(file) => result.foreign += 1,
        Err(error) => result.errors.push(error),
    }
    result
}

/// True for a binary `config.yaml` that a recursive search found. Such a file belongs to another
/// program. A file that the user named must be readable.
fn is_foreign_binary(file: &ConfigFile) -> bool {
    let may_be_foreign = file.by_walk && file.given.ends_with("config.yaml") && !file.beside.legacy;
    if !may_be_foreign {
        return false;
    }
    let Some(Ok(bytes)) = file.file.as_deref().map(io::read_file) else {
        return false;
    };
    decode::binary_reason(&bytes, Reader::Yaml).is_some()
}
