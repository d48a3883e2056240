//! fctl reads a Flink session on a Kerberized YARN, and moves its leader.

use super::certificates::OTHER_CA;
use super::hadoop::{ADMIN, FLINK, Realm, STRANGER, VIEWER, WebPort, write_ssl_client};
use super::hadoop_operator::{Messages, Operator};
use super::hdfs_servers::{KerberizedHdfs, PRIVACY};
use super::kdc::{REALM, path_text};
use crate::fctl::Run;
use crate::jars;
use crate::machine::{Dir, get};
use crate::on_yarn::{MANY, restored};
use crate::yarn::{Kerberos, Yarn};
use crate::yarn_session::Session;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

const RELEASE: &str = "1.20.5";
const SWITCHOVER: [&str; 5] = ["leader", "switchover", "--yes", "--cool-down", "0s"];

/// A Flink session that logs in with a keytab, and runs one job.
struct FlinkOnYarn {
    session: Session,
    job_id: String,
    yarn: Yarn,
    realm: Arc<Realm>,
}

/// Whether YARN checks the rights of users (`yarn.acl.enable`).
#[derive(Clone, Copy, PartialEq, Eq)]
enum Acls {
    On,
    Off,
}

impl FlinkOnYarn {
    /// Starts a KDC, YARN and Flink, with all files on `file:///`.
    fn start(web_port: WebPort, acls: Acls, flink_options: &str) -> Self {
        let kerberos = Kerberos {
            realm: Arc::new(Realm::start("privacy", web_port)),
            hdfs: None,
        };
        Self::start_in(kerberos, acls, flink_options)
    }

    fn start_in(kerberos: Kerberos, acls: Acls, flink_options: &str) -> Self {
        let realm = Arc::clone(&kerberos.realm);
        let (keytab, has_acls) = (realm.server_keytab(), (acls == Acls::On).to_string());
        let manager = format!("yarn/_HOST@{REALM}");
        let node = format!("yarn/localhost@{REALM}");
        let site = [
            MANY,
            ("yarn.resourcemanager.principal", &manager),
            ("yarn.resourcemanager.keytab", &keytab),
            ("yarn.nodemanager.principal", &node),
            ("yarn.nodemanager.keytab", &keytab),
            ("yarn.http.policy", realm.web_port.policy()),
            ("yarn.acl.enable", &has_acls),
            ("yarn.admin.acl", ADMIN),
        ];
        let yarn = Yarn::start_kerberized(kerberos, &site);

        let options = format!(
            "{}yarn.application-attempts: 10\nyarn.view.acls: {VIEWER}\n{flink_options}",
            realm.flink_login()
        );
        let session = yarn.session(RELEASE, "orders", &options);
        let job_id = session.submit(&yarn, "orders");

        Self {
            session,
            job_id,
            yarn,
            realm,
        }
    }

    fn operator(&self) -> Operator<'_> {
        Operator::new(&self.realm, &self.session.conf(), &self.yarn.conf())
    }

    /// The number of the latest application attempt.
    fn attempt_number(&self) -> i64 {
        let attempt = self.session.attempt(&self.yarn);
        attempt["id"].as_i64().expect("a number")
    }

    /// Moves the leader, and checks the result with YARN and Flink. Returns the value of `--via`
    /// that fctl has used.
    fn switch_over(&self, operator: &Operator<'_>, args: &[&str]) -> String {
        operator.wait_for_success(&["status"]);
        let before = self.attempt_number();

        let run = operator.fctl(&[&SWITCHOVER[..], &["--format", "json"], args].concat());
        let moved = run.exits(0).json()["data"].clone();
        println!("via {}: {} ms", moved["via"], moved["total_ms"]);
        restored(&moved);

        assert_eq!(self.attempt_number(), before + 1);
        let latest = self.session.newest(&self.yarn, &self.job_id);
        self.session.completes(&self.yarn, &self.job_id, latest + 1);
        moved["via"].as_str().expect("a word").to_owned()
    }

    /// Runs a switchover that fctl must refuse before it changes anything. A dry run is refused
    /// too, so the refusal does not come from the request that would end the attempt.
    fn refused_switchover(&self, operator: &Operator<'_>, args: &[&str]) -> Run {
        let before = self.session.attempt(&self.yarn);
        let dry_run = operator.fctl(&[&SWITCHOVER[..], args, &["--dry-run"]].concat());
        dry_run.exits(4);
        let run = operator.fctl(&[&SWITCHOVER[..], args].concat()).exits(4);

        let after = self.session.attempt(&self.yarn);
        assert_eq!(after["id"], before["id"], "{run:#?}");
        assert_eq!(after["appAttemptState"], "RUNNING", "{run:#?}");
        run
    }

    /// Writes the site's own `yarn` command, and returns its path. Like the real one, it logs in
    /// with the ticket cache that `KRB5CCNAME` names.
    fn yarn_command(&self) -> String {
        let file = self.yarn.dir().join("yarn");
        let text = format!(
            "#!/bin/sh\nexec java -Xmx128m -XX:TieredStopAtLevel=1 {} -cp \"$HADOOP_CONF_DIR:{}\" \
             org.apache.hadoop.yarn.client.cli.ApplicationCLI \"$@\"\n",
            self.realm.kdc.java_option(),
            self.yarn.class_path()
        );
        std::fs::write(&file, text).expect("a file");
        std::fs::set_permissions(&file, std::fs::Permissions::from_mode(0o755)).expect("a mode");
        path_text(&file).to_owned()
    }
}

/// The commands that only read find the application, and agree with YARN.
fn reads_cluster(cluster: &FlinkOnYarn, operator: &Operator<'_>) {
    let status = operator.wait_for_success(&["status"]);
    println!("{}", status.stdout);
    assert!(status.stdout.starts_with("OK  "), "{status:#?}");

    let leader = operator.wait_for_success(&["leader", "status", "--format", "json"]);
    let data = &leader.json()["data"];
    let application = &data["yarn"]["application"];
    let attempts = application["attempts"].as_array();
    let latest = attempts.and_then(|attempts| attempts.last());
    let latest = latest.unwrap_or_else(|| panic!("no attempt in {data:#}"));
    let attempt_in_yarn = cluster.session.attempt(&cluster.yarn);
    assert_eq!(application["id"], cluster.session.app.as_str(), "{data:#}");
    assert_eq!(latest["container"], attempt_in_yarn["containerId"]);
    // Only Flink's REST API knows this.
    assert_eq!(data["task_managers"], 1, "{data:#}");

    let listed = operator.wait_for_success(&["cluster", "list"]);
    assert!(listed.stdout.contains(&cluster.session.app), "{listed:#?}");
    assert!(listed.stdout.contains("  YARN  OK\n"), "{listed:#?}");

    operator.wait_for_success(&["recovery", "check"]);
    operator.record_cluster();
}

#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run live"]
fn switchover_with_spnego() {
    let cluster = FlinkOnYarn::start(WebPort::Spnego, Acls::On, "");
    let operator = cluster.operator();
    reads_cluster(&cluster, &operator);

    // YARN itself lets every user with a ticket kill the container. Only fctl's check prevents it.
    let viewer = cluster.operator().with_keytab(VIEWER);
    let refused = cluster.refused_switchover(&viewer, &["--via", "rest"]);
    assert!(refused.stderr.contains("MODIFY_APP"), "{refused:#?}");

    assert_eq!(cluster.switch_over(&operator, &[]), "rest");
}

#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_way_to_reach_yarn() {
    let cluster = FlinkOnYarn::start(WebPort::Spnego, Acls::On, "");
    let yarn_command = cluster.yarn_command();
    let via_cli = ["--via", "cli", "--yarn-command", &yarn_command];

    let admin = cluster.operator().with_keytab(ADMIN);
    assert_eq!(cluster.switch_over(&admin, &["--via", "rest"]), "rest");

    let with_ticket = cluster.operator().with_ticket(ADMIN);
    let with_ticket = with_ticket.with_args(&["--ticket-cache"]);
    assert_eq!(cluster.switch_over(&with_ticket, &via_cli), "cli");

    // The operator has no ticket, so the `yarn` command needs the one that fctl got with Flink's
    // keytab.
    assert_eq!(cluster.switch_over(&cluster.operator(), &via_cli), "cli");
}

#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_refused_user_and_way() {
    let cluster = FlinkOnYarn::start(WebPort::Spnego, Acls::On, "");
    let yarn_command = cluster.yarn_command();
    let via_cli = ["--via", "cli", "--yarn-command", &yarn_command];
    let mut messages = Messages::default();
    cluster.operator().wait_for_success(&["status"]);

    let rpc = cluster.refused_switchover(&cluster.operator(), &["--via", "rpc"]);
    messages.add_error("--via rpc", &rpc);
    for other_way in ["--via rest", "--via cli"] {
        assert!(rpc.stderr.contains(other_way), "{rpc:#?}");
    }

    for user in [VIEWER, STRANGER] {
        let operator = cluster.operator().with_ticket(user);
        let operator = operator.with_args(&["--ticket-cache"]);
        for (way, args) in [("rest", &["--via", "rest"][..]), ("cli", &via_cli)] {
            let run = cluster.refused_switchover(&operator, args);
            messages.add_error(&format!("{user} with --via {way}"), &run);
            assert!(run.stderr.contains(user), "{run:#?}");
        }
        // --force is about the risks for the jobs. It gives no rights.
        cluster.refused_switchover(&operator, &["--force"]);
    }

    // YARN hides the containers from this user, but the status does not depend on them.
    let stranger = cluster.operator().with_keytab(STRANGER);
    stranger.wait_for_success(&["status"]);

    let no_ticket = cluster.operator().with_args(&["--ticket-cache"]);
    messages.add_error("status without a ticket", &no_ticket.fctl(&["status"]));

    messages.assert_matches("yarn-refusals.txt");
}

/// YARN's default. The web port shows everything to everybody, and accepts no change.
#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_way_without_spnego() {
    let cluster = FlinkOnYarn::start(WebPort::Open, Acls::Off, "");
    let operator = cluster.operator().with_ticket(FLINK);
    reads_cluster(&cluster, &operator);

    let mut messages = Messages::default();
    let rest = cluster.refused_switchover(&operator, &["--via", "rest"]);
    messages.add_error("--via rest", &rest);
    assert!(rest.stderr.contains("--via cli"), "{rest:#?}");

    let yarn_command = cluster.yarn_command();
    let via_cli = ["--via", "cli", "--yarn-command", &yarn_command];
    assert_eq!(cluster.switch_over(&operator, &via_cli), "cli");
    messages.assert_matches("yarn-without-spnego.txt");
}

/// Without SPNEGO every caller is `dr.who`, to whom YARN's ACLs do not show the attempts. So fctl
/// cannot know which attempt leads, and says why.
#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_attempt_is_hidden_without_spnego() {
    let cluster = FlinkOnYarn::start(WebPort::Open, Acls::On, "");
    let operator = cluster.operator().with_ticket(FLINK);
    operator.wait_for_success(&["status"]);

    let yarn_command = cluster.yarn_command();
    let via_cli = ["--via", "cli", "--yarn-command", &yarn_command];
    let run = operator.fctl(&[&SWITCHOVER[..], &via_cli].concat());
    let mut messages = Messages::default();
    messages.add_error("--via cli", &run);

    assert!(run.stderr.contains("SPNEGO"), "{run:#?}");
    run.exits(4);
    assert_eq!(cluster.attempt_number(), 1);
    messages.assert_matches("yarn-hidden-attempts.txt");
}

/// As on MapReduce Service: Flink's files are in a Kerberized HDFS, and all web ports use HTTPS.
#[test]
#[ignore = "needs a KDC, HDFS, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_command_with_https_and_hdfs() {
    let hdfs = KerberizedHdfs::start(PRIVACY);
    let kerberos = Kerberos {
        realm: Arc::clone(&hdfs.realm),
        hdfs: Some(hdfs),
    };
    let mut cluster = FlinkOnYarn::start_in(kerberos, Acls::On, "");
    reads_cluster(&cluster, &cluster.operator());

    let active = cluster.yarn.active().expect("an active ResourceManager");
    cluster.yarn.stop_manager(active, "TERM");
    cluster.yarn.start_manager(active);
    cluster.yarn.serves();
    let operator = cluster.operator();
    assert_eq!(cluster.switch_over(&operator, &[]), "rest");

    let mut messages = Messages::default();
    write_ssl_client(&operator.hadoop_conf(), OTHER_CA);
    let status = operator.fctl(&["status"]);
    messages.add_lines(
        "ssl-client.xml trusts another authority",
        &status,
        "certificate",
    );
    let output = format!("{}{}", status.stdout, status.stderr);
    assert!(
        output.contains("ssl.client.truststore.location"),
        "{status:#?}"
    );
    messages.assert_matches("yarn-https.txt");
}

#[test]
#[ignore = "needs a KDC, YARN, Flink and ZooKeeper: tests/run secure"]
fn every_command_through_the_proxy() {
    let dir = Dir::new("only-through-proxy");
    let (jar, marker) = (dir.path().join("filter.jar"), dir.path().join("marker"));
    build_proxy_filter(&jar);
    let options = format!(
        "yarn.ship-files: {}\ntest.only-through-proxy: {}\n",
        jar.display(),
        marker.display()
    );
    let cluster = FlinkOnYarn::start(WebPort::Spnego, Acls::On, &options);

    let rest_port = cluster.session.rest(&cluster.yarn).expect("a port");
    std::fs::write(&marker, "").expect("a file");
    assert_eq!(get(rest_port, "/overview"), None, "Flink still answers");

    let operator = cluster.operator();
    reads_cluster(&cluster, &operator);
    let run = operator.fctl(&[&SWITCHOVER[..], &["--format", "json"]].concat());
    restored(&run.exits(0).json()["data"]);
    assert_eq!(cluster.attempt_number(), 2);
}

/// Packs `OnlyThroughProxy.java` into a jar in which Flink's REST server finds it.
fn build_proxy_filter(jar: &Path) {
    let classes = jar.with_extension("classes");
    let services = classes.join("META-INF/services");
    std::fs::create_dir_all(&services).expect("a directory");
    let interface = "org.apache.flink.runtime.io.network.netty.InboundChannelHandlerFactory";
    std::fs::write(services.join(interface), "OnlyThroughProxy\n").expect("a file");

    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/live/secure");
    let mut compile = Command::new("javac");
    compile.args(["-nowarn", "-proc:none", "-cp", &jars::class_path(RELEASE)]);
    compile.args(["-d", path_text(&classes)]);
    compile.arg(sources.join("OnlyThroughProxy.java"));
    let mut pack = Command::new("jar");
    pack.args(["cf", path_text(jar), "-C", path_text(&classes), "."]);

    for mut command in [compile, pack] {
        let output = command.output().expect("the program runs");
        assert!(output.status.success(), "{output:?}");
    }
}
