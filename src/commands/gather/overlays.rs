//! Searches a project for the overlays of kustomize that patch the objects of a manifest.

use super::cache::Cache;
use super::file_text::{FileText, LoadedConfigs};
use super::helmfile::join;
use super::kustomize::{self, read_kustomization};
use super::project_files::ProjectFiles;
use super::related_files;
use crate::config::decode;
use crate::config::manifest::Patches;
use crate::flink::target::Completeness;
use crate::io::Bounds;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The kustomization that lists a manifest is in one of this many directories above the file.
const MOST_LEVELS: usize = 3;

/// The search for overlays begins at most this many directories above the base: in a repository or
/// a searched directory, and elsewhere.
const MOST_LEVELS_IN_PROJECT: usize = 5;
const MOST_LEVELS_ELSEWHERE: usize = 2;

/// After this many bytes of patches, no further ones are read.
const MOST_PATCH_BYTES: usize = 20_000_000;

/// At most this many kustomizations count for one file.
const MOST_OVERLAYS: usize = 100;

/// The kustomizations of a project, by their directories.
#[derive(Default)]
struct Overlays {
    patches: BTreeMap<PathBuf, Patches>,
    /// For each file or directory, the kustomizations that list it.
    users: BTreeMap<PathBuf, Vec<PathBuf>>,
    /// The components of each kustomization. Their patches change its resources.
    components: BTreeMap<PathBuf, Vec<PathBuf>>,
}

/// Marks the configurations that a patch can complete, so that no rule reports what they lack.
pub(super) fn mark_patched(text: &FileText<'_>, configs: &mut LoadedConfigs) {
    static KNOWN: Cache<(PathBuf, bool), Overlays> = Cache::new();

    let bounds = &text.file.bounds;
    let Some(path) = text.path.as_deref().and_then(|path| bounds.real_path(path)) else {
        return;
    };
    let Some(top) = top_directory(&path, bounds) else {
        return;
    };
    let key = (top.to_owned(), bounds.is_search());
    let overlays = KNOWN.get(key, || Overlays::read(top, bounds));
    let of_overlays = overlays.patches_of(&path);
    let workloads = related_files::workload_names(text);

    for loaded in configs.iter_mut().flatten() {
        let target = &mut loaded.target;
        let Some(object) = &mut target.object else {
            continue;
        };

        // A mistake stays if one overlay uses the object as it is: it can be that for production.
        let keeps_options = |patches: &&Patches| {
            !patches.apply(&mut object.clone(), &mut target.started.clone(), &workloads)
        };
        let weakest = of_overlays.iter().find(keeps_options);
        if let Some(patches) = weakest.or(of_overlays.first())
            && patches.apply(object, &mut target.started, &workloads)
        {
            target.completeness = Completeness::Part;
        }
    }
}

/// Where the search for overlays begins. `None` if no kustomization can list the file.
fn top_directory<'a>(real_path: &'a Path, bounds: &Bounds) -> Option<&'a Path> {
    let levels: Vec<&Path> = real_path
        .ancestors()
        .skip(1)
        .take_while(|level| bounds.contain_real_path(level))
        .collect();
    let mut nearest = levels.iter().take(MOST_LEVELS);
    let base = nearest.position(|level| read_kustomization(level, bounds).is_some())?;

    let above = &levels[base..];
    let repository = above.iter().position(|level| level.join(".git").exists());
    let top = match repository {
        Some(top) => top.min(MOST_LEVELS_IN_PROJECT),
        None if bounds.is_search() => MOST_LEVELS_IN_PROJECT,
        None => MOST_LEVELS_ELSEWHERE,
    };
    above.get(top).or(above.last()).copied()
}

impl Overlays {
    /// Reads the kustomizations in and below a directory, those near to it first.
    fn read(top: &Path, bounds: &Bounds) -> Self {
        let mut overlays = Self::default();
        let patch_bytes = Cell::new(0);
        for directory in ProjectFiles::below(top).directories {
            overlays.add(&directory, bounds, &patch_bytes);
        }
        overlays
    }

    /// `patch_bytes` counts the bytes of all patches that were read.
    fn add(&mut self, directory: &Path, bounds: &Bounds, patch_bytes: &Cell<usize>) {
        let Some(text) = read_kustomization(directory, bounds) else {
            return;
        };

        let read_file = |name: &str| {
            if patch_bytes.get() > MOST_PATCH_BYTES {
                return None;
            }
            let bytes = bounds.read_beside(&join(directory, name))?.ok()?;
            patch_bytes.set(patch_bytes.get() + bytes.len());
            Some(decode::decode_text(&bytes).text.into_owned())
        };
        let patches = Patches::read(&text, &read_file);
        self.patches.insert(directory.to_owned(), patches);

        for resource in kustomize::listed_paths(&text, &kustomize::RESOURCES, directory) {
            let users = self.users.entry(resource).or_default();
            users.push(directory.to_owned());
        }
        let components = kustomize::listed_paths(&text, &["components"], directory);
        self.components.insert(directory.to_owned(), components);
    }

    /// For each outermost kustomization that uses a file: its patches, and those of the kustomizations
    /// between them.
    fn patches_of(&self, file: &Path) -> Vec<Patches> {
        let users = reachable(BTreeSet::from([file]), &self.users);
        let mut between: BTreeMap<&Path, BTreeSet<&Path>> = BTreeMap::new();
        for user in users
            .into_iter()
            .filter(|user| self.patches.contains_key(*user))
            .take(MOST_OVERLAYS)
        {
            let above = reachable(BTreeSet::from([user]), &self.users).into_iter();
            for outermost in above
                .filter(|path| !self.users.contains_key(*path))
                .take(MOST_OVERLAYS)
            {
                between.entry(outermost).or_default().insert(user);
            }
        }

        let merged = between
            .into_values()
            .take(MOST_OVERLAYS)
            .map(|directories| {
                let mut all = Patches::default();
                let directories = reachable(directories, &self.components).into_iter();
                directories
                    .filter_map(|directory| self.patches.get(directory))
                    .for_each(|patches| all.extend(patches));
                all
            });
        merged.collect()
    }
}

/// `paths`, and all paths to which `links` lead from them.
fn reachable<'a>(
    mut paths: BTreeSet<&'a Path>,
    links: &'a BTreeMap<PathBuf, Vec<PathBuf>>,
) -> BTreeSet<&'a Path> {
    let mut open: Vec<&Path> = paths.iter().copied().collect();
    while let Some(path) = open.pop() {
        for next in links.get(path).into_iter().flatten() {
            if paths.insert(next) {
                open.push(next);
            }
        }
    }
    paths
}
