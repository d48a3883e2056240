//! Which servers ZooKeeper has, by the znode `/zookeeper/config`, and what that means for a chroot.

use super::layout::Detected;
use super::znode::session;
use serde::{Deserialize, Serialize};

/// How many servers are read at most. The server ids of ZooKeeper end at 255.
const MAX_SERVERS: usize = 255;

/// A server as ZooKeeper lists it: `server.1=zk1:2888:3888:participant;0.0.0.0:2181`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    /// The host by which the other servers reach it.
    pub host: String,
    /// `participant`, or `observer` for a server that does not vote.
    pub role: String,
    /// Where clients reach it. `None` if its client port is set by a line `clientPort=` in its own
    /// file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<(String, u16)>,
}

/// The leader of a cluster that has the same namespace, but outside of the chroot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutsideLeader {
    /// The full path of its latch node.
    pub latch: String,
    #[serde(with = "session")]
    pub session: i64,
    /// The URL of its REST API, if it publishes one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rest: Option<String>,
}

/// What ZooKeeper has outside of the chroot.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Surroundings {
    /// The servers in `/zookeeper/config`. Empty if ZooKeeper lists none, as a single server or a
    /// version before 3.5 does. `None` if they are not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub servers: Option<Vec<Server>>,
    /// Why `servers` is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub servers_unknown: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outside_leader: Option<OutsideLeader>,
    /// As whom fctl has asked. `None` if it was allowed to read everything.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub denied_user: Option<ZooKeeperUser>,
}

/// As whom ZooKeeper knows fctl.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ZooKeeperUser {
    /// `None` without a login.
    pub name: Option<String>,
    /// The principal of Flink, if that is another one.
    pub flinks_name: Option<String>,
    /// True if ZooKeeper accepts every password for the name, as with `client.authorization`.
    pub is_unchecked: bool,
    /// Why fctl is not logged in, and what to do.
    pub failure: Option<String>,
}

impl Surroundings {
    /// True if nothing is known, as in a recording by an older fctl.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// What Curator does with the chroot of the quorum string after a session has expired.
    pub fn chroot_fate(&self, detected: &Detected) -> ChrootFate {
        if !detected.may_have_curator_5_2() {
            return ChrootFate::Kept("this Flink version keeps the chroot");
        }
        let Some(servers) = &self.servers else {
            return ChrootFate::Unknown;
        };
        if servers.iter().any(|server| server.client.is_some()) {
            ChrootFate::Lost
        } else {
            ChrootFate::Kept("/zookeeper/config names no client addresses")
        }
    }
}

/// What happens to a chroot after a session has expired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChrootFate {
    /// Curator keeps it, for this reason.
    Kept(&'static str),
    /// Curator 5.2 to 5.5 (CURATOR-593) loses it: it connects to the addresses in
    /// `/zookeeper/config`, which have no chroot.
    Lost,
    /// The servers are not known.
    Unknown,
}

/// Reads the data of `/zookeeper/config` (`QuorumVerifier.toString`).
///
/// # Errors
/// If the line of a server has an unknown form.
pub fn parse(data: &[u8]) -> Result<Vec<Server>, String> {
    let text = String::from_utf8_lossy(data);
    let lines = text.lines().map(str::trim);
    let server_lines = lines.filter_map(|line| line.strip_prefix("server.")?.split_once('='));

    let mut servers = Vec::new();
    for (id, server) in server_lines {
        if servers.len() == MAX_SERVERS {
            return Err(format!("it lists more than {MAX_SERVERS} servers"));
        }
        let unknown = || format!("fctl cannot read the line of server {}", id.trim());
        servers.push(parse_server(server).ok_or_else(unknown)?);
    }
    Ok(servers)
}

/// Reads `zk1:2888:3888:participant;0.0.0.0:2181`. A server may have several addresses with `|`
/// between them; the first one is used.
fn parse_server(text: &str) -> Option<Server> {
    let (peer_part, client_part) = text.split_once(';').unwrap_or((text, ""));

    let role = peer_part.rsplit(':').next().unwrap_or("").trim();
    let role = if role.eq_ignore_ascii_case("observer") {
        "observer"
    } else {
        "participant"
    };

    let (host, _ports) = split_host(peer_part.split('|').next()?.trim())?;
    let client = match client_part.trim() {
        "" => None,
        client => Some(parse_client(client, host)?),
    };

    Some(Server {
        host: host.to_owned(),
        role: role.to_owned(),
        client,
    })
}

/// Reads `10.0.0.1:2181`, `[::1]:2181` or `2181`. A server that listens on all addresses is reached
/// at its host.
fn parse_client(text: &str, host: &str) -> Option<(String, u16)> {
    let (bracketed, port) = text.rsplit_once(':').unwrap_or(("", text));
    let address = bracketed.trim_matches(['[', ']']);
    let is_any = matches!(address, "" | "0.0.0.0" | "::" | "0:0:0:0:0:0:0:0");
    let reachable = if is_any { host } else { address };
    Some((reachable.to_owned(), port.trim().parse().ok()?))
}

/// The host, without the brackets of IPv6, and the ports after it.
fn split_host(text: &str) -> Option<(&str, &str)> {
    let parts = match text.strip_prefix('[') {
        Some(bracketed) => bracketed.split_once("]:"),
        None => text.split_once(':'),
    };
    parts.filter(|(host, _)| !host.is_empty())
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn lines_of_servers() {
        let text = "server.1=zk1:2888:3888:participant;0.0.0.0:2181\n\
                    server.2=zk2:2888:3888|10.0.0.2:2889:3889:observer;10.0.0.2:2182\n\
                    server.3=[2001:db8::3]:2888:3888:participant;[::]:2181\n\
                    server.4=zk4:2888:3888\nserver.5=zk5:2888:3888;2185\ngroup.1=1:2:3\nversion=100000000";
        let servers = parse(text.as_bytes()).expect("servers");
        let at = |host: &str, port| Some((host.to_owned(), port));
        let clients: Vec<_> = servers.iter().map(|s| s.client.clone()).collect();
        let expected = [
            at("zk1", 2181),
            at("10.0.0.2", 2182),
            at("2001:db8::3", 2181),
            None,
            at("zk5", 2185),
        ];
        assert_eq!(clients, expected);
        let observers = servers.iter().filter(|s| s.role == "observer");
        assert_eq!(
            observers.map(|s| s.host.as_str()).collect::<Vec<_>>(),
            ["zk2"]
        );
    }

    #[test]
    fn what_lists_no_servers_or_nonsense() {
        assert_eq!(parse(b""), Ok(Vec::new()));
        assert_eq!(parse(b"version=0"), Ok(Vec::new()));
        for odd in [
            "server.1=",
            "server.1=zk1",
            "server.1=zk1:2888:3888;x",
            "server.1=:1:2",
        ] {
            assert!(parse(odd.as_bytes()).is_err(), "{odd}");
        }
        let many = "server.1=zk1:2888:3888\n".repeat(1_000);
        assert!(parse(many.as_bytes()).is_err());
    }
}
