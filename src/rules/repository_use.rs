//! What the files of a repository show about the way in which it uses Flink.

use super::applied_namespaces::AppliedNamespaces;
use super::deploy_steps::DeployFile;
use crate::config::manifest::{cluster_roles_for_ha, contains_any, shared_mount_paths};
use std::collections::BTreeSet;
use std::path::Path;

/// The last minor version of Kubernetes that has the old API versions of Deployments.
const LAST_OLD_KUBERNETES: u32 = 15;

/// Words in front of the version of a Kubernetes that somebody installs. The versions of kops follow those
/// of Kubernetes.
const INSTALLING_WORDS: [&str; 8] = [
    "cluster-version",
    "cluster_version",
    "kops/releases/download",
    "kube_version",
    "kubeadm",
    "kubelet",
    "kubernetes-version",
    "kubernetes_version",
];

/// Behind these words, a small number can also be a version of Flink, or the oldest one that works.
const KUBERNETES_WORDS: [&str; 3] = ["k8s", "kubectl", "kubernetes"];

/// How a command starts Flink on YARN.
const YARN_TEXTS: [&str; 4] = [
    "--target yarn-",
    "-m yarn-cluster",
    "-t yarn-",
    "yarn-session.sh -",
];

/// Where Maven leaves the distribution in a checkout of Flink.
const BUILD_DIRECTORIES: [&str; 3] = [
    "build-target/bin",
    "build-target/conf",
    "flink-dist/target/flink-",
];

/// How a job chooses the cluster on which it runs.
const CLUSTER_TEXTS: [&str; 5] = [
    "createremoteenvironment",
    "execution.target",
    "jobmanager.rpc.address",
    "rest.address",
    "restoptions.address",
];

/// Words that can turn checkpoints on, also as the name of a variable in a script. Their absence is the
/// sign, so the list is wider than that of the calls in `job_code.rs`.
const CHECKPOINT_TEXTS: [&str; 6] = [
    "checkpoint_interval",
    "checkpointing.interval",
    "checkpointing_interval",
    "checkpointinterval",
    "enable_checkpointing",
    "enablecheckpointing",
];

/// How a client gets the results of a running job, and how Compose starts a second TaskManager.
const COLLECTING_TEXTS: [&str; 11] = [
    "--scale",
    "execute_sql(\"select",
    "executesql(\"select",
    ".collect()",
    "collectasync",
    "execute_and_collect",
    "executeandcollect",
    "sql-client",
    "sql-gateway",
    ".execute().print",
    ".to_pandas(",
];

/// Types that Flink gives to Kryo, and connectors that have such types.
const KRYO_TYPES: [&str; 11] = [
    "bytebuffer",
    "jsonnode",
    "collection<",
    "java.time",
    "java.util.*",
    "kryo",
    "list<",
    "map<",
    "optional<",
    "set<",
    "uuid",
];
const KRYO_CONNECTORS: [&str; 4] = ["avro", "hudi", "iceberg", "paimon"];

/// The signs that fctl found in all files of a repository. Lines of comments do not count.
#[derive(Debug, Default)]
pub struct RepositoryUse {
    signs: BTreeSet<Sign>,
    /// The minor versions of Kubernetes that scripts and pages name.
    kubernetes_versions: BTreeSet<u32>,
    /// The lines that give a directory with Flink's configuration to Apache Beam.
    beam_lines: Vec<String>,
    pub(super) namespaces: AppliedNamespaces,
    /// Where the pods of JobManagers mount shared volumes.
    shared_mounts: BTreeSet<String>,
    /// The names of the services in compose files.
    services: BTreeSet<String>,
    /// True if a file was not read, and so can have any sign.
    pub has_unread_file: bool,
    pub(super) deploy_files: Vec<DeployFile>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sign {
    /// A script or a job turns checkpoints on.
    Checkpoints,
    /// The code of a job says where it runs.
    ClusterInJob,
    /// An account of Flink gets one of the roles of Kubernetes for all namespaces.
    ClusterRole,
    /// The code of a job.
    Job,
    /// A command makes a ConfigMap of files.
    ConfigMapFromFile,
    /// A job can have a type that Kryo serialises.
    Kryo,
    /// A script uses a Flink that was built from source code.
    OwnBuild,
    /// A client asks for the results of a job.
    Results,
    /// Something else than an option names savepoints.
    Savepoints,
    /// Something else than the options of a reporter names Prometheus.
    Prometheus,
    /// Something has a path on S3.
    S3,
    /// Something names `start-cluster.sh`.
    StartCluster,
    /// A unit of systemd starts a JobManager.
    SystemdUnit,
    /// A script starts Flink on YARN.
    Yarn,
    /// A page names Docker for macOS or Windows.
    DockerDesktop,
    /// A page names Linux.
    Linux,
}

impl RepositoryUse {
    /// Adds the signs in a file. `file_name` has no directory.
    pub fn add_file(&mut self, file_name: &str, text: &str) {
        let name = file_name.to_ascii_lowercase();
        let extension = name.rsplit_once('.').map_or("", |(_, end)| end);
        let is_page = extension == "md";
        let is_comment = |line: &&str| !is_page && line.trim_start().starts_with('#');
        let lines: Vec<&str> = text.lines().filter(|line| !is_comment(line)).collect();
        let uncommented = lines.join("\n");
        let text = uncommented.to_ascii_lowercase();

        self.signs.extend(signs_of_lines(&text));
        let beam_lines = text.lines().filter(|line| names_beam_directory(line));
        self.beam_lines.extend(beam_lines.map(str::to_owned));

        self.namespaces.add_commands(&text);
        if ["yaml", "yml"].contains(&extension) {
            self.shared_mounts.extend(shared_mount_paths(&uncommented));
        }

        match extension {
            "java" | "kt" | "py" | "scala" | "sql" => {
                self.signs.extend(signs_of_code(extension, &text));
            }
            "yaml" | "yml" if text.contains("services:") => self.services.extend(services(&text)),
            // The labels of an object have versions of programs, too.
            "yaml" | "yml" if text.contains("apiversion") => {}
            _ => self.kubernetes_versions.extend(kubernetes_versions(&text)),
        }
        // The option in one manifest says nothing about another one.
        if !["yaml", "yml"].contains(&extension) && contains_any(&text, &CHECKPOINT_TEXTS) {
            self.signs.insert(Sign::Checkpoints);
        }
        if !is_page && binds_cluster_role(&uncommented) {
            self.signs.insert(Sign::ClusterRole);
        }
        if is_page {
            self.signs.extend(signs_of_page(&text));
        } else {
            self.signs.extend(present([
                (Sign::OwnBuild, contains_any(&text, &BUILD_DIRECTORIES)),
                (Sign::Yarn, contains_any(&text, &YARN_TEXTS)),
                (
                    Sign::SystemdUnit,
                    extension == "service" && text.contains("jobmanager.sh"),
                ),
            ]));
            self.deploy_files
                .extend(DeployFile::new(file_name, &uncommented));
        }
    }

    pub(super) fn has(&self, sign: Sign) -> bool {
        self.signs.contains(&sign)
    }

    /// True if no file of the repository can have the sign.
    pub(super) fn lacks(&self, sign: Sign) -> bool {
        !self.has_unread_file && !self.has(sign)
    }

    /// The minor version of Kubernetes, if the repository names none from 1.16 on.
    pub(super) fn old_kubernetes(&self) -> Option<u32> {
        let newest = self.kubernetes_versions.last().copied();
        newest.filter(|minor| *minor <= LAST_OLD_KUBERNETES && !self.has_unread_file)
    }

    /// True if Apache Beam gets a directory with this name as Flink's configuration.
    pub(super) fn gives_to_beam(&self, directory: &str) -> bool {
        let directory = directory.to_ascii_lowercase();
        let lines = self.beam_lines.iter();
        let mut names = lines.flat_map(|line| line.split(['/', '=', ' ', '"', '\'']));
        names.any(|name| name == directory)
    }

    /// True if the pod of a JobManager mounts a shared volume at or above the path.
    pub(super) fn shares(&self, path: &str) -> bool {
        let mut mounts = self.shared_mounts.iter();
        mounts.any(|mount| Path::new(path).starts_with(mount))
    }

    pub(super) fn has_service(&self, name: &str) -> bool {
        self.services.contains(&name.to_ascii_lowercase())
    }
}

/// True if one object names Flink, and binds a role that can change ConfigMaps in all namespaces.
fn binds_cluster_role(text: &str) -> bool {
    const BINDING: &str = "kind: ClusterRoleBinding";

    if !text.contains(BINDING) {
        return false;
    }
    let roles: BTreeSet<String> = cluster_roles_for_ha(text)
        // The operator does not pass its own role on to the JobManagers.
        .filter(|name| !name.contains("operator"))
        .chain(["admin", "cluster-admin", "edit"].map(str::to_owned))
        .collect();

    text.split("\n---").any(|object| {
        object.contains(BINDING)
            && names_in(object).any(|name| roles.contains(name))
            && names_in(object).any(|name| name.contains("flink"))
    })
}

/// The values of all `name` fields.
fn names_in(object: &str) -> impl Iterator<Item = &str> {
    let values = object.split("name: ").skip(1);
    values
        .filter_map(|value| value.split(['\n', '}', ',']).next())
        .map(|name| name.trim_matches([' ', '"', '\r']))
}

fn names_beam_directory(line: &str) -> bool {
    contains_any(line, &["--flinkconfdir", "--flink-conf-dir"])
}

/// The signs that count in each kind of file.
fn signs_of_lines(text: &str) -> impl Iterator<Item = Sign> {
    let is_outside_options = |word: &str, options: &[&str]| {
        let mut lines = text.lines();
        text.contains(word) && lines.any(|l| l.contains(word) && !contains_any(l, options))
    };
    let savepoint_options = ["savepoints.dir", "savepoint-dir", "savepoints:", "file:/"];
    let savepoint_commands = ["flink savepoint", "flink stop", "cancel -s"];
    let reporter_options = ["metrics.reporter", "org.apache.flink", "flink-metrics"];

    present([
        (Sign::ConfigMapFromFile, text.contains("--from-file")),
        (Sign::StartCluster, text.contains("start-cluster")),
        (Sign::Results, contains_any(text, &COLLECTING_TEXTS)),
        (Sign::Kryo, contains_any(text, &KRYO_CONNECTORS)),
        (Sign::S3, contains_any(text, &["s3://", "s3a://", "s3p://"])),
        (
            Sign::Savepoints,
            is_outside_options("savepoint", &savepoint_options)
                || contains_any(text, &savepoint_commands),
        ),
        (
            Sign::Prometheus,
            [
                "prometheus",
                "pushgateway",
                "scrape_configs",
                "9249",
                "9250",
            ]
            .iter()
            .any(|word| is_outside_options(word, &reporter_options)),
        ),
    ])
}

fn signs_of_code(extension: &str, text: &str) -> impl Iterator<Item = Sign> {
    let is_job = contains_any(text, &["org.apache.flink", "pyflink", "'connector'"]);
    let has_kryo_type = match extension {
        "java" => contains_any(text, &KRYO_TYPES),
        "kt" | "scala" => true,
        _ => false,
    };
    present([
        (Sign::Job, is_job),
        (Sign::Kryo, has_kryo_type),
        (Sign::ClusterInJob, contains_any(text, &CLUSTER_TEXTS)),
    ])
}

fn signs_of_page(text: &str) -> impl Iterator<Item = Sign> {
    let plain = text.replace(['[', '*'], "");
    let desktop_texts = [
        "docker desktop",
        "docker for mac",
        "docker for windows",
        "docker on mac",
    ];
    let linux_texts = [
        "centos",
        "debian",
        "docker engine",
        "ec2",
        "linux",
        "rhel",
        "ubuntu",
        "wsl",
    ];
    present([
        (Sign::DockerDesktop, contains_any(&plain, &desktop_texts)),
        (Sign::Linux, contains_any(&plain, &linux_texts)),
    ])
}

fn present<const N: usize>(signs: [(Sign, bool); N]) -> impl Iterator<Item = Sign> {
    let found = signs.into_iter().filter(|(_, is_found)| *is_found);
    found.map(|(sign, _)| sign)
}

/// The keys directly below `services`.
fn services(text: &str) -> Vec<String> {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let below = lines.skip_while(|line| line.trim_end() != "services:");
    let mut below = below.skip(1).take_while(|l| l.starts_with(' ')).peekable();

    let depth = |line: &str| line.len() - line.trim_start().len();
    let first_depth = below.peek().map(|line| depth(line));
    let keys = below.filter(|line| Some(depth(line)) == first_depth);
    keys.filter_map(|line| Some(line.trim().strip_suffix(':')?.to_owned()))
        .collect()
}

/// The minor versions in texts such as `kubeadm=1.11.3` and `Kubernetes v1.24`.
fn kubernetes_versions(text: &str) -> Vec<u32> {
    let behind = |word| {
        text.split(word).skip(1).filter_map(|rest: &str| {
            let number = rest.trim_start_matches(['=', ':', '/', '-', ' ', '"', '\'', 'v']);
            let mut parts = number
                .strip_prefix("1.")?
                .split(|c: char| !c.is_ascii_digit());
            parts.next()?.parse::<u32>().ok()
        })
    };
    let named = KUBERNETES_WORDS.into_iter().flat_map(behind);
    let installed = INSTALLING_WORDS.into_iter().flat_map(behind);
    let names_oldest = contains_any(text, &["minimum", "at least", "or later", "or newer"]);
    let listed = text
        .lines()
        .filter_map(listed_version)
        .filter(|_| !names_oldest);
    installed
        .chain(listed)
        .chain(named.filter(|minor| *minor > LAST_OLD_KUBERNETES))
        .collect()
}

/// 10 for `- k8s v1.10.4`: a line of a list, with nothing but the name and an exact release.
fn listed_version(line: &str) -> Option<u32> {
    let mut words = line
        .split([' ', '\t', ':', '|', '*', '-'])
        .filter(|word| !word.is_empty());
    let (Some("k8s" | "kubernetes"), Some(release), None) =
        (words.next(), words.next(), words.next())
    else {
        return None;
    };
    let (minor, patch) = release.strip_prefix("v1.")?.split_once('.')?;
    patch.parse::<u32>().and(minor.parse()).ok()
}

#[cfg(test)]
mod tests {
    use super::RepositoryUse;

    #[test]
    fn versions_of_kubernetes() {
        for (text, expected) in [
            ("apt-get install kubeadm=1.11.3-00", Some(11)),
            ("wget kops/releases/download/1.11.1/kops", Some(11)),
            ("minikube start --kubernetes-version v1.14.2", Some(14)),
            ("kubeadm=1.11.3\nkubeadm=1.24.0", None),
            ("kubeadm=1.11.3\nWe now run Kubernetes 1.29.", None),
            ("at least Kubernetes 1.9", None),
            ("- K8s\tv1.10.4", Some(10)),
            ("- Kubernetes v1.10.4+", None),
            ("Minimum versions:\n- Kubernetes v1.9.0", None),
            ("cp flink-kubernetes-1.13.6.jar lib", None),
            ("# kubeadm=1.11.3", None),
            ("helm install flink-kubernetes-operator-1.5.0", None),
        ] {
            let mut repository = RepositoryUse::default();
            repository.add_file("install.sh", text);
            assert_eq!(repository.old_kubernetes(), expected, "{text}");
        }
    }
}
