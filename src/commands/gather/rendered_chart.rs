//! Loads the configurations that a chart gives with its default values, and with other values of
//! its project. Each template gets those that it prints.

use super::assessed::{LoadOptions, LoadedConfig};
use super::cache::Cache;
use super::chart_files::{
    ChartFile, JoinedChart, chart_of_template, read_chart_files, read_other_values,
};
use super::chart_releases::find_releases;
use super::embedded;
use super::file_text::{FileText, LoadedConfigs};
use super::project_values::ProjectValues;
use super::rendered_objects::{entries, report_files, search};
use super::workload_checks;
use crate::cli::shared::TargetArgs;
use crate::config::helm::other_values::OtherValues;
use crate::config::helm::render::{OUTER_VALUES, RELEASE_VALUES, RenderedTemplate};
use crate::config::manifest::{EmbeddedConfig, FaultKind, OperatorDefaults, ServiceFault};
use crate::config::source::Rendering;
use crate::config::{Entry, Origin, Source, Span};
use crate::error::Error;
use crate::flink::target::{Completeness, FileName};
use crate::io::Bounds;
use crate::report::File;
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// fctl reads the whole rendered text again for each template with a configuration. Once the
/// releases of a chart need more bytes than this, the remaining releases are not checked.
const MOST_SEARCHED_BYTES: usize = 5_000_000;

/// A chart is rendered with at most so many files.
const MOST_RELEASES: usize = 20;

/// A chart with each of the other files with values.
#[derive(Default)]
struct RenderedReleases {
    charts: Vec<FlinkChart>,
    /// The names of the files beyond the limits.
    left_out: Vec<String>,
}

/// A chart that fctl could render, and that configures or starts Flink.
struct FlinkChart {
    files: Vec<ChartFile>,
    /// The same files for the report. They also hide the values that become secrets.
    report_files: Vec<File>,
    rendering: Arc<Rendering>,
    templates: Vec<RenderedTemplate>,
    /// Where each configuration begins in the rendered text.
    config_starts: Vec<usize>,
    /// The places at which users can add lines.
    gaps: Vec<usize>,
    /// True if the project has other values for the chart, or defaults for the operator.
    has_other_options: bool,
    /// The lines of `values.yaml` that become options.
    used_lines: HashSet<usize>,
}

/// The configurations that a template prints. `None` for another file, and for a template that is not
/// rendered or prints nothing.
pub(super) fn load(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> Option<(LoadedConfigs, OperatorDefaults)> {
    let path = text.path.as_deref().filter(|_| options.renders_charts)?;
    let directory = chart_of_template(path)?;
    let cached = FlinkChart::cached(directory, &text.file.bounds);
    Option::as_ref(&cached)?.load_template(text, args, options)
}

/// What a template prints with each of the other files with values that a search can find. An
/// error stands for a file beyond the limits.
pub(super) fn load_releases(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> Vec<Result<(LoadedConfigs, OperatorDefaults), Error>> {
    static KNOWN: Cache<PathBuf, RenderedReleases> = Cache::new();

    let path = text
        .path
        .as_deref()
        .filter(|_| options.renders_charts && text.file.by_walk);
    let Some(directory) = path.and_then(chart_of_template) else {
        return Vec::new();
    };
    let read = || FlinkChart::read_releases(directory, &text.file.bounds).unwrap_or_default();
    let releases = KNOWN.get(directory.to_owned(), read);
    let loaded = releases
        .charts
        .iter()
        .filter_map(|chart| chart.load_template(text, args, options));
    let left_out = releases.left_out.iter().map(|name| Error::NotJudged {
        path: name.clone(),
        reason: "its chart has too many files with values to render them all; to check this one: helm template CHART --values FILE | fctl validate -".to_owned(),
        help: "".into(),
    });
    loaded.map(Ok).chain(left_out.map(Err)).collect()
}

/// Removes the configurations of a `values.yaml` that a search checks with the templates.
pub(super) fn remove_rendered_values(
    text: &FileText<'_>,
    options: LoadOptions,
    configs: &mut LoadedConfigs,
) {
    let is_searched = options.renders_charts && text.file.by_walk;
    let path = text.path.as_deref();
    let path = path.filter(|path| is_searched && path.ends_with("values.yaml"));
    let Some(directory) = path.and_then(Path::parent) else {
        return;
    };
    let cached = FlinkChart::cached(directory, &text.file.bounds);
    let Some(chart) = Option::as_ref(&cached) else {
        return;
    };

    let is_rendered = |loaded: &LoadedConfig| {
        let mut places = loaded.config.entries.iter().filter_map(option_place);
        places.any(|place| {
            let line = loaded.source.position(place.start).line;
            chart.used_lines.contains(&line)
        })
    };
    configs.retain(|config| !config.as_ref().is_ok_and(is_rendered));
}

impl FlinkChart {
    fn cached(directory: &Path, bounds: &Bounds) -> Arc<Option<Self>> {
        static KNOWN: Cache<(PathBuf, bool), Option<FlinkChart>> = Cache::new();
        let key = (directory.to_owned(), bounds.is_search());
        KNOWN.get(key, || Self::read(directory, bounds))
    }

    fn read(directory: &Path, bounds: &Bounds) -> Option<Self> {
        Self::render(read_chart_files(directory, bounds)?, None, || {
            let mut others = read_other_values(directory, bounds)?;
            others.extend_from_slice(&ProjectValues::inline_values(directory, bounds).values);
            Some(others)
        })
    }

    fn read_releases(directory: &Path, bounds: &Bounds) -> Option<RenderedReleases> {
        let files = read_chart_files(directory, bounds)?;
        let mut rendered = RenderedReleases::default();
        let mut searched_bytes = 0;

        for (index, release) in find_releases(directory, &files, bounds)?
            .into_iter()
            .enumerate()
        {
            if index >= MOST_RELEASES || searched_bytes > MOST_SEARCHED_BYTES {
                rendered.left_out.push(release.values.name.clone());
                continue;
            }

            let mut files = files.clone();
            let values = release.used_files.into_iter().chain([release.values]);
            files.extend(values.map(|file| (RELEASE_VALUES.to_owned(), file)));
            if let Some(chart) = Self::render(files, release.place, || Some(release.companions)) {
                searched_bytes += chart.config_starts.len() * chart.rendering.text.as_str().len();
                rendered.charts.push(chart);
            }
        }
        Some(rendered)
    }

    /// `read_others` returns the files that can replace the values of `files`.
    fn render(
        files: Vec<ChartFile>,
        release_place: Option<Span>,
        read_others: impl FnOnce() -> Option<Vec<Source>>,
    ) -> Option<Self> {
        let chart = JoinedChart::new(files);
        let rendered = chart
            .for_renderer()
            .with_release_at(release_place)
            .render()?;
        let (manifest, _) = search(rendered.text.as_str());
        if manifest.inner.is_empty() {
            return None;
        }

        let JoinedChart { files, joined } = chart;
        let values_index = files.iter().position(|(path, _)| path == "values.yaml");
        let values_place = values_index.and_then(|index| joined.joined_spans().nth(index));
        let values_place = values_place.unwrap_or_default();
        let mut other_values = OtherValues::default();
        let find = |wanted: &str| {
            files
                .iter()
                .zip(joined.joined_spans())
                .find(|((path, _), _)| path == wanted)
        };
        let (release, outer_values) = (find(RELEASE_VALUES), find(OUTER_VALUES));
        for other in read_others()? {
            other_values.add(&joined.text, values_place, &other.text);
            for (_, place) in release.into_iter().chain(release.and(outer_values)) {
                other_values.add_to_release(&joined.text, place, &other.text);
            }
        }
        // A chart that installs the operator can give it options for all FlinkDeployments.
        let configures_operator = joined.slice(values_place).contains("defaultConfiguration");

        let mut used_files = names_of_values(&files);
        let rendering = Arc::new(Rendering {
            text: rendered.text,
            files: joined,
            replaced: other_values.replaced,
            values_file: used_files.pop(),
            used_files,
        });
        let source = Source::rendered("", rendering.clone());
        let places = entries(&manifest).filter_map(option_place);
        let in_values = places.filter(|place| {
            let file = source.place_in_file(*place);
            file.is_some_and(|(index, _)| Some(index) == values_index)
        });
        let used_lines = in_values.map(|place| source.position(place.start).line);

        let sources: Vec<Source> = files.iter().map(|(_, file)| file.clone()).collect();
        Some(Self {
            report_files: report_files(&sources, &rendering, &manifest),
            used_lines: used_lines.collect(),
            config_starts: manifest.inner.iter().map(config_start).collect(),
            // `--set` and files with any name can add to a release, except to that of an object.
            has_other_options: other_values.exist
                || configures_operator
                || release.is_some() && release_place.is_none(),
            templates: rendered.templates,
            gaps: rendered.gaps,
            rendering,
            files,
        })
    }

    /// `None` if the template prints nothing.
    fn load_template(
        &self,
        text: &FileText<'_>,
        args: &TargetArgs,
        options: LoadOptions,
    ) -> Option<(LoadedConfigs, OperatorDefaults)> {
        let path = text.path.as_deref()?;
        let mut templates = self.templates.iter();
        let template = templates.find(|t| Path::new(&self.files[t.file].1.name) == path)?;

        let is_own = |start: usize| (template.output.start..template.output.end).contains(&start);
        if !self.config_starts.iter().any(|start| is_own(*start)) {
            // The user expects an answer about a named file.
            let nothing = (Vec::new(), OperatorDefaults::Known);
            return text.file.by_walk.then_some(nothing);
        }

        let name = self.files[template.file].1.name.as_str();
        let source = Source::rendered(name, self.rendering.clone());
        let (mut manifest, operator_defaults) = search(&source.text);
        let whole_file = embedded::report_file(&source, &manifest);
        manifest.inner.retain(|inner| is_own(config_start(inner)));
        workload_checks::remove_refuted_faults(text, &mut manifest);
        for inner in &mut manifest.inner {
            inner.exact = false;
            if self.has_other_options {
                inner
                    .started
                    .faults
                    .retain(|fault| !self.may_other_values_remove(&fault.kind));
            }
            self.mark_options_of_plain_files(&source, inner);
        }

        let mut configs = embedded::assess(&source, manifest, text.file, args, options);
        for loaded in configs.iter_mut().flatten() {
            loaded.around = Some(whole_file.clone());
            loaded.joined_files.clone_from(&self.report_files);
            if self.has_other_options || self.has_gap(loaded, template.output) {
                loaded.target.completeness = Completeness::Part;
            }
        }
        Some((configs, operator_defaults))
    }

    /// A release has the project's values already, so a wrong value in it stays wrong.
    fn may_other_values_remove(&self, kind: &FaultKind) -> bool {
        let is_release = self.rendering.values_file.is_some();
        match kind {
            FaultKind::Workload(fault) if is_release && fault.is_about_written_value() => false,
            _ => is_about_missing_part(kind),
        }
    }

    /// A `flink-conf.yaml` that a template inserts with `.Files` is also checked alone.
    fn mark_options_of_plain_files(&self, source: &Source, inner: &mut EmbeddedConfig) {
        for config in std::iter::once(&mut inner.config).chain(&mut inner.newer_config) {
            for entry in &mut config.entries {
                let place = source.place_in_file(entry.key_span);
                let path = place.map_or("", |(index, _)| self.files[index].0.as_str());
                if !path.starts_with("templates/") && FileName::of(path) != FileName::Other {
                    entry.origin = Origin::OtherFile;
                }
            }
        }
    }

    /// True if an empty value stands among the options, so that users can add more.
    fn has_gap(&self, loaded: &LoadedConfig, template_output: Span) -> bool {
        let text = loaded.source.text.as_str();
        let entries = loaded.config.entries.iter();
        let options = entries.filter(|entry| option_place(entry).is_some());
        let start = options.clone().map(|entry| entry.key_span.start).min();
        let end = options.map(|entry| entry.value_span.end).max();

        let before = start.and_then(|start| text.get(..start));
        let start = before.map_or(template_output.start, |before| before.trim_end().len());
        let after = end.and_then(|end| Some(text.get(end..)?.split_once('\n')?.1));
        let end = after.map_or(template_output.end, |a| text.len() - a.trim_start().len());
        self.gaps.iter().any(|gap| (start..=end).contains(gap))
    }
}

fn names_of_values(files: &[ChartFile]) -> Vec<String> {
    let of_release = files.iter().filter(|(path, _)| path == RELEASE_VALUES);
    of_release.map(|(_, file)| file.name.clone()).collect()
}

/// True if other values can remove the fault by adding a volume, a file, a port or a Service.
const fn is_about_missing_part(kind: &FaultKind) -> bool {
    match kind {
        FaultKind::Workload(fault) => fault.rests_on_missing(),
        FaultKind::Service(fault) => matches!(
            fault,
            ServiceFault::NoServiceAtAll { .. }
                | ServiceFault::MissingPorts { .. }
                | ServiceFault::WrongTarget { .. }
        ),
        _ => false,
    }
}

/// A place in the object that has the configuration.
fn config_start(inner: &EmbeddedConfig) -> usize {
    let name = inner
        .object
        .as_ref()
        .and_then(|object| object.name.as_ref());
    let name_place = name.map(|name| name.span);
    let option = || inner.config.entries.iter().find_map(option_place);
    let fault = || inner.started.faults.first().map(|fault| fault.place);
    let place = name_place.or_else(option).or_else(fault);
    place.unwrap_or_default().start
}

/// The key of an option. `None` for an entry that was made of a field or an argument.
fn option_place(entry: &Entry) -> Option<Span> {
    let is_written = entry.origin == Origin::File && entry.key_span != entry.value_span;
    is_written.then_some(entry.key_span)
}
