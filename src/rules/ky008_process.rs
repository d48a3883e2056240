//! KY008: the two processes, and the memory that a configuration gives them.

use super::Subject;
use crate::config::manifest::FlinkProcess;
use crate::config::{Config, Load};
use crate::flink::catalogue::SetOption;
use crate::flink::memory::{MemoryError, USUAL_HEAP, job_manager, task_manager};

/// A process with memory options of its own.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Process {
    JobManager,
    TaskManager,
}

impl Process {
    pub(super) fn of(container: &FlinkProcess) -> Self {
        if container.is_job_manager() {
            Self::JobManager
        } else {
            Self::TaskManager
        }
    }

    /// `jobmanager.memory.process.size`
    pub(super) fn total_option(self) -> String {
        format!("{}memory.process.size", self.prefix())
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::JobManager => "JobManager",
            Self::TaskManager => "TaskManager",
        }
    }

    /// The beginning of the keys of its options.
    pub(super) const fn prefix(self) -> &'static str {
        match self {
            Self::JobManager => "jobmanager.",
            Self::TaskManager => "taskmanager.",
        }
    }

    /// The size that Flink's own configuration file gives the process, in megabytes.
    pub(super) const fn usual_total(self) -> u32 {
        match self {
            Self::JobManager => 1600,
            Self::TaskManager => 1728,
        }
    }

    /// The heap of its JVM. Fails if the process does not start.
    pub(super) fn heap(self, config: &Config, subject: &Subject<'_>) -> Result<i64, MemoryError> {
        let (version, deployment) = (subject.version(), subject.target.deployment_for_memory());
        match self {
            Self::JobManager => {
                let memory = job_manager(config, version, deployment)?;
                memory.check_jvm()?;
                Ok(memory.heap)
            }
            Self::TaskManager => {
                let memory = task_manager(config, version, deployment)?;
                memory.check_jvm()?;
                Ok(memory.heap())
            }
        }
    }

    /// The size of the whole process, rounded up. `None` if it does not start.
    pub(super) fn total_mb(self, config: &Config, subject: &Subject<'_>) -> Option<u32> {
        let (version, deployment) = (subject.version(), subject.target.deployment_for_memory());
        let bytes = match self {
            Self::JobManager => job_manager(config, version, deployment).ok()?.total(),
            Self::TaskManager => task_manager(config, version, deployment).ok()?.total(),
        };
        u32::try_from(u64::try_from(bytes).ok()?.div_ceil(1 << 20)).ok()
    }

    /// True if the process starts with a heap that is large enough to work.
    pub(super) fn works(self, config: &Config, subject: &Subject<'_>) -> bool {
        self.heap(config, subject)
            .is_ok_and(|heap| heap >= USUAL_HEAP)
    }

    /// True for a TaskManager whose total size leaves little heap for tasks, unless an option asks for that.
    pub(super) fn lacks_task_heap(self, config: &Config, subject: &Subject<'_>) -> bool {
        self == Self::TaskManager
            && config.get("taskmanager.memory.task.heap.size").is_none()
            && task_manager(
                config,
                subject.version(),
                subject.target.deployment_for_memory(),
            )
            .is_ok_and(|memory| memory.task_heap < USUAL_HEAP)
    }
}

/// The entries from which Flink calculates the memory of a process. A file can have very many
/// others.
pub(super) fn memory_options(subject: &Subject<'_>, process: Process) -> Config {
    // Whether these two are valid does not depend on any size.
    let other = ["taskmanager.numberOfTaskSlots", "taskmanager.cpu.cores"];
    let is_read = |option: &SetOption| {
        let key = option.spec.key;
        key.starts_with(process.prefix()) && !other.contains(&key)
    };
    let entries = subject
        .set_options
        .iter()
        .filter(|option| is_read(option))
        .filter_map(|option| subject.entry(option.entry));
    Config {
        entries: entries.cloned().collect(),
        notes: Vec::new(),
        load: Load::Ok,
    }
}
