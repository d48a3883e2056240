//! Finds jobs with functions in Python whose TaskManagers have no PyFlink. A job that only has
//! SQL needs Python in its client alone.

use super::containers::{DescribedContainer, read_text, services_of};
use super::files_around::{any_file_around, is_script};
use super::started_command::project_file;
use crate::config::manifest::{
    DerivedImage, FaultKind, JobFault, SubmitCommand, contains_any, file_name,
};
use crate::flink::job_source::{has_python_function, without_comments};
use crate::io::Bounds;
use std::path::Path;

/// Arguments, calls and options with which a job brings its own Python, or chooses another cluster.
const INDEPENDENT_TEXTS: [&str; 10] = [
    "-pyArchives",
    "-pyPythonPath",
    "-pyarch",
    "-pypath",
    "add_python_archive",
    "env/bin/python",
    "execution.target",
    "python.archives",
    "python.pythonpath",
    "start-cluster",
];

/// `client` is the container that submits the job, and `script` the file with the command.
pub(super) fn task_manager_without_pyflink(
    client: &DescribedContainer,
    script: &Path,
    job: &SubmitCommand,
    bounds: &Bounds,
) -> Option<FaultKind> {
    let path = job.job_file().filter(|_| job.starts_python())?;
    let code = without_comments(&read_text(&project_file(client, path, bounds)?.host_path)?);
    if !has_python_function(&code) {
        return None;
    }

    let services = services_of(&client.path, bounds);
    let job_managers: Vec<_> = services.iter().filter(|c| c.starts_job_manager()).collect();
    let [job_manager] = job_managers[..] else {
        return None;
    };
    let files = [script, &client.path]
        .into_iter()
        .chain(client.dockerfile.as_deref());
    let texts: Vec<String> = files.filter_map(read_text).chain([code]).collect();
    if !job.is_for_cluster(&job_manager.host_names)
        || !client.config_files.is_empty()
        || texts
            .iter()
            .any(|text| contains_any(text, &INDEPENDENT_TEXTS))
    {
        return None;
    }

    let mut task_managers = services.iter().filter(|c| c.starts_task_manager());
    let fault = JobFault::NoPyflink {
        job_file: file_name(path).to_owned(),
        task_manager: task_managers.clone().next()?.service.clone(),
    };
    task_managers
        .all(|container| lacks_pyflink(container, bounds))
        .then_some(FaultKind::Job(fault))
}

/// True if neither the image, a volume nor a command can bring the package.
fn lacks_pyflink(container: &DescribedContainer, bounds: &Bounds) -> bool {
    let derived = container.built_image.as_ref().and_then(DerivedImage::of);
    let mut targets = container.volumes.iter().map(|volume| &volume.target);
    let enters_container = |text: &str| {
        let mut lines = text.lines().filter(|line| line.contains(" exec "));
        lines.any(|line| {
            line.contains("install") || container.host_names.iter().any(|name| line.contains(name))
        })
    };

    (container.has_official_image || derived.is_some_and(DerivedImage::lacks_pyflink))
        && container
            .process
            .as_ref()
            .is_some_and(|process| !process.is_prepared)
        && !targets.any(|target| {
            contains_any(
                target,
                &["bin", "conda", "entrypoint", "env", "python", "/usr/"],
            )
        })
        && !any_file_around(&container.path, bounds, is_script, enters_container)
}
