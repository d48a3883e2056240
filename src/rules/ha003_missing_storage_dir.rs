//! HA003: high availability is on, but `high-availability.storageDir` has no value.

use super::keys::{shared_directory, storage_hint_text};
use super::{Check, Findings, Rule, Subject};
use crate::config::java;
use crate::flink::ha::HaMode;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA003",
    name: "missing-storage-dir",
    severity: Severity::Error,
    summary: "High availability needs `high-availability.storageDir`, which has no value: the JobManager does not start",
    explain: "\
## What it checks
`high-availability.storageDir` (or one of its other names) must be set and not blank if the HA mode is `zookeeper` or
`kubernetes`.

## Why it matters
ZooKeeper stores only pointers to files in this directory. These files contain the job graphs, and where the checkpoints
are. Without the directory, Flink does not start: IllegalConfigurationException \"Configuration is missing the mandatory
parameter\".

## Example
```yaml
high-availability: zookeeper
high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181
```

## Fix
`high-availability.storageDir: hdfs:///flink/recovery`, on storage that every JobManager can reach.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    if !matches!(ha.mode.value, HaMode::ZooKeeper | HaMode::Kubernetes) {
        return;
    }
    let storage_dir = ha.storage_dir.value.as_deref();
    let has_no_value = storage_dir.is_none_or(|text| text.chars().all(java::is_whitespace));
    let Some(mode) = subject.entry(ha.mode.entry()).filter(|_| has_no_value) else {
        return;
    };

    let blank = subject.entry(ha.storage_dir.entry());
    if blank.is_some_and(|entry| subject.is_replaced(entry.value_span)) {
        return;
    }

    let directory = shared_directory(subject, "recovery");
    let hint = storage_hint_text(subject);
    let finding = findings
        .entry(Severity::Error, mode, "`high-availability.storageDir` has no value: the JobManager does not start")
        .note("turns high availability on")
        .key("high-availability.storageDir")
        .help(match subject.flink_deployment() {
            Some(_) => format!("set `high-availability.storageDir: {directory}`, or another directory that every JobManager can reach, unless the operator's defaults do{hint}"),
            None => format!("add `high-availability.storageDir: {directory}`, or another directory that every JobManager can reach (all Flink versions){hint}"),
        });
    match blank {
        Some(entry) => finding.related(entry.key_span, "set, but blank"),
        None => finding.rests_on_missing(),
    };
}
