//! The memory of the JobManager and the TaskManager in bytes, as their start scripts calculate it.
//! `tests/oracle/memory.rs` compares the results with those of each release's own classes.
//!
//! Not here: whether a single value is a size, which is in `flink/convert.rs`.

mod job_manager;
mod parts;
mod sizes;
mod task_manager;

pub use job_manager::job_manager;
pub use parts::{JobManager, Jvm, MemoryError, TaskManager, USUAL_HEAP};
pub use task_manager::{is_replaced_buffer_count, task_manager};
