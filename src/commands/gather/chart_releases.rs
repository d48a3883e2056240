//! Finds the files with values with which a project installs one of its charts.

use super::account_permissions::scope_of;
use super::chart_files::{
    ChartFile, is_subchart, read_chart_files, read_other_values, read_source,
};
use super::directory_names::is_old_copy;
use super::files_around::is_yaml;
use super::helmfile::join;
use super::overlays::is_patched;
use super::project_files::project_directory;
use super::project_values::ProjectValues;
use crate::config::helm::environment::ValuesPurpose;
use crate::config::helm::inline_values::dependency_keys;
use crate::config::helm::other_values::top_keys;
use crate::config::helm::render::{OUTER_CHART, OUTER_VALUES};
use crate::config::manifest::contains_any;
use crate::config::{Source, Span};
use crate::io::Bounds;
use std::cell::LazyCell;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// In a project with more charts, fctl does not find out to which one a file outside of them belongs.
const MOST_CHARTS: usize = 50;

/// Further objects that install one chart are neither checked nor listed.
const MOST_OBJECTS: usize = 100;

/// An object with more `valueFiles` is not rendered.
const MOST_USED_FILES: usize = 10;

/// A file for `helm install --values`.
pub(super) struct ChartRelease {
    /// The file, named by its path in the search: `./chart/values-prod.yaml`.
    pub(super) values: Source,
    /// Where the values stand, if the file has an object of Argo CD or Flux around them.
    pub(super) place: Option<Span>,
    /// The files that the object names. Its own values win over them.
    pub(super) used_files: Vec<Source>,
    /// Other files that the same `helm install` can get, such as `values-common.yaml`.
    pub(super) companions: Vec<Source>,
}

impl ChartRelease {
    /// The values that this object puts on top of a file. There are none if it does not name the file.
    fn values_after(&self, file: &Source) -> Vec<Source> {
        let Some(index) = self
            .used_files
            .iter()
            .position(|used| used.name == file.name)
        else {
            return Vec::new();
        };
        let own = Source::new("", self.values.slice(self.place.unwrap_or_default()));
        self.used_files[index + 1..]
            .iter()
            .cloned()
            .chain([own])
            .collect()
    }
}

/// One of the files that can be for a chart.
struct Candidate<'a> {
    source: &'a Source,
    searched_path: PathBuf,
    /// The path below the directory that also contains the chart: `sites/prod/values.yaml`.
    own_path: &'a Path,
    keys: Vec<String>,
}

/// The releases of a chart with these files. A subchart has those of the chart around it.
pub(super) fn find_releases(
    chart: &Path,
    files: &[ChartFile],
    bounds: &Bounds,
) -> Option<Vec<ChartRelease>> {
    if !is_subchart(chart) {
        let mut releases = releases_with_keys(chart, &known_keys(files), bounds)?;
        let of_objects = releases_in_objects(chart, bounds).unwrap_or_default();
        for release in &mut releases {
            let later = of_objects
                .iter()
                .flat_map(|object| object.values_after(&release.values));
            release.companions.extend(later);
        }
        releases.extend(of_objects);
        return Some(releases);
    }

    let (_, outer_values) = files.iter().find(|(path, _)| path == OUTER_VALUES)?;
    let mut known: HashSet<String> = top_keys(&outer_values.text).into_iter().collect();
    let name = chart.file_name()?.to_str()?;
    let (_, outer_chart) = files.iter().find(|(path, _)| path == OUTER_CHART)?;
    known.insert(name.to_owned());
    known.extend(dependency_keys(&outer_chart.text, name));

    releases_with_keys(chart.ancestors().nth(2)?, &known, bounds)
}

/// The objects that install the chart, without those to which kustomize can add values.
fn releases_in_objects(chart: &Path, bounds: &Bounds) -> Option<Vec<ChartRelease>> {
    let description = bounds.real_path(&chart.join("Chart.yaml"))?;
    let found = &ProjectValues::inline_values(chart, bounds).releases;
    let real_chart = description.parent()?;
    let root = project_directory(real_chart, bounds).unwrap_or(real_chart);
    let as_searched = |file: &Source| {
        let path = Candidate::new(file, chart, real_chart)?.searched_path;
        Some(Source::new(path.display().to_string(), &file.text))
    };

    let unchanged = found.iter().filter(|(file, release)| {
        release.files.len() <= MOST_USED_FILES && !is_patched(Path::new(&file.name), bounds)
    });
    let releases = unchanged.take(MOST_OBJECTS).filter_map(|(file, release)| {
        let paths = release.files.iter().map(|path| join(root, path));
        let used_files = paths
            .skip_while(|path| *path == real_chart.join("values.yaml"))
            .map(|path| as_searched(&read_source(&path, bounds).filter(|_| is_yaml(&path))?));
        Some(ChartRelease {
            values: as_searched(file)?,
            place: Some(release.place),
            used_files: used_files.collect::<Option<_>>()?,
            companions: Vec::new(),
        })
    });
    Some(releases.collect())
}

fn releases_with_keys(
    chart: &Path,
    known: &HashSet<String>,
    bounds: &Bounds,
) -> Option<Vec<ChartRelease>> {
    let others = read_other_values(chart, bounds)?;
    let description = bounds.real_path(&chart.join("Chart.yaml"))?;
    let real_chart = description.parent()?;
    let of_other_charts = LazyCell::new(|| keys_of_other_charts(&description, bounds));

    let candidates: Vec<Candidate<'_>> = others
        .iter()
        .filter_map(|source| Candidate::new(source, chart, real_chart))
        .filter(|candidate| candidate.count_in(known) > 0)
        .collect();
    let is_release = |candidate: &&Candidate<'_>| {
        let count = candidate.count_in(known);
        if Path::new(&candidate.source.name).starts_with(real_chart) {
            return count * 2 > candidate.keys.len();
        }
        let fits_worse = |other: &HashSet<String>| candidate.count_in(other) < count;
        count == candidate.keys.len()
            && candidate.mentions_flink()
            && of_other_charts
                .as_ref()
                .is_some_and(|all| all.iter().all(fits_worse))
    };

    let releases = candidates.iter().filter(is_release);
    Some(
        releases
            .map(|release| release.with_companions(&candidates, known))
            .collect(),
    )
}

impl<'a> Candidate<'a> {
    /// `None` for an old copy and for the input of a unit test, which are never installed.
    fn new(source: &'a Source, chart: &Path, real_chart: &Path) -> Option<Self> {
        let path = Path::new(&source.name);
        let mut levels = chart.ancestors().zip(real_chart.ancestors());
        let (shared, own_path) =
            levels.find_map(|(level, real)| Some((level, path.strip_prefix(real).ok()?)))?;
        let is_test_input = own_path
            .iter()
            .any(|part| part == "tests" || part == "testdata");
        (!is_test_input && !is_old_copy(&own_path.to_string_lossy())).then(|| Self {
            source,
            searched_path: shared.join(own_path),
            own_path,
            keys: top_keys(&source.text),
        })
    }

    fn count_in(&self, known: &HashSet<String>) -> usize {
        self.keys.iter().filter(|key| known.contains(*key)).count()
    }

    /// `image` and `resources` alone can be for any chart.
    fn mentions_flink(&self) -> bool {
        let text = self.source.text.to_ascii_lowercase();
        contains_any(
            &text,
            &[
                "flinkconf",
                "jobmanager:",
                "taskmanager:",
                "flink:\n",
                "flink:\r",
            ],
        )
    }

    fn with_companions(&self, all: &[Self], known: &HashSet<String>) -> ChartRelease {
        let purpose = ValuesPurpose::of(self.own_path);
        let companions = all.iter().filter(|other| {
            other.source.name != self.source.name
                && other.count_in(known) * 2 >= other.keys.len()
                && purpose.can_be_combined(ValuesPurpose::of(other.own_path))
        });
        ChartRelease {
            values: Source::new(self.searched_path.display().to_string(), &self.source.text),
            place: None,
            used_files: Vec::new(),
            companions: companions.map(|other| other.source.clone()).collect(),
        }
    }
}

/// The keys at the top of the values that a chart has a default for, or that its templates read.
fn known_keys(files: &[ChartFile]) -> HashSet<String> {
    let defaults = files.iter().filter(|(path, _)| path == "values.yaml");
    let uses = files
        .iter()
        .flat_map(|(_, file)| file.text.split(".Values.").skip(1));
    uses.filter_map(|rest| {
        rest.split(|c: char| !c.is_alphanumeric() && c != '_')
            .next()
    })
    .map(str::to_owned)
    .chain(defaults.flat_map(|(_, file)| top_keys(&file.text)))
    .collect()
}

/// The known keys of the project's other charts for Flink. `None` if there are too many charts.
fn keys_of_other_charts(description: &Path, bounds: &Bounds) -> Option<Vec<HashSet<String>>> {
    let mut paths = scope_of(description, bounds)?.files().files;
    paths.retain(|path| path.ends_with("Chart.yaml") && path != description);
    let charts = paths
        .iter()
        .filter_map(|path| read_chart_files(path.parent()?, bounds));
    (paths.len() <= MOST_CHARTS).then(|| charts.map(|files| known_keys(&files)).collect())
}
