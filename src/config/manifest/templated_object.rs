//! The objects in the template of a chart, as far as they are known without running Helm.

use super::container_fault::{ContainerFault, FaultKind, removed_api};
use super::embedded_config::{EmbeddedConfig, Form, Manifest};
use super::object::Object;
use super::placed_text::UNKNOWN_TEXT;
use super::search::find_in_values;
use super::workload::{image_maker, starts_pods};
use crate::config::entries::{Config, Entry, NoteKind};
use crate::config::helm::template_outline::{Insertion, OutlineLine, outline, top_line};
use crate::config::secrets;
use crate::config::source::Span;
use crate::config::yaml::document::{Document, Part, read_document};
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

const OPTIONS: &str = "flinkConfiguration";
const POD_TEMPLATE: &str = "podTemplate";

/// A FlinkDeployment is only checked if all of its unknown lines belong to these fields. No rule
/// depends on them, apart from the first two, for which unknown lines are taken into account.
const OPTIONAL_FIELDS: [&str; 10] = [
    OPTIONS,
    POD_TEMPLATE,
    "metadata",
    "logConfiguration",
    "ingress",
    "imagePullPolicy",
    "restartNonce",
    "args",
    "entryClass",
    "cpu",
];

/// The parts of a pod template that say nothing about the volumes of Flink's container.
const WITHOUT_VOLUMES: [&str; 10] = [
    "metadata",
    "env",
    "envFrom",
    "image",
    "imagePullSecrets",
    "resources",
    "tolerations",
    "nodeSelector",
    "affinity",
    "securityContext",
];

/// True if a text may be a template with an object that [`add_templated_objects`] reads.
pub fn has_templated_object(text: &str) -> bool {
    let words = ["kind: FlinkDeployment", "apps/v1beta", "extensions/v1beta1"];
    text.contains("{{") && words.iter().any(|word| text.contains(word))
}

/// Adds the FlinkDeployments of a template that is not valid YAML as it stands, and the objects
/// with a removed API version. `values_text` is the chart's `values.yaml`, and `values` its root.
pub fn add_templated_objects(
    manifest: &mut Manifest,
    text: &str,
    values_text: &str,
    values: Option<Part<'_>>,
) {
    let documents = outline(text, values).unwrap_or_default();
    let masked = mask_unknown_text(text, &documents);
    let is_separator = |c: char| !c.is_alphanumeric() && !"._-".contains(c);
    let words_of_values: HashSet<&str> = values_text.split(is_separator).collect();
    let mut removed_apis = Vec::new();

    for document in &documents {
        let kind = top_line(document, "kind").filter(|line| line.line.is_certain);
        match kind.and_then(OutlineLine::known_word) {
            Some("FlinkDeployment") if !has_deployment(manifest, span_of(document)) => {
                add_deployment(manifest, text, &masked, document, &words_of_values);
            }
            Some(kind) if starts_pods(kind) && starts_flink(document) => {
                removed_apis.extend(removed_api_fault(document));
            }
            _ => {}
        }
    }

    add_removed_apis(manifest, removed_apis);
}

/// Adds what is known about a FlinkDeployment.
fn add_deployment(
    manifest: &mut Manifest,
    text: &str,
    masked: &str,
    lines: &[OutlineLine<'_>],
    words_of_values: &HashSet<&str>,
) {
    let Some(mut found) = read_deployment(masked, lines) else {
        return;
    };
    manifest.secrets.append(&mut found.secrets);

    for mut inner in found.inner {
        manifest.secrets.extend(secrets_of(&inner));
        // Texts with options, such as `FLINK_PROPERTIES`, contain the masked values.
        let is_own_map =
            |object: &&mut Arc<Object>| object.is_deployment() && inner.form == Form::Map;
        let Some(object) = inner.object.as_mut().filter(is_own_map) else {
            continue;
        };

        if hides_pod_templates(lines) {
            Arc::make_mut(object).forget_pod_templates();
        }
        let option_count = inner.config.entries.len();
        remove_unknown_options(&mut inner.config, lines, words_of_values);
        inner.exact = false;

        // A chart that installs the operator can give it options for all FlinkDeployments.
        let is_complete = inner.config.entries.len() == option_count
            && !words_of_values.contains("defaultConfiguration")
            && shows_whole_spec(text, lines);
        manifest.add_known_options(inner);
        if let Some(added) = manifest.inner.last_mut() {
            added.is_from_template = !is_complete;
        }
    }
}

/// True if each line of an object's `spec` is known, and no other values could add a line.
fn shows_whole_spec(text: &str, lines: &[OutlineLine<'_>]) -> bool {
    let Some(spec) = top_line(lines, "spec") else {
        return false;
    };
    let is_known = |line: &OutlineLine<'_>| {
        line.path.first() == Some(&"metadata")
            || line.line.rendered.is_some() && line.insertion != Insertion::Structure
    };

    // The outline lacks the lines that the default values turn off.
    let spec_text = text[spec.line.start..].split("\n---").next().unwrap_or("");
    let mut actions = spec_text.split("{{").skip(1);
    let has_condition = actions.any(|action| {
        let action = action.trim_start_matches(['-', ' ']);
        action.starts_with("if") || action.starts_with("else")
    });
    !has_condition && lines.iter().all(is_known)
}

fn span_of(document: &[OutlineLine<'_>]) -> Span {
    let start = document.first().map_or(0, |first| first.line.start);
    let last = document.last().map(|last| &last.line);
    Span::new(
        start,
        last.map_or(0, |last| last.start + last.written.len()),
    )
}

/// True if the FlinkDeployment at a place was read already, because it is valid YAML.
fn has_deployment(manifest: &Manifest, place: Span) -> bool {
    manifest.inner.iter().any(|inner| {
        let is_deployment = inner.object.as_ref().is_some_and(|o| o.is_deployment());
        is_deployment && (place.start..place.end).contains(&inner.start())
    })
}

fn secrets_of(inner: &EmbeddedConfig) -> impl Iterator<Item = Entry> {
    let entries = inner.config.entries.iter();
    entries.filter(|entry| entry.secret).cloned()
}

/// The template as YAML with the same places. Unknown lines become blanks, and each value with an
/// action becomes a row of `x`.
fn mask_unknown_text(text: &str, documents: &[Vec<OutlineLine<'_>>]) -> String {
    let blank = |byte: u8| if byte == b'\n' { byte } else { b' ' };
    let mut masked: Vec<u8> = text.bytes().map(blank).collect();

    let lines = documents.iter().flatten();
    for outlined in lines.filter(|outlined| outlined.line.is_certain) {
        let written = outlined.line.written;
        let target = &mut masked[outlined.line.start..][..written.len()];
        let kept_bytes = match outlined.insertion {
            Insertion::Nothing => written.len(),
            Insertion::Value(start) => {
                target.fill(b'x');
                start
            }
            Insertion::Structure => outlined.key.and(written.find(':')).map_or(0, |at| at + 1),
        };
        target[..kept_bytes].copy_from_slice(&written.as_bytes()[..kept_bytes]);
    }
    String::from_utf8_lossy(&masked).into_owned()
}

/// True if it is not known which keys a line adds.
fn hides_keys(line: &OutlineLine<'_>) -> bool {
    !line.line.is_certain || line.insertion == Insertion::Structure
}

/// The configurations in a FlinkDeployment. `None` if too little is known about it.
fn read_deployment(masked: &str, lines: &[OutlineLine<'_>]) -> Option<Manifest> {
    let mut unknown_lines = lines.iter().filter(|line| hides_keys(line));
    let replaces_field = |line: &OutlineLine<'_>| {
        let is_inserted = matches!(line.insertion, Insertion::Value(_));
        let maps = [
            "spec",
            "job",
            "jobManager",
            "taskManager",
            "resource",
            OPTIONS,
        ];
        is_inserted && line.key.is_some_and(|key| maps.contains(&key))
    };
    if !unknown_lines.all(|line| line.is_below_any(&OPTIONAL_FIELDS))
        || lines.iter().any(replaces_field)
    {
        return None;
    }

    let mut document = read_document(masked, span_of(lines)).ok()?;
    let inserted_values: HashMap<usize, String> = lines.iter().filter_map(inserted_value).collect();
    document.replace_scalars(&inserted_values);
    Some(find_in_values(masked, &document))
}

/// The value that the actions of a line write, with its place in the template.
fn inserted_value(outlined: &OutlineLine<'_>) -> Option<(usize, String)> {
    let Insertion::Value(start) = outlined.insertion else {
        return None;
    };
    let rendered = outlined.line.rendered.as_deref();
    let document = rendered
        .and_then(|line| line.get(start..))
        .and_then(|value| read_document(value, Span::new(0, value.len())).ok());
    let root = document.as_ref().and_then(Document::root);
    let text = root.and_then(Part::text).unwrap_or(UNKNOWN_TEXT);
    Some((outlined.line.start + start, text.to_owned()))
}

/// Removes the options that unknown lines can change. `words_of_values` has each word of
/// `values.yaml`.
fn remove_unknown_options(
    config: &mut Config,
    lines: &[OutlineLine<'_>],
    words_of_values: &HashSet<&str>,
) {
    let mut hidden_keys: HashSet<&str> = HashSet::new();
    let mut inserted_keys: HashSet<&str> = HashSet::new();
    let mut takes_values = false;
    for line in lines.iter().filter(|line| line.is_below_any(&[OPTIONS])) {
        takes_values |= line.insertion == Insertion::Structure;
        if hides_keys(line) {
            hidden_keys.extend(&line.path);
        } else if line.insertion != Insertion::Nothing {
            inserted_keys.extend(line.key);
            // The line can be a part of a longer text.
            hidden_keys.extend(line.path.iter().filter(|key| Some(**key) != line.key));
        }
    }

    config.entries.retain(|entry| {
        let (key, text) = (entry.key.as_str(), entry.text());
        let is_replaced =
            hidden_keys.contains(key) || takes_values && words_of_values.contains(key);
        // A secret from the values does not stand in this file.
        let is_secret = entry.secret || secrets::text(&text) != text;
        !(is_replaced || text == UNKNOWN_TEXT || is_secret && inserted_keys.contains(key))
    });
    config.notes.retain(|note| match note.kind {
        // The field and the option that it replaces can have the same unknown value.
        NoteKind::ReplacedBySpec { .. } => false,
        // An unknown value can have become blanks.
        _ => !note.span.is_empty(),
    });
}

/// True if unknown lines can change the volumes or the images in the pod templates.
fn hides_pod_templates(lines: &[OutlineLine<'_>]) -> bool {
    // A `hostPath` is shared if the pods are bound to one node.
    let has_host_path = lines.iter().any(|line| line.key == Some("hostPath"));
    let pod_lines = lines
        .iter()
        .filter(|line| line.is_below_any(&[POD_TEMPLATE]));
    let mut unknown_lines = pod_lines.filter(|line| line.line.rendered.is_none());
    unknown_lines.any(|line| {
        let hides_image = hides_keys(line) && line.key == Some("image");
        has_host_path || hides_image || !line.is_below_any(&WITHOUT_VOLUMES)
    })
}

/// True if a container has an image of Flink, or an unknown image and the name of one of its
/// processes.
fn starts_flink(document: &[OutlineLine<'_>]) -> bool {
    let names_process = || {
        let mut names = document
            .iter()
            .filter(|line| line.is_below_any(&["name", "args"]) && !line.is_below_any(&["env"]));
        names.any(|line| {
            ["jobmanager", "taskmanager"]
                .iter()
                .any(|name| line.line.written.contains(name))
        })
    };
    let images = document.iter().filter(|line| line.key == Some("image"));
    let known_images: Vec<Option<&str>> = images.map(OutlineLine::known_word).collect();
    known_images
        .iter()
        .flatten()
        .any(|image| image_maker(image).is_some())
        || known_images.contains(&None) && names_process()
}

fn removed_api_fault(document: &[OutlineLine<'_>]) -> Option<ContainerFault> {
    let outlined = top_line(document, "apiVersion").filter(|line| line.line.is_certain)?;
    let removed = removed_api(outlined.known_word()?)?;
    let start = outlined.line.start + outlined.line.written.find(removed)?;
    let place = Span::new(start, start + removed.len());
    Some(ContainerFault::new(FaultKind::RemovedApi(removed), place))
}

/// Adds one fault for all of these objects, unless the file has one already.
fn add_removed_apis(manifest: &mut Manifest, faults: Vec<ContainerFault>) {
    let mut known = manifest
        .inner
        .iter()
        .flat_map(|inner| &inner.started.faults);
    let is_reported = known.any(|fault| matches!(fault.kind, FaultKind::RemovedApi(_)));
    let mut faults = faults.into_iter();
    let Some(mut first) = faults.next().filter(|_| !is_reported) else {
        return;
    };

    first.other_places = faults.map(|fault| fault.place).collect();
    let mut inner = EmbeddedConfig::without_options("known lines of the template".to_owned());
    inner.started.faults = vec![first];
    manifest.add_known_options(inner);
}
