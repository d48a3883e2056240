//! Findings that another file of the repository proves or refutes, and their helps.

use crate::field_samples::severities;
use crate::given_files::repository;
use crate::hidden_faults::{GIT, cluster, in_compose, with_options};
use crate::idle_options::deployment;
use crate::setup_faults::assert_finding;
use crate::support::fctl;

const NONE: [&str; 0] = [];
const NO_PAGE: (&str, &str) = ("README.md", "A cluster.\n");

const RUOK: &str = "echo ruok | nc localhost 2181 | grep imok";

fn with_zookeeper(image: &str, test: &str, line: &str) -> String {
    format!(
        "{}  keeper:
    image: {image}
    healthcheck: {{test: [CMD-SHELL, '{test}']}}
    {line}
  broker:
    image: broker
    depends_on: {{keeper: {{condition: service_healthy}}}}
",
        cluster("")
    )
}

#[test]
fn a_health_check_needs_ruok() {
    const CONFLUENT: &str = "confluentinc/cp-zookeeper:7.5.3";

    for (image, test, line) in [
        (CONFLUENT, RUOK, ""),
        (
            CONFLUENT,
            &format!("{RUOK} || exit 1"),
            "volumes: [./data:/var/lib/zookeeper]",
        ),
        ("zookeeper:3.9-jre-17", RUOK, ""),
        ("zookeeper", RUOK, "environment: {JVMFLAGS: -Xmx1g}"),
    ] {
        let text = with_zookeeper(image, test, line);
        assert_finding(
            "MA037",
            &[("compose.yaml", &text)],
            "replace `ruok` by `srvr`",
        );

        let followed = text.replace("ruok", "srvr").replace("imok", "Mode");
        assert_finding("MA037", &[("compose.yaml", &followed)], "");
        let without_shell = text.replace("CMD-SHELL", "CMD");
        assert_finding("MA037", &[("compose.yaml", &without_shell)], "");
        let without_waiting = text.replace("service_healthy", "service_started");
        assert_finding("MA037", &[("compose.yaml", &without_waiting)], "");
    }

    for (image, test, line) in [
        ("confluentinc/cp-zookeeper:5.3.1", RUOK, ""),
        ("zookeeper:3.4.14", RUOK, ""),
        ("shop/zookeeper:3.9", RUOK, ""),
        (CONFLUENT, "echo ruok | nc localhost 2181", ""),
        (CONFLUENT, &format!("{RUOK} || nc -z localhost 2181"), ""),
        (
            CONFLUENT,
            RUOK,
            "environment: {KAFKA_OPTS: -Dzookeeper.4lw.commands.whitelist=ruok}",
        ),
        (CONFLUENT, RUOK, "environment: [KAFKA_OPTS]"),
        (CONFLUENT, RUOK, "environment: [JAVA_TOOL_OPTIONS=$MORE]"),
        (CONFLUENT, RUOK, "env_file: keeper.env"),
        (CONFLUENT, RUOK, "build: keeper"),
        (
            "zookeeper:3.9",
            RUOK,
            "environment: [ZOO_4LW_COMMANDS_WHITELIST=ruok]",
        ),
        ("zookeeper:3.9", RUOK, "volumes: [./zoo.cfg:/conf/zoo.cfg]"),
    ] {
        let text = with_zookeeper(image, test, line);
        assert_finding("MA037", &[("compose.yaml", &text)], "");
    }
}

#[test]
fn each_health_check_with_ruok_is_marked() {
    let second = format!(
        "  second:\n    image: zookeeper\n    healthcheck: {{test: [CMD-SHELL, '{RUOK}']}}\n  client:\n    image: client\n    depends_on: {{second: {{condition: service_healthy}}}}\n"
    );
    let text = with_zookeeper("zookeeper", RUOK, "") + &second;
    let directory = repository(&[("compose.yaml", &text)]);

    let command = fctl([
        "validate",
        "compose.yaml",
        "--select",
        "MA037",
        "--format",
        "json",
    ]);
    let findings = &command.dir(directory.path()).run().json()["diagnostics"];
    assert_eq!(findings.as_array().map(Vec::len), Some(1));
    assert_eq!(findings[0]["related"].as_array().map(Vec::len), Some(1));
}

#[test]
fn a_merged_file_with_other_services_hides_nothing() {
    const MERGE: &str = "docker compose -f base.yaml -f compose.yaml up";

    let with_hdfs = with_options("state.checkpoints.dir: hdfs://namenode/flink", "");
    let with_ruok = with_zookeeper("zookeeper:3.9", RUOK, "");
    for (rule, compose) in [("XF004", with_hdfs), ("MA037", with_ruok)] {
        let merged_with = |command: &str, service: &str| {
            let base = format!("services:\n  {service}: {{image: shop}}\n");
            in_compose(rule, &compose, &[("up.sh", command), ("base.yaml", &base)])
        };

        assert_eq!(merged_with(MERGE, "namenode"), ["warning"], "{rule}");
        assert_eq!(merged_with(MERGE, "jobmanager"), NONE, "{rule}");
        let in_two_lines = "FILES='-f base.yaml -f compose.yaml'\nFILES=\"$FILES -f site/s3.yaml\"";
        assert_eq!(merged_with(in_two_lines, "namenode"), NONE, "{rule}");
        for other in ["site.yaml", "$SITE.yaml", "site/base.yaml"] {
            let command = MERGE.replace("base.yaml", other);
            assert_eq!(merged_with(&command, "namenode"), NONE, "{command}");
        }
    }
}

#[test]
fn a_file_in_another_directory_includes_the_cluster() {
    let part = cluster("depends_on: [broker]");
    for (included, expected) in [("flink", &NONE[..]), ("spark", &["error"])] {
        let whole = format!(
            "include:\n  - path: ../../engines/{included}/compose.yaml\nservices:\n  broker: {{image: broker}}\n"
        );
        let files = [
            GIT,
            ("engines/flink/compose.yaml", &part),
            ("deploy/local/compose.yaml", &whole),
        ];
        assert_eq!(severities("MA020", &files), expected, "{included}");
    }
}

#[test]
fn skaffold_builds_an_image_with_the_name_of_flink() {
    let job = "job: {jarURI: 'local:///opt/flink/usrlib/wren.jar'}";
    let object = deployment("parallelism.default: '1'", job).replace("flink:1.20.1", "flink");

    for (artifact, expected) in [("flink", &NONE[..]), ("shop", &["warning"])] {
        let skaffold = format!(
            "apiVersion: skaffold/v4beta9\nkind: Config\nbuild:\n  artifacts:\n    - image: {artifact} # ours\n"
        );
        let files = [
            GIT,
            ("k8s/wren.yaml", &object),
            ("skaffold.yaml", &skaffold),
        ];
        assert_eq!(severities("KY019", &files), expected, "{artifact}");
        assert_eq!(
            severities("MA026", &files).len(),
            expected.len(),
            "{artifact}"
        );
    }
}

#[test]
fn a_value_of_a_later_version_needs_a_known_version() {
    let values = |version: &str, mode: &str| {
        format!(
            "{version}\nflinkConfiguration:\n  taskmanager.load-balance.mode: {mode}\n  parallelism.default: 2\n"
        )
    };

    for (version, mode, expected) in [
        ("", "TASKS", "info"),
        ("", "TASK", "error"),
        ("flinkVersion: v1_20", "TASKS", "error"),
    ] {
        let text = values(version, mode);
        assert_eq!(
            severities("KY004", &[("values.yaml", &text)]),
            [expected],
            "{text}"
        );
    }
}

#[test]
fn a_help_names_no_option_in_capitals() {
    for (name, expected) in [
        (
            "TASKMANAGER_MEMORY_PROCESS_SIZE",
            "set `taskmanager.memory.process.size` in",
        ),
        ("STATE_CHECKPOINTS_DIR", "write the options into"),
    ] {
        let text = cluster(&format!("environment: {{FLINK_PROPERTIES_{name}: 4g}}"));
        let found = crate::plain_pods::findings(&[("compose.yaml", &text)]);
        assert!(found.contains(expected), "{found}");
        assert!(!found.contains(&name.replace('_', ".")), "{found}");
    }
}

#[test]
fn only_the_author_has_an_ignored_connector() {
    const JAR: &str = "flink-sql-connector-kafka-3.1.0-1.18.jar";

    let mounting = cluster(&format!("volumes: ['./lib/{JAR}:/opt/flink/lib/{JAR}']"));
    let building = cluster("").replace("image: flink:1.18.1", "build: .");
    let dockerfile = format!(
        "FROM flink:1.18.1\nRUN wget https://jars.example/driver.jar\nCOPY lib/{JAR} /opt/flink/lib/\n"
    );

    for (rule, compose) in [("MA025", mounting), ("MA020", building)] {
        let with_file = |other| {
            let others = [(".gitignore", "lib/\n"), ("Dockerfile", &dockerfile), other];
            in_compose(rule, &compose, &others)
        };

        for other in [
            NO_PAGE,
            ("README.md", "Build the jar for Flink with `mvn package`."),
            ("README.md", "unzip birds.csv.zip"),
        ] {
            assert_eq!(with_file(other), ["warning"], "{rule} {other:?}");
        }
        for other in [
            (&*format!("lib/{JAR}"), ""),
            ("README.md", &format!("Put {JAR} into lib.")),
            ("README.md", "Download Flink's connector for Kafka."),
            ("README.rst", "The jars for Flink are on Maven Central."),
            ("README.md", "- [The jar](https://flink.example/kafka)"),
            (
                "pom.xml",
                "<artifactId>flink-sql-connector-kafka</artifactId>",
            ),
            ("setup.sh", "curl -O \"$REPOSITORY/$NAME.jar\""),
        ] {
            assert_eq!(with_file(other), NONE, "{rule} {other:?}");
        }
    }
}

#[test]
fn a_hint_in_its_own_line_sets_the_first_offset() {
    const QUERY: &str = "CREATE TABLE birds (name STRING) WITH ('connector' = 'kafka', 'properties.group.id' = 'a', 'properties.bootstrap.servers' = 'kafka:9092');\nSELECT * FROM birds";

    let compose = cluster("volumes: [./sql:/sql]")
        + "  kafka: {image: kafka, environment: {KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:9092'}}\n";
    for (line, expected) in [
        ("/* all birds */", &["warning"][..]),
        (
            "/*+ OPTIONS('scan.startup.mode' = 'earliest-offset') */",
            &NONE,
        ),
    ] {
        let files = [("sql/birds.sql", &*format!("{QUERY}\n{line}\n;"))];
        assert_eq!(in_compose("MA034", &compose, &files), expected, "{line}");
    }
}
