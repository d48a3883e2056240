//! KY001 for keys that are similar to an option: how bad the mistake is, and what to write instead.

use super::keys::{is_critical, is_in_effect_anyway, rename};
use super::ky001_corrected_sizes::UnfittingSizes;
use super::nearest::nearest;
use super::{Findings, Subject};
use crate::config::placeholder::has_placeholder;
use crate::config::value::{is_zero_duration, parse_bool};
use crate::config::{Entry, Span};
use crate::flink::catalogue::{SimilarKey, Type, find_option};
use crate::flink::convert::check_value;
use crate::flink::options;
use crate::flink::same_value::have_same_value;
use crate::flink::target::Deployment;
use crate::report::Severity;
use crate::words::counted;
use std::collections::BTreeSet;

/// `docker-entrypoint.sh` of every official image writes it (1.12 to 2.2), and it does no harm. The option
/// is `queryable-state.server.ports`.
pub(super) const WRITTEN_BY_IMAGES: &str = "query.server.port";

/// Without high availability, JobManager and TaskManager throw a `ConfigurationException` if this option
/// is not set.
const JOB_MANAGER_ADDRESS: &str = "jobmanager.rpc.address";

/// Names some of the configured reporters. Without it, Flink starts all of them.
const REPORTERS: &str = "metrics.reporters";

/// With managed memory, `RocksDBResourceContainer` replaces the cache of this size by a shared one.
pub(super) const BLOCK_CACHE: &str = "state.backend.rocksdb.block.cache-size";

/// The end of the help for an option of the TaskManagers in the service of a JobManager.
pub const FOR_TASK_MANAGERS: &str = "; the TaskManagers need this option, not the JobManager";

/// With this option, the operator triggers checkpoints.
const OPERATOR_INTERVAL: &str = "kubernetes.operator.periodic.checkpoint.interval";

const MANAGED_ROCKSDB: &str = "state.backend.rocksdb.memory.managed";

/// The options whose value is the name of a mode.
const WITH_NAMES: [[&str; 2]; 4] = [
    [options::HA_MODE, options::HA_MODE_OLD],
    [options::STRATEGY, options::STRATEGY_OLD],
    options::CHECKPOINT_STORAGE,
    options::STATE_BACKEND,
];

/// Reports keys with the same mistake in one finding, at the first of them.
pub(super) fn report_similar_keys(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    same: &[(&Entry, SimilarKey)],
    sizes: &UnfittingSizes,
) {
    let Some(((entry, similar), others)) = same.split_first() else {
        return;
    };
    let right_entry = options::find_entry(similar.key, subject.config, subject.version());

    let mut message = if is_variable_name(&entry.key) {
        format!(
            "Flink ignores `{}`: it is an environment variable, not an option",
            entry.key
        )
    } else if others.is_empty() {
        format!("Flink ignores `{}`: it has no such option", entry.key)
    } else {
        let more = counted(others.len(), "similar key");
        format!(
            "Flink ignores `{}` and {more}: it has no such options",
            entry.key
        )
    };
    if right_entry.is_none() {
        message.push_str(cost_of_missing(subject, similar.key));
    }

    let severities = same
        .iter()
        .map(|(entry, similar)| severity(subject, entry, *similar));
    let mut help = advice(subject, entry, *similar, right_entry.is_some());
    if right_entry.is_none() {
        help += place_hint_text(subject, entry, similar.key);
        help += &sizes.hint_text(same);
    }

    let other_places = others.iter().map(|(entry, _)| entry.key_span);
    let finding = findings
        .entry(severities.max().unwrap_or(Severity::Info), entry, message)
        .also(other_places, "ignored, too")
        .help(help);

    let mut entries = same.iter();
    let needs_other_value =
        entries.any(|(entry, similar)| has_unfit_value(subject, entry, similar.key));
    let may_mean_other = same
        .iter()
        .any(|(entry, similar)| ends_with_other_subject(subject, &entry.key, *similar));
    if !needs_other_value
        && !may_mean_other
        && !is_size_with_limits(&entry.key, similar.key)
        && !is_replaced_cache(subject, similar.key)
    {
        let title = format!("write `{}`", similar.key);
        finding.fix(title, false, renaming_edits(subject, same));
    }
}

/// How bad it is that Flink ignores this entry.
fn severity(subject: &Subject<'_>, entry: &Entry, similar: SimilarKey) -> Severity {
    let version = subject.version();
    let right_entry = options::find_entry(similar.key, subject.config, version);
    let right_value = right_entry.and_then(|(index, _)| subject.config.entries.get(index));
    let is_same_value = right_value.is_some_and(|right| {
        right.text() == entry.text()
            || have_same_value(entry, right, version, subject.target.reader)
    });
    let is_set_variable = right_entry.is_some() && is_variable_name(&entry.key);
    // Without this option, the process listens on all addresses.
    let is_any_address =
        (similar.key.contains("bind-") || right_entry.is_some()) && entry.text() == "0.0.0.0";
    let address = subject.config.get(JOB_MANAGER_ADDRESS).map(Entry::text);
    let repeats_address = similar.key.starts_with("jobmanager.") && address == Some(entry.text());
    if similar.key == REPORTERS
        || repeats_address
        || is_same_value
        || is_set_variable
        || is_any_address
        || is_needless_switch(subject, entry)
    {
        return Severity::Info;
    }

    // Without the option, the TaskManager takes a free port. Pods call each other there without a Service.
    let is_on_kubernetes = subject.target.deployment == Deployment::Kubernetes;
    if similar.key == "taskmanager.data.port" && is_on_kubernetes {
        return Severity::Info;
    }

    // A wrong name does no harm if the value is the default.
    let is_costly = costs_jobs(&entry.key) || costs_jobs(similar.key);
    if is_in_effect_anyway(subject, entry, similar.key) {
        Severity::Info
    } else if is_costly {
        Severity::Error
    } else {
        Severity::Warning
    }
}

/// True for an invented option that should turn checkpoints on, if their interval does that.
fn is_needless_switch(subject: &Subject<'_>, entry: &Entry) -> bool {
    let end = entry.key.strip_prefix("execution.checkpointing");
    end.is_some_and(|end| ["", ".enable", ".enabled"].contains(&end))
        && entry.text() == "true"
        && subject.settings.checkpointing.is_on
}

/// True for keys that look like an option of high availability or restarts. Only exponential-delay has
/// parameters whose defaults let jobs restart for ever.
pub(super) fn costs_jobs(key: &str) -> bool {
    is_critical(key) && !key.starts_with("restart-strategy.exponential-delay")
}

/// What it costs that an option is not set, as the end of a message.
fn cost_of_missing(subject: &Subject<'_>, key: &str) -> &'static str {
    let has_operator_interval = subject.config.get(OPERATOR_INTERVAL).is_some_and(|entry| {
        let interval = entry.text();
        !interval.trim().is_empty() && !is_zero_duration(&interval)
    });

    match key {
        JOB_MANAGER_ADDRESS if !subject.settings.ha.mode.value.is_active() => {
            "; no process starts without an address, unless its start command sets it"
        }
        options::INTERVAL if !has_operator_interval => {
            "; jobs take no checkpoints, unless they turn them on themselves"
        }
        _ => "",
    }
}

/// What to write instead of the key. `is_set` is true if the right option is set, too.
fn advice(subject: &Subject<'_>, entry: &Entry, similar: SimilarKey, is_set: bool) -> String {
    let version = subject.version();
    let SimilarKey { key, similar_to } = similar;

    if is_variable_name(&entry.key) && is_written_by_image(subject) {
        return "delete it in `FLINK_PROPERTIES`, too: Flink's image writes this file from there"
            .to_owned();
    }
    if key == REPORTERS {
        return "delete this line: Flink starts all configured reporters".to_owned();
    }
    if is_set {
        return format!(
            "delete it: `{key}`, the most similar option of Flink {version}, is already set"
        );
    }
    if is_size_with_limits(&entry.key, key) {
        let group = key.rsplit_once('.').map_or(key, |(group, _)| group);
        return format!(
            "delete this line, or set `{group}.min` and `{group}.max`: Flink computes the size between them"
        );
    }
    if is_replaced_cache(subject, key) {
        return format!(
            "delete this line: RocksDB takes its cache from the managed memory; `{key}` counts only with `{MANAGED_ROCKSDB}: false`"
        );
    }

    if has_unfit_value(subject, entry, key) {
        return format!(
            "delete this line, or write `{key}` with another value: `fctl explain {key}` shows its type"
        );
    }
    if ends_with_other_subject(subject, &entry.key, similar) {
        return format!(
            "delete this line, or write `{key}` if the value is meant for that option itself"
        );
    }
    // Only the end of the names is similar, as for `source.idle.timeout`.
    let is_doubtful =
        !begins_like(&entry.key, similar_to) || has_other_subject(&entry.key, similar_to);
    if !is_critical(key) && is_doubtful {
        return format!(
            "delete this line, or write `{key}` if you mean that option of Flink {version}"
        );
    }
    if key == similar_to {
        format!("correct the name: the most similar option of Flink {version} is `{key}`")
    } else {
        format!(
            "correct the name: the most similar option is `{similar_to}`; in Flink {version} it is called `{key}`"
        )
    }
}

/// True if `key` is the size of a cache that Flink would not use.
fn is_replaced_cache(subject: &Subject<'_>, key: &str) -> bool {
    key == BLOCK_CACHE
        && subject
            .config
            .get(MANAGED_ROCKSDB)
            .is_none_or(|entry| entry.text().eq_ignore_ascii_case("true"))
}

/// The end of the help if the option `key` would have no effect at the place of the entry.
fn place_hint_text(subject: &Subject<'_>, entry: &Entry, key: &str) -> &'static str {
    let processes = &subject.target.started.processes;
    let is_for_job_manager = !processes.is_empty()
        && processes
            .iter()
            .all(|process| process.is_job_manager() && process.service.is_some());
    let outer_keys = entry.key.strip_suffix(
        subject
            .source
            .slice(entry.key_span)
            .trim_matches(['"', '\'']),
    );

    if key.starts_with("taskmanager.") && is_for_job_manager {
        FOR_TASK_MANAGERS
    } else if key != REPORTERS
        && outer_keys.is_some_and(|outer| outer.ends_with('.') && !key.starts_with(outer))
    {
        "; the option belongs at the top level, not into this block"
    } else {
        ""
    }
}

/// True if Flink would refuse the value of an entry for the option `key`.
fn has_unfit_value(subject: &Subject<'_>, entry: &Entry, key: &str) -> bool {
    let (version, reader) = (subject.version(), subject.target.reader);
    let spec = find_option(key, version).filter(|_| !has_placeholder(&entry.text()));
    spec.is_some_and(|spec| {
        check_value(&spec, &entry.raw, version, reader).is_err()
            || spec.kind == Type::String && is_unfit_text(key, &entry.text())
    })
}

/// The type `String` takes any value. But `true` is no directory, and neither a number nor a path
/// names a strategy.
fn is_unfit_text(key: &str, value: &str) -> bool {
    let takes_name = WITH_NAMES.as_flattened().contains(&key);
    let is_switch = parse_bool(value).is_some();
    is_switch || takes_name && (value.starts_with(char::is_numeric) || value.contains('/'))
}

/// True if the first parts of two keys are equal, apart from typing errors.
fn begins_like(key: &str, other: &str) -> bool {
    let first_part = |key: &'_ str| key.split('.').next().unwrap_or("").to_owned();
    nearest(&first_part(key), [first_part(other).as_str()]).is_some()
}

/// True for `web.session.timeout` and `web.timeout`: only the additional part says what the key is
/// about.
fn has_other_subject(key: &str, option: &str) -> bool {
    let parts: Vec<&str> = key.split('.').collect();
    match parts[..] {
        [
            ref group @ ..,
            _,
            last @ ("enabled" | "interval" | "size" | "timeout"),
        ] => option == format!("{}.{last}", group.join(".")),
        _ => false,
    }
}

/// True for `rest.port.range` and `parallelism.default.max`: the value belongs to the additional
/// word, not to the option before it. False if that word only names the type, as `enabled` does.
fn ends_with_other_subject(subject: &Subject<'_>, key: &str, similar: SimilarKey) -> bool {
    let end = key.strip_prefix(similar.similar_to);
    let Some(word) = end.and_then(|end| end.strip_prefix(['.', '-', '_'])) else {
        return false;
    };
    let Some(spec) = find_option(similar.key, subject.version()) else {
        return false;
    };

    let words_for_type: &[&str] = match spec.kind {
        Type::Boolean => &["enable", "enabled"],
        Type::Duration => &["duration", "interval", "millis", "ms", "time", "timeout"],
        Type::Integer | Type::Long => &["count", "millis", "ms", "num", "number"],
        Type::MemorySize => &["size"],
        Type::Enum => &["mode", "policy", "strategy", "type"],
        Type::String if WITH_NAMES.as_flattened().contains(&spec.key) => {
            &["class", "mode", "name", "type"]
        }
        Type::String if spec.key.ends_with("port") => &["number", "range"],
        Type::String => &[
            "address", "file", "host", "hostname", "hosts", "location", "name", "path", "servers",
            "uri", "url",
        ],
        Type::Double | Type::Float | Type::Map => &[],
    };
    !words_for_type.contains(&word) && !["default", "value"].contains(&word)
}

/// True for `jobmanager.memory.jvm-overhead.size`, which exists only as `.min` and `.max`. Flink may not
/// start if only one of them is set to the wanted size.
fn is_size_with_limits(key: &str, right_key: &str) -> bool {
    let is_limit = right_key.ends_with(".min") || right_key.ends_with(".max");
    is_limit && key.ends_with("size")
}

/// True for a name such as `JOB_MANAGER_RPC_ADDRESS`.
fn is_variable_name(key: &str) -> bool {
    let is_of_name = |b: u8| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_';
    key.contains('_') && key.bytes().all(is_of_name)
}

/// True if the start script of Flink's image has written this file. It adds the lines of
/// `FLINK_PROPERTIES` at each start.
fn is_written_by_image(subject: &Subject<'_>) -> bool {
    !subject.is_embedded && subject.config.get(WRITTEN_BY_IMAGES).is_some()
}

/// The edits that correct the names. Empty if two entries would get the same name, or if the right option
/// is already in the file.
fn renaming_edits(subject: &Subject<'_>, same: &[(&Entry, SimilarKey)]) -> Vec<(Span, String)> {
    let keys: BTreeSet<&str> = same.iter().map(|(_, similar)| similar.key).collect();
    let is_free = |key: &&str| subject.config.get(key).is_none();
    if keys.len() != same.len() || !keys.iter().all(is_free) {
        return Vec::new();
    }
    let edits = same.iter();
    edits
        .flat_map(|(entry, similar)| rename(subject, entry, similar.key))
        .collect()
}
