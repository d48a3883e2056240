//! Recognises images that only unpack Flink's archive. The archive has no start script for
//! containers, and none of its scripts reads `FLINK_PROPERTIES` or `JOB_MANAGER_RPC_ADDRESS`.

use super::archived_release::flink_downloads;
use super::template::contains_any;
use crate::config::docker_hub::name_on_hub;
use crate::config::dockerfile::{BuiltImage, GivenFile};

/// Docker's official images with a system, Java or Python.
const PLAIN_BASES: [&str; 7] = [
    "alpine",
    "amazoncorretto",
    "debian",
    "eclipse-temurin",
    "openjdk",
    "python",
    "ubuntu",
];

/// Signs that a step changes a script or the configuration.
const CHANGING_TEXTS: [&str; 9] = [
    ".py",
    ".sh",
    ".yaml",
    "/conf",
    "<<",
    "FLINK_CONF",
    "_ENV",
    "bashrc",
    "profile",
];

/// True if an image has the scripts and the configuration of Flink's archive, and no others.
pub fn is_unpacked_flink(image: &BuiltImage) -> bool {
    let base = name_on_hub(&image.base).split(':').next().unwrap_or("");
    let may_change_flink = |step: &String| {
        step.is_empty() || step.starts_with(['.', '/']) || contains_any(step, &CHANGING_TEXTS)
    };
    let is_harmless = |copy: &GivenFile| {
        [".jar", ".py", ".sql", ".txt"]
            .iter()
            .any(|ending| copy.source.ends_with(ending))
            || flink_downloads(image).any(|url| url == copy.source)
    };

    PLAIN_BASES.contains(&base)
        && flink_downloads(image).next().is_some()
        && !image.steps.iter().any(may_change_flink)
        && image
            .copies
            .iter()
            .chain(&image.stage_copies)
            .all(is_harmless)
}
