//! A configuration that was read from a file, a manifest or the command line.

use super::project::Project;
use crate::advice::Advice;
use crate::cli::shared::TargetArgs;
use crate::config::manifest::StartedProcesses;
use crate::config::{Config, Source};
use crate::flink::target::{
    self, Choice, Completeness, Deployment, Discovery, Distribution, FactSource, Masters,
    Neighbours,
};
use crate::flink::version::NamedVersion;
use crate::flink::{Settings, Target, Version};
use crate::io::{Beside, Bounds};
use crate::report::File;
use crate::words::quoted;
use std::sync::Arc;

/// A configuration that was read, and what it means to Flink.
#[derive(Debug)]
pub(crate) struct LoadedConfig {
    /// The path as given.
    pub(crate) given: String,
    /// What named the path, for example `$FLINK_CONF_DIR`. `None` for the user.
    pub(crate) from: Option<String>,
    /// The text under the name that is shown.
    pub(crate) source: Source,
    /// Its entries, with those of `-D`.
    pub(crate) config: Config,
    /// The Flink version and the deployment that it is checked for.
    pub(crate) target: Target,
    pub(crate) settings: Settings,
    /// True if byte offsets of the text are those of the file.
    pub(crate) offsets_match: bool,
    /// True if a recursive search found it, and no key in it is one of Flink's.
    pub(crate) is_foreign: bool,
    /// The object that it is a part of, for example `FlinkDeployment orders`.
    pub(crate) manifest_part: Option<String>,
    /// The whole file. Its secrets are hidden wherever a part of it is shown.
    pub(crate) around: Option<File>,
    /// The files with values that were merged, if `source` is a joined text.
    pub(crate) joined_files: Vec<File>,
    /// The `fctl.toml` that applies to it.
    pub(crate) project: Option<Arc<Project>>,
    /// Where the files around it may be. `None` if they do not count.
    pub(super) bounds: Option<Bounds>,
}

/// How a configuration is read.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct LoadOptions {
    pub(crate) deployment: Option<Deployment>,
    /// Local paths count as shared storage (`--assume-shared`).
    pub(crate) assume_shared: bool,
    /// The Flink version of `fctl.toml`, for a file without its own.
    pub(crate) version: Option<NamedVersion>,
    /// True for a command about a cluster: it uses this file even if its Flink version would not
    /// read the file.
    pub(crate) named: bool,
    /// True if compose files and Dockerfiles around a file say how Flink gets it.
    pub(crate) uses_readers: bool,
    /// True if the templates of a chart are rendered with its default values.
    pub(crate) renders_charts: bool,
}

/// Sets the entries of `-D`.
pub(super) fn overlay(config: &mut Config, args: &TargetArgs) {
    for property in &args.dynamic {
        let (key, value) = property.split_once('=').unwrap_or((property, "true"));
        config.overlay(key, value);
    }
}

/// The Flink version and the deployment that a configuration is checked for.
pub(super) fn build_target(
    choice: Choice,
    config: &Config,
    beside: &Beside,
    args: &TargetArgs,
    options: LoadOptions,
) -> Target {
    let masters = beside.masters.as_ref();
    let masters = masters.map(|(name, bytes)| Masters::read(name, bytes));

    let mrs_given = args.distribution == Some(Distribution::Mrs);
    let (deployment, deployment_how) = match options.deployment {
        Some(deployment) => (deployment, FactSource::Given),
        None => target::deployment(config, masters.is_some(), mrs_given),
    };

    Target {
        version: choice.version,
        version_how: choice.how,
        reader: choice.reader,
        role: choice.role,
        discovery: Discovery::Named,
        deployment,
        deployment_how,
        distribution: args.distribution.unwrap_or(Distribution::Apache),
        assume_shared: options.assume_shared,
        masters,
        yarn: None,
        neighbours: Neighbours::default(),
        unread: Vec::new(),
        is_part: false,
        completeness: Completeness::default(),
        unread_values: Vec::new(),
        object: None,
        started: StartedProcesses::default(),
        java: None,
    }
}

impl LoadOptions {
    /// The Flink version of `fctl.toml`.
    pub(super) fn agreed(self) -> Option<(Version, FactSource)> {
        let how = FactSource::Detected("fctl.toml".to_owned());
        self.version.and_then(|named| named.checked_version(how))
    }
}

impl LoadedConfig {
    /// For example `orders.yaml (FlinkDeployment orders)`.
    pub(crate) fn title(&self) -> String {
        let name = &self.source.name;
        match &self.manifest_part {
            Some(within) => format!("{name} ({within})"),
            None => name.clone(),
        }
    }

    /// The advice if Flink does not load the configuration: the command that shows the findings.
    pub(crate) fn validate_advice(&self) -> Advice {
        let version = match self.target.version_how.word() {
            "given" => format!(" --flink-version {}", self.target.version),
            _ => String::new(),
        };
        let path = quoted(&self.given);
        Advice::run("to see why", format!("fctl validate{version} {path}"))
    }

    /// The file with its secrets marked, for reports.
    pub(crate) fn report_file(&self) -> File {
        let whole = self.around.clone();
        whole.unwrap_or_else(|| File::new(&self.source, &self.config))
    }
}
