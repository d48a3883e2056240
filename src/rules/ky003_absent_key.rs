//! KY003: an option that only other Flink versions have.

use super::keys::{is_critical, is_in_effect_anyway, plain, rename};
use super::old_files::find_old_option;
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::flink::catalogue::{self, KeyMeaning, Releases};
use crate::flink::same_value::is_default;
use crate::flink::target::FactSource;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY003",
    name: "absent-key",
    severity: Severity::Error,
    summary: "An option that this Flink version no longer has, or does not have yet",
    explain: "\
## What it checks
Options that other Flink versions have, but this one does not have. This is an error for options of high availability
and restarts that have another name here, otherwise a warning. A `true` or `false` for an option that was removed without
a successor is only an info, unless `--flink-version` asks about that version. `mesos.*` and `web.backpressure.*` are
always infos.

Also options that were removed before 1.12. Flink up to 1.20 still names them in constants, but does not read them.
They are info if the value is `false`, because then nothing is missing. If a file has only old names for
the memory sizes, and the old web port or `taskmanager.memory.fraction`, fctl says that it seems to be for a version before 1.12,
and does not check the others.

The finding is an info if the file has the same value under the name that its Flink version reads.

## Why it matters
Flink gives no warning about an unknown option. After an upgrade, such an option has no effect any more, and Flink uses
the default.

## Example
```yaml
restart-strategy.type: fixed-delay
```
Up to 1.16 the option is called `restart-strategy`, and this line has no effect.

## Fix
Write the name that the option has in this Flink version. The finding names it, if there is one. Otherwise delete the
line.

## Flink versions
All. fctl knows the options from the jars of each version.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if let Some(entry) = find_old_option(subject) {
        findings
            .entry(
                Severity::Info,
                entry,
                "this file seems to be for a Flink version before 1.12: fctl does not know the options of these versions",
            )
            .help("if a later version reads the file, name it with --flink-version");
        return;
    }

    for entry in plain(subject) {
        match catalogue::meaning_of_key(&entry.key, subject.version()) {
            KeyMeaning::Elsewhere(releases) if !is_told(subject, entry) => {
                elsewhere(subject, findings, entry, releases);
            }
            KeyMeaning::Unused(releases) => unused(subject, findings, entry, releases),
            _ => {}
        }
    }
}

/// True for `high-availability.type` in a Flink version that does not know it: HA001 reports that.
fn is_told(subject: &Subject<'_>, entry: &Entry) -> bool {
    entry.key == "high-availability.type" && subject.settings.ha.mode.entry().is_none()
}

/// A cluster that still has the options of Mesos does not run on it. Nor does Flink still take
/// samples to measure back pressure.
fn is_of_removed_feature(key: &str) -> bool {
    key.starts_with("mesos.") || key.starts_with("web.backpressure.")
}

fn is_switch(entry: &Entry) -> bool {
    let text = entry.text();
    text.eq_ignore_ascii_case("true") || text.eq_ignore_ascii_case("false")
}

fn elsewhere(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    releases: Releases,
) {
    let version = subject.version();
    let current_key = catalogue::key_in_version(&entry.key, version);
    let is_harmless = match current_key {
        Some(key) => {
            is_in_effect_anyway(subject, entry, key)
                || subject
                    .config
                    .get(key)
                    .is_some_and(|current| current.raw == entry.raw)
        }
        None => is_default(entry, &entry.key, releases.last().unwrap_or(version)),
    };
    let is_gone = current_key.is_none() && releases.last().is_some_and(|last| last < version);
    let is_left_over =
        is_gone && is_switch(entry) && subject.target.version_how != FactSource::Given;
    let severity = if is_of_removed_feature(&entry.key) || is_harmless || is_left_over {
        Severity::Info
    } else if is_critical(&entry.key) && current_key.is_some() {
        Severity::Error
    } else {
        Severity::Warning
    };
    let message = match (releases.first(), releases.last()) {
        (Some(first), _) if first > version => {
            format!(
                "Flink {version} ignores `{}`: it does not have this option yet",
                entry.key
            )
        }
        (_, Some(last)) if last < version => {
            format!(
                "Flink {version} ignores `{}`: it no longer has this option",
                entry.key
            )
        }
        _ => format!(
            "Flink {version} ignores `{}`: it does not have this option",
            entry.key
        ),
    };

    let finding = findings
        .entry(severity, entry, message)
        .note(format!("only in Flink {}", releases.describe()));
    let Some(key) = current_key else {
        finding.help(deletion_text(subject, &entry.key, releases));
        return;
    };

    let (help, edits) = if subject.config.get(key).is_some() {
        let help = format!(
            "delete `{}`: in Flink {version} the option is called `{key}`, which is also set",
            entry.key
        );
        (help, Vec::new())
    } else {
        let help = format!("write `{key}`, the name of this option in Flink {version}");
        (help, rename(subject, entry, key))
    };
    finding
        .help(help)
        .fix(format!("write `{key}`"), false, edits);
}

/// Options that were removed before 1.12, each with the one that replaces it. Flink does not read
/// the old names of these options.
const HEIRS: [(&str, &str); 6] = [
    (
        "containerized.heap-cutoff-min",
        "taskmanager.memory.jvm-overhead.min",
    ),
    (
        "containerized.heap-cutoff-ratio",
        "taskmanager.memory.jvm-overhead.fraction",
    ),
    ("taskmanager.hostname", "taskmanager.host"),
    (
        "taskmanager.memory.fraction",
        "taskmanager.memory.managed.fraction",
    ),
    (
        "yarn.heap-cutoff-min",
        "taskmanager.memory.jvm-overhead.min",
    ),
    (
        "yarn.heap-cutoff-ratio",
        "taskmanager.memory.jvm-overhead.fraction",
    ),
];

fn unused(subject: &Subject<'_>, findings: &mut Findings<'_>, entry: &Entry, releases: Releases) {
    let version = subject.version();
    let heir = HEIRS.iter().find(|(old, _)| *old == entry.key);
    let help = match heir {
        Some((_, new)) => format!(
            "use `{new}` instead, but read its description first: it works differently (Flink {version})"
        ),
        None => format!(
            "delete the line: Flink {} names it only in a constant (ConfigConstants) that nothing uses",
            releases.describe()
        ),
    };

    let idle = entry.text().eq_ignore_ascii_case("false")
        || ["mesos.", "taskmanager.memory.preallocate"]
            .iter()
            .any(|front| entry.key.starts_with(front));
    let severity = if idle {
        Severity::Info
    } else {
        Severity::Warning
    };

    findings
        .entry(
            severity,
            entry,
            format!(
                "`{}` has no effect: nothing in Flink {version} reads it",
                entry.key
            ),
        )
        .note("removed before Flink 1.12")
        .help(help);
}

/// Options that Flink has renamed without keeping the old name.
const SUCCESSORS: [(&str, &str); 4] = [
    (
        "execution.async-state.buffer-size",
        "execution.async-state.active-buffer-size",
    ),
    (
        "execution.async-state.buffer-timeout",
        "execution.async-state.active-buffer-timeout",
    ),
    (
        "table.exec.deduplicate.mini-batch.compact-changes",
        "table.exec.deduplicate.mini-batch.compact-changes-enabled",
    ),
    (
        "table.exec.topn.cache-size",
        "table.exec.rank.topn-cache-size",
    ),
];

/// "delete the option: Flink 2.0 has none that replaces it"
fn deletion_text(subject: &Subject<'_>, key: &str, releases: Releases) -> String {
    if let Some(first) = releases.first().filter(|first| *first > subject.version()) {
        return format!("delete the option: it needs Flink {first} or later");
    }
    if key == "cluster.evenly-spread-out-slots" {
        return "delete the option; in place of `true`, write `taskmanager.load-balance.mode: SLOTS`".to_owned();
    }

    let successor = SUCCESSORS.into_iter().find(|(old, _)| *old == key);
    if let Some((_, new)) = successor
        && catalogue::find_option(new, subject.version()).is_some()
    {
        return format!(
            "write `{new}`, the name of this option in Flink {}",
            subject.version()
        );
    }

    match key.split_once(".heap.") {
        Some((process @ ("jobmanager" | "taskmanager"), _)) => format!(
            "delete the option; for another size, set `{process}.memory.process.size`, which includes more than the heap"
        ),
        _ => format!(
            "delete the option: Flink {} has none that replaces it",
            subject.version()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::HEIRS;
    use crate::flink::catalogue;
    use crate::flink::version::ALL;

    #[test]
    fn heirs_are_options_of_every_release() {
        for (_, heir) in HEIRS {
            assert!(
                ALL.iter()
                    .all(|v| catalogue::find_option(heir, *v).is_some()),
                "{heir}"
            );
        }
    }
}
