//! Finds options in a file that only one of JobManager and TaskManager gets, although the other needs
//! them.

use super::containers::{DescribedContainer, read_text, services_of};
use super::merged_compose::may_be_overridden;
use crate::config::manifest::{ContainerFault, DerivedImage, FaultKind, turns_on_ha};
use crate::config::{Config, Entry};
use crate::flink::options::{CHECKPOINTS, HA_MODE, HA_MODE_OLD, INTERVAL};
use crate::flink::shipped::is_supplied_by_image;
use crate::io::Bounds;

const HA_MODES: [&str; 2] = [HA_MODE, HA_MODE_OLD];
const SIZES: [&str; 2] = [
    "taskmanager.memory.process.size",
    "taskmanager.memory.flink.size",
];
const SLOTS: &str = "taskmanager.numberOfTaskSlots";

/// Reports the first option that the other process lacks. `readers` get the file.
pub(super) fn one_sided_option(
    readers: &[&DescribedContainer],
    config: &Config,
    bounds: &Bounds,
) -> Option<ContainerFault> {
    // A client that gets the file can pass its options on.
    let first = readers.first()?;
    let is_like_first = |reader: &&DescribedContainer| {
        reader.role.is_some()
            && reader.path == first.path
            && reader.starts_job_manager() == first.starts_job_manager()
    };
    if !readers.iter().all(is_like_first) {
        return None;
    }

    // With several JobManagers, the services can belong to different clusters.
    let services = services_of(&first.path, bounds);
    if services.iter().filter(|c| c.starts_job_manager()).count() != 1 {
        return None;
    }
    let mut others = services.iter();
    let other = others.find(|c| c.role.is_some() && !is_like_first(&c.as_ref()))?;

    let entry = lost_entry(other, config).filter(|_| has_only_image_file(other))?;
    let kind = FaultKind::OneSidedOption {
        option: entry.key.clone(),
        service: other.service.clone(),
    };
    let may_inherit = read_text(&first.path)?.contains("volumes_from");
    let is_sure = !may_inherit && !may_be_overridden(&first.path, bounds);
    is_sure.then(|| ContainerFault::new(kind, entry.value_span))
}

/// True if a service has the configuration file of Flink's image, and shows its other options.
fn has_only_image_file(service: &DescribedContainer) -> bool {
    let derived = service.built_image.as_ref().and_then(DerivedImage::of);
    let mut targets = service.volumes.iter().map(|volume| volume.target.as_str());
    let mut processes = service.process.iter();
    (service.has_official_image || derived.is_some_and(DerivedImage::keeps_configuration))
        && processes.any(|process| process.shows_arguments)
        && service.config_files.is_empty()
        && service.misplaced_files.is_empty()
        && !targets.any(|target| target.starts_with("/opt/flink/conf"))
        && !service.variables.hides_properties
        && service.variables.config_directory.is_none()
}

/// The first entry that matters to a service which sets the option under none of its names.
fn lost_entry<'a>(service: &DescribedContainer, config: &'a Config) -> Option<&'a Entry> {
    let unset = |names: &[&str]| {
        let mut own = service
            .variables
            .properties
            .iter()
            .chain(&service.arguments);
        let is_set = own.any(|(key, _)| names.contains(&key.as_str()));
        let entry = names.iter().find_map(|name| config.get(name));
        entry.filter(|entry| !is_set && !entry.value_span.is_empty())
    };

    let has_ha = turns_on_ha(|key| config.get(key).map(Entry::text));
    unset(&HA_MODES).filter(|_| has_ha).or_else(|| {
        if service.starts_job_manager() {
            unset(&CHECKPOINTS).or_else(|| unset(&[INTERVAL]))
        } else {
            // The image has one slot.
            let slots = unset(&[SLOTS]);
            let size = || unset(&SIZES).filter(|size| !is_supplied_by_image(size));
            slots
                .filter(|slots| !service.variables.sets_slots && slots.text() != "1")
                .or_else(size)
        }
    })
}
