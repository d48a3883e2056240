//! Chooses the options of Hadoop that hdfs-native gets.

use crate::cluster::storage::FileSystem;
use crate::config::hadoop_xml::HadoopConf;
use std::collections::BTreeMap;
use std::time::Duration;

pub(super) type ClientOptions = BTreeMap<String, String>;

/// The beginnings of the options that hdfs-native gets as they are. Some are left out on purpose:
///
/// - With the proxy provider for observers, it reads from a NameNode that can lag. Unlike Hadoop's
///   client, it does not first ask the active NameNode how new the answer must be.
/// - With the umask of a site, Flink's user may be unable to read a file that fctl has written.
/// - It refuses values that Hadoop accepts, such as a Java system property in `dfs.replication`.
const UNCHANGED: [&str; 12] = [
    "dfs.client.block.write.replace-datanode-on-failure.",
    "dfs.client.failover.resolve-needed.",
    "dfs.client.failover.resolver.useFQDN.",
    "dfs.client.use.datanode.hostname",
    "dfs.data.transfer.protection",
    "dfs.namenode.rpc-address.",
    "dfs.user.home.dir.prefix",
    "fs.viewfs.mounttable.",
    "hadoop.security.token.service.use_ip",
    "ipc.client.connect.timeout",
    "ipc.client.rpc-timeout.ms",
    FALLBACK,
];

const FALLBACK: &str = "ipc.client.fallback-to-simple-auth-allowed";
const NAMENODE_IDS: &str = "dfs.ha.namenodes.";
const PRINCIPAL: &str = "dfs.namenode.kerberos.principal";
const PRINCIPAL_PATTERN: &str = "dfs.namenode.kerberos.principal.pattern";
const RPC_PROTECTION: &str = "hadoop.rpc.protection";

/// Hadoop recommends at most five NameNodes. Each client costs memory and can open connections.
const MOST_CLIENTS: usize = 5;

/// The options of a client that asks the NameNodes in the order of the configuration.
pub(super) fn client_options(
    fs: &FileSystem,
    conf: &HadoopConf,
    deadline: Duration,
) -> ClientOptions {
    let mut options = cluster_options(conf);
    options.extend(kerberos_options(conf));
    options.extend(time_limits(conf.namenodes(&fs.authority).len(), deadline));
    options
}

/// One copy of `options` for each further NameNode of a nameservice, with that NameNode in front.
pub(super) fn spare_options(
    options: &ClientOptions,
    fs: &FileSystem,
    conf: &HadoopConf,
) -> Vec<ClientOptions> {
    let nameservice = conf.nameservice(&fs.authority);
    let Some(name) = nameservice.filter(|_| fs.scheme == "hdfs") else {
        return Vec::new();
    };
    let ids_option = format!("{NAMENODE_IDS}{name}");
    let ids = conf.list(&ids_option);

    let beginning_at = |position: usize| {
        let mut order = ids.clone();
        order.rotate_left(position);
        let mut spare = options.clone();
        spare.insert(ids_option.clone(), order.join(","));
        spare
    };
    (1..ids.len().min(MOST_CLIENTS)).map(beginning_at).collect()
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
