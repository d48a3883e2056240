//! Finds connectors for Flink 1 that a script or a job adds to a running cluster with Flink 2.

use super::containers::{DescribedContainer, read_text};
use super::files_around::{files_around, is_script};
use super::job_placement::JobPlacement;
use super::submitted_jobs::has_other_cluster_around;
use crate::config::manifest::{
    FaultKind, connector_for_flink_1, contains_any, file_name, jars_added_to_lib,
};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;
use std::path::Path;

/// `jobs` are the text of each job, with its name below `root`. `services` are those with Flink.
pub(super) fn added_old_connector(
    mut jobs: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    root: &Path,
    bounds: &Bounds,
) -> Option<FaultKind> {
    let job_manager = services.iter().find(|c| c.starts_job_manager())?;
    let image = job_manager
        .image
        .as_ref()
        .filter(|image| image.is_official && image.is_flink_2())?;
    if services
        .iter()
        .any(|service| starts_with_connectors(service))
        || job_manager.may_have_other_volumes(bounds)
        || has_other_cluster_around(&job_manager.path, bounds)
    {
        return None;
    }

    let fault_of = |file: &str, jars: &[String]| {
        let jars: Vec<&str> = jars.iter().map(String::as_str).collect();
        connector_for_flink_1(
            &jars,
            image,
            job_manager.built_image.as_ref(),
            file_name(file),
        )
    };

    let scripts: Vec<_> = files_around(&job_manager.path, bounds, is_script)
        .map(|(path, text)| (path, jars_added_to_lib(&text, &job_manager.host_names)))
        .collect();
    let of_script = scripts
        .iter()
        .find_map(|(path, jars)| fault_of(&path.to_string_lossy(), jars));
    if of_script.is_some() {
        // A script is outdated if another one adds the same connector for Flink 2.
        let all_jars: Vec<String> = scripts.into_iter().flat_map(|(_, jars)| jars).collect();
        return fault_of("", &all_jars).and(of_script);
    }

    let placement = JobPlacement::of(services, bounds)?;
    jobs.find_map(|(name, text)| {
        fault_of(&name, &jars_of_job(&text))
            .filter(|_| placement.is_for_containers(&root.join(&name)))
    })
}

/// The connectors of a Dockerfile or a volume have their own checks, and Flink prefers those in
/// `lib`.
fn starts_with_connectors(service: &DescribedContainer) -> bool {
    let dockerfile = service.dockerfile.as_deref().and_then(read_text);
    dockerfile.is_some_and(|text| text.contains("-connector-"))
        || service
            .volumes
            .iter()
            .any(|volume| volume.source.contains("-connector-"))
}

/// The names of the jars in a job that loads jars itself.
fn jars_of_job(text: &str) -> Vec<String> {
    let code = without_comments(text);
    if !contains_any(&code, &["ADD JAR", "add_jars(", "pipeline.jars"]) {
        return Vec::new();
    }

    let names = code.split(|c: char| !c.is_alphanumeric() && !"-._".contains(c));
    names
        .filter(|name| name.ends_with(".jar"))
        .map(str::to_owned)
        .collect()
}
