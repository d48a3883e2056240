//! Finds containers whose `flink run -m ADDRESS` does not reach the JobManager.

use super::call_fault::TargetMistake;
use super::called_script::file_name;
use super::client_address::{command_words, is_flink_run, whole_command};
use super::configured_container::{ConfiguredContainer, only_job_manager};
use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::{FlinkContainer, FlinkContainers};
use super::image::minor_release;
use super::leader_options::turns_on_ha;
use super::process::ImageMaker;
use super::submission::{SubmitCommand, is_target_flag};
use super::unreached_job_manager::may_lead_to;
use crate::config::masters::is_loopback;

const RPC_PORT: u16 = 6123;
const REST_PORT: u16 = 8081;

/// Reports an address whose form is wrong.
pub(super) fn malformed_target(container: &FlinkContainer) -> Option<ContainerFault> {
    let release = container
        .image_version
        .as_ref()
        .and_then(|image| minor_release(&image.release));
    let addresses = targets(container);
    let lacks_port = |address: &String| is_host_name(address) && address != "yarn-cluster";
    let has_scheme =
        |address: &String| address.starts_with("http://") || address.starts_with("https://");

    // Before Flink 1.5, the port for RPC was right.
    let mistake = if names_rpc_port(container) && release.is_none_or(|release| release >= (1, 5)) {
        TargetMistake::RpcPort
    } else if addresses.iter().any(lacks_port) {
        TargetMistake::NoPort
    } else if addresses.iter().any(has_scheme) && release.is_none_or(|release| release < (1, 19)) {
        TargetMistake::Scheme
    } else {
        return None;
    };
    let kind = FaultKind::ClientTarget(mistake);
    Some(ContainerFault::new(kind, container.start_place()))
}

/// Reports the services that call another place than the only JobManager of their compose file. The
/// caller checks whether the file is merged with others.
pub(super) fn missed_job_manager(
    all: &[ConfiguredContainer<'_>],
    containers: &FlinkContainers,
) -> Vec<ContainerFault> {
    let Some(job_manager) = only_job_manager(all) else {
        return Vec::new();
    };
    // With high availability, a client can ask ZooKeeper for the leader.
    let file = &containers.compose_file;
    if file.has_unread_base() || turns_on_ha(|key| job_manager.option(key)) {
        return Vec::new();
    }

    let clients = all.iter().map(|configured| configured.container);
    let clients = clients.filter(|client| client.is_service() && client.process.is_none());
    let faults = clients.filter_map(|client| {
        let addresses = targets(client);
        let (host, port) = addresses
            .iter()
            .find_map(|address| address.split_once(':'))?;
        let port = port.parse().ok().filter(|port| *port != RPC_PORT)?;
        let mistake = wrong_host(host, client, job_manager.container, containers)
            .or_else(|| wrong_port(host, port, job_manager))?;
        let kind = FaultKind::ClientTarget(mistake);
        Some(ContainerFault::new(kind, client.start_place()))
    });
    faults.collect()
}

fn wrong_host(
    host: &str,
    client: &FlinkContainer,
    job_manager: &FlinkContainer,
    containers: &FlinkContainers,
) -> Option<TargetMistake> {
    let service = job_manager.name.clone();
    if is_loopback(host) {
        let is_alone = client.networks.has_own_localhost && !may_serve_itself(client);
        return is_alone.then_some(TargetMistake::OwnContainer { service });
    }

    let mut names = containers.host_names.iter();
    let is_known = names.any(|name| name.eq_ignore_ascii_case(host) || name.contains('$'));
    // The name of another machine says nothing about Flink.
    let means_job_manager = host.replace(['-', '_'], "").contains("jobmanager");
    let is_unknown = client.networks.names.is_some()
        && is_host_name(host)
        && means_job_manager
        && !is_known
        && !may_lead_to(host, job_manager);
    is_unknown.then(|| TargetMistake::UnknownHost {
        name: host.to_owned(),
        service,
    })
}

fn wrong_port(
    host: &str,
    port: u16,
    job_manager: ConfiguredContainer<'_>,
) -> Option<TargetMistake> {
    const PORT_OPTIONS: [&str; 3] = ["rest.bind-port", "rest.port", "web.port"];

    let container = job_manager.container;
    let mut names = container.networks.other_names.iter();
    let is_called = container.name == host || names.any(|name| name == host);
    let has_default_port = job_manager.shows_options()
        && container.networks.has_own_localhost
        && !container.process.as_ref()?.is_prepared
        && PORT_OPTIONS
            .iter()
            .all(|key| job_manager.option(key).is_none());

    (is_called && has_default_port && port != REST_PORT).then_some(TargetMistake::OtherPort(port))
}

/// True if the container can start a cluster, or forward a port, before it submits the job.
fn may_serve_itself(client: &FlinkContainer) -> bool {
    let can_listen = |word: &&str| {
        let name = file_name(word);
        name.ends_with(".sh") || ["docker", "kubectl", "socat", "ssh"].contains(&name)
    };
    let has_official_image = client.image_maker == ImageMaker::Flink && !client.is_built;
    let has_unknown_entry_point = client.entrypoint.is_empty() && !has_official_image;
    has_unknown_entry_point || command_words(client).iter().any(can_listen)
}

/// The address after `-m` of each `flink run` that uses it.
fn targets(container: &FlinkContainer) -> Vec<String> {
    let command = whole_command(container);
    let calls = SubmitCommand::in_command(&command);
    calls
        .iter()
        .filter_map(|call| Some(call.job_manager_address()?.to_owned()))
        .collect()
}

/// True for `flink run -m HOST:6123`. No other program takes this value, so any line counts.
fn names_rpc_port(container: &FlinkContainer) -> bool {
    let words = command_words(container);
    let Some(start) = words.windows(2).position(is_flink_run) else {
        return false;
    };

    // The arguments after the jar belong to the job.
    let options = words[start..].iter().copied();
    let options: Vec<&str> = options.take_while(|word| !word.contains(".jar")).collect();
    let has_rpc_port =
        |pair: &[&str]| ["-m", "--jobmanager"].contains(&pair[0]) && pair[1].ends_with(":6123");

    options.windows(2).any(has_rpc_port) && !options.iter().any(|word| is_target_flag(word))
}

/// False for a placeholder, such as `$HOST` or `JOB_MANAGER`, and for an address with a port.
fn is_host_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-_.".contains(c);
    text.starts_with(|c: char| c.is_ascii_alphanumeric()) && text.chars().all(is_allowed)
}
