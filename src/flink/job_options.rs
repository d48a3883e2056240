//! Checks the options that a job sets itself: with `SET` in SQL, or in PyFlink.

use super::catalogue::{self, KeyMeaning, Spec, Type};
use super::options::{self, STRATEGY, STRATEGY_OLD};
use super::removed_values::find_removed;
use super::restart::StrategyName;
use super::{Version, convert};
use crate::config::manifest::{JobOptionFault, OptionMistake};
use crate::config::placeholder::may_be_filled_in;
use crate::config::{Raw, Reader, Span};
use strsim::osa_distance;

/// How the keys begin that a job can set. A running cluster has already read the others.
pub(super) const KEY_BEGINNINGS: [&str; 8] = [
    "execution.",
    "parallelism.",
    "pipeline.",
    "python.",
    "restart-strategy",
    "sql-client.",
    "state.",
    "table.",
];

/// Up to 1.13, the SQL client translates such keys behind `execution.` (`YamlConfigUtils`).
const OLD_CLIENT_KEYS: [&str; 9] = [
    "max-",
    "min-idle-state-retention",
    "parallelism",
    "periodic-watermarks-interval",
    "planner",
    "restart-strategy.",
    "result-mode",
    "time-characteristic",
    "type",
];

/// Further options of a file are not checked, and an info says so. The search for a similar key
/// is slow.
const MOST_OPTIONS: usize = 200;

/// No key of Flink is longer, in bytes.
const LONGEST_KEY: usize = 100;

/// An option that a job sets. The key and the value have no quotes.
#[derive(Clone, Copy)]
pub(super) struct JobOption<'a> {
    key: &'a str,
    /// `None` if the job computes the value.
    value: Option<&'a str>,
    /// The place of the key, with its quotes. A report hides the value.
    pub(super) place: Span,
}

impl<'a> JobOption<'a> {
    /// `None` for a key with a placeholder, and for one that is not meant for a job of Flink.
    pub(super) fn new(key: &'a str, value: Option<&'a str>, place: Span) -> Option<Self> {
        let is_plain = |c: char| c.is_ascii_lowercase() || ".-_".contains(c);
        let is_for_jobs = KEY_BEGINNINGS.iter().any(|start| key.starts_with(start))
            && key.len() <= LONGEST_KEY
            && key.chars().all(is_plain)
            && !key.contains("__");

        is_for_jobs.then_some(Self { key, value, place })
    }
}

/// A fault must hold in all `versions`, which are sorted.
pub(super) fn option_faults(
    all: &[JobOption<'_>],
    versions: &[Version],
) -> Vec<(Span, JobOptionFault)> {
    let Some(&newest) = versions.last() else {
        return Vec::new();
    };

    let fault_at = |option: &JobOption<'_>, mistake| {
        let fault = JobOptionFault {
            key: option.key.to_owned(),
            version: newest.to_string(),
            mistake,
        };
        (option.place, fault)
    };

    let faults = all.iter().take(MOST_OPTIONS).filter_map(|option| {
        let mistake = key_mistake(option, versions)
            .or_else(|| value_mistake(option, versions))
            .or_else(|| is_of_cluster(option.key).then_some(OptionMistake::OfCluster))?;
        if is_replaced(option, all, newest) {
            return None;
        }

        // A job for several versions can set both names.
        if let OptionMistake::Misspelt { meant: name, .. } | OptionMistake::OtherName { name } =
            mistake
            && sets_option(all, name, newest)
        {
            return None;
        }

        Some(fault_at(option, mistake))
    });

    let first_unchecked = all.get(MOST_OPTIONS);
    let gap = first_unchecked.map(|option| fault_at(option, OptionMistake::TooMany));
    faults.chain(gap).collect()
}

/// True for an option that a session cluster does not take from a job (`tests/oracle/Retains.java`).
pub(crate) fn is_of_cluster(key: &str) -> bool {
    options::RETAINED.contains(&key)
}

/// True for an old key if the job also sets the current one, which Flink reads first.
fn is_replaced(option: &JobOption<'_>, all: &[JobOption<'_>], version: Version) -> bool {
    let current = spec_of(option.key, version).filter(|spec| spec.key != option.key);
    current.is_some_and(|spec| all.iter().any(|other| other.key == spec.key))
}

/// True if the job sets an option under a key that the version reads.
fn sets_option(all: &[JobOption<'_>], name: &str, version: Version) -> bool {
    let wanted = spec_of(name, version).map(|spec| spec.key);
    let mut specs = all.iter().filter_map(|option| spec_of(option.key, version));
    specs.any(|spec| Some(spec.key) == wanted)
}

/// The option that a version finds under a key.
fn spec_of(key: &str, version: Version) -> Option<Spec> {
    match catalogue::meaning_of_key(key, version) {
        KeyMeaning::Option(spec) => Some(spec),
        KeyMeaning::Fallback(options) => Some(options.first()?.0),
        _ => None,
    }
}

fn key_mistake(option: &JobOption<'_>, versions: &[Version]) -> Option<OptionMistake> {
    let key = option.key;
    let (&oldest, &newest) = versions.first().zip(versions.last())?;

    let is_ignored = |version: &Version| {
        matches!(
            catalogue::meaning_of_key(key, *version),
            KeyMeaning::Elsewhere(_) | KeyMeaning::Unknown
        )
    };
    if !versions.iter().all(is_ignored) || oldest <= Version::V1_13 && is_of_old_client(key) {
        return None;
    }

    let KeyMeaning::Elsewhere(releases) = catalogue::meaning_of_key(key, newest) else {
        return misspelt_key(option, versions);
    };

    if let Some(name) = name_for_all(key, versions) {
        return Some(OptionMistake::OtherName { name });
    }
    let available = releases.describe();
    Some(OptionMistake::Absent { available })
}

/// `None` unless the key is similar to that of an option which a job can set.
fn misspelt_key(option: &JobOption<'_>, versions: &[Version]) -> Option<OptionMistake> {
    let newest = *versions.last()?;
    let similar = catalogue::most_similar_key(option.key, newest)?;
    let meant = name_for_all(similar.key, versions).unwrap_or(similar.key);
    let corrected = JobOption::new(meant, option.value, option.place)?;

    // Any value fits a text, so it does not show whether the job means this option. The options
    // for restarts depend on the strategy.
    let is_text = spec_of(meant, newest)?.kind == Type::String;
    let is_misspelt_directory =
        option.key.ends_with("dir") && osa_distance(option.key, similar.similar_to) == 1;
    let is_sure = (!is_text || is_misspelt_directory)
        && !meant.starts_with(STRATEGY_OLD)
        && refused_value(&corrected, newest).is_none();

    Some(OptionMistake::Misspelt { meant, is_sure })
}

fn is_of_old_client(key: &str) -> bool {
    let rest = key.strip_prefix("execution.").unwrap_or("");
    OLD_CLIENT_KEYS.iter().any(|start| rest.starts_with(start))
}

/// A name under which all versions read an option. Later versions mostly keep the old name.
fn name_for_all(key: &str, versions: &[Version]) -> Option<&'static str> {
    let mut names = versions
        .iter()
        .rev()
        .filter_map(|version| catalogue::key_in_version(key, *version));
    names.find(|name| {
        versions
            .iter()
            .all(|version| spec_of(name, *version).is_some())
    })
}

fn value_mistake(option: &JobOption<'_>, versions: &[Version]) -> Option<OptionMistake> {
    let mut mistakes = versions
        .iter()
        .map(|version| refused_value(option, *version));
    let in_newest = mistakes.next_back()??;
    mistakes
        .all(|mistake| mistake.is_some())
        .then_some(in_newest)
}

fn refused_value(option: &JobOption<'_>, version: Version) -> Option<OptionMistake> {
    let spec = spec_of(option.key, version)?;
    let value = option.value.filter(|value| is_literal(value, &spec))?;

    if [STRATEGY, STRATEGY_OLD].contains(&option.key) {
        let is_unknown = StrategyName::parse(value, version).is_none();
        let strategy = value.to_owned();
        return is_unknown.then_some(OptionMistake::UnknownStrategy { strategy });
    }
    if let Some(removed) = find_removed(option.key, value, Version::V1_20, version) {
        let replacement = removed.replacement?;
        return Some(OptionMistake::RemovedValue { replacement });
    }

    // The syntax of lists and maps depends on the name of the cluster's file.
    let is_single = !spec.list && spec.kind != Type::Map;
    let raw = Raw::Str(value.to_owned());
    (is_single && convert::check_value(&spec, &raw, version, Reader::Legacy).is_err())
        .then_some(OptionMistake::WrongType { option: spec.key })
}

/// False for `{interval}`, `${INTERVAL}` and `%s`. Scripts also replace words such as `INTERVAL`
/// and `my_interval`, so these only count if they are nearly a value of the option.
fn is_literal(value: &str, spec: &Spec) -> bool {
    if value.is_empty() || value.split(',').any(may_be_filled_in) {
        return false;
    }

    let is_capitals = !value.contains(char::is_lowercase) && !value.starts_with(char::is_numeric);
    let may_be_replaced = is_capitals || value.contains('_') && !spec.key.starts_with(STRATEGY_OLD);
    let start = value.to_uppercase().replace('-', "_");
    let mut choices = spec.choices();
    !may_be_replaced || choices.any(|choice| choice.to_uppercase().starts_with(&start))
}
