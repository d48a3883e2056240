//! Why a request to ZooKeeper failed.

use crate::io::login::{self, LoginFailure};
use zookeeper_client::Error;

/// Why a request failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ZooKeeperFailure {
    /// What failed, for example `cannot read /flink/orders`.
    pub step: String,
    /// The cause in words.
    pub cause: String,
    /// True if the session or the connection was lost. It can help to try again with a new session.
    pub lost: bool,
    /// What to change if the server does not let fctl log in.
    pub login_help: Option<String>,
}

impl ZooKeeperFailure {
    pub(super) fn new(step: String, error: &Error) -> Self {
        // These errors are about the request, and would come again. All others are about the
        // connection: the client has errors of its own for that, such as "no response from
        // connection".
        let lost = !matches!(
            error,
            Error::BadArguments(_)
                | Error::NoAuth
                | Error::AuthFailed
                | Error::LoginRequired
                | Error::Unimplemented
                | Error::UnmarshalError { .. }
        );

        Self {
            step,
            cause: error.to_string(),
            lost,
            login_help: None,
        }
    }

    /// Why no session could be opened. `host` is one of the servers.
    pub(super) fn of_session(step: String, host: &str, error: &Error) -> Self {
        let login = login::current().zookeeper();
        let refusal = match error {
            Error::AuthFailed | Error::LoginRequired => Some(login.refusal(host)),
            Error::Sasl(cause) => cause.downcast_ref::<LoginFailure>().cloned(),
            Error::Connect(cause) | Error::Custom(cause) => {
                let cause = cause.downcast_ref::<std::io::Error>();
                cause.and_then(|cause| login.tls.as_ref()?.explain(cause))
            }
            _ => None,
        };

        match refusal {
            Some(LoginFailure { message, help }) => Self {
                step,
                cause: message,
                lost: false,
                login_help: Some(help),
            },
            None => Self::new(step, error),
        }
    }
}
