//! What `fctl status` says about clusters on Kubernetes, healthy and broken.

use super::scene::{Scene, configuration, deployment};
use crate::support::{root, transcript};
use expect_test::expect_file;
use fctl::cluster::kubernetes::config_map::LEASE_ANNOTATION;
use fctl::config::base64;
use serde_json::{Value, json};

const NO_METADATA: &str = "HA metadata not available to restore from last state. It is possible that the job has finished or terminally failed, or the configmaps have been deleted. Manual restore required.";
const WITH_HA: &str = "kubernetes.cluster-id: orders\nhigh-availability.type: kubernetes\n";

/// Compares what `fctl status` prints for each scene with an expected file.
fn check(file: &str, scenes: &[(&str, Scene)], more: &str) {
    let text =
        |(title, scene): &(&str, Scene)| format!("# {title}\n{}\n", scene.transcript(&["status"]));
    let all: String = scenes.iter().map(text).collect();
    expect_file![root().join("tests/it/expected/kubernetes").join(file)].assert_eq(&(all + more));
}

/// A FlinkDeployment whose job does not run, with an error as the operator writes it.
fn failed(flink_version: &str, message: &str, job_status: Value) -> Value {
    let error = json!({"type": "org.apache.flink.kubernetes.operator.exception.RecoveryFailureException", "message": message});
    deployment(
        flink_version,
        json!({"error": error.to_string(), "jobStatus": job_status}),
    )
}

fn remove_key(map: &mut Value, key: &str) {
    map["data"].as_object_mut().expect("data").remove(key);
}

#[test]
fn every_layout_is_read() {
    let versions = ["1.12.5", "1.14.6", "1.18.1", "1.20.5", "2.3.0"];
    let text = |version| {
        format!(
            "# {version}\n{}\n",
            Scene::of(version).transcript(&["leader", "status", "-v"])
        )
    };
    let path = root().join("tests/it/expected/kubernetes/layouts.txt");
    expect_file![path].assert_eq(&versions.map(text).concat());
}

#[test]
fn what_people_report_about_leaders() {
    let healthy = || Scene::of("1.20.5");
    let without_address = healthy().change("org.apache.flink.k8s.leader.dispatcher", |map, key| {
        remove_key(map, key);
        // The lease was taken long ago, so the leader is not just starting.
        let lease = &mut map["metadata"]["annotations"][LEASE_ANNOTATION];
        let text = lease.as_str().expect("a lease");
        *lease = text
            .replace("\"acquireTime\":\"20", "\"acquireTime\":\"19")
            .into();
    });
    let only_configuration = |text| {
        healthy()
            .without_maps()
            .with(configuration("flink-config", "flink", text))
    };
    let shared = healthy()
        .with(configuration("orders", "orders", WITH_HA))
        .with(configuration("billing", "billing", WITH_HA));
    let lost_in_1_18 = || Scene::of("1.18.1").later(600);

    let scenes = [
        ("the lease is not renewed in time", healthy().later(11)),
        ("renew deadline reached", healthy().later(40)),
        (
            "Flink 1.18 has lost its lease",
            lost_in_1_18().with(deployment("v1_18", json!({}))),
        ),
        ("the same without the version", lost_in_1_18()),
        ("the address is gone", without_address),
        ("nothing restores", only_configuration(WITH_HA)),
        (
            "high availability is off",
            only_configuration("kubernetes.cluster-id: orders\n"),
        ),
        ("two deployments share a cluster-id", shared),
        (
            "ConfigMaps of a deleted cluster",
            healthy().later(3 * 24 * 3600),
        ),
    ];
    check("reported.txt", &scenes, "");
}

#[test]
fn what_people_report_about_the_operator() {
    let gone = |message: &str, job_status| {
        Scene::of("1.20.5")
            .without_maps()
            .with(failed("v1_20", message, job_status))
    };
    let waiting = || json!({"state": "RECONCILING"});
    let crashed = |version, declared, message| {
        Scene::of(version)
            .later(60)
            .with(failed(declared, message, waiting()))
    };
    let savepoint = "s3://state/savepoint-ddf0c7-1a2b3c4d5e6f";
    let stopped = json!({"state": "FINISHED", "upgradeSavepointPath": savepoint});
    let rollback = "Rollback is not possible due to missing HA metadata";
    let newer_text = NO_METADATA.replace("not available", "is not available");
    let last_state = "Cannot find checkpoint or savepoint file/directory 'KUBERNETES_OPERATOR_LAST_STATE' on file system 'file'.";

    let scenes = [
        (
            "renew deadline reached",
            crashed("1.20.5", "v1_20", "renew deadline reached"),
        ),
        ("a rollback is refused", gone(rollback, stopped)),
        ("the pointers were deleted", gone(NO_METADATA, waiting())),
        ("the same from operator 1.13", gone(&newer_text, waiting())),
        ("a start from the last state", gone(last_state, waiting())),
        (
            "a batch job has finished",
            gone(NO_METADATA, json!({"state": "FINISHED"})),
        ),
        (
            "last-state upgrades on Flink 2",
            crashed("2.3.0", "v2_0", NO_METADATA),
        ),
    ];

    // These need the answers of the leader.
    let recorded = [
        "KB005-job-runs-twice",
        "KB010-older-checkpoint-restored",
        "KB008-old-application-result",
    ];
    let replay = |rule| {
        transcript(&[
            "status",
            "--from",
            &format!("fixtures/rules/{rule}/bad.snapshot"),
        ])
    };
    check("operator.txt", &scenes, &recorded.map(replay).concat());
}

#[test]
fn damaged_config_maps() {
    let (new, old) = (|| Scene::of("1.20.5"), || Scene::of("1.14.6"));
    let no_object = base64::encode(b"no Java object");
    let set_lease = |text: Option<&'static str>| {
        let annotations = text.map_or(json!({}), |text| json!({LEASE_ANNOTATION: text}));
        new().change("jobGraph-", move |map, _| {
            map["metadata"]["annotations"] = annotations.clone();
        })
    };
    let three_decimals = r#"{"holderIdentity":"a","leaseDuration":15,"acquireTime":"2026-12-26T02:08:16.200Z","renewTime":"2026-12-26T02:08:21.569Z"}"#;
    let mut two_layouts = new();
    two_layouts.objects.extend(old().objects);
    let two_layouts = Scene {
        at_ms: new().at_ms.max(old().at_ms),
        ..two_layouts
    };

    let scenes = [
        ("no lease", set_lease(None)),
        ("a lease that is not JSON", set_lease(Some("{"))),
        (
            "a lease with three decimals",
            set_lease(Some(three_decimals)),
        ),
        (
            "a checkpoint pointer is no Java object",
            new().set("checkpointID-", &no_object),
        ),
        (
            "a checkpoint pointer is not Base64",
            new().set("checkpointID-", "not base64!"),
        ),
        (
            "a job graph pointer is no Java object",
            new().set("jobGraph-", &no_object),
        ),
        ("the same in Flink 1.14", old().set("jobGraph-", &no_object)),
        ("the counter is no number", new().set("counter", "x")),
        (
            "the ConfigMap of the job is gone",
            new().without_map("counter"),
        ),
        (
            "the ConfigMap of the leader is gone",
            new().without_map("jobGraph-"),
        ),
        ("two layouts", two_layouts),
    ];
    check("damaged.txt", &scenes, "");
}

#[test]
fn what_is_normal_with_the_operator() {
    let mut suspended = deployment("v1_20", json!({"jobStatus": {"state": "SUSPENDED"}}));
    suspended["spec"]["job"]["state"] = "suspended".into();
    let old_error = failed("v1_20", NO_METADATA, json!({"state": "RUNNING"}));
    let healthy = || Scene::of("1.20.5");

    let scenes = [
        (
            "the job graph was deleted",
            healthy()
                .change("jobGraph-", remove_key)
                .with(deployment("v1_20", json!({}))),
        ),
        (
            "suspended with its last state",
            healthy().later(86_400).with(suspended.clone()),
        ),
        (
            "suspended without HA data",
            healthy().without_maps().with(suspended),
        ),
        (
            "the job has finished",
            healthy().without_maps().with(deployment(
                "v1_20",
                json!({"jobStatus": {"state": "FINISHED"}}),
            )),
        ),
        (
            "an error from before the job ran",
            healthy().with(old_error),
        ),
    ];
    check("normal.txt", &scenes, "");
}

#[test]
fn a_pointer_that_is_marked_for_deletion_is_absent() {
    let scene = Scene::of("1.20.5").change("checkpointID-", |map, key| {
        let mut bytes =
            base64::decode(map["data"][key].as_str().expect("a pointer")).expect("Base64");
        bytes[206] = 1;
        map["data"][key] = base64::encode(&bytes).into();
    });
    let text = scene.transcript(&["leader", "status", "--format", "json"]);
    assert!(
        text.contains(r#""checkpoints":{"count":1,"latest":null,"#),
        "{text}"
    );
}
