//! `recovery check --to`, `recovery repair` and `recovery clean` for clusters on Kubernetes.

use super::server::{FakeApi, NAMESPACE};
use crate::support::{Fctl, Run, fctl, root};
use fctl::cluster::kubernetes::config_map::LEASE_ANNOTATION;
use fctl::config::base64;
use serde_json::{Value, json};
use tempfile::TempDir;

const LEADER_MAP: &str = "orders-cluster-config-map";
const LONG_AGO: &str = "2020-01-01T00:00:00.000000Z";

/// The ConfigMaps of a real cluster whose JobManagers were stopped long ago.
struct Scene {
    api: FakeApi,
    names: Vec<String>,
    state: TempDir,
}

/// A lease of one second, so that a repair does not wait long.
fn lease(renewed: &str) -> Value {
    let record = json!({"holderIdentity": "a", "leaseDuration": 1.0, "acquireTime": LONG_AGO, "renewTime": renewed});
    record.to_string().into()
}

fn stopped_maps(release: &str) -> Vec<Value> {
    let file = root().join(format!("fixtures/kubernetes/{release}/configmaps.json"));
    let list: Value = serde_json::from_slice(&std::fs::read(file).expect("a file")).expect("JSON");
    let mut maps = list["items"].as_array().expect("a list").clone();
    for map in &mut maps {
        map["metadata"]["creationTimestamp"] = "2020-01-01T00:00:00Z".into();
        if let Some(own) = map.pointer_mut("/metadata/annotations") {
            own[LEASE_ANNOTATION] = lease(LONG_AGO);
        }
    }
    maps
}

fn name_of(map: &Value) -> String {
    map["metadata"]["name"].as_str().expect("a name").to_owned()
}

fn pod(app: &str) -> Value {
    let labels = json!({"app": app, "component": "jobmanager"});
    json!({"kind": "Pod", "metadata": {"name": "jm-0", "labels": labels}, "status": {"phase": "Running"}})
}

fn deployment() -> Value {
    let spec = json!({"flinkVersion": "v1_18", "job": {"state": "suspended"}});
    json!({"kind": "FlinkDeployment", "metadata": {"name": "orders"}, "spec": spec})
}

impl Scene {
    fn new(release: &str) -> Self {
        let maps = stopped_maps(release);
        Self {
            names: maps.iter().map(name_of).collect(),
            api: FakeApi::start(maps),
            state: tempfile::tempdir().expect("a directory"),
        }
    }

    /// fctl cannot open the storage, as for most people who have only a kubeconfig.
    fn command(&self, args: &str) -> Fctl {
        let words = format!("recovery {args} --cluster-id orders --no-rest --format json");
        fctl(words.split(' '))
            .arg("-Dhigh-availability.storageDir=unknown://bucket/ha")
            .env("KUBECONFIG", self.api.kubeconfig())
            .env("XDG_STATE_HOME", self.state.path())
    }

    fn run(&self, args: &str) -> Run {
        self.command(args).run()
    }

    fn change(&self, args: &str) -> Run {
        self.run(&format!("{args} --yes"))
    }

    fn undo(&self, change: &Run) -> Run {
        let backup = change.json()["data"]["backup"].clone();
        self.change(&format!(
            "repair --undo {}",
            backup.as_str().expect("a path")
        ))
    }

    fn map(&self, name: &str) -> Option<Value> {
        self.api.object("configmaps", NAMESPACE, name)
    }

    fn job_map_name(&self) -> &str {
        let mut names = self.names.iter();
        names.find(|name| *name != LEADER_MAP).expect("a job")
    }

    fn edit(&self, name: &str, edit: impl FnOnce(&mut Value)) {
        let mut map = self.map(name).expect("a ConfigMap");
        edit(&mut map);
        self.api.put(map);
    }

    fn set_lease(&self, renewed: &str) {
        self.edit(LEADER_MAP, |map| {
            map["metadata"]["annotations"][LEASE_ANNOTATION] = lease(renewed);
        });
    }

    /// The data, labels and lease of each ConfigMap.
    fn contents(&self) -> Vec<Option<Value>> {
        let content = |map: Value| {
            let meta = &map["metadata"];
            json!([
                map["data"],
                meta["labels"],
                meta["annotations"][LEASE_ANNOTATION]
            ])
        };
        let maps = self.names.iter().map(|name| self.map(name));
        maps.map(|map| map.map(content)).collect()
    }

    /// The key and the bytes of the pointer to the checkpoint.
    fn checkpoint(&self) -> (String, Vec<u8>) {
        let map = self.map(self.job_map_name()).expect("a ConfigMap");
        let mut entries = map["data"].as_object().expect("data").iter();
        let (key, value) = entries.next().expect("a pointer");
        let bytes = base64::decode(value.as_str().expect("text"));
        (key.clone(), bytes.expect("Base64"))
    }

    fn assert_refused(&self, args: &str, reason: &str) {
        let before = self.contents();
        let run = self.change(args).exits(4);
        assert!(
            (run.stdout + &run.stderr).contains(reason),
            "{args}: {reason}"
        );
        assert_eq!(self.contents(), before);
    }
}

fn actions(run: &Run) -> Vec<String> {
    let report = run.json();
    let steps = report["data"]["plan"].as_array().expect("a plan").iter();
    steps
        .map(|step| step["action"].as_str().expect("a word").to_owned())
        .collect()
}

#[test]
fn kb011_knows_which_version_sees_which_pointers() {
    for (release, to, is_unseen) in [
        ("1.14.6", "1.13", false),
        ("1.14.6", "1.15", true),
        ("1.18.1", "1.14", true),
        ("1.18.1", "1.17", false),
        ("1.18.1", "1.19", true),
        ("1.20.5", "1.18", true),
        ("1.20.5", "1.19", false),
        ("1.20.5", "2.1", true),
        ("2.3.0", "1.20", true),
        ("2.3.0", "2.2", false),
    ] {
        let rules = Scene::new(release).run(&format!("check --to {to}")).rules();
        let has = |id: &str| rules.iter().any(|rule| rule == id);
        assert_eq!(has("KB011"), is_unseen, "{release} to {to}");
        assert!(!is_unseen || !(has("ST018") || has("ST019")), "{rules:?}");
    }
}

#[test]
fn an_upgrade_changes_eight_bytes_and_undo_puts_them_back() {
    let scene = Scene::new("1.18.1");
    let (before, (_, mut pointer)) = (scene.contents(), scene.checkpoint());
    let plan = scene.run("repair --to 1.19").exits(1);
    assert_eq!(actions(&plan), ["remove-pointer", "rewrite-pointer"]);
    assert_eq!(plan.json()["data"]["submit_with_same_id"][0]["restores"], 3);
    assert_eq!(scene.contents(), before);

    let repair = scene.change("repair --to 1.19 --apply").exits(0);
    pointer[107..115].copy_from_slice(&0x1bad_4480_ef86_0d7c_u64.to_be_bytes());
    assert_eq!(scene.checkpoint().1, pointer);
    let leader_map = scene.map(LEADER_MAP).expect("a ConfigMap");
    assert!(!leader_map.to_string().contains("jobGraph-"));
    assert!(
        !scene
            .run("check --to 1.19")
            .rules()
            .contains(&"KB011".into())
    );

    scene.undo(&repair).exits(0);
    assert_eq!(scene.contents(), before);
    assert!(actions(&scene.undo(&repair).exits(0)).is_empty());
}

#[test]
fn a_job_graph_is_rewritten_only_for_a_version_that_can_start_it() {
    let begun = Scene::new("1.18.1").run("repair --to 1.19 --flink-version 1.19");
    assert_eq!(actions(&begun), ["remove-pointer", "rewrite-pointer"]);
    let back = Scene::new("1.20.5").run("repair --to 1.18 --flink-version 1.19");
    assert_eq!(actions(&back), ["rewrite-pointer", "rewrite-pointer"]);
}

#[test]
fn a_checkpoint_that_the_job_would_delete_is_not_rewritten() {
    let scene = Scene::new("1.18.1");
    let (_, mut later) = scene.checkpoint();
    later[107..115].copy_from_slice(&0x1bad_4480_ef86_0d7c_u64.to_be_bytes());
    scene.edit(scene.job_map_name(), |map| {
        map["data"]["checkpointID-0000000000000000009"] = base64::encode(&later).into();
        map["data"]["counter"] = "10".into();
    });

    let plan = scene.run("repair --to 1.19");
    assert_eq!(actions(&plan), ["remove-pointer"]);
    assert!(plan.stdout.contains("has completed a later checkpoint"));
}

#[test]
fn undo_refuses_changed_values_and_forged_backups() {
    let scene = Scene::new("1.18.1");
    let repair = scene.change("repair --to 1.19 --apply").exits(0);
    let (key, _) = scene.checkpoint();
    scene.edit(scene.job_map_name(), |map| map["data"][key] = "bmV3".into());
    let changed = scene.contents();
    scene.undo(&repair).exits(4);

    let report = repair.json();
    let file = report["data"]["backup"].as_str().expect("a path");
    let text = std::fs::read_to_string(file).expect("a backup");
    for wrong in [
        text.replace(LEADER_MAP, "other-cluster-config-map"),
        text.replace("jobGraph-", "address-"),
        text.replace("flink/orders", "test/orders"),
        text.replace("{\"end\":true}\n", ""),
    ] {
        std::fs::write(file, wrong).expect("a file");
        scene.undo(&repair).exits(2);
    }
    assert_eq!(scene.contents(), changed);
}

#[test]
fn a_repair_needs_all_job_managers_stopped_and_no_operator() {
    let scene = Scene::new("1.18.1");
    let repair = "repair --to 1.19 --apply";
    scene.set_lease("2999-01-01T00:00:00.000000Z");
    scene.assert_refused(&format!("{repair} --force orders"), "holds the lease");

    scene.set_lease(LONG_AGO);
    scene.api.put(pod("flink"));
    scene.assert_refused(repair, "the pod jm-0");

    scene.api.put(deployment());
    scene.assert_refused(repair, "spec.flinkVersion");

    scene.api.remove("flinkdeployments", NAMESPACE, "orders");
    scene.change(&format!("{repair} --force orders")).exits(0);
}

#[test]
fn a_leader_whose_clock_is_behind_is_seen_in_the_second_reading() {
    let scene = Scene::new("1.18.1");
    let pointer = scene.checkpoint();
    let running = scene.command("repair --to 1.19 --apply --yes").start();

    // fctl lists the pods after its first reading.
    let has_read = || {
        scene
            .api
            .requests()
            .iter()
            .any(|line| line.contains("/pods"))
    };
    for _ in 0..3000 {
        if has_read() {
            break;
        }
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    scene.set_lease("2020-01-01T00:00:05.000000Z");

    let run = running.end().exits(4);
    assert!((run.stdout + &run.stderr).contains("has written the lease"));
    assert_eq!(scene.checkpoint(), pointer);
}

#[test]
fn pointers_of_the_first_layout_are_not_converted() {
    Scene::new("1.14.6").assert_refused("repair --to 1.15 --apply", "cannot convert");
}

#[test]
fn a_counter_is_written_and_a_garbled_pointer_removed() {
    let scene = Scene::new("1.18.1");
    let garbled = "checkpointID-0000000000000000007";
    scene.edit(scene.job_map_name(), |map| {
        map["data"]["counter"] = "x".into();
        map["data"][garbled] = "not Base64!".into();
    });

    let repair = scene.change("repair --apply").exits(0);
    assert_eq!(actions(&repair), ["remove-pointer", "write-counter"]);
    let map = scene.map(scene.job_map_name()).expect("a ConfigMap");
    assert_eq!(map["data"]["counter"], "8");
    assert!(map["data"][garbled].is_null());
}

#[test]
fn a_lost_lease_is_written_in_the_form_of_the_version_while_pods_run() {
    let option = "-Dhigh-availability.kubernetes.leader-election.lease-duration=1s";
    for (release, duration) in [("1.20.5", json!(1.0)), ("2.3.0", json!("PT1S"))] {
        let scene = Scene::new(release);
        scene.api.put(pod("orders"));
        scene.set_lease("2020-01-01T00:00:00Z");

        scene.change(&format!("repair --apply {option}")).exits(0);
        let map = scene.map(LEADER_MAP).expect("a ConfigMap");
        let text = map["metadata"]["annotations"][LEASE_ANNOTATION].as_str();
        let record: Value = serde_json::from_str(text.expect("a lease")).expect("JSON");
        assert_eq!(record["leaseDuration"], duration);
        assert!(actions(&scene.run("repair")).is_empty());
    }
}

#[test]
fn a_missing_right_is_named() {
    let scene = Scene::new("1.18.1");
    scene.api.forbid("update", "configmaps");
    scene.assert_refused("repair --to 1.19 --apply", "update");
}

#[test]
fn clean_removes_a_deleted_cluster_and_undo_brings_it_back() {
    for release in ["1.14.6", "2.3.0"] {
        let scene = Scene::new(release);
        let before = scene.contents();
        let plan = scene.run("clean").exits(1).json();
        assert_eq!(plan["data"]["jobs"][0]["taken_over"], true);

        let clean = scene.change("clean --apply").exits(0);
        assert!(scene.contents().iter().all(Option::is_none));
        scene.undo(&clean).exits(0);
        assert_eq!(scene.contents(), before);
    }
}

#[test]
fn clean_keeps_a_cluster_that_may_exist() {
    let configuration = json!({
        "metadata": {"name": "flink-config"},
        "data": {"config.yaml": "kubernetes.cluster-id: orders\n"},
    });
    for (object, reason) in [
        (deployment(), "the FlinkDeployment orders exists"),
        (configuration, "has its configuration"),
        (pod("orders"), "the pod jm-0"),
    ] {
        let scene = Scene::new("1.20.5");
        scene.api.put(object);
        scene.assert_refused("clean --apply --confirm orders", reason);
    }

    let scene = Scene::new("1.20.5");
    scene.assert_refused("clean --apply --min-age 9000000h", "--min-age");
    scene.set_lease("2999-01-01T00:00:00.000000Z");
    scene.assert_refused("clean --apply --min-age 1ms", "holds the lease");
    scene.set_lease(LONG_AGO);
    scene.api.forbid("list", "flinkdeployments");
    scene.assert_refused("clean --apply", "it is not known whether");
}

#[test]
fn clean_removes_only_the_other_layout_beside_a_leader() {
    let scene = Scene::new("1.20.5");
    scene.set_lease("2999-01-01T00:00:00.000000Z");
    let (before, old_maps) = (scene.contents(), stopped_maps("1.14.6"));
    scene.api.put(json!({"items": old_maps}));

    scene.change("clean --apply").exits(0);
    assert!(
        old_maps
            .iter()
            .all(|map| scene.map(&name_of(map)).is_none())
    );
    assert_eq!(scene.contents(), before);
}
