//! A real KDC and a NameNode that wants tickets.

use crate::fctl::run as fctl;
use crate::hdfs::Hdfs;
use crate::jars;
use crate::machine::{OPENS, Process, java, port, wait};
use crate::secure::kdc::{Kdc, REALM};
use crate::sites::{LOG4J, at, properties};
use std::net::TcpStream;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

const NAMENODE: &str = "org.apache.hadoop.hdfs.server.namenode.NameNode";
/// What a ticket lives. A busy machine needs half of this to start a JVM.
const LIFE: &str = "20s";

/// Both servers; they end with this value.
struct Realm {
    _namenode: Process,
    kdc: Kdc,
    /// `hdfs://localhost:PORT`.
    hdfs: String,
}

impl Realm {
    fn start() -> Self {
        let kdc = Kdc::start_with(REALM, &["clockskew = 1"]);
        let home = kdc.dir();
        let principals = ["hdfs/localhost", "HTTP/localhost", "flink"];
        kdc.new_keytab("keytab", &principals);
        for name in principals {
            kdc.limit_ticket_life(name, LIFE);
        }

        let namenode = port();
        let hdfs = format!("hdfs://localhost:{namenode}");
        configure(home, &hdfs);
        let mut formatting = server(&kdc);
        let formatted = formatting.args(["-format", "-nonInteractive"]).output();
        let formatted = formatted.expect("java runs");
        let said = String::from_utf8_lossy(&formatted.stderr).into_owned();
        assert!(formatted.status.success(), "namenode -format: {said}");
        let serving = Process::start(&mut server(&kdc), home.join("nn.log"));
        wait("the NameNode", Duration::from_secs(60), || {
            TcpStream::connect(("127.0.0.1", namenode)).ok()
        });
        Self {
            _namenode: serving,
            kdc,
            hdfs,
        }
    }

    /// Logs in with Flink's classes and asks HDFS again and again; the configuration is in the directory of this name.
    fn login(&self, name: &str, login: &str) -> Process {
        let home = self.kdc.dir();
        let conf = home.join(format!("conf-{name}"));
        std::fs::create_dir_all(&conf).expect("a directory");
        for file in ["core-site.xml", "hdfs-site.xml"] {
            std::fs::copy(home.join("conf").join(file), conf.join(file)).expect("a copy");
        }
        let text = format!("state.checkpoints.dir: {}/checkpoints\n{login}", self.hdfs);
        std::fs::write(conf.join("flink-conf.yaml"), text).expect("a file");
        let jars = format!("{}:{}", jars::class_path("1.20.5"), Hdfs::class_path());
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/Login.java");
        let mut java = java("192m");
        java.args(OPENS)
            .arg(self.kdc.java_option())
            .args(["-cp", &format!("{}:{jars}", conf.display())])
            .arg(source)
            .arg(&conf)
            .arg(format!("{}/", self.hdfs))
            .env("KRB5CCNAME", home.join("ticket"))
            .env("HADOOP_CONF_DIR", &conf);
        Process::start(&mut java, home.join(format!("{name}.log")))
    }

    /// The rules that `fctl validate` finds in the configuration of a login.
    fn found(&self, name: &str) -> Vec<String> {
        let conf = self.kdc.dir().join(format!("conf-{name}"));
        let conf = conf.to_str().expect("UTF-8");
        fctl(&["validate", "--format", "json", conf]).rules()
    }
}

/// The configuration of the NameNode and of its clients.
fn configure(home: &Path, hdfs: &str) {
    let text = str::to_owned;
    let keytab = home.join("keytab").display().to_string();
    let own = |path: &str| format!("file://{}/{path}", home.display());
    let core = [
        ("fs.defaultFS", text(hdfs)),
        ("hadoop.security.authentication", text("kerberos")),
        ("hadoop.security.authorization", text("true")),
        // Each question is a login.
        ("ipc.client.connection.maxidletime", text("100")),
        ("hadoop.kerberos.min.seconds.before.relogin", text("1")),
    ];
    let site = [
        ("dfs.namenode.rpc-address", text(&hdfs["hdfs://".len()..])),
        ("dfs.namenode.http-address", at(port())),
        ("dfs.namenode.name.dir", own("names")),
        ("dfs.block.access.token.enable", text("true")),
        ("dfs.namenode.kerberos.principal", text("hdfs/localhost")),
        ("dfs.namenode.keytab.file", keytab.clone()),
        (
            "dfs.web.authentication.kerberos.principal",
            text("HTTP/localhost"),
        ),
        ("dfs.web.authentication.kerberos.keytab", keytab),
    ];
    let conf = home.join("conf");
    for pages in ["hdfs", "static"] {
        let path = conf.join("webapps").join(pages).join("WEB-INF");
        std::fs::create_dir_all(path).expect("a directory");
    }
    std::fs::write(conf.join("core-site.xml"), properties(&core)).expect("a file");
    std::fs::write(conf.join("hdfs-site.xml"), properties(&site)).expect("a file");
    std::fs::write(conf.join("log4j.properties"), LOG4J).expect("a file");
}

fn server(kdc: &Kdc) -> Command {
    let home = kdc.dir();
    let path = format!("{}/conf:{}", home.display(), Hdfs::class_path());
    let mut command = java("192m");
    command
        .arg(kdc.java_option())
        .arg(format!("-Dhadoop.home.dir={}", home.display()))
        .args(["-cp", &path, NAMENODE]);
    command
}

#[test]
#[ignore = "needs Flink, Hadoop and a KDC: tests/run live"]
fn without_a_keytab_flink_loses_hdfs_when_the_ticket_ends() {
    let realm = Realm::start();
    let home = realm.kdc.dir();
    let keytab = home.join("keytab");
    let keytab = keytab.to_str().expect("UTF-8");
    let by_keytab = realm.login(
        "keytab",
        &format!(
            "security.kerberos.login.keytab: {keytab}\nsecurity.kerberos.login.principal: flink\n"
        ),
    );
    let answers = |of: &Process| {
        let log = of.log();
        log.lines().filter(|line| *line == "-").count()
    };
    // If the JVM is slower than that, the ticket has ended before the first question.
    let mut logins = (0..5).map(|_| {
        realm.kdc.kinit("ticket", Path::new(keytab), "flink");
        let _ = std::fs::remove_file(home.join("ticket.log"));
        let by_ticket = realm.login("ticket", "");
        let has_answer = wait("an answer", Duration::from_secs(120), || {
            // The second text means that the ticket had ended even before the login.
            let log = by_ticket.log();
            let is_late =
                log.contains("KerberosAuthException") || log.contains("Client cannot authenticate");
            (answers(&by_ticket) > 0 || is_late).then(|| answers(&by_ticket) > 0)
        });
        (by_ticket, has_answer)
    });
    let (by_ticket, _) = logins
        .find(|(_, has_answer)| *has_answer)
        .expect("a login in time");
    wait("the end of the ticket", Duration::from_secs(60), || {
        let log = by_ticket.log();
        log.contains("KerberosAuthException").then_some(())
    });
    // Its own first ticket was the older one.
    let before = answers(&by_keytab);
    wait("further answers", Duration::from_secs(30), || {
        (answers(&by_keytab) > before + 2).then_some(())
    });
    assert!(realm.found("ticket").contains(&"SE005".to_owned()));
    assert!(!realm.found("keytab").contains(&"SE005".to_owned()));
}
