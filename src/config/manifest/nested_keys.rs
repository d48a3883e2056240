//! Finds keys of `FLINK_PROPERTIES` that do not fit into one nested YAML document.
//!
//! The images from 1.19 on write all options back into `config.yaml`, with a map for each part of a
//! key (`YamlParserUtils.convertAndDumpYamlFromFlatMap`). There, `state.backend` cannot be both a
//! value and the map around `incremental`. What happens depends on the order of the keys in a
//! `HashMap` of Java. `tests/oracle/nested_keys.rs` compares this with Flink's classes.

use crate::config::entries::{NestedKey, Nesting, Note, NoteKind};
use crate::config::java;
use crate::config::source::{Span, line_spans};
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// The keys in the image's file, with the two ports that its start script adds.
const IMAGE_KEYS: [&str; 14] = [
    "blob.server.port",
    "env.java.opts.all",
    "jobmanager.bind-host",
    "jobmanager.execution.failover-strategy",
    "jobmanager.memory.process.size",
    "jobmanager.rpc.address",
    "jobmanager.rpc.port",
    "parallelism.default",
    "query.server.port",
    "rest.address",
    "rest.bind-address",
    "taskmanager.bind-host",
    "taskmanager.memory.process.size",
    "taskmanager.numberOfTaskSlots",
];

/// More keys than this are not compared.
const MAX_KEYS: usize = 1_000;

/// Each key with its place in the variable. A key of the image has no place.
type Keys = BTreeMap<String, Option<Span>>;

/// Notes each key that is a prefix of another key.
pub(super) fn nested_keys(text: &str) -> Vec<Note> {
    let mut keys: Keys = IMAGE_KEYS.map(|key| (key.to_owned(), None)).into();
    keys.extend(line_spans(text).filter_map(|line| key_of_line(text, line)));
    if keys.len() > MAX_KEYS {
        return Vec::new();
    }

    // A variable can stand for any number of lines.
    let key_count = keys
        .keys()
        .all(|key| !key.contains('$'))
        .then_some(keys.len());
    // Other lines can be parts of a secret, which no message may show.
    keys.retain(|key, place| place.is_none_or(|place| is_whole_key(text, key, place)));
    keys.keys()
        .filter_map(|key| note_of(key, &keys, key_count))
        .collect()
}

/// True for one word in front of a colon or `=`. Messages do not show comments, so they can have more.
fn is_whole_key(text: &str, key: &str, place: Span) -> bool {
    let rest = text[place.end..].trim_start_matches([' ', '\t']);
    rest.starts_with([':', '=']) && (key.starts_with('#') || key.len() == place.end - place.start)
}

/// The key that the script makes of a line. It does not know comments, so they become keys, too.
fn key_of_line(text: &str, line: Span) -> Option<(String, Option<Span>)> {
    let written = text[line.start..line.end].split([':', '=']).next()?;
    let key: String = written.split_ascii_whitespace().collect();

    let start = line.start + written.len() - written.trim_ascii_start().len();
    let place = Span::new(start, start + written.trim_ascii().len());
    (!key.is_empty()).then_some((key, Some(place)))
}

fn note_of(key: &str, keys: &Keys, key_count: Option<usize>) -> Option<Note> {
    let prefix = format!("{key}.");
    let longer: Vec<(&String, &Option<Span>)> = keys
        .range(prefix.clone()..)
        .take_while(|(other, _)| other.starts_with(&prefix))
        // Java's `split` leaves out empty parts at the end, as after the full stop of a comment.
        .filter(|(other, _)| other.trim_end_matches('.').len() > key.len())
        .collect();
    let (_, place_of_longer) = longer.first()?;
    // A key of the image is reported at the user's line.
    let span = keys.get(key)?.or(**place_of_longer)?;

    let longer_keys: Vec<String> = longer.into_iter().map(|(key, _)| key.clone()).collect();
    let nested = NestedKey {
        key: key.to_owned(),
        outcome: outcome(key, &longer_keys, key_count),
        longer_keys,
    };
    Some(Note {
        kind: NoteKind::NestedInProperties(Box::new(nested)),
        span,
    })
}

fn outcome(key: &str, longer_keys: &[String], key_count: Option<usize>) -> Nesting {
    // Flink fails at a longer key that comes behind `key`. It overwrites those in front of it.
    let order_with = |key_count: usize| {
        let bucket = |key: &str| java::hash_map_bucket(key, key_count);
        let last = longer_keys.iter().map(|key| bucket(key)).max();
        last.cmp(&Some(bucket(key)))
    };

    // Only some images have `rest.bind-address`.
    match key_count.map(|count| [count - 1, count].map(order_with)) {
        Some([Ordering::Greater, Ordering::Greater]) => Nesting::BreaksFile,
        Some([Ordering::Less, Ordering::Less]) => Nesting::DropsLongerKeys,
        _ => Nesting::Either,
    }
}
