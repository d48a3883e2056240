//! Finds TaskManagers that Flink still lists although they do not respond any more.
//!
//! Flink notices that a TaskManager is gone when its heartbeat times out, after up to 50 s by
//! default. Until then it shows the TaskManager, and the jobs there as RUNNING.

use super::options::LeaderOptions;
use super::probe;
use crate::cluster::address::{host_of, port_of};
use crate::cluster::reading::SilentTaskManager;
use crate::io::http::{Client, json};
use crate::plan::switchover::Port;
use crate::words::span;
use futures::StreamExt as _;
use serde_json::Value;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};

/// TaskManagers to which fctl connects at the same time.
const AT_ONCE: usize = 64;
/// How long fctl waits for connections. A port on which no process listens refuses at once, but
/// behind a firewall there may be no answer.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(300);
/// The default of `heartbeat.interval`, in milliseconds.
const HEARTBEAT_MS: i64 = 10_000;
/// How late a heartbeat may be on a busy machine, in milliseconds.
const GRACE_MS: i64 = 5_000;

/// A TaskManager as the leader lists it.
struct ListedTaskManager {
    host: String,
    port: u16,
    /// When its last heartbeat came, by the clock of the JobManager.
    heartbeat_at_ms: i64,
}

/// Finds the TaskManagers that do not respond. `clock_ms` is the time of the JobManager's clock,
/// `rpc` the host and port of its RPC endpoint.
pub(super) async fn find_silent(
    client: &Client,
    base: &str,
    options: &LeaderOptions,
    clock_ms: Option<i64>,
    rpc: Option<(String, u16)>,
) -> Vec<SilentTaskManager> {
    let answer = json(client, &format!("{base}/taskmanagers")).await;
    let task_managers = listed_task_managers(&answer.unwrap_or_default());

    // With TLS, each connection without a handshake would be an error in the TaskManager's log.
    // Outside of a Kubernetes cluster, the address of a pod can belong to another machine.
    let refusing = if options.has_internal_tls || client.has_tunnel() {
        Vec::new()
    } else {
        find_refusing(&task_managers).await
    };

    // A firewall can refuse connections, too. That is excluded if fctl can connect to the RPC
    // endpoint of the JobManager.
    let refusal_counts = match rpc {
        Some((host, port)) if !refusing.is_empty() => {
            probe::port(host, port, CONNECT_TIMEOUT).await == Port::Open
        }
        _ => false,
    };

    let interval_ms = options.heartbeat_interval_ms.unwrap_or(HEARTBEAT_MS);
    let allowed_ms = interval_ms.saturating_mul(2).saturating_add(GRACE_MS);

    let indexed = task_managers.into_iter().enumerate();
    let silent = indexed.filter_map(|(index, task_manager)| {
        let age_ms = clock_ms?.saturating_sub(task_manager.heartbeat_at_ms);
        let reason = if refusal_counts && refusing.contains(&index) {
            "it refuses connections".to_owned()
        } else if task_manager.heartbeat_at_ms > 0 && age_ms > allowed_ms {
            format!("its last heartbeat was {} ago", span(age_ms))
        } else {
            return None;
        };
        Some(SilentTaskManager {
            address: format!("{}:{}", task_manager.host, task_manager.port),
            reason,
        })
    });
    silent.collect()
}

fn listed_task_managers(answer: &Value) -> Vec<ListedTaskManager> {
    let entries = answer["taskmanagers"].as_array().into_iter().flatten();
    let task_manager = |entry: &Value| {
        // `pekko.tcp://flink@worker1:40123/user/rpc/taskmanager_0`
        let path = entry["path"].as_str()?;
        Some(ListedTaskManager {
            host: host_of(path)?.to_owned(),
            port: port_of(path)?,
            // Despite its name, this is a point in time.
            heartbeat_at_ms: entry["timeSinceLastHeartbeat"].as_i64()?,
        })
    };
    entries.filter_map(task_manager).collect()
}

/// The positions of the TaskManagers that refuse connections.
async fn find_refusing(task_managers: &[ListedTaskManager]) -> Vec<usize> {
    let end = Instant::now() + CONNECT_TIMEOUT;
    let addresses: Vec<(usize, String, u16)> = task_managers
        .iter()
        .enumerate()
        .map(|(index, task_manager)| (index, task_manager.host.clone(), task_manager.port))
        .collect();
    let mut states = futures::stream::iter(addresses)
        .map(|(index, host, port)| async move {
            (index, probe::port(host, port, CONNECT_TIMEOUT).await)
        })
        .buffer_unordered(AT_ONCE);

    let mut refusing = Vec::new();
    while let Ok(Some((index, state))) = timeout_at(end, states.next()).await {
        if state == Port::Refused {
            refusing.push(index);
        }
    }
    refusing
}

#[cfg(test)]
mod tests {
    use super::listed_task_managers;
    use serde_json::json;

    #[test]
    fn a_task_manager_is_found_by_the_path_of_its_rpc_endpoint() {
        let path = |path: &str| json!({"path": path, "timeSinceLastHeartbeat": 7});
        let answer = json!({"taskmanagers": [
            path("pekko.tcp://flink@worker1:40123/user/rpc/taskmanager_0"),
            path("akka.ssl.tcp://flink@[::1]:40124/user/rpc/taskmanager_0"),
            path("akka://flink/user/rpc/taskmanager_0"),
            json!({"id": "without a path"}),
        ]});
        let places: Vec<_> = listed_task_managers(&answer)
            .into_iter()
            .map(|one| (one.host, one.port, one.heartbeat_at_ms))
            .collect();
        let wanted = [("worker1", 40_123), ("::1", 40_124)];
        assert_eq!(
            places,
            wanted.map(|(host, port)| (host.to_owned(), port, 7))
        );
    }
}
