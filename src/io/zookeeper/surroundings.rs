//! Reads what ZooKeeper has outside of the chroot: the list of its servers, and the leader of a
//! JobManager that does not use the chroot.

use super::members;
use crate::cluster::place::ClusterLocation;
use crate::cluster::reading::Member;
use crate::cluster::zookeeper::leader_info::LeaderInfo;
use crate::cluster::zookeeper::servers::{self, OutsideLeader, Server, Surroundings};
use crate::cluster::zookeeper::znode::latch_sequence;
use std::time::Duration;
use tokio::time::timeout;
use zookeeper_client::{Client, Error};

/// The time limit for a server that the quorum string does not name.
const UNLISTED_TIMEOUT: Duration = Duration::from_secs(1);
/// How many servers are asked that the quorum string does not name.
const MAX_UNLISTED: usize = 100;
/// The queue of JobManagers, below the namespace (Flink 1.15 and later).
const QUEUE: &str = "leader/latch";
/// Where the leader publishes its REST API, below the namespace.
const REST_SERVER: &str = "leader/rest_server/connection_info";

/// Reads what is outside of the chroot, and asks the servers that the quorum string does not name.
/// Returns only those that answer, because the names of the others may not be valid on this
/// machine.
pub(super) async fn look_around(
    client: &Client,
    place: &ClusterLocation,
    members: &[Member],
    step_limit: Duration,
) -> (Surroundings, Vec<Member>) {
    let reading_servers = async {
        let servers = match timeout(step_limit, read_servers(client)).await {
            Ok(servers) => servers,
            Err(_) => Err(format!(
                "/zookeeper/config: no answer within {step_limit:?}"
            )),
        };
        let listed = servers.as_deref().unwrap_or_default();
        let unlisted = ask_unlisted(listed, members, step_limit.min(UNLISTED_TIMEOUT)).await;
        (servers, unlisted)
    };
    let reading_leader = timeout(step_limit, outside_leader(client, place));
    let ((servers, unlisted), outside_leader) = futures::join!(reading_servers, reading_leader);

    let (servers, servers_unknown) = match servers {
        Ok(servers) => (Some(servers), None),
        Err(reason) => (None, Some(reason)),
    };
    let surroundings = Surroundings {
        denied_user: None,
        servers,
        servers_unknown,
        outside_leader: outside_leader.unwrap_or_default(),
    };
    (surroundings, unlisted)
}

/// Reads `/zookeeper/config`. Versions before 3.5 do not have it: then the list is empty.
async fn read_servers(client: &Client) -> Result<Vec<Server>, String> {
    let reason = match client.get_config().await {
        Ok((data, _)) => match servers::parse(&data) {
            Ok(servers) => return Ok(servers),
            Err(reason) => reason,
        },
        Err(Error::NoNode) => return Ok(Vec::new()),
        Err(error) => error.to_string(),
    };
    Err(format!("/zookeeper/config: {reason}"))
}

/// Asks the servers that are not among `members`, and returns those that answer.
async fn ask_unlisted(servers: &[Server], members: &[Member], limit: Duration) -> Vec<Member> {
    // If as many members answer as there are servers, they are the same, maybe by other names.
    if members.iter().filter(|member| member.is_up()).count() >= servers.len() {
        return Vec::new();
    }

    let named: Vec<(String, u16)> = members
        .iter()
        .map(|member| (member.host.clone(), member.port))
        .collect();
    let named_addresses = &addresses(&named, limit).await;
    let named = &named;

    let clients = servers.iter().filter_map(|server| server.client.clone());
    let requests = clients.take(MAX_UNLISTED).map(|client| {
        let request = async move {
            let own_addresses = addresses(std::slice::from_ref(&client), limit).await;
            let has_named_address = own_addresses
                .iter()
                .any(|address| named_addresses.contains(address));
            if named.contains(&client) || has_named_address {
                return None;
            }
            members::ask_servers(vec![client], limit).await.pop()
        };
        timeout(limit, request)
    });

    let answers = futures::future::join_all(requests).await;
    let unlisted = answers.into_iter().filter_map(|answer| answer.ok()?);
    unlisted.filter(Member::is_up).collect()
}

/// The addresses of these servers, as far as their names resolve.
async fn addresses(servers: &[(String, u16)], limit: Duration) -> Vec<std::net::SocketAddr> {
    let lookups = servers.iter().map(|(host, port)| async move {
        let ips = members::resolve(host.clone(), limit).await;
        ips.into_iter().map(|ip| (ip, *port).into())
    });
    futures::future::join_all(lookups)
        .await
        .into_iter()
        .flatten()
        .collect()
}

/// The leader of the namespace with the same path outside of the chroot. `None` if the quorum
/// string has no chroot.
async fn outside_leader(client: &Client, place: &ClusterLocation) -> Option<OutsideLeader> {
    if place.chroot.is_empty() {
        return None;
    }
    let root = client.clone().chroot("/").ok()?;

    // The leader is the first in the queue.
    let queue = format!("{}/{QUEUE}", place.namespace);
    let names = root.list_children(&queue).await.ok()?;
    let first = names
        .iter()
        .filter(|name| latch_sequence(name).is_some())
        .min_by_key(|name| latch_sequence(name))?;
    let latch = format!("{queue}/{first}");
    let session = root.check_stat(&latch).await.ok()??.ephemeral_owner;

    // An address that another session published is not the leader's.
    let published = format!("{}/{REST_SERVER}", place.namespace);
    let rest_data = root.get_data(&published).await.ok();
    let own_data = rest_data.filter(|(_, stat)| stat.ephemeral_owner == session);
    let leader_info = own_data.and_then(|(data, _)| LeaderInfo::decode(&data).ok());
    Some(OutsideLeader {
        latch,
        session,
        rest: leader_info.map(|info| info.address),
    })
}
