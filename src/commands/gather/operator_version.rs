//! Reads which version of the Flink Kubernetes operator a project installs.

use super::files_around::{any_file_around, is_script};
use crate::io::Bounds;
use std::path::Path;

/// True if the scripts and pages around a manifest name versions of the Flink Kubernetes operator, and all
/// of them are older than 1.7.
pub(super) fn has_old_operator(path: &Path, bounds: &Bounds) -> bool {
    let names_version = |is_wanted: fn((u32, u32)) -> bool| {
        any_file_around(path, bounds, is_script, |text| {
            operator_versions(text).any(is_wanted)
        })
    };
    names_version(|version| version < (1, 7)) && !names_version(|version| version >= (1, 7))
}

/// The versions in names such as `flink-kubernetes-operator-1.5.0`, which the address of its chart has,
/// and in the name of its image.
pub(super) fn operator_versions(text: &str) -> impl Iterator<Item = (u32, u32)> {
    let rests = text.split("flink-kubernetes-operator").skip(1);
    rests.filter_map(|rest| {
        let version = rest.strip_prefix(['-', ':'])?;
        let mut numbers = version.split('.').map(|number| number.parse().ok());
        Some((numbers.next()??, numbers.next()??))
    })
}
