//! Decides whether a compose file really pulls an image that Bitnami or MinIO has removed.

use super::built_service::may_set_variable;
use super::files_around::is_yaml;
use super::merged_compose::may_be_overridden;
use super::project_files::{ProjectFiles, root_above};
use super::small_file::read_text;
use super::unbuilt_image::may_provide_image_of;
use crate::config::Span;
use crate::config::manifest::{ContainerFault, FaultKind, read_services};
use crate::config::yaml::document::{Part, documents};
use crate::io::ConfigFile;
use std::path::Path;

/// Keeps the places whose images nothing replaces. `None` if no fault is left. `file` is the compose
/// file.
pub(super) fn keep_pulled_images(file: &ConfigFile, fault: &mut ContainerFault) -> Option<()> {
    let bounds = &file.bounds;
    let Some(path) = file.file.as_deref().and_then(|path| bounds.real_path(path)) else {
        return Some(());
    };
    let (owner, new_home, programs) = match fault.kind {
        FaultKind::MovedMinio => ("minio", None, ["minio", "mc"]),
        _ => ("bitnami", Some("bitnamilegacy"), ["kafka", "zookeeper"]),
    };
    if may_provide_image_of(owner, new_home, &path, bounds) {
        return None;
    }

    let text = read_text(&path).unwrap_or_default();
    let image_at = |place: &Span| {
        let written = text.get(place.start..place.end).unwrap_or("");
        written.trim_matches(['"', '\''])
    };
    let changed = if may_be_overridden(&path, bounds) {
        let root = root_above(path.parent()?, bounds)?;
        changed_images(&path, &text, root)?
    } else {
        Vec::new()
    };

    let mut places = [&[fault.place][..], &fault.other_places].concat();
    places.retain(|place| {
        let image = image_at(place);
        let is_variable = image.starts_with('$') && may_set_variable(&path, image, bounds);
        !is_variable && !changed.iter().any(|other| other == image)
    });

    // Bitnami's other programs alone are no fault of Flink's set-up.
    let (index, program) = places.iter().enumerate().find_map(|(index, place)| {
        let is_named = |program: &&str| image_at(place).contains(&format!("{owner}/{program}"));
        Some((index, programs.into_iter().find(is_named)?))
    })?;
    fault.place = places.remove(index);
    fault.other_places = places;
    if let FaultKind::MovedNeighbour { program: named } = &mut fault.kind {
        program.clone_into(named);
    }
    Some(())
}

/// The images in `text` whose services another file below `root` can replace or turn off. `None`
/// if the repository is too large.
fn changed_images(compose_file: &Path, text: &str, root: &Path) -> Option<Vec<String>> {
    let texts = ProjectFiles::below(root).texts(is_yaml)?;
    let others = texts
        .iter()
        .filter(|(path, text)| path != compose_file && text.contains("services:"));

    let mut names = Vec::new();
    for document in others
        .flat_map(|(_, text)| documents(text))
        .flat_map(|(_, document)| document)
    {
        let services = document.root().and_then(|root| root.get("services"));
        let changing = services
            .into_iter()
            .flat_map(Part::pairs)
            .filter(|(_, service)| changes_image(*service));
        for (name, service) in changing {
            let meant = [Some(name), service.at(&["extends", "service"])];
            names.extend(
                meant
                    .into_iter()
                    .flatten()
                    .filter_map(Part::text)
                    .map(str::to_owned),
            );
        }
    }

    let services = read_services(text).into_iter();
    let changed = services.filter(|service| names.contains(&service.name));
    Some(changed.filter_map(|service| service.image).collect())
}

/// True also for `!reset`, which leaves no keys.
fn changes_image(service: Part<'_>) -> bool {
    const KEYS: [&str; 6] = [
        "build",
        "extends",
        "image",
        "profiles",
        "pull_policy",
        "scale",
    ];

    service.pairs().next().is_none()
        || KEYS.iter().any(|key| service.get(key).is_some())
        || service.at(&["deploy", "replicas"]).is_some()
}
