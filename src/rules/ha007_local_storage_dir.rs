//! HA007: HA data or checkpoints are on a local disk.

use super::keys::{STOP_JOBS_FIRST, shared_directory, storage_hint_text};
use super::unusable_storage::UnusableStorage;
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::manifest::{Disk, path_of_file_uri};
use crate::config::placeholder::has_placeholder;
use crate::flink::options;
use crate::flink::path::Path;
use crate::flink::target::Deployment;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA007",
    name: "local-storage-dir",
    severity: Severity::Error,
    summary: "HA data or checkpoints are on a local disk: a JobManager on another host cannot restore the jobs",
    explain: "\
## What it checks
With high availability, the rule reports `high-availability.storageDir` if it has the scheme `file:` or no scheme. If
that directory is fine, the rule reports a checkpoint directory or a `job-result-store.storage-path` with the scheme
`file:`. A path without a scheme counts as remote if `fs.default-scheme` is remote. For pods and containers, the directory
for savepoints counts, too. The finding is at the first of these directories, and its help names the others.

In a FlinkDeployment, the volumes of its `podTemplate` decide. Files on a persistent volume claim, on NFS and the like
outlive the pod. Files on the pod's own disk or in an `emptyDir` do not. The same is checked for the containers of other
manifests and of compose files. Each pod of a StatefulSet has its own volume from `volumeClaimTemplates`. A `hostPath` counts
as shared if the pods are bound to one node, or if it leads to the files of a laptop (Docker Desktop, minikube).

Without high availability, only the checkpoints count, and only in a FlinkDeployment, for containers, in a chart without a
volume there, or if `workers` lists several hosts. The rule is silent with `--deployment local` and with `--assume-shared` (NFS).

The finding is an info if nothing seems to write there: the interval of checkpoints is commented out in the manifest, no
job of the repository turns checkpoints on, or nothing around a compose file names savepoints. It is an info, too,
if an `fstab`, a mount unit, a script or Ansible in the repository mounts a network file system for all of these directories.
For a file outside of containers, the same holds if each path begins like `/mnt/nfs` or `/efs`. It also holds if a JobManager
in a manifest mounts a volume claim or NFS there, and a command makes a ConfigMap with `--from-file`.

## Why it matters
The pointers in ZooKeeper name files that exist on one host only. After a failover, the new leader does not find them
and exits with FileNotFoundException. So does every JobManager that becomes the leader after it.

## Example
```yaml
high-availability.storageDir: file:///tmp/flink/ha
```

## Fix
Use HDFS, S3 or another file system that every JobManager can reach. Before the change, stop each job with a savepoint,
and start it from there afterwards: with another `high-availability.storageDir`, a JobManager does not find the jars of
the jobs. If the path is shared by NFS, give `--assume-shared`.

## Flink versions
All. An error if `masters` lists two hosts, or if the directory is deleted with the pod, else a warning. In compose files,
it is a warning. If another file has the volumes, as for the values of a Helm chart, it is an info. It is a warning
if the chart is beside the values, has no subcharts, and no template or value can mount a volume at the directory.
It is an info for a service that has `volumes_from`, or that extends a service of another file.",
    check: Check::Config(check),
};

const RESULTS: &str = "job-result-store.storage-path";

/// Why another process cannot read the files of a directory.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LocalReason {
    /// `file:` on a host.
    Scheme,
    /// No scheme, which means `file:`.
    NoScheme,
    /// A relative path.
    Relative,
    /// Without a volume in a pod of the Flink Kubernetes operator.
    DiskOfPod,
    /// Without a shared volume in a container of another manifest or of a compose file.
    DiskOfContainer,
}

impl LocalReason {
    /// True if the files are deleted with the process that wrote them.
    const fn is_deleted(self) -> bool {
        matches!(self, Self::DiskOfPod | Self::DiskOfContainer)
    }

    /// The end of a sentence about the option.
    const fn text(self, has_ha: bool) -> &'static str {
        match self {
            Self::DiskOfPod => "is on the pod's own disk: it is deleted with the pod",
            Self::DiskOfContainer => {
                "is on the container's own disk: other containers do not see the files, and they are deleted with it"
            }
            _ if !has_ha => "is a local directory: each host has its own",
            Self::Scheme => {
                "is a local directory: a JobManager on another host cannot restore jobs from it"
            }
            Self::NoScheme => {
                "has no scheme, so it is a local directory: a JobManager on another host cannot restore jobs from it"
            }
            Self::Relative => {
                "is a relative path: it depends on the directory in which the process is started"
            }
        }
    }
}

/// The paths of all directories that one finding is about.
pub(super) fn local_paths(subject: &Subject<'_>) -> Vec<String> {
    let directories = local_directories(subject, subject.settings.ha.mode.value.is_active());
    let values = directories
        .iter()
        .map(|(entry, ..)| entry.text().trim().to_owned());
    values
        .map(|value| path_of_file_uri(&value).unwrap_or(value))
        .collect()
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let has_ha = subject.settings.ha.mode.value.is_active();
    let is_shared = subject.target.assume_shared || subject.target.deployment == Deployment::Local;
    let is_only_in_chart = !has_ha && !is_spread(subject);
    let shows_chart_volumes = subject.target.started.chart_mount_paths.is_some();
    if is_shared || is_only_in_chart && !shows_chart_volumes {
        return;
    }
    // One finding names all directories, because each change needs a stop of the jobs.
    let directories = local_directories(subject, has_ha);
    let Some((&(entry, name, reason), others)) = directories.split_first() else {
        return;
    };

    if is_only_in_chart && !chart_lacks_volume(subject, entry) {
        return;
    }

    let host_count = subject.master_hosts().len();
    let is_compose_file = subject.target.object.is_none();
    let is_lost = reason.is_deleted() && !is_compose_file;
    let severity = if host_count > 1 || is_lost {
        Severity::Error
    } else if may_have_volume(subject) && !chart_lacks_volume(subject, entry) {
        Severity::Info
    } else {
        Severity::Warning
    };
    let other_keys: Vec<&str> = others
        .iter()
        .map(|(other, ..)| *other)
        .chain(
            subject
                .set(options::SAVEPOINTS)
                .filter(|_| has_savepoints_on_node(subject)),
        )
        .map(|other| other.key.as_str())
        .collect();
    let help = help_text(subject, name, reason) + &other_directories_text(&other_keys);
    let problem = if reason == LocalReason::DiskOfContainer
        && job_manager_keeps_files(subject, entry)
    {
        "is on a volume of the JobManager that a TaskManager lacks: the files of that TaskManager are deleted with its container"
    } else if reason == LocalReason::Scheme && subject.flink_deployment().is_some() {
        "is on a `hostPath`: unless the nodes share that directory, a pod on another node cannot restore jobs from it"
    } else {
        reason.text(has_ha)
    };
    let message = format!("`{}` {problem}", entry.key);
    let finding = findings.value(severity, entry, message).help(help);

    let masters = subject.target.masters.as_ref();
    let second_master = masters.and_then(|masters| masters.masters.get(1));
    if let (Some(file), Some(master)) = (subject.masters_file, second_master)
        && host_count > 1
    {
        finding.elsewhere(file, master.span, "more than one JobManager host");
    }
}

/// "; `state.savepoints.dir` needs shared storage, too"
fn other_directories_text(keys: &[&str]) -> String {
    match keys {
        [] => String::new(),
        [key] => format!("; `{key}` needs shared storage, too"),
        [others @ .., last] => format!(
            "; `{}` and `{last}` need shared storage, too",
            others.join("`, `")
        ),
    }
}

fn help_text(subject: &Subject<'_>, option: &str, reason: LocalReason) -> String {
    let kind = if subject.target.object.is_some() {
        "ReadWriteMany volume"
    } else {
        "volume"
    };
    let volume = format!(
        "mount one {kind} that the user flink owns at this path into the containers of JobManager and TaskManagers, or use storage such as s3:// with its plugin"
    );

    let first_step = if reason.is_deleted() && subject.set(options::SAVEPOINTS).is_none() {
        "before the change, stop each job with a savepoint outside of the containers, because their files are deleted"
    } else {
        safe_savepoint_text(subject).unwrap_or(STOP_JOBS_FIRST)
    };

    let other_way = match reason {
        LocalReason::DiskOfContainer if options::SAVEPOINTS.contains(&option) => {
            return volume;
        }
        LocalReason::DiskOfContainer => return format!("{volume} ({first_step})"),
        LocalReason::DiskOfPod => "or mount a persistent volume that all pods share",
        _ => "if the path is shared (NFS), give --assume-shared",
    };
    format!(
        "use storage that every JobManager can reach, for example `{}` ({first_step}); {other_way}{}",
        shared_directory(subject, directory_name(option)),
        storage_hint_text(subject)
    )
}

/// "before the change, stop each job with ...". `None` unless a new container or pod can miss the
/// savepoints in the configured directory.
pub(super) fn safe_savepoint_text(subject: &Subject<'_>) -> Option<&'static str> {
    let reason = local_reason(subject, subject.set(options::SAVEPOINTS)?)?;
    if reason.is_deleted() {
        return Some(
            "before the change, stop each job with a savepoint outside of the containers, not in the configured directory",
        );
    }
    has_savepoints_on_node(subject).then_some("before the change, stop each job with a savepoint on shared storage, not in the configured directory")
}

/// True for a `hostPath` of a FlinkDeployment.
fn has_savepoints_on_node(subject: &Subject<'_>) -> bool {
    let reason = subject
        .set(options::SAVEPOINTS)
        .and_then(|entry| local_reason(subject, entry));
    subject.flink_deployment().is_some()
        && reason == Some(LocalReason::Scheme)
        && !subject.target.assume_shared
}

/// The option with the directory for checkpoints, if they are deleted with a container.
pub(super) fn deleted_checkpoints<'a>(subject: &'a Subject<'_>) -> Option<&'a Entry> {
    subject
        .set(options::CHECKPOINTS)
        .filter(|entry| local_reason(subject, entry).is_some_and(LocalReason::is_deleted))
}

/// True if the JobManager has a volume for the directory that outlives its container.
fn job_manager_keeps_files(subject: &Subject<'_>, entry: &Entry) -> bool {
    let mut job_managers = subject
        .target
        .started
        .processes
        .iter()
        .filter(|process| process.is_job_manager());
    Path::parse(&entry.text())
        .is_ok_and(|path| job_managers.all(|process| process.disk(&path.path) != Disk::OfContainer))
}

/// What a shared directory for this option is called.
fn directory_name(option: &str) -> &'static str {
    if options::CHECKPOINTS.contains(&option) {
        "checkpoints"
    } else if options::SAVEPOINTS.contains(&option) {
        "savepoints"
    } else {
        "recovery"
    }
}

/// True if containers read the configuration, but their volumes are in another file. Many charts mount
/// a shared volume at such a path.
fn may_have_volume(subject: &Subject<'_>) -> bool {
    let is_for_containers = subject.target.is_part
        || subject.target.object.is_some()
        || subject.target.deployment == Deployment::Kubernetes;
    let shows_volumes =
        subject.flink_deployment().is_some() || !subject.target.started.processes.is_empty();
    let mut processes = subject.target.started.processes.iter();
    is_for_containers && !shows_volumes || processes.any(|process| process.inherits_volumes)
}

/// True for a chart that cannot mount a shared volume at the directory of an option.
fn chart_lacks_volume(subject: &Subject<'_>, entry: &Entry) -> bool {
    let mount_paths = subject.target.started.chart_mount_paths.as_ref();
    let (Some(mount_paths), Ok(directory)) = (mount_paths, Path::parse(&entry.text())) else {
        return false;
    };

    // Flink adds the cluster-id to the directory, so a volume below it can have the files, too.
    let directory = std::path::Path::new(&directory.path);
    let has_volume = mount_paths
        .iter()
        .map(std::path::Path::new)
        .any(|mount_path| directory.starts_with(mount_path) || mount_path.starts_with(directory));
    let mut entries = subject.config.entries.iter();
    let has_pod_template = entries.any(|entry| entry.key.contains("pod-template"));
    directory.has_root() && !has_volume && !has_pod_template
}

/// The options with a local directory, each with its name. The most important one is the first.
fn local_directories<'a>(
    subject: &'a Subject<'_>,
    has_ha: bool,
) -> Vec<(&'a Entry, &'a str, LocalReason)> {
    let with_reason =
        |entry: &'a Entry| Some((entry, entry.key.as_str(), local_reason(subject, entry)?));

    let storage = subject
        .entry(subject.settings.ha.storage_dir.entry())
        .filter(|_| has_ha)
        .and_then(|entry| Some((entry, options::STORAGE_DIR, local_reason(subject, entry)?)));

    // Flink refuses checkpoints without a scheme: CP005.
    let others = [subject.set(options::CHECKPOINTS), subject.found(RESULTS)];
    let others = others
        .into_iter()
        .flatten()
        .filter_map(with_reason)
        .filter(|(.., reason)| *reason == LocalReason::Scheme || reason.is_deleted());

    // On a host, people copy a savepoint to where they need it.
    let savepoints = subject
        .set(options::SAVEPOINTS)
        .and_then(with_reason)
        .filter(|(.., reason)| reason.is_deleted());

    storage
        .into_iter()
        .chain(others)
        .chain(savepoints)
        .collect()
}

/// True if it is known that JobManager and TaskManagers do not run on one host.
fn is_spread(subject: &Subject<'_>) -> bool {
    let workers = subject.target.neighbours.worker_hosts();
    workers.len() > 1 || subject.flink_deployment().is_some() || has_job_manager_container(subject)
}

/// True for the configuration of a JobManager that a container starts. A finding there is enough: the
/// TaskManagers have the same directories.
fn has_job_manager_container(subject: &Subject<'_>) -> bool {
    let mut processes = subject.target.started.processes.iter();
    processes.any(|process| process.is_job_manager())
}

/// `None` if each process can read the files, or if fctl does not know it.
fn local_reason(subject: &Subject<'_>, entry: &Entry) -> Option<LocalReason> {
    let text = entry.text();
    let path = Path::parse(&text).ok()?;
    let is_malformed = super::ha008_malformed_storage_dir::problem(&text).is_some()
        || UnusableStorage::of(&text).is_some();
    if has_placeholder(&text) || is_malformed {
        return None;
    }

    let scheme = path.scheme.as_deref();
    let is_local = scheme == Some("file") || scheme.is_none() && !has_remote_default(subject);
    if !is_local {
        return None;
    }
    if let Some(deployment) = subject.flink_deployment() {
        return reason_in_pod(deployment.volume(&path.path));
    }
    if !subject.target.started.processes.is_empty() {
        return reason_in_container(subject, entry, &path.path);
    }
    match scheme {
        Some(_) => Some(LocalReason::Scheme),
        None if path.path.starts_with('/') => Some(LocalReason::NoScheme),
        None => Some(LocalReason::Relative),
    }
}

/// True if a path without a scheme is on another file system.
fn has_remote_default(subject: &Subject<'_>) -> bool {
    let default = subject.config.get("fs.default-scheme").map(Entry::text);
    let path = default.and_then(|default| Path::parse(&default).ok());
    let scheme = path.and_then(|path| path.scheme);
    scheme.is_some_and(|scheme| scheme != "file")
}

/// Why a directory on this kind of volume is local. `None` stands for the disk of the pod.
fn reason_in_pod(volume: Option<&str>) -> Option<LocalReason> {
    match volume {
        None | Some("emptyDir" | "ephemeral") => Some(LocalReason::DiskOfPod),
        Some("hostPath") => Some(LocalReason::Scheme),
        Some(_) => None,
    }
}

fn reason_in_container(subject: &Subject<'_>, entry: &Entry, path: &str) -> Option<LocalReason> {
    // TaskManagers write checkpoints and savepoints. Only JobManagers need the other directories.
    let mut shared_options = options::CHECKPOINTS.iter().chain(&options::SAVEPOINTS);
    let is_for_all = shared_options.any(|option| *option == entry.key);
    let processes = subject.target.started.processes.iter();
    let readers = processes.filter(|process| is_for_all || process.is_job_manager());
    match readers.map(|process| process.disk(path)).max()? {
        Disk::Shared => None,
        Disk::OfHost => Some(LocalReason::Scheme),
        Disk::OfContainer => {
            has_job_manager_container(subject).then_some(LocalReason::DiskOfContainer)
        }
    }
}
