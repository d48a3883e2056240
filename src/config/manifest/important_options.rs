//! The options for which it matters that no pod mounts their ConfigMap.

use super::arguments::Role;
use super::embedded_config::{EmbeddedConfig, Manifest};
use crate::config::entries::Entry;

/// Options without which a cluster loses state, each with its other names.
pub(super) const IMPORTANT_OPTIONS: [&[&str]; 3] = [
    &["high-availability.type", "high-availability"],
    &["execution.checkpointing.dir", "state.checkpoints.dir"],
    &["execution.checkpointing.interval"],
];

/// True if a file has a whole cluster and an important option. Without a volume, its ConfigMap is
/// then reported as unused.
pub(super) fn shows_unused_config_map(manifest: &Manifest) -> bool {
    let network = &manifest.network;
    let has_task_manager = network
        .pods
        .iter()
        .any(|pod| pod.role() == Some(Role::TaskManager));
    let has_important_option = |inner: &EmbeddedConfig| {
        first_set(inner, IMPORTANT_OPTIONS.into_iter()).is_some()
            && inner
                .object
                .as_ref()
                .is_some_and(|object| object.kind == "ConfigMap")
    };
    has_task_manager
        && !network.services.is_empty()
        && manifest.inner.iter().any(has_important_option)
}

/// The first of some options that a configuration turns on.
pub(super) fn first_set(
    inner: &EmbeddedConfig,
    options: impl Iterator<Item = &'static [&'static str]>,
) -> Option<&Entry> {
    let mut entries = options.flatten().filter_map(|key| inner.config.get(key));
    entries.find(|entry| !entry.text().trim().eq_ignore_ascii_case("none"))
}
