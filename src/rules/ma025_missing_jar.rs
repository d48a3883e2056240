//! MA025: the cluster of a compose file lacks a jar that its jobs need.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, Library};
use crate::report::Severity;
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "MA025",
    name: "missing-jar",
    severity: Severity::Warning,
    summary: "The cluster of a compose file lacks a connector or another jar: jobs that need it fail",
    explain: "\
## What it checks
Compose files, and the repository around them:

- A service mounts a jar into `/opt/flink/lib`, and the Git repository does not have it. The rule is silent if `.gitignore`
  hides the jar, or if a script, a build or a page can download jars.
- A service gets a `.sql` file or a job for PyFlink, from a volume or its Dockerfile. That file uses the connector for Kafka,
  JDBC, Elasticsearch, or the changes in MySQL or PostgreSQL.
  The rule is silent if the image, a volume or a command can add a jar, or if a file of the repository names that jar.
- A Dockerfile puts `flink-connector-kafka` into `lib`, and nothing adds `kafka-clients` there. A copy in the jar of the job
  does not help, because Flink loads the connector from `lib`.
- A Dockerfile downloads `flink-sql-connector-mysql-cdc` 3.1 to 3.5 into `lib`, and nothing adds the driver of MySQL.
- `FLINK_PROPERTIES` has `-javaagent` with a file that no volume brings. This is an error: the JVM does not start.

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
All. Tried with the jars of 1.15 and 2.3.",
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
            FaultKind::MissingConnector {
                job_file,
                connector,
            } => (
                format!(
                    "{job_file} uses the connector {connector}, which this image does not have: Flink refuses the job"
                ),
                "put the jar of each connector of the job into /opt/flink/lib of each container of Flink, with a volume or a Dockerfile",
            ),
            FaultKind::ThinConnector {
                jar,
                library: Library::MysqlDriver,
            } => (
                format!(
                    "the Dockerfile puts {jar} into `lib` without the driver of MySQL: jobs that use this connector fail"
                ),
                "add the jar of mysql-connector-java 8.0.27 beside it",
            ),
            FaultKind::ThinConnector { jar, .. } => (
                format!(
                    "the Dockerfile puts {jar} into `lib` without kafka-clients: jobs that use Kafka fail"
                ),
                "add the jar of kafka-clients beside it; for SQL and PyFlink, you can use flink-sql-connector-kafka instead",
            ),
            _ => continue,
        };
        findings.at(severity, fault.place, message).help(help);
    }
}
