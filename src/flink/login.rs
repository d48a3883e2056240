//! How Flink logs in to other services, and which key stores it uses for TLS.

use super::{Version, options, system_properties};
use crate::config::hadoop_xml::HadoopConf;
use crate::config::secrets::HIDDEN;
use crate::config::value::{parse_bool, parse_map};
use crate::config::{Config, Entry, Origin, legacy};
use std::fmt;

/// The class that Flink's ZooKeeper client needs for TLS. Without it, the client ignores
/// `zookeeper.client.secure`.
const NETTY_SOCKET: &str = "ClientCnxnSocketNetty";
const AUTHORIZATION: &str = "high-availability.zookeeper.client.authorization";

/// A text that `Debug` does not show.
#[derive(Clone, PartialEq, Eq)]
pub struct Password(pub String);

impl fmt::Debug for Password {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(HIDDEN)
    }
}

/// A key store or a trust store.
#[derive(Debug, Clone, Default)]
pub struct StoreFile {
    pub path: String,
    /// The option that names the file.
    pub option: String,
    pub password: Option<Password>,
    /// The option for the password.
    pub password_option: String,
    /// The password of the private key, if it has its own.
    pub key_password: Option<Password>,
    pub key_password_option: String,
    /// True if the configuration has only encrypted passwords, as on MRS. They are left out.
    pub is_encrypted: bool,
}

/// The TLS settings of the client of one service.
#[derive(Debug, Clone, Default)]
pub struct TlsSettings {
    /// `None` if the client trusts the certificates of the system.
    pub trust_store: Option<StoreFile>,
    /// The client's own certificate and key.
    pub key_store: Option<StoreFile>,
    pub checks_host_name: bool,
    /// If there are any, only certificates with these SHA-1 hashes are trusted. Lower-case digits.
    pub fingerprints: Vec<String>,
}

impl TlsSettings {
    /// The settings in Hadoop's `ssl-client.xml`.
    pub fn of_hadoop(conf: &HadoopConf) -> Self {
        let store = |kind: &str| {
            let option = format!("ssl.client.{kind}.location");
            let value = |name: &str| {
                let text = conf.trimmed(&format!("ssl.client.{kind}.{name}"));
                text.filter(|text| !text.is_empty())
            };
            Some(StoreFile {
                path: value("location")?,
                option,
                password: value("password").map(Password),
                password_option: format!("ssl.client.{kind}.password"),
                key_password_option: format!("ssl.client.{kind}.keypassword"),
                key_password: value("keypassword").map(Password),
                is_encrypted: false,
            })
        };

        let verifier = conf.trimmed("hadoop.ssl.hostname.verifier");
        let needs_key = conf.is_on("hadoop.ssl.require.client.cert");
        Self {
            trust_store: store("truststore"),
            key_store: store("keystore").filter(|_| needs_key),
            checks_host_name: !verifier.is_some_and(|name| name.eq_ignore_ascii_case("ALLOW_ALL")),
            fingerprints: Vec::new(),
        }
    }
}

/// How Flink's ZooKeeper client finds the principal of a server (`SaslServerPrincipal`).
#[derive(Debug, Clone, Default)]
pub struct ServerNaming {
    /// The principal of all servers, if one is set.
    pub principal: Option<String>,
    /// Otherwise the part before the host, usually `zookeeper`.
    pub service: String,
    /// True if the host is the name that DNS has for the server's address.
    pub uses_reverse_name: bool,
    pub realm: Option<String>,
}

/// How Flink logs in to ZooKeeper.
#[derive(Debug, Clone, Default)]
pub struct ZooKeeperSettings {
    /// The JAAS section for ZooKeeper, usually `Client`. `None` if SASL is turned off.
    pub section: Option<String>,
    /// True if Flink puts its own Kerberos login into that section.
    pub has_flinks_login: bool,
    pub jaas_file: Option<String>,
    pub naming: ServerNaming,
    /// The logins of `client.authorization`, each with its scheme, such as `digest`.
    pub authorizations: Vec<(String, Password)>,
    /// True if only the creator of a znode may use it.
    pub has_creator_acl: bool,
    /// `None` without TLS.
    pub tls: Option<TlsSettings>,
}

/// How Flink's client reaches the REST API.
#[derive(Debug, Clone, Default)]
pub struct RestSettings {
    pub has_tls: bool,
    pub tls: TlsSettings,
}

/// Everything that a configuration says about logins. Paths are as they are written.
#[derive(Debug, Clone, Default)]
pub struct LoginSettings {
    pub keytab: Option<String>,
    pub principal: Option<String>,
    /// True if Flink uses the ticket of its user when it has no keytab.
    pub uses_ticket_cache: bool,
    /// The `krb5.conf` files that the configuration names, the preferred one first.
    pub krb5_files: Vec<String>,
    pub zookeeper: ZooKeeperSettings,
    pub rest: RestSettings,
}

impl LoginSettings {
    pub fn resolve(config: &Config, version: Version) -> Self {
        let reader = Reader { config, version };
        let krb5_files = [
            reader.option("security.kerberos.krb5-conf.path"),
            reader.property("java.security.krb5.conf"),
        ];

        Self {
            keytab: reader.renamed_option(options::KEYTAB),
            principal: reader.renamed_option("security.kerberos.login.principal"),
            uses_ticket_cache: reader.flag("security.kerberos.login.use-ticket-cache")
                != Some(false),
            krb5_files: krb5_files.into_iter().flatten().collect(),
            zookeeper: reader.zookeeper(),
            rest: reader.rest(),
        }
    }

    /// True if the settings name a keytab, a JAAS file, a `krb5.conf` or a store.
    pub fn names_files(&self) -> bool {
        let zookeeper = &self.zookeeper;
        self.keytab.is_some()
            || !self.krb5_files.is_empty()
            || zookeeper.jaas_file.is_some()
            || zookeeper.tls.is_some()
            || self.rest.tls.trust_store.is_some()
    }

    /// The settings that make fctl read no file.
    pub fn without_files(&self) -> Self {
        let mut settings = Self::resolve(&legacy::read(""), Version::V1_20);
        settings.rest.has_tls = self.rest.has_tls;
        settings
    }
}

struct Reader<'a> {
    config: &'a Config,
    version: Version,
}

impl Reader<'_> {
    fn option(&self, key: &str) -> Option<String> {
        self.config.get(key).and_then(text_of)
    }

    /// An option that also has older keys.
    fn renamed_option(&self, key: &'static str) -> Option<String> {
        let (index, _) = options::find_entry(key, self.config, self.version)?;
        text_of(&self.config.entries[index])
    }

    fn flag(&self, key: &str) -> Option<bool> {
        parse_bool(&self.option(key)?)
    }

    /// A system property of the JVM. fctl's own `-D name=value` replaces it, so that users can name
    /// another file without repeating all flags.
    fn property(&self, name: &str) -> Option<String> {
        match self.config.get(name) {
            Some(entry) if entry.origin == Origin::CommandLine => text_of(entry),
            _ => system_properties::find(self.config, name)
                .map(|property| property.value)
                .filter(|value| !value.is_empty()),
        }
    }

    fn property_flag(&self, name: &str) -> Option<bool> {
        parse_bool(&self.property(name)?)
    }

    /// An option that Flink copies into a system property, unless it has its default value
    /// (`ZooKeeperModule`).
    fn option_or_property(&self, key: &str, name: &str, default: &str) -> String {
        let option = self.option(key).filter(|value| value != default);
        option
            .or_else(|| self.property(name))
            .unwrap_or_else(|| default.to_owned())
    }

    fn zookeeper(&self) -> ZooKeeperSettings {
        let section = self.option_or_property(
            "zookeeper.sasl.login-context-name",
            "zookeeper.sasl.clientconfig",
            "Client",
        );
        let contexts = self.option("security.kerberos.login.contexts");
        let has_flinks_login =
            contexts.is_some_and(|names| names.split(',').any(|name| name.trim() == section));
        let acl = self.renamed_option(options::ACL);

        ZooKeeperSettings {
            section: (self.flag("zookeeper.sasl.disable") != Some(true)).then_some(section),
            has_flinks_login,
            jaas_file: self.property("java.security.auth.login.config"),
            naming: self.server_naming(),
            authorizations: self.authorizations(),
            has_creator_acl: acl.is_some_and(|acl| acl.eq_ignore_ascii_case("creator")),
            tls: self.zookeeper_tls(),
        }
    }

    fn server_naming(&self) -> ServerNaming {
        // MRS also reads the principal from an option of that name.
        let name = "zookeeper.server.principal";
        let canonicalizes = self.property_flag("zookeeper.sasl.client.canonicalize.hostname");

        ServerNaming {
            principal: self.property(name).or_else(|| self.option(name)),
            service: self.option_or_property(
                "zookeeper.sasl.service-name",
                "zookeeper.sasl.client.username",
                "zookeeper",
            ),
            uses_reverse_name: canonicalizes != Some(false),
            realm: self.property("zookeeper.server.realm"),
        }
    }

    /// The option is a map: one value, or a key for each scheme.
    fn authorizations(&self) -> Vec<(String, Password)> {
        let in_one_value = self.option(AUTHORIZATION).map(|text| parse_map(&text));
        let in_keys = self.config.effective().filter_map(|entry| {
            let scheme = entry.key.strip_prefix(AUTHORIZATION)?.strip_prefix('.')?;
            Some((scheme.to_owned(), text_of(entry)?))
        });

        let all = in_one_value.into_iter().flatten().flatten().chain(in_keys);
        all.map(|(scheme, value)| (scheme, Password(value)))
            .collect()
    }

    fn zookeeper_tls(&self) -> Option<TlsSettings> {
        let socket = self.property("zookeeper.clientCnxnSocket");
        let has_netty = socket.is_some_and(|class| class.ends_with(NETTY_SOCKET));
        if !has_netty || self.property_flag("zookeeper.client.secure") != Some(true) {
            return None;
        }

        let store = |option: &str, password: &str| {
            Some(StoreFile {
                path: self.property(option)?,
                option: option.to_owned(),
                password: self.property(password).map(Password),
                password_option: password.to_owned(),
                key_password: None,
                key_password_option: password.to_owned(),
                is_encrypted: false,
            })
        };
        let own_trust_store = store(
            "zookeeper.ssl.trustStore.location",
            "zookeeper.ssl.trustStore.password",
        );
        let javas_trust_store = store(
            "javax.net.ssl.trustStore",
            "javax.net.ssl.trustStorePassword",
        );

        Some(TlsSettings {
            trust_store: own_trust_store.or(javas_trust_store),
            key_store: store(
                "zookeeper.ssl.keyStore.location",
                "zookeeper.ssl.keyStore.password",
            ),
            checks_host_name: self.property_flag("zookeeper.ssl.hostnameVerification")
                != Some(false),
            fingerprints: Vec::new(),
        })
    }

    fn rest(&self) -> RestSettings {
        let is_encrypted = self.flag("security.ssl.encrypt.enabled") == Some(true);
        // Each option for REST falls back to the one for all connections.
        let find = |name: &str| {
            let keys = ["security.ssl.rest", "security.ssl"].map(|group| format!("{group}.{name}"));
            keys.into_iter()
                .find_map(|key| Some((self.option(&key)?, key)))
        };
        let password = |name: &str| {
            let (value, _) = find(name).filter(|_| !is_encrypted)?;
            Some(Password(value))
        };
        let store = |name: &str| {
            let (path, option) = find(name)?;
            Some(StoreFile {
                password: password(&format!("{name}-password")),
                password_option: format!("{option}-password"),
                key_password_option: option.replace(name, "key-password"),
                path,
                option,
                key_password: password("key-password"),
                is_encrypted,
            })
        };

        let has_client_authentication =
            self.flag("security.ssl.rest.authentication-enabled") == Some(true);
        let fingerprints = self.option("security.ssl.rest.cert.fingerprint");
        let digits = |text: &str| text.trim().replace(':', "").to_ascii_lowercase();
        RestSettings {
            has_tls: find("enabled").and_then(|(value, _)| parse_bool(&value)) == Some(true),
            tls: TlsSettings {
                // A server needs no trust store. Its own certificate is then the one to expect.
                trust_store: store("truststore").or_else(|| store("keystore")),
                key_store: store("keystore").filter(|_| has_client_authentication),
                // No Flink version reads the older `security.ssl.verify-hostname` (`SSLUtils`).
                checks_host_name: self.flag("security.ssl.rest.verify-hostname") == Some(true),
                fingerprints: fingerprints
                    .map(|list| list.split(',').map(digits).collect())
                    .unwrap_or_default(),
            },
        }
    }
}

fn text_of(entry: &Entry) -> Option<String> {
    Some(entry.text().trim().to_owned()).filter(|text| !text.is_empty())
}
