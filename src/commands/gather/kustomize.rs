//! Finds out what kustomize does with a manifest: whether it is only a patch, and which other files
//! belong to it.

use super::helmfile::join;
use crate::config::decode;
use crate::config::manifest::Patches;
use crate::config::yaml::document::{Part, documents};
use crate::io::Bounds;
use std::path::{Path, PathBuf};

/// The names that kustomize looks for.
pub(super) const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The fields that list files and directories with objects.
pub(super) const RESOURCES: [&str; 3] = ["resources", "bases", "components"];

/// A patch can be this many directories below the file that names it.
const MOST_LEVELS: usize = 3;

pub(crate) fn is_kustomization(path: &Path) -> bool {
    NAMES.iter().any(|name| path.ends_with(name))
}

/// True if a `kustomization.yaml` uses the file as a patch, or contains it.
pub(crate) fn is_patch(path: &Path, bounds: &Bounds) -> bool {
    if is_kustomization(path) {
        return true;
    }

    let directories = path.ancestors().skip(1).take(MOST_LEVELS);
    directories
        .flat_map(|directory| NAMES.map(|name| (directory, name)))
        .any(|(directory, name)| {
            let read = bounds.read_beside(&directory.join(name));
            let bytes = read.and_then(Result::ok).unwrap_or_default();
            names_patch(&decode::decode_text(&bytes).text, directory, path)
        })
}

fn names_patch(kustomization: &str, directory: &Path, path: &Path) -> bool {
    let is_this_file = |patch: Part<'_>| {
        let name = patch.text().or_else(|| patch.get("path")?.text());
        name.is_some_and(|name| {
            join(directory, name) == join(Path::new(""), &path.to_string_lossy())
        })
    };
    let mut documents = documents(kustomization).filter_map(|(_, document)| document.ok());
    documents.any(|document| {
        let lists = Patches::FIELDS
            .iter()
            .filter_map(|key| document.root()?.get(key));
        lists.flat_map(Part::items).any(is_this_file)
    })
}

/// The name of the ConfigMap that the kustomization in `directory` makes of a file under its own name.
pub(super) fn generated_config_map(
    directory: &Path,
    real_path: &Path,
    bounds: &Bounds,
) -> Option<String> {
    let text = read_kustomization(directory, bounds)?;
    let document = documents(&text).find_map(|(_, document)| document.ok())?;
    let is_this_file = |item: &str| {
        let (key, path) = item.split_once('=').unwrap_or(("", item));
        real_path.ends_with(key) && join(directory, path) == real_path
    };

    let mut generators = document.root()?.get("configMapGenerator")?.items();
    generators.find_map(|generator| {
        generator
            .get("files")?
            .items()
            .filter_map(Part::text)
            .find(|item| is_this_file(item))?;
        Some(generator.get("name")?.text()?.to_owned())
    })
}

/// The files and directories whose objects are applied together.
#[derive(Debug, Default)]
pub(super) struct Kustomization {
    pub(super) paths: Vec<PathBuf>,
    /// True if kustomize writes other images into the objects.
    pub(super) replaces_images: bool,
    /// True if kustomize changes the names of the objects.
    pub(super) renames_objects: bool,
    /// True if kustomize gives the objects a namespace.
    pub(super) sets_namespace: bool,
}

impl Kustomization {
    /// The resources of the `kustomization.yaml` in a directory, and of those above it that use the
    /// directory. At most `most_paths` are read.
    pub(super) fn around(
        directory: &Path,
        most_levels: usize,
        most_paths: usize,
        bounds: &Bounds,
    ) -> Self {
        let mut all = Self::default();
        all.add(directory, most_paths, bounds);

        let mut above = directory.to_owned();
        for _ in 0..most_levels {
            above = join(&above, "..");
            let mut outer = Self::default();
            outer.add(&above, most_paths, bounds);
            if outer.paths.iter().any(|path| path.starts_with(directory)) {
                all.replaces_images |= outer.replaces_images;
                all.renames_objects |= outer.renames_objects;
                all.sets_namespace |= outer.sets_namespace;
                all.paths.extend(outer.paths);
            }
        }
        all
    }

    fn add(&mut self, directory: &Path, most_paths: usize, bounds: &Bounds) {
        let mut open = vec![directory.to_owned()];
        while let Some(directory) = open.pop() {
            if !bounds.contain(&directory) {
                continue;
            }
            let Some(text) = read_kustomization(&directory, bounds) else {
                continue;
            };

            self.replaces_images |= ["newTag", "newName", "digest"]
                .iter()
                .any(|field| text.contains(field));
            self.renames_objects |= ["namePrefix", "nameSuffix"]
                .iter()
                .any(|field| text.contains(field));
            self.sets_namespace |= text.contains("namespace:");
            for path in listed_paths(&text, &RESOURCES, &directory) {
                if self.paths.len() < most_paths && !self.paths.contains(&path) {
                    self.paths.push(path.clone());
                    open.push(path);
                }
            }
        }
    }
}

pub(super) fn read_kustomization(directory: &Path, bounds: &Bounds) -> Option<String> {
    let bytes = NAMES
        .iter()
        .find_map(|name| bounds.read_beside(&directory.join(name))?.ok())?;
    Some(decode::decode_text(&bytes).text.into_owned())
}

/// The files and directories on this machine that a kustomization lists in these fields.
pub(super) fn listed_paths(kustomization: &str, fields: &[&str], directory: &Path) -> Vec<PathBuf> {
    let documents = documents(kustomization).filter_map(|(_, document)| document.ok());
    let mut paths = Vec::new();
    for document in documents {
        let lists = fields.iter().filter_map(|key| document.root()?.get(key));
        let names = lists.flat_map(Part::items).filter_map(Part::text);
        let is_local = |name: &&str| !name.contains("://") && !name.contains('?');
        paths.extend(names.filter(is_local).map(|name| join(directory, name)));
    }
    paths
}
