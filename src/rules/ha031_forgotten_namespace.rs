//! HA031: the pods are in a namespace, but Flink keeps its HA data in `default`.

use super::keys::STOP_JOBS_FIRST;
use super::{Check, Findings, Rule, Subject};
use crate::flink::kubernetes_relative::NAMESPACE;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA031",
    name: "forgotten-namespace",
    severity: Severity::Warning,
    summary: "Kubernetes HA without `kubernetes.namespace`, for pods in another namespace than `default`",
    explain: "\
## What it checks
Whether `kubernetes.namespace` is set if a manifest starts a JobManager with Kubernetes HA, and names another namespace than
`default` in its `metadata`. The rule is silent for a FlinkDeployment, where the operator sets the option, and if the
manifests do not show all options of the JobManager. It is an info if the repository has a ClusterRoleBinding that names Flink,
for `edit`, `admin`, `cluster-admin` or a role in the same file that can get, watch, create and update ConfigMaps.

## Why it matters
Flink does not use the namespace of its pod. It keeps the leader and the checkpoint pointers in ConfigMaps of the namespace
`default`. With a role for its own namespace, it may not read them, and no JobManager becomes the leader. With wider rights,
it shares them with each cluster that has the same `kubernetes.cluster-id` and makes the same mistake.

## Example
```yaml
kind: ConfigMap
metadata:
  namespace: orders
data:
  config.yaml: |
    high-availability.type: kubernetes
    kubernetes.cluster-id: orders
```

## Fix
Set `kubernetes.namespace: orders`. If the cluster already runs, stop each job with a savepoint first, and start it from
there afterwards: the cluster does not find the jobs in the old namespace.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let is_started = subject.target.started.known_job_manager().is_some();
    if !ha.is_by_kubernetes() || !is_started {
        return;
    }

    let (Some(namespace), Some(entry)) = (unset_namespace(subject), subject.entry(ha.mode.entry()))
    else {
        return;
    };

    let message = format!(
        "`{NAMESPACE}` is not set: Flink keeps its HA data in the namespace `default`, and gets no leader if it has rights only in `{namespace}`"
    );
    findings
        .entry(Severity::Warning, entry, message)
        .key(NAMESPACE)
        .rests_on_missing()
        .help(format!("set `{NAMESPACE}: {namespace}`; {STOP_JOBS_FIRST}"));
}

/// The namespace of the object, if Flink would use another one for its HA data.
pub(super) fn unset_namespace<'a>(subject: &Subject<'a>) -> Option<&'a str> {
    let namespace = subject.target.object.as_ref()?.namespace.as_deref()?;
    let is_of_name = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    let is_other_name = !["", "default"].contains(&namespace) && namespace.bytes().all(is_of_name);
    (is_other_name && subject.found(NAMESPACE).is_none()).then_some(namespace)
}
