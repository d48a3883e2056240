//! HA022: a cluster-id that is not a valid name in Kubernetes.

use super::{Check, Findings, Rule, Subject};
use crate::config::Span;
use crate::config::placeholder::has_placeholder;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA022",
    name: "malformed-object-name",
    severity: Severity::Error,
    summary: "The name of a FlinkDeployment, or `kubernetes.cluster-id`, is not a valid name in Kubernetes",
    explain: "\
## What it checks
The name of a FlinkDeployment and `kubernetes.cluster-id`. Allowed are at most 45 lower-case letters, digits and `-`,
with a letter at the beginning and no `-` at the end. In a chart, the finding is an info if a shorter name of the release
is enough.

## Why it matters
Deployments, services and the ConfigMaps of high availability are named after it. The Flink Kubernetes operator refuses
the FlinkDeployment, and the Kubernetes API server refuses what a client would create.

## Example
```yaml
kubernetes.cluster-id: Orders_Prod
```

## Fix
`orders-prod`.

If a ConfigMap or a pod starts standalone processes without Kubernetes HA, nothing there uses `kubernetes.cluster-id`.
This is only an info.

## Flink versions
All. Compared with the operator's own `DefaultValidator`.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject.flink_deployment();
    if let Some(name) = object.and_then(|object| object.name.as_ref()) {
        check_name(&name.text, name.span, true, findings);
    }
    if let Some(id) = subject.config.get("kubernetes.cluster-id") {
        check_name(
            &id.text(),
            id.value_span,
            uses_cluster_id(subject),
            findings,
        );
    }
}

/// False for a ConfigMap or a pod whose processes find each other by their address. Only clients of
/// native clusters and high availability by Kubernetes use the id.
fn uses_cluster_id(subject: &Subject<'_>) -> bool {
    let is_in_other_object = subject.target.object.is_some() && !subject.is_operator_object();
    let has_processes = !subject.target.started.processes.is_empty();
    let is_standalone = has_processes || subject.found("jobmanager.rpc.address").is_some();
    subject.settings.ha.is_by_kubernetes() || !is_in_other_object || !is_standalone
}

fn check_name(name: &str, span: Span, is_used: bool, findings: &mut Findings<'_>) {
    // A program fills in an empty name.
    if name.is_empty() || is_name(name) || has_placeholder(name) {
        return;
    }
    // A chart is rendered with this name, and `helm install` can get a shorter one.
    let (severity, effect) = if is_name(&name.replace("release-name", "a")) {
        (Severity::Info, "it needs a release with a shorter name")
    } else if is_used {
        (Severity::Error, "Kubernetes refuses it")
    } else {
        (Severity::Info, "no native cluster can have it")
    };
    findings
        .at(
            severity,
            span,
            format!("`{name}` is not a valid name: {effect}"),
        )
        .help("use at most 45 lower-case letters, digits and `-`, with a letter first and no `-` at the end");
}

/// `[a-z]([-a-z\d]{0,43}[a-z\d])?`
fn is_name(text: &str) -> bool {
    let is_inner = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    let begins = text.starts_with(|c: char| c.is_ascii_lowercase());
    begins && !text.ends_with('-') && text.len() <= 45 && text.bytes().all(is_inner)
}
