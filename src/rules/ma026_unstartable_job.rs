//! MA026: a job cannot run, because a container lacks its file or Python.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{DerivedImage, FaultKind, JobFault, Object, contains_any};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA026",
    name: "unstartable-job",
    severity: Severity::Warning,
    summary: "A container lacks the file of a job, or Python: the job does not run",
    explain: "\
## What it checks
The jobs that a service of a compose file submits in its command, its Dockerfile or its script, and those that a script or
a page beside the file submits with `docker exec`:

- A job for PyFlink needs the program `python`. Flink's images have no Python, and the package `python3` only brings
  `python3`. The rule is silent if a file can add the program, or names another one with `-pyclientexec`.
- If the job has functions in Python, such as `map` or a UDF, its TaskManagers need Python and `apache-flink`, too. SQL alone
  needs Python only in the client. The rule is silent if the job brings an archive, or if the TaskManagers' Dockerfile calls pip.
- The file behind `-py` or `sql-client.sh -f` must exist, if it is in a mounted directory of the Git repository.

A FlinkDeployment with an image of the Flink project has only Flink's own jars. The rule reports another `local://` jar if no
volume is mounted there, and a job for PyFlink if the pod has no volume. If the project builds the image, its Dockerfile
must bring the jar.

## Why it matters
The cluster of a compose file starts, but the job does not: `Cannot run program \"python\"`. The JobManager of a
FlinkDeployment exits again and again.

## Example
```yaml
image: flink:1.20.1
command: flink run -m jobmanager:8081 -py /jobs/orders.py
```

## Fix
Build an image for the client and the TaskManagers:
```dockerfile
FROM flink:1.20.1
RUN apt-get update && apt-get install -y python3-pip python-is-python3
RUN pip install apache-flink==1.20.1
```

## Flink versions
All. Tried with the clients and TaskManagers of 1.12 and 2.3.",
    check: Check::Config(check),
};

const PYTHON_HELP: &str = "build an image for all containers of Flink that has apache-flink from pip in the version of the image, and a Python for it under the name `python` (package python-is-python3)";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if let Some(deployment) = subject
        .flink_deployment()
        .filter(|_| has_plain_pods(subject))
    {
        if deployment.starts_python {
            check_python(deployment, findings);
        } else {
            check_jar(subject, deployment, findings);
        }
    }

    for fault in &subject.target.started.faults {
        let (message, help) = match &fault.kind {
            FaultKind::NoPython { script } => (
                format!(
                    "{script} submits a job for PyFlink in this container, which has no program `python`: the job never starts"
                ),
                PYTHON_HELP,
            ),
            FaultKind::Job(JobFault::NoPyflink {
                job_file,
                task_manager,
            }) => (
                format!(
                    "{job_file} has functions in Python, and the image of {task_manager} has no PyFlink: the job fails"
                ),
                PYTHON_HELP,
            ),
            FaultKind::MissingJobFile { script, source } => (
                format!(
                    "{script} submits {source} in this container, and that file does not exist: the job never starts"
                ),
                "correct the name in the command, or add the file to the repository",
            ),
            _ => continue,
        };
        findings
            .at(Severity::Warning, fault.place, message)
            .help(help);
    }
}

/// False if an option, kustomize or other values of a chart can give the pods further files.
fn has_plain_pods(subject: &Subject<'_>) -> bool {
    let mut keys = subject.config.entries.iter().map(|entry| &entry.key);
    !subject.source.is_rendered()
        && !subject.target.started.may_get_other_image
        && !keys.any(|key| contains_any(key, &["artifacts", "pod-template", "python."]))
}

fn check_python(deployment: &Object, findings: &mut Findings<'_>) {
    if let Some(image) = &deployment.image
        && deployment.has_official_image()
        && !deployment.has_volumes()
    {
        let message = "this image has no Python: the job never starts";
        findings
            .at(Severity::Warning, image.span, message)
            .key("spec.image")
            .rests_on_missing()
            .help(PYTHON_HELP);
    }
}

fn check_jar(subject: &Subject<'_>, deployment: &Object, findings: &mut Findings<'_>) {
    let Some(jar) = deployment
        .jar_uri
        .as_ref()
        .filter(|_| deployment.is_native())
    else {
        return;
    };
    let path = jar.text.trim().strip_prefix("local://").unwrap_or("");
    let is_literal = path.ends_with(".jar") && !path.contains(['$', '{', '<']);
    if !is_literal || may_be_of_flink(path) || deployment.volume(path).is_some() {
        return;
    }

    let own_image = subject
        .target
        .started
        .own_image
        .as_deref()
        .and_then(DerivedImage::of);
    let (message, help) = if deployment.has_official_image() {
        (
            "neither Flink's image nor a volume has this jar: the job never starts",
            "use an image that contains the jar, or let an init container put it on a volume",
        )
    } else if own_image.is_some_and(|image| !image.may_add_jar(path)) {
        (
            "neither the project's Dockerfile nor a volume brings this jar: the job never starts",
            "write the path to which the Dockerfile copies the jar of the job",
        )
    } else {
        return;
    };
    findings
        .at(Severity::Warning, jar.span, message)
        .key("spec.job.jarURI")
        .rests_on_missing()
        .help(help);
}

/// True if Flink's images can have this jar. Their streaming examples have names such as `WordCount.jar`.
fn may_be_of_flink(path: &str) -> bool {
    match path.strip_prefix("/opt/flink/examples/streaming/") {
        Some(name) => !name.contains('-'),
        None => contains_any(
            path,
            &["/flink/examples/", "/flink/lib/flink-", "/flink/opt/"],
        ),
    }
}
