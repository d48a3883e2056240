//! MA031: the image of a pod or a service cannot be pulled.

use super::ma027_failing_dockerfile::image_message_and_help;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, WorkloadFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA031",
    name: "unpullable-image",
    severity: Severity::Warning,
    summary: "An image has an invalid name, a tag that the Flink project does not publish, or a local name that nothing builds",
    explain: "\
## What it checks
`spec.image` of a FlinkDeployment, and the images in other pods with Flink:

- The name has a blank, begins with `https://`, or has a capital letter between the registry and the tag.
- The Flink project has no such patch release, or does not publish it with this Java or Scala.

In a compose file, the rule reports a name without an owner, such as `my-flink`, if the Git repository neither builds nor
mentions that image. Very large repositories and those with submodules are not checked.
The same goes for a tag with Python, such as `flink:1.18-python`, and for the base of a Dockerfile that a service builds.
A Dockerfile alone does not count, because it does not give the image its name.

The rule also reports a service with a version of `bitnami/flink`, and Bitnami's Kafka or ZooKeeper in a compose file with Flink.
Bitnami moved these tags to `bitnamilegacy` in 2025. `minio/minio` and `minio/mc` count, too: MinIO removed them from Docker Hub in
September 2026 (see pull request 1463 of testcontainers/testcontainers-node). So do these images on `quay.io`:
several projects, such as makeplane/plane, report that it now demands a login for them.

fctl asks no registry. The rule is silent for placeholders, and if the project can replace or build the image. For Kafka, ZooKeeper and
MinIO, a merged compose file only counts if it changes the image of that service, or can turn the service off. The default in
`${NAME:-image}` counts unless a script, a page or `.env` gives the variable another value. A service with `profiles` only counts if
the JobManager has profiles, and the service has all of them.

## Why it matters
The API server accepts the object, so `kubectl apply` succeeds. No container starts. A compose file with a local
image works for its author, and fails for the next user.

## Example
```yaml
image: flink:1.17.2-java17
```

## Fix
Write a name that `docker pull` accepts, such as `flink:1.17.2-java11`.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let (message, help) = match &fault.kind {
            FaultKind::Workload(WorkloadFault::InvalidImage { part }) => (
                format!("the name of an image cannot have {part}: the pods do not start"),
                "write it like `registry.example/team/job:1.0`".to_owned(),
            ),
            FaultKind::Workload(WorkloadFault::UnpublishedImage { image, fault }) => {
                let (_, help) = image_message_and_help(fault, "Kubernetes");
                (
                    format!("the Flink project does not publish `{image}`: the pods do not start"),
                    help,
                )
            }
            FaultKind::UnbuiltImage { name } if name.contains(':') => (
                format!("the Flink project publishes no image with Python, and this repository does not build `{name}`: Docker cannot pull the image"),
                "use a tag without Python as the base of a Dockerfile, and install Python and apache-flink there".to_owned(),
            ),
            FaultKind::UnbuiltImage { name } => (
                format!(
                    "no command or service in this repository builds the image `{name}`, and its name has no owner or registry: it only starts on a machine that already has it"
                ),
                "add `build` with its Dockerfile, or write the name under which it is published; if it is the base behind `FROM`, build it first in a script".to_owned(),
            ),
            FaultKind::MovedBitnamiImage => (
                "Bitnami has removed the versions of `bitnami/flink` from Docker Hub: the image only starts on a machine that already has it".to_owned(),
                "write `bitnamilegacy/flink`, which gets no updates; or change to the image `flink`, which has other paths and variables".to_owned(),
            ),
            FaultKind::MovedNeighbour { program } => (
                format!("Bitnami has removed this tag of `bitnami/{program}` from Docker Hub: on a machine without it, `docker compose up` fails for Flink, too"),
                "write `bitnamilegacy/` instead of `bitnami/` in each image of this file; those images get no updates".to_owned(),
            ),
            FaultKind::MovedMinio => (
                "MinIO no longer offers its images on Docker Hub or quay.io: on a machine without them, `docker compose up` fails for Flink, too".to_owned(),
                "take them from your own mirror, or choose a replacement; other projects use `pgsty/silo` and `pgsty/mc`, which are not from MinIO, have other tags, and name the server `/usr/bin/silo`".to_owned(),
            ),
            _ => continue,
        };
        findings.fault(Severity::Warning, fault, message).help(help);
    }
}
