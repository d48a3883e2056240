//! KY001: an option that no Flink version has.

use super::keys::{is_critical, plain, unset_severity};
use super::ky001_corrected_sizes::UnfittingSizes;
use super::ky001_similar_keys::{BLOCK_CACHE, WRITTEN_BY_IMAGES, costs_jobs, report_similar_keys};
use super::{Check, Findings, Rule, Subject};
use crate::config::{Entry, value};
use crate::flink::catalogue::{self, KeyMeaning, SimilarKey, Type};
use crate::flink::ha::HaMode;
use crate::flink::restart::StrategyName;
use crate::flink::{Version, autoscaler, options};
use crate::report::Severity;
use crate::words::counted;
use std::collections::BTreeSet;

pub(super) static RULE: Rule = Rule {
    id: "KY001",
    name: "unknown-key",
    severity: Severity::Error,
    summary: "An option that no Flink version has: Flink ignores it",
    explain: "\
## What it checks
Keys that Flink 1.12 to 2.3 do not know: they are not an option under any of its names, not an entry of a map option,
and not in a family of keys that plug-ins, reporters, containers or other jars read. This is an error for keys that
look like options of high availability, ZooKeeper and the restart strategy, otherwise a warning.

Keys without a prefix of Flink are not reported if no option has a similar name, because jobs may read them. Keys with
a prefix of Flink but without a similar option are reported together, in one finding. It is info if none of them looks
like an option of high availability or restarts, because a plug-in or a fork of Flink may read them. Invented options
with flags for the JVM, such as `taskmanager.jvm-options`, are a warning.
`query.server.port` is not reported, because Flink's own Docker images write it. Neither are keys below
`high-availability`, if a class of another project provides it.

A key below `job.autoscaler` is reported if no Flink Kubernetes operator from 1.4 to 1.15 has it. That is a warning if it is
similar to one of their options. Otherwise it is an info, because a fork or a newer operator can read it.

It is info, too, if nothing is lost: the right option has the same value, or the value is what Flink does anyway. On
Kubernetes, the same holds for a misspelled `taskmanager.data.port`: pods also reach each other at a random port.

## Why it matters
Flink gives no warning about an unknown option. After a typing error, it uses the default.

## Example
```yaml
high-availability.zookeeper.root.path: /flink
```
The option is called `high-availability.zookeeper.path.root`. The root is `/flink` only because that is the default.

## Fix
The finding names the option with the most similar name. Write that option, or delete the line if it is already set. A
corrected option takes effect at the next start. If it changes the place of the HA data, as in the example, first stop
each job with a savepoint, and start it from there afterwards: the cluster does not find the jobs in another place.
The help also says if corrected memory sizes do not fit into the total.

## Flink versions
All. fctl knows the options from the jars in `lib` and `opt` of each version.",
    check: Check::Config(check),
};

/// fctl looks for similar options for at most this many unknown keys. A file with more of them is
/// no Flink configuration.
const SUGGESTIONS: usize = 100;

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_autoscaler(subject, findings);

    let unknown = unknown_entries(subject);
    let (lists, unknown): (Vec<&Entry>, Vec<&Entry>) = unknown
        .into_iter()
        .partition(|entry| has_options_in_list(entry));
    for entry in lists {
        report_list(entry, findings);
    }

    let mut mistakes = Mistakes::default();
    let mut without_similar = Vec::new();
    for (index, entry) in unknown.into_iter().enumerate() {
        let is_searched = index < SUGGESTIONS;
        let similar =
            is_searched.then(|| catalogue::most_similar_key(&entry.key, subject.version()));
        let similar = similar.flatten();
        if let Some(similar) = similar.and_then(|similar| fitting_key(subject, entry, similar)) {
            mistakes.add(subject, entry, similar);
        } else if catalogue::has_known_first_part(&entry.key) {
            without_similar.push(entry);
        }
    }

    let all: Vec<_> = mistakes
        .groups
        .iter()
        .flat_map(|same| same.entries.iter().copied())
        .collect();
    let sizes = UnfittingSizes::after(subject, &all);
    for same in mistakes.groups {
        report_similar_keys(subject, findings, &same.entries, &sizes);
    }
    report_without_similar(subject, findings, without_similar);
}

/// Reports all unknown options of the operator's autoscaler in one finding.
fn check_autoscaler(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject.target.object.as_deref();
    if object.is_some_and(|object| object.is_of_emr) {
        return;
    }

    let entries = plain(subject).filter_map(|entry| {
        let (prefix, name) = autoscaler::split_unknown(&entry.key)?;
        let similar = autoscaler::similar_name(name);
        Some((entry, similar.map(|name| format!("{prefix}{name}"))))
    });
    let mut unknown: Vec<_> = entries.take(SUGGESTIONS).collect();
    unknown.sort_by_key(|(_, similar)| similar.is_none());
    let Some(((first, similar), others)) = unknown.split_first() else {
        return;
    };

    let message = format!(
        "the autoscaler of Apache's operator (1.4 to 1.15) ignores `{}`: it has no such option",
        first.key
    );
    let help = match similar {
        Some(key) if subject.config.get(key).is_none() => {
            format!("correct the name: the most similar option is `{key}`")
        }
        _ => "delete this line, unless your operator is a fork or a newer one that reads it"
            .to_owned(),
    };
    let severity = if similar.is_some() {
        Severity::Warning
    } else {
        Severity::Info
    };

    findings
        .entry(severity, first, message)
        .also(
            others.iter().map(|(entry, _)| entry.key_span),
            "ignored, too",
        )
        .help(help);
}

/// The option that an entry means. For a size such as `512m`, this is not the similar option for a
/// fraction, but the one for a size beside it.
fn fitting_key(subject: &Subject<'_>, entry: &Entry, similar: SimilarKey) -> Option<SimilarKey> {
    const OWN_PATTERNS: &str = "classloader.parent-first-patterns.additional";
    const MOST_NETWORK: &str = "taskmanager.memory.network.max";

    // This option is for the client of Kafka.
    if entry.key == "security.protocol" {
        return None;
    }
    if let Some(name) = similar.key.strip_prefix("restart-strategy.fixed-delay.")
        && !entry.key.contains("fixed")
        && let Some(strategy) = subject.settings.restart.name(subject.version())
        && strategy != StrategyName::FixedDelay
    {
        // Flink reads only the options of the configured strategy.
        let own_key = format!("restart-strategy.{}.{name}", strategy.key());
        let key = catalogue::find_option(&own_key, subject.version())?.key;
        return Some(SimilarKey {
            key,
            similar_to: key,
        });
    }
    // The other option replaces the patterns that Flink itself needs.
    if similar.key == "classloader.parent-first-patterns.default" {
        return Some(SimilarKey {
            key: OWN_PATTERNS,
            similar_to: OWN_PATTERNS,
        });
    }

    // The similar option would be the size of the managed memory.
    if entry.key == "taskmanager.memory.network.size" {
        return Some(SimilarKey {
            key: MOST_NETWORK,
            similar_to: MOST_NETWORK,
        });
    }

    let version = subject.version();
    let text = entry.text();
    let is_size = text.trim().ends_with(|c: char| c.is_ascii_alphabetic())
        && value::parse_memory(&text).is_ok();
    // A block has some kilobytes. People who write many megabytes mean the cache for blocks.
    if similar.key == "state.backend.rocksdb.block.blocksize"
        && value::parse_memory(&text).is_ok_and(|bytes| bytes >= 32 << 20)
    {
        return Some(SimilarKey {
            key: BLOCK_CACHE,
            similar_to: BLOCK_CACHE,
        });
    }

    let spec = catalogue::find_option(similar.key, version);
    let is_fraction = spec.is_some_and(|spec| [Type::Float, Type::Double].contains(&spec.kind));
    if !is_size || !is_fraction {
        return Some(similar);
    }

    let group = similar.key.strip_suffix("fraction")?;
    let size = catalogue::find_option(&format!("{group}size"), version)?;
    Some(SimilarKey {
        key: size.key,
        similar_to: size.key,
    })
}

/// The entries whose keys no Flink version knows.
fn unknown_entries<'a>(subject: &Subject<'a>) -> Vec<&'a Entry> {
    // Somebody's own class for high availability reads options of its own.
    let ha = &subject.settings.ha;
    let is_own_class = |text: &str| text.contains('.') && !text.starts_with("org.apache.flink.");
    let has_own_factory =
        ha.mode.value == HaMode::FactoryClass && ha.mode_text.as_deref().is_some_and(is_own_class);

    let is_unknown = |entry: &&Entry| {
        entry.key != WRITTEN_BY_IMAGES
            && !(has_own_factory && entry.key.starts_with("high-availability."))
            && catalogue::meaning_of_key(&entry.key, subject.version()) == KeyMeaning::Unknown
    };
    plain(subject).filter(is_unknown).collect()
}

/// Entries that are similar to an option, in groups with the same mistake.
#[derive(Default)]
struct Mistakes<'a> {
    groups: Vec<SameMistake<'a>>,
}

struct SameMistake<'a> {
    description: String,
    entries: Vec<(&'a Entry, SimilarKey)>,
}

impl<'a> Mistakes<'a> {
    fn add(&mut self, subject: &Subject<'_>, entry: &'a Entry, similar: SimilarKey) {
        // Only one of two such keys may have to be deleted.
        let is_set = options::find_entry(similar.key, subject.config, subject.version()).is_some();
        let description = format!("{} {is_set}", describe_mistake(&entry.key, similar));

        let mut groups = self.groups.iter_mut();
        if let Some(same) = groups.find(|group| group.description == description) {
            same.entries.push((entry, similar));
        } else {
            self.groups.push(SameMistake {
                description,
                entries: vec![(entry, similar)],
            });
        }
    }
}

/// Reports the keys that begin like an option, but are similar to none.
fn report_without_similar(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entries: Vec<&Entry>,
) {
    let (with_flags, entries): (Vec<&Entry>, Vec<&Entry>) =
        entries.into_iter().partition(|entry| has_jvm_flags(entry));
    report_jvm_flags(findings, &with_flags);

    let (critical, others): (Vec<&Entry>, Vec<&Entry>) = entries
        .into_iter()
        .partition(|entry| is_critical(&entry.key));
    let severity = if critical.iter().any(|entry| costs_jobs(&entry.key)) {
        Severity::Error
    } else {
        Severity::Warning
    };
    report_together(subject, findings, severity, &critical);
    // A plug-in or a fork of Flink may read these keys.
    report_together(subject, findings, Severity::Info, &others);
}

/// True for an invented option of a process with flags for its JVM: `taskmanager.jvm-options:
/// -Xmx4g`.
fn has_jvm_flags(entry: &Entry) -> bool {
    let mut processes = ["jobmanager.", "taskmanager."].into_iter();
    processes.any(|prefix| entry.key.starts_with(prefix))
        && entry
            .text()
            .trim_start_matches(['"', '\''])
            .starts_with("-X")
}

fn report_jvm_flags(findings: &mut Findings<'_>, entries: &[&Entry]) {
    let Some((first, others)) = entries.split_first() else {
        return;
    };
    let message = format!(
        "Flink ignores `{}`: the JVM does not get these flags",
        first.key
    );
    findings
        .entry(Severity::Warning, first, message)
        .also(others.iter().map(|entry| entry.key_span), "ignored, too")
        .help("Flink calculates the heap from its memory options; other flags belong into `env.java.opts.jobmanager` or `env.java.opts.taskmanager`");
}

/// True for the first part of options, such as `rest`, if a list of YAML is below it: `- port: 8081`.
fn has_options_in_list(entry: &Entry) -> bool {
    let is_first_part = || catalogue::has_known_first_part(&format!("{}.", entry.key));
    !entry.key.contains('.') && entry.text().starts_with("[{") && is_first_part()
}

fn report_list(entry: &Entry, findings: &mut Findings<'_>) {
    let message = format!(
        "Flink ignores the options below `{}`, because they stand in a list",
        entry.key
    );
    findings
        .entry(unset_severity(&entry.key), entry, message)
        .help("write them without `-`, and indent them");
}

/// Reports keys with a prefix of Flink that are similar to none of its options, all in one finding.
/// A fork of Flink or a plug-in probably reads these keys.
fn report_together(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    severity: Severity,
    entries: &[&Entry],
) {
    let Some((first, rest)) = entries.split_first() else {
        return;
    };

    let message = match rest.len() {
        0 => format!("Flink ignores `{}`: it has no such option", first.key),
        n => {
            let more = counted(n, "other key");
            format!(
                "Flink ignores `{}` and {more}: it has no such options",
                first.key
            )
        }
    };

    let (lines, them) = if rest.is_empty() {
        ("this line", "it")
    } else {
        ("these lines", "them")
    };
    let advice = match siblings_text(&first.key, subject.version()) {
        Some(siblings) => format!("delete {lines}: {siblings}"),
        None => format!("delete {lines}, unless a job or a plug-in reads {them}"),
    };
    let others = rest.iter().map(|entry| entry.key_span);
    findings
        .entry(severity, first, message)
        .help(advice)
        .also(others, "ignored, too");
}

/// The options with the same beginning as an option of high availability or restarts: ``below `slots`,
/// Flink 1.20 has only a and b``. `None` if there are none, or too many to read.
fn siblings_text(key: &str, version: Version) -> Option<String> {
    /// More names make an advice unreadable.
    const MAX_NAMES: usize = 6;

    if !is_critical(key) {
        return None;
    }
    let (group, _) = key.rsplit_once('.')?;
    let options = catalogue::options_of(version);
    let ends = options.filter_map(|spec| spec.key.strip_prefix(group)?.strip_prefix('.'));
    let names: BTreeSet<&str> = ends.filter(|end| !end.contains('.')).collect();

    let is_short = (1..=MAX_NAMES).contains(&names.len());
    is_short.then(|| {
        let names: Vec<&str> = names.into_iter().collect();
        format!(
            "below `{group}`, Flink {version} has only {}",
            names.join(", ")
        )
    })
}

/// Describes the mistake in a key, so that keys with the same mistake are reported together. Such
/// keys have the same additional words before or after an existing name, or mean the same option.
fn describe_mistake(key: &str, near: SimilarKey) -> String {
    let more = [
        key.strip_suffix(near.similar_to),
        key.strip_prefix(near.similar_to),
    ];
    match more {
        // `num-files-at-level0`: all numbers mean the same option.
        [None, Some(end)] if end.bytes().all(|b| b.is_ascii_digit()) => near.key.to_owned(),
        [Some(front), _] => format!("{front}*"),
        [None, Some(end)] => format!("*{end}"),
        _ => differing_words(key, near.key).unwrap_or_else(|| near.key.to_owned()),
    }
}

/// The words that differ: `proces/process` for `jobmanager.memory.proces.size`. `None` if no word is the
/// same.
fn differing_words(key: &str, right: &str) -> Option<String> {
    let mut words: Vec<&str> = key.split('.').collect();
    let mut right_words: Vec<&str> = right.split('.').collect();
    let count = words.len();
    while words.last().is_some() && words.last() == right_words.last() {
        words.pop();
        right_words.pop();
    }
    let is_same = |(word, other): &(&&str, &&str)| word == other;
    let same = words.iter().zip(&right_words).take_while(is_same).count();

    let (words, right_words) = (&words[same..], &right_words[same..]);
    (words.len() < count).then(|| format!("{}/{}", words.join("."), right_words.join(".")))
}
