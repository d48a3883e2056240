//! Compares a FlinkDeployment with the image that its project builds.

use super::image_files::{ImageFiles, Presence};
use super::image_source::ImageSource;
use super::job_jar::application_jar_fault;
use super::missing_jars::unmet_needs_in_image;
use super::workload_checks::{image_source, may_get_other_plugins, may_replace_image};
use crate::config::manifest::{
    AbsentFile, ContainerFault, DerivedImage, FaultKind, ImageVersion, Object, OwnImage,
    PlacedText, USER_LIB, build_failures, file_name, plugins_with_image,
};
use crate::flink::Version;
use crate::flink::image_release::named_version;
use crate::flink::target::{Completeness, Target};
use crate::io::ConfigFile;
use std::path::Path;

/// Adds what the project shows about the image. `manifest` is the real path of `file`.
pub(super) fn describe_image(
    file: &ConfigFile,
    manifest: &Path,
    object: &Object,
    target: &mut Target,
) {
    let bounds = &file.bounds;
    target.started.may_get_other_image = may_replace_image(manifest, object, bounds);
    target.started.shows_all_plugins =
        !target.started.may_get_other_image && !may_get_other_plugins(manifest, object, bounds);

    let job_file = object.job_files().into_iter().next().map(|path| path.text);
    if let Some(name) = &object.image
        && !name.text.is_empty()
        && !object.has_official_image()
        && !target.started.may_get_other_image
        && let Some(source) = image_source(manifest, &name.text, job_file.as_deref(), bounds)
        && !is_for_other_release(&source, job_file.as_deref(), target.version)
    {
        add_own_image(
            &ImageFiles {
                source: &source,
                file,
            },
            name,
            object,
            target,
        );
    }

    let fault = application_jar_fault(file, manifest, target);
    target.started.faults.extend(fault);
}

/// True if the manifest can name an earlier release, and the Dockerfile has another version of
/// Flink or of the job.
fn is_for_other_release(source: &ImageSource, job_file: Option<&str>, version: Version) -> bool {
    let name = file_name(job_file.unwrap_or(""));
    let letters = |text: &str| {
        text.replace("SNAPSHOT", "")
            .replace(|c: char| !c.is_alphabetic(), "")
    };
    let copies = source.built.copies.iter().chain(&source.built.stage_copies);
    let mut copied_names = copies.map(|copy| {
        file_name(if copy.target.ends_with(".jar") {
            &copy.target
        } else {
            &copy.source
        })
    });

    let base_version = ImageVersion::of(&source.built.base).and_then(|base| named_version(&base));
    source.may_be_newer
        && (base_version != Some(version.into())
            || copied_names.any(|other| other != name && letters(other) == letters(name)))
}

fn add_own_image(files: &ImageFiles<'_>, name: &PlacedText, object: &Object, target: &mut Target) {
    let ImageSource {
        built,
        dockerfile,
        root,
        ..
    } = files.source;
    let started = &mut target.started;
    started.plugins = DerivedImage::of(built)
        .and_then(|image| plugins_with_image(image, started.enabled_plugins.clone()?));

    let shows_jars = started.enabled_plugins.is_some()
        && !object.may_mount(USER_LIB)
        && target.completeness == Completeness::Complete;
    let missing_jar = shows_jars
        .then(|| missing_connector(files, object))
        .flatten();
    for kind in wrong_jar(files.source).into_iter().chain(missing_jar) {
        started.faults.push(ContainerFault::new(kind, name.span));
    }

    let absent = object
        .job_files()
        .into_iter()
        .find(|path| files.find(&path.text) == Presence::Absent);
    started.own_image = Some(Box::new(OwnImage {
        built: built.clone(),
        dockerfile: dockerfile
            .strip_prefix(root)
            .unwrap_or(dockerfile)
            .display()
            .to_string(),
        absent_file: absent.map(|path| AbsentFile {
            is_below_file: path.text.starts_with(USER_LIB) && files.has_file_as_user_lib(),
            other_path: files.other_path(file_name(&path.text)),
            path,
        }),
    }));
}

/// Checks a job for PyFlink. A job in a jar can bring its own connectors.
fn missing_connector(files: &ImageFiles<'_>, object: &Object) -> Option<FaultKind> {
    let script = object
        .job_files()
        .into_iter()
        .find(|path| path.text.ends_with(".py"))?;
    let Presence::Copied(job) = files.find(&script.text) else {
        return None;
    };
    unmet_needs_in_image(files.file, DerivedImage::of(&files.source.built)?, &job)
}

fn wrong_jar(source: &ImageSource) -> Option<FaultKind> {
    let mut failures = build_failures(&source.built)
        .into_iter()
        .filter(|_| source.is_certain);
    failures.find(|kind| {
        matches!(
            kind,
            FaultKind::AbsentPlugin { .. } | FaultKind::OldConnector { .. }
        )
    })
}
