//! What is true for a ConfigMap and its workloads, whichever of several alternatives is applied.
//! People keep `jobmanager-ha.yaml` beside `jobmanager.yaml`, and two ConfigMaps with one name.

use super::called_script::file_name;
use super::container_fault::{ContainerFault, FaultKind};
use super::embedded_config::{EmbeddedConfig, Manifest};
use super::leader_options::turns_on_ha;
use super::related::{Located, ObjectIndex, Workload};
use std::sync::Arc;

/// Completes a ConfigMap of `file` if fctl cannot tell which of the workloads mount it.
pub(super) fn add_alternatives(
    inner: &mut EmbeddedConfig,
    workloads: &[&Located<Arc<Workload>>],
    file: &str,
    index: &ObjectIndex,
) {
    let job_managers: Vec<&Located<Arc<Workload>>> = workloads
        .iter()
        .copied()
        .filter(|found| found.item.process.is_job_manager())
        .collect();
    let known = &inner.started.processes;
    let knows_job_manager = known.iter().any(|process| process.is_job_manager());
    let knows_host = known.iter().any(|process| process.host.is_some());

    if !knows_job_manager && !job_managers.is_empty() {
        // A plugin is missing only if none of the JobManagers has it.
        let plugins: Option<Vec<Vec<String>>> = job_managers
            .iter()
            .map(|found| found.item.process.plugins.clone())
            .collect();
        inner.started.plugins = plugins.map(|lists| lists.concat());
    }

    if !knows_host {
        let fault = pod_address_without_ha(inner, &job_managers, file, index);
        inner.started.faults.extend(fault);
    }
}

/// Reports a JobManager that needs high availability and gets it from no ConfigMap. Of several
/// ConfigMaps with one name, only the first gets the fault.
fn pod_address_without_ha(
    inner: &EmbeddedConfig,
    job_managers: &[&Located<Arc<Workload>>],
    file: &str,
    index: &ObjectIndex,
) -> Option<ContainerFault> {
    let mut all = job_managers.iter();
    let job_manager = all.find(|found| lacks_ha(inner, &found.item, index))?;
    let mut namesakes = index.config_maps(&job_manager.item.config_map)?.iter();
    if namesakes.any(|other| *other.file < *file) {
        return None;
    }

    let address = inner.config.get("jobmanager.rpc.address")?;
    let is_alternative = |found: &&Located<Arc<Workload>>| {
        let process = &found.item.process;
        file_name(&found.file).contains("non-ha") && process.host.is_none() && !process.is_sample
    };
    let kind = FaultKind::PodAddressWithoutHa {
        file: file_name(&job_manager.file).to_owned(),
        has_alternative: job_managers.iter().any(is_alternative),
    };
    Some(ContainerFault::new(kind, address.value_span))
}

/// True if a JobManager announces the address of its pod, and nothing turns high availability on.
fn lacks_ha(inner: &EmbeddedConfig, job_manager: &Workload, index: &ObjectIndex) -> bool {
    let Workload {
        process,
        config_map,
        ..
    } = job_manager;
    let argument = |key: &str| {
        let mut properties = process.properties.iter();
        Some(
            properties
                .find(|property| property.key == key)?
                .value
                .clone(),
        )
    };
    let has_ha = turns_on_ha(argument)
        || turns_on_ha(|key| Some(inner.config.get(key)?.text()))
        || has_ha_in_config_map(config_map, index);
    let is_checked = process.shows_configuration() && !process.is_sample;
    !has_ha && process.announces_pod_address() && is_checked
}

/// Tells each `Job` whether a ConfigMap in another file gives its JobManager high availability.
pub(super) fn add_ha_of_config_maps(manifest: &mut Manifest, index: &ObjectIndex) {
    let configs = manifest.inner.iter_mut();
    for fault in configs.flat_map(|inner| &mut inner.started.faults) {
        if let FaultKind::CountedRestarts {
            has_ha,
            config_map: Some(name),
        } = &mut fault.kind
        {
            *has_ha |= has_ha_in_config_map(name, index);
        }
    }
}

/// True if one of the ConfigMaps with this name turns high availability on.
fn has_ha_in_config_map(name: &str, index: &ObjectIndex) -> bool {
    let mut files = index.config_map_files(name).iter();
    files.any(|file| file.has_ha())
}
