//! An object while kustomize changes it, and the selection of objects for a patch.

use super::json_patch::apply_operation;
use super::merge_patch::{Lists, merged};
use super::node::Node;
use crate::config::manifest::{file_name, name_and_version};
use regex::bytes::RegexBuilder;
use std::mem::take;

/// The most bytes of a compiled regular expression.
const MOST_PATTERN_BYTES: usize = 50_000;

pub(super) struct OverlayResource {
    /// `Null` if a patch has deleted the object.
    pub(super) object: Node,
    /// All names that it has had, the current one last.
    pub(super) names: Vec<String>,
    pub(super) namespaces: Vec<String>,
}

impl OverlayResource {
    pub(super) fn new(object: Node) -> Self {
        Self {
            names: vec![object.get("metadata").get("name").text().to_owned()],
            namespaces: vec![namespace_of(&object).to_owned()],
            object,
        }
    }

    /// The object for the rules. `shop/orders-flink:1.14` loses its tag, which can be the version
    /// of a job.
    pub(super) fn finish(mut self) -> Node {
        visit_images(&mut self.object, "", &|image| {
            let (name, version) = name_and_version(image.text());
            if name.contains("flink") && file_name(name) != "flink" && !version.contains("flink") {
                *image = image.rewritten(&format!("{name}:TAG"));
            }
        });
        self.object
    }

    pub(super) fn kind(&self) -> &str {
        self.object.get("kind").text()
    }

    pub(super) fn has_name(&self, name: &Node) -> bool {
        self.names.iter().any(|own| own == name.text())
    }

    fn group_and_version(&self) -> (&str, &str) {
        let text = self.object.get("apiVersion").text();
        text.split_once('/').unwrap_or(("", text))
    }

    /// True if a merge patch without a `target` is for this object.
    pub(super) fn is_named_by(&self, patch: &Node) -> bool {
        self.kind() == patch.get("kind").text()
            && self.has_name(patch.get("metadata").get("name"))
            && self.namespaces.iter().any(|own| own == namespace_of(patch))
    }

    /// `None` if the patch does not fit the object.
    pub(super) fn apply(&mut self, patch: &Node) -> Option<()> {
        if let Node::List(operations) = patch {
            for operation in operations {
                apply_operation(&mut self.object, operation)?;
                if operation.get("path").text() == "/metadata/name" {
                    self.names.push(operation.get("value").text().to_owned());
                }
            }
            return Some(());
        }

        // These fields only select the object.
        let mut patch = patch.clone();
        patch.remove("apiVersion");
        patch.remove("kind");
        let metadata = patch.child_mut("metadata")?;
        metadata.remove("name");
        metadata.remove("namespace");

        let (group, _) = self.group_and_version();
        let lists = if group.contains('.') {
            Lists::Replaced
        } else {
            Lists::MergedByKey
        };
        self.object = merged(take(&mut self.object), &patch, "", lists);
        Some(())
    }

    /// The texts of which one must match a field of a `target`: the original and the current one.
    fn selectable_texts(&self, field: &str) -> Option<[&str; 2]> {
        let (group, version) = self.group_and_version();
        match field {
            "group" => Some([group; 2]),
            "version" => Some([version; 2]),
            "kind" => Some([self.kind(); 2]),
            "name" => Some([self.names.first()?, self.names.last()?]),
            "namespace" => Some([self.namespaces.first()?, self.namespaces.last()?]),
            _ => None,
        }
    }

    /// `condition` is `app=flink`, `app!=flink`, `app` or `!app`.
    fn meets_label_condition(&self, condition: &str) -> bool {
        let labels = self.object.get("metadata").get("labels");
        let positive = condition.replace(['!', ' '], "").replace("==", "=");
        let holds = match positive.split_once('=') {
            Some((key, value)) => labels.get(key).text() == value,
            None => !labels.get(&positive).is_null(),
        };
        holds != condition.contains('!')
    }
}

/// The objects that the `target` of a patch selects. `None` if fctl does not understand it.
pub(super) fn select<'a>(
    resources: &'a mut [OverlayResource],
    target: &Node,
) -> Option<Vec<&'a mut OverlayResource>> {
    let mut selected: Vec<_> = resources.iter_mut().collect();

    for (field, wanted) in target.pairs() {
        match (field.text(), wanted.text()) {
            (_, "") => {}
            ("labelSelector", conditions) if !conditions.contains('(') => {
                selected.retain(|resource| {
                    conditions
                        .split(',')
                        .all(|condition| resource.meets_label_condition(condition))
                });
            }
            ("labelSelector" | "annotationSelector", _) => return None,
            (field, pattern) => {
                let mut builder = RegexBuilder::new(&format!("^(?:{pattern})$"));
                let regex = builder
                    .unicode(false)
                    .size_limit(MOST_PATTERN_BYTES)
                    .build()
                    .ok()?;
                selected.retain(|resource| {
                    resource
                        .selectable_texts(field)
                        .into_iter()
                        .flatten()
                        .any(|text| regex.is_match(text.as_bytes()))
                });
            }
        }
    }
    Some(selected)
}

fn namespace_of(object: &Node) -> &str {
    match object.get("metadata").get("namespace").text() {
        "" => "default",
        namespace => namespace,
    }
}

/// Calls `visit` with the image of each container at any depth. `field` is the key in front of
/// `node`.
pub(super) fn visit_images(node: &mut Node, field: &str, visit: &dyn Fn(&mut Node)) {
    match node {
        Node::List(containers) if ["containers", "initContainers"].contains(&field) => {
            containers
                .iter_mut()
                .filter_map(|container| container.child_mut("image"))
                .for_each(visit);
        }
        Node::Map(pairs) => {
            for (key, value) in pairs {
                visit_images(value, key.text(), visit);
            }
        }
        _ => {}
    }
}
