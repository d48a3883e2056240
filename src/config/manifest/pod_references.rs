//! Kubernetes replaces `$(NAME)` in a variable if an earlier variable or `envFrom` defines the name.

use super::process_variables::read_variables;
use crate::config::yaml::document::Part;

/// Writes `${NAME}` where the value of an option begins with a `$(NAME)` that Kubernetes may replace,
/// because the rules leave out such values. They still check `/data/$(NAME)`. All places stay the
/// same. `value` belongs to a variable of `container`.
pub(super) fn with_placeholders(value: Part<'_>, container: Part<'_>) -> Option<String> {
    let text = value.text().filter(|text| text.contains("$("))?;
    let mut earlier = read_variables(container.get("env"));
    earlier.truncate(earlier.iter().position(|other| other.node == value.id())?);

    let has_unseen_variables = container.get("envFrom").is_some();
    let is_unknown_value = |name: &str| {
        let variable = earlier.iter().rfind(|other| other.name == name);
        // The rules about addresses know `$(POD_IP)`.
        variable.map_or(has_unseen_variables && is_usual_name(name), |variable| {
            !variable.is_pod_address
        })
    };

    let lines = text.split_inclusive('\n').map(|line| {
        let name = leading_reference(line).filter(|name| is_unknown_value(name));
        name.map_or_else(
            || line.to_owned(),
            |name| line.replacen(&format!("$({name})"), &format!("${{{name}}}"), 1),
        )
    });
    Some(lines.collect())
}

/// `SIZE` for `key: $(SIZE)m`.
fn leading_reference(line: &str) -> Option<&str> {
    let (_, value) = line.split_once(':')?;
    let rest = value
        .trim_start_matches([' ', '"', '\''])
        .strip_prefix("$(")?;
    Some(rest.split_once(')')?.0)
}

/// False for a command of the shell, as in `$(nproc)`.
fn is_usual_name(name: &str) -> bool {
    name.chars()
        .all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
}
