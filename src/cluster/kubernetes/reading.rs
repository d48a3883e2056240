//! What Kubernetes has of one cluster at one moment.

use super::config_map::{ConfigMap, MapRole, is_pointer_key};
use super::deployment::OperatorDeployment;
use super::options::{self, ClusterOptions};
use super::pointer;
use crate::cluster::storage::location::{Location, PathDefaults};
use crate::cluster::zookeeper::state_handle::StateHandle;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::cluster::zookeeper::znode::{Stat, Znode};
use crate::flink::Version;
use serde::{Deserialize, Serialize};
use std::collections::HashSet;

/// A ConfigMap with the configuration file of a cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigurationMap {
    pub map_name: String,
    /// The Helm release or the application that its labels name.
    pub application: Option<String>,
}

/// What Kubernetes has of one cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct KubernetesReading {
    /// The context of the kubeconfig, if there is one.
    pub context: Option<String>,
    pub namespace: String,
    /// `kubernetes.cluster-id`.
    pub cluster_id: String,
    /// The ConfigMaps of its high availability. A recorded cluster has a line for each.
    #[serde(skip)]
    pub config_maps: Vec<ConfigMap>,
    /// Its options without secrets, as far as they are known.
    pub options: ClusterOptions,
    /// The ConfigMaps with a configuration file that has this cluster-id, the newest first.
    pub configured_by: Vec<ConfigurationMap>,
    pub deployment: Option<OperatorDeployment>,
    /// Why it is not known whether there is a FlinkDeployment. `None` if that is known.
    pub deployment_unknown: Option<String>,
    /// The ids of the other clusters in the namespace.
    pub other_clusters: Vec<String>,
}

impl KubernetesReading {
    /// `flink/orders`: the namespace and the cluster-id.
    pub fn name(&self) -> String {
        format!("{}/{}", self.namespace, self.cluster_id)
    }

    /// `flink/orders/orders-cluster-config-map`. This is where findings about a ConfigMap are.
    pub fn map_path(&self, map_name: &str) -> String {
        format!("{}/{map_name}", self.name())
    }

    /// The path of a value, which takes the place of the path of a znode.
    pub fn key_path(&self, map: &ConfigMap, key: &str) -> String {
        format!("{}/{key}", self.map_path(map.name()))
    }

    /// The ConfigMap and the key of a path that [`Self::key_path`] has made.
    pub fn find_key<'a>(&self, path: &'a str) -> Option<(&ConfigMap, &'a str)> {
        let (map_path, key) = path.rsplit_once('/')?;
        let (_, name) = map_path.rsplit_once('/')?;
        let map = self.config_maps.iter().find(|map| map.name() == name)?;
        Some((map, key))
    }

    /// Each ConfigMap with its role.
    pub fn roles(&self) -> impl Iterator<Item = (&ConfigMap, MapRole<'_>)> {
        let maps = self.config_maps.iter();
        maps.filter_map(|map| Some((map, map.role()?.1)))
    }

    /// The ids of the jobs that have a ConfigMap for their checkpoints.
    pub fn jobs_with_map(&self) -> HashSet<&str> {
        let job_id = |(_, role)| match role {
            MapRole::Checkpoints(id) | MapRole::JobMaster(id) => Some(id),
            MapRole::Cluster | MapRole::Component(_) => None,
        };
        self.roles().filter_map(job_id).collect()
    }

    /// The pointers as a tree of znodes, so that they are checked like those in ZooKeeper. A value
    /// that is not Base64 stays as it is.
    pub fn pointer_tree(&self) -> ZnodeTree {
        let mut tree = ZnodeTree::default();
        let mut add = |path: String, bytes: Vec<u8>| {
            let node = Znode {
                data: bytes.into(),
                stat: Some(Stat::default()),
            };
            tree.nodes.insert(path, node);
        };

        if !self.config_maps.is_empty() {
            add(self.name(), Vec::new());
        }
        for map in &self.config_maps {
            for (key, value) in map.data.iter().filter(|(key, _)| is_pointer_key(key)) {
                let bytes = pointer::decode(value).unwrap_or_else(|| value.clone().into_bytes());
                add(self.key_path(map, key), bytes);
            }
        }
        tree
    }

    /// The options that say where the HA storage is, as far as the pointers show them. Their files
    /// are in `STORAGE-DIR/ID/`.
    pub fn storage_options(&self) -> ClusterOptions {
        let entries = self.config_maps.iter().flat_map(|map| &map.data);
        let mut pointers = entries.filter(|(key, _)| is_pointer_key(key));
        let directories = pointers.find_map(|(_, value)| {
            let handle = StateHandle::decode(&pointer::decode(value)?).ok()?;
            let file = Location::of_uri(handle.path()?, &PathDefaults::default()).ok()?;
            let directory = file.parent()?;
            Some((
                directory.parent()?.to_string(),
                directory.path.name().to_string(),
            ))
        });

        let keys = [
            "high-availability.storageDir",
            "high-availability.cluster-id",
        ];
        let values = directories.into_iter().flat_map(<[String; 2]>::from);
        keys.map(str::to_owned).into_iter().zip(values).collect()
    }

    /// True for an application cluster. Its `main()` submits the job at each start, so the job needs
    /// no stored job graph.
    pub fn is_application(&self) -> bool {
        if let Some(deployment) = &self.deployment {
            return deployment.has_job;
        }
        let target = self.options.get("execution.target");
        target.is_some_and(|target| target == "kubernetes-application")
            || self.options.contains_key("$internal.pipeline.job-id")
    }

    /// True if no JobManager has to run, because the job is suspended or has finished.
    pub fn is_stopped(&self) -> bool {
        let deployment = self.deployment.as_ref();
        deployment.is_some_and(|own| own.is_suspended || own.has_finished())
    }

    /// True if the cluster has the kind of ConfigMap for its configuration that the operator makes.
    pub fn may_have_operator(&self) -> bool {
        let name = format!("flink-config-{}", self.cluster_id);
        self.configured_by.iter().any(|own| own.map_name == name)
    }

    /// True if the known options let Kubernetes elect the leader.
    pub fn is_elected_by_kubernetes(&self) -> bool {
        let mut modes = ["high-availability.type", "high-availability"]
            .into_iter()
            .filter_map(|key| self.options.get(key));
        modes.any(|mode| mode.to_ascii_lowercase().contains("kubernetes"))
    }

    /// The Flink version that the operator was told.
    pub fn declared_version(&self) -> Option<Version> {
        self.deployment.as_ref()?.version()
    }

    /// The time between two renewals of the lease, in milliseconds, if an option sets it.
    pub fn retry_period_ms(&self) -> Option<i64> {
        options::retry_period_ms(&self.options)
    }

    /// How many JobManagers the cluster should have, if that is known.
    pub fn replicas(&self) -> Option<i64> {
        let of_deployment = self.deployment.as_ref().and_then(|own| own.replicas);
        let option = self.options.get("kubernetes.jobmanager.replicas");
        of_deployment.or_else(|| option?.trim().parse().ok())
    }

    /// `kubectl --context prod -n flink`, the beginning of a command that fctl proposes.
    pub fn kubectl(&self) -> String {
        let context = self.context.as_deref().map(crate::words::quoted);
        let context = context.map_or_else(String::new, |name| format!(" --context {name}"));
        format!(
            "kubectl{context} -n {}",
            crate::words::quoted(&self.namespace)
        )
    }
}
