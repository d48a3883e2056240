//! MA007: clients get 0.0.0.0 as the address of the JobManager.

use super::{Check, Findings, Rule, Subject};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA007",
    name: "published-wildcard",
    severity: Severity::Warning,
    summary: "Clients get 0.0.0.0 as the address of the JobManager, which leads them to their own host",
    explain: "\
## What it checks
`rest.address: 0.0.0.0`. This option is the address to which clients connect. The address on which the server listens
is `rest.bind-address`.

## Why it matters
With high availability, the leader publishes this address in ZooKeeper. A client on another host then connects to its
own host, and the connection is refused.

## Example
```yaml
high-availability.type: zookeeper
rest.address: 0.0.0.0
```

## Fix
```yaml
rest.bind-address: 0.0.0.0
```
Remove `rest.address`: each JobManager then publishes its own address. In `FLINK_PROPERTIES`, write the name of the
JobManager's service instead, because the images from Flink 1.15 on have `rest.address: 0.0.0.0` themselves.

## Flink versions
All. The finding is only an info if high availability is off, or if something other than Flink leads clients to the
port.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(entry) = subject.config.get("rest.address") else {
        return;
    };
    if !["0.0.0.0", "::", "[::]"].contains(&entry.text().trim()) {
        return;
    }

    let has_ha = subject.settings.ha.mode.value.is_active();
    let (severity, message) = if has_ha && subject.is_standalone() {
        (
            Severity::Warning,
            "the leader publishes this address: clients on other hosts connect to their own host",
        )
    } else {
        (
            Severity::Info,
            "clients connect to this address: on other hosts, that is their own host",
        )
    };
    // From Flink 1.15 on, the images have the same address in their own file.
    let is_for_image = subject.target.is_part
        && subject.flink_deployment().is_none()
        && !subject.target.started.processes.is_empty();
    let help = if is_for_image {
        "write the name of the JobManager's service, and give each JobManager its own; only `rest.bind-address` needs 0.0.0.0"
    } else {
        "remove `rest.address`, and set `rest.bind-address: 0.0.0.0` to listen on all addresses"
    };
    findings.value(severity, entry, message).help(help);
}
