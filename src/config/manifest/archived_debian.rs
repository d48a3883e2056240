//! Finds calls of apt in images whose Debian has moved to archive.debian.org.

use super::container_fault::FaultKind;
use super::failing_installation::apt_command;
use super::image::minor_release;
use super::published_images::official_version;
use super::template::contains_any;
use crate::config::docker_hub::name_on_hub;
use crate::config::dockerfile::BuiltImage;

const ARCHIVED: [&str; 3] = ["buster", "jessie", "stretch"];

/// Reports `apt-get update`, unless an earlier step can give apt other servers.
pub(super) fn archived_debian(image: &BuiltImage) -> Option<FaultKind> {
    const CHANGING_TEXTS: [&str; 8] = [
        "./", ".sh", "/etc/apt", "<<", "allow", "apt_", "proxy", "sources",
    ];

    let is_update = |step: &&String| apt_command(step).is_some_and(|call| call.ends_with("update"));
    let call = image.required_steps.iter().find(is_update)?;

    let earlier = image.steps.iter().take_while(|step| *step != call);
    let mut copies = image.copies.iter().chain(&image.stage_copies);
    let may_have_other_servers = earlier
        .chain([call])
        .any(|step| contains_any(&step.to_lowercase(), &CHANGING_TEXTS))
        || copies.any(|copy| copy.target.starts_with("/etc") || copy.target == "/");

    (has_archived_debian(&image.base) && !may_have_other_servers).then(|| {
        FaultKind::ArchivedDebian {
            base: image.base.clone(),
        }
    })
}

/// Only Docker's official images and those of Flink count. Others can have changed their servers.
fn has_archived_debian(base: &str) -> bool {
    if let Some(flink) = official_version(base) {
        return flink.is_published()
            && !base.contains("alpine")
            && was_replaced_before_debian_11(&flink.release);
    }

    let (name, tag) = name_on_hub(base).split_once(':').unwrap_or_default();
    ["debian", "openjdk", "python"].contains(&name)
        && tag.split('-').any(|part| ARCHIVED.contains(&part))
}

/// These images are based on `openjdk`, and were last built before August 2021, when Debian 11
/// appeared. The history of apache/flink-docker has the dates. `flink:1.0` and `flink:1.1` are
/// usually names of local builds.
fn was_replaced_before_debian_11(release: &str) -> bool {
    let patch: Option<u32> = release
        .split('.')
        .nth(2)
        .and_then(|patch| patch.parse().ok());
    matches!(
        (minor_release(release), patch),
        (Some((1, 2..=10)), _)
            | (Some((1, 11)), Some(..=3))
            | (Some((1, 12)), Some(..=4))
            | (Some((1, 13)), Some(..=1))
    )
}
