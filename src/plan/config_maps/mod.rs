//! Plans changes of the ConfigMaps of a cluster on Kubernetes.
//!
//! Not here: which pointers are broken, which is in `plan/repair.rs` as for ZooKeeper.

pub mod clean;
pub mod edit;
pub mod repair;
pub mod restore;
