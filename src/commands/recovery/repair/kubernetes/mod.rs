//! `fctl recovery repair` on Kubernetes.
//!
//! Not here: the backup and the writes, which are in `commands/recovery/kubernetes`.

mod apply;
mod plan;
mod text;

pub(super) use apply::{run, undo};
