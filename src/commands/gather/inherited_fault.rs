//! Decides whether an image that a service builds keeps a fault of Flink's image.

use super::containers::{DescribedContainer, read_text};
use super::readers::find_service;
use super::replaced_script::dockerfile_program;
use crate::config::manifest::{DerivedImage, FaultKind, ImageVersion};
use crate::flink::Version;
use crate::io::ConfigFile;

/// True if a service builds its image from one of the Flink project, and keeps what a fault depends on.
pub(super) fn is_based_on_flink(file: &ConfigFile, service: &str, fault: &FaultKind) -> bool {
    let Some(container) = find_service(file, service) else {
        return false;
    };
    let derived = container.built_image.as_ref().and_then(DerivedImage::of);
    match fault {
        FaultKind::UnknownHost {
            is_address_of_both: true,
            ..
        } => {
            // A copied file belongs to root.
            let can_write = container.config_files.is_empty()
                || container.user.starts_as_root(container.image.as_ref());
            return can_write && derived.is_some_and(DerivedImage::applies_variables);
        }
        FaultKind::NoAddress { .. }
        | FaultKind::ClientWithoutAddress { .. }
        | FaultKind::NamelessJobManager { .. }
        | FaultKind::UnknownService { .. }
        | FaultKind::UnusableAddress(_)
        | FaultKind::UnknownHost { .. } => {
            return derived.is_some_and(DerivedImage::keeps_address);
        }
        FaultKind::ClientWithoutInterval { .. } | FaultKind::GatewayWithoutAddress => {
            return derived.is_some_and(DerivedImage::keeps_configuration);
        }
        FaultKind::NothingRuns { command, .. } if command.is_empty() => {
            return derived.is_some_and(DerivedImage::has_no_command);
        }
        FaultKind::NothingRuns { .. }
        | FaultKind::ActionAsAddress { .. }
        | FaultKind::SplitCommand { .. } => {
            return derived.is_some_and(DerivedImage::keeps_programs);
        }
        FaultKind::HiddenJars { .. } => {
            let copying_texts = [
                "flink-dist",
                "FLINK_LIB_DIR",
                "cp ",
                "ln ",
                "mv ",
                "rsync",
                "tar ",
                "unzip ",
            ];
            let mut steps = container.built_image.iter().flat_map(|image| &image.steps);
            return !steps.any(|step| step.contains("FLINK_LIB_DIR"))
                && (derived.is_some_and(DerivedImage::keeps_start_script)
                    || dockerfile_program(file, &container, &copying_texts).is_some());
        }
        _ => {}
    }

    is_kept_by_dockerfile(&container, fault)
}

/// True if a Dockerfile is based on Flink's image, keeps its start script, and does not solve the fault.
fn is_kept_by_dockerfile(container: &DescribedContainer, fault: &FaultKind) -> bool {
    let image = container.image.as_ref();
    let is_official = image.is_some_and(|image| image.is_official);
    let dockerfile = container.dockerfile.as_deref().and_then(read_text);
    let Some(dockerfile) = dockerfile.filter(|_| is_official) else {
        return false;
    };

    // A Dockerfile can repeat the entry point of its base, or copy another script to that place.
    let others = dockerfile.replace("ENTRYPOINT [\"/docker-entrypoint.sh\"]", "");
    let has_own_script = others.contains("ENTRYPOINT")
        || others.len() < dockerfile.len() && others.contains("docker-entrypoint");
    let is_solved_in_image = match fault {
        // The metaspace is only a part of the process.
        FaultKind::SmallLimit { .. } => {
            !container.config_files.is_empty()
                || dockerfile.replace("metaspace.size", "").contains(".size")
        }
        FaultKind::UnwritableDirectory { .. }
        | FaultKind::UnwritableStartDirectory { .. }
        | FaultKind::NeedsRoot { .. }
            if container.user.may_stay_root(image) =>
        {
            true
        }
        // A new volume gets the owner of the directory that the image has at its place.
        FaultKind::UnwritableDirectory {
            mount_path,
            is_host_directory: false,
            ..
        } => {
            let name = mount_path.rsplit('/').next().unwrap_or(mount_path);
            dockerfile.contains(name)
        }
        FaultKind::NeedsRoot { .. } => !image.is_some_and(ImageVersion::runs_commands_as_flink),
        FaultKind::OldFileInImage { .. } => {
            let version = container.version();
            !container.writes_old_file || version.is_none_or(|(version, _)| version < Version::V2_0)
        }
        _ => false,
    };
    !has_own_script && !is_solved_in_image
}
