//! Makes infos of findings that do no harm, according to the other files of the repository.

use super::deploy_steps::DeployStep;
use super::ha007_local_storage_dir::local_paths;
use super::less_costly::{ABOUT_VOLUMES, FOR_PRODUCTION, is_in_compose, make_info};
use super::ma001_loopback_address::has_one_task_manager;
use super::repository_use::{RepositoryUse, Sign};
use super::subject::Subject;
use crate::config::manifest::{self, FaultKind, Object};
use crate::config::masters::is_loopback;
use crate::flink::catalogue::{Type, find_option};
use crate::flink::target::Deployment;
use crate::flink::{options, quorum};
use crate::report::{Diagnostic, Severity};
use std::cell::LazyCell;
use std::sync::Arc;
use strsim::osa_distance;

/// What shows that a finding costs little.
enum Mitigation {
    OldKubernetes,
    /// The name of the file's directory.
    EmbeddedInBeam(String),
    /// The host of the only ZooKeeper server.
    ZooKeeperInCompose(String),
    /// The host of the JobManager.
    JobManagerInCompose(String),
    /// People commit the `masters` that comes with Flink, also if nothing reads it.
    UnusedMasters {
        needs_yarn: bool,
    },
    /// The namespace that only some objects have.
    AppliedNamespace(String),
    /// The local directories of a plain file.
    SharedPaths {
        paths: Vec<String>,
        /// `kubectl create configmap --from-file` can give the file to pods.
        may_be_for_pods: bool,
    },
    DockerDesktop,
    ClusterInJob,
    ClusterRole,
    Unused(Feature),
    OwnBuild,
}

/// What a repository must use for a finding to do harm.
enum Feature {
    Checkpoints,
    Kryo,
    Prometheus,
    Results,
    S3,
    Savepoints,
}

impl Feature {
    /// Whether the repository does without it, and the words for that.
    fn absence_in(&self, repository: &RepositoryUse) -> (bool, &'static str) {
        match self {
            Self::Checkpoints => (
                repository.lacks(Sign::Checkpoints),
                "the interval of checkpoints is commented out",
            ),
            Self::Kryo => (
                repository.has(Sign::Job) && repository.lacks(Sign::Kryo),
                "no job of the repository seems to have such a type",
            ),
            Self::Prometheus => (
                repository.lacks(Sign::Prometheus),
                "nothing in the repository reads these metrics",
            ),
            Self::Results => (
                repository.lacks(Sign::Results),
                "nothing in the repository asks for results",
            ),
            Self::S3 => (
                repository.has(Sign::Job) && repository.lacks(Sign::S3),
                "no job of the repository has a path on S3",
            ),
            Self::Savepoints => (
                repository.lacks(Sign::Savepoints),
                "nothing in the repository takes a savepoint",
            ),
        }
    }
}

/// Reading a repository takes long, so `read` is only called if a finding depends on it. It returns
/// `None` if there is no repository.
pub fn soften_by_repository(
    subject: &Subject<'_>,
    findings: &mut [Diagnostic],
    read: impl FnOnce() -> Arc<Option<RepositoryUse>>,
) {
    let repository = LazyCell::new(read);
    for finding in findings.iter_mut().filter(|f| f.severity != Severity::Info) {
        let mitigations = [
            Mitigation::needed_by(subject, finding),
            Mitigation::unused_masters(subject, finding.rule),
        ];
        let reason = mitigations.iter().flatten().find_map(|mitigation| {
            let of_repository = || mitigation.reason(Option::as_ref(&repository)?);
            mitigation.reason_in_file(subject).or_else(of_repository)
        });
        let of_step = || {
            let steps = DeployStep::needed_by(subject, finding);
            steps.iter().find_map(|step| {
                let mut files = Option::as_ref(&repository)?.deploy_files.iter();
                files.find_map(|file| step.reason_in(file))
            })
        };

        if let Some(reason) = reason.or_else(of_step) {
            make_info(finding, &reason);
        }
    }
}

impl Mitigation {
    /// What would make a finding an info.
    fn needed_by(subject: &Subject<'_>, finding: &Diagnostic) -> Option<Self> {
        let key = finding.key.as_deref().unwrap_or("");
        // A compose file shows all that runs. Around another cluster, there is more than the repository.
        let is_local = is_in_compose(subject);

        match finding.rule {
            "MA010" => {
                let address = subject.config.get("jobmanager.rpc.address")?.text();
                Some(Self::JobManagerInCompose(address.trim().to_owned()))
            }
            "MA021" => Some(Self::OldKubernetes),
            "KY008" | "MA006" => plain_directory(subject).map(Self::EmbeddedInBeam),
            "CP005" if !subject.settings.checkpointing.is_on => {
                plain_directory(subject).map(Self::EmbeddedInBeam)
            }
            rule if ABOUT_VOLUMES.contains(&rule)
                && options::CHECKPOINTS.contains(&key)
                && is_interval_commented_out(subject, finding) =>
            {
                Some(Self::Unused(Feature::Checkpoints))
            }
            "CP011" if is_host_directory(subject, key) => Some(Self::DockerDesktop),
            "HA007" if is_local && options::SAVEPOINTS.contains(&key) => {
                Some(Self::Unused(Feature::Savepoints))
            }
            "HA007" if subject.is_outside_containers() => Some(Self::SharedPaths {
                paths: local_paths(subject),
                may_be_for_pods: !has_several_hosts(subject),
            }),
            "KY020" if finding.severity == Severity::Warning => {
                only_namespace(subject).map(Self::AppliedNamespace)
            }
            "KY004" if subject.is_outside_containers() && is_new_choice(subject, key) => {
                Some(Self::OwnBuild)
            }
            "HA031" => Some(Self::ClusterRole),
            "KY017" if is_local => Some(Self::Unused(Feature::Kryo)),
            "KY022" if is_local && is_local_prometheus(subject, key) => {
                Some(Self::Unused(Feature::Prometheus))
            }
            "XF009" if key == "rest.address" => Some(Self::ClusterInJob),
            "XF010" if is_local => Some(Self::Unused(Feature::S3)),
            "MA001" if key.starts_with("taskmanager.") && has_one_task_manager(subject) => {
                Some(Self::Unused(Feature::Results))
            }
            rule if FOR_PRODUCTION.contains(&rule) => {
                only_zookeeper(subject).map(Self::ZooKeeperInCompose)
            }
            _ => None,
        }
    }

    fn unused_masters(subject: &Subject<'_>, rule: &str) -> Option<Self> {
        let applies = ["HA009", "MA002"].contains(&rule) && subject.master_hosts() == ["localhost"];
        applies.then_some(Self::UnusedMasters {
            needs_yarn: rule == "HA009",
        })
    }

    /// The end of a sentence, if the checked file shows it.
    fn reason_in_file(&self, subject: &Subject<'_>) -> Option<String> {
        // With a default, as in `${USERPROFILE:-$HOME}`, the file is for other systems, too.
        let is_for_windows = |line: &str| {
            line.trim_start_matches([' ', '-', '"', '\''])
                .starts_with("${USERPROFILE}")
        };

        let reason = match self {
            Self::DockerDesktop if subject.source.text.lines().any(is_for_windows) => {
                "`${USERPROFILE}` shows that the host has Windows, where each user can write"
            }
            Self::SharedPaths { paths, .. }
                if paths.iter().all(|path| names_network_mount(path)) =>
            {
                "the name of the directory suggests a network file system"
            }
            _ => return None,
        };
        Some(reason.to_owned())
    }

    /// The end of a sentence. `None` if the repository does not show it.
    fn reason(&self, repository: &RepositoryUse) -> Option<String> {
        let (is_shown, reason) = match self {
            Self::OldKubernetes => {
                let minor = repository.old_kubernetes()?;
                return Some(format!("the repository uses Kubernetes 1.{minor}"));
            }
            Self::EmbeddedInBeam(directory) => (
                repository.gives_to_beam(directory),
                "Apache Beam reads this file, and starts no process of Flink with it",
            ),
            Self::ZooKeeperInCompose(host) => (
                repository.has_service(host),
                "a compose file of the repository starts this ZooKeeper",
            ),
            Self::JobManagerInCompose(host) => (
                repository.has_service(host) && repository.lacks(Sign::StartCluster),
                "a compose file starts this JobManager, and nothing calls start-cluster.sh",
            ),
            Self::UnusedMasters { needs_yarn } => other_starter(repository, *needs_yarn),
            Self::AppliedNamespace(name) => (
                repository.namespaces.is_always(name),
                "the commands of the repository apply the manifests in this namespace",
            ),
            Self::SharedPaths {
                paths,
                may_be_for_pods,
            } => (
                *may_be_for_pods
                    && repository.has(Sign::ConfigMapFromFile)
                    && paths.iter().all(|path| repository.shares(path)),
                "a JobManager in a manifest mounts a volume there that pods can share",
            ),
            Self::DockerDesktop => (
                repository.has(Sign::DockerDesktop) && repository.lacks(Sign::Linux),
                "the repository is for Docker Desktop, which lets each user write",
            ),
            Self::ClusterInJob => (
                repository.has(Sign::ClusterInJob),
                "a job of the repository can name its cluster itself",
            ),
            Self::ClusterRole => (
                repository.has(Sign::ClusterRole),
                "the repository seems to give Flink rights in all namespaces",
            ),
            Self::OwnBuild => (
                repository.has(Sign::OwnBuild),
                "a script uses its own build of Flink, which can have further values",
            ),
            Self::Unused(feature) => feature.absence_in(repository),
        };
        is_shown.then(|| reason.to_owned())
    }
}

/// True for `/mnt/nfs/flink` and `/efs-data/ha`.
fn names_network_mount(path: &str) -> bool {
    const FILE_SYSTEMS: [&str; 8] = [
        "cephfs",
        "efs",
        "glusterfs",
        "gpfs",
        "juicefs",
        "lustre",
        "nas",
        "nfs",
    ];

    let Some(below_root) = path.strip_prefix('/') else {
        return false;
    };
    let mut parts = below_root.split('/');
    let mount_point = parts.find(|part| !["data", "media", "mnt", "srv"].contains(part));

    let name = mount_point
        .unwrap_or("")
        .trim_end_matches(|c: char| c.is_ascii_digit());
    let first_word = name.split(['-', '_']).next().unwrap_or("");
    FILE_SYSTEMS
        .iter()
        .any(|known| known.eq_ignore_ascii_case(first_word))
}

/// The namespace of either a ConfigMap or its pods, if the other has none.
fn only_namespace(subject: &Subject<'_>) -> Option<String> {
    let mut faults = subject.target.started.faults.iter();
    faults.find_map(|fault| match &fault.kind {
        FaultKind::OtherNamespace {
            pod_namespace,
            config_map_namespace,
            ..
        } => pod_namespace.clone().xor(config_map_namespace.clone()),
        _ => None,
    })
}

/// True if an enum option has a value that is no typing error of one of its choices.
fn is_new_choice(subject: &Subject<'_>, key: &str) -> bool {
    const MOST_TYPING_ERRORS: usize = 2;

    let option = find_option(key, subject.version()).filter(|option| option.kind == Type::Enum);
    option
        .zip(subject.config.get(key))
        .is_some_and(|(option, entry)| {
            let value: String = entry
                .text()
                .trim()
                .to_uppercase()
                .chars()
                .take(100)
                .collect();
            option
                .choices()
                .all(|choice| osa_distance(&value, &choice.to_uppercase()) > MOST_TYPING_ERRORS)
        })
}

/// Whether something else than `start-cluster.sh` starts Flink, and the words for it.
fn other_starter(repository: &RepositoryUse, needs_yarn: bool) -> (bool, &'static str) {
    let (is_shown, reason) = if repository.has(Sign::SystemdUnit) {
        (
            !needs_yarn,
            "systemd starts the JobManagers, and nothing calls start-cluster.sh",
        )
    } else {
        (
            repository.has(Sign::Yarn),
            "a script starts Flink on YARN, where this advice does not apply",
        )
    };
    (is_shown && repository.lacks(Sign::StartCluster), reason)
}

/// The name of the directory of a plain file, if nothing shows that a cluster starts with it.
fn plain_directory(subject: &Subject<'_>) -> Option<String> {
    let target = subject.target;
    let is_alone = subject.is_outside_containers() && target.deployment == Deployment::Unknown;
    let directory = subject.source.name.rsplit('/').nth(1)?;
    (is_alone && directory != ".").then(|| directory.to_owned())
}

/// True if somebody made a comment of the interval in the document with the finding, and no option needs
/// checkpoints.
fn is_interval_commented_out(subject: &Subject<'_>, finding: &Diagnostic) -> bool {
    let deployment = subject.flink_deployment();
    let upgrade_mode = deployment.and_then(Object::meant_upgrade_mode);
    let is_needed = subject.settings.checkpointing.is_on
        || subject.settings.ha.mode.value.is_active()
        || upgrade_mode.is_some_and(|mode| mode != "stateless");
    let place = finding
        .site
        .span()
        .filter(|_| subject.is_embedded && !is_needed);
    let halves = place.and_then(|place| subject.source.text.split_at_checked(place.start));
    let Some((before, after)) = halves else {
        return false;
    };

    let document = before
        .rsplit("\n---")
        .take(1)
        .chain(after.split("\n---").take(1));
    let mut values = document.flat_map(str::lines).filter_map(|line| {
        let comment = line.trim_start().strip_prefix('#')?.trim_start();
        comment.strip_prefix(options::INTERVAL)?.strip_prefix(':')
    });
    // Flink's own file has such a comment with 3 minutes.
    values.any(|value| value.trim() != "3min")
}

fn has_several_hosts(subject: &Subject<'_>) -> bool {
    subject.master_hosts().len() > 1 || subject.target.neighbours.worker_hosts().len() > 1
}

fn only_zookeeper(subject: &Subject<'_>) -> Option<String> {
    let text = subject.settings.ha.quorum.value.as_deref()?;
    let mut servers = quorum::read(text, subject.version()).servers;
    // A host or a Service of Kubernetes can have the same name.
    let target = subject.target;
    let is_elsewhere = matches!(target.deployment, Deployment::Kubernetes | Deployment::Yarn)
        || has_several_hosts(subject);
    let only = servers
        .pop()
        .filter(|_| servers.is_empty() && !is_elsewhere);
    only.map(|server| server.host)
}

fn is_host_directory(subject: &Subject<'_>, key: &str) -> bool {
    let mut faults = subject.target.started.faults.iter();
    faults.any(|fault| match &fault.kind {
        FaultKind::UnwritableDirectory {
            option,
            is_host_directory,
            ..
        } => *is_host_directory && option == key,
        FaultKind::UnwritableCheckout { .. } => key == options::CHECKPOINTS[0],
        FaultKind::UnwritableStartDirectory {
            option,
            volume: Some(volume),
            ..
        } => option == key && manifest::is_host_directory(&volume.source),
        _ => false,
    })
}

/// True for a reporter for Prometheus that sends to no other host. `key` is the option with its class.
fn is_local_prometheus(subject: &Subject<'_>, key: &str) -> bool {
    let mut classes = subject.config.get(key).into_iter();
    let prefix = key.trim_end_matches("class").trim_end_matches("factory.");
    let mut hosts = ["host", "hostUrl"]
        .into_iter()
        .filter_map(|name| subject.config.get(&format!("{prefix}{name}")));

    classes.any(|class| class.text().contains(".prometheus."))
        && hosts.all(|host| is_loopback(host.text().trim()))
}
