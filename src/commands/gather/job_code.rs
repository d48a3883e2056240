//! Looks into the source code of the jobs around a configuration.

use super::assessed::LoadedConfig;
use super::cache::Cache;
use super::containers::read_text;
use super::file_text::LoadedConfigs;
use super::project_files::{ProjectFiles, repository_root};
use crate::flink::options;
use crate::io::ConfigFile;
use std::cell::LazyCell;
use std::path::{Path, PathBuf};

/// The search ends after so many files with code.
const MOST_FILES: usize = 500;

const EXTENSIONS: [&str; 5] = ["java", "kt", "py", "scala", "sql"];

/// Directories with the code of other people, or with copies.
const FOREIGN_DIRECTORIES: [&str; 3] = ["site-packages", "test", "venv"];

/// How jobs turn checkpoints on: in Java and Scala, in Python, and in SQL.
const TURNS_ON: [&str; 3] = [
    ".enableCheckpointing(",
    ".enable_checkpointing(",
    options::INTERVAL,
];

/// How jobs choose the place of their checkpoints.
const SETS_STORAGE: [&str; 6] = [
    ".setCheckpointStorage(",
    ".set_checkpoint_storage",
    "FsStateBackend(",
    "CHECKPOINTS_DIRECTORY",
    options::CHECKPOINTS[0],
    options::CHECKPOINTS[1],
];

/// What some job of a repository does.
#[derive(Default, Clone, Copy)]
struct JobCode {
    turns_checkpoints_on: bool,
    sets_storage: bool,
}

/// Notes what jobs do about checkpoints. Reading code takes long, so fctl does it only where the answer
/// matters: if a configuration has an interval without a directory, or a local directory without an interval.
pub(super) fn add_job_code(file: &ConfigFile, configs: &mut LoadedConfigs) {
    let code = LazyCell::new(|| repository_root(file).map(read_code).unwrap_or_default());
    for loaded in configs.iter_mut().flatten() {
        loaded.target.started.has_checkpointing_job =
            lacks_interval(loaded) && code.turns_checkpoints_on;
        loaded.target.started.has_job_with_storage = lacks_directory(loaded) && code.sets_storage;
    }
}

fn lacks_interval(loaded: &LoadedConfig) -> bool {
    let mut processes = loaded.target.started.processes.iter();
    let is_in_compose = processes.any(|process| process.service.is_some());
    let has_local_directory = || {
        let mut directories = options::recovery_directories(&loaded.config, loaded.target.version);
        directories.any(|entry| entry.text().trim().starts_with("file:"))
    };
    is_in_compose && !loaded.settings.checkpointing.is_on && has_local_directory()
}

fn lacks_directory(loaded: &LoadedConfig) -> bool {
    let mut names = options::CHECKPOINTS.iter();
    loaded.settings.checkpointing.is_on && names.all(|name| loaded.config.get(name).is_none())
}

/// Reads the code of a repository once for all of its configurations.
fn read_code(root: PathBuf) -> JobCode {
    static KNOWN: Cache<PathBuf, JobCode> = Cache::new();
    *KNOWN.get(root.clone(), || {
        let mut code = JobCode::default();
        for text in code_files(&root).iter().filter_map(|path| read_text(path)) {
            code.turns_checkpoints_on |= has_any(&text, &TURNS_ON);
            code.sets_storage |= has_any(&text, &SETS_STORAGE);
        }
        code
    })
}

/// True if a line that is no comment has one of the calls.
fn has_any(text: &str, calls: &[&str]) -> bool {
    let is_comment = |line: &str| {
        let mut starts = ["//", "#", "--", "*", "/*"].iter();
        starts.any(|start| line.trim_start().starts_with(start))
    };
    let mut present = calls.iter().filter(|call| text.contains(**call));
    present.any(|call| {
        text.lines()
            .any(|line| line.contains(call) && !is_comment(line))
    })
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
