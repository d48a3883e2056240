//! Finds options that only the containers of one role have, although another process needs them.

use super::arguments::Role;
use super::called_script::file_name;
use super::client_address::{command_words, is_flink_run};
use super::configured_container::{ConfiguredContainer, only_job_manager};
use super::container_directories::DIRECTORY_OPTIONS;
use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::{ContainerVariable, FlinkContainer};
use super::leader_options::turns_on_ha;
use super::pod_options::RPC_PORT;
use super::template::contains_any;
use crate::config::value::is_zero_duration;

const SLOTS: &str = "taskmanager.numberOfTaskSlots";
const INTERVAL: &str = "execution.checkpointing.interval";
const ENDPOINT: &str = "s3.endpoint";

/// Reports the first option that no TaskManager of a compose file has.
pub(super) fn option_in_wrong_container(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    let job_manager = only_job_manager(all)?;
    let task_managers: Vec<_> = all.iter().filter(|c| c.is_task_manager()).collect();
    let shows_options =
        |other: &&ConfiguredContainer<'_>| other.container.is_service() && other.shows_options();
    if !job_manager.shows_options() || !task_managers.iter().all(shows_options) {
        return None;
    }

    let option = [RPC_PORT, ENDPOINT, SLOTS].into_iter().find(|option| {
        is_needed(job_manager, option) && !task_managers.iter().any(|other| sets(**other, option))
    })?;
    let kind = FaultKind::WrongContainer {
        option,
        service: task_managers.first()?.container.name.clone(),
    };
    let place = job_manager.config?.config.get(option)?.key_span;
    Some(ContainerFault::new(kind, place))
}

/// True if the JobManager sets the option, and a TaskManager behaves differently without it.
fn is_needed(job_manager: ConfiguredContainer<'_>, option: &str) -> bool {
    let Some(value) = job_manager.option(option) else {
        return false;
    };
    let is_other_number = |default| value.parse().is_ok_and(|number: u32| number != default);

    match option {
        SLOTS => is_other_number(1),
        RPC_PORT => is_other_number(6123) && !turns_on_ha(|key| job_manager.option(key)),
        // TaskManagers write the state of a checkpoint themselves.
        _ => {
            let mut directories = DIRECTORY_OPTIONS
                .iter()
                .filter_map(|key| job_manager.option(key));
            !value.contains("amazonaws") && directories.any(|directory| directory.starts_with("s3"))
        }
    }
}

/// True also for another name of the option, and for a variable with the same meaning.
fn sets(task_manager: ConfiguredContainer<'_>, option: &str) -> bool {
    let word = match option {
        SLOTS => "slots",
        RPC_PORT => "jobmanager.rpc.port",
        _ => "endpoint",
    };
    let container = task_manager.container;
    let arguments = container.arguments.iter().map(|argument| &argument.text);
    let variables = container.variables.iter();
    let mut texts =
        arguments.chain(variables.flat_map(|variable| [&variable.name, &variable.value]));
    // Hadoop's own files can name the endpoint.
    let has_hadoop_files = container.variable("HADOOP_CONF_DIR").is_some();
    option == ENDPOINT && has_hadoop_files
        || texts.any(|text| text.to_lowercase().replace('_', ".").contains(word))
        || task_manager.option(option).is_some()
}

/// Reports a restart strategy that only TaskManagers have. The JobManager restarts a job, with its own
/// options or those of the client.
pub(super) fn strategy_of_task_manager(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    let job_manager = all.iter().find(|c| c.is_job_manager())?.container;
    let lacks_strategy = |other: &ConfiguredContainer<'_>| {
        let container = other.container;
        let words = container.arguments.iter().map(|word| &word.text);
        let mut texts = words.chain(container.variables.iter().map(|variable| &variable.value));
        container.is_service()
            && other.shows_options()
            && !texts.any(|t| t.contains("restart-strategy"))
    };
    let mut others = all
        .iter()
        .filter(|c| !c.is_task_manager() && c.container.is_of_flink());
    if !others.all(lacks_strategy) {
        return None;
    }

    let configs = all
        .iter()
        .filter(|c| c.is_task_manager())
        .filter_map(|c| c.config);
    let mut entries = configs.flat_map(|inner| &inner.config.entries);
    let entry = entries
        .find(|entry| ["restart-strategy", "restart-strategy.type"].contains(&&*entry.key))?;
    let service = job_manager.name.clone();
    let kind = FaultKind::StrategyOfTaskManager { service };
    Some(ContainerFault::new(kind, entry.key_span))
}

/// Reports an interval that no client of a compose file has. A job takes it from the client that submits it,
/// and not from the cluster (`tests/oracle/Submits.java`).
pub(super) fn interval_without_client(all: &[ConfiguredContainer<'_>]) -> Option<ContainerFault> {
    let job_manager = only_job_manager(all)?;
    let is_session = job_manager.container.process.as_ref()?.role == Role::JobManager;
    let task_managers = all.iter().copied().filter(|c| c.is_task_manager());
    let (owner, entry) = std::iter::once(job_manager)
        .chain(task_managers)
        .find_map(|owner| Some((owner, owner.config?.config.get(INTERVAL)?)))?;
    let is_off = is_zero_duration(&entry.text());
    if !is_session || !job_manager.container.is_service() || entry.key_span.is_empty() || is_off {
        return None;
    }

    let containers = all.iter().map(|configured| configured.container);
    let mut clients: Vec<&FlinkContainer> = containers.filter(|c| submits_jobs(c)).collect();
    // Without a known client, people use the web UI or a shell in any other container.
    if clients.is_empty() && owner.is_task_manager() {
        clients.push(job_manager.container);
        let others = all.iter().filter(|c| !c.is_task_manager());
        clients.extend(others.map(|other| other.container));
    }

    let client = clients.first()?;
    let kind = FaultKind::ClientWithoutInterval {
        client: client.name.clone(),
    };
    let is_lost = clients.iter().all(|client| lacks_interval(client));
    is_lost.then(|| client.official_fault(kind, entry.key_span))
}

fn submits_jobs(container: &FlinkContainer) -> bool {
    let words = command_words(container);
    let is_for_sql = |word: &&str| ["sql-client.sh", "sql-gateway.sh"].contains(&file_name(word));
    words.iter().any(is_for_sql) || words.windows(2).any(is_flink_run)
}

/// False also if something that fctl does not see can give the option, and for a job that needs none.
fn lacks_interval(client: &FlinkContainer) -> bool {
    let has_any = |text: &str, words: &[&str]| contains_any(&text.to_lowercase(), words);
    let can_set_it = |variable: &ContainerVariable| {
        let (name, value) = (variable.name.as_str(), variable.value.as_str());
        let is_unknown = value.is_empty() || value.lines().any(|l| l.trim_start().starts_with('$'));
        name == "FLINK_CONF_DIR"
            || name == "FLINK_PROPERTIES" && is_unknown
            || [name, value]
                .iter()
                .any(|text| has_any(text, &["checkpointing", "checkpoint_interval"]))
    };

    let mut words = command_words(client).into_iter();
    client.may_be_official()
        && !client.has_other_config
        && !words.any(|word| has_any(word, &["$", "batch", "checkpoint", "conf"]))
        && !client.variables.iter().any(can_set_it)
}
