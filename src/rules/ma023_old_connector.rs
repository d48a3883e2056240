//! MA023: an image gets a connector for an older Flink.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA023",
    name: "old-connector",
    severity: Severity::Warning,
    summary: "A container gets a connector that is too old for the Flink of its image: jobs that use it fail",
    explain: "\
## What it checks
The jars that a Dockerfile downloads into an image of the Flink project, and those that are copied or mounted into its
`lib` one by one. The rule compares the version in the name of the jar with that of the image. `flink` without a tag and
`flink:latest` are Flink 2.

If a compose file starts Flink 2 without such jars, the rule checks those that a script puts into the JobManager's `lib` with
`docker exec` or `docker cp`. It also checks the jars of a job for these containers with `add_jars`, `pipeline.jars` or `ADD JAR`.

It knows the connectors for Kafka, JDBC, Iceberg and Elasticsearch 7, and those of Flink CDC for MySQL and PostgreSQL.
Flink CDC up to 3.5 is built for Flink 1.

## Why it matters
Flink 2 has removed classes that these connectors need. The cluster starts, but jobs that use the connector fail. An image
without a version gets this fault by itself, when it is built again.

Flink 1.18 has replaced Guava 30, which the Kafka connectors 1.15 to 1.17.1 and 3.0.0-1.17 need for writing. Their jobs fail
with `NoClassDefFoundError`. This is not reported if the Dockerfile or a volume can add that library, or if the
jobs of the repository have neither a sink nor a table for Kafka.

## Example
```dockerfile
FROM flink:latest
RUN wget -P lib https://repo.example/flink-sql-connector-kafka-3.2.0-1.19.jar
```

## Fix
Name the Flink version for which the connector was built, or use a connector whose name ends with the version of the image:
```dockerfile
FROM flink:1.19.3
```
If the image also gets connectors for Flink 2, keep its version and replace the old connector.

## Flink versions
All. Only the version of the image counts. Tried on Flink 2.0.2 and 2.3.0 with Kafka 1.17.1 and 3.2.0-1.19, JDBC 3.3.0-1.20,
Iceberg 1.11.0 for 1.20, Elasticsearch 3.0.1-1.17 and CDC 3.5.0, and on Flink 1.17.2 to 1.20.5 with Kafka 1.17.1.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let (message, mut help, may_have_pyflink) = match &fault.kind {
            FaultKind::OldConnector {
                jar,
                image,
                failing_use,
                others,
                has_new_jars,
                added_by,
                may_have_pyflink,
            } => (
                format!(
                    "{added_by} adds {jar} to `{image}`, which is Flink 2: jobs that {failing_use} fail"
                ),
                if *has_new_jars {
                    with_others_text(REPLACE_CONNECTOR, others)
                } else {
                    help_for_flink_2_text(jar, others)
                },
                may_have_pyflink,
            ),
            FaultKind::OldGuava {
                jar,
                image,
                may_have_pyflink,
            } => (
                format!(
                    "the Dockerfile adds {jar} to `{image}`, which lacks the Guava that it needs: jobs that write to Kafka fail"
                ),
                format!("{USE_OLD_IMAGE}, or use a connector for the version of the image"),
                may_have_pyflink,
            ),
            _ => continue,
        };
        if *may_have_pyflink {
            help += "; keep PyFlink at the version of the image";
        }

        findings.fault(Severity::Warning, fault, message).help(help);
    }
}

const REPLACE_CONNECTOR: &str =
    "use a connector for Flink 2, because other jars of this image are built for Flink 2";
const USE_OLD_IMAGE: &str = "base the image on the Flink version in the name of the jar";

/// "base the image on ..., or use a connector for Flink 2; the same holds for flink-connector-jdbc-3.2.0-1.19.jar"
fn help_for_flink_2_text(jar: &str, others: &[String]) -> String {
    // The name of a jar of Flink CDC has its own version.
    let use_old_image = if jar.contains("-cdc-") {
        "base the image on a version of Flink 1 that this release of Flink CDC supports"
    } else if jar.starts_with("iceberg-") {
        "base the image on the Flink version that follows `runtime-` in the name of the jar"
    } else {
        USE_OLD_IMAGE
    };

    let help = format!("{use_old_image}, or use a connector for Flink 2");
    with_others_text(&help, others)
}

/// "...; the same holds for flink-connector-jdbc-3.2.0-1.19.jar"
fn with_others_text(help: &str, others: &[String]) -> String {
    if others.is_empty() {
        return help.to_owned();
    }
    format!("{help}; the same holds for {}", others.join(", "))
}
