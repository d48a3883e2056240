//! What an answer of the API server means: a list, an object, or a failure.

use super::call::{ApiCall, ApiVerb};
use super::failure::{ApiFailure, ApiFailureKind, foreign_text};
use crate::advice::Advice;
use crate::io::limits::MAX_API_OBJECTS;
use crate::words::quoted;
use reqwest::StatusCode;
use serde::de::{Error as _, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;
use std::fmt;

/// A complete answer.
#[derive(Debug)]
pub(super) struct ApiAnswer {
    pub(super) status: StatusCode,
    /// The header `Date`, which has whole seconds.
    pub(super) server_time_ms: Option<i64>,
    pub(super) body: Vec<u8>,
}

/// The fields that all objects and errors of Kubernetes begin with.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Envelope {
    kind: String,
    message: String,
}

/// One answer to a request for a list.
#[derive(Debug, Deserialize)]
pub(super) struct ListPage {
    kind: String,
    #[serde(default)]
    pub(super) metadata: ListMetadata,
    pub(super) items: Option<LimitedItems>,
}

#[derive(Debug, Default, Deserialize)]
pub(super) struct ListMetadata {
    /// Set and not empty if the list has more pages.
    #[serde(rename = "continue")]
    pub(super) next_page: Option<String>,
}

/// At most [`MAX_API_OBJECTS`] JSON objects.
#[derive(Debug, Default)]
pub(super) struct LimitedItems(pub(super) Vec<Box<RawValue>>);

impl<'de> Deserialize<'de> for LimitedItems {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_seq(Self::default())
    }
}

impl<'de> Visitor<'de> for LimitedItems {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of objects")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut items: A) -> Result<Self, A::Error> {
        while let Some(item) = items.next_element::<&RawValue>()? {
            if !item.get().starts_with('{') {
                return Err(A::Error::custom("an item is not an object"));
            }
            // One item too many is kept, so that the caller sees that the list is too long.
            if self.0.len() <= MAX_API_OBJECTS {
                self.0.push(item.to_owned());
            }
        }
        Ok(self)
    }
}

impl ApiAnswer {
    /// `None` if the body is not a list of Kubernetes.
    pub(super) fn list_page(&self) -> Option<ListPage> {
        let page: ListPage = serde_json::from_slice(&self.body).ok()?;
        page.kind.ends_with("List").then_some(page)
    }

    /// True if the body is an object of this kind, for example `ConfigMap`.
    pub(super) fn has_kind(&self, kind: &str) -> bool {
        self.envelope().kind == kind
    }

    /// The message of an error that Kubernetes has written. `None` for any other body.
    pub(super) fn status_message(&self) -> Option<String> {
        let envelope = self.envelope();
        (envelope.kind == "Status").then_some(envelope.message)
    }

    fn envelope(&self) -> Envelope {
        serde_json::from_slice(&self.body).unwrap_or_default()
    }

    /// What an error other than 401 means.
    pub(super) fn failure(&self, call: &ApiCall<'_>, address: &str) -> ApiFailure {
        let message = self.status_message();
        // The server answers in plain text if it does not know the whole API group.
        let is_kind_unknown = self.body.trim_ascii() == b"404 page not found"
            || (message.is_some() && call.verb == ApiVerb::List);

        let (kind, help) = match (self.status.as_u16(), &message) {
            (403, Some(message)) => return forbidden(call, message),
            (404, _) if call.resource.is_custom() && is_kind_unknown => {
                let kind = call.resource.kind();
                return ApiFailure::new(
                    ApiFailureKind::NotFound,
                    format!("the Kubernetes API server {address} does not know the kind {kind}"),
                    "the Flink Kubernetes Operator installs it",
                );
            }
            (404, Some(_)) => (ApiFailureKind::NotFound, "check the namespace and the name"),
            (409, Some(_)) => (ApiFailureKind::Conflict, "run the command again"),
            (429 | 502..=504, _) => (ApiFailureKind::Unreachable, "try again later"),
            (_, Some(_)) => (ApiFailureKind::Other, ""),
            (_, None) => return self.not_kubernetes(address),
        };

        let (action, status) = (call.action_text(), self.status);
        let reason = message.map_or_else(String::new, |text| format!(": {}", foreign_text(&text)));
        let message = format!("cannot {action}: {address} answers HTTP {status}{reason}");
        ApiFailure::new(kind, message, help)
    }

    /// The failure for an answer that an API server would not give.
    pub(super) fn not_kubernetes(&self, address: &str) -> ApiFailure {
        let start = self.body.get(..1024).unwrap_or(&self.body).trim_ascii();
        let content = if self.status.is_redirection() {
            "a redirect, which fctl does not follow".to_owned()
        } else if start.is_empty() {
            "no content".to_owned()
        } else if start.starts_with(b"<") {
            "a web page".to_owned()
        } else if self.status.is_success() {
            "other content than Kubernetes sends".to_owned()
        } else {
            format!("`{}`", foreign_text(&String::from_utf8_lossy(start)))
        };

        ApiFailure::new(
            ApiFailureKind::Other,
            format!(
                "{address} does not answer like a Kubernetes API server: HTTP {} with {content}",
                self.status
            ),
            "check the `server` of the context, and whether a gateway or a proxy wants a login",
        )
    }
}

/// The failure for a 403. `reason` is the server's message, which alone names the user.
fn forbidden(call: &ApiCall<'_>, reason: &str) -> ApiFailure {
    let action = call.action_text();
    let missing_right = format!(
        "\" cannot {} resource \"{}\"",
        call.verb.name(),
        call.role_resource()
    );
    let user = reason
        .split_once(&missing_right)
        .and_then(|(start, _)| start.split_once("User \""));

    let (message, help) = match user.map(|(_, user)| foreign_text(user)) {
        Some(user) if user == "system:anonymous" => (
            format!("Kubernetes does not allow anonymous users to {action}"),
            "choose a context that has a login with --context".into(),
        ),
        Some(user) => (
            format!("Kubernetes does not allow the user {user} to {action}"),
            Advice::run("an administrator can allow it", role_command(call, &user)),
        ),
        // For example a quota, an admission policy, or `as` without the right to impersonate.
        None => (
            format!("Kubernetes refuses to {action}: {}", foreign_text(reason)),
            "ask the administrator of the cluster".into(),
        ),
    };
    ApiFailure::new(ApiFailureKind::Forbidden, message, help)
}

/// The kubectl commands that give a user the right for a call.
fn role_command(call: &ApiCall<'_>, user: &str) -> String {
    let (purpose, verbs) = match call.verb {
        ApiVerb::List | ApiVerb::Get => ("read", "get,list"),
        ApiVerb::Proxy => ("proxy", "get"),
        verb => (verb.name(), verb.name()),
    };
    let name = format!("fctl-{purpose}-{}", call.resource.plural());
    let group = if call.resource.is_custom() {
        ".flink.apache.org"
    } else {
        ""
    };
    let resource = call.role_resource();

    let (role, scope) = match call.namespace {
        Some(namespace) => ("role", format!(" -n {}", quoted(namespace))),
        None => ("clusterrole", String::new()),
    };
    let subject = match user.strip_prefix("system:serviceaccount:") {
        Some(account) => format!("--serviceaccount={}", quoted(account)),
        None => format!("--user={}", quoted(user)),
    };

    // The role may exist for another user. The binding must be created then, too, with a new name.
    let user_name = user.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
    format!(
        "kubectl create {role} {name}{scope} --verb={verbs} --resource={resource}{group}; \
         kubectl create {role}binding {name}-{user_name}{scope} --{role}={name} {subject}"
    )
}
