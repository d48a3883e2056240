//! The pointers in ConfigMaps that a Flink version does not see. It reports no error for them.

use super::config_map::{
    CHECKPOINT_PREFIX, ConfigMap, EXECUTION_PLAN_PREFIX, JOB_GRAPH_PREFIX, MapRole,
};
use super::pointer::{self, PointerForm};
use super::reading::KubernetesReading;
use crate::flink::Version;

/// Why a Flink version does not see a pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnseenKind {
    /// The ConfigMaps have other names from Flink 1.15 on, and the pointers have a wrapper.
    OtherLayout,
    /// The key of a job is `jobGraph-` before Flink 2.0, and `executionPlan-` from then on.
    OtherKey,
    /// The `serialVersionUID` of the wrapper has changed in Flink 1.19.
    OtherWrapper,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnseenPointer {
    pub map_name: String,
    pub key: String,
    pub job_id: String,
    pub kind: UnseenKind,
}

impl UnseenPointer {
    pub fn is_checkpoint(&self) -> bool {
        self.key.starts_with(CHECKPOINT_PREFIX)
    }
}

impl PointerForm {
    /// The form that a Flink version writes and reads.
    pub fn of_version(version: Version) -> Self {
        if version < Version::V1_15 {
            Self::Bare
        } else if version < Version::V1_19 {
            Self::OldWrapper
        } else {
            Self::NewWrapper
        }
    }
}

/// The pointers of a cluster that a JobManager of `version` ignores.
pub fn unseen_pointers(reading: &KubernetesReading, version: Version) -> Vec<UnseenPointer> {
    let of_map = |(map, role): (&ConfigMap, MapRole<'_>)| {
        let unseen = map.data.iter().filter_map(|(key, value)| {
            Some(UnseenPointer {
                job_id: job_of(key, role)?.to_owned(),
                kind: find_kind(key, value, role, version)?,
                map_name: map.name().to_owned(),
                key: key.clone(),
            })
        });
        unseen.collect::<Vec<_>>()
    };
    reading.roles().flat_map(of_map).collect()
}

/// The job of a pointer. `None` for other keys.
pub fn job_of<'a>(key: &'a str, role: MapRole<'a>) -> Option<&'a str> {
    match role {
        MapRole::Checkpoints(job_id) | MapRole::JobMaster(job_id) => {
            key.starts_with(CHECKPOINT_PREFIX).then_some(job_id)
        }
        MapRole::Cluster | MapRole::Component(_) => key
            .strip_prefix(JOB_GRAPH_PREFIX)
            .or_else(|| key.strip_prefix(EXECUTION_PLAN_PREFIX)),
    }
}

fn find_kind(key: &str, value: &str, role: MapRole<'_>, version: Version) -> Option<UnseenKind> {
    let bytes = pointer::decode(value).filter(|bytes| !pointer::is_marked_for_deletion(bytes))?;
    let (form, wanted) = (PointerForm::of(&bytes)?, PointerForm::of_version(version));

    // With `high-availability.use-old-ha-services`, Flink 1.15 keeps the earlier names.
    let has_old_services = version == Version::V1_15 && role.has_own_election() && form == wanted;
    if role.has_own_election() != (wanted == PointerForm::Bare) && !has_old_services {
        return Some(UnseenKind::OtherLayout);
    }

    let other_prefix = if version < Version::V2_0 {
        EXECUTION_PLAN_PREFIX
    } else {
        JOB_GRAPH_PREFIX
    };
    if key.starts_with(other_prefix) {
        return Some(UnseenKind::OtherKey);
    }
    // Damaged bytes count as bare. Another rule reports them.
    (form != wanted && form != PointerForm::Bare).then_some(UnseenKind::OtherWrapper)
}
