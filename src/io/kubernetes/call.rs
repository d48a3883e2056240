//! What a request asks for: its URL, and the right that it needs.

use super::failure::{ApiFailure, ApiFailureKind};
use crate::words::shortened;

/// The kinds of objects that fctl reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Resource {
    ConfigMaps,
    Pods,
    FlinkDeployments,
    FlinkStateSnapshots,
}

impl Resource {
    /// The name in URLs and roles, for example `configmaps`.
    pub const fn plural(self) -> &'static str {
        match self {
            Self::ConfigMaps => "configmaps",
            Self::Pods => "pods",
            Self::FlinkDeployments => "flinkdeployments",
            Self::FlinkStateSnapshots => "flinkstatesnapshots",
        }
    }

    /// The field `kind` of an object, for example `ConfigMap`.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::ConfigMaps => "ConfigMap",
            Self::Pods => "Pod",
            Self::FlinkDeployments => "FlinkDeployment",
            Self::FlinkStateSnapshots => "FlinkStateSnapshot",
        }
    }

    /// True if the server knows this kind only after the Flink Kubernetes Operator was installed.
    pub(super) const fn is_custom(self) -> bool {
        matches!(self, Self::FlinkDeployments | Self::FlinkStateSnapshots)
    }
}

/// What a request does, in the terms of Kubernetes' roles.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ApiVerb {
    List,
    Get,
    Create,
    Update,
    Delete,
    /// A request for a port of a pod.
    Proxy,
}

impl ApiVerb {
    /// The verb that a role must have.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::List => "list",
            Self::Get | Self::Proxy => "get",
            Self::Create => "create",
            Self::Update => "update",
            Self::Delete => "delete",
        }
    }
}

/// One request to the API server.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ApiCall<'a> {
    pub(crate) verb: ApiVerb,
    pub(crate) resource: Resource,
    /// `None` means all namespaces.
    pub(crate) namespace: Option<&'a str>,
    /// `None` for a list and for a new object.
    pub(crate) name: Option<&'a str>,
}

impl ApiCall<'_> {
    /// For example `/api/v1/namespaces/flink/configmaps/a`. Fails if a name could change the
    /// meaning of the URL.
    pub(super) fn path(&self) -> Result<String, ApiFailure> {
        let mut path = String::from(if self.resource.is_custom() {
            "/apis/flink.apache.org/v1beta1"
        } else {
            "/api/v1"
        });

        if let Some(namespace) = self.namespace {
            check_name(namespace, "namespace")?;
            path.extend(["/namespaces/", namespace]);
        }
        path.extend(["/", self.resource.plural()]);
        if let Some(name) = self.name {
            check_name(name, self.resource.kind())?;
            path.extend(["/", name]);
        }
        Ok(path)
    }

    /// The resource that a role must have, for example `pods/proxy`.
    pub(super) fn role_resource(&self) -> &'static str {
        match self.verb {
            ApiVerb::Proxy => "pods/proxy",
            _ => self.resource.plural(),
        }
    }

    /// For example `list configmaps in the namespace flink`.
    pub(super) fn action_text(&self) -> String {
        let (verb, resource) = (self.verb.name(), self.role_resource());
        let name = self
            .name
            .map_or_else(String::new, |name| format!(" ({name})"));
        match self.namespace {
            Some(namespace) => format!("{verb} {resource}{name} in the namespace {namespace}"),
            None => format!("{verb} {resource} in all namespaces"),
        }
    }
}

/// Fails if a name is not a DNS subdomain (RFC 1123), as Kubernetes requires of these objects.
fn check_name(name: &str, kind: &str) -> Result<(), ApiFailure> {
    let is_alphanumeric = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_valid = name.len() <= 253
        && name.starts_with(is_alphanumeric)
        && name.ends_with(is_alphanumeric)
        && name
            .chars()
            .all(|c| is_alphanumeric(c) || c == '-' || c == '.');
    if is_valid {
        return Ok(());
    }

    Err(ApiFailure::new(
        ApiFailureKind::Other,
        format!("`{}` is not a valid name of a {kind}", shortened(name)),
        "use only lower-case letters, digits, `-` and `.`, with a letter or digit at each end",
    ))
}

#[cfg(test)]
mod tests {
    use super::check_name;

    #[test]
    fn a_name_cannot_change_the_url() {
        for name in [
            "", ".", "..", "a/b", "a?b", "a#b", "a%2fb", "a:1", "A", "a b", "-a",
        ] {
            assert!(check_name(name, "Pod").is_err(), "{name}");
        }
        assert!(check_name("my.flink-0", "Pod").is_ok());
    }
}
