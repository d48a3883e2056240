//! What `fctl cluster list` has found, in ZooKeeper or in Kubernetes.

use super::verdicts::ClusterVerdict;
use crate::cluster::Cluster;
use crate::report::Skipped;

/// One row of the list.
#[derive(Debug)]
pub(super) struct ListedCluster {
    pub(super) cluster: Cluster,
    pub(super) verdict: ClusterVerdict,
    /// The name in the table.
    pub(super) name: String,
    /// What `fctl status` needs for this cluster besides the arguments that the user typed, with a
    /// space before each word.
    pub(super) arguments: String,
}

#[derive(Debug)]
pub(super) struct ClusterListing {
    pub(super) clusters: Vec<ListedCluster>,
    /// Where fctl has looked, for example `in the namespace flink on https://10.0.0.1:6443`.
    pub(super) place_text: String,
    pub(super) skipped: Vec<Skipped>,
}
