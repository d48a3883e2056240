//! HA026: a JobManager in a `Job` of Kubernetes that ends after a few failures.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "HA026",
    name: "counted-restarts",
    severity: Severity::Warning,
    summary: "The JobManager runs in a Kubernetes `Job` without `backoffLimit`: the sixth restart ends it for good",
    explain: "\
## What it checks
Whether a Kubernetes `Job` that starts a JobManager has a `backoffLimit`. This is a warning if the JobManager has high
availability, in its own options or in the ConfigMap that it mounts. Otherwise it is an info: the first restart then loses the
state anyway.

## Why it matters
The default is 6. Kubernetes counts the restarts of the container for as long as its pod exists, also if months are
between them. At the sixth, it deletes the pod and marks the `Job` as failed. High availability does not help, because
nothing starts the JobManager again.

## Example
```yaml
kind: Job
metadata:
  name: orders-jobmanager
spec:
  template:
```

## Fix
```yaml
spec:
  backoffLimit: 1000000
  template:
```

## Flink versions
All. Compared with the job controller of Kubernetes (`pastBackoffLimitOnFailure`).",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::CountedRestarts { has_ha, .. } = fault.kind else {
            continue;
        };
        let severity = if has_ha {
            Severity::Warning
        } else {
            Severity::Info
        };

        let others = fault.other_places.iter().copied();
        findings
            .at(
                severity,
                fault.place,
                "Kubernetes ends this Job for good when the JobManager has failed six times, also with high availability",
            )
            .also(others, "so does this Job")
            .help("add `backoffLimit: 1000000` to the `spec` of the Job");
    }
}
