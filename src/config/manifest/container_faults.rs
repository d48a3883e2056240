//! Finds containers whose description keeps Flink from working, whatever its configuration says.
//!
//! What the images do is in `docker-entrypoint.sh` of flink-docker. `tests/it/start_script.rs`
//! compares with it.

use super::bitnami_image::{moved_image, role_as_command};
use super::client_address::clients_without_address;
use super::client_target::{malformed_target, missed_job_manager};
use super::compose_fault::Refusal;
use super::configured_container::{ConfiguredContainer, only_job_manager};
use super::container_directories::unshared_directory;
use super::container_fault::{ContainerFault, FaultKind};
use super::container_start::{
    hidden_home, hidden_jars, missing_program, old_file_in_command, own_image_without_command,
    start_fault, task_manager_of_own_image,
};
use super::embedded_config::{EmbeddedConfig, Form, Manifest};
use super::file_mount::{files_at_directories, missing_config_file};
use super::flink_container::{FlinkContainer, FlinkContainers};
use super::heartbeats::early_timeout;
use super::image::known_text;
use super::image_fault::ImageFault;
use super::java_agent::missing_agent;
use super::job_fault::JobCheck;
use super::job_manager_address::address_faults;
use super::leader_options::turns_on_ha;
use super::link_deployments::{add_operator_plugins, move_faults_of_deployments};
use super::local_image::local_image;
use super::lost_argument::{colon_in_command, lost_argument, option_without_flag};
use super::names::PROPERTIES;
use super::plugin_jar::absent_plugins;
use super::process::{ConfigSource, ImageMaker};
use super::published_images::unpublished_tag;
use super::published_port::closed_web_port;
use super::root_command::command_for_root;
use super::secret_variable::SecretVariable;
use super::small_limit::{small_limit, small_limit_of_own_image};
use super::sql_gateway::gateway_without_address;
use super::started::count_task_managers;
use super::template::is_about_flink;
use super::unreached_job_manager::unreached_job_manager;
use super::unread_variables::{
    class_path_in_variable, config_file_in_command, heap_in_variable, repeated_properties,
    unread_variables,
};
use super::unwritable_directory::{unwritable_directory, unwritable_tmp};
use super::workload::image_maker;
use super::workload::is_sample_argument;
use super::wrong_container::{
    interval_without_client, option_in_wrong_container, strategy_of_task_manager,
};
use crate::config::entries::Reader;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

/// Gives the faults of all containers to one configuration of the file. If there is none, they get an
/// empty one.
pub(super) fn add_container_faults(manifest: &mut Manifest) {
    let containers = std::mem::take(&mut manifest.containers);
    add_operator_plugins(manifest, &containers);
    let processes = containers.all.iter().filter_map(|c| c.process.as_ref());
    let task_manager_count = count_task_managers(processes);
    for inner in &mut manifest.inner {
        inner.started.task_managers_in_file = task_manager_count;
    }

    let faults = merge_same(find_faults(manifest, &containers));
    let Some(first) = faults.first() else { return };

    // The caller drops a guess, or a `config.yaml` of another program.
    let is_certain =
        |inner: &&mut EmbeddedConfig| !inner.is_guess && inner.form != Form::File(Reader::Yaml);
    if let Some(inner) = manifest.inner.iter_mut().find(is_certain) {
        inner.started.faults = faults;
        move_faults_of_deployments(manifest);
        return;
    }

    let place = first.place;
    // The whole file can have a fault, too.
    let all = || containers.all.iter();
    let index = all()
        .position(|container| container.has_place(place))
        .or_else(|| all().position(FlinkContainer::is_of_flink));
    let mut containers = containers.all.into_iter();
    let container = containers.nth(index.unwrap_or(0));
    manifest.inner.push(empty_config(container, faults));
}

fn find_faults(manifest: &Manifest, containers: &FlinkContainers) -> Vec<ContainerFault> {
    let config_of_container = configs_of_containers(manifest);
    let all: Vec<ConfiguredContainer<'_>> = containers
        .all
        .iter()
        .enumerate()
        .map(|(index, container)| ConfiguredContainer {
            container,
            config: config_of_container
                .get(&index)
                .map(|config| &manifest.inner[*config]),
        })
        .collect();

    let mut faults = Vec::new();
    // Without the key `services`, the search has found no containers.
    let lacks_services =
        |fault: &ContainerFault| fault.kind == FaultKind::RefusedFile(Refusal::MissingServicesKey);
    if has_flink_service(containers) || containers.refusals.iter().any(lacks_services) {
        faults.extend(containers.refusals.iter().cloned());
    }
    faults.extend(
        all.iter()
            .flat_map(|configured| faults_of_container(*configured, containers)),
    );

    let mut of_addresses = address_faults(&all, &containers.host_names);
    if of_addresses.is_empty() {
        of_addresses = unreached_job_manager(&all, containers);
    }
    faults.extend(of_addresses);
    let (unchecked_clients, clients): (Vec<_>, Vec<_>) = clients_without_address(&all)
        .into_iter()
        .partition(|fault| matches!(fault.kind, FaultKind::UncheckedClient { .. }));
    faults.extend(clients);
    faults.extend(missed_job_manager(&all, containers));
    faults.extend(unshared_directory(&all));
    faults.extend(option_in_wrong_container(&all));
    faults.extend(strategy_of_task_manager(&all));
    faults.extend(early_timeout(&all));
    faults.extend(closed_web_port(&all));
    faults.extend(
        interval_without_client(&all).filter(|_| !containers.compose_file.has_unread_base()),
    );
    faults.extend(containers.port_faults.iter().cloned());
    faults.extend(containers.workload_faults.iter().cloned());
    faults.extend(containers.all.iter().filter_map(missing_context));
    faults.extend(containers.all.iter().filter_map(image_fault));
    faults.extend(containers.all.iter().filter_map(missing_config_file));
    faults.extend(containers.all.iter().filter_map(repeated_properties));
    faults.extend(no_task_manager(containers));
    faults.extend(unchecked_job_code(&all));
    faults.extend(containers.all.iter().find_map(unchecked_jars));
    faults.extend(old_files_in_images(containers));
    faults.extend(unchecked_jobs(&all));

    // The first fault names the configuration, and the caller removes most of these.
    faults.extend(unchecked_services(&containers.all));
    faults.extend(containers.all.iter().filter_map(own_image_without_command));
    faults.extend(job_checks(&all).into_iter().flatten());
    faults.extend(checks_without_job_manager(&all).into_iter().flatten());
    faults.extend(all.iter().filter_map(unchecked_scale));
    faults.extend(unchecked_clients);
    faults.extend(image_and_mount_faults(containers));
    faults.extend(containers.all.iter().filter_map(task_manager_of_own_image));
    faults
}

fn has_flink_service(containers: &FlinkContainers) -> bool {
    containers
        .all
        .iter()
        .any(|container| container.is_of_flink() && container.is_service())
}

fn image_and_mount_faults(containers: &FlinkContainers) -> Vec<ContainerFault> {
    // A service can inherit its `build`.
    let unread = &containers.compose_file.with_unread_base;
    let complete = containers.all.iter().filter(|c| !unread.contains(&c.name));
    let mut faults: Vec<_> = complete.filter_map(local_image).collect();
    faults.extend(containers.all.iter().filter_map(role_as_command));
    faults.extend(containers.all.iter().filter_map(moved_image));
    faults.extend(containers.all.iter().flat_map(files_at_directories));
    for container in &containers.all {
        faults.extend(unwritable_tmp(container, &containers.other_volumes));
    }

    if has_flink_service(containers) {
        faults.extend(containers.moved_neighbours.clone());
        faults.extend(containers.service_faults.clone());
    }
    faults
}

/// The faults that one container has, whatever the other processes are.
fn faults_of_container(
    configured: ConfiguredContainer<'_>,
    containers: &FlinkContainers,
) -> Vec<ContainerFault> {
    let mut faults = Vec::new();
    let container = configured.container;
    faults.extend(absent_plugins(container));
    faults.extend(start_fault(container, containers.show_commands()));
    faults.extend(command_for_root(container, containers));
    faults.extend(missing_program(container));
    faults.extend(missing_agent(configured));
    faults.extend(old_file_in_command(container));
    faults.extend(malformed_target(container));
    faults.extend(gateway_without_address(container));
    faults.extend(lost_argument(container));
    faults.extend(option_without_flag(configured));
    faults.extend(colon_in_command(container));
    faults.extend(unread_variables(configured));
    faults.extend(heap_in_variable(container));
    faults.extend(class_path_in_variable(container));
    faults.extend(config_file_in_command(container));
    faults.extend(sample_argument(container));
    faults.extend(unquoted_variables(container));
    faults.extend(small_limit(configured));
    faults.extend(small_limit_of_own_image(configured));
    faults.extend(closed_probes(configured));
    faults.extend(counted_restarts(configured));
    faults.extend(removed_api(container));
    faults.extend(hidden_home(container, &containers.other_volumes));
    faults.extend(hidden_jars(container, &containers.other_volumes));
    faults.extend(unwritable_directory(configured, &containers.other_volumes));
    faults.extend(secret_variables(container));
    faults
}

/// Of the services with one image, the one that builds it has the fault.
fn old_files_in_images(containers: &FlinkContainers) -> Vec<ContainerFault> {
    let builders = containers
        .all
        .iter()
        .filter(|c| c.build_context.is_some() && c.process.is_some());
    let images: HashSet<&String> = builders.map(|c| &c.image.text).collect();
    let others = containers.all.iter();
    let checked = others.filter(|c| c.build_context.is_some() || !images.contains(&c.image.text));
    checked.filter_map(old_file_in_image).collect()
}

/// The secrets among the variables of a container. The caller reads the files that it names.
fn secret_variables(container: &FlinkContainer) -> Vec<ContainerFault> {
    if !container.is_of_flink() {
        return Vec::new();
    }

    let written = container.variables.iter().filter_map(|variable| {
        let secret = SecretVariable::of(&variable.name, &variable.value)?;
        Some(ContainerFault::new(
            FaultKind::SecretVariable(secret),
            variable.place,
        ))
    });
    let in_files = container.env_files.iter().map(|file| {
        let path = file.text.clone();
        ContainerFault::new(FaultKind::UncheckedEnvFile { path }, file.span)
    });
    written.chain(in_files).collect()
}

/// The only JobManager of a compose file. The caller reads the code of the jobs.
fn unchecked_job_code(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    let container = only_job_manager(all)?.container;
    let service = container.name.clone();
    let kind = FaultKind::UncheckedJobCode { service };
    container
        .is_service()
        .then(|| ContainerFault::new(kind, container.start_place()))
}

/// The checks of the jobs for the only cluster of a compose file.
fn job_checks(all: &[ConfiguredContainer<'_>]) -> Option<[ContainerFault; 13]> {
    let job_manager = only_job_manager(all)?.container;
    let task_manager = all.iter().find(|c| c.is_task_manager())?.container;
    let checks = [
        (JobCheck::Output, job_manager),
        (JobCheck::Kafka, task_manager),
        (JobCheck::Java, job_manager),
        (JobCheck::Dependencies, job_manager),
        (JobCheck::Slots, task_manager),
        (JobCheck::Jars, task_manager),
        (JobCheck::OutputDirectory, task_manager),
        (JobCheck::KafkaClient, task_manager),
        (JobCheck::Hdfs, job_manager),
        (JobCheck::Connectors, job_manager),
        (JobCheck::Servers, task_manager),
        (JobCheck::Databases, task_manager),
        (JobCheck::TableStorage, task_manager),
    ];
    job_manager
        .is_service()
        .then(|| checks.map(|(check, container)| pending_check(check, container)))
}

/// The checks of the jobs that depend only on the TaskManagers.
fn checks_without_job_manager(all: &[ConfiguredContainer<'_>]) -> Option<[ContainerFault; 4]> {
    let task_manager = task_manager_alone(all)?;
    let checks = [
        JobCheck::Kafka,
        JobCheck::OutputDirectory,
        JobCheck::KafkaClient,
        JobCheck::Servers,
    ];
    Some(checks.map(|check| pending_check(check, task_manager)))
}

fn pending_check(check: JobCheck, container: &FlinkContainer) -> ContainerFault {
    ContainerFault::new(FaultKind::PendingJobCheck(check), container.start_place())
}

/// The first TaskManager of a compose file without a known JobManager. Some people start their
/// JobManager with a script of their own.
fn task_manager_alone<'a>(all: &[ConfiguredContainer<'a>]) -> Option<&'a FlinkContainer> {
    let container = all.iter().find(|c| c.is_task_manager())?.container;
    (container.is_service() && !all.iter().any(ConfiguredContainer::is_job_manager))
        .then_some(container)
}

/// A service of Flink. The caller looks for the jars that the cluster needs.
fn unchecked_jars(container: &FlinkContainer) -> Option<ContainerFault> {
    (container.is_service() && container.is_of_flink())
        .then(|| ContainerFault::new(FaultKind::UncheckedJars, container.image.span))
}

/// The services whose Dockerfiles and scripts the caller reads. Beside a service of Flink, a built
/// image with any name can have a client.
fn unchecked_services(all: &[FlinkContainer]) -> Vec<ContainerFault> {
    let has_options = |container: &FlinkContainer| container.variable(PROPERTIES).is_some();
    if !all.iter().any(|c| c.is_of_flink() || has_options(c)) {
        return Vec::new();
    }

    // The first fault can name the configuration.
    let mut services: Vec<_> = all.iter().filter(|c| c.is_service()).collect();
    services.sort_by_key(|container| !container.is_of_flink());

    let faults = services.into_iter().flat_map(|container| {
        let name = || container.name.clone();
        let kinds = [
            FaultKind::UncheckedService { service: name() },
            FaultKind::UncheckedProgram { service: name() },
        ];
        kinds.map(|kind| ContainerFault::new(kind, container.start_place()))
    });
    faults.collect()
}

/// A TaskManager with `container_name`. The caller reads the scripts around the compose file.
fn unchecked_scale(configured: &ConfiguredContainer<'_>) -> Option<ContainerFault> {
    let container = configured.container;
    // With replicas, Docker Compose refuses the file anyway.
    let is_single = container
        .process
        .as_ref()
        .is_none_or(|process| process.replica_count() <= 1);
    let place = container
        .networks
        .name_place
        .filter(|_| configured.is_task_manager() && is_single)?;
    let service = container.name.clone();
    Some(ContainerFault::new(
        FaultKind::UncheckedScale { service },
        place,
    ))
}

/// A container that shows that the cluster has Flink 2. The caller reads the code of the jobs.
fn unchecked_jobs(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    let job_managers = all
        .iter()
        .filter(|c| c.is_job_manager())
        .map(|c| c.container);
    job_managers
        .chain(task_manager_alone(all))
        .find_map(unchecked_jobs_of)
}

/// CF013 reports the same cause for a mounted file.
fn unchecked_jobs_of(container: &FlinkContainer) -> Option<ContainerFault> {
    let version = container.image_version.as_ref()?;
    let written = &container.image.text;
    let is_checked = image_maker(&known_text(written)?) == Some(ImageMaker::Flink)
        && version.is_flink_2()
        && !container.is_built
        && !container.has_other_config;

    let variables = written
        .split("${")
        .skip(1)
        .filter_map(|rest| rest.split([':', '-']).next());
    let kind = FaultKind::UncheckedJobs {
        image: version.image.clone(),
        variables: variables.map(str::to_owned).collect(),
    };
    is_checked.then(|| ContainerFault::new(kind, container.image.span))
}

/// The directory from which a service builds its image. The caller checks whether it exists.
fn missing_context(container: &FlinkContainer) -> Option<ContainerFault> {
    let context = container
        .build_context
        .as_ref()
        .filter(|_| container.is_of_flink())?;
    let refusal = ImageFault::MissingContext {
        directory: context.text.clone(),
    };
    Some(ContainerFault::new(refusal.into(), context.span))
}

/// Reports a tag that does not exist. For an image that is built, the caller checks the Dockerfile.
fn image_fault(container: &FlinkContainer) -> Option<ContainerFault> {
    let outside_image = container.is_built_outside.then_some(&container.image);
    if let Some(context) = container.build_context.as_ref().or(outside_image) {
        let service = container.name.clone();
        let fault = ContainerFault::new(FaultKind::UncheckedBuild { service }, context.span);
        return container.is_of_flink().then_some(fault);
    }

    let is_pulled = container.is_service() && !container.is_built;
    let refusal = unpublished_tag(&container.image.text).filter(|_| is_pulled)?;
    Some(ContainerFault::new(refusal.into(), container.image.span))
}

/// A service that builds the image of a process. The caller checks its Dockerfile.
fn old_file_in_image(container: &FlinkContainer) -> Option<ContainerFault> {
    container.process.as_ref().filter(|_| container.is_built)?;
    let context = container.build_context.as_ref().unwrap_or(&container.image);
    let kind = FaultKind::OldFileInImage {
        context: context.text.clone(),
    };
    Some(container.official_fault(kind, context.span))
}

/// The index of each container's configuration, by the index of the container.
fn configs_of_containers(manifest: &Manifest) -> HashMap<usize, usize> {
    let configs = manifest.inner.iter().enumerate();
    let pairs = configs.flat_map(|(index, inner)| {
        let processes = inner.started.processes.iter();
        processes.filter_map(move |process| Some((process.container?, index)))
    });
    pairs.collect()
}

/// Kubernetes accepts only texts as the values of variables. `operator_spec.rs` checks those of a
/// FlinkDeployment.
fn unquoted_variables(container: &FlinkContainer) -> impl Iterator<Item = ContainerFault> {
    let object = container.object.as_ref();
    let is_checked = object.is_some_and(|object| !object.kind.starts_with("Flink"));
    let variables = container.variables.iter();
    let unquoted = variables.filter(move |variable| is_checked && variable.needs_quotes);
    unquoted.map(|variable| ContainerFault::new(FaultKind::UnquotedVariable, variable.place))
}

/// Reports probes of a container that only has the image's own configuration. A rule checks the others.
fn closed_probes(configured: ConfiguredContainer<'_>) -> Vec<ContainerFault> {
    let process = configured.container.process.as_ref();
    let Some(process) = process.filter(|_| configured.config.is_none()) else {
        return Vec::new();
    };
    if !configured.shows_options() {
        return Vec::new();
    }

    let probes = process.closed_probes(&[]).into_iter();
    let faults = probes.map(|(probe, reason)| {
        let kind = FaultKind::ClosedProbe {
            probe: probe.kind,
            port: probe.port,
            reason,
        };
        ContainerFault::new(kind, probe.place)
    });
    faults.collect()
}

/// Reports a JobManager in a `Job` without `backoffLimit`. Kubernetes then uses 6.
fn counted_restarts(configured: ConfiguredContainer<'_>) -> Option<ContainerFault> {
    let container = configured.container;
    let object = container.object.as_ref()?;
    let process = container.process.as_ref()?;
    if !process.is_job_manager() || object.kind != "Job" || object.has_backoff_limit {
        return None;
    }

    let config_map = match &process.config_source {
        ConfigSource::ConfigMap(name) => Some(name.clone()),
        _ => None,
    };
    // Only high availability needs the address of the pod.
    let has_ha = process.announces_pod_address() || turns_on_ha(|key| configured.option(key));
    let kind = FaultKind::CountedRestarts { has_ha, config_map };
    Some(ContainerFault::new(kind, object.name.as_ref()?.span))
}

/// Reports the first argument that was copied from Flink's documentation and never replaced.
fn sample_argument(container: &FlinkContainer) -> Option<ContainerFault> {
    container.process.as_ref().filter(|p| p.is_sample)?;
    let mut words = container.entrypoint.iter().chain(&container.arguments);
    let word = words.find(|word| is_sample_argument(&word.text))?;
    let text = word.text.clone();
    Some(ContainerFault::new(
        FaultKind::SampleArgument { text },
        word.span,
    ))
}

/// Reports a JobManager if no other service can be a TaskManager. The caller checks the files around.
fn no_task_manager(containers: &FlinkContainers) -> Option<ContainerFault> {
    let mut of_flink = containers
        .all
        .iter()
        .filter(|container| may_run_flink(container));
    let only = of_flink.next().filter(|_| of_flink.next().is_none())?;

    // Another image can start both processes.
    let is_checked = only.is_service() && only.may_be_official();
    let is_alone = is_checked && only.process.as_ref()?.is_job_manager();
    is_alone.then(|| only.official_fault(FaultKind::NoTaskManager, only.start_place()))
}

/// False for a service that builds an image, and says nothing about Flink.
fn may_run_flink(container: &FlinkContainer) -> bool {
    let context = container.build_context.iter().map(|context| &context.text);
    let variables = container.variables.iter().map(|variable| &variable.name);
    let mut texts = context
        .chain(variables)
        .chain([&container.name, &container.image.text]);
    !container.is_built
        || container.process.is_some()
        || texts.any(|text| is_about_flink(text) || text.starts_with("JOB_MANAGER"))
}

/// Reports an object that the API server refuses, at its `apiVersion`.
fn removed_api(container: &FlinkContainer) -> Option<ContainerFault> {
    let (removed, place) = container.object.as_ref()?.removed_api?;
    Some(ContainerFault::new(FaultKind::RemovedApi(removed), place))
}

/// Makes one fault of those that several containers have in common.
pub fn merge_same(faults: Vec<ContainerFault>) -> Vec<ContainerFault> {
    let mut merged: Vec<ContainerFault> = Vec::new();
    let mut index_of_kind: HashMap<FaultKind, usize> = HashMap::new();
    for fault in faults {
        let index = *index_of_kind
            .entry(fault.kind.clone())
            .or_insert(merged.len());
        match merged.get_mut(index) {
            // Two services can have one text through an alias.
            Some(known) if known.place == fault.place => {}
            Some(known) => known.other_places.push(fault.place),
            None => merged.push(fault),
        }
    }
    merged
}

/// A configuration without options, for a file that has no other.
fn empty_config(container: Option<FlinkContainer>, faults: Vec<ContainerFault>) -> EmbeddedConfig {
    let title = container.as_ref().map_or("services", |c| &c.title);
    let mut inner = EmbeddedConfig::without_options(title.to_owned());
    inner.started.faults = faults;
    let Some(container) = container else {
        return inner;
    };

    inner.started.processes = container.process.map(Arc::new).into_iter().collect();
    EmbeddedConfig {
        object: container.object,
        image: container.image_version,
        ..inner
    }
}
