//! Finds the templates for which Helm refuses a chart.

use super::account_permissions::scope_of;
use super::assessed::LoadOptions;
use super::cache::Cache;
use super::chart::uses_other_charts;
use super::chart_files::{JoinedChart, chart_of_template, is_subchart, read_chart_files};
use super::containers::read_text;
use super::file_text::FileText;
use super::files_around::has_word;
use super::project_files::{ProjectFiles, repository_root};
use super::repository_lines::may_have_text;
use crate::config::helm::render::{ChartRefusal, UNKNOWN_VALUE};
use crate::config::manifest::{ChartMistake, ContainerFault, FaultKind};
use crate::io::{Bounds, ConfigFile};
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// The faults of a chart, each with the path of its template.
type ChartFaults = Vec<(PathBuf, ContainerFault)>;

/// `None` for a file that is no template, and for one that Helm may accept.
pub(super) fn find_fault(text: &FileText<'_>, options: LoadOptions) -> Option<ContainerFault> {
    static KNOWN: Cache<(PathBuf, bool), ChartFaults> = Cache::new();

    let path = text.path.as_deref().filter(|_| options.renders_charts)?;
    let directory = chart_of_template(path)?;
    let key = (directory.to_owned(), text.file.bounds.is_search());
    let faults = KNOWN.get(key, || {
        read_faults(directory, text.file).unwrap_or_default()
    });

    let (_, fault) = faults.iter().find(|(template, _)| template == path)?;
    Some(fault.clone())
}

/// `template` is any template of the chart.
fn read_faults(directory: &Path, template: &ConfigFile) -> Option<ChartFaults> {
    let bounds = &template.bounds;
    let chart = JoinedChart::new(read_chart_files(directory, bounds)?);
    let mut known_names = None;
    let mut shared = HashSet::new();
    let mut faults = Vec::new();

    for ChartRefusal { file, place, cause } in chart.for_renderer().refusals() {
        // Most templates share their helpers and values, so such a mistake is only reported once.
        let is_reported = match &cause {
            // Another chart can turn this one off, or define its helpers in another way.
            ChartMistake::LostObject(_) => {
                shared.insert(cause.clone())
                    && !uses_other_charts(directory)
                    && !is_subchart(directory)
            }
            ChartMistake::MissingValues(path) => {
                shared.insert(cause.clone()) && !may_get_values(directory, template, path)
            }
            ChartMistake::UndefinedTemplate(name) => {
                let names = known_names.get_or_insert_with(|| defined_names(directory, bounds));
                names.as_ref().is_some_and(|names| !names.contains(name))
                    && shared.insert(cause.clone())
                    && is_plain_name(name)
            }
            _ => true,
        };
        if !is_reported {
            continue;
        }

        let kind = FaultKind::RefusedChart(cause);
        let path = PathBuf::from(&chart.files[file].1.name);
        faults.push((path, ContainerFault::new(kind, place)));
    }
    Some(faults)
}

/// True if another chart, a file with values, a command or a page can set the map at `path`.
fn may_get_values(chart: &Path, template: &ConfigFile, path: &str) -> bool {
    static KNOWN: Cache<Option<PathBuf>, HashSet<String>> = Cache::new();

    let name = path.rsplit('.').next().unwrap_or(path);
    let has_key = |text: &str| {
        KNOWN
            .get(repository_root(template), || possible_keys(text))
            .contains(name)
    };
    uses_other_charts(chart) || is_subchart(chart) || may_have_text(template, has_key)
}

/// The names that can be keys of values: `a` in `a:`, `a = {`, `--set a.b=1` and a page's `` `a` ``.
fn possible_keys(text: &str) -> HashSet<String> {
    let ends_word = |c: char| !c.is_alphanumeric() && c != '_' && c != '.';
    let mut keys = HashSet::new();

    let mut rest = text;
    for part in text.split_inclusive(ends_word) {
        let word = part.trim_end_matches(ends_word);
        let behind = &rest[word.len()..];
        let is_key = behind.starts_with([':', '=', '`', '"']) || behind.starts_with(" =");
        if is_key && !word.contains("Values.") {
            keys.extend(word.split('.'));
        }
        rest = &rest[part.len()..];
    }
    keys.into_iter().map(str::to_owned).collect()
}

/// The names that the templates of a project define. All charts of a release share them, and fctl cannot
/// parse each file that has one. `None` if a chart that fctl does not see can define more.
fn defined_names(chart: &Path, bounds: &Bounds) -> Option<HashSet<String>> {
    if uses_other_charts(chart) || is_subchart(chart) {
        return None;
    }
    let description = chart.join("Chart.yaml");
    let directory_name = bounds
        .real_path(&description)?
        .parent()?
        .file_name()?
        .to_owned();
    let project = Some(scope_of(&description, bounds)?.files())
        .filter(|listing| listing.all_files().is_some())?;
    let own = ProjectFiles::below(chart).files;

    let mut names = HashSet::new();
    for path in project.files.iter().chain(&own) {
        if chart_of_template(path).is_some() {
            names.extend(definitions(&read_text(path).unwrap_or_default()));
        } else if path.ends_with("Chart.yaml") || path.ends_with("requirements.yaml") {
            let text = read_text(path).unwrap_or_default();
            let mut local = text.lines().filter(|line| line.contains("file://"));
            if local.any(|line| has_word(line, &directory_name.to_string_lossy())) {
                return None;
            }
        }
    }
    Some(names)
}

fn definitions(template: &str) -> impl Iterator<Item = String> {
    let keywords = ["define ", "block "].into_iter();
    let rests = keywords.flat_map(|keyword| template.split(keyword).skip(1));
    rests.filter_map(|rest| Some(rest.split(['"', '`']).nth(1)?.to_owned()))
}

/// False for the name of a whole file, which fctl may have failed to parse, and for a name from a value
/// that users fill in.
fn is_plain_name(name: &str) -> bool {
    !name.is_empty() && !name.contains('/') && !name.contains(UNKNOWN_VALUE)
}
