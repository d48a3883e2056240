//! Finds services whose image must have been built on the same machine.

use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::FlinkContainer;
use super::image::is_own_tag;

pub(super) fn local_image(container: &FlinkContainer) -> Option<ContainerFault> {
    let name = local_name(&container.image.text)?.to_owned();
    let is_pulled = !container.is_built || container.is_built_outside;
    (container.is_service() && is_pulled && container.process.is_some())
        .then(|| ContainerFault::new(FaultKind::UnbuiltImage { name }, container.image.span))
}

/// The part of an image's name that Docker Hub cannot have: `my-flink`, or `flink:1.18-python`.
pub fn local_name(image: &str) -> Option<&str> {
    if let Some(("flink" | "apache/flink", tag)) = image.split_once(':') {
        return (is_own_tag(tag) && tag.contains("py")).then_some(image);
    }

    // For a name without an owner, Docker asks for one of its official images. Only `flink` has
    // Flink.
    let name = image.split([':', '@']).next()?;
    let is_local = name != "flink"
        && !image.contains('/')
        && name
            .chars()
            .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-._".contains(c));
    is_local.then_some(name)
}
