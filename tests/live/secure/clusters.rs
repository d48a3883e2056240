//! Real Flink clusters in each security mode: fctl needs nothing but their conf directory.

use super::certificates::{CA, CLIENT, Identity, SERVER, StoreType};
use super::flink_config::{FlinkConfig, KEYTAB};
use super::kdc::path_text;
use super::secrets;
use super::servers::{self, ClientAuth, Realm, ZOOKEEPER_PASSWORD};
use super::servers::{REQUIRE_DIGEST, REQUIRE_SASL, REQUIRE_SASL_SESSION};
use crate::fctl::Run;
use crate::flink::{Cluster, RestTls, Setup};
use crate::machine::{Dir, port};
use crate::switchover::Scene;
use crate::zk::Ensemble;
use std::path::Path;

/// The default of `security.ssl.algorithms` since Flink 1.20.
pub(super) const MODERN_CIPHERS: &str =
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";

/// The setup of a cluster with this configuration.
pub(super) fn setup(version: &str, config: &FlinkConfig) -> Setup {
    let uses_tls = config.value("security.ssl.rest.enabled").is_some();
    // Logins and TLS handshakes are slow on a busy machine.
    let config = config.option(
        "high-availability.zookeeper.client.session-timeout",
        "20000",
    );
    Setup {
        extra: config.text(version),
        rest_tls: uses_tls.then(|| rest_tls(SERVER)),
        ..Setup::default()
    }
}

/// How the test itself asks a REST API that has the certificate of `server`.
pub(super) fn rest_tls(server: Identity) -> RestTls {
    RestTls {
        authority: CA.trust_store(StoreType::Pem),
        key_and_certificate: CLIENT.key_store(StoreType::Pem),
        host: server.common_name,
    }
}

/// A cluster with two JobManagers, a TaskManager and a job.
struct SecuredCluster {
    scene: Scene,
    secrets: Vec<String>,
}

impl SecuredCluster {
    fn start(version: &'static str, zookeeper: &Ensemble, config: &FlinkConfig) -> Self {
        let mut cluster = Self::start_with(version, zookeeper, setup(version, config));
        if let Some(keytab) = config.value(KEYTAB) {
            cluster
                .secrets
                .extend(secrets::keytab_keys(Path::new(keytab)));
        }
        cluster
    }

    /// Starts all processes at once, which is faster than [`Cluster::set_up`].
    fn start_with(version: &'static str, zookeeper: &Ensemble, setup: Setup) -> Self {
        let mut flink = Cluster::new(version, &zookeeper.quorum(), ("/flink", "/orders"), setup);
        flink.manager(0);
        flink.manager(1);
        flink.start_worker();
        flink.answers(0);
        flink.answers(1);

        let job_id = flink.submit("orders-enrichment");
        Self {
            scene: Scene::of(flink, job_id),
            secrets: secrets::all(),
        }
    }

    /// Runs a command, which must succeed and must not show a secret.
    fn fctl(&self, args: &[&str]) -> Run {
        let run = self
            .scene
            .fctl(&[args, &["--conf", &self.scene.conf]].concat());
        secrets::assert_hidden(&self.secrets, &run.stdout);
        secrets::assert_hidden(&self.secrets, &run.stderr);
        run.exits(0)
    }

    fn assert_file_has_no_secret(&self, file: &Path) {
        let text = std::fs::read_to_string(file).expect("a file");
        secrets::assert_hidden(&self.secrets, &text);
    }

    fn assert_commands_work(&self) {
        self.scene.settled();
        self.assert_reading_works();
        self.assert_snapshot_works();
        self.assert_switchover_works();
    }

    fn assert_reading_works(&self) {
        let leader = self.fctl(&["leader", "status", "--format", "json"]).json();
        let data = &leader["data"];
        // Only the REST API knows the exact version and the state of the job.
        assert_eq!(
            data["cluster"]["flink"], self.scene.flink.release,
            "{leader:#}"
        );
        assert_eq!(data["jobs"][0]["state"], "RUNNING", "{leader:#}");
        // fctl asks each server with `srvr`, on a connection of its own.
        for server in data["members"].as_array().expect("a list") {
            assert_eq!(server["version"], servers::VERSION, "{leader:#}");
        }

        self.fctl(&["leader", "status", "-v"]);
        self.fctl(&["recovery", "check", "-v"]);
        self.fctl(&["status", "--format", "json"]);
        let status = self.fctl(&["status", "-v"]);
        assert!(status.stdout.starts_with("OK "), "{status:#?}");
        assert!(status.stdout.contains("1 of 1 job runs"), "{status:#?}");
    }

    fn assert_snapshot_works(&self) {
        let file = self.scene.state.path().join("cluster.snapshot");
        self.fctl(&["snapshot", "--output", path_text(&file)]);
        self.assert_file_has_no_secret(&file);

        let from = [
            "leader",
            "status",
            "--format",
            "json",
            "--from",
            path_text(&file),
        ];
        let recorded = crate::fctl::run(&from).exits(0).json();
        assert_eq!(recorded["data"]["jobs"][0]["id"], self.scene.job.as_str());
    }

    /// With these JVM options ZooKeeper refuses fctl, while the cluster is healthy.
    fn assert_refused_login_changes_nothing(&self, java_options: &str) {
        let option = format!("env.java.opts.all={java_options}");
        let leader = self.scene.leader();
        let disconnects = || self.scene.flink.log(leader).matches("SUSPENDED").count();
        let disconnects_before = disconnects();

        let admin_port = port().to_string();
        let args = [
            "-D",
            &option,
            "--cool-down",
            "0s",
            "--admin-port",
            &admin_port,
        ];
        let switchover = self.scene.switchover(&args).exits(3);
        secrets::assert_hidden(&self.secrets, &switchover.stderr);
        self.scene.goes_on();
        assert_eq!(
            disconnects(),
            disconnects_before,
            "the leader lost its connection"
        );

        // The REST API answers, but that must not make a failed login look like an outage.
        for command in [&["status"][..], &["leader", "status"]] {
            let args = [command, &["--conf", &self.scene.conf, "-D", &option]].concat();
            let run = self.scene.fctl(&args);
            let output = format!("{}{}", run.stdout, run.stderr);
            secrets::assert_hidden(&self.secrets, &output);
            assert!(
                run.code != 0 && !output.contains("start ZooKeeper"),
                "{command:?}: {run:#?}"
            );
        }
    }

    fn assert_switchover_works(&self) {
        // If `cons` fails, fctl must not ask whatever listens on port 8080 of this machine.
        let figures = self.scene.moves(&["--admin-port", &port().to_string()]);
        println!(
            "Flink {}: switchover in {figures}",
            self.scene.flink.release
        );

        secrets::assert_hidden(&self.secrets, &self.scene.last_output.borrow());
        self.assert_file_has_no_secret(Path::new(&self.scene.history()));
    }
}

/// Kerberos and TLS to ZooKeeper, and client certificates for the REST API.
fn fully_secured(realm: &Realm) -> FlinkConfig {
    FlinkConfig::default()
        .kerberos(realm)
        .creator_acl()
        .zookeeper_tls(CA, StoreType::Pkcs12)
        .rest_tls(SERVER, StoreType::Pkcs12)
        .rest_client_auth()
}

fn kerberos_and_tls_lines(realm: &Realm) -> String {
    let kerberos = realm.kerberos_lines("zookeeper/localhost");
    let tls = servers::tls_lines(SERVER, ClientAuth::None);
    format!("{kerberos}{tls}{REQUIRE_SASL}")
}

/// Before 1.20, Flink's default cipher is one that fctl does not have.
fn assert_kerberos_and_tls_work_with_modern_ciphers(version: &'static str) {
    let realm = Realm::start();
    let zookeeper = servers::start(&[&kerberos_and_tls_lines(&realm)]);
    let config = fully_secured(&realm).option("security.ssl.algorithms", MODERN_CIPHERS);
    SecuredCluster::start(version, &zookeeper, &config).assert_commands_work();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn kerberos_and_tls_on_flink_1_20() {
    let realm = Realm::start();
    let zookeeper = servers::start(&[&kerberos_and_tls_lines(&realm)]);
    SecuredCluster::start("1.20.5", &zookeeper, &fully_secured(&realm)).assert_commands_work();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn every_command_with_kerberos_and_tls_on_flink_1_16() {
    assert_kerberos_and_tls_work_with_modern_ciphers("1.16.3");
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn every_command_with_kerberos_and_tls_on_flink_2_3() {
    assert_kerberos_and_tls_work_with_modern_ciphers("2.3.0");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_command_with_digest_md5() {
    let dir = Dir::new("jaas");
    let zookeeper = servers::start(&[&servers::digest_md5_lines(dir.path()), REQUIRE_SASL_SESSION]);
    let config = FlinkConfig::default()
        .digest_md5(&dir.path().join("jaas.conf"), "flink", ZOOKEEPER_PASSWORD)
        .creator_acl();
    let cluster = SecuredCluster::start("1.20.5", &zookeeper, &config);
    cluster.assert_commands_work();

    let wrong = config.digest_md5(
        &dir.path().join("wrong.conf"),
        "flink",
        secrets::WRONG_PASSWORD,
    );
    cluster.assert_refused_login_changes_nothing(&wrong.java_options());
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_command_with_auth_digest() {
    let zookeeper = servers::start(&[REQUIRE_DIGEST]);
    let config = FlinkConfig::default()
        .auth_digest(ZOOKEEPER_PASSWORD)
        .creator_acl();
    SecuredCluster::start("1.20.5", &zookeeper, &config).assert_commands_work();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn every_command_with_a_ticket_cache() {
    let realm = Realm::start();
    let zookeeper = servers::start(&[&realm.kerberos_lines("zookeeper/localhost"), REQUIRE_SASL]);
    let ticket = realm.kdc.kinit("ticket", &realm.flink_keytab, "flink");

    let config = FlinkConfig::default().ticket_cache(&realm).creator_acl();
    let setup = Setup {
        env: vec![("KRB5CCNAME", path_text(&ticket).to_owned())],
        ..setup("1.20.5", &config)
    };
    SecuredCluster::start_with("1.20.5", &zookeeper, setup).assert_commands_work();
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn every_command_with_a_keytab_and_the_server_principal_of_mrs() {
    let principal = "zookeeper/hadoop.fctl.test";
    let realm = Realm::start();
    let zookeeper = servers::start(&[&realm.kerberos_lines(principal), REQUIRE_SASL]);
    let config = FlinkConfig::default().kerberos(&realm).creator_acl();

    // The ZooKeeper client of MRS derives this name, so the file does not have it. Apache's
    // client has to be told, outside of the file.
    let java_option = format!("-Dzookeeper.server.principal={principal}");
    let setup = Setup {
        env: vec![("JDK_JAVA_OPTIONS", java_option)],
        ..setup("1.20.5", &config)
    };
    SecuredCluster::start_with("1.20.5", &zookeeper, setup).assert_commands_work();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_command_with_tls_and_jks_files() {
    let zookeeper = servers::start(&[&servers::tls_lines(SERVER, ClientAuth::None)]);
    let config = FlinkConfig::default()
        .zookeeper_tls(CA, StoreType::Jks)
        .rest_tls(SERVER, StoreType::Jks);
    SecuredCluster::start("1.20.5", &zookeeper, &config).assert_commands_work();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_command_with_mutual_tls_and_pem_files() {
    let zookeeper = servers::start(&[&servers::tls_lines(SERVER, ClientAuth::Need)]);
    let config = FlinkConfig::default()
        .zookeeper_tls(CA, StoreType::Pem)
        .zookeeper_certificate(CLIENT, StoreType::Pem)
        .creator_acl();
    let cluster = SecuredCluster::start("1.20.5", &zookeeper, &config);
    cluster.assert_commands_work();

    let no_certificate = config.without("zookeeper.ssl.keyStore");
    cluster.assert_refused_login_changes_nothing(&no_certificate.java_options());
}

#[test]
#[ignore = "needs Flink, ZooKeeper and a KDC: tests/run secure"]
fn every_command_with_three_secured_servers() {
    let realm = Realm::start();
    let lines = kerberos_and_tls_lines(&realm) + &servers::quorum_tls_lines(SERVER);
    let mut zookeeper = Ensemble::start(servers::VERSION, 3, &lines);
    let cluster = SecuredCluster::start("1.20.5", &zookeeper, &fully_secured(&realm));
    cluster.assert_commands_work();

    // fctl logs in to another server if the first one is down.
    zookeeper.kill(0);
    zookeeper.serving_without(&[0]);
    let args = ["leader", "status", "--fail-on", "never", "--format", "json"];
    let status = cluster.fctl(&args).json();
    let queue = status["data"]["queue"].as_array().expect("a list");
    assert!(!queue.is_empty(), "{status:#}");
}
