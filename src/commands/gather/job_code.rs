//! Looks into the source code of the jobs around a configuration.

use super::assessed::LoadedConfig;
use super::containers::read_text;
use super::file_text::LoadedConfigs;
use super::related_files::Cache;
use crate::flink::options;
use crate::io::ConfigFile;
use std::cell::LazyCell;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};

/// The search ends after so many entries of directories, or after so many files with code.
const MOST_ENTRIES: usize = 5_000;
const MOST_FILES: usize = 500;

/// The root of the repository can be this many directories above that of the configuration.
const MOST_LEVELS: usize = 3;

const EXTENSIONS: [&str; 5] = ["java", "kt", "py", "scala", "sql"];

/// Directories with the code of other people, or with copies.
const FOREIGN_DIRECTORIES: [&str; 5] = ["node_modules", "site-packages", "target", "test", "venv"];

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
        let files = code_files(root);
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

/// The files with code below a directory, the nearest first. Links are not followed.
fn code_files(root: PathBuf) -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut directories = VecDeque::from([root]);
    let mut room = MOST_ENTRIES;

    while let Some(directory) = directories.pop_front().filter(|_| room > 0) {
        let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
        let mut entries: Vec<_> = entries.take(room).collect();
        entries.sort_by_key(std::fs::DirEntry::file_name);
        room -= entries.len();

        for entry in entries {
            let (name, path) = (entry.file_name(), entry.path());
            let name = name.to_string_lossy();
            let extension = path.extension().unwrap_or_default();
            if name.starts_with('.') || FOREIGN_DIRECTORIES.contains(&&*name) {
                continue;
            }
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                directories.push_back(path);
            } else if EXTENSIONS.iter().any(|known| extension == *known) {
                files.push(path);
            }
        }
    }

    files.truncate(MOST_FILES);
    files
}
