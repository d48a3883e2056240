//! KB008: an old result keeps an application from starting its job.

use super::{Check, ClusterRule, LiveFindings, Rule, StoreSubject, Topic};
use crate::cluster::storage::{FileKind, Location};
use crate::report::{Message, Severity};

pub(super) static RULE: Rule = Rule {
    id: "KB008",
    name: "old-application-result",
    severity: Severity::Error,
    summary: "An old result keeps an application from starting its job",
    explain: "\
## What it checks
An application cluster on Kubernetes whose leader lists no job, while `application-result-store` has an entry.

## Why it matters
The JobManager takes the application for finished and does not run `main()`. It looks healthy, but no job runs.

## Example
The application ended once, and its FlinkDeployment was created again with the same name.

## Fix
If the application should run again, move the entry out of that directory, and restart the JobManager.

## Flink versions
2.3.",
    check: Check::Store(check, ClusterRule::new(Topic::Jobs).headline("JOB DOES NOT START")),
};

fn check(subject: &StoreSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(store) = subject.store.filter(|_| subject.is_idle_application) else {
        return;
    };
    let mut files = store.files.iter();
    let Some(entry) = files.find(|file| file.kind == FileKind::ApplicationResult) else {
        return;
    };

    let message = Message::new(
        "application-result-store says that the application has ended",
        "the JobManager runs, but starts no job",
    );
    let help = "if the application should run again, move this file to another directory, and restart the JobManager";
    let location = Location::new(
        store.place.application_results.fs.clone(),
        entry.path.text(),
    );
    findings.stored(RULE.severity, location, message, help);
}
