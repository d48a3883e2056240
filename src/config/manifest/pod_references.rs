//! Kubernetes replaces `$(NAME)` in a variable if an earlier variable or `envFrom` defines the name.

use super::process_variables::read_variables;
use crate::config::yaml::document::Part;

/// Writes `${NAME}` for each `$(NAME)` that Kubernetes may replace, because the rules leave out such
/// values. All places stay the same. `value` belongs to a variable of `container`.
pub(super) fn with_placeholders(value: Part<'_>, container: Part<'_>) -> Option<String> {
    let text = value.text().filter(|text| text.contains("$("))?;
    let mut earlier = read_variables(container.get("env"));
    earlier.truncate(earlier.iter().position(|other| other.node == value.id())?);

    let has_unseen_variables = container.get("envFrom").is_some();
    let is_unknown_value = |name: &str| {
        let variable = earlier.iter().rfind(|other| other.name == name);
        // The rules about addresses know `$(POD_IP)`.
        variable.map_or(has_unseen_variables, |variable| !variable.is_pod_address)
    };

    let mut parts = text.split("$(");
    let mut result = parts.next()?.to_owned();
    for part in parts {
        match part.split_once(')') {
            Some((name, rest)) if !name.contains(char::is_whitespace) && is_unknown_value(name) => {
                result.extend(["${", name, "}", rest]);
            }
            _ => result.extend(["$(", part]),
        }
    }
    Some(result)
}
