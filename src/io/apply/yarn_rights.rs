//! Finds out whether the user may change an application on a YARN that requires Kerberos.
//!
//! YARN kills a container for every user who is logged in, without checking the rights (seen with
//! Hadoop 3.4.2). So this check alone keeps a user from failing the application of somebody else.
//!
//! The file is in `apply` because YARN answers this question only to a request that writes. The
//! request is made so that it cannot succeed.

use crate::cluster::yarn::Application;
use crate::io::{hadoop_web, http, login};
use reqwest::StatusCode;
use reqwest::header::CONTENT_TYPE;
use std::time::Duration;

/// A new lifetime that is no time. YARN checks the right first, and refuses the value then.
const INVALID_TIMEOUT: &str =
    r#"{"timeout":{"type":"LIFETIME","expiryTime":"fctl-checks-access"}}"#;

/// Why fctl must not count on the right MODIFY_APP.
#[derive(Debug, Clone)]
pub enum MissingRight {
    Denied(String),
    /// YARN has not said it, for this reason.
    Unknown(String),
}

/// Fails if the user is not known to have the right MODIFY_APP. `web` is the URL of the active
/// ResourceManager, which must accept SPNEGO.
pub async fn check_may_modify(
    web: String,
    application: Application,
    timeout: Duration,
) -> Result<(), MissingRight> {
    let Application {
        id, user: owner, ..
    } = application;
    let caller = login::current().kerberos.principal().unwrap_or("fctl");
    let unknown = |cause: String| {
        MissingRight::Unknown(format!(
            "YARN does not say whether {caller} may change {id} ({cause}): use --via cli, for which YARN checks that itself"
        ))
    };
    let client = http::hadoop_client(&web, timeout).map_err(unknown)?;

    // The owner always has the right. YARN says which user a principal is.
    let user_info = hadoop_web::json(&client, &format!("{web}/ws/v1/cluster/userinfo")).await;
    if user_info.is_ok_and(|info| info["clusterUserInfo"]["requestedUser"] == *owner) {
        return Ok(());
    }

    let url = format!("{web}/ws/v1/cluster/apps/{id}/timeout");
    let request = |client: &reqwest::Client, url: &str| {
        let request = client.put(url).header(CONTENT_TYPE, "application/json");
        request.body(INVALID_TIMEOUT)
    };
    let answer = client.exchange(&url, request).await;
    let (status, body) = answer.map_err(|failure| unknown(failure.cause))?;

    if status == StatusCode::FORBIDDEN {
        return Err(MissingRight::Denied(format!(
            "{caller} may not change {id}, which belongs to {owner} (MODIFY_APP): log in as the owner, or as an \
             administrator of YARN or of the queue"
        )));
    }
    let has_read_the_value = String::from_utf8_lossy(&body).contains("ParseException");
    if has_read_the_value {
        return Ok(());
    }
    Err(unknown(format!("HTTP {status}")))
}
