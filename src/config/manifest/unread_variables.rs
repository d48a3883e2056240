//! Variables that look like those of Flink's images, but that no script reads.

use super::configured_container::ConfiguredContainer;
use super::container_fault::{ContainerFault, FaultKind, OptionPlace};
use super::flink_container::FlinkContainer;
use super::names::PROPERTIES;
use super::option_map::is_option_like;
use super::process::ConfigSource;

/// The name of the option that all Flink versions read.
const HA_MODE_OLD: &str = "high-availability";

/// Names without their underscores, and what each of them should set. The last column is the default.
const VARIABLES: [(&str, &str, &str); 15] = [
    ("HIGHAVAILABILITY", HA_MODE_OLD, ""),
    ("HIGHAVAILABILITYTYPE", HA_MODE_OLD, ""),
    ("JOBMANAGERRPCPORT", "jobmanager.rpc.port", "6123"),
    ("JOBMANAGERHEAPSIZE", "jobmanager.memory.process.size", ""),
    ("JOBMANAGERHEAPMB", "jobmanager.memory.process.size", ""),
    ("JOBMANAGERHEAPMEMORY", "jobmanager.memory.process.size", ""),
    ("JOBMANAGERMEMORY", "jobmanager.memory.process.size", ""),
    (
        "JOBMANAGERMEMORYPROCESSSIZE",
        "jobmanager.memory.process.size",
        "1600m",
    ),
    ("TASKMANAGERHEAPSIZE", "taskmanager.memory.process.size", ""),
    ("TASKMANAGERHEAPMB", "taskmanager.memory.process.size", ""),
    (
        "TASKMANAGERHEAPMEMORY",
        "taskmanager.memory.process.size",
        "",
    ),
    ("TASKMANAGERMEMORY", "taskmanager.memory.process.size", ""),
    (
        "TASKMANAGERMEMORYPROCESSSIZE",
        "taskmanager.memory.process.size",
        "1728m",
    ),
    (
        "TASKMANAGERNUMBEROFTASKSLOTS",
        "taskmanager.numberOfTaskSlots",
        "1",
    ),
    ("NUMTASKSLOTS", "taskmanager.numberOfTaskSlots", "1"),
];

/// The variables of a container that should set an option, but have no effect.
pub(super) fn unread_variables(configured: ConfiguredContainer<'_>) -> Vec<ContainerFault> {
    let container = configured.container;
    let Some(process) = &container.process else {
        return Vec::new();
    };
    if !container.may_be_official() {
        return Vec::new();
    }

    let place = match &process.config_source {
        ConfigSource::ConfigMap(name) => OptionPlace::ConfigMap(name.clone()),
        _ if container.has_other_config => OptionPlace::MountedFile,
        _ => OptionPlace::Variable,
    };
    let other_process = if process.is_job_manager() {
        "taskmanager."
    } else {
        "jobmanager."
    };
    // The variable for the other process has no meaning here, except for the common address.
    let is_for_other =
        |option: &str| option.starts_with(other_process) && !option.starts_with("jobmanager.rpc.");

    let unread = container.variables.iter().filter_map(|variable| {
        let (option, default) = meant_option(&variable.name)?;
        let is_needless = is_for_other(&option)
            || variable.value == default
            || option == HA_MODE_OLD && !names_ha_mode(&variable.value)
            || option.ends_with("process.size") && has_old_size(container, &option)
            || equivalent_options(&option)
                .iter()
                .any(|name| configured.option(name).is_some());
        (!is_needless).then_some((variable, option))
    });
    // `FLINK_PROPERTIES_state.backend` and similar names are one mistake.
    let (invented, others): (Vec<_>, Vec<_>) =
        unread.partition(|(variable, _)| variable.name.starts_with(PROPERTIES));
    let other_count = invented.len().saturating_sub(1);
    let invented = invented
        .into_iter()
        .take(1)
        .map(|first| (first, other_count));
    let others = others.into_iter().map(|other| (other, 0));
    let faults = invented.chain(others).map(|((variable, option), others)| {
        let kind = FaultKind::UnreadVariable {
            variable: variable.name.clone(),
            others,
            option,
            place: place.clone(),
        };
        container.official_fault(kind, variable.place)
    });

    let mut options = container.variables.iter().filter(|variable| {
        let name = variable.name.as_str();
        is_option_like(name) && !is_for_other(name) && configured.option(name).is_none()
    });
    let first_option = options.next().map(|variable| {
        let kind = FaultKind::OptionAsVariable {
            option: variable.name.clone(),
            others: options.count(),
            has_own_file: container.has_other_config,
        };
        container.official_fault(kind, variable.place)
    });
    faults.chain(first_option).collect()
}

/// The option itself, and another one that makes it needless: its newer name, or the other total
/// size of a process.
pub fn equivalent_options(option: &str) -> [String; 2] {
    let other = if option == HA_MODE_OLD {
        format!("{HA_MODE_OLD}.type")
    } else {
        option.replace(".process.size", ".flink.size")
    };
    [option.to_owned(), other]
}

/// False for `NONE`, `false` and a variable of Docker Compose.
fn names_ha_mode(value: &str) -> bool {
    ["kubernetes", "true", "zookeeper"].contains(&value.to_ascii_lowercase().as_str())
}

/// True if Flink 1 takes the size of the process from a variable. The option could contradict it.
fn has_old_size(container: &FlinkContainer, option: &str) -> bool {
    let name = if option.starts_with("jobmanager.") {
        "FLINK_JM_HEAP"
    } else {
        "FLINK_TM_HEAP"
    };
    container.variable(name).is_some()
}

/// The option that a variable should set, with its default. `None` for a variable that a script reads,
/// or that a job can read.
fn meant_option(name: &str) -> Option<(String, &'static str)> {
    if name == "FLINK_CONF_FILE" || name == "FLINK_PROPERTY" {
        return Some((String::new(), ""));
    }
    if let Some(rest) = name.strip_prefix(PROPERTIES) {
        return option_behind_properties(rest.strip_prefix('_')?);
    }

    let is_read = name == "TASK_MANAGER_NUMBER_OF_TASK_SLOTS";
    known_option(name.strip_prefix("FLINK_").unwrap_or(name)).filter(|_| !is_read)
}

/// The option and its default for the `name` behind `FLINK_PROPERTIES_`. The option is empty if its
/// key is not known.
fn option_behind_properties(name: &str) -> Option<(String, &'static str)> {
    let option = name.replace('_', ".");
    // This option is reported where it is missing.
    if option.eq_ignore_ascii_case("jobmanager.rpc.address") {
        return None;
    }

    // Capitals do not show where the key of an option has hyphens or capitals of its own.
    if name.contains(|c: char| c.is_ascii_lowercase()) {
        Some((option, ""))
    } else {
        Some(known_option(name).unwrap_or_default())
    }
}

fn known_option(name: &str) -> Option<(String, &'static str)> {
    let letters = name.replace('_', "");
    let mut known = VARIABLES.into_iter();
    let (_, option, default) = known.find(|(variable, _, _)| *variable == letters)?;
    Some((option.to_owned(), default))
}

/// Finds `-Xmx` in a variable. No script reads `JAVA_OPTS`. The scripts add their own `-Xmx` behind
/// `JVM_ARGS`, and the JVM takes the last one.
pub(super) fn heap_in_variable(container: &FlinkContainer) -> Option<ContainerFault> {
    if container.process.is_none() || !container.may_be_official() {
        return None;
    }
    ["JVM_ARGS", "JAVA_OPTS"].into_iter().find_map(|name| {
        let variable = container.variable(name)?;
        let mut flags = variable.value.split([' ', '\n', '"', '\'']);
        let kind = FaultKind::HeapInVariable { variable: name };
        flags
            .any(|flag| flag.starts_with("-Xmx"))
            .then(|| container.official_fault(kind, variable.place))
    })
}

/// Finds `FLINK_CLASSPATH` with jars outside of the directories that Flink reads anyway.
pub(super) fn class_path_in_variable(container: &FlinkContainer) -> Option<ContainerFault> {
    if container.process.is_none() || !container.may_be_official() {
        return None;
    }

    let variable = container.variable("FLINK_CLASSPATH")?;
    let is_elsewhere = |entry: &str| {
        let directory = entry
            .strip_prefix("/opt/flink/")
            .and_then(|rest| rest.split('/').next());
        let names_jars = entry.ends_with('*') || entry.ends_with(".jar");
        entry.starts_with('/')
            && names_jars
            && !matches!(directory, Some("lib" | "plugins" | "usrlib"))
    };
    let mut entries = variable.value.split(':');
    entries
        .any(is_elsewhere)
        .then(|| container.official_fault(FaultKind::ClassPathInVariable, variable.place))
}

/// Finds `FLINK_CONF_FILE=...` in a command line for a shell that does not use the variable itself.
pub(super) fn config_file_in_command(container: &FlinkContainer) -> Option<ContainerFault> {
    const NAME: &str = "FLINK_CONF_FILE";

    let mut words = container.entrypoint.iter().chain(&container.arguments);
    let line = words.find(|word| word.text.contains("FLINK_CONF_FILE="))?;
    let is_unused = line.text.matches(NAME).count() == 1;
    let calls_start_script = line.text.contains(" /docker-entrypoint.sh ");

    let kind = FaultKind::UnreadVariable {
        variable: NAME.to_owned(),
        others: 0,
        option: String::new(),
        place: OptionPlace::Variable,
    };
    (is_unused && calls_start_script && container.may_be_official())
        .then(|| container.official_fault(kind, line.span))
}

/// Reports the first `FLINK_PROPERTIES` of a service whose lines a later one replaces.
pub(super) fn repeated_properties(container: &FlinkContainer) -> Option<ContainerFault> {
    let mut all = container
        .variables
        .iter()
        .filter(|variable| variable.name == "FLINK_PROPERTIES");
    let last = all.next_back().filter(|_| container.is_service())?;

    let lost = all.find(|earlier| {
        earlier
            .value
            .lines()
            .any(|line| !last.value.contains(line.trim()))
    })?;
    Some(ContainerFault::new(
        FaultKind::RepeatedProperties,
        lost.place,
    ))
}
