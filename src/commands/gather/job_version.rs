//! Finds the Flink version for which the build file of a project compiles its jobs.

use super::containers::{around, read_text};
use crate::flink::Version;
use crate::flink::target::FactSource;
use crate::flink::version::{ALL, NamedVersion};
use crate::io::Bounds;
use std::path::Path;

/// What stands before the version in the files of Maven, Gradle and sbt.
const BEGINNINGS: [&str; 4] = [
    "<flink.version>",
    "flinkVersion",
    "org.apache.flink:flink-java:",
    "org.apache.flink:flink-core:",
];

/// The version in the nearest build file above a configuration, if it is older than those that fctl knows.
///
/// A cluster can be newer than its jobs, so this is no way to find its exact version. But it shows that the
/// errors of today's versions may be none for this file. `path` is a path without links.
pub(super) fn old_job_version(path: &Path, bounds: &Bounds) -> Option<(Version, FactSource)> {
    let levels = around(path.parent()?, bounds);
    let mut build_files = levels
        .iter()
        .filter_map(|level| level.build_file.as_deref());
    let (version, build_file) =
        build_files.find_map(|file| Some((built_version(&read_text(file)?)?, file)))?;

    let name = build_file.file_name()?.to_string_lossy().into_owned();
    let is_old = version < ALL[0].into();
    version
        .checked_version(FactSource::Detected(name))
        .filter(|_| is_old)
}

/// Removes the comments of XML, and the lines that begin with `//`.
fn without_comments(text: &str) -> String {
    let mut parts = text.split("<!--");
    let first = parts.next();
    let behind_comments = parts.filter_map(|part| Some(part.split_once("-->")?.1));
    let lines = first
        .into_iter()
        .chain(behind_comments)
        .flat_map(str::lines);
    let code: Vec<&str> = lines
        .filter(|l| !l.trim_start().starts_with("//"))
        .collect();
    code.join("\n")
}

/// The Flink version that a build file names.
pub(super) fn named_version(text: &str) -> Option<NamedVersion> {
    let text = without_comments(text);
    let mut rests = BEGINNINGS
        .iter()
        .flat_map(|beginning| text.split(beginning).skip(1));
    rests.find_map(leading_version)
}

/// The Flink version in a property or a dependency of a build file.
pub(super) fn built_version(text: &str) -> Option<NamedVersion> {
    named_version(text).or_else(|| dependency_version(text))
}

/// The version of the first dependency on Flink's streaming API in a `pom.xml`.
fn dependency_version(pom: &str) -> Option<NamedVersion> {
    // A project can have a name such as `flink-streaming-jobs`, too.
    let is_of_flink = |rest: &&str| {
        ["java<", "java_", "scala_"]
            .iter()
            .any(|end| rest.starts_with(end))
    };

    let pom = without_comments(pom);
    let rest = pom
        .split("<artifactId>flink-streaming-")
        .find(is_of_flink)?;
    let (dependency, _) = rest.split_once("</dependency>")?;
    leading_version(dependency.split_once("<version>")?.1)
}

/// 1.17 for ` = "1.17.1"`, whatever follows.
fn leading_version(text: &str) -> Option<NamedVersion> {
    let text = text.trim_start_matches([' ', '=', '"', '\'']);
    let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != '.');
    NamedVersion::read(numbers.next()?)
}

#[cfg(test)]
mod tests {
    use super::dependency_version;

    #[test]
    fn a_dependency_names_the_version() {
        let version_of = |name| {
            let pom =
                format!("<artifactId>{name}</artifactId>\n<version>1.17.1</version></dependency>");
            dependency_version(&pom).map(|version| version.to_string())
        };
        assert_eq!(version_of("flink-streaming-java").as_deref(), Some("1.17"));
        assert_eq!(version_of("flink-streaming-jobs"), None);
    }
}
