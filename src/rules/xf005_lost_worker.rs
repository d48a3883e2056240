//! XF005: the JobManager and the TaskManagers of one file look for the leader in different places.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF005",
    name: "lost-worker",
    severity: Severity::Error,
    summary: "JobManager and TaskManager of one file look for the leader in different places: no TaskManager registers",
    explain: "\
## What it checks
The `FLINK_PROPERTIES` of one compose file or manifest. The TaskManagers must have the same `jobmanager.rpc.address` as
the JobManager or, with high availability, the same HA mode, quorum string, root path and cluster-id. fctl recognizes
the services by their names: `jobmanager`, `taskmanager`.

If one of the two lacks that address, fctl compares only the mode and the cluster-id of ZooKeeper HA. It does so for the
services of a compose file whose options it knows completely, from `FLINK_PROPERTIES` or from a mounted file.

## Why it matters
A TaskManager without the HA options calls the JobManager by its address. With high availability, the JobManager does
not answer to that address: the cluster starts, but has no slots.

## Example
```yaml
services:
  jobmanager:
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        high-availability.type: zookeeper
  taskmanager:
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
```

## Fix
Use the same `high-availability` lines for both.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::OtherElection { options } = fault.kind {
            findings
                .fault(Severity::Error, fault, "this TaskManager does not look for the leader where the JobManager registers in ZooKeeper: it adds no slots")
                .help(format!("give it the same {options} as the JobManager"));
        }
    }

    compare_properties(subject, findings);
}

fn compare_properties(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    // The TaskManager reads the address in its mounted file instead.
    let is_read = !subject.target.started.is_ignored;
    let Some((own, others)) = subject.relatives().filter(|_| is_read) else {
        return;
    };
    let other = others.iter().find(|other| own.misses_job_manager(other));
    let address = subject.config.get("jobmanager.rpc.address");
    let (Some(other), Some(entry)) = (other, address) else {
        return;
    };

    let services = subject.whole_file.services();
    // The HA options may be on a command line, which is not part of the configuration.
    if services.has_ha_argument {
        return;
    }
    // A service with that name may be the JobManager, configured somewhere else.
    if !other.has_address(&entry.text()) && services.names.contains(&entry.text()) {
        return;
    }

    let (message, help) = match own.missed_address(other) {
        Some(address) => (
            format!(
                "no TaskManager registers: the JobManager is called `{address}`, not `{}`",
                subject.shown(entry)
            ),
            // The text of a one-line `FLINK_PROPERTIES` is the value of its first option.
            if entry.text().contains(": ") {
                "write each option on a line of its own".to_owned()
            } else if subject.target.object.is_some() {
                format!(
                    "set `{}` to the name of the JobManager's Service in both",
                    entry.key
                )
            } else {
                format!("write `{}: {address}`", entry.key)
            },
        ),
        None => (
            format!(
                "the TaskManagers look for the leader elsewhere than {}: none of them registers",
                other.title
            ),
            format!(
                "use the same {} for both",
                own.other_election_text(other)
                    .unwrap_or("`jobmanager.rpc.address`")
            ),
        ),
    };
    findings.entry(Severity::Error, entry, message).help(help);
}
