//! Why a request to the API server failed, or why its kubeconfig cannot be used.

use crate::advice::Advice;
use crate::config::kubeconfig::KubeconfigFault;
use crate::config::secrets;
use crate::error::Error;
use crate::io::login::LoginFailure;
use crate::words::shortened;
use std::fmt;

/// The most names of contexts in a message.
const MAX_LISTED_CONTEXTS: usize = 20;
/// The most characters of another program's text in a message.
const MAX_QUOTED_CHARS: usize = 400;

/// Why a request failed, and what to do. It contains no secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ApiFailure {
    pub kind: ApiFailureKind,
    pub message: String,
    pub help: Advice,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiFailureKind {
    /// There was no complete answer. A change may have been made or not.
    Unreachable,
    Tls,
    /// The server refuses the login, or fctl could not get a token.
    Unauthorized,
    Forbidden,
    /// The object, its namespace or its kind does not exist.
    NotFound,
    /// The object has changed since it was read, or it exists already.
    Conflict,
    Other,
}

impl ApiFailure {
    pub(crate) fn new(
        kind: ApiFailureKind,
        message: impl Into<String>,
        help: impl Into<Advice>,
    ) -> Self {
        Self {
            kind,
            message: message.into(),
            help: help.into(),
        }
    }

    /// fctl has nothing with which it could log in.
    pub(super) fn no_login(message: impl Into<String>, help: impl Into<Advice>) -> Self {
        Self::new(ApiFailureKind::Unauthorized, message, help)
    }

    pub(super) fn of_tls(failure: LoginFailure, address: &str) -> Self {
        let message = format!(
            "no TLS connection to the Kubernetes API server {address}: {}",
            failure.message
        );
        Self::new(ApiFailureKind::Tls, message, failure.help)
    }
}

impl fmt::Display for ApiFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.help.is_empty() {
            return f.write_str(&self.message);
        }
        write!(f, "{}; {}", self.message, self.help)
    }
}

impl std::error::Error for ApiFailure {}

impl From<ApiFailure> for Error {
    fn from(failure: ApiFailure) -> Self {
        use ApiFailureKind::{Forbidden, Tls, Unauthorized};

        let (message, help) = (failure.message, failure.help);
        match failure.kind {
            Unauthorized | Forbidden | Tls => Self::Login { message, help },
            _ => Self::Unreachable {
                message,
                details: Vec::new(),
                help,
            },
        }
    }
}

/// The text of a server or a command for a message: in one line, masked, and of limited length.
pub(super) fn foreign_text(text: &str) -> String {
    let masked = secrets::text(text);
    let line = masked.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => format!("{}...", &line[..end]),
        None => line,
    }
}

/// The error for a fault of the kubeconfig in `files`.
pub(super) fn kubeconfig_error(fault: &KubeconfigFault, files: &str) -> Error {
    let write_again = "write the kubeconfig again with the tool that made it";
    let (reason, help) = match fault {
        KubeconfigFault::Malformed { line } => {
            let place = line.map_or_else(String::new, |line| format!(" (line {line})"));
            let reason = format!("not a valid kubeconfig{place}");
            (reason, "`kubectl config view` says what is wrong with it")
        }
        KubeconfigFault::NoCurrentContext { known } => {
            let message = format!("the kubeconfig {files} has no current context");
            return Error::usage(message, contexts_text(known));
        }
        KubeconfigFault::UnknownContext { name, known } => {
            let message = format!(
                "the kubeconfig {files} has no context `{}`",
                shortened(name)
            );
            return Error::usage(message, contexts_text(known));
        }
        KubeconfigFault::MissingEntry { kind, name } => {
            let name = shortened(name);
            let reason = format!("the context names the {kind} `{name}`, which is not defined");
            (
                reason,
                "choose another context with --context, or add the entry",
            )
        }
        KubeconfigFault::NotBase64 { field } => (format!("{field} is not Base64"), write_again),
        KubeconfigFault::HalfOfKeyPair => {
            let reason = "the user has only one of client-certificate and client-key";
            (reason.to_owned(), write_again)
        }
        KubeconfigFault::UnsupportedProvider { name } => {
            let reason = format!(
                "fctl does not support the auth-provider `{}`",
                shortened(name)
            );
            (reason, provider_help(name))
        }
        KubeconfigFault::NoOidcToken => (
            "the auth-provider `oidc` has no id-token".to_owned(),
            "run any kubectl command, which fetches the token, and try again",
        ),
    };
    Error::path(files, reason, help)
}

/// For example `choose one with --context: dev, prod`.
fn contexts_text(known: &[String]) -> String {
    if known.is_empty() {
        return "it has no contexts; name another file with --kubeconfig".to_owned();
    }

    let listed = known.iter().take(MAX_LISTED_CONTEXTS);
    let mut names = listed.map(|name| foreign_text(name)).collect::<Vec<_>>();
    if known.len() > names.len() {
        names.push(format!("and {} more", known.len() - names.len()));
    }
    format!("choose one with --context: {}", names.join(", "))
}

fn provider_help(name: &str) -> &'static str {
    match name {
        "gcp" => {
            "install gke-gcloud-auth-plugin, and run `gcloud container clusters get-credentials` again"
        }
        "azure" => "convert the kubeconfig with `kubelogin convert-kubeconfig`",
        _ => "use a login with exec, a token or a client certificate",
    }
}
