//! Every layout of ConfigMaps: what fctl reads agrees with Flink, before and after a failover.

use super::api_server::NAMESPACE;
use super::cluster::{CLUSTER_ID, KubeCluster, LIMIT, SHORT_LEASE, wait_for_ok, wait_for_run};
use super::next_leader::Fate;
use super::recorded;
use crate::fctl::{Run, command, finish, run};
use crate::flink::Setup;
use crate::machine::wait;
use crate::scenarios::{Forecast, leads, ms, runs};
use crate::watch::Watch;
use serde_json::{Value, json};
use std::time::Instant;

fn confirm(release: &'static str) {
    let mut cluster = KubeCluster::start(release, SHORT_LEASE);
    cluster.flink.manager(1);
    let job_id = cluster.flink.submit("orders-enrichment");
    cluster.flink.answers(1);

    wait_for_ok(|| cluster.fctl("status"));
    check_leader_status(&cluster, &job_id);
    check_output_of_kubectl(&cluster, &job_id);
    check_snapshot(&cluster, &job_id);
    check_lists(&cluster, &job_id);

    fail_over_to_standby(&mut cluster, &job_id);
    restart_without_standby(&mut cluster, &job_id);
}

/// Fails unless a report of `leader status` names JobManager `index` as the leader, and the job.
fn check_leader_and_job(cluster: &KubeCluster, report: &Value, index: usize, job_id: &str) {
    let data = &report["data"];
    let rest_url = format!("http://127.0.0.1:{}", cluster.flink.rest[index]);
    assert_eq!(data["leader"]["rest"], rest_url, "{report:#}");
    assert_eq!(data["jobs"].as_array().map(Vec::len), Some(1), "{report:#}");
    assert_eq!(data["jobs"][0]["id"], job_id, "{report:#}");
    assert!(
        data["jobs"][0]["checkpoints"]["latest"].is_i64(),
        "{report:#}"
    );
}

fn check_leader_status(cluster: &KubeCluster, job_id: &str) {
    let flink = &cluster.flink;
    // Checkpoints go on, so the REST API is asked before and after.
    let before = flink.completes(job_id, 0);
    let status = || cluster.fctl("leader status --format json");
    let report = wait_for_run("a leader without findings", status, |run| {
        run.rules().is_empty() && run.json()["data"]["kubernetes"]["lease"]["state"] == "fresh"
    })
    .exits(0)
    .json();
    let after = flink.completes(job_id, flink.completes(job_id, 0));

    check_leader_and_job(cluster, &report, 0, job_id);
    assert!(leads(flink, 0) && !leads(flink, 1));
    let (data, job) = (&report["data"], &report["data"]["jobs"][0]);
    assert_eq!(data["cluster"]["flink"], flink.release, "{report:#}");
    assert_eq!(data["leader"]["alive"], true, "{report:#}");
    assert_eq!(data["task_managers"], 1, "{report:#}");
    assert_eq!(job["name"], "orders-enrichment", "{report:#}");
    assert_eq!(job["state"], "RUNNING", "{report:#}");

    let latest = job["checkpoints"]["latest"].as_i64().expect("an id");
    assert!(
        (before..=after).contains(&latest),
        "{before}..{after}: {report:#}"
    );
    assert!(
        job["checkpoints"]["next"].as_i64() > Some(latest),
        "{report:#}"
    );
}

/// `kubectl get configmaps -o json | fctl leader status --from -`, without a kubeconfig.
fn check_output_of_kubectl(cluster: &KubeCluster, job_id: &str) {
    let file = cluster.flink.dir().join("configmaps.json");
    let printed = cluster.api.kubectl(&["get", "configmaps", "-o", "json"]);
    std::fs::write(&file, printed).expect("a file");

    let mut fctl = command(&["leader", "status", "--from", "-", "--format", "json"]);
    fctl.stdin(std::fs::File::open(&file).expect("a file"));
    check_leader_and_job(cluster, &finish(&mut fctl).json(), 0, job_id);
}

fn check_snapshot(cluster: &KubeCluster, job_id: &str) {
    let file = format!("{}/cluster.snapshot", cluster.flink.dir().display());
    cluster.fctl(&format!("snapshot --output {file}")).exits(0);
    let replay = |words: &[&str]| run(&[words, &["--from", &file, "--format", "json"]].concat());

    let status = replay(&["leader", "status"]).json();
    check_leader_and_job(cluster, &status, 0, job_id);
    assert_eq!(
        status["data"]["jobs"][0]["name"], "orders-enrichment",
        "{status:#}"
    );
    let pointers = replay(&["recovery", "check"]).json()["data"]["pointers"].clone();
    assert_eq!(pointers[0]["job"], job_id, "{pointers:#}");
}

fn check_lists(cluster: &KubeCluster, job_id: &str) {
    for line in ["cluster list", "cluster list --all-namespaces"] {
        let report = cluster.report(line);
        let [listed] = report["data"].as_array().expect("a list").as_slice() else {
            panic!("not one cluster: {report:#}");
        };
        assert_eq!(
            listed["namespace"],
            format!("{NAMESPACE}/{CLUSTER_ID}"),
            "{report:#}"
        );
        assert_eq!(listed["jobs"], json!([job_id]), "{report:#}");
    }

    let files = cluster.fctl("recovery list").exits(0).stdout;
    assert!(files.contains("completedCheckpoint"), "{files}");
}

/// Kills JobManager 0 while fctl watches. Returns the milliseconds until the job runs again.
fn fail_over_to_standby(cluster: &mut KubeCluster, job_id: &str) -> i64 {
    let (conf, kubeconfig) = (cluster.conf(), cluster.api.admin_kubeconfig());
    let watch = Watch::start(&[
        "--conf",
        &conf,
        "--kubeconfig",
        &kubeconfig,
        "--timeout",
        "30s",
    ]);

    let killed = Instant::now();
    cluster.flink.kill(0);
    let standby_port = cluster.flink.rest[1];
    let duration_ms = wait("the job to run again", LIMIT, || {
        (runs(standby_port, job_id) == Some(true)).then(|| ms(killed))
    });
    watch.until("leader-elected");

    let forecast = Forecast::of(&cluster.flink);
    println!(
        "Flink {}: the job runs {duration_ms} ms after kill -9, forecast {}; events: {}",
        cluster.flink.release,
        forecast.row("jobmanager-fails")["duration_ms"],
        watch.events().join(", ")
    );
    watch.interrupt();
    wait_for_ok(|| cluster.fctl("status"));
    check_leader_and_job(cluster, &cluster.report("leader status"), 1, job_id);
    duration_ms
}

/// Kills the last JobManager. Its address stays in the ConfigMap: only the lease shows the crash.
fn restart_without_standby(cluster: &mut KubeCluster, job_id: &str) {
    cluster.flink.kill(1);
    cluster.wait_for_lease("expired");
    let status = cluster.fctl("status").exits(1);
    assert!(says_no_leader(&status), "{status:#?}");

    let predicted = Fate::predicted(&cluster.report("recovery check"), job_id);
    let Fate::Restored(checkpoint) = predicted else {
        panic!("fctl predicts {predicted:?}");
    };
    let latest = cluster.report("recovery latest");
    // The leader may have written one more checkpoint, and crashed before it wrote the pointer.
    let latest_id = latest["data"][0]["latest"]["id"].as_i64().expect("an id");
    assert!(latest_id >= checkpoint, "{checkpoint}: {latest:#}");
    assert_eq!(cluster.start_next_leader(job_id), predicted);
}

fn says_no_leader(status: &Run) -> bool {
    let headlines = ["NO LEADER", "LEADER DEAD"];
    headlines
        .iter()
        .any(|headline| status.stdout.starts_with(headline))
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn on_flink_1_20() {
    confirm("1.20.5");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn on_flink_2_3() {
    confirm("2.3.0");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_layout_1_12() {
    confirm("1.12.5");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_layout_1_14() {
    confirm("1.14.6");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_layout_1_16() {
    confirm("1.16.3");
}

#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_layout_1_18() {
    confirm("1.18.1");
}

/// With Flink's own lease. A busy machine can make this test fail, so CI does not run it.
#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_failover_takes_as_long_as_forecast() {
    for release in ["1.20.5", "2.3.0"] {
        let mut cluster = KubeCluster::start(release, "");
        cluster.flink.manager(1);
        let job_id = cluster.flink.submit("orders-enrichment");
        cluster.flink.answers(1);

        let duration_ms = fail_over_to_standby(&mut cluster, &job_id);
        Forecast::of(&cluster.flink).holds("jobmanager-fails", "duration_ms", duration_ms);
    }
}

/// `UPDATE_FIXTURES=1` writes `fixtures/kubernetes` again. Otherwise the test checks that real
/// clusters still have the ConfigMaps and keys of those files.
#[test]
#[ignore = "needs Flink and a Kubernetes API server: tests/run kubernetes"]
fn every_fixture_is_what_flink_writes() {
    let is_recording = std::env::var_os("UPDATE_FIXTURES").is_some();
    for release in ["1.12.5", "1.14.6", "1.18.1", "1.20.5", "2.3.0"] {
        let mut setup = Setup::default();
        if is_recording {
            // The pointers contain this path.
            let storage = format!("/tmp/fctl-live/kubernetes-{release}/ha");
            let _ = std::fs::remove_dir_all(&storage);
            setup.storage = Some(format!("file://{storage}"));
        }
        let mut cluster = KubeCluster::new(release, setup);
        cluster.start_session();
        cluster.flink.submit("orders");

        if is_recording {
            let printed = cluster.api.kubectl(&["get", "configmaps", "-o", "json"]);
            std::fs::write(recorded::path(release), printed).expect("a file");
        }
        let (real, fixture) = (cluster.api.config_maps(), recorded::config_maps(release));
        assert_eq!(
            recorded::shape(&real),
            recorded::shape(&fixture),
            "{release}"
        );
    }
}
