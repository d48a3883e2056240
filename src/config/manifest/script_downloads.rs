//! Finds the downloads of a script or a YAML file that their servers do not have.

use super::archived_release::{archived_operator, archived_program, fault_of_url};
use super::called_script::file_name;
use super::closed_server::closed_host;
use super::container_fault::{ContainerFault, FaultKind};
use super::dockerfile_faults::{has_short_version, is_unpublished_connector};
use super::downloads::product;
use super::image_fault::StepFault;
use super::misnamed_jar::{CENTRAL, misnamed_path};
use super::template::contains_any;
use crate::config::script_addresses::{ScriptAddress, script_addresses};
use crate::config::source::Span;
use memchr::memmem::find;
use std::collections::HashSet;

/// Further mentions of Apache's archive do not count as a fallback.
const MOST_ARCHIVES: usize = 1_000;

/// A quick test that spares most files the search for addresses.
pub fn may_have_downloads(bytes: &[u8]) -> bool {
    let has = |text: &str| find(bytes, text.as_bytes()).is_some();
    (has("/maven2")
        || has("/flink/flink-")
        || has("/flink/$") && has("apache")
        || has(".apache.org/flink\"")
        || has(".apache.org/flink\n"))
        && has("flink")
}

/// The faults, each at its first address. `None` if no address has `flink` in it.
pub fn script_download_faults(text: &str) -> Option<Vec<ContainerFault>> {
    let addresses = script_addresses(text);
    addresses
        .iter()
        .find(|address| address.url.contains("://") && address.url.contains("flink"))?;

    let mut failing = Vec::new();
    let mut others = Vec::new();
    for ScriptAddress { url, place } in &addresses {
        match fault_of_address(url) {
            Some(kind) => failing.push((url, kind, *place)),
            None => others.push(url.as_str()),
        }
    }

    let other_products: HashSet<_> = others.iter().copied().filter_map(product).collect();
    let mut reported = HashSet::new();
    let archives: HashSet<_> = text
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'))
        .flat_map(archive_paths)
        .take(MOST_ARCHIVES)
        .collect();
    failing.retain(|(url, kind, place)| {
        let has_fallback = product(url).is_some_and(|own| other_products.contains(&own))
            || others.iter().any(|other| has_same_end(other, url))
            || archives.iter().any(|path| is_archive_for(path, kind))
            || is_followed_by_download(&text[place.end..]);
        !has_fallback && reported.insert(kind.clone())
    });

    let faults = failing.into_iter().map(|(_, kind, place)| {
        ContainerFault::new(
            FaultKind::FailingDownload(Box::new(kind)),
            last_part(text, place),
        )
    });
    Some(faults.collect())
}

/// The file or the last directory of an address. The path of a private mirror can have a token.
fn last_part(text: &str, address: Span) -> Span {
    let word = text[address.start..address.end].trim_end_matches('/');
    let offset = word.rfind('/').map_or(0, |slash| slash + 1);
    Span::new(address.start + offset, address.end)
}

fn fault_of_address(url: &str) -> Option<FaultKind> {
    // With a placeholder, a pattern or a login, fctl does not know what the server sends.
    if url.contains(['$', '{', '}', '<', '%', '@', '*']) {
        return None;
    }

    if contains_any(url, &CENTRAL) && url.ends_with(".jar") {
        return fault_of_jar(url);
    }
    let of_step = archived_operator(url)
        .or_else(|| archived_program(url))
        .or_else(|| closed_host(url));
    of_step
        .map(FaultKind::FailingStep)
        .or_else(|| fault_of_url(url))
}

/// `url` is an address on Maven Central.
fn fault_of_jar(url: &str) -> Option<FaultKind> {
    let jar = file_name(url).to_owned();
    let is_of_flink = url.contains("/org/apache/flink/");

    if is_of_flink && is_unpublished_connector(&jar) {
        Some(FaultKind::UnpublishedConnector { jar })
    } else if is_of_flink && has_short_version(&jar) {
        Some(FaultKind::ShortJarVersion { jar })
    } else {
        misnamed_path(url).map(|path| FaultKind::FailingStep(StepFault::MisnamedJar(path)))
    }
}

/// True for the same directory and file on another server.
fn has_same_end(one: &str, other: &str) -> bool {
    let count = if one.ends_with("/maven2") { 1 } else { 2 };
    one.rsplit('/')
        .take(count)
        .eq(other.rsplit('/').take(count))
}

/// True for ` || wget OTHER`, the text behind an address.
fn is_followed_by_download(rest: &str) -> bool {
    const MOST_CHARACTERS: usize = 500;

    let rest: String = rest
        .chars()
        .filter(|c| *c != '\r')
        .take(MOST_CHARACTERS)
        .collect();
    let joined = rest.replace("\\\n", " ").replace("||\n", "||");
    let command = joined
        .split(['\n', ';'])
        .next()
        .and_then(|line| line.split("&&").next());
    command
        .and_then(|command| command.split_once("||"))
        .is_some_and(|(_, other)| contains_any(other, &["://", "curl ", "wget "]))
}

/// What follows each mention of Apache's archive, or of the script that leads there.
fn archive_paths(line: &str) -> impl Iterator<Item = &str> {
    let marks = ["archive.apache.org", "closer.cgi", "closer.lua"].into_iter();
    marks
        .flat_map(|mark| line.split(mark).skip(1))
        .map(|path| path.trim_start_matches("/dist").trim_start_matches('/'))
}

/// True if a path in the archive can lead to the release that the mirrors have removed.
fn is_archive_for(path: &str, fault: &FaultKind) -> bool {
    let is_for_program = match fault {
        FaultKind::ArchivedRelease { .. } => {
            path.starts_with("flink") && !path.starts_with("flink/flink-k")
        }
        FaultKind::FailingStep(StepFault::ArchivedOperator { .. }) => {
            path.starts_with("flink/flink-k")
                || path.starts_with("flink") && !path.starts_with("flink/flink-")
        }
        FaultKind::FailingStep(StepFault::ArchivedProgram(program)) => {
            path.starts_with(&program.name.to_lowercase())
        }
        _ => return false,
    };

    // A path that is empty or begins with a variable can lead to any program.
    is_for_program || !path.starts_with(char::is_alphabetic)
}
