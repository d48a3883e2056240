//! Compares the variables of containers that have no effect with the ConfigMap that they mount.

use super::config_map_file::ConfigMapFile;
use super::container_fault::{ContainerFault, FaultKind, OptionPlace};
use super::embedded_config::Manifest;
use super::related::{ObjectIndex, config_map_name};
use super::unread_variables::equivalent_options;
use std::collections::HashSet;
use std::sync::Arc;

/// Forgets the variables without an effect that nobody misses, because the mounted file sets the same.
pub(super) fn forget_repeated_variables(manifest: &mut Manifest, index: &ObjectIndex) {
    let own_files: Vec<_> = manifest
        .inner
        .iter()
        .filter_map(ConfigMapFile::of)
        .collect();
    let own_files: Vec<Arc<ConfigMapFile>> = own_files.into_iter().map(Arc::new).collect();
    let files_of = |config_map: &str| -> Vec<Arc<ConfigMapFile>> {
        let others = index.config_map_files(config_map);
        let own = own_files
            .iter()
            .filter(|file| file.config_map == config_map);
        own.chain(others).cloned().collect()
    };

    for inner in &mut manifest.inner {
        if let Some(config_map) = &inner.started.ignored_for {
            let files = files_of(config_map);
            let is_repeated =
                !files.is_empty() && files.iter().all(|file| file.contains_all(inner));
            inner.started.is_ignored &= !is_repeated;
        }

        let is_missed = |fault: &ContainerFault| {
            let FaultKind::UnreadVariable {
                option,
                place: OptionPlace::ConfigMap(config_map),
                ..
            } = &fault.kind
            else {
                return true;
            };
            let files = files_of(config_map);
            let is_set = |name: &String| files.iter().any(|file| file.options.contains_key(name));
            !equivalent_options(option).iter().any(is_set)
        };
        inner.started.faults.retain(is_missed);
    }
}

/// Notes for each `FLINK_PROPERTIES` without effect whether several JobManagers mount its ConfigMap.
pub(super) fn note_shared_config_maps(manifest: &mut Manifest, index: &ObjectIndex) {
    let shared_in_file: HashSet<String> = manifest
        .inner
        .iter()
        .filter(|inner| inner.started.job_manager_count() > 1)
        .filter_map(|inner| Some(config_map_name(inner)?.name))
        .collect();

    // Workloads with one name are alternatives.
    let is_shared = |config_map: &String| {
        let workloads = index.workloads(config_map).into_iter().flatten();
        let job_managers = workloads.filter(|found| found.item.process.is_job_manager());
        let names: HashSet<&String> = job_managers.map(|found| &found.item.object.name).collect();
        names.len() > 1 || shared_in_file.contains(config_map)
    };

    for inner in &mut manifest.inner {
        inner.started.shares_config_map = inner.started.ignored_for.as_ref().is_some_and(is_shared);
    }
}
