//! Finds the versions of Flink with which the jobs of a project can run. `flink run` takes that
//! of the image, and `python` that of pip. So each version counts that the project names for Flink.

use super::files_around::{has_extension, is_script, is_yaml};
use super::project_files::ProjectFiles;
use super::small_file::read_text;
use crate::config::manifest::contains_any;
use crate::flink::version::{ALL, NamedVersion, Version};
use std::collections::BTreeSet;
use std::path::Path;

/// What stands in front of a version that is installed, as [`compact`] writes it.
const INSTALLED: [&str; 8] = [
    "apache-flink==",
    "apache-flink=",
    "apache/flink:",
    "flink-version=",
    "flinkversion:v",
    "fromflink:",
    "image:flink:",
    "playgrounds:",
];

/// The same for a number that may be such a version.
const MENTIONED: [&str; 5] = [
    "flink",
    "flink-",
    "flink:",
    "flink-version:",
    "flink-version:-",
];

/// The sorted versions. All if the project leaves the version open, and none if it names one that
/// fctl does not know.
pub(super) fn project_versions(project: &ProjectFiles) -> Vec<Version> {
    let files = project.select_nearest(can_name_version);
    let mut evidence = VersionEvidence {
        is_open: !files.is_complete,
        ..VersionEvidence::default()
    };
    for path in files.paths {
        evidence.add_file(path);
    }

    match evidence
        .named
        .into_iter()
        .map(NamedVersion::known)
        .collect()
    {
        Some(_) if evidence.is_open || !evidence.is_installed => ALL.to_vec(),
        Some(versions) => versions,
        None => Vec::new(),
    }
}

fn can_name_version(path: &Path) -> bool {
    is_script(path)
        || is_yaml(path)
        || has_extension(path, &["cfg", "in", "tf", "toml", "txt"])
        || [".env", "Pipfile", "setup.py"]
            .iter()
            .any(|name| path.ends_with(name))
}

#[derive(Default)]
struct VersionEvidence {
    named: BTreeSet<NamedVersion>,
    /// True if a file installs a fixed version.
    is_installed: bool,
    /// True if a job can also get a version that no file names.
    is_open: bool,
}

impl VersionEvidence {
    fn add_file(&mut self, path: &Path) {
        let text = read_text(path).unwrap_or_default().to_lowercase();
        let is_page = has_extension(path, &["md"]);

        for line in text
            .lines()
            .filter(|line| line.contains("flink"))
            .map(compact)
        {
            if line.starts_with("#from") || line.starts_with("#image:") {
                continue;
            }
            self.named.extend(versions_behind(&INSTALLED, &line));
            self.named.extend(versions_behind(&MENTIONED, &line));

            // A page or a comment alone does not prove a version.
            let code = line.split('#').next().unwrap_or("");
            if versions_behind(&INSTALLED, code).is_empty() {
                self.is_open |= (!is_page || code.contains("pip")) && takes_any_version(code);
            } else {
                self.is_installed |= !is_page;
            }
        }
    }
}

/// `flink-version=1.20` for `flink_version ?= "1.20"`.
fn compact(line: &str) -> String {
    line.replace([' ', '"', '\'', '?'], "")
        .replace('_', "-")
        .replace(":=", "=")
}

fn versions_behind(beginnings: &[&str], line: &str) -> Vec<NamedVersion> {
    let rests = beginnings
        .iter()
        .flat_map(|beginning| line.split(beginning).skip(1));
    let versions = rests.filter_map(|rest| {
        let mut numbers = rest.split(|c: char| !c.is_ascii_digit());
        let (major, minor): (u8, u8) =
            (numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?);

        // PyFlink exists since 1.9. Other numbers are those of a project's own image, or of Scala.
        let is_of_pyflink = matches!((major, minor), (1, 9..=20) | (2, ..=9));
        NamedVersion::read(&format!("{major}.{minor}")).filter(|_| is_of_pyflink)
    });
    versions.collect()
}

/// True for a package or an image of Flink, in a line without a version.
fn takes_any_version(line: &str) -> bool {
    let uses_flink = contains_any(
        line,
        &["apache-flink", "fromflink", "image:flink:", "apache/flink:"],
    ) || line == "image:flink";
    uses_flink && !contains_any(line, &["flink-version", "showapache-flink", "uninstall"])
}
