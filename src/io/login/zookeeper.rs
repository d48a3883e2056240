//! How fctl logs in to ZooKeeper: with TLS, SASL and `client.authorization`, as Flink does.

use super::failure::{self, LoginFailure, LoginNote, note, withdraw};
use super::kerberos::{Identity, Kerberos, ServiceLogin, without_realm};
use super::names;
use super::places::Places;
use super::sasl::{DigestMd5, Gssapi};
use super::tls::{Tls, TlsService};
use crate::cluster::zookeeper::servers::ZooKeeperUser;
use crate::config::jaas;
use crate::flink::login::{LoginSettings, Password, ServerNaming, TlsSettings};
use std::sync::Arc;
use zookeeper_client::{SaslError, SaslInitiator, SaslOptions, SaslSession};

/// What makes fctl use TLS for ZooKeeper.
pub(crate) const TLS_HELP: &str = "give fctl the configuration with which Flink runs: env.java.opts needs \
                                   -Dzookeeper.client.secure=true, -Dzookeeper.clientCnxnSocket and a trust store";

static TLS: TlsService = TlsService {
    no_trust_store: "name a trust store with -D zookeeper.ssl.trustStore.location=FILE",
    no_key_store: "name a key store with -D zookeeper.ssl.keyStore.location=FILE",
    wrong_name: "name the server as its certificate does, or add -D zookeeper.ssl.hostnameVerification=false",
    not_tls: "name the server's secureClientPort, or add -D zookeeper.client.secure=false",
    no_cipher: "allow TLS 1.2 or 1.3 with ECDHE and AES-GCM on the server (ssl.ciphersuites)",
    always_trusts_system: false,
};

/// What every connection to ZooKeeper uses. The default is a plain connection without a login.
#[derive(Debug, Default)]
pub(crate) struct ZooKeeperLogin {
    pub(crate) tls: Option<Tls>,
    sasl: Option<Arc<Sasl>>,
    /// The scheme and the value of each login of `client.authorization`.
    pub(crate) authorizations: Vec<(String, Password)>,
    /// Why fctl uses no SASL although Flink does.
    failure: Option<LoginFailure>,
    /// The principal with which Flink logs in, if fctl has another one.
    flinks_principal: Option<String>,
    /// Why the configuration has no login for ZooKeeper, and what to change.
    absence: Option<LoginFailure>,
}

/// A login with SASL.
#[derive(Debug)]
enum Sasl {
    Password {
        user: String,
        password: Password,
        jaas_file: String,
    },
    Kerberos(Arc<Kerberos>, ServerNaming),
}

/// What the login to ZooKeeper is made from.
pub(super) struct ZooKeeperInput<'a> {
    pub(super) settings: &'a LoginSettings,
    pub(super) places: &'a Places,
    pub(super) kerberos: &'a Arc<Kerberos>,
    /// True if the user has named a Kerberos login on the command line.
    pub(super) is_chosen: bool,
}

impl ZooKeeperLogin {
    /// Reads the stores, and gets the tickets for these hosts.
    ///
    /// If Flink's login cannot be used, fctl goes on without it, and says so. Many servers let
    /// everybody read, and most users of such a cluster cannot read Flink's keytab.
    pub(super) fn new(
        input: &ZooKeeperInput<'_>,
        tls: Option<&TlsSettings>,
        hosts: &[&str],
    ) -> Result<Self, LoginFailure> {
        let settings = &input.settings.zookeeper;
        let tls = tls.map(|settings| Tls::new(&input.places.complete(settings), &TLS));
        let tls = tls.transpose()?;
        tls.iter().try_for_each(Tls::check_trust_store)?;

        // What Flink sends only with TLS is not sent without it.
        let is_protected = tls.is_some() || settings.tls.is_none();
        let mut login = Self {
            tls,
            authorizations: (settings.authorizations.iter().filter(|_| is_protected))
                .cloned()
                .collect(),
            ..Self::default()
        };

        if input.is_chosen {
            input.kerberos.principal()?;
        }
        let sasl = choose_sasl(input).and_then(|sasl| {
            sasl.iter().try_for_each(|sasl| sasl.fetch_tickets(hosts))?;
            Ok(sasl)
        });
        match sasl {
            Ok(Some(sasl)) => login.sasl = Some(Arc::new(sasl)),
            Ok(None) => login.absence = Some(explain_absence(input)),
            Err(failure) => {
                // A login that the user has chosen may be meant for HDFS or YARN alone.
                if settings.has_flinks_login || settings.jaas_file.is_some() {
                    note(failure_note(&failure));
                }
                login.failure = Some(failure);
            }
        }

        login.compare_with_flink(input.settings);
        Ok(login)
    }

    /// A client that trusts no server, to find out whether a port speaks TLS.
    pub(crate) fn tls_probe() -> Option<Tls> {
        Tls::new(&TlsSettings::default(), &TLS).ok()
    }

    fn compare_with_flink(&mut self, settings: &LoginSettings) {
        let Some(Sasl::Kerberos(kerberos, _)) = self.sasl.as_deref() else {
            return;
        };
        let flinks = settings.principal.as_ref();
        let (Ok(own), Some(flinks)) = (kerberos.principal(), flinks) else {
            return;
        };
        if !settings.zookeeper.has_flinks_login || without_realm(own) == without_realm(flinks) {
            return;
        }

        if settings.zookeeper.has_creator_acl {
            note(other_user_note(own, flinks));
        }
        self.flinks_principal = Some(flinks.clone());
    }

    pub(crate) fn sasl(&self) -> Option<SaslOptions> {
        Some(self.sasl.clone()?)
    }

    /// True if a server can refuse what fctl sends after it has connected.
    pub(crate) const fn has_credentials(&self) -> bool {
        self.sasl.is_some() || !self.authorizations.is_empty()
    }

    /// As whom ZooKeeper knows fctl, for a finding about a znode that fctl may not read.
    pub(crate) fn user(&self) -> ZooKeeperUser {
        if let (Some(own), Some(flinks)) = (self.user_name(), &self.flinks_principal) {
            withdraw(&other_user_note(&own, flinks));
        }
        let absence = self
            .absence
            .clone()
            .filter(|_| self.authorizations.is_empty());

        ZooKeeperUser {
            name: self.user_name(),
            flinks_name: self.flinks_principal.clone(),
            is_unchecked: self.sasl.is_none(),
            failure: self
                .take_failure()
                .or(absence)
                .map(|failure| failure.to_string()),
        }
    }

    fn user_name(&self) -> Option<String> {
        match self.sasl.as_deref() {
            Some(Sasl::Password { user, .. }) => Some(user.clone()),
            Some(Sasl::Kerberos(kerberos, _)) => kerberos.principal().ok().map(str::to_owned),
            None => {
                let mut logins = self.authorizations.iter();
                let (_, value) = logins.find(|(scheme, _)| scheme == "digest")?;
                value.0.split_once(':').map(|(user, _)| user.to_owned())
            }
        }
    }

    /// Why fctl is not logged in. The caller tells the user, so no note does.
    fn take_failure(&self) -> Option<LoginFailure> {
        let failure = self.failure.clone()?;
        withdraw(&failure_note(&failure));
        Some(failure)
    }

    /// Says why a server has refused a session.
    pub(crate) fn refusal(&self, host: &str) -> LoginFailure {
        let user = self.user_name().unwrap_or_default();
        match self.sasl.as_deref() {
            Some(Sasl::Password { jaas_file, .. }) => LoginFailure::new(
                format!("the server refuses the password of {user} (DIGEST-MD5)"),
                format!(
                    "check username and password in {jaas_file}; if the server offers only Kerberos, use a keytab"
                ),
            ),
            Some(Sasl::Kerberos(kerberos, naming)) => {
                let login = start_kerberos(kerberos, naming, host);
                let service = login.map(|login| format!(" for {}", login.service));
                let service = service.unwrap_or_default();
                LoginFailure::new(
                    format!("the server refuses the ticket of {user}{service}"),
                    "if the server has another principal, add -D zookeeper.server.principal=NAME; otherwise its \
                     keytab is out of date, or its clock differs from this machine's",
                )
            }
            None => match self.take_failure() {
                Some(failure) => failure,
                None if !self.authorizations.is_empty() => LoginFailure::new(
                    "the server does not accept the login of high-availability.zookeeper.client.authorization",
                    "check its scheme, or log in with a keytab or a JAAS file",
                ),
                None => {
                    let unknown = || LoginFailure::new("fctl has none", "add --keytab FILE");
                    let absence = self.absence.clone().unwrap_or_else(unknown);
                    absence.during("the server requires a login")
                }
            },
        }
    }
}

fn failure_note(failure: &LoginFailure) -> LoginNote {
    LoginNote::Difference(format!("fctl is not logged in to ZooKeeper: {failure}"))
}

fn other_user_note(own: &str, flinks: &str) -> LoginNote {
    LoginNote::Difference(format!(
        "fctl is logged in as {own}, but Flink as {flinks}, and only the creator of a znode may use it"
    ))
}

/// Why Flink, with this configuration, would not log in with SASL.
fn explain_absence(input: &ZooKeeperInput<'_>) -> LoginFailure {
    let settings = &input.settings.zookeeper;
    let Some(section) = &settings.section else {
        return LoginFailure::new(
            "zookeeper.sasl.disable turns the login off",
            "remove that option, or add -D zookeeper.sasl.disable=false",
        );
    };

    match (&input.settings.keytab, &settings.jaas_file) {
        (Some(_), _) => LoginFailure::new(
            format!(
                "Flink does not use its keytab for ZooKeeper, because security.kerberos.login.contexts lacks {section}"
            ),
            format!("add {section} to that option, or add --keytab FILE"),
        ),
        (None, Some(file)) => LoginFailure::new(
            format!(
                "the JAAS file {} has no section {section}",
                input.places.find(file)
            ),
            "add that section, or name the right one in zookeeper.sasl.login-context-name",
        ),
        (None, None) => LoginFailure::new(
            "the configuration has no keytab, JAAS file or client.authorization for ZooKeeper",
            "repeat the -D options with which Flink was started, or add --keytab FILE or --ticket-cache",
        ),
    }
}

/// The login that Flink's ZooKeeper client ends up with (`JaasModule`), or the one that the user
/// has chosen. A keytab of Flink wins over the JAAS file, and that over a ticket.
fn choose_sasl(input: &ZooKeeperInput<'_>) -> Result<Option<Sasl>, LoginFailure> {
    let settings = &input.settings.zookeeper;
    let Some(section) = &settings.section else {
        return Ok(None);
    };
    let with = |kerberos| Some(Sasl::Kerberos(kerberos, settings.naming.clone()));
    let flinks = Arc::clone(input.kerberos);
    if settings.has_flinks_login && input.settings.keytab.is_some() {
        return Ok(with(flinks));
    }

    let jaas_file = settings.jaas_file.as_ref().map(|f| input.places.find(f));
    let module = match jaas_file.as_ref().map(|file| jaas_module(file, section)) {
        Some(Err(failure)) if !input.is_chosen => return Err(failure),
        module => module.and_then(Result::ok).flatten(),
    };
    let Some(module) = module else {
        let may_use_ticket = settings.has_flinks_login && input.settings.uses_ticket_cache;
        return Ok(with(flinks).filter(|_| may_use_ticket || input.is_chosen));
    };

    let option = |name: &str| module.option(name).map(str::to_owned);
    if !module.class.ends_with("Krb5LoginModule") {
        return Ok(Some(Sasl::Password {
            user: option("username").unwrap_or_default(),
            password: Password(option("password").unwrap_or_default()),
            jaas_file: jaas_file.unwrap_or_default(),
        }));
    }

    let uses_keytab = option("useKeyTab").is_some_and(|on| on.eq_ignore_ascii_case("true"));
    let identity = match option("keyTab").filter(|_| uses_keytab) {
        Some(keytab) => Identity::Keytab {
            path: input.places.find(&keytab),
            principal: option("principal"),
            preferred: None,
        },
        None => Identity::TicketCache(option("ticketCache")),
    };
    if input.is_chosen || identity == *flinks.identity() {
        return Ok(with(flinks));
    }
    Ok(with(Arc::new(flinks.with_identity(identity))))
}

/// The first login module in a section of a JAAS file. `None` if the file has no such section.
fn jaas_module(path: &str, section: &str) -> Result<Option<jaas::LoginModule>, LoginFailure> {
    let help = "run fctl as Flink's user, or name another file with -D java.security.auth.login.config=FILE";
    let bytes = failure::read("the JAAS file", path, help)?;
    let modules = jaas::read(&String::from_utf8_lossy(&bytes)).map_err(|line| {
        LoginFailure::new(
            format!("the JAAS file {path} is not valid in line {line}"),
            "put each value in quotes, and end each module and each section with a semicolon",
        )
    })?;
    Ok(modules.into_iter().find(|module| module.section == section))
}

impl Sasl {
    /// Gets the tickets for all servers at the same time, so that no connection has to wait for the
    /// KDC. Fails if there is a ticket for none of them.
    fn fetch_tickets(&self, hosts: &[&str]) -> Result<(), LoginFailure> {
        let Self::Kerberos(kerberos, naming) = self else {
            return Ok(());
        };
        kerberos.principal()?;

        let mut results = crate::io::runtime::side_by_side(hosts, |host| {
            start_kerberos(kerberos, naming, host).map(drop)
        });
        results.sort_by_key(Result::is_err);
        results.into_iter().next().unwrap_or(Ok(()))
    }
}

/// Gets a ticket for a server, with the principal that Flink's client would ask for.
fn start_kerberos(
    kerberos: &Kerberos,
    naming: &ServerNaming,
    host: &str,
) -> Result<ServiceLogin, LoginFailure> {
    let in_realm = |name: String| match &naming.realm {
        Some(realm) if !name.contains('@') => format!("{name}@{realm}"),
        _ => name,
    };
    let named_help = "name the server's principal with -D zookeeper.server.principal=NAME";
    if let Some(principal) = &naming.principal {
        return kerberos.start(&[in_realm(principal.clone())], named_help);
    }

    let host = names::plain(host);
    let reverse_name = naming.uses_reverse_name.then(|| names::reverse_name(&host));
    let help = match reverse_name {
        Some(None) if names::is_address(&host) => format!(
            "DNS has no name for {host}: write the server's host name into the quorum, or {named_help}"
        ),
        _ => named_help.to_owned(),
    };

    // MRS gives all servers one principal, and its client derives that from krb5.conf.
    let default_realm = kerberos.conf().default_value("default_realm");
    let of_mrs = default_realm.map(|realm| format!("hadoop.{}", realm.to_lowercase()));
    let hosts = [reverse_name.flatten(), Some(host), of_mrs.clone()];
    let principals = hosts.iter().flatten();
    let principals = principals.map(|host| in_realm(format!("{}/{host}", naming.service)));

    let login = kerberos.start(&principals.collect::<Vec<_>>(), &help)?;
    if of_mrs.is_some_and(|host| login.service.contains(&format!("/{host}@"))) {
        note(LoginNote::Difference(format!(
            "the KDC knows no principal for the hosts of ZooKeeper, so fctl uses {}, as MRS does",
            login.service
        )));
    }
    Ok(login)
}

impl SaslInitiator for Sasl {
    fn new_session(&self, host: &str) -> Result<Box<dyn SaslSession>, SaslError> {
        Ok(match self {
            Self::Password { user, password, .. } => Box::new(DigestMd5::new(user, password)?),
            Self::Kerberos(kerberos, naming) => {
                Box::new(Gssapi::from(start_kerberos(kerberos, naming, host)?))
            }
        })
    }
}
