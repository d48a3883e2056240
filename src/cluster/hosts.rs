//! Finds the host of the JobManager that a ZooKeeper session belongs to. fctl does not guess:
//! without evidence, the host is unknown.

use super::Cluster;
use super::address::{authority, host_of, port_of, rest_url};
use super::reading::Connection;
use crate::config::masters::{Master, distinct_hosts};
use core::net::IpAddr;

/// The session of a leader, one of the ports that it publishes as text (`REST jm1:8081`), and the
/// host and the port of that text.
pub type PublishedPort = (i64, String, Option<(String, u16)>);

/// The URL of the REST API that the leader publishes, and all ports of the leader.
pub fn leader(cluster: &Cluster) -> Option<(String, Vec<PublishedPort>)> {
    let component = cluster.component("rest_server")?;
    let url = rest_url(&component.info.as_ref()?.address)?;
    let mut ports = published(cluster);
    ports.retain(|(owner, ..)| Some(*owner) == component.owner);
    Some((url.to_owned(), ports))
}

/// The ports that leaders publish, each once.
pub fn published(cluster: &Cluster) -> Vec<PublishedPort> {
    let mut ports: Vec<PublishedPort> = Vec::new();

    for component in cluster.components.iter().filter(|c| c.job.is_none()) {
        let (Some(session), Some(info)) = (component.owner, &component.info) else {
            continue;
        };
        let kind = if component.name == "rest_server" {
            "REST"
        } else {
            "RPC"
        };
        let address = authority(&info.address);
        let text = format!("{kind} {address}");

        let is_listed = ports
            .iter()
            .any(|(other, other_text, _)| *other == session && *other_text == text);
        if !is_listed {
            let host_and_port = host_of(address).map(str::to_owned).zip(port_of(address));
            ports.push((session, text, host_and_port));
        }
    }

    ports
}

/// The evidence of the hosts on which the JobManagers run.
#[derive(Debug, Clone, Copy)]
pub struct HostEvidence<'a> {
    /// It contains the addresses that the leaders publish.
    pub cluster: &'a Cluster,
    /// The client addresses of the sessions, as the ZooKeeper servers list them.
    pub connections: &'a [Connection],
    /// `conf/masters`.
    pub masters: &'a [Master],
}

/// The role of a host in a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostRole {
    /// Leads at least one component.
    Leader,
    /// Waits in the queue to become the leader.
    Standby,
    /// Neither leads nor waits in the queue.
    None,
    /// A session cannot be mapped to a host, so it may belong to this one.
    Unknown,
}

impl HostRole {
    /// The word that `--role` prints.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::Standby => "standby",
            Self::None => "none",
            Self::Unknown => "unknown",
        }
    }
}

impl HostEvidence<'_> {
    /// Host and port that a session publishes: of its REST API, or else of its RPC endpoint.
    pub fn published(&self, session: i64) -> Option<&str> {
        let components = self.cluster.components.iter();
        let mut published = components.filter(|c| c.owner == Some(session) && c.info.is_some());
        let rest_server = published.clone().find(|c| c.name == "rest_server");
        let component = rest_server.or_else(|| published.next())?;
        component.info.as_ref().map(|info| authority(&info.address))
    }

    /// The host of a session: published (then with its port), or inferred.
    pub fn host(&self, session: i64) -> Option<String> {
        let host = self.published(session);
        host.or_else(|| self.inferred_host(session))
            .map(str::to_owned)
    }

    /// The host of a session that publishes no address. If only one host of `masters` is left for
    /// it, this is the host, unless the session is connected from another host of `masters`.
    /// Otherwise the host is the address from which the session is connected.
    fn inferred_host(&self, session: i64) -> Option<&str> {
        let client = self.client_address(session);
        let Some(remaining) = self.remaining_master(session) else {
            return client;
        };

        let masters = distinct_hosts(self.masters);
        let listed_client = client.filter(|client| masters.contains(client));
        Some(listed_client.unwrap_or(remaining))
    }

    /// The address from which a session is connected. `None` if several servers list the session:
    /// for a moment this is so when it moves from one server to another.
    fn client_address(&self, session: i64) -> Option<&str> {
        let mut connections = self.connections.iter().filter(|c| c.session == session);
        match (connections.next(), connections.next()) {
            (Some(only), None) => Some(&only.client),
            _ => None,
        }
    }

    /// The only host of `masters` that is left for a session, if there are as many sessions as
    /// masters and all other sessions publish their hosts.
    fn remaining_master(&self, session: i64) -> Option<&str> {
        let mut masters = distinct_hosts(self.masters);
        let sessions = self.queued_sessions();
        if masters.len() < 2 || sessions.len() != masters.len() || !sessions.contains(&session) {
            return None;
        }

        for other in sessions.into_iter().filter(|other| *other != session) {
            let host = host_of(self.published(other)?)?;
            let index = masters.iter().position(|m| m.eq_ignore_ascii_case(host))?;
            masters.remove(index);
        }

        match masters.as_slice() {
            [only] => Some(only),
            _ => None,
        }
    }

    /// The sessions in the queues of dispatcher, resource manager and REST server, each once.
    fn queued_sessions(&self) -> Vec<i64> {
        let queued = self.cluster.queue.iter().filter(|c| c.job.is_none());
        let mut sessions: Vec<i64> = queued.map(|contender| contender.owner).collect();
        sessions.sort_unstable();
        sessions.dedup();
        sessions
    }

    /// The role of a host, which is given with or without a port. `resolve` returns the IP
    /// addresses of a name, so that two names of one host count as the same. Offline it returns
    /// none.
    pub fn role(&self, name: &str, resolve: &dyn Fn(&str) -> Vec<IpAddr>) -> HostRole {
        let wanted = if name.parse::<IpAddr>().is_ok() {
            name
        } else {
            host_of(name).unwrap_or(name)
        };
        let wanted_ips = resolve(wanted);
        let is_wanted = |host: &str| {
            if host.eq_ignore_ascii_case(wanted) {
                return Some(true);
            }
            let ips = resolve(host);
            match (ips.is_empty(), wanted_ips.is_empty()) {
                (false, false) => Some(ips.iter().any(|ip| wanted_ips.contains(ip))),
                // Two different names, and neither can be resolved.
                (true, true) => Some(false),
                // A name and an IP address cannot be compared.
                _ => None,
            }
        };

        let components = &self.cluster.components;
        let infos = components.iter().filter_map(|c| c.info.as_ref());
        let leader_hosts = infos.filter_map(|info| host_of(&info.address));
        let is_leader = any_host(leader_hosts.map(Some), &is_wanted);
        if is_leader == Some(true) {
            return HostRole::Leader;
        }

        let leaders: Vec<i64> = components.iter().filter_map(|c| c.owner).collect();
        let sessions = self.queued_sessions().into_iter();
        let standbys = sessions.filter(|session| !leaders.contains(session));
        let standby_hosts = standbys.map(|session| self.inferred_host(session));
        match any_host(standby_hosts, &is_wanted) {
            Some(true) => HostRole::Standby,
            // ConfigMaps do not show standby JobManagers.
            Some(false) if is_leader == Some(false) && self.cluster.kubernetes.is_none() => {
                HostRole::None
            }
            _ => HostRole::Unknown,
        }
    }
}

/// Whether one of the hosts is the wanted one. `None` if none of them surely is, and one of them
/// may be: it is unknown itself, or cannot be compared.
fn any_host<'a>(
    hosts: impl Iterator<Item = Option<&'a str>>,
    is_wanted: &dyn Fn(&str) -> Option<bool>,
) -> Option<bool> {
    let mut is_certain = true;
    for host in hosts {
        match host.and_then(is_wanted) {
            Some(true) => return Some(true),
            Some(false) => {}
            None => is_certain = false,
        }
    }
    is_certain.then_some(false)
}
