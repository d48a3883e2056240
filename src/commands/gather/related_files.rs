//! Reads the objects of Kubernetes in the files around a manifest: those in the same directory, the
//! resources of a kustomization, and the other parts of a cluster in the directories nearby.

use super::cache::Cache;
use super::containers::around;
use super::file_text::FileText;
use super::files_around::is_yaml;
use super::kustomize::{Kustomization, generated_config_map, read_kustomization};
use super::overlays::replaced_images;
use super::project_files::project_directory;
use super::skipped_searches::skip_search;
use super::workload_checks::remove_refuted_faults;
use crate::config::decode;
use crate::config::manifest::{
    ConfigMapUsers, EmbeddedConfig, Manifest, ObjectIndex, OperatorDefaults, RelatedObjects,
    add_callers, link_related,
};
use crate::io::{self, Bounds};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// If a directory has more files, or larger ones together, their objects are not used.
const MOST_FILES: usize = 2_000;
const MOST_BYTES_TOGETHER: u64 = 20_000_000;

/// A larger file is not read.
const MOST_BYTES: u64 = 1_000_000;

/// A kustomization with more directories is not followed further.
const MOST_DIRECTORIES: usize = 30;

/// The `kustomization.yaml` of a manifest can be this many directories above it.
const MOST_LEVELS: usize = 2;

/// The objects of a file, with its real path.
type FileObjects = (Arc<str>, Arc<RelatedObjects>);

/// The objects around the files of a directory.
#[derive(Default)]
struct Surroundings {
    /// The directory after all links were followed.
    real_directory: PathBuf,
    index: ObjectIndex,
}

/// Completes the configurations of a manifest with the objects of the files around it. A manifest from
/// standard input has only its own objects.
pub(super) fn link(text: &FileText<'_>, manifest: &mut Manifest) -> OperatorDefaults {
    if !manifest.inner.iter().any(EmbeddedConfig::can_be_related) {
        return OperatorDefaults::Known;
    }

    let (real_path, around) = surroundings_of_file(text);
    let operator_defaults = link_related(manifest, &real_path, &around.index);
    remove_refuted_faults(text, manifest);
    operator_defaults
}

/// Finds TaskManagers without a configuration that do not reach their JobManager, because of the
/// Services around the manifest.
pub(super) fn find_callers(text: &FileText<'_>, manifest: &mut Manifest) {
    if manifest.has_callers() {
        let (real_path, around) = surroundings_of_file(text);
        add_callers(manifest, &real_path, &around.index);
    }
    remove_refuted_faults(text, manifest);
}

/// The names of the objects in and around a manifest that start Flink.
pub(super) fn workload_names(text: &FileText<'_>) -> Vec<String> {
    let (_, around) = surroundings_of_file(text);
    around.index.workload_names.clone()
}

/// The pods that get a plain file through a `configMapGenerator`.
pub(super) fn generator_users(real_path: &Path, bounds: &Bounds) -> Option<ConfigMapUsers> {
    let levels = around(real_path.parent()?, bounds);
    let mut directories = levels
        .iter()
        .filter_map(|level| level.kustomization_directory.as_deref());
    directories.find_map(|directory| {
        let name = generated_config_map(directory, real_path, bounds)?;
        Some(surroundings(directory, bounds).index.users_of(&name))
    })
}

/// The real path of a file, and the objects around it.
fn surroundings_of_file(text: &FileText<'_>) -> (String, Arc<Surroundings>) {
    let path = text.path.as_deref();
    let around = path
        .and_then(Path::parent)
        .map(|directory| surroundings(directory, &text.file.bounds))
        .unwrap_or_default();
    let name = path.and_then(Path::file_name).unwrap_or_default();
    let real_path = around.real_directory.join(name);
    (real_path.to_string_lossy().into_owned(), around)
}

/// Reads the objects around a directory once for all of its files.
fn surroundings(directory: &Path, bounds: &Bounds) -> Arc<Surroundings> {
    static KNOWN: Cache<(PathBuf, bool), Surroundings> = Cache::new();
    let key = (directory.to_owned(), bounds.is_search());
    KNOWN.get(key, || read_surroundings(directory, bounds))
}

fn read_surroundings(directory: &Path, bounds: &Bounds) -> Surroundings {
    let directory = if directory.as_os_str().is_empty() {
        Path::new(".")
    } else {
        directory
    };
    let Ok(real_directory) = directory.canonicalize() else {
        return Surroundings::default();
    };

    let resources = Kustomization::around(&real_directory, MOST_LEVELS, MOST_DIRECTORIES, bounds);
    let mut files: BTreeMap<Arc<str>, Arc<RelatedObjects>> = BTreeMap::new();
    files.extend(objects_in(&real_directory, bounds).iter().cloned());
    for resource in &resources.paths {
        files.extend(objects_of_resource(resource, bounds));
    }

    let objects = files.iter().map(|(file, objects)| (file, &**objects));
    let mut index = ObjectIndex::new(objects, resources.replaces_images);
    let is_in_chart = real_directory.ends_with("templates");
    if resources.paths.is_empty() && !is_in_chart && index.has_part_of_cluster() {
        index = index_with_nearby_files(files, &real_directory, bounds).unwrap_or(index);
    }
    if resources.renames_objects {
        index.hide_services();
    }
    // `helm install --namespace` puts the objects of a chart without a namespace into that one.
    if resources.sets_namespace || is_in_chart {
        index.hide_namespaces();
    }
    Surroundings {
        index,
        real_directory,
    }
}

/// Adds the objects in the directories above, beside and below, as in `k8s/configmaps` and
/// `k8s/deployments`. `None` unless they form exactly one cluster.
fn index_with_nearby_files(
    mut files: BTreeMap<Arc<str>, Arc<RelatedObjects>>,
    real_directory: &Path,
    bounds: &Bounds,
) -> Option<ObjectIndex> {
    let project = project_directory(real_directory, bounds)?;
    let parent = real_directory
        .parent()
        .filter(|parent| parent.starts_with(project));

    let mut directories: Vec<PathBuf> = parent.map(Path::to_owned).into_iter().collect();
    for level in parent.into_iter().chain([real_directory]) {
        let entries = std::fs::read_dir(level).ok()?.take(MOST_FILES).flatten();
        let below = entries.filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()));
        directories.extend(below.take(MOST_DIRECTORIES).map(|entry| entry.path()));
    }
    if directories.len() >= MOST_DIRECTORIES {
        return None;
    }

    // Kustomize and Helm change their objects, and another repository has its own cluster.
    let is_plain = |directory: &&PathBuf| {
        !directory.ends_with("templates")
            && read_kustomization(directory, bounds).is_none()
            && project_directory(directory, bounds) == Some(project)
    };
    for directory in directories.iter().filter(is_plain) {
        let found = objects_in(directory, bounds);
        files.extend(
            found
                .iter()
                .filter(|(_, objects)| !objects.is_for_operator())
                .cloned(),
        );
    }

    let objects = files.iter().map(|(file, objects)| (file, &**objects));
    Some(ObjectIndex::new(objects, false)).filter(ObjectIndex::has_one_cluster)
}

/// The objects of a directory or of a single file that a kustomization names.
fn objects_of_resource(resource: &Path, bounds: &Bounds) -> Vec<FileObjects> {
    let Ok(real_path) = resource.canonicalize() else {
        return Vec::new();
    };
    if real_path.is_dir() {
        return objects_in(&real_path, bounds).to_vec();
    }

    let directory = real_path.parent().unwrap_or(&real_path);
    let name = real_path.to_string_lossy();
    let files = objects_in(directory, bounds);
    files
        .iter()
        .filter(|(file, _)| **file == *name)
        .cloned()
        .collect()
}

/// The objects in the files of a directory. Empty if it must not be read, or if it has too many files.
fn objects_in(real_directory: &Path, bounds: &Bounds) -> Arc<Vec<FileObjects>> {
    static KNOWN: Cache<(PathBuf, bool), Vec<FileObjects>> = Cache::new();
    if !bounds.contain(real_directory) {
        return Arc::default();
    }
    let key = (real_directory.to_owned(), bounds.is_search());
    KNOWN.get(key, || read_directory(real_directory, bounds))
}

fn read_directory(real_directory: &Path, bounds: &Bounds) -> Vec<FileObjects> {
    let Ok(entries) = std::fs::read_dir(real_directory) else {
        return Vec::new();
    };
    let mut total_bytes = 0;
    let mut paths = Vec::new();
    for entry in entries.filter_map(Result::ok) {
        // A link could lead to a file that must not be read.
        let is_file = entry.file_type().is_ok_and(|kind| kind.is_file());
        let path = entry.path();
        if !is_file || !is_yaml(&path) {
            continue;
        }

        let bytes = entry.metadata().map_or(u64::MAX, |data| data.len());
        if bytes <= MOST_BYTES {
            total_bytes += bytes;
            paths.push(path);
        }
        if paths.len() > MOST_FILES || total_bytes > MOST_BYTES_TOGETHER {
            skip_search(
                real_directory,
                "it has too much YAML to read its files together",
            );
            return Vec::new();
        }
    }

    paths.sort();
    let files = paths.iter().filter_map(|path| {
        let bytes = io::read_file(path).ok()?;
        let content = decode::decode_text(&bytes).text;
        let objects = RelatedObjects::read(&content, || replaced_images(path, &content, bounds));
        (!objects.is_empty()).then(|| (Arc::from(path.to_string_lossy()), Arc::new(objects)))
    });
    files.collect()
}
