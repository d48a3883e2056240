//! Reports the Services of the JobManager at the configurations of the TaskManagers that call them.

use super::container_directories::unmounted_directory;
use super::container_fault::ContainerFault;
use super::embedded_config::{EmbeddedConfig, Manifest};
use super::related::ObjectIndex;
use super::service::Network;
use super::service_fault::VisibleNetwork;
use super::started::UnconfiguredProcess;
use std::sync::Arc;

/// Adds a configuration for the first TaskManager that has no options and does not reach its
/// JobManager. `index` can contain the objects of the file itself.
pub fn add_callers(manifest: &mut Manifest, file: &str, index: &ObjectIndex) {
    let callers = std::mem::take(&mut manifest.callers);
    let Some(network) = visible_network(&manifest.network, file, index) else {
        return;
    };

    let found = callers.into_iter().find_map(|caller| {
        let fault = network.fault(caller.object.as_deref()?, &caller.process, None)?;
        Some(empty_config(caller, fault))
    });
    manifest.inner.extend(found);
}

impl Manifest {
    /// True if a TaskManager of the file has no options, but the address of its JobManager.
    pub fn has_callers(&self) -> bool {
        !self.callers.is_empty()
    }
}

/// Adds the faults of Services to the configurations whose TaskManagers call them, and missing
/// volumes of TaskManagers to the configuration of their JobManager.
pub(super) fn add_service_faults(manifest: &mut Manifest, file: &str, index: &ObjectIndex) {
    let Some(network) = visible_network(&manifest.network, file, index) else {
        return;
    };
    for inner in &mut manifest.inner {
        // Such a configuration was only made for its faults.
        if !inner.config.entries.is_empty() {
            let fault = network.fault_of_config(inner);
            inner.started.faults.extend(fault);
            let fault = unmounted_directory(inner, &network);
            inner.started.faults.extend(fault);
        }
    }
}

fn visible_network<'a>(
    own: &'a Network,
    file: &str,
    index: &'a ObjectIndex,
) -> Option<VisibleNetwork<'a>> {
    let others = index.networks.iter().filter(|found| *found.file != *file);
    let networks = others.map(|found| (&*found.file, &*found.item));
    VisibleNetwork::new(own, networks.collect(), index.knows_namespaces)
}

fn empty_config(caller: UnconfiguredProcess, fault: ContainerFault) -> EmbeddedConfig {
    let mut inner = EmbeddedConfig::without_options(caller.title);
    inner.started.faults = vec![fault];
    inner.started.processes = vec![Arc::new(caller.process)];
    EmbeddedConfig {
        object: caller.object,
        image: caller.image,
        ..inner
    }
}
