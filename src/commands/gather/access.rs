//! How fctl reaches the cluster that a command is about.

use super::arguments::ClusterArguments;
use super::context::Context;
use super::kubernetes::source::KubernetesAccess;
use crate::cluster::kubernetes::objects::{KubernetesName, KubernetesObjects};
use crate::cluster::reading::Live;
use crate::error::Error;
use crate::flink::Version;
use crate::flink::ha::HaMode;
use crate::flink::target::Deployment;
use crate::io::kubernetes::ApiServer;
use crate::io::zookeeper::connect::Purpose;
use crate::io::zookeeper::ensemble::SessionOptions;
use std::sync::Arc;
use std::time::Duration;

/// The cluster that a command is about: what its configuration says, and how fctl reaches it.
#[derive(Debug, Clone)]
pub(crate) struct ClusterAccess {
    pub(super) context: Context,
    /// The file that is read instead of the cluster (`--from`): a recorded cluster, or the output of
    /// `kubectl`.
    pub(crate) recording: Option<String>,
    /// `None` for a cluster in ZooKeeper, and for a recorded cluster.
    pub(crate) kubernetes: Option<KubernetesAccess>,
    /// How long each step may take.
    pub(crate) timeout: Duration,
    /// Whether the command changes the cluster.
    pub(crate) purpose: Purpose,
    /// The Flink version, if the user set it.
    pub(crate) flink_version: Option<Version>,
    /// Where Flink runs, if the user set it.
    pub(super) deployment: Option<Deployment>,
    /// True if the user named the ZooKeeper servers.
    pub(crate) has_quorum_argument: bool,
    /// The application on YARN, if the user named it.
    pub(crate) application: Option<String>,
    /// The addresses of YARN's ResourceManagers, if the user named them.
    pub(crate) resource_managers: Vec<String>,
    /// The directory with Hadoop's configuration, if the user named it.
    pub(crate) hadoop_conf: Option<String>,
    /// The arguments that name this cluster, for the commands that fctl proposes.
    pub(crate) arguments: ClusterArguments,
}

impl ClusterAccess {
    /// The time limit and the purpose of each connection to ZooKeeper.
    pub(crate) const fn zookeeper_options(&self) -> SessionOptions {
        SessionOptions {
            timeout: self.timeout,
            purpose: self.purpose,
        }
    }

    /// The configuration of one cluster in ZooKeeper.
    ///
    /// # Errors
    /// If no ZooKeeper server is known or, on YARN, no application.
    pub(crate) fn cluster(&self) -> Result<&Context, Error> {
        self.context.check_quorum()?;
        self.storage()
    }

    /// The configuration of one cluster, for reading its files: that needs no ZooKeeper server.
    ///
    /// # Errors
    /// If no application is known, on YARN.
    pub(crate) fn storage(&self) -> Result<&Context, Error> {
        self.context.check_cluster_id()?;
        Ok(&self.context)
    }

    /// The configuration, for reading files that need not belong to a cluster.
    pub(crate) const fn without_cluster(&self) -> &Context {
        &self.context
    }

    /// The configuration of all clusters below one root znode.
    ///
    /// # Errors
    /// If no ZooKeeper server is known.
    pub(crate) fn root(&self) -> Result<&Context, Error> {
        self.context.check_quorum()?;
        Ok(&self.context)
    }

    /// How another cluster below the same root is reached. `storage_dir` is where that cluster keeps
    /// its HA data.
    pub(crate) fn of_other_cluster(&self, id: &str, storage_dir: Option<&str>) -> Self {
        Self {
            context: self.context.clone().of_other_cluster(id, storage_dir),
            // It is in ZooKeeper, whatever the configuration says.
            has_quorum_argument: true,
            application: None,
            ..self.clone()
        }
    }

    /// How one of the clusters among `objects` is reached. Its options come from Kubernetes.
    pub(crate) fn of_kubernetes_cluster(
        &self,
        name: &KubernetesName,
        objects: &Arc<KubernetesObjects>,
    ) -> Self {
        let api = self.kubernetes.as_ref().and_then(|own| own.api.clone());
        let mut context = self.context.without_cluster_options();
        context.move_to_kubernetes(api.as_ref().map(ApiServer::address), name, objects);
        Self {
            context,
            kubernetes: Some(KubernetesAccess::new(
                api,
                name.clone(),
                Some(Arc::clone(objects)),
            )),
            ..self.clone()
        }
    }

    /// True if only the cluster on Kubernetes says where its HA storage is. This machine may have no
    /// access to it.
    pub(crate) fn is_storage_guessed(&self) -> bool {
        self.kubernetes
            .as_ref()
            .is_some_and(|own| own.is_storage_guessed)
    }

    /// The kind of high availability, if fctl can read neither ZooKeeper nor Kubernetes for it.
    ///
    /// # Errors
    /// If no application is known, on YARN.
    pub(crate) fn mode_without_zookeeper(&self) -> Result<Option<HaMode>, Error> {
        if self.recording.is_some() || self.has_quorum_argument || self.kubernetes.is_some() {
            return Ok(None);
        }
        let mode = self.storage()?.settings.ha.mode.value;
        Ok((mode != HaMode::ZooKeeper).then_some(mode))
    }

    /// The configuration of a recorded cluster. A recording contains none, so only the options of
    /// `-D` are known.
    pub(crate) fn recorded(&self, live: &Live, file: &str) -> Context {
        self.context.replayed(live, self.deployment, file)
    }
}
