//! MA030: Flink's image does not work with the restrictions of its container.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, SecurityFault, WorkloadFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA030",
    name: "restricted-container",
    severity: Severity::Warning,
    summary: "With the restrictions of its container, Flink does not start or does not get its options",
    explain: "\
## What it checks
The pods of Deployments and similar objects that start an image of the Flink project:

- `runAsNonRoot` needs `runAsUser`. The images start as root, or from Flink 2.2 on as a user with a name instead of a number.
- Up to Flink 2.1, the start script needs the capabilities `SETUID` and `SETGID` if it starts as root.
- Only root and the user 9999 can write `FLINK_PROPERTIES` and `JOB_MANAGER_RPC_ADDRESS` into the image's configuration file.
  With `readOnlyRootFilesystem`, no user can.
- With `readOnlyRootFilesystem`, Flink needs a volume for its temporary files.

The first two are not reported if the project mentions OpenShift or Kyverno, which can assign a user. The rule does not check
the pod templates of a FlinkDeployment.

In a compose file, the rule checks `cap_drop`, and `read_only` with `FLINK_PROPERTIES`, for the services that pull such an image.

## Why it matters
If the start script cannot write the file, it prints an error and starts Flink anyway. The TaskManagers then call
`localhost`, and never register. In the other cases, the container does not start, or exits.

## Example
```yaml
securityContext:
  runAsUser: 1000
```

## Fix
```yaml
securityContext:
  runAsUser: 9999
```

## Flink versions
All. Tried with the images' start scripts and Flink 1.12, 2.0 and 2.3. `runAsNonRoot` is from the source of the kubelet.",
    check: Check::Config(check),
};

const USER_HELP: &str =
    "set `runAsUser: 9999` in the container's `securityContext`: that is the user flink";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let (message, help) = match &fault.kind {
            FaultKind::Workload(WorkloadFault::Security(kind)) => message_and_help(kind),
            FaultKind::DroppedCapability => (
                message_and_help(&SecurityFault::CannotSwitchUser).0,
                "set `user: flink` in each service of Flink",
            ),
            FaultKind::ReadOnlyService => (
                read_only_text("FLINK_PROPERTIES"),
                "remove `read_only` from the services of Flink, or mount a directory with the whole configuration at /opt/flink/conf and a `tmpfs` at /tmp",
            ),
            _ => continue,
        };
        findings.fault(Severity::Warning, fault, message).help(help);
    }
}

fn read_only_text(variable: &str) -> String {
    format!(
        "the start script cannot change the read-only configuration file of the image: {variable} has no effect"
    )
}

fn message_and_help(fault: &SecurityFault) -> (String, &'static str) {
    match fault {
        SecurityFault::RefusedUser => (
            "with Flink's image, `runAsNonRoot` needs the number of another user than root: Kubernetes does not start the container".to_owned(),
            USER_HELP,
        ),
        SecurityFault::CannotSwitchUser => (
            "without SETUID and SETGID, the start script cannot change from root to the user flink: the container exits".to_owned(),
            USER_HELP,
        ),
        SecurityFault::OtherUser { variable } => (
            format!("this user may not change the image's configuration file: {variable} has no effect"),
            USER_HELP,
        ),
        SecurityFault::ReadOnlyConfig { variable } => (
            read_only_text(variable),
            "remove this field, or mount a ConfigMap with the whole configuration at /opt/flink/conf and an `emptyDir` at /tmp",
        ),
        SecurityFault::NoWritableDirectory => (
            "this read-only container has no volume for temporary files: Flink does not start".to_owned(),
            "mount an `emptyDir` at /tmp",
        ),
    }
}
