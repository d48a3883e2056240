//! Finds out whether a script, a template or a submodule creates a path that a compose file names.

use super::files_around::{any_file_around, has_word, is_script};
use super::plain_path::normalized;
use super::project_files::{ProjectFiles, root_above};
use super::small_file::read_text;
use crate::config::manifest::{contains_any, file_name};
use crate::io::{Bounds, is_repository};
use std::path::Path;

/// True if a directory beside a compose file does not exist, and no script or Dockerfile creates it or
/// changes its owner.
pub(super) fn is_created_by_docker(path: &Path, directory: &str, bounds: &Bounds) -> bool {
    let exists = path
        .parent()
        .is_none_or(|parent| parent.join(directory).exists());
    let name = directory.trim_end_matches('/').rsplit('/').next();
    let name = name.unwrap_or(directory);
    let top = directory.trim_start_matches(['.', '/']).split('/').next();
    let changes_owner = |text: &str| {
        // A loop can go through the names of several directories.
        let is_loop = |line: &str| line.trim_start().starts_with("for ") && has_word(line, name);
        let is_in_loop = text.lines().any(is_loop);
        let mut lines = text.lines().map(str::trim_end);
        lines.any(|line| {
            let is_change = changes_permissions(line);
            let is_named = line.contains(name) || is_in_loop && line.contains('$');
            let is_creation = line.contains("mkdir") && is_named && !line.contains("RUN");
            let is_below = line.contains(" -R") && top.is_some_and(|top| has_word(line, top));
            let may_be_meant =
                may_name_through_variable(line, directory) || line.ends_with('.') || is_below;
            // A step of a Dockerfile cannot change a directory of the host.
            is_creation || is_change && (is_named || may_be_meant && !line.starts_with("RUN "))
        })
    };

    !exists
        && !any_file_around(path, bounds, |o| o == path || is_script(o), changes_owner)
        && !is_given_to_flink(path, bounds, |_| true)
        && !names_unseen_script(path, bounds)
}

/// True if a script or a page around a compose file gives a directory to Flink's user with
/// `docker exec`, in a line that `is_meant` accepts.
pub(super) fn is_given_to_flink(
    path: &Path,
    bounds: &Bounds,
    is_meant: impl Fn(&str) -> bool,
) -> bool {
    let is_program = |other: &Path| is_script(other) || other.extension() == Some("py".as_ref());
    any_file_around(path, bounds, is_program, |text| {
        let mut lines = text
            .lines()
            .filter(|line| has_word(line, "chown") && is_meant(line));
        lines.any(|line| has_word(line, "exec") && contains_any(line, &["flink:", "9999"]))
    })
}

/// True if a command has a path with a variable that can stand for `directory` or one above it.
/// `$HERE/data/mysql` cannot stand for `./data/flink`.
fn may_name_through_variable(line: &str, directory: &str) -> bool {
    let can_be_meant = |path: &str| {
        let last = file_name(path.trim_end_matches(['"', '\'', '/', ';', '.', '\\']));
        let is_fixed = last
            .chars()
            .all(|c| c.is_alphanumeric() || "-_.".contains(c));
        // In `$STATE/checkpoints`, the variable can be the directory itself.
        let has_fixed_parent = path.trim_end_matches('/').matches('/').count() > 1;
        !is_fixed
            || !has_fixed_parent
            || line.contains(" -R")
            || directory.split('/').any(|part| part == last)
    };

    let mut paths = line.split_whitespace().filter(|word| word.contains('$'));
    !line.trim_start().starts_with('#') && paths.any(can_be_meant)
}

/// True for a line with `chown`, or with a `chmod` that does more than make a file executable.
pub(super) fn changes_permissions(line: &str) -> bool {
    line.contains("chown") || line.contains("chmod") && !line.contains("+x")
}

/// True if a comment names a shell script, and the compose file was copied out of its project.
fn names_unseen_script(path: &Path, bounds: &Bounds) -> bool {
    let is_own_script = |word: &str| word.ends_with(".sh") && !word.contains("sql-client");
    let names_script = |text: String| {
        let mut comments = text
            .lines()
            .filter(|line| line.trim_start().starts_with('#'));
        comments.any(|line| line.split([' ', ',', '`']).any(is_own_script))
    };
    root_above(path, bounds).is_none()
        && read_text(path).is_some_and(names_script)
        && !any_file_around(path, bounds, is_script, |_| true)
}

/// A clone has the files of a submodule only after a further command.
pub(super) fn is_in_submodule(root: &Path, path: &Path, bounds: &Bounds) -> bool {
    let list = Some(root.join(".gitmodules")).filter(|file| bounds.contain(file));
    let text = list.as_deref().and_then(read_text).unwrap_or_default();

    let mut settings = text.lines().filter_map(|line| line.split_once('='));
    settings.any(|(key, value)| key.trim() == "path" && path.starts_with(root.join(value.trim())))
}

/// True if the repository of a compose file lacks a file, and nothing suggests that somebody creates it.
/// `source` is relative to the compose file.
pub(super) fn is_never_created(path: &Path, source: &str, bounds: &Bounds) -> bool {
    /// Parts of commands that write a file, and the colon behind a target of make.
    const WRITING_TEXTS: [&str; 10] = [
        "cp ", "mv ", "ln ", ">", "curl", "wget", "tee ", " -o ", "--output", ":",
    ];

    let wanted = normalized(&path.with_file_name(source));
    let mut levels = path.ancestors();
    let repository = levels.find(|level| is_repository(level));
    let is_within = repository.is_some_and(|root| wanted.starts_with(root));
    if !is_within || !bounds.contain_real_path(&wanted) || wanted.symlink_metadata().is_ok() {
        return false;
    }

    let name = file_name(source);
    let directory = wanted.parent().filter(|parent| bounds.contain(parent));
    let entries = directory.and_then(|directory| std::fs::read_dir(directory).ok());
    let mut names = entries
        .into_iter()
        .flatten()
        .flatten()
        .map(|entry| entry.file_name());
    let has_template = names.any(|other| other.to_string_lossy().contains(name));

    let writes_file = |text: &str| {
        // `COPY` in a Dockerfile reads the file.
        let mut lines = text
            .lines()
            .filter(|line| line.contains(name) && !line.starts_with("COPY "));
        lines.any(|line| {
            // `flink run -m host:8081 -py job.py 2>&1` reads the file, too.
            let submission = line
                .split_once("flink run")
                .filter(|_| name.ends_with(".py") && line.matches(name).count() == 1);
            contains_any(
                submission.map_or(line, |(before, _)| before),
                &WRITING_TEXTS,
            )
        })
    };
    let ignores_file = |text: &str| {
        let mut names = text
            .lines()
            .map(|line| file_name(line.trim().trim_end_matches(['/', '*'])));
        names.any(|ignored| {
            let ending = ignored.strip_prefix('*');
            let is_part = source.split('/').any(|part| part == ignored);
            !ignored.trim_matches('.').is_empty()
                && (is_part || ending.is_some_and(|ending| name.ends_with(ending)))
        })
    };
    !has_template
        && !repository.is_some_and(|root| is_in_submodule(root, &wanted, bounds))
        && !any_file_around(path, bounds, is_script, writes_file)
        && !any_file_around(
            path,
            bounds,
            |other| other.ends_with(".gitignore"),
            ignores_file,
        )
        && !repository.is_some_and(|root| may_be_generated(root, &wanted, bounds))
}

/// True for `flink-conf.yaml.in` and `flink-conf.template.yaml`, if `name` is `flink-conf.yaml`.
pub(super) fn is_template_of(other: &str, name: &str) -> bool {
    const MARKS: [&str; 8] = [
        ".dist", ".in", ".j2", "example", "sample", "template", "tmpl", "tpl",
    ];

    let stem = name.split('.').next().unwrap_or(name);
    other.contains(stem) && contains_any(&other.replace(name, ""), &MARKS)
}

/// True if a repository has a template of a file, if Terraform names the file, or if a `.gitignore` on
/// the way to the file can hide it.
fn may_be_generated(root: &Path, wanted: &Path, bounds: &Bounds) -> bool {
    let name = wanted.file_name().unwrap_or_default().to_string_lossy();
    let names_file = |path: &Path| read_text(path).is_some_and(|text| text.contains(&*name));
    let mut levels = wanted.ancestors().skip(1);
    let is_in_reach = |level: &&Path| level.starts_with(root) && bounds.contain_real_path(level);
    let Some(top) = levels.clone().take_while(is_in_reach).last() else {
        return false;
    };

    let hides_file = |level: &Path| {
        let text = read_text(&level.join(".gitignore")).unwrap_or_default();
        let below = wanted.strip_prefix(level).unwrap_or(wanted);
        text.contains(&*name) || text.lines().any(|line| may_ignore(line, below))
    };
    let is_ignored = levels.any(|level| is_in_reach(&level) && hides_file(level));
    is_ignored
        || ProjectFiles::below(top).files.iter().any(|path| {
            let other = path.file_name().unwrap_or_default().to_string_lossy();
            let is_terraform = path.extension().is_some_and(|extension| extension == "tf");
            is_template_of(&other, &name) || is_terraform && names_file(path)
        })
}

/// True if the last name in a line of a `.gitignore` matches a part of a path.
fn may_ignore(line: &str, path: &Path) -> bool {
    let line = line.trim().trim_end_matches('/');
    let pattern = file_name(line.trim_end_matches("/**").trim_end_matches("/*"));
    let pattern = if line.starts_with("/*") && pattern.is_empty() {
        "*"
    } else {
        pattern
    };
    let mut parts = path.iter().map(|part| part.to_string_lossy());
    !line.starts_with(['#', '!']) && parts.any(|part| matches_pattern(pattern, &part))
}

/// In the pattern, `*` stands for any text.
pub(super) fn matches_pattern(pattern: &str, name: &str) -> bool {
    let Some((start, others)) = pattern.split_once('*') else {
        return pattern == name;
    };
    let (middle, end) = others.rsplit_once('*').unwrap_or(("", others));
    let inner = name
        .strip_prefix(start)
        .and_then(|rest| rest.strip_suffix(end));
    inner.is_some_and(|inner| middle.split('*').all(|piece| inner.contains(piece)))
}
