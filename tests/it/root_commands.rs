//! Commands of a service that need root.

use crate::hidden_faults::in_compose;
use crate::plain_pods::findings;
use expect_test::expect;

const COMPOSE: &str = r#"volumes:
  archive:
services:
  taskmanager:
    image: flink:2.2.0
    command: taskmanager
    environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]
  jobmanager:
    image: flink:2.2.0
    entrypoint: bash -c "chown -R flink /archive/ && /docker-entrypoint.sh jobmanager"
    environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]
    volumes: [archive:/archive]
"#;

#[test]
fn the_user_flink_cannot_take_a_volume() {
    expect![[r#"
        error MA017: Docker creates the volume `archive` for root, and the image runs `chown` as the user flink: the container exits at once
          move the `chown` to the `entrypoint` of another service with this volume and `user: root`, and wait for it with `depends_on` and `condition: service_completed_successfully`"#]].assert_eq(&findings(&[("compose.yaml", COMPOSE)]));

    let older = COMPOSE
        .replace("2.2.0", "1.20.1")
        .replace("entrypoint:", "command:");
    assert_eq!(in_compose("MA017", &older, &[]), ["error"]);

    let with_checkpoints = older.replace(
        "=jobmanager]",
        "=jobmanager, \"FLINK_PROPERTIES=state.checkpoints.dir: file:///archive\"]",
    );
    assert_eq!(in_compose("CP011", &with_checkpoints, &[]).len(), 1);
    assert!(in_compose("MA017", &with_checkpoints, &[]).is_empty());
}

#[test]
fn an_entry_point_of_a_new_image_cannot_install_packages() {
    let compose = COMPOSE.replace("chown -R flink /archive/", "apt-get update");
    assert_eq!(in_compose("MA017", &compose, &[]), ["error"]);
    assert!(in_compose("MA017", &compose.replace("2.2.0", "2.1.0"), &[]).is_empty());
}

#[test]
fn chown_works_for_root_and_for_a_prepared_volume() {
    let with_service = |lines: &str| {
        format!(
            "{COMPOSE}  prepare: {{{lines}, volumes: ['archive:/a'], entrypoint: chown 9999 /a}}\n"
        )
    };
    for compose in [
        COMPOSE.replace("2.2.0", "2.1.0"),
        COMPOSE.replace(" &&", ";"),
        COMPOSE.replace("/archive", "/opt/flink/log"),
        COMPOSE.replace("archive:\n", "archive: {external: true}\n"),
        format!("{COMPOSE}    user: root\n"),
        with_service("image: busybox"),
        with_service("image: 'flink:2.2.0', user: root"),
    ] {
        assert!(in_compose("MA017", &compose, &[]).is_empty(), "{compose}");
    }
}

#[test]
fn another_file_can_set_the_user() {
    let compose = COMPOSE.replace("chown -R flink /archive/", "apt-get update");
    let root = "services: {jobmanager: {user: root}}\n";
    assert!(in_compose("MA017", &compose, &[("compose.override.yaml", root)]).is_empty());

    let extended = compose + "    extends: {file: base.yaml, service: jobmanager}\n";
    assert!(in_compose("MA017", &extended, &[("base.yaml", root)]).is_empty());
}
