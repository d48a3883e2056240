//! Decides whether only the author of a compose file has its image.

use super::cache::Cache;
use super::files_around::{any_file_around, has_extension, is_script, is_yaml};
use super::project_files::{ProjectFiles, root_above, skip_for_submodules};
use crate::config::manifest::{contains_any, has_unread_builder, image_builds, read_services};
use crate::io::Bounds;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// Commands and plugins that make an image without a Dockerfile. Its name need not be
/// written anywhere.
const OTHER_ORIGINS: [&str; 6] = [
    "docker load",
    "docker tag",
    "image load",
    "jib-maven",
    "podman load",
    "tools.jib",
];

/// True if the Git repository of a compose file neither builds an image with this name, nor says
/// where it comes from.
pub(super) fn is_unbuilt(compose_file: &Path, name: &str, bounds: &Bounds) -> bool {
    static KNOWN: Cache<PathBuf, Option<ImageOrigins>> = Cache::new();

    let Some(root) = compose_file
        .parent()
        .and_then(|directory| root_above(directory, bounds))
    else {
        return false;
    };
    let origins = KNOWN.get(root.to_owned(), || ImageOrigins::read(root));
    Option::as_ref(&origins).is_some_and(|origins| !origins.may_provide(name))
        && !skip_for_submodules(root)
}

/// True if a script, a page or a comment can tell Docker to build the images of a compose file.
pub(super) fn may_ask_for_build(compose_file: &Path, bounds: &Bounds) -> bool {
    let builds = |text: &str| {
        let joined = text.replace("\\\n", " ");
        joined.lines().map(str::to_lowercase).any(|line| {
            let mut words = line.split(|c: char| !c.is_alphanumeric() && !"-:/".contains(c));
            line.contains("--build")
                || contains_any(&line, &["docker", "compose", "podman", "$"])
                    && words.any(|word| word == "build" || word == "bake")
        })
    };
    let has_commands = |path: &Path| {
        is_yaml(path)
            || is_script(path)
            || has_extension(
                path,
                &["adoc", "bat", "cmd", "json", "py", "rst", "toml", "txt"],
            )
            || path.extension().is_none()
    };

    let root = compose_file
        .parent()
        .and_then(|directory| root_above(directory, bounds));
    let builds_elsewhere = |root: &Path| {
        let texts = ProjectFiles::below(root).texts(has_commands);
        texts.is_none_or(|texts| texts.iter().any(|(_, text)| builds(text)))
    };
    // Dev Containers builds before it starts the services.
    compose_file.iter().any(|name| name == ".devcontainer")
        || any_file_around(compose_file, bounds, has_commands, builds)
        || root.is_some_and(builds_elsewhere)
}

/// True if a script or a page around a compose file can give a local image a name of this owner.
/// `new_home` is where the owner's images are now, if anywhere.
pub(super) fn may_provide_image_of(
    owner: &str,
    new_home: Option<&str>,
    compose_file: &Path,
    bounds: &Bounds,
) -> bool {
    let tags = [format!("-t {owner}/"), format!("--tag {owner}/")];
    any_file_around(compose_file, bounds, is_script, |text| {
        text.contains(owner) && contains_any(text, &OTHER_ORIGINS)
            || contains_any(text, &[&tags[0], &tags[1]])
            || new_home.is_some_and(|home| text.contains(home))
    })
}

#[derive(Default)]
struct ImageOrigins {
    /// The words of all lines that do more than start an image.
    words: HashSet<String>,
    /// Docker Compose calls the image of such a service `PROJECT-SERVICE`.
    built_services: Vec<String>,
    /// True if a build takes its tag from a variable.
    has_variable_tag: bool,
}

impl ImageOrigins {
    /// `None` if the repository is too large, or can build an image with any name.
    fn read(root: &Path) -> Option<Self> {
        let mut origins = Self::default();
        for (file_name, text) in ProjectFiles::present_texts(root)? {
            let names: Vec<String> = image_builds(&file_name, &text)
                .into_iter()
                .flat_map(|build| build.names)
                .collect();
            if file_name.contains("docker-bake")
                || has_unread_builder(&text)
                || contains_any(&text, &OTHER_ORIGINS)
                || names.iter().any(|name| is_unknown(name))
            {
                return None;
            }

            origins.has_variable_tag |= names.iter().any(|name| name.contains('$'));

            let is_manifest = is_yaml(Path::new(&file_name));
            if is_manifest && text.contains("build:") {
                let built = read_services(&text)
                    .into_iter()
                    .filter(|service| service.is_built);
                origins
                    .built_services
                    .extend(built.map(|service| service.name));
            }

            // With `pull_policy: never`, the author says that the image is local.
            let starts_images =
                is_manifest && !contains_any(&text, &["steps:", "pull_policy: never"]);
            let only_starts = |line: &&str| {
                starts_images && line.trim_start().starts_with("image:") && !line.contains('#')
                    || line.starts_with("FROM ")
            };
            let lines = text
                .lines()
                .filter(|line| !only_starts(line) && !imports_pyflink(line))
                .map(|line| {
                    if starts_images {
                        without_volume_target(line)
                    } else {
                        line
                    }
                })
                .chain(names.iter().map(String::as_str));
            origins
                .words
                .extend(lines.flat_map(possible_names).map(str::to_owned));
        }
        Some(origins)
    }

    fn may_provide(&self, name: &str) -> bool {
        if let Some((_, tag)) = name.split_once(':') {
            return self.has_variable_tag || self.words.contains(tag);
        }

        self.words.contains(name)
            || self
                .built_services
                .iter()
                .any(|service| name.ends_with(service))
    }
}

/// Such a line is about the package, and not about an image with the name `pyflink`.
/// A notebook has its lines in quotes.
fn imports_pyflink(line: &str) -> bool {
    ["from pyflink.", "import pyflink"]
        .iter()
        .any(|start| line.trim_start_matches([' ', '\t', '"']).starts_with(start))
}

/// `- ./jobs` for `- ./jobs:/home/pyflink`. A path in a container says nothing about an image.
fn without_volume_target(line: &str) -> &str {
    match line.split_once(":/") {
        Some((source, _)) if source.trim_start().starts_with("- .") && !line.contains('#') => {
            source
        }
        _ => line,
    }
}

/// True if a variable or a placeholder stands in front of the tag.
fn is_unknown(image: &str) -> bool {
    image
        .split(':')
        .next()
        .unwrap_or(image)
        .contains(['$', '<', '{', '%'])
}

/// Also finds `orders` in `${NAME:-orders}` and `orders.tar`.
fn possible_names(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| !c.is_ascii_alphanumeric() && !"-._".contains(c))
        .map(|word| word.trim_matches(['-', '.', '_']))
        .flat_map(|word| word.split('.').chain([word]))
}
