//! Faults that only show when the JobManager, the TaskManagers and the ConfigMaps are compared.

use super::arguments::Role;
use super::container_fault::ContainerFault;
use super::embedded_config::EmbeddedConfig;
use super::image::{ImageVersion, minor_release};
use super::important_options::{IMPORTANT_OPTIONS, first_set};
use super::process::ConfigSource;
use super::related::config_map_name;
use super::service::Pod;
use super::service_fault::VisibleNetwork;
use super::workload_fault::{PodFault, WorkloadFault};

/// Reports a ConfigMap with an important option, if the JobManager beside it starts with the file of
/// its image and lacks that option.
pub(super) fn unused_config_map(
    inner: &EmbeddedConfig,
    network: &VisibleNetwork<'_>,
) -> Option<ContainerFault> {
    let name = config_map_name(inner).filter(|_| inner.started.processes.is_empty())?;
    let job_managers: Vec<&Pod> = network.pods().filter(|pod| pod.is_job_manager()).collect();
    let has_image_file = |pod: &&Pod| {
        let mut processes = pod.process.iter();
        processes.any(|p| p.config_source == ConfigSource::Image && p.shows_arguments)
    };
    if job_managers.is_empty() || !job_managers.iter().all(has_image_file) {
        return None;
    }

    let is_set = |key: &&str| {
        let mut processes = job_managers.iter().flat_map(|pod| &pod.process);
        job_managers.iter().any(|pod| pod.properties.contains(key))
            || processes.any(|p| p.properties.iter().any(|property| property.key == *key))
    };
    let lost = IMPORTANT_OPTIONS
        .into_iter()
        .filter(|names| !names.iter().any(is_set));
    let entry = first_set(inner, lost)?;

    let fault = WorkloadFault::UnusedConfigMap {
        name: name.name,
        option: entry.key.clone(),
        has_whole_cluster: network.has_own_task_manager(),
    };
    let place = inner.object.as_ref()?.name.as_ref()?.span;
    Some(ContainerFault::of_workload(fault, place))
}

/// Reports a pod whose ConfigMap does not exist, if a configuration of Flink with another name is
/// unused.
pub(super) fn missing_config_map(
    pod: &Pod,
    network: &VisibleNetwork<'_>,
) -> Option<ContainerFault> {
    fn config_map_of(pod: &Pod) -> Option<&String> {
        match &pod.process.as_ref()?.config_source {
            ConfigSource::ConfigMap(name) => Some(name),
            _ => None,
        }
    }

    let is_in_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c);
    let wanted = config_map_of(pod).filter(|name| name.chars().all(is_in_name))?;
    if network
        .config_maps()
        .any(|map| map.name.name == *wanted || !map.name.name.chars().all(is_in_name))
    {
        return None;
    }

    let existing = network.config_maps().find(|map| {
        let is_for_flink = |key: &String| {
            key == "flink-conf.yaml" || key == "config.yaml" && map.name.name.contains("flink")
        };
        // The other role can have the right name.
        let mut same_role = network.pods().filter(|other| other.role() == pod.role());
        map.keys.iter().any(is_for_flink)
            && !map.name.name.contains("operator")
            && map.name.may_share_namespace(&pod.name)
            && !same_role.any(|other| config_map_of(other) == Some(&map.name.name))
    })?;
    let fault = WorkloadFault::MissingConfigMap {
        wanted: wanted.clone(),
        existing: existing.name.name.clone(),
    };
    Some(ContainerFault::of_workload(
        fault,
        pod.object.name.as_ref()?.span,
    ))
}

/// The ServiceAccount of a process, which the caller looks for. Beside several JobManagers, the pod
/// can be an unused alternative.
pub(super) fn missing_account(pod: &Pod, network: &VisibleNetwork<'_>) -> Option<ContainerFault> {
    let account = pod.service_account.as_ref().filter(|account| {
        pod.process.is_some() && !["", "default", "null"].contains(&&*account.text)
    })?;
    let mut job_managers = network.pods().filter(|other| other.is_job_manager());
    let job_manager = job_managers
        .next()
        .filter(|_| job_managers.next().is_none())?;
    let is_reported_there = !pod.is_job_manager()
        && job_manager
            .service_account
            .as_ref()
            .is_some_and(|other| other.text == account.text);

    let fault = WorkloadFault::MissingAccount {
        name: account.text.clone(),
        namespace: pod.name.namespace.clone(),
    };
    (!is_reported_there).then(|| ContainerFault::of_workload(fault, account.span))
}

/// Reports several replicas of a JobManager that has the options of its image.
pub(super) fn replicas_without_ha(pod: &Pod) -> Option<ContainerFault> {
    let process = pod.process.as_ref().filter(|_| {
        pod.is_job_manager() && pod.options.as_ref().is_some_and(|options| !options.has_ha)
    })?;
    let count = Some(process.replica_count()).filter(|count| *count > 1)?;
    Some(pod.fault(
        PodFault::Replicas {
            count,
            role: process.role,
        },
        process.replicas.as_ref()?.span,
    ))
}

/// Reports a JobManager with a number of slots, if no TaskManager around it has one.
pub(super) fn slots_of_job_manager(
    pod: &Pod,
    network: &VisibleNetwork<'_>,
) -> Option<ContainerFault> {
    let slots = pod.options.as_ref()?.slots.as_ref()?;
    let has_several = slots.text.parse().is_ok_and(|count: u32| count > 1);

    let lacks_slots = |other: &Pod| {
        other.own_image == pod.own_image
            && other
                .options
                .as_ref()
                .is_some_and(|options| options.slots.is_none() && !options.has_slots_variable)
    };
    let task_managers = || {
        network
            .pods()
            .filter(|other| other.role() == Some(Role::TaskManager))
    };
    let task_manager = task_managers().next()?.name.name.clone();
    (pod.is_job_manager()
        && has_several
        && pod.own_image.is_none()
        && task_managers().all(lacks_slots))
    .then(|| pod.fault(PodFault::SlotsOfJobManager { task_manager }, slots.span))
}

/// Reports a TaskManager if each JobManager around it has an image of the Flink project whose version
/// does not fit.
pub(super) fn other_version(pod: &Pod, network: &VisibleNetwork<'_>) -> Option<ContainerFault> {
    let (own, place) = pod.official_image.as_ref()?;
    if pod.role() != Some(Role::TaskManager) {
        return None;
    }

    // A pod with a script of its own can be the JobManager, too.
    let others = network
        .pods()
        .filter(|other| other.is_of_flink && other.name.may_share_namespace(&pod.name));
    let candidates = others.filter(|other| other.role() != Some(Role::TaskManager));
    let mut job_manager = None;
    for candidate in candidates {
        let (image, _) = candidate.official_image.as_ref()?;
        if rpc_generation(own) == rpc_generation(image) {
            return None;
        }
        job_manager = job_manager.or(candidate.is_job_manager().then_some(image));
    }

    let fault = WorkloadFault::OtherVersion {
        job_manager: job_manager?.image.clone(),
        task_manager: own.image.clone(),
    };
    Some(ContainerFault::of_workload(fault, *place))
}

/// Flink 1.18 replaced Akka by Pekko, and Flink 2 changed the messages between the processes. A
/// TaskManager does not register across these steps. One of 1.20 registers at a JobManager of 1.19.
pub fn rpc_generation(image: &ImageVersion) -> u8 {
    match minor_release(&image.release) {
        Some(release) if release < (1, 18) => 0,
        Some((1, _)) => 1,
        _ => 2,
    }
}
