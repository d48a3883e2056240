//! A real MIT KDC on the loopback address, with its principals, keytabs and tickets.

use crate::machine::{Dir, Process, port, wait};
use std::fmt::Write as _;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// The realm of [`Kdc::start`].
pub(crate) const REALM: &str = "FCTL.TEST";

/// With these settings, clients do not ask DNS, and they use TCP.
const LIBDEFAULTS: [&str; 5] = [
    "dns_lookup_realm = false",
    "dns_lookup_kdc = false",
    "dns_canonicalize_hostname = false",
    "rdns = false",
    "udp_preference_limit = 1",
];

/// A running KDC. It stops when this value is dropped.
#[derive(Debug)]
pub(crate) struct Kdc {
    pub(crate) port: u16,
    pub(crate) realm: &'static str,
    process: Option<Process>,
    dir: Dir,
}

impl Kdc {
    /// Starts a KDC for [`REALM`], without principals.
    pub(crate) fn start() -> Self {
        Self::start_with(REALM, &[])
    }

    /// Starts a KDC whose `krb5.conf` has further settings, for example `clockskew = 1`.
    pub(crate) fn start_with(realm: &'static str, libdefaults: &[&str]) -> Self {
        let mut kdc = Self {
            port: port(),
            realm,
            process: None,
            dir: Dir::new("kdc"),
        };
        kdc.write_krb5_conf("krb5.conf", &[kdc.port], libdefaults);
        let text = format!(
            "[kdcdefaults]\n kdc_listen = 127.0.0.1:{port}\n kdc_tcp_listen = 127.0.0.1:{port}\n\
             [realms]\n {realm} = {{\n  database_name = {home}/principal\n  key_stash_file = {home}/stash\n }}\n\
             [logging]\n kdc = STDERR\n",
            port = kdc.port,
            home = kdc.dir().display()
        );
        std::fs::write(kdc.dir().join("kdc.conf"), text).expect("a file");
        kdc.run("kdb5_util", &["create", "-s", "-P", "master"]);

        let log = kdc.dir().join("kdc.log");
        let mut process = Process::start(kdc.command("krb5kdc").arg("-n"), log);
        wait("the KDC", Duration::from_secs(30), || {
            assert!(process.lives(), "the KDC exited:\n{}", process.log());
            TcpStream::connect(("127.0.0.1", kdc.port)).ok()
        });
        kdc.process = Some(process);

        kdc
    }

    /// The directory with the database, the keytabs and the ticket caches.
    pub(crate) fn dir(&self) -> &Path {
        self.dir.path()
    }

    /// The `krb5.conf` that names this KDC.
    pub(crate) fn krb5_conf(&self) -> PathBuf {
        self.dir().join("krb5.conf")
    }

    /// The option that makes a JVM use this KDC. Java does not read `KRB5_CONFIG`.
    pub(crate) fn java_option(&self) -> String {
        format!("-Djava.security.krb5.conf={}", self.krb5_conf().display())
    }

    /// Writes a `krb5.conf` for this realm with KDCs on these loopback ports. A setting of
    /// `libdefaults` replaces the default with the same name.
    pub(crate) fn write_krb5_conf(
        &self,
        file_name: &str,
        kdc_ports: &[u16],
        libdefaults: &[&str],
    ) -> PathBuf {
        let name = |setting: &str| setting.split(' ').next().map(str::to_owned);
        let defaults = LIBDEFAULTS
            .iter()
            .filter(|default| libdefaults.iter().all(|given| name(given) != name(default)));

        let realm = self.realm;
        let mut text = format!("[libdefaults]\n default_realm = {realm}\n");
        for setting in defaults.chain(libdefaults) {
            let _ = writeln!(text, " {setting}");
        }
        let _ = writeln!(text, "[realms]\n {realm} = {{");
        for port in kdc_ports {
            let _ = writeln!(text, "  kdc = 127.0.0.1:{port}");
        }
        text.push_str(" }\n");

        let file = self.dir().join(file_name);
        std::fs::write(&file, text).expect("a file");
        file
    }

    /// Adds a principal with a random key.
    pub(crate) fn add_principal(&self, name: &str) {
        self.run("kadmin.local", &["addprinc", "-randkey", name]);
    }

    /// Limits the lifetime of a principal's tickets, for example to `20s`.
    pub(crate) fn limit_ticket_life(&self, name: &str, lifetime: &str) {
        self.run("kadmin.local", &["modprinc", "-maxlife", lifetime, name]);
    }

    /// Writes the current keys of existing principals to a keytab. Other keytabs stay valid.
    pub(crate) fn export_keytab(&self, file_name: &str, principals: &[&str]) -> PathBuf {
        let file = self.dir().join(file_name);
        let export = ["ktadd", "-norandkey", "-k", path_text(&file)];
        self.run("kadmin.local", &[&export, principals].concat());
        file
    }

    /// Adds principals, and writes their keys to a keytab in this order.
    pub(crate) fn new_keytab(&self, file_name: &str, principals: &[&str]) -> PathBuf {
        for name in principals {
            self.add_principal(name);
        }
        self.export_keytab(file_name, principals)
    }

    /// Logs in with a keytab, and returns the file of the ticket cache.
    pub(crate) fn kinit(&self, file_name: &str, keytab: &Path, principal: &str) -> PathBuf {
        let cache = self.dir().join(file_name);
        let (keytab, cache_text) = (path_text(keytab), path_text(&cache));
        self.run("kinit", &["-k", "-t", keytab, "-c", cache_text, principal]);
        cache
    }

    /// A Kerberos program that uses this realm. Some of them are not on the path of users.
    pub(crate) fn command(&self, program: &str) -> Command {
        let path = std::env::var("PATH").expect("a path");
        let mut command = Command::new(program);
        command
            .env("PATH", format!("{path}:/usr/sbin:/sbin"))
            .env("KRB5_CONFIG", self.krb5_conf())
            .env("KRB5_KDC_PROFILE", self.dir().join("kdc.conf"));
        command
    }

    /// Runs a Kerberos program, and fails if it fails.
    pub(crate) fn run(&self, program: &str, args: &[&str]) {
        let output = self.command(program).args(args).output();
        let output = output.unwrap_or_else(|error| panic!("{program}: {error}"));
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{program} {args:?}: {stderr}");
    }
}

/// A path as an argument or as the value of an option.
pub(crate) fn path_text(path: &Path) -> &str {
    path.to_str().expect("UTF-8")
}
