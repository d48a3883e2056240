//! Finds the Dockerfile of a service that has only `image`, because the repository builds the image
//! outside of the compose file: with `docker build -t NAME`, for example.

use super::cache::Cache;
use super::files_around::{is_script, is_yaml, may_replace_flink_image};
use super::image_source::ProjectImages;
use super::merged_compose::may_be_overridden;
use super::plain_path::path_from;
use super::project_files::{ProjectFiles, root_above};
use super::skipped_searches::take_at_most;
use crate::config::manifest::{
    ComposeBuild, ComposeService, read_services, read_services_with_builds,
};
use crate::io::Bounds;
use std::cell::LazyCell;
use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Of one compose file, at most this many images are looked up.
const MOST_IMAGES: usize = 10;

/// The services of a compose file. A service whose image the repository builds gets a `build`. One
/// without a command gets the role that `default_role` finds in its Dockerfile.
pub(super) fn services_with_builds(
    path: &Path,
    text: &str,
    bounds: &Bounds,
    default_role: impl Fn(&ComposeBuild) -> Option<&'static str>,
) -> Vec<ComposeService> {
    let mut services = read_services(text);
    let builds = outside_builds(path, &services, bounds).unwrap_or_default();
    if !builds.is_empty() {
        services = read_services_with_builds(text, &builds, &HashMap::new());
    }

    let commands: HashMap<String, &str> = services
        .iter()
        // People add a service that only builds the image of the others.
        .filter(|service| !service.is_optional)
        .filter(|service| service.variables.command.is_empty() && !service.variables.has_entrypoint)
        .filter_map(|service| Some((service.name.clone(), default_role(service.build.as_ref()?)?)))
        .collect();
    // A service can inherit its command from another file.
    if commands.is_empty() || text.contains("extends") || may_be_overridden(path, bounds) {
        return services;
    }
    read_services_with_builds(text, &builds, &commands)
}

fn outside_builds(
    path: &Path,
    services: &[ComposeService],
    bounds: &Bounds,
) -> Option<Vec<ComposeBuild>> {
    let replaces_official = LazyCell::new(|| may_replace_flink_image(path, bounds));
    let own = services
        .iter()
        .filter(|service| !service.has_official_image || *replaces_official);
    let names: BTreeSet<&str> = own.filter_map(unbuilt_image).collect();
    if names.is_empty() {
        return None;
    }

    let directory = path.parent()?;
    let root = root_above(directory, bounds)?;
    let images = repository_images(root);
    let images = Option::as_ref(&images)?;

    let names = take_at_most(names, MOST_IMAGES, root, "images of a compose file");
    let builds = names.iter().filter_map(|name| {
        let source = images.source_with_name(path, name)?;
        let context = source.context.filter(|context| context.starts_with(root))?;

        Some(ComposeBuild {
            context: path_from(directory, &context)?,
            dockerfile: path_from(&context, &source.dockerfile)?,
            target: images.stage_of(&source.dockerfile, name),
            args: Vec::new(),
            has_unknown_args: false,
            outside_image: Some((*name).to_owned()),
        })
    });
    Some(builds.collect())
}

/// The image of a service that can have Flink, unless Compose builds it.
fn unbuilt_image(service: &ComposeService) -> Option<&str> {
    let image = service.image.as_deref()?;
    let mut command = service.variables.command.iter();
    let may_have_flink = image.contains("flink")
        || service.role.is_some()
        || service.variables.has_properties
        || command.any(|word| word == "jobmanager" || word == "taskmanager");

    (may_have_flink && !service.is_built && !image.contains('$')).then_some(image)
}

/// The inner value is `None` if the repository is too large.
pub(super) fn repository_images(root: &Path) -> Arc<Option<ProjectImages>> {
    static KNOWN: Cache<PathBuf, Option<ProjectImages>> = Cache::new();
    KNOWN.get(root.to_owned(), || read_images(root))
}

fn read_images(root: &Path) -> Option<ProjectImages> {
    let mut files = ProjectFiles::below(root)
        .texts(|path| is_script(path) || is_yaml(path) || is_batch_file(path))?;

    for (_, text) in files.iter_mut().filter(|(path, _)| is_batch_file(path)) {
        *text = text.replace('\\', "/");
    }
    Some(ProjectImages::read(root, &files))
}

fn is_batch_file(path: &Path) -> bool {
    path.extension()
        .is_some_and(|ending| ending == "bat" || ending == "cmd")
}
