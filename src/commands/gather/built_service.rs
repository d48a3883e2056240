//! What follows for a service of a compose file from the Dockerfile of its image.

use crate::config::dockerfile::{BuiltImage, GivenFile};
use crate::config::manifest::{
    ComposeService, DerivedImage, ImageMaker, ImageVersion, OWNER_PROGRAMS, contains_any,
    is_host_directory,
};

/// Makes the process one of Flink's own image, as far as the Dockerfile changes nothing about it.
pub(super) fn complete_process(service: &mut ComposeService, image: Option<&BuiltImage>) {
    let (Some(process), true) = (&mut service.process, service.is_built) else {
        return;
    };

    let derived = image.and_then(DerivedImage::of);
    process.image_maker = if derived.is_some_and(DerivedImage::edits_no_options) {
        ImageMaker::Flink
    } else {
        ImageMaker::Other
    };
    process.calls_itself = process.image_maker == ImageMaker::Flink
        && !process.is_job_manager()
        && !service.variables.sets_address;
    if derived.is_some_and(DerivedImage::keeps_file_systems) && !process.is_prepared {
        process.plugins = service.plugins.take();
    }
}

/// What a process gets that Docker creates for root, if it runs as the user of Flink's images.
pub(super) fn root_volumes(service: &ComposeService, image: Option<&BuiltImage>) -> Vec<GivenFile> {
    let derived = image.and_then(DerivedImage::of);
    let has_flink_user = if service.is_built {
        derived.is_some_and(DerivedImage::runs_as_flink)
    } else {
        service.has_official_image
    };
    if !has_flink_user || !service.runs_as_flink || !keeps_owners(service, image) {
        return Vec::new();
    }

    let is_for_root = |volume: &&GivenFile| {
        is_host_directory(&volume.source)
            || derived.is_none_or(|image| !image.may_create(&volume.target))
    };
    service
        .root_volumes
        .iter()
        .filter(is_for_root)
        .cloned()
        .collect()
}

/// True if the start script runs Flink, and no earlier command changes who owns a directory.
fn keeps_owners(service: &ComposeService, image: Option<&BuiltImage>) -> bool {
    let process = service.process.as_ref();
    let line = service.variables.command.join(" ");
    let skips_start_script = line.contains(".sh start");
    if process.is_some_and(|process| !process.is_prepared) && !skips_start_script {
        return true;
    }

    let name = image.map(|image| &image.base).or(service.image.as_ref());
    let version = name.and_then(|name| ImageVersion::of(name));
    let runs_all_as_flink = !service.variables.has_entrypoint
        && !line.contains("sudo")
        && version.is_some_and(|version| version.runs_commands_as_flink());
    runs_all_as_flink
        || process.is_some() && !skips_start_script && !contains_any(&line, &OWNER_PROGRAMS)
}

/// The Flink version of an image: that of the image below it, or the one that it downloads.
pub(super) fn image_version(image: &BuiltImage) -> Option<ImageVersion> {
    let downloaded = || {
        let release = image.flink_version.clone()?;
        Some(ImageVersion {
            image: format!("FLINK_VERSION={release}"),
            release,
            java: None,
            is_official: false,
        })
    };
    let copied = || {
        let release = image.distribution.clone()?;
        Some(ImageVersion {
            image: format!("flink-{release}"),
            release,
            java: None,
            is_official: false,
        })
    };
    ImageVersion::of(&image.base)
        .or_else(downloaded)
        .or_else(copied)
}
