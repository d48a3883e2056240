//! The configuration files in ConfigMaps.

use super::embedded_config::{EmbeddedConfig, Form};
use super::leader_options::turns_on_ha;
use std::collections::BTreeMap;

/// A configuration file in a ConfigMap.
#[derive(Debug)]
pub(super) struct ConfigMapFile {
    /// The name of the ConfigMap.
    pub(super) config_map: String,
    pub(super) options: BTreeMap<String, String>,
}

impl ConfigMapFile {
    pub(super) fn of(inner: &EmbeddedConfig) -> Option<Self> {
        let object = inner.object.as_ref()?;
        let is_config_map = matches!(inner.form, Form::File(_)) && object.kind == "ConfigMap";
        let name = object.name.as_ref().filter(|_| is_config_map)?;
        Some(Self {
            config_map: name.text.clone(),
            options: inner.config.to_map(),
        })
    }

    pub(super) fn has_ha(&self) -> bool {
        turns_on_ha(|key| self.options.get(key).cloned())
    }

    /// True if the file sets each option of a configuration to the same value.
    pub(super) fn contains_all(&self, inner: &EmbeddedConfig) -> bool {
        let mut entries = inner.config.entries.iter();
        entries.all(|entry| self.options.get(&entry.key) == Some(&entry.text()))
    }
}
