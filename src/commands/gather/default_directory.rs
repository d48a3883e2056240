//! Finds the directory for checkpoints of jobs that take it from a constant or a setting.

use super::containers::read_text;
use super::files_around::{any_file_around, can_configure_job, has_extension, is_script};
use super::job_code::without_block_comments;
use super::project_files::ProjectFiles;
use crate::config::manifest::{contains_any, only_value, path_of_file_uri};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;
use std::collections::BTreeSet;
use std::path::Path;

/// The local directory, if all files of a project name only this one place for checkpoints, and its code or
/// its compose file does so.
pub(super) fn only_checkpoint_directory(project: &Path, compose_file: &Path) -> Option<String> {
    let listing = ProjectFiles::below(project);
    let paths = listing.select(|path| can_configure_job(path) || has_extension(path, &["json"]))?;

    let (mut uris, mut is_used) = (BTreeSet::new(), false);
    for path in paths {
        let text = settings_text(path)?;
        if may_name_other_place(path, &text) {
            return None;
        }

        let found = checkpoint_uris(&text);
        is_used |= !found.is_empty()
            && (path == compose_file || is_part_of_job(path.strip_prefix(project).ok()?, &text));
        uris.extend(found.into_iter().map(str::to_owned));
        if uris.len() > 1 {
            return None;
        }
    }

    let path = path_of_file_uri(&uris.pop_first().filter(|_| is_used)?)?;
    (!contains_any(&path, &["$", "%", "{", ":", "/Users/", "/home/"]) && path.len() > 1)
        .then_some(path)
}

/// A file without its comments. Of a page, only the flags of commands count: the rest has examples for other sites.
fn settings_text(path: &Path) -> Option<String> {
    let is_page = path.extension() == Some("md".as_ref());
    let text = without_block_comments(&read_text(path)?);
    let lines = text.lines().filter(|line| {
        !line.starts_with("//") && (!is_page || contains_any(line, &[" --", " -D"]))
    });
    let code = lines.filter_map(|line| line.split('#').next()?.split(" //").next());
    Some(code.collect::<Vec<_>>().join("\n"))
}

/// True for remote storage of any purpose, and for a directory that a script or a job puts together.
fn may_name_other_place(path: &Path, text: &str) -> bool {
    const REMOTE_SCHEMES: [&str; 8] = [
        "abfs", "gs://", "hdfs://", "oss://", "s3://", "s3a://", "s3p://", "wasb",
    ];

    let joining_texts: &[&str] = if is_script(path) {
        &["$"]
    } else {
        &["+ \"/", "+ '/", "}/"]
    };
    contains_any(text, &REMOTE_SCHEMES)
        || text.lines().any(|line| {
            contains_any(line, joining_texts) && line.to_lowercase().contains("checkpoint")
        })
}

/// Spark has checkpoints, too.
fn is_part_of_job(path: &Path, text: &str) -> bool {
    let name = path.to_string_lossy();
    (name.contains("src/main/") || name.ends_with(".py") && !name.contains("test"))
        && !text.contains("spark")
}

/// The addresses in the lines about checkpoints, without those of web pages.
fn checkpoint_uris(text: &str) -> Vec<&str> {
    let lines = text
        .lines()
        .filter(|line| line.contains("://") && line.to_lowercase().contains("checkpoint"));
    let words =
        lines.flat_map(|line| line.split(|c: char| c.is_whitespace() || "\"'`=,;()}".contains(c)));

    // `${DIRECTORY:-file:///data}` has a default.
    let values = words.filter_map(|word| word.rsplit(":-").next());
    values
        .filter(|word| word.contains("://") && !word.starts_with("http"))
        .map(|uri| uri.trim_end_matches('/'))
        .collect()
}

/// The local directory in a variable such as `CHECKPOINT_DIR`, if the job reads that variable and
/// the compose file and the commands around it give it only this fixed value.
pub(super) fn directory_of_variable(
    compose_file: &Path,
    job_text: &str,
    bounds: &Bounds,
) -> Option<String> {
    const QUOTES: [char; 2] = ['"', '\''];

    // Spark and models for machine learning have checkpoints, too.
    let settings = without_comments(&read_text(compose_file)?);
    if settings.contains("spark") {
        return None;
    }
    let is_for_state = |name: &&str| {
        name.contains("CHECKPOINT")
            && contains_any(name, &["DIR", "PATH", "STORAGE", "URI"])
            && !name.contains("MODEL")
    };
    let code = without_comments(&without_block_comments(job_text));
    let read_names: BTreeSet<&str> = code.split(QUOTES).filter(is_for_state).collect();

    let variables = settings.lines().filter_map(|line| {
        let (name, value) = line.trim_start_matches(['-', ' ']).split_once(['=', ':'])?;
        let name = read_names.get(name.trim_matches(QUOTES))?;
        Some((name, value.trim().trim_matches(QUOTES)))
    });
    let (name, value) = only_value(variables)?;
    let path = path_of_file_uri(value).filter(|path| !path.contains('$'))?;

    // An `export` on the host does not replace a fixed value, but a flag of Docker does.
    let sets_other = |text: &str| {
        text.lines().any(|line| {
            line.contains(name)
                && contains_any(line, &["--env", "-e ", "exec "])
                && !line.contains(value)
        })
    };
    (!any_file_around(compose_file, bounds, is_script, sets_other)).then_some(path)
}
