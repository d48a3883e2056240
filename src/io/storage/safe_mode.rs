//! What the JMX page of a NameNode says: whether it is in safe mode, and how much space is free.

use crate::cluster::storage::FileSystem;
use crate::config::hadoop_xml::{HadoopConf, NameNode};
use crate::io::http;
use crate::io::login::{self, LoginNote};
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use serde_json::Value;
use std::time::Duration;

/// What the NameNodes of one file system say. A field is `None` if none of them says it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct NameNodes {
    pub(super) is_in_safe_mode: Option<bool>,
    pub(super) free_bytes: Option<u64>,
}

/// Asks the NameNodes at these URLs. If one of them is active, only its answer counts.
pub(super) async fn ask_namenodes(urls: Vec<String>, deadline: Duration) -> NameNodes {
    let mut answer_of_standbys = NameNodes::default();

    // All are asked at once, because the host of a standby can be down.
    let requests = urls.iter().map(|url| read_beans(url, deadline));
    let mut answers: FuturesUnordered<_> = requests.collect();
    while let Some(answer) = answers.next().await {
        let Some((status, info)) = answer else {
            continue;
        };

        // The text is a sentence in safe mode, and empty otherwise.
        let is_in_safe_mode = info["Safemode"].as_str().map(|text| !text.is_empty());
        if status["State"] == "active" {
            return NameNodes {
                is_in_safe_mode,
                free_bytes: info["Free"].as_u64(),
            };
        }
        if is_in_safe_mode == Some(true) {
            answer_of_standbys.is_in_safe_mode = Some(true);
        }
    }

    if let Err(failure) = login::current().web_failures.check(&urls) {
        let text = format!("fctl cannot see whether HDFS is in safe mode or full: {failure}");
        login::note(LoginNote::Difference(text));
    }
    answer_of_standbys
}

/// The URLs of the web pages of the NameNodes.
pub(super) fn web_urls(fs: &FileSystem, conf: &HadoopConf) -> Vec<String> {
    if fs.scheme != "hdfs" {
        return Vec::new();
    }
    let policy = conf.trimmed("dfs.http.policy").unwrap_or_default();
    let url = |namenode: NameNode| {
        let (scheme, address) = if policy.eq_ignore_ascii_case("HTTPS_ONLY") {
            ("https", namenode.https?)
        } else {
            ("http", namenode.http?)
        };
        let rpc = namenode.rpc.as_deref().unwrap_or(&fs.authority);
        Some(format!("{scheme}://{}", web_address(&address, rpc)))
    };
    conf.namenodes(&fs.authority)
        .into_iter()
        .filter_map(url)
        .collect()
}

/// The address of a NameNode's web pages. `0.0.0.0` there stands for the host of its RPC address
/// (`DFSUtil.substituteForWildcardAddress`).
fn web_address(address: &str, rpc: &str) -> String {
    let Some(port) = ["0.0.0.0:", "[::]:"]
        .iter()
        .find_map(|wildcard| address.strip_prefix(wildcard))
    else {
        return address.to_owned();
    };

    let without_user = rpc.rsplit('@').next().unwrap_or(rpc);
    let host = match without_user.rsplit_once(':') {
        Some((host, _)) if !host.ends_with(':') => host,
        _ => without_user,
    };
    format!("{host}:{port}")
}

/// The beans `NameNodeStatus` and `NameNodeInfo`.
async fn read_beans(url: &str, deadline: Duration) -> Option<(Value, Value)> {
    let client = http::hadoop_client(url, deadline).ok()?;
    let status = read_bean(&client, url, "NameNodeStatus");
    let info = read_bean(&client, url, "NameNodeInfo");
    let (status, info) = futures::join!(status, info);
    status.zip(info)
}

async fn read_bean(client: &http::Client, base: &str, name: &str) -> Option<Value> {
    let url = format!("{base}/jmx?qry=Hadoop:service=NameNode,name={name}");
    let page = crate::io::hadoop_web::json(client, &url).await.ok()?;
    page["beans"].get(0).cloned()
}

#[cfg(test)]
mod tests {
    use super::web_urls;
    use crate::cluster::storage::FileSystem;
    use crate::config::hadoop_xml::HadoopConf;

    #[test]
    fn a_wildcard_stands_for_the_host_of_the_rpc_address() {
        let addresses = |authority: &str, options: &[(&str, &str)]| {
            let mut conf = HadoopConf::default();
            for (name, value) in options {
                conf.set(name, value);
            }
            let fs = FileSystem {
                scheme: "hdfs".to_owned(),
                authority: authority.to_owned(),
            };
            web_urls(&fs, &conf).join(" ").replace("http://", "")
        };

        let single = [("dfs.namenode.http-address", "0.0.0.0:9870")];
        assert_eq!(addresses("nn:8020", &single), "nn:9870");
        let pair = [
            ("dfs.ha.namenodes.ns", "a,b"),
            ("dfs.namenode.rpc-address.ns.a", "host-a:8020"),
            ("dfs.namenode.http-address.ns.a", "0.0.0.0:9870"),
            ("dfs.namenode.http-address.ns.b", "host-b:9870"),
        ];
        assert_eq!(addresses("ns", &pair), "host-a:9870 host-b:9870");
    }
}
