//! One change of a ConfigMap. It has the old and the new content, so it is its own backup.

use crate::cluster::kubernetes::config_map::{
    COUNTER_KEY, ConfigMap, LEASE_ANNOTATION, TYPE_LABEL, is_pointer_key,
};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MapEdit {
    pub map_name: String,
    pub change: MapChange,
    pub reason: String,
}

/// `None` stands for a key or an annotation that does not exist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MapChange {
    Value {
        key: String,
        before: Option<String>,
        after: Option<String>,
    },
    Lease {
        before: Option<String>,
        after: Option<String>,
    },
    Create(Box<ConfigMap>),
    Delete(Box<ConfigMap>),
}

impl MapEdit {
    /// Sets a key of a ConfigMap as it was read, or removes it.
    pub fn of_value(map: &ConfigMap, key: &str, after: Option<String>, reason: String) -> Self {
        let change = MapChange::Value {
            key: key.to_owned(),
            before: map.data.get(key).cloned(),
            after,
        };
        Self::new(map, change, reason)
    }

    pub fn new(map: &ConfigMap, change: MapChange, reason: String) -> Self {
        Self {
            map_name: map.name().to_owned(),
            change,
            reason,
        }
    }

    /// The edit that undoes this one.
    #[must_use]
    pub fn inverse(&self) -> Self {
        let mut change = self.change.clone();
        match &mut change {
            MapChange::Value { before, after, .. } | MapChange::Lease { before, after } => {
                std::mem::swap(before, after);
            }
            MapChange::Create(map) => change = MapChange::Delete(map.clone()),
            MapChange::Delete(map) => change = MapChange::Create(map.clone()),
        }
        Self {
            map_name: self.map_name.clone(),
            change,
            reason: "as it was before the change".to_owned(),
        }
    }

    /// True if the ConfigMap has the content for which the edit was planned. `current` is `None` if
    /// the ConfigMap does not exist.
    pub fn fits(&self, current: Option<&ConfigMap>) -> bool {
        match (&self.change, current) {
            (MapChange::Create(_), current) => current.is_none(),
            (_, None) => false,
            (MapChange::Value { key, before, .. }, Some(map)) => {
                map.data.get(key) == before.as_ref()
            }
            (MapChange::Lease { before, .. }, Some(map)) => lease_text(map) == before.as_ref(),
            (MapChange::Delete(planned), Some(map)) => {
                planned.data == map.data && lease_text(planned) == lease_text(map)
            }
        }
    }

    pub const fn is_lease(&self) -> bool {
        matches!(self.change, MapChange::Lease { .. })
    }

    /// True if the ConfigMap has another lease afterwards, or none.
    pub const fn changes_lease(&self) -> bool {
        !matches!(self.change, MapChange::Value { .. })
    }

    /// True if fctl can have planned this edit for the cluster. A forged backup must not be able to
    /// change other ConfigMaps.
    pub fn is_within(&self, cluster_id: &str) -> bool {
        let mut named = ConfigMap::default();
        named.metadata.name.clone_from(&self.map_name);
        let (label, value) = TYPE_LABEL;
        named.metadata.labels.insert(label.into(), value.into());

        let is_allowed = match &self.change {
            MapChange::Value { key, .. } => is_pointer_key(key) || key == COUNTER_KEY,
            MapChange::Lease { .. } => true,
            MapChange::Create(map) | MapChange::Delete(map) => map.name() == self.map_name,
        };
        is_allowed && named.role().is_some_and(|(id, _)| id == cluster_id)
    }

    /// The word in machine output.
    pub fn action_name(&self) -> &'static str {
        match &self.change {
            MapChange::Value { key, .. } if key == COUNTER_KEY => "write-counter",
            MapChange::Value { after: None, .. } => "remove-pointer",
            MapChange::Value { before: None, .. } => "restore-pointer",
            MapChange::Value { .. } => "rewrite-pointer",
            MapChange::Lease { after: None, .. } => "remove-lease",
            MapChange::Lease { .. } => "write-lease",
            MapChange::Create(_) => "create-config-map",
            MapChange::Delete(_) => "remove-config-map",
        }
    }

    /// The name of the ConfigMap, and the key if there is one: `orders-cluster-config-map/counter`.
    pub fn target_text(&self) -> String {
        match &self.change {
            MapChange::Value { key, .. } => format!("{}/{key}", self.map_name),
            _ => self.map_name.clone(),
        }
    }

    /// The values of `data` that a backup of the edit contains.
    pub fn values(&self) -> Vec<&String> {
        match &self.change {
            MapChange::Value { before, after, .. } => before.iter().chain(after).collect(),
            MapChange::Lease { .. } => Vec::new(),
            MapChange::Create(map) | MapChange::Delete(map) => map.data.values().collect(),
        }
    }
}

pub fn lease_text(map: &ConfigMap) -> Option<&String> {
    map.metadata.annotations.get(LEASE_ANNOTATION)
}

/// The edits that undo those of a backup, in the order in which they are carried out. Edits that were
/// never carried out, or are undone already, are left out.
///
/// # Errors
/// The edit whose target has another content by now.
pub fn plan_undo<'a>(
    edits: &'a [MapEdit],
    maps: &[ConfigMap],
) -> Result<Vec<MapEdit>, &'a MapEdit> {
    let mut undo = Vec::new();
    for edit in edits.iter().rev() {
        let current = maps.iter().find(|map| map.name() == edit.map_name);
        let inverse = edit.inverse();
        if inverse.fits(current) {
            undo.push(inverse);
        } else if !edit.fits(current) {
            return Err(edit);
        }
    }
    Ok(undo)
}
