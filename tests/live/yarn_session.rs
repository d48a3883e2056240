//! Flink session clusters on a real YARN.

use crate::hdfs::{Hdfs, OWNER};
use crate::jars;
use crate::machine::{OPENS, get, java, wait};
use crate::submit;
use crate::yarn::Yarn;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

/// A session cluster: one ApplicationMaster, and TaskManagers as they are needed.
#[derive(Debug)]
pub(crate) struct Session {
    release: &'static str,
    /// Its id in YARN, which is its cluster-id.
    pub(crate) app: String,
    dir: PathBuf,
    /// `HADOOP_CONF_DIR`, and the jars of that Hadoop.
    hadoop: (PathBuf, String),
    /// The option with which the client finds the KDC. `None` without Kerberos.
    krb5_option: Option<String>,
}

impl Yarn {
    /// Brings up a session cluster, with further lines of its configuration.
    pub(crate) fn session(&self, release: &'static str, name: &str, extra: &str) -> Session {
        let mut session = self.configured(release, name, extra);
        let cli = "org.apache.flink.yarn.cli.FlinkYarnSessionCli";
        session.start(&[cli, "-d", "-nm", name]);
        session
    }

    /// What the client needs to start something.
    pub(crate) fn configured(&self, release: &'static str, name: &str, extra: &str) -> Session {
        let dir = self.dir().join(name);
        std::fs::create_dir_all(&dir).expect("a directory");
        let session = Session {
            release,
            app: String::new(),
            dir,
            hadoop: (self.conf(), self.class_path()),
            krb5_option: self.krb5_option(),
        };
        let home = self.flink_home();
        // Otherwise Flink stages its files in the home directory of the user who runs the tests.
        let staging = if home.starts_with("file:") {
            format!("yarn.staging-directory: {home}\n")
        } else {
            String::new()
        };
        session.configure(&self.zookeeper.quorum(), &home, &(staging + extra));
        session
    }

    /// The URI of a directory for Flink's HA data and checkpoints.
    fn flink_home(&self) -> String {
        match self.kerberos.as_ref().map(|kerberos| &kerberos.hdfs) {
            Some(Some(hdfs)) => format!("{}/flink", hdfs.uri),
            Some(None) => format!("file://{}/flink", self.dir().display()),
            None => {
                let hdfs = Hdfs::shared();
                hdfs.home(&format!("user/{OWNER}"));
                format!("hdfs://ns1{}", hdfs.home(&format!("yarn-{}", self.http[0])))
            }
        }
    }
}

impl Session {
    /// Where fctl finds its configuration.
    pub(crate) fn conf(&self) -> PathBuf {
        self.dir.join("conf")
    }

    /// Where the client notes which application it started.
    pub(crate) fn tmp(&self) -> PathBuf {
        self.dir.join("tmp")
    }

    /// Starts an application with a program of the client, and notes its id.
    pub(crate) fn start(&mut self, program: &[&str]) {
        let output = self.command().args(program).output().expect("java runs");
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        // The last line says how to end it; the cluster-id may be that of another one.
        let id = said.rsplit("application_").next().map(|rest| {
            let end = rest.find(|c: char| !c.is_ascii_digit() && c != '_');
            format!("application_{}", &rest[..end.unwrap_or(rest.len())])
        });
        self.app = id.unwrap_or_else(|| {
            panic!(
                "no application in: {said}{}",
                String::from_utf8_lossy(&output.stderr)
            )
        });
    }

    /// The job, compiled against this release. Returns its jar.
    pub(crate) fn job(&self) -> PathBuf {
        submit::jar(self.release, &self.dir)
    }

    fn configure(&self, quorum: &str, home: &str, extra: &str) {
        let minor = submit::minor(self.release);
        let (ha, all, name) = match minor {
            (1, ..=16) => ("high-availability", "", "flink-conf.yaml"),
            (1, _) => ("high-availability.type", ".all", "flink-conf.yaml"),
            _ => ("high-availability.type", ".all", "config.yaml"),
        };
        for made in [self.conf(), self.tmp()] {
            std::fs::create_dir_all(made).expect("a directory");
        }
        let hosts = self.dir.join("hosts");
        let machine = std::fs::read_to_string("/etc/hostname").unwrap_or_default();
        let names = format!(
            "127.0.0.1 localhost localhost/<unresolved> {}\n",
            machine.trim()
        );
        std::fs::write(&hosts, names).expect("a file");
        let mut options = format!(
            "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true {}",
            OPENS.join(" ")
        );
        let quorum = match minor < (1, 15) {
            // That client parses the text of an unresolved address, which changed in Java 14.
            true => {
                options += &format!(" -Djdk.net.hosts.file={}", hosts.display());
                quorum.replace("127.0.0.1", "localhost")
            }
            false => quorum.to_owned(),
        };
        let text = format!(
            "{ha}: zookeeper\nhigh-availability.zookeeper.quorum: {quorum}\nhigh-availability.zookeeper.path.root: /flink\n\
             high-availability.storageDir: {home}/ha\nstate.checkpoints.dir: {home}/checkpoints\n\
             jobmanager.bind-host: 127.0.0.1\nrest.bind-address: 127.0.0.1\ntaskmanager.bind-host: 127.0.0.1\n\
             jobmanager.memory.process.size: 640m\njobmanager.memory.jvm-metaspace.size: 192m\njobmanager.memory.off-heap.size: 64m\n\
             jobmanager.memory.jvm-overhead.min: 64m\njobmanager.memory.jvm-overhead.max: 64m\ntaskmanager.numberOfTaskSlots: 2\n\
             taskmanager.memory.process.size: 640m\ntaskmanager.memory.framework.heap.size: 64m\n\
             taskmanager.memory.framework.off-heap.size: 64m\ntaskmanager.memory.network.min: 32m\ntaskmanager.memory.network.max: 32m\n\
             taskmanager.memory.managed.size: 16m\ntaskmanager.memory.jvm-metaspace.size: 160m\ntaskmanager.memory.jvm-overhead.min: 64m\n\
             taskmanager.memory.jvm-overhead.max: 64m\nparallelism.default: 1\nweb.refresh-interval: 100\nenv.java.opts{all}: {options}\n"
        );
        std::fs::write(self.conf().join(name), crate::flink::overlay(&text, extra))
            .expect("a file");
        let log4j = "rootLogger.level = INFO\nrootLogger.appenderRef.out.ref = out\nappender.out.name = out\nappender.out.type = CONSOLE\nappender.out.layout.type = PatternLayout\nappender.out.layout.pattern = %d{yyyy-MM-dd HH:mm:ss.SSS} %p %c{2} %m%n\n";
        for file in ["log4j.properties", "log4j-session.properties"] {
            std::fs::write(self.conf().join(file), log4j).expect("a file");
        }
    }

    /// Flink's own client, with the program to follow.
    fn command(&self) -> Command {
        let mut command = java("256m");
        if submit::minor(self.release) < (1, 15) {
            let hosts = self.dir.join("hosts");
            command.arg(format!("-Djdk.net.hosts.file={}", hosts.display()));
        }
        let path = format!(
            "{}:{}:{}",
            jars::class_path(self.release),
            self.hadoop.0.display(),
            self.hadoop.1
        );
        command
            .args(OPENS)
            .args(&self.krb5_option)
            .arg(format!("-Djava.io.tmpdir={}", self.tmp().display()))
            .arg(format!(
                "-Dlog4j.configurationFile=file:{}/log4j.properties",
                self.conf().display()
            ))
            .args(["-cp", &path])
            .env("FLINK_CONF_DIR", self.conf())
            .env(
                "FLINK_LIB_DIR",
                jars::cache().join("flink").join(self.release),
            )
            .env("HADOOP_CONF_DIR", &self.hadoop.0)
            .env("HADOOP_USER_NAME", OWNER);
        command
    }

    /// Submits the job with a checkpoint each half second, and waits for its second one. Returns its id.
    pub(crate) fn submit(&self, yarn: &Yarn, name: &str) -> String {
        self.submit_with(yarn, name, &[])
    }

    /// The same job, which writes each value and its count to a file.
    pub(crate) fn submit_recording(&self, yarn: &Yarn, name: &str, record: &Path) -> String {
        let record = record.to_str().expect("UTF-8");
        self.submit_with(yarn, name, &["--record", record])
    }

    fn submit_with(&self, yarn: &Yarn, name: &str, options: &[&str]) -> String {
        let jar = self.job();
        let program = "org.apache.flink.client.cli.CliFrontend";
        let application = format!("-Dyarn.application.id={}", self.app);
        let run = [
            program,
            "run",
            "-d",
            "-t",
            "yarn-session",
            &application,
            "-c",
            "CheckpointingJob",
        ];
        let mut command = self.command();
        command.args(run).arg(jar).args([name, "500"]).args(options);
        let id = submit::job_id(&mut command);
        self.completes(yarn, &id, 1);
        id
    }

    /// The port of the REST API of the ApplicationMaster that leads, as YARN knows it.
    pub(crate) fn rest(&self, yarn: &Yarn) -> Option<u16> {
        let app = yarn.ask(&format!("/apps/{}", self.app))?;
        let address = app["app"]["amRPCAddress"].as_str()?;
        address.rsplit_once(':')?.1.parse().ok()
    }

    /// What the leader's REST API answers.
    pub(crate) fn ask(&self, yarn: &Yarn, path: &str) -> Option<Value> {
        match self.rest(yarn) {
            Some(port) => get(port, path),
            // YARN's ACLs hide the port from a caller who cannot log in.
            None if yarn.kerberos.is_some() => yarn.ask_through_proxy(&self.app, path),
            None => None,
        }
    }

    /// The newest checkpoint that a job has completed; 0 for none.
    pub(crate) fn newest(&self, yarn: &Yarn, job: &str) -> i64 {
        let told = self.ask(yarn, &format!("/jobs/{job}/checkpoints"));
        let told = told.unwrap_or_default();
        told["latest"]["completed"]["id"].as_i64().unwrap_or(0)
    }

    /// Waits until a job has completed a checkpoint after number `after`.
    pub(crate) fn completes(&self, yarn: &Yarn, job: &str, after: i64) -> i64 {
        wait("the next checkpoint", Duration::from_secs(120), || {
            Some(self.newest(yarn, job)).filter(|id| *id > after)
        })
    }
}
