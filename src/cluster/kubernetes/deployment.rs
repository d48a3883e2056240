//! A FlinkDeployment of the Flink Kubernetes operator.

use super::options::{ClusterOptions, is_taken};
use super::state_snapshot::{NamedState, StateSnapshot};
use crate::flink::Version;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The part of a FlinkDeployment that fctl uses. Its name is the cluster-id.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct OperatorDeployment {
    pub name: String,
    pub namespace: String,
    /// `spec.flinkVersion`, for example `v1_20`.
    pub flink_version: String,
    /// True if it has `spec.job`: an application cluster.
    pub has_job: bool,
    /// True if `spec.job.state` is `suspended`. Then no JobManager runs.
    pub is_suspended: bool,
    /// `spec.jobManager.replicas`.
    pub replicas: Option<i64>,
    /// `spec.job.savepointRedeployNonce`.
    pub redeploy_nonce: Option<i64>,
    /// `status.jobStatus.jobId`.
    pub job_id: Option<String>,
    /// `status.jobStatus.state`, for example `FINISHED`.
    pub job_state: Option<String>,
    /// The message of `status.error`.
    pub error: Option<String>,
    /// The savepoint or checkpoint with which the operator last stopped the job, else its latest
    /// savepoint.
    pub savepoint: Option<String>,
    /// The savepoints of `status.jobStatus.savepointInfo`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub savepoint_history: Vec<NamedState>,
    /// `status.jobStatus.startTime`, in milliseconds since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_ms: Option<i64>,
    /// `Argo CD` or `Flux`, if one of them applies the object from Git.
    pub applied_by: Option<String>,
    /// `spec.flinkConfiguration`. It may have secrets, so it is not recorded.
    #[serde(skip)]
    pub options: ClusterOptions,
}

/// The savepoint path that the operator sets when a job must be restored from its HA data. No such
/// file exists, so the job fails instead of starting without its state.
pub const LAST_STATE_PATH: &str = "KUBERNETES_OPERATOR_LAST_STATE";

impl OperatorDeployment {
    pub fn read(object: &Value) -> Self {
        let (metadata, spec) = (&object["metadata"], &object["spec"]);
        let job_status = &object["status"]["jobStatus"];
        let savepoint = text(&job_status["upgradeSavepointPath"])
            .or_else(|| text(&job_status["savepointInfo"]["lastSavepoint"]["location"]));

        let mut options = ClusterOptions::new();
        add_options(&spec["flinkConfiguration"], "", &mut options);
        Self {
            name: text(&metadata["name"]).unwrap_or_default(),
            namespace: text(&metadata["namespace"]).unwrap_or_default(),
            flink_version: text(&spec["flinkVersion"]).unwrap_or_default(),
            has_job: spec["job"].is_object(),
            is_suspended: spec["job"]["state"] == "suspended",
            replicas: spec["jobManager"]["replicas"].as_i64(),
            redeploy_nonce: spec["job"]["savepointRedeployNonce"].as_i64(),
            job_id: text(&job_status["jobId"]),
            job_state: text(&job_status["state"]),
            error: text(&object["status"]["error"]).map(|error| error_message(&error)),
            savepoint: savepoint.filter(|path| path != LAST_STATE_PATH),
            savepoint_history: NamedState::of_savepoint_info(&job_status["savepointInfo"]),
            started_ms: text(&job_status["startTime"]).and_then(|ms| ms.parse().ok()),
            applied_by: applied_by(metadata).map(str::to_owned),
            options,
        }
    }

    /// The error, if the job does not run. The operator keeps an error for a while after its cause is
    /// gone.
    pub fn current_error(&self) -> Option<&str> {
        self.error
            .as_deref()
            .filter(|_| self.job_state.as_deref() != Some("RUNNING"))
    }

    /// True if the operator says that it misses the HA data.
    pub fn misses_ha_data(&self) -> bool {
        self.current_error()
            .is_some_and(|error| error.contains("HA metadata") || error.contains(LAST_STATE_PATH))
    }

    pub fn has_finished(&self) -> bool {
        self.job_state.as_deref() == Some("FINISHED")
    }

    /// The savepoints and checkpoints that the status and `snapshots` name, the latest first.
    pub fn named_states(&self, snapshots: &[StateSnapshot]) -> Vec<NamedState> {
        let is_own =
            |own: &&StateSnapshot| own.namespace == self.namespace && own.deployment == self.name;
        let of_snapshots = snapshots.iter().filter(is_own).map(|own| own.state.clone());
        let of_upgrade = self.savepoint.clone().map(|path| NamedState {
            path,
            completed_ms: None,
        });

        let all = self.savepoint_history.iter().cloned().chain(of_snapshots);
        let mut paths = BTreeSet::from([LAST_STATE_PATH.to_owned(), String::new()]);
        let mut states: Vec<NamedState> = all.chain(of_upgrade).collect();
        states.retain(|state| paths.insert(state.path.clone()));
        states.sort_by_key(|state| {
            Reverse(
                state
                    .completed_ms
                    .or_else(|| self.guess_time_ms(&state.path)),
            )
        });
        states
    }

    /// Where the savepoint of an upgrade belongs among the others. The status has no time for it: the
    /// job has ended with it, or was started from it.
    fn guess_time_ms(&self, path: &str) -> Option<i64> {
        let is_of_job = self.job_id.as_deref().is_some_and(|id| {
            let name = id.get(..6).map(|start| format!("/savepoint-{start}-"));
            path.contains(id) || name.is_some_and(|name| path.contains(&name))
        });
        if is_of_job {
            Some(i64::MAX)
        } else {
            self.started_ms
        }
    }

    pub fn version(&self) -> Option<Version> {
        Version::of_release(&self.flink_version.trim_start_matches('v').replace('_', "."))
    }
}

fn text(value: &Value) -> Option<String> {
    value
        .as_str()
        .filter(|text| !text.is_empty())
        .map(str::to_owned)
}

/// The messages of an error and of its causes. From operator 1.3 on, the error is JSON.
fn error_message(error: &str) -> String {
    let object: Value = serde_json::from_str(error).unwrap_or_default();
    let causes = object["throwableList"].as_array().into_iter().flatten();
    let all = std::iter::once(&object).chain(causes);
    let mut messages: Vec<String> = all.filter_map(|one| text(&one["message"])).collect();
    if messages.is_empty() {
        messages.push(error.to_owned());
    }
    messages.join("; ").chars().take(2_000).collect()
}

/// Adds the options of a map, which newer operators allow to be nested.
fn add_options(value: &Value, key: &str, options: &mut ClusterOptions) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                let dot = if key.is_empty() { "" } else { "." };
                add_options(field, &format!("{key}{dot}{name}"), options);
            }
        }
        Value::Null => {}
        _ if !is_taken(key) => {}
        _ => {
            let written = text(value).unwrap_or_else(|| value.to_string());
            options.insert(key.to_owned(), written);
        }
    }
}

fn applied_by(metadata: &Value) -> Option<&'static str> {
    let maps = [&metadata["labels"], &metadata["annotations"]].into_iter();
    let mut keys = maps.filter_map(Value::as_object).flat_map(|map| map.keys());
    keys.find_map(|key| {
        if key.starts_with("argocd.argoproj.io/") {
            return Some("Argo CD");
        }
        key.contains(".toolkit.fluxcd.io/").then_some("Flux")
    })
}
