//! Options and variables of a compose file that do not reach the process that needs them (XF006).
//! `tests/oracle/images.rs` and `tests/oracle/shipped.rs` show the effects with Flink itself.

use crate::setup_faults::assert_finding;

const INTERVAL: &str = "execution.checkpointing.interval: 1 min";

/// A service with Flink's image, one further option and further variables.
fn service(name: &str, command: &str, option: &str, variables: &str) -> String {
    format!(
        "  {name}: {{image: 'flink:1.20.1', command: '{command}', environment: \
         {{FLINK_PROPERTIES: \"jobmanager.rpc.address: boss\\n{option}\", {variables}}}}}\n"
    )
}

#[test]
fn the_interval_of_a_task_manager_has_no_effect() {
    let client = |option| service("client", "flink run -m boss:8081 /a.jar", option, "");

    for (of_boss, other_service, expected) in [
        ("", String::new(), "and boss lacks it"),
        ("", client(""), "and client lacks it"),
        ("", client(INTERVAL), ""),
        ("", service("shell", "sleep infinity", INTERVAL, ""), ""),
        (INTERVAL, String::new(), ""),
    ] {
        let boss = service("boss", "jobmanager", of_boss, "");
        let worker = service("worker", "taskmanager", INTERVAL, "");
        let text = format!("services:\n{boss}{worker}{other_service}");
        assert_finding("XF006", &[("compose.yaml", &text)], expected);
    }
}

#[test]
fn a_task_manager_can_be_the_client_or_turn_checkpoints_off() {
    for (option, script) in [
        (INTERVAL, "docker exec worker flink run -m boss:8081 /a.jar"),
        ("execution.checkpointing.interval: 0", ""),
    ] {
        let boss = service("boss", "jobmanager", "", "");
        let worker = service("worker", "taskmanager", option, "");
        let text = format!("services:\n{boss}{worker}");
        assert_finding("XF006", &[("compose.yaml", &text), ("run.sh", script)], "");
    }
}

#[test]
fn a_built_client_can_have_the_interval() {
    let boss = service("boss", "jobmanager", "", "");
    let worker = service("worker", "taskmanager", INTERVAL, "");
    let client = format!("  sql: {{build: ., environment: {{FLINK_PROPERTIES: '{INTERVAL}'}}}}\n");
    let text = format!("services:\n{boss}{worker}{client}");

    let dockerfile = "FROM flink:1.20.1\nCMD [\"bin/sql-client.sh\"]\n";
    let files = [("compose.yaml", &*text), ("Dockerfile", dockerfile)];
    assert_finding("XF006", &files, "");
}

#[test]
fn no_script_reads_the_class_path_from_a_variable() {
    for (value, expected) in [
        ("/opt/flink/lib/*:/jars/*", "FLINK_CLASSPATH has no effect"),
        ("/opt/flink/lib/*", ""),
        (
            "/opt/flink/lib-extra/a.jar",
            "FLINK_CLASSPATH has no effect",
        ),
        ("/opt/flink/usrlib/*:/etc/hadoop", ""),
        ("${MORE}", ""),
    ] {
        let variable = format!("FLINK_CLASSPATH: '{value}'");
        let boss = service("boss", "jobmanager", "", &variable);
        let text = format!("services:\n{boss}");
        assert_finding("XF006", &[("compose.yaml", &text)], expected);
    }
}
