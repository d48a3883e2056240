//! What `fctl recovery repair` and `fctl recovery clean` share on Kubernetes: the backup, the proof
//! that no JobManager runs, and the writes.
//!
//! Not here: the plans, which are in `plan/config_maps`.

pub(super) mod backup;
pub(super) mod change;
pub(super) mod stopped;
pub(super) mod subject;
