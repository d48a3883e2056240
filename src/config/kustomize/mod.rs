//! Builds an overlay as `kubectl kustomize` does, and remembers where each value was written.
//!
//! Objects that others refer to, such as ConfigMaps, keep their names: kustomize changes the name
//! and its references together. Annotations and generated Secrets are left out.
//!
//! Not here: what patches mean for a base that is checked alone, which is in
//! `config/manifest/patched_base.rs`.

mod build;
mod json_patch;
mod merge_patch;
mod node;
mod resource;
mod transformers;

pub use build::{BuiltOverlay, OverlayFiles};
