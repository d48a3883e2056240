//! Sends requests to the web pages of Hadoop's servers.

use super::http::{self, Client, Unanswered};
use super::login;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use reqwest::StatusCode;
use serde_json::Value;

/// The status and the body of an answer.
///
/// If anonymous requests are off, Hadoop answers 403 to a request without a user name
/// (`PseudoAuthenticationHandler`). The request is then sent again with one. A server that requires
/// Kerberos answers 401 instead.
pub(super) async fn get(client: &Client, url: &str) -> Result<(StatusCode, Vec<u8>), Unanswered> {
    let answer = http::get(client, url).await?;
    if answer.0 == StatusCode::FORBIDDEN {
        http::get(client, &with_user_name(url)).await
    } else {
        Ok(answer)
    }
}

/// The JSON of an answer. The request is sent again with a user name, as for [`get`].
///
/// # Errors
/// As for [`http::json`].
pub(super) async fn json(client: &Client, url: &str) -> Result<Value, String> {
    let answer = get(client, url).await;
    let (status, body) = answer.map_err(|unanswered| unanswered.cause)?;

    // YARN reports a missing right as an error of its own, with HTTP 503.
    let denial = b"does not have privilege to see";
    if !status.is_success() && memchr::memmem::find(&body, denial).is_some() {
        let logins = login::current();
        let principal = logins
            .spnego_servers
            .contains(url)
            .then(|| logins.kerberos.principal());
        let user = principal
            .and_then(Result::ok)
            .unwrap_or("a user without a login");
        return Err(format!(
            "YARN does not show this application to {user} (VIEW_APP)"
        ));
    }
    http::parse_json(status, &body)
}

fn with_user_name(url: &str) -> String {
    let separator = if url.contains('?') { '&' } else { '?' };
    let name = user_name();
    let encoded = utf8_percent_encode(&name, NON_ALPHANUMERIC);
    format!("{url}{separator}user.name={encoded}")
}

/// The user as whom Hadoop's clients act without Kerberos (`UserGroupInformation`).
fn user_name() -> String {
    let configured = std::env::var("HADOOP_USER_NAME").ok();
    configured
        .filter(|name| !name.is_empty())
        .or_else(|| whoami::username().ok())
        .unwrap_or_else(|| "fctl".to_owned())
}
