//! Images that a variable or another compose file could replace, but does not.

use crate::setup_faults::{assert_finding, cluster};

const REMOVED: &str = "no longer offers";

#[test]
fn a_merged_file_must_change_the_image_of_the_service() {
    let base = cluster("") + "  store: {image: minio/minio}\n";
    for (service, expected) in [
        ("store: {mem_limit: 1g}", REMOVED),
        ("viewer: {image: shop/viewer}", REMOVED),
        ("store: {image: shop/store}", ""),
        ("store: {profiles: [never]}", ""),
        ("store: {deploy: {replicas: 0}}", ""),
        ("store: !reset null", ""),
        ("store: !reset {}", ""),
        (
            "other: {extends: {file: compose.yaml, service: store}, image: shop/store}",
            "",
        ),
    ] {
        let other = format!("services:\n  {service}\n");
        let files = [("compose.yaml", &*base), ("compose.override.yaml", &other)];
        assert_finding("MA031", &files, expected);
    }
}

#[test]
fn minio_can_be_the_default_of_a_variable() {
    let text = cluster("") + "  store: {image: '${STORE:-minio/minio:latest}'}\n";
    for (variables, expected) in [
        ("", REMOVED),
        ("STORE=minio/minio:latest", REMOVED),
        ("STORE=shop/store", ""),
    ] {
        assert_finding(
            "MA031",
            &[("compose.yaml", &text), (".env", variables)],
            expected,
        );
    }
}

#[test]
fn bitnamis_kafka_can_be_the_default_of_a_variable() {
    let text = cluster("") + "  broker: {image: '${BROKER:-bitnami/kafka:3.5}'}\n";
    assert_finding("MA031", &[("compose.yaml", &text)], "Bitnami has removed");
}

#[test]
fn flinks_image_can_be_the_default_of_a_variable() {
    let text = cluster(
        "volumes: [./state:/state]\n    \
         environment: {FLINK_PROPERTIES: 'state.checkpoints.dir: file:///state'}",
    )
    .replace("flink:1.20.1", "${IMAGE:-flink:1.20.1}")
        + "    volumes: [./state:/state]\n";

    for (example, expected) in [
        ("", "./state for root"),
        ("IMAGE=flink:1.20.1", "./state for root"),
        ("IMAGE=shop/flink", ""),
    ] {
        assert_finding(
            "CP011",
            &[("compose.yaml", &text), (".env.example", example)],
            expected,
        );
    }
}

#[test]
fn each_image_counts_by_itself() {
    let text =
        cluster("") + "  broker: {image: '${HUB:-docker.io}/${BROKER:-bitnami/kafka:3.5}'}\n";
    let script = ("scripts/up.sh", "export BROKER=apache/kafka");
    assert_finding("MA031", &[("compose.yaml", &text), script], "");

    let both = text + "  keeper: {image: 'bitnami/zookeeper:3.9'}\n";
    assert_finding(
        "MA031",
        &[("compose.yaml", &both), script],
        "`bitnami/zookeeper`",
    );
}

#[test]
fn a_service_can_share_the_profiles_of_the_job_manager() {
    for (profiles, expected) in [
        ("[all, flink]", "MinIO no longer"),
        ("[all]", ""),
        ("[ml]", ""),
    ] {
        let text = format!(
            "services:
  boss: {{image: 'flink:1.20.1', command: jobmanager, profiles: [flink, all]}}
  store: {{image: minio/minio, profiles: {profiles}}}
"
        );
        assert_finding("MA031", &[("compose.yaml", &text)], expected);

        let with_script = text.replace("jobmanager", "bin/jobmanager.sh start-foreground");
        assert_finding("MA031", &[("compose.yaml", &with_script)], expected);
    }
}
