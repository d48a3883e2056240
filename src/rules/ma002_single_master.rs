//! MA002: high availability with only one JobManager.

use super::{Check, Findings, Rule, Subject};
use crate::flink::ha::HaMode;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA002",
    name: "single-master",
    severity: Severity::Warning,
    summary: "High availability is on, but `conf/masters` names only one host: there is no standby JobManager",
    explain: "\
## What it checks
Whether `masters` beside the file names at least two different hosts, if high availability uses ZooKeeper. Not reported
without that file, and not on YARN and Kubernetes, which start the next JobManager themselves. It is an info if
`masters` names only `localhost`, and the repository starts Flink with YARN or systemd instead of `start-cluster.sh`.

## Why it matters
`start-cluster.sh` starts the JobManagers that `masters` names. If there is only one and its host fails, all jobs stop
until somebody brings the host back. High availability then only keeps the data with which the jobs go on.

## Example
```
jm1:8081
```
as all of `conf/masters`.

## Fix
Add a line for a second host, `jm2:8081`, to `masters` on both hosts.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mode = &subject.settings.ha.mode;
    let hosts = subject.master_hosts();
    let (HaMode::ZooKeeper, [host], Some(entry)) =
        (&mode.value, &hosts[..], subject.entry(mode.entry()))
    else {
        return;
    };

    let message = format!(
        "high availability is on, but `masters` names only {host}: start-cluster.sh starts no standby JobManager"
    );
    findings
        .entry(Severity::Warning, entry, message)
        .help("add a line `HOST:PORT` for a second JobManager; if YARN or Kubernetes starts it, say so with --deployment");
}
