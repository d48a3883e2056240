//! KY008 for a JobManager that starts, but has almost no heap.

use super::ky008_process::Process;
use super::{Findings, Subject};
use crate::flink::Version;
use crate::flink::memory::USUAL_HEAP;
use crate::report::Severity;

const TOTAL: &str = "jobmanager.memory.process.size";

/// With less heap, a JobManager can run out of memory with the smallest job.
const SMALL_HEAP: i64 = 32 << 20;

pub(super) fn check_small_heap(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let started = &subject.target.started;
    let is_chosen = subject.found("jobmanager.memory.heap.size").is_some();
    if started.leaves_out(true) || started.is_ignored || is_chosen {
        return;
    }

    let process = Process::JobManager;
    let heap = process.heap(subject.config, subject).ok();
    let (Some(entry), Some(heap)) = (subject.found(TOTAL), heap.filter(|heap| *heap < SMALL_HEAP))
    else {
        return;
    };

    let message = format!(
        "this size leaves the JobManager {} MiB of heap: it starts, but can run out of memory when it gets a job",
        heap >> 20
    );
    let missing_mb = (USUAL_HEAP - heap) >> 20;
    // Only these versions have failed with the smallest job.
    let has_failed = (Version::V1_18..=Version::V1_20).contains(&subject.version());
    let severity = if has_failed {
        Severity::Warning
    } else {
        Severity::Info
    };
    findings.value(severity, entry, message).help(format!(
        "add at least {missing_mb} MiB, also to a memory limit of the container: Flink recommends {} MiB of heap",
        USUAL_HEAP >> 20
    ));
}
