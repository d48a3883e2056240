//! KY004 for the reactive mode, which only a JobManager with `standalone-job` accepts.

use super::{Findings, Subject};
use crate::config::manifest::Role;
use crate::flink::Version;
use crate::flink::target::Completeness;
use crate::report::Severity;

pub(super) fn check_reactive_mode(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let entry = subject.config.get("scheduler-mode");
    let entry = entry.filter(|entry| entry.text().trim().eq_ignore_ascii_case("reactive"));
    let Some(entry) = entry.filter(|_| subject.version() >= Version::V1_13) else {
        return;
    };

    if let Some((cluster, severity)) = refusing_cluster(subject) {
        let message = format!("{cluster} has no reactive mode: the JobManager does not start");
        findings.value(severity, entry, message).help(
            "write `jobmanager.scheduler: adaptive` instead, which also adapts a job to the free slots, up to its parallelism",
        );
    }
}

/// The kind of cluster, if the files show that it refuses the reactive mode.
fn refusing_cluster(subject: &Subject<'_>) -> Option<(&'static str, Severity)> {
    if let Some(deployment) = subject.flink_deployment() {
        let is_native = deployment
            .mode
            .as_ref()
            .is_none_or(|mode| mode.text == "native");
        // A patch can get its mode from its base.
        let is_whole = subject.target.completeness == Completeness::Complete;
        return (is_native && is_whole).then_some((
            "a FlinkDeployment without `mode: standalone`",
            Severity::Warning,
        ));
    }

    // Flink's documentation has one ConfigMap for several kinds of JobManagers.
    let started = &subject.target.started;
    let has_role = |role: Role| started.processes.iter().any(|process| process.role == role);
    (has_role(Role::JobManager) && !has_role(Role::Application) && !started.is_ignored)
        .then_some(("a session cluster", Severity::Error))
}
