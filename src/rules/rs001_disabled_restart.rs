//! RS001: restarts are turned off (`--distribution apache`).

use super::{Check, Findings, Rule, Subject};
use crate::flink::Version;
use crate::flink::target::Distribution;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "RS001",
    name: "disabled-restart",
    severity: Severity::Warning,
    summary: "The restart strategy is `none`: the first failure ends the job, although MRS documents a restart",
    explain: "\
## What it checks
With `--distribution apache` (the default): a restart strategy of `none`, `off` or `disable`. It is a warning if the
file turns on high availability or checkpointing. Else it is an info, because a job may still turn on checkpointing
itself. With `--distribution mrs`, RS009 reports this instead.

## Why it matters
In Apache Flink 1.6 to 2.3, an explicit `none` really turns restarts off, with or without checkpointing. The first
failure of a task puts the job into the state FAILED, which is final: high availability then deletes the job's pointers
and checkpoints.

The HA documentation of MapReduce Service (MRS) says otherwise: with checkpointing, `none` becomes `fixed-delay` with
2147483647 attempts. Apache Flink does that only if the option is not set.

## Example
```yaml
high-availability: zookeeper
restart-strategy: none
```

## Fix
Delete the option: jobs with checkpoints then restart by default. Or set `exponential-delay`, which exists since Flink 1.13.
`fixed-delay` also needs `attempts`, because the default is 1.

## Flink versions
All. Checked with the class that loads the strategy in Flink.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let settings = subject.settings;
    let version = subject.version();
    let is_apache = subject.target.distribution == Distribution::Apache;
    if !is_apache || !settings.restart.is_explicitly_none(version) {
        return;
    }
    let Some(entry) = subject.entry(settings.restart.configured.entry()) else {
        return;
    };

    let severity = if settings.ha.mode.value.is_active() || settings.checkpointing.is_on {
        Severity::Warning
    } else {
        Severity::Info
    };
    let text = entry.text();
    let mut message =
        format!("`{text}` turns restarts off: the first failure of a task ends the job");
    if settings.ha.mode.value.is_active() {
        message.push_str(", and high availability does not restore it");
    }
    // `fixed-delay` alone has one attempt, and Flink 1.12 has no `exponential-delay`.
    let help = if version == Version::V1_12 {
        "delete the option, so that jobs with checkpoints restart (Apache Flink 1.12-2.3)"
    } else {
        "write `exponential-delay`, or delete the option, so that jobs with checkpoints restart (Apache Flink 1.12-2.3)"
    };
    findings.value(severity, entry, message).help(help);
}
