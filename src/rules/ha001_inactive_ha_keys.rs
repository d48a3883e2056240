//! HA001: HA options are set, but high availability is off.

use super::keys::ha_lines_text;
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::flink::Version;
use crate::flink::ha::{HaMode, accepted_mode_text};
use crate::flink::target::Deployment;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA001",
    name: "inactive-ha-keys",
    severity: Severity::Error,
    summary: "HA options are set, but the HA mode is not: the cluster runs without high availability",
    explain: "\
## What it checks
`high-availability.*` or `recovery.*` options in a file whose HA mode is not set (error) or explicitly off (warning). In
Flink 1.12 to 1.16, also `high-availability.type`, which these versions do not know (error). If Kubernetes elects the
leader, the rule also reports options for ZooKeeper.

## Why it matters
Flink does not say that high availability is off. One crash of the JobManager loses every job.

## Example
```yaml
high-availability.storageDir: hdfs:///flink/recovery
high-availability.zookeeper.quorum: zk1:2181,zk2:2181,zk3:2181
```

## Fix
Set the mode: `high-availability: zookeeper` (every Flink version) or `high-availability.type: zookeeper` (1.17 and
later). Or delete the options.

## Flink versions
All. 1.12 to 1.16 know only `high-availability` (and `recovery.mode`).",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    if ha.is_by_kubernetes() {
        report_zookeeper_options(subject, findings);
    }
    if ha.mode.value != HaMode::None {
        return;
    }

    let version = subject.version();
    if let Some(unknown) = subject.config.get("high-availability.type")
        && version < Version::V1_17
        && ha.mode_text.is_none()
    {
        if HaMode::from_value(&unknown.text(), version).is_active() {
            report_newer_name(subject, unknown, findings);
        }
        return;
    }

    let ha_entries = subject.config.effective();
    let ha_entries: Vec<&Entry> = ha_entries
        .filter(|entry| is_ha_option(&entry.key))
        .collect();
    if let Some((first, others)) = ha_entries.split_first() {
        report_inactive(subject, first, others.len(), findings);
    }
}

/// Reports `high-availability.type` for a Flink version that does not have it yet.
fn report_newer_name(subject: &Subject<'_>, entry: &Entry, findings: &mut Findings<'_>) {
    let version = subject.version();
    let written = subject.shown(entry).to_string();
    let mode = accepted_mode_text(&written, version);

    findings
        .entry(Severity::Error, entry, format!("Flink {version} does not know `high-availability.type`: the cluster runs without high availability"))
        .rests_on_missing()
        .help(format!("write `high-availability: {mode}` instead, which later Flink versions read, too (`high-availability.type` exists from 1.17 on)"));
}

/// Reports options of high availability that have no effect: `first`, and `more_count` others.
fn report_inactive(
    subject: &Subject<'_>,
    first: &Entry,
    more_count: usize,
    findings: &mut Findings<'_>,
) {
    let (ha, version) = (&subject.settings.ha, subject.version());
    let (options, are, have) = match more_count {
        0 => (format!("`{}`", first.key), "is", "has"),
        more => (format!("`{}` and {more} more", first.key), "are", "have"),
    };
    let mode_key = crate::flink::options::ha_mode(version);
    let mut finding = match &ha.mode_text {
        None => findings.entry(
            Severity::Error,
            first,
            format!("{options} {are} set, but `{mode_key}` is not: the cluster runs without high availability"),
        )
        .rests_on_missing(),
        Some(text) => findings.entry(
            Severity::Warning,
            first,
            format!("{options} {have} no effect: the HA mode is `{text}`"),
        ),
    };
    if let Some(mode) = subject.entry(ha.mode.entry()) {
        finding = finding.related(mode.value_span, "high availability is off");
    }

    let mode = if subject.target.deployment == Deployment::Kubernetes {
        HaMode::Kubernetes
    } else {
        HaMode::ZooKeeper
    };
    let lines = ha_lines_text(subject, mode);
    finding.help(format!(
        "set {lines}, or delete {options} (Flink {version} logs no warning)"
    ));
}

/// Reports options for ZooKeeper that remained after a change to Kubernetes HA.
fn report_zookeeper_options(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut written = subject.written();
    let is_for_zookeeper = |entry: &&Entry| entry.key.starts_with("high-availability.zookeeper.");
    if let Some(entry) = written.find(is_for_zookeeper) {
        let message = format!(
            "`{}` has no effect: Kubernetes elects the leader",
            entry.key
        );
        findings
            .entry(Severity::Info, entry, message)
            .help("delete the options for ZooKeeper");
    }
}

/// True for options that only count while high availability is on.
fn is_ha_option(key: &str) -> bool {
    (key.starts_with("high-availability.") && key != "high-availability.type")
        || (key.starts_with("recovery.") && key != "recovery.mode")
}
