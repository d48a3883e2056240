//! Adds to the services of a compose file what their Dockerfiles and the files around them say.

use super::containers::DescribedContainer;
use super::readers::find_service;
use super::s3_server::s3_fault;
use super::service_directories::unwritable_directories;
use super::start_directories::unwritable_start_directories;
use crate::config::NoteKind;
use crate::config::manifest::{
    ConfigSource, DerivedImage, EmbeddedConfig, Form, ImageMaker, Manifest, Role, contains_any,
};
use crate::io::ConfigFile;
use std::sync::Arc;

/// Adds what the files around a compose file say about its services.
pub(super) fn complete_services(
    file: &ConfigFile,
    manifest: &mut Manifest,
    is_flink_overridden: impl Fn() -> bool,
) {
    for inner in &mut manifest.inner {
        complete_processes(file, inner);
        add_start_directory_fault(file, inner);
        add_storage_faults(file, inner);

        let mut entries = inner.config.entries.iter();
        let has_uri = entries.any(|entry| entry.text().contains("://"));
        if inner.service().is_some() && has_uri && is_flink_overridden() {
            forget_plugins(inner);
        }

        let is_restarted = inner
            .started
            .processes
            .iter()
            .any(|p| p.is_restarted && p.role == Role::Application);
        inner.started.may_be_overridden = inner.service().is_some()
            && (is_restarted || depends_on_image_file(inner))
            && is_flink_overridden();
    }
}

/// True if a rule compares these options with the files of the image.
fn depends_on_image_file(inner: &EmbeddedConfig) -> bool {
    let mut keys = inner.config.entries.iter().map(|entry| &entry.key);
    let mut notes = inner.newer_config.iter().flat_map(|config| &config.notes);
    keys.any(|key| contains_any(key, &[".memory.", ".heap.", ".tmp.dirs"]))
        || notes.any(|note| matches!(note.kind, NoteKind::NestedInProperties(_)))
}

/// Adds the faults of the directories in the `FLINK_PROPERTIES` of a service.
fn add_storage_faults(file: &ConfigFile, inner: &mut EmbeddedConfig) {
    let mut processes = inner.started.processes.iter();
    let job_manager = processes.find(|process| process.is_job_manager());
    let service = job_manager.and_then(|process| process.service.as_deref());
    let container = service
        .or(inner.service())
        .and_then(|service| find_service(file, service));
    let Some(container) = container.filter(|_| inner.form == Form::Appended) else {
        return;
    };

    let (containers, config) = ([container.as_ref()], &inner.config);
    let faults = &mut inner.started.faults;
    faults.extend(s3_fault(&containers, config, &file.bounds));
    // The manifest has the faults of a process that the start script starts directly, unless the
    // image is a variable.
    let mut words = container.variables.command.iter();
    let calls_script = words.any(|word| word == "start-foreground");
    let mut makers = inner
        .started
        .processes
        .iter()
        .map(|process| process.image_maker);
    let has_variable_image =
        container.has_official_image && makers.any(|maker| maker != ImageMaker::Flink);
    if calls_script
        || has_variable_image
        || container.process.as_ref().is_none_or(|p| p.is_prepared)
    {
        faults.extend(unwritable_directories(&containers, config, &file.bounds));
    }
}

/// Adds a directory in `FLINK_PROPERTIES` without which one of the services does not start.
fn add_start_directory_fault(file: &ConfigFile, inner: &mut EmbeddedConfig) {
    if inner.form != Form::Appended {
        return;
    }

    let services = inner
        .started
        .processes
        .iter()
        .filter_map(|process| find_service(file, process.service.as_deref()?));
    // With another configuration file than that of the image, the variable can be without effect.
    let services: Vec<_> = services
        .filter(|c| !c.mounts_options() && c.variables.config_directory.is_none())
        .collect();
    let containers: Vec<_> = services.iter().map(AsRef::as_ref).collect();
    inner.started.faults.extend(unwritable_start_directories(
        &containers,
        &inner.config,
        &file.bounds,
    ));
}

/// Gives the processes what is known about their image from its Dockerfile, or from the file `.env`.
fn complete_processes(file: &ConfigFile, inner: &mut EmbeddedConfig) {
    for process in &mut inner.started.processes {
        let service = process.service.as_deref();
        let container = service.and_then(|service| find_service(file, service));
        let container = container.filter(|c| {
            c.is_built || !c.has_official_image || process.image_maker != ImageMaker::Flink
        });
        let Some((container, known)) = container
            .as_ref()
            .and_then(|c| Some((c, c.process.as_ref()?)))
        else {
            continue;
        };

        let process = Arc::make_mut(process);
        process.plugins.clone_from(&known.plugins);
        if !container.is_built {
            continue;
        }

        process.calls_itself = known.calls_itself;
        process.built_image.clone_from(&known.built_image);
        if let Some(image) = image_with_base_options(container)
            && !process.mounts_config()
            && !container.may_have_other_volumes(&file.bounds)
        {
            process.config_source = ConfigSource::Image;
            process.image_maker = ImageMaker::Flink;
            process.opens_packages |= image.may_change_jvm();
        }
    }
}

/// The built image of a service, if it has the same options of Flink as its base.
fn image_with_base_options(container: &DescribedContainer) -> Option<DerivedImage<'_>> {
    let image = DerivedImage::of(container.built_image.as_ref()?)?;
    let keeps_options = image.keeps_configuration()
        && !image.sets_heap()
        && container.config_files.is_empty()
        && !container.build.as_ref()?.has_unknown_args;
    keeps_options.then_some(image)
}

/// Another file can give the services another image, or further plugins.
fn forget_plugins(inner: &mut EmbeddedConfig) {
    for process in &mut inner.started.processes {
        Arc::make_mut(process).plugins = None;
    }
}
