//! Everything that was read of a cluster at one moment.

use super::Job;
use super::kubernetes::reading::KubernetesReading;
use super::place::ClusterLocation;
use super::storage::StoreReading;
use super::yarn::Yarn;
use super::zookeeper::servers::Surroundings;
use super::zookeeper::tree::ZnodeTree;
use super::zookeeper::znode::session;
use crate::advice::Advice;
use crate::flink::target::Deployment;
use serde::{Deserialize, Serialize};

/// Whether a ZooKeeper server responds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
pub enum MemberState {
    Up {
        /// `leader`, `follower`, `standalone`, `observer` or `read-only`; `unknown` if the command
        /// that shows it is switched off.
        mode: String,
        /// The ZooKeeper version of the server, if it says so.
        version: Option<(u32, u32, u32)>,
        /// How long the server took to respond.
        latency_ms: u64,
    },
    Down {
        /// The step that failed: `resolve`, `connect` or `answer`.
        step: String,
        /// The reason as text.
        cause: String,
    },
}

/// A ZooKeeper server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    #[serde(rename = "member")]
    pub host: String,
    pub port: u16,
    #[serde(flatten)]
    pub state: MemberState,
}

impl Member {
    /// True if it responds.
    pub fn is_up(&self) -> bool {
        matches!(self.state, MemberState::Up { .. })
    }

    /// The mode of a server that responds.
    pub fn mode(&self) -> Option<&str> {
        match &self.state {
            MemberState::Up { mode, .. } => Some(mode),
            MemberState::Down { .. } => None,
        }
    }

    /// True if it responds, but has lost the connection to the other servers. It then shows old
    /// data (`readonlymode.enabled`).
    pub fn is_cut_off(&self) -> bool {
        self.mode() == Some("read-only")
    }

    /// True if it responds with current data.
    pub fn serves(&self) -> bool {
        self.is_up() && !self.is_cut_off()
    }
}

/// True if a majority of the voting ZooKeeper servers is up. A server that leads, follows or
/// observes proves it, because without a majority it would serve no client. The number of servers
/// proves it only where the quorum string names all of them.
pub fn has_majority(members: &[Member]) -> bool {
    let proves_majority =
        |member: &Member| matches!(member.mode(), Some("leader" | "follower" | "observer"));
    let serving = members.iter().filter(|member| member.serves()).count();
    members.iter().any(proves_majority) || serving * 2 > members.len()
}

/// A session and where it is connected from, as a ZooKeeper server says.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Connection {
    #[serde(with = "session")]
    pub session: i64,
    /// The client's IP address.
    pub client: String,
}

/// How many tasks a job has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tasks {
    pub running: i64,
    pub finished: i64,
    /// Tasks that have no slot yet.
    pub waiting: i64,
    pub total: i64,
}

impl Tasks {
    /// Tasks that run or have finished.
    pub fn working(self) -> i64 {
        self.running.saturating_add(self.finished)
    }
}

/// A job as the REST API of the leader shows it.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RestJob {
    pub id: String,
    pub name: String,
    /// `RUNNING`, `RESTARTING`, ...
    pub state: String,
    /// The id of its latest completed checkpoint.
    pub checkpoint: Option<i64>,
    /// When that checkpoint was completed, in milliseconds.
    pub checkpoint_at: Option<i64>,
    /// Its checkpoint interval, in milliseconds; none without checkpoints.
    pub interval_ms: Option<i64>,
    /// When it was started, in milliseconds.
    pub started_at: Option<i64>,
    /// When it ended, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<i64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tasks: Option<Tasks>,
    /// The checkpoints that this JobManager has started and restored since it took over the job.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checkpoints: Option<CheckpointCounts>,
    /// The id of the checkpoint or savepoint from which this JobManager last restored the job.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restored_checkpoint: Option<i64>,
    /// Milliseconds since one of its tasks last changed its state, by the clock of the JobManager.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub steady_ms: Option<i64>,
    /// The number of slots that it needs. Only asked for if some of its tasks have no slot.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub needed_slots: Option<i64>,
    /// The directories of its latest checkpoint, of its latest savepoint, and of the one from which
    /// the job was started. Flink may have deleted them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub checkpoint_paths: Vec<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention: Option<CheckpointRetention>,
    /// How long its last checkpoints took, the latest first, in milliseconds. Flink lists up to 10.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub checkpoint_ms: Vec<i64>,
    /// Its last failures, the latest first. Flink lists up to 16.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub failures: Vec<JobFailure>,
    /// How a failed job is started again, if fctl has looked for its checkpoints.
    #[serde(skip)]
    pub restart: Option<Advice>,
}

/// A failure of a job, after which it restarted or ended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobFailure {
    /// Milliseconds since 1970, by the clock of the JobManager.
    pub at_ms: i64,
    /// In a few words, for example `IllegalStateException: no such topic`.
    pub cause: String,
    /// True if the leader lost a TaskManager.
    pub has_lost_task_manager: bool,
}

/// When Flink deletes the checkpoints of a job
/// (`execution.checkpointing.externalized-checkpoint-retention`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckpointRetention {
    /// When the job finishes, but not when it fails or is cancelled: `RETAIN_ON_CANCELLATION`.
    Retained,
    /// When the job is cancelled, but not when it fails: `DELETE_ON_CANCELLATION`.
    DeletedOnCancel,
    /// When the job ends, whatever the reason. This is the default.
    DeletedAtEnd,
}

/// How many checkpoints of a job this JobManager has started, and how many it has restored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckpointCounts {
    pub begun: i64,
    pub restored: i64,
}

impl RestJob {
    /// True if the job is in a final state.
    pub fn has_ended(&self) -> bool {
        is_end_state(&self.state)
    }

    /// How long its checkpoints usually take: half of the listed ones took at least as long. `None`
    /// if fewer than 3 are listed.
    pub fn usual_checkpoint_ms(&self) -> Option<i64> {
        let mut durations = self.checkpoint_ms.clone();
        durations.sort_unstable();
        let middle = durations.len() / 2;
        (durations.len() >= 3).then(|| durations[middle])
    }

    /// Its latest completed checkpoint, if ZooKeeper has no pointer to any checkpoint of the job:
    /// then the next leader would start the job without its state. An older pointer proves nothing,
    /// because the leader is asked a moment after ZooKeeper.
    pub fn checkpoint_without_pointer(&self, job: &Job) -> Option<i64> {
        self.checkpoint
            .filter(|_| job.latest_checkpoint_id().is_none())
    }
}

/// True for a final state of a job. Flink then removes the pointers of the job
/// (`JobStatus.isGloballyTerminalState`).
pub fn is_end_state(state: &str) -> bool {
    matches!(state, "FINISHED" | "CANCELED" | "FAILED")
}

/// A TaskManager that the leader still lists, although it does not respond any more.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SilentTaskManager {
    /// Host and port of its RPC endpoint.
    pub address: String,
    /// For example `it refuses connections`.
    pub reason: String,
}

impl SilentTaskManager {
    /// `the TaskManager at worker1:40123 does not respond (it refuses connections), and Flink has
    /// not noticed it yet`.
    pub fn text(&self) -> String {
        format!(
            "the TaskManager at {} does not respond ({}), and Flink has not noticed it yet",
            self.address, self.reason
        )
    }
}

/// A JobManager that waits to become the leader, as its own REST API shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Standby {
    /// Host and port of its REST API.
    pub address: String,
    /// Why it would fail if it became the leader. `None` if nothing shows that.
    pub foreign: Option<String>,
    /// True if it is not known whether it would fail: `foreign` is then the reason for the doubt.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub is_doubtful: bool,
}

impl Standby {
    /// `the standby JobManager jm2:8081 cannot take over the jobs`, or that this is not known.
    pub fn fact_text(&self) -> String {
        let address = &self.address;
        if self.is_doubtful {
            format!(
                "it is not known whether the standby JobManager {address} can take over the jobs"
            )
        } else {
            format!("the standby JobManager {address} cannot take over the jobs")
        }
    }

    /// The same with the reason. `None` if nothing shows that the JobManager would fail.
    pub fn foreign_text(&self) -> Option<String> {
        let reason = self.foreign.as_ref()?;
        Some(format!("{}: {reason}", self.fact_text()))
    }
}

/// What the leader's REST API says.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Rest {
    /// The URL that was asked.
    #[serde(rename = "rest")]
    pub url: String,
    /// How long the first response took.
    pub latency_ms: u64,
    /// Why the REST API did not respond as expected. `None` if it did.
    pub error: Option<String>,
    /// What is missing from the response, if something is.
    pub incomplete: Option<String>,
    pub flink_version: Option<String>,
    pub task_managers: Option<i64>,
    /// Slots in which no task runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub free_slots: Option<i64>,
    /// All slots of the TaskManagers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slots: Option<i64>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub silent_task_managers: Vec<SilentTaskManager>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub standbys: Vec<Standby>,
    /// A server responds there, but not as a Flink leader does: for example a login page, or a
    /// JobManager that has no leader.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub alive: bool,
    /// What to change if `error` is about TLS or a login.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub login_help: Option<String>,
    /// The command that belongs to `login_help`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub help_command: Option<String>,
    /// Every port that the leader publishes refuses connections: its process has ended.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub gone: bool,
    /// For how long the leader may repeat an old answer about checkpoints, in milliseconds. `None`
    /// if its configuration does not say it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cache_ms: Option<i64>,
    /// `execution.checkpointing.interval-during-backlog` in the leader's configuration, in
    /// milliseconds; 0 means that no checkpoint is taken while a source catches up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backlog_interval_ms: Option<i64>,
    /// The names of the options in which `/jobmanager/config` shows a password.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub options_with_password: Vec<String>,
    pub jobs: Vec<RestJob>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Live {
    /// When it was read, in milliseconds since 1970, by the clock of this machine.
    pub at_ms: i64,
    pub place: ClusterLocation,
    /// Where Flink runs, as far as its configuration says.
    pub deployment: Deployment,
    /// The hosts of `conf/masters`.
    pub masters: Vec<String>,
    /// The ZooKeeper servers of the quorum string, and other servers that respond. Empty for a
    /// recorded cluster without servers.
    pub members: Vec<Member>,
    /// What ZooKeeper has outside of the chroot.
    pub surroundings: Surroundings,
    /// Sessions and where they are connected from, as far as the ZooKeeper servers say.
    pub connections: Vec<Connection>,
    /// Sessions of standby JobManagers that are connected to no ZooKeeper server: their processes
    /// have ended, or hang.
    pub disconnected: Vec<i64>,
    /// The session timeout that ZooKeeper granted when fctl asked for the configured one, in
    /// milliseconds.
    pub granted_ms: Option<i64>,
    /// The znodes of the namespace. On Kubernetes, the pointers of the ConfigMaps.
    pub tree: ZnodeTree,
    /// `None` for a cluster in ZooKeeper.
    pub kubernetes: Option<KubernetesReading>,
    /// The leader's REST API. `None` if it was not asked.
    pub rest: Option<Rest>,
    /// What YARN says, if the cluster runs there.
    pub yarn: Option<Yarn>,
    /// The HA storage. `None` if it was not read.
    pub store: Option<StoreReading>,
    /// Pointers that `fctl recovery repair` removed after everything above was read.
    pub removed: Vec<Removed>,
    /// Files that `fctl recovery repair` removed or replaced after everything above was read.
    pub removed_files: Vec<RemovedFile>,
}

/// A file as it was before a repair.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemovedFile {
    /// The absolute path in the file system of storageDir.
    #[serde(rename = "removed_file")]
    pub path: String,
    /// The content in base64.
    pub data: String,
    /// What the repair wrote to that path, if anything.
    pub replacement: Option<String>,
}

impl Live {
    /// A reading in which nothing has been read yet.
    pub fn empty(at_ms: i64, place: ClusterLocation, deployment: Deployment) -> Self {
        Self {
            at_ms,
            place,
            deployment,
            masters: Vec::new(),
            members: Vec::new(),
            surroundings: Surroundings::default(),
            connections: Vec::new(),
            disconnected: Vec::new(),
            granted_ms: None,
            tree: ZnodeTree::default(),
            kubernetes: None,
            rest: None,
            yarn: None,
            store: None,
            removed: Vec::new(),
            removed_files: Vec::new(),
        }
    }

    /// Adds what Kubernetes has of the cluster.
    pub fn set_kubernetes(&mut self, reading: KubernetesReading) {
        self.tree = reading.pointer_tree();
        self.kubernetes = Some(reading);
    }

    /// True if neither ZooKeeper nor Kubernetes was asked, but only a REST API.
    pub fn has_only_rest(&self) -> bool {
        self.place.members.is_empty() && self.kubernetes.is_none()
    }

    /// True if `members` has all ZooKeeper servers. Then a session without a connection to one of
    /// them has no connection at all.
    pub fn knows_every_server(&self) -> bool {
        let is_alone = matches!(&*self.members, [one] if one.mode() == Some("standalone"));
        let listed = self.surroundings.servers.as_ref().map_or(0, Vec::len);
        let up = self.members.iter().filter(|m| m.is_up()).count();
        is_alone || (listed > 0 && up >= listed)
    }
}

/// A pointer that was removed, with what is needed to put it back.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Removed {
    /// The znode of the pointer, or one below it.
    #[serde(rename = "removed")]
    pub znode: String,
    /// Scheme, id, and the bits of the permission.
    pub acl: Vec<(String, String, i32)>,
}
