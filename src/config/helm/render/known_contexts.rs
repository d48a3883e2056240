//! Decides whether fctl knows the value that each template of a chart gets as its dot.

use crate::config::manifest::contains_any;
use std::collections::HashSet;

/// Calls that change a map for all templates that share it, and an object that fctl lacks.
const UNFOLLOWED: [&str; 9] = [
    "Subcharts",
    "merge $",
    "merge (",
    "merge .",
    "mergeOverwrite",
    "mustMerge",
    "set $",
    "set (",
    "set .",
];

/// `text` has all files of the chart. Of two templates with one name, Helm can take another than
/// fctl.
pub(super) fn has_known_contexts(text: &str) -> bool {
    let mut names = HashSet::new();
    let mut defined = text.split("define \"").skip(1);
    !contains_any(text, &UNFOLLOWED) && defined.all(|rest| names.insert(rest.split('"').next()))
}
