//! An object of Kubernetes, as far as it says something about the Flink that it describes.

use super::container_fault::removed_api;
use super::fields::{UnknownField, find_field, unknown_fields};
use super::image::ImageVersion;
use super::placed_text::PlacedText;
use super::pod_templates::{
    JOB_MANAGER, MAIN_CONTAINER, TASK_MANAGER, find_in_pods, has_own_localhost, shows_pods,
};
use super::process::ImageMaker;
use super::spec_options::{SpecOption, spec_options};
use super::workload::{has_one_host, image_maker, is_on_desktop};
use crate::config::placeholder::has_placeholder;
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::sync::Arc;

/// The kinds of the Flink Kubernetes operator that contain a configuration.
const KINDS: [&str; 3] = [
    "FlinkDeployment",
    "FlinkSessionJob",
    "FlinkBlueGreenDeployment",
];

/// A volume that is mounted into the container of Flink.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Mount {
    path: String,
    /// `emptyDir`, for example. `volume` if the object does not describe it.
    volume_kind: String,
}

/// A FlinkDeployment to which session jobs can be submitted.
#[derive(Debug, PartialEq, Eq)]
pub struct SessionCluster {
    pub object: Arc<Object>,
    /// The options of its `flinkConfiguration`.
    pub options: BTreeMap<String, String>,
}

/// An object of Kubernetes around a configuration.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Object {
    /// For a refused kind, such as `flinkDeployment`, this is the one that was meant.
    pub kind: String,
    /// `kind` as written, if the API server does not know it.
    pub refused_kind: Option<PlacedText>,
    /// `apiVersion`, if it has the group of the Flink Kubernetes operator and a version that no CRD has.
    pub(super) refused_api_version: Option<PlacedText>,
    /// True for `v1alpha1`, which is for the first builds of the operator.
    pub is_alpha: bool,
    pub name: Option<PlacedText>,
    pub namespace: Option<String>,
    /// `spec.flinkVersion`: `v1_20`.
    pub flink_version: Option<PlacedText>,
    /// `spec.image`.
    pub image: Option<PlacedText>,
    /// `spec.mode`: `native`.
    pub mode: Option<PlacedText>,
    /// `spec.job.upgradeMode`: `last-state`.
    pub upgrade_mode: Option<PlacedText>,
    /// `spec.job.state`: `running`.
    pub job_state: Option<PlacedText>,
    /// `spec.jobManager.replicas`.
    pub replicas: Option<PlacedText>,
    /// `spec.serviceAccount`.
    pub service_account: Option<PlacedText>,
    /// `spec.job.parallelism`, or `spec.taskManager.replicas`, from which the operator calculates it.
    pub parallelism: Option<PlacedText>,
    /// True if the object describes a job.
    pub has_job: bool,
    /// `spec.job.jarURI`.
    pub jar_uri: Option<PlacedText>,
    /// `spec.job.savepointTriggerNonce`.
    pub savepoint_nonce: Option<PlacedText>,
    /// `spec.job.entryClass`.
    pub entry_class: Option<PlacedText>,
    /// The first of `spec.job.args`.
    pub(super) job_arguments: Vec<PlacedText>,
    /// True if `entryClass` or `args` start a Python job. Flink then does not open the jar.
    pub starts_python: bool,
    /// True if no pod template adds a container, or the network of the host.
    pub has_own_localhost: bool,
    /// `spec.deploymentName` of a FlinkSessionJob.
    pub deployment_name: Option<PlacedText>,
    /// The cluster of a FlinkSessionJob, if it is in the same file or in one around it.
    pub cluster: Option<Arc<SessionCluster>>,
    /// The names of containers that have no image, and are not the one to which the operator gives it.
    pub containers_without_image: Vec<PlacedText>,
    /// `spec.jobManager.resource.memory` and that of the TaskManager.
    pub memory: [Option<PlacedText>; 2],
    /// Fields that the operator writes over options of the configuration.
    pub(super) options: Vec<SpecOption>,
    /// Fields that the custom resource definition (CRD) does not have.
    pub unknown_fields: Vec<UnknownField>,
    /// True if the configuration is only a variable in a pod of the object.
    pub(super) is_for_pod: bool,
    /// True for a FlinkDeployment of Amazon EMR, whose operator has further fields and sets options.
    pub is_of_emr: bool,
    /// True inside of a `Template` of OpenShift, which replaces `${NAME}`.
    pub is_in_template: bool,
    /// The keys of `data` and `binaryData`, which are the files of a ConfigMap.
    pub data_keys: Vec<String>,
    /// `apiVersion`, if Kubernetes does not have it any more.
    pub(super) removed_api: Option<(&'static str, Span)>,
    /// True for a `Job` that says after how many failures it ends.
    pub(super) has_backoff_limit: bool,
    /// True if the JobManager's pod has another container or command, or can replace a volume.
    may_fill_volumes: bool,
    job_manager_mounts: Vec<Mount>,
    /// `None` if another program fills in a template.
    task_manager_mounts: Option<Vec<Mount>>,
}

/// The API versions in the CRDs of the Flink Kubernetes operator. Only its first builds had the second one.
pub(super) const API_VERSIONS: [&str; 2] =
    ["flink.apache.org/v1beta1", "flink.apache.org/v1alpha1"];

fn refused_api_version(map: Part<'_>) -> Option<PlacedText> {
    let written = PlacedText::of(map.get("apiVersion")?)?;
    let is_of_operator = written.text.starts_with("flink.apache.org/");
    (is_of_operator && !API_VERSIONS.contains(&written.text.as_str())).then_some(written)
}

/// `FlinkDeployment.example.com` for an object of another operator whose kind has the same name.
fn foreign_kind(map: Part<'_>) -> Option<String> {
    let kind = map
        .get("kind")?
        .text()
        .filter(|kind| KINDS.contains(kind))?;
    let (group, _) = map.get("apiVersion")?.text()?.split_once('/')?;

    // With these fields, the author means the operator of Apache Flink, and the group is a mistake.
    let mut fields = ["flinkVersion", "flinkConfiguration", "deploymentName"].into_iter();
    let is_for_apache = group.contains("apache")
        || group.starts_with("flink.a")
        || fields.any(|field| map.at(&["spec", field]).is_some());
    (group.contains('.') && !group.contains(['$', '{']) && !is_for_apache)
        .then(|| format!("{kind}.{group}"))
}

/// The same test as Flink's `PackagedProgramUtils.isPython`.
fn starts_python(spec: Part<'_>) -> bool {
    const ARGUMENTS: [&str; 4] = ["-py", "-pym", "--python", "--pyModule"];

    let class = find_field(spec, "job.entryClass").and_then(Part::text);
    let arguments = find_field(spec, "job.args")
        .into_iter()
        .flat_map(Part::items);
    class.is_some_and(|class| class.starts_with("org.apache.flink.client.python."))
        || arguments
            .filter_map(Part::text)
            .any(|word| ARGUMENTS.contains(&word))
}

fn job_arguments(spec: Part<'_>) -> Vec<PlacedText> {
    const MOST_ARGUMENTS: usize = 50;
    const LONGEST_ARGUMENT: usize = 500;

    let arguments = find_field(spec, "job.args")
        .into_iter()
        .flat_map(Part::items)
        .take(MOST_ARGUMENTS);
    arguments
        .filter(|argument| {
            argument
                .text()
                .is_some_and(|text| text.len() <= LONGEST_ARGUMENT)
        })
        .filter_map(PlacedText::of)
        .collect()
}

/// False also for `job: null`, which a chart prints for a value that its user has to set.
fn has_job(spec: Part<'_>) -> bool {
    find_field(spec, "job").is_some_and(|job| !job.is_null())
}

/// The `spec` of an operator's object. A FlinkBlueGreenDeployment has a template of the two
/// FlinkDeployments that it becomes.
pub(super) fn spec_of<'a>(kind: &str, object: Part<'a>) -> Option<Part<'a>> {
    if kind == "FlinkBlueGreenDeployment" {
        object.at(&["spec", "template", "spec"])
    } else {
        object.get("spec").filter(|_| kind.starts_with("Flink"))
    }
}

impl Object {
    /// A ConfigMap about which nothing else is known.
    pub(super) fn config_map() -> Self {
        Self {
            kind: "ConfigMap".to_owned(),
            ..Self::default()
        }
    }

    /// `None` for a map that is no object.
    pub(super) fn read(map: Part<'_>) -> Option<Self> {
        let api_version = map.get("apiVersion")?.text()?;
        let written_kind = PlacedText::of(map.get("kind")?)?;
        let is_of_operator = api_version.starts_with("flink.apache.org/");
        let meant_kind = meant_word(&written_kind.text, &KINDS).filter(|_| is_of_operator);
        let known_kind = meant_kind.unwrap_or(&written_kind.text).to_owned();
        let refused_kind = Some(written_kind).filter(|written| written.text != known_kind);
        let kind = foreign_kind(map).unwrap_or(known_kind);

        let spec = spec_of(&kind, map);
        let text = |path: &str| PlacedText::of_field(find_field(spec?, path)?);
        let memory = |process| memory_field(&kind, spec?, process);

        let is_of_emr = spec.is_some_and(|spec| spec.get("emrReleaseLabel").is_some());
        let is_apache = KINDS.contains(&kind.as_str());
        let options = spec.filter(|_| is_apache).map(spec_options);
        let namespace = map.at(&["metadata", "namespace"]).and_then(Part::text);
        Some(Self {
            removed_api: removed_api(api_version).zip(map.get("apiVersion").map(Part::span)),
            refused_api_version: refused_api_version(map),
            is_alpha: map.get("apiVersion").and_then(Part::text) == Some(API_VERSIONS[1]),
            name: map.at(&["metadata", "name"]).and_then(PlacedText::of),
            namespace: namespace.map(str::to_owned),
            flink_version: text("flinkVersion"),
            image: text("image"),
            mode: text("mode"),
            upgrade_mode: text("job.upgradeMode"),
            job_state: text("job.state"),
            replicas: text("jobManager.replicas"),
            service_account: text("serviceAccount"),
            parallelism: text("taskManager.replicas").or_else(|| text("job.parallelism")),
            containers_without_image: spec.map_or_else(Vec::new, containers_without_image),
            has_job: spec.is_some_and(has_job),
            jar_uri: text("job.jarURI"),
            savepoint_nonce: text("job.savepointTriggerNonce"),
            entry_class: text("job.entryClass"),
            job_arguments: spec.map_or_else(Vec::new, job_arguments),
            has_own_localhost: spec.is_some_and(has_own_localhost),
            starts_python: spec.is_some_and(starts_python),
            deployment_name: text("deploymentName"),
            cluster: None,
            memory: [JOB_MANAGER, TASK_MANAGER].map(memory),
            options: options.unwrap_or_default(),
            unknown_fields: if is_of_emr {
                Vec::new()
            } else {
                unknown_fields(map, &kind)
            },
            is_of_emr,
            data_keys: data_keys(map),
            has_backoff_limit: map.at(&["spec", "backoffLimit"]).is_some(),
            is_for_pod: false,
            is_in_template: false,
            may_fill_volumes: may_fill_volumes(spec),
            job_manager_mounts: process_mounts(spec, JOB_MANAGER),
            task_manager_mounts: spec
                .is_some_and(shows_pods)
                .then(|| process_mounts(spec, TASK_MANAGER)),
            refused_kind,
            kind,
        })
    }

    /// The object as it counts for a variable in one of its pods: without what is wrong with the
    /// object itself.
    pub(super) fn for_pod(&self) -> Self {
        Self {
            is_for_pod: true,
            unknown_fields: Vec::new(),
            options: Vec::new(),
            ..self.clone()
        }
    }

    /// True if the Flink Kubernetes operator starts a cluster with the configuration. A
    /// FlinkSessionJob only adds a job to a cluster.
    pub fn is_deployment(&self) -> bool {
        let kinds = ["FlinkDeployment", "FlinkBlueGreenDeployment"];
        !self.is_for_pod && kinds.contains(&self.kind.as_str())
    }

    /// True for a FlinkSessionJob itself, and not for a variable in it.
    pub fn is_session_job(&self) -> bool {
        self.kind == "FlinkSessionJob" && !self.is_for_pod
    }

    /// True for a FlinkDeployment whose JobManager starts its TaskManagers itself.
    pub fn is_native(&self) -> bool {
        let mode = self.mode.as_ref();
        self.is_deployment() && mode.is_none_or(|mode| mode.text == "native")
    }

    /// The session job with its cluster.
    pub(super) fn in_cluster(&self, cluster: SessionCluster) -> Self {
        Self {
            cluster: Some(Arc::new(cluster)),
            ..self.clone()
        }
    }

    /// The Flink version in the name of `spec.image`.
    pub fn image_version(&self) -> Option<ImageVersion> {
        ImageVersion::of(&self.image.as_ref()?.text)
    }

    /// True if the Flink project publishes `spec.image`.
    pub fn has_official_image(&self) -> bool {
        let mut images = self.image.iter().map(|image| &image.text);
        images.any(|image| !image.contains('$') && image_maker(image) == Some(ImageMaker::Flink))
    }

    /// `opt` for the `jarURI` `local://opt/a.jar`, which lacks a slash.
    pub fn host_of_local_jar(&self) -> Option<&str> {
        let (host, _) = self
            .jar_uri
            .as_ref()?
            .text
            .strip_prefix("local://")?
            .split_once('/')?;
        let is_directory = !["", "localhost"].contains(&host)
            && host.chars().all(|c| c.is_ascii_lowercase() || c == '-');
        is_directory.then_some(host)
    }

    /// True if the JobManager mounts any volume.
    pub fn has_volumes(&self) -> bool {
        !self.job_manager_mounts.is_empty()
    }

    /// True if the operator writes a field of the object over this option.
    pub(super) fn replaces(&self, key: &str) -> bool {
        self.options
            .iter()
            .any(|option| option.options.contains(&key))
    }

    /// True for a FlinkDeployment without two fields that each of them needs. It is probably a patch,
    /// which kustomize merges into another one.
    pub fn is_patch(&self) -> bool {
        self.is_deployment() && self.flink_version.is_none() && self.service_account.is_none()
    }

    /// The kind of volume that a path of the JobManager is on. `None` for the disk of its container.
    pub fn volume(&self, path: &str) -> Option<&str> {
        volume_kind(&self.job_manager_mounts, path)
    }

    /// True if a pod has a volume at or below a path, or if its volumes are not known.
    pub fn may_mount(&self, path: &str) -> bool {
        let is_near = |mount: &Mount| {
            !mount.path.starts_with('/')
                || has_placeholder(&mount.path)
                || Path::new(&mount.path).starts_with(path)
                || Path::new(path).starts_with(&mount.path)
        };
        self.task_manager_mounts
            .as_ref()
            .is_none_or(|mounts| mounts.iter().chain(&self.job_manager_mounts).any(is_near))
    }

    /// True if the JobManager has a path on an `emptyDir` that nothing fills.
    pub fn is_on_empty_volume(&self, path: &str) -> bool {
        let mut mounts = self.job_manager_mounts.iter();
        self.task_manager_mounts.is_some()
            && !self.may_fill_volumes
            && self.volume(path) == Some("emptyDir")
            && mounts.all(|mount| mount.path.starts_with('/') && !has_placeholder(&mount.path))
    }

    /// True if the JobManager has a path on a volume that pods can share, and the TaskManagers have
    /// it on their own disks.
    pub fn has_volume_only_in_job_manager(&self, path: &str) -> bool {
        matches!(self.volume(path), Some("persistentVolumeClaim" | "nfs"))
            && self
                .task_manager_mounts
                .as_ref()
                .is_some_and(|mounts| matches!(volume_kind(mounts, path), None | Some("emptyDir")))
    }

    /// For an object whose pod templates are only known in part. Each path can then be on a volume.
    pub(super) fn forget_pod_templates(&mut self) {
        self.containers_without_image.clear();
        self.job_manager_mounts = vec![Mount {
            path: "/".to_owned(),
            volume_kind: "volume".to_owned(),
        }];
    }

    /// `FlinkDeployment orders`.
    pub fn title(&self) -> String {
        match &self.name {
            Some(name) => format!("{} {}", self.kind, name.text),
            None => self.kind.clone(),
        }
    }
}

/// The size of the process of `jobManager` or `taskManager`.
fn memory_field(kind: &str, spec: Part<'_>, process: &str) -> Option<PlacedText> {
    // The operators of Google and Spotify give Flink only a part of this memory, and options win.
    if kind == "FlinkCluster" {
        return None;
    }

    let paths = ["resource", "resources.requests", "resources.limits"];
    paths.iter().find_map(|path| {
        PlacedText::of_field(find_field(spec, &format!("{process}.{path}.memory"))?)
    })
}

fn data_keys(object: Part<'_>) -> Vec<String> {
    let maps = ["data", "binaryData"]
        .into_iter()
        .filter_map(|key| object.get(key));
    let keys = maps.flat_map(Part::pairs).filter_map(|(key, _)| key.text());
    keys.map(str::to_owned).collect()
}

/// What the pods of `jobManager` or `taskManager` mount.
fn process_mounts(spec: Option<Part<'_>>, process: &str) -> Vec<Mount> {
    process_pods(spec, process).flat_map(pod_mounts).collect()
}

/// `spec` of the common pod template, and of the one for `jobManager` or `taskManager`.
fn process_pods<'a>(spec: Option<Part<'a>>, process: &str) -> impl Iterator<Item = Part<'a>> {
    let owners = [spec, spec.and_then(|spec| spec.get(process))];
    let owners = owners.into_iter().flatten();
    owners.filter_map(|owner| owner.at(&["podTemplate", "spec"]))
}

/// If both templates have `volumes`, that of the JobManager can replace an `emptyDir` of the common one.
fn may_fill_volumes(spec: Option<Part<'_>>) -> bool {
    let pods = || process_pods(spec, JOB_MANAGER);
    let with_volumes = pods().filter(|pod| pod.get("volumes").is_some());
    with_volumes.count() > 1 || pods().any(runs_other_commands)
}

/// True if a pod runs anything besides Flink's own start.
fn runs_other_commands(pod: Part<'_>) -> bool {
    let is_plain_flink = |container: Part<'_>| {
        let keys = ["args", "command", "lifecycle"];
        container.get("name").and_then(Part::text) == Some(MAIN_CONTAINER)
            && keys.iter().all(|key| container.get(key).is_none())
    };
    pod.get("initContainers").is_some() || !list(pod, "containers").all(is_plain_flink)
}

/// The kind of the volume that contains a path.
fn volume_kind<'a>(mounts: &'a [Mount], path: &str) -> Option<&'a str> {
    let contains_path = |mount: &&Mount| {
        let rest = path.strip_prefix(mount.path.trim_end_matches('/'));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    };
    let innermost = mounts
        .iter()
        .filter(contains_path)
        .max_by_key(|mount| mount.path.len())?;
    Some(&innermost.volume_kind)
}

/// The names of containers that Kubernetes refuses.
fn containers_without_image(spec: Part<'_>) -> Vec<PlacedText> {
    find_in_pods(spec, |pod, _| {
        pod.list("containers")
            .into_iter()
            .filter(|container| container.lacks("image") && !container.is_main_container())
            .filter_map(|container| PlacedText::of(container.get("name")?))
            .filter(|name| !has_placeholder(&name.text))
            .collect()
    })
}

/// What the container of Flink mounts.
fn pod_mounts(pod: Part<'_>) -> Vec<Mount> {
    let text = |part: Part<'_>, key: &str| part.get(key).and_then(Part::text).map(str::to_owned);

    let mut volume_kinds: HashMap<String, String> = HashMap::new();
    for volume in list(pod, "volumes") {
        let mut keys = volume.pairs().filter_map(|(key, _)| key.text());
        let kind = keys.find(|key| *key != "name");
        if let Some(name) = text(volume, "name") {
            let kind = match kind {
                // On a single node, all pods see the same directory.
                Some("hostPath") if has_one_host(pod) || is_on_desktop(volume) => "volume",
                // Kubernetes makes an `emptyDir` if there is nothing but the name.
                kind => kind.unwrap_or("emptyDir"),
            };
            volume_kinds.insert(name, kind.to_owned());
        }
    }

    let containers = list(pod, "containers");
    let main =
        containers.filter(|container| text(*container, "name").as_deref() == Some(MAIN_CONTAINER));
    let written_mounts = main.flat_map(|container| list(container, "volumeMounts"));
    let mounts = written_mounts.filter_map(|mount| {
        let volume_kind = volume_kinds.get(&text(mount, "name")?).cloned();
        Some(Mount {
            path: text(mount, "mountPath")?,
            // A volume that is not described here counts as one that lasts.
            volume_kind: volume_kind.unwrap_or_else(|| "volume".to_owned()),
        })
    });
    mounts.collect()
}

fn list<'a>(part: Part<'a>, key: &str) -> impl Iterator<Item = Part<'a>> + use<'a> {
    part.get(key).into_iter().flat_map(Part::items)
}

/// The allowed word with the same letters: `last-state` for `LAST_STATE` and `lastState`.
pub(super) fn meant_word(text: &str, allowed: &[&'static str]) -> Option<&'static str> {
    let letters = |word: &str| -> String {
        word.chars()
            .filter(char::is_ascii_alphanumeric)
            .map(|c| c.to_ascii_lowercase())
            .collect()
    };
    let wanted = letters(text);
    allowed.iter().copied().find(|word| letters(word) == wanted)
}
