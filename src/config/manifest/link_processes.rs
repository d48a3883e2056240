//! Gives each process of a file its configuration.

use super::embedded_config::{EmbeddedConfig, Form, Manifest};
use super::important_options::shows_unused_config_map;
use super::process::{ConfigSource, ImageMaker};
use super::started::UnconfiguredProcess;
use crate::config::entries::Entry;
use std::collections::HashMap;
use std::sync::Arc;

/// Completes the configurations of a file with what its containers say. `text` is the whole file.
///
/// A process without a configuration of its own gets the ConfigMap that its container mounts. If
/// only its arguments set options, they become a configuration.
pub(super) fn link_processes(
    manifest: &mut Manifest,
    unconfigured: Vec<UnconfiguredProcess>,
    text: &str,
) {
    let variables = config_maps(manifest, |form| form == Form::Appended);
    let config_maps = config_maps(manifest, |form| matches!(form, Form::File(_)));
    let mounts_any = unconfigured.iter().any(|found| {
        found
            .process
            .config_map()
            .is_some_and(|name| config_maps.contains_key(name))
    });

    // People show a part of a cluster without its volumes.
    let may_omit_volumes = !mounts_any && !shows_unused_config_map(manifest);

    for found in unconfigured {
        let sets_options = !found.process.properties.is_empty()
            || found.process.image_maker == ImageMaker::Bitnami;
        let mut maps = config_maps.values();
        let has_image_file = found.process.config_source == ConfigSource::Image;
        let index = match found.process.config_map() {
            Some(name) if found.process.gets_file() => config_maps.get(name),
            Some(name) => variables.get(name),
            None if has_image_file && may_omit_volumes && config_maps.len() == 1 => maps.next(),
            None => None,
        };
        if let Some(index) = index {
            let started = &mut manifest.inner[*index].started;
            started
                .processes
                .push(Arc::new(found.process.with_config_map()));
        } else if sets_options && !found.is_configured {
            manifest.inner.push(arguments_config(found));
        } else if found.process.has_address() && !found.is_configured {
            manifest.callers.push(found);
        }
    }

    for inner in &mut manifest.inner {
        add_arguments(inner, text);
    }
}

/// The ConfigMaps with a configuration in a wanted form, by their names, as indexes of the configurations.
fn config_maps(manifest: &Manifest, is_wanted: fn(Form) -> bool) -> HashMap<String, usize> {
    let configs = manifest.inner.iter().enumerate();
    let maps = configs.filter_map(|(index, inner)| {
        let object = inner.object.as_ref()?;
        let is_config_map = is_wanted(inner.form) && object.kind == "ConfigMap";
        let name = object.name.as_ref().filter(|_| is_config_map)?;
        Some((name.text.clone(), index))
    });
    maps.collect()
}

/// A configuration that consists of the arguments of a container.
fn arguments_config(found: UnconfiguredProcess) -> EmbeddedConfig {
    let mut process = found.process;
    if process.config_source != ConfigSource::Image {
        // The ConfigMap is in another file.
        process.config_source = ConfigSource::Unseen;
    }
    let mut inner = EmbeddedConfig::without_options(format!("{}, arguments", found.title));
    inner.started.processes = vec![Arc::new(process)];
    EmbeddedConfig {
        form: Form::Appended,
        object: found.object,
        image: found.image,
        ..inner
    }
}

/// Adds the options that the arguments of the process set.
fn add_arguments(inner: &mut EmbeddedConfig, text: &str) {
    let Some(process) = inner.started.main_process() else {
        return;
    };

    let mut entries: Vec<Entry> = process.entries(text).collect();
    // In a file for all processes, `jobmanager.rpc.address` is what the TaskManagers use.
    if inner.form == Form::Appended {
        entries.extend(process.host_entry());
    }
    for config in std::iter::once(&mut inner.config).chain(&mut inner.newer_config) {
        config.entries.extend(entries.iter().cloned());
    }
}
