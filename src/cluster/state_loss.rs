//! Jobs that a failover would start without their state, although they have completed checkpoints.

use super::reading::{Rest, RestJob};
use super::storage::{Forecast, TakeoverOutcome};
use super::{Cluster, Job};

/// Marks the jobs that would start without their state, although they have completed a checkpoint.
/// `rest` is what the leader's REST API says.
pub fn mark_state_loss(forecasts: &mut [Forecast], cluster: &Cluster, rest: Option<&Rest>) {
    let rest = rest.filter(|rest| rest.error.is_none());
    let without_state = forecasts
        .iter_mut()
        .filter(|forecast| forecast.outcome == TakeoverOutcome::StartsFresh);

    for forecast in without_state {
        let stored = cluster.jobs.iter().find(|job| job.id == forecast.job);
        let rest_job = rest.and_then(|rest| rest.jobs.iter().find(|job| job.id == forecast.job));
        forecast.state_loss = stored.and_then(|stored| state_loss(cluster, stored, rest_job));
        forecast.reason.clone_from(&forecast.state_loss);
    }
}

/// Why a job has state to which no readable pointer leads. `None` if the job has not completed a
/// checkpoint yet, or has ended.
fn state_loss(cluster: &Cluster, stored: &Job, rest_job: Option<&RestJob>) -> Option<String> {
    if let Some(id) = stored.latest_checkpoint_id() {
        return Some(format!(
            "the pointer to its checkpoint {id} cannot be decoded, and there is no other one"
        ));
    }

    let no_pointer = format!(
        "{} has no pointer to any checkpoint",
        cluster.service_name()
    );
    match rest_job {
        Some(job) if job.has_ended() => None,
        Some(job) => {
            let id = job.checkpoint_without_pointer(stored)?;
            Some(format!("checkpoint {id} is complete, but {no_pointer}"))
        }
        None => {
            // The counter goes up when a checkpoint starts. Once the second one has started, the
            // first one has ended.
            let started = stored.next_checkpoint?.saturating_sub(1);
            (started >= 2).then(|| format!("{started} checkpoints were begun, but {no_pointer}"))
        }
    }
}
