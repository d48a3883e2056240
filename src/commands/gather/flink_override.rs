//! Decides whether an override file matters for a fault of Flink. Many such files only change a web
//! server or a database.

use super::containers::services_of;
use super::merged_compose::may_change_own_service;
use crate::config::manifest::{FaultKind, contains_any};
use crate::io::Bounds;
use std::path::Path;

/// True if only a change to a service of Flink can remove the fault.
pub(super) const fn is_only_about_flink(kind: &FaultKind) -> bool {
    matches!(
        kind,
        FaultKind::ClientAsJobManager { .. }
            | FaultKind::ClientWithoutAddress { .. }
            | FaultKind::ClientWithoutInterval { .. }
            | FaultKind::ClosedWebPort { .. }
            | FaultKind::EarlyHeartbeatTimeout(_)
            | FaultKind::GatewayWithoutAddress
            | FaultKind::NamelessJobManager { .. }
            | FaultKind::NoAddress { .. }
            | FaultKind::StrategyOfTaskManager { .. }
            | FaultKind::WrongContainer { .. }
    )
}

/// True if another file can change a service of Flink. An override file counts if it mentions Flink or
/// such a service, or if it reads a further file. `path` is the real path of the compose file.
pub(super) fn may_change_flink_service(path: &Path, bounds: &Bounds) -> bool {
    let services = services_of(path, bounds);
    let of_flink = services.iter().filter(|service| {
        service.role.is_some() || service.image.is_some() || service.has_official_image
    });
    let names: Vec<&str> = of_flink.map(|service| service.service.as_str()).collect();

    let concerns_flink = |text: &str| {
        contains_any(&text.to_lowercase(), &["extends", "flink", "include"])
            || contains_any(text, &names)
    };
    may_change_own_service(path, bounds, concerns_flink)
}
