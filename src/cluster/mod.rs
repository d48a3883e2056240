//! A running cluster as one value: leaders, queues, jobs and pointers to stored files. A znode that
//! cannot be decoded is reported, and does not stop the reading of the others.
//!
//! Not here: asking ZooKeeper, Kubernetes, YARN and Flink, which is in `io`; what a configuration
//! means, which is in `flink`.

pub mod address;
pub mod changes;
mod from_config_maps;
mod from_znodes;
pub mod hosts;
pub mod java;
pub mod jobs;
pub mod kubernetes;
pub mod namespaces;
pub mod past;
pub mod place;
pub mod reading;
pub mod snapshot;
pub mod state_loss;
pub mod storage;
pub mod yarn;
pub mod zookeeper;

use java::graph::DecodeFailure;
use kubernetes::lease::Lease;
use storage::kind::FileKind;
use zookeeper::layout::{self, Detected};
use zookeeper::leader_info::LeaderInfo;
use zookeeper::packed::path::SharedPath;
use zookeeper::state_handle::StateHandle;
use zookeeper::tree::ZnodeTree;

/// Whether the leader information of a component is there, and belongs to the first in its queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PublishState {
    /// Published by the session that is first in the queue.
    Ok,
    /// Nothing is published.
    Missing,
    /// Published, but not readable or not decodable.
    Unreadable,
    /// Published by another session than the first in the queue.
    ForeignOwner,
}

impl PublishState {
    /// The word in machine output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Ok => "ok",
            Self::Missing => "missing",
            Self::Unreadable => "unreadable",
            Self::ForeignOwner => "foreign-owner",
        }
    }
}

/// A component that has a leader: dispatcher, resource manager, REST server, or the JobMaster of a
/// job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Component {
    /// `dispatcher`, `resource_manager`, `rest_server`, or `job_manager` for a JobMaster.
    pub name: String,
    /// The job id, for a JobMaster.
    pub job: Option<String>,
    /// The znode of its leader information.
    pub znode: String,
    pub info: Option<LeaderInfo>,
    /// Why the leader information cannot be decoded.
    pub error: Option<DecodeFailure>,
    /// The session that published it.
    pub owner: Option<i64>,
    /// When the leader information was last written, by the clock of the ZooKeeper server, in
    /// milliseconds.
    pub since: Option<i64>,
    /// How often the leader information was written.
    pub version: Option<i32>,
    /// Name of the latch node that is first in the queue.
    pub latch: Option<String>,
    pub state: PublishState,
}

impl Component {
    /// `dispatcher`, or `job 5e2f...` for a JobMaster.
    pub fn words(&self) -> String {
        match &self.job {
            Some(job) => format!("job {job}"),
            None => self.name.clone(),
        }
    }
}

/// A JobManager in the queue of an election.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contender {
    /// The component that the queue elects; none where one queue serves all (from 1.15).
    pub component: Option<String>,
    /// The job id, if the queue elects a JobMaster.
    pub job: Option<String>,
    /// 0 for the leader.
    pub position: usize,
    /// Name of the latch node.
    pub latch: String,
    /// The session that created the latch node.
    pub owner: i64,
    /// When it joined the queue, by the clock of the ZooKeeper server, in milliseconds.
    pub since: i64,
}

/// A pointer to a file of storageDir.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pointer {
    pub kind: FileKind,
    /// The checkpoint id, if it points to a checkpoint.
    pub checkpoint: Option<i64>,
    pub znode: SharedPath,
    /// Sessions that hold a lock on it.
    pub locks: Box<[i64]>,
    /// True where Flink treats it as deleted: from 1.15, a pointer without any child.
    pub deleted: bool,
    /// When it was written, in milliseconds. 0 if that is not known: a ConfigMap does not say it.
    pub written: i64,
}

impl Pointer {
    /// When it was written, in milliseconds, if that is known.
    pub fn written_at(&self) -> Option<i64> {
        Some(self.written).filter(|ms| *ms != 0)
    }

    /// Decodes the state handle that the pointer contains. The handles are not kept in memory,
    /// because a namespace can have a hundred thousand pointers.
    ///
    /// # Errors
    /// As for [`StateHandle::of`].
    pub fn handle(&self, tree: &ZnodeTree) -> Result<StateHandle, DecodeFailure> {
        let node = tree.get(&self.znode.text()).unwrap_or_default();
        StateHandle::from_data(&node.data)
    }
}

/// A job with its pointers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Job {
    /// 32 hexadecimal digits.
    pub id: String,
    /// The pointer to its job graph or execution plan.
    pub graph: Option<Pointer>,
    /// Pointers to its completed checkpoints, oldest first.
    pub checkpoints: Vec<Pointer>,
    /// The next checkpoint id.
    pub next_checkpoint: Option<i32>,
}

impl Job {
    /// The pointer to its latest checkpoint. A pointer that Flink treats as deleted does not count.
    pub fn latest_checkpoint(&self) -> Option<&Pointer> {
        let mut latest_first = self.checkpoints.iter().rev();
        latest_first.find(|pointer| pointer.checkpoint.is_some() && !pointer.deleted)
    }

    /// The id of its latest checkpoint.
    pub fn latest_checkpoint_id(&self) -> Option<i64> {
        self.latest_checkpoint()
            .and_then(|pointer| pointer.checkpoint)
    }
}

/// What only a cluster in ConfigMaps has.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct OnKubernetes {
    /// The lease of the dispatcher. `None` if its ConfigMap does not exist.
    pub lease: Option<Lease>,
    /// The lease of each ConfigMap that has one, with the path of the ConfigMap.
    pub leases: Vec<(String, Lease)>,
    /// True for an application cluster. Its `main()` submits the job at each start, so the job needs
    /// no stored job graph.
    pub is_application: bool,
    /// The pointers that are not Base64. Flink crashes at these, but skips others that it cannot
    /// decode.
    pub not_base64: Vec<String>,
    /// The job id and the path of each checkpoint counter that is not a number.
    pub broken_counters: Vec<(String, String)>,
}

/// What fctl knows of a cluster from the znodes of its namespace, or from its ConfigMaps.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Cluster {
    /// The path of root and cluster-id together. On Kubernetes, `NAMESPACE/ID`.
    pub namespace: String,
    /// The layouts that fit, and nodes that belong to none of them.
    pub detected: Detected,
    /// The dispatcher comes first.
    pub components: Vec<Component>,
    pub queue: Vec<Contender>,
    /// Sorted by id.
    pub jobs: Vec<Job>,
    /// Znodes that fctl is not allowed to read.
    pub denied: Vec<String>,
    /// The znodes below which leaders are elected and published.
    pub election: Vec<String>,
    /// `None` for a cluster in ZooKeeper.
    pub kubernetes: Option<OnKubernetes>,
}

/// The components that every cluster has.
pub(super) const COMPONENTS: [&str; 3] = ["dispatcher", "resource_manager", "rest_server"];

impl Cluster {
    /// What keeps the pointers, for messages.
    pub const fn service_name(&self) -> &'static str {
        match self.kubernetes {
            Some(_) => "Kubernetes",
            None => "ZooKeeper",
        }
    }

    /// True for an application cluster on Kubernetes.
    pub fn is_application(&self) -> bool {
        self.kubernetes
            .as_ref()
            .is_some_and(|own| own.is_application)
    }

    /// True if the next leader starts this job.
    pub fn starts_job(&self, job: &Job) -> bool {
        let has_graph = job.graph.as_ref().is_some_and(|graph| !graph.deleted);
        // The operator deletes the job graph before each start. With several jobs, fctl cannot tell
        // which of them the application submits again.
        has_graph || (self.is_application() && self.jobs.len() == 1)
    }

    /// True for a pointer in a ConfigMap whose value is not Base64.
    pub fn is_not_base64(&self, path: &str) -> bool {
        let mut paths = self.kubernetes.iter().flat_map(|own| &own.not_base64);
        paths.any(|other| other == path)
    }

    /// True if a JobManager that cannot decode this pointer skips it. Otherwise it crashes.
    pub fn skips_undecodable(&self, kind: FileKind, path: &str) -> bool {
        match &self.kubernetes {
            None => kind == FileKind::Checkpoint,
            Some(_) if self.is_not_base64(path) => false,
            Some(_) => kind == FileKind::Checkpoint || self.is_single_election(),
        }
    }

    /// A znode of the election that fctl is not allowed to read. It may hide who the leader is.
    pub fn unreadable_election_node(&self) -> Option<&str> {
        let is_in_election = |path: &str| {
            let mut nodes = self.election.iter();
            nodes.any(|node| {
                path.strip_prefix(node.as_str())
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
            })
        };

        let mut denied = self.denied.iter().map(String::as_str);
        denied.find(|path| *path == self.namespace || is_in_election(path))
    }

    /// The component with this name that belongs to the whole cluster, not to a job.
    pub fn component(&self, name: &str) -> Option<&Component> {
        let mut components = self.components.iter();
        components.find(|component| component.job.is_none() && component.name == name)
    }

    /// The queue that elects the dispatcher. From 1.15 on it is the only one.
    pub fn main_queue(&self) -> Vec<&Contender> {
        let elects_dispatcher = |contender: &&Contender| {
            let component = contender.component.as_deref();
            contender.job.is_none() && component.is_none_or(|name| name == "dispatcher")
        };
        self.queue.iter().filter(elects_dispatcher).collect()
    }

    /// True if the dispatcher has a leader whose published address can be read.
    pub fn has_leader(&self) -> bool {
        let dispatcher = self.component("dispatcher");
        dispatcher.is_some_and(|c| c.owner.is_some() && c.info.is_some())
    }

    /// True if every component has a leader that is first in its queue. This is false for a moment
    /// during every normal change of the leader.
    pub fn is_complete(&self) -> bool {
        self.components.iter().all(|c| c.state == PublishState::Ok)
    }

    /// True where one queue serves all components (from 1.15).
    pub fn is_single_election(&self) -> bool {
        let first = self.detected.candidates.first();
        first.is_none_or(|l| l.election == layout::Election::Single)
    }

    /// True if every published component belongs to one session.
    pub fn has_one_owner(&self) -> bool {
        let mut owners = self.components.iter().filter_map(|c| c.owner);
        let first = owners.next();
        owners.all(|owner| Some(owner) == first)
    }

    /// True if JobManagers of different Flink versions use this namespace, and each version elects
    /// a leader of its own.
    pub const fn has_two_elections(&self) -> bool {
        self.detected.elections.len() > 1
    }

    /// True if addresses of two JobManagers are published at the same time, although one queue
    /// serves all components.
    pub fn has_two_leaders(&self) -> bool {
        if self.has_two_elections() {
            return true;
        }
        let mut components = self.components.iter();
        let has_foreign_owner = components.any(|c| c.state == PublishState::ForeignOwner);
        self.is_single_election() && (has_foreign_owner || !self.has_one_owner())
    }

    /// Every session that owns a znode in the namespace.
    pub fn sessions(&self, tree: &ZnodeTree) -> Vec<i64> {
        let mut sessions = Vec::new();
        tree.stats_below(&self.namespace, |_, stat| {
            sessions.extend(stat.and_then(|stat| stat.session()));
        });
        sessions.sort_unstable();
        sessions.dedup();
        sessions
    }
}
