//! One Kerberos login, and its tickets for services.
//!
//! The library blocks while it waits for a KDC. So each call has a thread and a deadline of its own.

use super::failure::{self, LoginFailure, LoginNote, lock, note};
use super::kerberos_failure::{KdcFailure, TicketRequest};
use super::keytab;
use super::krb5_conf::Krb5Conf;
use crate::io::runtime::{is_out_of_time, on_own_thread, within_limit};
use fctl_gssapi::{Cause, Context, Credential, Source};
use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::{Duration, Instant};

/// How long the library waits for a KDC that accepts connections and does not answer, before it asks
/// the next one: 10 s for each of the two requests of a login.
const SILENT_KDC: Duration = Duration::from_secs(20);
/// How long fctl does not ask again after no KDC has answered. Every connection would wait for them.
const KDC_PAUSE: Duration = Duration::from_secs(30);
/// A login that takes longer has probably waited for a KDC that is down.
const SLOW_LOGIN: Duration = Duration::from_secs(3);

/// What to do if the keytab of the configuration cannot be used.
const OTHER_LOGIN: &str = "run fctl as Flink's user, or log in as somebody else: with --keytab FILE, or with kinit and \
                           --ticket-cache";

/// As whom fctl logs in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Identity {
    Keytab {
        path: String,
        /// `None` for the only principal of the keytab.
        principal: Option<String>,
        /// Without `principal`, this one counts if the keytab has it among others.
        preferred: Option<String>,
    },
    /// A ticket that exists already. `None` for the default cache of the user.
    TicketCache(Option<String>),
    /// There is no login, for this reason.
    Missing(LoginFailure),
}

/// Which `krb5.conf` the library reads.
#[derive(Debug, Clone)]
pub(super) struct Krb5File {
    pub(super) path: String,
    /// Why the library cannot use it, if so.
    pub(super) failure: Option<LoginFailure>,
    /// The file that the configuration names, if this machine does not have it.
    pub(super) missing: Option<String>,
    /// `$KRB5CCNAME`.
    pub(super) default_cache: Option<String>,
}

/// A login. It is made when the first service needs it.
#[derive(Debug)]
pub(crate) struct Kerberos {
    identity: Identity,
    file: Krb5File,
    conf: OnceLock<Krb5Conf>,
    /// The time limit of a step.
    timeout: Duration,
    principal: OnceLock<Result<String, LoginFailure>>,
    /// Services that the KDC does not know.
    unknown_services: Mutex<HashSet<String>>,
    /// When no KDC answered for the last time.
    outage: Mutex<Option<(Instant, KdcFailure)>>,
    /// True if the login has probably waited for a KDC that is down.
    was_slow: AtomicBool,
}

/// The arguments of the library, as a thread can own them.
#[derive(Debug, Clone)]
pub(crate) struct TicketSource {
    pub(crate) principal: Option<String>,
    pub(crate) keytab: Option<String>,
    pub(crate) cache: Option<String>,
}

impl TicketSource {
    fn acquire(&self) -> Result<Credential, fctl_gssapi::Error> {
        Credential::acquire(Source {
            principal: self.principal.as_deref(),
            keytab: self.keytab.as_deref(),
            cache: self.cache.as_deref(),
        })
    }
}

impl Kerberos {
    pub(super) fn new(identity: Identity, file: Krb5File, timeout: Duration) -> Self {
        Self {
            identity,
            file,
            conf: OnceLock::new(),
            timeout,
            principal: OnceLock::new(),
            unknown_services: Mutex::default(),
            outage: Mutex::default(),
            was_slow: AtomicBool::new(false),
        }
    }

    pub(super) const fn identity(&self) -> &Identity {
        &self.identity
    }

    /// A login as somebody else, with the same `krb5.conf`.
    pub(super) fn with_identity(&self, identity: Identity) -> Self {
        Self::new(identity, self.file.clone(), self.timeout)
    }

    pub(super) fn conf(&self) -> &Krb5Conf {
        self.conf.get_or_init(|| Krb5Conf::read(&self.file.path))
    }

    /// Logs in, if that was not tried yet. Returns the principal with its realm.
    pub(crate) fn principal(&self) -> Result<&str, LoginFailure> {
        let principal = self.principal.get_or_init(|| self.log_in());
        principal.as_deref().map_err(Clone::clone)
    }

    /// Fails if waiting for a KDC has used up the time limit of the whole command. The services
    /// would otherwise seem not to respond.
    pub(super) fn check_time_left(&self) -> Result<(), LoginFailure> {
        if !self.was_slow.load(Ordering::Relaxed) || !is_out_of_time(Duration::from_secs(1)) {
            return Ok(());
        }
        Err(LoginFailure::new(
            "waiting for the KDC has left no time",
            format!(
                "put a KDC that responds first in {}, or wait longer with --deadline 60s",
                self.file.path
            ),
        ))
    }

    pub(crate) fn has_logged_in(&self) -> bool {
        self.principal.get().is_some_and(Result::is_ok)
    }

    /// Where the tickets of this login are. With a keytab, the library renews them by itself.
    pub(crate) fn source(&self) -> Result<TicketSource, LoginFailure> {
        Ok(self.source_of(Some(self.principal()?.to_owned())))
    }

    /// Writes a ticket into a file, for another program. Returns the value for `$KRB5CCNAME`, or
    /// `None` if the program finds the user's ticket by itself.
    pub(crate) fn export(&self, file: &str) -> Result<Option<String>, LoginFailure> {
        let mut source = self.source()?;
        if source.keytab.is_none() {
            return Ok(source.cache);
        }

        source.cache = Some(format!("FILE:{file}"));
        let (cache, principal) = (source.cache.clone(), self.principal()?);
        self.ask_kdc(realm(principal), move || source.acquire().map(drop))
            .map_err(|failure| self.attempt(Some(principal), None).explain(&failure))?;
        Ok(cache)
    }

    /// Begins the login to a service. `names` are the principals that it may have; the first one that
    /// the KDC knows counts. `unknown_help` says what to do if it knows none.
    pub(super) fn start(
        &self,
        names: &[String],
        unknown_help: &str,
    ) -> Result<ServiceLogin, LoginFailure> {
        let principal = self.principal()?;
        let mut services: Vec<String> = Vec::new();
        for service in names.iter().map(|name| self.with_realm(name, principal)) {
            if !services.contains(&service) {
                services.push(service);
            }
        }

        for service in &services {
            if lock(&self.unknown_services).contains(service) {
                continue;
            }
            let (source, name) = (self.source()?, service.clone());
            let started = self.ask_kdc(realm(principal), move || {
                Context::start(source.acquire()?, &name)
            });
            match started {
                Ok((context, token)) => {
                    let service = service.clone();
                    return Ok(ServiceLogin {
                        client: principal.to_owned(),
                        service,
                        context,
                        token,
                    });
                }
                Err(KdcFailure::Library(error)) if error.cause == Cause::UnknownService => {
                    lock(&self.unknown_services).insert(service.clone());
                }
                Err(failure) => {
                    let attempt = self.attempt(Some(principal), Some(service));
                    return Err(attempt.explain(&failure));
                }
            }
        }

        let unknown = services.join(" or ");
        let attempt = self.attempt(Some(principal), Some(&unknown));
        Err(attempt.explain(&KdcFailure::UnknownServices(unknown_help.to_owned())))
    }

    fn log_in(&self) -> Result<String, LoginFailure> {
        if !cfg!(feature = "kerberos") {
            return Err(LoginFailure::new(
                "this fctl was built without Kerberos",
                "build it with --features kerberos",
            ));
        }
        let wanted = self.wanted_principal()?;
        if let Some(failure) = &self.file.failure {
            return Err(failure.clone());
        }

        if let Some(missing) = &self.file.missing {
            let path = &self.file.path;
            note(LoginNote::Difference(format!(
                "{missing} does not exist, so Kerberos uses {path}"
            )));
        }

        let start = Instant::now();
        let attempt = self.attempt(wanted.as_deref(), None);
        let source = self.source_of(wanted.clone());
        let principal = self
            .ask_kdc(attempt.realm, move || source.acquire()?.principal())
            .map_err(|failure| attempt.explain(&failure))?;

        if let [first, _, ..] = attempt.kdcs[..]
            && start.elapsed() > SLOW_LOGIN
        {
            self.was_slow.store(true, Ordering::Relaxed);
            note(LoginNote::Difference(format!(
                "the Kerberos login was slow: the KDC {first}, the first in {}, probably does not respond",
                self.file.path
            )));
        }
        note(LoginNote::Detail(format!(
            "fctl has logged in as {principal} with {}, and uses {}",
            attempt.means, self.file.path
        )));
        Ok(principal)
    }

    /// The principal in the keytab. `None` for a ticket, which has its own.
    fn wanted_principal(&self) -> Result<Option<String>, LoginFailure> {
        match &self.identity {
            Identity::Keytab {
                path,
                principal,
                preferred,
            } => {
                let bytes = failure::read("the keytab", path, OTHER_LOGIN)?;
                let default_realm = self.conf().default_value("default_realm");
                let choose = |name: Option<&str>| keytab::choose(&bytes, path, name, default_realm);
                let preferred = preferred
                    .as_deref()
                    .filter(|name| choose(Some(name)).is_ok());
                choose(principal.as_deref().or(preferred)).map(Some)
            }
            Identity::TicketCache(_) => Ok(None),
            Identity::Missing(reason) => Err(reason.clone()),
        }
    }

    fn source_of(&self, principal: Option<String>) -> TicketSource {
        let (keytab, cache) = match &self.identity {
            // The tickets stay in the memory of this process, and replace none of the user.
            Identity::Keytab { path, .. } => {
                let name = principal.as_deref().unwrap_or_default();
                let cache = format!("MEMORY:fctl-{name}");
                (Some(format!("FILE:{path}")), Some(cache))
            }
            Identity::TicketCache(cache) => (None, cache.clone()),
            Identity::Missing(_) => (None, None),
        };
        TicketSource {
            principal,
            keytab,
            cache,
        }
    }

    /// The name of the cache with the user's ticket, if it is set somewhere.
    pub(super) fn cache_name(&self) -> Option<&str> {
        let Identity::TicketCache(own) = &self.identity else {
            return None;
        };
        let named = own.as_deref().or(self.file.default_cache.as_deref());
        named.or_else(|| self.conf().default_value("default_ccache_name"))
    }

    /// Adds the realm of its host to a principal that has none, else that of the client.
    fn with_realm(&self, service: &str, client: &str) -> String {
        if service.contains('@') {
            return service.to_owned();
        }
        let host = service.split_once('/').map(|(_, host)| host);
        let realm_of_host = host.and_then(|host| self.conf().realm_of(host));
        format!("{service}@{}", realm_of_host.unwrap_or(realm(client)))
    }

    fn attempt<'a>(
        &'a self,
        principal: Option<&'a str>,
        service: Option<&'a str>,
    ) -> TicketRequest<'a> {
        let default_realm = || self.conf().default_value("default_realm");
        let realm = principal.map(realm).or_else(default_realm);
        let realm = realm.unwrap_or_default();
        let means = match (&self.identity, self.cache_name()) {
            (Identity::Keytab { path, .. }, _) => format!("the keytab {path}"),
            (_, Some(cache)) => format!("the ticket cache {cache}"),
            (_, None) => "your ticket cache".to_owned(),
        };

        TicketRequest {
            principal,
            service,
            means,
            realm,
            kdcs: self.conf().kdcs(realm),
            krb5_path: &self.file.path,
        }
    }

    /// Makes a call that may ask the KDCs of a realm.
    fn ask_kdc<T: Send + 'static>(
        &self,
        realm: &str,
        call: impl FnOnce() -> Result<T, fctl_gssapi::Error> + Send + 'static,
    ) -> Result<T, KdcFailure> {
        if let Some((since, failure)) = &*lock(&self.outage)
            && since.elapsed() < KDC_PAUSE
        {
            return Err(failure.clone());
        }

        // If the file names no KDC, DNS may name several.
        let has_one_kdc = self.conf().kdcs(realm).len() == 1;
        let for_first_kdc = if has_one_kdc {
            Duration::ZERO
        } else {
            SILENT_KDC
        };
        let limit = within_limit(self.timeout.saturating_add(for_first_kdc));

        let Some(result) = on_own_thread(limit, call) else {
            let failure = KdcFailure::Silent(limit);
            *lock(&self.outage) = Some((Instant::now(), failure.clone()));
            return Err(failure);
        };
        result.map_err(KdcFailure::Library)
    }
}

/// A login to a service that has begun.
pub(super) struct ServiceLogin {
    pub(super) client: String,
    /// The principal of the service, with its realm.
    pub(super) service: String,
    pub(super) context: Context,
    /// What the service gets first. It is a secret.
    pub(super) token: Vec<u8>,
}

fn realm(principal: &str) -> &str {
    principal.rsplit_once('@').map_or("", |(_, realm)| realm)
}

/// A principal without its realm. MRS and many other sites compare principals so.
pub(super) fn without_realm(principal: &str) -> &str {
    principal
        .split_once('@')
        .map_or(principal, |(name, _)| name)
}
