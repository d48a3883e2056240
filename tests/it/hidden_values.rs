//! Values that are not what people see: characters that came along with copied text, and values that
//! go on with the next option.

use crate::support::{Run, fctl};
use serde_json::Value;
use std::path::Path;

const LEGACY: &str = "flink-conf.yaml";
const YAML: &str = "config.yaml";
const MANIFEST: &str = "deployment.yaml";

fn validate(dir: &Path, name: &str, text: &str, options: &[&str]) -> Run {
    std::fs::write(dir.join(name), text).expect("a file");
    let mut args = vec!["validate"];
    args.extend(options);
    args.push(name);
    fctl(args).dir(dir).run()
}

/// The errors and warnings about a file, each as rule and message.
fn findings(name: &str, text: &str) -> Vec<(String, String)> {
    let dir = tempfile::tempdir().expect("a directory");
    let report = validate(dir.path(), name, text, &["--format", "json"]).json();
    let findings = report["diagnostics"].as_array().expect("a list");
    let field = |finding: &Value, name: &str| finding[name].as_str().expect("a text").to_owned();
    findings
        .iter()
        .filter(|finding| finding["severity"] != "info")
        .map(|finding| (field(finding, "rule"), field(finding, "message")))
        .collect()
}

/// The file after `fctl validate --fix`.
fn fixed(name: &str, text: &str) -> String {
    let dir = tempfile::tempdir().expect("a directory");
    validate(dir.path(), name, text, &["--fix"]);
    std::fs::read_to_string(dir.path().join(name)).expect("the file")
}

/// An option with its value in one of the three formats.
fn file_with(name: &str, key: &str, value: &str) -> String {
    match name {
        MANIFEST => format!(
            "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: invoices}}\n\
             spec:\n  flinkVersion: v1_20\n  flinkConfiguration:\n    {key}: {value}\n"
        ),
        _ => format!("{key}: {value}\n"),
    }
}

/// Characters that Java's `String.trim` keeps, with their code points.
const KEPT_BY_JAVA: [(char, &str); 10] = [
    ('\u{a0}', "no-break space (U+00A0)"),
    ('\u{ad}', "soft hyphen (U+00AD)"),
    ('\u{200b}', "zero-width space (U+200B)"),
    ('\u{200d}', "zero-width joiner (U+200D)"),
    ('\u{200e}', "left-to-right mark (U+200E)"),
    ('\u{202e}', "direction mark (U+202E)"),
    ('\u{2060}', "word joiner (U+2060)"),
    ('\u{3000}', "ideographic space (U+3000)"),
    ('\u{feff}', "byte order mark (U+FEFF)"),
    ('\u{2028}', "line separator (U+2028)"),
];

#[test]
fn each_hidden_character_is_named_in_every_format() {
    for name in [LEGACY, YAML, MANIFEST] {
        for (character, character_name) in KEPT_BY_JAVA {
            let text = file_with(name, "jobmanager.rpc.address", &format!("jm1{character}x"));
            let found = findings(name, &text);
            let is_named = found
                .iter()
                .any(|(rule, message)| rule == "CF015" && message.contains(character_name));
            assert!(is_named, "{name}, {character_name}: {found:?}");
        }
    }
}

#[test]
fn hidden_characters_are_written_as_escapes() {
    let dir = tempfile::tempdir().expect("a directory");
    let text = file_with(LEGACY, "high-availability.cluster-id", "/invoices\u{a0}");
    for format in ["text", "concise", "json", "sarif", "github"] {
        let run = validate(dir.path(), LEGACY, &text, &["--format", format]);
        assert!(
            run.stdout.contains(r"/invoices\u00a0"),
            "{format}: {}",
            run.stdout
        );
        assert!(!run.stdout.contains('\u{a0}'), "{format}");
    }
}

#[test]
fn zookeeper_gets_the_host_with_its_character() {
    let text = "high-availability: zookeeper\nhigh-availability.storageDir: hdfs:///flink\n\
                high-availability.zookeeper.quorum: zk1:2181,\u{a0}zk2:2181,zk3:2181\n";
    let found = findings(LEGACY, text);
    assert_eq!(found.len(), 1, "{found:?}");
    assert!(
        found[0].1.contains("looks for the host `\u{a0}zk2`"),
        "{found:?}"
    );

    let port = text.replace("zk3:2181", "zk3:2181\u{200b}");
    let found = findings(LEGACY, &port);
    assert!(found[0].1.contains("is not a port"), "{found:?}");
}

#[test]
fn free_text_and_what_flink_removes_are_no_findings() {
    for text in [
        "pipeline.name: Invoices\u{a0}– \u{201c}Köln\u{201d}\n",
        "rest.port: 8081 # the\u{a0}port\n",
        "rest.port: 8081\t\u{b}\n",
        "my.own.key: a\u{200b}b\n",
        "state.checkpoints.dir: hdfs:///данные/счета\n",
    ] {
        let found = findings(LEGACY, text);
        let own = found.iter().filter(|(rule, _)| rule == "CF015");
        assert_eq!(own.count(), 0, "{text:?}: {found:?}");
    }
}

#[test]
fn one_cause_is_one_finding() {
    for (name, text, rule) in [
        (LEGACY, "high-availability: zookeeper\u{a0}\n", "CF015"),
        (LEGACY, "high-availability:\u{a0}zookeeper\n", "CF015"),
        (LEGACY, "high-availability\u{200b}: zookeeper\n", "CF015"),
        (LEGACY, "heartbeat.timeout: 50\u{a0}s\n", "CF015"),
        (LEGACY, "restart-strategy: none\u{a0}\n", "CF015"),
        (LEGACY, "state.backend: rocksdb\u{200b}\n", "CF015"),
        (YAML, "rest.port:\u{a0}8081\nrest.address: jm1\n", "CF015"),
        (
            YAML,
            "high-availability:\n\u{a0}\u{a0}type: zookeeper\n",
            "CF015",
        ),
        (
            LEGACY,
            "high-availability: zookeeper high-availability.cluster-id: /a\n",
            "CF016",
        ),
        (LEGACY, "rest.port: 8081 restart-strategy: none\n", "CF016"),
        (
            YAML,
            "high-availability:\n  type: zookeeper storageDir: hdfs:///x\n",
            "CF016",
        ),
        (
            YAML,
            "high-availability: >\n  type: zookeeper\n  cluster-id: /a\n",
            "CF016",
        ),
    ] {
        let found = findings(name, text);
        let rules: Vec<&str> = found.iter().map(|(rule, _)| rule.as_str()).collect();
        assert_eq!(rules, [rule], "{text:?}: {found:?}");
    }
}

#[test]
fn edits_change_only_what_is_wrong() {
    for (name, before, after) in [
        (
            LEGACY,
            "# a\u{a0}comment\r\nrest.address: jm1\u{a0}\r\npipeline.name: a\u{a0}b\r\n",
            "# a\u{a0}comment\r\nrest.address: jm1\r\npipeline.name: a\u{a0}b\r\n",
        ),
        (
            LEGACY,
            "parallelism.default: 2 rest.address=jm1\r\nrest.port: 8081",
            "parallelism.default: 2\r\nrest.address: jm1\r\nrest.port: 8081",
        ),
        (LEGACY, "rest.port:\u{a0}8081\n", "rest.port: 8081\n"),
        (LEGACY, "rest.p\u{43e}rt: 8081\n", "rest.port: 8081\n"),
        (
            LEGACY,
            "heartbeat.timeout: 50\u{a0}s\n",
            "heartbeat.timeout: 50 s\n",
        ),
        (
            YAML,
            "rest.address: \"jm1\u{200b}\" # x\n",
            "rest.address: \"jm1\" # x\n",
        ),
        (
            YAML,
            "rest:\n  port: 8081 address: jm1\n",
            "rest:\n  port: 8081\n  address: jm1\n",
        ),
    ] {
        assert_eq!(fixed(name, before), after, "{before:?}");
    }
}

#[test]
fn a_guess_is_not_written() {
    for text in [
        // Another cluster-id is another place for the HA data.
        "high-availability.cluster-id: /invoices\u{a0}\n",
        "state.checkpoints.dir: hdfs:///my\u{a0}files\n",
        "rest.address: jm1, rest.port: 8081\n",
    ] {
        assert_eq!(fixed(LEGACY, text), text);
    }
}

#[test]
fn a_lost_line_break_in_a_compose_file() {
    let compose = |lines: &str| {
        format!(
            "services:\n  jobmanager:\n    image: flink:1.18\n    environment:\n      {lines}\n"
        )
    };
    for lines in [
        "FLINK_PROPERTIES: >\n        rest.address: jm1\n        parallelism.default: 2",
        "FLINK_PROPERTIES: 'rest.address: jm1\\nparallelism.default: 2'",
        "- 'FLINK_PROPERTIES=rest.address: jm1 parallelism.default: 2'",
    ] {
        let found = findings("compose.yaml", &compose(lines));
        let text = format!("{found:?}");
        assert!(
            text.contains("CF016") && text.contains("`parallelism.default` is not set"),
            "{text}"
        );
    }

    let good = "FLINK_PROPERTIES: |\n        rest.address: jm1\n        parallelism.default: 2";
    assert!(findings("compose.yaml", &compose(good)).is_empty());
}

#[test]
fn a_secret_in_a_swallowed_option_is_masked() {
    let text =
        "s3.endpoint: http://minio s3.secret-key: hushhush\ns3.access-key: hush\u{200b}hush\n";
    let dir = tempfile::tempdir().expect("a directory");
    for format in ["text", "concise", "json"] {
        let run = validate(dir.path(), LEGACY, text, &["--format", format]);
        assert!(
            run.stdout.contains("CF015") && run.stdout.contains("CF016"),
            "{}",
            run.stdout
        );
        assert!(!run.stdout.contains("hush"), "{}", run.stdout);
    }
}

#[test]
fn a_hidden_character_does_not_hide_other_mistakes() {
    let local = "high-availability.type: zookeeper\n\
                 high-availability.storageDir: file:///ha\u{a0}data # fctl: ignore[CF015] its real name\n";
    let found = findings(LEGACY, local);
    assert!(found.iter().any(|(rule, _)| rule == "HA007"), "{found:?}");

    // The character is in a comment, and YAML refuses the line below.
    let refused = "# Ports:\u{a0}see the wiki\nrest: port: 8081\n";
    let found = findings(YAML, refused);
    let rules: Vec<&str> = found.iter().map(|(rule, _)| rule.as_str()).collect();
    assert_eq!(rules, ["CF004"], "{found:?}");

    let dir = tempfile::tempdir().expect("a directory");
    let options = ["--format", "concise", "-D", "rest.address=a\u{a0}b"];
    let run = validate(dir.path(), YAML, "rest: port: 8081\n", &options);
    for rule in ["CF004", "CF015"] {
        assert!(run.stdout.contains(rule), "{rule}: {}", run.stdout);
    }
}

#[test]
fn a_secret_in_a_value_does_not_cut_the_message() {
    let text = "taskmanager.numberOfTaskSlots: 2 my.password: hushhush\n";
    let found = findings(LEGACY, text);
    let is_complete = |(rule, message): &(String, String)| {
        rule == "KY004" && message.contains("is not a valid value for")
    };
    assert!(found.iter().any(is_complete), "{found:?}");
    assert!(!format!("{found:?}").contains("hushhush"));
}

#[test]
fn mistakes_that_look_right() {
    for (name, text, expected) in [
        (YAML, "rest:\n- port: 8081\n", "below `rest`"),
        (
            LEGACY,
            "high-availability.type: zookeeper.\n",
            "`zookeeper.` is not an HA mode",
        ),
    ] {
        let found = findings(name, text);
        let is_reported = found.iter().any(|(_, message)| message.contains(expected));
        assert!(is_reported, "{text}: {found:?}");
    }
    assert!(findings(YAML, "orders:\n- port: 8081\n").is_empty());
}

#[test]
fn a_secret_in_an_argument_of_its_own_is_masked() {
    let dir = tempfile::tempdir().expect("a directory");
    for command in [
        "jobmanager -Ds3.secret-key hushHUSH7",
        "standalone-job input -D s3.secret-key hushHUSH7",
        r#"["standalone-job", "--db.password", "hushHUSH7", "--fromSavepoint", "/s"]"#,
    ] {
        let text = format!("services:\n  main:\n    image: flink:1.20\n    command: {command}\n");
        let shown = validate(dir.path(), "compose.yaml", &text, &[]).stdout;
        assert!(shown.contains("******"), "{shown}");
        assert!(!shown.contains("hushHUSH7"), "{shown}");
    }
}
