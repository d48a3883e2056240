//! Plans what fctl would change in a cluster. A plan is computed from values alone: nothing here
//! reads or writes anything.
//!
//! Not here: carrying a plan out, which is in `io/apply`.
//!
//! A plan is printed, then confirmed, and then carried out by `io`. Right before each step `io`
//! checks again whether the reason for the step still holds.

pub mod action;
pub mod clean;
pub mod config_maps;
pub mod history;
pub mod repair;
pub mod results;
pub mod switchover;

pub use action::{Action, ActionTarget, Need, Plan, Refused, Verb};
