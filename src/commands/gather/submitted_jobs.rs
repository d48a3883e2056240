//! Compares the jobs that a compose file and its scripts submit with what their containers have.

use super::cache::Cache;
use super::containers::{DescribedContainer, file_at, read_text};
use super::files_around::{any_file_around, files_around, is_script, is_yaml};
use super::missing_paths::{has_files, is_missing_file};
use super::readers::find_service;
use super::service_directories::volume_at;
use crate::config::manifest::{
    DerivedImage, FaultKind, SubmitCommand, contains_any, is_host_directory,
};
use crate::io::{Bounds, ConfigFile};
use std::path::{Path, PathBuf};

/// Each check reads the files around, so further jobs of a service are not checked.
const MOST_JOBS: usize = 10;

/// Texts, in lower case, with which a file can choose another Python, or add one to a running container.
const PYTHON_TEXTS: [&str; 9] = [
    "alternatives",
    "client.executable",
    "executable:",
    "client_executable",
    "conda",
    "env_file",
    "ln -",
    "pyclientexec",
    "python-is-",
];

/// The first fault of the jobs that are submitted in the container of a service. `file` is the compose file.
pub(super) fn submission_fault(file: &ConfigFile, service: &str) -> Option<FaultKind> {
    static SCRIPTS: Cache<PathBuf, Vec<(PathBuf, String)>> = Cache::new();

    let (container, bounds) = (find_service(file, service)?, &file.bounds);
    let scripts = SCRIPTS.get(container.path.clone(), || {
        exec_lines(&container.path, bounds)
    });

    let own = SubmitCommand::in_command(&container.variables.command).into_iter();
    let own_script = started_script(&container, bounds);
    let of_own_script = own_script.iter().flat_map(|(path, text)| {
        SubmitCommand::in_script(text)
            .into_iter()
            .map(move |job| (path, job))
    });
    let of_scripts = scripts.iter().flat_map(|(path, text)| {
        let jobs = SubmitCommand::behind_exec(text, &container.host_names).into_iter();
        jobs.map(move |job| (path, job))
    });
    let mut jobs = own
        .map(|job| (&container.path, job))
        .chain(of_own_script)
        .chain(of_scripts)
        .take(MOST_JOBS);
    let fault = jobs.find_map(|(script, job)| job_fault(&container, script, &job, bounds));
    fault.filter(|_| !container.may_have_other_volumes(bounds))
}

/// The script of the project that is the whole command of a service, with its text. `None` if it can change the
/// programs or the files of the container.
fn started_script(container: &DescribedContainer, bounds: &Bounds) -> Option<(PathBuf, String)> {
    const CHANGING_TEXTS: [&str; 10] = [
        ". /", "<<", "cp ", "envsubst", "install", "path=", "sed ", "source ", "tee ", "wget",
    ];

    let path = match &container.variables.command[..] {
        [path] | [_, path] if path.ends_with(".sh") => file_at(&container.files, path)?.host_path,
        _ => return None,
    };
    let is_in_project =
        path.starts_with(container.path.parent()?.parent()?) && bounds.contain(&path);
    let text = is_in_project.then(|| read_text(&path))??;

    let lower = text.to_lowercase();
    (!contains_any(&lower, &CHANGING_TEXTS) && !contains_any(&lower, &PYTHON_TEXTS))
        .then_some((path, text))
}

/// The scripts and pages around a compose file, each with its first lines that have `exec`. Empty if they can
/// be about another compose file.
fn exec_lines(compose_file: &Path, bounds: &Bounds) -> Vec<(PathBuf, String)> {
    let is_other = |path: &Path| path != compose_file && is_yaml(path);
    let has_cluster = |text: &str| text.contains("services:") && text.contains("jobmanager");
    if any_file_around(compose_file, bounds, is_other, has_cluster) {
        return Vec::new();
    }

    let is_submission = |line: &&str| {
        line.len() < 1_000
            && line.contains(" exec ")
            && contains_any(line, &["flink run", "sql-client.sh"])
    };
    let scripts = files_around(compose_file, bounds, is_script).filter_map(|(path, text)| {
        let joined = text.replace('\r', "").replace("\\\n", " ");
        let lines: Vec<&str> = joined
            .lines()
            // From here on, a script can print commands instead of running them.
            .take_while(|line| !line.contains("<<"))
            .filter(is_submission)
            .take(MOST_JOBS)
            .collect();
        (!lines.is_empty()).then(|| (path, lines.join("\n")))
    });
    scripts.take(MOST_JOBS).collect()
}

fn job_fault(
    container: &DescribedContainer,
    script: &Path,
    job: &SubmitCommand,
    bounds: &Bounds,
) -> Option<FaultKind> {
    let script = script.file_name()?.to_string_lossy().into_owned();
    if job.starts_python() && lacks_python(container, bounds) {
        return Some(FaultKind::NoPython { script });
    }

    // A page can show a file that its reader has to write.
    let path = job
        .job_file()
        .filter(|_| !script.to_lowercase().ends_with(".md"))?;
    let source = missing_source(container, path, bounds)?;
    Some(FaultKind::MissingJobFile { script, source })
}

/// True if the container has no program `python`, and nothing names another one.
fn lacks_python(container: &DescribedContainer, bounds: &Bounds) -> bool {
    let derived = container.built_image.as_ref().and_then(DerivedImage::of);
    let mut targets = container.volumes.iter().map(|volume| &volume.target);
    let mut words = container.variables.command.iter();
    let is_plain = (container.has_official_image
        || derived.is_some_and(DerivedImage::lacks_python))
        && !targets.any(|target| contains_any(target, &["bin", "env", "/usr/"]))
        && (started_script(container, bounds).is_some()
            || !words.any(|word| {
                contains_any(
                    &word.replace("docker-entrypoint.sh", ""),
                    &[".sh", "install"],
                )
            }));

    let names_python = |text: &str| contains_any(&text.to_lowercase(), &PYTHON_TEXTS);
    let config_files = container.config_files.iter().map(|file| &file.host_path);
    let mut own_files = config_files
        .filter(|path| path.exists())
        .chain([&container.path]);
    is_plain
        && own_files.all(|path| {
            bounds.contain(path) && read_text(path).is_some_and(|text| !names_python(&text))
        })
        && !any_file_around(&container.path, bounds, is_script, names_python)
}

/// Where a file of a volume would be on the host, if it is not there and nothing creates it.
fn missing_source(container: &DescribedContainer, path: &str, bounds: &Bounds) -> Option<String> {
    let volume =
        volume_at(&container.volumes, path).filter(|volume| is_host_directory(&volume.source))?;
    let source = format!(
        "{}{}",
        volume.source.trim_end_matches('/'),
        &path[volume.target.len()..]
    );
    let is_literal = source
        .chars()
        .all(|c| c.is_alphanumeric() || "/-._".contains(c));

    // A command of a service can write the file, and an empty directory can be a submodule.
    let is_named_again = read_text(&container.path)?
        .matches(path.rsplit('/').next()?)
        .count()
        > 1;
    let has_other_files = has_files(&container.path.with_file_name(&volume.source), bounds);
    let copies_files = |text: &str| {
        text.lines()
            .any(|line| line.contains("cp ") && line.contains(&volume.target))
    };
    (is_literal
        && !any_file_around(&container.path, bounds, is_script, copies_files)
        && !is_named_again
        && has_other_files
        && is_missing_file(&container.path, &source, bounds))
    .then_some(source)
}
