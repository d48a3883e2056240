//! Proves that no JobManager of a cluster on Kubernetes runs.
//!
//! A standby JobManager leaves no trace in the ConfigMaps, but takes an expired lease within one
//! lease duration. So the leases must stay as they are for that long. That also reveals a leader
//! whose clock is behind. A JobManager that Kubernetes restarts later is only seen by its pod.

use super::subject::{MapSubject, api_server};
use crate::cluster::kubernetes::pod::JobManagerPod;
use crate::commands::gather::ClusterAccess;
use crate::commands::host::Host;
use crate::error::Error;
use crate::io::Runtimes;
use crate::io::kubernetes::lists::list_job_manager_pods;
use crate::plan::config_maps::edit::lease_text;
use crate::words::{quoted, span};
use std::time::{Duration, Instant};

const STOP: &str =
    "stop all JobManagers (scale their Deployment to 0), and wait until their lease has expired";

/// The pods of JobManagers that may belong to the cluster, or why they are not known.
pub(crate) fn list_pods(
    access: &ClusterAccess,
    subject: MapSubject<'_>,
) -> Result<Vec<JobManagerPod>, String> {
    let reading = subject.maps.reading;
    let api = api_server(access).map_err(|_| "only the API server lists pods")?;
    let (api, namespace) = (api.clone(), reading.namespace.clone());
    let request = async move { list_job_manager_pods(&api, &namespace).await };

    let runtimes = Runtimes::new().map_err(|error| error.to_string())?;
    let answer = runtimes.run(access.timeout * 4, request);
    let listed = answer.map_err(|_| "no answer within the time limit")?;
    let mut pods = listed.map_err(|failure| failure.message)?;
    pods.retain(|pod| pod.may_run_for(&reading.cluster_id, &reading.other_clusters));
    Ok(pods)
}

/// Fails if a JobManager holds a lease.
pub(crate) fn check_no_leader(subject: MapSubject<'_>) -> Result<(), Error> {
    let leases = subject.maps.leases();
    let Some(record) = leases.iter().find_map(|lease| lease.held()) else {
        return Ok(());
    };
    let message = format!(
        "a JobManager of {} holds the lease, which it renewed {} ago",
        subject.recovery.name(),
        span(record.age_ms(subject.maps.at_ms))
    );
    Err(Error::refused(message, STOP))
}

/// Fails if a JobManager has a pod. If pods cannot be listed, this only writes a note.
pub(crate) fn check_no_pod(
    access: &ClusterAccess,
    subject: MapSubject<'_>,
    host: &mut Host<'_>,
) -> Result<(), Error> {
    let pods = list_pods(access, subject).unwrap_or_else(|reason| {
        let reason = crate::report::mask_and_escape(&reason);
        let note = format!("note: only the lease shows whether a JobManager runs: {reason}\n");
        let _ = host.stderr.write_all(note.as_bytes());
        Vec::new()
    });
    let Some(pod) = pods.first() else {
        return Ok(());
    };

    let id = quoted(&subject.maps.reading.cluster_id);
    Err(Error::refused(
        format!(
            "the pod {} is a JobManager, which can take the lease at any moment",
            pod.metadata.name
        ),
        format!("{STOP}; if the pod belongs to another cluster, add --force {id}"),
    ))
}

/// Waits until one lease duration has passed since the cluster was read.
pub(crate) fn wait_one_lease(
    subject: MapSubject<'_>,
    read_at: Instant,
    host: &mut Host<'_>,
) -> Result<(), Error> {
    let duration = Duration::from_millis(subject.maps.lease_duration_ms().unsigned_abs());
    let left = duration.saturating_sub(read_at.elapsed());
    let line = format!(
        "reading again in {} s: no JobManager may take the lease for one lease duration\n",
        left.as_millis().div_ceil(1000)
    );
    let _ = host.stderr.write_all(line.as_bytes());
    Runtimes::new()?.pause(left);
    Ok(())
}

/// Fails if a lease was written between two readings.
pub(crate) fn check_same_leases(
    first: MapSubject<'_>,
    second: MapSubject<'_>,
) -> Result<(), Error> {
    let leases = |subject: MapSubject<'_>| -> Vec<(String, String)> {
        let maps = subject.maps.reading.config_maps.iter();
        maps.filter_map(|map| Some((map.name().to_owned(), lease_text(map)?.clone())))
            .collect()
    };
    if leases(first) == leases(second) {
        return Ok(());
    }
    let name = first.recovery.name();
    let message = format!("a JobManager of {name} has written the lease while fctl waited");
    Err(Error::refused(message, STOP))
}
