//! The cluster on Kubernetes that a change is about, and how its edits are shown.

use crate::advice::Advice;
use crate::cluster::kubernetes::config_map::COUNTER_KEY;
use crate::cluster::kubernetes::lease::any_duration_ms;
use crate::commands::gather::ClusterAccess;
use crate::commands::gather::cluster::Reading;
use crate::commands::gather::storage::StorageReading;
use crate::error::Error;
use crate::io::kubernetes::ApiServer;
use crate::plan::config_maps::edit::{MapChange, MapEdit};
use crate::plan::config_maps::repair::MapCluster;
use crate::plan::repair::NotProven;
use crate::report::Section;
use serde_json::{Value, json};

const LEASE_DURATION_KEY: &str = "high-availability.kubernetes.leader-election.lease-duration";

/// A cluster on Kubernetes as it was read.
#[derive(Clone, Copy)]
pub(crate) struct MapSubject<'a> {
    pub(crate) recovery: &'a StorageReading,
    pub(crate) reading: &'a Reading,
    pub(crate) maps: MapCluster<'a>,
}

impl<'a> MapSubject<'a> {
    /// `None` for a cluster in ZooKeeper.
    pub(crate) fn find(recovery: &'a StorageReading) -> Option<Self> {
        let reading = recovery.reading.as_ref()?;
        let duration = reading.context.config.get(LEASE_DURATION_KEY);
        let maps = MapCluster {
            configured_lease_ms: duration.and_then(|entry| any_duration_ms(&entry.text())),
            reading: reading.live.kubernetes.as_ref()?,
            cluster: &reading.cluster,
            version: reading.version,
            at_ms: reading.live.at_ms,
        };
        Some(Self {
            recovery,
            reading,
            maps,
        })
    }

    /// For a reading of a cluster that is known to be on Kubernetes.
    pub(crate) fn of(recovery: &'a StorageReading) -> Result<Self, Error> {
        Self::find(recovery).ok_or_else(not_read)
    }

    /// The steps of a plan, as in `schemas/report.v1.json`.
    pub(crate) fn edits_data(&self, edits: &[MapEdit]) -> Vec<Value> {
        let step = |edit: &MapEdit| {
            let target = self.maps.reading.map_path(&edit.target_text());
            json!({"action": edit.action_name(), "target": target, "version": null, "why": edit.reason, "bytes": 0})
        };
        edits.iter().map(step).collect()
    }
}

/// The API server of the cluster. Fails for a recorded cluster.
pub(crate) fn api_server(access: &ClusterAccess) -> Result<&ApiServer, Error> {
    let api = access.kubernetes.as_ref().and_then(|own| own.api.as_ref());
    api.ok_or_else(not_read)
}

fn not_read() -> Error {
    let help = Advice::run("to see what is wrong", "fctl recovery check");
    Error::refused("the ConfigMaps were not read from the API server", help)
}

/// One section for each ConfigMap.
pub(crate) fn edits_sections(edits: &[MapEdit]) -> Vec<Section> {
    let row = |edit: &MapEdit| {
        let action = edit.action_name().replace("config-map", "ConfigMap");
        let step = match &edit.change {
            MapChange::Value { key, .. } if key != COUNTER_KEY => {
                action.replace("-pointer", &format!(" {key}"))
            }
            _ => action.replace('-', " the "),
        };
        vec![step, edit.reason.clone()]
    };
    let section = |edits: &[MapEdit]| {
        let title = format!("{}:", edits.first()?.map_name);
        Some(Section::rows(edits.iter().map(row)).title(title))
    };
    let of_each_map = edits.chunk_by(|a, b| a.map_name == b.map_name);
    of_each_map.filter_map(section).collect()
}

pub(crate) fn refused_section(refused: &[NotProven]) -> Section {
    let row = |refused: &NotProven| vec![refused.target.clone(), refused.reason.clone()];
    Section::rows(refused.iter().map(row)).title("Not changed:")
}
