//! SE006 to SE008 and SE010: what real JobManagers do with flags and options for TLS and Kerberos to
//! ZooKeeper.

use crate::ciphers::{STORE_PASSWORD, key_store};
use crate::fctl::run;
use crate::flink::{Cluster, Setup};
use crate::jars;
use crate::machine::{Process, ask, get, java, port, wait};
use crate::secure::kdc::Kdc;
use std::path::Path;
use std::time::Duration;

const SHADED_NETTY: &str = "-Dzookeeper.clientCnxnSocket=org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.ClientCnxnSocketNetty";
const UNSHADED_NETTY: &str =
    "-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty";
const UNSHADED_NIO: &str = "-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNIO";
const SHORT_NETTY: &str = "-Dzookeeper.clientCnxnSocket=ClientCnxnSocketNetty";
/// The only principal of the ZooKeeper server. It does not have the name of the host.
const SERVER_PRINCIPAL: &str = "zookeeper/hadoop.fctl.test";
const LIMIT: Duration = Duration::from_secs(120);

/// A KDC, and a ZooKeeper server that offers Kerberos and has a plain port and a TLS port.
struct Servers {
    plain_port: u16,
    tls_port: u16,
    /// The flags with which a client turns on TLS and trusts the server.
    tls_flags: String,
    _zookeeper: Process,
    kdc: Kdc,
}

/// A JobManager that was just started.
struct JobManager {
    process: Process,
    cluster: Cluster,
}

impl Servers {
    fn start() -> Self {
        let kdc = Kdc::start();
        kdc.new_keytab("keytab", &[SERVER_PRINCIPAL, "flink"]);
        let store = key_store(kdc.dir());
        let (plain_port, tls_port) = (port(), port());
        let zookeeper = start_zookeeper(&kdc, &store, plain_port, tls_port);

        let tls_flags = format!(
            "-Dzookeeper.client.secure=true -Dzookeeper.ssl.trustStore.location={} -Dzookeeper.ssl.trustStore.password={STORE_PASSWORD}",
            store.display()
        );
        Self {
            plain_port,
            tls_port,
            tls_flags,
            _zookeeper: zookeeper,
            kdc,
        }
    }

    /// Flink's options for a keytab, with these login contexts.
    fn login_options(&self, contexts: &str) -> String {
        format!(
            "security.kerberos.login.keytab: {}/keytab\nsecurity.kerberos.login.principal: flink\n\
             security.kerberos.login.use-ticket-cache: false\nsecurity.kerberos.login.contexts: {contexts}\n",
            self.kdc.dir().display()
        )
    }

    /// Starts a JobManager with JVM flags, as Flink's scripts do. `first_jars` come before Flink's own.
    fn job_manager(
        &self,
        release: &'static str,
        zookeeper_port: u16,
        flags: &str,
        options: &str,
        first_jars: &[&str],
    ) -> JobManager {
        let flags = format!("{flags} {}", self.kdc.java_option());
        let setup = Setup {
            extra: format!("env.java.opts: {}\n{options}", flags.trim()),
            ..Setup::default()
        };
        let root = format!("/flink-{}", port());
        let quorum = format!("localhost:{zookeeper_port}");
        let cluster = Cluster::new(release, &quorum, (&root, "/orders"), setup);

        let conf = cluster.conf("jm0", cluster.rest[0]);
        let class_path = [first_jars, &[&jars::class_path(release)]]
            .concat()
            .join(":");
        let mut command = cluster.command(&conf, "256m");
        command
            .args(flags.split_whitespace())
            .args(["-cp", &class_path])
            .arg("org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint")
            .arg("--configDir")
            .arg(&conf)
            .args(["--executionMode", "cluster"]);
        let process = Process::start(&mut command, cluster.dir().join("jm0.log"));
        JobManager { process, cluster }
    }
}

impl JobManager {
    /// Fails unless fctl reports exactly these of the rules that this file is about.
    fn has_findings(self, rules: &[&str]) -> Self {
        let conf = self.cluster.conf("jm0", self.cluster.rest[0]);
        let report = run(&[
            "validate",
            "--format=json",
            "--select=SE006,SE007,SE008,SE010",
            "--flink-version",
            self.cluster.release,
            conf.to_str().expect("UTF-8"),
        ]);
        assert_eq!(report.rules(), rules, "{report:#?}");
        self
    }

    fn leads(mut self) -> Self {
        wait("the leader", LIMIT, || {
            assert!(self.process.lives(), "the JobManager has exited");
            get(self.cluster.rest[0], "/overview")
        });
        self
    }

    /// Waits until the log has a text.
    fn logs(self, text: &str) -> Self {
        wait(text, LIMIT, || self.process.log().find(text));
        self
    }

    /// Fails unless ZooKeeper closes connection after connection without a session.
    fn gets_no_session(self) {
        wait("three connections", LIMIT, || {
            let log = self.process.log();
            (log.matches("Socket connection established").count() >= 3).then_some(())
        });
        let log = self.process.log();
        assert!(!log.contains("Session establishment complete"), "{log}");
    }
}

fn start_zookeeper(kdc: &Kdc, store: &Path, plain_port: u16, tls_port: u16) -> Process {
    let home = kdc.dir();
    let (home_text, store_text) = (home.display(), store.display());
    let config = format!(
        "dataDir={home_text}/data\nadmin.enableServer=false\nclientPort={plain_port}\nclientPortAddress=127.0.0.1\n\
         secureClientPort={tls_port}\nsecureClientPortAddress=127.0.0.1\nssl.clientAuth=none\n\
         serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
         ssl.keyStore.location={store_text}\nssl.keyStore.password={STORE_PASSWORD}\n\
         authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n"
    );
    let jaas = format!(
        "Server {{ com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true \
         keyTab=\"{home_text}/keytab\" principal=\"{SERVER_PRINCIPAL}\"; }};\n"
    );
    std::fs::write(home.join("zoo.cfg"), config).expect("a file");
    std::fs::write(home.join("jaas.conf"), jaas).expect("a file");

    let mut command = java("192m");
    command
        .arg(kdc.java_option())
        .arg(format!(
            "-Djava.security.auth.login.config={home_text}/jaas.conf"
        ))
        .args(["-cp", &jars::class_path_of("zookeeper", "3.8.4")])
        .arg("org.apache.zookeeper.server.quorum.QuorumPeerMain")
        .arg(home.join("zoo.cfg"));
    let mut zookeeper = Process::start(&mut command, home.join("zookeeper.log"));
    wait("ZooKeeper", LIMIT, || {
        assert!(zookeeper.lives(), "{}", zookeeper.log());
        String::from_utf8_lossy(&ask(plain_port, b"srvr")?).find("Mode:")
    });
    zookeeper
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run live --all"]
fn every_job_manager_fails_with_an_unshaded_class() {
    let servers = Servers::start();
    let original_client = format!(
        "{0}/zookeeper-3.8.4.jar:{0}/zookeeper-jute-3.8.4.jar",
        jars::cache().join("zookeeper/3.8.4").display()
    );

    for (release, flag, first_jars) in [
        ("1.12.5", UNSHADED_NIO, &[][..]),
        ("1.16.3", SHORT_NETTY, &[]),
        ("2.3.0", UNSHADED_NETTY, &[]),
        ("2.3.0", UNSHADED_NIO, &[original_client.as_str()]),
    ] {
        servers
            .job_manager(release, servers.plain_port, flag, "", first_jars)
            .has_findings(&["SE006"])
            .logs("Fatal error occurred in the cluster entrypoint")
            .logs("Couldn't instantiate");
    }

    let flags = format!("{} {SHORT_NETTY}", servers.tls_flags);
    let job_manager = servers.job_manager("1.17.2", servers.tls_port, &flags, "", &[]);
    job_manager.has_findings(&[]).leads();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run live --all"]
fn every_job_manager_needs_netty_for_tls() {
    let servers = Servers::start();
    let start = |release, port, flags: &str| servers.job_manager(release, port, flags, "", &[]);

    for release in ["1.12.5", "2.3.0"] {
        let on_tls_port = start(release, servers.tls_port, &servers.tls_flags);
        on_tls_port.has_findings(&["SE007"]).gets_no_session();
        let on_plain_port = start(release, servers.plain_port, &servers.tls_flags);
        on_plain_port.has_findings(&["SE007"]).leads();
    }

    let with_netty = format!("{} {SHADED_NETTY}", servers.tls_flags);
    let job_manager = start("2.3.0", servers.tls_port, &with_netty);
    job_manager.has_findings(&[]).leads();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run live --all"]
fn every_client_3_4_ignores_the_server_principal() {
    let servers = Servers::start();
    let flag = format!("-Dzookeeper.server.principal={SERVER_PRINCIPAL}");
    // With this ACL, a JobManager leads only if it has logged in.
    let options =
        servers.login_options("Client") + "high-availability.zookeeper.client.acl: creator\n";
    let start = |release| servers.job_manager(release, servers.plain_port, &flag, &options, &[]);

    for release in ["1.12.5", "1.14.6"] {
        start(release)
            .has_findings(&["SE008"])
            .logs("Server not found in Kerberos database");
    }
    start("1.15.4").has_findings(&[]).leads();

    // The advice of SE006 to SE008 for these versions: the 3.5 client knows the principal, and TLS.
    let client_3_5 = jars::cache().join("flink/1.15.4/flink-shaded-zookeeper-3.5.9.jar");
    let client_3_5 = client_3_5.to_str().expect("UTF-8");
    let flags = format!("{flag} {} {SHADED_NETTY}", servers.tls_flags);
    servers
        .job_manager("1.14.6", servers.tls_port, &flags, &options, &[client_3_5])
        .leads();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run live --all"]
fn every_job_manager_leads_without_a_login_if_the_context_is_missing() {
    let servers = Servers::start();
    let options = servers.login_options("KafkaClient") + "zookeeper.sasl.service-name: zookeeper\n";

    for release in ["1.12.5", "2.3.0"] {
        servers
            .job_manager(release, servers.plain_port, "", &options, &[])
            .has_findings(&["SE010"])
            .leads()
            .logs("Will continue connection to Zookeeper server without SASL authentication");
    }
}
