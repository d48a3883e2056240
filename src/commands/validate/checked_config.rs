//! Runs the rules on one configuration, and renders its findings for the report.

use super::baseline::Baseline;
use super::guessed_version::guessed_version;
use super::overview::ConfigTexts;
use super::rendered;
use super::repeated::PartOfFile;
use super::stats::FindingStats;
use super::validate_run::{MAX_QUOTED, ValidateRun};
use crate::commands::config::data::{self, ShownOptions};
use crate::commands::config::verdict;
use crate::commands::gather::LoadedConfig;
use crate::config::Config;
use crate::flink::catalogue;
use crate::flink::which_file::names_option;
use crate::flink::{ClusterIdentity, Version};
use crate::io::{self};
use crate::report::folded::Notes;
use crate::report::{Diagnostic, File, Format, RenderedFindings, Report, Severity, json};
use crate::rules::mitigations::soften_by_repository;
use crate::rules::{self, MergeContext, Selection, Subject};
use std::collections::HashMap;
use std::path::Path;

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

/// A configuration with its findings, before they are rendered.
pub(super) struct CheckedConfig {
    pub(super) loaded: LoadedConfig,
    pub(super) report: Report,
    relative: Option<ClusterIdentity>,
    /// The findings of this configuration, also those that another one in the file has, too.
    own_stats: FindingStats,
    pub(super) known: usize,
    baseline: Baseline,
}

impl CheckedConfig {
    /// Runs the rules, without the findings that are known.
    pub(super) fn new(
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

    pub(super) fn part_of_file(&mut self) -> PartOfFile<'_> {
        let object = self.loaded.target.object.as_deref();
        let is_of_cluster = |kind: &str| kind == "ConfigMap" || kind.starts_with("Flink");
        PartOfFile {
            report: &mut self.report,
            is_cluster: object.is_some_and(|object| is_of_cluster(&object.kind)),
        }
    }

    /// Renders the findings.
    pub(super) fn finish(self, run: &ValidateRun<'_>) -> ConfigResult {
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
    let mut findings = rules::file_checks::run(rules::list::RULES, &subject, selection);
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

/// The name of the part of the file that has the configuration. Objects in two namespaces can have
/// the same name, so every further one gets a number.
pub(super) fn unique_part(
    loaded: &LoadedConfig,
    counts: &mut HashMap<String, usize>,
) -> Option<String> {
    let part = loaded.manifest_part.clone()?;
    let count = counts.entry(part.clone()).or_default();
    *count += 1;
    if *count == 1 {
        return Some(part);
    }
    Some(format!("{part} ({count})"))
}
