//! Known mistakes in a form that hid them: another name, a mirror, or a further file.

use crate::idle_options::{assert_reported, assert_silent};
use crate::setup_faults::{assert_finding, cluster};

const COMPOSE: &str = "compose.yaml";

#[test]
fn a_role_with_the_name_of_flink_in_front() {
    let text = cluster("").replace("command: taskmanager", "command: flink-task-manager");
    assert_reported(COMPOSE, &text, "write `taskmanager`");
}

#[test]
fn a_service_with_the_name_of_flink_in_front() {
    let text = cluster("depends_on: [worker]").replace("  worker:", "  flink-worker:");
    assert_reported(COMPOSE, &text, "write flink-worker instead of worker");
}

#[test]
fn a_public_mirror_has_the_official_image() {
    for (registry, expected) in [
        ("docker.m.daocloud.io", "has no address"),
        ("harbor.example", ""),
    ] {
        let image = format!("{registry}/library/flink:1.20.1");
        let text = format!(
            "services:\n  boss: {{image: '{image}', command: jobmanager}}\n  \
             worker: {{image: '{image}', command: taskmanager}}\n"
        );
        assert_finding("XF009", &[(COMPOSE, &text)], expected);
    }
}

#[test]
fn a_command_can_start_the_broker_of_the_image() {
    for (command, expected) in [
        ("/etc/confluent/docker/run & wait", "for ZooKeeper"),
        ("sleep 9", ""),
    ] {
        let text = cluster("")
            + &format!(
                "  kafka:\n    image: confluentinc/cp-kafka\n    command: [sh, -c, '{command}']\n    \
                 environment: [KAFKA_ZOOKEEPER_CONNECT=zk]\n"
            );
        assert_finding("MA037", &[(COMPOSE, &text)], expected);
    }
}

#[test]
fn a_list_of_packages_can_have_pyflink() {
    let dockerfile = "FROM openjdk:11\nCOPY needs.txt .\nRUN pip install -r needs.txt\n";
    for (packages, expected) in [
        ("numpy\napache-flink==1.18.1\n", "openjdk"),
        ("numpy\n", ""),
    ] {
        let files = [("Dockerfile", dockerfile), ("needs.txt", packages)];
        assert_finding("MA027", &files, expected);
    }
}

#[test]
fn a_client_in_a_pod_needs_the_address_too() {
    let job = |fields: &str| {
        format!(
            "apiVersion: batch/v1\nkind: Job\nmetadata: {{name: wren}}\nspec:\n  template:\n    spec:\n      \
             restartPolicy: Never\n      containers:\n      \
             - {{name: flink, image: 'flink:1.20.1', command: [flink, run], {fields} }}\n"
        )
    };

    assert_reported(
        "wren.yaml",
        &job("args: [-d, /a.jar]"),
        "add `-m SERVICE:8081`",
    );
    for fields in [
        "args: [-m, 'boss:8081', /a.jar]",
        "args: [/a.jar]}\n      - {name: proxy, image: socat",
        "args: [-t, kubernetes-session, /a.jar]",
        "args: [/a.jar], envFrom: [{configMapRef: {name: a}}]",
        "args: [/a.jar], volumeMounts: [{name: a, mountPath: /opt/flink/conf}]",
    ] {
        assert_silent("wren.yaml", &job(fields), "XF009");
    }
}

#[test]
fn a_profile_does_not_hide_an_undefined_service() {
    let shop = "  shop: {image: shop, profiles: [sales], depends_on: [db]}\n";
    let message = "warning MA020: shop uses the service db, which does not exist: Docker Compose refuses the file with `--profile sales`";
    assert_finding("MA020", &[(COMPOSE, &(cluster("") + shop))], message);

    // A service without a profile makes Compose refuse the file in any case.
    let text = cluster("") + shop + "  web: {image: web, depends_on: [db]}\n";
    assert_finding("MA020", &[(COMPOSE, &text)], "error MA020: web uses");
}
