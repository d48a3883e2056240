//! Brings the values of options into one spelling, so that equal values can be compared as text:
//! `1 min` and `60 s`, `1g` and `1024m`, `TRUE` and `true`.

use super::catalogue::{self, SetOption, Spec, Type};
use super::ha::{HaMode, KUBERNETES_FACTORY};
use super::version::Version;
use super::{convert, options};
use crate::config::value::DurationGrammar;
use crate::config::{Config, Entry, Raw, Reader, java, value};
use std::collections::BTreeMap;

/// What a configuration sets for one key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ComparableValue {
    /// Index of the entry that Flink reads.
    pub entry: usize,
    /// The value in one spelling. It stays as it is written if it does not convert, or if no option
    /// has the key.
    pub comparable_text: String,
}

/// Everything that a configuration sets, by key. For an option, this is the current key, whichever
/// of its names is written.
pub fn comparable_values(
    config: &Config,
    version: Version,
    reader: Reader,
) -> BTreeMap<String, ComparableValue> {
    let mut values = BTreeMap::new();
    // All names of the options that are set. Flink reads only one entry for each option and ignores
    // the entries with its other names.
    let mut option_keys = Vec::new();

    for SetOption { spec, entry } in catalogue::set_options(config, version) {
        let Some(index) = entry.filter(|_| !spec.suffix && !spec.is_pattern()) else {
            continue;
        };
        let entry = &config.entries[index];

        // The other fallbacks are options of their own, whose value this option uses while it is
        // not set. Such a value is compared under its own key.
        let old_names = spec.fallbacks().filter(|fallback| fallback.deprecated);
        let names: Vec<&str> = std::iter::once(spec.key)
            .chain(old_names.map(|fallback| fallback.key))
            .collect();
        if !names.contains(&entry.key.as_str()) {
            continue;
        }

        option_keys.extend(names);
        let value = ComparableValue {
            entry: index,
            comparable_text: meaning(&spec, &entry.raw, version, reader),
        };
        values.insert(spec.key.to_owned(), value);
    }

    for (index, entry) in config.entries.iter().enumerate() {
        if !option_keys.contains(&entry.key.as_str()) {
            let value = ComparableValue {
                entry: index,
                comparable_text: entry.text(),
            };
            values.insert(entry.key.clone(), value);
        }
    }

    values
}

/// The value in one spelling, for example `60000000000 ns` for `1 min`. The text itself if the
/// value does not convert, and for lists.
pub fn meaning(spec: &Spec, raw: &Raw, version: Version, reader: Reader) -> String {
    let text = raw.java_text();
    if convert::check_value(spec, raw, version, reader).is_err() || spec.list {
        return text;
    }

    let one_spelling = match spec.kind {
        // A number of milliseconds here can be a duration in the release it is compared with.
        Type::Integer | Type::Long if is_duration_elsewhere(spec) => convert::long(raw)
            .ok()
            .map(|ms| nanos_text(value::Duration::from_millis(ms))),
        Type::Integer | Type::Long => convert::long(raw).ok().map(|n| n.to_string()),
        Type::Float | Type::Double => java::parse_double(&text).map(|n| format!("{n:?}")),
        Type::Boolean => value::parse_bool(&text).map(|b| b.to_string()),
        Type::Duration => convert::duration(raw, version).ok().map(nanos_text),
        Type::MemorySize => value::parse_memory(&text)
            .ok()
            .map(|bytes| format!("{bytes} bytes")),
        Type::Enum => Some(text.to_uppercase()),
        Type::Map => value::parse_map(&text).ok().map(|mut pairs| {
            pairs.sort();
            format!("{pairs:?}")
        }),
        Type::String => None,
    };

    one_spelling.unwrap_or(text)
}

fn nanos_text(duration: value::Duration) -> String {
    format!("{} ns", duration.nanos())
}

/// True if the option is a duration in any release.
fn is_duration_elsewhere(spec: &Spec) -> bool {
    catalogue::option_history(spec.key)
        .iter()
        .any(|past| past.kind == Type::Duration)
}

/// True if an entry sets an option to the value that it has anyway. It does no harm then that Flink
/// ignores the entry.
pub fn is_default(entry: &Entry, option: &str, version: Version) -> bool {
    /// The catalogue writes durations as `PT10S`, also for versions that do not read this form.
    const OF_CATALOGUE: DurationGrammar = DurationGrammar {
        short_minute: true,
        iso: true,
        big: true,
    };

    let Some(spec) = catalogue::find_option(option, version) else {
        return false;
    };
    let Some(default) = spec.default() else {
        return false;
    };

    let text = entry.text();
    let is_same_amount = match spec.kind {
        Type::Duration => convert::duration(&entry.raw, version)
            .is_ok_and(|duration| value::parse_duration(&default, OF_CATALOGUE) == Ok(duration)),
        Type::MemorySize => {
            value::parse_memory(&text).is_ok_and(|bytes| value::parse_memory(&default) == Ok(bytes))
        }
        _ => false,
    };
    is_same_amount || default.eq_ignore_ascii_case(text.trim())
}

/// True if two entries give an option the same value, in whatever spelling.
pub fn have_same_value(first: &Entry, second: &Entry, version: Version, reader: Reader) -> bool {
    let has_same_meaning = |spec: Spec| {
        meaning(&spec, &first.raw, version, reader) == meaning(&spec, &second.raw, version, reader)
    };
    let chooses_kubernetes = |entry: &Entry| {
        let text = entry.text();
        text == KUBERNETES_FACTORY || HaMode::from_value(&text, version) == HaMode::Kubernetes
    };

    first.raw == second.raw
        || second.key == options::ha_mode(version)
            && chooses_kubernetes(first)
            && chooses_kubernetes(second)
        || catalogue::find_option(&second.key, version).is_some_and(has_same_meaning)
}
