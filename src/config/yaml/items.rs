//! The values of list and map options, which Flink reads as YAML again
//! (`YamlParserUtils.convertToObject`).

use super::construct::Constructor;
use super::flatten::Flattener;
use super::object::Object;
use super::scan::Dialect;
use super::tree::{self, Id, Kind};
use super::unsupported;
use crate::config::entries::Raw;

/// An item of a list.
#[derive(Debug, Clone, PartialEq)]
pub enum Item {
    /// `null`, with which Flink fails.
    Null,
    Scalar(Raw),
    /// A map. True if `convertToStringMap` accepts it.
    Map(bool),
    /// A list, a set or binary data.
    Other,
}

/// The items of a YAML list. `None` if the text is not a list.
pub fn list_items(text: &str) -> Option<Vec<Item>> {
    with_root(text, |flattener, root, kind| match kind {
        Kind::Seq(items) if matches!(flattener.construct(root), Ok(Object::List(_))) => {
            items.iter().map(|&id| item(flattener, id)).collect()
        }
        _ => None,
    })
}

/// True for a YAML map that `convertToStringMap` accepts: no value is null, and all keys have
/// different texts.
pub fn is_string_map(text: &str) -> bool {
    with_root(text, |flattener, root, _| {
        (item(flattener, root)? == Item::Map(true)).then_some(())
    })
    .is_some()
}

fn item(flattener: &Flattener<'_>, id: Id) -> Option<Item> {
    Some(match flattener.construct(id).ok()? {
        Object::Null => Item::Null,
        Object::Scalar(raw) => Item::Scalar(raw),
        Object::Map(id) => Item::Map(flattener.is_string_map(id)),
        Object::Bytes(_) | Object::List(_) | Object::Set(_) => Item::Other,
    })
}

/// Reads a text as YAML and gives its root to `then`. `None` if the engine refuses the text.
fn with_root<T>(
    text: &str,
    then: impl FnOnce(&Flattener<'_>, Id, &Kind) -> Option<T>,
) -> Option<T> {
    let tree = tree::compose(text, 0, Dialect::Flink).ok()?;
    let root = tree.root?;
    if tree.nodes.iter().any(|node| unsupported(node).is_some()) {
        return None;
    }
    Constructor::new(&tree).build(root).ok()?;

    let flattener = Flattener::new(text, &tree);
    then(&flattener, root, &tree.nodes[root].kind)
}

#[cfg(test)]
mod tests {
    use super::{Item, is_string_map, list_items};
    use crate::config::entries::Raw;

    #[test]
    fn lists_and_maps() {
        let text = |s: &str| Item::Scalar(Raw::Str(s.to_owned()));
        assert_eq!(list_items("[a, b;c]"), Some(vec![text("a"), text("b;c")]));
        assert_eq!(
            list_items("[1, ~, {a: b}, {a: }, []]"),
            Some(vec![
                Item::Scalar(Raw::Int(1)),
                Item::Null,
                Item::Map(true),
                Item::Map(false),
                Item::Other
            ])
        );
        assert_eq!(list_items("a;b"), None);
        assert_eq!(list_items("{a: b}"), None);
        assert!(is_string_map("{a: b, c: 1}") && !is_string_map("{a: }") && !is_string_map("a:b"));
    }
}
