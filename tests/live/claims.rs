//! What rules say of a configuration, seen on the cluster that it makes.

use crate::fctl::run;
use crate::flink::{Cluster, Setup};
use crate::machine::{Dir, Process, ask, get, port, runs_in_its_own_network, wait};
use crate::zk::{DEFAULT_COMMANDS, Ensemble};
use std::time::Duration;

/// The rules that `fctl validate` finds in the configuration of a JobManager.
fn found(cluster: &Cluster) -> Vec<String> {
    let conf = cluster.conf("jm0", cluster.rest[0]);
    let conf = conf.to_str().expect("UTF-8");
    run(&[
        "validate",
        "--format",
        "json",
        "--deployment",
        "standalone",
        conf,
    ])
    .rules()
}

/// The JobManager listens on every address: it has a network of its own, with nothing but loopback.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn the_leader_publishes_a_wildcard_and_a_random_port() {
    if runs_in_its_own_network("claims::the_leader_publishes_a_wildcard_and_a_random_port") {
        return;
    }
    let zookeeper = Ensemble::single("3.8.4");
    // The REST server listens on `rest.bind-port`, whatever `rest.port` says: else it would not be found.
    let extra = "rest.address: 0.0.0.0\nrest.bind-address: 0.0.0.0\nrest.port: 1\njobmanager.rpc.port: 6123\n";
    let cluster = Cluster::lonely("1.20.5", &zookeeper.quorum(), extra);
    let rules = found(&cluster);
    for rule in ["HA014", "MA007"] {
        assert!(rules.iter().any(|found| found == rule), "{rule}: {rules:?}");
    }
    let conf = cluster.conf("jm0", cluster.rest[0]);
    let conf = conf.to_str().expect("UTF-8");
    let status = run(&["leader", "status", "--conf", conf, "--format", "json"]).json();
    let leader = &status["data"]["leader"];
    assert_eq!(
        leader["rest"],
        format!("http://0.0.0.0:{}", cluster.rest[0])
    );
    let address = leader["rpc"].as_str().expect("an address");
    assert!(!address.contains(":6123"), "{address}");
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_creator_who_does_not_log_in_ends_the_job_manager() {
    let zookeeper = Ensemble::single("3.8.4");
    let setup = Setup {
        extra: "high-availability.zookeeper.client.acl: creator\n".to_owned(),
        ..Setup::default()
    };
    let place = ("/flink", "/orders");
    let mut cluster = Cluster::new("1.20.5", &zookeeper.quorum(), place, setup);
    cluster.manager(0);
    wait("the refusal", Duration::from_secs(90), || {
        cluster.log(0).contains("InvalidACL").then_some(())
    });
    assert!(found(&cluster).contains(&"SE001".to_owned()));
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_job_fails_for_its_checkpoint_directory() {
    let zookeeper = Ensemble::single("3.8.4");
    let extra = "state.checkpoints.dir: /flink/checkpoints\n";
    let cluster = Cluster::lonely("1.20.5", &zookeeper.quorum(), extra);
    assert!(found(&cluster).contains(&"CP005".to_owned()));
    let refused = cluster.refused("500");
    assert!(
        refused.contains("The scheme (hdfs://, file://, etc) is null"),
        "{refused}"
    );
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_task_manager_without_high_availability_finds_no_leader() {
    let zookeeper = Ensemble::single("3.8.4");
    let port = port();
    let extra = format!("high-availability.jobmanager.port: {port}\njobmanager.rpc.port: {port}\n");
    let cluster = Cluster::lonely("1.20.5", &zookeeper.quorum(), &extra);
    let conf = cluster.conf("worker", 0);
    let file = conf.join("flink-conf.yaml");
    let text = std::fs::read_to_string(&file).expect("a file");
    std::fs::write(&file, text.replace("type: zookeeper", "type: NONE")).expect("a file");
    let mut command = cluster.command(&conf, "192m");
    command
        .args([
            "org.apache.flink.runtime.taskexecutor.TaskManagerRunner",
            "--configDir",
        ])
        .arg(&conf);
    let worker = Process::start(&mut command, cluster.dir().join("worker.log"));
    wait("the refusal", Duration::from_secs(90), || {
        worker
            .log()
            .contains("Fencing token mismatch")
            .then_some(())
    });
}

/// Both names are the same host: the JobManager answers to its own alone.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_task_manager_needs_the_very_address_of_the_job_manager() {
    let extra = format!(
        "high-availability.type: NONE\njobmanager.rpc.port: {}\n",
        port()
    );
    let cluster = Cluster::lonely("1.20.5", "127.0.0.1:1", &extra);
    let conf = cluster.conf("worker", 0);
    let file = conf.join("flink-conf.yaml");
    let text = std::fs::read_to_string(&file).expect("a file");
    let other = text.replace(
        "jobmanager.rpc.address: 127.0.0.1",
        "jobmanager.rpc.address: localhost",
    );
    assert_ne!(other, text);
    std::fs::write(&file, other).expect("a file");
    let mut command = cluster.command(&conf, "192m");
    command
        .arg("org.apache.flink.runtime.taskexecutor.TaskManagerRunner")
        .arg("--configDir")
        .arg(&conf);
    let worker = Process::start(&mut command, cluster.dir().join("worker.log"));
    wait("the refusal", Duration::from_secs(90), || {
        let log = worker.log();
        log.contains("Could not resolve ResourceManager address")
            .then_some(())
    });
    assert!(cluster.log(0).contains("for non-local recipient"));
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_leader_with_another_storage_does_not_find_the_jars() {
    let zookeeper = Ensemble::single("3.8.4");
    let mut cluster = Cluster::lonely("1.20.5", &zookeeper.quorum(), "");
    cluster.worker();
    cluster.submit("orders");
    cluster.setup.storage = Some(format!("file://{}/other", cluster.dir().display()));
    cluster.manager(1);
    cluster.answers(1);
    cluster.kill(0);
    wait(
        "the end of the next leader",
        Duration::from_secs(90),
        || {
            let log = cluster.log(1);
            let without_jar = log.contains("Could not start recovered job")
                && log.contains("/other/orders/blob/");
            (without_jar && log.contains("Fatal error occurred")).then_some(())
        },
    );
}

/// Behind the name of a service: the server calls itself by a name that only its own host knows.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_job_manager_goes_on_with_the_names_that_zookeeper_has_for_itself() {
    // The server listens on every address, as in its image.
    if runs_in_its_own_network(
        "claims::a_job_manager_goes_on_with_the_names_that_zookeeper_has_for_itself",
    ) {
        return;
    }
    let names = Dir::new("names");
    let hosts = names.path().join("hosts");
    let inside = "127.0.0.1 localhost zookeeper-0.inside\n";
    std::fs::write(&hosts, inside).expect("a file");
    let extra = format!(
        "standaloneEnabled=false\njdk.net.hosts.file={}\n\
         server.1=zookeeper-0.inside:{}:{};@PORT@\n",
        hosts.display(),
        port(),
        port()
    );
    let mut zookeeper = Ensemble::start("3.8.4", 1, &extra);
    for follows in [true, false] {
        // The way out that HA015 names.
        let extra = match follows {
            true => "",
            false => "high-availability.zookeeper.client.ensemble-tracker: false\n",
        };
        let cluster = Cluster::lonely("1.20.5", &zookeeper.quorum(), extra);
        let logged = |what: &str, times: usize| {
            wait(what, Duration::from_secs(60), || {
                (cluster.log(0).matches(what).count() >= times).then_some(())
            });
        };
        let (leads, lost) = (
            "was granted leadership with leaderSessionID",
            "Unable to resolve address: unknown",
        );
        logged(leads, 1);
        zookeeper.kill(0);
        logged(
            if follows {
                lost
            } else {
                "Connection to ZooKeeper suspended"
            },
            1,
        );
        zookeeper.launch(0);
        zookeeper.ready(0);
        if follows {
            let before = cluster.log(0).matches(lost).count();
            logged(lost, before + 5);
            assert_eq!(cluster.log(0).matches(leads).count(), 1);
        } else {
            logged(leads, 2);
        }
    }
}

/// Runs an application and cancels its job. Returns what was logged.
fn application(cluster: &Cluster, log: &str) -> String {
    let conf = cluster.conf("jm0", cluster.rest[0]);
    let mut command = cluster.command(&conf, "256m");
    command
        .arg("org.apache.flink.container.entrypoint.StandaloneApplicationClusterEntryPoint")
        .arg("--configDir")
        .arg(&conf)
        .args(["--job-classname", "CheckpointingJob", "orders", "500"]);
    let mut process = Process::start(&mut command, cluster.dir().join(log));
    wait("the end of it", Duration::from_secs(90), || {
        let jobs = get(cluster.rest[0], "/jobs/overview");
        if let Some(id) = jobs.as_ref().and_then(|all| all["jobs"][0]["jid"].as_str()) {
            let stop = format!("/jobs/{id}/yarn-cancel");
            let _ = get(cluster.rest[0], &stop);
        }
        (!process.lives()).then_some(())
    });
    process.log()
}

#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn an_application_whose_result_is_kept_does_not_run_again() {
    let zookeeper = Ensemble::single("3.8.4");
    for (release, kept) in [("1.16.3", true), ("1.20.5", false), ("2.3.0", true)] {
        let setup = Setup {
            extra: format!("job-result-store.delete-on-commit: {}\n", !kept),
            classes: true,
            ..Setup::default()
        };
        let id = format!("/{release}");
        let cluster = Cluster::new(release, &zookeeper.quorum(), ("/flink", &id), setup);
        cluster.job();
        assert_eq!(found(&cluster).contains(&"HA017".to_owned()), kept);
        let first = application(&cluster, "first.log");
        assert!(
            first.contains("switched from state RUNNING to CANCELLING"),
            "{first}"
        );
        let second = application(&cluster, "second.log");
        let done = "already reached a globally-terminal state";
        assert_eq!(second.contains(done), kept, "Flink {release}: {second}");
    }
}

/// XF008: without the file for its log, a JobManager works and does not say what it does.
#[test]
#[ignore = "needs Flink and ZooKeeper: tests/run live"]
fn a_job_manager_without_its_log_file_writes_only_errors() {
    let zookeeper = Ensemble::single("3.8.4");
    for release in ["1.12.5", "2.3.0"] {
        let id = format!("/{release}");
        let namespace = ("/flink", id.as_str());
        let cluster = Cluster::new(release, &zookeeper.quorum(), namespace, Setup::default());
        let conf = cluster.conf("jm0", cluster.rest[0]);
        let missing = conf.join("log4j-console.properties");
        let mut command = cluster.command(&conf, "256m");
        command
            .arg(format!(
                "-Dlog4j.configurationFile=file:{}",
                missing.display()
            ))
            .arg("org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint")
            .arg("--configDir")
            .arg(&conf);
        let process = Process::start(&mut command, cluster.dir().join("silent.log"));
        cluster.answers(0);
        let log = process.log();
        assert!(!log.contains(" INFO "), "Flink {release}: {log}");
        assert!(
            !log.contains("granted leadership"),
            "Flink {release}: {log}"
        );
    }
}

/// MA037 reports a health check with `ruok`, and recommends `srvr`.
#[test]
#[ignore = "needs ZooKeeper: tests/run live"]
fn zookeeper_refuses_ruok_by_default() {
    for (version, allows_ruok) in [("3.4.14", true), ("3.5.10", false), ("3.9.5", false)] {
        let zookeeper = Ensemble::start(version, 1, DEFAULT_COMMANDS);
        let answer = |command: &[u8]| {
            let bytes = ask(zookeeper.servers[0].port, command).expect("an answer");
            String::from_utf8_lossy(&bytes).into_owned()
        };

        assert_eq!(answer(b"ruok\n").contains("imok"), allows_ruok, "{version}");
        assert!(answer(b"srvr\n").contains("Mode"), "{version}");
    }
}
