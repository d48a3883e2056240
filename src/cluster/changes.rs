//! What changed between two readings of a cluster: leaders, standby JobManagers, TaskManagers and
//! jobs.

use super::address::authority;
use super::hosts::HostEvidence;
use super::kubernetes::lease_watch::{LeaseLoss, LeaseWatch};
use super::reading::Rest;
use super::zookeeper::znode::session;
use super::{Cluster, Component};
use serde::Serialize;
use std::collections::BTreeMap;

/// A leader of a component: its session, and the address that it publishes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Leader {
    #[serde(with = "session")]
    pub session: i64,
    /// Host and port: of the REST API if it is known, or else of the RPC endpoint.
    pub address: String,
}

/// Why a component lost its leader.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LeaderLossReason {
    /// The process of the leader ended before its ZooKeeper session did.
    Crash,
    /// The ZooKeeper session ended, and fctl did not see the process end before: it was stopped or
    /// moved, or it lost ZooKeeper.
    SessionEnded,
    /// A switchover was running.
    Switchover,
    /// The reasons of a cluster on Kubernetes.
    #[serde(untagged)]
    Lease(LeaseLoss),
}

impl LeaderLossReason {
    pub const fn words(self) -> &'static str {
        match self {
            Self::Crash => "it crashed",
            Self::SessionEnded => "its ZooKeeper session ended",
            Self::Switchover => "a switchover by fctl",
            Self::Lease(loss) => loss.text(),
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "event", rename_all = "kebab-case")]
pub enum ChangeKind {
    /// The first reading, with which later ones are compared.
    Watching,
    /// The ports of the leader refuse connections: its process has ended, but its ZooKeeper session
    /// has not.
    LeaderDead {
        from: Leader,
    },
    /// The leader does not respond. It may still be alive.
    LeaderSilent {
        from: Leader,
        cause: String,
    },
    /// The leader responds again.
    LeaderAnswers {
        from: Leader,
    },
    /// The component has no published leader any more.
    LeaderLost {
        from: Leader,
        reason: LeaderLossReason,
    },
    /// The component has a leader again, or another one.
    LeaderElected {
        /// The leader before, if fctl has seen it.
        from: Option<Leader>,
        to: Leader,
        /// Milliseconds without a working leader. `None` if fctl did not see when that began.
        #[serde(rename = "without_leader_ms")]
        without_ms: Option<i64>,
        reason: LeaderLossReason,
    },
    StandbyJoined {
        #[serde(with = "session")]
        session: i64,
    },
    /// A session left the queue without having been the leader.
    StandbyLeft {
        #[serde(with = "session")]
        session: i64,
    },
    /// The leader has lost TaskManagers: how many, and how many it still has.
    TaskManagersGone {
        lost: i64,
        left: i64,
    },
    /// The leader has as many TaskManagers as before again.
    TaskManagersBack {
        count: i64,
    },
    JobAdded {
        job: String,
    },
    JobRemoved {
        job: String,
    },
    /// fctl lost its connection to ZooKeeper or to the Kubernetes API server.
    Disconnected {
        cause: String,
    },
    /// fctl is connected again.
    Reconnected {
        /// For how long fctl saw no changes, in milliseconds.
        unseen_ms: i64,
        /// True if the session of fctl had expired, so that it opened a new one.
        new_session: bool,
    },
}

/// One change, with its time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterChange {
    /// When fctl saw the change, in milliseconds since 1970, by the clock of this machine.
    #[serde(skip)]
    pub at_ms: i64,
    #[serde(flatten)]
    pub what: ChangeKind,
    /// The component, where each one is elected by itself (up to 1.14).
    pub component: Option<String>,
}

impl ClusterChange {
    /// True for changes that `leader history` keeps.
    pub const fn is_leadership(&self) -> bool {
        matches!(
            self.what,
            ChangeKind::LeaderLost { .. } | ChangeKind::LeaderElected { .. }
        )
    }
}

/// Compares each reading of a cluster with the one before.
#[derive(Debug, Default)]
pub struct Watcher {
    /// What the last reading showed.
    last: Option<WatchedState>,
    /// Components that have lost their leader and have no new one yet.
    lost: BTreeMap<String, LostLeader>,
    /// When the connection to ZooKeeper was lost, while it is.
    disconnected_ms: Option<i64>,
    /// How the leader was when it was last asked.
    pulse: Option<Pulse>,
    /// The last leader whose process had ended. `pulse` cannot keep it: the next leader may be
    /// asked before its election is reported.
    dead_leader: Option<Pulse>,
    /// Of the leader that was last asked.
    task_managers: Option<TaskManagerCount>,
    /// A session that publishes its dispatcher, but not its REST server yet.
    starting_leader: Option<StartingLeader>,
    /// On Kubernetes, the lease of each component.
    leases: BTreeMap<String, LeaseWatch>,
}

#[derive(Debug)]
struct LostLeader {
    since_ms: i64,
    leader: Option<Leader>,
}

#[derive(Debug, Clone, Copy)]
struct StartingLeader {
    session: i64,
    since_ms: i64,
}

/// How many TaskManagers a leader has.
#[derive(Debug, Clone, Copy)]
struct TaskManagerCount {
    /// The session of the leader.
    session: i64,
    now: i64,
    /// How many it had before it lost any.
    complete: i64,
}

/// Whether a leader responded when it was asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LeaderLife {
    Answers,
    Silent,
    /// Its ports refuse connections: its process has ended.
    Gone,
}

/// Whether a leader responds, and since when that is so.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pulse {
    pub session: i64,
    pub life: LeaderLife,
    /// In milliseconds since 1970.
    pub since_ms: i64,
}

/// How long fctl waits for the REST address of a new leader before it reports its RPC address, in
/// milliseconds.
const REST_ADDRESS_WAIT_MS: i64 = 1_000;

/// The part of a reading that is compared.
#[derive(Debug, Clone, PartialEq, Eq)]
struct WatchedState {
    /// Leaders by component. Where one queue serves all components, there is one entry with an
    /// empty name.
    leaders: BTreeMap<String, Option<Leader>>,
    /// The znodes of their leader information, by component.
    znodes: BTreeMap<String, String>,
    /// The id beside each published address, by component.
    election_ids: BTreeMap<String, String>,
    /// The sessions in the main queue.
    queue: Vec<i64>,
    /// Job ids.
    jobs: Vec<String>,
}

impl WatchedState {
    fn new(cluster: &Cluster) -> Self {
        let is_single = cluster.is_single_election();
        let components = cluster.components.iter();
        let watched = components.filter(|c| !is_single || c.name == "dispatcher");

        let (mut leaders, mut znodes) = (BTreeMap::new(), BTreeMap::new());
        let mut election_ids = BTreeMap::new();
        for component in watched {
            let name = match &component.job {
                _ if is_single => String::new(),
                None => component.name.clone(),
                Some(job) => format!("job {job}"),
            };
            if let Some(info) = &component.info {
                election_ids.insert(name.clone(), info.session.clone().unwrap_or_default());
            }
            znodes.insert(name.clone(), component.znode.clone());
            leaders.insert(name, published_leader(cluster, component));
        }

        let mut queue: Vec<i64> = cluster.main_queue().iter().map(|c| c.owner).collect();
        queue.dedup();
        Self {
            leaders,
            znodes,
            election_ids,
            queue,
            jobs: cluster.jobs.iter().map(|job| job.id.clone()).collect(),
        }
    }

    fn is_leader(&self, session: i64) -> bool {
        let mut leaders = self.leaders.values().flatten();
        leaders.any(|leader| leader.session == session)
    }
}

/// The leader of a component, if it has published an address.
fn published_leader(cluster: &Cluster, component: &Component) -> Option<Leader> {
    let info = component.info.as_ref()?;
    let session = component.owner?;
    let evidence = HostEvidence {
        cluster,
        connections: &[],
        masters: &[],
    };

    // Where one queue serves all components, the leader also has the REST server.
    let rest_address = if cluster.is_single_election() {
        evidence.published(session)
    } else {
        None
    };
    Some(Leader {
        session,
        address: rest_address
            .unwrap_or_else(|| authority(&info.address))
            .to_owned(),
    })
}

impl Watcher {
    /// Takes the answer of the leader's REST API. Returns a change if the leader responds again, or
    /// does not respond any more.
    pub fn update_pulse(&mut self, rest: &Rest, session: i64, at_ms: i64) -> Option<ClusterChange> {
        let life = if rest.gone {
            LeaderLife::Gone
        } else if rest.alive || rest.error.is_none() {
            LeaderLife::Answers
        } else {
            LeaderLife::Silent
        };
        let before = self.pulse.filter(|pulse| pulse.session == session);
        if before.is_some_and(|before| before.life == life) {
            return None;
        }

        let pulse = Pulse {
            session,
            life,
            since_ms: at_ms,
        };
        self.pulse = Some(pulse);
        if life == LeaderLife::Gone {
            self.dead_leader = Some(pulse);
        } else if self.dead_leader.is_some_and(|dead| dead.session == session) {
            self.dead_leader = None;
        }

        let from = Leader {
            session,
            address: authority(&rest.url).to_owned(),
        };
        let what = match life {
            LeaderLife::Gone => ChangeKind::LeaderDead { from },
            LeaderLife::Silent => ChangeKind::LeaderSilent {
                from,
                cause: rest.error.clone().unwrap_or_default(),
            },
            // The first answer of a leader is not a change.
            LeaderLife::Answers => before.map(|_| ChangeKind::LeaderAnswers { from })?,
        };
        Some(cluster_change(at_ms, what))
    }

    /// Takes the number of TaskManagers of the leader. Returns a change if it has lost some, or has
    /// all of them again. A new leader learns of them one by one, which is not a change.
    pub fn update_task_managers(
        &mut self,
        rest: &Rest,
        session: i64,
        at_ms: i64,
    ) -> Option<ClusterChange> {
        let now = rest.task_managers.filter(|_| rest.error.is_none())?;
        let before = self.task_managers.filter(|count| count.session == session);
        let complete = before.map_or(now, |before| before.complete.max(now));
        self.task_managers = Some(TaskManagerCount {
            session,
            now,
            complete,
        });

        let before = before?;
        let what = if now < before.now {
            ChangeKind::TaskManagersGone {
                lost: before.now.saturating_sub(now),
                left: now,
            }
        } else if before.now < before.complete && now >= before.complete {
            ChangeKind::TaskManagersBack { count: now }
        } else {
            return None;
        };
        Some(cluster_change(at_ms, what))
    }

    /// Whether the leader responds, and since when that is so.
    pub fn pulse(&self) -> Option<Pulse> {
        self.pulse
    }

    /// Takes the path of a deleted znode. If it was leader information, its component has no leader
    /// from now on.
    pub fn znode_deleted(&mut self, znode: &str, at_ms: i64) {
        let Some(last) = &self.last else { return };
        for (component, _) in last.znodes.iter().filter(|(_, path)| *path == znode) {
            let leader = last.leaders.get(component).cloned().flatten();
            self.lost.entry(component.clone()).or_insert(LostLeader {
                since_ms: at_ms,
                leader,
            });
        }
    }

    /// The connection to ZooKeeper is lost.
    pub fn disconnected(&mut self, cause: &str, at_ms: i64) -> Option<ClusterChange> {
        if self.disconnected_ms.is_some() {
            return None;
        }
        self.disconnected_ms = Some(at_ms);
        self.leases.values_mut().for_each(LeaseWatch::interrupt);
        let cause = cause.to_owned();
        Some(cluster_change(at_ms, ChangeKind::Disconnected { cause }))
    }

    /// The connection to ZooKeeper is back.
    pub fn connected(&mut self, new_session: bool, at_ms: i64) -> Option<ClusterChange> {
        let since_ms = self.disconnected_ms.take()?;
        let what = ChangeKind::Reconnected {
            unseen_ms: at_ms - since_ms,
            new_session,
        };
        Some(cluster_change(at_ms, what))
    }

    /// Takes a new reading. Returns what changed since the last one.
    pub fn update(&mut self, cluster: &Cluster, at_ms: i64) -> Vec<ClusterChange> {
        let mut now = WatchedState::new(cluster);
        self.update_leases(cluster, &mut now);
        if cluster.is_single_election() {
            self.wait_for_rest_address(cluster, &mut now, at_ms);
        }
        let Some(before) = self.last.replace(now.clone()) else {
            return vec![cluster_change(at_ms, ChangeKind::Watching)];
        };

        let mut changes = Vec::new();
        for (name, leader) in &now.leaders {
            let old_leader = before.leaders.get(name).cloned().flatten();
            for what in self.leader_changes(name, old_leader, leader.clone(), at_ms) {
                changes.push(ClusterChange {
                    at_ms,
                    component: (!name.is_empty()).then(|| name.clone()),
                    what,
                });
            }
        }

        // ConfigMaps do not show standby JobManagers.
        let mut others = match cluster.kubernetes {
            Some(_) => Vec::new(),
            None => self.standby_changes(&before, &now),
        };
        others.extend(job_changes(&before, &now));
        changes.extend(others.into_iter().map(|what| cluster_change(at_ms, what)));
        changes
    }

    /// Follows the leases of a cluster on Kubernetes. Removes a leader from `now` while the address is
    /// still that of the leader before.
    fn update_leases(&mut self, cluster: &Cluster, now: &mut WatchedState) {
        let Some(kubernetes) = &cluster.kubernetes else {
            return;
        };
        self.leases.retain(|name, _| now.znodes.contains_key(name));

        for (name, path) in &now.znodes {
            let lease = kubernetes.leases.iter().find(|(own, _)| own == path);
            let watch = self.leases.entry(name.clone()).or_default();
            let election_id = now.election_ids.get(name).map(String::as_str);
            watch.update(lease.map(|(_, lease)| lease), election_id);
            if watch.has_no_leader() {
                now.leaders.insert(name.clone(), None);
            }
        }
    }

    /// A new leader publishes one component after the other. To report it with its REST address,
    /// this removes it from `now` until that is published, at most for [`REST_ADDRESS_WAIT_MS`]. A
    /// leader that was reported before keeps its address.
    fn wait_for_rest_address(&mut self, cluster: &Cluster, now: &mut WatchedState, at_ms: i64) {
        let Some(leader) = now.leaders.get_mut("").and_then(Option::take) else {
            self.starting_leader = None;
            return;
        };
        let session = leader.session;
        let rest_server = cluster.component("rest_server");
        let has_rest_address =
            rest_server.is_some_and(|c| c.owner == Some(session) && c.info.is_some());

        let last_leader = self.last.as_ref().and_then(|last| last.leaders.get(""));
        let last_reported = last_leader.cloned().flatten();
        let reported = last_reported.filter(|reported| reported.session == session);
        let starting = self.starting_leader.filter(|s| s.session == session);
        let since_ms = starting.map_or(at_ms, |starting| starting.since_ms);

        let shown = if has_rest_address {
            Some(leader)
        } else if reported.is_some() {
            reported
        } else if at_ms - since_ms >= REST_ADDRESS_WAIT_MS {
            Some(leader)
        } else {
            None
        };
        self.starting_leader = shown
            .is_none()
            .then_some(StartingLeader { session, since_ms });
        now.leaders.insert(String::new(), shown);
    }

    /// What changed for the leader of one component.
    fn leader_changes(
        &mut self,
        component: &str,
        old: Option<Leader>,
        new: Option<Leader>,
        at_ms: i64,
    ) -> Vec<ChangeKind> {
        match (old, new) {
            (Some(from), None) => {
                let lost = self.lost.entry(component.to_owned());
                lost.or_insert_with(|| LostLeader {
                    since_ms: at_ms,
                    leader: Some(from.clone()),
                });
                let reason = self.reason(component, Some(&from));
                vec![ChangeKind::LeaderLost { from, reason }]
            }

            (None, Some(to)) => {
                let lost = self.lost.remove(component);
                let lost_ms = lost.as_ref().map(|lost| lost.since_ms);
                let from = lost.and_then(|lost| lost.leader);
                vec![self.leader_elected(component, from, to, lost_ms, at_ms)]
            }

            (Some(from), Some(to)) if from.session != to.session => {
                let lost_ms = self.lost.remove(component).map(|lost| lost.since_ms);
                let mut changes = Vec::new();
                // The leader changed between two readings. Its loss is a change of its own only if
                // fctl saw the process end, or the znode being deleted.
                if lost_ms.is_some() || self.died_ms(Some(&from)).is_some() {
                    changes.push(ChangeKind::LeaderLost {
                        from: from.clone(),
                        reason: self.reason(component, Some(&from)),
                    });
                }
                changes.push(self.leader_elected(component, Some(from), to, lost_ms, at_ms));
                changes
            }

            (Some(_), Some(_)) => {
                // The same leader may have deleted its information and written it again.
                self.lost.remove(component);
                Vec::new()
            }

            (None, None) => Vec::new(),
        }
    }

    /// The change for a new leader. `lost_ms` is when fctl saw that the component had no leader.
    fn leader_elected(
        &self,
        component: &str,
        from: Option<Leader>,
        to: Leader,
        lost_ms: Option<i64>,
        at_ms: i64,
    ) -> ChangeKind {
        let since_ms = self.died_ms(from.as_ref()).or(lost_ms);
        // A leader has stopped working long before its lease runs out.
        let unrenewed_ms = self
            .leases
            .get(component)
            .and_then(|lease| lease.unrenewed_ms);

        ChangeKind::LeaderElected {
            reason: self.reason(component, from.as_ref()),
            from,
            to,
            without_ms: since_ms.map(|since_ms| at_ms - since_ms).max(unrenewed_ms),
        }
    }

    /// JobManagers that joined or left the queue. Those that lead are left out.
    fn standby_changes(&self, before: &WatchedState, now: &WatchedState) -> Vec<ChangeKind> {
        let was_lost = |session: i64| {
            let mut leaders = self.lost.values().filter_map(|lost| lost.leader.as_ref());
            leaders.any(|leader| leader.session == session)
        };
        let mut changes = Vec::new();

        for &session in now.queue.iter().filter(|s| !before.queue.contains(s)) {
            // The first in the queue is about to become the leader.
            if !now.is_leader(session) && now.queue.first() != Some(&session) {
                changes.push(ChangeKind::StandbyJoined { session });
            }
        }
        for &session in before.queue.iter().filter(|s| !now.queue.contains(s)) {
            if !before.is_leader(session) && !was_lost(session) {
                changes.push(ChangeKind::StandbyLeft { session });
            }
        }

        changes
    }

    fn reason(&self, component: &str, leader: Option<&Leader>) -> LeaderLossReason {
        if self.died_ms(leader).is_some() {
            LeaderLossReason::Crash
        } else if let Some(lease) = self.leases.get(component) {
            LeaderLossReason::Lease(lease.loss)
        } else {
            LeaderLossReason::SessionEnded
        }
    }

    /// When the process of this leader ended, if fctl saw that before there was another leader.
    fn died_ms(&self, leader: Option<&Leader>) -> Option<i64> {
        let dead = self.dead_leader?;
        (leader?.session == dead.session).then_some(dead.since_ms)
    }
}

fn job_changes(before: &WatchedState, now: &WatchedState) -> Vec<ChangeKind> {
    let new_jobs = now.jobs.iter().filter(|job| !before.jobs.contains(job));
    let added = new_jobs.map(|job| ChangeKind::JobAdded { job: job.clone() });
    let old_jobs = before.jobs.iter().filter(|job| !now.jobs.contains(job));
    let removed = old_jobs.map(|job| ChangeKind::JobRemoved { job: job.clone() });
    added.chain(removed).collect()
}

/// A change that belongs to no single component.
fn cluster_change(at_ms: i64, what: ChangeKind) -> ClusterChange {
    ClusterChange {
        at_ms,
        component: None,
        what,
    }
}
