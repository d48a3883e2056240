//! The last line of the report, if fctl does not know which Flink version reads the configuration.

use crate::flink::Version;
use crate::flink::target::{FactSource, Target};
use std::collections::BTreeSet;

/// The versions that fctl assumed.
#[derive(Debug, Default)]
pub(super) struct GuessedVersions {
    versions: BTreeSet<Version>,
    /// Configurations that were checked for such a version.
    count: usize,
    /// Why the cluster did not say its version, if it was asked.
    pub(super) no_answer: Option<String>,
}

/// The version that fctl assumes for a configuration. `None` if something names it, or if no version
/// would change the result.
pub(super) fn guessed_version(target: &Target) -> Option<Version> {
    let is_guessed = target.version_how == FactSource::Assumed;
    (is_guessed && !target.started.shows_no_settings()).then_some(target.version)
}

impl GuessedVersions {
    pub(super) fn add(&mut self, version: Option<Version>) {
        self.count += usize::from(version.is_some());
        self.versions.extend(version);
    }

    /// `VERSION GUESSED: fctl checked this configuration for Flink 1.20; ...`. `total` is the number of
    /// all configurations.
    pub(super) fn line(&self, total: usize) -> Option<String> {
        let versions: Vec<String> = self.versions.iter().map(ToString::to_string).collect();
        let what = match (self.count, total) {
            (0, _) => return None,
            (1, 1) => "this configuration".to_owned(),
            (count, _) if count == total => format!("{count} configurations"),
            (count, _) => format!("{count} of {total} configurations"),
        };
        let why = self.no_answer.as_ref();
        let why = why.map_or_else(String::new, |why| format!("{why}; so "));
        Some(format!(
            "VERSION GUESSED: {why}fctl checked {what} for Flink {}; name your cluster's version with --flink-version",
            versions.join(" or ")
        ))
    }
}
