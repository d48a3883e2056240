//! What fctl says if TLS to the REST API of a real JobManager fails.

use super::certificates::{CLIENT, Identity, OTHER_CA, SERVER, STORE_PASSWORD, StoreType};
use super::clusters::{self, MODERN_CIPHERS};
use super::flink_config::FlinkConfig;
use super::kdc::path_text;
use super::secrets::{ENCRYPTED_PASSWORD, KEY_PASSWORD, WRONG_PASSWORD};
use super::servers;
use super::table::{Table, cluster_at};
use super::tls_errors::{FOREIGN_CLIENT, OTHER_HOST};
use crate::flink::Cluster;
use crate::zk::Ensemble;

const KEY_STORE: &str = "security.ssl.rest.keystore";
const TRUST_STORE: &str = "security.ssl.rest.truststore";
const KEY_STORE_PASSWORD: &str = "security.ssl.rest.keystore-password";
const TRUST_STORE_PASSWORD: &str = "security.ssl.rest.truststore-password";
const KEY_PASSWORD_OPTION: &str = "security.ssl.rest.key-password";

/// One JobManager, and its ZooKeeper server without security.
struct JobManager {
    flink: Cluster,
    _zookeeper: Ensemble,
    config: FlinkConfig,
}

impl JobManager {
    /// `secure` adds the security options. `server` is the owner of the REST API's certificate.
    fn start(
        version: &'static str,
        server: Identity,
        secure: impl Fn(&FlinkConfig) -> FlinkConfig,
    ) -> Self {
        let zookeeper = servers::start(&[]);
        let mut setup = clusters::setup(version, &secure(&FlinkConfig::default()));
        setup.rest_tls = setup.rest_tls.map(|_| clusters::rest_tls(server));
        let mut flink = Cluster::new(version, &zookeeper.quorum(), ("/flink", "/orders"), setup);
        flink.manager(0);
        flink.answers(0);

        let config = secure(&cluster_at(zookeeper.servers[0].port))
            .option("rest.port", &flink.rest[0].to_string());
        Self {
            flink,
            _zookeeper: zookeeper,
            config,
        }
    }

    /// fctl can learn the exact version only from the REST API.
    fn table(&self, name: &'static str) -> Table {
        Table::new(name, &["leader", "status"], self.flink.release)
    }
}

fn with_client_auth(config: &FlinkConfig) -> FlinkConfig {
    config
        .rest_tls(SERVER, StoreType::Pkcs12)
        .rest_client_auth()
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_fault_with_client_certificates() {
    let manager = JobManager::start("1.20.5", SERVER, with_client_auth);
    let mut table = manager.table("rest");

    add_handshake_rows(&mut table, &manager.config);
    add_password_rows(&mut table, &manager.config);

    table.finish();
}

fn add_handshake_rows(table: &mut Table, config: &FlinkConfig) {
    table.row("Flink's own configuration", config).works();
    let mut general = config.clone();
    for name in [
        "keystore",
        "keystore-password",
        "key-password",
        "truststore",
        "truststore-password",
    ] {
        let value = config
            .value(&format!("security.ssl.rest.{name}"))
            .expect("an option");
        general = general
            .option(&format!("security.ssl.{name}"), value)
            .without(&format!("security.ssl.rest.{name}"));
    }
    table.row("the stores in security.ssl.*", &general).works();

    let untrusted = config.option(
        TRUST_STORE,
        path_text(&OTHER_CA.trust_store(StoreType::Jks)),
    );
    table
        .row("the trust store has another authority", &untrusted)
        .fails(&["other-ca-trust.jks"]);
    // A server needs no trust store, so fctl trusts the certificate in Flink's key store.
    let no_trust_store = config.without(TRUST_STORE);
    table.row("no trust store", &no_trust_store).works();
    table
        .row(
            "no trust store and no key store",
            &no_trust_store.without(KEY_STORE),
        )
        .fails(&[TRUST_STORE]);
    let client_auth = "security.ssl.rest.authentication-enabled";
    table
        .row("no client certificate", &config.without(client_auth))
        .fails(&[client_auth]);
    let foreign = config.option(
        KEY_STORE,
        path_text(&FOREIGN_CLIENT.key_store(StoreType::Pkcs12)),
    );
    table
        .row("a client certificate of another authority", &foreign)
        .fails(&["foreign-client.p12"]);

    let no_tls = config.without("security.ssl");
    table
        .row("no TLS options, and the leader publishes https", &no_tls)
        .fails(&["security.ssl.rest"]);

    let missing = config.option(KEY_STORE, "/opt/flink/missing.p12");
    table
        .row("the key store is on another host", &missing)
        .fails(&["missing.p12", "-D"]);
    let own = format!("{KEY_STORE}={}", CLIENT.key_store(StoreType::Jks).display());
    table
        .row("another key store with -D", &missing)
        .args(&["-D", &own])
        .works();
}

fn add_password_rows(table: &mut Table, config: &FlinkConfig) {
    let wrong = config.option(KEY_STORE_PASSWORD, WRONG_PASSWORD);
    table
        .row("a wrong password of the key store", &wrong)
        .fails(&[KEY_STORE_PASSWORD]);
    let wrong = config.option(TRUST_STORE_PASSWORD, WRONG_PASSWORD);
    table
        .row("a wrong password of the trust store", &wrong)
        .fails(&[TRUST_STORE_PASSWORD]);

    let args = ["-deststoretype", "JKS", "-destkeypass", KEY_PASSWORD];
    let file = CLIENT.convert("key-password.jks", &args);
    let wrong = config.option(KEY_STORE, path_text(&file));
    table
        .row("a wrong password of the key", &wrong)
        .fails(&[KEY_PASSWORD_OPTION]);
    table
        .row(
            "a key with its own password",
            &wrong.option(KEY_PASSWORD_OPTION, KEY_PASSWORD),
        )
        .works();
    table
        .row(
            "the key's password in the environment",
            &wrong.without(KEY_PASSWORD_OPTION),
        )
        .env("FCTL_KEY_PASSWORD", KEY_PASSWORD)
        .works();

    let encrypted = config
        .option("security.ssl.encrypt.enabled", "true")
        .option(KEY_STORE_PASSWORD, ENCRYPTED_PASSWORD)
        .option(KEY_PASSWORD_OPTION, ENCRYPTED_PASSWORD)
        .option(TRUST_STORE_PASSWORD, ENCRYPTED_PASSWORD);
    table
        .row("passwords that MRS has encrypted", &encrypted)
        .fails(&["encrypted", "FCTL_"]);
    table
        .row("the plain passwords in the environment", &encrypted)
        .env("FCTL_KEYSTORE_PASSWORD", STORE_PASSWORD)
        .env("FCTL_KEY_PASSWORD", STORE_PASSWORD)
        .env("FCTL_TRUSTSTORE_PASSWORD", STORE_PASSWORD)
        .works();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_rule_for_the_host_name() {
    let manager = JobManager::start("1.20.5", OTHER_HOST, |config| {
        config.rest_tls(OTHER_HOST, StoreType::Pkcs12)
    });
    let mut table = manager.table("rest-host-names");
    let verify = "security.ssl.rest.verify-hostname";

    let verified = manager.config.option(verify, "true");
    table
        .row("a certificate for another host", &verified)
        .fails(&["other.fctl.test", verify]);
    // Flink's own client does not verify the name by default.
    let unverified = manager.config.clone();
    table
        .row("the same without verification of the name", &unverified)
        .works();
    let ignored = unverified.option("security.ssl.verify-hostname", "true");
    table
        .row("the old option, which Flink does not read", &ignored)
        .works();
    let untrusted = unverified.option(
        TRUST_STORE,
        path_text(&OTHER_CA.trust_store(StoreType::Jks)),
    );
    table
        .row("the authority is still verified", &untrusted)
        .fails(&["other-ca-trust.jks"]);

    table.finish();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_port_with_the_other_protocol() {
    // Without ZooKeeper, only the configuration says whether the port uses TLS.
    let secured = JobManager::start("1.20.5", SERVER, |config| {
        config.rest_tls(SERVER, StoreType::Pkcs12)
    });
    let config = secured.config.without("high-availability");
    let mut table = Table::new("rest-protocols", &["status"], "responds, no job");
    let enabled = "security.ssl.rest.enabled";

    table.row("TLS", &config).works();
    table
        .row("no TLS to a TLS port", &config.without("security.ssl"))
        .fails(&[enabled]);
    drop(secured);

    let plain = JobManager::start("1.20.5", SERVER, FlinkConfig::clone);
    let to_plain = config.option("rest.port", &plain.flink.rest[0].to_string());
    table
        .row("TLS to a port without TLS", &to_plain)
        .fails(&[enabled]);

    table.finish();
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run secure"]
fn every_cipher_of_flink_1_19() {
    let algorithms = "security.ssl.algorithms";
    let manager = JobManager::start("1.19.3", SERVER, with_client_auth);
    let mut table = manager.table("rest-ciphers");
    table
        .row(
            "client certificates with the default cipher",
            &manager.config,
        )
        .fails(&[algorithms, "TLS_RSA_WITH_AES_128_CBC_SHA"]);
    drop(manager);

    let manager = JobManager::start("1.19.3", SERVER, |config| {
        with_client_auth(config).option(algorithms, MODERN_CIPHERS)
    });
    table
        .row(
            "client certificates with the ciphers of Flink 1.20",
            &manager.config,
        )
        .works();

    table.finish();
}
