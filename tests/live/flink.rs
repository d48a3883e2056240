//! A real standalone Flink cluster: two JobManagers, a TaskManager, a job that writes checkpoints.

use crate::jars;
use crate::machine::{Dir, OPENS, Process, get, java, port, wait};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// On a slow machine with three tests at a time, a process of Flink has needed more than 90 s to start.
const START_LIMIT: Duration = Duration::from_secs(180);

/// A cluster of one release.
#[derive(Debug)]
pub(crate) struct Cluster {
    pub(crate) release: &'static str,
    pub(crate) rest: [u16; 2],
    pub(crate) managers: [Option<Process>; 2],
    pub(crate) workers: Vec<Process>,
    dir: Dir,
    pub(crate) setup: Setup,
    ha: HaServices,
}

/// Where a cluster elects its leader.
#[derive(Debug)]
enum HaServices {
    ZooKeeper {
        quorum: String,
        root: String,
        id: String,
    },
    Kubernetes {
        namespace: String,
        id: String,
        /// With these HA services, a JobManager listens on `jobmanager.rpc.port`.
        rpc_ports: [u16; 2],
    },
}

/// What can be different about a cluster.
#[derive(Debug, Default)]
pub(crate) struct Setup {
    /// Further lines of its configuration, in place of those with the same key.
    pub(crate) extra: String,
    /// `high-availability.storageDir`; its own directory otherwise.
    pub(crate) storage: Option<String>,
    /// `state.checkpoints.dir`; its own directory otherwise.
    pub(crate) checkpoints: Option<String>,
    /// The configuration and the jars of Hadoop, and the user to be there.
    pub(crate) hadoop: Option<Hadoop>,
    /// The classes of the job are on the class path of every process.
    pub(crate) classes: bool,
    /// The Table API and the SQL client are on the class path of every process.
    pub(crate) tables: bool,
    /// Answers about checkpoints are as old as with Flink's defaults: up to 3 s. Otherwise the tests would wait that long for
    /// each checkpoint.
    pub(crate) default_cache: bool,
    /// Environment variables of every process, for example `KRB5CCNAME`.
    pub(crate) env: Vec<(&'static str, String)>,
    /// Set if the REST API uses TLS.
    pub(crate) rest_tls: Option<RestTls>,
}

/// The PEM files with which a test asks a REST API that uses TLS.
#[derive(Debug)]
pub(crate) struct RestTls {
    pub(crate) authority: PathBuf,
    pub(crate) key_and_certificate: PathBuf,
    /// A name in the server's certificate. The request goes to 127.0.0.1 in any case.
    pub(crate) host: &'static str,
}

/// Hadoop for Flink.
#[derive(Debug)]
pub(crate) struct Hadoop {
    pub(crate) conf: PathBuf,
    pub(crate) class_path: String,
    pub(crate) user: &'static str,
}

impl Cluster {
    /// A cluster with nothing running yet.
    pub(crate) fn new(
        release: &'static str,
        quorum: &str,
        (root, id): (&str, &str),
        setup: Setup,
    ) -> Self {
        let ha = HaServices::ZooKeeper {
            // The 3.4 client of Flink up to 1.14 cannot take an address apart on Java 17.
            quorum: quorum.replace("127.0.0.1", "localhost"),
            root: root.to_owned(),
            id: id.to_owned(),
        };
        Self::with_services(release, ha, setup)
    }

    /// A cluster with Kubernetes high availability and nothing running yet. `setup.env` must have
    /// `KUBECONFIG`.
    pub(crate) fn on_kubernetes(
        release: &'static str,
        namespace: &str,
        id: &str,
        setup: Setup,
    ) -> Self {
        let ha = HaServices::Kubernetes {
            namespace: namespace.to_owned(),
            id: id.to_owned(),
            rpc_ports: [port(), port()],
        };
        Self::with_services(release, ha, setup)
    }

    fn with_services(release: &'static str, ha: HaServices, setup: Setup) -> Self {
        let dir = Dir::new(&format!("flink-{release}"));
        Self {
            release,
            rest: [port(), port()],
            managers: [None, None],
            workers: Vec::new(),
            dir,
            setup,
            ha,
        }
    }

    /// Brings up one JobManager and nothing else.
    pub(crate) fn lonely(release: &'static str, quorum: &str, extra: &str) -> Self {
        let setup = Setup {
            extra: extra.to_owned(),
            ..Setup::default()
        };
        let mut cluster = Self::new(release, quorum, ("/flink", "/orders"), setup);
        cluster.manager(0);
        cluster.answers(0);
        cluster
    }

    /// Brings up two JobManagers, one after the other, and a TaskManager, below `root` and `id`.
    pub(crate) fn start(
        release: &'static str,
        quorum: &str,
        root: &str,
        id: &str,
        storage: Option<PathBuf>,
    ) -> Self {
        let setup = Setup {
            storage: storage.map(|dir| format!("file://{}", dir.display())),
            ..Setup::default()
        };
        let mut cluster = Self::new(release, quorum, (root, id), setup);
        for index in 0..2 {
            cluster.manager(index);
            cluster.answers(index);
        }
        cluster.worker();
        cluster
    }

    /// The same with further lines of configuration, below `/flink/orders`.
    pub(crate) fn configured(release: &'static str, quorum: &str, extra: &str) -> Self {
        let setup = Setup {
            extra: extra.to_owned(),
            ..Setup::default()
        };
        Self::set_up(release, quorum, setup)
    }

    /// Two JobManagers and a TaskManager below `/flink/orders`.
    pub(crate) fn set_up(release: &'static str, quorum: &str, setup: Setup) -> Self {
        let mut cluster = Self::new(release, quorum, ("/flink", "/orders"), setup);
        for index in 0..2 {
            cluster.manager(index);
            cluster.answers(index);
        }
        cluster.worker();
        cluster
    }

    /// Waits until a JobManager's REST server answers.
    pub(crate) fn answers(&self, index: usize) {
        wait(&format!("JobManager {index}"), START_LIMIT, || {
            self.get(self.rest[index], "/overview")
        });
    }

    /// `GET path` from the REST API on this port, as JSON.
    pub(crate) fn get(&self, port: u16, path: &str) -> Option<serde_json::Value> {
        let Some(tls) = &self.setup.rest_tls else {
            return get(port, path);
        };

        let output = Command::new("curl")
            .args(["--silent", "--fail", "--max-time", "10", "--noproxy", "*"])
            .args(["--resolve", &format!("{}:{port}:127.0.0.1", tls.host)])
            .arg("--cacert")
            .arg(&tls.authority)
            .arg("--cert")
            .arg(&tls.key_and_certificate)
            .arg(format!("https://{}:{port}{path}", tls.host))
            .output();
        serde_json::from_slice(&output.expect("curl runs").stdout).ok()
    }

    /// Major and minor number of the release.
    pub(crate) fn minor(&self) -> (u32, u32) {
        crate::submit::minor(self.release)
    }

    /// The conf directory of a role; fctl reads that of a JobManager.
    pub(crate) fn conf(&self, role: &str, rest: u16) -> PathBuf {
        let dir = self.dir.path().join("conf").join(role);
        let tmp = self.dir.path().join("tmp").join(role);
        for made in [&dir, &tmp] {
            std::fs::create_dir_all(made).expect("a directory");
        }
        let minor = self.minor();
        let own = |name: &str| format!("file://{}/{name}", self.dir.path().display());
        let storage = self.setup.storage.clone().unwrap_or_else(|| own("ha"));
        let checkpoints = self.setup.checkpoints.clone();
        let checkpoints = checkpoints.unwrap_or_else(|| own("checkpoints"));
        let backend = if minor < (1, 13) {
            "filesystem"
        } else {
            "hashmap"
        };
        let backend_key = if minor < (1, 17) {
            "state.backend"
        } else {
            "state.backend.type"
        };
        let text = format!(
            "{}jobmanager.rpc.address: 127.0.0.1\n\
             jobmanager.bind-host: 127.0.0.1\nrest.address: 127.0.0.1\nrest.bind-address: 127.0.0.1\nrest.port: {rest}\n\
             rest.bind-port: {rest}\ntaskmanager.host: 127.0.0.1\ntaskmanager.bind-host: 127.0.0.1\ntaskmanager.numberOfTaskSlots: 2\n\
             taskmanager.cpu.cores: 1.0\ntaskmanager.memory.framework.heap.size: 64m\ntaskmanager.memory.framework.off-heap.size: 64m\n\
             taskmanager.memory.task.heap.size: 128m\ntaskmanager.memory.task.off-heap.size: 0m\ntaskmanager.memory.network.min: 32m\n\
             taskmanager.memory.network.max: 32m\ntaskmanager.memory.managed.size: 16m\ntaskmanager.memory.jvm-metaspace.size: 128m\n\
             taskmanager.memory.jvm-overhead.min: 64m\ntaskmanager.memory.jvm-overhead.max: 64m\nio.tmp.dirs: {tmp}\n\
             blob.storage.directory: {tmp}\nweb.upload.dir: {tmp}\nstate.checkpoints.dir: {checkpoints}\n\
             {backend_key}: {backend}\nparallelism.default: 1\n",
            self.ha_options(rest, &storage),
            tmp = tmp.display(),
        );
        let mut text = overlay(&text, &self.setup.extra);
        if !self.setup.default_cache {
            text = overlay("web.refresh-interval: 100\n", &text);
        }
        let name = if minor < (2, 0) {
            "flink-conf.yaml"
        } else {
            "config.yaml"
        };
        std::fs::write(dir.join(name), text).expect("a file");
        dir
    }

    /// The lines that choose the HA services, for the process with this REST port.
    fn ha_options(&self, rest: u16, storage: &str) -> String {
        let has_type_option = self.minor() >= (1, 17);
        let key = if has_type_option {
            "high-availability.type"
        } else {
            "high-availability"
        };

        match &self.ha {
            HaServices::ZooKeeper { quorum, root, id } => format!(
                "{key}: zookeeper\nhigh-availability.zookeeper.quorum: {quorum}\nhigh-availability.zookeeper.path.root: {root}\n\
                 high-availability.cluster-id: {id}\nhigh-availability.storageDir: {storage}\n\
                 high-availability.zookeeper.client.session-timeout: 6000\n"
            ),
            HaServices::Kubernetes {
                namespace,
                id,
                rpc_ports,
            } => {
                let services = if has_type_option {
                    "kubernetes"
                } else {
                    "org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory"
                };
                let rpc_port = rpc_ports[usize::from(rest == self.rest[1])];
                format!(
                    "{key}: {services}\nkubernetes.namespace: {namespace}\nkubernetes.cluster-id: {id}\n\
                     high-availability.storageDir: {storage}\njobmanager.rpc.port: {rpc_port}\n"
                )
            }
        }
    }

    pub(crate) fn command(&self, conf: &Path, heap: &str) -> Command {
        let log4j = self.dir.path().join("log4j.properties");
        // What the election does, to the millisecond.
        let text = "logger.election.name = org.apache.flink.runtime.leaderelection\nlogger.election.level = DEBUG\nrootLogger.level = INFO\nrootLogger.appenderRef.out.ref = out\nappender.out.name = out\nappender.out.type = CONSOLE\nappender.out.layout.type = PatternLayout\nappender.out.layout.pattern = %d{yyyy-MM-dd HH:mm:ss.SSS} %p %c{2} %m%n\n";
        std::fs::write(&log4j, text).expect("a file");
        let hosts = self.dir.path().join("hosts");
        std::fs::write(&hosts, "127.0.0.1 localhost localhost/<unresolved>\n").expect("a file");
        let mut command = java(heap);
        if self.minor() < (1, 15) {
            // That client parses the text of an unresolved address, which changed in Java 14.
            command.arg(format!("-Djdk.net.hosts.file={}", hosts.display()));
        }
        command
            .args(OPENS)
            .args(["-XX:MaxDirectMemorySize=160m", "-XX:MaxMetaspaceSize=192m"])
            .arg(format!(
                "-Dlog4j.configurationFile=file:{}",
                log4j.display()
            ))
            .args(self.java_options())
            .args(["-cp", &self.class_path()])
            .envs(self.setup.env.iter().cloned())
            .env("FLINK_CONF_DIR", conf);
        if let Some(hadoop) = &self.setup.hadoop {
            command
                .env("HADOOP_CONF_DIR", &hadoop.conf)
                .env("HADOOP_USER_NAME", hadoop.user);
        }
        command
    }

    /// What Flink's start scripts take from the configuration for the command line of every JVM.
    fn java_options(&self) -> impl Iterator<Item = &str> {
        let options = self
            .setup
            .extra
            .lines()
            .filter_map(|line| line.split_once(": "));
        options
            .filter(|(key, _)| ["env.java.opts", "env.java.opts.all"].contains(key))
            .flat_map(|(_, value)| value.split_whitespace())
    }

    fn class_path(&self) -> String {
        let mut path = jars::class_path(self.release);
        if let Some(hadoop) = &self.setup.hadoop {
            path = format!("{path}:{}", hadoop.class_path);
        }
        if self.setup.tables {
            let tables = jars::class_path(&format!("{}/more", self.release));
            path = format!("{path}:{tables}");
            if self.minor() >= (1, 17) {
                let gateway = jars::class_path_of("flink-sql", self.release);
                path = format!("{path}:{gateway}");
            }
        }
        if self.setup.classes {
            path = format!("{path}:{}", self.classes().display());
        }
        path
    }

    /// Its own directory on this machine.
    pub(crate) fn dir(&self) -> &Path {
        self.dir.path()
    }

    pub(crate) fn classes(&self) -> PathBuf {
        self.dir.path().join("classes")
    }

    /// Starts JobManager 0 or 1 (again).
    pub(crate) fn manager(&mut self, index: usize) {
        let class = "org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint";
        self.start_manager(index, class, &["--executionMode", "cluster"]);
    }

    /// Starts JobManager 0 or 1 (again) in application mode. It needs [`Setup::classes`].
    pub(crate) fn application_manager(&mut self, index: usize, job_id: &str, job_args: &[&str]) {
        let class = "org.apache.flink.container.entrypoint.StandaloneApplicationClusterEntryPoint";
        let args = ["--job-id", job_id, "--job-classname", "CheckpointingJob"];
        self.start_manager(index, class, &[&args, job_args].concat());
    }

    fn start_manager(&mut self, index: usize, class: &str, args: &[&str]) {
        let role = format!("jm{index}");
        let conf = self.conf(&role, self.rest[index]);
        let log = self.dir.path().join(format!("{role}.log"));

        let mut command = self.command(&conf, "256m");
        // As in Flink's start scripts. The REST API shows this file.
        command.arg(format!("-Dlog.file={}", log.display()));
        command.args([class, "--configDir"]).arg(&conf).args(args);
        self.managers[index] = Some(Process::start(&mut command, log));
    }

    /// Starts one more TaskManager and waits until the leader counts it.
    pub(crate) fn worker(&mut self) {
        let before = self.registered().unwrap_or(0);
        self.start_worker();
        wait("the TaskManager", START_LIMIT, || {
            (self.registered()? > before).then_some(())
        });
    }

    /// Starts one more TaskManager.
    pub(crate) fn start_worker(&mut self) {
        let role = format!("tm{}", self.workers.len());
        let conf = self.conf(&role, 0);
        let mut command = self.command(&conf, "192m");
        command
            .args([
                "org.apache.flink.runtime.taskexecutor.TaskManagerRunner",
                "--configDir",
            ])
            .arg(&conf);
        self.workers.push(Process::start(
            &mut command,
            self.dir.path().join(format!("{role}.log")),
        ));
    }

    /// How many TaskManagers the leader knows.
    fn registered(&self) -> Option<i64> {
        let overview = self
            .rest
            .iter()
            .find_map(|rest| self.get(*rest, "/overview"))?;
        overview["taskmanagers"].as_i64()
    }

    /// Makes the next record of a job fail, once.
    pub(crate) fn trouble(&self) -> PathBuf {
        self.dir.path().join("trouble")
    }

    /// Ends all TaskManagers at once.
    pub(crate) fn kill_workers(&mut self) {
        self.workers.clear();
    }

    /// What a JobManager logged.
    pub(crate) fn log(&self, index: usize) -> String {
        self.managers[index].as_ref().expect("it was started").log()
    }

    /// True if the last state that a JobManager's Curator has logged is `LOST`.
    pub(crate) fn believes_connection_lost(&self, index: usize) -> bool {
        let log = self.log(index);
        let last_change = log.rsplit_once("State change: ");
        last_change.is_some_and(|(_, state)| state.starts_with("LOST"))
    }

    /// Restarts an old leader that waits as standby, but could start no job (CURATOR-525, see
    /// `stuck_standby.rs`).
    pub(crate) fn restart_stuck_standby(&mut self) {
        for index in 0..2 {
            if self.minor() < (1, 15) && self.believes_connection_lost(index) {
                println!("Flink {}: JobManager {index} is stuck", self.release);
                self.kill(index);
                self.manager(index);
                self.answers(index);
            }
        }
    }

    /// Ends a JobManager at once.
    pub(crate) fn kill(&mut self, index: usize) {
        if let Some(process) = &mut self.managers[index] {
            process.kill();
        }
    }
}

/// `extra` instead of the lines of `base` with the same keys: a YAML file with a key twice is refused.
pub(crate) fn overlay(base: &str, extra: &str) -> String {
    let key = |line: &str| line.split_once(": ").map(|(key, _)| key.to_owned());
    let given: Vec<_> = extra.lines().filter_map(key).collect();
    let kept = base
        .lines()
        .filter(|line| key(line).is_none_or(|k| !given.contains(&k)));
    kept.chain(extra.lines())
        .flat_map(|line| [line, "\n"])
        .collect()
}
