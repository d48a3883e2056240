//! Says how the options of a file can reach a container, so that Flink still starts.

use super::containers::{DescribedContainer, ImageOrigin, config_names};
use crate::config::Config;
use crate::config::manifest::contains_any;
use crate::flink::target::Deployment;
use crate::flink::{Version, java, memory};

/// "mount it at `/opt/flink/conf/config.yaml`"
pub(super) fn how_to_use_text(
    container: &DescribedContainer,
    name: &str,
    config: &Config,
    version: Version,
) -> String {
    let has_size = |process: &str| {
        let mut keys = config.entries.iter().map(|entry| &entry.key);
        let totals = [".process.size", ".flink.size", ".heap."];
        keys.any(|key| key.starts_with(process) && contains_any(key, &totals))
    };
    let has_sizes = has_size("jobmanager") && has_size("taskmanager");
    if !has_sizes && container.origin != ImageOrigin::StatefunMaster {
        return "set its options in `FLINK_PROPERTIES`, because the file lacks a memory size that Flink needs to start".to_owned();
    }

    let deployment = Deployment::Standalone;
    let sizes_fit = memory::job_manager(config, version, deployment).is_ok()
        && memory::task_manager(config, version, deployment).is_ok();
    if has_sizes && !sizes_fit {
        return "set its options in `FLINK_PROPERTIES`, without the memory sizes, with which Flink does not start".to_owned();
    }

    let needs_flags = container
        .image
        .as_ref()
        .and_then(java::of_image)
        .is_some_and(|java| java >= 17);
    if needs_flags
        && !config
            .entries
            .iter()
            .any(|entry| entry.text().contains("--add-opens"))
    {
        return "set its options in `FLINK_PROPERTIES`, because the file lacks the image's `--add-opens` flags for Java".to_owned();
    }

    if config_names(version).contains(&name) {
        return format!("mount it at `/opt/flink/conf/{name}`");
    }
    let read_name = config_names(version)[0];
    format!(
        "write its options into a `{read_name}`, which Flink {version} reads, and mount that at `/opt/flink/conf/{read_name}`"
    )
}
