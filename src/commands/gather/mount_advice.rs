//! Says how the options of a file can reach a container, so that Flink still starts.

use super::containers::{DescribedContainer, ImageOrigin, config_names};
use crate::config::manifest::contains_any;
use crate::config::{Config, Entry};
use crate::flink::target::Deployment;
use crate::flink::{Version, java, memory};

/// "mount it at `/opt/flink/conf/config.yaml`"
pub(super) fn how_to_use_text(
    container: &DescribedContainer,
    name: &str,
    config: &Config,
    version: Version,
) -> String {
    if let Some(advice) = use_variable_text(container, config, version) {
        return advice;
    }

    if config_names(version).contains(&name) {
        return format!("mount it at `/opt/flink/conf/{name}`");
    }
    let read_name = config_names(version)[0];
    format!(
        "write its options into a `{read_name}`, which Flink {version} reads, and mount that at `/opt/flink/conf/{read_name}`"
    )
}

/// "set its options in `FLINK_PROPERTIES`, because ...". `None` if the file can replace that of the image.
pub(super) fn use_variable_text(
    container: &DescribedContainer,
    config: &Config,
    version: Version,
) -> Option<String> {
    let has_size = |process: &str| {
        let mut keys = config.entries.iter().map(|entry| &entry.key);
        let totals = [".process.size", ".flink.size", ".heap."];
        keys.any(|key| key.starts_with(process) && contains_any(key, &totals))
    };
    let has_sizes = has_size("jobmanager") && has_size("taskmanager");
    let sizes_fit = memory::job_manager(config, version, Deployment::Standalone).is_ok()
        && memory::task_manager(config, version, Deployment::Standalone).is_ok();

    let needs_flags = container.image.as_ref().and_then(java::of_image) >= Some(17);
    let mut values = config.entries.iter().map(Entry::text);
    let has_flags = values.any(|value| value.contains("--add-opens"));

    let reason = if !has_sizes && container.origin != ImageOrigin::StatefunMaster {
        "because the file lacks a memory size that Flink needs to start"
    } else if has_sizes && !sizes_fit {
        "without the memory sizes, with which Flink does not start"
    } else if needs_flags && !has_flags {
        "because the file lacks the image's `--add-opens` flags for Java"
    } else {
        return None;
    };
    Some(format!("set its options in `FLINK_PROPERTIES`, {reason}"))
}
