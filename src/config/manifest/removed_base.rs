//! Finds base images for Java that Docker Hub no longer has.

use super::container_fault::FaultKind;
use crate::config::docker_hub::name_on_hub;

const VARIANTS: [&str; 7] = [
    "alpine", "bullseye", "buster", "jdk", "jre", "slim", "stretch",
];

/// Reports `openjdk:11-jre`. In November 2025, the maintainers deleted the tags that have neither
/// an exact version nor a sign of early access (pull request 550 of docker-library/openjdk).
/// The older image `java` has been missing since 2022.
pub(super) fn removed_base(base: &str) -> Option<FaultKind> {
    let tag = match name_on_hub(base).split_once(':')? {
        ("openjdk", tag) => tag,
        ("java", tag) if tag.contains('8') => tag.trim_start_matches("openjdk-"),
        _ => return None,
    };

    let mut parts = tag.split('-');
    let java = parts
        .next()?
        .parse()
        .ok()
        .filter(|java| [8, 11, 17, 21].contains(java))?;
    parts
        .all(|part| VARIANTS.contains(&part))
        .then(|| FaultKind::RemovedBase {
            base: base.to_owned(),
            java,
        })
}
