//! Finds services of a compose file whose image cannot be built.

use super::containers::{DescribedContainer, normalized, read_text};
use super::copy_source::path_in_context;
use super::files_around::is_never_created;
use super::readers::find_service;
use crate::config::manifest::{ContainerFault, FaultKind, Refusal, build_failure};
use crate::io::{Bounds, ConfigFile};

/// Endings of files that people write and commit. Jars and archives are often downloaded or built first.
const WRITTEN_ENDINGS: [&str; 8] = [
    ".properties",
    ".py",
    ".sh",
    ".sql",
    ".txt",
    ".xml",
    ".yaml",
    ".yml",
];

/// Directories that a build creates.
const OUTPUT_DIRECTORIES: [&str; 4] = ["build", "dist", "out", "target"];

/// Replaces each unchecked build by the reason why it fails, or removes it. `file` is the compose file.
pub(super) fn check_builds(file: &ConfigFile, faults: &mut Vec<ContainerFault>) {
    for fault in std::mem::take(faults) {
        let FaultKind::UncheckedBuild { service } = &fault.kind else {
            faults.push(fault);
            continue;
        };
        let container = find_service(file, service);
        let Some(kind) = container.and_then(|container| failure(&container, &file.bounds)) else {
            continue;
        };

        match faults.iter_mut().find(|known| known.kind == kind) {
            Some(known) if known.place == fault.place => {}
            Some(known) => known.other_places.push(fault.place),
            None => faults.push(ContainerFault { kind, ..fault }),
        }
    }
}

fn failure(container: &DescribedContainer, bounds: &Bounds) -> Option<FaultKind> {
    let refusal = missing_dockerfile(container, bounds).or_else(|| missing_copy(container, bounds));
    refusal
        .map(FaultKind::RefusedFile)
        .or_else(|| build_failure(container.built_image.as_ref()?))
}

/// A missing context is a fault of its own.
fn missing_dockerfile(container: &DescribedContainer, bounds: &Bounds) -> Option<Refusal> {
    let build = container.build.as_ref()?;
    let context = normalized(&container.path.with_file_name(&build.context));
    // An empty directory can be a submodule.
    let has_files = bounds.contain(&context) && context.read_dir().ok()?.next().is_some();
    let is_literal = !build.dockerfile.contains('$') && !build.dockerfile.starts_with('/');
    if !has_files || !is_literal {
        return None;
    }

    // Docker also accepts `dockerfile` for `Dockerfile`.
    let directory = build.context.trim_end_matches('/');
    let name = build.dockerfile.trim_start_matches("./");
    let path = format!("{directory}/{name}");
    let is_missing = !context.join(name.to_lowercase()).exists()
        && is_never_created(&container.path, &path, bounds);
    is_missing.then_some(Refusal::MissingDockerfile { path })
}

fn missing_copy(container: &DescribedContainer, bounds: &Bounds) -> Option<Refusal> {
    let context = &container.build.as_ref()?.context;
    let dockerfile = read_text(container.dockerfile.as_deref()?)?;
    let copies = container.built_image.as_ref()?.copies.iter();

    let mut sources = copies.map(|copy| copy.source.as_str());
    let source = sources.find(|source| {
        let inside = path_in_context(source);
        let is_literal = dockerfile.contains(&format!(" {source} "));
        is_literal
            && is_written_file(source)
            && is_never_created(&container.path, &format!("{context}/{inside}"), bounds)
    })?;
    Some(Refusal::MissingCopy {
        source: source.to_owned(),
    })
}

fn is_written_file(source: &str) -> bool {
    let mut parts = source.split('/');
    WRITTEN_ENDINGS.iter().any(|end| source.ends_with(end))
        && !source.contains(['*', '?', '[', ':', '<', '\\'])
        && !parts.any(|part| OUTPUT_DIRECTORIES.contains(&part))
}
