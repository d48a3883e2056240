//! Plans which ConfigMaps of a cluster can be removed. No file is removed: clusters on Kubernetes
//! can share a directory, and the backup is of no use without the files.

use super::edit::{MapChange, MapEdit};
use super::repair::{MapCluster, MapPlan, has_lease};
use crate::cluster::kubernetes::config_map::{ConfigMap, MapRole};
use crate::cluster::kubernetes::lease::Lease;
use crate::cluster::reading::Rest;
use crate::words::{quoted, span};

/// What a clean-up has to know besides the ConfigMaps.
#[derive(Debug, Clone, Copy)]
pub struct MapCleanOptions<'a> {
    pub min_age_ms: i64,
    /// The names of the JobManager pods that may belong to the cluster.
    pub pods: &'a [String],
    /// What the leader has answered.
    pub rest: Option<&'a Rest>,
}

/// Plans to remove all ConfigMaps of a deleted cluster, or those that a leader does not use.
pub fn plan_clean(input: MapCluster<'_>, options: MapCleanOptions<'_>) -> MapPlan {
    let mut plan = MapPlan::default();
    let reading = input.reading;
    if reading.config_maps.is_empty() {
        return plan;
    }
    if let Err(reason) = check_no_operator(input) {
        plan.refuse(&reading.name(), reason);
        return plan;
    }

    // The leader's ConfigMap comes first. If fctl stops after it, no job starts without its state.
    let mut roles: Vec<_> = reading.roles().collect();
    roles.sort_by_key(|(_, role)| matches!(role, MapRole::Checkpoints(_) | MapRole::JobMaster(_)));

    let has_leader = input.leases().iter().any(|lease| lease.held().is_some());
    let deleted = check_deleted(input, options);
    for (map, role) in roles {
        let verdict = match &deleted {
            Ok(reason) => Some(Ok(reason.clone())),
            Err(_) if has_leader => check_unused(input, options, map, role),
            Err(_) => None,
        };
        match verdict {
            Some(Ok(reason)) => {
                let change = MapChange::Delete(Box::new(map.clone()));
                plan.edits.push(MapEdit::new(map, change, reason));
            }
            Some(Err(reason)) => plan.refuse(map.name(), reason),
            None => {}
        }
    }

    if let Err(reason) = deleted {
        plan.refuse(&reading.name(), reason);
    }
    plan
}

/// Fails if the cluster has a FlinkDeployment, or may have one.
fn check_no_operator(input: MapCluster<'_>) -> Result<(), String> {
    let id = &input.reading.cluster_id;
    if input.reading.deployment.is_some() {
        return Err(format!(
            "the FlinkDeployment {id} exists, and keeps its state in these ConfigMaps even while it is suspended"
        ));
    }
    match &input.reading.deployment_unknown {
        Some(reason) => Err(format!(
            "it is not known whether a FlinkDeployment {id} exists: {reason}"
        )),
        None => Ok(()),
    }
}

/// Fails if the cluster may still exist. Otherwise returns what shows that it was deleted.
fn check_deleted(input: MapCluster<'_>, options: MapCleanOptions<'_>) -> Result<String, String> {
    let maps: Vec<&ConfigMap> = input.reading.config_maps.iter().collect();
    let unused_ms = unused_ms(input, &maps)?;

    if let Some(configuration) = input.reading.configured_by.first() {
        return Err(format!(
            "the cluster still exists: the ConfigMap {} has its configuration",
            configuration.map_name
        ));
    }
    if let Some(pod) = options.pods.first() {
        return Err(format!(
            "the cluster may still exist: the pod {pod} is a JobManager; if the pod belongs to another cluster, add --confirm {}",
            quoted(&input.reading.cluster_id)
        ));
    }
    check_old(unused_ms, options).map(|age| format!("the cluster has had no leader for {age}"))
}

/// Whether a ConfigMap of a cluster with a leader can be removed, and why. `None` if it is in use.
fn check_unused(
    input: MapCluster<'_>,
    options: MapCleanOptions<'_>,
    map: &ConfigMap,
    role: MapRole<'_>,
) -> Option<Result<String, String>> {
    if input.is_leftover(map.name()) {
        let maps = input.reading.config_maps.iter();
        let leftovers: Vec<_> = maps.filter(|map| input.is_leftover(map.name())).collect();
        let age = unused_ms(input, &leftovers).and_then(|ms| check_old(ms, options));
        return Some(age.map(|age| format!("another Flink version used it last, {age} ago")));
    }

    let (MapRole::Checkpoints(job_id) | MapRole::JobMaster(job_id)) = role else {
        return None;
    };
    let job = input.cluster.jobs.iter().find(|job| job.id == job_id);
    let has_graph = job.is_some_and(|job| job.graph.is_some());
    if has_graph || input.cluster.is_application() {
        return None;
    }

    let Some(rest) = options.rest.filter(|rest| rest.error.is_none()) else {
        return Some(Err("the leader did not say whether the job runs".into()));
    };
    let mut rest_jobs = rest.jobs.iter();
    if rest_jobs.any(|job| job.id == job_id && !job.has_ended()) {
        return None;
    }
    // After a repair for an upgrade, such a job waits to be submitted again.
    let latest = job.and_then(|job| job.latest_checkpoint());
    if latest.is_some_and(|pointer| pointer.written == 0) {
        return Some(Err("the age of its checkpoint is not known".into()));
    }

    let age = unused_ms(input, &[map]).and_then(|ms| check_old(ms, options));
    Some(age.map(|age| format!("its job is gone, and it was last used {age} ago")))
}

/// The time since these ConfigMaps were last used, in milliseconds. Fails if one may be in use.
fn unused_ms(input: MapCluster<'_>, maps: &[&ConfigMap]) -> Result<i64, String> {
    let mut last_use_ms = None;
    for map in maps {
        let Some((_, role)) = map.role() else {
            continue;
        };
        let used_ms = match role {
            MapRole::Checkpoints(job_id) => {
                let job = input.cluster.jobs.iter().find(|job| job.id == job_id);
                let latest = job.and_then(|job| job.latest_checkpoint());
                map.created_ms().max(latest.map(|pointer| pointer.written))
            }
            _ => None,
        };
        last_use_ms = last_use_ms.max(used_ms);
        if has_lease(role) {
            last_use_ms = last_use_ms.max(Some(expired_at_ms(&input.lease(map))?));
        }
    }

    let last_use_ms = last_use_ms.ok_or("it is not known when it was last used")?;
    Ok(input.at_ms.saturating_sub(last_use_ms))
}

/// When a lease has expired, in milliseconds since 1970. Fails if it has not, or if that is not known.
fn expired_at_ms(lease: &Lease) -> Result<i64, String> {
    match &lease.record {
        _ if lease.held().is_some() => Err("a JobManager holds the lease".to_owned()),
        Some(record) if record.holder.is_empty() => Ok(record.renewed_ms),
        Some(record) => Ok(record.renewed_ms.saturating_add(record.duration_ms)),
        None => Err(format!(
            "the lease in {} is {}, so JobManagers may wait for it; fctl recovery repair writes one",
            lease.config_map,
            lease.state.name()
        )),
    }
}

/// Fails if the time is shorter than `--min-age`. Otherwise returns it in words.
fn check_old(unused_ms: i64, options: MapCleanOptions<'_>) -> Result<String, String> {
    if unused_ms < options.min_age_ms {
        return Err(format!(
            "it was in use {} ago, and --min-age is {}",
            span(unused_ms),
            span(options.min_age_ms)
        ));
    }
    Ok(span(unused_ms))
}
