//! ST018: a JobManager of the next Flink version cannot restore the stored jobs.

use super::store::STOP_WITH_SAVEPOINT;
use super::{Check, ClusterRule, LiveFindings, Rule, StoreSubject, Topic};
use crate::advice::Advice;
use crate::flink::stored_jobs::Fate;
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "ST018",
    name: "fatal-upgrade",
    severity: Severity::Error,
    summary: "A JobManager of the next Flink version cannot restore the stored jobs",
    explain: "\
## What it checks
With `fctl recovery check --to 1.20`: what a JobManager of that version does with the jobs that the cluster has stored.
fctl looks this up in a table. The table was measured with real JobManagers, for each version with the next three and
the previous one. The stored file of a job shows which version has stored it.

After an upgrade, while no JobManager leads, fctl also checks the version that `--flink-version` names.

On Kubernetes, KB011 reports the jobs whose pointers the next version does not even see.

## Why it matters
A stored job graph is a Java object of the Flink version that stored it. A JobManager of another version may crash when
it starts the job, start it without its state, or not find it.

## Example
`Flink 1.18 cannot restore clicks, which Flink 1.16 has stored`.

## Fix
Before the upgrade, stop each job with a savepoint (`flink stop --savepointPath DIR JOB`), and start it from there with
the new version.

If the new version has crashed already, you have two options. Start the old version again. Or remove the pointers to
these jobs with `fctl recovery repair --to 1.20`, which also prints the command that starts each job from its latest
checkpoint.

## Flink versions
All.",
    check: Check::Store(check, ClusterRule::new(Topic::Failover).first()),
};

fn check(subject: &StoreSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(upgrade) = &subject.upgrade else {
        return;
    };
    let to = upgrade.to;

    for group in upgrade.groups() {
        let [first, others @ ..] = group.as_slice() else {
            continue;
        };
        let stored_by = first.stored_by_text();
        let fate = first.fate(to);
        let effect = match fate {
            Some(Fate::Restored) | None => continue,
            Some(Fate::Crash) => {
                format!("every JobManager of Flink {to} that becomes the leader will crash")
            }
            Some(Fate::Fails) => format!("jobs of {stored_by} fail when Flink {to} starts them"),
            Some(Fate::LosesState) => {
                format!("jobs of {stored_by} start without their state in Flink {to}")
            }
            Some(Fate::Forgotten) => format!("Flink {to} does not find jobs of {stored_by}"),
        };

        let jobs = if others.is_empty() {
            first.name.clone()
        } else {
            format!("{} and {} more", first.name, others.len())
        };
        let fact = format!("Flink {to} cannot restore {jobs}, which {stored_by} has stored");
        let help = if subject.has_leader {
            STOP_WITH_SAVEPOINT.into()
        } else if fate == Some(Fate::Forgotten) {
            format!("start {stored_by} again; {STOP_WITH_SAVEPOINT}").into()
        } else {
            Advice::run(
                format!(
                    "start {stored_by} again; or start Flink {to} without these jobs, and then start them from their latest checkpoints; to see the plan"
                ),
                format!("fctl recovery repair --to {to}"),
            )
        };
        let message = Message::new(fact, effect);
        findings.at(RULE.severity, &subject.namespace, message, help);
    }
}
