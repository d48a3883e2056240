//! MA037: a service beside Flink worked only with an older image or an older Docker.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, NeighbourFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA037",
    name: "failing-neighbour",
    severity: Severity::Warning,
    summary: "Kafka, ZooKeeper, MySQL or MinIO's client in a compose file fails on a new machine",
    explain: "\
## What it checks
The other services of a compose file that starts Flink:

- `confluentinc/cp-kafka` or `cp-server` has the tag `latest` or a version 8, and is configured for ZooKeeper.
  Version 7.9 is the last one that supports ZooKeeper.
- The image is `wurstmeister/zookeeper:3.4.6`. Docker has refused its format since version 26.
- `minio/mc` has the tag `latest`, and runs `mc config host add`. MinIO removed that command in May 2025.
- `mysql` has the tag `latest`, `lts`, `8`, or 8.4 and later, and gets `--default-authentication-plugin`.
- `postgres` has the tag `latest`, `alpine`, or 18 and later, a volume at `/var/lib/postgresql/data`, and no `PGDATA`.
- A service waits until ZooKeeper is healthy, and the health check needs the answer to `ruok`. The image is `zookeeper` from 3.6 on,
  or `confluentinc/cp-zookeeper` from 5.4 on. The rule is silent if the service can get another list of allowed commands.

The facts about PostgreSQL and `ruok` come from the start scripts of the images, and the others from public bug reports.
fctl asks no registry. The rule leaves out services with `build`, `extends` or `pull_policy`, and files that another compose file can
override. A service with `profiles` only counts if the JobManager has profiles, and the service has all of them.

## Why it matters
The file can still work for its author, who has the old images. For the next user, the jobs have no Kafka, database or bucket.

## Example
```yaml
image: confluentinc/cp-kafka:latest
environment:
  KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
```

## Fix
Write `confluentinc/cp-kafka:7.9.0`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::FailingNeighbour(cause) = fault.kind {
            let (message, help) = message_and_help(cause);
            findings.fault(Severity::Warning, fault, message).help(help);
        }
    }
}

const fn message_and_help(fault: NeighbourFault) -> (&'static str, &'static str) {
    match fault {
        NeighbourFault::KafkaWithZooKeeper => (
            "this Kafka is configured for ZooKeeper, which Confluent 8 no longer supports: with a newly pulled image, the broker exits",
            "use the tag `7.9.0`",
        ),
        NeighbourFault::OldImageFormat => (
            "Docker 26 and later refuse the old format of this image: on a machine without it, `docker compose up` fails for Flink, too",
            "use `zookeeper:3.4.14`, which keeps its data in /data and /datalog",
        ),
        NeighbourFault::RemovedMinioCommand => (
            "the newest `mc` has no command `config host add`: this service cannot prepare MinIO for the jobs",
            "replace `mc config host add` by `mc alias set`, with the same arguments",
        ),
        NeighbourFault::RemovedMysqlOption => (
            "MySQL 8.4 has removed `--default-authentication-plugin`: with a newly pulled image, the database exits",
            "use the image `mysql:8.0`",
        ),
        NeighbourFault::RefusedRuok => (
            "ZooKeeper does not allow `ruok` by default: this health check never passes, and the services that wait for it do not start",
            "replace `ruok` by `srvr`, and check the answer with `grep Mode`",
        ),
        NeighbourFault::OldPostgresVolume => (
            "PostgreSQL 18 and later refuse a volume at /var/lib/postgresql/data: with a newly pulled image, the database exits",
            "use the tag of the version that has written the data, such as `17`; for a new database, mount an empty volume at /var/lib/postgresql instead",
        ),
    }
}
