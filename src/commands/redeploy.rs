//! How the job of a FlinkDeployment is started again from a checkpoint.
//!
//! For a new `savepointRedeployNonce`, the operator cancels the job, deletes the cluster with its HA
//! data, and marks the new spec as stable (`AbstractJobReconciler.redeployWithSavepoint`). So the job
//! never runs twice, but a later checkpoint in the HA data is lost, and there is no rollback.

use super::gather::start_points::{KnownJob, job_deployment};
use super::gather::storage::StorageReading;
use crate::advice::Advice;
use crate::cluster::kubernetes::deployment::OperatorDeployment;
use crate::cluster::storage::forecast::TakeoverOutcome;
use crate::cluster::storage::start_points::JobStartPoints;
use crate::flink::start_from::{StartCommand, job_patch_text, redeploy_fields_text};
use crate::words::quoted;

/// A FlinkDeployment that has a job, and what its patch needs.
#[derive(Debug, Clone)]
pub(crate) struct Redeploy {
    deployment: OperatorDeployment,
    /// `kubectl -n flink`.
    kubectl: String,
    nonce: i64,
    has_leader: bool,
}

impl Redeploy {
    /// `None` unless the cluster has such a FlinkDeployment.
    pub(crate) fn of(recovery: &StorageReading, now_ms: i64) -> Option<Self> {
        let deployment = job_deployment(recovery)?.clone();
        let kubernetes = recovery.reading.as_ref()?.live.kubernetes.as_ref()?;

        // Earlier numbers are not kept anywhere. People count from 1, or use the time as well.
        let next = deployment
            .redeploy_nonce
            .and_then(|nonce| nonce.checked_add(1));
        Some(Self {
            nonce: next.unwrap_or(0).max(now_ms / 1000),
            deployment,
            kubectl: kubernetes.kubectl(),
            has_leader: recovery.has_leader(),
        })
    }

    /// The patch that starts the job from `path`.
    pub(crate) fn command(&self, path: &str) -> StartCommand {
        let mut fields = redeploy_fields_text(path, &self.nonce.to_string());
        if self.deployment.is_suspended {
            fields += r#","state":"running""#;
        }
        let cost = "with this patch (operator 1.8 or newer; it deletes the HA data and cannot be rolled back)";
        StartCommand {
            line: self.patch_text(&fields),
            note: format!("{cost}{}", self.git_text()),
        }
    }

    /// True if the job makes progress. A job that restarts again and again does not.
    pub(crate) fn is_running(&self, job: &KnownJob, points: &JobStartPoints) -> bool {
        if let Some(rest_job) = &job.rest {
            return rest_job.state == "RUNNING";
        }
        let is_reported = self.deployment.job_state.as_deref() == Some("RUNNING");
        is_reported && self.has_leader && points.job_id == self.deployment.job_id
    }

    /// What to do, with the patch. `None` if there is nothing to start the job from. `is_stored` is
    /// true if the next leader starts the job by itself.
    pub(crate) fn advice(
        &self,
        job: &KnownJob,
        points: &JobStartPoints,
        is_stored: bool,
    ) -> Option<Advice> {
        if self.is_running(job, points) {
            let text = "the job runs, and each checkpoint replaces the one before; to start it elsewhere, first suspend it with a savepoint";
            let patch = self.patch_text(r#""state":"suspended","upgradeMode":"savepoint""#);
            return Some(Advice::run(format!("{text}{}", self.git_text()), patch));
        }

        let (path, start) = match &points.latest {
            Some(latest) => (latest.path.as_str(), "start the job from there"),
            None if points.left_out.iter().all(|own| own.is_broken) => return None,
            None => (
                "PATH",
                "replace PATH with the job's latest chk-N directory that has a _metadata file, and start the job",
            ),
        };
        let command = self.command(path);
        let stored = job.stored_checkpoint.filter(|_| is_stored);
        let mut warning = match stored {
            Some(id) => self.stored_text(id, job, points),
            None => self.other_job_text(points),
        };
        // The operator retains checkpoints by default, but a FlinkDeployment can turn that off.
        let metadata = points
            .latest
            .as_ref()
            .and_then(|latest| latest.metadata.as_ref());
        let properties = metadata.and_then(|metadata| metadata.properties);
        if is_stored && properties.is_some_and(|own| own.is_deleted_on_cancel) {
            warning += "copy the job's checkpoint directory (Flink deletes this checkpoint if the operator cancels the job), then ";
        }
        Some(Advice::run(
            format!("{warning}{start} {}", command.note),
            command.line,
        ))
    }

    /// Why the patch may not be needed, for example `the HA data has checkpoint 7, which the next
    /// leader restores by itself; only if that fails, `.
    fn stored_text(&self, id: i64, job: &KnownJob, points: &JobStartPoints) -> String {
        let is_other = points
            .latest
            .as_ref()
            .is_some_and(|latest| latest.id < Some(id));
        if job
            .takeover
            .is_some_and(|outcome| outcome != TakeoverOutcome::Restores)
            && !is_other
        {
            return "check with `fctl recovery check` whether the next leader can restore the job from the HA data; if not, ".to_owned();
        }

        let later = if is_other { ", which may be later" } else { "" };
        let restores = if self.deployment.is_suspended {
            "setting spec.job.state to running restores it"
        } else {
            "the next leader restores it without a patch"
        };
        format!("the HA data has checkpoint {id}{later}, and {restores}; only if that fails, ")
    }

    /// Several FlinkDeployments can have one directory, and a checkpoint does not name its own.
    fn other_job_text(&self, points: &JobStartPoints) -> String {
        let is_named = points
            .latest
            .as_ref()
            .is_none_or(|latest| latest.metadata.is_none());
        if is_named || (points.job_id.is_some() && points.job_id == self.deployment.job_id) {
            return String::new();
        }
        let name = &self.deployment.name;
        format!(
            "the FlinkDeployment {name} does not name this job; if you are sure that it is an earlier run of {name}, "
        )
    }

    /// For example `; Flux applies this FlinkDeployment, so ...`. Empty if no such program does.
    fn git_text(&self) -> String {
        let program = self.deployment.applied_by.as_ref();
        program.map_or_else(String::new, |program| {
            format!("; {program} applies this FlinkDeployment and would undo a patch, so make this change in Git")
        })
    }

    /// `kubectl -n flink patch flinkdeployment orders --type merge -p '...'`.
    fn patch_text(&self, fields: &str) -> String {
        let name = quoted(&self.deployment.name);
        format!(
            "{} patch flinkdeployment {name} {}",
            self.kubectl,
            job_patch_text(fields)
        )
    }
}
