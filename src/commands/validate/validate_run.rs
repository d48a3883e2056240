//! The files and settings of one run of `fctl validate`.

use super::baseline::Baseline;
use super::known_findings::ReleaseFinding;
use super::reported_alone::ReportedAlone;
use crate::cli::Validate;
use crate::cli::shared::FailOn;
use crate::commands::gather::{self, LoadOptions, LoadedConfig};
use crate::commands::host::MachineInput;
use crate::error::Error;
use crate::flink::ClusterIdentity;
use crate::io::{Beside, ConfigFile};
use crate::report::{Format, Severity, Style};
use crate::rules::Selection;
use crate::rules::list::RULES;
use std::collections::{BTreeMap, HashMap};
use std::path::PathBuf;

/// With more files, or more findings in one file, the text report does not quote the lines of each
/// finding.
pub(super) const MAX_QUOTED: usize = 100;

/// A file to check.
pub(super) struct InputFile {
    pub(super) file: ConfigFile,
    /// Where the path came from, for example `$FLINK_CONF_DIR`; `None` if the user named it.
    pub(super) from: Option<String>,
}

impl InputFile {
    /// For `--values`, whose files are read together.
    pub(super) fn of_values(paths: &[String]) -> Self {
        Self {
            file: ConfigFile::new(
                paths.join(", "),
                paths.last().map(PathBuf::from),
                Beside::default(),
            ),
            from: None,
        }
    }
}

/// What is the same for every file.
pub(super) struct ValidateRun<'a> {
    pub(super) args: &'a Validate,
    pub(super) style: Style,
    pub(super) baseline: Option<Baseline>,
    pub(super) files: &'a [InputFile],
    /// By the name of the file. Many overlays can use one file.
    pub(super) reported_alone: gather::Cache<String, ReportedAlone>,
    /// Whether the report may have a table for each configuration.
    pub(super) has_tables: bool,
    /// For each configuration that disagrees with others, by its title, what they say. Empty in the
    /// first pass.
    pub(super) conflicts: BTreeMap<String, Vec<ClusterIdentity>>,
    /// For each finding of several releases, their files. Empty in the first pass.
    pub(super) releases_by_finding: HashMap<ReleaseFinding, Vec<String>>,
    /// The format in which findings are rendered: a short one if there are many files.
    pub(super) format: Format,
    /// The directory from which the service that reads the report looks for files.
    pub(super) checkout: Option<PathBuf>,
}

impl ValidateRun<'_> {
    /// `None` for a file that the search has left out, for example because Git ignores it.
    pub(super) fn searched_file(&self, name: &str) -> Option<&ConfigFile> {
        self.files
            .iter()
            .map(|input| &input.file)
            .find(|file| file.given == name)
    }

    /// The rules for a configuration.
    ///
    /// `--select` replaces the selection of `fctl.toml`. A rule that either of the two ignores is
    /// ignored.
    pub(super) fn selection(&self, loaded: &LoadedConfig) -> Selection {
        let (mut select, mut ignore) = (self.args.select.clone(), self.args.ignore.clone());
        if let Some(project) = &loaded.project {
            if select.is_empty() {
                select.clone_from(&project.select);
            }
            ignore.extend(project.ignored(&loaded.source.name));
            ignore.extend(
                loaded
                    .source
                    .values_file()
                    .into_iter()
                    .flat_map(|file| project.ignored(file)),
            );
        }
        // Both sources of names were checked when they were read.
        Selection::new(RULES, &select, &ignore).unwrap_or_default()
    }

    /// Which findings make the exit code 1.
    pub(super) fn fail_on(&self, loaded: &LoadedConfig) -> FailOn {
        let project = loaded.project.as_ref();
        let default = project.and_then(|project| project.fail_on);
        self.args.fail_on.or(default).unwrap_or(FailOn::Warning)
    }

    /// The severity of the weakest findings that are reported.
    pub(super) fn min_severity(&self, loaded: &LoadedConfig) -> Severity {
        let project = loaded.project.as_ref();
        let default = project.and_then(|project| project.min_severity);
        self.args.min_severity.or(default).unwrap_or(Severity::Info)
    }
}

/// Loads every configuration in a file.
pub(super) fn load_configs(
    file: &ConfigFile,
    from: Option<String>,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> Result<Vec<Result<LoadedConfig, Error>>, Error> {
    let options = LoadOptions {
        deployment: run.args.deployment,
        assume_shared: run.args.assume_shared,
        uses_readers: true,
        // Edits are made in each file alone.
        renders_charts: !run.args.fix && !run.args.diff && file.text_override.is_none(),
        ..LoadOptions::default()
    };
    let args = &run.args;
    if args.values.is_empty() {
        gather::load_configs(file, from, &args.target, options, input)
    } else {
        gather::load_values(file, &args.values, &args.target, options)
    }
}
