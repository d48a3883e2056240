//! KB003: the Kubernetes operator cannot start the job.

use super::on_kubernetes::{NOT_RENEWED, pods_advice};
use super::{Check, ClusterRule, LiveFindings, LiveSubject, Rule, Topic};
use crate::advice::Advice;
use crate::cluster::kubernetes::deployment::{LAST_STATE_PATH, OperatorDeployment};
use crate::cluster::kubernetes::reading::KubernetesReading;
use crate::flink::Version;
use crate::report::{Message, Severity};
use crate::words::{quoted, shortened};

pub(super) static RULE: Rule = Rule {
    id: "KB003",
    name: "operator-error",
    severity: Severity::Error,
    summary: "The Kubernetes operator cannot start the job",
    explain: "\
## What it checks
`status.error` of the FlinkDeployment, while its job does not run. fctl compares the errors about HA data with the
ConfigMaps. Any other error is a warning.

## Why it matters
\"HA metadata not available to restore from last state\" has several causes, and each needs other steps. The wrong ones
start the job without its state.

## Example
The job was stopped with a savepoint, which removed its HA data. The upgrade failed, and the operator cannot roll back.

## Fix
If the HA data is gone, `fctl recovery latest` prints the patch that starts the job from its latest checkpoint or
savepoint. If it is there, upgrade the operator, or give the ConfigMaps their labels (KB009).

## Flink versions
All, with the Flink Kubernetes operator.",
    check: Check::Live(check, ClusterRule::new(Topic::Jobs).headline("JOB DOES NOT START").about_failover()),
};

fn check(subject: &LiveSubject<'_>, findings: &mut LiveFindings<'_>) {
    let Some(reading) = &subject.live.kubernetes else {
        return;
    };
    let deployment = reading.deployment.as_ref();
    let Some((deployment, error)) = deployment.and_then(|own| Some((own, own.current_error()?)))
    else {
        return;
    };

    let (severity, (message, help)) = match explain(subject, reading, deployment, error) {
        Some(explained) => (Severity::Error, explained),
        None => {
            let message = Message::new("the operator reports an error", shortened(error));
            let command = format!(
                "{} describe flinkdeployment {}",
                reading.kubectl(),
                quoted(&deployment.name)
            );
            (
                Severity::Warning,
                (message, Advice::run("to read all of it", command)),
            )
        }
    };
    findings.at(severity, &reading.name(), message, help);
}

/// What an error of the operator means. `None` if fctl does not know the error.
fn explain(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
    deployment: &OperatorDeployment,
    error: &str,
) -> Option<(Message, Advice)> {
    let start_again = || {
        Advice::run(
            "to get the patch that starts the job from its latest checkpoint or savepoint",
            "fctl recovery latest",
        )
    };

    if error.contains("renew deadline reached") {
        let message = Message::new(
            "the leader's lease could not be renewed in time",
            NOT_RENEWED,
        );
        let help = "if this happens again, raise lease-duration and renew-deadline";
        return Some((message, pods_advice(reading, help)));
    }
    if error.contains(LAST_STATE_PATH) {
        let effect = format!(
            "the operator has set the savepoint path {LAST_STATE_PATH}, which does not exist, so that the job fails instead of starting without its state"
        );
        return Some((
            Message::new("Flink found no checkpoint in the HA data", effect),
            start_again(),
        ));
    }
    if !deployment.misses_ha_data() {
        return None;
    }

    let mut jobs = subject.cluster.jobs.iter();
    if jobs.any(|job| job.latest_checkpoint().is_some()) {
        return Some(explain_unseen_data(subject, reading));
    }

    let has_finished = deployment.has_finished();
    let message = match &deployment.savepoint {
        Some(path) if has_finished || error.contains("Rollback") => Message::new(
            "stopping the job with a savepoint has removed its HA data",
            format!("the operator cannot go back to the last state; the savepoint is {path}"),
        ),
        None if has_finished => {
            let message = Message::new(
                "the job has finished, so there is nothing to restore",
                "the operator refuses each change of the FlinkDeployment",
            );
            return Some((message, "delete the FlinkDeployment and create it again, which runs the job from its beginning".into()));
        }
        _ => Message::new(
            "the HA data of the job is gone",
            "its ConfigMaps were deleted, or the job ended; operators older than 1.6.1 can delete them by mistake",
        ),
    };
    Some((message, start_again()))
}

/// Why the operator does not find HA data that exists.
fn explain_unseen_data(
    subject: &LiveSubject<'_>,
    reading: &KubernetesReading,
) -> (Message, Advice) {
    let fact = "the HA data exists, but the operator does not find it";
    let mut maps = reading.config_maps.iter();
    let has_labels = maps.all(|map| map.has_labels_of(&reading.cluster_id));

    if has_labels
        && subject
            .version
            .is_some_and(|version| version >= Version::V2_0)
    {
        let effect = "the operator is probably older than 1.12, and looks for a label that Flink 2 no longer sets";
        return (
            Message::new(fact, effect),
            "upgrade the operator; do not delete the FlinkDeployment, which deletes the HA data"
                .into(),
        );
    }
    let effect = if has_labels {
        "the error may be from before the ConfigMaps were put back"
    } else {
        "its ConfigMaps lack the labels by which the operator finds them"
    };
    let help = Advice::run(
        "do not delete the FlinkDeployment, which deletes the HA data; to see what a JobManager would restore",
        "fctl recovery check",
    );
    (Message::new(fact, effect), help)
}
