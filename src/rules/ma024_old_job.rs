//! MA024: the image has Flink 2, and the jobs of the repository need Flink 1.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, ImageVersion};
use crate::flink::java;
use crate::flink::version::NamedVersion;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA024",
    name: "old-job",
    severity: Severity::Warning,
    summary: "The image has Flink 2, and a job of the repository uses a class that only Flink 1 has",
    explain: "\
## What it checks
JobManagers with `flink`, `flink:latest` or another image of Flink 2, also as the base of a Dockerfile that a compose file builds.
fctl reads the jobs in the same Git repository, and looks for classes that Flink 2 has removed: `DataSet`, `SourceFunction`,
`SinkFunction`, `Time`, `RestartStrategies` and their relatives. A job that is built for Flink 1 also needs them for `addSource`
and `addSink`. Such a job also fails if it gets its state in `open(Configuration)`, which Flink 2 never calls.
`FlinkKafkaConsumer`, `FlinkKafkaProducer` and Flink's DataStream API for Scala need Flink 1, too.
So do `KafkaSource` and `KafkaSink` in a job that is built for Flink 1, unless the repository names a connector for Flink 2.
The default in `${IMAGE:-flink}` counts if nothing else in the repository names the variable.
If the image names a version, only the jobs in the project of the manifest count.

The rule is silent if the repository also uses an image of Flink 1 or builds a job for Flink 2, and if kustomize or another
compose file can replace the image. A job that its Dockerfile starts with `java -jar` does not count. Neither does one
outside of the `modules` of a Maven build with other jobs, unless a script or a page names its directory.
CF013 checks a container that mounts a configuration.

## Why it matters
The cluster starts, but the job fails when it is submitted. A host that pulled `latest` before Flink 2 still runs the job,
so the fault can first show on a new host.

## Example
```yaml
image: flink:latest
```
```java
import org.apache.flink.streaming.api.windowing.time.Time;
```

## Fix
Name the Flink version for which the job is built, for the JobManager and the TaskManagers:
```yaml
image: flink:1.20.3
```

## Flink versions
All. Only the version of the image counts. Flink 1.20 has these classes; 2.0 and 2.3 do not.
The Kafka connectors 1.17.1, 3.2.0, 3.3.0 and 3.4.0 were tried on Flink 2.0.2 and 2.3.0.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::OldJob {
            image,
            job_file,
            change,
            job_version,
            job_java,
        } = &fault.kind
        else {
            continue;
        };

        let is_latest = ImageVersion::of(image).is_none_or(|image| image.is_latest());
        let (version, other_way) = if is_latest {
            (" is Flink 2 by now, which", "")
        } else {
            ("", "; or port the job to Flink 2")
        };
        let message =
            format!("`{image}`{version} has {change}: the job that uses it in {job_file} fails");
        let job_version = job_version.as_deref().unwrap_or("1.20");
        let help = help_text(subject, job_version, *job_java);
        findings
            .at(Severity::Warning, fault.place, message)
            .help(help + scala_hint(job_file, job_version) + other_way);
    }
}

fn help_text(subject: &Subject<'_>, job_version: &str, job_java: Option<u32>) -> String {
    /// What the start script in apache/flink-docker knows, each with the first version that has it.
    const FEATURES: [(&str, &str); 2] = [("standalone-job", "1.10"), ("FLINK_PROPERTIES", "1.8")];
    const PLACES: &str = "in each `image` or `FROM` of the cluster";

    let missing = FEATURES.into_iter().find(|(feature, since)| {
        NamedVersion::read(job_version) < NamedVersion::read(since)
            && subject.source.text.contains(feature)
    });
    match missing {
        Some((feature, _)) => format!(
            "the image of Flink {job_version} does not know `{feature}`: build the job for a later Flink 1, and name that version {PLACES}"
        ),
        None => format!(
            "name the Flink version for which the job is built {PLACES}, for example flink:{job_version}{}",
            java_text(job_version, job_java).unwrap_or_default()
        ),
    }
}

/// An image without a suffix has Scala 2.12. Flink 1.14 is the last version with one for 2.11.
fn scala_hint(job_file: &str, job_version: &str) -> &'static str {
    let is_scala = job_file.rsplit('.').next() == Some("scala");
    if is_scala && NamedVersion::read(job_version) < NamedVersion::read("1.15") {
        "; for Scala 2.11, add `-scala_2.11` behind the version"
    } else {
        ""
    }
}

/// "-java11", as the end of the image's name. `None` if the usual image can load the job.
fn java_text(job_version: &str, job_java: Option<u32>) -> Option<String> {
    let version = NamedVersion::read(job_version)?.known()?;
    let usual = java::of_usual_image(version);
    let needed = job_java.filter(|java| *java > usual)?;

    let supported = java::supported(version);
    if let Some(java) = supported.iter().find(|java| **java >= needed) {
        return Some(format!("-java{java}"));
    }
    let newest = supported.last()?;
    Some(format!(
        "-java{newest}, and build the job for Java {newest}"
    ))
}
