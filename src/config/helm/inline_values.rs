//! Finds the values for a chart inside of other files: those of Argo CD, Flux, kustomize, and of
//! a chart that depends on it.

use crate::config::Span;
use crate::config::manifest::contains_any;
use crate::config::yaml::document::{Document, Part, documents};
use std::collections::HashSet;
use std::path::Path;

/// At most this many documents of a file, and items of a list, are read.
const MOST_ITEMS: usize = 100;

/// The fields that have values as a map or as a text.
const VALUE_FIELDS: [&str; 4] = ["values", "valuesContent", "valuesInline", "valuesObject"];

/// These fields add values from elsewhere, or change the rendered objects.
const OTHER_FIELDS: [&str; 8] = [
    "fileParameters",
    "parameters",
    "plugin",
    "postRenderers",
    "set",
    "valuesFile",
    "valuesFiles",
    "valuesFrom",
];

/// What the objects in a file give to a chart.
#[derive(Debug, Default)]
pub struct InlineValues {
    /// All values, each set as a YAML text.
    pub texts: Vec<String>,
    /// The objects of which fctl knows all values.
    pub releases: Vec<ObjectRelease>,
}

/// The values with which one object installs a chart.
#[derive(Debug, Clone)]
pub struct ObjectRelease {
    /// Argo CD's `valueFiles`, from the top of the repository. Later ones win.
    pub files: Vec<String>,
    /// Where the object's own values stand, which win over the files. It can be empty.
    pub place: Span,
}

/// `root` is the top of the repository, where the path of a chart in an object begins.
pub fn values_in_objects(
    text: &str,
    chart_name: &str,
    directory: &Path,
    root: &Path,
) -> InlineValues {
    let mut found = InlineValues::default();
    for (place, document) in documents(text).take(MOST_ITEMS) {
        let Some(object) = document.as_ref().ok().and_then(Document::root) else {
            continue;
        };
        let has_only_known_fields = !contains_any(&text[place.start..place.end], &["{{", "${"])
            && !has_other_fields(object);

        for (chart, settings) in installations(object) {
            let path = chart.trim_start_matches("./");
            let is_this_chart =
                chart == chart_name || !path.is_empty() && directory.ends_with(path);
            // Aliases could repeat large values.
            let is_full = found.texts.len() > MOST_ITEMS
                || found.texts.iter().map(String::len).sum::<usize>() > text.len();
            if !is_this_chart || is_full {
                continue;
            }

            let maps: Vec<_> = VALUE_FIELDS
                .iter()
                .filter_map(|key| settings.get(key))
                .collect();
            found
                .texts
                .extend(maps.iter().filter_map(|map| as_own_text(text, *map)));
            found
                .texts
                .extend(items(settings.get("parameters")).filter_map(parameter_text));

            // Another chart can have the same name, and other templates.
            if has_only_known_fields
                && root.join(path) == directory
                && let Some(place) = place_of_only_map(text, &maps)
                && let Some(files) = value_files(object, settings, path)
            {
                found.releases.push(ObjectRelease { files, place });
            }
        }
    }
    found
}

fn has_other_fields(object: Part<'_>) -> bool {
    let settings = installations(object)
        .into_iter()
        .map(|(_, settings)| settings);
    let mut maps = settings
        .chain(argo_sources(object))
        .chain(object.at(&["spec", "chart", "spec"]));
    object.get("helmCharts").is_some()
        || maps.any(|map| OTHER_FIELDS.iter().any(|key| map.get(key).is_some()))
}

/// `None` if one of the files can be in another repository or revision than the chart.
fn value_files(object: Part<'_>, settings: Part<'_>, chart_path: &str) -> Option<Vec<String>> {
    let has_one_origin = || {
        ["repoURL", "targetRevision"].iter().all(|key| {
            let values: HashSet<_> = argo_sources(object)
                .map(|source| source.get(key).and_then(Part::text))
                .collect();
            values.len() == 1
        })
    };

    let paths = items(settings.get("valueFiles")).map(|item| {
        let path = item.text()?;
        match path.split_once('/') {
            Some(("", rest)) => Some(rest.to_owned()),
            Some((first, rest)) if first.starts_with('$') => {
                has_one_origin().then(|| rest.to_owned())
            }
            _ => Some(format!("./{chart_path}/{path}")),
        }
    });
    paths.collect()
}

/// An ApplicationSet has a template for its Applications.
fn spec_of(object: Part<'_>) -> Option<Part<'_>> {
    object
        .at(&["spec", "template", "spec"])
        .or(object.get("spec"))
}

fn argo_sources(object: Part<'_>) -> impl Iterator<Item = Part<'_>> {
    let field = |key: &str| spec_of(object)?.get(key);
    items(field("sources")).chain(field("source"))
}

/// The part of a file that is a YAML document with these values. `None` if there is no such part.
fn place_of_only_map(file: &str, maps: &[Part<'_>]) -> Option<Span> {
    let [map] = maps else {
        return maps.is_empty().then(Span::default);
    };

    let Span { start, end } = map.span();
    let written = file.get(start..end)?;
    if written.starts_with('|') {
        return Some(Span::new(start + written.find('\n')?, end));
    }
    map.is_map()
        .then(|| Span::new(file[..start].trim_end_matches(' ').len(), end))
}

/// The charts that an object installs, each with the map that has its values.
fn installations(object: Part<'_>) -> Vec<(&str, Part<'_>)> {
    let of_kustomize = items(object.get("helmCharts")).map(|item| (item.get("name"), Some(item)));

    let spec = spec_of(object);
    let field = |path: &[&str]| spec?.at(path);
    let of_argo = argo_sources(object).map(|source| {
        (
            source.get("path").or(source.get("chart")),
            source.get("helm").or(Some(source)),
        )
    });
    let of_flux = (
        field(&["chart", "spec", "chart"]).or(field(&["chart"])),
        spec,
    );

    let all = of_kustomize.chain(of_argo).chain([of_flux]);
    all.filter_map(|(chart, settings)| Some((chart?.text()?, settings?)))
        .collect()
}

/// The `name` in a `Chart.yaml`.
pub fn chart_name(description: &str) -> Option<String> {
    let document = documents(description).find_map(|(_, document)| document.ok())?;
    Some(document.root()?.get("name")?.text()?.to_owned())
}

/// The names or aliases under which a `Chart.yaml` depends on a chart.
pub fn dependency_keys(description: &str, chart_name: &str) -> Vec<String> {
    let document = documents(description).find_map(|(_, document)| document.ok());
    let dependencies = document
        .as_ref()
        .and_then(|document| document.root()?.get("dependencies"));

    let own = items(dependencies)
        .filter(|item| item.get("name").and_then(Part::text) == Some(chart_name));
    own.map(|item| {
        item.get("alias")
            .and_then(Part::text)
            .unwrap_or(chart_name)
            .to_owned()
    })
    .collect()
}

/// The values below a key at the top of a file, as a YAML text.
pub fn values_below(text: &str, key: &str) -> Option<String> {
    let document = documents(text).find_map(|(_, document)| document.ok())?;
    as_own_text(text, document.root()?.get(key)?)
}

fn items(list: Option<Part<'_>>) -> impl Iterator<Item = Part<'_>> {
    list.into_iter().flat_map(Part::items).take(MOST_ITEMS)
}

/// A map of a file with its indentation, or the content of a text.
fn as_own_text(file: &str, values: Part<'_>) -> Option<String> {
    if let Some(text) = values.text() {
        return Some(text.to_owned());
    }

    let span = values.span();
    let column = file.get(..span.start)?.rsplit('\n').next()?.len();
    Some(" ".repeat(column) + file.get(span.start..span.end)?)
}

/// `{"image": {"tag": "2"}}` for Argo CD's parameter `image.tag`. A backslash protects a dot.
fn parameter_text(parameter: Part<'_>) -> Option<String> {
    let quoted = |text: &str| serde_json::Value::from(text).to_string();
    let name = parameter.get("name")?.text()?.replace("\\.", "\0");
    let value = quoted(parameter.get("value")?.text()?);

    let keys = name
        .rsplit('.')
        .take(MOST_ITEMS)
        .map(|key| quoted(&key.replace('\0', ".")));
    Some(keys.fold(value, |inner, key| format!("{{{key}: {inner}}}")))
}
