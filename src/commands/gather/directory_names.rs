//! Finds the entries of a directory that can describe containers, by their names.

use crate::config::dockerfile::is_dockerfile_name;
use crate::flink::target::FileName;
use crate::io::is_repository;
use std::path::{Path, PathBuf};

/// At most this many entries of each kind are read in one directory.
const MOST_FILES: usize = 20;

/// Directories in which people keep compose files, besides those that begin with `docker` or `compose`.
const COMPOSE_DIRECTORIES: [&str; 5] = ["deploy", "deployment", "dev", "infra", "local"];

const BUILD_FILES: [&str; 3] = ["build.gradle", "build.sbt", "pom.xml"];

/// The names in a directory, each kind in alphabetical order.
#[derive(Default)]
pub(super) struct DirectoryNames {
    /// The files with a usual name, and then other YAML files, such as `stack.yml`.
    pub(super) compose_files: Vec<String>,
    pub(super) dockerfiles: Vec<String>,
    /// The file of Maven, Gradle or sbt.
    pub(super) build_file: Option<&'static str>,
    pub(super) has_kustomization: bool,
    directories: Vec<String>,
    /// True if the directory could be listed, and has no `.git`.
    lacks_git: bool,
}

impl DirectoryNames {
    pub(super) fn read(directory: &Path) -> Self {
        let Ok(entries) = std::fs::read_dir(directory) else {
            return Self::default();
        };

        let mut names = Self {
            lacks_git: true,
            ..Self::default()
        };
        let mut other_yaml = Vec::new();
        for entry in entries.flatten() {
            let Ok(name) = entry.file_name().into_string() else {
                continue;
            };
            let lower_name = name.to_ascii_lowercase();
            names.lacks_git &= lower_name != ".git";
            names.has_kustomization |= lower_name.starts_with("kustomization");
            let is_yaml = lower_name.ends_with(".yml") || lower_name.ends_with(".yaml");

            // A link is no directory here. It could lead to files that must not be read.
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                names
                    .directories
                    .extend(is_compose_directory(&lower_name).then_some(name));
            } else if is_yaml && has_usual_beginning(&lower_name) {
                names.compose_files.push(name);
            } else if let Some(known) = BUILD_FILES.into_iter().find(|known| *known == name) {
                names.build_file = names.build_file.max(Some(known));
            } else if is_dockerfile_name(&name) {
                names.dockerfiles.push(name);
            } else if is_yaml && FileName::of(&name) == FileName::Other {
                other_yaml.push(name);
            }
        }

        let kinds = [
            &mut names.compose_files,
            &mut names.dockerfiles,
            &mut names.directories,
            &mut other_yaml,
        ];
        for kind in kinds {
            kind.sort_unstable();
            kind.truncate(MOST_FILES);
        }
        names.compose_files.append(&mut other_yaml);
        names
    }

    /// True if `directory`, which has these names, is the root of a repository.
    pub(super) fn is_repository(&self, directory: &Path) -> bool {
        !self.lacks_git && is_repository(directory)
    }

    /// The directories below `directory` that may have compose files of the same repository.
    pub(super) fn compose_directories(&self, directory: &Path) -> impl Iterator<Item = PathBuf> {
        let paths = self.directories.iter().map(|name| directory.join(name));
        paths.filter(|path| !is_repository(path))
    }
}

/// `docker-compose.yml`, `compose.prod.yaml`
fn has_usual_beginning(name: &str) -> bool {
    name.starts_with("docker-compose") || name.starts_with("compose")
}

pub(super) fn is_compose_directory(name: &str) -> bool {
    name.starts_with("docker") || name.starts_with("compose") || COMPOSE_DIRECTORIES.contains(&name)
}

/// True for a path among the files that Maven, Gradle and sbt put into a jar.
pub(super) fn is_resource(path: &Path) -> bool {
    const DIRECTORIES: [&str; 5] = [
        "src/main/resources",
        "src/test/resources",
        "target/classes",
        "target/test-classes",
        "build/resources",
    ];

    let mut levels = path.ancestors();
    levels.any(|level| {
        DIRECTORIES
            .iter()
            .any(|directory| level.ends_with(directory))
    })
}

/// True for `Dockerfile.old` and `archive/values.yaml`.
pub(super) fn is_old_copy(path: &str) -> bool {
    const WORDS: [&str; 8] = [
        "archive",
        "backup",
        "bak",
        "bckp",
        "bkp",
        "deprecated",
        "old",
        "orig",
    ];

    let mut parts = path.rsplit('/');
    let in_name = parts.next().unwrap_or(path).split(['.', '-', '_']);
    let directory = parts.next();
    // `draft_orders.py` can be a real job.
    matches!(directory, Some("draft" | "drafts"))
        || in_name.chain(directory).any(|word| WORDS.contains(&word))
}
