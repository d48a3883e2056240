//! Describes a job that needs Flink 1, with the versions that its image must have.

use super::job_builds::JobBuilds;
use super::job_code::JobCode;
use super::job_directory::project_of;
use super::repository_lines::may_have_line;
use crate::config::manifest::{FaultKind, ImageVersion, contains_any};
use crate::flink::removed_classes::OldApi;
use crate::io::ConfigFile;

/// The fault of a JobManager with an image of Flink 2. `None` if the repository has no such job.
pub(super) fn old_job_fault(file: &ConfigFile, image: &str) -> Option<FaultKind> {
    let code = JobCode::around(file);
    let (path, api) = code.old_job.as_ref()?;
    if matches!(api, OldApi::Connector(_)) && may_have_line(file, names_new_connector) {
        return None;
    }

    // Somebody has chosen Flink 2 on purpose, so old jobs in other directories are not for this
    // cluster.
    if !ImageVersion::of(image)?.is_latest() {
        let manifest = file.bounds.real_path(file.file.as_deref()?)?;
        let project = project_of(&manifest)?;
        let has_only_manifests = ["k8s", "kubernetes", "manifests"]
            .iter()
            .any(|name| project.ends_with(name));
        let root = if has_only_manifests {
            project.parent()?
        } else {
            project
        };
        if !path.starts_with(root) {
            return None;
        }
    }

    let builds = JobBuilds::around(file);
    let job_java = builds.all.iter().find_map(|build| {
        build.needed_java(build.sources.iter().find(|source| source.path == *path)?)
    });

    Some(FaultKind::OldJob {
        image: image.to_owned(),
        job_file: path.file_name()?.to_string_lossy().into_owned(),
        change: api.change_text(),
        job_version: code.old_job_version.map(|version| version.to_string()),
        job_java,
    })
}

/// True for a line with a version such as `4.0.1-2.0`. A job for Flink 1 can use that connector,
/// too.
fn names_new_connector(line: &str) -> bool {
    contains_any(line, &[".0-2.", ".1-2.", ".2-2."])
        && contains_any(&line.to_lowercase(), &["kafka", "version"])
}

/// True if the repository names these variables only in the names of images, and in comments.
pub(super) fn keep_defaults(file: &ConfigFile, variables: &[String]) -> bool {
    variables.iter().all(|name| {
        !may_have_line(file, |line| {
            line.contains(name) && !line.starts_with("image:") && !line.starts_with('#')
        })
    })
}
