//! MA029: streaming jobs need more slots than the cluster has.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, JobFault, SlotUse};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA029",
    name: "too-few-slots",
    severity: Severity::Warning,
    summary: "The streaming jobs of a repository need more slots than the TaskManagers of its compose file have",
    explain: "\
## What it checks
The slots of all TaskManagers in a compose file, and the jobs around it that read from Kafka or from a CDC table. The rule
counts a fixed parallelism in a job, `parallelism.default`, the `INSERT` statements of an SQL file, and the jobs that the
services submit when they start. In Java, Scala and Kotlin, a variable counts as fixed if the same file declares it with a
number and uses it for nothing else. In Python, a constant counts. So does its default for an environment variable,
unless the compose file, a script or a file with variables can set another value.

The rule is silent if the files do not show the slots, if a script or a page scales a service, and with the adaptive
scheduler. It leaves out batch jobs, and jobs that seem to run on the host or in a container of their own.

## Why it matters
A streaming job needs as many slots as its highest parallelism, and keeps them until it is stopped. Flink accepts a job
without enough free slots. The job waits, and then fails with `NoResourceAvailableException`.

## Example
```yaml
taskmanager.numberOfTaskSlots: 2
```
The compose file has one TaskManager, and the job calls `env.setParallelism(4)`.

## Fix
Give the TaskManagers more slots, start more of them, or lower the parallelism. The slots of a TaskManager share its memory.
In SQL, a statement set makes one job of several `INSERT` statements.

## Flink versions
All. Tried with 1.12 and 2.3.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Job(JobFault::TooFewSlots {
            usage,
            needed,
            available,
        }) = &fault.kind
        else {
            continue;
        };

        let (demand, effect) = match usage {
            SlotUse::OwnParallelism { job_file } => (
                format!("with its parallelism, {job_file} needs"),
                "the job fails",
            ),
            SlotUse::DefaultParallelism { job_file } => (
                format!("with `parallelism.default`, {job_file} needs"),
                "the job fails",
            ),
            SlotUse::Inserts { job_file, count } => (
                format!("the {count} streaming jobs in {job_file} need"),
                "not all of them run",
            ),
            SlotUse::JobsAtStart { count } => (
                format!("the {count} streaming jobs that the services submit need"),
                "not all of them run",
            ),
        };
        let message = format!(
            "{demand} {needed} slots or more, but the cluster has at most {available}: {effect}"
        );
        let detach = if matches!(usage, SlotUse::JobsAtStart { .. }) {
            "; a script with several jobs also needs `flink run -d`, or it waits for the first"
        } else {
            ""
        };
        findings.at(Severity::Warning, fault.place, message).help(format!(
            "raise `taskmanager.numberOfTaskSlots` of the TaskManagers, or start more of them, until they have at least {needed} slots together{detach}"
        ));
    }
}
