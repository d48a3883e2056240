//! Reads the files that Helm needs to render a chart.

use super::account_permissions::scope_of;
use super::containers::read_text;
use super::files_around::is_yaml;
use super::project_files::ProjectFiles;
use super::project_values::ProjectValues;
use crate::config::Source;
use crate::config::helm::helmfile::Helmfile;
use crate::config::helm::render::{ChartFiles, OUTER_CHART, OUTER_VALUES, UNKNOWN_VALUE};
use crate::config::helm::template_lines::MOST_TEMPLATE_BYTES;
use crate::config::manifest::{contains_any, file_name};
use crate::io::Bounds;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::path::Path;

/// A larger chart is not rendered.
const MOST_FILES: usize = 300;
const MOST_BYTES: usize = 2_000_000;

/// The files that a template can insert with `.Files`. Others, such as `.env`, are never read.
const INSERTED_EXTENSIONS: [&str; 7] =
    [".yaml", ".yml", ".properties", ".xml", ".sh", ".sql", ".py"];

/// A file with its path in the chart: `templates/service.yaml`.
pub(super) type ChartFile = (String, Source);

/// The files of a chart, and all of them as one text.
pub(super) struct JoinedChart {
    pub(super) files: Vec<ChartFile>,
    pub(super) joined: Source,
}

impl JoinedChart {
    pub(super) fn new(files: Vec<ChartFile>) -> Self {
        let sources: Vec<Source> = files.iter().map(|(_, file)| file.clone()).collect();
        let joined = Source::joined("", &sources);
        Self { files, joined }
    }

    pub(super) fn for_renderer(&self) -> ChartFiles<'_> {
        let paths = self.files.iter().map(|(path, _)| path.as_str());
        ChartFiles {
            joined: &self.joined,
            files: paths.zip(self.joined.joined_spans()).collect(),
        }
    }
}

/// The directory above `templates`. `None` for a file that is not below such a directory.
pub(super) fn chart_of_template(path: &Path) -> Option<&Path> {
    let mut levels = path.ancestors();
    levels.find(|level| level.ends_with("templates"))?.parent()
}

/// True for a chart in the directory `charts` of another one.
pub(super) fn is_subchart(chart: &Path) -> bool {
    chart.join("../../Chart.yaml").exists()
}

/// `None` for a chart that is not about Flink, is too large, or cannot be read.
pub(super) fn read_chart_files(chart: &Path, bounds: &Bounds) -> Option<Vec<ChartFile>> {
    let read = |path: &str| Some((path.to_owned(), read_source(&chart.join(path), bounds)?));
    let mut files = vec![read("Chart.yaml")?];

    let top = chart.join(".");
    let listing = ProjectFiles::below(&top);
    if !listing.is_complete() || listing.files.len() > MOST_FILES || has_linked_file(chart) {
        return None;
    }
    let helmignore = read_helmignore(chart, bounds);
    let paths = listing.files.iter();
    let paths = paths.filter_map(|path| path.strip_prefix(&top).ok()?.to_str());
    let paths = paths.filter(|path| {
        !helmignore
            .matched_path_or_any_parents(path, false)
            .is_ignore()
    });
    let paths = paths.map(|path| path.replace('\\', "/"));
    let (needed, others): (Vec<String>, Vec<String>) =
        paths.partition(|path| path.starts_with("templates/") || path == "values.yaml");
    for path in &needed {
        files.push(read(path)?);
    }

    let mentions = |word: &str| files.iter().any(|(_, file)| file.text.contains(word));
    if !["flink", "Flink", "jobmanager"].into_iter().any(mentions) {
        return None;
    }
    if mentions(".Files") {
        let is_own = |path: &&String| !path.starts_with("charts/") && *path != "Chart.yaml";
        let own = others.iter().filter(is_own);
        files.extend(own.filter_map(|path| read_inserted_file(chart, path, bounds)));
    }
    files.extend(read_outer_values(chart, bounds)?);

    let size = |files: &[ChartFile]| files.iter().map(|(_, file)| file.text.len()).sum::<usize>();
    let room = MOST_BYTES.checked_sub(size(&files))?;
    let libraries: Vec<ChartFile> = library_paths(chart, &others, bounds)
        .into_iter()
        .filter_map(read)
        .collect();
    if size(&libraries) <= room {
        files.extend(libraries);
    }
    Some(files)
}

/// The definitions and values of the library charts that are unpacked below `charts`.
fn library_paths<'a>(chart: &Path, paths: &'a [String], bounds: &Bounds) -> Vec<&'a str> {
    let paths = paths
        .iter()
        .map(String::as_str)
        .filter(|path| path.starts_with("charts/"));
    let libraries = paths.clone().filter_map(|path| {
        let directory = path
            .strip_suffix("Chart.yaml")
            .filter(|_| path.matches('/').count() == 2)?;
        read_source(&chart.join(path), bounds)?
            .text
            .contains("type: library")
            .then_some(directory)
    });

    let is_needed = |inner: &str| {
        inner == "values.yaml" || inner.starts_with("templates/") && inner.contains("/_")
    };
    libraries
        .flat_map(|library| {
            paths
                .clone()
                .filter(move |path| path.strip_prefix(library).is_some_and(is_needed))
        })
        .collect()
}

/// The patterns of the files that Helm leaves out of a chart.
fn read_helmignore(chart: &Path, bounds: &Bounds) -> Gitignore {
    let file = read_source(&chart.join(".helmignore"), bounds);
    let mut builder = GitignoreBuilder::new("");
    for line in file.iter().flat_map(|file| file.text.lines()) {
        // Helm refuses an invalid pattern. Here it only matches nothing.
        let _ = builder.add_line(None, line.trim());
    }
    builder.build().unwrap_or_else(|_| Gitignore::empty())
}

/// A file that fctl does not read gets an unknown text, so that `.Files.Glob` finds its name.
fn read_inserted_file(chart: &Path, path: &str, bounds: &Bounds) -> Option<ChartFile> {
    let full_path = chart.join(path);
    let source = if is_insertable(path) {
        read_source(&full_path, bounds)?
    } else {
        Source::new(full_path.display().to_string(), UNKNOWN_VALUE.to_owned())
    };
    Some((path.to_owned(), source))
}

/// fctl follows no links, so it would miss such values, or the objects of such a template.
fn has_linked_file(chart: &Path) -> bool {
    let entries = std::fs::read_dir(chart.join("templates")).into_iter();
    let mut templates = entries.flatten().flatten();
    chart.join("values.yaml").is_symlink() || templates.any(|entry| entry.path().is_symlink())
}

/// The values and the description of the chart around a subchart. `None` if fctl cannot know which
/// values the subchart gets.
fn read_outer_values(chart: &Path, bounds: &Bounds) -> Option<Vec<ChartFile>> {
    if !is_subchart(chart) {
        return Some(Vec::new());
    }

    let outer = chart.ancestors().nth(2)?;
    let description = read_source(&outer.join("Chart.yaml"), bounds)?;
    if is_subchart(outer) {
        return None;
    }
    let path = outer.join("values.yaml");
    if !path.exists() {
        return Some(vec![(OUTER_CHART.to_owned(), description)]);
    }
    let values = read_source(&path, bounds)?;
    Some(vec![
        (OUTER_VALUES.to_owned(), values),
        (OUTER_CHART.to_owned(), description),
    ])
}

/// The files of the project that can replace the default values of a chart. `None` if a helmfile
/// can install the chart: fctl checks those releases with their own values.
pub(super) fn read_other_values(chart: &Path, bounds: &Bounds) -> Option<Vec<Source>> {
    let description = chart.join("Chart.yaml");
    let real_path = bounds.real_path(&description)?;
    let real_chart = real_path.parent()?;
    let mut paths = scope_of(&description, bounds)?.files().files;
    paths.extend(ProjectFiles::below(real_chart).files);
    paths.sort();
    paths.dedup();

    let by_content = ProjectValues::around(&description, bounds)?;
    let mut sources = Vec::new();
    for path in &paths {
        let name = path.file_name()?.to_string_lossy();
        let is_helmfile = name.starts_with("helmfile") || path.parent()?.ends_with("helmfile.d");
        if is_helmfile && !name.ends_with(".lock") && may_install(path, real_chart, bounds) {
            return None;
        }

        // The values beside another chart are for that one.
        let is_of_chart = if path.parent() == Some(real_chart) {
            ["Chart.yaml", "values.yaml"].contains(&&*name)
        } else {
            path.with_file_name("Chart.yaml").exists()
        };
        let is_inside = path
            .strip_prefix(real_chart)
            .is_ok_and(|inner| !inner.starts_with("templates") && !inner.starts_with("charts"));
        let has_usual_path =
            is_inside || name.contains("values") || path.parent()?.ends_with("values");
        let may_have_values =
            is_yaml(path) && has_usual_path || by_content.plain_files.contains(path);
        if may_have_values && !is_of_chart && sources.len() < MOST_FILES {
            sources.extend(read_source(path, bounds));
        }
    }
    Some(sources)
}

/// False if a helmfile only installs charts of repositories, under other names. A local chart can
/// depend on any other one.
fn may_install(helmfile: &Path, chart: &Path, bounds: &Bounds) -> bool {
    /// These can bring further releases.
    const HIDING_TEXTS: [&str; 4] = ["{{", "bases:", "dependencies:", "helmfiles:"];

    let text = read_text(helmfile).filter(|text| !contains_any(text, &HIDING_TEXTS));
    let Some(content) = text.and_then(|text| Helmfile::read(&text)) else {
        return true;
    };

    // The chart can be a subchart.
    let descriptions: String = chart
        .ancestors()
        .take(3)
        .filter_map(|level| {
            Some(
                read_source(&level.join("Chart.yaml"), bounds)?
                    .text
                    .to_string(),
            )
        })
        .collect();
    content.releases().iter().any(|release| {
        helmfile.with_file_name(release.chart).exists()
            || descriptions.contains(file_name(release.chart))
    })
}

/// True for a file that fctl reads when a template or a generator inserts it.
pub(super) fn is_insertable(path: &str) -> bool {
    INSERTED_EXTENSIONS.iter().any(|end| path.ends_with(end))
}

pub(super) fn read_source(path: &Path, bounds: &Bounds) -> Option<Source> {
    let text = bounds.contain(path).then(|| read_text(path))??;
    let name = path.display().to_string();
    (text.len() <= MOST_TEMPLATE_BYTES).then(|| Source::new(name, text))
}
