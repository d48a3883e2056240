//! KY023: the service account of the JobManager lacks a permission that Flink needs.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FOR_HA, FOR_TASK_MANAGERS, Permission};
use crate::flink::ha::HaMode;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY023",
    name: "missing-permission",
    severity: Severity::Warning,
    summary: "The service account of the JobManager may not start TaskManagers, or may not use the ConfigMaps for high availability",
    explain: "\
## What it checks
The roles of `spec.serviceAccount` of a FlinkDeployment, and those of `serviceAccountName` of a JobManager's pod.

In native mode, which is the default of a FlinkDeployment, the account needs `list`, `watch` and `create` for pods, and `get`
for deployments. With Kubernetes high availability, it needs `get`, `watch`, `create` and `update` for ConfigMaps.
TaskManagers then read ConfigMaps, too: they are reported if only the pod of the JobManager names an account.

The rule reports the account `default`, which has no role by itself, and an account that the project defines, together with
each role that is bound to it. It is silent for the account `flink`, which the chart of the operator creates. It is also silent
if the project defines the account but no binding at all, or if a script, a page, a template or a patch mentions a
binding. fctl looks for these files in the whole directory of a recursive search, without
following links. For a file that you name, it begins two directories above the file's own; outside of a Git repository, it reads
only the file's directory.

## Why it matters
The API server answers `Forbidden`. Without the permissions for pods and deployments, no TaskManager starts, and no job runs.
Without those for ConfigMaps, no JobManager becomes a working leader.

## Example
```yaml
kind: Role
rules:
  - apiGroups: [\"\"]
    resources: [pods, configmaps]
    verbs: [\"*\"]
```

## Fix
Add the missing rule, and bind the role to the account:
```yaml
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get]
```

## Flink versions
All. A warning, because an administrator can bind further roles in the cluster.",
    check: Check::Config(check),
};

/// Options with which the JobManager has another account than that of the object.
const OTHER_LOGINS: [&str; 2] = [
    "kubernetes.jobmanager.service-account",
    "kubernetes.config.file",
];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_job_manager(subject, findings);
    check_task_managers(subject, findings);
}

/// TaskManagers find the leader in its ConfigMap.
fn check_task_managers(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let allowed = subject.target.started.task_manager_permissions.as_ref();
    let is_refused = allowed
        .is_some_and(|allowed| !allowed.iter().any(|p| p.resource == "configmaps"))
        && has_kubernetes_ha(subject)
        && OTHER_LOGINS
            .iter()
            .all(|key| subject.config.get(key).is_none());

    if let Some(mode) = subject
        .entry(subject.settings.ha.mode.entry())
        .filter(|_| is_refused)
    {
        let message = "the TaskManagers have the service account `default`, which no role lets read ConfigMaps: they never find the leader";
        findings
            .value(Severity::Warning, mode, message)
            .help("give their pods the `serviceAccountName` of the JobManager");
    }
}

fn check_job_manager(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let started = &subject.target.started;
    let (Some(object), Some(allowed)) = (subject.target.object.as_deref(), &started.permissions)
    else {
        return;
    };
    let has_other_login = OTHER_LOGINS
        .iter()
        .any(|key| subject.config.get(key).is_some());
    let Some(account) = started.service_account(object).filter(|_| !has_other_login) else {
        return;
    };

    let for_ha = FOR_HA.iter().filter(|_| has_kubernetes_ha(subject));
    let for_pods = FOR_TASK_MANAGERS.iter().filter(|_| object.is_native());
    let needed = for_ha.chain(for_pods).copied();
    let missing: Vec<Permission> = needed.filter(|needed| !allowed.contains(needed)).collect();
    let Some(first) = missing.first() else {
        return;
    };

    let effect = if FOR_HA.contains(first) {
        "high availability does not work, and no job runs"
    } else {
        "the JobManager cannot start TaskManagers"
    };
    let message = format!(
        "no role lets the service account `{account}` {} {}: {effect}",
        first.verb, first.resource
    );
    let finding = match (
        &object.service_account,
        subject.entry(subject.settings.ha.mode.entry()),
    ) {
        (Some(account), _) => findings.at(Severity::Warning, account.span, message),
        (None, Some(mode)) => findings.value(Severity::Warning, mode, message),
        (None, None) => return,
    };
    let cleanup = if missing
        .iter()
        .any(|permission| permission.resource == "pods")
    {
        "; to remove TaskManagers, it needs delete for pods, too"
    } else {
        ""
    };
    finding.help(format!(
        "bind a role to the account that allows {}{cleanup}",
        permissions_text(&missing)
    ));
}

fn has_kubernetes_ha(subject: &Subject<'_>) -> bool {
    let ha = &subject.settings.ha;
    let names_factory = |text: &str| text.ends_with(".KubernetesHaServicesFactory");
    ha.mode.value == HaMode::Kubernetes || ha.mode_text.as_deref().is_some_and(names_factory)
}

/// `list, watch for pods and get for deployments.apps`.
fn permissions_text(permissions: &[Permission]) -> String {
    let by_resource = permissions.chunk_by(|one, next| one.resource == next.resource);
    let texts = by_resource.map(|same| {
        let verbs: Vec<&str> = same.iter().map(|permission| permission.verb).collect();
        let resource = format!("{}.{}", same[0].resource, same[0].group);
        format!(
            "{} for {}",
            verbs.join(", "),
            resource.trim_end_matches('.')
        )
    });
    texts.collect::<Vec<_>>().join(" and ")
}
