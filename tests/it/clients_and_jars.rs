//! Containers that lack an address, a program or the right jars.

use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{cluster, in_compose, with_options};
use std::process::Command;

const NONE: [&str; 0] = [];

/// The findings for a cluster with a third service, which has these keys.
fn with_service(rule: &str, keys: &str, others: &[(&str, &str)]) -> Vec<String> {
    let flink = with_options("", "");
    let compose = format!("{flink}  third: {{image: 'flink:1.18.1', {keys}}}\n");
    in_compose(rule, &compose, others)
}

#[test]
fn a_client_has_no_address() {
    let check = |keys| with_service("XF009", keys, &[]);
    assert_eq!(check("command: flink run /job.jar"), ["warning"]);
    assert_eq!(check("command: bin/sql-client.sh"), ["warning"]);
    assert_eq!(
        check("entrypoint: [bash, -c, 'sleep 9; bin/flink run /job.jar']"),
        ["warning"]
    );

    for keys in [
        "command: flink run -m jobmanager:8081 /job.jar",
        "command: flink run -Drest.address=jobmanager /job.jar",
        "command: flink run -t local /job.jar",
        "command: flink run --target=local /job.jar",
        "command: flink run /job.jar, volumes_from: [jobmanager]",
        "command: bash -c 'start-cluster.sh; flink run /job.jar'",
        "command: bin/sql-client.sh, environment: {FLINK_PROPERTIES: 'rest.address: jobmanager'}",
        "command: bin/sql-client.sh, volumes: ['./conf:/opt/flink/conf']",
        "command: bin/sql-client.sh, network_mode: 'service:jobmanager'",
        "command: sleep infinity",
    ] {
        assert_eq!(check(keys), NONE, "{keys}");
    }
}

#[test]
fn a_job_can_name_its_cluster() {
    let job = [("job.sql", "SET 'rest.address' = 'jobmanager';")];
    let keys = "command: bin/sql-client.sh -f /job.sql";
    assert_eq!(with_service("XF009", keys, &job), ["info"]);
}

#[test]
fn an_action_of_the_client_is_no_program() {
    assert_eq!(with_service("MA017", "command: run /a.jar", &[]), ["error"]);
}

#[test]
fn a_mounted_script_does_not_exist() {
    let check = |command: &str, others| {
        let keys = format!("command: {command}, volumes: ['./submit.sh:/submit.sh']");
        with_service("MA017", &keys, others)
    };
    assert_eq!(check("/submit.sh", &[]), ["error"]);
    assert_eq!(check("bash /submit.sh", &[]), ["error"]);
    assert_eq!(check("sleep infinity", &[]), NONE);
    assert_eq!(check("bash /submit.sh", &[("submit.sh", "")]), NONE);
    assert_eq!(check("/submit.sh", &[(".gitignore", "*.sh")]), NONE);
}

#[test]
fn a_volume_has_become_an_argument() {
    let check = |argument: &str| {
        let keys = format!("command: [taskmanager, '{argument}']");
        with_service("MA013", &keys, &[])
    };
    assert_eq!(check("./jars:/opt/flink/usrlib"), ["warning"]);
    assert_eq!(check("-Dio.tmp.dirs=./a:/b"), NONE);
}

#[test]
fn an_empty_volume_hides_the_jars_of_flink() {
    let check = |path: &str, init_container: &str| {
        let deployment = format!(
            "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: tern}}
spec:
  image: flink:1.20.1
  podTemplate:
    spec:
      initContainers: [{init_container}]
      volumes: [{{name: jars, emptyDir: {{}}}}]
  taskManager:
    podTemplate:
      spec:
        containers: [{{name: flink-main-container, volumeMounts: [{{name: jars, mountPath: {path}}}]}}]\n"
        );
        severities("MA017", &[("tern.yaml", &deployment)])
    };

    let download = "{image: 'busybox:1', command: [wget, 'https://repo.example/driver.jar']}";
    assert_eq!(check("/opt/flink/lib", download), ["error"]);
    assert_eq!(check("/opt/flink/lib/extra", download), NONE);
    for container in [
        "{image: 'flink:1.20.1', command: [cp, -a, lib, /jars]}",
        "{image: busybox, command: [wget, 'https://repo.example/flink-dist-1.20.1.jar']}",
        "{image: busybox, command: [sh, -c, 'cp /shared/* /jars']}",
        "{image: busybox, command: [/scripts/fill-lib]}",
    ] {
        assert_eq!(check("/opt/flink/lib", container), NONE, "{container}");
    }
}

#[test]
fn a_connector_is_for_flink_1() {
    let compose = with_options("", "").replace("image: flink:1.18.1", "build: .");
    let check = |image: &str, version: &str| {
        let jar = format!("flink-sql-connector-kafka-{version}.jar");
        let dockerfile = format!("FROM {image}\nRUN wget -P lib https://repo.example/{jar}\n");
        in_compose("MA023", &compose, &[("Dockerfile", &dockerfile)])
    };
    assert_eq!(check("flink", "1.17.1"), ["warning"]);
    assert_eq!(check("flink:2.0.0", "3.2.0-1.19"), ["warning"]);
    assert_eq!(check("flink:2.1.0", "4.0.1-2.0"), NONE);
    assert_eq!(check("flink:1.20.1", "3.2.0-1.19"), NONE);
}

#[test]
fn a_script_of_an_old_image_runs_as_root() {
    let check = |version: &str| {
        let service = |role: &str| {
            format!(
                "  {role}: {{build: ., command: {role}.sh start-foreground, volumes: ['./conf:/opt/flink/conf', 'state:/state']}}\n"
            )
        };
        let services = service("jobmanager") + &service("taskmanager");
        let compose = format!("services:\n{services}volumes: {{state: }}\n");
        let options =
            "state.checkpoints.dir: file:///state\nexecution.checkpointing.interval: 1min\n";
        let dockerfile = format!("FROM flink:{version}");
        let files = [
            ("conf/flink-conf.yaml", options),
            ("Dockerfile", &dockerfile),
        ];
        in_compose("CP011", &compose, &files)
    };
    assert_eq!(check("1.12.7"), NONE);
    assert_eq!(check("1.13.6").len(), 1);
}

#[test]
fn a_search_reads_an_env_file_that_git_tracks() {
    let compose = cluster("env_file: job.env").replace("image: flink:1.18.1", "build: .");
    let directory = repository(&[
        ("compose.yaml", &compose),
        ("Dockerfile", "FROM flink:1.18.1"),
        ("job.env", "FLINK_PROPERTIES='restart-strategy: often'\n"),
    ]);
    let after_git = |args: &[&str]| {
        let mut git = Command::new("git");
        let git = git.args(args).env_clear().current_dir(directory.path());
        assert!(git.output().expect("git is installed").status.success());
        validate(directory.path(), &["-r", "."]).stdout
    };

    assert!(!after_git(&["init"]).contains("often"));
    assert!(after_git(&["add", "job.env"]).contains("RS008"));
    let named = validate(directory.path(), &["compose.yaml"]).stdout;
    assert!(named.contains("RS008"), "{named}");
}
