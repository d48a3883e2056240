//! KY009: a word in an object of Kubernetes that the API server refuses.

use super::{Check, Findings, Rule, Subject};
use crate::config::NoteKind;
use crate::config::manifest::{FaultKind, RefusedWord};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY009",
    name: "refused-object-value",
    severity: Severity::Error,
    summary: "The Kubernetes API server or the operator refuses a value of a FlinkDeployment or another object",
    explain: "\
## What it checks
`apiVersion`, `kind`, and `flinkVersion`, `mode`, `job.upgradeMode` and `job.state` in the `spec` of a FlinkDeployment,
FlinkSessionJob or FlinkBlueGreenDeployment. `spec.flinkConfiguration` must be a map, not one text. A memory size must be
a whole number: `1536m`, not `1.5Gi`.

A FlinkCluster (`flinkoperator.k8s.io`) can have only one JobManager, which Kubernetes restarts.

In each object with a container of Flink, the name of a port has at most 15 characters: a-z, 0-9, and single hyphens between
them. It needs a letter, and must be unique in the container.

## Why it matters
The custom resource definition (CRD) of the operator allows only certain words. `kubectl apply` fails for any other, and
an older version of the object stays in use. fctl checks everything else as if the right word were there.

The CRD of each operator version allows more Flink versions. fctl reports only versions that none of them allows.

## Example
```yaml
kind: FlinkDeployment
spec:
  flinkVersion: v1.20
  job:
    upgradeMode: LAST_STATE
```

## Fix
```yaml
spec:
  flinkVersion: v1_20
  job:
    upgradeMode: last-state
```

## Flink versions
All. Compared with the CRDs of operator 0.1 to 1.15, with operator 1.7 itself, and with the CRDs and webhooks of Google's
and Spotify's operators.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject.target.object.as_deref();
    for refused in object.iter().flat_map(|object| object.refused_words()) {
        report_word(&refused, findings);
    }

    check_port_names(subject, findings);

    let notes = subject.config.notes.iter();
    for note in notes.filter(|note| note.kind == NoteKind::RefusedByOperator) {
        findings
            .at(
                Severity::Error,
                note.span,
                "`spec.flinkConfiguration` is one text: the API server or the operator refuses the object",
            )
            .help("delete the `|` or the quotes, so that each option is a key of a map");
    }
}

fn check_port_names(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::RefusedPortName { problem } = fault.kind else {
            continue;
        };
        let message = format!("the name of this port {problem}: the API server refuses the pods");
        findings
            .at(Severity::Error, fault.place, message)
            .also(fault.other_places.iter().copied(), "refused, too")
            .help("choose a short name such as `rpc`, also where a Service or a probe uses it");
    }
}

fn report_word(refused: &RefusedWord<'_>, findings: &mut Findings<'_>) {
    let RefusedWord {
        field,
        word,
        meant,
        allowed,
        refused_by,
    } = refused;
    let message = format!(
        "`{}` is not allowed for `{field}`: {refused_by} refuses the object",
        word.text
    );
    let finding = findings.at(Severity::Error, word.span, message).key(*field);

    let Some(meant) = meant else {
        finding.help(format!("write {allowed}"));
        return;
    };
    let title = format!("write `{meant}`");
    finding
        .help(title.clone())
        .fix(title, true, vec![(word.span, meant.clone())]);
}
