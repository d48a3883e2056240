//! What the repository of a compose file says about environment variables.

use super::cache::Cache;
use super::containers::read_text;
use super::files_around::is_script;
use super::project_files::ProjectFiles;
use crate::config::manifest::{ImageVariables, file_name, known_text};
use std::cell::OnceCell;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// Reads the files only when a variable is looked up.
pub(super) struct ComposeEnvironment<'a> {
    root: &'a Path,
    env_file: PathBuf,
    variables: OnceCell<ImageVariables>,
}

impl<'a> ComposeEnvironment<'a> {
    /// `root` is that of the repository.
    pub(super) fn of(compose_file: &Path, root: &'a Path) -> Self {
        Self {
            root,
            env_file: compose_file.with_file_name(".env"),
            variables: OnceCell::new(),
        }
    }

    /// Replaces `${NAME:-default}` by the value in `.env`, or else by the default. The text stays
    /// as it is if a value is not known.
    pub(super) fn resolve_variables(&self, text: &str) -> String {
        let mut names = text
            .split("${")
            .skip(1)
            .filter_map(|rest| rest.split(ends_name).next());
        if !text.contains("${") || names.any(|name| self.may_assign(name)) {
            return text.to_owned();
        }

        known_text(&self.variables().resolve(text)).unwrap_or_else(|| text.to_owned())
    }

    pub(super) fn is_in_env_file(&self, name: &str) -> bool {
        self.variables().contains(name)
    }

    fn variables(&self) -> &ImageVariables {
        self.variables
            .get_or_init(|| ImageVariables::read(&read_text(&self.env_file).unwrap_or_default()))
    }

    /// True if a script, a page or a file such as `.env.example` can give the variable a value.
    pub(super) fn may_assign(&self, name: &str) -> bool {
        static KNOWN: Cache<(PathBuf, Option<PathBuf>), Option<HashSet<String>>> = Cache::new();

        // All compose files without a `.env` share one result.
        let key = (
            self.root.to_owned(),
            self.env_file.exists().then(|| self.env_file.clone()),
        );
        let names = KNOWN.get(key, || self.read_assigned_names());
        Option::as_ref(&names).is_none_or(|names| names.contains(name))
    }

    /// `None` if the repository is too large.
    fn read_assigned_names(&self) -> Option<HashSet<String>> {
        let project = ProjectFiles::below(self.root);
        let paths = project.select(|path| {
            is_script(path)
                || path != self.env_file && file_name(&path.to_string_lossy()).contains("env")
        })?;

        let mut names = HashSet::new();
        for text in paths.iter().filter_map(|path| read_text(path)) {
            names.extend(assigned_names(&text).map(str::to_owned));
        }
        Some(names)
    }
}

/// Finds `NAME=value`, a Makefile's `NAME ?= value` and a Dockerfile's `ENV NAME value`.
fn assigned_names(text: &str) -> impl Iterator<Item = &str> {
    let before_sign = text.split('=').filter_map(|part| {
        part.trim_end_matches([' ', '?', ':'])
            .rsplit(ends_name)
            .next()
    });
    let behind_env = text
        .lines()
        .filter_map(|line| line.strip_prefix("ENV ")?.split_whitespace().next());
    before_sign.chain(behind_env)
}

fn ends_name(character: char) -> bool {
    !character.is_ascii_alphanumeric() && character != '_'
}
