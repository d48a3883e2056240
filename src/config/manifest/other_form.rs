//! Settings that people write as fields of a FlinkDeployment, although the operator takes them elsewhere.

use super::workload_fields::{is_container_field, is_pod_field};

/// Words in the names of invented fields, each with an option that does such a thing.
const OPTIONS: [(&str, &str); 8] = [
    ("slots", "taskmanager.numberOfTaskSlots"),
    ("checkpointinterval", "execution.checkpointing.interval"),
    ("checkpointing", "execution.checkpointing.interval"),
    ("checkpoint", "state.checkpoints.dir"),
    ("statebackend", "state.backend.type"),
    ("highavailability", "high-availability.type"),
    ("restartstrategy", "restart-strategy.type"),
    ("restartpolicy", "restart-strategy.type"),
];

/// Fields of pods and containers that the operator fills itself.
const SET_BY_OPERATOR: [&str; 4] = ["args", "command", "name", "resources"];

/// Where a setting belongs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OtherForm {
    /// Into `flinkConfiguration`. The text is an option of this kind.
    Option(&'static str),
    /// Either the savepoint from which a job starts, or the directory for new ones.
    Savepoint,
    /// Below this path: `spec.podTemplate.spec`.
    InPod(String),
    /// Into Flink's container in this list: `spec.podTemplate.spec.containers`.
    InContainer(String),
    /// Into the FlinkDeployment that runs a session job.
    InCluster,
    /// Directly into `resource`, which has no `requests` and `limits`.
    Size,
    /// Into `spec.job`, because a FlinkDeployment has no list of jobs.
    OneJob,
    /// Into a volume of the pod, because the operator creates no StatefulSet.
    EphemeralVolume,
}

impl OtherForm {
    /// `prefix` is the path of the map that has the field: `spec.taskManager.`.
    pub(super) fn of(prefix: &str, name: &str) -> Option<Self> {
        if !prefix.starts_with("spec.") || prefix.contains("ingress.") {
            return None;
        }

        match name {
            "limits" | "requests" if prefix.ends_with(".resource.") => return Some(Self::Size),
            "jobs" if prefix == "spec." => return Some(Self::OneJob),
            "volumeClaimTemplates" => return Some(Self::EphemeralVolume),
            _ => {}
        }

        let letters = name.to_ascii_lowercase().replace(['-', '_', '.'], "");
        let is_in_template = prefix.ends_with("podTemplate.");
        if letters.contains("savepoint") && !is_in_template {
            return Some(Self::Savepoint);
        }
        let option = OPTIONS.iter().find(|(word, _)| letters.contains(word));
        if let Some((_, option)) = option.filter(|_| !is_in_template) {
            return Some(Self::Option(option));
        }

        let pod = format!("{}.spec", pod_template(prefix));
        if SET_BY_OPERATOR.contains(&name) {
            None
        } else if is_pod_field(name) {
            Some(Self::InPod(pod))
        } else {
            is_container_field(name).then(|| Self::InContainer(format!("{pod}.containers")))
        }
    }
}

/// The path of the nearest template for pods: `spec.jobManager.podTemplate` for `spec.jobManager.resource.`.
pub(super) fn pod_template(prefix: &str) -> String {
    let owner = ["job.", "resource.", "podTemplate."]
        .iter()
        .find_map(|end| prefix.strip_suffix(end));
    format!("{}podTemplate", owner.unwrap_or(prefix))
}
