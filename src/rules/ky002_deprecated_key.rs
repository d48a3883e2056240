//! KY002: an old name of an option.

use super::cf023_nested_key;
use super::keys::{plain, rename};
use super::ky007_two_spellings::loses_to_image;
use super::{Check, Findings, Rule, Subject};
use crate::flink::Version;
use crate::flink::catalogue::{self, Spec};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY002",
    name: "deprecated-key",
    severity: Severity::Info,
    summary: "An old name of an option, which this Flink version still reads",
    explain: "\
## What it checks
Keys that are a deprecated name of an option in this Flink version. The finding says which name to write instead.

## Why it matters
The next major version may drop old names: 2.0 dropped many. As long as Flink reads both names, the new one wins
wherever it is set, even if `-D` sets the old one.

## Example
```yaml
high-availability: zookeeper
```
From 1.17 on the option is called `high-availability.type`.

## Fix
Write the new name. Older Flink versions do not know it, so do this only after the cluster was upgraded.

## Flink versions
All. The old names are the fallback keys of each option in each version.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let version = subject.version();
    for entry in plain(subject) {
        let current_options = current_options(&entry.key, version);
        // KY007 reports a name that has no effect beside another one. To write the current name there
        // would change the value.
        if let [one] = current_options.as_slice()
            && subject
                .found(one.key)
                .is_some_and(|effective| effective.key != entry.key)
        {
            continue;
        }
        let names: Vec<String> = current_options
            .iter()
            .map(|spec| format!("`{}`", spec.key))
            .collect();
        if names.is_empty() {
            continue;
        }
        // In Flink's images, the current name can have further effects. These rules know them.
        if cf023_nested_key::gives_advice_for(subject, &entry.key) || loses_to_image(subject, entry)
        {
            continue;
        }

        let first_version = current_options
            .first()
            .and_then(|spec| first_version_with_old_name(spec, &entry.key));
        let needs_version =
            first_version.filter(|first| !subject.has_one_version() && *first > Version::V1_12);
        let edits = match current_options.as_slice() {
            [one] => rename(subject, entry, one.key),
            _ => Vec::new(),
        };
        let condition = needs_version.map_or_else(
            || format!("; Flink {version} still reads the old name"),
            |first| format!(" if all processes run Flink {first} or later: older ones ignore it"),
        );
        let since = first_version
            .filter(|first| *first > Version::V1_12)
            .map_or_else(String::new, |first| format!(", since Flink {first}"));

        findings
            .entry(
                Severity::Info,
                entry,
                format!(
                    "`{}` is an old name of {}{since}",
                    entry.key,
                    names.join(" and ")
                ),
            )
            .help(format!("write {}{condition}", names.join(" or ")))
            .fix(
                format!("write {}", names.join(" or ")),
                subject.has_one_version(),
                edits,
            );
    }
}

/// The first Flink version in which the key is only an old name of the option.
fn first_version_with_old_name(spec: &Spec, key: &str) -> Option<Version> {
    let has_old_name = |spec: &Spec| spec.fallbacks().any(|f| f.deprecated && f.key == key);
    catalogue::option_history(spec.key)
        .into_iter()
        .filter(has_old_name)
        .filter_map(|spec| spec.releases.first())
        .min()
}

/// The options of which the key is an old name. Deprecated options are returned only if there are
/// no others.
fn current_options(key: &str, version: Version) -> Vec<Spec> {
    let all: Vec<Spec> = catalogue::options_with_fallback(key, version)
        .into_iter()
        .filter(|(spec, fallback)| fallback.deprecated && spec.key != key)
        .map(|(spec, _)| spec)
        .collect();

    // An option that falls back on another current one gets its value from there.
    let follows_other = |spec: &Spec| {
        let mut fallbacks = spec.fallbacks().filter(|fallback| !fallback.deprecated);
        fallbacks.any(|fallback| all.iter().any(|other| other.key == fallback.key))
    };
    let is_young = |spec: &Spec| !spec.deprecated && !follows_other(spec);
    let young: Vec<Spec> = all.iter().copied().filter(is_young).collect();
    if young.is_empty() { all } else { young }
}
