//! Finds services of a compose file whose image cannot be built, or does not fit its cluster.

use super::containers::{DescribedContainer, normalized, read_text, services_of};
use super::copy_source::{is_plain_source, is_written_file, path_in_context};
use super::created_paths::is_never_created;
use super::job_code::JobCode;
use super::merged_compose::may_be_overridden;
use super::misplaced_connector::connector_as_plugin;
use super::missing_paths::{exists_from_root, has_files};
use super::new_setuptools::new_setuptools;
use super::old_job::old_job_fault;
use super::python_package::{conflicting_packages, other_package, unfitting_version};
use super::readers::find_service;
use super::repository_lines::may_have_line;
use super::unexplained_copy::unexplained_copy;
use crate::config::dockerfile::is_dockerfile_name;
use crate::config::manifest::{
    ContainerFault, DerivedImage, FaultKind, ImageFault, ImageVersion, PLUGINS_VARIABLE, Refusal,
    WorkloadFault, absent_plugins_of_build, build_failures, contains_any, file_name, local_name,
    rpc_generation, shell_in_copy,
};
use crate::io::{Bounds, ConfigFile};
use std::path::Path;

/// Replaces each unchecked build by the reason why it fails, or removes it. `file` is the compose file.
pub(super) fn check_builds(
    file: &ConfigFile,
    faults: &mut Vec<ContainerFault>,
    is_merged: impl Fn() -> bool,
) {
    for fault in std::mem::take(faults) {
        let FaultKind::UncheckedBuild { service } = &fault.kind else {
            faults.push(fault);
            continue;
        };
        let Some(container) = find_service(file, service) else {
            continue;
        };

        for kind in faults_of_build(file, &container) {
            if depends_on_dockerfile_name(&kind) && is_merged() {
                continue;
            }
            match faults.iter_mut().find(|known| known.kind == kind) {
                Some(known) if known.place == fault.place => {}
                Some(known) => known.other_places.push(fault.place),
                None => faults.push(ContainerFault {
                    kind,
                    ..fault.clone()
                }),
            }
        }
    }
}

/// True for a fault that another compose file can remove by naming another Dockerfile.
const fn depends_on_dockerfile_name(fault: &FaultKind) -> bool {
    matches!(
        fault,
        FaultKind::RefusedFile(Refusal::Image(
            ImageFault::MissingDockerfile { .. }
                | ImageFault::NoBase { .. }
                | ImageFault::UnexplainedCopy { .. }
        ))
    )
}

/// The first fault of a build, and its connectors for Flink 1.
fn faults_of_build(file: &ConfigFile, container: &DescribedContainer) -> Vec<FaultKind> {
    if container.outside_image().is_some() {
        return fault_of_outside_build(file, container)
            .into_iter()
            .collect();
    }

    let bounds = &file.bounds;
    let refusal = missing_dockerfile(container, bounds)
        .or_else(|| missing_base(container, bounds))
        .or_else(|| shell_in_copy(container.built_image.as_ref()?))
        .or_else(|| missing_copy(container, bounds));
    if let Some(refusal) = refusal {
        return vec![refusal.into()];
    }

    let (old_connectors, others): (Vec<_>, Vec<_>) = faults_of_steps(container)
        .filter(|kind| !matches!(kind, FaultKind::OldGuava { .. }) || may_write_to_kafka(file))
        .partition(|kind| matches!(kind, FaultKind::OldConnector { .. }));
    let first = others
        .into_iter()
        .next()
        // An old job has the same cause as an old connector.
        .or_else(|| old_job(file, container).filter(|_| old_connectors.is_empty()))
        .or_else(|| other_package(container, bounds).map(FaultKind::from))
        .or_else(|| unexplained_copy(file, container).map(FaultKind::from))
        .or_else(|| unfitting_version(container, bounds).map(FaultKind::from))
        .or_else(|| conflicting_packages(container, bounds).map(FaultKind::from))
        .or_else(|| local_base(container))
        .or_else(|| connector_as_plugin(file, container))
        .or_else(|| new_setuptools(container, bounds).map(FaultKind::from))
        .or_else(|| absent_plugin(container, bounds));
    first.into_iter().chain(old_connectors).collect()
}

/// The first fault of a build that Compose does not run. The faults that the Dockerfile shows by
/// itself are reported there.
fn fault_of_outside_build(file: &ConfigFile, container: &DescribedContainer) -> Option<FaultKind> {
    if let Some(first) = faults_of_steps(container).next() {
        let lacks_library = matches!(first, FaultKind::ThinConnector { .. })
            || matches!(first, FaultKind::OldGuava { .. }) && may_write_to_kafka(file);
        return lacks_library.then_some(first);
    }

    let bounds = &file.bounds;
    other_package(container, bounds)
        .or_else(|| unfitting_version(container, bounds))
        .or_else(|| conflicting_packages(container, bounds))
        .map(FaultKind::FailingBuild)
        .or_else(|| old_job(file, container))
        .or_else(|| connector_as_plugin(file, container))
        .or_else(|| new_setuptools(container, bounds).map(FaultKind::FailingBuild))
}

/// False if the repository has jobs, and none has a sink or a table for Kafka.
fn may_write_to_kafka(file: &ConfigFile) -> bool {
    JobCode::around(file).stream_jobs.is_empty()
        || may_have_line(file, |line| {
            contains_any(
                line,
                &["FlinkKafkaProducer", "KafkaSink", "TableDescriptor"],
            ) || line.contains("connector") && contains_any(line, &["kafka'", "kafka\"", "kafka\\"])
        })
}

/// Reports a jar in `ENABLE_BUILT_IN_PLUGINS`, of the service or else of its Dockerfile, that the
/// base does not have.
fn absent_plugin(container: &DescribedContainer, bounds: &Bounds) -> Option<FaultKind> {
    /// Ways to name the directory in which the start script looks for these jars.
    const DIRECTORY: [&str; 6] = [" opt", "\"opt", "'opt", "./opt", "flink/opt", "flink\"/opt"];

    let built = container.built_image.as_ref()?;
    let process = container
        .process
        .as_ref()
        .filter(|process| !process.is_prepared)?;
    let export = format!("export {PLUGINS_VARIABLE}=");
    let of_image = built
        .steps
        .iter()
        .rev()
        .find_map(|step| step.strip_prefix(&export));
    let jars = container
        .variables
        .plugins
        .as_deref()
        .or(of_image.filter(|_| process.shows_arguments))?;

    let mut fault = absent_plugins_of_build(jars, &container.official_base()?)?;
    if let FaultKind::AbsentPlugin { help, .. } = &mut fault {
        *help = format!("{help}; the variable {PLUGINS_VARIABLE} names the jars");
    }

    let image = DerivedImage::of(built)?;
    let has_jars_of_base = image.shows_changes()
        && built.has_literal_base(&read_text(container.dockerfile.as_deref()?)?)
        && !image.mentions(&DIRECTORY)
        && !container
            .volumes
            .iter()
            .any(|volume| contains_any(&volume.target, &DIRECTORY))
        && !container.may_have_other_volumes(bounds);
    has_jars_of_base.then_some(fault)
}

/// A base with Flink that no registry has. `is_confirmed` checks whether the repository builds it.
fn local_base(container: &DescribedContainer) -> Option<FaultKind> {
    let built = container.built_image.as_ref()?;
    let name = local_name(&built.base)
        .filter(|name| name.contains("flink"))?
        .to_owned();
    let is_literal = built.has_literal_base(&read_text(container.dockerfile.as_deref()?)?);
    is_literal.then_some(FaultKind::UnbuiltImage { name })
}

/// The faults that the Dockerfile shows by itself, and that the compose file cannot remove.
fn faults_of_steps(container: &DescribedContainer) -> impl Iterator<Item = FaultKind> {
    // An argument can change the version of the base and the names of jars.
    let has_unknown_args = container
        .build
        .as_ref()
        .is_some_and(|build| build.has_unknown_args);

    let faults = container.built_image.iter().flat_map(build_failures);
    faults.filter_map(move |kind| match kind {
        FaultKind::FailingBuild(fault @ ImageFault::ExistingUser { .. }) => Some(fault.into()),
        _ if has_unknown_args || may_get_library(&kind, container) => None,
        FaultKind::FailingBuild(fault) => Some(fault.into()),
        other => Some(other),
    })
}

/// True if a connector lacks a library that a volume or the command can bring.
fn may_get_library(fault: &FaultKind, container: &DescribedContainer) -> bool {
    let targets = container.volumes.iter().map(|volume| &volume.target);
    let mut texts = targets.chain(&container.variables.command);
    matches!(
        fault,
        FaultKind::OldGuava { .. } | FaultKind::ThinConnector { .. }
    ) && texts.any(|text| text.contains("/flink/lib"))
}

/// Reports a JobManager whose Dockerfile is based on Flink 2, if a job needs Flink 1.
fn old_job(file: &ConfigFile, container: &DescribedContainer) -> Option<FaultKind> {
    let built = container.built_image.as_ref()?;
    let base =
        ImageVersion::of(&built.base).filter(|base| base.is_official && base.is_flink_2())?;

    // CF013 reports the same cause for a file. An argument of the build can change a base with a variable.
    let is_checked = container.starts_job_manager()
        && container.config_files.is_empty()
        && !container.writes_old_file
        && built.has_literal_base(&read_text(container.dockerfile.as_deref()?)?)
        && DerivedImage::of(built).is_some_and(DerivedImage::keeps_start_script);
    is_checked.then(|| old_job_fault(file, &base.image))?
}

/// Reports a TaskManager whose Flink version fits no JobManager of its compose file.
pub(super) fn other_version(file: &ConfigFile, service: &str) -> Option<FaultKind> {
    let task_manager = find_service(file, service).filter(|c| c.starts_task_manager())?;
    let services = services_of(&task_manager.path, &file.bounds);
    let job_managers: Vec<_> = services.iter().filter(|c| c.starts_job_manager()).collect();
    let [job_manager] = job_managers[..] else {
        return None;
    };

    let (own, other) = (task_manager.official_base()?, job_manager.official_base()?);
    let is_sure = rpc_generation(&own) != rpc_generation(&other)
        && !may_be_overridden(&task_manager.path, &file.bounds);
    is_sure.then_some(FaultKind::Workload(WorkloadFault::OtherVersion {
        job_manager: other.image,
        task_manager: own.image,
    }))
}

/// A missing context is a fault of its own.
fn missing_dockerfile(container: &DescribedContainer, bounds: &Bounds) -> Option<ImageFault> {
    let build = container.build.as_ref()?;
    let context = normalized(&container.path.with_file_name(&build.context));
    let is_literal = !build.dockerfile.contains('$') && !build.dockerfile.starts_with('/');
    if !has_files(&context, bounds) || !is_literal {
        return None;
    }

    // Docker also accepts `dockerfile` for `Dockerfile`, and Podman accepts `Containerfile`.
    let directory = build.context.trim_end_matches('/');
    let name = build.dockerfile.trim_start_matches("./");
    let path = format!("{directory}/{name}");
    let is_missing = !context.join(name.to_lowercase()).exists()
        && !context.join("Containerfile").exists()
        && !exists_from_root(&container.path, &path)
        && !read_text(&container.path).is_some_and(|text| text.contains("extends:"))
        && is_never_created(&container.path, &path, bounds);
    is_missing.then(|| ImageFault::MissingDockerfile {
        path,
        similar_name: name_in_other_case(&context.join(name), bounds),
    })
}

/// `DockerFile`, if the directory of a missing `Dockerfile` has that file.
fn name_in_other_case(missing: &Path, bounds: &Bounds) -> Option<String> {
    let wanted = missing.file_name()?;
    let directory = missing.parent().filter(|parent| bounds.contain(parent))?;
    let names = std::fs::read_dir(directory)
        .ok()?
        .flatten()
        .map(|entry| entry.file_name());
    let similar = names
        .filter(|name| name.eq_ignore_ascii_case(wanted))
        .min()?;
    similar.into_string().ok()
}

/// Reports a Dockerfile that has nothing but comments.
fn missing_base(container: &DescribedContainer, bounds: &Bounds) -> Option<ImageFault> {
    let build = container.build.as_ref()?;
    let path = format!(
        "{}/{}",
        build.context.trim_end_matches('/'),
        build.dockerfile
    );
    let file = normalized(&container.path.with_file_name(&path));
    let is_readable = is_dockerfile_name(file_name(&path)) && bounds.contain(&file);
    let text = is_readable.then(|| read_text(&file))??;

    let mut lines = text.lines().map(str::trim);
    lines
        .all(|line| line.is_empty() || line.starts_with('#'))
        .then_some(ImageFault::NoBase { path })
}

fn missing_copy(container: &DescribedContainer, bounds: &Bounds) -> Option<ImageFault> {
    let context = &container.build.as_ref()?.context;
    let dockerfile = read_text(container.dockerfile.as_deref()?)?;

    let mut sources = container.built_image.as_ref()?.needed_sources();
    let source = sources.find(|source| {
        let relative = format!("{context}/{}", path_in_context(source));
        let path = normalized(&container.path.with_file_name(&relative));
        let is_literal = dockerfile.contains(&format!(" {source} "));
        is_literal
            && is_written_file(source)
            && is_plain_source(source)
            && path
                .parent()
                .is_some_and(|parent| has_files(parent, bounds))
            && is_never_created(&container.path, &relative, bounds)
    })?;
    Some(ImageFault::MissingCopy {
        source: source.to_owned(),
    })
}
