//! What a Kerberized HDFS and a Kerberized YARN share: the realm, its users, and Hadoop's files.

use super::certificates::{Authority, CA, SERVER, STORE_PASSWORD, StoreType};
use super::kdc::{Kdc, REALM, path_text};
use super::secrets;
use crate::hdfs::Hdfs;
use crate::machine::java;
use crate::sites::{self, LOG4J, Site};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Flink's principal. Hadoop shortens it to the user `flink`, and fctl has to do the same.
pub(crate) const FLINK: &str = "flink/localhost";
/// Is the superuser of HDFS and an administrator of YARN.
pub(crate) const ADMIN: &str = "admin";
/// May see Flink's application on YARN, but may not change it.
pub(crate) const VIEWER: &str = "viewer";
/// Has no rights.
pub(crate) const STRANGER: &str = "stranger";

/// Hadoop's web servers sign their cookies with it.
const COOKIE_SECRET: &str = "c00kie-secret-5518";

/// How the web ports of Hadoop's servers are secured.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WebPort {
    /// HTTP without a login: every caller is the user `dr.who`.
    Open,
    /// HTTP with SPNEGO.
    Spnego,
    /// HTTPS with SPNEGO.
    HttpsSpnego,
}

impl WebPort {
    /// The value of `dfs.http.policy` and `yarn.http.policy`.
    pub(crate) fn policy(self) -> &'static str {
        match self {
            Self::Open | Self::Spnego => "HTTP_ONLY",
            Self::HttpsSpnego => "HTTPS_ONLY",
        }
    }

    fn scheme(self) -> &'static str {
        match self {
            Self::Open | Self::Spnego => "http",
            Self::HttpsSpnego => "https",
        }
    }
}

/// A KDC with the principals of Hadoop's servers and users.
#[derive(Debug)]
pub(crate) struct Realm {
    pub(crate) kdc: Kdc,
    pub(crate) web_port: WebPort,
    /// The value of `hadoop.rpc.protection`.
    pub(crate) rpc_protection: &'static str,
}

impl Realm {
    /// Starts the KDC. Each user gets a keytab and a ticket.
    pub(crate) fn start(rpc_protection: &'static str, web_port: WebPort) -> Self {
        let kdc = Kdc::start();
        let servers = ["hdfs/localhost", "yarn/localhost", "HTTP/localhost"];
        kdc.new_keytab("servers.keytab", &servers);
        std::fs::write(kdc.dir().join("cookie.secret"), COOKIE_SECRET).expect("a file");

        for principal in [FLINK, ADMIN, VIEWER, STRANGER] {
            let name = short_name(principal);
            let keytab = kdc.new_keytab(&format!("{name}.keytab"), &[principal]);
            kdc.kinit(&format!("{name}.ticket"), &keytab, principal);
        }

        Self {
            kdc,
            web_port,
            rpc_protection,
        }
    }

    pub(crate) fn keytab(&self, principal: &str) -> PathBuf {
        let name = short_name(principal);
        self.kdc.dir().join(format!("{name}.keytab"))
    }

    /// The ticket cache of a user.
    pub(crate) fn ticket(&self, principal: &str) -> PathBuf {
        let name = short_name(principal);
        self.kdc.dir().join(format!("{name}.ticket"))
    }

    /// The keytab that all of Hadoop's servers use.
    pub(crate) fn server_keytab(&self) -> String {
        path_text(&self.kdc.dir().join("servers.keytab")).to_owned()
    }

    /// The lines of Flink's configuration with which Flink logs in.
    pub(crate) fn flink_login(&self) -> String {
        format!(
            "security.kerberos.login.keytab: {}\nsecurity.kerberos.login.principal: {FLINK}@{REALM}\n\
             security.kerberos.krb5-conf.path: {}\n",
            self.keytab(FLINK).display(),
            self.kdc.krb5_conf().display()
        )
    }

    /// Writes core-site.xml, the files for TLS and the logging configuration to `conf`.
    pub(crate) fn write_common_files(&self, conf: &Path, default_fs: &str) {
        std::fs::create_dir_all(conf).expect("a directory");
        std::fs::write(conf.join("log4j.properties"), LOG4J).expect("a file");
        sites::write_site(&conf.join("core-site.xml"), &self.core_site(default_fs));
        if self.web_port != WebPort::HttpsSpnego {
            return;
        }

        write_ssl_client(conf, CA);
        let key_store = SERVER.key_store(StoreType::Pkcs12);
        let server = sites::table(&format!(
            "ssl.server.keystore.location {}\n\
             ssl.server.keystore.type PKCS12\n\
             ssl.server.keystore.password {STORE_PASSWORD}\n\
             ssl.server.keystore.keypassword {STORE_PASSWORD}",
            key_store.display()
        ));
        sites::write_site(&conf.join("ssl-server.xml"), &server);
    }

    fn core_site(&self, default_fs: &str) -> Site {
        let (dir, protection) = (self.kdc.dir().display(), self.rpc_protection);
        // The users of the tests need not exist on this machine.
        let groups =
            format!("{ADMIN}=supergroup;hdfs=;yarn=;flink=;{VIEWER}=;{STRANGER}=;dr.who=;");
        let mut site = sites::table(&format!(
            "fs.defaultFS {default_fs}\n\
             fs.trash.interval 60\n\
             hadoop.tmp.dir {dir}/hadoop\n\
             hadoop.security.authentication kerberos\n\
             hadoop.security.authorization true\n\
             hadoop.rpc.protection {protection}\n\
             hadoop.user.group.static.mapping.overrides {groups}\n\
             ipc.client.connect.retry.interval 200"
        ));

        if self.web_port != WebPort::Open {
            site.extend(sites::table(&format!(
                "hadoop.http.filter.initializers org.apache.hadoop.security.AuthenticationFilterInitializer\n\
                 hadoop.http.authentication.type kerberos\n\
                 hadoop.http.authentication.kerberos.principal HTTP/localhost@{REALM}\n\
                 hadoop.http.authentication.kerberos.keytab {}\n\
                 hadoop.http.authentication.signature.secret.file {dir}/cookie.secret",
                self.server_keytab()
            )));
        }
        site
    }

    /// A JVM with Hadoop's jars and the files of `conf`. The main class follows.
    pub(crate) fn java(&self, conf: &Path) -> Command {
        let mut command = java("192m");
        command
            .arg("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .arg(self.kdc.java_option())
            .arg(format!("-Dhadoop.home.dir={}", conf.display()))
            .args(["-XX:-UsePerfData", "-cp"])
            .arg(format!("{}:{}", conf.display(), Hdfs::class_path()));
        command
    }

    /// The JSON that a web port of Hadoop gives to the administrator. `None` after any failure.
    pub(crate) fn get(&self, port: u16, path: &str) -> Option<Value> {
        serde_json::from_slice(&self.request("GET", port, path)?).ok()
    }

    /// Sends a request as the administrator, and returns the body. `None` after any failure.
    pub(crate) fn request(&self, method: &str, port: u16, path: &str) -> Option<Vec<u8>> {
        let mut curl = self.kdc.command("curl");
        curl.env("KRB5CCNAME", self.ticket(ADMIN))
            .args(["--silent", "--fail", "--noproxy", "*", "--max-time", "20"])
            .args(["--ipv4", "--negotiate", "--user", ":", "--request", method])
            .arg(format!(
                "{}://localhost:{port}{path}",
                self.web_port.scheme()
            ));
        if self.web_port == WebPort::HttpsSpnego {
            curl.arg("--cacert").arg(CA.trust_store(StoreType::Pem));
        }

        let output = curl.output().expect("curl runs");
        output.status.success().then_some(output.stdout)
    }

    /// Fails if a text contains a password, a key, a SPNEGO token or a cookie of Hadoop.
    pub(crate) fn assert_no_secret(&self, text: &str) {
        let mut secrets = secrets::all();
        secrets.extend(secrets::keytab_keys(&self.keytab(FLINK)));
        // In Base64, a token of GSSAPI begins with `YII`.
        secrets.extend([COOKIE_SECRET, "Negotiate YII", "hadoop.auth="].map(str::to_owned));

        for secret in &secrets {
            assert!(!text.contains(secret), "`{secret}` is shown in: {text}");
        }
    }
}

/// Writes an ssl-client.xml that trusts one authority. Its store is JKS, Hadoop's default.
pub(crate) fn write_ssl_client(conf: &Path, authority: Authority) {
    let trust_store = conf.join("truststore.jks");
    std::fs::copy(authority.trust_store(StoreType::Jks), &trust_store).expect("a copy");
    let client = sites::table(&format!(
        "ssl.client.truststore.location {}\nssl.client.truststore.password {STORE_PASSWORD}",
        trust_store.display()
    ));
    sites::write_site(&conf.join("ssl-client.xml"), &client);
}

/// The user that Hadoop's default rule makes of a principal.
fn short_name(principal: &str) -> &str {
    principal.split('/').next().expect("a name")
}
