//! Searches the files in the `include` of a compose file for a name.

use super::plain_path::normalized;
use super::small_file::read_text;
use crate::config::manifest::{contains_any, included_paths};
use crate::io::Bounds;
use std::path::Path;

/// With more included files, any name can be in one of them. This also ends a cycle.
const MOST_FILES: usize = 30;

/// The text of a compose file, and its real path. Standard input has no path.
pub(super) struct IncludingFile<'a> {
    pub(super) text: &'a str,
    pub(super) path: Option<&'a Path>,
    pub(super) bounds: &'a Bounds,
}

impl IncludingFile<'_> {
    /// True if an included file can have a service, volume or network with this name.
    pub(super) fn may_define(&self, name: &str) -> bool {
        self.included_text()
            .is_none_or(|text| has_key(&text, &name.to_lowercase()))
    }

    /// True if an included file can make this name lead to a container.
    pub(super) fn may_resolve(&self, host: &str) -> bool {
        let has_variable_name = |line: &str| {
            line.contains('$') && contains_any(line, &["container_name:", "hostname:"])
        };

        self.included_text().is_none_or(|text| {
            // A network can lead to other projects, and a service can inherit its names.
            contains_any(&text, &[&host.to_lowercase(), "external", "extends"])
                || text.contains("aliases") && text.contains('$')
                || text.lines().any(has_variable_name)
        })
    }

    /// The included files and those that they include, in lower case. `None` if fctl cannot read one.
    fn included_text(&self) -> Option<String> {
        let mut open = Vec::new();
        for named in included_paths(self.text)? {
            open.push(self.path?.with_file_name(named));
        }

        let mut joined = String::new();
        for _ in 0..=MOST_FILES {
            let Some(path) = open.pop().map(|path| normalized(&path)) else {
                return Some(joined.to_lowercase());
            };

            let text = self.bounds.contain(&path).then(|| read_text(&path))??;
            let further = included_paths(&text)?;
            // With `project_directory`, the further paths begin elsewhere.
            let moves_paths = |own: &str| own.contains("project_directory");
            if !further.is_empty() && (moves_paths(self.text) || moves_paths(&joined)) {
                return None;
            }

            open.extend(further.iter().map(|named| path.with_file_name(named)));
            joined += &text;
            joined.push('\n');
        }
        None
    }
}

/// True for `db:` and `{"db":1}`, but not for a comment, the image `db:8` or the volume `db:/data`.
pub(super) fn has_key(text: &str, name: &str) -> bool {
    const QUOTES: [char; 2] = ['"', '\''];

    let is_key_at = |line: &str, start: usize| {
        let (before, after) = (&line[..start], &line[start + name.len()..]);
        let before = before.strip_suffix(QUOTES).unwrap_or(before);
        let begins_word = before.is_empty() || before.ends_with([' ', '{', ',']);

        let ends_key = match after.strip_prefix(QUOTES) {
            Some(rest) => rest.starts_with(':'),
            None => after == ":" || after.starts_with(": "),
        };
        begins_word && ends_key
    };

    let mut lines = text.lines().filter_map(|line| line.split('#').next());
    lines.any(|line| {
        let line = line.trim();
        line.match_indices(name)
            .any(|(start, _)| is_key_at(line, start))
    })
}
