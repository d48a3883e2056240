//! Logs in to secured clusters with what Flink itself uses: keytab, JAAS file and key stores.
//!
//! A run of fctl is about one cluster, and the Kerberos library has one configuration for the whole
//! process. So the logins belong to the process, too: [`configure`] sets them once, and every client
//! takes them from [`current`]. No file is read and no KDC is asked before a service needs it.
//!
//! Not here: what the configuration says about logins, which is in `flink/login.rs`.

mod bytes;
mod failure;
mod kerberos;
mod kerberos_failure;
mod key_store;
mod keytab;
mod krb5_conf;
mod names;
mod pem;
mod places;
mod sasl;
mod tls;
mod verifier;
mod web;
mod zookeeper;

pub use failure::{LoginFailure, LoginNote, take_notes};
pub(crate) use kerberos::TicketSource;
pub(crate) use pem::{PemKeyPair, ServerTrust};
pub use places::Places;
pub(crate) use tls::Tls;
pub(crate) use zookeeper::{TLS_HELP, ZooKeeperLogin};

use crate::flink::login::{LoginSettings, TlsSettings};
use crate::io::runtime::side_by_side;
pub(crate) use failure::{lock, note};
use kerberos::{Identity, Kerberos, Krb5File};
use std::path::Path;
use std::sync::{Arc, LazyLock, OnceLock};
use std::time::Duration;
use zookeeper::ZooKeeperInput;

/// Where the library looks if nothing names a `krb5.conf`.
const SYSTEM_KRB5_CONF: &str = "/etc/krb5.conf";

/// What the configuration and the command line say about logins.
#[derive(Debug, Default)]
pub struct LoginOptions {
    pub settings: LoginSettings,
    pub places: Places,
    /// The settings of Hadoop's `ssl-client.xml`.
    pub hadoop_tls: TlsSettings,
    /// `--keytab`.
    pub keytab: Option<String>,
    /// `--principal`.
    pub principal: Option<String>,
    /// `--ticket-cache`.
    pub uses_own_ticket: bool,
    /// True if the user has named the ZooKeeper servers. They may be other ports than Flink's.
    pub has_quorum_argument: bool,
    /// The time limit of a step.
    pub timeout: Duration,
}

/// The logins of this process.
#[derive(Debug)]
pub(crate) struct Logins {
    options: LoginOptions,
    pub(crate) kerberos: Arc<Kerberos>,
    zookeeper: OnceLock<Result<ZooKeeperLogin, LoginFailure>>,
    flink_tls: OnceLock<Result<Tls, LoginFailure>>,
    hadoop_tls: OnceLock<Result<Tls, LoginFailure>>,
    pub(crate) spnego_servers: web::SpnegoServers,
    pub(crate) web_failures: web::WebFailures,
    /// The URL of YARN's proxy for the application, once Flink's own web port has refused fctl.
    pub(crate) rest_proxy: OnceLock<String>,
}

static CURRENT: OnceLock<Logins> = OnceLock::new();

/// Sets the logins. Call it before a thread is started: the path of `krb5.conf` cannot be set later.
pub fn configure(options: LoginOptions) {
    CURRENT.get_or_init(|| Logins::new(options));
}

/// Tells the user that the logins of a configuration are not used, if it has any.
pub fn note_untrusted(file: &str, settings: &LoginSettings) {
    if settings.names_files() {
        note(LoginNote::Difference(format!(
            "fctl does not use the logins of {file}, which belongs to another user; if you trust it, name it with --conf"
        )));
    }
}

pub(crate) fn current() -> &'static Logins {
    CURRENT.get_or_init(|| Logins::new(LoginOptions::default()))
}

impl Logins {
    fn new(options: LoginOptions) -> Self {
        let identity = identity(&options);
        let file = krb5_file(&options, &identity);

        Self {
            kerberos: Arc::new(Kerberos::new(identity, file, options.timeout)),
            options,
            zookeeper: OnceLock::new(),
            flink_tls: OnceLock::new(),
            hadoop_tls: OnceLock::new(),
            spnego_servers: web::SpnegoServers::default(),
            web_failures: web::WebFailures::default(),
            rest_proxy: OnceLock::new(),
        }
    }

    /// Prepares the login to ZooKeeper, if that was not done yet. It may wait for the KDC.
    ///
    /// `answers_without_tls` is asked if the user has named the servers and Flink uses TLS.
    pub(crate) fn prepare_zookeeper(
        &self,
        servers: &[(String, u16)],
        answers_without_tls: impl FnOnce() -> bool,
    ) -> Result<(), LoginFailure> {
        let login = self.zookeeper.get_or_init(|| {
            let options = &self.options;
            let input = ZooKeeperInput {
                settings: &options.settings,
                places: &options.places,
                kerberos: &self.kerberos,
                is_chosen: options.keytab.is_some()
                    || options.principal.is_some()
                    || options.uses_own_ticket,
            };
            let tls = options.settings.zookeeper.tls.as_ref();
            let tls = tls.filter(|_| !(options.has_quorum_argument && answers_without_tls()));
            let hosts: Vec<&str> = servers.iter().map(|(host, _)| host.as_str()).collect();

            let login = ZooKeeperLogin::new(&input, tls, &hosts)?;
            self.kerberos.check_time_left()?;
            if login.sasl().is_some() {
                self.note_cache_that_java_cannot_read();
            }
            Ok(login)
        });
        login.as_ref().map(drop).map_err(Clone::clone)
    }

    /// The login that [`Self::prepare_zookeeper`] has made.
    pub(crate) fn zookeeper(&self) -> &ZooKeeperLogin {
        static NONE: LazyLock<ZooKeeperLogin> = LazyLock::new(ZooKeeperLogin::default);
        let prepared = self.zookeeper.get().and_then(|login| login.as_ref().ok());
        prepared.unwrap_or(&NONE)
    }

    /// Logs in for HDFS. `namenodes` are their principals, as far as they are known. The tickets for
    /// them are fetched now, because the client of HDFS would wait for the KDC without a deadline.
    pub(crate) fn prepare_hdfs(&self, namenodes: &[String]) -> Result<TicketSource, LoginFailure> {
        let source = self.kerberos.source()?;
        self.note_cache_that_java_cannot_read();
        // A NameNode tells its principal itself, so a wrong one here does no harm.
        side_by_side(namenodes, |name| {
            self.kerberos.start(std::slice::from_ref(name), "").is_ok()
        });
        Ok(source)
    }

    /// Fetches the tickets for web servers that probably require SPNEGO, so that no request has to
    /// wait for the KDC. A failure is reported when a server asks for the ticket.
    pub(crate) fn prepare_spnego(&self, urls: &[String]) {
        if !urls.is_empty() && self.kerberos.principal().is_ok() {
            side_by_side(urls, |url| self.negotiate(url).is_ok());
        }
    }

    /// The value of the header `Authorization` for a request to a server that requires SPNEGO.
    pub(crate) fn negotiate(&self, url: &str) -> Result<String, LoginFailure> {
        web::negotiate(&self.kerberos, url)
    }

    /// Sets [`Self::rest_proxy`]. Returns false if it was set before.
    pub(crate) fn use_rest_proxy(&self, proxy: String) -> bool {
        note(LoginNote::Detail(format!(
            "Flink's web port refuses this machine, so fctl reads the REST API through {proxy}"
        )));
        self.rest_proxy.set(proxy).is_ok()
    }

    /// True if Flink's REST API uses TLS.
    pub(crate) const fn has_rest_tls(&self) -> bool {
        self.options.settings.rest.has_tls
    }

    pub(crate) fn flink_tls(&self) -> Result<&Tls, LoginFailure> {
        let settings = || {
            self.options
                .places
                .complete(&self.options.settings.rest.tls)
        };
        let tls = (self.flink_tls).get_or_init(|| Tls::new(&settings(), &web::FLINK_TLS));
        tls.as_ref().map_err(Clone::clone)
    }

    pub(crate) fn hadoop_tls(&self) -> Result<&Tls, LoginFailure> {
        let settings = || self.options.places.complete(&self.options.hadoop_tls);
        let tls = (self.hadoop_tls).get_or_init(|| Tls::new(&settings(), &web::HADOOP_TLS));
        tls.as_ref().map_err(Clone::clone)
    }

    /// A ticket that works for fctl can be useless for a Flink that is started by the same user.
    fn note_cache_that_java_cannot_read(&self) {
        let cache = self.kerberos.cache_name();
        let cache = cache.filter(|name| name.starts_with("KCM:") || name.starts_with("KEYRING:"));
        if let Some(cache) = cache.filter(|_| !self.options.uses_own_ticket) {
            note(LoginNote::Difference(format!(
                "fctl can use the ticket in {cache}, but Flink cannot: Java reads only FILE: caches"
            )));
        }
    }
}

/// The login that the user has chosen, else Flink's.
fn identity(options: &LoginOptions) -> Identity {
    let settings = &options.settings;
    let flinks_keytab = settings
        .keytab
        .as_ref()
        .map(|path| options.places.find(path));

    match (options.keytab.clone(), flinks_keytab) {
        _ if options.uses_own_ticket => Identity::TicketCache(None),
        (Some(path), _) => Identity::Keytab {
            path,
            principal: options.principal.clone(),
            preferred: settings.principal.clone(),
        },
        (None, Some(path)) => Identity::Keytab {
            path,
            principal: options.principal.clone().or(settings.principal.clone()),
            preferred: None,
        },
        // The ticket of the user may be that of somebody else.
        (None, None) if options.principal.is_some() => Identity::Missing(LoginFailure::new(
            "--principal needs a keytab, and the configuration has none",
            "add --keytab FILE, or use --ticket-cache instead",
        )),
        (None, None) if settings.uses_ticket_cache => Identity::TicketCache(None),
        (None, None) => Identity::Missing(LoginFailure::new(
            "the configuration has no keytab, and security.kerberos.login.use-ticket-cache is false",
            "repeat the -D options with which Flink was started, or add --keytab FILE or --ticket-cache",
        )),
    }
}

/// Chooses the `krb5.conf`, and tells the library about it.
fn krb5_file(options: &LoginOptions, identity: &Identity) -> Krb5File {
    let places = &options.places;
    let mut file = Krb5File {
        path: SYSTEM_KRB5_CONF.to_owned(),
        failure: None,
        missing: None,
        default_cache: places.variable("KRB5CCNAME"),
    };
    if let Some(path) = places.variable("KRB5_CONFIG") {
        return Krb5File { path, ..file };
    }

    // Users of MRS copy the file into the directory of the keytab, which is often Flink's `conf`.
    let beside_keytab = match identity {
        Identity::Keytab { path, .. } => Some(Path::new(path).with_file_name("krb5.conf")),
        _ => None,
    };
    let named = options.settings.krb5_files.iter().map(|f| places.find(f));
    file.missing = named
        .clone()
        .next()
        .filter(|path| !Path::new(path).is_file());
    let mut paths = named.chain(beside_keytab.map(|path| path.display().to_string()));
    let Some(path) = paths.find(|path| Path::new(path).is_file()) else {
        return file;
    };

    if cfg!(feature = "kerberos") && !fctl_gssapi::use_configuration(path.as_ref()) {
        file.failure = Some(LoginFailure::new(
            format!("fctl cannot make Kerberos read {path}"),
            "set $KRB5_CONFIG to that file",
        ));
    }
    Krb5File { path, ..file }
}
