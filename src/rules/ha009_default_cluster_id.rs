//! HA009: a standalone cluster uses the default cluster-id.

use super::keys::STOP_JOBS_FIRST;
use super::{Check, Findings, Rule, Subject};
use crate::flink::ha::HaMode;
use crate::flink::origin::ValueOrigin;
use crate::flink::target::Deployment;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA009",
    name: "default-cluster-id",
    severity: Severity::Warning,
    summary: "A standalone cluster with ZooKeeper HA uses the default cluster-id: a second cluster would join it",
    explain: "\
## What it checks
On a standalone cluster with ZooKeeper HA, `high-availability.cluster-id` must be set, and not to `/default`. The rule
is silent on YARN (the application id is used), on Kubernetes, and if the deployment is not known. It is an info if
`masters` names only `localhost`, and the scripts of the repository start Flink on YARN.

## Why it matters
If two clusters use the same ZooKeeper servers, root path and cluster-id, they elect one leader together, restore each
other's jobs and overwrite each other's pointers. A copied configuration is enough to cause this.

## Example
```yaml
high-availability: zookeeper
```
without `high-availability.cluster-id`, and with a `masters` file beside it.

## Fix
`high-availability.cluster-id: /orders-prod`. Before the change, stop each job with a savepoint, and start it from there
afterwards: the cluster does not find the jobs that run under the old id.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let is_standalone = subject.target.deployment == Deployment::Standalone;
    let is_default = ha.cluster_id.value.trim_matches('/') == "default";
    if ha.mode.value != HaMode::ZooKeeper || !is_standalone || !is_default {
        return;
    }

    let root = &ha.root.value;
    let help = format!(
        "set `high-availability.cluster-id: /orders`, or another name that no other cluster has (all Flink versions); {STOP_JOBS_FIRST}"
    );
    let message = format!(
        "this cluster uses the default cluster-id: a second cluster with this id joins it (below `{root}` in the same ZooKeeper)"
    );

    let is_set = matches!(ha.cluster_id.origin, ValueOrigin::Set { .. });
    let set_entry = subject.entry(ha.cluster_id.entry()).filter(|_| is_set);
    if let Some(entry) = set_entry {
        findings.value(Severity::Warning, entry, message).help(help);
    } else if let Some(mode) = subject.entry(ha.mode.entry()) {
        findings
            .entry(Severity::Warning, mode, message)
            .key("high-availability.cluster-id")
            .rests_on_missing()
            .help(help);
    }
}
