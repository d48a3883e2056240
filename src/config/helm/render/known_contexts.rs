//! Decides whether fctl knows the value that each template of a chart gets as its dot.

use std::collections::HashSet;

/// Functions that change a map for all templates that share it, and an object that fctl lacks.
const UNFOLLOWED_WORDS: [&str; 6] = [
    "Subcharts",
    "merge",
    "mergeOverwrite",
    "mustMerge",
    "mustMergeOverwrite",
    "set",
];

/// `text` has all files of the chart, because `tpl` runs the actions in values, too.
pub(super) fn has_known_contexts(text: &str) -> bool {
    // Each second part between quotes is a string.
    let has_unfollowed_word = action_texts(text)
        .flat_map(|action| action.split('"').step_by(2))
        .flat_map(|code| code.split(|c: char| !c.is_alphanumeric()))
        .any(|word| UNFOLLOWED_WORDS.contains(&word));

    // Of two templates with one name, Helm can take another than fctl.
    let mut names = HashSet::new();
    let has_unique_names = action_texts(text)
        .filter_map(|action| action.strip_prefix("define ")?.split(['"', '`']).nth(1))
        .all(|name| names.insert(name));

    !has_unfollowed_word && has_unique_names
}

/// The texts between `{{` and `}}`, without comments.
fn action_texts(text: &str) -> impl Iterator<Item = &str> {
    text.split("{{")
        .skip(1)
        .filter_map(|rest| rest.split("}}").next())
        .map(|action| action.trim_start_matches('-').trim_start())
        .filter(|action| !action.starts_with("/*"))
}
