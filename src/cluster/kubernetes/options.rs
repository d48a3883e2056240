//! The options that a cluster keeps in Kubernetes: in a ConfigMap with its configuration file, or in
//! its FlinkDeployment.

use super::config_map::ConfigMap;
use super::lease::any_duration_ms;
use crate::config::{self, Reader, decode};
use std::collections::BTreeMap;

/// Values by key.
pub type ClusterOptions = BTreeMap<String, String>;

pub const CLUSTER_ID_KEY: &str = "kubernetes.cluster-id";

/// The beginnings of the options that fctl takes from a cluster. Others could make fctl open files
/// of this machine, or log in somewhere with them.
const TAKEN: [&str; 15] = [
    "high-availability",
    "kubernetes.cluster-id",
    "kubernetes.jobmanager.replicas",
    "job-result-store.",
    "application-result-store.",
    "execution.target",
    "execution.checkpointing.",
    "state.checkpoints.",
    "state.savepoints.",
    "state.backend.fs.checkpointdir",
    "restart-strategy",
    "pipeline.jars",
    "$internal.flink.version",
    "$internal.pipeline.job-id",
    "fs.default-scheme",
];

/// The options for S3 that fctl takes. Others could choose credentials of this machine.
const S3_ENDPOINT: &str = "s3.endpoint";
const S3_ACCESS_KEY: [&str; 2] = ["s3.access-key", "s3.access.key"];
const S3_SECRET_KEY: [&str; 2] = ["s3.secret-key", "s3.secret.key"];
const S3_PATH_STYLE: [&str; 2] = ["s3.path-style-access", "s3.path.style.access"];

/// True for an option that fctl takes from a cluster.
pub(super) fn is_taken(key: &str) -> bool {
    let is_zookeepers = key.starts_with("high-availability.zookeeper.");
    let is_for_s3 = key == S3_ENDPOINT
        || [S3_ACCESS_KEY, S3_SECRET_KEY, S3_PATH_STYLE]
            .as_flattened()
            .contains(&key);
    is_for_s3 || (!is_zookeepers && TAKEN.iter().any(|start| key.starts_with(start)))
}

/// The options in a ConfigMap with Flink's configuration file. `None` for other ConfigMaps.
pub(super) fn of_config_map(map: &ConfigMap) -> Option<ClusterOptions> {
    let files = [
        ("flink-conf.yaml", Reader::Legacy),
        ("config.yaml", Reader::Yaml),
    ];
    let mut files = files.into_iter();
    let (text, reader) = files.find_map(|(name, reader)| Some((map.data.get(name)?, reader)))?;
    // Many other programs have a config.yaml, too.
    if !text.contains("cluster-id") {
        return None;
    }

    let config = config::read(&decode::decode(text.as_bytes(), reader), reader);
    let mut options = config.to_map();
    options.retain(|key, _| is_taken(key));
    Some(options)
}

/// Takes the address of an S3 server out of options that have no credentials for it. Otherwise those
/// of the user would go to a server that somebody else has named.
pub fn take_foreign_endpoint(options: &mut ClusterOptions) -> Option<(String, String)> {
    let is_set = |key: &&str| {
        options
            .get(*key)
            .is_some_and(|value| !value.trim().is_empty())
    };
    if S3_ACCESS_KEY.iter().any(is_set) && S3_SECRET_KEY.iter().any(is_set) {
        return None;
    }
    options.remove_entry(S3_ENDPOINT)
}

/// The time between two renewals of the lease, in milliseconds, if an option sets it.
pub(super) fn retry_period_ms(options: &ClusterOptions) -> Option<i64> {
    let key = "high-availability.kubernetes.leader-election.retry-period";
    any_duration_ms(options.get(key)?)
}
