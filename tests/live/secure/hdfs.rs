//! fctl reads and cleans the HA data that a real Flink keeps in a Kerberized HDFS.

use super::certificates::OTHER_CA;
use super::hadoop::{ADMIN, FLINK, STRANGER, write_ssl_client};
use super::hadoop_operator::{Messages, Operator};
use super::hdfs_servers::{KerberizedHdfs, PRIVACY, Protection};
use super::kdc::path_text;
use crate::flink::{Cluster, Hadoop, Setup};
use crate::hdfs::{Hdfs, OWNER};
use crate::machine::{get, wait};
use crate::zk::Ensemble;
use serde_json::Value;
use std::time::Duration;

/// Where Flink keeps the HA data of the cluster.
const HA_DIRECTORY: &str = "/flink/ha/orders";

const CLEAN: [&str; 4] = ["recovery", "clean", "--apply", "--yes"];

/// A Flink cluster that logs in with a keytab, and runs one job.
struct FlinkOnHdfs {
    flink: Cluster,
    job_id: String,
    _zookeeper: Ensemble,
    hdfs: KerberizedHdfs,
}

impl FlinkOnHdfs {
    fn start(protection: Protection) -> Self {
        let zookeeper = Ensemble::start("3.8.4", 1, "tickTime=1000");
        let hdfs = KerberizedHdfs::start(protection);
        let extra = format!(
            "{}env.java.opts.all: {}\nexecution.checkpointing.num-retained: 3\n\
             execution.checkpointing.data-inline-threshold: 0\nheartbeat.interval: 500 ms\n",
            hdfs.realm.flink_login(),
            hdfs.realm.kdc.java_option()
        );
        let setup = Setup {
            extra,
            storage: Some(format!("{}/flink/ha", hdfs.uri)),
            checkpoints: Some(format!("{}/flink/checkpoints", hdfs.uri)),
            hadoop: Some(Hadoop {
                conf: hdfs.conf(),
                class_path: Hdfs::class_path(),
                user: OWNER,
            }),
            ..Setup::default()
        };

        let mut flink = Cluster::new("1.20.5", &zookeeper.quorum(), ("/flink", "/orders"), setup);
        flink.manager(0);
        flink.start_worker();
        flink.answers(0);
        let job_id = flink.submit("orders");

        Self {
            flink,
            job_id,
            _zookeeper: zookeeper,
            hdfs,
        }
    }

    fn operator(&self) -> Operator<'_> {
        let flink_conf = self.flink.conf("jm0", self.flink.rest[0]);
        Operator::new(&self.hdfs.realm, &flink_conf, &self.hdfs.conf())
    }

    /// Creates an old file that no pointer names, and returns its path.
    fn create_unreferenced_file(&self) -> String {
        let file = format!("{HA_DIRECTORY}/completedCheckpoint0123456789ab");
        self.hdfs
            .dfs(FLINK, &["-touch", "-t", "20200101:000000", &file]);
        file
    }

    /// Kills Flink, so that the HA data no longer changes, and waits for the end of its ZooKeeper
    /// session. Returns the latest checkpoint that Flink reported before.
    fn crash(&mut self) -> i64 {
        let checkpoint = self.flink.completes(&self.job_id, 0);

        // The job has to stop first. A JobManager that is killed in the middle of a checkpoint
        // leaves a new file without a pointer, and `recovery clean` then suspects another writer.
        self.flink.kill_workers();
        wait("the failure of the job", Duration::from_secs(90), || {
            let job = get(self.flink.rest[0], &format!("/jobs/{}", self.job_id))?;
            (job["timestamps"]["RESTARTING"].as_i64()? > 0).then_some(())
        });
        self.flink.kill(0);

        self.operator().wait_for(&["leader", "status"], |run| {
            run.stdout.starts_with("NO LEADER")
        });
        checkpoint
    }
}

/// The JSON report of `recovery check --deep`, which reads from the DataNode.
fn check_deeply(operator: &Operator<'_>) -> Value {
    let run = operator.fctl(&["recovery", "check", "--deep", "--format", "json"]);
    assert!(run.code <= 1, "{run:#?}");
    run.json()
}

/// The commands that only read work with Flink's configuration and `HADOOP_CONF_DIR` alone.
fn reads_running_cluster(cluster: &FlinkOnHdfs) {
    let operator = cluster.operator();
    // A second JobManager would only cost time. Any problem with HDFS would be a second line.
    operator.wait_for(&["status"], |run| {
        run.stdout.starts_with("NO STANDBY") && run.stdout.lines().count() == 1
    });

    let recorded = operator.record_cluster();
    let from_file = ["recovery", "check", "--format", "json", "--from"];
    let report = operator.fctl(&[&from_file[..], &[path_text(&recorded)]].concat());
    let forecast = &report.json()["data"]["takeover"][0];
    assert_eq!(forecast["outcome"], "restores", "{report:#?}");
}

/// After a crash, `recovery check` and `recovery latest` name the same, latest checkpoint.
fn finds_latest_checkpoint(cluster: &FlinkOnHdfs, reported: i64) {
    let operator = cluster.operator();
    let report = check_deeply(&operator);
    let forecast = &report["data"]["takeover"][0];
    assert_eq!(forecast["job"], cluster.job_id.as_str(), "{report:#}");
    assert_eq!(forecast["outcome"], "restores", "{report:#}");
    let restored = forecast["checkpoint"].as_i64().expect("a checkpoint");
    assert!(restored >= reported, "{restored} is older than {reported}");

    let latest = operator.fctl(&["recovery", "latest", "--format", "json"]);
    let latest = latest.exits(0).json();
    let path = latest["data"][0]["latest"]["path"].as_str();
    let prefix = format!(
        "{}/flink/checkpoints/{}/chk-",
        cluster.hdfs.uri, cluster.job_id
    );
    let number = path.and_then(|path| path.strip_prefix(&prefix)?.parse::<i64>().ok());
    // Flink may have crashed between writing a checkpoint and its pointer.
    assert!(
        number.is_some_and(|number| (restored..=restored + 1).contains(&number)),
        "{latest:#}"
    );
}

/// `recovery clean` moves an unreferenced file to the trash of Flink's user, and keeps the rest.
fn cleans_unreferenced_file(cluster: &FlinkOnHdfs) {
    let (hdfs, operator) = (&cluster.hdfs, cluster.operator());
    let file = cluster.create_unreferenced_file();

    operator.fctl(&CLEAN).exits(0);

    assert!(!hdfs.exists(&file));
    assert!(hdfs.exists(&format!("/user/{OWNER}/.Trash/Current{file}")));
    let report = check_deeply(&operator);
    let forecast = &report["data"]["takeover"][0];
    assert_eq!(forecast["outcome"], "restores", "{report:#}");
}

/// Only the NameNode's web port knows the safe mode, so this needs SPNEGO and HTTPS.
fn reports_safe_mode(cluster: &FlinkOnHdfs) {
    let report = check_deeply(&cluster.operator());
    assert_eq!(report["data"]["safe_mode"], false, "{report:#}");

    cluster.hdfs.dfsadmin(&["-safemode", "enter"]);
    let check = ["recovery", "check", "--format", "json"];
    let run = cluster.operator().fctl(&check).exits(1);
    assert_eq!(run.json()["data"]["safe_mode"], true, "{run:#?}");
    assert!(run.rules().contains(&"ST006".to_owned()), "{run:#?}");
}

fn all_commands_work(protection: Protection) {
    let mut cluster = FlinkOnHdfs::start(protection);
    reads_running_cluster(&cluster);

    let reported = cluster.crash();
    finds_latest_checkpoint(&cluster, reported);
    cleans_unreferenced_file(&cluster);
    reports_safe_mode(&cluster);
}

#[test]
#[ignore = "needs a KDC, HDFS, Flink and ZooKeeper: tests/run live"]
fn privacy() {
    all_commands_work(PRIVACY);
}

#[test]
#[ignore = "needs a KDC, HDFS, Flink and ZooKeeper: tests/run secure"]
fn every_command_with_authentication() {
    all_commands_work(Protection {
        level: "authentication",
        ..PRIVACY
    });
}

#[test]
#[ignore = "needs a KDC, HDFS, Flink and ZooKeeper: tests/run secure"]
fn every_command_with_integrity() {
    all_commands_work(Protection {
        level: "integrity",
        ..PRIVACY
    });
}

#[test]
#[ignore = "needs a KDC, HDFS, Flink and ZooKeeper: tests/run secure"]
fn every_command_with_encrypted_data_transfer() {
    all_commands_work(Protection {
        encrypts_data_transfer: true,
        ..PRIVACY
    });
}

/// An operator whose copy of Flink's configuration names no keytab.
fn without_keytab(cluster: &FlinkOnHdfs) -> Operator<'_> {
    let operator = cluster.operator();
    operator.without_lines("flink/flink-conf.yaml", "security.kerberos.login.")
}

#[test]
#[ignore = "needs a KDC, HDFS, Flink and ZooKeeper: tests/run secure"]
fn every_login_and_its_errors() {
    let mut cluster = FlinkOnHdfs::start(PRIVACY);
    cluster.crash();

    let accepted = [
        without_keytab(&cluster).with_ticket(FLINK),
        cluster.operator().with_keytab(ADMIN),
        (cluster.operator().with_ticket(ADMIN)).with_args(&["--ticket-cache"]),
        // Flink's keytab comes before a ticket that the operator happens to have.
        cluster.operator().with_ticket(STRANGER),
    ];
    for operator in accepted {
        let report = check_deeply(&operator);
        let forecast = &report["data"]["takeover"][0];
        assert_eq!(forecast["outcome"], "restores", "{operator:?}: {report:#}");
    }

    let mut messages = Messages::default();
    add_login_errors(&cluster, &mut messages);
    add_data_transfer_error(&cluster, &mut messages);
    add_denied_removal(&cluster, &mut messages);
    add_web_port_errors(&cluster, &mut messages);
    messages.assert_matches("hdfs.txt");
}

fn add_login_errors(cluster: &FlinkOnHdfs, messages: &mut Messages) {
    let new = || cluster.operator();
    let refused = [
        ("no keytab and no ticket", without_keytab(cluster)),
        (
            "--ticket-cache without a ticket",
            new().with_args(&["--ticket-cache"]),
        ),
        (
            "the keytab of a user without rights",
            new().with_keytab(STRANGER),
        ),
        (
            "the ticket of a user without rights",
            new().with_ticket(STRANGER).with_args(&["--ticket-cache"]),
        ),
        (
            "core-site.xml does not enable Kerberos",
            new().without_lines("hadoop/core-site.xml", "hadoop.security.authentication"),
        ),
    ];

    for (situation, operator) in refused {
        let run = operator.fctl(&["recovery", "check", "--deep"]);
        messages.add_error(situation, &run);
        run.exits(3);
    }
}

/// Without `dfs.data.transfer.protection`, fctl can list files but cannot read them. It must not
/// report such files as damaged.
fn add_data_transfer_error(cluster: &FlinkOnHdfs, messages: &mut Messages) {
    let property = "dfs.data.transfer.protection";
    let operator = cluster
        .operator()
        .without_lines("hadoop/hdfs-site.xml", property);
    let report = check_deeply(&operator);
    let forecast = &report["data"]["takeover"][0];
    assert_eq!(forecast["outcome"], "unknown", "{report:#}");

    let run = operator.fctl(&["recovery", "check", "--deep"]);
    let headline = run.stdout.lines().next().unwrap_or_default();
    assert!(headline.contains(property), "{run:#?}");
    // The text before the reason has random names of files.
    let reason = headline.rsplit("cannot be read: ").next().expect("a text");
    messages.add(&format!("hdfs-site.xml lacks {property}"), &run, reason);
}

/// A user who may read the HA data, but not change it, removes nothing.
fn add_denied_removal(cluster: &FlinkOnHdfs, messages: &mut Messages) {
    let hdfs = &cluster.hdfs;
    cluster.create_unreferenced_file();
    hdfs.dfs(FLINK, &["-chmod", "755", "/flink"]);
    let names_before = hdfs.names_in(HA_DIRECTORY);

    let operator = cluster.operator().with_keytab(STRANGER);
    let run = operator.fctl(&CLEAN);

    messages.add_lines("a user who may only read removes a file", &run, STRANGER);
    assert_ne!(run.code, 0, "{run:#?}");
    assert_eq!(hdfs.names_in(HA_DIRECTORY), names_before);
}

/// If fctl cannot trust the NameNode's web port, it says why the safe mode is unknown.
fn add_web_port_errors(cluster: &FlinkOnHdfs, messages: &mut Messages) {
    cluster.hdfs.dfsadmin(&["-safemode", "enter"]);

    let other_authority = cluster.operator();
    write_ssl_client(&other_authority.hadoop_conf(), OTHER_CA);
    let no_trust_store = cluster.operator();
    std::fs::remove_file(no_trust_store.hadoop_conf().join("ssl-client.xml")).expect("removed");

    for (situation, operator) in [
        ("ssl-client.xml trusts another authority", other_authority),
        ("there is no ssl-client.xml", no_trust_store),
    ] {
        let report = check_deeply(&operator);
        assert_eq!(report["data"]["safe_mode"], Value::Null, "{report:#}");
        let run = operator.fctl(&["recovery", "check"]);
        messages.add_lines(situation, &run, "certificate");
        let output = format!("{}{}", run.stdout, run.stderr);
        assert!(
            output.contains("ssl.client.truststore.location"),
            "{run:#?}"
        );
    }
}
