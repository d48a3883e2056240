//! Connectors, formats and libraries that jobs need, and that Flink's `lib` does not contain.
//! `tests/oracle/connectors.rs` and `tests/oracle/needed_jars.rs` check that.

use super::table_definitions::{TableDefinition, TableOptions, definitions, joined_sql};
use crate::config::manifest::{JobNeed, contains_any};

const JDBC: &str = "connector-jdbc";

/// The value of `'connector'`, and a part of the name of each jar that has this connector.
pub const SEPARATE_CONNECTORS: [(&str, &str); 11] = [
    ("kafka", "connector-kafka"),
    ("upsert-kafka", "connector-kafka"),
    ("jdbc", JDBC),
    ("elasticsearch-7", "connector-elasticsearch"),
    ("mongodb-cdc", "connector-mongodb-cdc"),
    ("mysql-cdc", "connector-mysql-cdc"),
    ("oracle-cdc", "connector-oracle-cdc"),
    ("postgres-cdc", "connector-postgres-cdc"),
    ("sqlserver-cdc", "connector-sqlserver-cdc"),
    ("doris", "doris-connector"),
    ("starrocks", "connector-starrocks"),
];

/// True if a text in lower case names a jar, an artifact or a variable that can meet the need.
pub fn is_provided_in(need: JobNeed, text: &str) -> bool {
    const HADOOP_TEXTS: [&str; 4] = [
        "hadoop-common",
        "hadoop_classpath",
        "hadoop_home",
        "shaded-hadoop",
    ];

    match need {
        // Without any part, the missing connector is reported.
        JobNeed::JdbcPart(name) => has_jdbc_part(text, name) || !text.contains(JDBC),
        // The jar for pipelines of Flink CDC can contain the connector.
        JobNeed::Connector("doris") if text.contains("connector-doris") => true,
        JobNeed::Connector(name) => SEPARATE_CONNECTORS
            .iter()
            .any(|(known, jar)| *known == name && text.contains(jar)),
        JobNeed::Format(name) => contains_any(
            text,
            &[&format!("flink-{name}"), &format!("flink-sql-{name}")],
        ),
        JobNeed::Catalog(name) => text.contains(&format!("{name}-flink")),
        // The jars of Flink CDC can contain the drivers.
        JobNeed::PostgresDriver => contains_any(
            text,
            &[
                "postgresql-4",
                "postgresql-9",
                "postgresql-$",
                "postgresql.jar",
                "org/postgresql",
                "connector-postgres-cdc",
            ],
        ),
        JobNeed::MysqlDriver => contains_any(text, &["mysql-connector", "connector-mysql-cdc"]),
        JobNeed::Hadoop(_) => contains_any(text, &HADOOP_TEXTS) || has_hadoop_client(text),
        JobNeed::S3Plugin => contains_any(
            text,
            &[
                "s3-fs",
                "allowed-fallback-filesystems",
                "enable_built_in_plugins",
            ],
        ),
    }
}

/// True if a text names both jars of Hadoop's client, or the dependency of a build, which brings both.
/// `hadoop-client-3.4.2.jar` itself has no classes.
fn has_hadoop_client(text: &str) -> bool {
    const CLIENT: &str = "hadoop-client";
    const PARTS: [&str; 2] = ["-api", "-runtime"];

    let has_both_jars = PARTS
        .iter()
        .all(|part| text.contains(&format!("{CLIENT}{part}")));

    // In the name or the URL of a jar, `-` or `/` leads to its version.
    let is_name_of_jar = |ending: &str| {
        let behind_part = PARTS.iter().find_map(|part| ending.strip_prefix(part));
        let version = behind_part.unwrap_or(ending).strip_prefix(['-', '/']);
        version.is_some_and(|version| {
            behind_part.is_some() || version.starts_with(|c: char| c.is_ascii_digit())
        })
    };
    let has_dependency = !text.split(CLIENT).skip(1).all(is_name_of_jar);

    has_both_jars || has_dependency
}

/// True if a text names this part of the connector for JDBC, or the jar with all parts.
fn has_jdbc_part(text: &str, part: &str) -> bool {
    const PARTS: [&str; 3] = ["core", "mysql", "postgres"];

    text.split(JDBC).skip(1).any(|rest| {
        let name = rest.trim_start_matches('-');
        name.starts_with(part) || !PARTS.iter().any(|other| name.starts_with(other))
    })
}

/// What a file with SQL needs, the connectors first.
pub fn needs_of_sql(sql: &str) -> Vec<JobNeed> {
    let code = without_blanks_and_comments(sql);
    let sets = |key: &str, value: &str| code.contains(&format!("'{key}'='{value}'"));
    let connectors = SEPARATE_CONNECTORS
        .into_iter()
        .filter(|(name, _)| sets("connector", name));
    let mut needs: Vec<JobNeed> = connectors
        .map(|(name, _)| JobNeed::Connector(name))
        .collect();

    let lists = code
        .split("WITH(")
        .flat_map(|part| part.split("with("))
        .skip(1);
    for options in lists.filter_map(|list| list.split_inclusive("')").next()) {
        for need in needs_of_options(options) {
            if !needs.contains(&need) {
                needs.push(need);
            }
        }
    }
    needs
}

/// True if a statement uses a table with the connector for JDBC and ClickHouse. `code` has no comments.
pub fn uses_jdbc_for_clickhouse(code: &str) -> bool {
    let sql = joined_sql(code);
    let is_used = |table: &&TableDefinition<'_>| {
        let words = sql.split([' ', '\n', '\r', '\t', '(', ';']);
        words.filter(|word| *word == table.name).count() > 1
    };
    let is_for_clickhouse = |options: TableOptions| {
        let url = options.get("url").unwrap_or_default();
        options.get("connector") == Some("jdbc")
            && (url.starts_with("jdbc:clickhouse:") || url.starts_with("jdbc:ch:"))
    };

    let tables = definitions(&sql);
    let used = tables.iter().filter(is_used);
    used.filter_map(TableDefinition::options)
        .any(is_for_clickhouse)
}

/// What one table or catalog needs besides its connector. `options` has no blanks.
fn needs_of_options(options: &str) -> Vec<JobNeed> {
    let value = |key: &str| {
        options
            .split_once(&format!("'{key}'='"))?
            .1
            .split('\'')
            .next()
    };
    let starts_with =
        |key: &str, start: &str| value(key).is_some_and(|value| value.starts_with(start));
    let format = value("format").or_else(|| value("value.format"));

    let mut needs = match (value("connector").or_else(|| value("type")), format) {
        (Some("iceberg"), _) => vec![JobNeed::Catalog("iceberg"), JobNeed::Hadoop("Iceberg")],
        (Some("paimon"), _) => vec![JobNeed::Catalog("paimon"), JobNeed::Hadoop("Paimon")],
        (Some("filesystem"), Some("parquet")) => {
            vec![JobNeed::Format("parquet"), JobNeed::Hadoop("Parquet")]
        }
        (Some("filesystem"), Some("orc")) => vec![JobNeed::Format("orc"), JobNeed::Hadoop("ORC")],
        (Some(_), Some("avro")) => vec![JobNeed::Format("avro")],
        (Some(_), Some("avro-confluent")) => vec![JobNeed::Format("avro-confluent")],
        (Some("jdbc"), _) if starts_with("url", "jdbc:postgresql:") => {
            vec![JobNeed::JdbcPart("postgres"), JobNeed::PostgresDriver]
        }
        (Some("jdbc"), _) if starts_with("url", "jdbc:mysql:") => {
            vec![JobNeed::JdbcPart("mysql"), JobNeed::MysqlDriver]
        }
        _ => Vec::new(),
    };
    if value("connector") == Some("jdbc") {
        needs.insert(0, JobNeed::JdbcPart("core"));
    }
    if value("connector") == Some("filesystem")
        && (starts_with("path", "s3:") || starts_with("path", "s3a:"))
    {
        needs.push(JobNeed::S3Plugin);
    }
    needs
}

fn without_blanks_and_comments(sql: &str) -> String {
    let parts = sql.split("/*").enumerate();
    let outside_comments = parts.map(|(index, part)| match index {
        0 => part,
        _ => part.split_once("*/").map_or("", |(_, rest)| rest),
    });
    let lines = outside_comments.flat_map(str::lines);
    let code = lines.map(|line| line.split("--").next().unwrap_or(line));
    code.flat_map(str::split_whitespace).collect()
}

/// What a job for PyFlink needs: in SQL, or as classes.
pub fn needs_of_python(text: &str) -> Vec<JobNeed> {
    /// PyFlink has these classes, but not the Java classes behind them.
    const KAFKA_CALLS: [&str; 4] = [
        "FlinkKafkaConsumer(",
        "FlinkKafkaProducer(",
        "KafkaSink.builder(",
        "KafkaSource.builder(",
    ];

    let lines = text.lines().map(str::trim_start);
    let code: Vec<&str> = lines.filter(|line| !line.starts_with('#')).collect();
    let imports_pyflink = |line: &str| line.starts_with("from pyflink");
    // Such a program imports PyFlink only in one of its modes.
    let can_run_without_flink = !text.lines().any(imports_pyflink)
        && contains_any(text, &[" KafkaConsumer(", " Consumer("]);
    if can_run_without_flink || !code.iter().copied().any(imports_pyflink) {
        return Vec::new();
    }

    let code = code.join("\n");
    let mut needs = needs_of_sql(&code);
    let kafka = JobNeed::Connector("kafka");
    if contains_any(&code, &KAFKA_CALLS) && !needs.contains(&kafka) {
        needs.insert(0, kafka);
    }
    needs
}
