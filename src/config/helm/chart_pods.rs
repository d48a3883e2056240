//! What the templates of a chart say about the pods of Flink, whatever the values are.

use super::template_outline::{Insertion, OutlineLine, outline, top_line};

/// The kinds of objects that can start Flink.
const POD_KINDS: [&str; 6] = [
    "Deployment",
    "StatefulSet",
    "Job",
    "Pod",
    "FlinkDeployment",
    "FlinkCluster",
];

/// What an action writes below these keys cannot mount a volume.
const WITHOUT_MOUNTS: [&str; 17] = [
    "metadata",
    "selector",
    "flinkConfiguration",
    "flinkProperties",
    "logConfiguration",
    "env",
    "envFrom",
    "args",
    "ports",
    "resources",
    "imagePullSecrets",
    "tolerations",
    "nodeSelector",
    "affinity",
    "securityContext",
    "livenessProbe",
    "readinessProbe",
];

/// Keys whose values can contain mounts.
const AROUND_MOUNTS: [&str; 7] = [
    "spec",
    "template",
    "podTemplate",
    "jobManager",
    "taskManager",
    "containers",
    "volumeMounts",
];

/// The fields of a FlinkDeployment for the two processes, each with the option that its
/// `resource.memory` replaces.
const MEMORY_OPTIONS: [(&str, &str); 2] = [
    ("jobManager", "jobmanager.memory.process.size"),
    ("taskManager", "taskmanager.memory.process.size"),
];

/// The pods that a chart starts.
#[derive(Debug, Default)]
pub struct ChartPods {
    /// Each path at which a container can have a volume. `None` if the values can add others, or if
    /// no template starts Flink.
    pub mount_paths: Option<Vec<String>>,
    /// The options that the operator replaces with `resource.memory` of a FlinkDeployment.
    pub replaced_options: Vec<&'static str>,
}

impl ChartPods {
    /// Reads all templates of a chart.
    pub fn read(templates: &[String]) -> Self {
        let mut pods = Self::default();
        let mut mount_paths = Vec::new();
        let mut shows_mounts = true;
        let mut starts_flink = false;

        for text in templates {
            let documents = outline(text, None);
            shows_mounts &= documents.is_some();
            for document in documents.iter().flatten() {
                let Some(kind) = top_line(document, "kind") else {
                    continue;
                };
                let kind = kind.known_word();
                if kind.is_some_and(|kind| !POD_KINDS.contains(&kind)) {
                    continue;
                }

                starts_flink |= document.iter().any(names_job_manager);
                shows_mounts &= !document.iter().any(hides_mounts);
                let mounts = document.iter().filter(|line| line.key == Some("mountPath"));
                mount_paths.extend(
                    mounts
                        .filter_map(OutlineLine::known_word)
                        .map(str::to_owned),
                );
                if kind == Some("FlinkDeployment") {
                    pods.add_replaced_options(document);
                }
            }
        }

        pods.mount_paths = (shows_mounts && starts_flink).then_some(mount_paths);
        pods
    }

    fn add_replaced_options(&mut self, deployment: &[OutlineLine<'_>]) {
        for (process, option) in MEMORY_OPTIONS {
            let memory_path = ["spec", process, "resource", "memory"];
            let sets_memory = deployment.iter().any(|line| {
                // `resource: {{ toYaml .Values.resource }}` nearly always has the size.
                let is_inserted =
                    line.path == memory_path[..3] && line.insertion != Insertion::Nothing;
                line.path == memory_path || is_inserted
            });
            if sets_memory && !self.replaced_options.contains(&option) {
                self.replaced_options.push(option);
            }
        }
    }
}

fn names_job_manager(line: &OutlineLine<'_>) -> bool {
    let text = line.line.written.to_ascii_lowercase();
    text.contains("jobmanager") || text.contains("standalone-job")
}

/// True if a line can mount a volume at a path that it does not show.
fn hides_mounts(line: &OutlineLine<'_>) -> bool {
    if line.line.written.contains("mountPath") {
        return line.key != Some("mountPath") || line.known_word().is_none();
    }
    match line.insertion {
        Insertion::Nothing => false,
        Insertion::Value(_) => line
            .path
            .last()
            .is_some_and(|key| AROUND_MOUNTS.contains(key)),
        Insertion::Structure => !line.is_below_any(&WITHOUT_MOUNTS),
    }
}
