//! A chart is rendered once more for each file with values. The report only gets the errors and
//! warnings that neither the default values nor that file alone show.

use super::checked_config::{CheckedConfig, findings, unique_part};
use super::known_findings::KnownFindings;
use super::validate_run::{ValidateRun, load_configs};
use crate::commands::gather::LoadedConfig;
use crate::commands::host::MachineInput;
use crate::config::manifest::file_name;
use crate::error::Error;
use crate::report::{Diagnostic, File, Report, Severity};
use std::collections::{HashMap, HashSet};

/// Takes out what a template prints with other values, and returns those configurations that have
/// new findings.
pub(super) fn check_releases(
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
            *part = format!("{part} with {}", short_name(&file.given));
        }
        let part = unique_part(&loaded, &mut part_counts);
        let mut config = CheckedConfig::new(loaded, part, run, |report| {
            reported.keep_new(report);
            known.remove_from(report);
        });
        name_values(&file.given, &mut config.report);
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

/// The lines that have an error or a warning, each with its rule.
#[derive(Default)]
struct ReportedLines(HashSet<RuleInLine>);

#[derive(PartialEq, Eq, Hash)]
struct RuleInLine {
    rule: &'static str,
    file: String,
    line: Option<usize>,
}

impl RuleInLine {
    fn of(finding: &Diagnostic, files: &[File]) -> Option<Self> {
        let (index, span) = finding.site.in_file()?;
        let source = &files[index].source;
        Some(Self {
            rule: finding.rule,
            file: source.name.clone(),
            line: span.map(|span| source.position(span.start).line),
        })
    }
}

impl ReportedLines {
    fn add(&mut self, findings: &[Diagnostic], files: &[File]) {
        let serious = findings
            .iter()
            .filter(|finding| finding.severity > Severity::Info);
        self.0
            .extend(serious.filter_map(|finding| RuleInLine::of(finding, files)));
    }

    /// Keeps the errors and warnings of a release that are new.
    fn keep_new(&self, report: &mut Report) {
        report.diagnostics.retain(|finding| {
            let place = RuleInLine::of(finding, &report.files);
            finding.severity > Severity::Info && place.is_none_or(|place| !self.0.contains(&place))
        });
    }
}

/// Says with which values a finding in another file of the chart appears.
fn name_values(values_file: &str, report: &mut Report) {
    for finding in &mut report.diagnostics {
        let place = RuleInLine::of(finding, &report.files);
        if place.is_none_or(|place| place.file != values_file) {
            let start = format!("with {}, ", short_name(values_file));
            finding.message.fact.insert_str(0, &start);
        }
    }
}

/// `prod/values.yaml` for `deploy/prod/values.yaml`. A baseline must not depend on the directory in
/// which fctl runs, so a name such as `values-prod.yaml` stands alone.
fn short_name(values_file: &str) -> String {
    let name = file_name(values_file);
    let directory = values_file
        .rsplit('/')
        .nth(1)
        .filter(|_| name == "values.yaml");
    directory.map_or_else(
        || name.to_owned(),
        |directory| format!("{directory}/{name}"),
    )
}
