//! KY010: a number or a truth value in an object of Kubernetes that wants a text.

use super::{Check, Findings, Rule, Subject};
use crate::config::NoteKind;
use crate::config::manifest::{FaultKind, OldOperator};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY010",
    name: "unquoted-object-value",
    severity: Severity::Error,
    summary: "An option in an object of Kubernetes is a number or a truth value, and not a text",
    explain: "\
## What it checks
Values without quotes in `spec.flinkConfiguration` and `spec.flinkProperties` that YAML does not read as a text: `2`,
`true`, `yes`. The rule also reports such values of the variables in a pod with an image of Flink.

## Why it matters
The custom resource definition (CRD) wants a text. `kubectl apply` fails with `must be of type string`.

The Flink Kubernetes operator accepts other values from 1.13 on, so this is only an info there. It is a warning if a
recursive search finds that the project installs an older operator: the highest version in names such as
`flink-kubernetes-operator-1.8.0` counts, and so does a copy of the CRD.

For a FlinkCluster, it is an error. It also is for a variable: each version of Kubernetes refuses the whole object.

## Example
```yaml
kind: FlinkDeployment
spec:
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: 2
```

## Fix
```yaml
    taskmanager.numberOfTaskSlots: \"2\"
```

## Flink versions
All. Compared with the CRDs of operator 0.1 to 1.15.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_variables(subject, findings);
    let kind = subject
        .target
        .object
        .as_ref()
        .map(|object| object.kind.as_str());
    let operator = subject.target.started.operator_that_needs_quotes;
    let of_old_operator = operator.map(|operator| {
        let reader = match operator {
            OldOperator::Version((major, minor)) => format!("version {major}.{minor} of the Flink Kubernetes operator, which this project installs"),
            OldOperator::Crd => "the CRD in this project".to_owned(),
        };
        format!("this value needs quotes for {reader}: the API server refuses the object")
    });
    let (severity, message) = match (kind, &of_old_operator) {
        (Some("FlinkCluster"), _) => (
            Severity::Error,
            "this value needs quotes: the API server accepts only texts, and refuses the FlinkCluster",
        ),
        // Its CRD has always accepted all values.
        (Some("FlinkBlueGreenDeployment"), _) => return,
        (_, Some(message)) => (Severity::Warning, message.as_str()),
        _ => (
            Severity::Info,
            "this value needs quotes up to version 1.12 of the Flink Kubernetes operator: the API server refuses the object",
        ),
    };

    let notes = subject.config.notes.iter();
    let mut spans = notes
        .filter(|note| note.kind == NoteKind::NoText)
        .map(|note| note.span);
    if let Some(first) = spans.next() {
        findings
            .at(severity, first, message)
            .also(spans, "needs quotes, too")
            .help(format!("write `\"{}\"`", subject.source.slice(first)));
    }
}

/// Reports variables of containers whose values are no texts.
fn check_variables(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let faults = subject.target.started.faults.iter();
    for fault in faults.filter(|fault| fault.kind == FaultKind::UnquotedVariable) {
        let message = "this value needs quotes: the API server accepts only texts for variables, and refuses the object";
        let others = fault.other_places.iter().copied();
        findings
            .at(Severity::Error, fault.place, message)
            .also(others, "needs quotes, too")
            .help("write the value in quotes");
    }
}
