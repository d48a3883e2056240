//! The containers that the compose files and Dockerfiles in a directory describe, and the
//! configuration files that these containers get from the host.

use super::built_service::{self, image_version};
use super::copy_source::{expanded, path_in_context};
use super::copy_target::{CONFIG_DIRECTORIES, image_directories, path_in_image};
use super::directory_names::{DirectoryNames, is_resource};
use super::download_script::insert_download_scripts;
use super::mounted_file::copied_at_start;
pub(super) use super::mounted_file::{MountedFile, file_at};
use super::outside_build::services_with_builds;
pub(super) use super::plain_path::normalized;
use super::project_files::root_above;
pub(super) use super::small_file::read_text;
use crate::config::dockerfile::is_dockerfile_name;
use crate::config::dockerfile::{self, BuiltImage, GivenFile};
use crate::config::manifest::{
    ComposeBuild, ComposeService, ComposeVariables, ContainerUser, DerivedImage, FlinkProcess,
    ImageMaker, ImageVariables, ImageVersion, Role, contains_any,
};
use crate::flink::Version;
use crate::io::Bounds;
use std::cell::{LazyCell, RefCell};
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// How many directories above that of a configuration count.
const MOST_LEVELS: usize = 5;

/// How many directories a thread remembers. A search never returns to most of them.
const MOST_KNOWN: usize = 500;

/// The two names of Flink's configuration.
pub(super) const CONFIG_NAMES: [&str; 2] = ["flink-conf.yaml", "config.yaml"];

/// The names of files that people mean as Flink's configuration. Flink reads the last one only if a
/// container gets it under another name.
pub(super) const MEANT_NAMES: [&str; 3] = [CONFIG_NAMES[0], CONFIG_NAMES[1], MISSPELT_NAME];
pub(super) const MISSPELT_NAME: &str = "flink-conf.yml";

/// The names that a Flink version reads. The first one counts.
pub(super) fn config_names(version: Version) -> &'static [&'static str] {
    if version >= Version::V2_0 {
        &CONFIG_NAMES[1..]
    } else if version >= Version::V1_19 {
        &CONFIG_NAMES
    } else {
        &CONFIG_NAMES[..1]
    }
}

/// A container that gets a file, or can get one.
#[derive(Debug)]
pub(super) struct DescribedContainer {
    /// The compose file or the Dockerfile.
    pub(super) path: PathBuf,
    /// Empty for the image of a Dockerfile.
    pub(super) service: String,
    /// The names that a service has, or gives to other hosts.
    pub(super) host_names: Vec<String>,
    /// The Dockerfile of its image.
    pub(super) dockerfile: Option<PathBuf>,
    /// `build` of a service.
    pub(super) build: Option<ComposeBuild>,
    /// What the Dockerfile of a service says.
    pub(super) built_image: Option<BuiltImage>,
    /// True if its image is built, also if fctl did not find the Dockerfile.
    pub(super) is_built: bool,
    /// True if its Dockerfile writes options into `flink-conf.yaml`, and not into `config.yaml`.
    pub(super) writes_old_file: bool,
    pub(super) origin: ImageOrigin,
    /// The image that names its Flink version.
    pub(super) image: Option<ImageVersion>,
    /// The file that names this image.
    pub(super) image_file: PathBuf,
    pub(super) process: Option<Arc<FlinkProcess>>,
    /// What a service starts, also with a script of Flink or from a shell.
    pub(super) role: Option<Role>,
    /// True for a service with an image of the Flink project.
    pub(super) has_official_image: bool,
    /// The volumes of a service that have a name or a path of the host.
    pub(super) volumes: Vec<GivenFile>,
    /// True for a service whose `localhost` is the container itself.
    pub(super) has_own_localhost: bool,
    /// The options that its arguments set.
    pub(super) arguments: Vec<(String, String)>,
    pub(super) variables: ComposeVariables,
    /// The files at the places where Flink looks for its configuration.
    pub(super) config_files: Vec<MountedFile>,
    /// Configuration files at other places, which nothing else mentions.
    pub(super) misplaced_files: Vec<MountedFile>,
    /// What a service gets from the host, by a volume or in its image.
    pub(super) files: Vec<MountedFile>,
    /// All files and directories of the host that it gets.
    pub(super) host_paths: Vec<PathBuf>,
    /// The names of configuration files in its command, its variables and its Dockerfile.
    pub(super) mentioned_names: Vec<&'static str>,
    /// What a process gets that Docker creates for root, if it runs as the user of Flink's images.
    pub(super) root_volumes: Vec<GivenFile>,
    pub(super) user: ContainerUser,
}

/// What is known about an image that is not one of Flink.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ImageOrigin {
    /// It is built from the image of Stateful Functions, and `ROLE=master` makes it start a JobManager.
    StatefunMaster,
    /// It is not built here, and its name has no registry and no owner: `orders-job`.
    LocalName,
    Other,
}

impl ImageOrigin {
    fn of(service: &ComposeService, built: Option<&BuiltImage>) -> Self {
        let is_master = service.words.iter().any(|word| word == "master");
        let mut names = service.image.iter();
        if is_master && built.is_some_and(BuiltImage::is_of_statefun) {
            Self::StatefunMaster
        } else if !service.is_built && names.any(|name| !name.contains(['/', '$'])) {
            Self::LocalName
        } else {
            Self::Other
        }
    }
}

/// What one directory describes.
#[derive(Debug, Default)]
pub(super) struct DirectoryContainers {
    pub(super) containers: Vec<Rc<DescribedContainer>>,
    /// The services of the compose files in `docker` or a similar directory below this one.
    pub(super) containers_below: Vec<Rc<DescribedContainer>>,
    /// For each file of the host, the containers that get it. They include those below, if the file is
    /// outside of their directory.
    by_file: HashMap<PathBuf, Vec<Rc<DescribedContainer>>>,
    /// The file of Maven, Gradle or sbt.
    pub(super) build_file: Option<PathBuf>,
    /// The directory itself, if it has a kustomization.
    pub(super) kustomization_directory: Option<PathBuf>,
    /// True for the root of a repository.
    is_repository: bool,
}

impl DirectoryContainers {
    /// The containers that get a file. `file` is an absolute path.
    pub(super) fn with_file(&self, file: &Path) -> impl Iterator<Item = &Rc<DescribedContainer>> {
        // The hash of a path takes long.
        let by_file = Some(&self.by_file).filter(|by_file| !by_file.is_empty());
        let containers = by_file.and_then(|by_file| by_file.get(file));
        containers.into_iter().flatten()
    }
}

/// What a directory and those above it describe, from the deepest up.
pub(super) type Levels = Rc<[Rc<DirectoryContainers>]>;

/// What the directory of a file and those above it describe, up to the root of the repository.
/// `directory` is a path without links.
pub(super) fn around(directory: &Path, bounds: &Bounds) -> Levels {
    thread_local! {
        /// The last directory with its result. A search finds the files of a directory one after the
        /// other.
        static LAST: RefCell<Option<(PathBuf, Bounds, Levels)>> = RefCell::default();
    }
    let is_same = |last: &(PathBuf, Bounds, _)| {
        last.0.as_os_str() == directory.as_os_str() && last.1.is_same(bounds)
    };
    let last = LAST.with_borrow(|last| {
        let same = last.as_ref().filter(|last| is_same(last))?;
        Some(Rc::clone(&same.2))
    });
    last.unwrap_or_else(|| {
        let found: Levels = read_levels(directory, bounds).into();
        let entry = (directory.to_owned(), bounds.clone(), Rc::clone(&found));
        LAST.set(Some(entry));
        found
    })
}

/// Reads a directory and those above it. Each thread remembers some of them.
fn read_levels(directory: &Path, bounds: &Bounds) -> Vec<Rc<DirectoryContainers>> {
    thread_local! {
        static KNOWN: RefCell<HashMap<PathBuf, Rc<DirectoryContainers>>> = RefCell::default();
    }
    let mut found = Vec::new();
    // The three directories of `src/main/resources` do not count.
    let level_count = 1 + MOST_LEVELS + if is_resource(directory) { 3 } else { 0 };
    for level in bounds.levels(directory).take(level_count) {
        let known = KNOWN.with_borrow(|known| known.get(level).cloned());
        let containers = known.unwrap_or_else(|| {
            let read = Rc::new(read_directory(level, bounds));
            KNOWN.with_borrow_mut(|known| {
                if known.len() >= MOST_KNOWN {
                    known.clear();
                }
                known.insert(level.to_owned(), Rc::clone(&read));
            });
            read
        });

        let is_last = containers.is_repository;
        found.push(containers);
        if is_last {
            break;
        }
    }
    found
}

fn read_directory(directory: &Path, bounds: &Bounds) -> DirectoryContainers {
    let names = DirectoryNames::read(directory);
    let mut found = DirectoryContainers {
        build_file: names.build_file.map(|name| directory.join(name)),
        kustomization_directory: names.has_kustomization.then(|| directory.to_owned()),
        is_repository: names.is_repository(directory),
        ..DirectoryContainers::default()
    };
    for container in service_containers(directory, &names, bounds) {
        found.add(container);
    }
    for below in names.compose_directories(directory) {
        let is_outside = |file: &&MountedFile| !file.host_path.starts_with(&below);
        for container in service_containers(&below, &DirectoryNames::read(&below), bounds) {
            let container = Rc::new(container);
            found.add_files(&container, container.config_files.iter().filter(is_outside));
            found.containers_below.push(container);
        }
    }

    if names.dockerfiles.is_empty() {
        return found;
    }

    // An image can be built from the directory of its Dockerfile, or from one above it.
    let contexts: Vec<&Path> = bounds.levels(directory).take(1 + MOST_LEVELS).collect();
    for name in &names.dockerfiles {
        let path = directory.join(name);
        let text = read_text(&path).filter(|text| is_about_flink(text));
        let image = text.and_then(|text| dockerfile::read(&text, None, &[]));
        if let Some(image) = image.filter(|image| !image.copies.is_empty()) {
            found.add(image_container(&path, &image, &contexts));
        }
    }
    found
}

/// The services of the compose files in a directory.
fn service_containers(
    directory: &Path,
    names: &DirectoryNames,
    bounds: &Bounds,
) -> Vec<DescribedContainer> {
    let env_text = || read_text(&directory.join(".env")).unwrap_or_default();
    let variables = LazyCell::new(|| ImageVariables::read(&env_text()));
    let default_role = |build: &ComposeBuild| {
        let (_, _, image) = read_build(directory, build, bounds)?;
        DerivedImage::of(&image)?.default_role()
    };

    let mut containers = Vec::new();
    for name in &names.compose_files {
        let path = directory.join(name);
        // Stateful Functions need only the variable `ROLE`, and a built image only its command.
        let may_start_flink = |text: &str| {
            is_about_flink(text) || contains_any(text, &["JOB_MANAGER_", "ROLE", "taskmanager"])
        };
        let text =
            read_text(&path).filter(|text| text.contains("services") && may_start_flink(text));
        let services =
            services_with_builds(&path, text.as_deref().unwrap_or(""), bounds, default_role)
                .into_iter();
        containers.extend(services.map(|mut service| {
            if let Some(image) = service.image.as_mut().filter(|image| image.contains("${")) {
                *image = variables.resolve(image);
            }
            for (name, value) in service.build.iter_mut().flat_map(|build| &mut build.args) {
                *value = variables.resolve_argument(name, value);
            }
            service_container(&path, service, bounds)
        }));
    }
    containers
}

impl DirectoryContainers {
    fn add(&mut self, container: DescribedContainer) {
        let container = Rc::new(container);
        let files = container.config_files.iter();
        self.add_files(&container, files.chain(&container.misplaced_files));
        self.containers.push(container);
    }

    fn add_files<'a>(
        &mut self,
        container: &Rc<DescribedContainer>,
        files: impl Iterator<Item = &'a MountedFile>,
    ) {
        for file in files {
            let known = self.by_file.entry(file.host_path.clone()).or_default();
            if !known.last().is_some_and(|last| Rc::ptr_eq(last, container)) {
                known.push(Rc::clone(container));
            }
        }
    }
}

fn is_about_flink(text: &str) -> bool {
    text.contains("flink") || text.contains("FLINK")
}

/// The container of a service, with the files that its Dockerfile copies.
fn service_container(
    path: &Path,
    mut service: ComposeService,
    bounds: &Bounds,
) -> DescribedContainer {
    let directory = path.parent().unwrap_or(Path::new("/"));
    let built = service
        .build
        .as_ref()
        .and_then(|build| read_build(directory, build, bounds));

    let built_image = built.as_ref().map(|(_, _, image)| image);
    let origin = ImageOrigin::of(&service, built_image);
    let user = built_service::first_user(&service, built_image);
    built_service::complete_process(&mut service, built_image, path, bounds);
    let root_volumes = built_service::root_volumes(&service, built_image);
    let mut files = Vec::new();
    let mut words = service.words;
    // An image that is built only has this name. A version in it is a good guess.
    let named_image = service.image.as_deref().and_then(ImageVersion::of);
    let mut image = named_image.filter(|image| !service.is_built || !image.is_latest());
    let mut image_file = path;
    if let Some((dockerfile, context, built_image)) = &built {
        files.extend(copied_files(built_image, &[context.as_path()]));
        words.extend(built_image.other_lines.iter().cloned());
        if let Some(version) = image_version(built_image) {
            image = Some(version);
            image_file = dockerfile;
        }
    }
    let volumes = service.files.iter();
    files.extend(volumes.map(|file| mounted_file(directory, file)));
    files.extend(copied_at_start(&service.variables.command, &files));

    let config_directory = service.variables.config_directory.as_deref();
    let (config_files, mut misplaced) = sort_files(&files, config_directory, &words, built_image);
    // Other images can have a script that uses the file.
    let is_official = image.as_ref().is_some_and(|image| image.is_official);
    let mut processes = service.process.iter();
    if !processes.any(|process| is_official || process.image_maker == ImageMaker::Flink) {
        misplaced.clear();
    }

    DescribedContainer {
        path: path.to_owned(),
        service: service.name,
        host_names: service.host_names,
        writes_old_file: built_image.is_some_and(BuiltImage::writes_only_old_file),
        built_image: built_image.filter(|image| image.has_usual_size()).cloned(),
        image_file: image_file.to_owned(),
        dockerfile: built.map(|(dockerfile, _, _)| dockerfile),
        build: service.build,
        is_built: service.is_built,
        origin,
        image,
        misplaced_files: misplaced,
        process: service.process.map(Arc::new),
        role: service.role,
        has_official_image: service.has_official_image,
        volumes: service.volumes,
        has_own_localhost: service.has_own_localhost,
        arguments: service.arguments,
        variables: service.variables,
        config_files,
        host_paths: host_paths(&files),
        files,
        mentioned_names: mentioned_names(&words),
        root_volumes,
        user,
    }
}

/// The Dockerfile of a service, its context and its image. The file must have a usual name, and be
/// below the compose file or in the same repository.
fn read_build(
    directory: &Path,
    build: &ComposeBuild,
    bounds: &Bounds,
) -> Option<(PathBuf, PathBuf, BuiltImage)> {
    let context = normalized(&directory.join(&build.context));
    let mut path = normalized(&context.join(&build.dockerfile));
    // Docker also accepts this name in lower case.
    if path.ends_with("Dockerfile") && !path.exists() {
        path.set_file_name("dockerfile");
    }

    let has_usual_name = is_dockerfile_name(path.file_name()?.to_str()?);
    let is_in_repository = || {
        let real_path = path.canonicalize().ok().filter(|_| bounds.contain(&path));
        let root = root_above(directory, bounds);
        root.zip(real_path)
            .is_some_and(|(root, path)| path.starts_with(root))
    };
    if !has_usual_name || !path.starts_with(directory) && !is_in_repository() {
        return None;
    }

    let mut image = dockerfile::read(&read_text(&path)?, build.target.as_deref(), &build.args)?;
    insert_download_scripts(&mut image, &context, bounds);
    Some((path, context, image))
}

/// A container with the image of a Dockerfile that no known service uses.
fn image_container(path: &Path, image: &BuiltImage, contexts: &[&Path]) -> DescribedContainer {
    let files: Vec<MountedFile> = copied_files(image, contexts).collect();
    let (config_files, misplaced_files) = sort_files(&files, None, &image.other_lines, Some(image));

    DescribedContainer {
        path: path.to_owned(),
        service: String::new(),
        host_names: Vec::new(),
        dockerfile: Some(path.to_owned()),
        build: None,
        built_image: None,
        is_built: true,
        writes_old_file: image.writes_only_old_file(),
        origin: ImageOrigin::Other,
        image: image_version(image),
        image_file: path.to_owned(),
        process: None,
        role: None,
        has_official_image: false,
        volumes: Vec::new(),
        has_own_localhost: false,
        arguments: Vec::new(),
        variables: ComposeVariables::default(),
        config_files,
        misplaced_files,
        host_paths: host_paths(&files),
        files: Vec::new(),
        mentioned_names: mentioned_names(&image.other_lines),
        root_volumes: Vec::new(),
        user: ContainerUser::OfImage,
    }
}

/// True if the command of an image can give `flink-conf.yml` another name.
fn may_rename_config(image: &BuiltImage) -> bool {
    !DerivedImage::of(image).is_some_and(DerivedImage::has_no_command)
}

fn host_paths(files: &[MountedFile]) -> Vec<PathBuf> {
    files.iter().map(|file| file.host_path.clone()).collect()
}

fn mentioned_names(words: &[String]) -> Vec<&'static str> {
    let is_mentioned = |name: &&str| words.iter().any(|word| word.contains(name));
    MEANT_NAMES.into_iter().filter(is_mentioned).collect()
}

/// The file or directory that a volume of a compose file mounts.
fn mounted_file(directory: &Path, file: &GivenFile) -> MountedFile {
    let host_path = normalized(&directory.join(&file.source));
    MountedFile {
        is_mount: host_path.is_file(),
        host_path,
        path: file.target.trim_end_matches('/').to_owned(),
        is_read_only: file.is_read_only,
        is_copy: false,
    }
}

/// What an image copies, from the first context in which it exists.
fn copied_files(
    image: &BuiltImage,
    contexts: &[&Path],
) -> impl Iterator<Item = MountedFile> + use<> {
    let directories = image_directories(image);
    let mut files = Vec::new();
    for copy in &image.copies {
        let source = path_in_context(&copy.source);
        let Some((directory, names)) = expanded(source, &CONFIG_NAMES) else {
            continue;
        };
        for name in names {
            let paths = contexts
                .iter()
                .map(|context| normalized(&context.join(directory).join(name)));
            let Some(host_path) = paths.into_iter().find(|path| path.exists()) else {
                continue;
            };

            let path = path_in_image(&host_path, &copy.target, &directories);
            files.push(MountedFile {
                host_path,
                path,
                is_read_only: false,
                is_mount: false,
                is_copy: true,
            });
        }
    }
    files.into_iter()
}

/// The services of a compose file. `path` has no links.
pub(super) fn services_of(path: &Path, bounds: &Bounds) -> Vec<Rc<DescribedContainer>> {
    let levels = around(path.parent().unwrap_or(path), bounds);
    let containers = levels.iter().take(1).flat_map(|level| &level.containers);
    containers.filter(|c| c.path == path).cloned().collect()
}

/// Divides the files of a container into those that Flink looks for, and configuration files at other
/// places. `words` can mention such a place.
fn sort_files(
    files: &[MountedFile],
    config_directory: Option<&str>,
    words: &[String],
    built: Option<&BuiltImage>,
) -> (Vec<MountedFile>, Vec<MountedFile>) {
    let own_directory = config_directory.map(|directory| [directory.trim_end_matches('/')]);
    let directories: &[&str] = own_directory
        .as_ref()
        .map_or(&CONFIG_DIRECTORIES, |own| own);
    let mut config_files = Vec::new();
    for directory in directories {
        for name in CONFIG_NAMES {
            config_files.extend(file_at(files, &format!("{directory}/{name}")));
        }
    }

    let may_be_renamed = || {
        built.is_some_and(may_rename_config)
            || words
                .iter()
                .any(|word| contains_any(word, &[".py", ".sh", "yml"]))
    };
    let is_config = |file: &&MountedFile| {
        let (directory, name) = file.path.rsplit_once('/').unwrap_or_default();
        file.is_mount && CONFIG_NAMES.contains(&name) && file.path.contains("flink")
            || name == MISSPELT_NAME && directories.contains(&directory) && !may_be_renamed()
    };
    let is_read = |file: &MountedFile| config_files.iter().any(|read| read.path == file.path);
    let is_mentioned = |file: &MountedFile| {
        let (directory, name) = file.path.rsplit_once('/').unwrap_or(("", &file.path));
        let is_home = directory == "/opt/flink";
        let mentions = |word: &String| word.contains(name) || !is_home && word.contains(directory);
        words.iter().any(mentions)
    };
    let misplaced_files = files
        .iter()
        .filter(is_config)
        .filter(|file| !is_read(file) && !is_mentioned(file))
        .cloned()
        .collect();
    (config_files, misplaced_files)
}

impl DescribedContainer {
    /// True if the start script runs as the user `flink`, and the copied files belong to root.
    pub(super) fn cannot_change_copies(&self) -> bool {
        let image = self.image.as_ref();
        image.is_some_and(ImageVersion::starts_as_flink)
            && !self.user.may_stay_root(image)
            && self
                .dockerfile
                .as_deref()
                .and_then(read_text)
                .is_some_and(|text| !contains_any(&text, &["chmod", "chown"]))
    }

    /// The name of its image, if another file than its compose file builds that image.
    pub(super) fn outside_image(&self) -> Option<&str> {
        self.build.as_ref()?.outside_image.as_deref()
    }

    /// Where the source of a `COPY` in the Dockerfile of a service is on this machine.
    pub(super) fn path_of_copy(&self, source: &str) -> Option<PathBuf> {
        let context = &self.build.as_ref()?.context;
        let relative = format!("{context}/{}", path_in_context(source));
        Some(normalized(&self.path.with_file_name(relative)))
    }
}
