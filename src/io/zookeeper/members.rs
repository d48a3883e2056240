//! Finds out which ZooKeeper servers answer, and for each of the others the step that failed and
//! its cause.
//!
//! The ZooKeeper client asks one server after the other, and reports only the last failure. So fctl
//! asks all servers itself first, at the same time.

use super::stream::{self, Stream};
use crate::cluster::place::address;
use crate::cluster::reading::{Connection, Member, MemberState};
use crate::cluster::zookeeper::znode::parse_session;
use crate::io::login::{self, ZooKeeperLogin};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use std::net::IpAddr;
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::time::timeout;

/// How long the other servers may take after a majority has answered. Without this limit, one
/// server that hangs would delay everything.
const GRACE: Duration = Duration::from_secs(1);

/// The step of a server that runs, but makes no TLS connection with fctl.
pub(super) const TLS_STEP: &str = "tls";

/// Asks every server for its state. Each step (name lookup, connection, answer) takes at most
/// `step_limit`. A server that has not answered [`GRACE`] after a majority counts as down.
pub async fn ask_servers(members: Vec<(String, u16)>, step_limit: Duration) -> Vec<Member> {
    let majority = members.len() / 2 + 1;
    let mut answers: Vec<Option<MemberState>> = vec![None; members.len()];
    let mut requests: FuturesUnordered<_> = members
        .iter()
        .enumerate()
        .map(|(index, (host, port))| async move {
            let state = ask_one(host, *port, step_limit).await;
            (index, state.unwrap_or_else(MemberState::from))
        })
        .collect();

    let start = Instant::now();
    let mut up_count = 0;
    loop {
        let next = if up_count < majority {
            requests.next().await
        } else {
            let answer = timeout(GRACE.min(step_limit), requests.next()).await;
            answer.ok().flatten()
        };
        let Some((index, state)) = next else { break };
        up_count += usize::from(matches!(state, MemberState::Up { .. }));
        answers[index] = Some(state);
    }
    drop(requests);

    let no_answer = || MemberState::Down {
        step: "answer".to_owned(),
        cause: format!("no answer within {:.1} s", start.elapsed().as_secs_f64()),
    };
    members
        .into_iter()
        .zip(answers)
        .map(|((host, port), answer)| Member {
            host,
            port,
            state: answer.unwrap_or_else(no_answer),
        })
        .collect()
}

/// The connections of all servers that list them, with session and client address. The servers are
/// asked with the word `cons`, which has to be allowed by `4lw.commands.whitelist` from ZooKeeper
/// 3.5 on. A server that does not answer is no failure, and is not waited for.
pub async fn connections(members: Vec<(String, u16)>, step_limit: Duration) -> Vec<Connection> {
    let by_server = connections_by_server(members, None, step_limit).await;
    let mut all: Vec<Connection> = by_server.into_iter().flatten().flatten().collect();
    all.sort();
    all.dedup();
    all
}

/// The connections of each server. `None` for a server that does not list them. If every server
/// lists them, a session that is in no list has no connection. With `admin_port`, the AdminServer
/// is asked if `cons` is switched off.
pub async fn connections_by_server(
    members: Vec<(String, u16)>,
    admin_port: Option<u16>,
    step_limit: Duration,
) -> Vec<Option<Vec<Connection>>> {
    let limit = step_limit.min(GRACE);

    let requests = members.into_iter().map(|(host, port)| async move {
        let request = async { four_letter_word(stream::open(&host, port).await?, b"cons").await };

        match (timeout(limit, request).await, admin_port) {
            // If `cons` is allowed, the list is never empty: it contains at least the connection of
            // this request.
            (Ok(Ok(answer)), _) if answer.contains("](queued=") => {
                Some(answer.lines().filter_map(parse_connection).collect())
            }
            (_, Some(admin_port)) => {
                super::admin_server::connections(&host, port, admin_port, limit).await
            }
            _ => None,
        }
    });

    futures::future::join_all(requests).await
}

/// ` /10.0.0.7:52444[1](queued=0,recved=9,sent=9,sid=0x1000a3f2b4c0003,lop=PING,...)`. `None` for a
/// connection without a session.
fn parse_connection(line: &str) -> Option<Connection> {
    let (client, details) = line.trim().strip_prefix('/')?.split_once("](")?;
    let (client_address, _) = client.rsplit_once('[')?;
    let (host, _) = client_address.rsplit_once(':')?;
    let session_id = details.split("sid=").nth(1)?.split([',', ')']).next()?;
    Some(Connection {
        session: parse_session(session_id)?,
        client: host.trim_matches(['[', ']']).to_owned(),
    })
}

/// The addresses of a host name. Empty if it does not resolve.
pub async fn resolve(host: String, limit: Duration) -> Vec<IpAddr> {
    match timeout(limit, tokio::net::lookup_host((host.as_str(), 0))).await {
        Ok(Ok(addresses)) => addresses.map(|address| address.ip()).collect(),
        _ => Vec::new(),
    }
}

/// The servers that do not answer, with their causes: `zk1:2181: connection refused; zk2:2181:
/// ...`.
pub fn causes_text(members: &[Member]) -> String {
    let causes = members.iter().filter_map(|member| match &member.state {
        MemberState::Down { cause, .. } => {
            let server = address(&member.host, member.port);
            Some(format!("{server}: {cause}"))
        }
        MemberState::Up { .. } => None,
    });
    causes.collect::<Vec<_>>().join("; ")
}

/// Why a server counts as down.
struct Failure {
    /// `resolve`, `connect`, `tls` or `answer`.
    step: &'static str,
    cause: String,
}

impl Failure {
    fn new(step: &'static str, cause: impl Into<String>) -> Self {
        Self {
            step,
            cause: cause.into(),
        }
    }
}

impl From<Failure> for MemberState {
    fn from(failure: Failure) -> Self {
        Self::Down {
            step: failure.step.to_owned(),
            cause: failure.cause,
        }
    }
}

/// Asks one server for its state with the word `srvr`, which every server since 3.4 answers without
/// being configured.
async fn ask_one(host: &str, port: u16, step_limit: Duration) -> Result<MemberState, Failure> {
    let start = Instant::now();

    let lookup = timeout(step_limit, tokio::net::lookup_host((host, port))).await;
    let addresses: Vec<_> = match lookup {
        Ok(Ok(addresses)) => addresses.collect(),
        Ok(Err(_)) => return Err(Failure::new("resolve", "the host name does not resolve")),
        Err(_) => {
            let cause = format!("no answer from the name service within {step_limit:?}");
            return Err(Failure::new("resolve", cause));
        }
    };

    let connection = timeout(step_limit, TcpStream::connect(addresses.as_slice())).await;
    let connection = match connection {
        Ok(Ok(stream)) => stream,
        Ok(Err(error)) => return Err(Failure::new("connect", error_text(&error))),
        Err(_) => {
            let cause = format!("no connection within {step_limit:?}");
            return Err(Failure::new("connect", cause));
        }
    };

    let asking = async { four_letter_word(stream::secure(host, connection).await?, b"srvr").await };
    match timeout(step_limit, asking).await {
        Ok(Ok(answer)) => parse_state(&answer, start),
        Ok(Err(error)) => {
            let tls = login::current().zookeeper().tls.as_ref();
            if let Some(failure) = tls.and_then(|tls| tls.explain(&error)) {
                return Err(Failure::new(TLS_STEP, failure.to_string()));
            }
            let cause = format!(
                "connected, but this is not a ZooKeeper server ({})",
                error_text(&error)
            );
            Err(Failure::new("answer", cause))
        }
        Err(_) => {
            let cause = format!("connected, but no answer within {step_limit:?}");
            Err(Failure::new("answer", cause))
        }
    }
}

/// True if a server answers `srvr` without TLS.
pub(super) async fn answers_without_tls(host: String, port: u16) -> bool {
    let asking = async {
        let connection = TcpStream::connect((host, port)).await?;
        four_letter_word(Box::new(connection), b"srvr").await
    };
    let answer = timeout(GRACE, asking).await;
    matches!(answer, Ok(Ok(text)) if parse_state(&text, Instant::now()).is_ok())
}

/// True if a server shows a certificate when it is asked for TLS.
pub(super) async fn speaks_tls(host: String, port: u16) -> bool {
    let asking = async {
        let connection = TcpStream::connect((host.as_str(), port)).await.ok()?;
        Some(
            ZooKeeperLogin::tls_probe()?
                .is_spoken_by(&host, connection)
                .await,
        )
    };
    timeout(GRACE * 2, asking).await == Ok(Some(true))
}

/// Sends a four-letter word and reads the whole answer.
async fn four_letter_word(mut stream: Box<dyn Stream>, word: &[u8; 4]) -> std::io::Result<String> {
    // With TLS 1.3, a server refuses a client certificate after the handshake. Its reason can still
    // be read if the request cannot be written any more.
    let written = stream.write_all(word).await;

    // The buffer is large from the start, because a growing one needs eight reads for an answer
    // that comes in one piece.
    let mut bytes = Vec::with_capacity(16 * 1024);
    let mut limited = stream.take(1024 * 1024);
    match limited.read_to_end(&mut bytes).await {
        // Some servers close the connection without ending TLS first.
        Err(error) if error.kind() == std::io::ErrorKind::UnexpectedEof => {}
        read => read.and(written)?,
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

/// The state of a server by its answer to `srvr`. Fails if the answer does not come from a working
/// ZooKeeper.
fn parse_state(answer: &str, start: Instant) -> Result<MemberState, Failure> {
    let latency_ms = u64::try_from(start.elapsed().as_millis()).unwrap_or(u64::MAX);
    if answer.contains("not currently serving requests") {
        let cause = "the server is up, but has not joined a majority of the servers";
        return Err(Failure::new("answer", cause));
    }

    let field = |prefix: &str| {
        let mut lines = answer.lines();
        lines
            .find_map(|line| line.strip_prefix(prefix))
            .map(str::trim)
    };
    let mode = match field("Mode:") {
        Some(mode) => mode.to_owned(),
        // The server says that `srvr` is not in its whitelist.
        None if answer.contains("whitelist") => "unknown".to_owned(),
        // A TLS port closes the connection, and so do other services.
        None if answer.is_empty() => {
            let cause = "connected, but this is not a ZooKeeper server (it closed the connection)";
            return Err(Failure::new("answer", cause));
        }
        // For example a web server.
        None => {
            let cause = format!(
                "connected, but this is not a ZooKeeper server (it answered `{}`)",
                first_line(answer)
            );
            return Err(Failure::new("answer", cause));
        }
    };
    Ok(MemberState::Up {
        mode,
        version: field("Zookeeper version:").and_then(parse_version),
        latency_ms,
    })
}

/// At most 40 printable characters of the first line.
fn first_line(answer: &str) -> String {
    let line = answer.lines().next().unwrap_or("");
    line.chars().filter(|c| !c.is_control()).take(40).collect()
}

/// `3.8.4-9316c2a...` as `(3, 8, 4)`.
fn parse_version(text: &str) -> Option<(u32, u32, u32)> {
    let numbers = text.split(['-', ',', ' ']).next()?;
    let mut parts = numbers.split('.').map(|part| part.parse().ok());
    Some((parts.next()??, parts.next()??, parts.next()??))
}

fn error_text(error: &std::io::Error) -> String {
    use std::io::ErrorKind;
    match error.kind() {
        ErrorKind::ConnectionRefused => "connection refused".to_owned(),
        ErrorKind::ConnectionReset => "connection reset".to_owned(),
        ErrorKind::TimedOut => "connection timed out".to_owned(),
        ErrorKind::HostUnreachable => "host unreachable".to_owned(),
        ErrorKind::NetworkUnreachable => "network unreachable".to_owned(),
        _ => error.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::parse_connection;

    #[test]
    fn lines_of_cons() {
        let line = " /127.0.0.1:52444[1](queued=0,recved=19,sent=19,sid=0x1000113040b0000,lop=PING,est=1,to=40000)";
        let connection = parse_connection(line).expect("a connection");
        assert_eq!(
            (connection.session, connection.client.as_str()),
            (0x0100_0113_040b_0000, "127.0.0.1")
        );
        let own = " /0:0:0:0:0:0:0:1:52446[0](queued=0,recved=1,sent=0)";
        assert_eq!(
            parse_connection(own),
            None,
            "the asking connection has no session"
        );
        let six = " /[0:0:0:0:0:0:0:1]:52446[1](queued=0,sid=0x1)";
        assert_eq!(
            parse_connection(six)
                .map(|connection| connection.client)
                .as_deref(),
            Some("0:0:0:0:0:0:0:1")
        );
    }
}
