//! Gathers everything that the checks of a switchover need: the HA data, and answers of servers and JobManagers.

use super::{kubernetes, standby_check};
use crate::cli::switchover::Switchover;
use crate::cluster::address::host_of;
use crate::cluster::hosts::published;
use crate::cluster::reading::Connection;
use crate::cluster::storage::{Forecast, Unwritable, job_restart};
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::storage::{self, StorageOptions, StorageReading};
use crate::commands::host::{Host, history_file};
use crate::error::Error;
use crate::flink::options;
use crate::flink::restart::RestartOptions;
use crate::io::apply::method::yarn::ApplicationMaster;
use crate::io::apply::method::{METHODS, SwitchoverMethod, YARN_METHODS};
use crate::io::apply::yarn_rights::{self, MissingRight};
use crate::io::facts::{self, Questions, Servers};
use crate::io::{Runtimes, history};
use crate::plan::history::{HistoryEvent, HistoryLine};
use crate::plan::switchover::{
    self, Facts, Plan, PlanInput, Port, Queue, SwitchoverOptions, queues,
};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The cluster of a planned switchover, with everything that the checks need.
#[derive(Debug)]
pub(crate) struct Situation<'a> {
    pub(crate) args: &'a Switchover,
    pub(crate) access: &'a ClusterAccess,
    pub(crate) reading: Reading,
    /// When fctl began to read the cluster, by the clock of this machine, in milliseconds since 1970.
    pub(crate) gathered_ms: i64,
    /// What the next failover does with each job, or why that is not known.
    forecast: Result<Vec<Forecast>, String>,
    facts: Facts,
    options: SwitchoverOptions,
    /// When the leader last changed, according to the history.
    changed_at_ms: Option<i64>,
    /// True if Flink keeps the leadership while the connection to ZooKeeper is suspended.
    pub(crate) tolerates: bool,
    /// How the leader is made to step down.
    pub(crate) way: &'static SwitchoverMethod,
    /// The ApplicationMaster that leads, on YARN.
    pub(crate) master: Option<ApplicationMaster>,
}

impl<'a> Situation<'a> {
    pub(crate) fn gather(
        args: &'a Switchover,
        access: &'a ClusterAccess,
        host: &mut Host<'_>,
    ) -> Result<Self, Error> {
        let options = StorageOptions {
            asks_rest: !args.no_rest,
            is_deep: args.store.deep,
            ..StorageOptions::default()
        };
        let gathered_ms = (host.now)();
        let mut recovery = storage::gather(access, options, host)?;
        let Some(mut reading) = recovery.reading.take() else {
            let nothing = || Error::usage("the cluster could not be read", "");
            return Err(recovery.errors.into_iter().next().unwrap_or_else(nothing));
        };

        let (mut facts, addresses) = if access.recording.is_some() {
            let facts = Facts {
                skipped_reason: Some("this is a recorded cluster"),
                ..Facts::default()
            };
            (facts, Vec::new())
        } else if access.kubernetes.is_some() {
            (kubernetes::ask(args, access, &mut reading)?, Vec::new())
        } else {
            ask(args, access.timeout, &mut reading)?
        };

        facts.kubernetes.version = reading.version;
        facts.job_options = job_options(&reading, &recovery);
        let store = recovery.store.as_ref();
        let unwritable = store.and_then(|store| store.unwritable.as_ref());
        facts.unwritable = unwritable.map(Unwritable::text);

        let entry = reading.context.config.get(options::TOLERATE);
        let tolerates = entry.is_some_and(|e| e.text().trim().eq_ignore_ascii_case("true"));
        let (way, unable) = choose_way(args, &reading, host);
        let unable = unable.or_else(|| missing_right(way, &reading, access));

        // Another application may have resumed the jobs of the one that the user named.
        let yarn = reading.live.yarn.as_ref();
        let application = yarn.and_then(|yarn| Some(yarn.application.as_ref()?.id.clone()));
        let is_named = access.application.is_some() && access.application == application;

        Ok(Self {
            args,
            access,
            forecast: forecast(&recovery),
            options: SwitchoverOptions {
                method: &way.method,
                candidate: args.candidate.clone(),
                candidate_identity: args.candidate_identity.clone(),
                addresses,
                components: args.component.clone(),
                cool_down_ms: i64::try_from(args.cool_down.as_millis()).unwrap_or(i64::MAX),
                no_rest: args.no_rest,
                allows_last_attempt: args.force && is_named,
                yarn_failure: unable,
            },
            changed_at_ms: last_change(args, &reading, host),
            tolerates,
            way,
            master: application_master(args, &reading, &facts, host),
            facts,
            reading,
            gathered_ms,
        })
    }

    pub(crate) fn plan(&self) -> Plan {
        let context = &self.reading.context;
        let masters = context.masters.as_ref();

        switchover::plan(&PlanInput {
            live: &self.reading.live,
            cluster: &self.reading.cluster,
            masters: masters.map_or(&[], |m| &m.masters),
            settings: &context.settings,
            tolerates: self.tolerates,
            deployment: context.deployment,
            forecast: self.forecast.as_deref().map_err(String::as_str),
            facts: &self.facts,
            changed_at_ms: self.changed_at_ms,
            options: &self.options,
        })
    }
}

/// How the leader is made to step down: as the user says, else what fits. On YARN also why that is not possible, if it is not.
fn choose_way(
    args: &Switchover,
    reading: &Reading,
    host: &Host<'_>,
) -> (&'static SwitchoverMethod, Option<String>) {
    let Some(yarn) = &reading.live.yarn else {
        let is_on_kubernetes = reading.cluster.kubernetes.is_some();
        let mut ways = METHODS.into_iter();
        let suited = ways.find(|way| way.method.by_lease == is_on_kubernetes);
        return (args.method.or(suited).unwrap_or(METHODS[0]), None);
    };
    if let Some(way) = args.method.filter(|way| !way.method.by_yarn) {
        return (way, None);
    }

    let [rest, rpc, cli] = YARN_METHODS;
    let takes_calls = !yarn.rpc.is_empty();
    let application = yarn.application.as_ref();
    let room = application.and_then(|application| application.room.as_ref());
    // A NodeManager that is away does not learn that it has to kill a container.
    let is_away = room.is_some_and(|room| room.node_state != "RUNNING");
    let way = match args.via {
        Some(way) => way,
        None if yarn.is_secured && yarn.has_spnego => rest,
        None if yarn.is_secured => cli,
        None if is_away && takes_calls => rpc,
        None => rest,
    };

    let unable = match way.method.via {
        "cli" => missing_command(&args.yarn_command, host),
        "rpc" if yarn.is_secured => Some(
            "YARN requires Kerberos, which --via rpc does not support: use --via rest or --via cli"
                .to_owned(),
        ),
        "rest" if yarn.is_secured && !yarn.has_spnego => Some(
            "YARN requires Kerberos, and its web port accepts no login (SPNEGO): use --via cli"
                .to_owned(),
        ),
        "rpc" if !takes_calls => {
            Some("no ResourceManager accepts calls of clients: use --via rest".to_owned())
        }
        _ => None,
    };
    (way, unable)
}

/// Says that the user may not change the application on a YARN with Kerberos; `None` if the user may.
fn missing_right(
    way: &SwitchoverMethod,
    reading: &Reading,
    access: &ClusterAccess,
) -> Option<String> {
    // Without SPNEGO only `--via cli` is left, for which YARN checks the right itself.
    let yarn = reading.live.yarn.as_ref().filter(|yarn| yarn.has_spnego)?;
    if !way.method.by_yarn || access.recording.is_some() {
        return None;
    }

    let (web, application) = (yarn.active()?.web.clone(), yarn.application.clone()?);
    let check = yarn_rights::check_may_modify(web, application, access.timeout);
    let answer = Runtimes::new()
        .ok()
        .and_then(|runtimes| runtimes.run(access.timeout * 3, check).ok());
    let no_answer = || {
        Err(MissingRight::Unknown(
            "YARN does not say who may change the application".to_owned(),
        ))
    };
    match answer.unwrap_or_else(no_answer).err()? {
        MissingRight::Unknown(_) if way.method.via == "cli" => None,
        MissingRight::Denied(reason) | MissingRight::Unknown(reason) => Some(reason),
    }
}

/// Says that the `yarn` command does not exist on this machine; `None` if it does.
fn missing_command(line: &str, host: &Host<'_>) -> Option<String> {
    let command = line.split(' ').next().unwrap_or_default();
    let path = (host.env)("PATH").unwrap_or_default();
    let mut directories = std::env::split_paths(&path);
    let exists = command.contains('/') || directories.any(|dir| dir.join(command).is_file());
    (!exists)
        .then(|| format!("this machine has no `{command}` command: name it with --yarn-command"))
}

/// The ApplicationMaster that leads. If it has died, the next one waits until its session has ended.
fn application_master(
    args: &Switchover,
    reading: &Reading,
    facts: &Facts,
    host: &Host<'_>,
) -> Option<ApplicationMaster> {
    let yarn = reading.live.yarn.as_ref()?;
    let application = yarn.application.as_ref()?;
    let attempt = application.leading_attempt(&reading.cluster)?;

    let addresses = published(&reading.cluster).into_iter();
    let ports = addresses.filter_map(|(.., address)| address).collect();
    // From another network, an open port can look closed.
    let mut known_ports = facts.ports.iter();
    let was_open = !facts.ports.is_empty() && known_ports.all(|(.., port)| *port == Port::Open);
    let variables = ["HADOOP_USER_NAME", "USER", "LOGNAME"];
    let mut users = variables.into_iter().filter_map(host.env);
    let user = users.find_map(|user| user.into_string().ok());

    Some(ApplicationMaster {
        application: application.id.clone(),
        attempt: attempt.clone(),
        ports,
        was_open,
        has_chosen_via: args.via.is_some(),
        web: yarn.active()?.web.clone(),
        rpc: yarn.rpc.clone(),
        user: user.unwrap_or_else(|| "fctl".to_owned()),
        command: args.yarn_command.clone(),
        is_secured: yarn.is_secured,
    })
}

/// The restart options that each job sets itself.
fn job_options(reading: &Reading, recovery: &StorageReading) -> BTreeMap<String, RestartOptions> {
    let options = reading.cluster.jobs.iter().filter_map(|job| {
        let options = job_restart::job_options(&recovery.check, recovery.store.as_ref(), &job.id);
        Some((job.id.clone(), options?.clone()))
    });
    options.collect()
}

/// What the next failover does with each job.
///
/// # Errors
/// Why the storage was not read.
fn forecast(recovery: &StorageReading) -> Result<Vec<Forecast>, String> {
    if recovery.store.is_some() {
        return Ok(recovery.check.takeover.clone());
    }

    Err(match recovery.errors.first() {
        Some(error @ Error::Unreachable { details, .. }) => {
            format!("{error}: {}", details.join("; "))
        }
        Some(error) => error.to_string(),
        None => {
            let mut skipped = recovery.skipped.iter();
            let storage = skipped.find(|skipped| skipped.check == "storage");
            storage
                .map_or("the HA data was not read", |skipped| &skipped.reason)
                .to_owned()
        }
    })
}

/// When the leader last changed, in milliseconds since 1970, if a fctl on this machine has caused or seen it.
fn last_change(args: &Switchover, reading: &Reading, host: &Host<'_>) -> Option<i64> {
    let path = history_file(args.audit_log.as_deref(), host.env).ok()?;
    let history = history::read(&path).ok()??;
    let is_change = |line: &HistoryLine| {
        let changes = [HistoryEvent::LeaderElected, HistoryEvent::SwitchoverEnded];
        line.event.as_ref().is_some_and(|e| changes.contains(e))
            && !line.is_refused()
            && line.is_of(&reading.live.place)
    };
    let lines = history.entries.iter().map(|entry| &entry.line);
    let changes = lines.filter(|line| is_change(line));
    changes.filter_map(HistoryLine::at_ms).max()
}

/// Asks the ZooKeeper servers, the leader and the standby JobManagers. Also returns the addresses of the candidate.
fn ask(
    args: &Switchover,
    step: Duration,
    reading: &mut Reading,
) -> Result<(Facts, Vec<core::net::IpAddr>), Error> {
    let runtimes = Runtimes::new()?;
    let members = reading.live.members.iter();
    let servers: Vec<(String, u16)> = members.map(|m| (m.host.clone(), m.port)).collect();
    let rest = reading.live.rest.as_ref().filter(|r| r.error.is_none());
    let candidate = args.candidate.as_deref().filter(|c| !c.starts_with("0x"));
    let questions = Questions {
        members: servers.clone(),
        admin_port: args.admin_port,
        timeout: step,
        ports: published(&reading.cluster),
        rest_url: rest.map(|r| r.url.clone()),
        host_name: candidate.map(|name| host_of(name).unwrap_or(name).to_owned()),
    };

    let answers = runtimes
        .run(step * 6, facts::gather_facts(questions))
        .unwrap_or_default();

    if let Some(restart) = answers.restart {
        reading.context.use_restart_options(&restart);
    }
    if reading.live.connections.is_empty() {
        // The command `cons` may be switched off where the AdminServer is not.
        let all_connections = answers.connections.iter().flatten().flatten().cloned();
        let connections: BTreeSet<Connection> = all_connections.collect();
        reading.live.connections = connections.into_iter().collect();
    }

    let standby_doubts = standby_check::mark_standbys(reading, step);

    let queues = queues(&reading.cluster);
    let sessions: BTreeSet<i64> = queues.iter().filter_map(Queue::next).collect();
    let port = |session| rest_port(reading, session).filter(|_| !args.no_rest);
    let standbys = sessions.into_iter().map(|session| (session, port(session)));
    let servers = Servers {
        members: servers,
        admin_port: args.admin_port,
        are_all: reading.live.knows_every_server(),
    };

    // A standby that has lost its connection gets time to find another server, however short a step is.
    let deadline = step * 6 + facts::RECONNECTS * 2;
    let lives = facts::check_standbys(standbys.collect(), answers.connections, servers, step);
    let facts = Facts {
        ports: answers.ports,
        standby_doubts,
        standbys: runtimes.run(deadline, lives).unwrap_or_default(),
        ..Facts::default()
    };
    Ok((facts, answers.addresses))
}

/// Host and REST port of a standby JobManager: the host by elimination, the port by `conf/masters` or `rest.port`.
fn rest_port(reading: &Reading, session: i64) -> Option<(String, u16)> {
    let address = reading.evidence().host(session)?;
    let host = host_of(&address).unwrap_or(&address).to_owned();
    let masters = &reading.context.masters.as_ref()?.masters;
    let mut on_host = masters
        .iter()
        .filter(|m| m.host.eq_ignore_ascii_case(&host));
    // Several JobManagers on one host cannot be told apart.
    let (Some(master), None) = (on_host.next(), on_host.next()) else {
        return None;
    };

    let configured = || {
        let port = reading.context.config.get("rest.port");
        port.map_or_else(|| "8081".to_owned(), |entry| entry.text())
    };
    let port = master.port.clone().unwrap_or_else(configured);
    Some((host, port.trim().parse().ok()?))
}
