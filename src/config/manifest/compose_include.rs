//! Reads the `include` of a compose file.

use crate::config::yaml::document::{Part, documents};

/// The paths of the included files. `None` if the text is no YAML, or a path is not plain.
pub fn included_paths(text: &str) -> Option<Vec<String>> {
    let mut paths = Vec::new();
    if !text.contains("include") {
        return Some(paths);
    }

    for (_, document) in documents(text) {
        let document = document.ok()?;
        for file in document.root().into_iter().flat_map(included_files) {
            paths.push(file.text().filter(|path| is_plain_path(path))?.to_owned());
        }
    }
    Some(paths)
}

/// An entry is a path, or a map with one or several of them.
pub(super) fn included_files(root: Part<'_>) -> impl Iterator<Item = Part<'_>> {
    let entries = root.get("include").into_iter().flat_map(Part::items);
    entries.flat_map(|entry| {
        let paths = entry.get("path").unwrap_or(entry);
        let is_single = paths.items().next().is_none();
        paths.items().chain(is_single.then_some(paths))
    })
}

/// False for a path with a variable. A colon belongs to an address in Git or in a registry.
pub(super) fn is_plain_path(path: &str) -> bool {
    !path.contains(['$', '~', '{', ':', '\\'])
}
