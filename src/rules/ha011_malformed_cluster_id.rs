//! HA011: the cluster-id cannot be appended to `high-availability.storageDir`, or leads out of it.

use super::keys::STOP_JOBS_FIRST;
use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::flink::ha::HaMode;
use crate::flink::path::cluster_storage_path;
use crate::flink::starts::Starter;
use crate::flink::version::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA011",
    name: "malformed-cluster-id",
    severity: Severity::Error,
    summary: "Flink refuses the cluster-id, or the cluster-id leads out of `high-availability.storageDir`",
    explain: "\
## What it checks
`high-availability.cluster-id`. An empty value, `/` and a `:` in the first part are errors. `//x` and `..` are warnings;
with ZooKeeper, `..`, `.` and `//` between names are errors, also in `high-availability.zookeeper.path.root`. A missing
slash at the beginning and a slash at the end are harmless.

## Why it matters
Flink appends the cluster-id to `high-availability.storageDir`. With the errors, it does not start: \"Cannot create
cluster high available storage path\". With the warnings it starts, but writes to another host or another directory than
`high-availability.storageDir` says.

## Example
```yaml
high-availability.cluster-id: prod:orders
```

## Fix
`/prod/orders`. Use letters, digits, dashes and slashes. If Flink starts with the current value, first stop each job
with a savepoint, and start it from there afterwards: the cluster does not find the jobs that run under the old id.

## Flink versions
All.",
    check: Check::Config(check),
};

/// Fails if the ZooKeeper client refuses a path with these parts.
fn check_znodes(path: &str, version: Version) -> Result<(), &'static str> {
    let path = if version <= Version::V1_13 {
        // `ZooKeeperUtils.generateZookeeperPath` removes only one slash.
        let path = path.strip_prefix('/').unwrap_or(path);
        path.strip_suffix('/').unwrap_or(path)
    } else {
        path.trim_matches('/')
    };
    if path.split('/').any(|part| part == "." || part == "..") {
        Err("`.` or `..`")
    } else if path.starts_with('/') || path.ends_with('/') || path.contains("//") {
        Err("two slashes in a row")
    } else {
        Ok(())
    }
}

/// Reports a path in ZooKeeper that its client refuses. Returns true if there is one.
fn report_znodes(subject: &Subject<'_>, findings: &mut Findings<'_>) -> bool {
    let ha = &subject.settings.ha;
    if ha.mode.value != HaMode::ZooKeeper {
        return false;
    }

    let mut is_refused = false;
    for part in [&ha.root, &ha.cluster_id] {
        let Some(entry) = subject.entry(part.entry()) else {
            continue;
        };
        let Err(reason) = check_znodes(&part.value, subject.version()) else {
            continue;
        };
        if has_placeholder(&part.value) {
            continue;
        }

        is_refused = true;
        let message = format!(
            "`{}` has {reason}, which ZooKeeper refuses in a path: {}",
            entry.key,
            subject.failure_text(Starter::Both)
        );
        findings.value(Severity::Error, entry, message).help(
            "write names with one slash between them, for example `/orders` (all Flink versions)",
        );
    }
    is_refused
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if report_znodes(subject, findings) {
        return;
    }

    let ha = &subject.settings.ha;
    let Some(entry) = subject
        .entry(ha.cluster_id.entry())
        .filter(|_| ha.mode.value.is_active())
    else {
        return;
    };
    let id = ha.cluster_id.value.as_str();
    if has_placeholder(id) {
        return;
    }

    let storage_dir = ha.storage_dir.value.as_deref();
    let valid_dir = storage_dir.filter(|dir| cluster_storage_path(Some(dir), "default").is_ok());
    let dir = valid_dir.unwrap_or("hdfs://nameservice/storage");
    match cluster_storage_path(Some(dir), id) {
        Err(_) => {
            findings
                .value(
                    Severity::Error,
                    entry,
                    format!(
                        "Flink cannot append the cluster-id `{id}` to `high-availability.storageDir`: it does not start"
                    ),
                )
                .note("Cannot create cluster high available storage path")
                .help(
                    "use letters, digits, dashes and slashes, for example `/orders` (all Flink versions)",
                );
        }
        Ok(path) if id.starts_with("//") || id.split('/').any(|part| part == "..") => {
            findings
                .value(
                    Severity::Warning,
                    entry,
                    if valid_dir.is_some() {
                        format!("the cluster-id `{id}` leads out of `high-availability.storageDir`: Flink writes to `{path}`")
                    } else {
                        format!("the cluster-id `{id}` leads out of `high-availability.storageDir`")
                    },
                )
                .help(format!("use one slash at the beginning, and no `..` (all Flink versions); {STOP_JOBS_FIRST}"));
        }
        Ok(_) => {}
    }
}
