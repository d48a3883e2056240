//! Loads the configurations that an overlay of kustomize gives when it is built.

use super::assessed::LoadOptions;
use super::chart_files::{is_insertable, read_source};
use super::file_text::{FileText, LoadedConfigs};
use super::helmfile::join;
use super::rendered_objects::{report_files, search};
use super::{embedded, kustomize, overlays, workload_checks};
use crate::cli::shared::TargetArgs;
use crate::config::Source;
use crate::config::kustomize::{BuiltOverlay, OverlayFiles};
use crate::config::manifest::{self, OperatorDefaults, contains_any};
use crate::config::source::Rendering;
use crate::config::traced_text::TracedText;
use crate::error::Error;
use crate::io::Bounds;
use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Each overlay repeats its base, so the overlays of a project share this limit for their builds.
const BYTES_OF_PROJECT: usize = 50_000_000;
const LEAST_BYTES: usize = 500_000;
const MOST_BYTES: usize = 3_000_000;

/// Without these fields, the built objects say nothing that their files do not say.
const CHANGING_FIELDS: [&str; 8] = [
    "configMapGenerator",
    "images:",
    "namePrefix",
    "nameSuffix",
    "patches",
    "replacements:",
    "replicas:",
    "transformers:",
];

/// `None` unless a search has found a kustomization that changes objects for Flink, and that is
/// deployed as it is. The error says why fctl cannot build it.
pub(super) fn load(
    text: &FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
) -> Option<Result<(LoadedConfigs, OperatorDefaults), Error>> {
    let path = text
        .path
        .as_deref()
        .filter(|_| options.renders_charts && text.file.by_walk)?;
    let bounds = &text.file.bounds;
    if !kustomize::is_kustomization(path) || !overlays::is_last_step(path, bounds) {
        return None;
    }

    let share = BYTES_OF_PROJECT / overlays::count_around(path, bounds).max(1);
    let most_bytes = share.clamp(LEAST_BYTES, MOST_BYTES);
    let reader = LocalFiles {
        bounds,
        needs_outer_file: Cell::new(false),
    };
    let BuiltOverlay { files, objects } =
        BuiltOverlay::new(&read_source(path, bounds)?, &reader, most_bytes);
    let changes_objects = |file: &Source| {
        kustomize::is_kustomization(Path::new(&file.name))
            && contains_any(&file.text, &CHANGING_FIELDS)
    };
    if !files.iter().any(changes_objects) || files.first()?.text.contains("kind: Component") {
        return None;
    }
    let objects = match objects {
        Ok(objects) if manifest::is_about_flink(objects.as_str()) => objects,
        Ok(_) => return None,
        Err(_) if reader.needs_outer_file.get() => {
            return Some(Err(Error::NotJudged {
                path: text.name.clone(),
                reason: "this overlay uses files outside of the searched directory; search one directory that also contains its base".to_owned(),
                help: "".into(),
            }));
        }
        Err(reason) => {
            return files
                .iter()
                .any(has_config)
                .then(|| Err(not_built(text, &reason)));
        }
    };

    load_objects(text, objects, &files, args, options).map(Ok)
}

/// `None` if the objects have no configuration.
fn load_objects(
    text: &FileText<'_>,
    objects: TracedText,
    files: &[Source],
    args: &TargetArgs,
    options: LoadOptions,
) -> Option<(LoadedConfigs, OperatorDefaults)> {
    let rendering = Arc::new(Rendering {
        text: objects,
        files: Source::joined("", files),
        replaced: Vec::new(),
        values_file: Some(text.name.clone()),
        used_files: files.iter().skip(1).map(|file| file.name.clone()).collect(),
    });
    let source = Source::rendered(text.name.as_str(), rendering.clone());
    let (mut manifest, operator_defaults) = search(&source.text);
    workload_checks::remove_refuted_faults(text, &mut manifest);
    if manifest.inner.is_empty() {
        return None;
    }

    let whole_file = embedded::report_file(&source, &manifest);
    let joined_files = report_files(files, &rendering, &manifest);
    let mut configs = embedded::assess(&source, manifest, text.file, args, options);
    for loaded in configs.iter_mut().flatten() {
        loaded.offsets_match = false;
        loaded.around = Some(whole_file.clone());
        loaded.joined_files.clone_from(&joined_files);
    }
    Some((configs, operator_defaults))
}

fn has_config(file: &Source) -> bool {
    manifest::find(&file.text)
        .inner
        .iter()
        .any(embedded::is_ours)
}

fn not_built(text: &FileText<'_>, reason: &str) -> Error {
    Error::NotJudged {
        path: text.name.clone(),
        reason: format!(
            "fctl does not build this overlay, because {reason}; to check it: kubectl kustomize DIRECTORY | fctl validate -"
        ),
        help: "".into(),
    }
}

/// The files in the searched directories.
struct LocalFiles<'a> {
    bounds: &'a Bounds,
    /// True once a kustomization has named a path outside of them.
    needs_outer_file: Cell<bool>,
}

impl LocalFiles<'_> {
    /// The path as the search writes it, which begins with the directory that the user typed.
    fn resolve(&self, user: &Source, path: &str) -> PathBuf {
        let joined = join(&Path::new(&user.name).with_file_name(""), path);
        let root = self.bounds.root().unwrap_or(Path::new(""));

        match joined.strip_prefix(join(root, "")) {
            Ok(inner) if !inner.starts_with("..") => root.join(inner),
            _ => {
                self.needs_outer_file.set(true);
                joined
            }
        }
    }
}

impl OverlayFiles for LocalFiles<'_> {
    fn kustomization(&self, user: &Source, path: &str) -> Option<Source> {
        let directory = self.resolve(user, path);
        kustomize::NAMES
            .iter()
            .find_map(|name| read_source(&directory.join(name), self.bounds))
    }

    fn manifest(&self, user: &Source, path: &str) -> Option<Source> {
        read_source(&self.resolve(user, path), self.bounds)
    }

    fn data(&self, user: &Source, path: &str) -> Option<Source> {
        is_insertable(path).then(|| self.manifest(user, path))?
    }
}
