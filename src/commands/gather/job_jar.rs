//! Compares the jar that a repository builds with the command and the image that start it.

use super::containers::{DescribedContainer, read_text};
use super::exercise::may_be_exercise;
use super::files_around::{any_file_around, is_yaml};
use super::job_builds::{JobBuild, JobBuilds, SourceFile};
use super::job_code::JobCode;
use super::job_directory::project_of;
use super::merged_compose::may_be_overridden;
use super::project_files::repository_root;
use super::script_name::script_text;
use crate::config::dockerfile::BuiltImage;
use crate::config::manifest::{
    ContainerFault, DerivedImage, FaultKind, ImageVersion, JarJob, JobFault, SubmitCommand,
    contains_any, file_name, unpublished_tag,
};
use crate::config::placeholder::has_template_token;
use crate::flink::java;
use crate::flink::target::{Completeness, Target};
use crate::io::{Bounds, ConfigFile};
use std::path::{Path, PathBuf};

/// Parts of a variable, an option and a path that choose another Java than that of the image.
const OTHER_JAVA: [&str; 4] = ["JAVA_HOME", "java.home", " home:", "/opt/java"];

/// The package in Flink's template for a new project.
const TEMPLATE_PACKAGE: &str = "org.myorg.quickstart";

/// Reports a compose file's cluster whose Java is too old for each job of its project.
pub(super) fn cluster_java_fault(
    file: &ConfigFile,
    services: &[&DescribedContainer],
) -> Option<JobFault> {
    let job_manager = services
        .iter()
        .find(|service| service.starts_job_manager())?;
    let image = image_of_service(job_manager, &file.bounds)?;
    let (builds, code) = (JobBuilds::around(file), JobCode::around(file));
    let project = directory_of_jobs(file, &job_manager.path, &builds, &code)?;

    let other_clusters = code
        .cluster_directories
        .iter()
        .filter(|directory| !job_manager.path.starts_with(directory));
    let is_for_cluster = |build: &&JobBuild| {
        // A module can have a cluster of its own, above or below its build file.
        let is_near = |cluster: &PathBuf| {
            build.directory.starts_with(cluster) || cluster.starts_with(&build.directory)
        };
        let has_own_cluster = build.directory != project && other_clusters.clone().any(is_near);
        build.directory.starts_with(&project) && build.jobs().next().is_some() && !has_own_cluster
    };
    let faults = builds
        .all
        .iter()
        .filter(is_for_cluster)
        .map(|build| java_fault(build, &image));
    let first = faults.collect::<Option<Vec<_>>>()?.into_iter().next()?;

    let has_newer_image = newest_other_java(&builds, &project, services) > java::of_image(&image);
    (!has_newer_image && !may_have_other_settings(job_manager, &file.bounds)).then_some(first)
}

/// Reports the first build of a job in a compose file's project that needs a connector which does
/// not exist.
pub(super) fn unpublished_dependency(file: &ConfigFile, compose_file: &Path) -> Option<JobFault> {
    let (builds, code) = (JobBuilds::around(file), JobCode::around(file));
    let project = directory_of_jobs(file, compose_file, &builds, &code)?;

    let mut of_project = builds
        .all
        .iter()
        .filter(|build| build.directory.starts_with(&project) && build.jobs().next().is_some());
    of_project.find_map(|build| {
        Some(JobFault::UnpublishedDependency {
            jar: build.jar.unpublished_connector.clone()?,
            build_file: build.name.clone(),
        })
    })
}

/// The project of a compose file. The only cluster of a repository can also be beside the jobs.
fn directory_of_jobs(
    file: &ConfigFile,
    compose_file: &Path,
    builds: &JobBuilds,
    code: &JobCode,
) -> Option<PathBuf> {
    let project = project_of(compose_file)?;
    let has_build = builds
        .all
        .iter()
        .any(|build| build.directory.starts_with(project));
    if has_build
        || code
            .cluster_directories
            .iter()
            .any(|directory| !directory.starts_with(project))
    {
        return Some(project.to_owned());
    }
    repository_root(file).filter(|root| project.ancestors().take(3).any(|level| level == root))
}

/// The newest Java in the images that other files of the project name. The jobs can be meant for those.
fn newest_other_java(
    builds: &JobBuilds,
    project: &Path,
    services: &[&DescribedContainer],
) -> Option<u32> {
    let is_of_cluster = |path: &Path| {
        services
            .iter()
            .any(|service| service.path == path || service.dockerfile.as_deref() == Some(path))
    };
    let lines = builds
        .image_lines
        .iter()
        .filter(|(path, _)| path.starts_with(project) && !is_of_cluster(path));
    let words = lines.flat_map(|(_, line)| line.split([' ', '"', '\'']));
    words
        .filter_map(|word| java::of_image(&ImageVersion::of(word)?))
        .max()
}

/// True if Docker Compose can merge the file of a service with another file that has this service.
fn may_have_other_settings(service: &DescribedContainer, bounds: &Bounds) -> bool {
    let is_other = |path: &Path| path != service.path && is_yaml(path);
    let has_service = |text: &str| text.contains("services:") && text.contains(&service.service);
    may_be_overridden(&service.path, bounds)
        && any_file_around(&service.path, bounds, is_other, has_service)
}

/// Checks a job that the file `script` submits in the container of a service.
pub(super) fn submitted_jar_fault(
    file: &ConfigFile,
    container: &DescribedContainer,
    script: &Path,
    command: &SubmitCommand,
) -> Option<JobFault> {
    let named = command.jar_job()?;
    let builds = JobBuilds::around(file);
    let job = StartedJar::find(&builds, named, container.built_image.as_ref())?;

    let script_name = script_text(script, &container.path)?;
    job.class_fault(&builds, &script_name)
        .filter(|_| {
            named
                .class
                .is_none_or(|class| !may_be_exercise(script, split_class(class).1))
        })
        .or_else(|| java_fault(job.build, &image_of_service(container, &file.bounds)?))
}

/// Checks the jar in the image of a FlinkDeployment. `manifest` is the real path of `file`.
pub(super) fn application_jar_fault(
    file: &ConfigFile,
    manifest: &Path,
    target: &Target,
) -> Option<ContainerFault> {
    let object = target
        .object
        .as_ref()
        .filter(|object| !object.starts_python)?;
    let (uri, class) = (object.jar_uri.as_ref()?, object.entry_class.as_ref());
    let jar = uri.text.trim().strip_prefix("local://")?;
    let built = target.started.own_image.as_ref().map(|image| &image.built);
    let builds = JobBuilds::around(file);
    let job = StartedJar::find(
        &builds,
        JarJob {
            jar: Some(jar),
            class: class.map(|class| class.text.trim()),
        },
        built,
    )?;

    // Another file can add `entryClass`.
    let is_class_known = class.is_some() || target.completeness == Completeness::Complete;
    if let Some(fault) = job
        .class_fault(&builds, "entryClass")
        .filter(|_| is_class_known)
    {
        return Some(ContainerFault::new(
            FaultKind::Job(fault),
            class.unwrap_or(uri).span,
        ));
    }

    let named = object
        .image
        .as_ref()
        .filter(|_| !target.started.may_get_other_image)?;
    let image = built.map_or_else(
        || ImageVersion::of(&named.text).filter(|_| object.has_official_image()),
        base_with_same_java,
    )?;
    let fault = java_fault(job.build, &image).filter(|_| names_no_java(manifest))?;
    Some(ContainerFault::new(FaultKind::Job(fault), named.span))
}

/// A job whose jar the repository builds.
struct StartedJar<'a> {
    build: &'a JobBuild,
    /// The class that replaces the main class of the jar.
    class: Option<&'a str>,
}

impl<'a> StartedJar<'a> {
    /// Finds the build by the name of the jar. A command without a jar has only its class to go by.
    fn find(
        builds: &'a JobBuilds,
        JarJob { jar, class }: JarJob<'a>,
        image: Option<&BuiltImage>,
    ) -> Option<Self> {
        let jar_name = jar.map(|path| name_before_copy(path, image));
        let mut fitting = builds.all.iter().filter(|build| match (jar_name, class) {
            (Some(name), _) if build.jar.has_file_name(name) => !build.sources.is_empty(),
            (None | Some("*.jar"), Some(class)) => {
                build.jobs().any(|job| job.package == split_class(class).0)
            }
            _ => false,
        });
        let build = fitting.next()?;
        fitting.next().is_none().then_some(Self { build, class })
    }

    /// Reports a main class that no source file has. `command_file` names the class of the command.
    fn class_fault(&self, builds: &JobBuilds, command_file: &str) -> Option<JobFault> {
        let class = self.class.or(self.build.jar.main_class.as_deref())?;
        let is_literal = !class.is_empty()
            && !has_template_token(class)
            && class
                .chars()
                .all(|c| c.is_alphanumeric() || "._".contains(c));
        let mut all_sources = builds.all.iter().flat_map(|build| &build.sources);
        // The search for sources leaves out directories with the name `target`. Comparing names
        // comes first, because `may_declare` reads files.
        if !is_literal
            || class.contains(".target.")
            || class.starts_with("org.apache.")
            || all_sources.clone().any(|source| source.class() == class)
            || all_sources.any(|source| may_declare(source, class))
        {
            return None;
        }

        // Any other class can come from a dependency.
        let (package, name) = split_class(class);
        let jobs: Vec<&SourceFile> = self
            .build
            .sources
            .iter()
            .filter(|source| source.has_main)
            .collect();
        let moved = jobs.iter().find(|job| split_class(&job.class()).1 == name);
        let is_own = moved.is_some()
            || package == TEMPLATE_PACKAGE
            || jobs.iter().any(|job| job.package == package);

        let likely_job = moved.or(jobs.first().filter(|_| jobs.len() == 1));
        is_own.then(|| JobFault::MissingClass {
            class: class.to_owned(),
            named_by: self
                .class
                .map_or(&*self.build.name, |_| command_file)
                .to_owned(),
            likely_class: likely_job
                .filter(|job| job.is_java())
                .map(|job| job.class()),
        })
    }
}

/// The name that a jar of the image had before the Dockerfile copied it.
fn name_before_copy<'a>(path: &'a str, image: Option<&'a BuiltImage>) -> &'a str {
    let mut copies = image
        .iter()
        .flat_map(|image| image.copies.iter().chain(&image.stage_copies));
    let copy = copies.rfind(|copy| file_name(&copy.target) == file_name(path));
    file_name(copy.map_or(path, |copy| &copy.source))
}

/// The package and the name of a class.
fn split_class(class: &str) -> (&str, &str) {
    class.rsplit_once('.').unwrap_or(("", class))
}

/// A file can have several classes. Kotlin puts the functions of `main.kt` into the class `MainKt`.
fn may_declare(source: &SourceFile, class: &str) -> bool {
    let (package, name) = split_class(class);
    let has_name = |text: String| {
        text.split(|c: char| !c.is_alphanumeric() && c != '_')
            .any(|word| word == name)
    };
    source.package == package
        && (!source.is_java() && name.ends_with("Kt")
            || read_text(&source.path).is_none_or(has_name))
}

/// Reports an image whose Java is too old for each job of a build.
fn java_fault(build: &JobBuild, image: &ImageVersion) -> Option<JobFault> {
    // An unknown version is the smallest.
    let needed = build.jobs().map(|job| build.needed_java(job)).min()??;
    // An image that does not exist has a finding of its own.
    let installed = java::of_image(image).filter(|_| unpublished_tag(&image.image).is_none())?;
    (needed > installed).then(|| JobFault::NewerJava {
        build_file: build.name.clone(),
        needed,
        installed,
        image: image.image.clone(),
    })
}

/// The image of the Flink project whose Java runs in a service.
fn image_of_service(service: &DescribedContainer, bounds: &Bounds) -> Option<ImageVersion> {
    let mounted = service.config_files.iter().map(|file| &file.host_path);
    let mut files = mounted.filter(|path| path.exists()).chain([&service.path]);
    let has_unknown_args = service
        .build
        .as_ref()
        .is_some_and(|build| build.has_unknown_args);
    // A file such as `.env.example` can choose another tag.
    let has_variable_tag = contains_any(
        &read_text(&service.path)?,
        &["flink:$", "image: ${FLINK", "image: \"${FLINK"],
    );
    if has_unknown_args
        || has_variable_tag
        || !files.all(|path| bounds.contain(path) && names_no_java(path))
    {
        return None;
    }

    match &service.built_image {
        Some(built) => base_with_same_java(built),
        None => service.image.clone().filter(|_| service.has_official_image),
    }
}

fn base_with_same_java(built: &BuiltImage) -> Option<ImageVersion> {
    DerivedImage::of(built).filter(|image| image.keeps_java())?;
    ImageVersion::of(&built.base)
}

/// False if a manifest or a configuration can choose another Java.
fn names_no_java(file: &Path) -> bool {
    read_text(file).is_some_and(|text| {
        let mut lines = text
            .lines()
            .filter(|line| !line.trim_start().starts_with('#'));
        !lines.any(|line| contains_any(line, &OTHER_JAVA))
    })
}
