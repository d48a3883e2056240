//! Searches a project for values of charts that cannot be recognised by the names of their files.

use super::account_permissions::{ProjectScope, scope_of};
use super::cache::Cache;
use super::containers::read_text;
use super::files_around::{has_extension, is_yaml};
use super::project_files::project_directory;
use crate::config::Source;
use crate::config::helm::inline_values::{
    ObjectRelease, chart_name, dependency_keys, values_below, values_in_objects,
};
use crate::config::manifest::{contains_any, is_object};
use crate::io::Bounds;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// After this many bytes, no further files are read.
const MOST_BYTES: usize = 50_000_000;

/// One chart gets at most this many sets of values from here.
const MOST_VALUES: usize = 300;

#[derive(Default)]
pub(super) struct ProjectValues {
    /// Files such as `envs/prod.yaml` that have options for Flink below a key such as `flinkConfiguration`.
    pub(super) plain_files: BTreeSet<PathBuf>,
    /// The files with objects that install charts.
    installers: Vec<Source>,
    /// The directory and the `Chart.yaml` of each chart.
    charts: Vec<(PathBuf, String)>,
    /// The files that can have values for the chart above them.
    named_files: Vec<PathBuf>,
}

/// What objects and other charts give to one chart.
#[derive(Default)]
pub(super) struct ChartUses {
    pub(super) values: Vec<Source>,
    /// The file of each object of which fctl knows all values.
    pub(super) releases: Vec<(Source, ObjectRelease)>,
}

impl ProjectValues {
    /// Reads a project once for all of its charts.
    pub(super) fn around(path: &Path, bounds: &Bounds) -> Option<Arc<Self>> {
        static KNOWN: Cache<ProjectScope, ProjectValues> = Cache::new();

        let scope = scope_of(path, bounds)?;
        Some(KNOWN.get(scope.clone(), || Self::read(&scope)))
    }

    fn read(scope: &ProjectScope) -> Self {
        let mut values = Self::default();
        for (path, text) in yaml_texts(scope.files().files) {
            values.add(path, text);
        }
        values
    }

    fn add(&mut self, path: PathBuf, text: String) {
        if path.ends_with("Chart.yaml") {
            self.charts.push((path.with_file_name(""), text));
        } else if contains_any(&text, &["kind: Application", "kind: Helm", "helmCharts:"]) {
            self.installers
                .push(Source::new(path.display().to_string(), text));
        } else if contains_any(&text, &["flinkConf", "flinkProperties"]) && !is_object(&text) {
            self.plain_files.insert(path);
        } else if path
            .file_name()
            .is_some_and(|name| name.to_string_lossy().contains("values"))
        {
            self.named_files.push(path);
        }
    }

    /// The values for a chart that stand inside of objects, or in the values of another chart.
    pub(super) fn inline_values(chart: &Path, bounds: &Bounds) -> Arc<ChartUses> {
        static KNOWN: Cache<(PathBuf, bool), ChartUses> = Cache::new();

        let key = (chart.to_owned(), bounds.is_search());
        KNOWN.get(key, || {
            Self::read_inline_values(chart, bounds).unwrap_or_default()
        })
    }

    fn read_inline_values(chart: &Path, bounds: &Bounds) -> Option<ChartUses> {
        let description = bounds.real_path(&chart.join("Chart.yaml"))?;
        let project = Self::around(&description, bounds)?;
        let name = chart_name(&read_text(&description)?)?;
        let chart = description.parent()?;
        let root = project_directory(chart, bounds).unwrap_or(chart);
        let names = [name.as_str(), chart.file_name()?.to_str()?];

        let installers = project
            .installers
            .iter()
            .filter(|file| contains_any(&file.text, &names));
        let mut releases = Vec::new();
        let of_objects = installers.flat_map(|file| {
            let found = values_in_objects(&file.text, &name, chart, root);
            releases.extend(
                found
                    .releases
                    .into_iter()
                    .map(|release| (file.clone(), release)),
            );
            found.texts
        });
        let of_charts = project
            .charts
            .iter()
            .flat_map(|outer| project.values_of_outer_chart(outer, chart, &name));
        let texts = of_objects.chain(of_charts).take(MOST_VALUES);
        let values = texts.map(|text| Source::new("", text)).collect();
        Some(ChartUses { values, releases })
    }

    fn values_of_outer_chart(
        &self,
        (outer, description): &(PathBuf, String),
        chart: &Path,
        name: &str,
    ) -> Vec<String> {
        let is_unpacked = chart.parent() == Some(&outer.join("charts"));
        let mut keys = dependency_keys(description, name);
        if keys.is_empty() && is_unpacked {
            keys.push(name.to_owned());
        }

        // A subchart is rendered with the defaults of the chart around it.
        let rendered = is_unpacked.then(|| outer.join("values.yaml"));
        let files = self
            .plain_files
            .iter()
            .chain(&self.named_files)
            .filter(|path| {
                let is_own = path.starts_with(outer) && !path.starts_with(outer.join("charts"));
                is_own && Some(*path) != rendered.as_ref()
            });
        let values = keys.iter().flat_map(|key| {
            files
                .clone()
                .filter_map(|path| values_below(&read_text(path)?, key))
        });
        values.take(MOST_VALUES).collect()
    }
}

/// The files with YAML, and Terraform's templates for them, each with its text.
pub(super) fn yaml_texts(files: Vec<PathBuf>) -> impl Iterator<Item = (PathBuf, String)> {
    let paths = files
        .into_iter()
        .filter(|path| is_yaml(path) || has_extension(path, &["tftpl"]));
    paths.scan(0, |bytes, path| {
        let text = read_text(&path).unwrap_or_default();
        *bytes += text.len();
        (*bytes <= MOST_BYTES).then_some((path, text))
    })
}
