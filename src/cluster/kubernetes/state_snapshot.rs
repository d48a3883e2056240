//! The savepoints and checkpoints that the Kubernetes operator has written down: in the status of a
//! FlinkDeployment, and from operator 1.10 on in FlinkStateSnapshot objects.

use crate::words::read_time;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// A savepoint or checkpoint that the operator names.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct NamedState {
    pub path: String,
    /// In milliseconds since 1970. `None` if the operator does not say it.
    pub completed_ms: Option<i64>,
}

impl NamedState {
    /// The savepoints in `status.jobStatus.savepointInfo` of a FlinkDeployment.
    pub(super) fn of_savepoint_info(info: &Value) -> Vec<Self> {
        let history = info["savepointHistory"].as_array().into_iter().flatten();
        let read = |savepoint: &Value| {
            Some(Self {
                path: savepoint["location"].as_str()?.to_owned(),
                completed_ms: savepoint["timeStamp"].as_i64().filter(|ms| *ms > 0),
            })
        };
        history
            .chain([&info["lastSavepoint"]])
            .filter_map(read)
            .collect()
    }
}

/// A completed FlinkStateSnapshot of a FlinkDeployment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StateSnapshot {
    pub namespace: String,
    /// The name of the FlinkDeployment.
    pub deployment: String,
    pub state: NamedState,
}

impl StateSnapshot {
    /// `None` if the object is not completed, is being deleted, or belongs to a FlinkSessionJob.
    pub fn read(object: &Value) -> Option<Self> {
        let (metadata, status) = (&object["metadata"], &object["status"]);
        let job = &object["spec"]["jobReference"];
        let is_usable = status["state"] == "COMPLETED" && metadata["deletionTimestamp"].is_null();
        if !is_usable || job["kind"] != "FlinkDeployment" {
            return None;
        }

        let times = [&status["resultTimestamp"], &metadata["creationTimestamp"]];
        Some(Self {
            namespace: metadata["namespace"].as_str().unwrap_or("").to_owned(),
            deployment: job["name"].as_str()?.to_owned(),
            state: NamedState {
                path: status["path"].as_str()?.to_owned(),
                completed_ms: times.into_iter().find_map(|time| read_time(time.as_str()?)),
            },
        })
    }
}
