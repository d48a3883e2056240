//! A configuration that is named twice is checked once: `conf/` and `conf/flink-conf.yaml`, for
//! example.

use super::validate_run::InputFile;
use crate::cli::shared::TargetArgs;
use crate::commands::gather;
use crate::flink::target::FileName;
use crate::flink::version::NamedVersion;
use std::collections::HashMap;
use std::path::{Path, PathBuf};

/// What makes two files one configuration.
///
/// A link in another conf directory is a configuration of its own, if other JobManagers or another
/// Flink version belong to it.
#[derive(PartialEq, Eq, Hash)]
struct Identity {
    /// The path after all links were followed.
    real_path: PathBuf,
    /// The name decides how Flink reads the file.
    file_name: FileName,
    masters: Option<PathBuf>,
    home: Option<NamedVersion>,
}

impl Identity {
    /// `None` for standard input, and if the file does not exist.
    fn of(input: &InputFile, args: &TargetArgs) -> Option<Self> {
        let file = &input.file;
        let path = gather::config_path(file, args)?;
        let masters = file.beside.masters.as_ref();
        Some(Self {
            real_path: file.bounds.real_path(&path)?,
            file_name: FileName::of(&path.to_string_lossy()),
            masters: masters.and_then(|(path, _)| file.bounds.real_path(Path::new(path))),
            home: file.beside.home.as_ref().map(|(version, _)| *version),
        })
    }
}

/// The files to check, each once.
#[derive(Default)]
pub(super) struct UniqueFiles {
    files: Vec<InputFile>,
    indexes: HashMap<Identity, usize>,
}

impl UniqueFiles {
    /// Adds the files of one path of the command line, without those of earlier paths.
    ///
    /// A file that the user named replaces the same file of a recursive search: the user expects an
    /// answer about it. A search keeps the links that it finds.
    pub(super) fn add_path(&mut self, files: Vec<InputFile>, args: &TargetArgs) {
        let mut new_indexes = Vec::new();
        for input in files {
            let identity = Identity::of(&input, args);
            let known_index = identity
                .as_ref()
                .and_then(|identity| self.indexes.get(identity));
            match known_index {
                None => {
                    new_indexes.extend(identity.map(|identity| (identity, self.files.len())));
                    self.files.push(input);
                }
                Some(&index) if self.files[index].file.by_walk && !input.file.by_walk => {
                    self.files[index] = input;
                }
                Some(_) => {}
            }
        }

        for (identity, index) in new_indexes {
            self.indexes.entry(identity).or_insert(index);
        }
    }

    pub(super) fn into_files(self) -> Vec<InputFile> {
        self.files
    }
}
