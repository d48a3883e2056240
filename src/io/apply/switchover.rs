//! Carries a switchover out, and reports what happens: changes in ZooKeeper or in the ConfigMaps,
//! the steps of the switchover, and what the new leader's REST API answers.

use super::method::{Orders, SwitchoverMethod};
use super::session::news::{SwitchoverNews, TimedNews, report};
use super::znodes;
use crate::cluster::hosts::PublishedPort;
use crate::cluster::place::ClusterLocation;
use crate::io::kubernetes::follow::Follower;
use crate::io::rest::probe;
use crate::io::watch::WatchEvent;
use crate::io::zookeeper::connect::{self, Purpose};
use crate::io::zookeeper::watch;
use crate::io::{http, now_ms};
use crate::plan::switchover::{AddressRequests, LostAddress};
use std::time::Duration;
use tokio::sync::mpsc::{self, Sender};
use tokio::sync::watch as channel;
use tokio::task::JoinSet;

/// Pause between two questions to the new leader.
const POLL: Duration = Duration::from_millis(100);
/// Pause between two [`SwitchoverNews::Tick`].
const TICK: Duration = Duration::from_millis(100);

/// Pause between two readings of the ConfigMaps.
const READING_PAUSE: Duration = Duration::from_millis(200);

/// A switchover that is carried out.
#[derive(Debug)]
pub struct SwitchoverOrders {
    /// The cluster.
    pub place: ClusterLocation,
    /// The deadline of a single step.
    pub step: Duration,
    /// The session timeout that fctl asks ZooKeeper for.
    pub session_timeout: Duration,
    /// The method that makes the leaders step down.
    pub method: &'static SwitchoverMethod,
    /// The leaders, and what the method needs to know.
    pub orders: Orders,
    /// The new leader's REST API and ports, as soon as they are known.
    pub leader: channel::Receiver<Option<(String, Vec<PublishedPort>)>>,
    /// The ids of the jobs whose state is reported.
    pub jobs: Vec<String>,
    /// The jobs whose address is missing in ZooKeeper, as soon as they are known.
    pub lost_addresses: channel::Receiver<Vec<LostAddress>>,
}

/// Carries a switchover out. Reports what happens until the receiver of `out` is closed.
pub async fn carry_out(run: SwitchoverOrders, out: Sender<TimedNews>) {
    let lease = run.orders.lease.clone();
    let mut tasks = JoinSet::new();
    if lease.is_none() {
        let (ready, mut is_ready) = channel::channel(false);
        let place = run.place.clone();
        tasks.spawn(watch_namespace(
            place,
            run.step,
            run.session_timeout,
            out.clone(),
            ready,
        ));
        // Waits for the first reading of the namespace, so that fctl misses no change.
        let _ = tokio::time::timeout(run.step * 3, is_ready.wait_for(|ready| *ready)).await;
    }

    if !(run.method.step_down)(run.orders, out.clone()).await {
        return out.closed().await;
    }

    tasks.spawn(poll_new_leader(run.leader, run.jobs, run.step, out.clone()));
    if let Some(lease) = lease {
        // No reading may begin earlier: until now, the addresses of the old leader were published.
        let follower = Follower::new(lease.api, lease.reading);
        tasks.spawn(poll_config_maps(follower, run.step, out.clone()));
    } else {
        let requester = AddressRequester {
            place: run.place,
            timeout: run.step,
            session_timeout: run.session_timeout,
        };
        tasks.spawn(requester.request_each(run.lost_addresses, out.clone()));
    }
    while out.send((now_ms(), SwitchoverNews::Tick)).await.is_ok() {
        tokio::time::sleep(TICK).await;
    }
}

/// Reads the ConfigMaps again and again.
async fn poll_config_maps(mut follower: Follower, timeout: Duration, out: Sender<TimedNews>) {
    loop {
        let event = follower.next_event(timeout).await;
        report(&out, SwitchoverNews::Reading(event)).await;
        tokio::time::sleep(READING_PAUSE).await;
    }
}

/// Reports each change of the namespace. Sets `ready` after the first reading.
async fn watch_namespace(
    place: ClusterLocation,
    timeout: Duration,
    session_timeout: Duration,
    out: Sender<TimedNews>,
    ready: channel::Sender<bool>,
) {
    let (event_sender, mut events) = mpsc::channel(8);
    let watching = watch::follow(place, timeout, session_timeout, event_sender);

    let forwarding = async {
        while let Some((at_ms, event)) = events.recv().await {
            let is_reading = matches!(event, WatchEvent::Read(_));
            if out
                .send((at_ms, SwitchoverNews::Reading(event)))
                .await
                .is_err()
            {
                return;
            }
            if is_reading {
                let _ = ready.send(true);
            }
        }
    };

    tokio::select! {
        () = watching => {}
        () = forwarding => {}
    }
}

/// Makes the new leader publish the addresses of jobs that are missing in ZooKeeper.
struct AddressRequester {
    place: ClusterLocation,
    timeout: Duration,
    session_timeout: Duration,
}

impl AddressRequester {
    /// Requests each address again and again while it is missing. A request can fail, and the
    /// address can be deleted again before a reading shows it.
    async fn request_each(
        self,
        lost_addresses: channel::Receiver<Vec<LostAddress>>,
        out: Sender<TimedNews>,
    ) {
        let mut requests = AddressRequests::default();
        loop {
            let due = requests.take_next(&lost_addresses.borrow(), now_ms());
            let Some(address) = due else {
                tokio::time::sleep(TICK).await;
                continue;
            };

            let failure = self.request(&address.znode).await.err();
            let news = SwitchoverNews::AddressRequested(address.job_id, failure);
            if out.send((now_ms(), news)).await.is_err() {
                return;
            }
        }
    }

    /// Creates an empty znode for the address. The leader watches that znode, and replaces any
    /// content that is not its own address.
    async fn request(&self, znode: &str) -> Result<(), String> {
        let creating = async {
            let connecting = connect::connect(
                &self.place.members,
                None,
                &self.place.chroot,
                Purpose::Change,
                self.session_timeout,
            );
            let client = connecting
                .await
                .map_err(|failure| format!("{}: {}", failure.step, failure.cause))?;
            let created = znodes::create_empty(&client, znode).await;
            connect::close(client).await;
            created.map_err(|undone| undone.to_string())
        };

        match tokio::time::timeout(self.timeout, creating).await {
            Ok(result) => result,
            Err(_) => Err(format!(
                "no answer from ZooKeeper within {:?}",
                self.timeout
            )),
        }
    }
}

/// Asks the new leader for the state of the jobs again and again.
async fn poll_new_leader(
    mut leader: channel::Receiver<Option<(String, Vec<PublishedPort>)>>,
    jobs: Vec<String>,
    timeout: Duration,
    out: Sender<TimedNews>,
) {
    loop {
        let current = leader.borrow_and_update().clone();
        if let Some((url, ports)) = current
            && let Ok(client) = http::client(&url, timeout)
        {
            let answer = probe::read_jobs(&client, &url, &jobs).await;
            let session = ports.first().map(|(session, ..)| *session);
            let news = match session {
                Some(session) if answer.is_none() && probe::is_gone(ports, timeout).await => {
                    SwitchoverNews::Crashed(session)
                }
                _ => SwitchoverNews::Rest(answer),
            };

            if out.send((now_ms(), news)).await.is_err() {
                return;
            }
        }
        tokio::time::sleep(POLL).await;
    }
}
