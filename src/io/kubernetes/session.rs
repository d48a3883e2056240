//! Logs in to the API server, and renews the login when it expires or is refused.

use super::discover::FoundContext;
use super::endpoint::{Endpoint, read_pem};
use super::failure::{ApiFailure, kubeconfig_error};
use super::login_command::{LoginCommand, Terminal};
use crate::config::kubeconfig::{PemSource, SecretText, TokenSource};
use crate::config::secrets::HIDDEN;
use crate::error::Error;
use crate::io::files::read_file;
use crate::io::login::{PemKeyPair, Tls, lock};
use crate::io::runtime::now_ms;
use crate::words::{moment, span};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use reqwest::RequestBuilder;
use reqwest::header::{AUTHORIZATION, HeaderValue};
use serde_json::Value;
use std::sync::{Arc, Mutex};

/// A token file is read again after this time. The kubelet replaces a pod's token every hour.
const TOKEN_FILE_LIFE_MS: i64 = 60_000;
/// A token is renewed this long before it expires, so that it is still valid at the server.
const EXPIRY_MARGIN_MS: i64 = 5_000;
/// A login is used at least this long. Otherwise a command that prints expired tokens would run for
/// each request.
const MIN_LIFE_MS: i64 = 1_000;

/// A client with the token and the certificate that are valid now.
#[derive(Debug)]
pub(super) struct Session {
    pub(super) client: reqwest::Client,
    pub(super) tls: Option<Tls>,
    /// The header is marked as sensitive, so `Debug` does not show it.
    authorization: Option<HeaderValue>,
    certificate_expires_ms: Option<i64>,
    /// When to get a new login. `None` if only a refusal is a reason for that.
    renew_at_ms: Option<i64>,
}

impl Session {
    pub(super) fn authorize(&self, request: RequestBuilder) -> RequestBuilder {
        match &self.authorization {
            Some(value) => request.header(AUTHORIZATION, value),
            None => request,
        }
    }

    /// Masks the token in a text of the server. A gateway may quote the request in its error.
    pub(super) fn mask_token(&self, text: &str) -> String {
        // A shorter token would also match ordinary words.
        match self.token().filter(|token| token.len() >= 8) {
            Some(token) => text.replace(token, HIDDEN),
            None => text.to_owned(),
        }
    }

    fn token(&self) -> Option<&str> {
        let header = self.authorization.as_ref()?.to_str().ok()?;
        Some(header.split_once(' ')?.1)
    }
}

/// The login of a context.
#[derive(Debug)]
pub(super) struct ApiLogin {
    pub(super) endpoint: Endpoint,
    sources: Sources,
    session: Mutex<Arc<Session>>,
    /// Locked while the login is renewed, so that many requests start only one command.
    renewing: Mutex<()>,
}

/// Where a session gets its token and its certificate.
#[derive(Debug)]
struct Sources {
    token: TokenSource,
    /// Set if `token` is a command.
    command: Option<LoginCommand>,
    key_pair: Option<(PemSource, PemSource)>,
    /// The files of the kubeconfig, for messages.
    files: String,
}

impl ApiLogin {
    /// Reads the files of the login, or runs its command.
    pub(super) fn new(found: &FoundContext, endpoint: Endpoint) -> Result<Self, Error> {
        let context = &found.context;
        let unusable = |fault| kubeconfig_error(&fault, &found.files);
        let token = if endpoint.may_send_login() {
            context.user.token_source().map_err(unusable)?
        } else {
            TokenSource::None
        };
        let command = match &token {
            TokenSource::Exec(login) => Some(LoginCommand::new(
                login.clone(),
                &context.cluster,
                &endpoint,
            )),
            _ => None,
        };

        let sources = Sources {
            token,
            command,
            key_pair: context.user.key_pair().map_err(unusable)?,
            files: found.files.clone(),
        };
        let session = sources.new_session(&endpoint, Terminal::Offered)?;
        Ok(Self {
            endpoint,
            sources,
            session: Mutex::new(Arc::new(session)),
            renewing: Mutex::new(()),
        })
    }

    /// The session for the next request.
    pub(super) async fn session(self: &Arc<Self>) -> Result<Arc<Session>, ApiFailure> {
        let session = Arc::clone(&lock(&self.session));
        if session
            .renew_at_ms
            .is_some_and(|time_ms| time_ms <= now_ms())
        {
            return self.renew(session).await;
        }
        Ok(session)
    }

    /// True if a second try may bring another token or certificate.
    pub(super) const fn is_renewable(&self) -> bool {
        matches!(
            self.sources.token,
            TokenSource::File(_) | TokenSource::Exec(_)
        ) || matches!(self.sources.key_pair, Some((PemSource::File(_), _)))
    }

    /// Replaces the session `old`, unless another request has done that already. The new session
    /// is stored even if the caller stops waiting, so a slow command helps the next request.
    pub(super) async fn renew(
        self: &Arc<Self>,
        old: Arc<Session>,
    ) -> Result<Arc<Session>, ApiFailure> {
        let login = Arc::clone(self);
        let renewal = tokio::task::spawn_blocking(move || {
            let _renewing = lock(&login.renewing);
            let current = Arc::clone(&lock(&login.session));
            if !Arc::ptr_eq(&current, &old) {
                return Ok(current);
            }

            let new = Arc::new(
                login
                    .sources
                    .new_session(&login.endpoint, Terminal::InUse)?,
            );
            *lock(&login.session) = Arc::clone(&new);
            Ok(new)
        });
        let interrupted = |_| ApiFailure::no_login("the login was interrupted", "");
        renewal.await.map_err(interrupted)?
    }

    /// Why the server has answered a request of this session with 401.
    pub(super) fn refusal(&self, session: &Session) -> ApiFailure {
        let server = format!("the Kubernetes API server {}", self.endpoint.address);
        let files = &self.sources.files;
        let log_in = "log in again with the tool of your cloud or cluster, until kubectl works";

        let (login, help) = match (&self.sources.token, &self.sources.command) {
            (_, Some(command)) => (format!("the credentials from {}", command.text()), log_in),
            (TokenSource::File(path), _) => (
                format!("the token in {}", path.display()),
                "put a new token into that file",
            ),
            (TokenSource::Oidc(_), _) => (
                format!("the id-token in {files}"),
                "run any kubectl command, which renews the token, and try again",
            ),
            (TokenSource::Token(_), _) => (format!("the token in {files}"), log_in),
            (TokenSource::Password(..), _) => (format!("the password in {files}"), log_in),
            _ if self.sources.key_pair.is_some() && session.tls.is_some() => {
                (format!("the client certificate of {files}"), log_in)
            }
            _ if !self.endpoint.may_send_login() => {
                let message = format!("{server} requires a login, and fctl sends none without TLS");
                return ApiFailure::no_login(message, "use the server's https address");
            }
            _ => {
                let message = format!("{server} requires a login, and the context has none");
                return ApiFailure::no_login(message, "choose another context with --context");
            }
        };

        let expires_ms = session.token().and_then(jwt_expiry_ms);
        let expiry = expiry_text(expires_ms.or(session.certificate_expires_ms), now_ms());
        ApiFailure::no_login(format!("{server} refuses {login}{expiry}"), help)
    }
}

impl Sources {
    fn new_session(&self, endpoint: &Endpoint, terminal: Terminal) -> Result<Session, ApiFailure> {
        let mut key_pair = self.read_key_pair()?;
        let mut authorization = self.read_authorization()?;
        let is_file = matches!(self.token, TokenSource::File(_));
        let mut renew_at_ms = is_file.then(|| now_ms().saturating_add(TOKEN_FILE_LIFE_MS));

        if let Some(command) = &self.command {
            let output = command.run(terminal)?;
            renew_at_ms = output.expires_ms().map(|expires_ms| {
                let early_ms = expires_ms.saturating_sub(EXPIRY_MARGIN_MS);
                early_ms.max(now_ms().saturating_add(MIN_LIFE_MS))
            });
            authorization = output.token.as_ref().map(bearer).transpose()?;
            let pems = output.client_certificate_data.zip(output.client_key_data);
            key_pair = pems.map(|(certificate, key)| PemKeyPair {
                certificate,
                key,
                origin: command.text(),
            });
        }

        let (client, tls) = endpoint.client(key_pair.as_ref())?;
        Ok(Session {
            client,
            tls,
            authorization,
            certificate_expires_ms: key_pair.and_then(|pair| pair.expires_ms()),
            renew_at_ms,
        })
    }

    fn read_key_pair(&self) -> Result<Option<PemKeyPair>, ApiFailure> {
        let Some((certificate, key)) = &self.key_pair else {
            return Ok(None);
        };
        Ok(Some(PemKeyPair {
            certificate: read_pem(certificate).map_err(unreadable("the client certificate"))?,
            key: read_pem(key).map_err(unreadable("the client key"))?,
            origin: self.files.clone(),
        }))
    }

    /// The header for all logins but a command.
    fn read_authorization(&self) -> Result<Option<HeaderValue>, ApiFailure> {
        let header = match &self.token {
            TokenSource::None | TokenSource::Exec(_) => return Ok(None),
            TokenSource::Token(token) | TokenSource::Oidc(token) => bearer(token),
            TokenSource::File(path) => {
                let bytes = read_file(path).map_err(unreadable("the token"))?;
                bearer(&SecretText(String::from_utf8_lossy(&bytes).into_owned()))
            }
            TokenSource::Password(name, password) => {
                let encoded = STANDARD.encode(format!("{name}:{}", password.0));
                secret_header(&format!("Basic {encoded}"))
            }
        };
        header.map(Some)
    }
}

fn unreadable(kind: &'static str) -> impl Fn(Error) -> ApiFailure {
    move |error| {
        let help = error.advice().cloned().unwrap_or_default();
        ApiFailure::no_login(format!("cannot read {kind} for Kubernetes: {error}"), help)
    }
}

fn bearer(token: &SecretText) -> Result<HeaderValue, ApiFailure> {
    secret_header(&format!("Bearer {}", token.0.trim()))
}

fn secret_header(text: &str) -> Result<HeaderValue, ApiFailure> {
    let mut header = HeaderValue::from_str(text).map_err(|_| {
        let message = "the token for Kubernetes contains a line break or a control character";
        ApiFailure::no_login(message, "write the token in one line")
    })?;
    header.set_sensitive(true);
    Ok(header)
}

/// When a token expires. `None` if it is not a JSON Web Token with that claim.
fn jwt_expiry_ms(token: &str) -> Option<i64> {
    let payload = token.split('.').nth(1)?.trim_end_matches('=');
    let claims: Value = serde_json::from_slice(&URL_SAFE_NO_PAD.decode(payload).ok()?).ok()?;
    claims["exp"].as_i64()?.checked_mul(1000)
}

/// For example `, which expired 2 h 5 min ago (2026-11-25 07:59:31 UTC)`. Empty if it is valid.
fn expiry_text(expires_ms: Option<i64>, now_ms: i64) -> String {
    match expires_ms {
        Some(expires_ms) if expires_ms <= now_ms => {
            let age = span(now_ms.saturating_sub(expires_ms));
            format!(", which expired {age} ago ({} UTC)", moment(expires_ms))
        }
        _ => String::new(),
    }
}
