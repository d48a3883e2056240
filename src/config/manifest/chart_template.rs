//! The options of a `flink-conf.yaml` in the template of a chart, as far as they are known.

use super::embedded_config::{EmbeddedConfig, Form};
use super::image::ImageVersion;
use super::object::Object;
use crate::config::entries::{Entry, Reader};
use crate::config::helm::template_lines::{TemplateLine, template_lines};
use crate::config::legacy;
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::HashSet;
use std::sync::Arc;

const FILE_HEADER: &str = "flink-conf.yaml: |";

/// True if a template may have a ConfigMap with a `flink-conf.yaml`. The data of a Secret is never shown.
pub fn has_templated_file(text: &str) -> bool {
    text.contains(FILE_HEADER) && text.contains("kind: ConfigMap") && !text.contains("kind: Secret")
}

/// The known options of the first `flink-conf.yaml` in a template. `None` if there are none.
pub fn known_options(text: &str, values: Option<Part<'_>>) -> Option<EmbeddedConfig> {
    let lines = template_lines(text, values);
    let is_header = |line: &TemplateLine<'_>| {
        line.rendered.is_some() && line.written.trim_start().starts_with(FILE_HEADER)
    };
    let header = lines.iter().position(is_header)?;
    let is_inside = |line: &&TemplateLine<'_>| {
        let text = line.written.trim_start();
        text.is_empty() || text.starts_with("{{") || indentation(line) > indentation(&lines[header])
    };
    let body: Vec<_> = lines[header + 1..].iter().take_while(is_inside).collect();

    // An unknown line can replace an option.
    let unknown_lines = body.iter().filter(|line| line.rendered.is_none());
    let unknown_keys: HashSet<&str> = unknown_lines
        .filter_map(|line| Some(line.written.split_once(':')?.0.trim()))
        .collect();
    let entries = body.iter().filter_map(|line| read_entry(line));

    let name = "ConfigMap, known lines of flink-conf.yaml".to_owned();
    let mut inner = EmbeddedConfig::without_options(name);
    inner.form = Form::File(Reader::Legacy);
    inner.object = Some(Arc::new(Object::config_map()));
    inner.config.entries = entries
        .filter(|entry| !unknown_keys.contains(entry.key.as_str()))
        .collect();
    (!inner.config.entries.is_empty()).then_some(inner)
}

fn indentation(line: &TemplateLine<'_>) -> usize {
    line.written.len() - line.written.trim_start().len()
}

/// The option in a line, with its place in the template.
fn read_entry(line: &TemplateLine<'_>) -> Option<Entry> {
    let rendered = line.rendered.as_deref()?;
    let in_template = |span: Span| Span::new(line.start + span.start, line.start + span.end);
    let mut entry = legacy::read(rendered).moved(&in_template).entries.pop()?;
    if rendered == line.written {
        return Some(entry);
    }

    let (key, value) = line.written.split_once(": ")?;
    let value_start = line.written.len() - value.trim_start().len();
    entry.value_span = in_template(Span::new(value_start, line.written.len()));
    // A secret from the values does not stand in this file.
    (!key.contains("{{") && !entry.secret).then_some(entry)
}

/// The image of Flink in the templates of a chart. `None` if they name none, or several versions.
pub fn chart_image(templates: &[String], values: Option<Part<'_>>) -> Option<ImageVersion> {
    let mut versions = Vec::new();
    let mut has_unknown_image = false;
    for line in templates
        .iter()
        .flat_map(|text| template_lines(text, values))
    {
        let text = line.rendered.as_deref().unwrap_or(line.written);
        let Some(image) = text.trim_start_matches([' ', '-']).strip_prefix("image: ") else {
            continue;
        };
        if line.rendered.is_some() {
            versions.extend(ImageVersion::of(image.trim_matches([' ', '"', '\''])));
        } else {
            has_unknown_image = true;
        }
    }

    // Beside an unknown image, `flink:latest` can be that of a helper.
    let first = versions.first()?;
    let is_same = versions.iter().all(|other| other.is_same_release(first));
    (is_same && !(first.is_latest() && has_unknown_image)).then(|| first.clone())
}

/// True if the containers of a chart can have a plugin: the chart mentions one, or it lets its
/// values add variables or files.
pub fn may_add_plugins(templates: &[String], values: &str) -> bool {
    const WORDS: [&str; 10] = [
        "plugin",
        "flink/lib",
        "hadoop",
        "initcontainers",
        ".files",
        ".env",
        "envfrom",
        "extraenv",
        "extravolume",
        ".volumemounts",
    ];

    let mut texts = templates.iter().map(String::as_str).chain([values]);
    texts.any(|text| {
        let text = text.to_ascii_lowercase();
        WORDS.iter().any(|word| text.contains(word))
    })
}
