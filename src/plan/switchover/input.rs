//! What a switchover is planned from, the JobManagers that take part in it, and the results of its
//! checks.

use super::method::Method;
use super::queues::Queue;
use crate::advice::Advice;
use crate::cluster::Cluster;
use crate::cluster::address::{authority, rest_url};
use crate::cluster::hosts::HostEvidence;
use crate::cluster::kubernetes::identity::NoIdentity;
use crate::cluster::reading::Live;
use crate::cluster::storage::Forecast;
use crate::cluster::zookeeper::znode::session_text;
use crate::config::masters::Master;
use crate::flink::restart::RestartOptions;
use crate::flink::settings::Settings;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use core::net::IpAddr;
use std::collections::BTreeMap;

/// The options of the operator.
#[derive(Debug, Clone)]
pub struct SwitchoverOptions {
    pub method: &'static Method,
    /// The JobManager that shall lead next, as a host, a pod or a session. `None` means the next one
    /// in the queue.
    pub candidate: Option<String>,
    /// The lock identity of the JobManager that shall lead next, on Kubernetes.
    pub candidate_identity: Option<String>,
    /// The IP addresses of the candidate, if it is a host whose name resolves.
    pub addresses: Vec<IpAddr>,
    /// The components whose leadership is moved. Empty means the dispatcher.
    pub components: Vec<String>,
    /// The shortest time since the last change of the leader, in milliseconds.
    pub cool_down_ms: i64,
    /// True if fctl must not use the REST API.
    pub no_rest: bool,
    /// True if even the last attempt on YARN can be ended: the operator gave `--force` and named
    /// the application.
    pub allows_last_attempt: bool,
    /// Why fctl cannot send commands to YARN, if that is already known.
    pub yarn_failure: Option<String>,
}

/// How a port of a JobManager reacts to a connection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Port {
    /// It accepts the connection.
    Open,
    /// It refuses the connection: no process listens there.
    Refused,
    /// It does not respond, for this reason. The JobManager may be alive.
    Silent(String),
}

/// Whether a JobManager that waits in the queue is alive, and how that is known.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StandbyLife {
    /// It is alive, and this shows it.
    Alive(String),
    /// It is not alive, and this shows it. Its session has not expired yet.
    Dead(String),
}

/// What fctl found out besides the reading of the cluster.
#[derive(Debug, Clone, Default)]
pub struct Facts {
    /// The ports of the leaders: the session, the port, for example `REST 127.0.0.1:8081`, and how
    /// it reacts.
    pub ports: Vec<(i64, String, Port)>,
    /// Whether each standby is alive, by session. A standby is missing here if that is not known.
    pub standbys: Vec<(i64, StandbyLife)>,
    /// A sentence for each standby whose log fctl needs, but could not read.
    pub standby_doubts: Vec<String>,
    /// The restart options that each job sets itself, by job id. A job is missing here if its job
    /// graph could not be read.
    pub job_options: BTreeMap<String, RestartOptions>,
    /// Why the next leader cannot write to the HA storage, if that is known.
    pub unwritable: Option<String>,
    /// Why fctl sent no requests for these facts: it works on a recorded cluster.
    pub skipped_reason: Option<&'static str>,
    /// Empty for a cluster in ZooKeeper.
    pub kubernetes: KubernetesFacts,
}

/// What fctl found out about a cluster on Kubernetes.
#[derive(Debug, Clone, Default)]
pub struct KubernetesFacts {
    /// The JobManagers that run, the leader among them if it has a pod.
    pub job_managers: Vec<FoundJobManager>,
    /// The names of the JobManager pods that do not run.
    pub starting_pods: Vec<String>,
    /// Why the pods could not be listed.
    pub pods_unknown: Option<String>,
    /// Why the API server would refuse the change of the lease, and what to do.
    pub write_refusal: Option<(String, Advice)>,
    /// The Flink version, if the user, the leader or a FlinkDeployment says it.
    pub version: Option<Version>,
}

/// A JobManager that may belong to a cluster on Kubernetes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FoundJobManager {
    /// The URL of its REST API.
    pub url: String,
    pub pod: Option<PodLocation>,
    pub identity: Result<String, NoIdentity>,
    /// False if `--candidate` names another JobManager.
    pub is_candidate: bool,
}

impl FoundJobManager {
    /// The name of its pod, or its host and port.
    pub fn name(&self) -> &str {
        self.pod
            .as_ref()
            .map_or_else(|| authority(&self.url), |pod| &pod.name)
    }
}

/// A pod, and the node that runs it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PodLocation {
    pub name: String,
    pub node: Option<String>,
}

/// Everything that a plan is computed from.
#[derive(Debug, Clone, Copy)]
pub struct PlanInput<'a> {
    pub live: &'a Live,
    pub cluster: &'a Cluster,
    /// `conf/masters`.
    pub masters: &'a [Master],
    /// The options of the Flink configuration.
    pub settings: &'a Settings,
    /// True if `tolerate-suspended-connections` is on. Then a leader keeps leading when it loses
    /// its connection to ZooKeeper.
    pub tolerates: bool,
    pub deployment: Deployment,
    /// What the next leader does with each job, or why that is not known.
    pub forecast: Result<&'a [Forecast], &'a str>,
    pub facts: &'a Facts,
    /// The last change of the leader in the history file, in milliseconds since 1970.
    pub changed_at_ms: Option<i64>,
    pub options: &'a SwitchoverOptions,
}

impl PlanInput<'_> {
    /// What shows which host a session belongs to.
    pub fn evidence(&self) -> HostEvidence<'_> {
        HostEvidence {
            cluster: self.cluster,
            connections: &self.live.connections,
            masters: self.masters,
        }
    }
}

/// A JobManager that takes part in a switchover.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Party {
    pub session: i64,
    /// The host, with the REST port if the JobManager publishes one.
    pub host: Option<String>,
    /// The URL of the REST API, if it is known.
    pub rest: Option<String>,
    /// On Kubernetes, the name under which it holds the lease.
    pub identity: Option<String>,
    pub pod: Option<PodLocation>,
}

impl Party {
    /// The host, else the lock identity, else `session 0x...`.
    pub fn words(&self) -> String {
        let name = self.host.clone().or_else(|| self.identity.clone());
        name.unwrap_or_else(|| format!("session {}", session_text(self.session)))
    }
}

/// Everything that one session leads, and the JobManager that leads it after the switchover.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Move {
    /// The leader.
    pub from: Party,
    /// The next leader. `None` if no JobManager waits in the queue.
    pub to: Option<Party>,
    /// The components that the leader leads.
    pub components: Vec<String>,
    /// The queues in which the leader is first.
    pub queues: Vec<Queue>,
    /// True if the leader's process has crashed, for example because both of its ports refuse
    /// connections.
    pub crashed: bool,
}

/// A job that must run after the switchover.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExpectedJob {
    pub id: String,
    /// `None` if the REST API does not list the job.
    pub name: Option<String>,
    /// The job must be restored from this checkpoint, or from a newer one. `None` for a job without
    /// checkpoints, and for a job that the switchover does not stop.
    pub checkpoint: Option<i64>,
}

impl ExpectedJob {
    /// The name, or the id if the name is not known.
    pub fn words(&self) -> &str {
        self.name.as_deref().unwrap_or(&self.id)
    }
}

/// How a check ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CheckStatus {
    Pass,
    /// The check has passed, but the operator should know something.
    Warn,
    Fail,
    /// The check was not possible, or does not apply.
    Skipped,
}

impl CheckStatus {
    /// The word in all output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Pass => "pass",
            Self::Warn => "warn",
            Self::Fail => "fail",
            Self::Skipped => "skipped",
        }
    }
}

/// The result of a check, and the reason for it in words.
pub(super) type CheckOutcome = (CheckStatus, String);

pub(super) fn pass(detail: impl Into<String>) -> CheckOutcome {
    (CheckStatus::Pass, detail.into())
}

pub(super) fn warn(detail: impl Into<String>) -> CheckOutcome {
    (CheckStatus::Warn, detail.into())
}

pub(super) fn fail(detail: impl Into<String>) -> CheckOutcome {
    (CheckStatus::Fail, detail.into())
}

pub(super) fn skip(detail: impl Into<String>) -> CheckOutcome {
    (CheckStatus::Skipped, detail.into())
}

/// True if every leader that is moved has crashed.
pub(super) fn have_crashed(moves: &[Move]) -> bool {
    !moves.is_empty() && moves.iter().all(|leader| leader.crashed)
}

/// True if a ZooKeeper server lists a connection of this session.
pub(super) fn is_connected(input: &PlanInput<'_>, session: i64) -> bool {
    let mut connections = input.live.connections.iter();
    connections.any(|connection| connection.session == session)
}

/// The ports that a session publishes, and how they react.
pub(super) fn ports<'a>(
    input: &'a PlanInput<'_>,
    session: i64,
) -> impl Iterator<Item = (&'a str, &'a Port)> {
    let ports = input.facts.ports.iter();
    ports
        .filter(move |(owner, ..)| *owner == session)
        .map(|(_, name, port)| (name.as_str(), port))
}

/// The JobManager that a session belongs to.
pub(super) fn party(input: &PlanInput<'_>, session: i64) -> Party {
    let rest_server = input.cluster.component("rest_server");
    let published_url = rest_server
        .filter(|component| component.owner == Some(session))
        .and_then(|component| component.info.as_ref())
        .map(|info| info.address.clone());

    Party {
        session,
        host: match &published_url {
            Some(url) => Some(authority(url).to_owned()),
            None => input.evidence().host(session),
        },
        rest: published_url.filter(|url| rest_url(url).is_some()),
        identity: None,
        pod: None,
    }
}
