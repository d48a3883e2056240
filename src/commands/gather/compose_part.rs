//! Finds out whether a compose file is only a part of a project, so that other files can define its names.

use super::containers::read_text;
use super::files_around::{any_file_around, is_included_from_above, is_script, is_yaml};
use super::project_files::root_above;
use crate::config::manifest::{ContainerFault, FaultKind, Refusal, contains_any};
use crate::io::{Bounds, ConfigFile};
use std::path::Path;

/// True for the name that `docker compose up` reads without `-f`.
pub(super) fn has_default_name(path: &Path) -> bool {
    path.file_stem()
        .is_some_and(|stem| stem == "compose" || stem == "docker-compose")
}

/// Says in the fault about an undefined name whether files that fctl does not see may define it.
pub(super) fn mark_lone_part(file: &ConfigFile, fault: &mut ContainerFault) {
    if let FaultKind::RefusedFile(Refusal::Undefined { may_be_part, .. }) = &mut fault.kind
        && let Some(path) = file
            .file
            .as_deref()
            .and_then(|path| file.bounds.real_path(path))
    {
        *may_be_part = is_lone_part(&path, &file.bounds);
    }
}

/// True for a file that seems to be copied out of its project, and to be merged with other files there.
fn is_lone_part(path: &Path, bounds: &Bounds) -> bool {
    let is_of_project = |other: &Path| other != path && (is_yaml(other) || is_script(other));
    if root_above(path, bounds).is_some() || any_file_around(path, bounds, is_of_project, |_| true)
    {
        return false;
    }

    let text = read_text(path).unwrap_or_default();
    let mut header = text.lines().take_while(|line| line.starts_with('#'));
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    !has_default_name(path)
        || header.any(|line| {
            let words = line.split(|c: char| c.is_whitespace() || "`()".contains(c));
            let mut files = words.filter(|word| contains_any(word, &[".yml", ".yaml"]));
            files.any(|file| file != name)
        })
}

/// True if another file may define a service, volume or network. `docker compose -f A -f B` merges
/// files, and the name of an override file says that it is merged.
pub(super) fn is_defined_elsewhere(path: &Path, name: &str, bounds: &Bounds) -> bool {
    let file_name = path.file_name().unwrap_or_default().to_string_lossy();
    let defines_name = |text: &str| {
        let mut lines = text.lines().map(str::trim);
        lines.any(|line| {
            line.trim_start_matches(['"', '\''])
                .strip_prefix(name)
                .is_some_and(|rest| rest.trim_start_matches(['"', '\'']).starts_with(':'))
        })
    };
    let is_other_yaml = |other: &Path| other != path && is_yaml(other);
    file_name.contains("override")
        || any_file_around(path, bounds, is_other_yaml, defines_name)
        || is_included_from_above(path, bounds)
}
