//! Opens sessions with ZooKeeper, and reads single znodes and whole namespaces with them.

use super::failure::ZooKeeperFailure;
use super::members;
use super::subtree::{names_or_none, subtree};
use super::surroundings::look_around;
use crate::cluster::place::{ClusterLocation, address};
use crate::cluster::reading::{Connection, Member, MemberState};
use crate::cluster::zookeeper::servers::Surroundings;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::io::apply::agreement::agree;
use crate::io::login;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use zookeeper_client::{Client, Error};

/// What a session is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To show something. A server that has lost the others may answer, although its data may be
    /// old.
    Read,
    /// To change something, now or after a plan. Only the current data of a majority of the servers
    /// counts.
    Change,
}

/// Opens a session with the servers that answer.
///
/// # Errors
/// As for [`connect`].
pub async fn connect_to(
    members: &[Member],
    chroot: &str,
    session_timeout: Duration,
    purpose: Purpose,
) -> Result<Client, ZooKeeperFailure> {
    let up = members.iter().filter(|member| member.is_up());
    let hosts: Vec<(String, u16)> = up
        .map(|member| (member.host.clone(), member.port))
        .collect();
    let version = oldest_version(members);
    connect(&hosts, version, chroot, purpose, session_timeout).await
}

/// Reads a namespace. Before a change, the servers first agree on the latest data.
///
/// # Errors
/// Fails if the session or the connection is lost, or if a znode cannot be read.
pub async fn read_namespace(
    client: &Client,
    path: &str,
    oldest_version: Option<(u32, u32, u32)>,
    purpose: Purpose,
) -> Result<ZnodeTree, ZooKeeperFailure> {
    if purpose == Purpose::Change {
        let failed = |error| {
            let step = format!("cannot get the latest data of {path}");
            ZooKeeperFailure::new(step, &error)
        };
        agree(client).await.map_err(failed)?;
    }

    subtree(client, path, oldest_version).await
}

/// A session, and everything that was read with the first attempt.
#[derive(Debug)]
pub struct FirstReading {
    pub client: Client,
    /// The ZooKeeper servers. All of them serve.
    pub members: Vec<Member>,
    /// What is outside of the chroot.
    pub surroundings: Surroundings,
    /// The namespace.
    pub tree: ZnodeTree,
    /// The connections of the servers that list them.
    pub connections: Vec<Connection>,
}

/// Asks the servers, opens a session and reads the namespace, as much as possible at the same time.
///
/// # Errors
/// Fails if a server does not serve, or if anything else goes wrong. The error has the states of
/// the servers, and no cause.
pub async fn read_at_once(
    place: &ClusterLocation,
    step_limit: Duration,
    session_timeout: Duration,
    purpose: Purpose,
) -> Result<FirstReading, Vec<Member>> {
    let (reading, connections) = futures::join!(
        first_reading(place, step_limit, session_timeout, purpose),
        members::connections(place.members.clone(), step_limit)
    );

    Ok(FirstReading {
        connections,
        ..reading?
    })
}

/// As [`read_at_once`], without the connections.
async fn first_reading(
    place: &ClusterLocation,
    step_limit: Duration,
    session_timeout: Duration,
    purpose: Purpose,
) -> Result<FirstReading, Vec<Member>> {
    let connecting = ask_and_connect(place, step_limit, session_timeout, purpose);
    let (client, mut members) = connecting.await?;

    let version = oldest_version(&members);
    let reading = read_namespace(&client, &place.namespace, version, purpose);
    let (tree, (surroundings, unlisted)) = futures::join!(
        tokio::time::timeout(step_limit, reading),
        look_around(&client, place, &members, step_limit)
    );

    if let Ok(Ok(tree)) = tree {
        members.extend(unlisted);
        return Ok(FirstReading {
            client,
            members,
            surroundings,
            tree,
            connections: Vec::new(),
        });
    }
    close(client).await;
    Err(members)
}

/// Asks the servers, and opens a session at the same time. Fails with the states of the servers if
/// one of them does not serve, or if no session can be opened.
async fn ask_and_connect(
    place: &ClusterLocation,
    step_limit: Duration,
    session_timeout: Duration,
    purpose: Purpose,
) -> Result<(Client, Vec<Member>), Vec<Member>> {
    let connecting = connect(
        &place.members,
        None,
        &place.chroot,
        purpose,
        session_timeout,
    );
    let mut connecting = pin!(tokio::time::timeout(step_limit, connecting));
    let mut asking = pin!(members::ask_servers(place.members.clone(), step_limit));

    let mut connected = None;
    let members = loop {
        tokio::select! {
            members = &mut asking => break members,
            client = &mut connecting, if connected.is_none() => connected = Some(client),
        }
    };
    if !members.iter().all(Member::serves) {
        // A session that is not open yet is not waited for: the client may be trying the server
        // that hangs.
        if let Some(Ok(Ok(client))) = connected {
            close(client).await;
        }
        return Err(members);
    }

    let connected = match connected {
        Some(connected) => connected,
        None => connecting.await,
    };
    match connected {
        Ok(Ok(client)) => Ok((client, members)),
        _ => Err(members),
    }
}

/// The names of the children of a znode. Empty if the znode does not exist.
///
/// # Errors
/// Fails if the session or the connection is lost.
pub async fn child_names(client: &Client, path: &str) -> Result<Vec<String>, ZooKeeperFailure> {
    let failed = |error: Error| {
        let step = format!("cannot list the children of {path}");
        ZooKeeperFailure::new(step, &error)
    };
    names_or_none(client.list_children(path).await).map_err(failed)
}

/// The ACL of a znode: scheme, id and permission bits of each entry.
///
/// # Errors
/// Fails if the ACL cannot be read.
pub async fn read_acl(client: &Client, path: &str) -> Result<Vec<(String, String, i32)>, String> {
    let answer = client.get_acl(path).await;
    let (entries, _) = answer.map_err(|error| error.to_string())?;
    let entry = |entry: &zookeeper_client::Acl| {
        (
            entry.scheme().to_owned(),
            entry.id().to_owned(),
            permission_bits(entry.permission()),
        )
    };
    Ok(entries.iter().map(entry).collect())
}

/// The number that ZooKeeper uses for a permission: READ is bit 0, ADMIN is bit 4.
fn permission_bits(permission: zookeeper_client::Permission) -> i32 {
    use zookeeper_client::Permission;
    let by_bit = [
        Permission::READ,
        Permission::WRITE,
        Permission::CREATE,
        Permission::DELETE,
        Permission::ADMIN,
    ];

    let granted = by_bit
        .into_iter()
        .enumerate()
        .filter(|(_, one)| permission.has(*one));
    granted.fold(0, |bits, (bit, _)| bits | (1 << bit))
}

/// The lowest version of the servers that tell their version.
pub fn oldest_version(members: &[Member]) -> Option<(u32, u32, u32)> {
    let versions = members.iter().filter_map(|member| match &member.state {
        MemberState::Up { version, .. } => *version,
        MemberState::Down { .. } => None,
    });
    versions.min()
}

/// Opens a session with one of these hosts. `version` is that of the oldest server. The client
/// needs it for watches, because servers before 3.5 do not know some requests.
///
/// # Errors
/// Fails if no session can be opened, with the cause at the last server.
pub async fn connect(
    hosts: &[(String, u16)],
    version: Option<(u32, u32, u32)>,
    chroot: &str,
    purpose: Purpose,
    session_timeout: Duration,
) -> Result<Client, ZooKeeperFailure> {
    let servers: Vec<String> = hosts
        .iter()
        .map(|(host, port)| address(host, *port))
        .collect();
    let cluster = format!("{}{chroot}", servers.join(","));

    let mut connector = Client::connector()
        .with_session_timeout(session_timeout)
        .with_fail_eagerly()
        .with_readonly(purpose == Purpose::Read);
    if let Some((major, minor, patch)) = version {
        connector = connector.with_server_version(major, minor, patch);
    }

    let login = login::current().zookeeper();
    for (scheme, value) in &login.authorizations {
        connector = connector.with_auth(scheme, value.0.as_bytes());
    }
    if let Some(sasl) = login.sasl() {
        connector = connector.with_sasl(sasl);
    }

    let client = match &login.tls {
        Some(tls) => {
            connector
                .with_tls(Arc::clone(&tls.config))
                .secure_connect(&cluster)
                .await
        }
        None => connector.connect(&cluster).await,
    };
    client.map_err(|error| {
        let step = format!("cannot open a ZooKeeper session with {cluster}");
        let host = hosts.first().map_or("", |(host, _)| host);
        ZooKeeperFailure::of_session(step, host, &error)
    })
}

/// Closes the session. Waits up to half a second until the server has closed it, too.
pub async fn close(client: Client) {
    let mut watcher = client.state_watcher();
    drop(client);
    let _ = tokio::time::timeout(Duration::from_millis(500), async {
        while !watcher.changed().await.is_terminated() {}
    })
    .await;
}
