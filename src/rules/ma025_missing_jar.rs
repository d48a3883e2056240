//! MA025: a cluster lacks a jar that its jobs need.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, JobFault, JobNeed, Library};
use crate::report::Severity;
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "MA025",
    name: "missing-jar",
    severity: Severity::Warning,
    summary: "A cluster lacks a connector or another jar: jobs that need it fail",
    explain: "\
## What it checks
Compose files, and the repository around them:

- A service mounts a jar into `/opt/flink/lib`, and the Git repository does not have it. The rule is silent if `.gitignore`
  hides the jar, or if a script, a build or a page can download jars. A connector still counts if no script, build or page names it or
  mentions the download of a jar. What a Dockerfile downloads does not reach the host.
- A service gets a `.sql` file or a job for PyFlink, from a volume or its Dockerfile, or a command submits it. That file needs a
  jar that no file of the repository names: a connector (Kafka, JDBC, Elasticsearch, CDC, Doris, StarRocks, Iceberg, Paimon), a format
  (Avro, ORC, Parquet), the driver of MySQL or PostgreSQL, Hadoop for Iceberg, Paimon (tried up to 1.3), ORC or Parquet, or a plugin for a
  table on S3.
  If the connector for JDBC comes in parts, a job needs both `core` and the part for its database. Hadoop's client needs both
  `hadoop-client-api` and `hadoop-client-runtime`; the jar `hadoop-client` has no classes.
  If the repository has only one cluster, a job also counts if it calls Kafka by the name of a service.
  The rule is silent if the containers can get a directory of jars, or a jar whose contents fctl does not know. A directory below `lib` that
  nothing creates counts as empty. A file that another service gets, too, only counts if Flink alone gets it by its name.
- A job for Kafka or CDC has a table with the connector `jdbc` for ClickHouse. The repository downloads `flink-connector-jdbc` 3, and
  names no dialect for it.
- A Dockerfile puts `flink-connector-kafka` into `lib`, and nothing adds `kafka-clients` there. A copy in the jar of the job
  does not help, because Flink loads the connector from `lib`.
- A Dockerfile puts `flink-connector-mysql-cdc` or `flink-connector-postgres-cdc` into `lib`, and nothing adds Debezium.
- A Dockerfile or a volume puts a connector into `plugins` instead of `lib`, and no build or command gives it to the jobs.
- A Dockerfile downloads `flink-sql-connector-mysql-cdc` 3.1 to 3.5 into `lib`, and nothing adds the driver of MySQL.
- `FLINK_PROPERTIES` has `-javaagent` with a file that no volume brings. This is an error: the JVM does not start.

The script behind `-py` of a FlinkDeployment is checked in the same way, if the project builds its image.

## Why it matters
Flink's images have none of these connectors. In the place of a file that does not exist, Docker mounts an empty directory.
The cluster starts, but Flink refuses the job: `Could not find any factory for identifier 'kafka'`.

## Example
```yaml
image: flink:1.20.1
volumes:
  - ./orders.sql:/opt/sql/orders.sql
```
`orders.sql` has `'connector' = 'kafka'`.

## Fix
Download the connector for your Flink version, and give it to each container of Flink:
```yaml
volumes:
  - ./flink-sql-connector-kafka-3.4.0-1.20.jar:/opt/flink/lib/flink-sql-connector-kafka.jar
```

## Flink versions
All. Tried with the jars of 1.15 to 2.3.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let mut severity = Severity::Warning;
        let (message, help) = match &fault.kind {
            FaultKind::MissingAgent { path } => {
                severity = Severity::Error;
                (
                    format!(
                        "neither the image nor a volume has the agent {path}: the JVM does not start"
                    ),
                    "mount the jar at this path, or remove `-javaagent`",
                )
            }
            FaultKind::MissingJar { source, others: 0 } => (
                format!(
                    "{source} does not exist, so Docker mounts an empty directory: jobs that need this jar fail"
                ),
                "add the jar to the repository; or delete this volume, and download the jar in a Dockerfile",
            ),
            FaultKind::MissingJar { source, others } => (
                format!(
                    "{source} and {} do not exist, so Docker mounts empty directories: jobs that need these jars fail",
                    counted(*others, "more jar")
                ),
                "add the jars to the repository; or delete their volumes, and download them in a Dockerfile",
            ),
            FaultKind::UnmetNeeds { job_file, needs } => {
                if let Some(first) = needs.first() {
                    findings
                        .at(severity, fault.place, need_text(job_file, *first))
                        .help(help_text(needs));
                }
                continue;
            }
            FaultKind::Job(JobFault::NoClickHouseDialect { job_file }) => (
                format!(
                    "{job_file} uses the connector jdbc for ClickHouse, for which that connector has no dialect: Flink refuses the job"
                ),
                "ClickHouse's driver alone is not enough: use a connector for ClickHouse, or write to Kafka and let ClickHouse read the topic",
            ),
            FaultKind::ThinConnector { jar, library } => thin_connector_texts(jar, *library),
            FaultKind::ConnectorAsPlugin { jar, added_by } => (
                format!(
                    "{added_by} puts {jar} into `plugins`, where Flink loads no connectors: jobs that need this jar fail"
                ),
                "put the connector and its libraries into /opt/flink/lib; for Kafka, flink-sql-connector-kafka contains both",
            ),
            _ => continue,
        };
        findings.at(severity, fault.place, message).help(help);
    }
}

/// The message and the help.
fn thin_connector_texts(jar: &str, library: Library) -> (String, &'static str) {
    let (missing, used, help) = match library {
        Library::MysqlDriver => (
            "the driver of MySQL",
            "this connector",
            "add the jar of mysql-connector-java 8.0.27 beside it",
        ),
        Library::Debezium => (
            "Debezium",
            "this connector",
            "use the jar whose name begins with flink-sql-connector instead; from version 3.1 on, MySQL also needs mysql-connector-java 8.0.27",
        ),
        Library::KafkaClient => (
            "kafka-clients",
            "Kafka",
            "add the jar of kafka-clients beside it, and give both to all containers of Flink; for SQL and PyFlink, you can use flink-sql-connector-kafka instead",
        ),
    };
    let message = format!(
        "the Dockerfile puts {jar} into `lib` without {missing}: jobs that use {used} fail"
    );
    (message, help)
}

/// `orders.sql uses the format avro, which this image does not have: Flink refuses the job`
fn need_text(job_file: &str, need: JobNeed) -> String {
    let (what, effect) = match need {
        JobNeed::Connector(name) => (
            format!("uses the connector {name}"),
            "Flink refuses the job",
        ),
        JobNeed::Format(name) => (format!("uses the format {name}"), "Flink refuses the job"),
        JobNeed::Catalog(name) => (format!("uses the catalog {name}"), "Flink refuses the job"),
        JobNeed::JdbcPart(name) => (
            format!("needs the part `{name}` of the connector for JDBC"),
            "Flink refuses the job",
        ),
        JobNeed::PostgresDriver => ("needs the driver of PostgreSQL".to_owned(), "the job fails"),
        JobNeed::MysqlDriver => ("needs the driver of MySQL".to_owned(), "the job fails"),
        JobNeed::Hadoop(user) => (format!("uses {user} and so needs Hadoop"), "the job fails"),
        JobNeed::S3Plugin => ("needs an enabled plugin for S3".to_owned(), "the job fails"),
    };
    format!("{job_file} {what}, which this image does not have: {effect}")
}

/// `in each container of Flink, add to /opt/flink/lib: flink-sql-avro, postgresql`
fn help_text(needs: &[JobNeed]) -> String {
    let mut jars: Vec<String> = needs.iter().copied().filter_map(artifact_name).collect();
    jars.sort();
    jars.dedup();

    let mut steps = Vec::new();
    if !jars.is_empty() {
        steps.push(format!("add to /opt/flink/lib: {}", jars.join(", ")));
    }
    if needs.contains(&JobNeed::S3Plugin) {
        steps.push("set ENABLE_BUILT_IN_PLUGINS to flink-s3-fs-hadoop-VERSION.jar, with the exact version of the image".to_owned());
    }
    if needs.contains(&JobNeed::Catalog("iceberg")) || needs.contains(&JobNeed::Hadoop("Iceberg")) {
        steps.push("for Hive or S3, Iceberg needs their libraries, too".to_owned());
    }
    format!("in each container of Flink, {}", steps.join("; "))
}

/// The name in Maven Central. `None` for a jar that the image already has in `opt`.
fn artifact_name(need: JobNeed) -> Option<String> {
    Some(match need {
        JobNeed::Connector("jdbc") => {
            "flink-connector-jdbc (for Flink 2, its parts `core` and that of the database)"
                .to_owned()
        }
        JobNeed::Connector("mysql-cdc") => {
            "flink-sql-connector-mysql-cdc with mysql-connector-java 8.0.27".to_owned()
        }
        JobNeed::Connector("oracle-cdc") => {
            "flink-sql-connector-oracle-cdc with Oracle's driver".to_owned()
        }
        JobNeed::Connector("doris") => "flink-doris-connector-VERSION".to_owned(),
        JobNeed::Connector("starrocks") => "flink-connector-starrocks".to_owned(),
        JobNeed::Connector("upsert-kafka") => "flink-sql-connector-kafka".to_owned(),
        JobNeed::Connector("elasticsearch-7") => "flink-sql-connector-elasticsearch7".to_owned(),
        JobNeed::Connector(name) => format!("flink-sql-connector-{name}"),
        JobNeed::Format("avro-confluent") => "flink-sql-avro-confluent-registry".to_owned(),
        JobNeed::Format(name) => format!("flink-sql-{name}"),
        JobNeed::Catalog("iceberg") => "iceberg-flink-runtime-VERSION".to_owned(),
        JobNeed::Catalog(name) => format!("{name}-flink-VERSION"),
        JobNeed::JdbcPart(name) => format!("flink-connector-jdbc-{name}"),
        JobNeed::PostgresDriver => "postgresql".to_owned(),
        JobNeed::MysqlDriver => "mysql-connector-j".to_owned(),
        // With flink-shaded-hadoop-2-uber, Iceberg 1.10 and later cannot read the files of a table.
        JobNeed::Hadoop(_) => "hadoop-client-api and hadoop-client-runtime 3.4.2".to_owned(),
        JobNeed::S3Plugin => return None,
    })
}
