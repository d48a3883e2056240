//! Asks ResourceManagers about themselves, and sends the requests to their REST API.

use super::answers::text;
use crate::cluster::yarn::Manager;
use crate::config::hadoop_xml::{HadoopConf, SiteFile};
use crate::io::login::{self, LoginFailure};
use crate::io::{hadoop_web, http};
use reqwest::StatusCode;
use serde_json::Value;
use std::time::Duration;

/// How often a request is repeated after HTTP 503. A ResourceManager also gives this answer if the
/// list of attempts changes while it is written, so during each failover.
const MAX_REPETITIONS: u32 = 3;
const REPETITION_PAUSE: Duration = Duration::from_millis(100);

/// Asks each ResourceManager for its state and version. If only standbys are named in `urls`, also
/// asks the ResourceManagers that a standby has in its configuration.
pub(super) async fn read_managers(urls: &[String], timeout: Duration) -> Vec<Manager> {
    let asked = urls.iter().map(|url| read_manager(url.clone(), timeout));
    let mut managers = futures::future::join_all(asked).await;

    let standby = managers.iter().find(|manager| manager.state.is_some());
    if let (Some(standby), Err(_)) = (standby.cloned(), active_url(&managers))
        && let Ok(conf) = read_configuration(&standby.web, timeout).await
    {
        let configured = conf.resource_managers().into_iter();
        let others = configured
            .map(|manager| manager.web)
            .filter(|url| !urls.contains(url))
            .map(|url| read_manager(url, timeout));
        managers.extend(futures::future::join_all(others).await);
    }
    managers
}

async fn read_manager(web: String, timeout: Duration) -> Manager {
    let answer = get(&web, timeout, "info").await;
    let version = match &answer {
        Ok(answer) => text(&answer["clusterInfo"], "hadoopVersion"),
        Err(_) => String::new(),
    };

    let state = answer.and_then(|answer| {
        let state = answer["clusterInfo"]["haState"].as_str();
        state
            .map(str::to_ascii_lowercase)
            .ok_or_else(|| "the answer is not from a ResourceManager of YARN".to_owned())
    });

    Manager {
        web,
        error: state.clone().err(),
        state: state.ok(),
        version,
    }
}

/// The URL of the active ResourceManager.
///
/// # Errors
/// Returns why none is active.
pub(super) fn active_url(managers: &[Manager]) -> Result<&str, String> {
    if managers.is_empty() {
        let reason = "fctl found no yarn-site.xml that names YARN's ResourceManagers; give --hadoop-conf DIR or --rm URL";
        return Err(reason.to_owned());
    }
    let is_active = |manager: &&Manager| manager.state.as_deref() == Some("active");
    if let Some(active) = managers.iter().find(is_active) {
        return Ok(&active.web);
    }

    let urls: Vec<String> = managers.iter().map(|manager| manager.web.clone()).collect();
    check_login(&urls).map_err(|failure| failure.to_string())?;

    let states = managers.iter().map(|manager| match &manager.state {
        Some(state) => format!("{} is {state}", manager.web),
        None => {
            let reason = manager.error.as_deref().unwrap_or("no answer");
            format!("{}: {reason}", manager.web)
        }
    });
    let states: Vec<String> = states.collect();
    Err(format!(
        "none of YARN's ResourceManagers is active: {}",
        states.join("; ")
    ))
}

/// Fails if TLS or the login has kept fctl from one of these ResourceManagers.
pub fn check_login(urls: &[String]) -> Result<(), LoginFailure> {
    let checked = login::current().web_failures.check(urls);
    checked.map_err(|failure| failure.during("cannot read YARN's ResourceManager"))
}

/// The configuration that a ResourceManager shows. It can differ from the files of this machine.
pub(super) async fn read_configuration(web: &str, timeout: Duration) -> Result<HadoopConf, String> {
    let url = format!("{web}/conf");
    let client = http::hadoop_client(&url, timeout)?;
    let (status, body) = hadoop_web::get(&client, &url)
        .await
        .map_err(|failure| failure.cause)?;
    if status != StatusCode::OK {
        return Err(format!("HTTP {status}"));
    }

    let mut conf = HadoopConf::default();
    let page = SiteFile {
        path: url,
        bytes: body,
    };
    conf.add_file(&page, &mut |_, _| Err("fctl does not read it".to_owned()))?;
    Ok(conf)
}

/// The answer of the REST API to a path such as `apps/application_1700000000000_0042`.
pub(super) async fn get(web: &str, timeout: Duration, path: &str) -> Result<Value, String> {
    let url = format!("{}/ws/v1/cluster/{path}", web.trim_end_matches('/'));
    let client = http::hadoop_client(&url, timeout)?;

    let mut answer = hadoop_web::json(&client, &url).await;
    for _ in 0..MAX_REPETITIONS {
        let Err(reason) = &answer else { break };
        if !reason.starts_with("HTTP 503") {
            break;
        }
        tokio::time::sleep(REPETITION_PAUSE).await;
        answer = hadoop_web::json(&client, &url).await;
    }

    answer
}
