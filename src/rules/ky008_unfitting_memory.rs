//! KY008: memory sizes with which a process does not start.

use super::cf003_duplicate_key::whole_line;
use super::ky008_image_size::check_image_size;
use super::ky008_process::{Process, memory_options};
use super::ky008_small_heap::check_small_heap;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{ConfigSource, FlinkProcess, ImageMaker};
use crate::config::{Config, Entry, Origin, Span, value};
use crate::flink::catalogue;
use crate::flink::memory::MemoryError;
use crate::flink::target::{Deployment, FileRole};
use crate::report::Severity;
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "KY008",
    name: "unfitting-memory",
    severity: Severity::Error,
    summary: "Memory sizes that do not fit together, or no total size: the JobManager or the TaskManager does not start",
    explain: "\
## What it checks
The memory sizes of JobManager and TaskManager, calculated as the start scripts do it: whether the sizes that are set
fit into the total, whether a JVM starts with the heap that is left, and whether there is a size from which the others
follow. The last check is only made for a file with options for both processes, and not on YARN or Kubernetes, where a
size may be given at each start. Without `masters` or `workers` beside the file, it is an info. It is an error for a
ConfigMap or a mounted file that replaces the file of Flink's image, if the manifests or the compose file show all options
of the process.

`FLINK_PROPERTIES` and the arguments of a container add to the file of Flink's image, which sets the process sizes 1600m
and 1728m. Other sizes must not conflict with these, unless the container sets its own.

If the process starts without one of the options, fctl names this option. Otherwise it names the total size that is
needed at least. For a TaskManager, that size leaves 128 MiB of heap for the tasks. The help says so if a service mounts
a configuration file that fctl could not read.

A total size that leaves the JobManager less than 32 MiB of heap, such as 600m, is a warning for Flink 1.18 to 1.20, and
otherwise an info. With 24 MiB, Java 17 and G1, Flink 1.18 and 1.20 ran out of memory with the smallest job; 1.12, 1.16 and
2.3 finished it.

The finding is an info if a search finds a file for Flink 1.9 or older, or if the repository gives the file to Apache
Beam.

## Why it matters
The process exits before it writes a log. Only the terminal from which it was started shows the
IllegalConfigurationException.

## Example
```yaml
taskmanager.memory.process.size: 1g
taskmanager.memory.managed.size: 800m
```
The JVM takes 448 MiB of the 1 GiB for itself.

## Fix
Delete the option that fctl names, or set a larger total size. In general, set the total size
(`taskmanager.memory.process.size` in containers, `taskmanager.memory.flink.size` elsewhere), and as few of its parts
as possible. `fctl config show --memory` shows the sizes of both processes.

## Flink versions
All. fctl gets the same result and the same sizes as `JobManagerProcessUtils` and `TaskExecutorProcessUtils` of each
version.",
    check: Check::Config(check),
};

/// The advice if no single option is out of line.
const SET_TOTAL: &str = "set only one total size, and as few of its parts as possible";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let job_manager = start_error(subject, Process::JobManager);
    let task_manager = start_error(subject, Process::TaskManager);
    for (process, problem) in [
        (Process::JobManager, &job_manager),
        (Process::TaskManager, &task_manager),
    ] {
        if matches!(problem, None | Some(MemoryError::NoTotalSize(_))) {
            check_image_size(subject, findings, process);
        }
    }

    check_small_heap(subject, findings);

    let has_no_size =
        |problem: &Option<MemoryError>| matches!(problem, Some(MemoryError::NoTotalSize(_)));
    let unsized_containers: Vec<Process> = [
        (Process::JobManager, &job_manager),
        (Process::TaskManager, &task_manager),
    ]
    .into_iter()
    .filter(|(process, problem)| has_no_size(problem) && has_only_this_file(subject, *process))
    .map(|(process, _)| process)
    .collect();
    report_unsized_containers(subject, findings, &unsized_containers);
    let is_reported = |process: &Process| unsized_containers.contains(process);

    if has_no_size(&job_manager) && has_no_size(&task_manager) && unsized_containers.is_empty() {
        let processes = [Process::JobManager, Process::TaskManager];
        report_no_size(subject, findings, &processes);
        return;
    }

    for (process, problem) in [
        (Process::JobManager, job_manager),
        (Process::TaskManager, task_manager),
    ] {
        match problem {
            Some(MemoryError::Sum(reason, options)) => {
                report_misfit(subject, findings, process, &reason, &options);
            }
            Some(MemoryError::NoTotalSize(_)) if is_reported(&process) => {}
            Some(MemoryError::NoTotalSize(_)) => report_no_size(subject, findings, &[process]),
            // KY004 reports values that are not a size.
            Some(MemoryError::Value(_)) | None => {}
        }
    }
}

/// Why a process does not start.
fn start_error(subject: &Subject<'_>, process: Process) -> Option<MemoryError> {
    let is_job_manager = process == Process::JobManager;
    let started = &subject.target.started;
    let is_for_others =
        started.leaves_out(is_job_manager) || !is_job_manager && started.is_only_for_job_managers;
    if is_for_others || started.is_ignored {
        return None;
    }
    let error = process.heap(subject.config, subject).err()?;
    if !matches!(error, MemoryError::NoTotalSize(_)) {
        return Some(error);
    }

    // The total size may come with the command that starts the process. Some sizes fit into no total.
    let error_with = |total: &str| {
        let mut config = subject.config.clone();
        config.overlay(&process.total_option(), total);
        process.heap(&config, subject).err()
    };

    // Beside a fixed task heap, the network gets the rest of the total, and that can be too much.
    let has_task_heap = subject.found("taskmanager.memory.task.heap.size").is_some();
    let holds_for_all = |reason: &MemoryError| {
        is_job_manager || !has_task_heap || error_with("500t").as_ref() == Some(reason)
    };
    error_with("1000t").filter(holds_for_all).or(Some(error))
}

/// Reports sizes that do not fit together. `options` decide about them, the first one most.
fn report_misfit(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    process: Process,
    reason: &str,
    options: &[&'static str],
) {
    let config = memory_options(subject, process);
    let message = format!("the {} does not start: {reason}", process.name());
    let is_set = |option: &&'static str| is_total(option) && subject.found(option).is_some();
    let total_option = options.iter().copied().find(is_set);
    let total = total_option
        .and_then(|option| Some((option, least_total(subject, process, &config, option)?)));
    let total_text = total.map(|(option, size)| {
        let name = written_name(subject, option);
        format!(
            "set `{name}: {size}m` or more{}",
            limit_text(subject, process, &config, option, size)
        )
    });
    let sizes_text = all_sizes_text(subject);
    // Another file can set the sizes that are missing here.
    let is_size_missing = options.iter().any(|option| subject.found(option).is_none());

    if let Some(cause) = find_cause(subject, process, &config) {
        let key = &cause.key;
        let default =
            catalogue::find_option(key, subject.version()).and_then(|spec| spec.default());
        let default_text = default.map_or_else(String::new, |size| format!(" (default: {size})"));
        let total_text = total_text.map_or_else(String::new, |text| format!(", or {text}"));
        let finding = findings
            .value(Severity::Error, cause, message)
            .help(format!(
                "delete `{key}`{default_text}{total_text}{sizes_text}"
            ))
            .fix(format!("delete `{key}`"), false, deletion(subject, cause));
        if is_size_missing {
            finding.rests_on_missing();
        }
        return;
    }

    let set_option = options.iter().find_map(|option| subject.found(option));
    let finding = match set_option {
        Some(entry) => findings.value(Severity::Error, entry, message),
        None => findings.file(Severity::Error, message),
    };
    let advice = total_text.or_else(|| second_total_text(subject, process, &config));
    let advice = advice.unwrap_or_else(|| SET_TOTAL.to_owned());
    let finding = finding.help(format!("{advice}{sizes_text}"));
    if is_size_missing {
        finding.rests_on_missing();
    }
}

/// ` (with a memory limit of at least 704 MiB)`, if the process needs that with the new size.
pub(super) fn limit_text(
    subject: &Subject<'_>,
    process: Process,
    config: &Config,
    option: &str,
    size_mb: u32,
) -> String {
    let mut changed = config.clone();
    changed.overlay(option, &format!("{size_mb}m"));
    let total_mb = process.total_mb(&changed, subject).unwrap_or(size_mb);

    let containers = subject
        .target
        .started
        .processes
        .iter()
        .filter(|container| Process::of(container) == process);
    let mut limits = containers.filter_map(|container| container.memory_limit.as_ref());
    if limits.any(|limit| limit.bytes < u64::from(total_mb) << 20) {
        format!(" (with a memory limit of at least {total_mb} MiB)")
    } else {
        String::new()
    }
}

/// ``delete `taskmanager.memory.flink.size` ``, if the process works with its other total size alone.
fn second_total_text(subject: &Subject<'_>, process: Process, config: &Config) -> Option<String> {
    let key = format!("{}memory.flink.size", process.prefix());
    let mut rest = config.clone();
    rest.entries.retain(|entry| entry.key != key);

    let is_enough = rest.entries.len() < config.entries.len() && process.works(&rest, subject);

    // A line of `FLINK_PROPERTIES` can hide the same option in a mounted file.
    let mut containers = subject.target.started.processes.iter();
    let has_other_file = subject.is_embedded
        && containers.any(|container| container.config_source == ConfigSource::Host);
    let places = if has_other_file {
        " here, and in the mounted file if that has it"
    } else {
        ""
    };
    is_enough
        .then(|| format!("delete `{key}`{places}: Flink computes it from the size of the process"))
}

/// `resource.memory` if the size comes from there. The operator then ignores Flink's own option.
pub(super) fn written_name<'a>(subject: &Subject<'_>, option: &'a str) -> &'a str {
    // The entry for a field has no key in the file.
    let is_field = |entry: &Entry| entry.key_span == entry.value_span && !entry.key_span.is_empty();
    if subject.config.get(option).is_some_and(is_field) {
        "resource.memory"
    } else {
        option
    }
}

/// True if a service mounts a configuration file that fctl has not read, such as a generated one.
fn has_unread_mount(subject: &Subject<'_>) -> bool {
    let mut processes = subject.target.started.processes.iter();
    let mut entries = subject.config.entries.iter();
    subject.is_embedded
        && processes.any(|p| {
            p.service.is_some() && p.mounts_config() && p.config_source == ConfigSource::Unseen
        })
        && entries.all(|entry| entry.origin != Origin::OtherFile)
}

/// Where to find the other sizes, as the end of an advice.
fn all_sizes_text(subject: &Subject<'_>) -> String {
    if has_unread_mount(subject) {
        return "; fctl could not read the mounted configuration file, whose sizes can change the result".to_owned();
    }

    let name = &subject.source.name;
    if subject.is_embedded || name == "<stdin>" {
        return String::new();
    }
    format!(
        "; `fctl config show --memory {}` shows all sizes",
        quoted(name)
    )
}

/// True for the option with the size of the whole process, or of Flink's own memory.
fn is_total(key: &str) -> bool {
    key.ends_with("process.size") || key.ends_with("flink.size")
}

/// The option without which the process works. Of several, the one with the largest size.
fn find_cause<'a>(subject: &Subject<'a>, process: Process, config: &Config) -> Option<&'a Entry> {
    let works_without = |entry: &&Entry| {
        let mut rest = config.clone();
        rest.entries.retain(|other| other.key != entry.key);
        process.works(&rest, subject)
    };
    let parts = config.entries.iter().filter(|entry| !is_total(&entry.key));
    let cause = parts
        .filter(works_without)
        .max_by_key(|entry| value::parse_memory(&entry.text()).unwrap_or_default())?;
    subject.config.get(&cause.key)
}

/// The edit that deletes the line of an option. Empty if the key is nested in YAML or is not in the
/// file.
fn deletion(subject: &Subject<'_>, entry: &Entry) -> Vec<(Span, String)> {
    let is_whole_key = subject.source.slice(entry.key_span) == entry.key;
    if entry.origin != Origin::File || !is_whole_key {
        return Vec::new();
    }
    vec![(whole_line(subject, entry.key_span.start), String::new())]
}

/// The smallest total size in megabytes with which the process works. `None` if no total helps.
fn least_total(
    subject: &Subject<'_>,
    process: Process,
    config: &Config,
    option: &str,
) -> Option<u32> {
    let works_with = |size: u32| {
        let mut larger = config.clone();
        larger.overlay(option, &format!("{size}m"));
        process.works(&larger, subject) && !process.lacks_task_heap(&larger, subject)
    };

    let (mut too_small, mut enough) = (0, 1 << 16);
    if !works_with(enough) {
        return None;
    }
    while too_small + 1 < enough {
        let middle = (too_small + enough) / 2;
        if works_with(middle) {
            enough = middle;
        } else {
            too_small = middle;
        }
    }
    Some(enough)
}

/// Reports that these processes have no size from which the others follow.
fn report_no_size(subject: &Subject<'_>, findings: &mut Findings<'_>, processes: &[Process]) {
    let first_option = |process: Process| {
        let mut written = subject.written();
        written.find(|entry| entry.key.starts_with(process.prefix()))
    };
    let (Some(job_manager), Some(task_manager)) = (
        first_option(Process::JobManager),
        first_option(Process::TaskManager),
    ) else {
        return;
    };

    let gets_size_at_start =
        [Deployment::Yarn, Deployment::Kubernetes].contains(&subject.target.deployment);
    if gets_size_at_start || subject.target.is_part {
        return;
    }

    let (subject_text, option) = match processes {
        [process] => (
            format!("the {} does not start", process.name()),
            process.prefix(),
        ),
        _ => (
            "JobManager and TaskManager do not start".to_owned(),
            "taskmanager.",
        ),
    };
    let entry = if option == "jobmanager." {
        job_manager
    } else {
        task_manager
    };
    let lines: Option<Vec<String>> = processes
        .iter()
        .map(|process| total_line(subject, *process))
        .collect();
    let help = match lines {
        Some(lines) => format!(
            "add {}, or as much as the machine has for it (Flink 1.12-2.3)",
            lines.join(" and ")
        ),
        None => SET_TOTAL.to_owned(),
    };

    let mut message = format!("no total memory size is configured: {subject_text}");
    let severity = if has_start_scripts(subject) {
        Severity::Error
    } else {
        message.push_str(", unless the start command sets one");
        Severity::Info
    };
    findings
        .entry(severity, entry, message)
        .key(format!("{option}memory.process.size"))
        .rests_on_missing()
        .help(help);
}

/// True if containers start this process with an image of the Flink project, and can get a size only
/// from this ConfigMap or mounted file.
fn has_only_this_file(subject: &Subject<'_>, process: Process) -> bool {
    let target = subject.target;
    let is_job_manager = process == Process::JobManager;
    let has_no_other_size = |started: &FlinkProcess| {
        let mut arguments = started.properties.iter();
        // What a service adds to a mounted file is among the options already.
        let gets_this_file = match started.config_source {
            ConfigSource::ConfigMap(_) => target.deployment == Deployment::Kubernetes,
            _ => started.service.is_some() && !subject.is_embedded,
        };
        gets_this_file
            && started.image_maker == ImageMaker::Flink
            && started.shows_arguments
            && !started.is_prepared
            && !arguments.any(|argument| {
                argument.key.contains(".memory.") || argument.key.contains(".heap.")
            })
    };

    let mut processes = target.started.processes.iter();
    !target.is_part
        && matches!(target.role, FileRole::Read)
        && processes
            .any(|started| started.is_job_manager() == is_job_manager && has_no_other_size(started))
}

/// Reports that the file hides the sizes in the image's own file, and has none for these
/// processes.
fn report_unsized_containers(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    processes: &[Process],
) {
    let (Some(process), Some(entry)) = (processes.first(), subject.written().next()) else {
        return;
    };
    let effect = match processes {
        [only] => format!("the {} does not start", only.name()),
        _ => "JobManager and TaskManager do not start".to_owned(),
    };
    let lines: Option<Vec<String>> = processes
        .iter()
        .map(|process| total_line(subject, *process))
        .collect();
    let hint = unseen_process_text(subject).unwrap_or_default();

    let message =
        format!("this file replaces that of the image, and has no total memory size: {effect}");
    findings
        .entry(Severity::Error, entry, message)
        .key(process.total_option())
        .rests_on_missing()
        .help(lines.map_or_else(
            || SET_TOTAL.to_owned(),
            |lines| format!("add {}{hint}", lines.join(" and ")),
        ));
}

/// " and `...`; the second line is for a JobManager ...". `None` if fctl knows both processes, or
/// if the unknown one has a size.
fn unseen_process_text(subject: &Subject<'_>) -> Option<String> {
    let started = &subject.target.started.processes;
    let unseen = [Process::JobManager, Process::TaskManager]
        .into_iter()
        .find(|process| started.iter().all(|known| Process::of(known) != *process))?;
    if subject.target.object.is_none() || unseen.heap(subject.config, subject).is_ok() {
        return None;
    }

    let (name, line) = (unseen.name(), total_line(subject, unseen)?);
    Some(format!(
        " and {line}; the second line is for a {name} that mounts this ConfigMap"
    ))
}

/// True if files beside the configuration show that Flink's scripts start both processes with it. A
/// single file may be for one process, and its command may set the size.
fn has_start_scripts(subject: &Subject<'_>) -> bool {
    subject.target.masters.is_some() || subject.target.neighbours.workers.is_some()
}

/// The line with a total size: that of Flink's own configuration file, or more if the other options
/// need more. `None` if no total helps.
fn total_line(subject: &Subject<'_>, process: Process) -> Option<String> {
    let option = process.total_option();
    let config = memory_options(subject, process);

    let mut usual = config.clone();
    usual.overlay(&option, &format!("{}m", process.usual_total()));
    let total = if process.works(&usual, subject) {
        process.usual_total()
    } else {
        least_total(subject, process, &config, &option)?
    };
    Some(format!(
        "`{option}: {total}m`{}",
        limit_text(subject, process, &config, &option, total)
    ))
}
