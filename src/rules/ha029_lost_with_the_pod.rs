//! HA029: jobs in containers that make checkpoints, and lose them with the JobManager.

use super::ha007_local_storage_dir::deleted_checkpoints;
use super::ha031_forgotten_namespace::unset_namespace;
use super::keys::{checkpoint_lines_text, ha_lines_text, shared_directory, storage_hint_text};
use super::less_costly::known_compose_job_manager;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::Role;
use crate::flink::ha::HaMode;
use crate::flink::options::CHECKPOINTS;
use crate::flink::target::Deployment;
use crate::report::Severity;

const CLUSTER_ID: &str = "kubernetes.cluster-id";

pub(super) static RULE: Rule = Rule {
    id: "HA029",
    name: "lost-with-the-pod",
    severity: Severity::Warning,
    summary: "Jobs on Kubernetes make checkpoints, but nothing restores them when the JobManager's pod is replaced",
    explain: "\
## What it checks
High availability should be on if Flink runs on Kubernetes and the configuration turns on checkpoints. For a session
cluster, the finding is an info. The job of an application can also turn checkpoints on in its code. fctl finds that code in the
same repository by the job's class, or by a directory with the name of its jar.

The finding is an info for a FlinkDeployment that says `upgradeMode: stateless`, because each upgrade then drops the state, too.

In a compose file, the rule reports a `standalone-job` with `restart`, if its job takes checkpoints and has a directory for them.
There, high availability needs ZooKeeper. The rule is silent for an own start script, which can look for the latest checkpoint.

## Why it matters
Kubernetes replaces pods all the time: when a node is drained or fails, and when a container runs out of memory. Without
high availability, the new JobManager does not know what the old one did. In a session cluster, all jobs are gone. An
application starts its job again, but from the beginning or from the savepoint that it was first started with, not from
its latest checkpoint.

The Flink Kubernetes operator cannot save such a job either: up to its version 1.9, it refuses `upgradeMode: last-state`
without high availability, and later versions can use it only while the job runs.

## Example
```yaml
execution.checkpointing.interval: 1 min
state.checkpoints.dir: s3://flink/checkpoints
```

## Fix
```yaml
execution.checkpointing.interval: 1 min
state.checkpoints.dir: s3://flink/checkpoints
high-availability.type: kubernetes
high-availability.storageDir: s3://flink/recovery
```
Up to Flink 1.16, the option is called `high-availability`. Outside of the Flink Kubernetes operator, set
`kubernetes.cluster-id`, too, and use a service account that may change ConfigMaps.

## Flink versions
All. Before Flink 1.12, high availability needs ZooKeeper.",
    check: Check::Config(check),
};

fn has_checkpoints_without_ha(subject: &Subject<'_>) -> bool {
    let has_ha = subject.settings.ha.mode.value.is_active();
    let makes_checkpoints = subject.settings.checkpointing.is_on
        || subject.target.started.checkpointing_application.is_some();
    makes_checkpoints && !has_ha
}

fn is_reported(subject: &Subject<'_>) -> bool {
    let is_on_kubernetes = subject.target.deployment == Deployment::Kubernetes
        && !subject.target.started.is_in_compose;
    has_checkpoints_without_ha(subject) && is_on_kubernetes && is_for_job_manager(subject)
}

/// False if only TaskManagers get the configuration, or if another operator than that of Apache Flink
/// can add options to it.
fn is_for_job_manager(subject: &Subject<'_>) -> bool {
    let object = subject.target.object.as_deref();
    let is_of_other_operator = object.is_some_and(|object| {
        let is_of_apache = object.is_deployment() || object.kind == "FlinkSessionJob";
        object.is_of_emr || object.kind.starts_with("Flink") && !is_of_apache
    });

    let processes = &subject.target.started.processes;
    let has_job_manager = processes.iter().any(|process| process.is_job_manager());
    let is_for_other_process = processes.is_empty() && subject.is_for_sql_gateway();
    !is_of_other_operator && !is_for_other_process && (processes.is_empty() || has_job_manager)
}

/// Reports an application that Docker restarts. The job then looks healthy, but has lost its state.
fn check_restarted_service(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let is_restarted = known_compose_job_manager(subject)
        .is_some_and(|process| process.role == Role::Application && process.is_restarted);
    if !is_restarted || !has_checkpoints_without_ha(subject) {
        return;
    }
    let Some(directory) = subject.set(CHECKPOINTS) else {
        return;
    };

    let message = "high availability is off: when Docker restarts the JobManager, the job starts again without these checkpoints";
    let lines = ha_lines_text(subject, HaMode::ZooKeeper);
    let hint = storage_hint_text(subject);
    findings.entry(Severity::Warning, directory, message).rests_on_missing().help(format!(
        "add ZooKeeper, and set {lines} in each container{hint}; or remove `restart`, and after a crash start the job with `--fromSavepoint` and its latest checkpoint"
    ));
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_restarted_service(subject, findings);

    if !is_reported(subject) {
        return;
    }

    let consequence = if runs_one_job(subject) {
        "the job starts again without its checkpoints"
    } else {
        "nothing restores the jobs from their checkpoints"
    };
    // Then each change of the object drops the state, too, and somebody wants that.
    let drops_state = subject.flink_deployment().is_some_and(|object| {
        object.upgrade_mode.is_some() && object.meant_upgrade_mode() == Some("stateless")
    });
    // The jobs of a session cluster are often only for a while, and are submitted by hand.
    let severity = if drops_state || !runs_one_job(subject) {
        Severity::Info
    } else {
        Severity::Warning
    };
    let message = format!(
        "high availability is off: when Kubernetes replaces the JobManager's pod, {consequence}"
    );

    let interval = subject.entry(subject.settings.checkpointing.interval.entry());
    let name = subject
        .target
        .object
        .as_ref()
        .and_then(|object| object.name.as_ref());
    let finding = match (
        interval,
        name.zip(subject.target.started.checkpointing_application.as_ref()),
    ) {
        (Some(interval), _) => findings.entry(severity, interval, message),
        (None, Some((name, job_file))) => findings.at(
            severity,
            name.span,
            format!("{job_file} takes checkpoints, but {message}"),
        ),
        (None, None) => return,
    };
    let finding =
        finding.help(help_text(subject) + &directory_text(subject) + storage_hint_text(subject));
    if subject.settings.ha.mode.entry().is_none() {
        finding.rests_on_missing();
    }
}

/// The options to set. The operator sets the id of the cluster itself, and its service account may
/// already change ConfigMaps.
fn help_text(subject: &Subject<'_>) -> String {
    let lines = ha_lines_text(subject, HaMode::Kubernetes);
    if subject.is_operator_object() {
        return format!("set {lines}");
    }

    let has_id = subject.found(CLUSTER_ID).is_some();
    let id_line = if has_id {
        String::new()
    } else {
        format!(", with `{CLUSTER_ID}: orders`")
    };
    let namespace_line = unset_namespace(subject).map_or_else(String::new, |name| {
        format!(", and `kubernetes.namespace: {name}`")
    });
    let version_hint = if subject.is_release_sure() {
        ""
    } else {
        " (before Flink 1.12, use ZooKeeper instead)"
    };
    format!(
        "set {lines}{id_line}{namespace_line}; the pods need a service account that may change ConfigMaps{version_hint}"
    )
}

/// "; first move ... to shared storage", or the directory to set if only the job turns checkpoints
/// on. Beside an interval, CP001 asks for that.
fn directory_text(subject: &Subject<'_>) -> String {
    if let Some(entry) = deleted_checkpoints(subject) {
        return format!("; first move `{}` to shared storage", entry.key);
    }
    if subject.settings.checkpointing.is_on || subject.set(CHECKPOINTS).is_some() {
        return String::new();
    }
    format!(
        "; set {}, too, unless the job names a directory",
        checkpoint_lines_text(subject, &shared_directory(subject, "checkpoints"))
    )
}

/// True if the JobManager starts the job itself.
fn runs_one_job(subject: &Subject<'_>) -> bool {
    if let Some(object) = subject.flink_deployment() {
        return object.has_job;
    }
    let mut processes = subject.target.started.processes.iter();
    processes.any(|process| process.role == Role::Application)
}
