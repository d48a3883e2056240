//! KY015 for `-Xms` and `-Xmx`. Flink sets both to the heap that it calculates, and the flags of
//! `env.java.opts` come later.

use super::ky008_image_size::container_options;
use super::ky008_process::Process;
use super::{Findings, Subject};
use crate::config::{Entry, value};
use crate::flink::options::JVM_FLAGS;
use crate::report::Severity;

/// A flag such as `-Xmx512m`.
struct HeapFlag<'a> {
    entry: &'a Entry,
    bytes: i64,
}

pub(super) fn check_heap_flags(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut reported = None;
    for process in [Process::JobManager, Process::TaskManager] {
        let Some((entry, problem)) = conflict(subject, process) else {
            continue;
        };
        if reported.replace(entry.key_span) == Some(entry.key_span) {
            continue;
        }

        // The command that starts a process can give it another size.
        let mut containers = subject.target.started.processes.iter();
        let is_sure = containers.any(|c| Process::of(c) == process && c.shows_configuration());
        let severity = if is_sure {
            Severity::Error
        } else {
            Severity::Warning
        };
        let message = format!("{problem}: the {} does not start", process.name());
        findings.value(severity, entry, message).help(
            "remove `-Xms` and `-Xmx`: Flink calculates the heap from `jobmanager.memory.process.size` and `taskmanager.memory.process.size`",
        );
    }
}

/// The option that puts the initial heap above the maximum, and the message.
fn conflict<'a>(subject: &'a Subject<'_>, process: Process) -> Option<(&'a Entry, String)> {
    let entries = flag_entries(subject, process)?;
    let flinks_heap = || {
        let of_container = container_options(subject, process);
        let config = of_container.as_ref().unwrap_or(subject.config);
        // Up to Flink 1.9, this option had another meaning.
        let may_be_old =
            !subject.is_release_sure() && config.get("taskmanager.heap.size").is_some();
        process.heap(config, subject).ok().filter(|_| !may_be_old)
    };

    match (last_flag(&entries, "-Xms"), last_flag(&entries, "-Xmx")) {
        (Some(initial), Some(maximum)) => (initial.bytes > maximum.bytes)
            .then(|| (initial.entry, "`-Xms` is above `-Xmx`".to_owned())),
        (Some(initial), None) => {
            let heap = flinks_heap().filter(|heap| initial.bytes > *heap)?;
            Some((
                initial.entry,
                format!("`-Xms` is above Flink's own `-Xmx` of {}", size_text(heap)),
            ))
        }
        (None, Some(maximum)) => {
            let heap = flinks_heap().filter(|heap| *heap > maximum.bytes)?;
            Some((
                maximum.entry,
                format!("`-Xmx` is below Flink's own `-Xms` of {}", size_text(heap)),
            ))
        }
        (None, None) => None,
    }
}

/// `1024 MiB`, or `536870902 bytes`. Java compares the bytes, so rounding would hide the conflict.
fn size_text(bytes: i64) -> String {
    if bytes % (1 << 20) == 0 {
        format!("{} MiB", bytes >> 20)
    } else {
        format!("{bytes} bytes")
    }
}

/// The options with flags for a process, in the order in which Java gets them. `None` if the
/// process does not read them, or if they can set the heap in another way.
fn flag_entries<'a>(subject: &'a Subject<'_>, process: Process) -> Option<Vec<&'a Entry>> {
    let own = match process {
        Process::JobManager => "env.java.opts.jobmanager",
        Process::TaskManager => "env.java.opts.taskmanager",
    };
    let entries = subject.set(JVM_FLAGS).into_iter().chain(subject.found(own));
    let entries: Vec<&Entry> = entries.collect();

    let started = &subject.target.started;
    let is_read = !started.is_ignored && !started.leaves_out(process == Process::JobManager);
    let is_plain = |entry: &&Entry| {
        let text = entry.text();
        let mut flags = text.split_whitespace();
        !text.contains(['$', '{'])
            && !text.contains("HeapSize=")
            && !flags.any(|flag| has_invalid_heap_size(flag.trim_matches(['"', '\''])))
    };
    (is_read && entries.iter().all(is_plain)).then_some(entries)
}

fn last_flag<'a>(entries: &[&'a Entry], name: &str) -> Option<HeapFlag<'a>> {
    entries.iter().rev().find_map(|entry| {
        let text = entry.text();
        let mut flags = text.split_whitespace().rev();
        let size = flags.find_map(|flag| flag.trim_matches(['"', '\'']).strip_prefix(name))?;
        let bytes = value::parse_memory(size).ok()?;
        Some(HeapFlag { entry, bytes })
    })
}

/// True for `-Xmx4gb` and `-Xmx2.5g`. Java accepts a whole number with one letter.
pub(super) fn has_invalid_heap_size(flag: &str) -> bool {
    let mut sizes = ["-Xmx", "-Xms"]
        .iter()
        .filter_map(|front| flag.strip_prefix(front));
    sizes.next().is_some_and(|size| {
        let number = size
            .strip_suffix(|c: char| "kKmMgGtT".contains(c))
            .unwrap_or(size);
        number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit())
    })
}
