//! HA021: several JobManagers without high availability.

use super::keys::ha_lines_text;
use super::{Check, Findings, Rule, Subject, workloads};
use crate::config::manifest::{FlinkProcess, Object, PodFault, Role, WorkloadFault};
use crate::flink::ha::HaMode;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA021",
    name: "standby-without-ha",
    severity: Severity::Error,
    summary: "Several JobManagers without high availability: each of them leads, and the operator refuses a FlinkDeployment",
    explain: "\
## What it checks
`spec.jobManager.replicas` of a FlinkDeployment is above 1 while high availability is off. The same for the `replicas` of
a Deployment, of a StatefulSet or of a service in a compose file whose containers start a JobManager. For a pod whose image
the project builds without further options, this is a warning.

## Why it matters
Without an election, each of the JobManagers leads. A TaskManager registers at one of them, and a client sees the jobs of
one of them. With `standalone-job`, each JobManager runs the job. The Flink Kubernetes operator refuses the FlinkDeployment,
unless the operator's default configuration turns high availability on.

## Example
```yaml
kind: FlinkDeployment
spec:
  jobManager:
    replicas: 2
```

## Fix
Set `high-availability.type: kubernetes` and `high-availability.storageDir`. Or use one JobManager, which Kubernetes
restarts.

## Flink versions
All. Compared with the operator's own `DefaultValidator`.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if subject.settings.ha.mode.value.is_active() {
        return;
    }

    if let Some(object) = subject.flink_deployment() {
        check_deployment(subject, object, findings);
    } else if let Some(process) = subject.target.started.known_job_manager() {
        let place = subject.target.started.other_file_text();
        check_process(process, &place, findings);
    } else {
        check_pods(subject, findings);
    }
}

/// Checks a pod that has no options, or an image that the project builds.
fn check_pods(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in workloads::faults(subject) {
        if let WorkloadFault::Pod {
            fault: PodFault::Replicas { count, role },
            own_image,
        } = kind
        {
            findings
                .at(
                    workloads::pod_severity(own_image.as_ref()),
                    fault.place,
                    message_text(*count, *role),
                )
                .help("start one JobManager, or turn high availability on");
        }
    }
}

fn message_text(count: u64, role: Role) -> String {
    let consequence = if role == Role::Application {
        "each of them runs the job"
    } else {
        "each of them leads a cluster of its own"
    };
    format!("{count} JobManagers need high availability, which is off: {consequence}")
}

fn check_deployment(subject: &Subject<'_>, object: &Object, findings: &mut Findings<'_>) {
    let Some(replicas) = &object.replicas else {
        return;
    };
    let has_standby = replicas.text.parse().is_ok_and(|count: i64| count > 1);
    if !has_standby {
        return;
    }

    let message = format!(
        "{} JobManagers need high availability, which is off: the operator refuses the {}",
        replicas.text, object.kind
    );
    let finding = findings
        .at(Severity::Error, replicas.span, message)
        .help(format!(
            "set {}, unless the operator's defaults do",
            ha_lines_text(subject, HaMode::Kubernetes)
        ));
    if subject.settings.ha.mode.entry().is_none() {
        finding.rests_on_missing();
    }
}

/// `place` is the file of the process, if it is another one: ` in jobmanager.yaml`.
fn check_process(process: &FlinkProcess, place: &str, findings: &mut Findings<'_>) {
    let count = process.replica_count();
    let Some(replicas) = process.replicas.as_ref().filter(|_| count > 1) else {
        return;
    };

    let message = message_text(count, process.role);
    findings
        .at(Severity::Error, replicas.span, message)
        .help(format!(
            "start one JobManager{place}, or turn high availability on"
        ));
}
