//! The memory of the TaskManager: `TaskExecutorProcessUtils` and `TaskExecutorFlinkMemoryUtils`.

use super::parts::{Jvm, MemoryError, Result, TaskManager};
use super::sizes::{MemoryOptions, RangeOptions, Sizes, check_fraction, times};
use crate::config::Config;
use crate::flink::convert;
use crate::flink::options::find_entry;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::words::mebibytes;

static OPTIONS: MemoryOptions = MemoryOptions {
    fine: &[TASK_HEAP, MANAGED],
    flink: "taskmanager.memory.flink.size",
    process: "taskmanager.memory.process.size",
    metaspace: "taskmanager.memory.jvm-metaspace.size",
    overhead: [
        "taskmanager.memory.jvm-overhead.min",
        "taskmanager.memory.jvm-overhead.max",
        "taskmanager.memory.jvm-overhead.fraction",
    ],
    legacy: ["taskmanager.heap.size", "taskmanager.heap.mb"],
};

const TASK_HEAP: &str = "taskmanager.memory.task.heap.size";
const MANAGED: &str = "taskmanager.memory.managed.size";
const MANAGED_FRACTION: &str = "taskmanager.memory.managed.fraction";
const NETWORK: RangeOptions = [
    "taskmanager.memory.network.min",
    "taskmanager.memory.network.max",
    "taskmanager.memory.network.fraction",
];
/// The number of network buffers.
const BUFFERS: &str = "taskmanager.network.numberOfBuffers";
/// The size of a network buffer.
const SEGMENT: &str = "taskmanager.memory.segment-size";
const SLOTS: &str = "taskmanager.numberOfTaskSlots";
const CORES: &str = "taskmanager.cpu.cores";

/// The memory of a TaskManager with this configuration.
///
/// # Errors
/// Says why the TaskManager does not start.
pub fn task_manager(
    config: &Config,
    version: Version,
    deployment: Deployment,
) -> Result<TaskManager> {
    let sizes = Sizes::read(config, version, &OPTIONS, deployment, OPTIONS.flink)?;
    let memory = if sizes.are_set(OPTIONS.fine) {
        with_fine_sizes(&sizes)?
    } else {
        with_total(&sizes)?
    };

    check_cores(&sizes)?;
    Ok(memory)
}

/// The memory if the heap of the tasks and the managed memory are set. The JVM's part follows from
/// Flink's own memory.
fn with_fine_sizes(sizes: &Sizes<'_>) -> Result<TaskManager> {
    let parts = if sizes.is_set(OPTIONS.flink) {
        network_gets_rest(sizes, sizes.size(OPTIONS.flink)?)?
    } else {
        without_total(sizes)?
    };
    let jvm = sizes.jvm_beside(&OPTIONS, parts.flink()?)?;
    Ok(TaskManager { jvm, ..parts })
}

/// The memory if the total size of the process or of Flink's own memory is set.
fn with_total(sizes: &Sizes<'_>) -> Result<TaskManager> {
    let (flink, jvm) = sizes.split_total(&OPTIONS)?;
    let parts = if sizes.is_set(TASK_HEAP) {
        network_gets_rest(sizes, flink)?
    } else {
        task_heap_gets_rest(sizes, flink)?
    };
    Ok(TaskManager { jvm, ..parts })
}

/// The parts that do not depend on a total size. The others are 0.
fn fixed_parts(sizes: &Sizes<'_>) -> Result<TaskManager> {
    Ok(TaskManager {
        framework_heap: sizes.size("taskmanager.memory.framework.heap.size")?,
        framework_off_heap: sizes.size("taskmanager.memory.framework.off-heap.size")?,
        task_off_heap: sizes.size("taskmanager.memory.task.off-heap.size")?,
        task_heap: 0,
        network: 0,
        managed: 0,
        jvm: Jvm {
            metaspace: 0,
            overhead: 0,
        },
    })
}

/// All parts but the network and the JVM, if the heap of the tasks is set.
fn parts_with_task_heap(sizes: &Sizes<'_>, flink: i64) -> Result<TaskManager> {
    let fixed = fixed_parts(sizes)?;
    Ok(TaskManager {
        task_heap: sizes.size(TASK_HEAP)?,
        managed: managed_memory(sizes, flink)?,
        ..fixed
    })
}

/// Flink's own memory if no total size is set: the network gets a fraction.
fn without_total(sizes: &Sizes<'_>) -> Result<TaskManager> {
    let parts = parts_with_task_heap(sizes, 0)?;
    let others = parts.flink()?;

    let network = match buffers_size(sizes)? {
        Some(size) => size,
        None => sizes.range(NETWORK)?.part_beside(others).ok_or_else(|| {
            MemoryError::sum(
                "the network memory does not fit into 64 bits",
                &[NETWORK[2]],
            )
        })?,
    };
    Ok(TaskManager { network, ..parts })
}

/// Flink's own memory of this total size if the heap of the tasks is set: the network gets what is
/// left.
fn network_gets_rest(sizes: &Sizes<'_>, flink: i64) -> Result<TaskManager> {
    let parts = parts_with_task_heap(sizes, flink)?;
    let network = flink - parts.flink()?;
    let total_option = sizes.total_option(&OPTIONS);
    if network < 0 {
        return Err(MemoryError::sum(
            "heap, managed memory and the framework's memory are larger than the total",
            &[total_option, TASK_HEAP, MANAGED],
        ));
    }

    let fits = match buffers_size(sizes)? {
        Some(size) => size == network,
        None => sizes.range(NETWORK)?.contains(network),
    };
    if !fits {
        let left = mebibytes(network);
        return Err(MemoryError::sum(
            &format!("{left} would be left for the network memory, which is outside its range"),
            &[total_option, TASK_HEAP, NETWORK[1], NETWORK[0]],
        ));
    }
    Ok(TaskManager { network, ..parts })
}

/// Flink's own memory of this total size if the heap of the tasks is not set: the heap gets what is
/// left.
fn task_heap_gets_rest(sizes: &Sizes<'_>, flink: i64) -> Result<TaskManager> {
    let fixed = fixed_parts(sizes)?;
    let managed = managed_memory(sizes, flink)?;
    let network = match buffers_size(sizes)? {
        Some(size) => size,
        None => sizes
            .range(NETWORK)?
            .part_of(flink)
            .ok_or(MemoryError::Value(NETWORK[2]))?,
    };

    let parts = TaskManager {
        managed,
        network,
        ..fixed
    };

    let task_heap = flink - parts.flink()?;
    if task_heap < 0 {
        return Err(MemoryError::sum(
            "no memory is left for the task heap",
            &[sizes.total_option(&OPTIONS), MANAGED, NETWORK[0]],
        ));
    }
    Ok(TaskManager { task_heap, ..parts })
}

/// The managed memory: its own size if that is set, or else a fraction of Flink's memory.
fn managed_memory(sizes: &Sizes<'_>, flink: i64) -> Result<i64> {
    if sizes.is_set(MANAGED) {
        return sizes.size(MANAGED);
    }

    let fraction = sizes.fraction(MANAGED_FRACTION)?;
    check_fraction(fraction, MANAGED_FRACTION)?;
    times(flink, fraction).ok_or(MemoryError::Value(MANAGED_FRACTION))
}

/// True for the number of network buffers, if other options set the size of the network.
pub fn is_replaced_buffer_count(key: &str, config: &Config, version: Version) -> bool {
    let is_set = |option: &&'static str| find_entry(option, config, version).is_some();
    key == BUFFERS && NETWORK.iter().any(is_set)
}

/// The size of the network if the number of its buffers is set. This option exists up to 1.20 and
/// counts only if no other option of the network is set.
fn buffers_size(sizes: &Sizes<'_>) -> Result<Option<i64>> {
    let is_used =
        sizes.version < Version::V2_0 && !NETWORK.iter().any(|option| sizes.is_set(option));
    let Some(raw) = sizes.raw(BUFFERS).filter(|_| is_used) else {
        return Ok(None);
    };

    let count = convert::int(raw).map_err(|_| MemoryError::Value(BUFFERS))?;
    let segment = sizes.size(SEGMENT)?;
    // A power of 2, from 4 KiB on.
    let is_segment_valid =
        segment >= 4096 && segment <= i64::from(i32::MAX) && segment & (segment - 1) == 0;
    if !is_segment_valid {
        return Err(MemoryError::Value(SEGMENT));
    }
    if count < 0 {
        return Err(MemoryError::Value(BUFFERS));
    }
    Ok(Some(i64::from(count) * segment))
}

/// Fails if the number of cores is not above 0. If it is not set, a TaskManager has as many cores
/// as slots.
fn check_cores(sizes: &Sizes<'_>) -> Result<()> {
    let (option, cores) = match sizes.raw(CORES) {
        Some(raw) => (CORES, convert::double(raw).ok()),
        None => {
            let slots = sizes.raw(SLOTS).map_or(Ok(1), convert::int);
            (SLOTS, slots.ok().map(f64::from))
        }
    };

    if cores.is_some_and(|cores| cores > 0.0 && cores.is_finite()) {
        Ok(())
    } else {
        Err(MemoryError::Value(option))
    }
}
