//! Finds probes that ask a JobManager for a path which it does not have.

use super::container_fault::ContainerFault;
use super::probe::{KINDS, WEB_PORT, port_number};
use super::wait_condition::AwaitedCommand;
use super::workload::list;
use super::workload_fault::WorkloadFault;
use crate::config::masters::is_loopback;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// Paths that other servers have for probes. A JobManager answers each with 404.
pub const FOREIGN_PROBE_PATHS: [&str; 14] = [
    "actuator",
    "api",
    "health",
    "healthcheck",
    "healthz",
    "live",
    "liveness",
    "livez",
    "metrics",
    "ping",
    "readiness",
    "ready",
    "readyz",
    "status",
];

/// The first part of a path, if it is one of [`FOREIGN_PROBE_PATHS`].
pub fn foreign_path(path: &str) -> Option<&'static str> {
    let mut parts = path.split(['/', '?']);
    let first = parts.find(|part| !["", "v1"].contains(part))?;
    FOREIGN_PROBE_PATHS.into_iter().find(|name| *name == first)
}

/// Reports the first probe that asks the REST API of a JobManager for such a path. `container` must
/// be the only one in its pod.
pub(super) fn unknown_probe_path(container: Part<'_>) -> Option<ContainerFault> {
    KINDS.into_iter().find_map(|probe| {
        let check = container.get(probe)?;
        let place = path_of_request(container, check).or_else(|| path_in_command(check))?;
        let fault = WorkloadFault::UnknownProbePath { probe };
        Some(ContainerFault::of_workload(fault, place))
    })
}

fn path_of_request(container: Part<'_>, probe: Part<'_>) -> Option<Span> {
    let request = probe.get("httpGet")?;
    let path = request.get("path")?;
    foreign_path(path.text()?)?;

    let port = port_number(container, request.get("port")?.text()?)?;
    (port == WEB_PORT && request.get("host").is_none()).then(|| path.span())
}

/// The place of the word with the address, if `curl --fail` or `wget` asks for a foreign path.
fn path_in_command(probe: Part<'_>) -> Option<Span> {
    let items: Vec<Part<'_>> = list(probe.get("exec")?, "command").collect();
    let words = items.iter().map(|item| item.text().map(str::to_owned));
    let words: Vec<String> = words.collect::<Option<_>>()?;

    let commands = AwaitedCommand::in_health_check(&words);
    let mut requests = commands.iter().filter_map(AwaitedCommand::request);
    let request = requests.find(|request| {
        is_loopback(request.host)
            && request.port == WEB_PORT
            && request.fails_with_404
            && foreign_path(request.path).is_some()
    })?;

    let address = format!(":{WEB_PORT}/{}", request.path);
    let index = words.iter().position(|word| word.contains(&address))?;
    Some(items[index].span())
}
