//! KY013: a FlinkDeployment without a field that the operator requires, or a ConfigMap without a file that
//! its pods mount.

use super::{Check, Findings, Rule, Subject};
use crate::config::Span;
use crate::config::manifest::{Object, PlacedText, contains_any};
use crate::flink::memory::{MemoryError, job_manager, task_manager};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY013",
    name: "missing-object-field",
    severity: Severity::Error,
    summary: "A FlinkDeployment lacks a field that the operator requires, or a ConfigMap lacks a file that the pods mount",
    explain: "\
## What it checks
Whether a FlinkDeployment has `flinkVersion`, `serviceAccount`, the memory sizes of JobManager and TaskManager, and the
parallelism of its job. fctl does not know which fields the first operators, with `v1alpha1`, require.

In `podTemplate`, each container needs an `image`, except for `flink-main-container`, which is the name of Flink's own.

A ConfigMap with the configuration needs each key that a volume lists as one of its `items`. A key is easily lost: if a
file in the ConfigMap is indented too far, it becomes a part of the file above it. The same goes for the other ConfigMaps
that a pod of Flink mounts, unless a script of the project adds the key with kubectl. A `subPath` must be a key of
the ConfigMap, or one of the volume's `items`: Kubernetes mounts an empty directory for any other. A variable needs the key
in its `configMapKeyRef`. A ConfigMap at the path of Flink's configuration file needs a `subPath`.

It is a warning if a pod mounts its configuration from a ConfigMap that nothing in the project creates, while one with
another name stands beside it.

It is also a warning if only plain pods name a ServiceAccount, and no other line of the project does. Pods in a namespace that
the project does not create are not checked. Nor are repositories with submodules, and very large ones.

An object that lacks several of these is only a part of another one, for example a patch for Kustomize. It is not
checked. Neither is a file that a program of the project names and fills in, if a recursive search finds that program.

IBM's examples for its own operator, which have the option `license.use`, name neither `image` nor `flinkVersion`. Such an object
is not reported for its version.

## Why it matters
The Flink Kubernetes operator refuses the FlinkDeployment, and starts nothing. If an older version of the object exists,
the operator continues with that. Without a key of the ConfigMap, Kubernetes cannot set up the volume, and no pod starts. Operators up to 1.3 accept an object without memory sizes, but no JobManager starts.

## Example
```yaml
kind: FlinkDeployment
spec:
  flinkVersion: v1_19
  serviceAccount: flink
  job:
    jarURI: local:///opt/flink/usrlib/orders.jar
    parallelism: 2
```

## Fix
```yaml
spec:
  jobManager:
    resource:
      memory: 2048m
  taskManager:
    resource:
      memory: 2048m
```
The sizes can also be options in `spec.flinkConfiguration` or in the operator's default configuration.

## Flink versions
All. Compared with the operator's own `DefaultValidator`.",
    check: Check::Config(check),
};

/// Something that is missing.
struct Missing {
    fields: Vec<&'static str>,
    /// Parts of the paths of unknown fields that can be meant as these fields, in lower case.
    hints: &'static [&'static str],
    help: &'static str,
}

impl Missing {
    /// True if a field with a wrong name or place can be the cause. KY012 reports that one.
    fn may_be_misplaced(&self, object: &Object) -> bool {
        let mut paths = object
            .unknown_fields
            .iter()
            .map(|field| field.path.to_lowercase());
        paths.any(|path| contains_any(&path, self.hints))
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    super::workloads::report_missing_files(subject, findings);
    super::workloads::report_missing_config_map(subject, findings);
    super::workloads::report_missing_account(subject, findings);

    check_config_map(subject, findings);
    let Some(object) = subject.flink_deployment() else {
        return;
    };
    if let Some((first, others)) = object.containers_without_image.split_first()
        && !object.is_patch()
    {
        report_container(first, others, findings);
    }

    let missing: Vec<Missing> = [
        missing_version(subject, object),
        missing_account(object),
        missing_sizes(subject, object),
    ]
    .into_iter()
    .flatten()
    .collect();
    let is_whole_object = missing.len() <= 1;
    if !is_whole_object || object.is_alpha {
        return;
    }

    let all_missing = missing.into_iter().chain(missing_parallelism(object));
    for Missing { fields, help, .. } in
        all_missing.filter(|missing| !missing.may_be_misplaced(object))
    {
        let verb = if fields.len() == 1 { "is" } else { "are" };
        let message = format!(
            "`{}` {verb} missing: the operator refuses the {}",
            fields.join("` and `"),
            object.kind
        );
        let finding = match &object.name {
            Some(name) => findings.at(Severity::Error, name.span, message),
            None => findings.file(Severity::Error, message),
        };
        finding.key(fields[0]).rests_on_missing().help(help);
    }
}

/// Reports keys that a volume lists, and that the ConfigMap of the configuration does not have.
fn check_config_map(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject.target.object.as_deref();
    let config_map = object.filter(|object| object.kind == "ConfigMap");
    let Some((config_map, name)) = config_map.and_then(|map| Some((map, map.name.as_ref()?)))
    else {
        return;
    };

    let processes = &subject.target.started.processes;
    let mut listed_keys = processes.iter().flat_map(|process| &process.listed_keys);
    let Some(key) = listed_keys.find(|key| !config_map.data_keys.contains(key)) else {
        return;
    };

    let message = format!(
        "the ConfigMap has no `{key}`, which a volume{} lists: its pods do not start",
        subject.target.started.other_file_text()
    );
    if let Some(place) = indented_key(&subject.source.text, name.span.end, key) {
        findings
            .at(Severity::Error, place, message)
            .help("remove blanks in front of this line: here, it is a part of the file above it");
    } else {
        findings
            .at(Severity::Error, name.span, message)
            .help("add this file to the ConfigMap, or remove it from the `items` of the volume");
    }
}

/// Where a key of a ConfigMap became a part of another value. `start` is a place in the ConfigMap, which
/// does not have the key.
fn indented_key(text: &str, start: usize, key: &str) -> Option<Span> {
    let rest = text.get(start..)?;
    let document = rest.split("\n---").next()?;
    let line = format!(" {key}:");
    let place = start + document.find(&line)? + 1;
    Some(Span::new(place, place + key.len()))
}

fn report_container(name: &PlacedText, others: &[PlacedText], findings: &mut Findings<'_>) {
    let message = format!(
        "the container `{}` has no `image`: Kubernetes refuses the pods",
        name.text
    );
    let title = "write `flink-main-container`";
    let finding = findings
        .at(Severity::Error, name.span, message)
        .key("spec.podTemplate")
        .also(others.iter().map(|other| other.span), "nor has this one");

    // Only one container can have that name.
    if !others.is_empty() {
        finding.help("in each pod, keep one container with the name flink-main-container, and give each other one an `image`");
        return;
    }
    finding
        .help(format!(
            "{title}, which is the name of Flink's container, or add an `image`"
        ))
        .fix(
            title,
            false,
            vec![(name.span, "flink-main-container".to_owned())],
        );
}

fn missing_version(subject: &Subject<'_>, object: &Object) -> Option<Missing> {
    // IBM's operator has this option. Its own examples name neither an image nor a version.
    let is_for_ibm = subject.config.get("license.use").is_some() && object.image.is_none();
    (object.flink_version.is_none() && !is_for_ibm).then(|| Missing {
        fields: vec!["spec.flinkVersion"],
        hints: &["version"],
        help: "add the Flink version of the image, for example `flinkVersion: v1_20`",
    })
}

fn missing_account(object: &Object) -> Option<Missing> {
    object.service_account.is_none().then(|| Missing {
        fields: vec!["spec.serviceAccount"],
        hints: &["account"],
        help: "add `serviceAccount: flink`, or the account that was created for jobs",
    })
}

fn missing_sizes(subject: &Subject<'_>, object: &Object) -> Option<Missing> {
    let has_no_size =
        |error: Option<MemoryError>| matches!(error, Some(MemoryError::NoTotalSize(_)));
    let (version, deployment) = (subject.version(), subject.target.deployment);
    let [master_size, worker_size] = &object.memory;

    let mut fields = Vec::new();
    if master_size.is_none() && has_no_size(job_manager(subject.config, version, deployment).err())
    {
        fields.push("spec.jobManager.resource.memory");
    }
    if worker_size.is_none() && has_no_size(task_manager(subject.config, version, deployment).err())
    {
        fields.push("spec.taskManager.resource.memory");
    }
    (!fields.is_empty()).then_some(Missing {
        fields,
hints: &["config", "manager", "memory", "propert", "resource"],
        help: "add `resource: {memory: 2048m}`, or as much as the process needs, unless the operator's defaults set the size",
    })
}

fn missing_parallelism(object: &Object) -> Option<Missing> {
    (object.has_job && object.parallelism.is_none()).then(|| Missing {
        fields: vec!["spec.job.parallelism"],
        hints: &["manager", "parallel", "replica"],
        help: "add `parallelism: 1` or more below `spec.job`",
    })
}
