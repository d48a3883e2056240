//! Connectors in Flink's images (MA023, MA025). fctl reports exactly those with which a job fails.

use crate::ask;
use crate::images::help_of;
use crate::jars::{class_path, class_path_of};
use fctl::flink::connectors::SEPARATE_CONNECTORS;

fn ask_with_connector(program: &str, release: &str, connector: &str, table: &str) -> String {
    let jars = [
        class_path(release),
        class_path(&format!("{release}/more")),
        class_path_of("connector", connector),
    ];
    ask::lines_with(program, &jars.join(":"), &[table.to_owned()]).concat()
}

fn is_connector_reported(release: &str, connector: &str) -> bool {
    is_jar_reported(
        "MA023",
        release,
        &format!("flink-sql-connector-kafka-{connector}"),
    )
}

fn is_jar_reported(rule: &str, release: &str, jar: &str) -> bool {
    const SERVICES: &str = "services:\n  jobmanager:\n    build: .\n    command: jobmanager\n    \
        environment:\n      FLINK_PROPERTIES: 'jobmanager.rpc.address: jobmanager'\n";

    let dockerfile =
        format!("FROM flink:{release}\nRUN wget -P lib https://repo.example/{jar}.jar\n");
    let files = [
        ("compose.yaml", SERVICES.to_owned()),
        ("Dockerfile", dockerfile),
    ];
    help_of(rule, &files, &[]).is_some()
}

/// No broker runs, so a writer that works gets as far as waiting for one.
#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_job_calls_kafka_unless_fctl_warns() {
    const TABLE: &str = "'connector'='kafka', 'topic'='a', 'format'='csv', \
        'properties.bootstrap.servers'='127.0.0.1:1', 'properties.max.block.ms'='100'";

    for (release, connector) in [
        ("1.18.1", "1.17.1"),
        ("1.19.3", "1.17.1"),
        ("1.19.3", "3.2.0-1.19"),
        ("1.20.5", "1.17.1"),
    ] {
        let answer = ask_with_connector("Writes", release, connector, TABLE);
        let expected = if is_connector_reported(release, connector) {
            "NoGuava"
        } else {
            "TimeoutException"
        };
        assert_eq!(answer, expected, "Flink {release} with {connector}");
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_job_for_kafka_is_planned_unless_fctl_warns() {
    const TABLE: &str = "'connector'='kafka', 'topic'='a', 'format'='csv', \
        'properties.bootstrap.servers'='127.0.0.1:1', 'scan.startup.mode'='earliest-offset'";

    for (release, connector) in [
        ("1.19.3", "3.2.0-1.19"),
        ("2.0.2", "1.17.1"),
        ("2.0.2", "3.2.0-1.19"),
        ("2.0.2", "4.0.1-2.0"),
        ("2.3.0", "1.17.1"),
        ("2.3.0", "3.2.0-1.19"),
    ] {
        let answer = ask_with_connector("Plans", release, connector, TABLE);
        let expected = if is_connector_reported(release, connector) {
            "ClassNotFoundException"
        } else {
            "planned"
        };
        assert_eq!(answer, expected, "Flink {release} with {connector}");
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn no_distribution_has_the_separate_connectors() {
    let tables = SEPARATE_CONNECTORS.map(|(name, _)| format!("'connector'='{name}'"));
    let own_table = "'connector'='filesystem', 'path'='/wren', 'format'='csv'".to_owned();

    for release in ["1.15.4", "2.3.0"] {
        let jars = [class_path(release), class_path(&format!("{release}/more"))];
        let lines = [&tables[..], std::slice::from_ref(&own_table)].concat();
        let mut answers = ask::lines_with("Plans", &jars.join(":"), &lines);

        // On Java 17, Flink 1.15 finds its own connector, and fails later.
        assert_ne!(answers.pop().as_deref(), Some("UnknownConnector"));
        assert_eq!(
            answers,
            tables.each_ref().map(|_| "UnknownConnector"),
            "{release}"
        );
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn the_thin_connector_needs_the_client_of_kafka() {
    const TABLE: &str = "'connector'='kafka', 'topic'='a', 'format'='csv', \
        'properties.bootstrap.servers'='127.0.0.1:1', 'scan.startup.mode'='earliest-offset'";

    for (release, connector) in [("1.17.2", "1.17.1"), ("2.0.2", "4.0.1-2.0")] {
        let jars = [
            class_path(release),
            class_path(&format!("{release}/more")),
            class_path_of("thin-connector", connector),
        ];
        let answers = ask::lines_with("Plans", &jars.join(":"), &[TABLE.to_owned()]);
        assert_eq!(answers, ["ClassNotFoundException"], "Flink {release}");
    }
}

const MYSQL_CDC: &str = "flink-sql-connector-mysql-cdc-3.5.0";
const DATABASE: &str = "'hostname'='127.0.0.1', 'port'='1', 'username'='a', 'password'='b', \
    'database-name'='c', 'table-name'='d'";

/// The answers of `Plans` if Flink has these further jars.
fn plan_with_jars(release: &str, jars: &[&str], tables: &[String]) -> Vec<String> {
    let mut paths = vec![class_path(release), class_path(&format!("{release}/more"))];
    paths.extend(jars.iter().map(|jar| class_path_of("jar", jar)));
    ask::lines_with("Plans", &paths.join(":"), tables)
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_job_for_a_database_is_planned_unless_fctl_warns() {
    let connectors = [
        "flink-connector-jdbc-3.3.0-1.20",
        "flink-sql-connector-elasticsearch7-3.0.1-1.17",
        MYSQL_CDC,
        "flink-sql-connector-postgres-cdc-3.5.0",
    ];
    let tables = [
        "'connector'='jdbc', 'url'='jdbc:postgresql://127.0.0.1:1/a', 'table-name'='b'".to_owned(),
        "'connector'='elasticsearch-7', 'hosts'='http://127.0.0.1:1', 'index'='a'".to_owned(),
        format!("'connector'='mysql-cdc', {DATABASE}"),
        format!("'connector'='postgres-cdc', 'schema-name'='e', 'slot.name'='f', {DATABASE}"),
    ];
    let jars = [&connectors[..], &["mysql-connector-java-8.0.27"]].concat();

    for release in ["1.20.5", "2.0.2", "2.3.0"] {
        let answers = plan_with_jars(release, &jars, &tables);
        assert_eq!(answers.len(), tables.len());

        for (jar, answer) in connectors.iter().zip(answers) {
            let expected: &[&str] = if is_jar_reported("MA023", release, jar) {
                &["ClassNotFoundException", "NoSuchMethodError"]
            } else {
                &["planned"]
            };
            assert!(
                expected.contains(&answer.as_str()),
                "Flink {release} with {jar}: {answer}"
            );
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn cdc_for_mysql_needs_the_driver() {
    let table = format!("'connector'='mysql-cdc', {DATABASE}");
    assert_eq!(
        plan_with_jars("1.20.5", &[MYSQL_CDC], &[table]),
        ["ClassNotFoundException"]
    );
    assert!(is_jar_reported("MA025", "1.20.5", MYSQL_CDC));
}
