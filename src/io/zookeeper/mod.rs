//! Reads ZooKeeper: the state of its servers, their connections, znodes, and changes of znodes.
//! Commands use `ensemble.rs`, which opens a session and reads with it.
//!
//! Not here: ending a leader's session, which is in `io/apply/session`.

pub(super) mod admin_server;
pub mod connect;
pub mod ensemble;
mod failure;
pub mod members;
pub(crate) mod stream;
pub mod subtree;
mod surroundings;
pub mod watch;
