//! A chart is rendered once more for each file with values, and each overlay of kustomize is built.
//! Of these releases, the report only gets the errors and warnings that their files alone do not
//! show.

use super::checked_config::{CheckedConfig, findings, unique_part};
use super::known_findings::KnownFindings;
use super::reported_alone::ReportedAlone;
use super::validate_run::{ValidateRun, load_configs};
use crate::commands::gather::{LoadedConfig, Project, is_kustomization, is_yaml};
use crate::commands::host::MachineInput;
use crate::config::manifest::file_name;
use crate::error::Error;
use crate::report::{Diagnostic, File, Report, Severity};
use crate::rules::Selection;
use crate::rules::list::RULES;
use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::sync::Arc;

/// Takes out what a template prints with other values, and returns those configurations that have
/// new findings.
pub(super) fn check_releases(
    configs: &mut Vec<Result<LoadedConfig, Error>>,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> Vec<CheckedConfig> {
    let releases: Vec<_> = configs
        .extract_if(.., |config| config.as_ref().is_ok_and(is_release))
        .flatten()
        .collect();
    if releases.is_empty() {
        return Vec::new();
    }

    let with_defaults = reported_alone(configs);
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
        let (known, of_files) = known_by_file.entry(&file.given).or_insert_with(|| {
            (
                KnownFindings::default(),
                check_files_alone(&loaded, run, input),
            )
        });
        let is_overlay = is_kustomization(Path::new(&loaded.source.name));

        let is_new = |finding: &Diagnostic, files: &[File]| {
            let mut all = of_files.iter().map(Arc::as_ref).chain([&with_defaults]);
            finding.severity > Severity::Info
                && !all.any(|alone| {
                    alone.has_line_of(finding, files) || is_overlay && alone.has_moved(finding)
                })
                && (!is_overlay || is_wanted_in_file(finding, files, run))
        };

        if let Some(part) = &mut loaded.manifest_part {
            *part = format!("{part} with {}", short_name(&file.given));
        }
        let part = unique_part(&loaded, &mut part_counts);
        let mut config = CheckedConfig::new(loaded, part, run, |report| {
            report
                .diagnostics
                .retain(|finding| is_new(finding, &report.files));
            known.remove_from(report);
        });
        name_values(&file.given, &mut config.report);
        if config.known > 0 || !config.report.diagnostics.is_empty() {
            checked.push(config);
        }
    }
    checked
}

fn is_release(loaded: &LoadedConfig) -> bool {
    loaded.source.values_file().is_some()
}

/// Checks the file with the values for a chart, or all files of an overlay.
fn check_files_alone(
    release: &LoadedConfig,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> Vec<Arc<ReportedAlone>> {
    let own_name = release.source.name.as_str();
    let names: HashSet<&str> = if is_kustomization(Path::new(own_name)) {
        let names = release
            .joined_files
            .iter()
            .map(|file| file.source.name.as_str());
        names.filter(|name| *name != own_name).collect()
    } else {
        release.source.values_file().into_iter().collect()
    };

    let files = run.files.iter().map(|input| &input.file);
    files
        .filter(|file| names.contains(file.given.as_str()))
        .map(|file| {
            let check =
                || reported_alone(&load_configs(file, None, run, input).unwrap_or_default());
            run.reported_alone.get(file.given.clone(), check)
        })
        .collect()
}

/// Runs all rules: a finding that `fctl.toml` ignores in a file must not come back with a release.
fn reported_alone(configs: &[Result<LoadedConfig, Error>]) -> ReportedAlone {
    let mut reported = ReportedAlone::default();
    for loaded in configs
        .iter()
        .flatten()
        .filter(|loaded| !is_release(loaded))
    {
        let is_one_object = loaded
            .target
            .object
            .as_ref()
            .is_some_and(|object| object.is_deployment());
        let mut files = Vec::new();
        for finding in findings(loaded, &[], &Selection::default(), &mut files) {
            reported.add(&finding, &files, is_one_object);
        }
    }
    reported
}

/// False if the search has left out the YAML file with the finding, or if the rule is ignored for
/// that file or for the whole overlay. The kustomization is the first of `files`.
fn is_wanted_in_file(finding: &Diagnostic, files: &[File], run: &ValidateRun<'_>) -> bool {
    let ignores_rule = |file: &File| {
        [finding.rule, finding.name]
            .iter()
            .any(|rule| file.comments().ignores_in_file(rule))
    };
    if files.first().is_some_and(ignores_rule) {
        return false;
    }

    let name = file_of(finding, files);
    let is_searched =
        !is_yaml(Path::new(name)) || run.files.iter().any(|input| input.file.given == name);

    let project = Project::of(Some(Path::new(name))).ok().flatten();
    let ignored = project
        .map(|project| project.ignored(name))
        .unwrap_or_default();
    let selection = Selection::new(RULES, &[], &ignored).unwrap_or_default();
    is_searched
        && RULES
            .iter()
            .any(|rule| rule.id == finding.rule && selection.takes(rule))
}

fn file_of<'a>(finding: &Diagnostic, files: &'a [File]) -> &'a str {
    finding
        .site
        .in_file()
        .map_or("", |(index, _)| &files[index].source.name)
}

/// Says with which values a finding in another file of the chart appears.
fn name_values(values_file: &str, report: &mut Report) {
    for finding in &mut report.diagnostics {
        if file_of(finding, &report.files) != values_file {
            let start = format!("with {}, ", short_name(values_file));
            finding.message.fact.insert_str(0, &start);
        }
    }
}

/// `prod/values.yaml` for `deploy/prod/values.yaml`. A baseline must not depend on the directory in
/// which fctl runs, so a name such as `values-prod.yaml` stands alone.
fn short_name(values_file: &str) -> String {
    let name = file_name(values_file);
    let directory = if is_kustomization(Path::new(name)) {
        overlay_name(Path::new(values_file))
    } else {
        values_file
            .rsplit('/')
            .nth(1)
            .filter(|_| name == "values.yaml")
            .map(str::to_owned)
    };
    directory.map_or_else(
        || name.to_owned(),
        |directory| format!("{directory}/{name}"),
    )
}

/// The name of the file's directory. `None` at the top of a repository, whose clones have different
/// names.
fn overlay_name(kustomization: &Path) -> Option<String> {
    let real_path = kustomization.canonicalize().ok()?;
    let directory = real_path
        .parent()
        .filter(|directory| !directory.join(".git").exists())?;
    Some(directory.file_name()?.to_string_lossy().into_owned())
}
