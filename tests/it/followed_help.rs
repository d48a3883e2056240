//! Help must work when somebody follows it word for word, and must be for the right Flink version.

use crate::given_files::{repository, validate};
use crate::hidden_faults::with_options;

/// The help of all findings of a rule.
fn help(rule: &str, files: &[(&str, &str)]) -> String {
    let report = validate(repository(files).path(), &["-r", "."]).json();
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    let of_rule = findings.filter(|finding| finding["rule"] == rule);
    of_rule
        .filter_map(|finding| finding["help"].as_str())
        .collect()
}

#[test]
fn a_corrected_key_can_have_to_leave_its_block() {
    let with = |block| {
        help(
            "KY001",
            &[(
                "config.yaml",
                &format!(
                    "jobmanager.rpc.address: a\njobmanager.memory.process.size: 2g\n{block}\n"
                ),
            )],
        )
    };
    assert!(with("pipeline:\n  default-parallelism: 4").contains("top level"));
    assert!(with("parallelism:\n  defualt: 4").ends_with("`parallelism.default`"));
}

#[test]
fn a_corrected_key_can_have_to_leave_the_job_manager() {
    let with = |role| {
        let compose = format!(
            "services:\n  wren:\n    image: flink:1.20\n    command: {role}\n    environment: {{FLINK_PROPERTIES: 'taskmanager.numberOfTasksSlots: 4'}}\n"
        );
        help("KY001", &[("compose.yaml", &compose)])
    };
    assert!(with("jobmanager").contains("the TaskManagers need"));
    assert!(with("taskmanager").ends_with("`taskmanager.numberOfTaskSlots`"));
}

#[test]
fn the_rest_server_keeps_its_port() {
    let file = (
        "flink-conf.yaml",
        "rest.address: wren\nrest.bind-port: 8080-8090\n",
    );
    assert!(help("MA006", &[file]).contains("`rest.port: 8080`"));
}

#[test]
fn full_keys_need_an_option_and_a_fitting_value() {
    let with = |block| {
        help(
            "CF007",
            &[("flink-conf.yaml", &format!("rest.port: 8082\n{block}\n"))],
        )
    };
    assert!(with("pipeline:\n  jars:\n    - /wren.jar").contains("file:///a.jar;file:///b.jar"));
    assert!(with("wren:\n  nest: high").contains("no options of Flink"));
}

#[test]
fn a_savepoint_in_a_container_saves_nothing() {
    let with = |directory| {
        let options = format!(
            "execution.checkpointing.interval: 1min\\nstate.checkpoints.dir: file:///a\\nstate.savepoints.dir: {directory}"
        );
        help("HA007", &[("compose.yaml", &with_options(&options, ""))])
    };
    assert!(with("file:///b").contains("outside of the containers"));
    assert!(with("s3://wren/b").contains("start it from there"));
}

#[test]
fn an_unused_file_can_name_wrong_hosts() {
    let with = |host| {
        let options = format!("state.backend: rocksdb\ntaskmanager.host: {host}\n");
        help(
            "CF013",
            &[
                ("compose.yaml", &with_options("", "")),
                ("flink-conf.yaml", &options),
            ],
        )
    };
    for host in ["task_manager", "localhost", "jobmanager"] {
        assert!(
            with(host).contains("first remove `taskmanager.host`"),
            "{host}"
        );
    }
    assert!(!with("taskmanager").contains("first remove"));
}

#[test]
fn the_version_of_scala_is_not_that_of_flink() {
    let files = [
        ("conf/flink-conf.yaml", "parallelism.default: 2\n"),
        ("lib/flink-dist_2.10-1.3.3.jar", ""),
    ];
    assert_eq!(help("CF013", &files), "");
}

#[test]
fn a_dependency_shows_an_old_flink_version() {
    let has_error = |version| {
        let pom = format!(
            "<artifactId>flink-streaming-java_2.11</artifactId><version>{version}</version></dependency>"
        );
        let files = [
            (
                "conf/flink-conf.yaml",
                "taskmanager.memory.process.size: 300m\n",
            ),
            ("pom.xml", &pom),
        ];
        let report = validate(repository(&files).path(), &["-r", "."]).json();
        let mut findings = report["diagnostics"].as_array().expect("a list").iter();
        findings.any(|finding| finding["severity"] == "error")
    };
    assert!(has_error("1.14.6"));
    assert!(!has_error("1.6.1"));
}
