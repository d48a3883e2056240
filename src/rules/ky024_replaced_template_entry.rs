//! KY024: the pod template of one process replaces an entry of the common template.

use super::{Check, Findings, Rule, Subject, workloads};
use crate::config::manifest::WorkloadFault;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY024",
    name: "replaced-template-entry",
    severity: Severity::Warning,
    summary: "A pod of a FlinkDeployment loses a variable, mount, volume or container of `spec.podTemplate`",
    explain: "\
## What it checks
The containers, variables, `envFrom`, mounts and volumes of `spec.podTemplate`, if `jobManager` or `taskManager` has a
`podTemplate`, too. The rule is silent if the object merges lists by name, or if another file of the project mentions the
option for that.

## Why it matters
By default, the operator merges two lists by position: the first entry of one is written over the first entry of the
other, whatever their names are. The pod then lacks a variable or a mount. If the result is invalid, such as a volume of
two kinds, Kubernetes refuses the pod.

## Example
```yaml
podTemplate:
  spec:
    containers:
      - name: flink-main-container
        env: [{name: AWS_REGION, value: eu-west-1}]
taskManager:
  podTemplate:
    spec:
      containers:
        - name: flink-main-container
          env: [{name: TZ, value: UTC}]
```
The TaskManagers have no `AWS_REGION`.

## Fix
Begin the second list with the entries of the first, in their order. From operator 1.5 on, you can instead set
`kubernetes.operator.pod-template.merge-arrays-by-name: \"true\"`. A merged list then keeps only one mount of each volume.

## Flink versions
All. Tried with the classes of operator 1.7 and 1.15.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in workloads::faults(subject) {
        if let WorkloadFault::ReplacedEntry { lost, process } = kind {
            let message = format!(
                "by default, the operator merges lists by position: in `{process}`, this entry replaces {lost} of `spec.podTemplate`"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .also(fault.other_places.iter().copied(), "replaces an entry, too")
                .help("begin each marked list with the entries that it has in `spec.podTemplate`, in their order; keep each entry only once");
        }
    }
}
