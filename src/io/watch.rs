//! The events of `--watch`, and the tasks that are the same for ZooKeeper and Kubernetes.

use super::runtime::now_ms;
use crate::cluster::kubernetes::reading::KubernetesReading;
use crate::cluster::reading::{Member, Rest};
use crate::cluster::zookeeper::tree::ZnodeTree;
use std::time::Duration;
use tokio::sync::mpsc::Sender;
use tokio::sync::watch::Receiver;
use tokio::time::Instant;

/// The shortest pause between two requests to the leader.
const PAUSE: Duration = Duration::from_secs(1);

/// What the listener gets.
#[derive(Debug)]
pub enum WatchEvent {
    /// A session is open.
    Connected {
        /// False if the session is the same as before, with a new connection.
        new_session: bool,
        /// The state of each ZooKeeper server.
        members: Vec<Member>,
    },
    /// The connection is lost, with the cause. fctl tries to connect until it succeeds.
    Lost(String),
    /// The znode with this path was deleted.
    Deleted(String),
    /// The current namespace.
    Read(ZnodeTree),
    /// What Kubernetes has of the cluster, and the time by which its leases are judged, in
    /// milliseconds since 1970.
    ConfigMaps(Box<KubernetesReading>, i64),
    /// The latest answer of the leader's REST API.
    Rest(Box<Rest>),
    /// A second has passed.
    Tick,
}

/// An event with its time, in milliseconds since 1970.
pub type Timed = (i64, WatchEvent);

/// Asks the leader's REST API again and again, until the listener is gone. The election alone is not
/// enough: the session or the lease of a leader outlives its process. `leader` always has the leader
/// of the last reading.
pub async fn poll_leader<L: Clone, F: Future<Output = Rest>>(
    leader: Receiver<Option<L>>,
    ask: impl Fn(L) -> F,
    out: Sender<Timed>,
) {
    loop {
        let start = Instant::now();
        let current_leader = leader.borrow().clone();
        if let Some(current_leader) = current_leader {
            let rest = ask(current_leader).await;
            let event = (now_ms(), WatchEvent::Rest(Box::new(rest)));
            if out.send(event).await.is_err() {
                return;
            }
        }

        // A leader that needs long for its answer, because it has thousands of jobs, is asked less
        // often.
        tokio::time::sleep((start.elapsed() * 5).clamp(PAUSE, PAUSE * 5)).await;
        if out.is_closed() {
            return;
        }
    }
}

/// Sends an event each second, until the listener is gone. The screen needs that to update the ages
/// that it shows.
pub async fn tick(out: Sender<Timed>) {
    let mut seconds = tokio::time::interval(Duration::from_secs(1));
    loop {
        seconds.tick().await;
        if out.send((now_ms(), WatchEvent::Tick)).await.is_err() {
            return;
        }
    }
}
