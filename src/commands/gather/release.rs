//! Merges the values of a Helm release, and loads the configurations in the result.

use super::assessed::LoadOptions;
use super::chart::{LocalChart, add_unread_values, may_complete_values};
use super::embedded;
use super::file_text::LoadedConfigs;
use super::values_file::ValuesFile;
use crate::cli::shared::TargetArgs;
use crate::config::yaml::document::{Part, documents_in};
use crate::config::yaml::merge::MergedDocument;
use crate::config::{Source, Span, manifest};
use crate::error::Error;
use crate::flink::target::Completeness;
use crate::io::{Bounds, ConfigFile};
use std::path::Path;

/// The values of a release, in the order in which Helm merges them.
pub(super) struct ReleaseFiles<'a> {
    /// The file that describes the release, then those with its values.
    pub(super) files: Vec<ValuesFile>,
    pub(super) layers: Vec<Layer<'a>>,
    /// The chart, if it is on this machine.
    pub(super) chart: Option<LocalChart>,
    pub(super) completeness: Completeness,
    /// What the report calls the release.
    pub(super) title: String,
}

/// Values that replace the earlier ones.
pub(super) enum Layer<'a> {
    /// All of this file, by its index.
    File(usize),
    /// A map in the first file.
    Inline(Part<'a>),
}

impl ReleaseFiles<'_> {
    /// The configurations in the merged values.
    pub(super) fn load(
        mut self,
        file: &ConfigFile,
        args: &TargetArgs,
        options: LoadOptions,
    ) -> LoadedConfigs {
        let default_values = self.chart.as_mut().and_then(|chart| chart.values.take());
        let defaults_index = default_values.as_ref().map(|_| self.files.len());
        self.files.extend(default_values);

        let sources: Vec<Source> = self.files.iter().map(|file| file.source.clone()).collect();
        let source = Source::joined(sources[0].name.as_str(), &sources);
        let spans: Vec<Span> = source.joined_spans().collect();
        let merged = match self.merge(&source, &spans, defaults_index) {
            Ok(merged) => merged,
            Err(error) => return vec![Err(error)],
        };

        let mut manifest = manifest::find_in_values(&source.text, &merged.into_document());
        manifest.inner.retain(embedded::is_ours);
        if manifest.inner.is_empty() {
            return Vec::new();
        }
        if let Some(chart) = &self.chart {
            chart.remove_replaced_options(&mut manifest);
        }
        let mut configs = embedded::assess(&source, manifest, file, args, options);

        let report_files: Vec<_> = self
            .files
            .into_iter()
            .map(|file| file.report_file)
            .collect();
        // A chart can merge one `flinkConfiguration` into another, for example defaults for all jobs.
        let completeness = if configs.len() > 1 {
            Completeness::WithoutChart
        } else {
            self.completeness
        };
        for loaded in configs.iter_mut().flatten() {
            loaded.target.completeness = completeness;
            loaded.offsets_match = false;
            loaded.joined_files.clone_from(&report_files);
            let part = loaded.manifest_part.take().unwrap_or_default();
            loaded.manifest_part = Some(match part.as_str() {
                "flinkConfiguration" => self.title.clone(),
                part => format!("{}, {part}", self.title),
            });
        }
        if let Some(templates) = self.chart.and_then(|chart| chart.templates) {
            add_unread_values(&templates, &source, spans, &mut configs);
        }
        configs
    }

    /// Fails if one of the files is no YAML.
    fn merge(
        &self,
        source: &Source,
        spans: &[Span],
        defaults_index: Option<usize>,
    ) -> Result<MergedDocument, Error> {
        let mut merged = MergedDocument::default();
        let defaults = defaults_index.map(Layer::File);
        for layer in self.layers.iter().chain(&defaults) {
            let index = match layer {
                Layer::File(index) => *index,
                Layer::Inline(part) => {
                    merged.add(*part);
                    continue;
                }
            };
            for (_, read_document) in documents_in(&source.text, spans[index]) {
                let document = read_document.map_err(|(reason, at)| Error::NotJudged {
                    path: self.files[index].source.name.clone(),
                    reason: format!(
                        "line {} is not valid YAML: {reason}",
                        source.position(at).line
                    ),
                    help: "".into(),
                })?;
                match document.root() {
                    Some(root) if Some(index) == defaults_index => merged.add_defaults(root),
                    Some(root) => merged.add(root),
                    None => {}
                }
            }
        }
        Ok(merged)
    }
}

/// Loads the configurations in files with values, merged in this order.
///
/// # Errors
/// Fails if a file cannot be read, or if the files contain no configuration.
pub(super) fn load_files(
    file: &ConfigFile,
    paths: &[String],
    args: &TargetArgs,
    options: LoadOptions,
) -> Result<LoadedConfigs, Error> {
    let read = |path: &String| ValuesFile::read(Path::new(path), &Bounds::default());
    let files = paths.iter().map(read).collect::<Result<Vec<_>, Error>>()?;
    let defaults = paths
        .first()
        .map(Path::new)
        .filter(|path| path.ends_with("values.yaml"));
    let directory = defaults.and_then(Path::parent);
    let bounds = Bounds::default();
    let chart = directory.and_then(|directory| LocalChart::read(directory, &bounds));
    let is_part = chart.is_some()
        && directory.is_some_and(|directory| may_complete_values(directory, &bounds));
    let completeness = if is_part {
        Completeness::WithoutChart
    } else {
        Completeness::Complete
    };

    let release = ReleaseFiles {
        layers: (0..files.len()).map(Layer::File).collect(),
        files,
        // Its values are the first file.
        chart: chart.map(|chart| LocalChart {
            values: None,
            ..chart
        }),
        completeness,
        title: match &paths[1..] {
            [] => "alone".to_owned(),
            others => format!("merged with {}", others.join(", ")),
        },
    };

    let configs = release.load(file, args, options);
    if configs.is_empty() {
        return Err(Error::NotJudged {
            path: file.given.clone(),
            reason: "these values contain no Flink configuration".to_owned(),
            help: "name all files with the values of the release; if the options stand in templates, search the chart with --recursive".into(),
        });
    }
    Ok(configs)
}
