//! `cluster list`, `leader status --watch` and `recovery latest` on Kubernetes.

use super::scene::{Scene, deployment};
use super::server::FakeApi;
use crate::formats::assert_report_fits;
use crate::support::{Run, fctl, files_below, root, transcript};
use expect_test::expect_file;
use fctl::cluster::Cluster;
use fctl::cluster::changes::{ChangeKind, Watcher};
use fctl::cluster::kubernetes::config_map::{ADDRESS_PREFIX, LEASE_ANNOTATION};
use fctl::cluster::kubernetes::objects::KubernetesObjects;
use fctl::io::now_ms;
use fctl::words::time;
use serde_json::{Value, json};
use std::path::Path;
use std::time::{Duration, Instant};

/// The job in the ConfigMaps of 1.20.5.
const JOB: &str = "ddf0c7bff542ceb8cb1e8f0324abc218";
/// The job of `fixtures/checkpoints/1.20.5`.
const JOB_ON_DISK: &str = "68ca896d2178c9a3812c4a97625f909c";
/// Above every Unix time, so that the next nonce does not depend on the clock.
const NONCE: i64 = 9_000_000_000;

fn compare(file: &str, text: &str) {
    expect_file![root().join("tests/it/expected/kubernetes").join(file)].assert_eq(text);
}

fn at_server(api: &FakeApi, args: &[&str]) -> Run {
    fctl(args).env("KUBECONFIG", api.kubeconfig()).run()
}

/// The ConfigMaps of a Flink version under another name.
fn renamed(version: &str, namespace: &str, cluster_id: &str) -> Vec<Value> {
    let mut maps = Scene::of(version).objects;
    for metadata in maps.iter_mut().map(|map| &mut map["metadata"]) {
        let name = metadata["name"].as_str().expect("a name");
        metadata["name"] = name.replace("orders", cluster_id).into();
        metadata["namespace"] = namespace.into();
        metadata["labels"]["app"] = cluster_id.into();
    }
    maps
}

#[test]
fn clusters_in_the_output_of_kubectl() {
    let mut scene = Scene::of("1.20.5");
    scene.objects.extend(renamed("1.14.6", "shop", "carts"));
    for map in &mut scene.objects[2..] {
        map["metadata"]["annotations"] = json!({});
    }

    let recorded = "fixtures/rules/KB001-late-lease/good.snapshot";
    let texts = [
        scene.transcript(&["cluster", "list", "--fail-on", "error"]),
        scene.transcript(&["cluster", "list", "-n", "shop"]),
        scene.transcript(&["cluster", "list", "-n", "flink", "--format", "json"]),
        scene.transcript(&["cluster", "list", "-n", "empty"]),
        transcript(&["cluster", "list", "--from", recorded]),
    ];
    compare("list.txt", &texts.join("\n"));
}

#[test]
fn the_command_below_the_list_works() {
    let api = FakeApi::start(renamed("2.3.0", "shop", "carts"));
    api.set_time(Scene::of("2.3.0").later(600).at_ms);
    let own = at_server(&api, &["cluster", "list"]).exits(0);
    assert!(
        own.stdout.contains("0 clusters in the namespace flink"),
        "{own:?}"
    );

    let before = api.requests().len();
    let all = at_server(&api, &["cluster", "list", "-A"]).exits(0);
    assert_eq!(api.requests().len() - before, 2, "{:?}", api.requests());
    let (_, command) = all.stdout.rsplit_once("fctl ").expect("a command");
    let words: Vec<&str> = command.split_whitespace().take(5).collect();
    assert_eq!(
        words,
        ["status", "--namespace", "shop", "--cluster-id", "carts"]
    );

    for args in [&words[..], &["status", "--cluster-id", "shop/carts"]] {
        let status = at_server(&api, args);
        assert!(status.stdout.starts_with("NO LEADER"), "{status:?}");
    }
    assert_report_fits(&at_server(&api, &["cluster", "list", "-A", "--format", "json"]).json());
}

/// The ConfigMap of the cluster with this lease. `election` is the id beside its addresses, and
/// the port of its REST API.
fn leader_map(holder: &str, acquired_ms: i64, renewed_ms: i64, election: u16) -> Value {
    let lease_time = |ms| time(ms).replace('Z', "000Z");
    let lease = json!({
        "holderIdentity": holder,
        "leaseDuration": 15,
        "acquireTime": lease_time(acquired_ms),
        "renewTime": lease_time(renewed_ms),
    });
    let mut map = Scene::of("1.20.5").objects.remove(0);
    map["metadata"]["annotations"][LEASE_ANNOTATION] = lease.to_string().into();
    for (key, value) in map["data"].as_object_mut().expect("data") {
        if key.starts_with(ADDRESS_PREFIX) {
            let (_, address) = value
                .as_str()
                .and_then(|text| text.split_once(','))
                .expect("an address");
            let address = address.replace("31105", &election.to_string());
            *value = format!("{election},{address}").into();
        }
    }
    map
}

/// The changes of the leader that a watch reports for these readings, each with its second.
fn leader_changes(readings: &[(i64, Option<Value>)]) -> Vec<String> {
    let mut watcher = Watcher::default();
    let mut lines = Vec::new();
    for (second, map) in readings {
        let printed = json!({"kind": "List", "items": map.iter().collect::<Vec<_>>()});
        let objects = KubernetesObjects::of_kubectl(&printed.to_string(), 0).expect("objects");
        let name = objects.clusters().pop_first();
        let reading = name.map(|name| objects.reading(&name)).unwrap_or_default();
        let cluster = Cluster::of_config_maps(&reading, second * 1000, None);

        for change in watcher.update(&cluster, second * 1000) {
            lines.push(match change.what {
                ChangeKind::LeaderLost { reason, .. } => format!("{second}: {}", reason.words()),
                ChangeKind::LeaderElected {
                    to,
                    without_ms,
                    reason,
                    ..
                } => {
                    format!(
                        "{second}: {} after {without_ms:?}, {}",
                        to.address,
                        reason.words()
                    )
                }
                ChangeKind::Watching | ChangeKind::JobRemoved { .. } => continue,
                other => panic!("{other:?}"),
            });
        }
    }
    lines
}

#[test]
fn the_lease_says_why_a_leader_was_lost() {
    let map = |holder, since: i64, port| Some(leader_map(holder, since * 1000, since * 1000, port));
    let first = || (1, map("a", 0, 1));

    // At second 20, the new holder has not replaced the addresses yet.
    assert_eq!(
        leader_changes(&[
            first(),
            (16, map("a", 0, 1)),
            (20, map("b", 20, 1)),
            (21, map("b", 20, 2))
        ]),
        [
            "16: its lease expired",
            "21: 127.0.0.1:2 after Some(20000), its lease expired"
        ]
    );
    assert_eq!(
        leader_changes(&[first(), (3, map("", 3, 1)), (6, map("b", 6, 2))]),
        [
            "3: it gave its lease back",
            "6: 127.0.0.1:2 after Some(3000), it gave its lease back"
        ]
    );
    assert_eq!(
        leader_changes(&[first(), (3, map("b", 3, 2))]),
        ["3: 127.0.0.1:2 after None, its lease went to another holder"]
    );
    assert_eq!(
        leader_changes(&[first(), (3, None)]),
        ["3: its lease was deleted or damaged"]
    );
}

/// Waits until the server has got two more requests: then fctl has handled the answer to one.
fn wait_for_reading(api: &FakeApi) {
    let (before, start) = (api.requests().len(), Instant::now());
    while api.requests().len() < before + 2 {
        assert!(
            start.elapsed() < Duration::from_secs(30),
            "fctl does not read"
        );
        std::thread::sleep(Duration::from_millis(20));
    }
}

#[test]
fn a_watch_survives_the_api_server_and_writes_the_history() {
    let home = tempfile::tempdir().expect("a directory");
    let (history, conf) = (home.path().join("history"), home.path().join("config.yaml"));
    let (history, conf) = (
        history.to_str().expect("UTF-8"),
        conf.to_str().expect("UTF-8"),
    );
    let api = FakeApi::start([leader_map("a", 0, 0, 1)]);
    api.set_time(1_000);

    let args = [
        "leader",
        "status",
        "--watch",
        "--no-rest",
        "--for",
        "60s",
        "--format",
        "jsonl",
        "--audit-log",
        history,
    ];
    let running = fctl(args).env("KUBECONFIG", api.kubeconfig()).start();
    wait_for_reading(&api);
    wait_for_reading(&api);
    api.set_time(16_000);
    wait_for_reading(&api);
    api.refuse_all();
    wait_for_reading(&api);
    api.put(leader_map("b", 16_000, 16_000, 2));
    api.accept_token(super::server::TOKEN);
    wait_for_reading(&api);
    running.signal("INT");

    let run = running.end();
    let lines = run
        .stdout
        .lines()
        .map(|line| serde_json::from_str::<Value>(line).expect("JSON"));
    let events: Vec<String> = lines
        .map(|line| format!("{} {}", line["event"], line["reason"]).replace('"', ""))
        .collect();
    let expected = [
        "watching null",
        "leader-lost lease-expired",
        "disconnected null",
        "reconnected null",
        "leader-elected lease-expired",
    ];
    assert_eq!(events, expected, "{run:?}");
    let requests = api.requests();
    let deployments = requests
        .iter()
        .filter(|own| own.contains("flinkdeployments"));
    assert_eq!(deployments.count(), 1, "{requests:?}");

    check_history(&api, conf, history);
}

/// The history has two entries of `orders`, with a kubeconfig and without one.
fn check_history(api: &FakeApi, conf: &str, history: &str) {
    for (cluster_id, entries) in [("orders", "2 entries"), ("carts", "0 entries")] {
        let options = format!(
            "high-availability.type: kubernetes\nkubernetes.namespace: flink\nkubernetes.cluster-id: {cluster_id}\n"
        );
        std::fs::write(conf, options).expect("it is written");
        let args = ["leader", "history", "--conf", conf, "--audit-log", history];
        for run in [at_server(api, &args), fctl(args).run()] {
            assert!(run.exits(0).stdout.contains(entries), "{cluster_id}");
        }
    }
}

/// A FlinkDeployment that keeps its checkpoints in `directory`.
fn deployment_with(directory: &str, job_status: &Value) -> Value {
    let mut object = deployment("v1_20", json!({"jobStatus": job_status}));
    object["spec"]["flinkConfiguration"]["state.checkpoints.dir"] = directory.into();
    object["spec"]["job"]["savepointRedeployNonce"] = NONCE.into();
    object
}

fn state_snapshot(deployment: &str, state: &str, path: &str, completed_ms: i64) -> Value {
    json!({
        "apiVersion": "flink.apache.org/v1beta1",
        "kind": "FlinkStateSnapshot",
        "metadata": {"name": format!("{deployment}-{completed_ms}"), "namespace": "flink"},
        "spec": {"jobReference": {"kind": "FlinkDeployment", "name": deployment}},
        "status": {"state": state, "path": path, "resultTimestamp": time(completed_ms)},
    })
}

#[test]
fn the_operator_names_what_fctl_cannot_read() {
    let healthy = Scene::of("1.20.5");
    let minutes_ago = |minutes: i64| healthy.at_ms - minutes * 60_000;
    let gone = || healthy.clone().without_maps();
    let of_job = |state: &str, upgrade_path: &str| {
        let started = minutes_ago(60).to_string();
        let status = json!({"jobId": JOB, "state": state, "startTime": started, "upgradeSavepointPath": upgrade_path});
        deployment_with("gs://b/checkpoints", &status)
    };
    let failed = of_job("FAILED", "gs://b/savepoint-111111-a");

    let snapshots = gone()
        .with(state_snapshot(
            "orders",
            "COMPLETED",
            "gs://b/savepoint-ddf0c7-old",
            minutes_ago(30),
        ))
        .with(state_snapshot(
            "orders",
            "COMPLETED",
            "gs://b/savepoint-ddf0c7-new",
            minutes_ago(10),
        ))
        .with(state_snapshot(
            "orders",
            "FAILED",
            "gs://b/failed",
            minutes_ago(5),
        ))
        .with(state_snapshot(
            "carts",
            "COMPLETED",
            "gs://b/carts",
            minutes_ago(1),
        ));
    let mut suspended = of_job("FINISHED", "gs://b/savepoint-ddf0c7-stop");
    suspended["spec"]["job"]["state"] = "suspended".into();
    suspended["metadata"]["labels"] = json!({"kustomize.toolkit.fluxcd.io/name": "jobs"});

    let scenes = [
        ("only the status", gone().with(failed.clone())),
        ("later snapshots", snapshots.clone().with(failed.clone())),
        ("suspended, and applied by Flux", snapshots.with(suspended)),
        (
            "nothing is named",
            gone().with(of_job("FAILED", "KUBERNETES_OPERATOR_LAST_STATE")),
        ),
        (
            "the HA data is there",
            healthy.clone().later(60).with(failed),
        ),
        (
            "the job runs",
            healthy
                .clone()
                .with(of_job("RUNNING", "gs://b/savepoint-111111-a")),
        ),
    ];
    let text = |(title, scene): &(&str, Scene)| {
        format!("# {title}\n{}\n", scene.transcript(&["recovery", "latest"]))
    };
    compare("latest.txt", &scenes.iter().map(text).collect::<String>());
}

#[test]
fn a_storage_that_fctl_cannot_open() {
    let status = json!({"jobId": JOB, "upgradeSavepointPath": "gs://b/savepoint-111111-a"});
    let mut object = deployment_with("gs://b/checkpoints", &status);
    object["spec"]["job"]["savepointRedeployNonce"] = 3.into();
    let api = FakeApi::start([object]);
    let latest = || {
        let report = at_server(&api, &["recovery", "latest", "--format", "json"])
            .exits(3)
            .json();
        assert_report_fits(&report);
        report["data"][0].clone()
    };

    let before_s = now_ms() / 1000;
    let job = latest();
    assert_eq!(job["latest"]["checked"], false, "{job}");
    assert_eq!(job["latest"]["completed"], Value::Null);
    let patch = job["command"]
        .as_str()
        .and_then(|line| line.split('\'').nth(1));
    let patch: Value = serde_json::from_str(patch.expect("a patch")).expect("JSON");
    assert!(patch["spec"]["job"]["savepointRedeployNonce"].as_i64() >= Some(before_s));

    api.put(state_snapshot("orders", "COMPLETED", "gs://b/later", 1_000));
    assert_eq!(latest()["latest"]["path"], "gs://b/later");
    api.forbid("list", "flinkstatesnapshots");
    assert_eq!(latest()["latest"]["path"], "gs://b/savepoint-111111-a");
}

/// Copies the checkpoint of [`JOB_ON_DISK`] below `directory`.
fn copy_checkpoint(directory: &Path) {
    let fixtures = root().join("fixtures/checkpoints/1.20.5");
    for file in files_below(&fixtures) {
        let copy = directory.join(file.strip_prefix(&fixtures).expect("below it"));
        std::fs::create_dir_all(copy.parent().expect("a directory")).expect("a directory");
        std::fs::copy(&file, &copy).expect("a copy");
    }
}

#[test]
fn only_the_deployment_and_its_directory_are_left() {
    let storage = tempfile::tempdir().expect("a directory");
    copy_checkpoint(storage.path());
    let directory = format!("file:{}", storage.path().display());
    let checkpoint = format!("{directory}/{JOB_ON_DISK}/chk-4");

    let cases = [
        (json!({"jobId": JOB_ON_DISK}), true),
        (
            json!({"jobId": JOB_ON_DISK, "upgradeSavepointPath": format!("{directory}/deleted")}),
            true,
        ),
        // The job was started from the checkpoint, and has completed none.
        (
            json!({"jobId": JOB, "upgradeSavepointPath": checkpoint}),
            true,
        ),
        (json!({"jobId": JOB}), false),
        (json!({}), false),
    ];
    for (status, is_certain) in cases {
        let api = FakeApi::start([deployment_with(&directory, &status)]);
        let text = at_server(&api, &["recovery", "latest"]).exits(0).stdout;
        let end = format!(
            r#"/{JOB_ON_DISK}/chk-4","savepointRedeployNonce":{}}}}}}}'"#,
            NONCE + 1
        );
        assert!(
            text.starts_with("CHECKPOINT 4") && text.trim_end().ends_with(&end),
            "{text}"
        );
        assert!(
            text.contains("-n flink patch flinkdeployment orders"),
            "{text}"
        );
        assert_eq!(text.contains("if you are sure"), !is_certain, "{text}");
    }
}

#[test]
fn status_ends_with_the_patch_for_a_failed_job() {
    let recorded = root().join("fixtures/rules/KB010-older-checkpoint-restored/good.snapshot");
    let fail = |line: &str| {
        if !line.starts_with(r#"{"rest""#) {
            return format!("{line}\n");
        }
        let mut rest: Value = serde_json::from_str(line).expect("JSON");
        let job = &mut rest["jobs"][0];
        job["state"] = "FAILED".into();
        job["checkpoint_at"] = 1_000.into();
        job["checkpoint_paths"] = json!([format!("gs://b/{JOB}/chk-3")]);
        // The first field says what a line is.
        let url = rest
            .as_object_mut()
            .and_then(|fields| fields.remove("rest"));
        format!(
            "{{\"rest\":{},{}\n",
            url.expect("a URL"),
            &rest.to_string()[1..]
        )
    };
    let text = std::fs::read_to_string(recorded).expect("a fixture");
    let dir = tempfile::tempdir().expect("a directory");
    let failed: String = text.lines().map(fail).collect();
    std::fs::write(dir.path().join("failed"), failed).expect("it is written");

    let run = fctl(["status", "--from", "failed"]).dir(dir.path()).run();
    let line = run
        .stdout
        .lines()
        .find(|line| line.starts_with("JOB FAILED"));
    let line = line.unwrap_or_else(|| panic!("{run:?}"));
    assert!(
        line.contains("patch flinkdeployment orders --type merge"),
        "{line}"
    );
    assert!(
        line.contains(r#"/chk-3","savepointRedeployNonce":"#),
        "{line}"
    );
}
