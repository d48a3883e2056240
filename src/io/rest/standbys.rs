//! Finds out whether the standby JobManagers could take over.

use super::options::{self, HaOptions};
use crate::cluster::address::authority;
use crate::cluster::kubernetes::identity::NoIdentity;
use crate::cluster::kubernetes::pointer::PointerForm;
use crate::cluster::reading::Standby;
use crate::flink::stored_jobs::{self, Fate};
use crate::flink::version::Version;
use crate::io::http;
use crate::io::limits::MAX_LOG_BYTES;
use reqwest::StatusCode;
use serde_json::Value;
use std::time::Duration;

/// How often fctl asks a standby that does not reach the leader. A standby that has just started
/// needs a moment for that.
const ATTEMPTS: u32 = 4;
const PAUSE: Duration = Duration::from_secs(1);

/// The leader with which the standbys are compared.
#[derive(Debug, Clone, Copy)]
pub(super) struct LeaderSettings<'a> {
    pub(super) url: &'a str,
    pub(super) version: Option<Version>,
    pub(super) options: &'a HaOptions,
}

/// The log file of a JobManager. A standby answers with its own.
///
/// # Errors
/// Why there is no log, and whether the JobManager has responded.
pub async fn read_log(url: &str, timeout: Duration) -> Result<String, NoIdentity> {
    let client = http::client(url, timeout).map_err(NoIdentity::Silent)?;
    let client = client.with_limit(MAX_LOG_BYTES);
    match http::get(&client, &format!("{url}/jobmanager/log")).await {
        Ok((status, body)) if status.is_success() => Ok(String::from_utf8_lossy(&body).into()),
        Ok((status, _)) => Err(NoIdentity::NotLogged(format!(
            "its REST API does not show its log (HTTP {})",
            status.as_u16()
        ))),
        Err(failure) if failure.refused => Err(NoIdentity::Silent(failure.cause)),
        // A long log may not arrive in time although the JobManager runs.
        Err(failure) => match super::probe::check_answers(url.to_owned(), timeout).await {
            Ok(()) => Err(NoIdentity::NotLogged(format!(
                "its log cannot be read: {}",
                failure.cause
            ))),
            Err(cause) => Err(NoIdentity::Silent(cause)),
        },
    }
}

/// Compares the JobManagers at `urls` with the leader, which runs this Flink version.
pub async fn compare(
    urls: Vec<String>,
    leader_url: &str,
    version: Option<Version>,
    timeout: Duration,
) -> Vec<Standby> {
    let url = leader_url.trim_end_matches('/');
    let Ok(client) = http::client(url, timeout) else {
        return Vec::new();
    };
    let options = options::read(&client, url, version).await.ha;
    let leader = LeaderSettings {
        url,
        version,
        options: &options,
    };
    ask(urls, leader, timeout).await
}

/// Asks the JobManagers at `urls`, except for the leader, for their version and configuration.
pub(super) async fn ask(
    urls: Vec<String>,
    leader: LeaderSettings<'_>,
    timeout: Duration,
) -> Vec<Standby> {
    let others = urls
        .into_iter()
        .filter(|url| authority(url) != authority(leader.url));
    let requests = others.map(|url| async move { ask_one(&url, leader, timeout).await });
    let standbys = futures::future::join_all(requests).await;
    standbys.into_iter().flatten().collect()
}

/// Asks one JobManager. Returns `None` if it does not answer, or belongs to another cluster.
async fn ask_one(url: &str, leader: LeaderSettings<'_>, timeout: Duration) -> Option<Standby> {
    let client = http::client(url, timeout).ok()?;
    let standby = |foreign| Standby {
        address: authority(url).to_owned(),
        foreign,
        is_doubtful: false,
    };

    for attempt in 0..ATTEMPTS {
        if attempt > 0 {
            tokio::time::sleep(PAUSE).await;
        }
        // A standby answers with its own version and configuration, but only while it is connected
        // to the leader. Until then, each request can get HTTP 503.
        let overview = http::json(&client, &format!("{url}/config")).await;
        let version = overview
            .ok()
            .and_then(|overview| Version::of_release(overview["flink-version"].as_str()?));
        if let (Some(of_leader), Some(own)) = (leader.version, version)
            && leader.options.is_by_kubernetes
            && PointerForm::of_version(of_leader) != PointerForm::of_version(own)
        {
            return Some(standby(Some(format!(
                "it runs Flink {own}, which cannot read the pointers of the leader's Flink {of_leader}"
            ))));
        }
        if let (Some(leader), Some(own)) = (leader.version, version)
            && let Some(reason) = version_reason(leader, own)
        {
            return Some(Standby {
                is_doubtful: stored_jobs::fate(leader, own).is_none(),
                ..standby(Some(reason))
            });
        }

        let answer = http::get(&client, &format!("{url}/jobmanager/config")).await;
        let (status, body) = answer.ok()?;
        let is_last = attempt + 1 == ATTEMPTS;
        if status == StatusCode::SERVICE_UNAVAILABLE || (version.is_none() && !is_last) {
            continue;
        }
        let entries: Value = serde_json::from_slice(&body).ok()?;
        let options = HaOptions::of_entries(&entries);
        if options.namespace != leader.options.namespace {
            return None;
        }

        let leader_dir = leader.options.storage_dir.as_deref()?;
        let own_dir = options.storage_dir?;
        let reason = is_other_directory(&own_dir, leader_dir).then(|| {
            format!(
                "it uses the high-availability.storageDir {own_dir}, and the leader uses {leader_dir}"
            )
        });
        return Some(standby(reason));
    }
    Some(standby(Some(no_leader_reason(leader))))
}

/// Why a standby that keeps answering HTTP 503 cannot take over.
fn no_leader_reason(leader: LeaderSettings<'_>) -> String {
    let cause = if !leader.options.is_by_kubernetes
        && leader.version.is_some_and(Version::has_curator_4)
    {
        "it believes that its connection to ZooKeeper is lost (CURATOR-525), or has another Flink version"
    } else {
        "it has another Flink version"
    };
    format!("it cannot talk to the leader (HTTP 503), probably because {cause}")
}

/// Why a standby of another Flink version cannot take over the jobs of the leader, or why that is
/// not known. `None` if it can.
fn version_reason(leader: Version, standby: Version) -> Option<String> {
    let versions = format!("it runs Flink {standby}, and the leader runs Flink {leader}");
    match stored_jobs::fate(leader, standby) {
        Some(Fate::Restored) => None,
        Some(Fate::Crash) => Some(format!("{versions}, whose jobs would crash it")),
        Some(Fate::Fails | Fate::LosesState | Fate::Forgotten) => {
            Some(format!("{versions}, whose jobs it cannot continue"))
        }
        None => Some(format!(
            "{versions}; this pair of versions was not measured"
        )),
    }
}

/// True if two values of `high-availability.storageDir` are different directories.
fn is_other_directory(one: &str, other: &str) -> bool {
    let (one_system, one_path) = split_uri(one);
    let (other_system, other_path) = split_uri(other);
    // A URI without a file system means the default one, which may be the same as that of the
    // other.
    let has_other_system = match (one_system, other_system) {
        (Some(one), Some(other)) => one != other,
        _ => false,
    };
    one_path != other_path || has_other_system
}

/// The file system and the path of a URI: `hdfs://ns1` and `flink/ha` for `hdfs://ns1/flink//ha/`.
/// The file system is `None` if the URI names no host.
fn split_uri(uri: &str) -> (Option<String>, String) {
    let (file_system, path) = match uri.split_once("://") {
        Some((scheme, rest)) => {
            let (host, path) = rest.split_once('/').unwrap_or((rest, ""));
            let file_system = (!host.is_empty()).then(|| format!("{scheme}://{host}"));
            (file_system, path)
        }
        None => (None, uri.trim_start_matches("file:")),
    };
    let names = path.split('/').filter(|name| !name.is_empty());
    (file_system, names.collect::<Vec<_>>().join("/"))
}

#[cfg(test)]
mod tests {
    use super::{is_other_directory, version_reason};
    use crate::flink::version::Version;

    #[test]
    fn two_spellings_of_one_directory() {
        let same = [
            ("hdfs://ns1/flink/ha", "hdfs://ns1/flink/ha/"),
            ("hdfs:///flink/ha", "hdfs://ns1/flink//ha"),
            ("file:///flink/ha", "file:/flink/ha"),
            ("/flink/ha", "hdfs://ns1/flink/ha"),
        ];
        for (one, other) in same {
            assert!(!is_other_directory(one, other), "{one} {other}");
        }
        assert!(is_other_directory("hdfs://ns1/ha", "hdfs://ns2/ha"));
        assert!(is_other_directory("s3://flink/ha", "s3://flink/ha2"));
    }

    #[test]
    fn a_pair_of_versions_that_was_not_measured() {
        let reason = version_reason(Version::V1_12, Version::V2_3);
        assert!(reason.is_some_and(|reason| reason.contains("was not measured")));
        assert_eq!(version_reason(Version::V1_20, Version::V1_20), None);
    }
}
