//! Asks what a switchover needs to know: ports, restart options, standbys, and the new leader.
//! Nothing here writes.

use super::KnownAddresses;
use crate::cluster::address::port_of;
use crate::cluster::hosts::PublishedPort;
use crate::cluster::reading::{Rest, RestJob};
use crate::flink::options;
use crate::flink::restart::RestartOptions;
use crate::io::http::{Client, json};
use crate::io::login;
use crate::plan::switchover::Port;
use crate::plan::switchover::progress::{JobNow, RestNow};
use futures::StreamExt as _;
use serde_json::Value;
use std::io::ErrorKind;
use std::time::Duration;
use tokio::net::TcpStream;

/// How many jobs are asked about at the same time.
const AT_ONCE: usize = 16;

/// Connects to a port, to see whether a process listens there.
pub async fn port(host: String, port: u16, timeout: Duration) -> Port {
    let connecting = TcpStream::connect((host.as_str(), port));
    match tokio::time::timeout(timeout, connecting).await {
        Ok(Ok(_)) => Port::Open,
        Ok(Err(error)) if error.kind() == ErrorKind::ConnectionRefused => Port::Refused,
        Ok(Err(error)) => Port::Silent(error.to_string()),
        Err(_) => Port::Silent(format!("no connection within {timeout:?}")),
    }
}

/// Asks the leader at `url`. If it does not answer, also finds out whether its process is gone, by
/// the `ports` that it publishes. `job_managers` are the URLs of the JobManagers that the
/// configuration names.
pub async fn leader(
    url: String,
    ports: Vec<PublishedPort>,
    job_managers: Vec<String>,
    deadline: Duration,
) -> Rest {
    // The leader publishes the port of its REST API and that of its RPC endpoint.
    let mut addresses = ports.iter().filter_map(|(.., address)| address.clone());
    let rpc = addresses.find(|(_, port)| port_of(&url) != Some(*port));
    let known = KnownAddresses { rpc, job_managers };

    let mut rest = super::ask(url, known, deadline).await;
    if rest.error.is_some() && !rest.alive {
        rest.gone = is_gone(ports, deadline).await;
    }
    rest
}

/// Sends all further requests for the REST API to YARN's proxy, if that reaches the leader and this
/// machine does not. Returns true if so. On MRS, Flink accepts only a list of addresses.
pub async fn switch_to_proxy(url: String, proxy: String, timeout: Duration) -> bool {
    let answers = async |client: Result<Client, String>, base: &str| {
        let overview = format!("{}/overview", base.trim_end_matches('/'));
        let Ok(client) = client else { return false };
        let answer = json(&client, &overview).await;
        answer.is_ok_and(|overview| overview["flink-version"].is_string())
    };

    answers(crate::io::http::hadoop_client(&proxy, timeout), &proxy).await
        && !answers(crate::io::http::client(&url, timeout), &url).await
        && login::current().use_rest_proxy(proxy)
}

/// True if all ports that a JobManager publishes refuse connections, so its process is gone.
pub async fn is_gone(ports: Vec<PublishedPort>, deadline: Duration) -> bool {
    // The ports refuse this machine even while the process runs.
    if crate::io::http::uses_rest_proxy() {
        return false;
    }

    let addresses: Option<Vec<_>> = ports.into_iter().map(|(.., address)| address).collect();
    let probes = addresses
        .unwrap_or_default()
        .into_iter()
        .map(|(host, number)| port(host, number, deadline));
    let states = futures::future::join_all(probes).await;
    // A single port may be switched off.
    states.len() > 1 && states.iter().all(|state| *state == Port::Refused)
}

/// The options of `restart-strategy` with which a JobManager was started. `None` if it does not
/// answer.
pub async fn restart_options(url: &str, timeout: Duration) -> Option<RestartOptions> {
    let client = crate::io::http::client(url, timeout).ok()?;
    let url = format!("{}/jobmanager/config", url.trim_end_matches('/'));
    let answer = json(&client, &url).await.ok()?;

    let text = |value: &Value| value.as_str().map(str::to_owned);
    let entries = answer.as_array()?.iter();
    let all_options =
        entries.filter_map(|entry| Some((text(&entry["key"])?, text(&entry["value"])?)));
    let restart_options = all_options.filter(|(key, _)| key.starts_with(options::STRATEGY_OLD));
    Some(restart_options.collect())
}

/// What the REST API of a new leader says about its TaskManagers and these jobs. `None` if it does
/// not answer well.
pub async fn read_jobs(client: &Client, url: &str, ids: &[String]) -> Option<RestNow> {
    let base = url.trim_end_matches('/').to_owned();
    let overview = json(client, &format!("{base}/overview")).await.ok()?;
    let job_overview = json(client, &format!("{base}/jobs/overview")).await.ok()?;

    let jobs = super::listed_jobs(&job_overview).into_iter();
    let requests = futures::stream::iter(jobs.filter(|job| ids.contains(&job.id)))
        .map(|job| read_job(client, &base, job));
    Some(RestNow {
        task_managers: overview["taskmanagers"].as_i64().unwrap_or(0),
        jobs: requests.buffer_unordered(AT_ONCE).collect().await,
    })
}

/// Adds to a listed job the checkpoint from which it was restored. fctl asks for that only when the
/// job runs. Before, Flink has no checkpoints to show, and would repeat that answer for seconds.
async fn read_job(client: &Client, base: &str, job: RestJob) -> JobNow {
    let checkpoints = if job.state == "RUNNING" {
        let url = format!("{base}/jobs/{}/checkpoints", job.id);
        json(client, &url).await.unwrap_or_default()
    } else {
        Value::Null
    };

    JobNow {
        // Tasks of a bounded source end while the job runs.
        tasks: job
            .tasks
            .map_or((0, 0), |tasks| (tasks.working(), tasks.total)),
        restored: checkpoints["latest"]["restored"]["id"].as_i64(),
        id: job.id,
        state: job.state,
    }
}

/// The ids of the TaskManagers. On YARN these are the ids of their containers.
pub async fn task_managers(url: &str, timeout: Duration) -> Vec<String> {
    let Ok(client) = crate::io::http::client(url, timeout) else {
        return Vec::new();
    };
    let answer = json(&client, &format!("{url}/taskmanagers"))
        .await
        .unwrap_or_default();
    let task_managers = answer["taskmanagers"].as_array().into_iter().flatten();
    task_managers
        .filter_map(|task_manager| Some(task_manager["id"].as_str()?.to_owned()))
        .collect()
}

/// Fails if the REST server does not answer at all. Each HTTP status is an answer: a standby
/// redirects or forwards requests to the leader, and answers 503 if there is none.
pub async fn check_answers(url: String, timeout: Duration) -> Result<(), String> {
    let client = crate::io::http::client(&url, timeout)?;
    let url = format!("{}/config", url.trim_end_matches('/'));
    match crate::io::http::get(&client, &url).await {
        Ok(_) => Ok(()),
        Err(failure) => Err(failure.cause),
    }
}
