//! The security settings of Flink's configuration file, written as users write them.

use super::certificates::{Authority, CA, Identity, STORE_PASSWORD, StoreType};
use super::kdc::path_text;
use super::servers::Realm;
use std::collections::BTreeMap;
use std::path::Path;

/// The package of the ZooKeeper client in Flink's jar.
const SHADED: &str = "org.apache.flink.shaded.zookeeper3.org.apache.zookeeper";

pub(super) const KEYTAB: &str = "security.kerberos.login.keytab";
pub(super) const PRINCIPAL: &str = "security.kerberos.login.principal";
pub(super) const QUORUM: &str = "high-availability.zookeeper.quorum";
pub(super) const KRB5_CONF: &str = "java.security.krb5.conf";

/// Options of Flink, and the system properties in `env.java.opts`. Each method returns a changed
/// copy, so that a test can derive many configurations from one.
#[derive(Debug, Clone, Default)]
pub(super) struct FlinkConfig {
    options: BTreeMap<String, String>,
    properties: BTreeMap<String, String>,
}

impl FlinkConfig {
    pub(super) fn option(&self, key: &str, value: &str) -> Self {
        let mut changed = self.clone();
        changed.options.insert(key.to_owned(), value.to_owned());
        changed
    }

    pub(super) fn property(&self, key: &str, value: &str) -> Self {
        let mut changed = self.clone();
        changed.properties.insert(key.to_owned(), value.to_owned());
        changed
    }

    /// Removes the options and properties whose key starts with `prefix`.
    pub(super) fn without(&self, prefix: &str) -> Self {
        let mut changed = self.clone();
        changed.options.retain(|key, _| !key.starts_with(prefix));
        changed.properties.retain(|key, _| !key.starts_with(prefix));
        changed
    }

    /// Only the identity that created a znode may use it.
    pub(super) fn creator_acl(&self) -> Self {
        self.option("high-availability.zookeeper.client.acl", "creator")
    }

    /// Logs in to ZooKeeper as `flink`, with a keytab.
    pub(super) fn kerberos(&self, realm: &Realm) -> Self {
        self.option(KEYTAB, path_text(&realm.flink_keytab))
            .option(PRINCIPAL, &format!("flink@{}", realm.kdc.realm))
            .option("security.kerberos.login.contexts", "Client")
            .property(KRB5_CONF, path_text(&realm.kdc.krb5_conf()))
    }

    /// Logs in to ZooKeeper with the ticket in `$KRB5CCNAME`.
    pub(super) fn ticket_cache(&self, realm: &Realm) -> Self {
        self.kerberos(realm).without(KEYTAB).without(PRINCIPAL)
    }

    /// Writes a JAAS file whose section `Client` has this login module, and uses the file.
    pub(super) fn jaas(&self, file: &Path, module: &str) -> Self {
        std::fs::write(file, format!("Client {{\n  {module};\n}};\n")).expect("a file");
        self.property("java.security.auth.login.config", path_text(file))
    }

    /// Logs in to ZooKeeper with DIGEST-MD5.
    pub(super) fn digest_md5(&self, jaas_file: &Path, user: &str, password: &str) -> Self {
        let module = format!(
            "{SHADED}.server.auth.DigestLoginModule required\n  username=\"{user}\"\n  password=\"{password}\""
        );
        self.jaas(jaas_file, &module)
    }

    /// Sends `addauth digest` to ZooKeeper. Flink has this option since 1.20.
    pub(super) fn auth_digest(&self, password: &str) -> Self {
        let key = "high-availability.zookeeper.client.authorization.digest";
        self.option(key, &format!("flink:{password}"))
    }

    /// Connects to ZooKeeper with TLS, and trusts the certificates that `authority` has signed.
    pub(super) fn zookeeper_tls(&self, authority: Authority, store_type: StoreType) -> Self {
        let socket = format!("{SHADED}.ClientCnxnSocketNetty");
        self.property("zookeeper.client.secure", "true")
            .property("zookeeper.clientCnxnSocket", &socket)
            .zookeeper_store("trustStore", &authority.trust_store(store_type), store_type)
    }

    /// Shows a client certificate to ZooKeeper.
    pub(super) fn zookeeper_certificate(&self, client: Identity, store_type: StoreType) -> Self {
        self.zookeeper_store("keyStore", &client.key_store(store_type), store_type)
    }

    /// `store` is `keyStore` or `trustStore`.
    pub(super) fn zookeeper_store(&self, store: &str, file: &Path, store_type: StoreType) -> Self {
        let key = |name: &str| format!("zookeeper.ssl.{store}.{name}");
        let changed = self
            .property(&key("location"), path_text(file))
            .property(&key("type"), store_type.java_name());

        if store_type == StoreType::Pem {
            changed.without(&key("password"))
        } else {
            changed.property(&key("password"), STORE_PASSWORD)
        }
    }

    /// The REST API uses TLS. Flink has one key store for the server and for its clients.
    pub(super) fn rest_tls(&self, server: Identity, store_type: StoreType) -> Self {
        let (key_store, trust_store) = (server.key_store(store_type), CA.trust_store(store_type));
        self.option("security.ssl.rest.enabled", "true")
            .option("security.ssl.rest.keystore", path_text(&key_store))
            .option("security.ssl.rest.keystore-password", STORE_PASSWORD)
            .option("security.ssl.rest.key-password", STORE_PASSWORD)
            .option("security.ssl.rest.truststore", path_text(&trust_store))
            .option("security.ssl.rest.truststore-password", STORE_PASSWORD)
    }

    /// The REST API requires a client certificate.
    pub(super) fn rest_client_auth(&self) -> Self {
        self.option("security.ssl.rest.authentication-enabled", "true")
    }

    /// The value of an option.
    pub(super) fn value(&self, key: &str) -> Option<&str> {
        self.options.get(key).map(String::as_str)
    }

    /// The value of `env.java.opts`, for example `-Da=1 -Db=2`.
    pub(super) fn java_options(&self) -> String {
        let properties = self.properties.iter();
        let flags: Vec<_> = properties
            .map(|(key, value)| format!("-D{key}={value}"))
            .collect();
        flags.join(" ")
    }

    /// The lines of the configuration file for a Flink version, for example `1.20.5`.
    pub(super) fn text(&self, version: &str) -> String {
        let options = self.options.iter();
        let mut lines: Vec<_> = options
            .map(|(key, value)| format!("{key}: {value}\n"))
            .collect();

        if !self.properties.is_empty() {
            let is_old = crate::submit::minor(version) < (1, 17);
            let key = if is_old {
                "env.java.opts"
            } else {
                "env.java.opts.all"
            };
            lines.push(format!("{key}: {}\n", self.java_options()));
        }

        lines.concat()
    }
}
