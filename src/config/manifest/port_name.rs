//! The names of container ports that the API server refuses. Compared with kube-apiserver 1.34.

use super::container_fault::{ContainerFault, FaultKind};
use super::placed_text::PlacedText;
use super::workload::list;
use crate::config::yaml::document::Part;

/// The fault of the first port of a container whose name is refused.
pub(super) fn refused_port_name(container: Part<'_>) -> Option<ContainerFault> {
    let names = list(container, "ports").filter_map(|port| port.get("name"));
    let names = names
        .filter(|name| !name.is_null())
        .filter_map(PlacedText::of);
    // Another program replaces a placeholder.
    let is_literal = |name: &PlacedText| {
        !name.text.is_empty()
            && !name.text.contains(['$', '{', '<', '%', '@'])
            && !name.text.starts_with("__")
    };
    let names: Vec<PlacedText> = names.filter(is_literal).collect();

    names.iter().enumerate().find_map(|(index, name)| {
        let is_repeated = names[..index]
            .iter()
            .any(|earlier| earlier.text == name.text);
        let problem =
            problem_text(&name.text).or(is_repeated.then_some("is used twice in the container"))?;
        Some(ContainerFault::new(
            FaultKind::RefusedPortName { problem },
            name.span,
        ))
    })
}

/// `has more than 15 characters`. `None` for a name that is allowed.
fn problem_text(name: &str) -> Option<&'static str> {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if name.len() > 15 {
        Some("has more than 15 characters")
    } else if !name.chars().all(is_allowed) {
        Some("has other characters than a-z, 0-9 and `-`")
    } else if !name.contains(|c: char| c.is_ascii_lowercase()) {
        Some("has no letter")
    } else if name.split('-').any(str::is_empty) {
        Some("has a `-` at its start, at its end or beside another one")
    } else {
        None
    }
}
