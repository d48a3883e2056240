//! Finds directories that a service of a compose file needs at its start, and cannot create.
//! `tests/live/start_directories.rs` checks the options with real processes.

use super::containers::{DescribedContainer, read_text};
use super::files_around::{any_file_around, is_script, is_yaml};
use super::service_directories::root_volume_at;
use crate::config::manifest::{
    ContainerFault, DerivedImage, Disk, FaultKind, contains_any, first_local_directory,
    is_only_for_root,
};
use crate::config::placeholder::has_placeholder;
use crate::config::{Config, Entry};
use crate::flink::catalogue::key_in_version;
use crate::flink::options::find_entry;
use crate::io::Bounds;
use std::path::Path;

const UPLOADS: &str = "web.upload.dir";

/// Of each group, a process uses the first option that is set.
const OF_BOTH: [&[&str]; 2] = [&["io.tmp.dirs"], &["blob.storage.directory"]];
const OF_JOB_MANAGER: [&[&str]; 2] = [
    &["process.jobmanager.working-dir"],
    &[UPLOADS, "web.tmpdir"],
];
const OF_TASK_MANAGER: [&[&str]; 2] = [
    &["process.taskmanager.working-dir"],
    &["taskmanager.state.local.root-dirs"],
];

/// One fault for each option whose directory one of the containers cannot create.
pub(super) fn unwritable_start_directories(
    containers: &[&DescribedContainer],
    config: &Config,
    bounds: &Bounds,
) -> Vec<ContainerFault> {
    let mut faults: Vec<ContainerFault> = Vec::new();
    for container in containers
        .iter()
        .filter(|container| container.role.is_some())
    {
        let own_options = if container.starts_job_manager() {
            OF_JOB_MANAGER
        } else {
            OF_TASK_MANAGER
        };

        let groups = OF_BOTH.into_iter().chain(own_options);
        for (entry, path) in groups.filter_map(|options| directory(container, config, options)) {
            if faults.iter().any(|fault| fault.place == entry.value_span) {
                continue;
            }

            let volume = root_volume_at(container, &path, bounds).cloned();
            let is_unwritable = volume.is_some() || is_for_root_in_image(container, &path);
            if is_unwritable && is_fully_described(container, bounds) {
                let option = entry.key.clone();
                let kind = FaultKind::UnwritableStartDirectory { option, volume };
                faults.push(ContainerFault::new(kind, entry.value_span));
            }
        }
    }
    faults
}

/// The entry that a container uses for a group of options, and the absolute path to which Flink writes.
fn directory<'a>(
    container: &DescribedContainer,
    config: &'a Config,
    options: &[&str],
) -> Option<(&'a Entry, String)> {
    let (version, _) = container.version()?;
    let mut keys = options
        .iter()
        .filter_map(|option| key_in_version(option, version));
    let (key, (index, _)) = keys.find_map(|key| Some((key, find_entry(key, config, version)?)))?;
    let entry = config.entries.get(index)?;

    // A command, or a variable for a mounted file, can set another directory.
    let value = entry.text();
    let is_name = |name: &str| name == entry.key || name == options[0];
    let mut others = container
        .arguments
        .iter()
        .chain(&container.variables.newer_properties);
    let is_replaced = others.any(|(name, other)| is_name(name) && *other != value)
        || container
            .variables
            .command
            .iter()
            .any(|word| word.contains(&entry.key));
    if is_replaced
        || entry.value_span.is_empty()
        || !value.starts_with('/')
        || has_placeholder(&value)
    {
        return None;
    }

    let below = if key == UPLOADS {
        "/flink-web-upload"
    } else {
        ""
    };
    Some((entry, first_local_directory(&value)? + below))
}

/// True for a path on no volume, at a place of Flink's own image where only root can write.
fn is_for_root_in_image(container: &DescribedContainer, path: &str) -> bool {
    let Some(process) = &container.process else {
        return false;
    };

    let top_directory = path.split('/').nth(1).unwrap_or("").to_lowercase();
    let derived = container.built_image.as_ref().and_then(DerivedImage::of);
    let keeps_owner = derived.is_some_and(|image| {
        image.shows_changes() && !image.mentions(&[&top_directory, "chmod", "chown", "usermod"])
    });

    (container.has_official_image || keeps_owner)
        && !process.is_prepared
        && !container.variables.has_entrypoint
        && container
            .image
            .as_ref()
            .is_some_and(|image| image.is_published() && image.runs_commands_as_flink())
        && container.user.runs_as_flink(container.image.as_ref())
        && is_only_for_root(path)
        && process.disk(path) == Disk::OfContainer
        && !process.has_unknown_mount()
}

/// False if the container can have volumes or options that fctl has not compared.
fn is_fully_described(container: &DescribedContainer, bounds: &Bounds) -> bool {
    let hides_something = |text: String| {
        text.contains("tmpfs") || container.mounts_options() && text.contains("env_file")
    };
    !read_text(&container.path).is_none_or(hides_something)
        && !container.may_have_other_volumes(bounds)
}

/// True if a compose file, or a file around it, names a directory for temporary files.
pub(super) fn may_move_tmp(compose_file: &Path, bounds: &Bounds) -> bool {
    let names_directory = |line: &str| {
        !line.trim_start().starts_with('#')
            && contains_any(line, &["tmp.dirs", "tmpdir", " dirs:", "working-dir"])
    };
    any_file_around(
        compose_file,
        bounds,
        |path| is_yaml(path) || is_script(path),
        |text| text.lines().any(names_directory),
    )
}
