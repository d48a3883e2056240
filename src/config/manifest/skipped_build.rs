//! Finds services that build an image under a name of Flink's own images.

use super::compose_file::pairs;
use super::container_fault::{ContainerFault, FaultKind};
use super::container_faults::merge_same;
use super::published_images::can_be_pulled;
use crate::config::yaml::document::Part;

/// One fault for each such name. `root` is a compose file. The caller checks how people start it.
pub(super) fn skipped_builds(root: Part<'_>) -> Vec<ContainerFault> {
    // One service can build the image for the others.
    if pairs(root, "services")
        .any(|(_, service)| service.get("build").is_some() && service.get("pull_policy").is_some())
    {
        return Vec::new();
    }

    let faults = pairs(root, "services").filter_map(|(_, service)| {
        let image = service.get("image")?;
        let name = image.text()?;
        let pulls_first = service.get("build").is_some() && service.get("extends").is_none();

        let kind = FaultKind::SkippedBuild {
            image: name.to_owned(),
        };
        (pulls_first && can_be_pulled(name)).then(|| ContainerFault::new(kind, image.span()))
    });
    merge_same(faults.collect())
}
