//! The configuration files in ConfigMaps.

use super::embedded_config::{EmbeddedConfig, Form};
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

/// True if an option names a mode of high availability. `value_of` returns the value of an option.
pub fn turns_on_ha(value_of: impl Fn(&str) -> Option<String>) -> bool {
    let keys = [
        "high-availability.type",
        "high-availability",
        "recovery.mode",
    ];
    let mut modes = keys.into_iter().filter_map(value_of);
    modes.any(|mode| !mode.trim().eq_ignore_ascii_case("none"))
}
