//! Completes the advice to take a line out of a block of `config.yaml`. Flink does not start if the
//! key of that block is left without a value.

use super::subject::Subject;
use crate::config::manifest::contains_any;
use crate::config::{Entry, Origin};
use crate::report::Diagnostic;
use std::collections::{BTreeSet, HashSet};

/// The words with which rules advise to delete or move a line.
const REMOVING_TEXTS: [&str; 5] = [
    "belongs at the top level",
    "delete the line",
    "delete this line",
    "remove the line",
    "remove this line",
];

const HINT: &str = "; also delete each key above it that is left without a value";

pub(super) fn complete_help(subject: &Subject<'_>, findings: &mut [Diagnostic]) {
    if subject.is_legacy() {
        return;
    }

    let removed: HashSet<&str> = findings.iter().filter_map(removed_key).collect();
    if removed.is_empty() {
        return;
    }
    let last_in_block = keys_of_emptied_blocks(subject, &removed);

    for finding in findings {
        if removed_key(finding).is_some_and(|key| last_in_block.contains(key))
            && let Some(help) = &mut finding.help
        {
            help.text.push_str(HINT);
        }
    }
}

fn removed_key(finding: &Diagnostic) -> Option<&str> {
    let help = finding.help.as_ref()?;
    finding
        .key
        .as_deref()
        .filter(|_| contains_any(&help.text, &REMOVING_TEXTS))
}

/// Those of the `removed` keys in whose block no other option stays.
fn keys_of_emptied_blocks<'a>(subject: &Subject<'a>, removed: &HashSet<&str>) -> HashSet<&'a str> {
    let nested = subject
        .config
        .entries
        .iter()
        .filter_map(|entry| Some((entry.key.as_str(), block_of(subject, entry)?)));
    let (leaving, staying): (Vec<_>, Vec<_>) = nested.partition(|(key, _)| removed.contains(key));

    // A deeper block fills those around it, too.
    let filled: BTreeSet<&str> = staying.into_iter().map(|(_, block)| block).collect();
    let is_filled = |block: &str| {
        filled
            .range(block..)
            .next()
            .is_some_and(|other| other.starts_with(block))
    };
    leaving
        .into_iter()
        .filter(|(_, block)| !is_filled(block))
        .map(|(key, _)| key)
        .collect()
}

/// `state.backend.` for the key `type` in that block. `None` at the top level.
fn block_of<'a>(subject: &Subject<'_>, entry: &'a Entry) -> Option<&'a str> {
    let written = subject
        .source
        .slice(entry.key_span)
        .trim_matches(['"', '\'']);
    entry
        .key
        .strip_suffix(written)
        .filter(|block| block.ends_with('.') && entry.origin == Origin::File)
}
