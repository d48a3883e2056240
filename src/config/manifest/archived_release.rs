//! Finds downloads of Flink and other programs from servers that only keep the current releases.

use super::called_script::file_name;
use super::container_fault::FaultKind;
use super::downloads::download_words;
use super::image::minor_release;
use super::image_fault::{ApacheProgram, StepFault};
use super::plugin_jar::has_later_patch;
use super::template::contains_any;
use crate::config::dockerfile::BuiltImage;

/// Apache can keep the last patch release of this and of later versions on its mirrors.
const OLDEST_KEPT: (u32, u32) = (1, 16);

/// The mirrors can still have this version of the operator, and later ones. Users report the loss of
/// older ones, for example in pull request 47 of aws-ia/terraform-aws-eks-data-addons.
const OLDEST_KEPT_OPERATOR: (u32, u32) = (1, 11);

/// The addresses from which a Dockerfile downloads a distribution of Flink.
pub(super) fn flink_downloads(image: &BuiltImage) -> impl Iterator<Item = &str> {
    download_words(image).filter(|source| {
        source.contains("://") && source.contains("/flink-") && source.ends_with(".tgz")
    })
}

/// Reports the download of a replaced release, unless the Dockerfile has another source for Flink.
pub(super) fn archived_release(image: &BuiltImage) -> Option<FaultKind> {
    // `closer.lua` leads to the archive if no mirror has a file.
    let is_fallback = |step: &String| {
        step.contains("flink") && contains_any(step, &["archive.apache.org", "closer."])
    };
    if image.steps.iter().any(is_fallback) {
        return None;
    }

    let faults: Option<Vec<FaultKind>> = flink_downloads(image).map(fault_of_url).collect();
    faults?.into_iter().next()
}

static PROGRAMS: [ApacheProgram; 3] = [
    // Even 3.9.2 and 4.0.2 count as archived: see pull request 887 of apache/kafka-site.
    ApacheProgram {
        name: "Kafka",
        directory: "/kafka/",
        file_start: "/kafka_",
        archived: &[[0, 0, 0]..[3, 9, 0]],
    },
    // Each patch release replaces the one before it: see issue 10920 of apache/maven.
    ApacheProgram {
        name: "Maven",
        directory: "/maven/maven-3/",
        file_start: "/apache-maven-",
        archived: &[[3, 0, 0]..[3, 8, 9], [3, 9, 0]..[3, 9, 11]],
    },
    // The mirrors can keep several patch releases of the later versions. Users report that 3.2.3
    // was the oldest 3.2, and that 3.3.0 is gone: see pull request 1 of tiagoferreto/HadoopJupyter,
    // and 4 of rancavil/hadoop-single-node-cluster.
    ApacheProgram {
        name: "Hadoop",
        directory: "/hadoop/common/",
        file_start: "/hadoop-",
        archived: &[
            [0, 0, 0]..[2, 10, 0],
            [3, 0, 0]..[3, 2, 3],
            [3, 3, 0]..[3, 3, 1],
        ],
    },
];

/// Reports the downloads of old releases, unless the Dockerfile has another source for the program.
pub(super) fn archived_programs(image: &BuiltImage) -> impl Iterator<Item = StepFault> {
    PROGRAMS
        .iter()
        .filter(|program| program.is_unavailable_for(image))
        .map(StepFault::ArchivedProgram)
}

impl ApacheProgram {
    fn is_unavailable_for(&self, image: &BuiltImage) -> bool {
        let package = self.name.to_lowercase();
        let archive = format!("archive.apache.org/dist/{package}");
        let is_other_source = |step: &String| {
            step.contains(&archive)
                || step.contains(" install ") && step.split([' ', ')']).any(|word| word == package)
        };

        let mut urls = download_words(image)
            .filter(|word| {
                word.contains("://") && word.contains(self.file_start) && !word.ends_with(".jar")
            })
            .peekable();

        urls.peek().is_some()
            && urls.all(|url| self.is_archived(url) == Some(true))
            && !image.steps.iter().any(is_other_source)
    }

    /// `None` if the address names no release.
    fn is_archived(&self, url: &str) -> Option<bool> {
        let (server, path) = url.split_once("://")?.1.split_once(self.directory)?;
        let version = path.split('/').next()?.trim_start_matches("hadoop-");
        let (major, minor) = minor_release(version)?;
        let patch = version.split('.').nth(2).unwrap_or("0").parse().ok()?;

        let release = [major, minor, patch];
        Some(is_mirror(server) && self.archived.iter().any(|range| range.contains(&release)))
    }
}

/// Reports the address of an old release of another program than Flink.
pub(super) fn archived_program(url: &str) -> Option<StepFault> {
    let mut programs = PROGRAMS
        .iter()
        .filter(|program| url.contains(program.file_start));
    programs
        .find(|program| program.is_archived(url) == Some(true))
        .map(StepFault::ArchivedProgram)
}

/// Reports the address of the chart of an old Flink Kubernetes operator.
pub(super) fn archived_operator(url: &str) -> Option<StepFault> {
    let (server, path) = url
        .split_once("://")?
        .1
        .split_once("/flink/flink-kubernetes-operator-")?;
    let release = path
        .split('/')
        .next()
        .filter(|release| release.matches('.').count() == 2)?;

    // 1.12.1 replaced 1.12.0: see pull request 62 of streamshub/flink-sql-examples.
    let is_replaced = minor_release(release)? < OLDEST_KEPT_OPERATOR || release == "1.12.0";
    (is_replaced && is_mirror(server)).then(|| StepFault::ArchivedOperator {
        release: release.to_owned(),
    })
}

/// Reports the address of a replaced distribution of Flink.
pub(super) fn fault_of_url(url: &str) -> Option<FaultKind> {
    let (release, _) = file_name(url).strip_prefix("flink-")?.split_once("-bin")?;
    let (server, _) = url.split_once("://")?.1.split_once("/flink/flink-")?;
    let host = server.split('/').next()?;

    let is_replaced = minor_release(release)? < OLDEST_KEPT || has_later_patch(release);
    (is_replaced && is_mirror(&server.to_lowercase())).then(|| FaultKind::ArchivedRelease {
        release: release.to_owned(),
        host: host.to_owned(),
    })
}

/// `server` is the host, with the path in front of `/flink`.
fn is_mirror(server: &str) -> bool {
    /// Servers with these texts can lead to old files: archives, `closer.lua`, and the caches of companies.
    const KEEPING_TEXTS: [&str; 12] = [
        ".local",
        ":",
        "@",
        "amazonaws",
        "archive",
        "artifactory",
        "closer",
        "corp",
        "huawei",
        "intern",
        "nexus",
        "repo",
    ];

    // `www.apache.org/dist` leads to `downloads.apache.org` (BEAM-9450). Its copies, such as
    // `www-eu`, were no archives either.
    let is_old_address = server.starts_with("www") && server.ends_with(".apache.org/dist");
    if is_old_address || ["dlcdn.apache.org", "downloads.apache.org"].contains(&server) {
        return true;
    }
    let is_ip_address = server.starts_with(|c: char| c.is_ascii_digit());
    if is_ip_address || contains_any(server, &KEEPING_TEXTS) {
        return false;
    }

    // Mirrors have names such as `apache.example.edu`, `mirrors.example.edu/apache` and
    // `ftp.example.edu/pub/apache`.
    let is_named_apache = server.starts_with("apache.") && !server.starts_with("apache.org");
    let is_named_mirror =
        contains_any(server, &["/pub/", "ftp.", "mirror"]) && server.contains("apache");
    is_named_apache || is_named_mirror
}
