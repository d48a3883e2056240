//! Applies a JSON patch (RFC 6902).

use super::node::Node;

/// A longer path could make the object too deep to print.
const MOST_NAMES: usize = 40;

/// `None` if the path does not exist, and for `copy` and `move`.
pub(super) fn apply_operation(object: &mut Node, operation: &Node) -> Option<()> {
    let path = operation.get("path");
    let names = path.text().strip_prefix('/')?.split('/');
    let names: Vec<String> = names
        .map(|name| name.replace("~1", "/").replace("~0", "~"))
        .collect();
    let (name, above) = names.split_last().filter(|_| names.len() <= MOST_NAMES)?;

    let parent = above
        .iter()
        .try_fold(object, |node, name| node.child_mut(name))?;
    let value = operation.get("value").clone();
    match (operation.get("op").text(), parent) {
        ("add", Node::List(items)) if name == "-" => items.push(value),
        ("add", Node::List(items)) => items.insert(
            name.parse().ok().filter(|index| *index <= items.len())?,
            value,
        ),
        // Unlike the RFC, kustomize lets `replace` add a key.
        ("add" | "replace", map @ Node::Map(_)) => map.insert(path.rewritten(name), value),
        ("replace", list) => *list.child_mut(name)? = value,
        ("remove", parent) => drop(parent.remove(name)?),
        ("test", _) => {}
        _ => return None,
    }
    Some(())
}
