//! Reads the scripts, pages and other files around a compose file or a manifest.

use super::small_file::read_text;
use crate::config::dockerfile::is_dockerfile_name;
use crate::io::Bounds;
use std::path::{Path, PathBuf};

/// At most this many files of a directory are read.
pub(super) const MOST_FILES: usize = 100;

/// True if a script or a page around a compose file gives an image a name of Flink's own.
pub(super) fn may_replace_flink_image(path: &Path, bounds: &Bounds) -> bool {
    let is_of_flink =
        |image: &str| matches!(image.split(':').next(), Some("flink" | "apache/flink"));

    any_file_around(path, bounds, is_script, |text| {
        let words: Vec<&str> = text
            .split(|c: char| c.is_whitespace() || "\"'=\\".contains(c))
            .filter(|word| !word.is_empty())
            .collect();
        let has_build = text.contains("build");

        (0..words.len()).any(|start| match words[start..] {
            ["-t" | "--tag", image, ..] => has_build && is_of_flink(image),
            ["docker" | "image" | "podman", "tag", _, image, ..] => is_of_flink(image),
            _ => false,
        })
    })
}

/// True if the line has a name, and not only a longer one.
pub(super) fn has_word(line: &str, name: &str) -> bool {
    words_of(line).any(|word| word == name)
}

/// Splits a text at each character that no name of an object can have.
pub(super) fn words_of(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !"-.".contains(c))
}

pub(crate) fn is_yaml(path: &Path) -> bool {
    let extension = path.extension();
    extension.is_some_and(|extension| extension == "yaml" || extension == "yml")
}

pub(super) fn is_script(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let extension = path.extension().unwrap_or_default();
    ["sh", "md", "mk", "ps1"]
        .iter()
        .any(|known| extension.eq_ignore_ascii_case(known))
        || ["Makefile", "justfile", "Taskfile.yml"].contains(&&*name)
        || is_dockerfile_name(&name)
}

/// True if one of the [`files_around`] has a property.
pub(super) fn any_file_around(
    path: &Path,
    bounds: &Bounds,
    is_wanted: impl Fn(&Path) -> bool,
    has_property: impl Fn(&str) -> bool,
) -> bool {
    files_around(path, bounds, is_wanted).any(|(_, text)| has_property(&text))
}

/// The files with their texts in the directory of `path`, in the one above it, and in `scripts` and `bin`
/// below them. The directory above a Git repository belongs to other projects, unless that is a submodule.
pub(super) fn files_around(
    path: &Path,
    bounds: &Bounds,
    is_wanted: impl Fn(&Path) -> bool,
) -> impl Iterator<Item = (PathBuf, String)> {
    let is_in_root = path.with_file_name(".git").is_dir();
    let levels = bounds.levels(path.parent().unwrap_or(path));
    files_in(
        levels.take(if is_in_root { 1 } else { 2 }),
        bounds,
        is_wanted,
    )
}

/// The files with their texts in some directories, and in `scripts` and `bin` below them.
pub(super) fn files_in<'a>(
    levels: impl Iterator<Item = &'a Path>,
    bounds: &Bounds,
    is_wanted: impl Fn(&Path) -> bool,
) -> impl Iterator<Item = (PathBuf, String)> {
    let directories =
        levels.flat_map(|level| [level.to_owned(), level.join("scripts"), level.join("bin")]);

    // A link could lead to files that must not be read.
    let paths = directories
        .filter(|directory| bounds.contain(directory))
        .flat_map(move |directory| {
            let entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
            let paths = entries.map(|entry| entry.path());
            let mut wanted: Vec<PathBuf> = paths.filter(|path| is_wanted(path)).collect();
            wanted.sort();
            wanted.truncate(MOST_FILES);
            wanted
        });
    paths.filter_map(|path| read_text(&path).map(|text| (path, text)))
}

pub(super) fn has_extension(path: &Path, extensions: &[&str]) -> bool {
    extensions
        .iter()
        .any(|known| path.extension() == Some(known.as_ref()))
}

/// True for the code of a job, and for the scripts, pages and settings that can give it a value.
pub(super) fn can_configure_job(path: &Path) -> bool {
    const EXTENSIONS: [&str; 9] = [
        "conf",
        "ini",
        "java",
        "kt",
        "properties",
        "py",
        "scala",
        "sql",
        "toml",
    ];

    let has_variables = path
        .file_name()
        .is_some_and(|name| name.to_string_lossy().contains("env"));
    has_variables || is_script(path) || is_yaml(path) || has_extension(path, &EXTENSIONS)
}
