//! Secured ZooKeeper servers. A function whose name ends in `_lines` returns lines of `zoo.cfg`.

use super::certificates::{CA, Identity, StoreType};
use super::kdc::Kdc;
use crate::zk::Ensemble;
use std::path::{Path, PathBuf};

pub(super) const VERSION: &str = "3.8.4";

/// The password of the user `flink`, for DIGEST-MD5 and for the scheme `digest`.
pub(super) const ZOOKEEPER_PASSWORD: &str = "z00-Pw-5208";

/// The server closes the session of a client that has not logged in with SASL.
pub(super) const REQUIRE_SASL: &str = "enforce.auth.enabled=true\nenforce.auth.schemes=sasl\n";
/// The same with the option that ZooKeeper 3.6 introduced.
pub(super) const REQUIRE_SASL_SESSION: &str = "sessionRequireClientSASLAuth=true\n";
/// The server closes the session of a client that has not sent `addauth digest`.
pub(super) const REQUIRE_DIGEST: &str = "enforce.auth.enabled=true\nenforce.auth.schemes=digest\n";

/// Whether a TLS server asks for a client certificate.
#[derive(Debug, Clone, Copy)]
pub(super) enum ClientAuth {
    None,
    Need,
}

/// A KDC with the principals of Flink and of a ZooKeeper server.
#[derive(Debug)]
pub(super) struct Realm {
    pub(super) kdc: Kdc,
    /// Has the key of `flink`. The key of `stranger` comes first, so a client has to choose.
    pub(super) flink_keytab: PathBuf,
}

impl Realm {
    pub(super) fn start() -> Self {
        Self::of(Kdc::start())
    }

    pub(super) fn of(kdc: Kdc) -> Self {
        let flink_keytab = kdc.new_keytab("flink.keytab", &["stranger", "flink"]);
        Self { kdc, flink_keytab }
    }

    /// Adds the principal of a server, for example `zookeeper/localhost`. The server offers
    /// Kerberos, but does not require it.
    pub(super) fn kerberos_lines(&self, principal: &str) -> String {
        let name = principal.replace('/', "-");
        let keytab = self.kdc.new_keytab(&format!("{name}.keytab"), &[principal]);
        let module = format!(
            "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true \
             isInitiator=false doNotPrompt=true keyTab=\"{}\" principal=\"{principal}@{}\"",
            keytab.display(),
            self.kdc.realm
        );

        let sasl = sasl_lines(&self.kdc.dir().join(format!("{name}.jaas")), &module);
        let krb5_conf = self.kdc.krb5_conf();
        format!("{sasl}java.security.krb5.conf={}\n", krb5_conf.display())
    }
}

/// Starts one server.
pub(super) fn start(lines: &[&str]) -> Ensemble {
    Ensemble::start(VERSION, 1, &lines.concat())
}

/// The server offers DIGEST-MD5 to the user `flink`, but does not require it.
pub(super) fn digest_md5_lines(dir: &Path) -> String {
    let module = format!(
        "org.apache.zookeeper.server.auth.DigestLoginModule required user_flink=\"{ZOOKEEPER_PASSWORD}\""
    );
    sasl_lines(&dir.join("server.jaas"), &module)
}

fn sasl_lines(jaas_file: &Path, module: &str) -> String {
    std::fs::write(jaas_file, format!("Server {{\n  {module};\n}};\n")).expect("a file");
    format!(
        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n\
         java.security.auth.login.config={}\n",
        jaas_file.display()
    )
}

/// The only client port of the server uses TLS.
pub(super) fn tls_lines(server: Identity, client_auth: ClientAuth) -> String {
    let client_auth = match client_auth {
        ClientAuth::None => "none",
        ClientAuth::Need => "need",
    };
    format!(
        "secureClientPort=@PORT@\nsecureClientPortAddress=127.0.0.1\nssl.clientAuth={client_auth}\n\
         serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n{}",
        store_lines("ssl", server)
    )
}

/// The servers of an ensemble use TLS between each other.
pub(super) fn quorum_tls_lines(server: Identity) -> String {
    format!("sslQuorum=true\n{}", store_lines("ssl.quorum", server))
}

fn store_lines(prefix: &str, server: Identity) -> String {
    format!(
        "{prefix}.keyStore.location={}\n{prefix}.keyStore.type=PEM\n\
         {prefix}.trustStore.location={}\n{prefix}.trustStore.type=PEM\n",
        server.key_store(StoreType::Pem).display(),
        CA.trust_store(StoreType::Pem).display()
    )
}
