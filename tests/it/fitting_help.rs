//! Help that keeps what the author meant, and causes that are reported once.

use crate::given_files::{repository, validate};
use crate::hidden_faults::{cluster, in_compose, with_options};
use serde_json::Value;

/// The errors and warnings of one rule in a file.
fn findings(rule: &str, name: &str, text: &str, args: &[&str]) -> Vec<Value> {
    let directory = repository(&[(name, text)]);
    let report = validate(directory.path(), &[&[name], args].concat()).json();
    let all = report["diagnostics"].as_array().expect("a list").iter();
    all.filter(|finding| finding["rule"] == rule && finding["severity"] != "info")
        .cloned()
        .collect()
}

fn helps(rule: &str, name: &str, text: &str, args: &[&str]) -> Vec<String> {
    let help = |finding: Value| finding["help"].as_str().expect("a help").to_owned();
    findings(rule, name, text, args)
        .into_iter()
        .map(help)
        .collect()
}

fn plain_help(rule: &str, text: &str, version: &str) -> String {
    helps(rule, "flink-conf.yaml", text, &["--flink-version", version]).concat()
}

/// A FlinkDeployment with further lines in its `spec`.
fn deployment(lines: &str) -> String {
    format!(
        "apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {{name: heron}}
spec:
  flinkVersion: v1_16
  serviceAccount: flink
  {}
",
        lines.replace('\n', "\n  ")
    )
}

#[test]
fn the_old_name_keeps_the_ha_mode() {
    let config = |line: &str| {
        format!(
            "{line}\nhigh-availability.storageDir: s3://heron/ha\nkubernetes.cluster-id: heron\n"
        )
    };

    for version in ["1.12", "1.15", "1.16"] {
        let help = plain_help(
            "HA001",
            &config("high-availability.type: kubernetes"),
            version,
        );
        let line = help.split('`').nth(1).expect("a line");
        assert!(line.to_lowercase().contains("kubernetes"), "{help}");

        for rule in ["HA001", "HA002"] {
            assert_eq!(plain_help(rule, &config(line), version), "", "{version}");
        }
    }
}

#[test]
fn old_versions_on_kubernetes_need_no_zookeeper() {
    let lines = "flinkConfiguration: {high-availability.storageDir: 's3://heron/ha'}";
    let args = ["--flink-version", "1.15"];
    let help = helps("HA001", "heron.yaml", &deployment(lines), &args).concat();
    assert!(help.contains("KubernetesHaServicesFactory"), "{help}");
}

#[test]
fn standby_job_managers_are_reported_at_the_line_that_fails_to_turn_ha_on() {
    let count = |rule: &str, option: &str| {
        let lines = format!("jobManager: {{replicas: 2}}\nflinkConfiguration: {{{option}}}");
        findings(rule, "heron.yaml", &deployment(&lines), &[]).len()
    };

    assert_eq!(count("HA001", "high-availability.type: kubernetes"), 1);
    assert_eq!(count("HA021", "high-availability.type: kubernetes"), 0);
    assert_eq!(count("KY001", "high-availabilty: kubernetes"), 1);
    assert_eq!(count("HA021", "high-availabilty: kubernetes"), 0);
    assert_eq!(count("HA021", "high-availability: none"), 1);
}

#[test]
fn an_unknown_field_is_sent_to_its_place() {
    let help = |lines: &str| helps("KY012", "heron.yaml", &deployment(lines), &[]).concat();

    for (lines, place) in [
        (
            "env: []",
            "`flink-main-container` in `spec.podTemplate.spec.containers`",
        ),
        ("job: {volumes: []}", "below `spec.podTemplate.spec`"),
        (
            "podTemplate: {containers: []}",
            "below `spec.podTemplate.spec`",
        ),
        (
            "taskManager: {tolerations: []}",
            "below `spec.taskManager.podTemplate.spec`",
        ),
        (
            "taskManager: {taskSlots: 2}",
            "`taskmanager.numberOfTaskSlots`",
        ),
        ("stateBackend: rocksdb", "for example `state.backend`"),
        (
            "job: {fromSavepoint: /a}",
            "`spec.job.initialSavepointPath`",
        ),
        ("job: {checkpointDir: /a}", "`state.checkpoints.dir`"),
        ("colour: grey", "delete the field"),
    ] {
        assert!(help(lines).contains(place), "{lines}: {}", help(lines));
    }
    let moved =
        "podTemplate: {spec: {volumes: [], containers: [{name: flink-main-container, env: []}]}}";
    assert_eq!(help(moved), "");
}

#[test]
fn a_session_job_has_no_pods() {
    let job = "apiVersion: flink.apache.org/v1beta1
kind: FlinkSessionJob
metadata: {name: heron}
spec:
  deploymentName: pond
  podTemplate: {}
";
    let help = helps("KY012", "heron.yaml", job, &[]).concat();
    assert!(help.starts_with("move it to the FlinkDeployment"), "{help}");
}

#[test]
fn invented_fields_are_one_finding() {
    let object = deployment("colour: grey\nweight: 2\nwings: 2\nenv: []");
    let found = findings("KY012", "heron.yaml", &object, &[]);

    assert_eq!(found.len(), 2);
    let message = found[0]["message"].as_str().expect("a message");
    assert!(
        message.ends_with("(and 2 more unknown fields)"),
        "{message}"
    );
}

#[test]
fn a_value_with_another_unit_is_converted() {
    for (key, value, converted) in [
        ("taskmanager.memory.network.max", "512Mi", "512m"),
        ("jobmanager.memory.process.size", "2Gi", "2g"),
        ("task.cancellation.timeout", "3 min", "180000"),
        (
            "high-availability.zookeeper.client.session-timeout",
            "45s",
            "45000",
        ),
    ] {
        let ha = "high-availability: zookeeper";
        let help = |value| plain_help("KY004", &format!("{ha}\n{key}: {value}\n"), "1.17");

        assert!(
            help(value).starts_with(&format!("write `{converted}`")),
            "{}",
            help(value)
        );
        assert_eq!(help(converted), "");
    }
}

#[test]
fn a_short_delay_without_a_unit_is_pointed_out() {
    let notes = |delay: &str| {
        let text = format!(
            "high-availability: zookeeper\nheartbeat.timeout: 90000\nrestart-strategy: fixed-delay\n\
             restart-strategy.fixed-delay.attempts: 5\nrestart-strategy.fixed-delay.delay: {delay}\n"
        );
        findings("RS005", "flink-conf.yaml", &text, &[])[0]["related"].to_string()
    };

    assert!(notes("120").contains("without a unit, this is 120 ms"));
    assert!(!notes("120 ms").contains("without a unit"));
}

#[test]
fn each_colon_in_a_command_is_counted() {
    let compose = with_options("", "").replacen(
        "command: jobmanager",
        "command: [bash, -c, 'bin/standalone-job.sh start-foreground -Drest.port: 1 -Dweb.tmpdir: /a']",
        1,
    );
    let help = helps("KY011", "compose.yaml", &compose, &[]).concat();
    assert!(help.ends_with("do the same for 1 more option"), "{help}");
}

#[test]
fn an_unread_size_is_not_set_beside_another_total() {
    let check = |option: &str| {
        let compose =
            with_options(option, "").replace("{FLINK_P", "{TASK_MANAGER_HEAP_SIZE: 2g, FLINK_P");
        in_compose("XF006", &compose, &[])
    };

    assert_eq!(check(""), ["warning"]);
    assert_eq!(check("taskmanager.memory.flink.size: 2g"), [""; 0]);
}

#[test]
fn variables_among_the_options_of_a_service() {
    let compose = cluster(
        "environment:\n  FLINK_PROPERTIES: |\n    rest.port: 8081\n    AWS_REGION=eu-west-1",
    );
    let help = helps("CF001", "compose.yaml", &compose, &[]).concat();
    assert!(help.ends_with("the service's `environment`"), "{help}");
}

#[test]
fn the_spec_of_a_pod_lacks_its_template() {
    let object = deployment("jobManager: {resource: {spec: {volumes: []}}}");
    assert_eq!(
        helps("KY012", "heron.yaml", &object, &[]),
        ["move it to `spec.jobManager.podTemplate.spec`"]
    );
}

#[test]
fn an_option_of_kafka_is_no_typo() {
    assert_eq!(
        plain_help("KY001", "security.protocol: SASL_SSL\n", "1.17"),
        ""
    );
}
