//! What can be wrong with a container, apart from its configuration.

use super::call_fault::{S3Fault, ServiceFault, TargetMistake};
use super::chart_fault::ChartMistake;
use super::compose_fault::{Refusal, SplitMistake};
use super::image_fault::{ImageFault, NeighbourFault, StepFault};
use super::job_fault::{EarlyTimeout, JobCheck, JobFault, JobNeed, Library};
use super::job_option_fault::{JobOptionFault, OptionMistake};
use super::probe::ClosedPort;
use super::python_fault::PythonFault;
use super::secret_variable::SecretVariable;
use super::sql_fault::{CatalogFault, InsertFault, SqlFault, TableFault};
use super::submission::JobClient;
use super::wait_fault::{HealthCheck, WaitFailure, Waiter};
use super::workload_fault::{AddressMistake, WorkloadFault};
use crate::config::dockerfile::GivenFile;
use crate::config::source::Span;

/// Something that is wrong with a container.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ContainerFault {
    pub kind: FaultKind,
    pub place: Span,
    /// Where other containers have the same fault.
    pub other_places: Vec<Span>,
    /// The service of a compose file that builds its image. The fault is only there if the image is based
    /// on one of the Flink project.
    pub built_service: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum FaultKind {
    /// `ENABLE_BUILT_IN_PLUGINS` names a jar that the image does not have. Several are separated as in
    /// a sentence.
    AbsentPlugin {
        jar: String,
        image: String,
        reason: PluginFault,
        /// A jar or an image that fits: "write `flink-s3-fs-hadoop-1.18.1.jar`".
        help: String,
        /// True if a Dockerfile copies the jar, and no variable names it.
        is_in_dockerfile: bool,
    },
    /// A service builds its image. `check_builds` replaces this by the reason why the build fails, if
    /// there is one.
    UncheckedBuild {
        service: String,
    },
    /// A service names this `env_file`. `resolve_service_fault` replaces this by a secret in it, if there is
    /// one.
    UncheckedEnvFile {
        path: String,
    },
    /// A service starts the only JobManager. `resolve_service_fault` replaces this by the fault of a directory
    /// that the code of a job names, if there is one.
    UncheckedJobCode {
        service: String,
    },
    /// A service has an image of Flink. `resolve_service_fault` replaces this by a jar that the cluster
    /// lacks, if there is one.
    UncheckedJars,
    /// A TaskManager has `container_name`. `resolve_service_fault` replaces this by a refusal, if a
    /// script scales the service.
    UncheckedScale {
        service: String,
    },
    /// A compose file starts one cluster. `resolve_service_fault` replaces this by `Job`, if the check fails.
    PendingJobCheck(JobCheck),
    /// A job of the repository does not work on this cluster.
    Job(JobFault),
    /// The file is a job for PyFlink, and has a mistake.
    Python(PythonFault),
    Sql(SqlFault),
    Table(TableFault),
    Catalog(CatalogFault),
    Insert(InsertFault),
    JobOption(JobOptionFault),
    /// A service mounts the jar `source` and `others` more, which the repository does not have.
    MissingJar {
        source: String,
        others: usize,
    },
    /// An option for the JVM loads an agent from `path`, which the container does not have.
    MissingAgent {
        path: String,
    },
    /// The services get a file with SQL or Python, and nothing adds the jars for these needs.
    UnmetNeeds {
        job_file: String,
        needs: Vec<JobNeed>,
    },
    /// A cluster has this image of Flink 2. The caller replaces this by `OldJob`, if the
    /// repository has such a job.
    UncheckedJobs {
        image: String,
        /// The variables whose defaults give that name.
        variables: Vec<String>,
    },
    /// The file `job_file` uses a class that this image, which has Flink 2, does not have.
    OldJob {
        image: String,
        job_file: String,
        /// What Flink 2 has done: "removed `Time`".
        change: String,
        /// `1.15`, if a build file names the Flink version of the job.
        job_version: Option<String>,
        /// The oldest Java that can load the job.
        job_java: Option<u32>,
    },
    /// A process cannot create a directory that it needs at its start.
    UnwritableStartDirectory {
        option: String,
        /// `None` for a directory in the image.
        volume: Option<GivenFile>,
    },
    /// A variable has a real secret.
    SecretVariable(SecretVariable),
    /// The file `job_file` with the code of a job puts checkpoints into a directory that JobManager and
    /// TaskManagers do not share.
    UnsharedJobDirectory {
        job_file: String,
        path: String,
    },
    /// The job in `job_file` takes checkpoints, and nothing names the volume for them at `path`.
    UnusedCheckpointVolume {
        job_file: String,
        path: String,
    },
    /// The container's command starts no process that keeps the container running.
    NothingRuns {
        command: String,
        help: String,
    },
    /// The value of a variable is a number or a truth value, which the API server refuses.
    UnquotedVariable,
    /// The container starts a script of Flink itself, so nothing applies this variable.
    SkippedVariable {
        variable: String,
        script: String,
    },
    /// The container starts this program instead of the start script, which would read
    /// `FLINK_PROPERTIES`.
    ReplacedScript {
        /// True if the program only submits jobs.
        is_client: bool,
        program: String,
        /// True if the image only unpacks Flink's archive, and so has no start script.
        is_unpacked: bool,
        source: ScriptSource,
        /// False if the fault of an earlier service names this place, too.
        is_first: bool,
    },
    /// A TaskManager has `JOB_MANAGER_RPC_ADDRESS`, but its image only unpacks Flink's archive.
    UnreadAddress,
    /// The command is `taskmanager`, but `ENTRYPOINT` in the Dockerfile is `jobmanager.sh`.
    JobManagerAsEntrypoint {
        is_own_script: bool,
    },
    /// The command of a service names a process of Flink, but its entry point only waits.
    IdleEntrypoint,
    /// A TaskManager differs from its JobManager in these `options`.
    OtherElection {
        options: &'static str,
    },
    /// A TaskManager lacks the plugin with which its JobManager opens the checkpoints.
    PluginOnlyInJobManager {
        scheme: String,
    },
    /// A service starts as root, and drops a capability that it needs to become the user `flink`.
    DroppedCapability,
    /// A service has `read_only`, so the start script cannot write `FLINK_PROPERTIES`.
    ReadOnlyService,
    /// The Dockerfile creates a `flink-conf.yaml`, which hides the memory sizes in `config.yaml`.
    HiddenDefaults,
    /// This directory of the host is mounted over Flink's `lib`, and lacks `flink-dist`.
    HiddenJars {
        directory: String,
        /// False if the image or a file with variables can put Flink's jars elsewhere.
        is_sure: bool,
    },
    /// This directory of the host is mounted over `/opt/flink`, and lacks `bin`.
    HiddenHome {
        directory: String,
    },
    /// A job keeps its checkpoints in this missing directory of the mounted checkout.
    UnwritableCheckout {
        directory: String,
    },
    /// A pod has an empty volume in the place of Flink's `lib`.
    EmptyLib {
        /// False for an own command, which can be for an image with Flink's jars elsewhere.
        is_sure: bool,
    },
    /// A service mounts `source` as the program that it starts. The caller checks whether it exists.
    MissingProgram {
        source: String,
    },
    /// The caller checks whether the program of this service can run.
    UncheckedProgram {
        service: String,
    },
    /// Linux refuses to run the program of a service. `script` is relative to the compose file.
    UnstartableScript {
        script: String,
        cause: ScriptFault,
    },
    /// An image with Flink 2 gets this connector for Flink 1.
    OldConnector {
        jar: String,
        image: String,
        /// What jobs cannot do: "use Kafka".
        failing_use: &'static str,
        /// The jars of further connectors for Flink 1.
        others: Vec<String>,
        /// True if the image also gets a jar that is built for Flink 2.
        has_new_jars: bool,
        /// "the Dockerfile" or "a volume".
        added_by: String,
        may_have_pyflink: bool,
    },
    /// The Dockerfile adds a connector for Kafka that needs the Guava of an older Flink.
    OldGuava {
        jar: String,
        image: String,
        may_have_pyflink: bool,
    },
    /// The Dockerfile puts this connector into `lib`, without a library that it needs.
    ThinConnector {
        jar: String,
        library: Library,
    },
    /// A Dockerfile downloads a connector with the version of a Flink that no longer published it.
    UnpublishedConnector {
        jar: String,
    },
    /// A Dockerfile downloads a replaced release of Flink from the mirror `host`.
    ArchivedRelease {
        release: String,
        host: String,
    },
    /// A download in a script or a YAML file has this fault.
    FailingDownload(Box<Self>),
    /// A Dockerfile that no compose file uses cannot be built.
    FailingBuild(ImageFault),
    /// A service has no address of the JobManager. The caller checks whether its Dockerfile or its
    /// script starts a client.
    UncheckedClient {
        service: String,
        job_manager: String,
        may_have_rpc_address: bool,
    },
    /// A service runs a client of Flink that has no address. `service` is the JobManager.
    ClientWithoutAddress {
        service: String,
        client: JobClient,
        /// True if a variable can set `jobmanager.rpc.address`, which is enough up to Flink 1.14.
        may_have_rpc_address: bool,
        /// The name of the script or the Dockerfile with the command. `None` for the compose file.
        command_file: Option<String>,
    },
    /// A service can have an image of Flink. `resolve_service_fault` replaces this by the fault of its Flink version,
    /// or of a job that is submitted in its container.
    UncheckedService {
        service: String,
    },
    /// The file `script` submits a job for PyFlink in a container that has no program `python`.
    NoPython {
        /// True for `python job.py`, and false for `flink run`.
        is_direct_call: bool,
        script: String,
        installs_pyflink: bool,
    },
    /// The file `script` submits a job from a volume, and the host has no file at `source`.
    MissingJobFile {
        script: String,
        source: String,
    },
    ClientTarget(TargetMistake),
    /// A container starts the SQL gateway without `sql-gateway.endpoint.rest.address`.
    GatewayWithoutAddress,
    /// A JobManager publishes another port of its container than that of its web UI.
    ClosedWebPort {
        published: u64,
        own: u64,
    },
    /// The file `script` gives `flink run` a file with Python in the place of a jar.
    PythonAsJar {
        script: String,
    },
    /// Services mount this file of a job, and so many `others`, which the repository does not have.
    MissingMountedJob {
        source: String,
        others: usize,
    },
    /// A service starts an image without an owner in its `name`. The caller checks whether the
    /// repository builds it.
    UnbuiltImage {
        name: String,
    },
    /// A service pulls a version of `bitnami/flink`, which Docker Hub no longer has.
    MovedBitnamiImage,
    /// A compose file takes MinIO from Docker Hub or quay.io.
    MovedMinio,
    /// A service has `build`, but Docker Compose can pull `image` instead.
    SkippedBuild {
        image: String,
    },
    FailingNeighbour(NeighbourFault),
    /// The command of a service is written for a shell, and Docker Compose splits it.
    SplitCommand {
        has_entrypoint: bool,
        mistake: SplitMistake,
    },
    /// `resolve_service_fault` replaces this by `EndlessWait`, if the health check always fails.
    UncheckedHealth(Box<HealthCheck>),
    EndlessWait(Waiter, WaitFailure),
    /// A service mounts the file `source` at a directory of its image.
    FileAtDirectory {
        source: String,
        directory: String,
    },
    /// A compose file with Flink pulls Bitnami's Kafka or ZooKeeper, which Docker Hub no longer has.
    MovedNeighbour {
        program: String,
    },
    /// This connector is in `plugins`, and jobs get it in no other way.
    ConnectorAsPlugin {
        jar: String,
        /// `the Dockerfile` or `a volume`.
        added_by: &'static str,
    },
    /// A command of the container writes into `flink-conf.yaml`, and its image has Flink 2.
    OldFileInCommand,
    /// No script reads this variable, nor `others` of the same kind. `option` is the one that it should set.
    UnreadVariable {
        variable: String,
        others: usize,
        option: String,
        place: OptionPlace,
    },
    /// A variable has the name of an option, and so have `others`. Flink reads no options from variables.
    OptionAsVariable {
        option: String,
        others: usize,
        /// True if the container has a configuration file of its own.
        has_own_file: bool,
    },
    /// A TaskManager has no address of its JobManager. `service` is the JobManager, if it is known.
    NoAddress {
        service: Option<String>,
    },
    /// `jobmanager start-foreground`: `jobmanager.sh` takes the second word for the JobManager's address.
    ActionAsAddress {
        action: String,
    },
    /// The JobManager has no address, but its TaskManagers call it by this name.
    NamelessJobManager {
        name: String,
    },
    /// The JobManager has another address than the one that its TaskManagers call.
    OtherAddress {
        own: String,
        called: String,
        /// False if a file that the compose file does not show can change an address.
        is_sure: bool,
        /// True if other TaskManagers call `own`.
        is_called: bool,
    },
    /// Several JobManagers with high availability announce this address.
    SharedAddress {
        name: String,
    },
    /// No service has the name that the TaskManager calls. `meant` is similar.
    UnknownService {
        name: String,
        meant: String,
    },
    /// No container of a compose file has the name that the TaskManager calls. `service` is the
    /// JobManager.
    UnknownHost {
        name: String,
        service: String,
        /// True if the JobManager has this name as its own address.
        is_address_of_both: bool,
    },
    /// A TaskManager has no network in common with the JobManager in `service`, which is in
    /// `network`.
    SeparateNetworks {
        service: String,
        network: String,
    },
    /// JobManager and TaskManager have different volumes, or none, at the directory of an option.
    UnsharedDirectory {
        option: String,
        path: String,
        other_container: String,
    },
    /// The user `flink` cannot write to the volume at the directory of an option.
    UnwritableDirectory {
        option: String,
        mount_path: String,
        /// The name of the volume, or the directory of the host: `./checkpoints`.
        volume: String,
        is_host_directory: bool,
    },
    /// The memory limit is below the size that the image gives the process, in megabytes.
    SmallLimit {
        limit: String,
        size_mb: u64,
    },
    /// An argument that Flink does not read.
    LostArgument(LostArgument),
    /// `-Dkey: value` in a command line for a shell, which makes two arguments of it.
    ColonInCommand {
        key: String,
        others: usize,
    },
    /// A Dockerfile calls apt or `mkdir` as the user `flink`. `base` is the image, if that sets this user.
    StepWithoutRoot {
        program: &'static str,
        base: Option<String>,
    },
    /// A Dockerfile calls `pip install` for the Python of Ubuntu in this image.
    ManagedPython {
        base: String,
    },
    /// A document is not valid YAML, so `program` refuses the whole file.
    InvalidYaml {
        program: &'static str,
        reason: String,
    },
    /// With the default values, Helm fails at a template.
    RefusedChart(ChartMistake),
    /// The pods that mount a ConfigMap are in another namespace.
    OtherNamespace {
        /// The name of the object that starts them.
        pods: String,
        /// `None` if only the command that applies the objects decides.
        pod_namespace: Option<String>,
        config_map_namespace: Option<String>,
    },
    /// Docker Compose refuses the whole file.
    RefusedFile(Refusal),
    /// Nothing listens at the port that a probe of Kubernetes asks.
    ClosedProbe {
        probe: &'static str,
        port: u64,
        reason: ClosedPort,
    },
    /// TaskManagers do not reach the JobManager through its Service.
    Service(ServiceFault),
    /// Something is wrong with an object of Kubernetes that starts Flink.
    Workload(WorkloadFault),
    /// No TaskManager can use the address that a service of a compose file sets.
    UnusableAddress(AddressMistake),
    /// Kubernetes does not have this API version of the object any more.
    RemovedApi(&'static str),
    /// A Dockerfile calls apt in an image whose Debian is only in the archive.
    ArchivedDebian {
        base: String,
    },
    /// Docker Hub no longer has the base of a Dockerfile.
    RemovedBase {
        base: String,
        java: u32,
    },
    FailingStep(StepFault),
    /// A line of a Dockerfile begins with no instruction.
    UnknownInstruction {
        meant: Option<&'static str>,
    },
    /// A Dockerfile downloads a jar of Flink in a version such as `1.16`.
    ShortJarVersion {
        jar: String,
    },
    /// A container has `FLINK_PROPERTIES` several times.
    RepeatedProperties,
    /// The API server refuses the name of a port. `problem` is the end of a sentence about the
    /// name.
    RefusedPortName {
        problem: &'static str,
    },
    /// The JobManager is a `Job` that ends after six restarts of its container.
    CountedRestarts {
        /// True if the files show that the JobManager has high availability.
        has_ha: bool,
        /// The ConfigMap with its options, which can be in another file.
        config_map: Option<String>,
    },
    /// An argument is still text of the examples in Flink's documentation.
    SampleArgument {
        text: String,
    },
    /// `FLINK_CLASSPATH` names jars outside of `lib`. The scripts build the class path without it.
    ClassPathInVariable,
    /// A variable has `-Xmx`, which does not reach the JVM, or which Flink's own flag replaces.
    HeapInVariable {
        variable: &'static str,
    },
    /// The JobManager in `file` has the address of its pod as an argument, but no ConfigMap that it
    /// can mount turns high availability on.
    PodAddressWithoutHa {
        file: String,
        /// True if the file for a JobManager without high availability from Flink's documentation is
        /// beside it.
        has_alternative: bool,
    },
    /// The Dockerfile in `context` writes into `flink-conf.yaml`, and its image has Flink 2.
    OldFileInImage {
        context: String,
    },
    /// A service mounts `source` as Flink's configuration file, and the host does not have it.
    MissingConfigFile {
        source: String,
    },
    /// This service needs an option of a file that only the other kind of process gets.
    OneSidedOption {
        option: String,
        service: String,
    },
    /// Only the JobManager's `FLINK_PROPERTIES` has an option that the TaskManager `service` needs.
    WrongContainer {
        option: &'static str,
        service: String,
    },
    EarlyHeartbeatTimeout(EarlyTimeout),
    /// Only TaskManagers have a restart strategy. `service` is a JobManager.
    StrategyOfTaskManager {
        service: String,
    },
    /// The JobManager has an interval for checkpoints, and the service `client`, which submits jobs, has
    /// none. The caller checks the jobs.
    ClientWithoutInterval {
        client: String,
    },
    S3(S3Fault),
    /// A TaskManager in the network of the host calls the service with this name.
    NameOnHost {
        name: String,
    },
    /// The user `flink` calls `chown` for this named volume, which belongs to root.
    ChownWithoutRoot {
        volume: String,
    },
    /// The user `flink` runs this command, which only root can run.
    NeedsRoot {
        command: String,
    },
    /// No service of Flink has a command. The caller checks whether another file can add them.
    NoCommands,
    /// The TaskManagers call this service, which runs `flink run`. No service starts a JobManager.
    ClientAsJobManager {
        service: String,
    },
    /// `standalone-job` has no jar with a job.
    NoJobJar,
    /// A compose file starts a JobManager, but no TaskManager.
    NoTaskManager,
}

impl FaultKind {
    /// True if this only says what fctl has not checked.
    pub fn is_gap(&self) -> bool {
        match self {
            Self::JobOption(option) => option.mistake == OptionMistake::TooMany,
            Self::Python(fault) => {
                matches!(fault, PythonFault::UnknownVersion | PythonFault::TooLong)
            }
            Self::Sql(fault) => matches!(fault, SqlFault::UnknownVersion | SqlFault::UnreadTable),
            _ => false,
        }
    }

    /// True if the program that reads the file refuses it before it knows what the file starts.
    pub const fn is_unreadable_file(&self) -> bool {
        matches!(self, Self::InvalidYaml { .. } | Self::RefusedChart(_))
    }
}

/// The API versions of Deployments and StatefulSets that Kubernetes 1.16 removed.
const REMOVED_APIS: [&str; 3] = ["extensions/v1beta1", "apps/v1beta1", "apps/v1beta2"];

/// `None` for an API version that exists.
pub(super) fn removed_api(version: &str) -> Option<&'static str> {
    REMOVED_APIS.into_iter().find(|removed| *removed == version)
}

/// Why Flink does not read an argument.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum LostArgument {
    GivenToJob(GivenToJob),
    /// A variable for the savepoint stands behind `first`. Only a script can show its value.
    SavepointVariable {
        name: String,
        first: Option<String>,
    },
    /// `key=value` without `-D`.
    WithoutFlag {
        key: String,
        effect: BareEffect,
    },
    /// An entry for `volumes` stands in the list of `command`.
    Volume,
    /// `jobmanager` starts no job.
    NoJob {
        option: String,
    },
}

/// An option of Flink behind `first`, from which on all arguments belong to the job.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct GivenToJob {
    pub option: String,
    /// `None` if this argument can be a secret.
    pub first: Option<String>,
    /// True if the job starts without its savepoint.
    pub loses_state: bool,
    /// True if `first` is an option of other Flink versions.
    pub is_other_version: bool,
}

/// What an argument `key=value` without `-D` leads to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum BareEffect {
    /// `jobmanager.sh` takes it for the host, or for the port of the web UI.
    TakenForHost,
    /// The TaskManager has no other address of its JobManager.
    NoAddress,
    Ignored,
}

impl From<ImageFault> for FaultKind {
    fn from(fault: ImageFault) -> Self {
        Self::RefusedFile(Refusal::Image(fault))
    }
}

/// Where an option of a container has an effect.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum OptionPlace {
    /// `FLINK_PROPERTIES`
    Variable,
    /// The ConfigMap with this name. The start script cannot change its files.
    ConfigMap(String),
    /// A file from another volume, which can be read-only.
    MountedFile,
}

/// Why the image does not have a jar.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum PluginFault {
    /// The image has another version of the jar, or the name has no version.
    OtherVersion,
    /// The tag of the image moves to the next patch release, which has another jar.
    MovingTag,
    /// The pod has an own image, and the base in the project's Dockerfiles has another version of the jar.
    OtherVersionInBase,
    /// The jar is a reporter of metrics. Since Flink 1.11, those are in `plugins`.
    Reporter,
}

impl ContainerFault {
    pub(super) const fn of_workload(fault: WorkloadFault, place: Span) -> Self {
        Self::new(FaultKind::Workload(fault), place)
    }

    pub const fn new(kind: FaultKind, place: Span) -> Self {
        Self {
            kind,
            place,
            other_places: Vec::new(),
            built_service: None,
        }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ScriptFault {
    NotExecutable,
    /// Linux takes the carriage return for a part of the shell's name.
    WindowsLineEnds,
    /// The entry point does not begin with `#!`.
    NoInterpreter,
    /// The entry point is `./NAME`, and the script is not in the working directory.
    OtherDirectory,
}

/// What replaces the start script of Flink's image.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ScriptSource {
    /// `entrypoint` of a service.
    Service,
    /// `ENTRYPOINT` in a Dockerfile.
    Dockerfile,
    /// A copy or a mount at the path of the start script.
    OwnFile,
}
