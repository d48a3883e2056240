//! The containers that read a plain configuration file, and what they add to it.

use super::containers::{
    CONFIG_NAMES, DescribedContainer, MISSPELT_NAME, MountedFile, around, config_names,
};
use super::embedded_version::{LATEST_IMAGE, NAME_A_VERSION};
use super::merged_compose::{may_be_overridden, may_get_more_services};
use super::mount_advice::{how_to_rename_text, how_to_use_text};
use super::one_sided_file::one_sided_option;
use super::s3_server::s3_fault;
use super::service_directories::{unshared_directory, unwritable_directories};
use super::start_directories::unwritable_start_directories;
use super::unknown_host::unknown_host;
use crate::config::decode;
use crate::config::manifest::{
    ContainerFault, FaultKind, FlinkProcess, ImageVersion, LOG_FILES, Role, turns_on_ha,
};
use crate::config::masters::is_loopback;
use crate::config::{self, Config, Entry, Reader};
use crate::flink::image_release::{detected_version, named_version};
use crate::flink::target::{Choice, Completeness, FactSource, FileName, FileRole, Target};
use crate::flink::{Version, java};
use crate::io::{Bounds, ConfigFile};
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

pub(super) const RPC_ADDRESS: &str = "jobmanager.rpc.address";

/// A container that gets a configuration file.
struct FileReader {
    container: Rc<DescribedContainer>,
    file: MountedFile,
}

/// The containers that get a configuration file. Empty if no compose file and no Dockerfile mentions it.
#[derive(Default)]
pub(super) struct FileReaders {
    readers: Vec<FileReader>,
    /// The containers that get it at a place where Flink does not look, if there are no readers.
    misplaced: Vec<FileReader>,
    /// The path of the file without links. `None` if fctl did not look for containers.
    pub(super) real_path: Option<PathBuf>,
}

/// The options that the containers add to a file.
#[derive(Debug, Default)]
pub(super) struct AddedOptions {
    pub(super) options: Vec<(String, String)>,
    /// A part if the containers set an option differently. It is left out.
    pub(super) completeness: Completeness,
}

impl FileReaders {
    /// `path` is the file. Standard input has none, and a Flink installation is used as it is.
    pub(super) fn of(path: Option<&Path>, file: &ConfigFile) -> Self {
        let real_path = path.and_then(|path| file.bounds.real_path(path));
        let Some(real_path) = real_path.filter(|_| file.beside.home.is_none()) else {
            return Self::default();
        };
        let Some(directory) = real_path.parent() else {
            return Self::default();
        };

        let mut found = Self::default();
        for level in around(directory, &file.bounds).iter() {
            for container in level.with_file(&real_path) {
                let reader = |mounted: &MountedFile| FileReader {
                    container: Rc::clone(container),
                    file: mounted.clone(),
                };
                let is_same = |mounted: &&MountedFile| mounted.host_path == real_path;
                let config_file = container.config_files.iter().find(is_same);
                let misplaced_file = container.misplaced_files.iter().find(is_same);
                found.readers.extend(config_file.map(reader));
                found.misplaced.extend(misplaced_file.map(reader));
            }
        }
        found.remove_known_images();
        found.real_path = Some(real_path);
        found
    }

    /// True if no container gets the file, wherever Flink looks.
    pub(super) fn is_empty(&self) -> bool {
        self.readers.is_empty() && self.misplaced.is_empty()
    }

    /// True if the image of one of the containers says something about the Flink version.
    pub(super) fn has_image(&self) -> bool {
        self.readers
            .iter()
            .any(|reader| reader.container.image.is_some())
    }

    /// True if containers get the file, and none of them gets the directory around it.
    pub(super) fn get_only_this_file(&self) -> bool {
        !self.readers.is_empty() && self.readers.iter().all(|reader| reader.file.is_mount)
    }

    /// True if containers get the file, and none of them gets a second configuration file.
    pub(super) fn get_no_other_config(&self) -> bool {
        let has_one_file = |reader: &FileReader| reader.container.config_files.len() == 1;
        !self.readers.is_empty() && self.readers.iter().all(has_one_file)
    }

    /// Removes the images that a service builds: the service says more about them.
    fn remove_known_images(&mut self) {
        let services = self
            .readers
            .iter()
            .filter(|reader| !reader.container.service.is_empty());
        let built = services.filter_map(|reader| reader.container.dockerfile.clone());
        let built: BTreeSet<_> = built.collect();
        self.readers.retain(|reader| {
            !reader.container.service.is_empty() || !built.contains(&reader.container.path)
        });
    }

    /// The Flink version of the images, if they have the same one.
    ///
    /// `None` for a `flink-conf.yaml` and the latest image: the file was written for an older version, and
    /// [`Self::correct_role`] says that it has no effect.
    pub(super) fn version(&self) -> Option<(Version, FactSource)> {
        if self.is_for_older_version() {
            return None;
        }
        let readers = self.readers.iter().chain(&self.misplaced);
        let mut versions = readers.filter_map(|reader| {
            let image = reader.container.image.as_ref()?;
            Some((named_version(image)?, reader))
        });
        let (version, reader) = versions.next()?;
        if versions.any(|(other, _)| other != version) {
            return None;
        }

        reader.container.version()
    }

    /// Adds what the containers say about the processes that read the file.
    pub(super) fn describe(&self, target: &mut Target, config: &Config, bounds: &Bounds) {
        target.java = self.java();
        target.started.processes = self.processes(config, target.version, bounds);
        target.started.is_given_to_container = !self.is_empty();
        let mut containers = self.readers.iter().map(|reader| &reader.container);
        target.started.is_in_compose = containers.clone().any(|c| !c.service.is_empty());
        target.started.is_only_for_job_managers =
            !self.readers.is_empty() && containers.clone().all(|c| c.starts_job_manager());
        target.started.has_own_localhost =
            !self.readers.is_empty() && containers.clone().all(|c| c.has_own_localhost);
        target.started.lacks_log_file = self.readers.iter().any(FileReader::lacks_log_file);
        target.started.opens_packages = containers.any(|c| c.variables.opens_packages);

        let readers = self.readers.iter();
        let containers: Vec<_> = readers.map(|reader| reader.container.as_ref()).collect();
        let faults = &mut target.started.faults;
        faults.extend(unwritable_directories(&containers, config, bounds));
        faults.extend(unwritable_start_directories(&containers, config, bounds));
        faults.extend(unshared_directory(&containers, config, bounds));
        faults.extend(s3_fault(&containers, config, bounds));
        faults.extend(one_sided_option(&containers, config, bounds));
        faults.extend(self.shared_address(config, target.version));
        let mut callers = self
            .readers
            .iter()
            .filter(|r| r.keeps_address(config, target.version));
        faults.extend(callers.find_map(|r| unknown_host(&r.container, config, bounds)));
    }

    /// The Java version of the images, if they have the same one.
    fn java(&self) -> Option<u32> {
        if self.is_for_older_version() {
            return None;
        }
        let versions = self.readers.iter();
        let mut versions = versions.map(|reader| java::of_image(reader.container.image.as_ref()?));
        let first = versions.next()??;
        versions
            .all(|version| version == Some(first))
            .then_some(first)
    }

    /// Which of Flink's two files it is for the containers.
    pub(super) fn file_name(&self) -> Option<FileName> {
        let mut names = self
            .readers
            .iter()
            .map(|reader| FileName::of(&reader.file.path));
        let first = names.next()?;
        names.all(|name| name == first).then_some(first)
    }

    /// The processes that read the file. Empty if several compose files start them, and if an unknown
    /// container could be the only JobManager or TaskManager.
    fn processes(
        &self,
        config: &Config,
        version: Version,
        bounds: &Bounds,
    ) -> Vec<Arc<FlinkProcess>> {
        let readers = self.readers.iter();
        let files: BTreeSet<_> = readers
            .clone()
            .map(|reader| &reader.container.path)
            .collect();
        let mut known: Vec<_> = readers.filter_map(|r| r.process(config, version)).collect();
        let has = |wanted: bool| {
            known
                .iter()
                .any(|process| process.is_job_manager() == wanted)
        };

        let is_sure = known.len() == self.readers.len() || has(true) && has(false);
        if files.len() > 1 || !is_sure {
            return Vec::new();
        }

        let mut containers = self.readers.iter().map(|reader| &reader.container);
        let may_have_more_options = containers.any(|c| c.variables.hides_properties)
            || !known.is_empty() && files.iter().any(|path| may_be_overridden(path, bounds));
        let is_unclear =
            |process: &&mut Arc<FlinkProcess>| may_have_more_options || !process.shows_arguments;
        for process in known.iter_mut().filter(is_unclear) {
            let process = Arc::make_mut(process);
            process.shows_arguments = false;
            process.calls_itself = false;
        }
        known
    }

    /// Reports the address in the file, if several JobManagers with high availability keep it.
    fn shared_address(&self, config: &Config, version: Version) -> Option<ContainerFault> {
        let entry = config.get(RPC_ADDRESS)?;
        let mut job_managers = self.readers.iter().filter(|reader| {
            let mut processes = reader.container.process.iter();
            processes.any(|p| p.is_job_manager() && p.has_own_network && p.shows_arguments)
                && reader.container.variables.command.len() == 1
                && !reader
                    .file
                    .loses_address(&reader.container, config, version)
        });
        let (first, second) = (job_managers.next()?, job_managers.next()?);

        let added = first.added_options(config, version);
        let is_one_cluster = first.container.path == second.container.path
            && added == second.added_options(config, version)
            && turns_on_ha(|key| config.get(key).map(Entry::text));
        let name = entry.text().trim().to_owned();
        let is_announced =
            !added.contains_key(RPC_ADDRESS) && !name.contains('$') && !is_loopback(&name);
        let kind = FaultKind::SharedAddress { name };
        (is_one_cluster && is_announced).then(|| ContainerFault::new(kind, entry.value_span))
    }

    /// Corrects whether Flink reads the file with these bytes.
    pub(super) fn correct_role(&self, choice: &mut Choice, bytes: &[u8]) {
        if let (Some(reader), FileRole::Ignored { fatal: true, .. }) =
            (self.readers.first(), &choice.role)
        {
            choice.role = reader.unread_name(choice, bytes);
        } else if let (Some(reader), []) = (self.misplaced.first(), &self.readers[..]) {
            choice.role = reader.unread_place(choice, bytes);
        } else if let Some(reader) = self.latest_image()
            && choice.how == FactSource::Assumed
            && choice.reader == Reader::Legacy
        {
            choice.role = reader.name_of_older_versions();
        }
    }

    /// True for a `flink-conf.yaml`, if all containers have the latest image of Flink.
    fn is_for_older_version(&self) -> bool {
        self.latest_image().is_some() && self.file_name() == Some(FileName::Legacy)
    }

    /// The first container, if all of them have the latest image of Flink.
    fn latest_image(&self) -> Option<&FileReader> {
        let mut readers = self.readers.iter();
        let is_latest = readers.all(|reader| {
            let image = reader.container.image.as_ref();
            image.is_some_and(ImageVersion::is_latest)
        });
        self.readers.first().filter(|_| is_latest)
    }

    /// The options that all containers add to the file. For an option of the TaskManager, only
    /// TaskManagers count, and for the others the JobManagers, if one of them reads the file.
    pub(super) fn added_options(&self, config: &Config, version: Version) -> AddedOptions {
        let of_readers: Vec<(Option<Role>, BTreeMap<String, String>)> = self
            .readers
            .iter()
            .map(|reader| (reader.role(), reader.added_options(config, version)))
            .collect();
        let has_job_manager = of_readers
            .iter()
            .any(|(role, _)| role.is_some_and(is_job_manager));
        let has_process = of_readers.iter().any(|(role, _)| role.is_some());
        let keys: BTreeSet<&String> = of_readers.iter().flat_map(|(_, set)| set.keys()).collect();

        // The cluster to which a client submits its jobs has further options.
        let mut added = AddedOptions::default();
        if !self.readers.is_empty() && self.readers.iter().all(|r| r.container.is_sql_client()) {
            added.completeness = Completeness::Part;
        }

        for key in keys {
            let is_for_workers = key.starts_with("taskmanager.");
            let uses_option = |role: &Option<Role>| match role {
                Some(Role::TaskManager) => is_for_workers || !has_job_manager,
                Some(_) => !is_for_workers,
                // A client, such as the one for SQL.
                None => !has_process,
            };
            let users = of_readers.iter().filter(|(role, _)| uses_option(role));
            let mut values = users.map(|(_, options)| options.get(key));
            let Some(first) = values.next() else { continue };
            if values.any(|value| value != first) {
                added.completeness = Completeness::Part;
            } else if let Some(value) = first {
                added.options.push((key.clone(), value.clone()));
            }
        }
        added
    }
}

/// The Flink version of the containers that get a directory with both of Flink's files.
pub(super) fn version_of_directory(file: &ConfigFile) -> Option<Version> {
    let mut paths = CONFIG_NAMES
        .iter()
        .map(|name| Path::new(&file.given).join(name));
    let found = paths.find_map(|path| FileReaders::of(Some(&path), file).version());
    found.map(|(version, _)| version)
}

fn is_job_manager(role: Role) -> bool {
    role != Role::TaskManager
}

impl FileReader {
    /// `docker-compose.yml`
    fn declared_in(&self) -> String {
        let name = self.container.path.file_name().unwrap_or_default();
        name.to_string_lossy().into_owned()
    }

    /// `docker-compose.yml mounts it`
    fn given_text(&self) -> String {
        let verb = if self.file.is_copy {
            "copies"
        } else {
            "mounts"
        };
        format!("{} {verb} it", self.declared_in())
    }

    /// The process of the container, with what the file means to it.
    fn process(&self, config: &Config, version: Version) -> Option<Arc<FlinkProcess>> {
        let mut process = self.container.process.clone()?;
        // If `FLINK_PROPERTIES` or an argument sets an option, the finding is in the compose file.
        let is_configured_there =
            !self.container.arguments.is_empty() || !self.container.variables.properties.is_empty();
        if process.calls_itself
            && (is_configured_there || !self.file.loses_address(&self.container, config, version))
        {
            Arc::make_mut(&mut process).calls_itself = false;
        }
        if is_configured_there {
            Arc::make_mut(&mut process).memory_limit = None;
        }
        Some(process)
    }

    /// True if the process of the container has the address of the JobManager that the file sets.
    fn keeps_address(&self, config: &Config, version: Version) -> bool {
        self.container.variables.config_directory.is_none()
            && !self.file.loses_address(&self.container, config, version)
            && !self
                .added_options(config, version)
                .contains_key(RPC_ADDRESS)
    }

    /// True if a directory of the host hides the one of the image, and has no file for Flink's log.
    fn lacks_log_file(&self) -> bool {
        let is_directory = !self.file.is_mount && !self.file.is_copy;
        let directory = self.file.host_path.parent();
        let exists = |name: &&str| directory.is_some_and(|path| path.join(name).exists());
        is_directory && !LOG_FILES.iter().any(exists)
    }

    fn role(&self) -> Option<Role> {
        Some(self.container.process.as_ref()?.role)
    }

    /// True for an image before 1.12 with another command than those of its start script, such as
    /// `jobmanager.sh`. The script of 1.11.0 then runs the command without writing the address.
    fn may_skip_script(&self) -> bool {
        let version = self.container.image.as_ref().and_then(named_version);
        let mut command = self.container.variables.command.iter();
        let calls_script =
            self.container.process.is_none() || command.any(|word| word.ends_with("manager.sh"));
        calls_script && version.is_some_and(|v| v < Version::V1_12.into())
    }

    /// The options that the start script and the arguments set, whatever the file says.
    fn added_options(&self, config: &Config, version: Version) -> BTreeMap<String, String> {
        let container = &self.container;
        let variables = &container.variables;
        let mut options = BTreeMap::new();

        // The script writes into the file of the image's own directory.
        if !self.file.is_read_only && variables.config_directory.is_none() {
            let address = variables.job_manager_address.clone();
            let address = address.filter(|_| {
                self.file.loses_address(&self.container, config, version) && !self.may_skip_script()
            });
            options.extend(address.map(|address| (RPC_ADDRESS.to_owned(), address)));
            let properties = if version < Version::V1_19 {
                &variables.properties
            } else {
                &variables.newer_properties
            };
            options.extend(properties.iter().cloned());
        }

        options.extend(container.arguments.iter().cloned());
        options
    }

    /// The container has the file under a name that its Flink version does not read.
    fn unread_name(&self, choice: &Choice, bytes: &[u8]) -> FileRole {
        let version = choice.version;
        let read_name = config_names(version)[0];
        let config = config::read(&decode::decode(bytes, choice.reader), choice.reader);
        let help = how_to_rename_text(&self.container, &self.file, &config, version);

        FileRole::Misplaced {
            reason: format!(
                "{} for Flink {version}, which reads only {read_name}{}",
                self.given_text(),
                self.consequence(version)
            ),
            help,
        }
    }

    /// A mounted directory hides the `config.yaml` of the image, without which Flink 2 does not start. In
    /// older images, the start script writes the other file.
    fn consequence(&self, version: Version) -> &'static str {
        if self.file.is_in_mounted_directory() && version >= Version::V2_0 {
            ", without which it does not start"
        } else {
            ""
        }
    }

    /// The container has the latest image, and a `flink-conf.yaml`.
    fn name_of_older_versions(&self) -> FileRole {
        FileRole::Outdated {
            reason: format!(
                "{} for {LATEST_IMAGE}{}",
                self.given_text(),
                self.consequence(Version::V2_0)
            ),
            help: NAME_A_VERSION.to_owned(),
        }
    }

    /// The container has the file at a place where Flink does not look.
    fn unread_place(&self, choice: &Choice, bytes: &[u8]) -> FileRole {
        let name = self.file.path.rsplit('/').next().unwrap_or("");
        let (name, mistake) = if name == MISSPELT_NAME {
            (CONFIG_NAMES[0], "but Flink reads no file with this name")
        } else {
            (name, "where Flink does not look")
        };
        let preposition = if self.file.is_copy { "to" } else { "at" };

        let config = config::read(&decode::decode(bytes, choice.reader), choice.reader);
        let how_to_use = how_to_use_text(&self.container, name, &config, choice.version);
        FileRole::Misplaced {
            reason: format!(
                "{} {preposition} `{}`, {mistake}",
                self.given_text(),
                self.file.path
            ),
            help: format!("{how_to_use}; do not give it to the container at the old path"),
        }
    }
}

impl MountedFile {
    /// True if the start script replaces the address of the JobManager in the file.
    ///
    /// Up to 1.18, the script replaces a line by replacing the whole file. That fails if the file itself
    /// is mounted.
    pub(super) fn loses_address(
        &self,
        container: &DescribedContainer,
        config: &Config,
        version: Version,
    ) -> bool {
        let is_kept =
            version < Version::V1_19 && self.is_mount && config.get(RPC_ADDRESS).is_some();
        let is_protected = self.is_read_only || self.is_copy && container.cannot_change_copies();
        !is_protected && !is_kept
    }
}

/// The container of a service. `file` is the compose file.
pub(super) fn find_service(file: &ConfigFile, service: &str) -> Option<Rc<DescribedContainer>> {
    let path = file.bounds.real_path(file.file.as_deref()?)?;
    let levels = around(path.parent()?, &file.bounds);
    let mut containers = levels.first()?.containers.iter();
    let container = containers.find(|c| c.path == path && c.service == service);
    container.cloned()
}

/// True if a container with another Flink version can get the `FLINK_PROPERTIES` of a service.
/// `configured` are the services of its file that have a text of their own.
pub(super) fn shares_with_other_version(
    file: &ConfigFile,
    service: &str,
    configured: &HashSet<String>,
) -> bool {
    let version_of = |container: &DescribedContainer| Some(container.version()?.0);
    let Some(own) = find_service(file, service) else {
        return false;
    };

    let is_merged = LazyCell::new(|| may_get_more_services(&own.path, &file.bounds));
    let gets_text = |other: &Rc<DescribedContainer>| {
        if other.path != own.path {
            return !other.service.is_empty() && *is_merged;
        }
        !configured.contains(&other.service)
            && other.variables.has_properties
            && other.variables.properties == own.variables.properties
    };

    let levels = around(own.path.parent().unwrap_or(&own.path), &file.bounds);
    let containers = levels.iter().flat_map(|level| &level.containers);
    let own_version = version_of(&own);
    containers
        .filter(|other| version_of(other).is_some_and(|other| Some(other) != own_version))
        .any(gets_text)
}

/// True if a container gets a `flink-conf.yaml`. For a text that several services share through an alias,
/// `service` is the name of the text, and each container of the compose file counts.
pub(super) fn has_old_file(file: &ConfigFile, service: &str) -> bool {
    let path = file.file.as_deref();
    let Some(path) = path.and_then(|path| file.bounds.real_path(path)) else {
        return false;
    };
    let levels = around(path.parent().unwrap_or(&path), &file.bounds);
    let containers = levels
        .first()
        .into_iter()
        .flat_map(|level| &level.containers);
    let own = containers.filter(|container| container.path == path);
    let is_service = own.clone().any(|container| container.service == service);
    let mut readers = own.filter(|container| !is_service || container.service == service);
    readers.any(|container| {
        let mut files = container.config_files.iter();
        files.any(|file| file.path.ends_with(CONFIG_NAMES[0]))
    })
}

impl DescribedContainer {
    /// Such a service often only waits for `docker exec`, so its name counts, too.
    pub(super) fn is_sql_client(&self) -> bool {
        let mut command = self.variables.command.iter();
        let is_named = self.service.replace('_', "-").ends_with("sql-client");
        self.role.is_none() && (is_named || command.any(|word| word.contains("sql-client.sh")))
    }

    /// The image of the Flink project that a service uses or builds on, if that is certain.
    pub(super) fn official_base(&self) -> Option<ImageVersion> {
        let is_known = self.has_official_image
            || self.built_image.is_some() && !self.build.as_ref()?.has_unknown_args;
        self.image
            .clone()
            .filter(|image| image.is_official && is_known)
    }

    /// The Flink version of its image.
    pub(super) fn version(&self) -> Option<(Version, FactSource)> {
        let file_name = self.image_file.file_name().unwrap_or_default();
        let place = format!(" in {}", file_name.to_string_lossy());
        detected_version(self.image.as_ref()?, &place)
    }
}
