//! Where the znodes of a cluster are, as its configuration says.

use super::kubernetes::objects::KubernetesName;
use super::zookeeper::names::NodeNames;
use crate::advice::Advice;
use crate::config::{Config, secrets};
use crate::flink::ha::HaMode;
use crate::flink::quorum::{self, Harm};
use crate::flink::settings::Settings;
use crate::flink::version::Version;

/// How many ZooKeeper servers fctl asks at most. Real installations have three, five or seven.
const MAX_SERVERS: usize = 100;

/// The ZooKeeper servers of a cluster, and its znodes there.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterLocation {
    /// Host and port of each ZooKeeper server.
    pub members: Vec<(String, u16)>,
    /// The chroot of the quorum string, without a trailing slash; empty for none.
    pub chroot: String,
    /// The root znode, for example `/flink`.
    pub root: String,
    /// The cluster-id as written.
    pub cluster_id: String,
    /// Root and cluster-id together (`ZooKeeperUtils.generateZookeeperPath`).
    pub namespace: String,
    /// Names of the nodes below the namespace.
    pub names: NodeNames,
    /// The session timeout that Flink asks for, in milliseconds.
    pub session_timeout_ms: i64,
    /// Where the quorum is configured, for messages.
    pub quorum_from: String,
    /// The URL of the API server, for a cluster on Kubernetes. Empty for the output of `kubectl`.
    pub api_server: Option<String>,
}

impl ClusterLocation {
    /// Takes the location from resolved settings.
    ///
    /// # Errors
    /// What is missing or malformed, and what to do.
    pub fn resolve(
        config: &Config,
        settings: &Settings,
        version: Version,
        from: String,
    ) -> Result<Self, (String, Advice)> {
        let quorum_text = settings.ha.quorum.value.as_deref();
        let Some(quorum_text) = quorum_text.filter(|text| !text.trim().is_empty()) else {
            let help = if settings.ha.is_by_kubernetes() {
                "name one with --kubeconfig, or give fctl the output of kubectl get configmaps -o json with --from -"
            } else {
                "name the ZooKeeper servers with --quorum host:port,host:port, or give another --conf"
            };
            return Err((no_quorum_text(settings, &from), help.into()));
        };

        let quorum = quorum::read(quorum_text, version);
        if quorum.problems.iter().any(|p| p.harm == Harm::Broken) {
            let message = malformed_quorum_text(quorum_text, version);
            return Err((message, Advice::run("", "fctl explain HA005")));
        }

        let count = quorum.servers.len();
        if count > MAX_SERVERS {
            return Err((
                format!(
                    "the quorum string names {count} ZooKeeper servers, and fctl asks at most {MAX_SERVERS}"
                ),
                "name only the ZooKeeper servers of this cluster, usually three or five".into(),
            ));
        }

        let members = quorum.servers.into_iter();
        Ok(Self {
            members: members.map(|member| (member.host, member.port)).collect(),
            chroot: quorum.chroot.unwrap_or_default(),
            ..Self::without_servers(config, settings, from)
        })
    }

    /// The location without ZooKeeper servers, for commands that read only the HA storage.
    pub fn without_servers(config: &Config, settings: &Settings, from: String) -> Self {
        let ha = &settings.ha;
        Self {
            members: Vec::new(),
            chroot: String::new(),
            namespace: znode_path(&[&ha.root.value, &ha.cluster_id.value]),
            root: znode_path(&[&ha.root.value]),
            cluster_id: ha.cluster_id.value.clone(),
            names: NodeNames::resolve(config),
            session_timeout_ms: ha.session_timeout_ms.value,
            quorum_from: from,
            api_server: None,
        }
    }

    /// The location of a cluster on Kubernetes. Its namespace takes the place of the root znode.
    #[must_use]
    pub fn on_kubernetes(self, api_server: &str, name: &KubernetesName) -> Self {
        Self {
            members: Vec::new(),
            chroot: String::new(),
            root: name.namespace.clone(),
            cluster_id: name.cluster_id.clone(),
            namespace: format!("{}/{}", name.namespace, name.cluster_id),
            api_server: Some(api_server.to_owned()),
            ..self
        }
    }

    /// The value of `high-availability.zookeeper.path.root` that names the same znodes without a
    /// chroot.
    pub fn root_without_chroot(&self) -> String {
        znode_path(&[&self.chroot, &self.root])
    }

    /// The quorum string, for example `zk1:2181,zk2:2181/chroot`. On Kubernetes, the API server.
    pub fn quorum_text(&self) -> String {
        match self.api_server.as_deref() {
            Some("") => return "Kubernetes".to_owned(),
            Some(url) => return url.to_owned(),
            None => {}
        }
        let members = self.members.iter();
        let addresses: Vec<String> = members.map(|(host, port)| address(host, *port)).collect();
        format!("{}{}", addresses.join(","), self.chroot)
    }
}

/// What to say if there is no quorum string. `from` names the configuration; it is empty without
/// one.
fn no_quorum_text(settings: &Settings, from: &str) -> String {
    if from.is_empty() {
        return "no ZooKeeper servers are known".to_owned();
    }
    if settings.ha.is_by_kubernetes() {
        return format!(
            "{from} says that Kubernetes elects the leader, but fctl found no kubeconfig"
        );
    }
    let reason = match settings.ha.mode.value {
        HaMode::None => " (high availability is off)",
        _ => "",
    };
    format!("{from} does not set high-availability.zookeeper.quorum{reason}")
}

/// What is wrong with a quorum string.
fn malformed_quorum_text(quorum_text: &str, version: Version) -> String {
    // A problem quotes a part of the string, and a secret cannot be recognised in a part. So the
    // secrets are masked first.
    let masked = secrets::recorded(quorum_text);
    let problems = quorum::read(&masked, version).problems;
    let problem = problems.iter().find(|p| p.harm == Harm::Broken);
    let reason = problem.map_or("it is not a list of host:port", |problem| {
        problem.what.as_str()
    });
    format!("the quorum string `{masked}` is malformed: {reason}")
}

/// `host:port`, with brackets around an IPv6 address.
pub fn address(host: &str, port: u16) -> String {
    if host.contains(':') {
        format!("[{host}]:{port}")
    } else {
        format!("{host}:{port}")
    }
}

/// One absolute path of several parts, whose leading and trailing slashes do not count (as in Flink
/// 1.14 and later). `["/flink/", "orders"]` becomes `/flink/orders`.
fn znode_path(parts: &[&str]) -> String {
    let parts = parts.iter().map(|part| part.trim_matches('/'));
    let path: String = parts
        .filter(|part| !part.is_empty())
        .map(|part| format!("/{part}"))
        .collect();
    if path.is_empty() {
        "/".to_owned()
    } else {
        path
    }
}
