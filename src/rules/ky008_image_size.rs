//! KY008 for the total size that a container gets from the configuration file of Flink's image.

use super::ky008_process::{Process, memory_options};
use super::{Findings, Subject};
use crate::config::Config;
use crate::config::manifest::{ConfigSource, FlinkProcess, ImageMaker};
use crate::flink::memory::{MemoryError, USUAL_HEAP};
use crate::report::Severity;

/// The options of a container together with the size in the image's file. `None` if its process does not
/// get that size, or if the manifest does not show it.
pub(super) fn with_image_size(subject: &Subject<'_>, container: &FlinkProcess) -> Option<Config> {
    if container.config_source != ConfigSource::Image || !container.shows_configuration() {
        return None;
    }

    // Containers can share their `FLINK_PROPERTIES`, and have different arguments.
    let mut config = subject.config.clone();
    for argument in &container.properties {
        config.overlay(&argument.key, &argument.value);
    }

    let option = Process::of(container).total_option();
    if config.get(&option).is_some() {
        return None;
    }
    config.overlay(&option, &format!("{}m", container.default_size_mb()));
    Some(config)
}

/// Reports sizes that fit together, but conflict with the total size of the image.
pub(super) fn check_image_size(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    process: Process,
) {
    let sizes = memory_options(subject, process);
    let Some(first) = sizes.entries.first() else {
        return;
    };
    let Some(mut config) = container_options(subject, process) else {
        return;
    };
    let Err(MemoryError::Sum(_, options)) = process.heap(&config, subject) else {
        return;
    };
    let deciding = options.iter().find_map(|option| subject.found(option));
    let Some(entry) = deciding.or_else(|| subject.config.get(&first.key)) else {
        return;
    };

    let option = process.total_option();
    let message = format!(
        "the {} does not start: this size conflicts with `{option}: {}m`, which the image sets",
        process.name(),
        process.usual_total()
    );
    config.entries.retain(|other| other.key != entry.key);
    let deletion = if process.works(&config, subject) {
        format!(", or delete `{}`", entry.key)
    } else {
        String::new()
    };
    let help = match fitting_total_mb(subject, process, &sizes) {
        Some(total) => format!("add `{option}: {total}m`{deletion}"),
        None => format!("set `{option}`, and as few of its parts as possible"),
    };
    findings
        .value(Severity::Error, entry, message)
        .rests_on_missing()
        .help(help);
}

/// The options of a process that surely adds them to the file of Flink's image, with the size in that file.
pub(super) fn container_options(subject: &Subject<'_>, process: Process) -> Option<Config> {
    let started = &subject.target.started;
    // A whole file replaces that of the image.
    if !subject.target.is_part || started.is_ignored || started.may_be_overridden {
        return None;
    }

    let container = started.processes.iter().find(|container| {
        Process::of(container) == process
            && container.image_maker == ImageMaker::Flink
            && !container.is_prepared
    })?;
    with_image_size(subject, container)
}

/// A total size with which the process starts. Beside a fixed part, a total can also be too large.
pub(super) fn fitting_total_mb(
    subject: &Subject<'_>,
    process: Process,
    sizes: &Config,
) -> Option<u32> {
    let heap_with = |total: u32| {
        let mut sizes = sizes.clone();
        sizes.overlay(&process.total_option(), &format!("{total}m"));
        process.heap(&sizes, subject).ok()
    };

    let derived = process.total_mb(sizes, subject);
    let mut others = (4..=64).map(|step| step * 256);
    // A TaskManager needs the usual heap for itself, and more for its tasks.
    let has_heap = |total: &u32| heap_with(*total).is_some_and(|heap| heap >= 2 * USUAL_HEAP);
    derived
        .filter(|total| heap_with(*total).is_some())
        .or_else(|| others.find(has_heap))
}
