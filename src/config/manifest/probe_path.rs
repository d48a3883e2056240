//! Finds probes that ask a JobManager for a path which it does not have.

use super::container_fault::ContainerFault;
use super::probe::{KINDS, WEB_PORT, port_number};
use super::workload_fault::WorkloadFault;
use crate::config::yaml::document::Part;

/// Paths that other servers have for probes. A JobManager answers each with 404.
pub const FOREIGN_PROBE_PATHS: [&str; 12] = [
    "actuator",
    "api",
    "health",
    "healthcheck",
    "healthz",
    "live",
    "liveness",
    "livez",
    "ping",
    "readiness",
    "ready",
    "readyz",
];

/// Reports the first probe that asks the REST API of a JobManager for such a path. `container` must
/// be the only one in its pod.
pub(super) fn unknown_probe_path(container: Part<'_>) -> Option<ContainerFault> {
    KINDS.into_iter().find_map(|probe| {
        let request = container.at(&[probe, "httpGet"])?;
        let path = request.get("path")?;
        let first_part = path
            .text()?
            .split(['/', '?'])
            .find(|part| !["", "v1"].contains(part))?;
        let port = port_number(container, request.get("port")?.text()?)?;

        (port == WEB_PORT
            && request.get("host").is_none()
            && FOREIGN_PROBE_PATHS.contains(&first_part))
        .then(|| {
            ContainerFault::of_workload(WorkloadFault::UnknownProbePath { probe }, path.span())
        })
    })
}
