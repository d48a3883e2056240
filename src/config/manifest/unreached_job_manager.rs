//! Finds TaskManagers of a compose file for which the address of the JobManager leads to no
//! container.
//!
//! Docker resolves only the names of containers that have a network in common with the caller.

use super::called_script::file_name;
use super::configured_container::{ConfiguredContainer, only_job_manager};
use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::{FlinkContainer, FlinkContainers};
use super::image::with_default_values;
use super::job_manager_address::written_address;
use super::leader_options::{ADDRESS, turns_on_ha};
use super::process::ImageMaker;
use super::workload::image_maker;

/// The faults of the TaskManagers in a file with at most one JobManager. The caller checks
/// whether the file is merged with others.
pub(super) fn unreached_job_manager(
    all: &[ConfiguredContainer<'_>],
    containers: &FlinkContainers,
) -> Vec<ContainerFault> {
    if containers.compose_file.has_unread_base() {
        return Vec::new();
    }
    let Some(job_manager) = only_job_manager(all) else {
        return Vec::from_iter(client_as_job_manager(all));
    };

    let task_managers = all.iter().filter(|c| c.is_task_manager());
    let faults = task_managers.filter_map(|&task_manager| {
        separate_networks(job_manager.container, task_manager)
            .filter(|_| !containers.compose_file.has_include)
            .or_else(|| name_on_host(job_manager.container, task_manager))
            .or_else(|| unknown_host(job_manager, task_manager, containers))
    });
    faults.collect()
}

/// Reports a service that a TaskManager calls, and that only runs `flink run`.
fn client_as_job_manager(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    if all.iter().any(ConfiguredContainer::is_job_manager) {
        return None;
    }

    let task_manager = *all.iter().find(|c| c.is_task_manager())?;
    let called = written_address(task_manager)?;
    let client = all
        .iter()
        .find(|c| c.container.name == called.text)?
        .container;
    let [program, action, ..] = &client.arguments[..] else {
        return None;
    };

    // With high availability, the TaskManager can find a JobManager outside of this file.
    let needs_address =
        task_manager.shows_options() && !turns_on_ha(|key| task_manager.option(key));
    let is_client = client.may_be_official()
        && client.entrypoint.is_empty()
        && file_name(&program.text) == "flink"
        && action.text == "run";
    let kind = FaultKind::ClientAsJobManager {
        service: called.text,
    };
    (needs_address && is_client).then(|| client.official_fault(kind, program.span))
}

/// Reports a TaskManager that calls the service of the JobManager from another network.
fn separate_networks(
    job_manager: &FlinkContainer,
    task_manager: ConfiguredContainer<'_>,
) -> Option<ContainerFault> {
    let called = written_address(task_manager).filter(|called| called.text == job_manager.name)?;
    let kind = FaultKind::SeparateNetworks {
        service: called.text,
        network: job_manager
            .networks
            .missing_in(&task_manager.container.networks)?,
    };
    Some(ContainerFault::new(kind, called.span))
}

/// Reports a TaskManager that calls the service of the JobManager from the network of the host.
fn name_on_host(
    job_manager: &FlinkContainer,
    task_manager: ConfiguredContainer<'_>,
) -> Option<ContainerFault> {
    let is_checked = task_manager.container.networks.has_names_of_host
        && !turns_on_ha(|key| task_manager.option(key));
    let called = written_address(task_manager).filter(|_| is_checked)?;
    let is_service =
        called.text == job_manager.name || job_manager.networks.other_names.contains(&called.text);
    let kind = FaultKind::NameOnHost { name: called.text };
    is_service.then(|| ContainerFault::new(kind, called.span))
}

/// Reports an address that is the name of no container.
fn unknown_host(
    job_manager: ConfiguredContainer<'_>,
    task_manager: ConfiguredContainer<'_>,
    containers: &FlinkContainers,
) -> Option<ContainerFault> {
    let container = task_manager.container;
    let default_image = with_default_values(&container.image.text);
    let is_official = container.is_built || image_maker(&default_image) == Some(ImageMaker::Flink);
    if !is_official
        || container.networks.names.is_none()
        || turns_on_ha(|key| task_manager.option(key))
    {
        return None;
    }

    // Options that the file does not show can turn high availability on. That does not help if the
    // JobManager has the same address, because it then announces this name.
    let called = written_address(task_manager)?;
    let is_address_of_both = written_address(job_manager)
        .is_some_and(|own| own.text == called.text)
        && [job_manager.container, container]
            .into_iter()
            .all(uses_written_address);
    if !is_address_of_both && !task_manager.shows_added_options() {
        return None;
    }

    let mut names = containers.host_names.iter();
    let is_known = names.any(|name| name.eq_ignore_ascii_case(&called.text) || name.contains('$'));
    // XF005 reports two different values of the option.
    let options = job_manager
        .option(ADDRESS)
        .zip(task_manager.option(ADDRESS));
    let is_reported = options.is_some_and(|(first, second)| first != second);
    if is_known || is_reported || may_lead_to(&called.text, job_manager.container) {
        return None;
    }

    let kind = FaultKind::UnknownHost {
        name: called.text,
        service: job_manager.container.name.clone(),
        is_address_of_both,
    };
    Some(container.official_fault(kind, called.span))
}

/// True if the start script can write the address into the configuration.
fn uses_written_address(container: &FlinkContainer) -> bool {
    !container.has_other_config
        && container.variable("FLINK_CONF_DIR").is_none()
        && !container
            .arguments
            .iter()
            .any(|word| word.text.contains('$'))
}

/// True for a name that Docker makes from that of a service, such as `shop-jobmanager-1` or
/// `shop_jobmanager`, and for one that can be a host. MA001 reports `localhost`.
pub(super) fn may_lead_to(name: &str, job_manager: &FlinkContainer) -> bool {
    let is_plain = name
        .chars()
        .all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
    let is_generated = name.ends_with(|c: char| c.is_ascii_digit())
        || name.ends_with(&format!("_{}", job_manager.name));
    let is_role = name.replace(['-', '_'], "").contains("jobmanager");
    let may_be_host = job_manager.networks.publishes_rpc_port && !is_role;
    !is_plain || is_generated || may_be_host || name == "localhost"
}
