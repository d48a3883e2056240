//! Finds the shared volumes of JobManagers whose ConfigMap may come from a plain file.

use super::called_script::file_name;
use super::template::contains_any;
use super::workload::list;
use crate::config::yaml::document::{Part, documents};

/// The kinds of volumes that several pods can share.
const SHARED_KINDS: [&str; 2] = ["nfs", "persistentVolumeClaim"];

/// Words in the command of a JobManager.
const JOB_MANAGER_WORDS: [&str; 2] = ["jobmanager", "standalone-job"];

/// The paths at which the JobManagers of a manifest mount such a volume, if they have a ConfigMap, too.
pub fn shared_mount_paths(text: &str) -> Vec<String> {
    let mut paths = Vec::new();
    if !text.contains("mountPath") || !contains_any(text, &JOB_MANAGER_WORDS) {
        return paths;
    }

    for document in documents(text).filter_map(|(_, document)| document.ok()) {
        let pod = document
            .root()
            .and_then(|root| root.at(&["spec", "template", "spec"]));
        paths.extend(pod.into_iter().flat_map(paths_of_pod));
    }
    paths
}

fn paths_of_pod(pod: Part<'_>) -> Vec<String> {
    if !list(pod, "volumes").any(|volume| volume.get("configMap").is_some()) {
        return Vec::new();
    }

    let shared: Vec<&str> = list(pod, "volumes")
        .filter(|volume| SHARED_KINDS.iter().any(|kind| volume.get(kind).is_some()))
        .filter_map(|volume| volume.get("name")?.text())
        .collect();
    let mounts = list(pod, "containers")
        .filter(|container| starts_job_manager(*container))
        .flat_map(|container| list(container, "volumeMounts"));
    let paths = mounts.filter_map(|mount| {
        let (name, path) = (mount.get("name")?.text()?, mount.get("mountPath")?.text()?);
        (shared.contains(&name) && path.starts_with('/')).then(|| path.to_owned())
    });
    paths.collect()
}

fn starts_job_manager(container: Part<'_>) -> bool {
    let items = ["command", "args"]
        .into_iter()
        .flat_map(|key| list(container, key));
    let mut words = items.filter_map(Part::text).flat_map(str::split_whitespace);
    words.any(|word| JOB_MANAGER_WORDS.contains(&file_name(word).trim_end_matches(".sh")))
}
