//! Logins to web servers: Flink's REST API, and the web ports of Hadoop's servers.

use super::failure::{LoginFailure, lock};
use super::kerberos::Kerberos;
use super::names;
use super::tls::TlsService;
use base64::Engine as _;
use std::collections::{HashMap, HashSet};
use std::sync::Mutex;

pub(super) static FLINK_TLS: TlsService = TlsService {
    no_trust_store: "name a trust store with -D security.ssl.rest.truststore=FILE",
    no_key_store: "set security.ssl.rest.authentication-enabled: true, and name a key store in security.ssl.rest.keystore",
    wrong_name: "give the JobManager a certificate for this host, or add -D security.ssl.rest.verify-hostname=false",
    not_tls: "check security.ssl.rest.enabled, and the port",
    no_cipher: "older Flink versions offer only TLS_RSA_WITH_AES_128_CBC_SHA by default: set security.ssl.algorithms: \
                TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, and restart the JobManagers",
    always_trusts_system: true,
};

pub(super) static HADOOP_TLS: TlsService = TlsService {
    no_trust_store: "name a trust store in ssl.client.truststore.location of ssl-client.xml, beside core-site.xml",
    no_key_store: "set hadoop.ssl.require.client.cert, and name a key store in ssl-client.xml",
    wrong_name: "name the server as its certificate does",
    not_tls: "check dfs.http.policy and yarn.http.policy, and the port",
    no_cipher: "allow TLS 1.2 or 1.3 with ECDHE and AES-GCM on the server (ssl.server.exclude.cipher.list)",
    always_trusts_system: true,
};

/// The servers that have asked for SPNEGO, each as scheme, host and port.
#[derive(Debug, Default)]
pub(crate) struct SpnegoServers(Mutex<HashSet<String>>);

impl SpnegoServers {
    pub(crate) fn add(&self, url: &str) {
        lock(&self.0).extend(origin(url));
    }

    pub(crate) fn contains(&self, url: &str) -> bool {
        origin(url).is_some_and(|origin| lock(&self.0).contains(&origin))
    }
}

/// Why the last request to a server did not get past TLS or the login, for each such server.
#[derive(Debug, Default)]
pub(crate) struct WebFailures(Mutex<HashMap<Option<String>, LoginFailure>>);

impl WebFailures {
    pub(crate) fn set(&self, url: &str, failure: Option<&LoginFailure>) {
        match failure {
            Some(failure) => lock(&self.0).insert(origin(url), failure.clone()),
            None => lock(&self.0).remove(&origin(url)),
        };
    }

    /// Fails if one of these servers has not let fctl in.
    pub(crate) fn check(&self, urls: &[String]) -> Result<(), LoginFailure> {
        let failures = lock(&self.0);
        urls.iter()
            .try_for_each(|url| match failures.get(&origin(url)) {
                Some(failure) => Err(failure.clone().during(url)),
                None => Ok(()),
            })
    }
}

fn origin(url: &str) -> Option<String> {
    let url = reqwest::Url::parse(url).ok()?;
    Some(url.origin().ascii_serialization())
}

/// The value of the header `Authorization` for one request (RFC 4559). It is a secret.
pub(crate) fn negotiate(kerberos: &Kerberos, url: &str) -> Result<String, LoginFailure> {
    let url = reqwest::Url::parse(url).ok();
    let host = url.as_ref().and_then(reqwest::Url::host_str);
    let host = names::plain(host.unwrap_or_default());

    // The name service is asked only if it has to be.
    let help = "name the server by the host name that its principal has";
    let start = |host: &str| kerberos.start(&[format!("HTTP/{host}")], help);
    let login = start(&host).or_else(|failure| {
        let reverse_name = names::reverse_name(&host).filter(|name| *name != host);
        let login = reverse_name.and_then(|name| start(&name).ok());
        login.ok_or(failure)
    })?;

    let token = base64::engine::general_purpose::STANDARD.encode(login.token);
    Ok(format!("Negotiate {token}"))
}
