//! Applies a strategic merge patch.

use super::node::{Node, ScalarStyle};
use std::mem::take;

/// What a patch does with the lists of an object.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lists {
    /// kustomize has the schema of the object, which names a key for the items of some lists.
    MergedByKey,
    /// A custom resource, such as a FlinkDeployment, gets the list of the patch instead of its own.
    Replaced,
}

/// `old` with a patch. `Null` if the patch deletes it. `field` is the key in front of both.
pub(super) fn merged(old: Node, patch: &Node, field: &str, lists: Lists) -> Node {
    match (old, patch) {
        (old, Node::Map(_)) => match patch.get("$patch").text() {
            "delete" => Node::Null,
            "replace" => merged_map(Node::Null, patch, lists),
            _ => merged_map(old, patch, lists),
        },
        (old, Node::List(items)) if lists == Lists::MergedByKey => match merge_key(field, items) {
            Some(key) => Node::List(merged_items(old.items().to_vec(), items, key)),
            None => patch.clone(),
        },
        (Node::Scalar(text, style), Node::Scalar(new_text, new_style)) => {
            // A repeated value keeps its place. kustomize keeps the old quotes, too.
            let text = if text.as_str() == new_text.as_str() {
                text
            } else {
                new_text.clone()
            };
            Node::Scalar(
                text,
                if style == ScalarStyle::Quoted {
                    style
                } else {
                    *new_style
                },
            )
        }
        _ => patch.clone(),
    }
}

fn merged_map(old: Node, patch: &Node, lists: Lists) -> Node {
    let mut map = if old.pairs().is_empty() {
        Node::Map(Vec::new())
    } else {
        old
    };

    for (key, value) in patch
        .pairs()
        .iter()
        .filter(|(key, _)| key.text() != "$patch")
    {
        let name = key.text();
        let keeps_key = map.get(name).text() == value.text();
        let old_value = map.child_mut(name).map(take).unwrap_or_default();

        match (merged(old_value, value, name, lists), map.child_mut(name)) {
            (Node::Null, _) => drop(map.remove(name)),
            (new, Some(place)) if keeps_key => *place = new,
            (new, _) => map.insert(key.clone(), new),
        }
    }
    map
}

/// The items of the patch come first, and then the other old ones.
fn merged_items(mut old: Vec<Node>, patch: &[Node], key: &str) -> Vec<Node> {
    let (directives, items): (Vec<&Node>, Vec<&Node>) =
        patch.iter().partition(|item| item.get(key).is_null());
    if directives
        .iter()
        .any(|item| matches!(item.get("$patch").text(), "replace" | "delete"))
    {
        old.clear();
    }

    let mut result = Vec::new();
    for item in items {
        let same = old
            .iter_mut()
            .find(|other| other.get(key).text() == item.get(key).text());
        result.push(merged(
            same.map(take).unwrap_or_default(),
            item,
            "",
            Lists::MergedByKey,
        ));
    }
    result.append(&mut old);
    result.retain(|item| !item.is_null());
    result
}

/// The key that identifies the items of a list. `None` for a list that a patch replaces.
fn merge_key(field: &str, items: &[Node]) -> Option<&'static str> {
    match field {
        "containers" | "env" | "imagePullSecrets" | "initContainers" | "volumes" => Some("name"),
        "hostAliases" => Some("ip"),
        "ports" if items.iter().all(|item| item.get("port").is_null()) => Some("containerPort"),
        "ports" => Some("port"),
        "volumeMounts" => Some("mountPath"),
        _ => None,
    }
}
