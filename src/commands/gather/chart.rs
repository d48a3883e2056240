//! Reads a chart of Helm on this machine: its default values and its templates.

use super::assessed::LoadedConfig;
use super::chart_files::{chart_of_template, is_subchart};
use super::containers::read_text;
use super::file_text::{FileText, LoadedConfigs};
use super::values_file::ValuesFile;
use crate::config::helm::chart::ChartTemplates;
use crate::config::helm::chart_pods::ChartPods;
use crate::config::helm::template_lines::MOST_TEMPLATE_BYTES;
use crate::config::manifest::{self, EmbeddedConfig, Form, ImageVersion, Manifest, PlacedText};
use crate::config::yaml::document::{Document, documents, documents_in};
use crate::config::{Source, Span, decode};
use crate::flink::target::Completeness;
use crate::io::{self, Bounds};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A chart with more templates is not read.
const MOST_TEMPLATES: usize = 1_000;

/// A chart in a directory. Copies share its texts, because many releases can have one chart.
#[derive(Clone)]
pub(super) struct LocalChart {
    /// `values.yaml`, if it has one.
    pub(super) values: Option<ValuesFile>,
    /// `None` if the templates of other charts can read the values, too.
    pub(super) templates: Option<Arc<ChartTemplates>>,
    /// What its own templates say about the pods.
    pub(super) pods: Arc<ChartPods>,
}

impl LocalChart {
    /// `None` if there is no chart in the directory, or if the files must not be read.
    pub(super) fn read(directory: &Path, bounds: &Bounds) -> Option<Self> {
        bounds.read_beside(&directory.join("Chart.yaml"))?.ok()?;
        let values = bounds.read_beside(&directory.join("values.yaml"));
        let texts = read_template_texts(&directory.join("templates"), bounds);

        Some(Self {
            pods: Arc::new(texts.as_deref().map(ChartPods::read).unwrap_or_default()),
            values: match values {
                Some(_) => Some(ValuesFile::read(&directory.join("values.yaml"), bounds).ok()?),
                None => None,
            },
            templates: texts
                .filter(|_| !uses_other_charts(directory))
                .map(|texts| Arc::new(read_templates(&texts))),
        })
    }

    /// The chart in the directory of a file, if the file contains values with options of Flink.
    pub(super) fn beside_values(text: &FileText<'_>, manifest: &Manifest) -> Option<Self> {
        let directory = text.path.as_deref()?.parent()?;
        let has_values = manifest.inner.iter().any(is_chart_value);
        has_values.then(|| Self::read(directory, &text.file.bounds))?
    }

    /// Removes the options from values that the operator replaces with fields of the templates.
    pub(super) fn remove_replaced_options(&self, manifest: &mut Manifest) {
        let replaced = &self.pods.replaced_options;
        let values = manifest
            .inner
            .iter_mut()
            .filter(|inner| is_chart_value(inner));
        for inner in values {
            for config in std::iter::once(&mut inner.config).chain(&mut inner.newer_config) {
                // An entry that was made of `resource.memory` in the values has no key of its own.
                config.entries.retain(|entry| {
                    !replaced.contains(&entry.key.as_str()) || entry.key_span == entry.value_span
                });
            }
        }
    }

    /// Gives the default `flinkVersion` to values with an image of their own, whose tag can be the
    /// version of a job.
    pub(super) fn add_flink_version(&self, manifest: &mut Manifest) {
        if manifest
            .image
            .as_ref()
            .is_none_or(|image| image.is_official)
        {
            return;
        }

        let defaults = self
            .values
            .iter()
            .flat_map(|values| manifest::find(&values.source.text).inner);
        let versions = defaults.map(|inner| Some(inner.flink_version?.text));
        let Some(text) = manifest::common_value(versions.collect()) else {
            return;
        };

        for inner in manifest
            .inner
            .iter_mut()
            .filter(|inner| is_chart_value(inner))
        {
            inner.flink_version.get_or_insert_with(|| PlacedText {
                text: text.clone(),
                span: Span::default(),
            });
        }
    }

    /// Tells the configurations in values where the pods can have volumes.
    pub(super) fn add_mount_paths(&self, manifest: &mut Manifest) {
        // The values can be for a subchart, which has other pods.
        if self.templates.is_none() {
            return;
        }
        let values = manifest
            .inner
            .iter_mut()
            .filter(|inner| is_chart_value(inner));
        for inner in values {
            inner
                .started
                .chart_mount_paths
                .clone_from(&self.pods.mount_paths);
        }
    }
}

fn is_chart_value(inner: &EmbeddedConfig) -> bool {
    inner.object.is_none() && inner.form != Form::Appended
}

/// True if the templates of a chart name an option whose absence is a finding, or if the options in
/// its values are for a subchart, which has defaults of its own.
pub(super) fn may_complete_values(directory: &Path, bounds: &Bounds) -> bool {
    const NEEDED: [&str; 6] = [
        "checkpointing.dir",
        "checkpoints.dir",
        "high-availability",
        "memory.process.size",
        "savepoint-dir",
        "savepoints.dir",
    ];

    let texts = read_template_texts(&directory.join("templates"), bounds).unwrap_or_default();
    let has_any = |words: &[&str]| texts.iter().any(|text| manifest::contains_any(text, words));
    has_any(&NEEDED) || uses_other_charts(directory) && !has_any(&["flinkConfiguration"])
}

/// True if a chart has subcharts or dependencies, or if fctl cannot know.
pub(super) fn uses_other_charts(directory: &Path) -> bool {
    let mut names = ["charts", "requirements.yaml"].into_iter();
    let description = read_text(&directory.join("Chart.yaml"));
    description.is_none_or(|text| has_dependencies(&text))
        || names.any(|name| directory.join(name).exists())
}

fn has_dependencies(description: &str) -> bool {
    let mut documents = documents(description).filter_map(|(_, document)| document.ok());
    documents.any(|document: Document| {
        let root = document.root();
        root.is_some_and(|root| root.get("dependencies").is_some())
    })
}

fn read_templates(texts: &[String]) -> ChartTemplates {
    let mut templates = ChartTemplates::default();
    for text in texts {
        templates.add(text);
    }
    templates
}

/// The texts of all files below a directory. `None` if one of them cannot be read.
fn read_template_texts(directory: &Path, bounds: &Bounds) -> Option<Vec<String>> {
    let mut texts = Vec::new();
    let mut directories = vec![directory.to_path_buf()];
    let mut count = 0;
    while let Some(directory) = directories.pop() {
        for entry in std::fs::read_dir(directory).ok()? {
            let path: PathBuf = entry.ok()?.path();
            count += 1;
            if path.is_symlink() || !bounds.contain(&path) || count > MOST_TEMPLATES {
                return None;
            }

            if path.is_dir() {
                directories.push(path);
            } else {
                let bytes = io::read_file(&path).ok()?;
                texts.push(decode::decode_text(&bytes).text.into_owned());
            }
        }
    }
    Some(texts)
}

/// The options of a `flink-conf.yaml` in a template that are known from the default values of its chart.
/// `None` for a file that is no template of a chart.
pub(super) fn known_template_options(text: &FileText<'_>, content: &str) -> Option<EmbeddedConfig> {
    if !manifest::has_templated_file(content) {
        return None;
    }
    let bounds = &text.file.bounds;
    let (templates, values) = find_chart(text)?;
    let document = documents(&values).find_map(|(_, document)| document.ok());
    let root = document.as_ref().and_then(Document::root);

    let mut inner = manifest::known_options(content, root)?;
    if let Some(texts) = read_template_texts(&templates, bounds) {
        inner.image = manifest::chart_image(&texts, root);
        let is_plain = inner.image.as_ref().is_some_and(|image| image.is_official);
        let has_no_plugin = is_plain && !manifest::may_add_plugins(&texts, &values);
        inner.started.plugins = has_no_plugin.then(Vec::new);
    }
    Some(inner)
}

/// Adds the objects of a template that are known from the default values of its chart.
pub(super) fn add_template_objects(text: &FileText<'_>, content: &str, manifest: &mut Manifest) {
    if manifest::has_templated_object(content)
        && let Some((_, values)) = find_chart(text)
    {
        let document = documents(&values).find_map(|(_, document)| document.ok());
        let root = document.as_ref().and_then(Document::root);
        manifest::add_templated_objects(manifest, content, &values, root);
    }
}

/// Gives the image of a chart to the ConfigMaps of a template that is valid YAML as it stands. The pods
/// are in other templates, which are not.
pub(super) fn add_chart_image(text: &FileText<'_>, manifest: &mut Manifest) {
    let lacks_image = |inner: &EmbeddedConfig| {
        let is_file = matches!(inner.form, Form::File(_));
        is_file && inner.object.is_some() && inner.image.is_none()
    };
    if manifest.image.is_some() || !manifest.inner.iter().any(lacks_image) {
        return;
    }

    let image = read_chart_image(text);
    for inner in manifest.inner.iter_mut().filter(|inner| lacks_image(inner)) {
        inner.image.clone_from(&image);
    }
}

fn read_chart_image(text: &FileText<'_>) -> Option<ImageVersion> {
    let (templates, values) = find_chart(text)?;
    let texts = read_template_texts(&templates, &text.file.bounds)?;
    let document = documents(&values).find_map(|(_, document)| document.ok());
    manifest::chart_image(&texts, document.as_ref().and_then(Document::root))
}

/// The directory `templates` around a file, and the text of the chart's default values. `None` for a file
/// that is no template of a chart.
fn find_chart(text: &FileText<'_>) -> Option<(PathBuf, String)> {
    let bounds = &text.file.bounds;
    let path = bounds.real_path(text.path.as_deref()?)?;
    let chart = chart_of_template(&path)?;
    bounds.read_beside(&chart.join("Chart.yaml"))?.ok()?;

    // The chart around this one can replace each value.
    let values = bounds
        .read_beside(&chart.join("values.yaml"))
        .and_then(Result::ok);
    let values = values
        .filter(|bytes| !is_subchart(chart) && bytes.len() <= MOST_TEMPLATE_BYTES)
        .unwrap_or_default();
    let values = decode::decode_text(&values).text.into_owned();
    Some((chart.join("templates"), values))
}

/// Notes which configurations in a file with values are read by no template of the chart beside it.
pub(super) fn find_unread_values(chart: &LocalChart, configs: &mut LoadedConfigs) {
    let is_value = |loaded: &LoadedConfig| {
        loaded.target.completeness == Completeness::Part && loaded.target.object.is_none()
    };
    let first = configs.iter().flatten().find(|loaded| is_value(loaded));
    let Some(source) = first.map(|loaded| loaded.source.clone()) else {
        return;
    };

    if let Some(templates) = &chart.templates {
        let whole_file = Span::new(0, source.text.len());
        add_unread_values(templates, &source, [whole_file], configs);
    }
}

/// The same for files that are parts of one text.
pub(super) fn add_unread_values(
    templates: &ChartTemplates,
    source: &Source,
    files: impl IntoIterator<Item = Span>,
    configs: &mut LoadedConfigs,
) {
    let documents = files
        .into_iter()
        .flat_map(|file| documents_in(&source.text, file))
        .filter_map(|(_, document)| document.ok());
    let mut unread_by_start = BTreeMap::new();
    for document in documents {
        let unread = document.root().map(|root| templates.unread(root));
        for unread in unread.into_iter().flatten() {
            unread_by_start.insert(unread.options.start, unread);
        }
    }

    for loaded in configs.iter_mut().flatten() {
        let entries = loaded.config.entries.iter();
        let unread = entries.filter_map(|entry| {
            let start = entry.key_span.start;
            let (_, unread) = unread_by_start.range(..=start).next_back()?;
            (start < unread.options.end).then(|| unread.clone())
        });
        loaded.target.unread_values = unread.collect();
        loaded.target.unread_values.dedup();
    }
}
