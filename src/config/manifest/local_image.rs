//! Finds services whose image must have been built on the same machine.

use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::FlinkContainer;

/// For a name without an owner, Docker asks for one of its official images. Only `flink` has Flink.
pub(super) fn local_image(container: &FlinkContainer) -> Option<ContainerFault> {
    let image = &container.image;
    let name = image.text.split([':', '@']).next()?;
    let is_local = name != "flink"
        && !image.text.contains('/')
        && name
            .chars()
            .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "-._".contains(c));

    let kind = FaultKind::UnbuiltImage {
        name: name.to_owned(),
    };
    (is_local && container.is_service() && !container.is_built && container.process.is_some())
        .then(|| ContainerFault::new(kind, image.span))
}
