//! Containers without a command, and with a configuration under the wrong name.

use crate::given_files::{repository, validate};
use crate::hidden_faults::{cluster, in_compose, with_options};
use crate::plain_pods::findings;
use expect_test::expect;

const CONFIG: (&str, &str) = (
    "flink-conf-site.yml",
    "jobmanager.rpc.address: jobmanager\njobmanager.memory.process.size: 2g\ntaskmanager.memory.process.size: 2g\n",
);
const DOCKERFILE: &str =
    "FROM flink:1.18.1\nCOPY flink-conf-site.yml /opt/flink/conf/flink-conf.yml\n";

#[test]
fn no_service_has_a_command() {
    let compose = with_options("", "").replace("command:", "hostname:");
    assert_eq!(in_compose("MA017", &compose, &[]), ["warning"]);

    for other in [
        (
            "envs/dev/site.yaml",
            "services: {taskmanager: {command: taskmanager}}\n",
        ),
        ("compose.override.yaml", "services: {}\n"),
        ("up.sh", "docker compose -f compose.yaml -f site.yaml up\n"),
    ] {
        assert!(in_compose("MA017", &compose, &[other]).is_empty());
    }
    assert!(!findings(&[("compose.base.yaml", &compose)]).contains("MA017"));
}

#[test]
fn a_dockerfile_copies_the_configuration_under_another_name() {
    expect![[r#"
        error CF013: this file has no effect: Dockerfile copies it to `/opt/flink/conf/flink-conf.yml`, but Flink reads no file with this name
          copy it to `/opt/flink/conf/flink-conf.yaml`; do not give it to the container at the old path"#]].assert_eq(&findings(&[CONFIG, ("Dockerfile", DOCKERFILE)]));

    for dockerfile in [
        DOCKERFILE.replace("conf.yml", "conf.yaml"),
        format!("{DOCKERFILE}CMD /start\n"),
        format!("{DOCKERFILE}RUN sh /setup.sh\n"),
        format!("{DOCKERFILE}RUN cat conf/flink-conf.yml >> conf/flink-conf.yaml\n"),
        format!("{DOCKERFILE}ENTRYPOINT [\"/start.sh\"]\n"),
    ] {
        assert!(!findings(&[CONFIG, ("Dockerfile", &dockerfile)]).contains("CF013"));
    }
}

#[test]
fn a_service_mounts_the_configuration_under_another_name() {
    let compose = cluster("volumes: [./flink-conf-site.yml:/opt/flink/conf/flink-conf.yml]");
    expect![[r#"
        error XF009: this TaskManager has no address of the JobManager and calls itself: it never registers
          set JOB_MANAGER_RPC_ADDRESS to jobmanager in the containers of JobManager and TaskManagers
        error CF013: this file has no effect: compose.yaml mounts it at `/opt/flink/conf/flink-conf.yml`, but Flink reads no file with this name
          mount it at `/opt/flink/conf/flink-conf.yaml`; do not give it to the container at the old path"#]].assert_eq(&findings(&[CONFIG, ("compose.yaml", &compose)]));
}

#[test]
fn a_search_lists_a_service_with_a_whole_cluster() {
    let compose = "services:\n  flink:\n    image: flink:2.0\n    command: [sh, -c, 'start-cluster.sh && sleep infinity']\n";
    let directory = repository(&[("compose.yaml", compose)]);
    let report = validate(directory.path(), &["--recursive", "."]).json();
    assert_eq!(report["data"][0]["flink_version"], "2.0");
}
