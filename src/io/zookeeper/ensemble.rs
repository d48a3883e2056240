//! An open session with ZooKeeper, for commands. Its errors name the servers that do not answer.

use super::connect::{self, Purpose};
use super::failure::ZooKeeperFailure;
use super::members;
use super::surroundings::look_around;
use crate::advice::Advice;
use crate::cluster::namespaces::namespaces;
use crate::cluster::place::{ClusterLocation, address};
use crate::cluster::reading::{Connection, Member, MemberState, has_majority};
use crate::cluster::zookeeper::servers::{Surroundings, ZooKeeperUser};
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::error::Error;
use crate::io::apply::Undone;
use crate::io::login::{self, LoginFailure};
use crate::io::{Runtimes, Started, Stopped, is_out_of_time};
use std::rc::Rc;
use std::time::{Duration, Instant};
use zookeeper_client::Client;

/// How to open a session with ZooKeeper.
#[derive(Debug, Clone, Copy)]
pub struct SessionOptions {
    /// The time limit of a step.
    pub timeout: Duration,
    /// Whether the session is for a change of the cluster.
    pub purpose: Purpose,
}

/// An open session with ZooKeeper. It is closed when this value is dropped.
#[derive(Debug)]
pub struct ZooKeeperSession {
    runtimes: Rc<Runtimes>,
    /// The time limit of a step.
    timeout: Duration,
    /// `None` after [`Self::close`].
    client: Option<Client>,
    closing: Option<Started<()>>,
    /// The session timeout that the server granted, in milliseconds.
    pub session_timeout_ms: Option<i64>,
    /// The state of each ZooKeeper server.
    pub members: Vec<Member>,
    /// What is outside of the chroot. `None` if it was not read yet.
    surroundings: Option<Surroundings>,
    place: ClusterLocation,
    purpose: Purpose,
}

impl ZooKeeperSession {
    /// Opens a session with the servers that answer. `asked` are their states, if they are already
    /// known.
    ///
    /// # Errors
    /// Fails if no server answers. A command that makes changes also needs a majority of the
    /// servers, and none that has lost the others.
    pub fn open(
        runtimes: &Rc<Runtimes>,
        place: &ClusterLocation,
        options: SessionOptions,
        asked: Option<Vec<Member>>,
    ) -> Result<Self, Error> {
        let SessionOptions { timeout, purpose } = options;
        let members = match asked {
            Some(members) => require_one_up(runtimes, place, members, timeout)?,
            None => ask_members(runtimes, place, timeout)?,
        };
        if purpose == Purpose::Change {
            check_current(&members)?;
        }

        let client = open_session_with_retries(runtimes, place, purpose, &members, timeout)?;
        Ok(Self::new(
            runtimes, place, purpose, timeout, client, members,
        ))
    }

    /// Opens a session and reads the namespace, while the servers are asked for their state. That
    /// is the fast way, and usually works.
    ///
    /// # Errors
    /// Fails if anything is not as usual. The error has the states of the servers, as far as they
    /// are known. Then [`Self::open`] finds out the cause.
    pub fn open_and_read(
        runtimes: &Rc<Runtimes>,
        place: &ClusterLocation,
        options: SessionOptions,
    ) -> Result<(Self, ZnodeTree, Vec<Connection>), Option<Vec<Member>>> {
        let SessionOptions { timeout, purpose } = options;
        log_in(runtimes, place).map_err(|_| None)?;
        let session_timeout = session_timeout(place);
        let own_place = place.clone();
        let reading = async move {
            connect::read_at_once(&own_place, timeout, session_timeout, purpose).await
        };

        // Three steps for the servers, one for the session, one for the namespace.
        let answer = runtimes.run(timeout * 5, reading).map_err(|_| None)?;
        let first = answer.map_err(Some)?;

        let mut ensemble = Self::new(
            runtimes,
            place,
            purpose,
            timeout,
            first.client,
            first.members,
        );
        ensemble.surroundings = Some(first.surroundings);
        Ok((ensemble, first.tree, first.connections))
    }

    fn new(
        runtimes: &Rc<Runtimes>,
        place: &ClusterLocation,
        purpose: Purpose,
        timeout: Duration,
        client: Client,
        members: Vec<Member>,
    ) -> Self {
        Self {
            runtimes: Rc::clone(runtimes),
            timeout,
            session_timeout_ms: i64::try_from(client.session_timeout().as_millis()).ok(),
            client: Some(client),
            closing: None,
            members,
            surroundings: None,
            place: place.clone(),
            purpose,
        }
    }

    /// Reads what ZooKeeper has outside of the chroot. Servers that the quorum string does not name
    /// are added to `members`.
    pub fn surroundings(&mut self) -> Surroundings {
        if let Some(known) = &self.surroundings {
            return known.clone();
        }

        let unknown = |reason: String| Surroundings {
            servers_unknown: Some(reason),
            ..Surroundings::default()
        };
        let Some(client) = self.client.clone() else {
            return unknown("the ZooKeeper session is closed".to_owned());
        };

        let (place, members, step_limit) = (self.place.clone(), self.members.clone(), self.timeout);
        let reading = async move { look_around(&client, &place, &members, step_limit).await };
        let surroundings = match self.runtimes.run(step_limit * 3, reading) {
            Ok((surroundings, unlisted)) => {
                self.members.extend(unlisted);
                surroundings
            }
            Err(stopped) => unknown(stopped_text("/zookeeper/config", stopped, step_limit * 3)),
        };
        self.surroundings.insert(surroundings).clone()
    }

    /// Reads a znode and everything below it. If the session is lost meanwhile, a new one is opened
    /// for a second attempt.
    pub fn subtree(&mut self, path: &str) -> Result<ZnodeTree, Error> {
        let first_attempt = self.try_subtree(path)?;
        let result = match first_attempt {
            Err(failure) if failure.lost => {
                self.client = Some(open_session_with_retries(
                    &self.runtimes,
                    &self.place,
                    self.purpose,
                    &self.members,
                    self.timeout,
                )?);
                self.try_subtree(path)?
            }
            result => result,
        };

        result.map_err(|failure| Error::Unreachable {
            message: failure.step,
            details: vec![format!("{}: {}", self.place.quorum_text(), failure.cause)],
            help: if failure.lost {
                "try again, or wait longer with --timeout 30s".into()
            } else {
                Advice::default()
            },
        })
    }

    /// The inner result is the answer of ZooKeeper. The outer one fails if no answer comes in time.
    fn try_subtree(&self, path: &str) -> Result<Result<ZnodeTree, ZooKeeperFailure>, Error> {
        let client = self.client.clone().ok_or_else(|| Error::Unreachable {
            message: "the ZooKeeper session is closed".to_owned(),
            details: Vec::new(),
            help: Advice::default(),
        })?;

        let step = format!("cannot read {path}");
        let own_path = path.to_owned();
        let (version, purpose) = (connect::oldest_version(&self.members), self.purpose);
        let reading =
            async move { connect::read_namespace(&client, &own_path, version, purpose).await };

        // A large namespace takes longer than one step.
        let limit = self.timeout * 10;
        let answer = self.runtimes.run(limit, reading);
        answer.map_err(|stopped| step_error(&step, stopped, limit))
    }

    /// What exists instead of a cluster that was not found: the clusters below the root, or the
    /// znodes beside the root if that does not exist either.
    pub fn existing_clusters(&mut self, place: &ClusterLocation) -> Result<Vec<String>, Error> {
        let tree = self.subtree(&place.root)?;
        if tree.has(&place.root) {
            return Ok(namespaces(&tree, place));
        }
        let names = self.children("/").unwrap_or_default();
        Ok(names.iter().map(|name| format!("/{name}")).collect())
    }

    /// The names of the children of a znode.
    pub fn children(&mut self, path: &str) -> Result<Vec<String>, Error> {
        let Some(client) = self.client.clone() else {
            return Ok(Vec::new());
        };

        let step = format!("cannot list the children of {path}");
        let own_path = path.to_owned();
        let reading = async move { connect::child_names(&client, &own_path).await };

        match self.runtimes.run(self.timeout, reading) {
            Ok(Ok(names)) => Ok(names),
            Ok(Err(failure)) => Err(Error::Unreachable {
                message: failure.step,
                details: vec![failure.cause],
                help: Advice::default(),
            }),
            Err(stopped) => Err(step_error(&step, stopped, self.timeout)),
        }
    }

    /// Runs a step with the session, within the time limit of a step. `what` is the error message,
    /// for example `cannot read the ACL of /flink/orders`.
    pub fn step<T, F>(&self, what: &str, step: impl FnOnce(Client) -> F) -> Result<T, Error>
    where
        T: Send + 'static,
        F: Future<Output = Result<T, String>> + Send + 'static,
    {
        let failed = |cause: String| Error::Unreachable {
            message: what.to_owned(),
            details: vec![cause],
            help: Advice::default(),
        };

        let Some(client) = self.client.clone() else {
            return Err(failed("the ZooKeeper session is closed".to_owned()));
        };

        match self.runtimes.run(self.timeout, step(client)) {
            Ok(result) => result.map_err(failed),
            Err(stopped) => Err(step_error(what, stopped, self.timeout)),
        }
    }

    /// Changes something with the session, within the time limit of a step.
    pub fn change<F>(&self, step: impl FnOnce(Client) -> F) -> Result<(), Undone>
    where
        F: Future<Output = Result<(), Undone>> + Send + 'static,
    {
        let Some(client) = self.client.clone() else {
            return Err(Undone::Nothing(
                "the ZooKeeper session is closed".to_owned(),
            ));
        };

        match self.runtimes.run(self.timeout, step(client)) {
            Ok(result) => result,
            Err(stopped) => {
                let reason = stopped_text("ZooKeeper", stopped, self.timeout);
                Err(Undone::Unsure(reason))
            }
        }
    }

    /// As whom ZooKeeper knows fctl.
    pub fn user(&self) -> ZooKeeperUser {
        login::current().zookeeper().user()
    }

    /// Starts to close the session, and does not wait for it: the server has to write to its disk
    /// first.
    pub fn close(&mut self) {
        if let Some(client) = self.client.take() {
            self.closing = Some(self.runtimes.start(connect::close(client)));
        }
    }
}

impl Drop for ZooKeeperSession {
    fn drop(&mut self) {
        self.close();
        if let Some(closing) = self.closing.take() {
            let _ = self.runtimes.finish(Duration::from_secs(1), closing);
        }
    }
}

/// Asks every ZooKeeper server for its state.
///
/// # Errors
/// Fails if none of them answers.
pub fn ask_members(
    runtimes: &Runtimes,
    place: &ClusterLocation,
    timeout: Duration,
) -> Result<Vec<Member>, Error> {
    log_in(runtimes, place)?;

    // Each server takes up to three steps: name lookup, connection, answer.
    let limit = timeout * 3;
    let members = runtimes
        .run(limit, members::ask_servers(place.members.clone(), timeout))
        .map_err(|stopped| step_error("cannot ask the ZooKeeper servers", stopped, limit))?;
    require_one_up(runtimes, place, members, timeout)
}

/// Reads the key stores and gets the tickets for all later connections. The KDC has deadlines of
/// its own, so this is no part of a step.
fn log_in(runtimes: &Runtimes, place: &ClusterLocation) -> Result<(), Error> {
    let answers_without_tls =
        || is_true_of_any(runtimes, &place.members, members::answers_without_tls);
    let prepared = login::current().prepare_zookeeper(&place.members, answers_without_tls);
    let step = || {
        format!(
            "cannot open a ZooKeeper session with {}",
            place.quorum_text()
        )
    };
    prepared.map_err(|failure| failure.during(&step()).into())
}

/// Asks all servers the same question, at the same time.
fn is_true_of_any<F: Future<Output = bool> + Send + 'static>(
    runtimes: &Runtimes,
    servers: &[(String, u16)],
    question: impl Fn(String, u16) -> F,
) -> bool {
    let questions = servers
        .iter()
        .map(|(host, port)| question(host.clone(), *port));
    let answers = runtimes.run(Duration::from_secs(3), futures::future::join_all(questions));
    answers.is_ok_and(|answers| answers.contains(&true))
}

/// Fails if the servers run, and only TLS keeps fctl from them.
fn check_tls(runtimes: &Runtimes, members: &[Member]) -> Result<(), Error> {
    let mut without_answer = Vec::new();
    for member in members {
        let MemberState::Down { step, cause } = &member.state else {
            continue;
        };
        if step == members::TLS_STEP {
            let server = address(&member.host, member.port);
            let (reason, help) = cause.rsplit_once("; ").unwrap_or((cause, ""));
            let failure = LoginFailure::new(reason, help);
            return Err(failure
                .during(&format!("cannot connect to ZooKeeper at {server}"))
                .into());
        } else if step == "answer" {
            without_answer.push((member.host.clone(), member.port));
        }
    }

    let uses_tls = login::current().zookeeper().tls.is_some();
    if uses_tls || !is_true_of_any(runtimes, &without_answer, members::speaks_tls) {
        return Ok(());
    }
    let servers: Vec<String> = without_answer
        .iter()
        .map(|(host, port)| address(host, *port))
        .collect();
    let message = format!(
        "cannot connect to ZooKeeper at {}: the port requires TLS, and the configuration does not turn it on",
        servers.join(",")
    );
    Err(LoginFailure::new(message, login::TLS_HELP).into())
}

/// Fails if no majority of the servers answers, or if one of them has lost the others. Such a
/// server may not know the latest pointers, and fctl would take them for missing.
fn check_current(members: &[Member]) -> Result<(), Error> {
    let help = Advice::run(
        "first repair the ZooKeeper servers; to see the state of each",
        "fctl leader status -v",
    );
    if let Some(cut_off) = members.iter().find(|member| member.is_cut_off()) {
        let server = address(&cut_off.host, cut_off.port);
        let reason = "has lost the other servers and may show old data (read-only mode)";
        return Err(Error::refused(
            format!("the ZooKeeper server {server} {reason}"),
            help,
        ));
    }

    if has_majority(members) {
        return Ok(());
    }
    let serving = members.iter().filter(|member| member.serves()).count();
    let reason = format!(
        "{serving} of {} ZooKeeper servers respond, which is not a majority: {}",
        members.len(),
        members::causes_text(members)
    );
    Err(Error::refused(reason, help))
}

/// Returns `members`, or fails if none of them is up.
fn require_one_up(
    runtimes: &Runtimes,
    place: &ClusterLocation,
    members: Vec<Member>,
    timeout: Duration,
) -> Result<Vec<Member>, Error> {
    if members.iter().any(Member::is_up) {
        return Ok(members);
    }
    check_tls(runtimes, &members)?;

    Err(Error::Unreachable {
        message: format!(
            "no ZooKeeper server of {} responded within {} s",
            place.namespace,
            timeout.as_secs_f64()
        ),
        details: member_lines(&members),
        help: format!(
            "check the servers; fctl took them from {}",
            place.quorum_from
        )
        .into(),
    })
}

/// The session timeout that fctl asks for. It is the configured one, so that the answer shows what
/// Flink is granted.
pub fn session_timeout(place: &ClusterLocation) -> Duration {
    let configured_ms = u64::try_from(place.session_timeout_ms).unwrap_or(60_000);
    Duration::from_millis(configured_ms.clamp(1_000, i32::MAX.unsigned_abs().into()))
}

/// Opens a session, and tries again until `timeout` has passed. While the servers elect their
/// leader, they answer but open no session.
fn open_session_with_retries(
    runtimes: &Runtimes,
    place: &ClusterLocation,
    purpose: Purpose,
    members: &[Member],
    timeout: Duration,
) -> Result<Client, Error> {
    let (start, pause) = (Instant::now(), Duration::from_millis(200));
    let mut time_left = timeout;

    loop {
        let opened = open_session(runtimes, place, purpose, members, time_left);
        time_left = timeout.saturating_sub(start.elapsed() + pause);
        let is_final = matches!(opened, Ok(_) | Err(Error::Login { .. }));
        if is_final || time_left.is_zero() || is_out_of_time(pause) {
            return opened;
        }
        runtimes.pause(pause);
    }
}

/// Opens a session with the servers that are up.
fn open_session(
    runtimes: &Runtimes,
    place: &ClusterLocation,
    purpose: Purpose,
    members: &[Member],
    timeout: Duration,
) -> Result<Client, Error> {
    let session_timeout = session_timeout(place);
    let (own_members, chroot) = (members.to_vec(), place.chroot.clone());
    let connecting =
        async move { connect::connect_to(&own_members, &chroot, session_timeout, purpose).await };

    let message = match runtimes.run(timeout, connecting) {
        Ok(Ok(client)) => return Ok(client),
        Ok(Err(ZooKeeperFailure {
            step,
            cause,
            login_help: Some(help),
            ..
        })) => return Err(LoginFailure::new(cause, help).during(&step).into()),
        Ok(Err(failure)) => format!("{}: {}", failure.step, failure.cause),
        Err(stopped) => stopped_text("cannot open a ZooKeeper session", stopped, timeout),
    };
    Err(Error::Unreachable {
        message,
        details: member_lines(members),
        help: "the ZooKeeper servers may be electing their leader: try again, or wait longer with --timeout 30s".into(),
    })
}

/// `cannot read /flink/orders: no answer within 10 s`.
fn stopped_text(step: &str, stopped: Stopped, limit: Duration) -> String {
    match stopped {
        Stopped::Deadline => format!("{step}: no answer within {} s", limit.as_secs_f64()),
        Stopped::Lost => format!("{step}: the request ended without a result"),
    }
}

fn step_error(step: &str, stopped: Stopped, limit: Duration) -> Error {
    Error::Unreachable {
        message: stopped_text(step, stopped, limit),
        details: Vec::new(),
        help: "wait longer with --timeout 30s".into(),
    }
}

/// One line for each server, with its state or the cause of its failure: `zk1:2181   follower`.
fn member_lines(members: &[Member]) -> Vec<String> {
    let servers: Vec<String> = members
        .iter()
        .map(|member| address(&member.host, member.port))
        .collect();
    let width = servers.iter().map(String::len).max().unwrap_or(0);

    let line = |(member, server): (&Member, &String)| {
        let state = match &member.state {
            MemberState::Down { cause, .. } => cause,
            MemberState::Up { mode, .. } => mode,
        };
        format!("{server:width$}   {state}")
    };
    members.iter().zip(&servers).map(line).collect()
}
