//! KY020: a ConfigMap that its pods do not find.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "KY020",
    name: "other-namespace",
    severity: Severity::Error,
    summary: "The configuration is in a ConfigMap of another namespace than the pods that mount it: they do not start",
    explain: "\
## What it checks
The `namespace` of a ConfigMap with a configuration of Flink, and that of the Deployments, StatefulSets and Jobs in the same
directory that mount it. Without one, objects get the namespace of the command that applies them, which is usually `default`.

The rule is silent if `kustomization.yaml` or a chart sets the namespace, and if another ConfigMap has the right name and
namespace.

## Why it matters
Pods only see ConfigMaps of their own namespace. They stay in `ContainerCreating`, with the event `configmap
\"flink-config\" not found`.

## Example
```yaml
kind: ConfigMap
metadata:
  name: flink-config
  namespace: flink
```
```yaml
kind: Deployment
metadata:
  name: flink-jobmanager
```

## Fix
Write the same `namespace` into the `metadata` of all objects.

## Flink versions
All. A warning if only one of the objects has a namespace, because `kubectl apply --namespace` can put both together.
It is an info if the scripts and pages of the repository apply their manifests only in this namespace.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::OtherNamespace {
            pods,
            pod_namespace,
            config_map_namespace,
        } = &fault.kind
        else {
            continue;
        };

        let place = match pod_namespace {
            Some(namespace) => format!("are in the namespace `{namespace}`"),
            None => "have no namespace".to_owned(),
        };
        let condition = if pod_namespace.is_some() && config_map_namespace.is_some() {
            ""
        } else {
            "without `--namespace`, "
        };
        let message = format!(
            "the pods of {pods} {place}: {condition}they do not find this ConfigMap, and do not start"
        );
        let (severity, help) = match (pod_namespace, config_map_namespace) {
            (Some(namespace), Some(_)) => (
                Severity::Error,
                format!("write `namespace: {namespace}` here, too"),
            ),
            (Some(namespace), None) | (None, Some(namespace)) => (
                Severity::Warning,
                format!(
                    "write `namespace: {namespace}` into the `metadata` of all objects of the cluster, unless you always apply them with `--namespace {}`",
                    quoted(namespace)
                ),
            ),
            (None, None) => continue,
        };
        findings.at(severity, fault.place, message).help(help);
    }
}
