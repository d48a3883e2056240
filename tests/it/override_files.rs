//! An override file hides a fault of Flink only if it can change a service of Flink.

use crate::plain_pods::findings;

const ADDRESS: &str = "jobmanager.rpc.address: boss";
const BOSS: &str = "command: jobmanager";
const SUBMITS: &str = "command: 'flink run -m boss:8081 /a.jar'";

/// A service with Flink's image. `options` are lines of `FLINK_PROPERTIES`.
fn service(name: &str, fields: &str, options: &[&str]) -> String {
    let lines = options.join("\\n");
    format!(
        "  {name}: {{image: 'flink:1.20.1', {fields}, environment: {{FLINK_PROPERTIES: \"{lines}\"}}}}\n"
    )
}

/// The services of a compose file with one fault, and a part of the message about it.
fn faulty_clusters() -> [(String, &'static str); 10] {
    let boss = |option| service("boss", BOSS, &[ADDRESS, option]);
    let worker = |option| service("worker", "command: taskmanager", &[ADDRESS, option]);
    let client = |fields| service("client", fields, &[ADDRESS]);
    let other = ["parallelism.default: 1"];

    [
        (
            boss("") + &worker("") + &client("command: 'flink run /a.jar'"),
            "it submits no job",
        ),
        (
            boss("execution.checkpointing.interval: 1 min") + &worker("") + &client(SUBMITS),
            "client lacks it",
        ),
        (
            service(
                "boss",
                "command: jobmanager, ports: ['8082:8082']",
                &[ADDRESS],
            ) + &worker(""),
            "publishes port 8082",
        ),
        (
            boss("") + &worker("heartbeat.timeout: 5000\\nheartbeat.interval: 1000"),
            "heartbeat",
        ),
        (
            boss("") + &worker("") + &client("command: 'bin/sql-gateway.sh start-foreground'"),
            "it exits at once",
        ),
        (
            service("boss", SUBMITS, &[ADDRESS]) + &worker(""),
            "no service starts a JobManager",
        ),
        (service("boss", BOSS, &other) + &worker(""), "XF009"),
        (
            boss("") + &service("worker", "command: taskmanager", &other),
            "calls itself",
        ),
        (
            boss("") + &worker("restart-strategy.type: failure-rate"),
            "XF006",
        ),
        (
            boss("taskmanager.numberOfTaskSlots: 4") + &worker(""),
            "XF006",
        ),
    ]
}

#[test]
fn only_an_override_file_that_can_change_flink_hides_its_faults() {
    for (services, message) in faulty_clusters() {
        let text = format!("services:\n{services}  web: {{image: nginx}}\n");

        for (changed, is_reported) in [
            ("web: {ports: ['80:80']}", true),
            ("worker: {env_file: a.env}", false),
            ("web: {extends: {file: a.yaml, service: a}}", false),
        ] {
            let other = format!("services:\n  {changed}\n");
            let found = findings(&[("compose.yaml", &text), ("compose.override.yaml", &other)]);
            assert_eq!(found.contains(message), is_reported, "{text}{other}{found}");
        }
    }
}

#[test]
fn a_client_is_no_fault_if_another_job_manager_can_lead() {
    let client = service("boss", SUBMITS, &[ADDRESS]);
    let worker = |option| service("worker", "command: taskmanager", &[ADDRESS, option]);

    for services in [
        worker("high-availability.type: zookeeper"),
        worker("") + &service("other", "command: jobmanager, hostname: boss", &[ADDRESS]),
    ] {
        let found = findings(&[("compose.yaml", &format!("services:\n{client}{services}"))]);
        assert!(!found.contains("MA017"), "{found}");
    }
}
