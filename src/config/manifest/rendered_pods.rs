//! The volumes and limits of a rendered chart whose containers start Flink with a script of their own.

use super::embedded_config::{EmbeddedConfig, Form, Manifest};
use super::memory_limit::MemoryLimit;
use super::workload::{list, pod_spec};
use crate::config::yaml::document::{Document, Part, documents};

/// The names of JobManager and TaskManager in the names of containers.
const ROLES: [&str; 2] = ["jobmanager", "taskmanager"];

/// Kinds of volumes through which pods cannot exchange files.
const UNSHARED_VOLUMES: [&str; 4] = ["emptyDir", "ephemeral", "configMap", "secret"];

/// With more objects, a chart is not searched.
const MOST_OBJECTS: usize = 200;

/// A container with the name of a process of Flink.
struct NamedContainer<'a> {
    /// Its index in [`ROLES`].
    role: usize,
    object: Part<'a>,
    pod: Part<'a>,
    container: Part<'a>,
}

/// Completes the ConfigMaps for which no process is known. `text` has all objects of the chart.
pub fn add_rendered_pods(manifest: &mut Manifest, text: &str) {
    let documents: Vec<Document> = documents(text).filter_map(|(_, d)| d.ok()).collect();
    if documents.len() > MOST_OBJECTS {
        return;
    }
    let objects = documents.iter().filter_map(Document::root);
    let containers: Vec<NamedContainer<'_>> = objects.flat_map(named_containers).collect();

    for inner in &mut manifest.inner {
        let Some(name) = unused_config_map(inner) else {
            continue;
        };
        let readers = containers.iter().filter(|found| found.gets_file_of(&name));
        let readers: Vec<&NamedContainer<'_>> = readers.collect();

        for reader in &readers {
            inner.started.chart_limits[reader.role] = MemoryLimit::of_container(reader.container);
        }
        if readers.iter().any(|reader| reader.role == 0) {
            let paths = readers.iter().flat_map(|reader| reader.shared_paths());
            let paths: Vec<String> = paths.map(str::to_owned).collect();
            let is_known = !paths.iter().any(|path| path.contains('$'));
            inner.started.chart_mount_paths = is_known.then_some(paths);
        }
    }
}

/// The name of the ConfigMap with a configuration file, if no process is known for it.
fn unused_config_map(inner: &EmbeddedConfig) -> Option<String> {
    let object = inner.object.as_ref().filter(|o| o.kind == "ConfigMap")?;
    let is_unused = matches!(inner.form, Form::File(_)) && inner.started.processes.is_empty();
    Some(object.name.as_ref().filter(|_| is_unused)?.text.clone())
}

fn named_containers(object: Part<'_>) -> Vec<NamedContainer<'_>> {
    let pod = text_at(object, &["kind"]).and_then(|kind| pod_spec(kind, object));
    let containers = pod.into_iter().flat_map(|pod| list(pod, "containers"));
    let named = containers.filter_map(|container| {
        let name = text_at(container, &["name"])?;
        Some(NamedContainer {
            role: ROLES.iter().position(|role| name.ends_with(role))?,
            object,
            pod: pod?,
            container,
        })
    });
    named.collect()
}

impl<'a> NamedContainer<'a> {
    /// True if a volume of the pod has the configuration file of this ConfigMap.
    fn gets_file_of(&self, config_map: &str) -> bool {
        let is_file = |item: Part<'_>| {
            matches!(
                text_at(item, &["key"]),
                Some("flink-conf.yaml" | "config.yaml")
            )
        };
        let mut sources = list(self.pod, "volumes").filter_map(|volume| volume.get("configMap"));
        sources.any(|source| {
            text_at(source, &["name"]) == Some(config_map)
                && (source.get("items").is_none() || list(source, "items").any(is_file))
        })
    }

    /// The paths of the volumes that other pods can have, too.
    fn shared_paths(&self) -> impl Iterator<Item = &'a str> {
        let replicas = text_at(self.object, &["spec", "replicas"]);
        let has_several_pods = replicas.is_some_and(|text| text.parse().is_ok_and(|n: u64| n > 1));

        let mounts = list(self.container, "volumeMounts").filter(move |mount| {
            let name = text_at(*mount, &["name"]);
            match list(self.pod, "volumes").find(|volume| text_at(*volume, &["name"]) == name) {
                Some(volume) => !UNSHARED_VOLUMES
                    .iter()
                    .any(|kind| volume.get(kind).is_some()),
                // It is from `volumeClaimTemplates`, so each pod has its own.
                None => !has_several_pods,
            }
        });
        mounts.filter_map(|mount| text_at(mount, &["mountPath"]))
    }
}

fn text_at<'a>(part: Part<'a>, path: &[&str]) -> Option<&'a str> {
    part.at(path)?.text()
}
