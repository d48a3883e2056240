//! Tells from the path of a file with values which other files it can be combined with.

use std::path::Path;

/// Each row has the names of one environment.
const ENVIRONMENTS: [&[&str]; 6] = [
    &["prod", "production", "prd"],
    &["staging", "stage", "stg", "preprod"],
    &["uat"],
    &["test", "testing", "qa"],
    &["dev", "development"],
    &["local", "kind", "minikube", "k3d"],
];

/// What a file with values is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValuesPurpose {
    /// `ci/small-values.yaml`, which chart-testing installs alone.
    TestInstallation,
    /// `values-prod.yaml` or `prod/values.yaml`, by the first name of the environment.
    Environment(&'static str),
    /// `values-common.yaml` or `values-ha.yaml`
    Unknown,
}

impl ValuesPurpose {
    /// `path` is without the directories that the file shares with its chart.
    pub fn of(path: &Path) -> Self {
        let text = path.to_string_lossy().to_ascii_lowercase();
        if path.starts_with("ci") && text.ends_with("-values.yaml") {
            return Self::TestInstallation;
        }

        let mut words = text.rsplit(|c: char| !c.is_ascii_alphanumeric());
        let names = words.find_map(|word| ENVIRONMENTS.into_iter().find(|row| row.contains(&word)));
        names.map_or(Self::Unknown, |names| Self::Environment(names[0]))
    }

    /// True if one release can have both files.
    pub fn can_be_combined(self, other: Self) -> bool {
        match (self, other) {
            (Self::TestInstallation, _) | (_, Self::TestInstallation) => false,
            (Self::Environment(own), Self::Environment(other)) => own == other,
            _ => true,
        }
    }
}
