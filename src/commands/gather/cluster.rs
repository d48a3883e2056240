//! Reads a cluster from ZooKeeper or Kubernetes, the leader's REST API and YARN, or replays a recorded
//! one.

use super::kubernetes::leader::LeaderQuestion;
use super::kubernetes::source::KubernetesAccess;
use super::rest_urls::rest_urls;
use super::{ClusterAccess, Context};
use crate::cluster::hosts::PublishedPort;
use crate::cluster::namespaces::namespaces;
use crate::cluster::place::ClusterLocation;
use crate::cluster::reading::{Connection, Live, Rest};
use crate::cluster::yarn::Yarn;
use crate::cluster::yarn::leader::PublishedLeader;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::cluster::{Cluster, hosts, snapshot};
use crate::commands::gather;
use crate::commands::host::Host;
use crate::error::Error;
use crate::flink::Version;
use crate::flink::target::Deployment;
use crate::io::limits::MAX_SNAPSHOT_BYTES;
use crate::io::yarn::Question;
use crate::io::zookeeper::ensemble::ZooKeeperSession;
use crate::io::{self, Runtimes, Started};
use std::path::Path;
use std::rc::Rc;
use std::time::Duration;

/// How often the znodes are read again while some are missing. In a healthy failover, that takes
/// only a moment.
const MOST_READINGS: usize = 8;

/// A cluster that was read, with its configuration.
#[derive(Debug)]
pub(crate) struct Reading {
    pub(crate) live: Live,
    pub(crate) cluster: Cluster,
    /// The Flink version, if the user, the leader or a FlinkDeployment says it.
    pub(crate) version: Option<Version>,
    /// What the configuration says.
    pub(crate) context: Context,
    /// Other clusters below the root, if this one is absent.
    pub(crate) neighbours: Vec<String>,
    /// Questions to the leader and to YARN that are not answered yet.
    pending: Option<PendingQuestions>,
    /// The closed ZooKeeper session. It is dropped last, because that waits for the server's
    /// answer.
    _ensemble: Option<ZooKeeperSession>,
}

/// Questions to the leader's REST API and to YARN that are not answered yet.
#[derive(Debug)]
struct PendingQuestions {
    runtimes: Rc<Runtimes>,
    questions: Questions,
    rest: Option<Started<Rest>>,
    yarn: Option<Started<Yarn>>,
}

/// What the leader and YARN are asked.
#[derive(Debug)]
struct Questions {
    /// The URL of the leader's REST API, and the ports that the leader publishes.
    leader: Option<(String, Vec<PublishedPort>)>,
    /// The REST URLs of the JobManagers that the configuration names.
    job_managers: Vec<String>,
    yarn: Option<Question>,
    timeout: Duration,
}

impl PendingQuestions {
    /// Asks YARN, if the cluster runs there, and the leader, if `asks_rest` is true.
    fn start(
        access: &ClusterAccess,
        cluster: &Cluster,
        context: &Context,
        asks_rest: bool,
        runtimes: Rc<Runtimes>,
        host: &Host<'_>,
    ) -> Result<Self, Error> {
        // The conf/masters that Flink ships names a JobManager that does not exist on YARN or
        // Kubernetes.
        let has_masters = context.masters.is_some()
            && matches!(
                context.deployment,
                Deployment::Standalone | Deployment::Unknown
            );
        let job_managers = if has_masters {
            rest_urls(context)
        } else {
            Vec::new()
        };

        let published = PublishedLeader::of(cluster);
        let questions = Questions {
            yarn: gather::question(access, context, published, asks_rest, host)?,
            leader: hosts::leader(cluster).filter(|_| asks_rest),
            job_managers,
            timeout: access.timeout,
        };
        Ok(Self::ask(questions, runtimes))
    }

    fn ask(questions: Questions, runtimes: Rc<Runtimes>) -> Self {
        let (yarn, leader) = (questions.yarn.clone(), questions.leader.clone());
        let (job_managers, timeout) = (questions.job_managers.clone(), questions.timeout);

        Self {
            yarn: yarn.map(|question| runtimes.start(io::yarn::ask(question))),
            rest: leader.map(|(url, ports)| {
                runtimes.start(io::rest::probe::leader(url, ports, job_managers, timeout))
            }),
            questions,
            runtimes,
        }
    }

    /// Waits for the answers, and adds them to `live`. If only YARN's proxy reaches the leader, the
    /// questions are asked once more.
    fn finish(self, live: &mut Live) {
        let (runtimes, timeout) = (&self.runtimes, self.questions.timeout);
        let late = || Some("no answer within the time limit".to_owned());

        if let (Some(answer), Some((url, _))) = (self.rest, &self.questions.leader) {
            // The error says that its jobs are not known. Without it, there would seem to be none.
            let rest = runtimes.finish(timeout * 3, answer);
            live.rest = Some(rest.unwrap_or_else(|_| Rest {
                url: url.clone(),
                error: late(),
                ..Rest::default()
            }));
        }

        if let Some(answer) = self.yarn {
            let yarn = runtimes.finish(timeout * 6, answer);
            live.yarn = Some(yarn.unwrap_or_else(|_| Yarn {
                error: late(),
                ..Yarn::default()
            }));
        }

        if let Some((url, proxy)) = refusing_leader_and_proxy(live) {
            let switching = io::rest::probe::switch_to_proxy(url, proxy, timeout);
            if runtimes.run(timeout * 2, switching) == Ok(true) {
                Self::ask(self.questions, self.runtimes).finish(live);
            }
        }
    }
}

/// The URL of a leader on YARN that may refuse only this machine, and that of YARN's proxy for it.
fn refusing_leader_and_proxy(live: &Live) -> Option<(String, String)> {
    let (rest, yarn) = (live.rest.as_ref()?, live.yarn.as_ref()?);
    // A leader that hangs would let the proxy wait, too. Secured networks often drop requests.
    let may_refuse = rest.alive || rest.gone || yarn.is_secured;
    let proxy = yarn
        .proxy_url()
        .filter(|_| rest.error.is_some() && may_refuse)?;
    Some((rest.url.clone(), proxy))
}

impl Reading {
    /// A reading without pending questions. `flink_version` is the version that the user set.
    pub(crate) fn of(live: Live, context: Context, flink_version: Option<Version>) -> Self {
        let cluster = read_cluster(&live, flink_version);
        let is_absent = !live.tree.has(&live.place.namespace);
        let neighbours = match &live.kubernetes {
            _ if !is_absent => Vec::new(),
            Some(reading) => reading.other_clusters.clone(),
            None => namespaces(&live.tree, &live.place),
        };

        Self {
            version: known_version(&live, flink_version),
            live,
            cluster,
            context,
            neighbours,
            pending: None,
            _ensemble: None,
        }
    }

    /// Waits for the answers of the leader and of YARN, if they were asked.
    pub(crate) fn await_answers(&mut self, access: &ClusterAccess) {
        let Some(pending) = self.pending.take() else {
            return;
        };

        pending.finish(&mut self.live);
        self.version = known_version(&self.live, access.flink_version);
        if self.cluster.detected.certain().is_none() {
            self.cluster = read_cluster(&self.live, access.flink_version);
        }
    }
}

/// `flink_version`, else the version that the leader reports, else that of the FlinkDeployment.
fn known_version(live: &Live, flink_version: Option<Version>) -> Option<Version> {
    let reported = || Version::of_release(live.rest.as_ref()?.flink_version.as_deref()?);
    let declared = || live.kubernetes.as_ref()?.declared_version();
    flink_version.or_else(reported).or_else(declared)
}

/// The cluster in a reading. If its znodes fit several Flink versions, the known version decides.
fn read_cluster(live: &Live, flink_version: Option<Version>) -> Cluster {
    let version = known_version(live, flink_version);
    if let Some(reading) = &live.kubernetes {
        let mut cluster = Cluster::of_config_maps(reading, live.at_ms, version);
        add_checkpoint_times(&mut cluster, live.rest.as_ref());
        return cluster;
    }
    Cluster::read(
        &live.tree,
        &live.place.namespace,
        &live.place.names,
        version,
    )
}

/// A ConfigMap does not say when a checkpoint was completed, but the leader does.
fn add_checkpoint_times(cluster: &mut Cluster, rest: Option<&Rest>) {
    for rest_job in rest.iter().flat_map(|rest| &rest.jobs) {
        let job = cluster.jobs.iter_mut().find(|job| job.id == rest_job.id);
        let mut pointers = job.into_iter().flat_map(|job| &mut job.checkpoints);
        // The leader may repeat an answer from before the last checkpoint.
        let pointer = pointers.rfind(|pointer| pointer.checkpoint.is_some() && !pointer.deleted);
        if let Some((pointer, at_ms)) = pointer.zip(rest_job.checkpoint_at)
            && rest_job.checkpoint <= pointer.checkpoint.map(|id| id.saturating_add(1))
        {
            pointer.written = at_ms;
        }
    }
}

/// The names of the nodes directly below the root.
pub(crate) fn root_children(
    context: &Context,
    access: &ClusterAccess,
) -> Result<Vec<String>, Error> {
    let runtimes = Rc::new(Runtimes::new()?);
    let options = access.zookeeper_options();
    let mut ensemble = ZooKeeperSession::open(&runtimes, &context.place, options, None)?;
    ensemble.children(&context.place.root)
}

/// Those of the znodes that exist.
pub(super) fn existing_znodes<'a>(
    access: &ClusterAccess,
    paths: &[&'a str],
) -> Result<Vec<&'a str>, Error> {
    let place = &access.root()?.place;
    let runtimes = Rc::new(Runtimes::new()?);
    let options = access.zookeeper_options();
    let mut ensemble = ZooKeeperSession::open(&runtimes, place, options, None)?;

    let mut existing = Vec::new();
    for path in paths {
        let (parent, name) = path.rsplit_once('/').unwrap_or(("", path));
        let parent = if parent.is_empty() { "/" } else { parent };
        if ensemble.children(parent)?.iter().any(|child| child == name) {
            existing.push(*path);
        }
    }
    Ok(existing)
}

/// Reads the znodes for the first time, and the connections of the ZooKeeper servers. The
/// connections show the addresses of standby JobManagers, which are written to no znode.
fn read_znodes(
    runtimes: &Rc<Runtimes>,
    place: &ClusterLocation,
    access: &ClusterAccess,
) -> Result<(ZooKeeperSession, ZnodeTree, Vec<Connection>), Error> {
    let options = access.zookeeper_options();
    let members = match ZooKeeperSession::open_and_read(runtimes, place, options) {
        Ok(reading) => return Ok(reading),
        Err(members) => members,
    };

    let mut ensemble = ZooKeeperSession::open(runtimes, place, options, members)?;
    let connections = io::zookeeper::members::connections(place.members.clone(), access.timeout);
    let connections = runtimes.start(connections);
    let tree = ensemble.subtree(&place.namespace)?;
    let connections = runtimes.finish(access.timeout, connections);
    Ok((ensemble, tree, connections.unwrap_or_default()))
}

/// Reads a cluster, or replays a recorded one.
pub(crate) fn read(
    access: &ClusterAccess,
    asks_rest: bool,
    host: &mut Host<'_>,
) -> Result<Reading, Error> {
    let mut reading = begin(access, asks_rest, host)?;
    reading.await_answers(access);
    Ok(reading)
}

/// Reads a cluster like [`read`], but does not wait for the answers of the leader's REST API and of
/// YARN. [`Reading::await_answers`] does that.
pub(crate) fn begin(
    access: &ClusterAccess,
    asks_rest: bool,
    host: &mut Host<'_>,
) -> Result<Reading, Error> {
    if let Some(kubernetes) = &access.kubernetes {
        return read_config_maps(access, kubernetes, asks_rest);
    }
    if let Some(file) = &access.recording {
        return replay(file, access, asks_rest);
    }

    let context = access.cluster()?.clone();
    let runtimes = Rc::new(Runtimes::new()?);
    let (mut ensemble, tree, connections) = read_znodes(&runtimes, &context.place, access)?;

    // This adds the servers that the configuration leaves out to `ensemble.members`.
    let surroundings = ensemble.surroundings();
    let mut live = Live {
        masters: context.master_hosts(),
        members: ensemble.members.clone(),
        surroundings,
        granted_ms: ensemble.session_timeout_ms,
        tree,
        ..Live::empty((host.now)(), context.place.clone(), context.deployment)
    };

    let is_absent = !live.tree.has(&live.place.namespace);
    let cluster = read_until_complete(&mut live, &mut ensemble, &runtimes, access.flink_version)?;
    let neighbours = if is_absent {
        ensemble.existing_clusters(&context.place)?
    } else {
        Vec::new()
    };
    ensemble.close();
    if !cluster.denied.is_empty() {
        live.surroundings.denied_user = Some(ensemble.user());
    }

    let sessions = cluster.sessions(&live.tree);
    let is_own = |connection: &Connection| sessions.contains(&connection.session);
    live.connections = connections.into_iter().filter(is_own).collect();
    live.disconnected = disconnected(&live, &cluster, &runtimes, access.timeout);

    let pending = PendingQuestions::start(access, &cluster, &context, asks_rest, runtimes, host)?;
    let mut reading = Reading {
        version: access.flink_version,
        live,
        cluster,
        context,
        neighbours,
        pending: Some(pending),
        _ensemble: Some(ensemble),
    };

    if reading.cluster.detected.certain().is_none() {
        // Only the leader can say which Flink version it is.
        reading.await_answers(access);
    }
    Ok(reading)
}

/// Reads a cluster on Kubernetes, and asks its leader.
fn read_config_maps(
    access: &ClusterAccess,
    kubernetes: &KubernetesAccess,
    asks_rest: bool,
) -> Result<Reading, Error> {
    let (context, timeout) = (access.storage()?, access.timeout);
    let runtimes = Runtimes::new()?;
    let read = || {
        let (reading, at_ms) = kubernetes.read(&runtimes, timeout)?;
        let mut live = Live::empty(at_ms, context.place.clone(), context.deployment);
        live.set_kubernetes(reading);
        let cluster = read_cluster(&live, access.flink_version);
        Ok::<_, Error>((live, cluster))
    };

    let (mut live, mut cluster) = read()?;
    // A new leader publishes its addresses a moment after it has taken the lease.
    if kubernetes.api.is_some() && !cluster.main_queue().is_empty() && !cluster.is_complete() {
        runtimes.pause(Duration::from_secs(2));
        (live, cluster) = read()?;
    }

    let reading = live.kubernetes.as_ref().filter(|_| asks_rest);
    if let Some(question) = reading.and_then(|own| LeaderQuestion::new(kubernetes, own, &cluster)) {
        let answer = runtimes.run(timeout * 5, question.ask(timeout));
        live.rest = Some(answer.unwrap_or_else(|_| Rest {
            url: hosts::leader(&cluster).unwrap_or_default().0,
            error: Some("no answer within the time limit".to_owned()),
            ..Rest::default()
        }));
    }
    Ok(Reading::of(live, context.clone(), access.flink_version))
}

/// The ZooKeeper sessions of standby JobManagers that are connected to no ZooKeeper server. Empty
/// if not every server lists its connections.
fn disconnected(live: &Live, cluster: &Cluster, runtimes: &Runtimes, step: Duration) -> Vec<i64> {
    let standbys = cluster.main_queue().into_iter().skip(1).map(|c| c.owner);
    let is_listed = |all: &[Connection], session: i64| all.iter().any(|c| c.session == session);
    let mut missing: Vec<i64> = standbys
        .filter(|session| !is_listed(&live.connections, *session))
        .collect();

    // A JobManager that has just lost its connection needs a moment to find another server.
    for pause in [Duration::ZERO, io::facts::RECONNECTS] {
        if missing.is_empty() || live.connections.is_empty() || !live.knows_every_server() {
            return Vec::new();
        }
        runtimes.pause(pause);

        let servers = live.members.iter().map(|m| (m.host.clone(), m.port));
        let request = io::zookeeper::members::connections_by_server(servers.collect(), None, step);
        let answers = runtimes.run(step * 2, request).unwrap_or_default();
        let all_answers: Option<Vec<Vec<Connection>>> = answers.into_iter().collect();
        let Some(by_server) = all_answers.filter(|answers| !answers.is_empty()) else {
            return Vec::new();
        };
        let connections = by_server.concat();
        missing.retain(|session| !is_listed(&connections, *session));
    }
    missing
}

/// Reads the znodes again while something is missing.
fn read_until_complete(
    live: &mut Live,
    ensemble: &mut ZooKeeperSession,
    runtimes: &Runtimes,
    flink_version: Option<Version>,
) -> Result<Cluster, Error> {
    let namespace = live.place.namespace.clone();
    let mut cluster = read_cluster(live, flink_version);
    if !live.tree.has(&namespace) || cluster.unreadable_election_node().is_some() {
        return Ok(cluster);
    }

    let mut pause = Duration::from_secs(2);
    for _ in 0..MOST_READINGS {
        // Two JobManagers that both lead delete each other's addresses many times a second. A
        // single reading may show neither address.
        let has_rivals = cluster.queue.len() > 1 && !cluster.has_two_leaders();
        let is_first = pause >= Duration::from_secs(1);
        if cluster.is_complete() || !(is_first || has_rivals) {
            break;
        }

        runtimes.pause(pause);
        // Both readings together would take twice the memory.
        drop(cluster);
        live.tree = ZnodeTree::default();
        live.tree = ensemble.subtree(&namespace)?;
        cluster = read_cluster(live, flink_version);
        pause = Duration::from_millis(100);
    }
    Ok(cluster)
}

/// Reads a recorded cluster.
pub(crate) fn read_recording(file: &str) -> Result<Live, Error> {
    let help = "name a file that fctl snapshot wrote";
    let wrong = |reason| Error::path(file, reason, help);

    let mut reader = snapshot::SnapshotReader::default();
    for line in io::lines(Path::new(file), MAX_SNAPSHOT_BYTES, help)? {
        reader.line(&line?).map_err(wrong)?;
    }
    reader.finish().map_err(wrong)
}

fn replay(file: &str, access: &ClusterAccess, has_rest: bool) -> Result<Reading, Error> {
    let mut live = read_recording(file)?;
    live.rest = live.rest.filter(|_| has_rest);
    let context = access.recorded(&live, file);
    Ok(Reading::of(live, context, access.flink_version))
}
