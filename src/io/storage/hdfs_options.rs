//! Chooses the options of Hadoop that hdfs-native gets.

use crate::cluster::storage::FileSystem;
use crate::config::hadoop_xml::HadoopConf;
use std::collections::BTreeMap;
use std::time::Duration;

pub(super) type ClientOptions = BTreeMap<String, String>;

/// The beginnings of the options that hdfs-native gets as they are. Others would do harm:
///
/// - With the proxy provider for observers, it reads from a NameNode that can lag. Unlike Hadoop's
///   client, it does not first ask the active NameNode how new the answer must be.
/// - With the umask of a site, Flink's user may be unable to read a file that fctl has written.
/// - It refuses values that Hadoop accepts, such as a Java system property in `dfs.replication`.
const UNCHANGED: [&str; 9] = [
    "dfs.client.failover.resolve-needed.",
    "dfs.client.failover.resolver.useFQDN.",
    "dfs.client.use.datanode.hostname",
    "dfs.data.transfer.protection",
    "dfs.namenode.rpc-address.",
    "dfs.user.home.dir.prefix",
    "fs.viewfs.mounttable.",
    "hadoop.security.token.service.use_ip",
    FALLBACK,
];

const FALLBACK: &str = "ipc.client.fallback-to-simple-auth-allowed";
const NAMENODE_IDS: &str = "dfs.ha.namenodes.";
const PRINCIPAL: &str = "dfs.namenode.kerberos.principal";
const PRINCIPAL_PATTERN: &str = "dfs.namenode.kerberos.principal.pattern";
const RPC_PROTECTION: &str = "hadoop.rpc.protection";

/// Hadoop recommends at most five NameNodes. Each client costs memory and can open connections.
const MOST_CLIENTS: usize = 5;

/// The options of one client for each NameNode. The clients only differ in which NameNode they ask
/// first. There is at least one.
pub(super) fn options_of_clients(
    fs: &FileSystem,
    conf: &HadoopConf,
    deadline: Duration,
) -> Vec<ClientOptions> {
    let namenode_count = conf.namenodes(&fs.authority).len();
    let mut shared = cluster_options(conf);
    shared.extend(kerberos_options(conf));
    shared.extend(time_limits(namenode_count, deadline));

    let nameservice = conf.nameservice(&fs.authority);
    let Some(name) = nameservice.filter(|_| fs.scheme == "hdfs" && namenode_count > 1) else {
        return vec![shared];
    };
    let option = format!("{NAMENODE_IDS}{name}");
    let mut ids = conf.list(&option);
    let mut all = Vec::new();
    for _ in 0..namenode_count.min(MOST_CLIENTS) {
        shared.insert(option.clone(), ids.join(","));
        all.push(shared.clone());
        ids.rotate_left(1);
    }
    all
}

/// hdfs-native takes a name with a port for a host, and a name without one for a nameservice.
pub(super) fn client_authority(fs: &FileSystem, conf: &HadoopConf) -> String {
    let authority = &fs.authority;
    if let Some(name) = conf.nameservice(authority) {
        return name.to_owned();
    }

    let has_port = authority
        .rsplit_once(':')
        .is_some_and(|(_, port)| !port.is_empty() && port.bytes().all(|b| b.is_ascii_digit()));
    if has_port || authority.is_empty() {
        authority.clone()
    } else {
        format!("{authority}:8020")
    }
}

/// The options that say where the servers are. hdfs-native does not remove blanks.
fn cluster_options(conf: &HadoopConf) -> ClientOptions {
    let mut options = ClientOptions::new();
    for name in conf.names() {
        if name.starts_with(NAMENODE_IDS) {
            options.insert(name.to_owned(), conf.list(name).join(","));
        } else if UNCHANGED.iter().any(|start| name.starts_with(start)) {
            options.insert(name.to_owned(), conf.trimmed(name).unwrap_or_default());
        }
    }
    options
}

/// Empty for a cluster without Kerberos, where Hadoop ignores these options.
fn kerberos_options(conf: &HadoopConf) -> ClientOptions {
    let mut options = ClientOptions::new();
    if !conf.requires_kerberos() {
        return options;
    }
    let mut set = |name: &str, value: String| options.insert(name.to_owned(), value);
    set("hadoop.security.authentication", "kerberos".to_owned());

    // In Hadoop, the pattern wins, and `hdfs-default.xml` sets it. In hdfs-native, the principal wins.
    let pattern = conf.trimmed(PRINCIPAL_PATTERN);
    if pattern.as_deref() == Some("") {
        set(PRINCIPAL, conf.trimmed(PRINCIPAL).unwrap_or_default());
    }
    set(PRINCIPAL_PATTERN, pattern.unwrap_or_else(|| "*".to_owned()));

    // hdfs-native only falls back to a NameNode without Kerberos if the weakest level is allowed.
    if let Some(mut levels) = conf.trimmed(RPC_PROTECTION) {
        if conf.is_on(FALLBACK) {
            levels.push_str(",authentication");
        }
        set(RPC_PROTECTION, levels);
    }
    options
}

/// The options that make a call fail within `deadline` if no NameNode answers, and that leave time
/// for a second DataNode.
///
/// Without them such a call lasts three minutes, and a time limit from outside would lose its
/// cause. hdfs-native asks each NameNode in turn, and sleeps after each round, twice as long each
/// time.
fn time_limits(namenode_count: usize, deadline: Duration) -> [(String, String); 4] {
    const MAX_SLEEP_MS: u128 = 500;

    // A quarter of the time is left for the calls themselves. The first two rounds sleep 200 and
    // 400 ms.
    let left_ms = (deadline.as_millis() * 3 / 4).saturating_sub(600);
    let rounds = 1 + left_ms / MAX_SLEEP_MS;
    [
        (
            "dfs.client.failover.max.attempts",
            rounds * namenode_count as u128,
        ),
        ("dfs.client.failover.sleep.base.millis", 100),
        ("dfs.client.failover.sleep.max.millis", MAX_SLEEP_MS),
        ("dfs.client.socket-timeout", deadline.as_millis() / 2),
    ]
    .map(|(name, number)| (name.to_owned(), number.to_string()))
}
