//! `ENABLE_BUILT_IN_PLUGINS`: the start script of the images links these jars of `opt`, and exits if
//! one does not exist.

use super::container_fault::{ContainerFault, FaultKind, PluginFault};
use super::flink_container::FlinkContainer;
use super::image::ImageVersion;
use super::process::ImageMaker;
use super::published_images::{PATCH_RELEASES, minor_version, patch};
use super::workload_fault::WorkloadFault;

pub const PLUGINS_VARIABLE: &str = "ENABLE_BUILT_IN_PLUGINS";

/// Minor versions that still get patch releases.
const MOVING: [&str; 4] = ["1.20", "2.1", "2.2", "2.3"];

/// A jar that an image does not have, and what to write instead.
#[derive(Debug, PartialEq, Eq)]
struct AbsentJar {
    reason: PluginFault,
    /// An image that has the jar of the same version.
    image: Option<String>,
    /// The right name of the jar, if it has another one.
    name: Option<String>,
}

/// The jars that the image of a container does not have. Those with the same cause are one fault.
pub(super) fn absent_plugins(container: &FlinkContainer) -> Vec<ContainerFault> {
    let Some(variable) = container.variable(PLUGINS_VARIABLE) else {
        return Vec::new();
    };
    // A volume can add jars to those of the image.
    let adds_jar = |jar: &str| {
        container
            .volume_at(&format!("/opt/flink/opt/{jar}"))
            .is_some()
    };
    if variable
        .value
        .split([';', ' ', '\n'])
        .take(20)
        .any(adds_jar)
    {
        return Vec::new();
    }

    let kinds = match (container.image_maker, &container.image_version) {
        (ImageMaker::Flink, Some(version)) => absent_jars(&variable.value, version),
        (ImageMaker::Other, None) if !container.is_service() => {
            let jars = variable.value.clone();
            vec![FaultKind::Workload(WorkloadFault::PluginsOfOwnImage {
                image: container.image.text.clone(),
                jars,
            })]
        }
        _ => Vec::new(),
    };

    let faults = kinds
        .into_iter()
        .map(|kind| ContainerFault::new(kind, variable.place));
    faults.collect()
}

/// The fault of a pod whose image may be built from `base`. `None` unless the jars are of the same minor
/// version: only that shows that the Dockerfile belongs to the pod.
pub fn absent_plugins_of_base(jars: &str, base: &ImageVersion) -> Option<FaultKind> {
    let is_related = jars.contains(&format!("-{}.", minor_version(&base.release)));
    absent_plugins_of_build(jars, base).filter(|_| is_related)
}

/// The fault of a container whose image is built from `base`.
pub fn absent_plugins_of_build(jars: &str, base: &ImageVersion) -> Option<FaultKind> {
    let mut fault = absent_jars(jars, base).into_iter().next()?;
    let FaultKind::AbsentPlugin {
        reason: reason @ PluginFault::OtherVersion,
        help,
        ..
    } = &mut fault
    else {
        return None;
    };

    *reason = PluginFault::OtherVersionInBase;
    *help = dockerfile_help_text(help);
    base.is_official.then_some(fault)
}

/// `jars` is the value of the variable.
fn absent_jars(jars: &str, version: &ImageVersion) -> Vec<FaultKind> {
    // The jars of a snapshot have other names than those of a release.
    if version.image.contains("SNAPSHOT") {
        return Vec::new();
    }

    let jars = jars.split([';', ' ', '\n']);
    let plugins = jars.filter(|jar| jar.starts_with("flink-") && !jar.contains(['$', '{']));
    let mut groups: Vec<(Vec<&str>, Vec<AbsentJar>)> = Vec::new();
    for jar in plugins.take(20) {
        let Some(absent) = absent_in_image(jar, version) else {
            continue;
        };
        let has_same_cause = |(_, group): &&mut (Vec<&str>, Vec<AbsentJar>)| {
            group[0].reason == absent.reason && group[0].image == absent.image
        };
        if let Some((jars, group)) = groups.iter_mut().find(has_same_cause) {
            jars.push(jar);
            group.push(absent);
        } else {
            groups.push((vec![jar], vec![absent]));
        }
    }

    let faults = groups
        .into_iter()
        .map(|(jars, group)| FaultKind::AbsentPlugin {
            jar: jars.join("` and `"),
            image: version.image.clone(),
            reason: group[0].reason,
            help: help_text(&group),
            is_in_dockerfile: false,
        });
    faults.collect()
}

/// The fault of a Dockerfile that copies a jar out of `opt`. `None` if its base has the jar.
pub(super) fn absent_copied_jar(jar: &str, base: &ImageVersion) -> Option<FaultKind> {
    // Without a version, the name had a variable that fctl does not know.
    let has_release = split_version(jar).1.and_then(patch).is_some();
    if !jar.starts_with("flink-") || !has_release || jar.contains("shaded") {
        return None;
    }

    let absent = absent_in_image(jar, base)?;
    Some(FaultKind::AbsentPlugin {
        jar: jar.to_owned(),
        image: base.image.clone(),
        reason: absent.reason,
        help: dockerfile_help_text(&help_text(&[absent])),
        is_in_dockerfile: true,
    })
}

/// `None` if the image has the jar in `opt`.
fn absent_in_image(jar: &str, image: &ImageVersion) -> Option<AbsentJar> {
    if jar.starts_with("flink-metrics-") && image.is_published() && image.is_at_least((1, 11)) {
        Some(AbsentJar {
            reason: PluginFault::Reporter,
            image: None,
            name: None,
        })
    } else if image.is_latest() {
        find_outdated(jar)
    } else {
        find_absent(jar, &image.release, &image.image)
    }
}

const USE_IMAGE: &str = "use the image";

/// ``use the image `flink:1.15.4`, and write `flink-s3-fs-hadoop-1.15.4.jar` ``
fn help_text(group: &[AbsentJar]) -> String {
    if group.iter().any(|jar| jar.reason == PluginFault::Reporter) {
        return "leave out `flink-metrics-...`: Flink's reporters are already in `plugins`"
            .to_owned();
    }

    let names: Vec<&str> = group.iter().filter_map(|jar| jar.name.as_deref()).collect();
    let names = names.join("` and `");
    match group.first().and_then(|jar| jar.image.as_ref()) {
        Some(image) if names.is_empty() => format!("{USE_IMAGE} `{image}`"),
        Some(image) => format!("{USE_IMAGE} `{image}`, and write `{names}`"),
        None => format!("write `{names}`"),
    }
}

/// In the place of an image that is built, Flink's would lack what the Dockerfile adds.
fn dockerfile_help_text(help: &str) -> String {
    help.replace(USE_IMAGE, "base the Dockerfile on")
}

/// True for `1.18.0`, because `1.18.1` exists.
pub(super) fn has_later_patch(release: &str) -> bool {
    let mut known = PATCH_RELEASES.into_iter();
    known.any(|last| minor_version(last) == minor_version(release) && patch(release) < patch(last))
}

/// A jar of Flink 1, which the latest image does not have.
fn find_outdated(jar: &str) -> Option<AbsentJar> {
    let release = split_version(jar).1?;
    (release.starts_with("1.") && patch(release).is_some()).then(|| AbsentJar {
        reason: PluginFault::OtherVersion,
        image: Some(format!("flink:{release}")),
        name: None,
    })
}

/// `None` if the image has the jar.
fn find_absent(jar: &str, release: &str, image: &str) -> Option<AbsentJar> {
    let (plugin, jar_release) = split_version(jar);
    if release.split('.').count() > 2 {
        let is_there = jar.ends_with(".jar") && jar_release == Some(release);
        return (!is_there).then(|| AbsentJar {
            reason: PluginFault::OtherVersion,
            image: None,
            name: Some(format!("{plugin}-{release}.jar")),
        });
    }

    // A tag such as `1.20` is the newest patch release.
    let newest = PATCH_RELEASES
        .into_iter()
        .find(|known| minor_version(known) == release)?;
    let is_newest = jar.ends_with(".jar")
        && jar_release.is_some_and(|jar_release| {
            minor_version(jar_release) == release && patch(jar_release) >= patch(newest)
        });
    if is_newest && !MOVING.contains(&release) {
        return None;
    }

    let exact_release = jar_release
        .filter(|jar_release| minor_version(jar_release) == release && patch(jar_release).is_some())
        .unwrap_or(newest);
    let has_right_name = jar_release == Some(exact_release) && jar.ends_with(".jar");
    Some(AbsentJar {
        reason: if is_newest {
            PluginFault::MovingTag
        } else {
            PluginFault::OtherVersion
        },
        image: Some(image.replacen(release, exact_release, 1)),
        name: (!has_right_name).then(|| format!("{plugin}-{exact_release}.jar")),
    })
}

/// `flink-s3-fs-hadoop` and `1.18.1` for `flink-s3-fs-hadoop-1.18.1.jar`. The version of a snapshot
/// is `1.18-SNAPSHOT`.
fn split_version(jar: &str) -> (&str, Option<&str>) {
    let name = jar.strip_suffix(".jar").unwrap_or(jar);
    let version_start = name
        .match_indices('-')
        .map(|(at, _)| at + 1)
        .find(|start| name[*start..].starts_with(|c: char| c.is_ascii_digit()));
    match version_start {
        Some(start) => (&name[..start - 1], Some(&name[start..])),
        None => (name, None),
    }
}

#[cfg(test)]
mod tests {
    use super::{PluginFault, find_absent, help_text};

    #[test]
    fn jars_of_images() {
        let fault = |jar: &str, release: &str| {
            let image = format!("flink:{release}-java11");
            let absent = find_absent(jar, release, &image)?;
            Some((absent.reason, help_text(&[absent])))
        };
        let other = |help: &str| Some((PluginFault::OtherVersion, help.to_owned()));

        assert_eq!(fault("flink-s3-fs-hadoop-1.16.3.jar", "1.16.3"), None);
        assert_eq!(fault("flink-s3-fs-hadoop-1.16.3.jar", "1.16"), None);
        assert_eq!(
            fault("flink-s3-fs-hadoop-1.15.0.jar", "1.16.3"),
            other("write `flink-s3-fs-hadoop-1.16.3.jar`")
        );
        assert_eq!(
            fault("flink-s3-fs-hadoop", "1.16.3"),
            other("write `flink-s3-fs-hadoop-1.16.3.jar`")
        );
        assert_eq!(
            fault("flink-s3-fs-hadoop-1.15-SNAPSHOT.jar", "1.15"),
            other("use the image `flink:1.15.4-java11`, and write `flink-s3-fs-hadoop-1.15.4.jar`")
        );
        assert_eq!(
            fault("flink-s3-fs-presto-1.20.0.jar", "1.20"),
            other("use the image `flink:1.20.0-java11`")
        );
        assert_eq!(
            fault("flink-s3-fs-presto-1.20.9.jar", "1.20"),
            Some((
                PluginFault::MovingTag,
                "use the image `flink:1.20.9-java11`".to_owned()
            ))
        );
        // A version that fctl does not know.
        assert_eq!(fault("flink-s3-fs-presto-3.0.0.jar", "3.0"), None);
    }
}
