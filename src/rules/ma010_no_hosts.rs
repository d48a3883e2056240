//! MA010: `masters` or `workers` names no host.

use super::{Check, Findings, Rule, Subject};
use crate::config::masters::{clean, read_lines};
use crate::flink::ha::HaMode;
use crate::flink::target::Masters;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA010",
    name: "no-hosts",
    severity: Severity::Error,
    summary: "`masters` or `workers` names no host: `start-cluster.sh` starts no process",
    explain: "\
## What it checks
Whether `masters` and `workers` beside the file name a host. Comments do not count. `masters` is only checked if high
availability uses ZooKeeper, because `start-cluster.sh` does not read it otherwise.

The finding is an info if `jobmanager.rpc.address` is a service of a compose file, and nothing in the Git repository names
`start-cluster.sh`.

## Why it matters
`start-cluster.sh` reports `Starting HA cluster with 0 masters`, and ends without an error. There is no JobManager.
Without a host in `workers`, there is no TaskManager, and no job can run. That finding is only a warning, because
TaskManagers can also be started one by one.

## Example
```
# jm1:8081
```
as all of `conf/masters`.

## Fix
`jm1:8081`

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    if !subject.is_standalone() {
        return;
    }

    let by_zookeeper = subject.settings.ha.mode.value == HaMode::ZooKeeper;
    let masters = subject.target.masters.as_ref().filter(|_| by_zookeeper);
    if let Some(masters) = masters.filter(|masters| names_no_host(masters)) {
        let message = format!(
            "{} names no host: start-cluster.sh starts no JobManager",
            masters.source.name
        );
        findings
            .file(Severity::Error, message)
            .help(help(masters, "add a line `HOST:PORT` for each JobManager"));
    }

    let workers = subject.target.neighbours.workers.as_ref();
    if let Some(workers) = workers.filter(|workers| names_no_host(workers)) {
        let message = format!(
            "{} names no host: start-cluster.sh starts no TaskManager",
            workers.source.name
        );
        findings.file(Severity::Warning, message).help(help(
            workers,
            "add a line with each host on which a TaskManager must run",
        ));
    }
}

fn names_no_host(file: &Masters) -> bool {
    let lines = read_lines(&file.source.text);
    lines.iter().all(|line| clean(&line.word).is_empty())
}

/// What to do. With CR alone at the ends of the lines, a comment in the first line hides all others.
fn help(file: &Masters, usual: &'static str) -> &'static str {
    let text = &file.source.text;
    if text.contains('\r') && !text.contains('\n') {
        return "end each line with a line feed, not with a carriage return alone";
    }
    usual
}
