//! Checks a Dockerfile by itself. One that a search finds only appears in the report if it has a fault.

use super::account_permissions::{ProjectScope, scope_of};
use super::assessed::LoadOptions;
use super::build_arguments::BuildArguments;
use super::built_service::image_version;
use super::built_stages::built_text;
use super::cache::Cache;
use super::containers::{around, read_text, services_of};
use super::directory_names::is_old_copy;
use super::embedded;
use super::file_text::{FileText, LoadedConfigs};
use super::files_around::{is_script, is_yaml};
use super::image_source::{arguments, arguments_without_default, lacks_default, own_images_in};
use super::merged_compose::may_get_more_services;
use super::python_start::python_start_fault;
use super::repository_lines::may_have_line;
use super::unexplained_copy::copy_without_source;
use super::workload_checks::image_source;
use crate::cli::shared::TargetArgs;
use crate::config::dockerfile::{self, BuiltImage, is_dockerfile_name};
use crate::config::dockerfile_lines::joined_lines;
use crate::config::manifest::{
    ContainerFault, FaultKind, Manifest, StepFault, common_value, dockerfile_faults, file_name,
    may_build_dockerfile, placed_fault,
};
use crate::config::{Source, decode};
use crate::error::Error;
use crate::io::{Bounds, ConfigFile};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Stands for any value that a build gives to an `ARG`.
const OTHER_VALUE: &str = "other-value";

pub(super) fn is_dockerfile(file: &ConfigFile, name: &str) -> bool {
    !file.by_directory && is_dockerfile_name(file_name(name)) && !is_yaml(Path::new(name))
}

pub(crate) fn is_searched_dockerfile(file: &ConfigFile) -> bool {
    file.by_walk && is_dockerfile(file, &file.given)
}

/// True if nothing builds a Dockerfile, and a compose file beside or above it builds its JobManager
/// from another one.
pub(super) fn is_unused_dockerfile(file: &ConfigFile) -> bool {
    if !is_searched_dockerfile(file) {
        return false;
    }
    let Some(path) = file.bounds.real_path(Path::new(&file.given)) else {
        return false;
    };

    let levels = around(path.parent().unwrap_or(&path), &file.bounds);
    let mut services = levels.iter().flat_map(|level| &level.containers);
    let builds_only_others =
        |builds: &ProjectBuilds| !builds.has_unknown_builds && !builds.of_services.contains(&path);

    services.any(|service| {
        service.starts_job_manager()
            && service.dockerfile.is_some()
            && service.outside_image().is_none()
    }) && ProjectBuilds::around(&path, &file.bounds)
        .is_some_and(|builds| Option::as_ref(&builds).is_some_and(builds_only_others))
        && !may_have_line(file, |line| {
            may_build_dockerfile(line) && !builds_other_file(line, file_name(&file.given))
        })
}

/// True if a line has one build: that of Compose, or one with `-f` and another Dockerfile than `name`.
fn builds_other_file(line: &str, name: &str) -> bool {
    let mut from_flag = line
        .split_whitespace()
        .skip_while(|word| !["-f", "--file"].contains(word));
    let names_other = from_flag.nth(1).map(file_name).is_some_and(|other| {
        is_dockerfile_name(other)
            && other != name
            && other
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
    });
    line.matches(" build ").count() == 1 && (names_other || line.contains("compose build "))
}

/// # Errors
/// Fails for a named file that fctl cannot check. A search gets no configuration instead.
pub(super) fn load(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> Result<LoadedConfigs, Error> {
    let content = decode::decode_text(text.bytes).text;
    let built = built_text(text.file, &content).unwrap_or(&content);
    let (image, mut faults) = match find_faults(text, built) {
        Ok(found) => found,
        Err(_) if text.file.by_walk => return Ok(Vec::new()),
        Err(reason) => {
            return Err(Error::NotJudged {
                path: text.name.clone(),
                reason: reason.to_owned(),
                help: "`fctl explain MA027` says which Dockerfiles fctl checks".into(),
            });
        }
    };

    if text.file.by_walk {
        faults = faults_for_search(text, built, &image, faults).unwrap_or_default();
        if faults.is_empty() {
            return Ok(Vec::new());
        }
    }
    let manifest = Manifest::of_dockerfile(faults, &content, image_version(&image));
    let source = Source::new(text.name.as_str(), content);
    Ok(embedded::assess(
        &source, manifest, text.file, args, options,
    ))
}

/// The image and its faults, or the reason why they are not known.
fn find_faults(
    text: &FileText<'_>,
    content: &str,
) -> Result<(BuiltImage, Vec<ContainerFault>), &'static str> {
    if content.contains("{{") {
        return Err("this Dockerfile is a template");
    }
    let given = arguments_of_services(text.file, content);
    if given.is_none() && lacks_default(content) {
        return Err("an `ARG` of this Dockerfile has no default");
    }

    let image = dockerfile::read(content, None, &given.unwrap_or_default())
        .ok_or("this Dockerfile has no `FROM`")?;
    if !image.has_usual_size() {
        return Err("this Dockerfile copies too many files");
    }

    let start_fault = text
        .path
        .as_deref()
        .and_then(|path| python_start_fault(path, &image, &text.file.bounds));
    let mut faults = dockerfile_faults(content, &image, |list| lists_pyflink(text, list))
        .or_else(|| start_fault.is_some().then(Vec::new))
        .ok_or("the last stage is not based on an image of the Flink project")?;
    faults
        .extend(start_fault.and_then(|fault| placed_fault(content, FaultKind::FailingStep(fault))));

    // A volume or another image can add the library that a connector lacks.
    faults.retain(|fault| {
        !matches!(
            fault.kind,
            FaultKind::ThinConnector { .. } | FaultKind::OldGuava { .. }
        )
    });
    Ok((image, faults))
}

/// True if the file with this name beside a Dockerfile has PyFlink.
fn lists_pyflink(dockerfile: &FileText<'_>, name: &str) -> bool {
    let list = dockerfile
        .path
        .as_deref()
        .map(|path| path.with_file_name(name));
    let text = list
        .filter(|list| dockerfile.file.bounds.contain(list))
        .and_then(|list| read_text(&list));
    text.is_some_and(|text| text.lines().any(|line| line.starts_with("apache-flink")))
}

/// The `args` with which all services beside and above a Dockerfile build it. `None` if a value is
/// missing or can change, and for a file that the user names.
fn arguments_of_services(file: &ConfigFile, content: &str) -> Option<Vec<(String, String)>> {
    arguments(content).next().filter(|_| file.by_walk)?;
    let path = file.bounds.real_path(Path::new(&file.given))?;
    let levels = around(path.parent()?, &file.bounds);
    let services = levels
        .iter()
        .flat_map(|level| &level.containers)
        .filter(|service| service.build.is_some() && service.dockerfile.as_ref() == Some(&path));

    let of_each = services.map(|service| {
        let build = service.build.as_ref()?;
        let is_fixed = !build.args.is_empty()
            && !build.has_unknown_args
            && build.target.is_none()
            && !may_get_more_services(&service.path, &file.bounds);
        is_fixed.then(|| build.args.clone())
    });
    let given = common_value(of_each.collect())?;

    arguments_without_default(content)
        .all(|wanted| given.iter().any(|(name, _)| name == wanted))
        .then_some(given)
}

/// The faults that no finding in another file covers. `None` if the project may not build the Dockerfile
/// as it is written.
fn faults_for_search(
    text: &FileText<'_>,
    content: &str,
    image: &BuiltImage,
    mut faults: Vec<ContainerFault>,
) -> Option<Vec<ContainerFault>> {
    if is_old_copy(&text.name) {
        return None;
    }

    let bounds = &text.file.bounds;
    let path = bounds.real_path(text.path.as_deref()?)?;
    let missing_copy = copy_without_source(text.file, &path, content, image);
    faults.extend(
        missing_copy.and_then(|fault| placed_fault(content, FaultKind::FailingBuild(fault))),
    );
    if faults.is_empty() {
        return None;
    }

    let builds = ProjectBuilds::around(&path, bounds)?;
    let builds = Option::as_ref(&builds)?;
    if builds.arguments.can_change(content) && arguments_of_services(text.file, content).is_none() {
        let lasting = faults_with_any_arguments(content)?;
        faults.retain(|fault| lasting.contains(&fault.kind));
    }

    faults.retain(|fault| match fault.kind {
        FaultKind::UnpublishedConnector { .. }
        | FaultKind::ArchivedDebian { .. }
        | FaultKind::FailingStep(_)
        | FaultKind::RemovedBase { .. }
        | FaultKind::ShortJarVersion { .. }
        | FaultKind::UnknownInstruction { .. }
        | FaultKind::ArchivedRelease { .. }
        | FaultKind::StepWithoutRoot { .. }
        | FaultKind::ManagedPython { .. } => true,
        _ if builds.of_services.contains(&path) => false,
        FaultKind::FailingBuild(_) => true,
        _ => !builds.of_objects.contains(image),
    });
    Some(faults)
}

/// The faults that stay if each `ARG` gets another value.
fn faults_with_any_arguments(content: &str) -> Option<Vec<FaultKind>> {
    let joined = joined_lines(content).join("\n");
    let names = arguments(&joined)
        .flat_map(str::split_whitespace)
        .filter_map(|word| word.split('=').next());
    let values: Vec<_> = names
        .map(|name| (name.to_owned(), OTHER_VALUE.to_owned()))
        .collect();
    let mut image = dockerfile::read(content, None, &values)?;
    remove_uncertain_downloads(&mut image);

    let kinds = dockerfile_faults(content, &image, |_| true)?
        .into_iter()
        .map(|fault| fault.kind);
    let is_lasting = |kind: &FaultKind| {
        matches!(
            kind,
            FaultKind::StepWithoutRoot { .. }
                | FaultKind::ArchivedRelease { .. }
                | FaultKind::FailingStep(StepFault::EmptyArgument(_))
                | FaultKind::RemovedBase { .. }
                | FaultKind::UnpublishedConnector { .. }
        )
    };
    Some(kinds.filter(is_lasting).collect())
}

/// Keeps the downloads that always run, and whose address has no argument.
fn remove_uncertain_downloads(image: &mut BuiltImage) {
    *image = image.with_required_downloads();
    image
        .steps
        .retain(|step| !step.contains("://") || !step.contains(OTHER_VALUE));
    for (_, stage) in &mut image.source_stages {
        remove_uncertain_downloads(stage);
    }
}

/// How a project builds its images.
#[derive(Default)]
struct ProjectBuilds {
    /// The Dockerfiles of compose files.
    of_services: Vec<PathBuf>,
    /// The images of FlinkDeployments.
    of_objects: Vec<BuiltImage>,
    arguments: BuildArguments,
    /// True if a YAML file builds or needs an image that can have any Dockerfile.
    has_unknown_builds: bool,
}

impl ProjectBuilds {
    fn around(path: &Path, bounds: &Bounds) -> Option<Arc<Option<Self>>> {
        static KNOWN: Cache<ProjectScope, Option<ProjectBuilds>> = Cache::new();

        let scope = scope_of(path, bounds)?;
        Some(KNOWN.get(scope.clone(), || Self::read(&scope, bounds)))
    }

    /// `None` if the project is too large.
    fn read(scope: &ProjectScope, bounds: &Bounds) -> Option<Self> {
        let project = scope.files();
        let mut builds = Self::default();
        if project
            .files
            .iter()
            .any(|path| path.ends_with("docker-bake.hcl"))
        {
            builds.arguments.allow_any_name();
        }

        for path in project.select(|path| is_yaml(path) || is_script(path))? {
            builds.add_file(path, &read_text(path).unwrap_or_default(), bounds);
        }
        Some(builds)
    }

    fn add_file(&mut self, path: &Path, text: &str, bounds: &Bounds) {
        self.arguments.add_file(path, text);
        if !is_yaml(path) {
            return;
        }

        if text.contains("build:") {
            let all = services_of(path, bounds);
            let mut builds = all.iter().filter_map(|service| service.build.as_ref());
            self.has_unknown_builds |= all.is_empty()
                || builds
                    .any(|build| build.context.contains('$') || build.dockerfile.contains('$'));

            let services = all
                .into_iter()
                .filter(|service| service.outside_image().is_none());
            self.of_services
                .extend(services.filter_map(|service| service.dockerfile.clone()));
        }

        self.has_unknown_builds |= text.contains("apiVersion:") && text.contains("image:");
        let sources = own_images_in(text)
            .take(10)
            .filter_map(|name| image_source(path, name, None, bounds));
        self.of_objects.extend(
            sources
                .filter(|source| source.is_certain)
                .map(|source| source.built),
        );
    }
}
