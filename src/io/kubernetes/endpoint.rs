//! The way to an API server: its URL, its certificate, and a proxy.

use super::discover::{FoundContext, Variables};
use super::failure::{ApiFailure, ApiFailureKind, foreign_text, kubeconfig_error};
use super::proxy;
use crate::config::kubeconfig::{PemSource, SecretText, UserEntry};
use crate::error::Error;
use crate::io::files::read_file;
use crate::io::http::{self, Unanswered};
use crate::io::login::{LoginNote, PemKeyPair, ServerTrust, Tls, note};
use crate::words::precise;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use reqwest::Url;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use reqwest::header::{ACCEPT, HOST, HeaderMap, HeaderName, HeaderValue};
use std::net::IpAddr;
use std::time::Duration;

/// The time limit of a request if the options have none.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

/// Everything about the connection that stays the same when the login is renewed.
#[derive(Debug)]
pub(super) struct Endpoint {
    /// The server for messages, for example `https://10.0.0.1:6443`.
    pub(super) address: String,
    pub(super) timeout: Duration,
    /// The URL of the kubeconfig without user and password. It can have a path.
    pub(super) server: Url,
    /// `None` for plain HTTP.
    pub(super) trust: Option<ServerTrust>,
    proxy: Option<ChosenProxy>,
    /// The headers of every request, except `Authorization`.
    headers: HeaderMap,
}

#[derive(Debug)]
struct ChosenProxy {
    url: SecretText,
    /// For example `proxy:3128 ($HTTPS_PROXY)`.
    text: String,
}

impl Endpoint {
    pub(super) fn new(
        found: &FoundContext,
        timeout: Duration,
        env: Variables<'_>,
    ) -> Result<Self, Error> {
        let server = server_url(found)?;
        let host = server.host_str().unwrap_or_default();
        let port = server.port_or_known_default().unwrap_or_default();
        let address = format!("{}://{host}:{port}", server.scheme());

        let has_tls = server.scheme() == "https";
        let trust = has_tls.then(|| server_trust(found)).transpose()?;
        if trust.as_ref().is_some_and(|trust| trust.accepts_any) {
            note(LoginNote::Detail(format!(
                "fctl does not check the certificate of {address} (insecure-skip-tls-verify)"
            )));
        }

        let headers = impersonation_headers(&found.context.user).ok_or_else(|| {
            let reason = "`as` or `as-groups` contains a control character";
            Error::path(&found.files, reason, "remove it")
        })?;
        Ok(Self {
            address,
            timeout: if timeout.is_zero() {
                DEFAULT_TIMEOUT
            } else {
                timeout
            },
            proxy: choose_proxy(found, &server, env)?,
            server,
            trust,
            headers,
        })
    }

    /// False if a token would cross the network in plain text. kubectl sends none then, either.
    pub(super) fn may_send_login(&self) -> bool {
        self.trust.is_some() || (proxy::is_loopback(&self.server) && self.proxy.is_none())
    }

    /// The URL for a path such as `/api/v1/pods?limit=1`.
    pub(super) fn url(&self, path: &str) -> String {
        let mut base = self.server.clone();
        if let Some(name) = self.handshake_name() {
            // `handshake_name` returns only host names.
            let _ = base.set_host(Some(name));
        }
        format!("{}{path}", base.as_str().trim_end_matches('/'))
    }

    /// `tls-server-name`, if fctl can send it in the handshake; some gateways route by it. reqwest
    /// sends the host of the URL, so URLs get this name, and [`ResolveAs`] finds the real host. A
    /// proxy would resolve the name itself: then the name is only checked in the certificate.
    fn handshake_name(&self) -> Option<&str> {
        let name = self.trust.as_ref()?.server_name.as_deref()?;
        (self.proxy.is_none() && name.parse::<IpAddr>().is_err()).then_some(name)
    }

    /// A client that shows this certificate. It follows no redirect.
    pub(super) fn client(
        &self,
        key_pair: Option<&PemKeyPair>,
    ) -> Result<(reqwest::Client, Option<Tls>), ApiFailure> {
        let tls = self.trust.as_ref();
        let tls = tls
            .map(|trust| Tls::for_kubernetes(trust, key_pair))
            .transpose();
        let tls = tls.map_err(|failure| ApiFailure::of_tls(failure, &self.address))?;
        let failed = |error: reqwest::Error| self.explain(error, None);

        let mut headers = self.headers.clone();
        headers.insert(ACCEPT, HeaderValue::from_static("application/json"));
        let mut builder = http::builder().user_agent(concat!("fctl/", env!("CARGO_PKG_VERSION")));
        if let Some(proxy) = &self.proxy {
            builder = builder.proxy(reqwest::Proxy::all(&proxy.url.0).map_err(failed)?);
        }
        if self.handshake_name().is_some() {
            builder = builder.dns_resolver(ResolveAs(proxy::plain_host(&self.server).to_owned()));
            let host = HeaderValue::from_str(self.server.authority());
            headers.extend(host.ok().map(|host| (HOST, host)));
        }
        builder = match &tls {
            Some(tls) => {
                builder.tls_backend_preconfigured(rustls::ClientConfig::clone(&tls.config))
            }
            None => builder.tls_certs_only([]),
        };

        let client = builder.default_headers(headers).build().map_err(failed)?;
        Ok((client, tls))
    }

    /// Why a request got no answer.
    pub(super) fn explain(&self, error: reqwest::Error, tls: Option<&Tls>) -> ApiFailure {
        if let Some(failure) = tls.and_then(|tls| tls.explain(&error)) {
            return ApiFailure::of_tls(failure, &self.address);
        }
        if error.is_timeout() {
            return self.timed_out();
        }
        self.no_answer(&Unanswered::from(error.without_url()).cause)
    }

    pub(super) fn timed_out(&self) -> ApiFailure {
        let limit_ms = i64::try_from(self.timeout.as_millis()).unwrap_or(i64::MAX);
        self.no_answer(&format!("no answer within {}", precise(limit_ms)))
    }

    fn no_answer(&self, cause: &str) -> ApiFailure {
        let proxy = self.proxy.as_ref();
        let way = proxy.map_or_else(String::new, |proxy| {
            format!(" through the proxy {}", proxy.text)
        });
        ApiFailure::new(
            ApiFailureKind::Unreachable,
            format!(
                "cannot reach the Kubernetes API server {}{way}: {}",
                self.address,
                foreign_text(cause)
            ),
            "check the context and the network; `kubectl cluster-info` takes the same way",
        )
    }
}

/// Resolves every name to the addresses of one host.
#[derive(Debug)]
struct ResolveAs(String);

impl Resolve for ResolveAs {
    fn resolve(&self, _: Name) -> Resolving {
        let host = self.0.clone();
        Box::pin(async move {
            let addresses: Addrs = Box::new(tokio::net::lookup_host((host, 0)).await?);
            Ok(addresses)
        })
    }
}

/// Reads certificates or a key.
pub(super) fn read_pem(source: &PemSource) -> Result<SecretText, Error> {
    match source {
        PemSource::Inline(pem) => Ok(pem.clone()),
        PemSource::File(path) => Ok(SecretText(
            String::from_utf8_lossy(&read_file(path)?).into(),
        )),
    }
}

fn server_url(found: &FoundContext) -> Result<Url, Error> {
    let server = found.context.cluster.server.as_ref();
    let text = server.map_or("", |server| server.0.trim());
    let url = if text.contains("://") {
        Url::parse(text)
    } else {
        Url::parse(&format!("https://{text}"))
    };

    let Some(mut url) = url
        .ok()
        .filter(|url| matches!(url.scheme(), "http" | "https"))
    else {
        let reason = "the `server` of the cluster is missing or is not a URL";
        return Err(Error::path(
            &found.files,
            reason,
            "write it as https://HOST:PORT",
        ));
    };
    // These fail only for a URL without a host.
    let _ = url.set_username("");
    let _ = url.set_password(None);
    url.set_query(None);
    url.set_fragment(None);
    Ok(url)
}

fn server_trust(found: &FoundContext) -> Result<ServerTrust, Error> {
    let cluster = &found.context.cluster;
    let authority = cluster.authority();
    let authority = authority.map_err(|fault| kubeconfig_error(&fault, &found.files))?;
    if authority.is_some() && cluster.insecure_skip_tls_verify {
        let reason = "the cluster has both a certificate-authority and insecure-skip-tls-verify";
        return Err(Error::path(&found.files, reason, "remove one of them"));
    }

    Ok(ServerTrust {
        authority_pem: authority
            .as_ref()
            .map(read_pem)
            .transpose()?
            .map(|pem| pem.0),
        authority_text: match &authority {
            Some(PemSource::File(path)) => path.display().to_string(),
            _ => format!("the certificate-authority-data in {}", found.files),
        },
        server_name: cluster.tls_server_name.clone(),
        accepts_any: cluster.insecure_skip_tls_verify,
    })
}

fn choose_proxy(
    found: &FoundContext,
    server: &Url,
    env: Variables<'_>,
) -> Result<Option<ChosenProxy>, Error> {
    let (origin, text) = match &found.context.cluster.proxy_url {
        Some(url) => (format!("proxy-url in {}", found.files), url.0.clone()),
        None => match proxy::from_variables(server, env) {
            Some((variable, url)) => (format!("${variable}"), url),
            None => return Ok(None),
        },
    };

    let url = proxy::parse_url(&text).ok_or_else(|| {
        let message = format!("{origin} is not the URL of a proxy");
        Error::usage(message, "begin it with http://, https:// or socks5://")
    })?;
    let host = url.host_str().unwrap_or_default();
    let port = url.port_or_known_default().unwrap_or(1080);
    Ok(Some(ChosenProxy {
        text: format!("{host}:{port} ({origin})"),
        url: SecretText(url.into()),
    }))
}

/// The headers for `as`, `as-groups` and the like. `None` if a value cannot be sent.
fn impersonation_headers(user: &UserEntry) -> Option<HeaderMap> {
    let mut headers = HeaderMap::new();
    let mut add = |name: &str, value: &String| {
        let name = HeaderName::try_from(format!("impersonate-{name}")).ok()?;
        let value = HeaderValue::from_bytes(value.as_bytes()).ok()?;
        headers.try_append(name, value).ok().map(drop)
    };

    user.as_user.iter().try_for_each(|name| add("user", name))?;
    user.as_uid.iter().try_for_each(|uid| add("uid", uid))?;
    user.as_groups
        .iter()
        .try_for_each(|group| add("group", group))?;
    for (key, values) in &user.as_user_extra {
        let name = format!("extra-{}", utf8_percent_encode(key, NON_ALPHANUMERIC));
        values.iter().try_for_each(|value| add(&name, value))?;
    }
    Some(headers)
}
