//! Compares the Flink version of a client in a compose file with that of its cluster.

use super::containers::{DescribedContainer, read_text, services_of};
use super::merged_compose::may_be_overridden;
use super::readers::find_service;
use super::started_command::StartedCommand;
use crate::config::manifest::{FaultKind, SubmitCommand, WorkloadFault, contains_any};
use crate::flink::Version;
use crate::flink::image_release::named_version;
use crate::io::{Bounds, ConfigFile};

/// Reports a client whose jobs the only JobManager cannot read. `file` is the compose file.
pub(super) fn other_client_version(file: &ConfigFile, service: &str) -> Option<FaultKind> {
    let client = find_service(file, service).filter(|c| c.role.is_none())?;
    let services = services_of(&client.path, &file.bounds);
    let mut job_managers = services.iter().filter(|c| c.starts_job_manager());
    let (job_manager, None) = (job_managers.next()?, job_managers.next()) else {
        return None;
    };

    let (client_image, cluster_image) = (client.official_base()?, job_manager.official_base()?);
    let (own, other) = (
        named_version(&client_image)?,
        named_version(&cluster_image)?,
    );
    // Flink 2.1 runs the jobs of clients with 2.0 and 2.2.
    let is_reported = own != other
        && own.min(other) < Version::V2_0.into()
        && submits_to(&client, job_manager)
        && !mounts_other_address(&client, &job_manager.host_names, &file.bounds)
        && !may_be_overridden(&client.path, &file.bounds);

    is_reported.then_some(FaultKind::Workload(WorkloadFault::OtherClientVersion {
        client: client_image.image,
        job_manager: cluster_image.image,
    }))
}

fn submits_to(client: &DescribedContainer, job_manager: &DescribedContainer) -> bool {
    let names = &job_manager.host_names;
    let words = StartedCommand::of(client).words;
    let has_other_cluster = contains_any(
        &words.join(" "),
        &[
            "--endpoint",
            ".sh gateway",
            "start-cluster",
            "execution.target",
        ],
    ) || client.variables.properties.iter().any(|(key, value)| {
        match key.as_str() {
            "execution.target" => value != "remote",
            "rest.address" | "jobmanager.rpc.address" => !names.contains(value),
            _ => false,
        }
    });

    let jobs = SubmitCommand::in_command(&words);
    !has_other_cluster
        && (client.is_sql_client() || !jobs.is_empty())
        && jobs.iter().all(|job| job.is_for_cluster(names))
}

/// True if a configuration file of the client names none of the JobManager's host names.
fn mounts_other_address(client: &DescribedContainer, names: &[String], bounds: &Bounds) -> bool {
    let mut texts = client
        .config_files
        .iter()
        .filter(|file| bounds.contain(&file.host_path))
        .filter_map(|file| read_text(&file.host_path));
    texts.any(|text| {
        !text
            .split([' ', '\r', '\n', '"', '\''])
            .any(|word| names.iter().any(|name| name == word))
    })
}
