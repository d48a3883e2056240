//! A real YARN: two ResourceManagers that keep their state in ZooKeeper, a NodeManager, and the HDFS of the other tests.
//!
//! A Kerberized YARN has its own HDFS, or none.

use crate::hdfs::{Hdfs, OWNER, SUPERUSER};
use crate::jars;
use crate::machine::{Dir, Process, get, java, port, wait};
use crate::secure::hadoop::{Realm, WebPort};
use crate::secure::hdfs_servers::KerberizedHdfs;
use crate::sites::{self, Site, table, write_site};
use crate::zk::Ensemble;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

/// The servers; all of it ends with this value, and with it what runs in containers.
#[derive(Debug)]
pub(crate) struct Yarn {
    /// The version of Hadoop of its servers, clients and containers. HDFS has its own.
    release: &'static str,
    /// HTTP ports of rm1 and rm2.
    pub(crate) http: [u16; 2],
    managers: [Option<Process>; 2],
    node: Option<Process>,
    pub(crate) zookeeper: Ensemble,
    pub(crate) kerberos: Option<Kerberos>,
    dir: Dir,
}

/// What a Kerberized YARN depends on.
#[derive(Debug)]
pub(crate) struct Kerberos {
    pub(crate) realm: Arc<Realm>,
    /// `None` if all files are on `file:///`.
    pub(crate) hdfs: Option<KerberizedHdfs>,
}

impl Yarn {
    /// Starts all of it with the newest Hadoop. `extra` are further properties of yarn-site.xml.
    pub(crate) fn start(extra: &[(&str, &str)]) -> Self {
        Self::start_release("3.4.2", extra)
    }

    /// The same with the YARN of another Hadoop release.
    pub(crate) fn start_release(release: &'static str, extra: &[(&str, &str)]) -> Self {
        Self::start_with(release, None, extra)
    }

    /// Starts a YARN that requires Kerberos. `extra` has to name its principals and keytabs.
    pub(crate) fn start_kerberized(kerberos: Kerberos, extra: &[(&str, &str)]) -> Self {
        Self::start_with("3.4.2", Some(kerberos), extra)
    }

    fn start_with(
        release: &'static str,
        kerberos: Option<Kerberos>,
        extra: &[(&str, &str)],
    ) -> Self {
        let mut yarn = Self {
            release,
            http: [port(), port()],
            managers: [None, None],
            node: None,
            zookeeper: Ensemble::restartable("tickTime=1000"),
            kerberos,
            dir: Dir::new("yarn"),
        };
        yarn.configure(extra);

        for index in 0..2 {
            yarn.start_manager(index);
        }
        let node = "org.apache.hadoop.yarn.server.nodemanager.NodeManager";
        yarn.node = Some(yarn.launch("nm1", node));
        yarn.serves();
        yarn
    }

    /// Starts ResourceManager 0 or 1 (again).
    pub(crate) fn start_manager(&mut self, index: usize) {
        let name = ["rm1", "rm2"][index];
        let main = "org.apache.hadoop.yarn.server.resourcemanager.ResourceManager";
        self.managers[index] = Some(self.launch(name, main));
    }

    fn launch(&self, server: &str, main: &str) -> Process {
        let dir = self.dir.path().display();
        let jars = self.class_path();
        let mut command = java("256m");
        command
            .arg("--add-opens=java.base/java.lang=ALL-UNNAMED")
            .arg(format!("-Dhadoop.home.dir={dir}"))
            .args(self.krb5_option())
            .args(["-XX:-UsePerfData", "-cp"])
            .arg(format!("{dir}/{server}:{dir}/conf:{jars}"))
            .arg(main)
            .env("HADOOP_CONF_DIR", self.conf())
            .env("HADOOP_USER_NAME", SUPERUSER);
        Process::start(&mut command, self.dir.path().join(format!("{server}.log")))
    }

    /// Ends ResourceManager 0 or 1: at once, or as an administrator stops it.
    pub(crate) fn stop_manager(&mut self, index: usize, signal: &str) {
        let manager = self.managers[index].as_mut().expect("it was started");
        manager.signal(signal);
        wait(
            "the end of a ResourceManager",
            Duration::from_secs(20),
            || (!manager.lives()).then_some(()),
        );
    }

    /// Waits until one ResourceManager is active and knows the node.
    pub(crate) fn serves(&mut self) {
        for process in self.managers.iter_mut().chain([&mut self.node]) {
            let process = process.as_mut().expect("it was started");
            assert!(process.lives(), "{}", process.log());
        }
        wait(
            "an active ResourceManager",
            Duration::from_secs(180),
            || {
                let metrics = self.ask("/metrics")?;
                (metrics["clusterMetrics"]["activeNodes"] == 1).then_some(())
            },
        );
    }

    /// Which ResourceManager is active.
    pub(crate) fn active(&self) -> Option<usize> {
        (0..2).find(|index| {
            let info = self.get(self.http[*index], "/ws/v1/cluster/info");
            info.is_some_and(|info| info["clusterInfo"]["haState"] == "ACTIVE")
        })
    }

    /// What the active ResourceManager answers below `/ws/v1/cluster`.
    pub(crate) fn ask(&self, path: &str) -> Option<Value> {
        let active = self.active()?;
        self.get(self.http[active], &format!("/ws/v1/cluster{path}"))
    }

    /// What an application answers through the proxy of the active ResourceManager.
    pub(crate) fn ask_through_proxy(&self, application: &str, path: &str) -> Option<Value> {
        let active = self.active()?;
        self.get(self.http[active], &format!("/proxy/{application}{path}"))
    }

    fn get(&self, port: u16, path: &str) -> Option<Value> {
        match &self.kerberos {
            Some(kerberos) => kerberos.realm.get(port, path),
            None => get(port, path),
        }
    }

    /// The option with which a JVM finds the KDC. `None` without Kerberos.
    pub(crate) fn krb5_option(&self) -> Option<String> {
        Some(self.kerberos.as_ref()?.realm.kdc.java_option())
    }

    /// The jars of its release, for clients in Java.
    pub(crate) fn class_path(&self) -> String {
        jars::class_path_of("hadoop", self.release)
    }

    /// What a user has in `HADOOP_CONF_DIR`.
    pub(crate) fn conf(&self) -> PathBuf {
        self.dir.path().join("conf")
    }

    pub(crate) fn dir(&self) -> &Path {
        self.dir.path()
    }

    /// The processes that run in containers of a name: their whole environment is that of this YARN.
    pub(crate) fn in_container(&self, container: &str) -> Vec<u32> {
        let own = self.dir.path().display().to_string();
        let all = std::fs::read_dir("/proc").expect("/proc");
        let pids = all.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok());
        pids.filter(|pid: &u32| {
            let environment = std::fs::read(format!("/proc/{pid}/environ")).unwrap_or_default();
            let environment = String::from_utf8_lossy(&environment).into_owned();
            let named = environment
                .split('\0')
                .any(|v| v.starts_with(&format!("CONTAINER_ID={container}")));
            named && environment.contains(&own)
        })
        .collect()
    }

    /// Ends what runs in a container at once, as a crash does.
    pub(crate) fn kill_container(&self, container: &str) {
        let pids = self.in_container(container);
        assert!(!pids.is_empty(), "nothing runs in {container}");
        kill(&pids);
    }
}

fn kill(pids: &[u32]) {
    for pid in pids {
        let _ = std::process::Command::new("kill")
            .args(["-9", &pid.to_string()])
            .stderr(std::process::Stdio::null())
            .status();
    }
}

impl Drop for Yarn {
    fn drop(&mut self) {
        // Containers outlive their NodeManager, and are started again by a ResourceManager that lives.
        self.managers = [None, None];
        self.node = None;
        kill(&self.in_container("container_"));
    }
}

/// What is the same for every test.
const SITE: &str = "\
yarn.resourcemanager.ha.enabled true
yarn.resourcemanager.cluster-id yc1
yarn.resourcemanager.ha.rm-ids rm1,rm2
yarn.resourcemanager.recovery.enabled true
yarn.resourcemanager.store.class org.apache.hadoop.yarn.server.resourcemanager.recovery.ZKRMStateStore
yarn.resourcemanager.zk-timeout-ms 4000
yarn.resourcemanager.scheduler.class org.apache.hadoop.yarn.server.resourcemanager.scheduler.capacity.CapacityScheduler
yarn.resourcemanager.connect.retry-interval.ms 1000
yarn.client.failover-sleep-base-ms 200
yarn.client.failover-sleep-max-ms 1000
yarn.scheduler.minimum-allocation-mb 128
yarn.scheduler.maximum-allocation-mb 4096
yarn.nodemanager.resource.memory-mb 4096
yarn.nodemanager.resource.cpu-vcores 16
yarn.nodemanager.vmem-check-enabled false
yarn.nodemanager.pmem-check-enabled false
yarn.nodemanager.recovery.enabled true
yarn.nodemanager.env-whitelist JAVA_HOME,HADOOP_CONF_DIR,PATH,LANG
yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage 99";

/// The only queue. By default every user administers it, and so may change every application.
const QUEUE: &str = "\
yarn.scheduler.capacity.root.queues default
yarn.scheduler.capacity.root.default.capacity 100
yarn.scheduler.capacity.root.acl_administer_queue hdfs
yarn.scheduler.capacity.maximum-am-resource-percent 1.0";

/// Writes the files that name the file system to `conf`.
fn configure_file_system(conf: &Path, kerberos: Option<&Kerberos>) {
    std::fs::create_dir_all(conf).expect("a directory");
    let copy = |from: PathBuf, name: &str| {
        std::fs::copy(from.join(name), conf.join(name)).expect("a copy");
    };

    match kerberos {
        None => {
            copy(Hdfs::shared().conf(), "core-site.xml");
            copy(Hdfs::shared().conf(), "hdfs-site.xml");
            std::fs::write(conf.join("log4j.properties"), sites::LOG4J).expect("a file");
        }
        Some(Kerberos { realm, hdfs: None }) => realm.write_common_files(conf, "file:///"),
        Some(Kerberos {
            realm,
            hdfs: Some(hdfs),
        }) => {
            realm.write_common_files(conf, &hdfs.uri);
            copy(hdfs.conf(), "hdfs-site.xml");
        }
    }
}

impl Yarn {
    /// Writes what clients have to `conf`, and beside it what each ResourceManager has for itself
    /// alone.
    fn configure(&self, extra: &[(&str, &str)]) {
        let conf = self.conf();
        configure_file_system(&conf, self.kerberos.as_ref());
        write_site(&conf.join("capacity-scheduler.xml"), &table(QUEUE));

        let mut site = table(SITE);
        site.extend(self.directories());
        site.extend(self.addresses());
        if self.kerberos.is_none() {
            let users = format!("{SUPERUSER}=supergroup;{OWNER}={OWNER};dr.who=;");
            let name = "hadoop.user.group.static.mapping.overrides";
            site.push((name.to_owned(), users));
        }
        site.retain(|(name, _)| extra.iter().all(|(other, _)| name != other));
        let extra = extra
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        site.extend(extra);
        write_site(&conf.join("yarn-site.xml"), &site);

        for id in ["rm1", "rm2"] {
            // Two on one host cannot find out by their addresses which one they are, and the proxy sees no -D.
            site.push(("yarn.resourcemanager.ha.id".to_owned(), id.to_owned()));
            let dir = self.dir().join(id);
            std::fs::create_dir_all(&dir).expect("a directory");
            write_site(&dir.join("yarn-site.xml"), &site);
            site.pop();
        }
    }

    /// The properties that name directories and jars.
    fn directories(&self) -> Site {
        let (dir, jars) = (self.dir().display(), self.class_path().replace(':', ","));
        table(&format!(
            "yarn.application.classpath {dir}/conf,{jars}\n\
             yarn.nodemanager.local-dirs {dir}/local\n\
             yarn.nodemanager.log-dirs {dir}/log\n\
             yarn.nodemanager.recovery.dir {dir}/recovery"
        ))
    }

    /// The properties that name the addresses of the servers.
    fn addresses(&self) -> Site {
        // The principals of the servers contain the name of the host.
        let host = self.kerberos.as_ref().map_or("127.0.0.1", |_| "localhost");
        let web = match self.kerberos.as_ref().map(|k| k.realm.web_port) {
            Some(WebPort::HttpsSpnego) => "webapp.https.address",
            _ => "webapp.address",
        };
        let mut site = vec![("hadoop.zk.address".to_owned(), self.zookeeper.quorum())];
        let mut add = |name: String, port: u16| site.push((name, format!("{host}:{port}")));

        for name in [
            "address",
            "localizer.address",
            web,
            "collector-service.address",
        ] {
            add(format!("yarn.nodemanager.{name}"), port());
        }
        for (id, http) in ["rm1", "rm2"].iter().zip(self.http) {
            add(format!("yarn.resourcemanager.{web}.{id}"), http);
            for name in [
                "address",
                "scheduler.address",
                "resource-tracker.address",
                "admin.address",
            ] {
                add(format!("yarn.resourcemanager.{name}.{id}"), port());
            }
        }
        site
    }
}
