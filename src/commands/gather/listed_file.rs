//! Decides whether a compose file without options appears in a report.

use super::containers::{DescribedContainer, services_of};
use crate::io::ConfigFile;

/// True if a compose file without options and faults is listed: it starts Flink, and has no
/// configuration file that stands for it in the report.
pub(super) fn is_listed(file: &ConfigFile) -> bool {
    let path = file.file.as_deref();
    let Some(path) = path.and_then(|path| file.bounds.real_path(path)) else {
        return false;
    };

    let services = services_of(&path, &file.bounds);
    let mut files = services
        .iter()
        .flat_map(|service| service.config_files.iter().chain(&service.misplaced_files));
    // A copied directory need not have a configuration.
    services
        .iter()
        .any(|service| service.role.is_some() || starts_whole_cluster(service))
        && files.all(|file| file.is_copy && !file.host_path.exists())
}

fn starts_whole_cluster(service: &DescribedContainer) -> bool {
    let mut words = service.variables.command.iter();
    service.has_official_image && words.any(|word| word.contains("start-cluster.sh"))
}
