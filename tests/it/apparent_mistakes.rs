//! Lines that look like mistakes, but cost nothing in their context.

use crate::circumstances::severities;
use crate::hidden_faults::{cluster, in_compose, with_options};
use crate::plain_pods::findings;

fn in_file(rule: &str, text: &str) -> String {
    severities(rule, &[("flink-conf.yaml", text)])
}

#[test]
fn a_stray_letter_loses_no_option() {
    assert_eq!(in_file("CF001", "i# Birds\nrest.port: 8081\n"), "info");
    assert_eq!(in_file("CF001", "i\nbirds\nrest.port: 8081\n"), "warning");
}

#[test]
fn the_factory_for_kubernetes_is_the_same_mode() {
    let old = "high-availability: org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory";
    for (mode, severity) in [("kubernetes", "info"), ("zookeeper", "warning")] {
        assert_eq!(
            in_file("KY007", &format!("{old}\nhigh-availability.type: {mode}\n")),
            severity
        );
    }
}

#[test]
fn parameters_chose_the_strategy_in_old_versions() {
    let old = "taskmanager.heap.mb: 2048\nrestart-strategy.fixed-delay.attempts: 7\n";
    assert_eq!(in_file("RS004", old), "info");
    assert_eq!(
        in_file("RS004", &old.replace("attempts: 7", "delay: 7 s")),
        "warning"
    );
    assert_eq!(
        in_file("RS004", &format!("{old}restart-strategy: none\n")),
        "warning"
    );
    assert_eq!(
        in_file("RS004", &old.replace("heap.mb", "memory.process.size")),
        "warning"
    );
}

#[test]
fn the_operator_can_take_the_checkpoints() {
    let warns = |line: &str| {
        let text = format!("execution.checkpointing.intervall: 9s\n{line}\n");
        findings(&[("flink-conf.yaml", &text)]).contains("take no checkpoints")
    };
    assert!(warns(
        "kubernetes.operator.periodic.checkpoint.interval: 0s"
    ));
    assert!(!warns(
        "kubernetes.operator.periodic.checkpoint.interval: 1m"
    ));
}

#[test]
fn a_job_beside_another_cluster_uses_the_broker_of_that_cluster() {
    let compose = include_str!("../../fixtures/rules/MA028-unreached-kafka/bad/compose.yaml");
    let job = include_str!("../../fixtures/rules/MA028-unreached-kafka/bad/orders.sql");
    let outer = compose.replace("./orders.sql:/opt/sql/orders.sql", "./target:/jobs");
    let inner = compose.replace("HOST://localhost", "HOST://kafka");

    for (path, is_reported) in [("sql/orders.sql", true), ("demo/orders.sql", false)] {
        let report = findings(&[
            ("compose.yaml", &outer),
            ("demo/compose.yaml", &inner),
            (path, job),
        ]);
        assert_eq!(report.contains("MA028"), is_reported, "{report}");
    }
}

#[test]
fn a_newer_name_repeats_the_value_of_the_older_one() {
    let check = |value: &str| {
        let compose = with_options(
            &format!(
                "execution.checkpointing.incremental: true\\nstate.backend.incremental: {value}"
            ),
            "",
        );
        in_compose("KY003", &compose, &[])[0].clone()
    };
    assert_eq!(["true", "false"].map(check), ["info", "warning"]);
}

#[test]
fn the_start_script_cannot_change_a_copy_of_root() {
    let compose = cluster("").replace("image: flink:1.18.1", "build: .");
    let check = |flag: &str| {
        let dockerfile = format!("FROM flink:2.2.0\nCOPY {flag} config.yaml /opt/flink/conf/\n");
        let config = "jobmanager.rpc.address: jobmanager\ntaskmanager.memory.process.size: 2g\n";
        findings(&[
            ("compose.yaml", &compose),
            ("Dockerfile", &dockerfile),
            ("config.yaml", config),
        ])
        .contains("XF007")
    };
    assert_eq!(["", "--chown=flink"].map(check), [false, true]);
}

#[test]
fn a_page_above_the_compose_file_makes_its_script_executable() {
    let compose = cluster("entrypoint: /init.sh\nvolumes: [./init.sh:/init.sh]");
    let check = |page: &str| {
        findings(&[
            ("flink/docker/v2/compose.yaml", &compose),
            ("flink/docker/v2/init.sh", "#!/bin/sh\n"),
            ("flink/README.md", page),
        ])
        .contains("not executable")
    };
    assert_eq!(["chmod +x init.sh", ""].map(check), [false, true]);
}
