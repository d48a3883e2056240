//! Finds volumes on which Flink cannot write its checkpoints.
//!
//! Docker gives a new named volume to root, unless the image has a directory at its place, and creates a
//! missing directory of the host as root. The images run Flink as the user `flink`.

use super::configured_container::ConfiguredContainer;
use super::container_directories::{DIRECTORY_OPTIONS, local_path, option_place, path_of_file_uri};
use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::FlinkContainer;
use super::leader_options::turns_on_ha;
use super::mounted_volume::MountedVolume;
use crate::config::dockerfile::GivenFile;
use std::collections::HashSet;
use std::path::Path;

/// Where TaskManagers keep the state of running jobs.
pub const LOCAL_DIRECTORIES: &str = "state.backend.rocksdb.localdir";

/// The default of `io.tmp.dirs`. In the images, this property of Java is `/tmp`.
pub const JAVA_TMP: &str = "java.io.tmpdir";

/// Where JobManagers with high availability keep their jobs.
pub const HA_DIRECTORY: &str = "high-availability.storageDir";

/// The local directory in the value of [`HA_DIRECTORY`], which needs no scheme.
pub fn ha_path(value: &str) -> Option<String> {
    let scheme = if value.starts_with('/') { "file:" } else { "" };
    path_of_file_uri(&format!("{scheme}{value}"))
}

/// The first directory in the value of [`LOCAL_DIRECTORIES`], if it is absolute.
pub fn first_local_directory(value: &str) -> Option<String> {
    let first = value.split([',', ':']).find(|text| text.contains('/'))?;
    let path = first.trim().trim_end_matches('/');
    let is_absolute = path.starts_with('/') && !path.contains('$');
    is_absolute.then(|| format!("/{}", path.trim_start_matches('/')))
}

/// Directories of the images to which the user `flink` can write. A volume there belongs to that user.
const WRITABLE: [&str; 12] = [
    "/tmp",
    "/var/tmp",
    "/opt/flink",
    "/opt/flink/bin",
    "/opt/flink/conf",
    "/opt/flink/examples",
    "/opt/flink/lib",
    "/opt/flink/licenses",
    "/opt/flink/log",
    "/opt/flink/opt",
    "/opt/flink/plugins",
    "/dev/shm",
];

/// In Flink's images, the user `flink` can write only below these directories.
const WRITABLE_TREES: [&str; 6] = [
    "/dev",
    "/opt/flink",
    "/run/lock",
    "/tmp",
    "/var/lock",
    "/var/tmp",
];

/// True if only root can create a directory at this path of Flink's images.
pub fn is_only_for_root(path: &str) -> bool {
    !WRITABLE_TREES
        .iter()
        .any(|directory| Path::new(path).starts_with(directory))
}

/// True for a path at which Flink could write, and at which its images are known to have nothing.
pub fn is_missing_in_image(path: &str) -> bool {
    const KNOWN_DIRECTORIES: [&str; 4] = ["/opt/flink", "/opt/flink/log", "/tmp", "/var/tmp"];

    let is_in = |list: &[&str], path: &Path| list.iter().any(|known| path == Path::new(known));
    Path::new(path).ancestors().any(|part| {
        let parent = part.parent().unwrap_or(part);
        is_in(&KNOWN_DIRECTORIES, parent) && !is_in(&WRITABLE, part)
    })
}

/// True for a directory beside the compose file. Only such a path means the same directory on each host.
pub fn is_host_directory(source: &str) -> bool {
    source == "." || source.starts_with("./") || source.starts_with("../")
}

/// A volume that Docker creates for root, unless it exists. `None` for another one. `other_volumes` are
/// those that another program may prepare.
pub(super) fn root_volume(
    volume: &MountedVolume,
    other_volumes: &HashSet<String>,
) -> Option<GivenFile> {
    let mount_path = volume.path.trim_end_matches('/');
    let source = volume.source.as_deref()?;
    let is_named = !source.contains(['/', '.', '~', '$', '\\']);
    let is_for_root = is_host_directory(source) || is_named && !WRITABLE.contains(&mount_path);

    // Many programs mount the whole checkout only to read it.
    let parents = source
        .match_indices('/')
        .map(|(end, _)| &source[..end])
        .filter(|parent| !parent.ends_with('.'));
    let may_be_prepared = parents
        .chain([source])
        .any(|path| other_volumes.contains(path));
    (is_for_root && !may_be_prepared).then(|| GivenFile {
        source: source.to_owned(),
        target: mount_path.to_owned(),
        is_read_only: false,
    })
}

/// Checks the volumes with the directories that a process creates for each job. `other_volumes` are those
/// that another program may prepare.
pub(super) fn unwritable_directory(
    configured: ConfiguredContainer<'_>,
    other_volumes: &HashSet<String>,
) -> Option<ContainerFault> {
    let container = configured.container;
    if !starts_unprepared_as_flink(container) {
        return None;
    }

    let options = if configured.is_job_manager() {
        [&[HA_DIRECTORY][..], &DIRECTORY_OPTIONS].concat()
    } else {
        vec![LOCAL_DIRECTORIES]
    };
    let has_ha = turns_on_ha(|key| configured.option(key));
    options.into_iter().find_map(|option| {
        let path = match option {
            LOCAL_DIRECTORIES => first_local_directory(&configured.option(option)?)?,
            HA_DIRECTORY => ha_path(&configured.option(option).filter(|_| has_ha)?)?,
            _ => local_path(configured, option)?,
        };
        let volume = root_volume(container.volume_at(&path)?, other_volumes)?;
        let kind = FaultKind::UnwritableDirectory {
            option: option.to_owned(),
            mount_path: volume.target,
            is_host_directory: is_host_directory(&volume.source),
            volume: volume.source,
        };
        let place = option_place(configured, option).unwrap_or_else(|| container.start_place());
        Some(container.official_fault(kind, place))
    })
}

/// Reports a directory of the host at `/tmp`. The caller checks that the directory is missing, and
/// that no file names another place for temporary files.
pub(super) fn unwritable_tmp(
    container: &FlinkContainer,
    other_volumes: &HashSet<String>,
) -> Option<ContainerFault> {
    if !starts_unprepared_as_flink(container) || container.has_unseen_variables {
        return None;
    }

    let mount = container.volume_at("/tmp")?;
    let volume = root_volume(mount, other_volumes)?;
    let kind = FaultKind::UnwritableStartDirectory {
        option: JAVA_TMP.to_owned(),
        volume: Some(volume),
    };
    Some(container.official_fault(kind, mount.place))
}

/// True for a service that starts its process as the user `flink`, without another command before it.
fn starts_unprepared_as_flink(container: &FlinkContainer) -> bool {
    let is_checked = container.may_be_official()
        && container.is_service()
        && container.user.runs_as_flink(container.pulled_version());
    // With one of Flink's scripts as the command, the image decides about the user. The caller checks that.
    let mut words = container.entrypoint.iter().chain(&container.arguments);
    let calls_script = words.any(|word| word.text == "start-foreground");

    is_checked
        && !calls_script
        && container
            .process
            .as_ref()
            .is_some_and(|process| !process.is_prepared)
}
