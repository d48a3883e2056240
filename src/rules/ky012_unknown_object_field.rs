//! KY012: a field that the objects of the Flink Kubernetes operator do not have.

use super::merged_findings::DELETE_HELP;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{Correction, OtherForm, UnknownField};
use crate::flink::catalogue::key_in_version;
use crate::flink::options;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY012",
    name: "unknown-object-field",
    severity: Severity::Error,
    summary: "A FlinkDeployment or another object has a field that its kind does not have: it is refused or dropped",
    explain: "\
## What it checks
The names of the fields in a FlinkDeployment, FlinkSessionJob or FlinkBlueGreenDeployment, and their places. A common
mistake is `flinkConfiguration` below `spec.job`.

The same for a Deployment, StatefulSet, Job or Pod with a container of Flink, and for a `podTemplate`: for example
`volumes` inside of a container. Only the first such field of each is reported.

## Why it matters
The custom resource definition (CRD) of the operator lists all fields. For any other field, `kubectl apply` fails with
`unknown field`, and so does Helm 4. Helm 3 and `kubectl apply --validate=false` only print a warning: Kubernetes drops
the field with everything below it, and the job starts without these settings.

A field that is not similar to a known one is a warning, because a changed operator may have it. If it looks like an
option of Flink, or like a field of a pod, the help says where it belongs. All remaining fields of an object are one finding.

## Example
```yaml
kind: FlinkDeployment
spec:
  job:
    upgrademode: savepoint
    flinkConfiguration:
      state.savepoints.dir: s3://flink/savepoints
```

## Fix
```yaml
kind: FlinkDeployment
spec:
  flinkConfiguration:
    state.savepoints.dir: s3://flink/savepoints
  job:
    upgradeMode: savepoint
```

## Flink versions
All. Compared with the CRDs of operator 0.1 to 1.15, and tried with Kubernetes 1.34.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    super::workloads::report_unknown_fields(subject, findings);

    let object = subject.target.object.as_deref();
    let fields = object.map_or(&[][..], |object| &object.unknown_fields);
    let (unreleased, unknown): (Vec<_>, Vec<_>) = fields
        .iter()
        .partition(|field| field.correction == Correction::UseReleased);

    // Fields that belong below the same key are one mistake: a wrong indentation, or
    // the form of a pod's resources.
    let target = |field: &UnknownField| match &field.correction {
        Correction::Move(place) => Some(place.rsplit_once('.')?.0.to_owned()),
        Correction::Rewrite(OtherForm::Size) => Some("resource".to_owned()),
        _ => None,
    };
    for group in unknown.chunk_by(|a, b| target(a).is_some() && target(a) == target(b)) {
        report_unknown(subject, group, findings);
    }
    if let Some((first, others)) = unreleased.split_first() {
        findings
            .at(
                Severity::Info,
                first.key.span,
                format!(
                    "the Flink Kubernetes operator up to 1.15 has no field `{}`",
                    first.path
                ),
            )
            .key(first.path.as_str())
            .also(others.iter().map(|field| field.key.span), "nor this one")
            .help("for these versions, use `resource` with `memory` and `cpu`");
    }
}

/// Reports the first of several fields with the same mistake, and the places of the others.
fn report_unknown(subject: &Subject<'_>, group: &[&UnknownField], findings: &mut Findings<'_>) {
    let Some((field, others)) = group.split_first() else {
        return;
    };
    let (severity, help) = match &field.correction {
        Correction::Rename(name) => (Severity::Error, format!("write `{name}`")),
        Correction::Move(place) => (Severity::Error, format!("move it to `{place}`")),
        Correction::Rewrite(form) => (Severity::Warning, other_form_text(subject, form)),
        Correction::Delete | Correction::UseReleased => (Severity::Warning, DELETE_HELP.to_owned()),
    };
    let message = format!(
        "there is no field `{}`: `kubectl apply` refuses the object, Helm 3 drops the field",
        field.path
    );

    let finding = findings.at(severity, field.key.span, message);
    let other_places = others.iter().map(|other| other.key.span);
    let finding = finding
        .key(field.path.as_str())
        .also(other_places, "this one, too")
        .help(help.clone());
    if let Correction::Rename(name) = field.correction {
        finding.fix(help, true, vec![(field.key.span, name.to_owned())]);
    }
}

/// ``move it below `spec.podTemplate.spec` ``
fn other_form_text(subject: &Subject<'_>, form: &OtherForm) -> String {
    match form {
        OtherForm::Option(option) => {
            let option = key_in_version(option, subject.version()).unwrap_or(option);
            format!("write it as an option of Flink below `flinkConfiguration`, for example `{option}`")
        }
        OtherForm::Savepoint => format!(
            "to start the job from a savepoint, write `spec.job.initialSavepointPath`; the directory for new savepoints is the option `{}`",
            options::key_in(options::SAVEPOINTS, subject.version())
        ),
        OtherForm::InPod(path) => format!("move it below `{path}`"),
        OtherForm::InContainer(path) => {
            format!("move it into the container `flink-main-container` in `{path}`")
        }
        OtherForm::Size => {
            "replace `requests` and `limits` by a number in `cpu` and a size in `memory`, as in `resource: {cpu: 0.5, memory: 2g}`".to_owned()
        }
        OtherForm::OneJob => {
            "write one job as a map below `spec.job`; each further job needs an object of its own".to_owned()
        }
        OtherForm::EphemeralVolume => {
            "replace it by a volume of the same name in `podTemplate.spec.volumes`, with `ephemeral.volumeClaimTemplate`; Kubernetes deletes such a volume with its pod".to_owned()
        }
        OtherForm::InCluster => {
            "move it to the FlinkDeployment that `spec.deploymentName` names: a session job has no pods of its own".to_owned()
        }
    }
}
