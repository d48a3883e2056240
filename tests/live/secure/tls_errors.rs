//! What fctl says if TLS to ZooKeeper fails, and which certificates and key stores work.

use super::certificates::{
    CA, CLIENT, EC_KEY, Identity, OTHER_CA, SERVER, STORE_PASSWORD, StoreType,
};
use super::flink_config::{FlinkConfig, QUORUM};
use super::kdc::path_text;
use super::secrets::WRONG_PASSWORD;
use super::servers::{self, ClientAuth};
use super::table::{Table, cluster_at};
use crate::zk::Ensemble;
use std::path::Path;
use std::process::Command;

/// A server on another host.
pub(super) const OTHER_HOST: Identity = Identity {
    name: "other-host",
    common_name: "other.fctl.test",
    alternative_names: "DNS:other.fctl.test",
    ..SERVER
};

/// A client whose certificate no server trusts.
pub(super) const FOREIGN_CLIENT: Identity = Identity {
    name: "foreign-client",
    issuer: Some(OTHER_CA),
    ..CLIENT
};

/// Starts a TLS server. The configuration trusts the usual authority, and has no key store.
fn start(server: Identity, client_auth: ClientAuth) -> (Ensemble, FlinkConfig) {
    let zookeeper = servers::start(&[&servers::tls_lines(server, client_auth)]);
    let config = cluster_at(zookeeper.servers[0].port).zookeeper_tls(CA, StoreType::Pkcs12);
    (zookeeper, config)
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_fault_of_a_handshake() {
    let mut table = Table::for_zookeeper("handshakes");
    let (_zookeeper, no_certificate) = start(SERVER, ClientAuth::Need);
    let config = no_certificate.zookeeper_certificate(CLIENT, StoreType::Pkcs12);

    table.row("mutual TLS", &config).works();
    let untrusted = config.zookeeper_tls(OTHER_CA, StoreType::Pem);
    table
        .row("the trust store has another authority", &untrusted)
        .fails(&["other-ca.crt"]);
    table
        .row(
            "no trust store",
            &config.without("zookeeper.ssl.trustStore"),
        )
        .fails(&["zookeeper.ssl.trustStore.location"]);
    table
        .row("no client certificate", &no_certificate)
        .fails(&["zookeeper.ssl.keyStore.location"]);
    let foreign = config.zookeeper_certificate(FOREIGN_CLIENT, StoreType::Pem);
    table
        .row("a client certificate of another authority", &foreign)
        .fails(&["foreign-client.pem"]);
    table
        .row("the server's certificate has expired", &config)
        .clock_offset("+30d")
        .fails(&["valid", "renew"]);
    table
        .row("no TLS to a TLS port", &config.without("zookeeper."))
        .fails(&["zookeeper.client.secure"]);

    let plain = servers::start(&[]);
    let to_plain = config.option(QUORUM, &plain.quorum());
    table
        .row("TLS to a port without TLS", &to_plain)
        .fails(&["zookeeper.client.secure"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_name_in_the_certificate_of_a_server() {
    let mut table = Table::for_zookeeper("server-certificates");
    let server = |name, alternative_names| Identity {
        name,
        alternative_names,
        key: EC_KEY,
        ..SERVER
    };

    let (_zookeeper, config) = start(OTHER_HOST, ClientAuth::None);
    let verification = "zookeeper.ssl.hostnameVerification";
    table
        .row("a certificate for another host", &config)
        .fails(&["other.fctl.test", "localhost"]);
    let unverified = config.property(verification, "false");
    table
        .row("the same without verification of the name", &unverified)
        .works();
    let untrusted = unverified.zookeeper_tls(OTHER_CA, StoreType::Pem);
    table
        .row("the authority is still verified", &untrusted)
        .fails(&["other-ca.crt"]);

    // ZooKeeper's Java client accepts all of the following certificates.
    let (_zookeeper, config) = start(server("common-name-only", ""), ClientAuth::None);
    table.row("only a common name", &config).works();
    let (_zookeeper, config) = start(server("address-only", "IP:127.0.0.1"), ClientAuth::None);
    table
        .row("only the address of the host in the quorum", &config)
        .works();
    let (zookeeper, config) = start(server("name-only", "DNS:localhost"), ClientAuth::None);
    table
        .row(
            "only the reverse name of the address in the quorum",
            &config.option(QUORUM, &zookeeper.quorum()),
        )
        .works();

    let self_signed = Identity {
        issuer: None,
        ..server("self-signed", "DNS:localhost")
    };
    let (_zookeeper, config) = start(self_signed, ClientAuth::None);
    let trusting = config.zookeeper_store("trustStore", &self_signed.certificate(), StoreType::Pem);
    table
        .row("self-signed, and marked as an authority", &trusting)
        .works();
    table
        .row("self-signed, and not in the trust store", &config)
        .fails(&["ca-trust.p12"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_format_of_a_store() {
    let mut table = Table::for_zookeeper("store-formats");
    let (_zookeeper, config) = start(SERVER, ClientAuth::Need);
    let key_store = |file: &Path| config.zookeeper_store("keyStore", file, StoreType::Pkcs12);

    for store_type in [StoreType::Pem, StoreType::Pkcs12, StoreType::Jks] {
        for (key, identity) in [("an EC key", CLIENT), ("an RSA key", SERVER)] {
            let config = config
                .zookeeper_tls(CA, store_type)
                .zookeeper_certificate(identity, store_type);
            table
                .row(&format!("{} with {key}", store_type.java_name()), &config)
                .works();
        }
    }

    let by_keytool = CLIENT.convert("keytool.p12", &["-deststoretype", "PKCS12"]);
    table
        .row("PKCS12 from keytool", &key_store(&by_keytool))
        .works();
    let legacy = CLIENT.convert(
        "legacy.p12",
        &["-deststoretype", "PKCS12", "-J-Dkeystore.pkcs12.legacy"],
    );
    table
        .row("PKCS12 with the ciphers of Java 8", &key_store(&legacy))
        .works();
    table
        .row(
            "JKS with the type PKCS12",
            &key_store(&CLIENT.key_store(StoreType::Jks)),
        )
        .works();
    let jceks = CLIENT.convert("client.jceks", &["-deststoretype", "JCEKS"]);
    table
        .row("JCEKS", &key_store(&jceks))
        .fails(&["JCEKS", "keytool"]);

    std::fs::copy(
        CLIENT.key_store(StoreType::Pkcs12),
        table.file("client.p12"),
    )
    .expect("a copy");
    table
        .row(
            "a path relative to the working directory",
            &key_store(Path::new("conf/client.p12")),
        )
        .works();
    table
        .row(
            "a path relative to the conf directory",
            &key_store(Path::new("client.p12")),
        )
        .works();

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_fault_of_a_key_store() {
    let mut table = Table::for_zookeeper("key-stores");
    let (_zookeeper, config) = start(SERVER, ClientAuth::Need);
    let key_store = |file: &Path, store_type| config.zookeeper_store("keyStore", file, store_type);
    let password = "zookeeper.ssl.keyStore.password";

    for store_type in [StoreType::Pkcs12, StoreType::Jks] {
        let config = config.zookeeper_certificate(CLIENT, store_type);
        let title = |fault: &str| format!("{}: {fault}", store_type.java_name());
        table
            .row(
                &title("a wrong password"),
                &config.property(password, WRONG_PASSWORD),
            )
            .fails(&[password]);
        table
            .row(&title("no password"), &config.without(password))
            .fails(&["FCTL_KEYSTORE_PASSWORD"]);
        table
            .row(
                &title("the password in the environment"),
                &config.without(password),
            )
            .env("FCTL_KEYSTORE_PASSWORD", STORE_PASSWORD)
            .works();

        let bytes = std::fs::read(CLIENT.key_store(store_type)).expect("a file");
        let file = table.file("truncated.store");
        std::fs::write(&file, &bytes[..bytes.len() / 2]).expect("a file");
        table
            .row(&title("half of the file"), &key_store(&file, store_type))
            .fails(&["truncated.store"]);
    }

    let missing = key_store(&table.file("missing.p12"), StoreType::Pkcs12);
    table
        .row("the file is missing", &missing)
        .fails(&["missing.p12"]);
    let no_key = key_store(&CA.trust_store(StoreType::Jks), StoreType::Jks);
    table
        .row("a trust store as the key store", &no_key)
        .fails(&["ca-trust.jks", "key"]);

    let parts = [
        FOREIGN_CLIENT.certificate().with_extension("key"),
        CLIENT.certificate(),
    ];
    let file = table.file("mismatch.pem");
    let text = parts
        .map(|part| std::fs::read_to_string(part).expect("a file"))
        .concat();
    std::fs::write(&file, text).expect("a file");
    table
        .row(
            "the key does not fit the certificate",
            &key_store(&file, StoreType::Pem),
        )
        .fails(&["mismatch.pem"]);

    table.finish();
}

#[test]
#[ignore = "needs ZooKeeper: tests/run secure"]
fn every_fault_of_a_trust_store() {
    let mut table = Table::for_zookeeper("trust-stores");
    let (_zookeeper, config) = start(SERVER, ClientAuth::None);
    let trust_store =
        |file: &Path, store_type| config.zookeeper_store("trustStore", file, store_type);
    let password = "zookeeper.ssl.trustStore.password";

    table
        .row(
            "a wrong password",
            &config.property(password, WRONG_PASSWORD),
        )
        .fails(&["ca-trust.p12", password]);
    table
        .row("no password", &config.without(password))
        .fails(&["FCTL_TRUSTSTORE_PASSWORD"]);
    table
        .row("the password in the environment", &config.without(password))
        .env("FCTL_TRUSTSTORE_PASSWORD", STORE_PASSWORD)
        .works();

    let file = table.file("empty.pem");
    std::fs::write(&file, "").expect("a file");
    table
        .row("an empty file", &trust_store(&file, StoreType::Pem))
        .fails(&["empty.pem"]);
    let key_only = CLIENT.certificate().with_extension("key");
    table
        .row(
            "a PEM file without a certificate",
            &trust_store(&key_only, StoreType::Pem),
        )
        .fails(&["client.key"]);

    // Java finds no certificate in this file either.
    let file = table.file("openssl.p12");
    let exported = Command::new("openssl")
        .args(["pkcs12", "-export", "-nokeys", "-out", path_text(&file)])
        .args(["-passout", &format!("pass:{STORE_PASSWORD}"), "-in"])
        .arg(CA.trust_store(StoreType::Pem))
        .status();
    assert!(exported.expect("openssl runs").success());
    table
        .row(
            "PKCS12 from OpenSSL",
            &trust_store(&file, StoreType::Pkcs12),
        )
        .fails(&["openssl.p12", "keytool"]);

    table.finish();
}
