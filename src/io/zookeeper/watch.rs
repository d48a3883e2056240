//! Follows a namespace: waits for changes in ZooKeeper, and reads the namespace again after each.

use super::connect::{self, Purpose};
use super::failure::ZooKeeperFailure;
use super::members;
use super::subtree::subtree;
use crate::cluster::place::ClusterLocation;
use crate::cluster::reading::Member;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::cluster::zookeeper::znode::{Stat, latch_sequence};
use crate::io::now_ms;
use crate::io::watch::{Timed, WatchEvent};
use futures::StreamExt as _;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::sync::mpsc::Sender;
use tokio::time::Instant;
use zookeeper_client::{
    AddWatchMode, Client, EventType, OneshotWatcher, PersistentWatcher, SessionState, WatchedEvent,
};

/// After a change, fctl waits this long for further changes, and then reads the namespace once for
/// all of them.
const SETTLE: Duration = Duration::from_millis(15);
/// The same for changes of checkpoints, which come often.
const SETTLE_CHECKPOINTS: Duration = Duration::from_secs(1);
/// The namespace is read at least this often, because an event may be lost.
const MAX_AGE: Duration = Duration::from_secs(30);
/// Pause between two attempts to connect.
const PAUSE: Duration = Duration::from_secs(1);

/// Follows the namespace until the listener is gone. Each step takes at most `step_limit`.
pub async fn follow(
    place: ClusterLocation,
    step_limit: Duration,
    session_timeout: Duration,
    out: Sender<Timed>,
) {
    loop {
        let cause = match follow_once(&place, step_limit, session_timeout, &out).await {
            Ended::ListenerGone => return,
            Ended::Lost(cause) => cause,
        };

        if out.send((now_ms(), WatchEvent::Lost(cause))).await.is_err() {
            return;
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// Opens a session and follows the namespace until the session ends.
async fn follow_once(
    place: &ClusterLocation,
    step_limit: Duration,
    session_timeout: Duration,
    out: &Sender<Timed>,
) -> Ended {
    let members = members::ask_servers(place.members.clone(), step_limit).await;
    let connecting = connect::connect_to(&members, &place.chroot, session_timeout, Purpose::Read);
    let connected = tokio::time::timeout(step_limit, connecting).await;
    if !members.iter().any(Member::is_up) {
        return Ended::Lost(members::causes_text(&members));
    }
    let client = match connected {
        Ok(Ok(client)) => client,
        Ok(Err(failure)) => return failure.into(),
        Err(_) => return Ended::Lost(format!("no ZooKeeper session within {step_limit:?}")),
    };

    let event = WatchEvent::Connected {
        new_session: true,
        members: members.clone(),
    };
    if let Err(ended) = send(out, event).await {
        return ended;
    }
    let ended = follow_session(&client, place, &members, step_limit, out).await;
    connect::close(client).await;
    ended
}

/// Why a session is no longer followed.
enum Ended {
    ListenerGone,
    /// The session or the connection is lost, with the cause.
    Lost(String),
}

impl From<ZooKeeperFailure> for Ended {
    fn from(failure: ZooKeeperFailure) -> Self {
        Self::Lost(format!("{}: {}", failure.step, failure.cause))
    }
}

/// Sends the namespace, and sends it again after each change.
async fn follow_session(
    client: &Client,
    place: &ClusterLocation,
    members: &[Member],
    step_limit: Duration,
    out: &Sender<Timed>,
) -> Ended {
    let namespace = place.namespace.as_str();
    let oldest_version = connect::oldest_version(members);
    let mut watches = match watch_changes(client, namespace, oldest_version, step_limit).await {
        Ok(watches) => watches,
        Err(ended) => return ended,
    };
    let mut states = client.state_watcher();

    loop {
        let reading = read_and_watch(client, place, &mut watches, oldest_version, step_limit);
        let tree = match reading.await {
            Ok(tree) => tree,
            Err(ended) => return ended,
        };
        if let Err(ended) = send(out, WatchEvent::Read(tree)).await {
            return ended;
        }

        let mut next_reading = Instant::now() + MAX_AGE;
        loop {
            let max_delay = tokio::select! {
                event = watches.next() => handle_change(place, &event, out).await,
                state = states.changed() => handle_session_state(state, members, out).await,
                () = tokio::time::sleep_until(next_reading) => break,
                () = out.closed() => return Ended::ListenerGone,
            };
            match max_delay {
                Ok(max_delay) => next_reading = next_reading.min(Instant::now() + max_delay),
                Err(ended) => return ended,
            }
        }
    }
}

/// Handles a change of a znode. Returns how soon the namespace has to be read again.
async fn handle_change(
    place: &ClusterLocation,
    event: &WatchedEvent,
    out: &Sender<Timed>,
) -> Result<Duration, Ended> {
    match event.event_type {
        // The state watcher reports the end of the session, too. But a watcher must not be used
        // after its last event, so this one has to end the loop itself.
        EventType::Session if event.session_state.is_terminated() => {
            Err(session_ended(event.session_state))
        }
        EventType::Session => Ok(MAX_AGE),
        event_type => {
            if event_type == EventType::NodeDeleted {
                send(out, WatchEvent::Deleted(event.path.clone())).await?;
            }
            if is_about_checkpoints(place, &event.path) {
                Ok(SETTLE_CHECKPOINTS)
            } else {
                Ok(SETTLE)
            }
        }
    }
}

/// Handles a change of the connection. Returns how soon the namespace has to be read again.
async fn handle_session_state(
    state: SessionState,
    members: &[Member],
    out: &Sender<Timed>,
) -> Result<Duration, Ended> {
    match state {
        SessionState::Disconnected => {
            send(out, WatchEvent::Lost("the connection was lost".to_owned())).await?;
            Ok(MAX_AGE)
        }
        SessionState::SyncConnected | SessionState::ConnectedReadOnly => {
            let event = WatchEvent::Connected {
                new_session: false,
                members: members.to_vec(),
            };
            send(out, event).await?;
            // Events may be lost that came while there was no connection (ZOOKEEPER-4698).
            Ok(SETTLE)
        }
        SessionState::Expired | SessionState::AuthFailed | SessionState::Closed => {
            Err(session_ended(state))
        }
    }
}

/// Fails if the listener is gone.
async fn send(out: &Sender<Timed>, event: WatchEvent) -> Result<(), Ended> {
    let sent = out.send((now_ms(), event)).await;
    sent.map_err(|_| Ended::ListenerGone)
}

fn session_ended(state: SessionState) -> Ended {
    let cause = match state {
        SessionState::Expired => "the ZooKeeper session expired",
        SessionState::AuthFailed => "authentication failed",
        _ => "the ZooKeeper session was closed",
    };
    Ended::Lost(cause.to_owned())
}

/// True for znodes that change with each checkpoint, which can be every second. They do not decide
/// who leads.
fn is_about_checkpoints(place: &ClusterLocation, path: &str) -> bool {
    // The names above the namespace do not count: they may be called `checkpoints`, too.
    let below = path.strip_prefix(&place.namespace).unwrap_or("");
    let mut parts = below.split('/').filter(|part| !part.is_empty());
    let first = parts.clone().next().unwrap_or("");

    first == place.names.checkpoints
        || first == place.names.counter
        || parts.any(|part| matches!(part, "checkpoints" | "checkpoint_id_counter" | "locks"))
}

/// The watches that report changes of the namespace.
enum Watches {
    /// One watch on the namespace and everything below it (ZooKeeper 3.6 and later).
    Recursive(PersistentWatcher),
    /// One watch on each znode that matters. It reports a single event, and is then set again.
    Single {
        /// The paths that have a watch, or cannot have one.
        watched: BTreeSet<String>,
        events: FuturesUnordered<BoxFuture<'static, (String, WatchedEvent)>>,
    },
}

impl Watches {
    async fn next(&mut self) -> WatchedEvent {
        match self {
            Self::Recursive(watcher) => watcher.changed().await,
            Self::Single { watched, events } => match events.next().await {
                Some((path, event)) => {
                    watched.remove(&path);
                    event
                }
                None => std::future::pending().await,
            },
        }
    }
}

/// Sets a recursive watch. If the servers do not know it, the result has no watches yet:
/// [`read_and_watch`] sets them.
async fn watch_changes(
    client: &Client,
    namespace: &str,
    oldest_version: Option<(u32, u32, u32)>,
    step_limit: Duration,
) -> Result<Watches, Ended> {
    let single = Watches::Single {
        watched: BTreeSet::new(),
        events: FuturesUnordered::new(),
    };
    if oldest_version.is_none_or(|version| version < (3, 6, 0)) {
        return Ok(single);
    }

    let watching = client.watch(namespace, AddWatchMode::PersistentRecursive);
    match tokio::time::timeout(step_limit, watching).await {
        Ok(Ok(watcher)) => Ok(Watches::Recursive(watcher)),
        Ok(Err(zookeeper_client::Error::Unimplemented)) => Ok(single),
        Ok(Err(error)) => Err(Ended::Lost(format!("cannot watch {namespace}: {error}"))),
        Err(_) => Err(Ended::Lost(format!(
            "cannot watch {namespace}: no answer within {step_limit:?}"
        ))),
    }
}

/// Reads the namespace. With single watches, sets the missing ones and reads again, until no watch
/// is missing: a change between a reading and its watches would be lost.
async fn read_and_watch(
    client: &Client,
    place: &ClusterLocation,
    watches: &mut Watches,
    oldest_version: Option<(u32, u32, u32)>,
    step_limit: Duration,
) -> Result<ZnodeTree, Ended> {
    let namespace = place.namespace.as_str();
    // A large namespace takes longer than one step.
    let limit = step_limit * 10;
    loop {
        let reading = subtree(client, namespace, oldest_version);
        let Ok(tree) = tokio::time::timeout(limit, reading).await else {
            let cause = format!("cannot read {namespace}: no answer within {limit:?}");
            return Err(Ended::Lost(cause));
        };
        let tree = tree?;

        let Watches::Single { watched, events } = watches else {
            return Ok(tree);
        };
        let mut unwatched = nodes_to_watch(&tree, place);
        unwatched.retain(|path, _| !watched.contains(path));
        if unwatched.is_empty() {
            return Ok(tree);
        }

        for (path, target) in unwatched {
            match set_watch(client, &path, target).await? {
                SetWatch::Done(watcher) => {
                    watched.insert(path.clone());
                    events.push(Box::pin(async move { (path, watcher.changed().await) }));
                }
                // Counts as watched. Otherwise this loop would never end.
                SetWatch::Denied => {
                    watched.insert(path);
                }
                SetWatch::NodeMissing => {}
            }
        }
    }
}

/// What a single watch reports.
#[derive(Clone, Copy)]
enum WatchTarget {
    /// New and deleted children.
    Children,
    /// Changes of the node itself.
    Node,
}

/// The result of setting a single watch.
enum SetWatch {
    Done(OneshotWatcher),
    /// fctl has no permission to read the node.
    Denied,
    NodeMissing,
}

async fn set_watch(client: &Client, path: &str, target: WatchTarget) -> Result<SetWatch, Ended> {
    use zookeeper_client::Error;
    let answer = match target {
        WatchTarget::Children => {
            let answer = client.list_and_watch_children(path).await;
            answer.map(|(_, watcher)| watcher)
        }
        WatchTarget::Node => {
            let answer = client.check_and_watch_stat(path).await;
            answer.map(|(_, watcher)| watcher)
        }
    };

    match answer {
        Ok(watcher) => Ok(SetWatch::Done(watcher)),
        Err(Error::NoNode) => Ok(SetWatch::NodeMissing),
        Err(Error::NoAuth) => Ok(SetWatch::Denied),
        Err(error) => Err(Ended::Lost(format!("cannot watch {path}: {error}"))),
    }
}

/// The nodes that need a single watch: all but those of checkpoints, locks and the queue.
fn nodes_to_watch(tree: &ZnodeTree, place: &ClusterLocation) -> BTreeMap<String, WatchTarget> {
    let namespace = place.namespace.as_str();
    if !tree.has(namespace) {
        return BTreeMap::from([(namespace.to_owned(), WatchTarget::Node)]);
    }

    let mut nodes = BTreeMap::new();
    let mut add = |path: &str, stat: Option<Stat>| {
        if is_about_checkpoints(place, path) || latch_sequence(path).is_some() {
            return;
        }
        // Ephemeral nodes cannot have children.
        let is_ephemeral = stat.and_then(|stat| stat.session()).is_some();
        let target = if is_ephemeral {
            WatchTarget::Node
        } else {
            WatchTarget::Children
        };
        nodes.insert(path.to_owned(), target);
    };

    add(namespace, tree.get(namespace).and_then(|node| node.stat));
    tree.stats_below(namespace, add);
    nodes
}
