//! Builds a [`Cluster`](super::Cluster) from its znodes. Each layout keeps queues, components and
//! pointers at other paths.

use super::storage::kind::FileKind;
use super::zookeeper::layout::{self, Election, Layout};
use super::zookeeper::leader_info::LeaderInfo;
use super::zookeeper::names::NodeNames;
use super::zookeeper::packed::path::Texts;
use super::zookeeper::state_handle::counter;
use super::zookeeper::tree::ZnodeTree;
use super::zookeeper::znode::{Stat, Znode, is_job_id, latch_sequence};
use super::{COMPONENTS, Cluster, Component, Contender, Job, Pointer, PublishState};
use crate::flink::version::Version;
use std::collections::BTreeMap;

impl Cluster {
    /// Reads a namespace from a tree. `known_version` is the Flink version, if it is known.
    pub fn read(
        tree: &ZnodeTree,
        namespace: &str,
        names: &NodeNames,
        known_version: Option<Version>,
    ) -> Self {
        let detected = layout::detect(tree, namespace, names, known_version);
        let reader = NamespaceReader {
            tree,
            namespace,
            names,
            // Where several layouts fit, they differ in no znode that is there. So any of them will
            // do.
            layout: detected
                .candidates
                .first()
                .copied()
                .unwrap_or(&layout::L2_3),
        };

        let queue = reader.queues();
        let mut texts = Texts::default();
        let job_ids = reader.job_ids().into_iter();
        let jobs: Vec<Job> = job_ids.map(|id| reader.job(id, &mut texts)).collect();

        Self {
            namespace: namespace.to_owned(),
            components: reader.components(&queue, &jobs),
            denied: reader.denied(),
            election: reader.election_nodes(),
            kubernetes: None,
            detected,
            queue,
            jobs,
        }
    }
}

/// The first contender of each queue, by the component and the job that the queue is for.
type FirstContenders<'a> = BTreeMap<(Option<&'a str>, Option<&'a str>), &'a Contender>;

fn first_contenders(queue: &[Contender]) -> FirstContenders<'_> {
    let firsts = queue.iter().filter(|contender| contender.position == 0);
    firsts
        .map(|first| ((first.component.as_deref(), first.job.as_deref()), first))
        .collect()
}

/// Reads the znodes of one namespace by its layout.
struct NamespaceReader<'a> {
    tree: &'a ZnodeTree,
    namespace: &'a str,
    names: &'a NodeNames,
    layout: &'static Layout,
}

impl NamespaceReader<'_> {
    /// The node of leader information.
    fn leader(&self) -> String {
        format!("{}/{}", self.namespace, self.layout.leader(self.names))
    }

    /// The znodes that fctl is not allowed to read.
    fn denied(&self) -> Vec<String> {
        let mut denied = Vec::new();
        let namespace = self.tree.get(self.namespace);
        if namespace.is_some_and(|node| node.is_denied()) {
            denied.push(self.namespace.to_owned());
        }
        self.tree.stats_below(self.namespace, |path, stat| {
            if stat.is_none() {
                denied.push(path.to_owned());
            }
        });
        denied
    }

    /// The contenders of one queue, by sequence number.
    fn queue(&self, path: &str, component: Option<&str>, job: Option<&str>) -> Vec<Contender> {
        let names = self.tree.children(path).into_iter();
        let mut latches: Vec<(u32, String, Stat)> = names
            .filter_map(|name| {
                let node = self.tree.get(&format!("{path}/{name}"))?;
                // A node without a stat cannot be read, so its session is unknown. `denied` lists
                // it.
                Some((latch_sequence(&name)?, name, node.stat?))
            })
            .collect();
        latches.sort_by_key(|(sequence, ..)| *sequence);

        let mut contenders = Vec::with_capacity(latches.len());
        for (position, (_, latch, stat)) in latches.into_iter().enumerate() {
            contenders.push(Contender {
                component: component.map(str::to_owned),
                job: job.map(str::to_owned),
                position,
                latch,
                owner: stat.owner,
                since: stat.ctime,
            });
        }
        contenders
    }

    /// The nodes below which leaders are elected and published.
    fn election_nodes(&self) -> Vec<String> {
        let mut nodes = vec![self.leader()];
        if self.layout.election == Election::Locks {
            nodes.push(format!("{}/{}", self.namespace, self.names.latch));
        }
        nodes
    }

    /// The contenders of all queues.
    fn queues(&self) -> Vec<Contender> {
        let leader = self.leader();
        let mut contenders = Vec::new();

        match self.layout.election {
            Election::Single => {
                contenders.extend(self.queue(&format!("{leader}/latch"), None, None));
            }
            Election::PerComponent => {
                for name in COMPONENTS {
                    let path = format!("{leader}/{name}/latch");
                    contenders.extend(self.queue(&path, Some(name), None));
                }
                let jobs = format!("{}/jobs", self.namespace);
                for job in self.tree.children(&jobs) {
                    let path = format!("{jobs}/{job}/leader/latch");
                    contenders.extend(self.queue(&path, Some("job_manager"), Some(&job)));
                }
            }
            Election::Locks => {
                let latch = format!("{}/{}", self.namespace, self.names.latch);
                for name in COMPONENTS {
                    let path = format!("{latch}/{name}_lock");
                    contenders.extend(self.queue(&path, Some(name), None));
                }
                let children = self.tree.children(&latch).into_iter();
                for job in children.filter(|name| is_job_id(name)) {
                    let path = format!("{latch}/{job}/job_manager_lock");
                    contenders.extend(self.queue(&path, Some("job_manager"), Some(&job)));
                }
            }
        }

        contenders
    }

    /// The znode in which a component publishes its leader information.
    fn info_path(&self, name: &str, job: Option<&str>) -> String {
        let leader = self.leader();
        match (self.layout.election, job) {
            (Election::Locks, None) => format!("{leader}/{name}_lock"),
            (Election::Locks, Some(job)) => format!("{leader}/{job}/job_manager_lock"),
            (Election::PerComponent, Some(job)) => {
                format!("{}/jobs/{job}/leader/connection_info", self.namespace)
            }
            (Election::Single, Some(job)) => {
                format!("{leader}/{}{job}/connection_info", self.layout.job_prefix)
            }
            (Election::PerComponent | Election::Single, None) => {
                format!("{leader}/{name}/connection_info")
            }
        }
    }

    /// The three components of every cluster, then the JobMaster of each job that has one.
    fn components(&self, queue: &[Contender], jobs: &[Job]) -> Vec<Component> {
        let firsts = first_contenders(queue);
        let names = COMPONENTS.iter();
        let mut components: Vec<Component> = names
            .map(|name| self.component(name, None, &firsts))
            .collect();

        for job in jobs {
            let job_id = Some(job.id.as_str());
            let is_queued = firsts.contains_key(&(Some("job_manager"), job_id));
            let is_stored = job.graph.as_ref().is_some_and(|graph| !graph.deleted);
            if is_queued || is_stored || self.tree.has(&self.info_path("job_manager", job_id)) {
                components.push(self.component("job_manager", job_id, &firsts));
            }
        }

        components
    }

    fn component(&self, name: &str, job: Option<&str>, firsts: &FirstContenders<'_>) -> Component {
        let znode = self.info_path(name, job);
        let node = self.tree.get(&znode);
        let owner = node.as_ref().and_then(Znode::owner);
        let stat = node.as_ref().and_then(|node| node.stat);

        // Either one queue serves all components, or each component has its own.
        let shared = firsts.get(&(None, None));
        let first = shared.or_else(|| firsts.get(&(Some(name), job)));

        let data = node.as_ref().map(|node| node.data.bytes());
        let decoded = data
            .filter(|data| !data.is_empty())
            .map(|data| LeaderInfo::decode(&data));
        let (info, error) = match decoded {
            Some(Ok(info)) => (Some(info), None),
            Some(Err(error)) => (None, Some(error)),
            None => (None, None),
        };

        let is_denied = node.as_ref().is_some_and(Znode::is_denied);
        let state = if error.is_some() || is_denied {
            PublishState::Unreadable
        } else if info.is_none() {
            PublishState::Missing
        } else if first.is_some_and(|first| Some(first.owner) == owner) {
            PublishState::Ok
        } else {
            PublishState::ForeignOwner
        };

        Component {
            name: name.to_owned(),
            job: job.map(str::to_owned),
            znode,
            info,
            error,
            owner,
            since: stat.map(|stat| stat.mtime),
            version: stat.map(|stat| stat.version),
            latch: first.map(|first| first.latch.clone()),
            state,
        }
    }

    /// The directory of job graphs or execution plans.
    fn graphs(&self) -> String {
        let name = if self.layout.execution_plans {
            &self.names.execution_plans
        } else {
            &self.names.job_graphs
        };
        format!("{}/{name}", self.namespace)
    }

    /// The directory of the pointers to a job's checkpoints.
    fn checkpoints(&self, job: &str) -> String {
        if self.layout.jobs_directory {
            format!("{}/jobs/{job}/checkpoints", self.namespace)
        } else {
            format!("{}/{}/{job}", self.namespace, self.names.checkpoints)
        }
    }

    /// The ids of all jobs that have a node in the namespace, in order.
    fn job_ids(&self) -> Vec<String> {
        let child = |name: &str| format!("{}/{name}", self.namespace);
        let mut directories = vec![self.graphs(), child("jobs"), self.leader()];
        if !self.layout.jobs_directory {
            let names = [
                &self.names.checkpoints,
                &self.names.counter,
                &self.names.latch,
            ];
            directories.extend(names.map(|name| child(name)));
        }

        let nodes = directories
            .iter()
            .flat_map(|directory| self.tree.children(directory));
        let mut ids: Vec<String> = nodes
            .filter_map(|name| {
                let id = name.strip_prefix("job-").unwrap_or(&name);
                is_job_id(id).then(|| id.to_owned())
            })
            .collect();
        ids.sort();
        ids.dedup();
        ids
    }

    /// A job with its pointers.
    fn job(&self, id: String, texts: &mut Texts) -> Job {
        let graph_kind = if self.layout.execution_plans {
            FileKind::ExecutionPlan
        } else {
            FileKind::JobGraph
        };
        let graph = self.pointer(graph_kind, &format!("{}/{id}", self.graphs()), texts);

        let directory = self.checkpoints(&id);
        let names = self.tree.children(&directory);
        let mut checkpoints: Vec<Pointer> = Vec::with_capacity(names.len());
        for name in names {
            let znode = format!("{directory}/{name}");
            checkpoints.extend(self.pointer(FileKind::Checkpoint, &znode, texts));
        }
        checkpoints.sort_by_key(|pointer| pointer.checkpoint);

        let counter_path = if self.layout.jobs_directory {
            format!("{}/jobs/{id}/checkpoint_id_counter", self.namespace)
        } else {
            format!("{}/{}/{id}", self.namespace, self.names.counter)
        };
        let counter_node = self.tree.get(&counter_path);
        Job {
            id,
            graph,
            checkpoints,
            next_checkpoint: counter_node.and_then(|node| counter(&node.data.bytes())),
        }
    }

    fn pointer(&self, kind: FileKind, znode: &str, texts: &mut Texts) -> Option<Pointer> {
        let node = self.tree.get(znode)?;

        let checkpoint = if kind == FileKind::Checkpoint {
            znode.rsplit('/').next().and_then(|name| name.parse().ok())
        } else {
            None
        };

        let (mut locks, mut has_children) = (Vec::new(), false);
        self.tree.stats_below(znode, |_, stat| {
            has_children = true;
            locks.extend(stat.and_then(|stat| stat.session()));
        });

        Some(Pointer {
            kind,
            checkpoint,
            znode: texts.path(znode),
            locks: locks.into(),
            deleted: self.layout.locks_directory && !node.is_denied() && !has_children,
            written: node.stat.map_or(0, |stat| stat.mtime),
        })
    }
}
