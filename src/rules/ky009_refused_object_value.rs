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

Numbers and truth values in `spec` have no quotes, and `cpu` is `0.5`, not `500m`. Arguments, labels and annotations are
texts. The operator refuses a count below 1, an unknown `imagePullPolicy`, an `ingress` without `template`, an unknown
file in `logConfiguration`, and `ephemeralStorage` with a unit such as `g`.

The pod templates of a FlinkDeployment are merged as the operator merges them. Each mount needs a volume, and each init
container an image. Names and mount paths must be unique, also beside what Flink adds: the port `rest`, for example, and
the mount at `/opt/flink/conf`.

A FlinkCluster (`flinkoperator.k8s.io`) can have only one JobManager, which Kubernetes restarts.

In each object with a container of Flink, the name of a port has at most 15 characters: a-z, 0-9, and single hyphens between
them. It needs a letter, and must be unique in the container.

In a Deployment, StatefulSet, Job or Pod with such a container, the rule also checks:

- `spec.selector` exists, and matches the labels of the template.
- Each mount names a volume. Names and mount paths are unique, and names have no capital letter and no `_`.
- The value of a label has at most 63 letters, digits, `-`, `_` and `.`.
- `restartPolicy` is `OnFailure` or `Never` in a Job, and `Always` in a Deployment or StatefulSet.
- `args` and `command` are lists of texts, and `containerPort` is a number. The pod's labels and annotations are texts.
- A memory size has a unit of Kubernetes (`2Gi`, not `2g`), and no request is above its limit.

Templates and placeholders are left out, and so is what a patch of kustomize can add.

## Why it matters
The custom resource definition (CRD) of the operator allows only certain words. `kubectl apply` fails for any other, and
an older version of the object stays in use. fctl checks everything else as if the right word were there.

The CRD of each operator version allows more Flink versions. A version that none of them allows is an error. With
`--recursive`, a version is a warning if it is too new for the operator that the project installs. fctl reads that from the
address of its chart, such as `https://downloads.apache.org/flink/flink-kubernetes-operator-1.9.0/`.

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
    super::workloads::report_refused_values(subject, findings);

    let object = subject.target.object.as_deref();
    for refused in object.iter().flat_map(|object| object.refused_words()) {
        report_word(&refused, findings);
    }

    check_operator_version(subject, findings);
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

/// Values of `flinkVersion`, each with the first operator whose CRD allows it.
const FIRST_OPERATORS: [(&str, (u32, u32)); 7] = [
    ("v1_17", (1, 4)),
    ("v1_18", (1, 6)),
    ("v1_19", (1, 7)),
    ("v1_20", (1, 10)),
    ("v2_0", (1, 11)),
    ("v2_1", (1, 13)),
    ("v2_2", (1, 13)),
];

fn check_operator_version(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let object = subject
        .target
        .object
        .as_deref()
        .filter(|object| !object.is_of_emr);
    let field = object.and_then(|object| object.flink_version.as_ref());
    let (Some(field), Some(((major, minor), file))) =
        (field, &subject.target.started.installed_operator)
    else {
        return;
    };
    let mut too_new = FIRST_OPERATORS
        .iter()
        .filter(|(_, first)| *first > (*major, *minor));
    let Some((word, (first_major, first_minor))) = too_new.find(|(word, _)| *word == field.text)
    else {
        return;
    };

    let message = format!(
        "{file} installs operator {major}.{minor}, which does not accept `{word}`: the API server refuses the object"
    );
    findings.at(Severity::Warning, field.span, message).key("spec.flinkVersion").help(format!(
        "install operator {first_major}.{first_minor} or later, and update its CRDs with `kubectl replace`; deleting a CRD would delete all its objects"
    ));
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
