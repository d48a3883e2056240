//! Keys of `FLINK_PROPERTIES` that begin with each other. `tests/oracle/nested_keys.rs` has Flink's answers.

use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, in_compose, with_options};
use crate::support::fctl;

const NONE: [&str; 0] = [];
const ROCKSDB: &str = "state.backend: rocksdb\\nstate.backend.incremental: true";
const OLD_FLAGS: &str = "env.java.opts: -Dwren";

fn compose(release: &str, options: &str, others: &str) -> String {
    with_options(options, others).replace("1.18.1", release)
}

/// `RULE severity message; help` for each finding about `key`.
fn findings_at(key: &str, compose: &str) -> Vec<String> {
    let directory = repository(&[GIT, ("compose.yaml", compose)]);
    let report = validate(directory.path(), &["compose.yaml"]).json();
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    let mut lines: Vec<String> = findings
        .filter(|finding| finding["location"]["key"].as_str().unwrap_or("") == key)
        .map(|finding| {
            let [rule, severity, message, help] = ["rule", "severity", "message", "help"]
                .map(|field| finding[field].as_str().unwrap_or(""));
            format!("{rule} {severity} {message}; {help}")
        })
        .collect();
    lines.dedup();
    lines
}

fn severities(options: &str) -> Vec<String> {
    let mut severities = in_compose("CF023", &compose("1.20.1", options, ""), &[]);
    severities.dedup();
    severities
}

#[test]
fn the_old_name_of_the_state_backend_drops_its_options() {
    assert_eq!(
        findings_at("state.backend", &compose("1.20.1", ROCKSDB, "")),
        [
            "CF023 warning because of `state.backend`, the image's start script drops `state.backend.incremental`; \
          write `state.backend.type`"
        ]
    );
    assert_eq!(severities(&ROCKSDB.replace("true", "false")), ["info"]);
    assert_eq!(severities(&ROCKSDB.replace("end: ", "end.type: ")), NONE);
}

#[test]
fn high_availability_loses_its_directory() {
    let options = "high-availability: zookeeper\\nhigh-availability.storageDir: s3://wren/ha";
    assert_eq!(severities(options), ["error"]);
}

#[test]
fn only_the_file_of_a_newer_image_is_nested() {
    let check = |compose: &str, others| in_compose("CF023", compose, others);
    assert_eq!(check(&compose("1.18.1", ROCKSDB, ""), &[]), NONE);

    let volume = "volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']";
    let file = [("flink-conf.yaml", "rest.port: 8081\n")];
    assert_eq!(check(&compose("1.20.1", ROCKSDB, volume), &file), NONE);

    let built = compose("1.20.1", ROCKSDB, "").replace("image: flink:1.20.1", "build: .");
    let plain = [("Dockerfile", "FROM flink:1.20.1\n")];
    assert_eq!(check(&built, &plain)[0], "warning");
    let copy = "FROM flink:1.20.1\nCOPY flink-conf.yaml /opt/flink/conf/\n";
    let with_copy = [("Dockerfile", copy), file[0]];
    assert_eq!(check(&built, &with_copy), NONE);
}

#[test]
fn the_old_option_for_the_jvm_does_not_work_from_1_18_on() {
    let first = |release| findings_at("env.java.opts", &compose(release, OLD_FLAGS, "")).concat();
    assert!(first("1.17.2").starts_with("KY002 info"));

    // The current name would replace the flags of the image, so no finding may advise it.
    let help = "delete this line, and set the flags in the variable JVM_ARGS of the containers that need them";
    assert_eq!(
        first("1.18.1"),
        format!(
            "KY007 warning `env.java.opts` has no effect: the image's own file has `env.java.opts.all`; {help}"
        )
    );
    assert_eq!(
        first("1.20.1"),
        format!(
            "CF023 error the image's start script cannot write `env.java.opts` beside `env.java.opts.all`: \
             Flink does not start; {help}"
        )
    );
}

#[test]
fn a_key_without_another_name_moves_into_the_command() {
    let options = "s3.endpoint: http://minio:9000\\ns3.endpoint.region: north";
    let findings = findings_at("s3.endpoint", &compose("1.20.1", options, "")).concat();
    assert!(findings.contains("as `-D s3.endpoint=...`"), "{findings}");
}

#[test]
fn a_variable_can_add_any_number_of_keys() {
    let options = format!("{ROCKSDB}\\n${{MORE}}");
    let findings = findings_at("state.backend", &compose("1.20.1", &options, "")).concat();
    assert!(
        findings.contains(", or Flink does not start;"),
        "{findings}"
    );
}

#[test]
fn a_comment_counts_only_if_it_breaks_the_file() {
    assert_eq!(severities("# Memory\\n# Memory.\\n# Slots: 2"), NONE);

    let pairs = ('a'..='h').map(|name| severities(&format!("# {name}: 1\\n# {name}.size: 2")));
    let mut outcomes: Vec<Vec<String>> = pairs.collect();
    outcomes.sort();
    outcomes.dedup();
    assert_eq!(outcomes, [&[] as &[&str], &["error"]]);
}

#[test]
fn safe_fixes_leave_these_keys_alone() {
    for (release, options) in [
        ("1.18.1", OLD_FLAGS),
        ("1.20.1", OLD_FLAGS),
        ("1.20.1", ROCKSDB),
    ] {
        let text = compose(release, options, "");
        let directory = repository(&[("compose.yaml", &text)]);
        fctl(["validate", "--fix", "compose.yaml"])
            .dir(directory.path())
            .run();
        let fixed = std::fs::read_to_string(directory.path().join("compose.yaml"));
        assert_eq!(fixed.expect("a file"), text);
    }
}

#[test]
fn a_line_without_a_colon_is_not_shown() {
    let text = compose("1.20.1", "s3: a\\ns3.secret-key q7Lx2Vb9Tn4", "");
    let directory = repository(&[("compose.yaml", &text)]);
    let run = validate(directory.path(), &["--select", "CF023", "compose.yaml"]);
    assert!(!run.stdout.contains("q7Lx2Vb9Tn4"), "{}", run.stdout);
}

#[test]
fn other_files_and_volumes_can_change_the_service() {
    let worst = |others: &str, files| {
        in_compose("CF023", &compose("1.20.1", OLD_FLAGS, others), files).pop()
    };
    let log_file = "volumes: ['./log.properties:/opt/flink/conf/log4j-console.properties']";
    assert_eq!(worst(log_file, &[]).as_deref(), Some("error"));
    assert_eq!(worst("volumes_from: [settings]", &[]), None);
    let override_file = [("compose.override.yaml", "services: {jobmanager: {}}")];
    assert_eq!(worst("", &override_file).as_deref(), Some("info"));
}

#[test]
fn an_argument_brings_a_dropped_option_back() {
    let with_argument = compose("1.20.1", ROCKSDB, "")
        .replace(
            "command: jobmanager",
            "command: jobmanager -D state.backend.incremental=true",
        )
        .replace(
            "command: taskmanager",
            "command: taskmanager -D state.backend.incremental=true",
        );
    let severities = in_compose("CF023", &with_argument, &[]);
    assert!(
        severities.iter().all(|severity| severity == "info"),
        "{severities:?}"
    );
    assert_eq!(in_compose("MA013", &with_argument, &[]), NONE);
}

#[test]
fn the_help_names_the_key_that_is_wrong() {
    let at = |key, options| findings_at(key, &compose("1.20.1", options, "")).concat();

    let both_names = at(
        "state.backend",
        "state.backend: rocksdb\\nstate.backend.type: hashmap",
    );
    assert!(both_names.ends_with("; delete this line"), "{both_names}");
    let heap = at("env.java.opts", "env.java.opts: -Xmx2g -Dwren");
    assert_eq!(heap.matches("CF02").count(), 1, "{heap}");
    assert!(heap.ends_with("that the container mounts"), "{heap}");

    let invented = ('a'..='h').map(|end| {
        findings_at(
            "rest.port",
            &compose(
                "1.20.1",
                &format!("rest.port: 8081\\nrest.port.{end}{end}: 1"),
                "",
            ),
        )
    });
    let findings: Vec<String> = invented.flatten().collect();
    assert!(!findings.is_empty());
    assert!(
        findings
            .iter()
            .all(|line| line.contains("; delete `rest.port.")),
        "{findings:?}"
    );
}
