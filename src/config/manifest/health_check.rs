//! Reads the health checks of a compose file, and the services that wait for them.

use super::compose_file::pairs;
use super::container_fault::{ContainerFault, FaultKind};
use super::probe::WEB_PORT;
use super::wait_condition::AwaitedCommand;
use super::wait_fault::HealthCheck;
use super::workload::list;
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::HashMap;

/// A longer test, in bytes, is not checked.
const LONGEST_TEST: usize = 2_000;

/// An unchecked fault for each service with a health check, or for which another one waits. `root`
/// is a compose file.
pub(super) fn unchecked_health(root: Part<'_>) -> Vec<ContainerFault> {
    let dependents = first_dependents(root);

    let complete = pairs(root, "services").filter(|(_, service)| service.get("extends").is_none());
    let faults = complete.filter_map(|(name, service)| {
        let dependent = dependents.get(name);
        let (commands, place) = match service.get("healthcheck") {
            Some(check) => {
                let test = check
                    .get("test")
                    .filter(|_| check.get("disable").is_none())?;
                let commands = AwaitedCommand::in_health_check(&test_words(check)?);
                (Some(commands), test.span())
            }
            None => (None, dependent?.1),
        };

        let kind = FaultKind::UncheckedHealth(Box::new(HealthCheck {
            service: name.to_owned(),
            commands,
            dependent: dependent.map(|(name, _)| (*name).to_owned()),
        }));
        Some(ContainerFault::new(kind, place))
    });
    faults.collect()
}

/// For each service, the first one that waits until it is healthy, and the place of the condition.
pub(super) fn first_dependents(root: Part<'_>) -> HashMap<&str, (&str, Span)> {
    let mut dependents = HashMap::new();
    for (name, service) in pairs(root, "services") {
        for (awaited, dependency) in pairs(service, "depends_on") {
            let is_required = dependency
                .get("required")
                .is_none_or(|required| required.text() == Some("true"));
            let condition = dependency
                .get("condition")
                .filter(|condition| is_required && condition.text() == Some("service_healthy"));
            if let Some(condition) = condition {
                dependents
                    .entry(awaited)
                    .or_insert((name, condition.span()));
            }
        }
    }
    dependents
}

/// The program and the arguments that Docker runs for a `healthcheck`.
pub(super) fn test_words(check: Part<'_>) -> Option<Vec<String>> {
    let items: Vec<&str> = match check.get("test")?.text() {
        Some(line) => vec!["CMD-SHELL", line],
        None => list(check, "test").map(Part::text).collect::<Option<_>>()?,
    };
    if items.iter().map(|item| item.len()).sum::<usize>() > LONGEST_TEST {
        return None;
    }

    let words = match &items[..] {
        ["CMD", words @ ..] => words.to_vec(),
        ["CMD-SHELL", line] => vec!["sh", "-c", line],
        _ => return None,
    };
    Some(words.into_iter().map(str::to_owned).collect())
}

/// The port of the host that leads to port 8081 of a service.
pub(super) fn published_web_port(service: Part<'_>) -> Option<u64> {
    list(service, "ports").find_map(|port| {
        let of_host = port.text()?.strip_suffix(&format!(":{WEB_PORT}"))?;
        of_host.rsplit(':').next()?.parse().ok()
    })
}
