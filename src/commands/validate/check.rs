//! Checks every configuration in one file, and renders its findings for the report.

use super::baseline::Baseline;
use super::guessed_version::guessed_version;
use super::known_findings::KnownFindings;
use super::other_values::{self, ReportedLines};
use super::overview::ConfigTexts;
use super::rendered;
use super::repeated::{PartOfFile, merge_repeated};
use super::stats::{AvailableFixes, FindingStats};
use crate::cli::Validate;
use crate::cli::shared::FailOn;
use crate::commands::config::data::{self, ShownOptions};
use crate::commands::config::verdict;
use crate::commands::gather::{self, LoadOptions, LoadedConfig};
use crate::commands::host::MachineInput;
use crate::config::{Config, Reader, decode};
use crate::error::Error;
use crate::flink::catalogue;
use crate::flink::which_file::names_option;
use crate::flink::{ClusterIdentity, Version};
use crate::io::{self, Beside, ConfigFile};
use crate::report::folded::Notes;
use crate::report::{Diagnostic, File, Format, RenderedFindings, Report, Severity, Style, json};
use crate::rules::mitigations::soften_by_repository;
use crate::rules::{self, MergeContext, RULES, Selection, Subject};
use std::collections::{BTreeMap, HashMap};
use std::path::{Path, PathBuf};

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
    /// Whether the report may have a table for each configuration.
    pub(super) has_tables: bool,
    /// For each configuration that disagrees with others, by its title, what they say. Empty in the
    /// first pass.
    pub(super) conflicts: BTreeMap<String, Vec<ClusterIdentity>>,
    /// The format in which findings are rendered: a short one if there are many files.
    pub(super) format: Format,
    /// The directory from which the service that reads the report looks for files.
    pub(super) checkout: Option<PathBuf>,
}

impl ValidateRun<'_> {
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
    fn fail_on(&self, loaded: &LoadedConfig) -> FailOn {
        let project = loaded.project.as_ref();
        let default = project.and_then(|project| project.fail_on);
        self.args.fail_on.or(default).unwrap_or(FailOn::Warning)
    }

    /// The severity of the weakest findings that are reported.
    fn min_severity(&self, loaded: &LoadedConfig) -> Severity {
        let project = loaded.project.as_ref();
        let default = project.and_then(|project| project.min_severity);
        self.args.min_severity.or(default).unwrap_or(Severity::Info)
    }
}

/// What the report keeps of a configuration.
pub(super) struct ConfigResult {
    /// The name of the file.
    pub(super) file: String,
    /// The names of the files that were merged, if there are several.
    pub(super) merged_files: Vec<String>,
    pub(super) texts: ConfigTexts,
    pub(super) piece: RenderedFindings,
    pub(super) notes: Notes,
    pub(super) stats: FindingStats,
    /// True if a finding makes the exit code 1.
    pub(super) fails: bool,
    /// Number of findings that the baseline hides.
    pub(super) known: usize,
    /// Weaker findings were left out.
    pub(super) min_severity: Severity,
    pub(super) is_without_ha: bool,
    /// False for a file that Flink reads, but that sets none of its options.
    pub(super) sets_options: bool,
    /// The Flink version, if fctl assumed it.
    pub(super) guessed_version: Option<Version>,
    /// What the configuration says about its cluster.
    pub(super) relative: Option<Box<ClusterIdentity>>,
    /// The findings that `--update-baseline` writes.
    pub(super) baseline: Baseline,
}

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

            checked_configs.extend(releases);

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

/// Takes out what a template prints with other values, and returns those configurations that have
/// new findings.
fn check_releases(
    configs: &mut Vec<Result<LoadedConfig, Error>>,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> Vec<CheckedConfig> {
    let is_release = |loaded: &LoadedConfig| loaded.source.values_file().is_some();
    let releases: Vec<_> = configs
        .extract_if(.., |config| config.as_ref().is_ok_and(is_release))
        .flatten()
        .collect();
    if releases.is_empty() {
        return Vec::new();
    }

    let mut reported = ReportedLines::default();
    add_reported(configs, run, &mut reported);

    let mut checked = Vec::new();
    let mut part_counts = HashMap::new();
    let mut known_by_file = HashMap::new();
    for mut loaded in releases {
        // The search leaves out what Git ignores.
        let mut files = run.files.iter().map(|input| &input.file);
        let Some(file) =
            files.find(|file| Some(file.given.as_str()) == loaded.source.values_file())
        else {
            continue;
        };
        let known = known_by_file.entry(&file.given).or_insert_with(|| {
            let alone = load_configs(file, None, run, input).unwrap_or_default();
            add_reported(&alone, run, &mut reported);
            KnownFindings::default()
        });

        if let Some(part) = &mut loaded.manifest_part {
            *part = format!("{part} with {}", other_values::short_name(&file.given));
        }
        let part = unique_part(&loaded, &mut part_counts);
        let mut config = CheckedConfig::new(loaded, part, run, |report| {
            reported.keep_new(report);
            known.remove_from(report);
        });
        other_values::name_values(&file.given, &mut config.report);
        if config.known > 0 || !config.report.diagnostics.is_empty() {
            checked.push(config);
        }
    }
    checked
}

fn add_reported(
    configs: &[Result<LoadedConfig, Error>],
    run: &ValidateRun<'_>,
    reported: &mut ReportedLines,
) {
    for loaded in configs.iter().flatten() {
        let mut files = Vec::new();
        let found = findings(loaded, &[], &run.selection(loaded), &mut files);
        reported.add(&found, &files);
    }
}

/// The name of the part of the file that has the configuration. Objects in two namespaces can have
/// the same name, so every further one gets a number.
fn unique_part(loaded: &LoadedConfig, counts: &mut HashMap<String, usize>) -> Option<String> {
    let part = loaded.manifest_part.clone()?;
    let count = counts.entry(part.clone()).or_default();
    *count += 1;
    if *count == 1 {
        return Some(part);
    }
    Some(format!("{part} ({count})"))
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

/// A configuration with its findings, before they are rendered.
struct CheckedConfig {
    loaded: LoadedConfig,
    report: Report,
    relative: Option<ClusterIdentity>,
    /// The findings of this configuration, also those that another one in the file has, too.
    own_stats: FindingStats,
    known: usize,
    baseline: Baseline,
}

impl CheckedConfig {
    /// Runs the rules, without the findings that are known.
    fn new(
        loaded: LoadedConfig,
        part_of_file: Option<String>,
        run: &ValidateRun<'_>,
        remove_reported: impl FnOnce(&mut Report),
    ) -> Self {
        let relatives = relatives(&loaded, run);
        let selection = run.selection(&loaded);
        let mut report = Report {
            part_of_file,
            ..Report::default()
        };
        report.diagnostics = findings(&loaded, &relatives, &selection, &mut report.files);
        remove_reported(&mut report);

        let (baseline, known) = apply_baseline(&mut report, &loaded, run);
        merge_findings(&loaded, run.min_severity(&loaded), &mut report);
        Self {
            own_stats: FindingStats::of(&report.diagnostics),
            relative: relatives.into_iter().next(),
            loaded,
            report,
            known,
            baseline,
        }
    }

    fn part_of_file(&mut self) -> PartOfFile<'_> {
        let object = self.loaded.target.object.as_deref();
        let is_of_cluster = |kind: &str| kind == "ConfigMap" || kind.starts_with("Flink");
        PartOfFile {
            report: &mut self.report,
            is_cluster: object.is_some_and(|object| is_of_cluster(&object.kind)),
        }
    }

    /// Renders the findings.
    fn finish(self, run: &ValidateRun<'_>) -> ConfigResult {
        let Self {
            mut loaded,
            mut report,
            ..
        } = self;
        loaded.remove_dropped_options();

        let args = run.args;
        let stats = FindingStats::of(&report.diagnostics);
        let fail_on = run.fail_on(&loaded);
        let fails = stats
            .worst
            .is_some_and(|(severity, _)| fail_on.counts(severity));

        let mut texts = ConfigTexts::default();
        let mut notes = Notes::default();
        if args.format == Format::Text {
            texts = if run.has_tables {
                ConfigTexts::new(&loaded, &self.own_stats, args.verbose)
            } else {
                ConfigTexts::short(&loaded, &self.own_stats)
            };
            // People read the worst findings first, and infos only in a short form.
            report
                .diagnostics
                .sort_by_key(|finding| std::cmp::Reverse(finding.severity));
            if !args.verbose {
                notes = Notes::take_from(&mut report, rules::cost_rank);
                if !loaded.joined_files.is_empty() {
                    notes.name_files();
                }
            }
        }
        // Each template of a rendered chart counts as one file.
        let merged_files = loaded.joined_files.iter();
        let merged_files = merged_files.filter(|_| !loaded.source.is_rendered());
        let names = merged_files.map(|file| file.source.name.clone());

        ConfigResult {
            file: loaded.source.name.clone(),
            merged_files: names.collect(),
            texts,
            piece: render(&loaded, &report, run),
            notes,
            stats,
            fails,
            known: self.known,
            min_severity: run.min_severity(&loaded),
            is_without_ha: verdict::is_without_ha(&loaded),
            sets_options: loaded.manifest_part.is_some()
                || names_option(&loaded.source.text, &loaded.config),
            guessed_version: guessed_version(&loaded.target),
            relative: self.relative.map(Box::new),
            baseline: self.baseline,
        }
    }
}

/// Leaves one finding for each cause, and none below the severity.
///
/// Ignore comments and baselines are about single findings, so this comes after them.
fn merge_findings(loaded: &LoadedConfig, min_severity: Severity, report: &mut Report) {
    let context = MergeContext {
        config: &loaded.config,
        settings: &loaded.settings,
        target: &loaded.target,
        files: &report.files,
    };
    rules::merge_effects(context, &mut report.diagnostics);
    rules::merge_same_mistakes(&mut report.diagnostics);
    report
        .diagnostics
        .retain(|finding| finding.severity >= min_severity);
}

/// Renders the findings of a configuration, and for JSON its object.
fn render(loaded: &LoadedConfig, report: &Report, run: &ValidateRun<'_>) -> RenderedFindings {
    let data = if run.args.format == Format::Json {
        json::masked_json(&data::config_data(loaded, ShownOptions::Hidden))
    } else {
        String::new()
    };

    let has_many = report.diagnostics.len() > MAX_QUOTED;
    let format = if run.format == Format::Text && has_many && !run.args.verbose {
        Format::Concise
    } else {
        run.format
    };

    RenderedFindings {
        findings: format.render_findings(report, run.style).into(),
        data: data.into(),
    }
}

/// Removes the findings of the baseline from the report.
///
/// Returns the findings for `--update-baseline`, and how many were removed.
fn apply_baseline(
    report: &mut Report,
    loaded: &LoadedConfig,
    run: &ValidateRun<'_>,
) -> (Baseline, usize) {
    // A baseline names files from its own directory, because fctl may run in another one next time.
    if let Some(baseline) = &run.args.baseline {
        let parent = Path::new(baseline).parent();
        let directory = parent
            .filter(|parent| !parent.as_os_str().is_empty())
            .unwrap_or(Path::new("."));
        rename_files(Some(directory), &mut report.files);
    }

    let new_baseline = if run.args.update_baseline {
        Baseline::of(report, &loaded.source)
    } else {
        Baseline::default()
    };

    let old_baseline = run.baseline.as_ref();
    let known = old_baseline.map_or(0, |baseline| baseline.remove_known(report, &loaded.source));

    // The report names them as the user or the service that reads it does.
    if run.args.baseline.is_some() || run.checkout.is_some() {
        rename_files(run.checkout.as_deref(), &mut report.files);
    }
    (new_baseline, known)
}

/// Names files relative to a directory. A file outside of it keeps its own name.
fn rename_files(directory: Option<&Path>, files: &mut [File]) {
    for file in files {
        let own_name = &file.source.name;
        let name = directory.and_then(|directory| io::below(directory, own_name));
        file.name = name.unwrap_or_else(|| own_name.trim_start_matches("./").to_owned());
    }
}

/// What a configuration says about its cluster, and then what the others say that disagree with it.
fn relatives(loaded: &LoadedConfig, run: &ValidateRun<'_>) -> Vec<ClusterIdentity> {
    let part = loaded.manifest_part.as_deref().unwrap_or("");
    let identity = ClusterIdentity::of(
        loaded.title(),
        loaded.source.name.as_str(),
        part,
        &loaded.config,
        &loaded.settings,
        &loaded.target,
    );
    // The releases of a chart run in different places, so they can have the same names.
    let Some(own) = identity.filter(|_| loaded.source.values_file().is_none()) else {
        return Vec::new();
    };

    let others = run.conflicts.get(&own.title).cloned().unwrap_or_default();
    std::iter::once(own).chain(others).collect()
}

/// The findings of the selected rules. The files to which they point are added to `files`.
pub(crate) fn findings(
    loaded: &LoadedConfig,
    relatives: &[ClusterIdentity],
    selection: &Selection,
    files: &mut Vec<File>,
) -> Vec<Diagnostic> {
    let file = files.len();
    files.push(loaded.report_file());
    let masters = loaded.target.masters.as_ref();
    let masters_file = masters.map(|masters| {
        files.push(File::new(&masters.source, &Config::refused(String::new())));
        file + 1
    });

    let own_file = files[file].clone();
    let set_options = catalogue::set_options(&loaded.config, loaded.target.version);
    let subject = Subject {
        set_options: &set_options,
        file,
        source: &loaded.source,
        whole_file: &own_file,
        config: &loaded.config,
        settings: &loaded.settings,
        target: &loaded.target,
        relatives,
        masters_file,
        is_embedded: loaded.manifest_part.is_some(),
        fixable: loaded.offsets_match && loaded.source.name != "<stdin>",
    };
    let mut findings = rules::run(&subject, selection);
    soften_by_repository(&subject, &mut findings, || loaded.repository_use());
    if loaded.source.is_rendered() {
        rendered::remove_uncertain(&loaded.source, &mut findings);
    }
    if !loaded.joined_files.is_empty() {
        files.truncate(file);
        files.extend(loaded.joined_files.iter().cloned());
        for finding in &mut findings {
            finding.move_into_files(&loaded.source, file);
        }
        rendered::remove_ignored(files, &mut findings);
    }
    findings
}
