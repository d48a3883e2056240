//! Finds downloads of Flink and Kafka from servers that only keep the current releases.

use super::called_script::file_name;
use super::container_fault::FaultKind;
use super::downloads::download_words;
use super::image::minor_release;
use super::image_fault::StepFault;
use super::plugin_jar::has_later_patch;
use super::template::contains_any;
use crate::config::dockerfile::BuiltImage;

/// Apache can keep the last patch release of this and of later versions on its mirrors.
const OLDEST_KEPT: (u32, u32) = (1, 16);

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

/// Reports the download of an old Kafka, unless the Dockerfile has another source for it.
pub(super) fn archived_kafka(image: &BuiltImage) -> Option<StepFault> {
    /// Even 3.9.2 and 4.0.2 count as archived: see pull request 887 of apache/kafka-site.
    const OLDEST_KEPT_KAFKA: (u32, u32) = (3, 9);

    let is_archived = |url: &str| {
        let (server, path) = url.split_once("://")?.1.split_once("/kafka/")?;
        Some(is_mirror(server) && minor_release(path.split('/').next()?)? < OLDEST_KEPT_KAFKA)
    };
    let is_fallback = |step: &String| step.contains("archive.apache.org/dist/kafka");
    let mut urls = download_words(image)
        .filter(|word| word.contains("://") && word.contains("/kafka_"))
        .peekable();

    let fails = urls.peek().is_some()
        && urls.all(|url| is_archived(url) == Some(true))
        && !image.steps.iter().any(is_fallback);
    fails.then_some(StepFault::ArchivedKafka)
}

fn fault_of_url(url: &str) -> Option<FaultKind> {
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

    if ["dlcdn.apache.org", "downloads.apache.org"].contains(&server) {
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
