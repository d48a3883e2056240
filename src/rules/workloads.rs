//! The findings about objects of Kubernetes that start Flink. Each function belongs to one rule.

use super::{Findings, Subject};
use crate::config::manifest::{ContainerFault, FaultKind, WorkloadFault};
use crate::report::Severity;

/// The faults of workloads that were given to this configuration.
pub(super) fn faults<'a>(
    subject: &'a Subject<'_>,
) -> impl Iterator<Item = (&'a ContainerFault, &'a WorkloadFault)> {
    let all = subject.target.started.faults.iter();
    all.filter_map(|fault| match &fault.kind {
        FaultKind::Workload(kind) => Some((fault, kind)),
        _ => None,
    })
}

/// An image in a registry can be from another Dockerfile than the project's.
pub(super) const fn pod_severity(own_image: Option<&String>) -> Severity {
    if own_image.is_some() {
        Severity::Warning
    } else {
        Severity::Error
    }
}

/// KY009
pub(super) fn report_refused_values(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        let (problem, effect, help) = match kind {
            WorkloadFault::Refused { problem, help }
            | WorkloadFault::Incomplete { problem, help } => {
                (problem, "the API server refuses the object", help.as_str())
            }
            WorkloadFault::RefusedByOperator { problem, help } => {
                (problem, "the operator refuses the object", *help)
            }
            WorkloadFault::RefusedPods { .. }
                if is_volume_of_secret(subject, subject.source.slice(fault.place)) =>
            {
                continue;
            }
            WorkloadFault::RefusedPods { problem, help } => {
                (problem, "Kubernetes refuses the pods", *help)
            }
            _ => continue,
        };
        let finding = findings
            .at(Severity::Error, fault.place, format!("{problem}: {effect}"))
            .also(fault.other_places.iter().copied(), "refused, too")
            .help(help);
        // A program or the operator's defaults can complete a FlinkDeployment.
        if matches!(
            kind,
            WorkloadFault::RefusedByOperator { .. } | WorkloadFault::RefusedPods { .. }
        ) {
            finding.rests_on_missing();
        }
    }
}

/// Flink adds a volume `NAME-volume` for each secret of this option, which the operator's defaults
/// can set.
fn is_volume_of_secret(subject: &Subject<'_>, name: &str) -> bool {
    let secret = name.trim_matches(['"', '\'']).strip_suffix("-volume");
    secret
        .zip(subject.config.get("kubernetes.secrets"))
        .is_some_and(|(secret, entry)| entry.text().contains(secret))
}

/// KY012
pub(super) fn report_unknown_fields(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        let WorkloadFault::UnknownField { field, owner, help } = kind else {
            continue;
        };

        // A newer Kubernetes can have a field that is similar to no known one.
        let (severity, help) = match help {
            Some(help) => (Severity::Error, help.as_str()),
            None => (
                Severity::Warning,
                "delete it; `kubectl explain` lists the fields",
            ),
        };
        let message =
            format!("`{field}` is no field of {owner}: `kubectl apply` refuses the object");
        findings
            .at(severity, fault.place, message)
            .also(fault.other_places.iter().copied(), "refused, too")
            .help(help);
    }
}

/// KY013. Of several keys that a pod lacks, the first one is reported.
pub(super) fn report_missing_files(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    const EMPTY: &str = "Kubernetes mounts an empty directory instead of the file";

    let found = faults(subject).find_map(|(fault, kind)| match kind {
        WorkloadFault::MissingKey {
            config_map,
            key,
            is_item,
        } => {
            let effect = if *is_item {
                "the pod does not start"
            } else {
                EMPTY
            };
            let message = format!("the ConfigMap `{config_map}` has no `{key}`: {effect}");
            Some((
                fault,
                message,
                "add this key to the ConfigMap, or correct the name",
            ))
        }
        WorkloadFault::DirectoryAsConfig { file } => Some((
            fault,
            format!("without `subPath`, Kubernetes mounts a directory in the place of {file}: Flink cannot read its options"),
            "add `subPath` with the key of this file in the ConfigMap",
        )),
        WorkloadFault::UnlistedSubPath { sub_path } => {
            let message = format!("the `items` of the volume have no path `{sub_path}`: {EMPTY}");
            Some((
                fault,
                message,
                "correct the name in `subPath` and `mountPath`, or add an item with this `path` and a `key` of the ConfigMap",
            ))
        }
        _ => None,
    });
    if let Some((fault, message, help)) = found {
        findings
            .at(Severity::Error, fault.place, message)
            .help(help);
    }
}

/// KY013. A ConfigMap can come from another repository.
pub(super) fn report_missing_config_map(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        if let WorkloadFault::MissingConfigMap { wanted, existing } = kind {
            let message = format!(
                "nothing in this project creates the ConfigMap `{wanted}`: without it, Flink does not start in this pod"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .help(format!(
                    "write `{existing}` instead of `{wanted}` in the pod, or create the ConfigMap"
                ));
        }
    }
}

/// KY013. An administrator can have created the account by hand.
pub(super) fn report_missing_account(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        if let WorkloadFault::MissingAccount { name, .. } = kind {
            let message = format!(
                "nothing in this project creates the ServiceAccount `{name}`: without it, Kubernetes refuses the pods"
            );
            let help = "add it to the manifests, in the namespace of the pods; \
                for Kubernetes HA, it also needs a role that may change ConfigMaps";
            findings
                .at(Severity::Warning, fault.place, message)
                .help(help);
        }
    }
}

/// CF013
pub(super) fn report_unused_config_map(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        if let WorkloadFault::UnusedConfigMap { name, option, .. } = kind {
            let message = format!(
                "no pod mounts the ConfigMap `{name}`: `{option}` and its other options do not reach Flink"
            );
            // A mount would hide the image's memory sizes, its address of the JobManager and its log files.
            findings
                .at(Severity::Warning, fault.place, message)
                .help("move the options that you need into `FLINK_PROPERTIES` of the JobManager and the TaskManagers");
        }
    }
}

/// KY019
pub(super) fn report_other_version(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in faults(subject) {
        let message = match kind {
            WorkloadFault::OtherVersion {
                job_manager,
                task_manager,
            } => format!(
                "the TaskManager has `{task_manager}`, and the JobManager `{job_manager}`: with these Flink versions, no TaskManager registers"
            ),
            WorkloadFault::OtherClientVersion {
                client,
                job_manager,
            } => format!(
                "this client has `{client}`, and the JobManager `{job_manager}`: jobs of another Flink version usually fail"
            ),
            _ => continue,
        };
        findings
            .at(Severity::Warning, fault.place, message)
            .help("use the same image for both");
    }
}
