//! Finds the name of a JobManager in a mounted file that no service of the compose file has.

use super::containers::{DescribedContainer, read_text, services_of};
use super::included_files::IncludingFile;
use super::merged_compose::may_get_more_services;
use crate::config::manifest::{ContainerFault, FaultKind, Role, contains_any, turns_on_ha};
use crate::config::{Config, Entry};
use crate::io::Bounds;

/// With these words, a container of a compose file can resolve names that the file does not have.
const OPEN_WORDS: [&str; 4] = ["external", "extends:", "network_mode", "dns"];

/// Checks the address in `config` for a container that gets the file unchanged.
pub(super) fn unknown_host(
    caller: &DescribedContainer,
    config: &Config,
    bounds: &Bounds,
) -> Option<ContainerFault> {
    let process = caller.process.as_ref()?;
    let is_checked = process.role == Role::TaskManager
        && process.shows_arguments
        && caller.has_official_image
        && !turns_on_ha(|key| config.get(key).map(Entry::text));
    let entry = config
        .get("jobmanager.rpc.address")
        .filter(|_| is_checked)?;

    // Any other name can be that of a host, or one that Docker makes: `shop-jobmanager-1`.
    let name = entry.text().trim().to_owned();
    let is_plain = name.chars().all(|c| c.is_ascii_lowercase() || c == '-');
    if !is_plain || !name.replace('-', "").ends_with("jobmanager") {
        return None;
    }

    let services = services_of(&caller.path, bounds);
    let mut host_names = services.iter().flat_map(|service| &service.host_names);
    let is_known = host_names.any(|known| known.eq_ignore_ascii_case(&name) || known.contains('$'));
    let compose_file = IncludingFile {
        text: &read_text(&caller.path)?,
        path: Some(&caller.path),
        bounds,
    };
    let is_open = contains_any(compose_file.text, &OPEN_WORDS) || compose_file.may_resolve(&name);
    if is_known || is_open || may_get_more_services(&caller.path, bounds) {
        return None;
    }

    let job_manager = services.iter().find(|c| c.starts_job_manager())?;
    let service = job_manager.service.clone();
    let kind = FaultKind::UnknownHost {
        name,
        service,
        is_address_of_both: false,
    };
    Some(ContainerFault::new(kind, entry.value_span))
}
