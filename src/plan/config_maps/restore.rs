//! Plans to put back deleted ConfigMaps and pointers to jobs, from an earlier reading of the cluster.
//!
//! The files of the storage are no source for this. They do not say which cluster has written them,
//! and clusters that share a directory can have jobs with the same id.

use super::edit::{MapChange, MapEdit};
use super::repair::{MapCluster, MapPlan, has_lease, lowest_counter};
use crate::cluster::kubernetes::config_map::{
    CHECKPOINT_PREFIX, COUNTER_KEY, ConfigMap, LEASE_ANNOTATION, MapRole, TYPE_LABEL,
};
use crate::cluster::kubernetes::pointer;
use crate::cluster::kubernetes::unseen::job_of;
use crate::cluster::storage::{Location, Probe, StoreReading};
use crate::cluster::zookeeper::state_handle::StateHandle;
use std::collections::BTreeSet;

/// Plans to put back what `earlier` has and the cluster has not. A pointer is put back only if its
/// file exists: otherwise it would crash every JobManager.
pub fn plan_restore(input: MapCluster<'_>, earlier: &[ConfigMap], store: &StoreReading) -> MapPlan {
    let mut plan = MapPlan::default();
    let with_roles = earlier.iter().filter_map(|map| Some((map, map.role()?.1)));
    let (of_jobs, of_leader): (Vec<_>, Vec<_>) = with_roles
        .partition(|(_, role)| matches!(role, MapRole::Checkpoints(_) | MapRole::JobMaster(_)));

    // These jobs stay away, because they would start without their state.
    let mut without_state = BTreeSet::new();
    for (map, role) in of_jobs {
        let current = input.find_map(map.name());
        let Some(job_id) = map.data.keys().find_map(|key| job_of(key, role)) else {
            continue;
        };
        let restored = restored_map(input, map, role, store);

        if !has_checkpoint(current.unwrap_or(&restored)) {
            without_state.insert(job_id);
            let reason = "no checkpoint can be put back; start the job from the checkpoint that fctl recovery latest finds";
            plan.refuse(map.name(), reason);
        } else if current.is_none() {
            plan.edits.push(creation(restored));
        }
    }

    for (map, role) in of_leader {
        let mut restored = restored_map(input, map, role, store);
        let is_lost = |key: &str| job_of(key, role).is_some_and(|id| without_state.contains(id));
        restored.data.retain(|key, _| !is_lost(key));

        // A new leader creates its ConfigMap again, but without the jobs.
        let Some(current) = input.find_map(map.name()) else {
            plan.edits.push(creation(restored));
            continue;
        };
        restored
            .data
            .retain(|key, _| !current.data.contains_key(key));
        for (key, value) in restored.data {
            let reason = "it was deleted, and its file exists".to_owned();
            let edit = MapEdit::of_value(current, &key, Some(value), reason);
            plan.edits.push(edit);
        }
    }
    plan
}

fn has_checkpoint(map: &ConfigMap) -> bool {
    map.entries(CHECKPOINT_PREFIX).next().is_some()
}

fn creation(map: ConfigMap) -> MapEdit {
    let keys: Vec<&str> = map.data.keys().map(String::as_str).collect();
    MapEdit {
        map_name: map.name().to_owned(),
        reason: format!("it was deleted; it gets the keys [{}]", keys.join(", ")),
        change: MapChange::Create(Box::new(map)),
    }
}

/// The ConfigMap with its old name and labels, and with the pointers whose files exist. It has no
/// addresses, and its lease has expired.
fn restored_map(
    input: MapCluster<'_>,
    earlier: &ConfigMap,
    role: MapRole<'_>,
    store: &StoreReading,
) -> ConfigMap {
    let mut map = ConfigMap::default();
    map.metadata.name = earlier.name().to_owned();
    map.metadata.labels = earlier.metadata.labels.clone();
    // Without these labels, the operator reports that the HA data is missing.
    for (label, value) in [("app", input.reading.cluster_id.as_str()), TYPE_LABEL] {
        map.metadata.labels.insert(label.into(), value.into());
    }

    map.data = earlier.data.clone();
    map.data
        .retain(|key, value| job_of(key, role).is_some() && has_file(value, store));
    if has_checkpoint(&map) {
        let counter = earlier.data.get(COUNTER_KEY);
        let counter = counter.and_then(|text| text.parse().ok()).unwrap_or(0);
        let counter = lowest_counter(earlier).max(counter);
        map.data.insert(COUNTER_KEY.into(), counter.to_string());
    }

    if has_lease(role) {
        let lease = input.expired_lease_text(earlier);
        let annotations = &mut map.metadata.annotations;
        annotations.insert(LEASE_ANNOTATION.into(), lease);
    }
    map
}

/// True if the file of a pointer exists, with the size that the pointer names.
fn has_file(value: &str, store: &StoreReading) -> bool {
    let bytes = pointer::decode(value).filter(|bytes| !pointer::is_marked_for_deletion(bytes));
    let handle = bytes.and_then(|bytes| StateHandle::decode(&bytes).ok());
    let Some(StateHandle::File { path, size }) = handle else {
        return false;
    };

    let location = Location::of_uri(&path, &store.place.defaults).ok();
    let probe = location.and_then(|location| store.probe(&location));
    matches!(probe, Some(Probe::Found { size: found }) if u64::try_from(size) == Ok(found))
}
