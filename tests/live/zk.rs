//! Real ZooKeeper servers, one or three.

use crate::jars;
use crate::machine::{Dir, Process, ask, java, port, wait};
use std::fmt::Write as _;
use std::io::Write as _;
use std::process::{Command, Stdio};
use std::time::Duration;

/// Further lines of zoo.cfg that start like this are also given to the JVM.
const JVM_PROPERTIES: [&str; 3] = ["readonlymode.", "jdk.", "java.security."];

/// A server, and what it was started with.
#[derive(Debug)]
pub(crate) struct Server {
    pub(crate) port: u16,
    process: Option<Process>,
    id: usize,
}

/// An ensemble of one or three servers.
#[derive(Debug)]
pub(crate) struct Ensemble {
    pub(crate) servers: Vec<Server>,
    pub(crate) version: String,
    dir: Dir,
    peers: Vec<(u16, u16)>,
    extra: String,
    /// `participant` or `observer` for each server, if the server lines name client addresses.
    roles: Vec<&'static str>,
}

/// With this as its further lines, a server has no list of allowed commands.
pub(crate) const DEFAULT_COMMANDS: &str = "# default commands";

impl Ensemble {
    /// One server of a release.
    pub(crate) fn single(version: &str) -> Self {
        Self::start(version, 1, "")
    }

    /// One server for a test that starts it again while clients keep their sessions.
    ///
    /// It is a quorum of one. A standalone server accepts connections before it has a database, fails to close them, and
    /// never answers. The client then waits until its session is lost.
    pub(crate) fn restartable(extra: &str) -> Self {
        let (quorum, election) = (port(), port());
        let member = format!("standaloneEnabled=false\nserver.1=127.0.0.1:{quorum}:{election}");
        Self::start("3.8.4", 1, &format!("{member}\n{extra}"))
    }

    /// `count` servers, with further lines of zoo.cfg.
    pub(crate) fn start(version: &str, count: usize, extra: &str) -> Self {
        Self::of(version, count, extra, Vec::new())
    }

    /// One server for each role. `/zookeeper/config` names their client addresses, as in the documentation and the
    /// container image of ZooKeeper: `server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181`.
    pub(crate) fn with_client_addresses(version: &str, roles: &[&'static str]) -> Self {
        Self::of(version, roles.len(), "", roles.to_vec())
    }

    fn of(version: &str, count: usize, extra: &str, roles: Vec<&'static str>) -> Self {
        let mut ensemble = Self {
            roles,
            servers: (1..=count)
                .map(|id| Server {
                    port: port(),
                    process: None,
                    id,
                })
                .collect(),
            version: version.to_owned(),
            dir: Dir::new("zookeeper"),
            peers: (0..count).map(|_| (port(), port())).collect(),
            extra: extra.to_owned(),
        };
        for index in 0..count {
            ensemble.launch(index);
        }
        for index in 0..count {
            ensemble.ready(index);
        }
        ensemble
    }

    /// The lines of zoo.cfg that do not depend on the other servers.
    fn own_config(&self, home: &std::path::Path, port: &str) -> String {
        let commands = if self.extra == DEFAULT_COMMANDS {
            ""
        } else {
            "4lw.commands.whitelist=srvr,cons\n"
        };

        format!(
            "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir={}\nadmin.enableServer=false\n{commands}\
             maxClientCnxns=0\nminSessionTimeout=2000\nmaxSessionTimeout=60000\n{}\n",
            home.display(),
            self.extra.replace("@PORT@", port)
        )
    }

    /// Starts one server (again).
    pub(crate) fn launch(&mut self, index: usize) {
        let count = self.servers.len();
        let server = &self.servers[index];
        let home = self.dir.path().join(server.id.to_string());
        std::fs::create_dir_all(&home).expect("a directory");
        std::fs::write(home.join("myid"), server.id.to_string()).expect("a file");
        let port = server.port.to_string();
        let mut config = self.own_config(&home, &port);
        if !self.roles.is_empty() {
            let _ = writeln!(config, "standaloneEnabled=false");
            let servers = self.servers.iter().zip(&self.peers).zip(&self.roles);
            for ((other, (quorum, election)), role) in servers {
                let (id, port) = (other.id, other.port);
                let _ = writeln!(
                    config,
                    "server.{id}=127.0.0.1:{quorum}:{election}:{role};127.0.0.1:{port}"
                );
            }
        } else if !self.extra.contains("@PORT@") {
            let _ = writeln!(config, "clientPort={port}\nclientPortAddress=127.0.0.1");
        }
        if count > 1 && self.roles.is_empty() {
            for (other, (quorum, election)) in self.servers.iter().zip(&self.peers) {
                let _ = writeln!(config, "server.{}=127.0.0.1:{quorum}:{election}", other.id);
            }
        }
        let file = home.join("zoo.cfg");
        std::fs::write(&file, config).expect("a file");
        // 3.4 and 3.5 log through log4j, later ones through logback.
        let log4j = home.join("log4j.properties");
        let text = "log4j.rootLogger=WARN, out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\nlog4j.appender.out.layout=org.apache.log4j.PatternLayout\nlog4j.appender.out.layout.ConversionPattern=%d %p %c %m%n\n";
        std::fs::write(&log4j, text).expect("a file");
        let logback = home.join("logback.xml");
        let text = "<configuration><appender name=\"out\" class=\"ch.qos.logback.core.ConsoleAppender\"><encoder><pattern>%d %p %c %m%n</pattern></encoder></appender><root level=\"WARN\"><appender-ref ref=\"out\"/></root></configuration>";
        std::fs::write(&logback, text).expect("a file");
        let mut command = java("256m");
        command
            .arg(format!("-Dlog4j.configuration=file:{}", log4j.display()))
            .arg(format!("-Dlogback.configurationFile={}", logback.display()))
            .args([
                "-Dzookeeper.admin.enableServer=false",
                "-Dzookeeper.extendedTypesEnabled=true",
            ])
            // Read as a property of the system only.
            .args(
                self.extra
                    .lines()
                    .filter(|line| JVM_PROPERTIES.iter().any(|start| line.starts_with(start)))
                    .map(|line| format!("-D{line}")),
            )
            .args([
                "-cp",
                &jars::class_path_of("zookeeper", &self.version),
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            ])
            .arg(&file);
        let log = home.join("log");
        self.servers[index].process = Some(Process::start(&mut command, log));
    }

    /// A second ensemble with the data of this one, as a migration leaves it behind. Both go on from there.
    pub(crate) fn copy(&mut self) -> Self {
        self.kill(0);
        let mut copy = Self {
            servers: vec![Server {
                port: port(),
                process: None,
                id: self.servers[0].id,
            }],
            version: self.version.clone(),
            dir: Dir::new("zookeeper-copy"),
            peers: vec![(port(), port())],
            extra: self.extra.clone(),
            roles: self.roles.clone(),
        };
        let home = self.dir.path().join(self.servers[0].id.to_string());
        let mut copying = Command::new("cp");
        copying.arg("-r").arg(home).arg(copy.dir.path());
        assert!(copying.status().expect("cp runs").success());
        for ensemble in [self, &mut copy] {
            ensemble.launch(0);
            ensemble.ready(0);
        }
        copy
    }

    /// Waits until a server serves: an open port is not enough.
    pub(crate) fn ready(&mut self, index: usize) {
        let server = &mut self.servers[index];
        let (port, id) = (server.port, server.id);
        let process = server.process.as_mut().expect("it was started");
        let mut lines = self.extra.lines();
        let key_store = lines.find_map(|line| line.strip_prefix("ssl.keyStore.location="));
        wait(
            &format!("ZooKeeper {} number {id}", self.version),
            Duration::from_secs(60),
            || {
                assert!(process.lives(), "ZooKeeper ended:\n{}", process.log());
                let answer = match key_store {
                    Some(pem_file) => srvr_over_tls(port, pem_file),
                    None => ask(port, b"srvr")?,
                };
                String::from_utf8_lossy(&answer)
                    .contains("Mode:")
                    .then_some(())
            },
        );
    }

    /// Waits until all servers but these serve.
    pub(crate) fn serving_without(&mut self, gone: &[usize]) {
        for index in (0..self.servers.len()).filter(|i| !gone.contains(i)) {
            self.ready(index);
        }
    }

    /// Ends one server at once.
    pub(crate) fn kill(&mut self, index: usize) {
        if let Some(process) = &mut self.servers[index].process {
            process.kill();
        }
    }

    /// Stops (`STOP`) or continues (`CONT`) one server: it hangs, its port stays open.
    pub(crate) fn signal(&self, index: usize, name: &str) {
        if let Some(process) = &self.servers[index].process {
            process.signal(name);
        }
    }

    /// `127.0.0.1:p1,127.0.0.1:p2`.
    pub(crate) fn quorum(&self) -> String {
        let members: Vec<String> = self
            .servers
            .iter()
            .map(|s| format!("127.0.0.1:{}", s.port))
            .collect();
        members.join(",")
    }

    /// The transactions in a server's log files as the server's own formatter prints them, sessions left out.
    pub(crate) fn transactions(&self, index: usize) -> Vec<String> {
        let home = self
            .dir
            .path()
            .join(self.servers[index].id.to_string())
            .join("version-2");
        let mut logs: Vec<_> = std::fs::read_dir(home)
            .expect("a data directory")
            .map(|entry| entry.expect("an entry").path())
            .filter(|path| {
                path.file_name()
                    .is_some_and(|n| n.to_string_lossy().starts_with("log."))
            })
            .collect();
        logs.sort();
        let mut lines = Vec::new();
        for log in logs {
            let output = java("64m")
                .args([
                    "-cp",
                    &jars::class_path_of("zookeeper", &self.version),
                    "org.apache.zookeeper.server.persistence.TxnLogToolkit",
                ])
                .arg(&log)
                .output()
                .expect("java runs");
            let text = String::from_utf8_lossy(&output.stdout).into_owned();
            assert!(text.contains("ZooKeeper Transactional Log File"), "{text}");
            let is_entry = |l: &&str| l.contains(" zxid 0x");
            let about_sessions =
                |l: &&str| l.contains("createSession") || l.contains("closeSession");
            lines.extend(
                text.lines()
                    .filter(is_entry)
                    .filter(|l| !about_sessions(l))
                    .map(str::to_owned),
            );
        }
        lines
    }
}

/// Sends `srvr` to a TLS port, with the server's own key and certificate as those of the client.
fn srvr_over_tls(port: u16, pem_file: &str) -> Vec<u8> {
    let mut client = Command::new("timeout")
        .args(["10", "openssl", "s_client", "-quiet", "-cert", pem_file])
        .args(["-connect", &format!("127.0.0.1:{port}")])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .expect("openssl runs");
    // OpenSSL has already exited if the port is not open yet.
    let _ = client.stdin.take().expect("a pipe").write_all(b"srvr");
    client.wait_with_output().expect("openssl exits").stdout
}
