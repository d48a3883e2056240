//! Fields of a workload that the API server does not know. The names are those in the OpenAPI
//! description of kube-apiserver 1.34.

use super::container_fault::ContainerFault;
use super::workload::{list, pod_spec};
use super::workload_fault::WorkloadFault;
use crate::config::secrets::is_sensitive;
use crate::config::yaml::document::Part;
use strsim::osa_distance;

/// A kind of map in a workload.
struct Level {
    /// `a container`
    name: &'static str,
    /// Separated by blanks.
    fields: &'static str,
}

impl Level {
    const fn new(name: &'static str, fields: &'static str) -> Self {
        Self { name, fields }
    }

    fn has(&self, field: &str) -> bool {
        self.fields.split(' ').any(|known| known == field)
    }
}

const DEPLOYMENT: Level = Level::new(
    "the `spec` of a Deployment",
    "minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy template",
);
const STATEFUL_SET: Level = Level::new(
    "the `spec` of a StatefulSet",
    "minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas \
     revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates",
);
const JOB: Level = Level::new(
    "the `spec` of a Job",
    "activeDeadlineSeconds backoffLimit backoffLimitPerIndex completionMode completions managedBy \
     manualSelector maxFailedIndexes parallelism podFailurePolicy podReplacementPolicy selector \
     successPolicy suspend template ttlSecondsAfterFinished",
);
const TEMPLATE: Level = Level::new("`template`", "metadata spec");
const POD: Level = Level::new(
    "the `spec` of a pod",
    "activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy \
     enableServiceLinks ephemeralContainers hostAliases hostIPC hostNetwork hostPID hostUsers hostname \
     hostnameOverride imagePullSecrets initContainers nodeName nodeSelector os overhead preemptionPolicy \
     priority priorityClassName readinessGates resourceClaims resources restartPolicy runtimeClassName \
     schedulerName schedulingGates securityContext serviceAccount serviceAccountName setHostnameAsFQDN \
     shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints \
     volumes",
);
const POD_SECURITY: Level = Level::new(
    "the `securityContext` of a pod",
    "appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seLinuxChangePolicy \
     seLinuxOptions seccompProfile supplementalGroups supplementalGroupsPolicy sysctls windowsOptions",
);
const CONTAINER: Level = Level::new(
    "a container",
    "args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe \
     resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce \
     terminationMessagePath terminationMessagePolicy tty volumeDevices volumeMounts workingDir",
);
const CONTAINER_SECURITY: Level = Level::new(
    "the `securityContext` of a container",
    "allowPrivilegeEscalation appArmorProfile capabilities privileged procMount readOnlyRootFilesystem \
     runAsGroup runAsNonRoot runAsUser seLinuxOptions seccompProfile windowsOptions",
);
const RESOURCES: Level = Level::new("`resources`", "claims limits requests");
const PROBE: Level = Level::new(
    "a probe",
    "exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket \
     terminationGracePeriodSeconds timeoutSeconds",
);
const PORT: Level = Level::new(
    "a port of a container",
    "containerPort hostIP hostPort name protocol",
);
const VARIABLE: Level = Level::new("a variable", "name value valueFrom");
const MOUNT: Level = Level::new(
    "an entry of `volumeMounts`",
    "mountPath mountPropagation name readOnly recursiveReadOnly subPath subPathExpr",
);
const VOLUME: Level = Level::new(
    "a volume",
    "awsElasticBlockStore azureDisk azureFile cephfs cinder configMap csi downwardAPI emptyDir ephemeral \
     fc flexVolume flocker gcePersistentDisk gitRepo glusterfs hostPath image iscsi name nfs \
     persistentVolumeClaim photonPersistentDisk portworxVolume projected quobyte rbd scaleIO secret \
     storageos vsphereVolume",
);
const CONFIG_MAP: Level = Level::new(
    "the `configMap` of a volume",
    "defaultMode items name optional",
);

/// The levels to which a misplaced field can belong, the most likely first.
const HOMES: [Level; 10] = [
    POD,
    CONTAINER,
    RESOURCES,
    PROBE,
    MOUNT,
    VOLUME,
    CONFIG_MAP,
    POD_SECURITY,
    CONTAINER_SECURITY,
    Level::new("`limits` or `requests`", "cpu memory"),
];

/// At most this many fields of one map are read.
const MOST_FIELDS: usize = 100;

pub(super) fn is_pod_field(name: &str) -> bool {
    POD.has(name)
}

pub(super) fn is_container_field(name: &str) -> bool {
    CONTAINER.has(name)
}

/// The first field of a workload that Kubernetes does not know. One wrong indentation often moves
/// several.
pub(super) fn unknown_field(kind: &str, object: Part<'_>) -> Option<ContainerFault> {
    let own_level = match kind {
        "Deployment" => Some(&DEPLOYMENT),
        "StatefulSet" => Some(&STATEFUL_SET),
        "Job" => Some(&JOB),
        _ => None,
    };

    own_level
        .and_then(|level| unknown_in(object.get("spec")?, level))
        .or_else(|| unknown_in(object.at(&["spec", "template"])?, &TEMPLATE))
        .or_else(|| unknown_in_pod(pod_spec(kind, object)?))
}

pub(super) fn unknown_in_pod(pod: Part<'_>) -> Option<ContainerFault> {
    let in_volume = |volume: Part<'_>| {
        unknown_in(volume, &VOLUME).or_else(|| unknown_in(volume.get("configMap")?, &CONFIG_MAP))
    };

    unknown_in(pod, &POD)
        .or_else(|| unknown_in(pod.get("securityContext")?, &POD_SECURITY))
        .or_else(|| all_containers(pod).find_map(unknown_in_container))
        .or_else(|| list(pod, "volumes").find_map(in_volume))
}

fn unknown_in_container(container: Part<'_>) -> Option<ContainerFault> {
    let maps = [
        ("resources", &RESOURCES),
        ("securityContext", &CONTAINER_SECURITY),
        ("livenessProbe", &PROBE),
        ("readinessProbe", &PROBE),
        ("startupProbe", &PROBE),
    ];
    let lists = [
        ("ports", &PORT),
        ("env", &VARIABLE),
        ("volumeMounts", &MOUNT),
    ];

    let in_map = |(key, level): (&str, &Level)| unknown_in(container.get(key)?, level);
    let in_list = |(key, level): (&str, &Level)| {
        list(container, key).find_map(|item| unknown_in(item, level))
    };
    unknown_in(container, &CONTAINER)
        .or_else(|| maps.into_iter().find_map(in_map))
        .or_else(|| lists.into_iter().find_map(in_list))
}

fn unknown_in(map: Part<'_>, level: &Level) -> Option<ContainerFault> {
    // The finding would show the secret of a variable whose `value` is misspelt.
    if level.has("valueFrom")
        && map
            .get("name")
            .and_then(Part::text)
            .is_some_and(is_sensitive)
    {
        return None;
    }

    // Older versions of kubectl accept a field without a value. `$patch` is for kustomize.
    let pairs = map.pairs().take(MOST_FIELDS);
    let mut keys = pairs.filter_map(|(key, value)| (!value.is_null()).then_some(key));
    let key = keys.find(|key| {
        let field = key.text().unwrap_or("");
        field.bytes().all(|b| b.is_ascii_alphanumeric()) && !level.has(field)
    })?;

    let field = key.text()?;
    let fault = WorkloadFault::UnknownField {
        field: field.to_owned(),
        owner: level.name,
        help: correction_text(field, level),
    };
    Some(ContainerFault::of_workload(fault, key.span()))
}

/// ``write `volumeMounts` `` or `move it into a container`.
fn correction_text(field: &str, level: &Level) -> Option<String> {
    if let Some(home) = HOMES.iter().find(|home| home.has(field)) {
        return Some(format!("move it into {}", home.name));
    }

    let lower_field = field.to_ascii_lowercase();
    let most_edits = if field.len() > 7 { 2 } else { 1 };
    let similar = level.fields.split(' ').find(|known| {
        field.len() < 50 && osa_distance(&known.to_ascii_lowercase(), &lower_field) <= most_edits
    })?;
    Some(format!("write `{similar}`"))
}

/// The containers of a pod, with those that run before them.
pub(super) fn all_containers(pod: Part<'_>) -> impl Iterator<Item = Part<'_>> {
    list(pod, "initContainers").chain(list(pod, "containers"))
}
