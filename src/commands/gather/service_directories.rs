//! Compares the local directories in a configuration with the volumes of the services that get it.

use super::containers::{DescribedContainer, read_text, services_of};
use super::created_paths::{changes_permissions, is_created_by_docker, is_given_to_flink};
use super::files_around::{any_file_around, is_yaml};
use super::merged_compose::{may_be_overridden, may_get_more_services};
use crate::config::dockerfile::GivenFile;
use crate::config::manifest::{
    ContainerFault, DIRECTORY_OPTIONS, FaultKind, HA_DIRECTORY, LOCAL_DIRECTORIES, Role,
    contains_any, file_name, first_local_directory, ha_path, is_host_directory, path_of_file_uri,
    turns_on_ha,
};
use crate::config::{Config, Entry};
use crate::io::Bounds;
use std::path::Path;

/// A directory in the file system of a container, with the option that names it.
struct LocalDirectory<'a> {
    entry: &'a Entry,
    path: String,
}

impl<'a> LocalDirectory<'a> {
    /// `None` also for an option from another file, where it is reported.
    fn of(config: &'a Config, key: &str, path_of: fn(&str) -> Option<String>) -> Option<Self> {
        let entry = config
            .get(key)
            .filter(|entry| !entry.value_span.is_empty())?;
        let path = path_of(entry.text().trim())?;
        Some(Self { entry, path })
    }
}

/// The deepest of the volumes that contain a directory.
pub(super) fn volume_at<'a>(volumes: &'a [GivenFile], path: &str) -> Option<&'a GivenFile> {
    let containing = volumes.iter().filter(|volume| {
        let rest = path.strip_prefix(&volume.target);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    });
    containing.max_by_key(|volume| volume.target.len())
}

fn state_directories(config: &Config) -> impl Iterator<Item = LocalDirectory<'_>> {
    let keys = DIRECTORY_OPTIONS.into_iter();
    keys.filter_map(|key| LocalDirectory::of(config, key, path_of_file_uri))
}

impl DescribedContainer {
    pub(super) fn starts_job_manager(&self) -> bool {
        self.role.is_some_and(|role| role != Role::TaskManager)
    }

    pub(super) fn starts_task_manager(&self) -> bool {
        self.role == Some(Role::TaskManager)
    }

    /// True if a volume can replace the configuration file of the image.
    pub(super) fn mounts_options(&self) -> bool {
        let mut targets = self.volumes.iter().map(|volume| &volume.target);
        targets.any(|target| target.starts_with("/opt/flink/conf") && !target.contains("log"))
    }

    /// Equal for two containers that see the same files in a directory. `None` for the container's own disk.
    pub(super) fn place_of(&self, path: &str) -> Option<String> {
        let volume = volume_at(&self.volumes, path)?;
        let source = volume.source.trim_start_matches("./").trim_end_matches('/');
        Some(format!("{source}{}", &path[volume.target.len()..]))
    }

    /// True if a service can have volumes that its compose file does not list for it.
    pub(super) fn may_have_other_volumes(&self, bounds: &Bounds) -> bool {
        let hides_volumes = |text: String| {
            // Any other volume with `driver_opts` can be a directory of the host.
            let in_memory = text
                .lines()
                .filter(|line| line.contains("device:") && line.contains("tmpfs"));
            contains_any(&text, &["volumes_from", "extends:"])
                || text.matches("driver_opts").count() > in_memory.count()
        };
        self.volumes
            .iter()
            .any(|volume| volume.target.contains('$'))
            || read_text(&self.path).is_none_or(hides_volumes)
            || may_be_overridden(&self.path, bounds)
    }
}

/// The directories on volumes that Docker creates for root: the first of the JobManager, and the one for
/// the state of running jobs.
pub(super) fn unwritable_directories(
    containers: &[&DescribedContainer],
    config: &Config,
    bounds: &Bounds,
) -> Vec<ContainerFault> {
    let fault_of = |directory: LocalDirectory<'_>, uses_it: fn(&DescribedContainer) -> bool| {
        let mut users = containers.iter().filter(|container| uses_it(container));
        let LocalDirectory { entry, path } = &directory;
        let kind = users.find_map(|user| directory_for_root(user, &entry.key, path, bounds))?;
        Some(ContainerFault::new(kind, entry.value_span))
    };

    let has_ha = turns_on_ha(|key| config.get(key).map(Entry::text));
    let for_ha = LocalDirectory::of(config, HA_DIRECTORY, ha_path).filter(|_| has_ha);
    let mut directories = for_ha.into_iter().chain(state_directories(config));
    let of_job_manager = directories
        .find_map(|directory| fault_of(directory, DescribedContainer::starts_job_manager));

    let local = LocalDirectory::of(config, LOCAL_DIRECTORIES, first_local_directory);
    let of_task_manager =
        local.and_then(|directory| fault_of(directory, DescribedContainer::starts_task_manager));
    of_job_manager.into_iter().chain(of_task_manager).collect()
}

/// Reports the directory of an option, if it is on a volume that Docker creates for root.
pub(super) fn directory_for_root(
    container: &DescribedContainer,
    option: &str,
    path: &str,
    bounds: &Bounds,
) -> Option<FaultKind> {
    let volume = root_volume_at(container, path, bounds)?;
    Some(FaultKind::UnwritableDirectory {
        option: option.to_owned(),
        mount_path: volume.target.clone(),
        volume: volume.source.clone(),
        is_host_directory: is_host_directory(&volume.source),
    })
}

/// The volume with a directory, if Docker creates it for root.
pub(super) fn root_volume_at<'a>(
    container: &'a DescribedContainer,
    path: &str,
    bounds: &Bounds,
) -> Option<&'a GivenFile> {
    volume_at(&container.volumes, path).filter(|volume| {
        container.root_volumes.contains(volume)
            && belongs_to_root(&container.path, &volume.source, bounds)
    })
}

/// True if Docker creates a volume or a directory of the host, and no other file changes its owner.
pub(super) fn belongs_to_root(compose_file: &Path, volume: &str, bounds: &Bounds) -> bool {
    let is_new = if is_host_directory(volume) {
        is_created_by_docker(compose_file, volume, bounds)
    } else {
        !is_for_podman(compose_file) && !is_volume_given_to_flink(compose_file, volume, bounds)
    };

    let is_other_yaml = |other: &Path| other != compose_file && is_yaml(other);
    let changes_owner = |text: &str| {
        let name = file_name(volume.trim_end_matches('/'));
        let mut words = text.split(|c: char| !c.is_alphanumeric() && !"-._".contains(c));
        words.any(|word| word == name) && text.lines().any(changes_permissions)
    };
    is_new
        && !(any_file_around(compose_file, bounds, is_other_yaml, changes_owner)
            && may_get_more_services(compose_file, bounds))
}

/// True if a `chown` behind `docker exec` names a place at which the named volume is mounted.
fn is_volume_given_to_flink(compose_file: &Path, volume: &str, bounds: &Bounds) -> bool {
    let services = services_of(compose_file, bounds);
    let mounts = services.iter().flat_map(|service| &service.volumes);
    let targets: Vec<&Path> = mounts
        .filter(|mount| mount.source == volume)
        .map(|mount| Path::new(&mount.target))
        .collect();

    is_given_to_flink(compose_file, bounds, |line| {
        let mut words = line.split([' ', '"', '\'', '`', ';']);
        words.any(|word| targets.contains(&Path::new(word)))
    })
}

/// True for `podman-compose.yml`. Podman gives a new named volume to the user of the container (see
/// `fixVolumePermissions` in its source), and podman-compose splits commands in another way.
pub(super) fn is_for_podman(compose_file: &Path) -> bool {
    let name = compose_file.file_name().unwrap_or_default();
    name.to_string_lossy().contains("podman")
}

/// Reports the first directory that the JobManager has on a volume, and a TaskManager of the same compose
/// file elsewhere. `readers` get the configuration.
pub(super) fn unshared_directory(
    readers: &[&DescribedContainer],
    config: &Config,
    bounds: &Bounds,
) -> Option<ContainerFault> {
    let job_manager = readers.iter().find(|reader| reader.starts_job_manager())?;
    state_directories(config).next()?;
    let services = services_of(&job_manager.path, bounds);
    if services.iter().filter(|c| c.starts_job_manager()).count() != 1 {
        return None;
    }

    // HA007 checks the disks of the known processes that read the file.
    let is_known_reader = |service: &DescribedContainer| {
        let mut known = readers.iter().filter(|reader| reader.process.is_some());
        job_manager.process.is_some() && known.any(|reader| reader.service == service.service)
    };
    let fault = state_directories(config).find_map(|directory| {
        let own_place = job_manager
            .place_of(&directory.path)
            .filter(|place| !place.contains('$'))?;
        let mut task_managers = services.iter().filter(|c| c.starts_task_manager());
        let other = task_managers.find(|other| match other.place_of(&directory.path) {
            Some(place) => place != own_place && !place.contains('$'),
            None => !is_known_reader(other),
        })?;

        let kind = FaultKind::UnsharedDirectory {
            option: directory.entry.key.clone(),
            path: directory.path,
            other_container: other.service.clone(),
        };
        Some(ContainerFault::new(kind, directory.entry.value_span))
    })?;

    (!job_manager.may_have_other_volumes(bounds)).then_some(fault)
}
