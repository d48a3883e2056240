//! The fields that the custom resource definitions (CRDs) of the Flink Kubernetes operator have, in
//! any version from 0.1 to 1.15 and in its source of July 2026. Another field never reaches the
//! operator: the API server refuses the object or drops the field.

use super::other_form::{OtherForm, pod_template};
use super::placed_text::PlacedText;
use crate::config::yaml::document::Part;
use strsim::osa_distance;

/// A field of a CRD.
struct Field {
    name: &'static str,
    content: Content,
}

/// What can be below a field.
#[derive(Clone, Copy)]
enum Content {
    /// Anything, or a scalar.
    Any,
    /// Fields of Kubernetes, which are not listed here.
    Kubernetes,
    Fields(&'static [Field]),
    /// Anything, but released operators do not have the field yet.
    Unreleased,
}

const fn any(name: &'static str) -> Field {
    Field {
        name,
        content: Content::Any,
    }
}

const fn map(name: &'static str, fields: &'static [Field]) -> Field {
    Field {
        name,
        content: Content::Fields(fields),
    }
}

const fn kubernetes(name: &'static str) -> Field {
    Field {
        name,
        content: Content::Kubernetes,
    }
}

const INGRESS: &[Field] = &[
    any("annotations"),
    any("className"),
    any("labels"),
    any("template"),
    any("tls"),
];

const JOB: &[Field] = &[
    any("allowNonRestoredState"),
    any("args"),
    any("autoscalerResetNonce"),
    any("checkpointTriggerNonce"),
    any("entryClass"),
    any("initialSavepointPath"),
    any("jarURI"),
    any("parallelism"),
    any("savepointRedeployNonce"),
    any("savepointTriggerNonce"),
    any("state"),
    any("upgradeMode"),
];

const POD_TEMPLATE: &[Field] = &[
    any("apiVersion"),
    any("kind"),
    kubernetes("metadata"),
    kubernetes("spec"),
    any("status"),
];

const PROCESS: &[Field] = &[
    map("podTemplate", POD_TEMPLATE),
    any("replicas"),
    map(
        "resource",
        &[any("cpu"), any("ephemeralStorage"), any("memory")],
    ),
    // FLINK-33548, which is not in operator 1.15.0.
    Field {
        name: "resources",
        content: Content::Unreleased,
    },
];

const DEPLOYMENT: &[Field] = &[
    any("flinkConfiguration"),
    any("flinkVersion"),
    any("image"),
    any("imagePullPolicy"),
    map("ingress", INGRESS),
    map("job", JOB),
    map("jobManager", PROCESS),
    any("logConfiguration"),
    any("mode"),
    map("podTemplate", POD_TEMPLATE),
    any("restartNonce"),
    any("serviceAccount"),
    map("taskManager", PROCESS),
];

const SESSION_JOB: &[Field] = &[
    any("deploymentName"),
    any("flinkConfiguration"),
    map("job", JOB),
    any("restartNonce"),
];

const BLUE_GREEN_DEPLOYMENT: &[Field] = &[
    any("configuration"),
    map("ingress", INGRESS),
    map(
        "template",
        &[kubernetes("metadata"), map("spec", DEPLOYMENT)],
    ),
];

/// The fields of an object with this `spec`.
const fn object(spec: &'static [Field]) -> [Field; 5] {
    [
        any("apiVersion"),
        any("kind"),
        kubernetes("metadata"),
        map("spec", spec),
        any("status"),
    ]
}

/// The fields of a kind of the operator.
fn fields_of(kind: &str) -> Option<&'static [Field]> {
    const DEPLOYMENT_OBJECT: &[Field] = &object(DEPLOYMENT);
    const SESSION_JOB_OBJECT: &[Field] = &object(SESSION_JOB);
    const BLUE_GREEN_OBJECT: &[Field] = &object(BLUE_GREEN_DEPLOYMENT);

    match kind {
        "FlinkDeployment" => Some(DEPLOYMENT_OBJECT),
        "FlinkSessionJob" => Some(SESSION_JOB_OBJECT),
        "FlinkBlueGreenDeployment" => Some(BLUE_GREEN_OBJECT),
        _ => None,
    }
}

/// Fields of the operator that Kubernetes has nowhere.
pub(super) const ONLY_OPERATOR: [&str; 2] = ["flinkConfiguration", "podTemplate"];

/// Fields of `metadata`, which people forget to indent.
const METADATA: [&str; 4] = ["annotations", "labels", "name", "namespace"];

/// Longer keys are not compared with the known ones.
const LONGEST_NAME: usize = 40;

/// Names that people use for a field, as other programs call it.
const OTHER_NAMES: [(&str, &str); 4] = [
    ("allowNonRestoredSavepoint", "allowNonRestoredState"),
    ("className", "entryClass"),
    ("mainClass", "entryClass"),
    ("serviceAccountName", "serviceAccount"),
];

/// At most this many unknown fields of one object are kept.
const MOST_UNKNOWN: usize = 20;

/// A misspelled field is searched among this many keys. No map of the CRDs has more fields.
const MOST_KEYS: usize = 100;

/// A field that the CRD does not have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnknownField {
    /// `spec.job.upgrademode`.
    pub path: String,
    pub key: PlacedText,
    pub correction: Correction,
    /// The node of its value.
    pub(super) value_id: usize,
}

/// What to do about an unknown field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Correction {
    /// The field of this name was meant.
    Rename(&'static str),
    /// The field belongs to this place: `spec.flinkConfiguration`.
    Move(String),
    /// The operator takes this setting in another form.
    Rewrite(OtherForm),
    /// Only operators newer than 1.15 have the field.
    UseReleased,
    /// The field is not similar to a known one.
    Delete,
}

/// What a key is at its place.
enum KeyRole {
    Known(Content),
    /// Another name was meant.
    Misspelled(&'static Field),
    Unknown(Correction),
    /// Not a field of the operator.
    Unchecked,
}

/// The fields of an object that its CRD does not have.
pub(super) fn unknown_fields(object: Part<'_>, kind: &str) -> Vec<UnknownField> {
    // `apiVersion`, `kind` and `name` alone only refer to an object.
    let is_reference = object.get("spec").is_none() && object.get("metadata").is_none();
    let Some(root) = fields_of(kind).filter(|_| !is_reference) else {
        return Vec::new();
    };
    let mut unknown = Vec::new();
    let mut open = vec![(String::new(), object, Content::Fields(root))];

    while let Some((prefix, map, content)) = open.pop() {
        for (key, value) in map.pairs() {
            let Some(key) = PlacedText::of(key) else {
                continue;
            };
            let path = format!("{prefix}{}", key.text);

            let correction = match key_role(map, content, root, &prefix, &key.text) {
                KeyRole::Known(content) => {
                    open.push((format!("{path}."), value, content));
                    continue;
                }
                KeyRole::Misspelled(field) => {
                    open.push((format!("{path}."), value, field.content));
                    Correction::Rename(field.name)
                }
                KeyRole::Unknown(correction) => correction,
                KeyRole::Unchecked => continue,
            };
            unknown.push(UnknownField {
                path,
                key,
                correction,
                value_id: value.id(),
            });
            if unknown.len() == MOST_UNKNOWN {
                return unknown;
            }
        }
    }

    unknown.sort_by_key(|field| field.key.span.start);
    unknown
}

/// `prefix` is the path of the map: `spec.job.`.
fn key_role(
    map: Part<'_>,
    content: Content,
    root: &'static [Field],
    prefix: &str,
    name: &str,
) -> KeyRole {
    let fields = match content {
        _ if is_for_another_program(name) => return KeyRole::Unchecked,
        Content::Fields(fields) => fields,
        Content::Kubernetes if ONLY_OPERATOR.contains(&name) => &[],
        _ => return KeyRole::Unchecked,
    };

    if let Some(field) = fields.iter().find(|field| field.name == name) {
        return match field.content {
            Content::Unreleased => KeyRole::Unknown(Correction::UseReleased),
            content => KeyRole::Known(content),
        };
    }
    let meant = meant_field(name, fields).filter(|field| map.get(field.name).is_none());
    if let Some(field) = meant {
        return KeyRole::Misspelled(field);
    }

    if prefix.is_empty() && METADATA.contains(&name) {
        return KeyRole::Unknown(Correction::Move(format!("metadata.{name}")));
    }

    // The object has these fields already, so those of a pod are meant.
    if ["metadata", "spec"].contains(&name) && prefix.contains("Manager.") {
        return KeyRole::Unknown(Correction::Move(format!("{}.{name}", pod_template(prefix))));
    }

    let below = place_below(fields, name).map(|place| format!("{prefix}{place}"));
    KeyRole::Unknown(match (other_place(root, name), below) {
        (Correction::Delete, Some(place)) => Correction::Move(place),
        (Correction::Delete, None) => {
            other_form(root, prefix, name).map_or(Correction::Delete, Correction::Rewrite)
        }
        (correction, _) => correction,
    })
}

/// How the operator takes a setting that is no field. `prefix` is the path of its map.
fn other_form(root: &'static [Field], prefix: &str, name: &str) -> Option<OtherForm> {
    let is_session_job = other_place(root, "deploymentName") != Correction::Delete;
    let form = OtherForm::of(prefix, name);
    if !is_session_job
        || matches!(
            form,
            Some(OtherForm::Option(_) | OtherForm::Savepoint | OtherForm::OneJob)
        )
    {
        return form;
    }

    let is_of_cluster = form.is_some() || DEPLOYMENT.iter().any(|field| field.name == name);
    is_of_cluster.then_some(OtherForm::InCluster)
}

/// The value of a field of `spec`, also if a name on the way to it is misspelled. `path` has dots:
/// `job.upgradeMode`.
pub(super) fn find_field<'a>(spec: Part<'a>, path: &str) -> Option<Part<'a>> {
    let mut fields = DEPLOYMENT;
    let mut part = spec;
    for name in path.split('.') {
        part = part.get(name).or_else(|| misspelled(part, fields, name))?;
        let field = fields.iter().find(|field| field.name == name);
        fields = match field.map(|field| field.content) {
            Some(Content::Fields(fields)) => fields,
            _ => &[],
        };
    }
    Some(part)
}

fn misspelled<'a>(map: Part<'a>, fields: &[Field], name: &str) -> Option<Part<'a>> {
    let is_meant = |key: &Part<'_>| {
        let text = key.text().unwrap_or("");
        let is_known = || fields.iter().any(|field| field.name == text);
        let is_nearest = || meant_field(text, fields).is_some_and(|field| field.name == name);
        is_similar(&letters(text), name) && !is_known() && is_nearest()
    };
    let mut pairs = map.pairs().take(MOST_KEYS);
    pairs.find(|(key, _)| is_meant(key)).map(|(_, value)| value)
}

/// `resource.memory` for `memory`: people forget to indent the fields below a key.
fn place_below(fields: &[Field], name: &str) -> Option<String> {
    let has_field = |fields: &[Field]| fields.iter().any(|field| field.name == name);
    let mut parents = fields.iter().filter(|parent| match parent.content {
        Content::Fields(fields) => has_field(fields),
        _ => false,
    });
    let parent = parents.next()?;
    let is_only_one = parents.next().is_none();
    is_only_one.then(|| format!("{}.{name}", parent.name))
}

/// The field whose name differs only in the way of writing, or by a typing error.
fn meant_field<'a>(name: &str, fields: &'a [Field]) -> Option<&'a Field> {
    let other_name = OTHER_NAMES.iter().find(|(other, _)| *other == name);
    if let Some((_, meant)) = other_name
        && let Some(field) = fields.iter().find(|field| field.name == *meant)
    {
        return Some(field);
    }

    let word = letters(name);
    let similar = fields.iter().filter(|field| is_similar(&word, field.name));
    similar.min_by_key(|field| osa_distance(&word, &field.name.to_ascii_lowercase()))
}

/// `upgrademode` for `upgrade_Mode`. Empty for a name that is too long for a field.
fn letters(name: &str) -> String {
    if name.len() > LONGEST_NAME {
        return String::new();
    }
    let letters = name.chars().filter(char::is_ascii_alphanumeric);
    letters.map(|c| c.to_ascii_lowercase()).collect()
}

/// True for a word with few typing errors, and for at least half of the name.
fn is_similar(word: &str, name: &str) -> bool {
    let most_errors = name.len() / 5;
    let known_word = name.to_ascii_lowercase();
    if known_word.starts_with(word) && word.len() * 2 >= name.len() {
        return true;
    }
    word.len().abs_diff(name.len()) <= most_errors && osa_distance(word, &known_word) <= most_errors
}

/// The place of a field that is known elsewhere in the object, if there is only one.
fn other_place(root: &'static [Field], name: &str) -> Correction {
    let mut level = vec![(String::new(), root)];
    while !level.is_empty() {
        let mut places = Vec::new();
        let mut next_level = Vec::new();
        for (prefix, fields) in level {
            for field in fields {
                let path = format!("{prefix}{}", field.name);
                if let Content::Fields(fields) = field.content {
                    next_level.push((format!("{path}."), fields));
                }
                if field.name == name {
                    places.push(path);
                }
            }
        }
        match places.len() {
            0 => level = next_level,
            1 => return Correction::Move(places.remove(0)),
            _ => return Correction::Delete,
        }
    }
    Correction::Delete
}

/// True for keys that a template engine or Kustomize replaces: `$patch`, `{{ x }}`.
fn is_for_another_program(key: &str) -> bool {
    key.starts_with('$')
        || ["${", "{{", "{%", "<%"]
            .iter()
            .any(|mark| key.contains(mark))
}
