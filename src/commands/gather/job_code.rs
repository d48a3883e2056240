//! Looks into the source code of the jobs around a configuration.

use super::assessed::LoadedConfig;
use super::containers::read_text;
use super::file_text::LoadedConfigs;
use super::project_files::ProjectFiles;
use super::related_files::Cache;
use crate::flink::options;
use crate::io::ConfigFile;
use std::cell::LazyCell;
use std::path::{Path, PathBuf};

/// The search ends after so many files with code.
const MOST_FILES: usize = 500;

/// The root of the repository can be this many directories above that of the configuration.
const MOST_LEVELS: usize = 3;

const EXTENSIONS: [&str; 5] = ["java", "kt", "py", "scala", "sql"];

/// Directories with the code of other people, or with copies.
const FOREIGN_DIRECTORIES: [&str; 3] = ["site-packages", "test", "venv"];

/// How jobs turn checkpoints on: in Java and Scala, in Python, and in SQL.
const TURNS_ON: [&str; 3] = [
    ".enableCheckpointing(",
    ".enable_checkpointing(",
    options::INTERVAL,
];

/// Notes whether a job turns checkpoints on. Reading code takes long, so fctl does it only where the answer
/// matters: for containers that have a local directory for checkpoints, but no interval.
pub(super) fn find_checkpointing_job(file: &ConfigFile, configs: &mut LoadedConfigs) {
    let has_job = LazyCell::new(|| repository_root(file).is_some_and(has_checkpointing_job));
    for loaded in configs.iter_mut().flatten() {
        loaded.target.started.has_checkpointing_job = depends_on_jobs(loaded) && *has_job;
    }
}

fn depends_on_jobs(loaded: &LoadedConfig) -> bool {
    let mut processes = loaded.target.started.processes.iter();
    let is_in_compose = processes.any(|process| process.service.is_some());
    let has_local_directory = || {
        let mut directories = options::recovery_directories(&loaded.config, loaded.target.version);
        directories.any(|entry| entry.text().trim().starts_with("file:"))
    };
    is_in_compose && !loaded.settings.checkpointing.is_on && has_local_directory()
}

/// The root of the repository of a file. Without `.git`, a search takes the directory of the file.
fn repository_root(file: &ConfigFile) -> Option<PathBuf> {
    let path = file.bounds.real_path(Path::new(&file.given))?;
    let levels = path.ancestors().skip(1).take(1 + MOST_LEVELS);
    let mut levels = levels.filter(|level| file.bounds.contain_real_path(level));

    let repository = levels.clone().find(|level| level.join(".git").exists());
    let nearest = || levels.next().filter(|_| file.bounds.is_search());
    repository.or_else(nearest).map(Path::to_owned)
}

/// Reads the code of a repository once for all of its compose files.
fn has_checkpointing_job(root: PathBuf) -> bool {
    static KNOWN: Cache<PathBuf, bool> = Cache::new();
    *KNOWN.get(root.clone(), || {
        let files = code_files(&root);
        let mut texts = files.iter().filter_map(|path| read_text(path));
        texts.any(|text| text.lines().any(turns_checkpoints_on))
    })
}

fn turns_checkpoints_on(line: &str) -> bool {
    let is_comment = ["//", "#", "--", "*", "/*"]
        .iter()
        .any(|start| line.trim_start().starts_with(start));
    !is_comment && TURNS_ON.iter().any(|call| line.contains(call))
}

/// The files with code below a directory, the nearest first.
fn code_files(root: &Path) -> Vec<PathBuf> {
    let is_own_code = |path: &PathBuf| {
        let extension = path.extension().unwrap_or_default();
        let parts = path.strip_prefix(root).unwrap_or(path).iter();
        let mut names = parts.map(|name| name.to_string_lossy());
        EXTENSIONS.iter().any(|known| extension == *known)
            && !names.any(|name| name.starts_with('.') || FOREIGN_DIRECTORIES.contains(&&*name))
    };
    let files = ProjectFiles::below(root).files.into_iter();
    files.filter(is_own_code).take(MOST_FILES).collect()
}
