//! Checks a directory of the host that a service mounts over Flink's `lib`, or over all of Flink.

use super::created_paths::is_never_created;
use super::files_around::{any_file_around, files_around, has_extension, is_script};
use super::missing_paths::{is_ignored_directory, is_missing_file};
use super::plain_path::normalized;
use super::project_files::root_above;
use super::small_file::read_text;
use crate::config::manifest::{contains_any, file_name};
use crate::io::Bounds;
use std::path::Path;

/// True if a directory beside a compose file has some jars or does not exist, and nothing suggests
/// that it gets Flink's own jars.
pub(super) fn lacks_flink_jars(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    /// Beginnings of the jars in the image's `lib`. With one of them, the directory is a copy of
    /// `lib`, and `flink-dist` can be missing only because it is too large for the repository.
    const OWN_JARS: [&str; 6] = [
        "flink-dist",
        "flink-cep",
        "flink-csv",
        "flink-scala",
        "flink-table",
        "log4j",
    ];

    let host_path = normalized(&path.with_file_name(directory));
    let entries = bounds
        .contain(&host_path)
        .then(|| std::fs::read_dir(&host_path).ok())
        .flatten();
    let is_absent = bounds.contain_real_path(&host_path)
        && !directory.contains(['$', '~'])
        && host_path.symlink_metadata().is_err();
    if entries.is_none() && !is_absent {
        return false;
    }

    let mut has_jar = false;
    for entry in entries.into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_file = entry.file_type().is_ok_and(|kind| kind.is_file());
        if !is_file || name == ".gitignore" || OWN_JARS.iter().any(|jar| name.starts_with(jar)) {
            return false;
        }
        has_jar |= name.contains(".jar");
    }

    let directory_name = file_name(directory.trim_end_matches('/'));
    let is_ignore_file = |other: &Path| other.ends_with(".gitignore");
    let ignores_jars = |text: &str| text.contains(".jar") || text.contains(directory_name);

    let shows_all_jars = (has_jar || is_missing(path, directory.trim_end_matches('/'), bounds))
        && !any_file_around(path, bounds, is_ignore_file, ignores_jars);
    (shows_all_jars || gets_only_single_jars(path, directory, bounds))
        && !may_get_flink_jars(path, bounds)
        && !is_submodule(path, directory_name, bounds)
}

/// True if a directory beside a compose file has files of its own but no `bin`, and nothing suggests that
/// it gets a Flink.
pub(super) fn lacks_flink(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    const FILLING_TEXTS: [&str; 6] = ["cp ", "ln ", "mv ", "rsync ", "tar ", "unzip "];

    let directory = directory.trim_end_matches('/');
    let host_path = normalized(&path.with_file_name(directory));

    let may_fill_it = |text: &str| {
        let mut lines = text.lines();
        lines.any(|line| line.contains(file_name(directory)) && contains_any(line, &FILLING_TEXTS))
    };
    // A variable can choose another directory, and another service can fill this one.
    let has_other_mount = |text: String| {
        let (mounts, source) = (text.replace("/:", ":"), format!("{directory}:"));
        let mut targets = mounts.split(&source).skip(1);
        mounts.contains(&format!("{directory}}}"))
            || targets.any(|target| !target.starts_with("/opt/flink"))
    };

    bounds.contain(&host_path)
        && has_own_file(&host_path)
        && is_never_created(path, &format!("{directory}/bin"), bounds)
        && !is_ignored_directory(&host_path.join("bin"), bounds)
        && !read_text(path).is_none_or(has_other_mount)
        && !any_file_around(path, bounds, is_script, may_fill_it)
        && !may_get_flink_jars(path, bounds)
}

/// False for a directory that waits for a download: it has at most a README and hidden files.
fn has_own_file(directory: &Path) -> bool {
    let mut entries = std::fs::read_dir(directory).into_iter().flatten().flatten();
    entries.any(|entry| {
        let name = entry.file_name().to_string_lossy().to_lowercase();
        !name.starts_with('.') && !name.starts_with("readme")
    })
}

/// `name` is the last part of the directory's path.
fn is_submodule(path: &Path, name: &str, bounds: &Bounds) -> bool {
    let has_path = |text: &str| {
        text.lines()
            .filter_map(|line| line.trim().strip_prefix("path = "))
            .any(|module| file_name(module) == name)
    };
    any_file_around(
        path,
        bounds,
        |other| other.ends_with(".gitmodules"),
        has_path,
    )
}

/// True if a script copies Flink's own jars to the host, or a text asks the user to do so.
fn may_get_flink_jars(path: &Path, bounds: &Bounds) -> bool {
    let asks_for_jars = |text: &str| {
        text.to_lowercase().lines().any(|line| {
            line.contains("copy")
                && contains_any(
                    line,
                    &["jars of the flink distribution", "flink distribution jars"],
                )
        })
    };
    let is_python = |other: &Path| has_extension(other, &["py"]);
    let reads_lib = |text: &str| {
        // A copy into the container names its jar first.
        let is_source = |line: &str| {
            line.split_once(":/opt/flink/lib")
                .is_some_and(|(start, _)| start.contains("cp") && !start.contains("jar"))
        };
        text.contains("flink-dist") || text.lines().any(is_source)
    };

    any_file_around(path, bounds, is_script, copies_jars)
        || any_file_around(
            path,
            bounds,
            |other| other == path || is_script(other),
            asks_for_jars,
        )
        || any_file_around(path, bounds, is_python, reads_lib)
}

/// True if a script can take jars from a container, or from an archive of Flink.
fn copies_jars(script: &str) -> bool {
    let copies_other = |line: &str| {
        line.contains("flink/conf") || line.contains("flink/log") || copies_into_container(line)
    };
    let mut copies = script.lines().filter(|line| {
        contains_any(line, &["docker cp", "podman cp"])
            || line.contains("docker run") && contains_any(line, &[" cp ", " tar "])
    });
    contains_any(script, &["flink-dist", "-bin-scala"]) || !copies.all(copies_other)
}

/// True if the repository lacks a directory, and nothing suggests that somebody creates it.
fn is_missing(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    let Some(relative) = directory
        .strip_prefix("./")
        .filter(|rest| !rest.contains('$'))
    else {
        return false;
    };
    if !relative.contains('/') {
        return is_never_created(path, directory, bounds);
    }

    // A deeper directory can be part of a build, a submodule or a download such as `flink-1.20.1`.
    let has_submodules =
        root_above(path, bounds).is_some_and(|root| root.join(".gitmodules").exists());
    !has_submodules
        && !contains_any(relative, &[".", "build", "dist"])
        && is_missing_file(path, directory, bounds)
}

/// True for `docker cp job.jar jobmanager:/tmp`.
fn copies_into_container(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    matches!(words[..], [_, "cp", _, target] if target.contains(":/") && !target.contains("/lib"))
}

/// True if the scripts around a compose file download named jars into a directory, and put nothing
/// else there.
fn gets_only_single_jars(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    const HARMLESS_STARTS: [&str; 4] = ["echo ", "ls ", "mkdir ", "rm "];

    let name = file_name(directory.trim_end_matches('/'));
    let scripts: String = files_around(path, bounds, is_script)
        .map(|(_, text)| text + "\n")
        .collect();
    let mut uses = scripts
        .split(['\n', '&', ';', '|'])
        .map(str::trim)
        .filter(|command| {
            command.contains(name)
                && !HARMLESS_STARTS
                    .iter()
                    .any(|start| command.starts_with(start))
        })
        .peekable();
    root_above(path, bounds).is_some() && uses.peek().is_some() && uses.all(downloads_named_jar)
}

/// A variable in the name of a jar can stand for `dist`.
fn downloads_named_jar(command: &str) -> bool {
    let mut names = command.split([' ', '"', '\'']).map(file_name);
    matches!(names.next(), Some("curl" | "wget"))
        && names.any(|name| {
            name.ends_with(".jar") && (!name.contains(['$', '*']) || name.contains("connector"))
        })
}
