//! Finds out whether Docker Compose reads a file together with others, which can change its services.

use super::cache::Cache;
use super::files_around::{
    MOST_FILES, any_file_around, files_around, files_in, is_script, is_yaml,
};
use super::project_files::root_above;
use super::small_file::read_text;
use crate::config::manifest::{contains_any, read_services};
use crate::io::Bounds;
use std::cell::LazyCell;
use std::collections::HashSet;
use std::path::{Path, PathBuf};

/// True if Docker Compose may read the file together with another one, which can add names and
/// networks.
pub(super) fn may_get_more_services(path: &Path, bounds: &Bounds) -> bool {
    has_override_file(path, bounds, |_| true)
        || is_merged_by(path, bounds, names_several_files, |text| {
            has_key(text, &["include:", "extends:"])
        })
}

/// True if another file can change the services of a compose file. A plain `include` leaves them as
/// they are.
pub(super) fn may_be_overridden(path: &Path, bounds: &Bounds) -> bool {
    has_override_file(path, bounds, |_| true)
        || may_be_changed_by(path, bounds, names_several_files)
}

/// True if Docker Compose finds an override file beside a compose file, and `counts` accepts its text.
fn has_override_file(path: &Path, bounds: &Bounds, counts: impl Fn(&str) -> bool) -> bool {
    let is_override = |other: &Path| {
        let name = other.file_name().unwrap_or_default().to_string_lossy();
        other.parent() == path.parent() && name.contains("compose.override")
    };
    any_file_around(path, bounds, is_override, counts)
}

/// True if another file can change a service that the compose file itself defines. Unlike
/// [`may_be_overridden`], this leaves out a command whose other files only add services, and an
/// override file whose text `counts` does not accept.
pub(super) fn may_change_own_service(
    path: &Path,
    bounds: &Bounds,
    counts: impl Fn(&str) -> bool,
) -> bool {
    let is_unseen = |name: &str| {
        let other = path.with_file_name(name);
        name.contains('/') || !bounds.contain(&other) || !other.is_file()
    };
    let names_unseen_file = |line: &str| yaml_names(line).any(is_unseen);

    // A script can collect the files in several lines.
    let may_name_services = LazyCell::new(|| {
        let adds_file = |line: &str| {
            line.contains("-f ") && names_unseen_file(line)
                || contains_any(line, &["-f $", "-f \"$"])
        };
        shares_service_names(path, bounds)
            || any_file_around(path, bounds, is_script, |text| text.lines().any(adds_file))
    });

    let merges_same_service = |line: &str| {
        names_several_files(line)
            && (line.contains('$') || names_unseen_file(line) || *may_name_services)
    };
    has_override_file(path, bounds, counts) || may_be_changed_by(path, bounds, merges_same_service)
}

/// True if `extends`, `include`, or a line that `is_merging` accepts can change a compose file.
fn may_be_changed_by(path: &Path, bounds: &Bounds, is_merging: impl Fn(&str) -> bool) -> bool {
    let has_namesakes = LazyCell::new(|| shares_service_names(path, bounds));
    is_merged_by(path, bounds, is_merging, |text| {
        let has_long_form = || has_key(text, &["- path:", "path:", "project_directory:"]);
        has_key(text, &["extends:"])
            || has_key(text, &["include:"]) && (has_long_form() || *has_namesakes)
    })
}

/// True if a line begins with one of the keys. A sentence of a page can end with these words, too.
fn has_key(text: &str, keys: &[&str]) -> bool {
    let mut lines = text.lines().map(str::trim_start);
    lines.any(|line| keys.iter().any(|key| line.starts_with(key)))
}

/// True if a file around a compose file has a service with the name of one of its own.
fn shares_service_names(path: &Path, bounds: &Bounds) -> bool {
    static KNOWN: Cache<PathBuf, HashSet<String>> = Cache::new();

    let names_in = |path: PathBuf, text: &str| {
        KNOWN.get(path, || {
            let services = text.contains("services:").then(|| read_services(text));
            services
                .into_iter()
                .flatten()
                .map(|service| service.name)
                .collect()
        })
    };
    let own = names_in(path.to_owned(), &read_text(path).unwrap_or_default());

    let mut others = files_around(path, bounds, |other| other != path && is_yaml(other));
    others.any(|(other, text)| !names_in(other, &text).is_disjoint(&own))
}

/// True if a compose file is an override file itself, or if `is_merging` accepts a line with its
/// name. Another file that names it counts, too, if `uses_named_files` accepts that file's text.
fn is_merged_by(
    path: &Path,
    bounds: &Bounds,
    is_merging: impl Fn(&str) -> bool,
    uses_named_files: impl Fn(&str) -> bool,
) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let merges_it = |text: &str| {
        let joined = text.replace("\\\n", " ");
        let mut lines = joined.lines().filter(|line| line.contains(&*name));
        text.contains(&*name) && (uses_named_files(text) || lines.any(&is_merging))
    };
    let can_merge = |other: &Path| {
        other != path && (is_yaml(other) || is_script(other) || other.ends_with(".env"))
    };
    name.contains("override")
        || any_file_around(path, bounds, can_merge, merges_it)
        || !merged_from_root(path, bounds).is_empty()
}

/// The files that a script or a page in the root of the repository gives to Docker Compose with `-f`,
/// together with a compose file from a directory below.
pub(super) fn merged_from_root(path: &Path, bounds: &Bounds) -> Vec<PathBuf> {
    let Some(root) = root_above(path, bounds).filter(|root| path.parent() != Some(root)) else {
        return Vec::new();
    };
    let relative = path.strip_prefix(root).unwrap_or(path).to_string_lossy();

    let scripts = files_in([root].into_iter(), bounds, is_script);
    let mut others = Vec::new();
    for (_, text) in scripts.filter(|(_, text)| text.contains(&*relative)) {
        let joined = text.replace("\\\n", " ");
        let commands = joined.split(['\n', ';', '&', '|', '`']);
        for names in commands.map(files_of_compose_command) {
            if names.contains(&&*relative) {
                let names = names.into_iter().filter(|name| *name != relative);
                others.extend(names.map(|name| root.join(name)));
            }
        }
    }
    others.truncate(MOST_FILES);
    others
}

/// `a.yaml` and `b.yaml` for `docker compose -f ./a.yaml -f b.yaml up`.
fn files_of_compose_command(command: &str) -> Vec<&str> {
    let words: Vec<&str> = command.split_whitespace().collect();
    let flags = words
        .windows(2)
        .filter(|pair| ["-f", "--file"].contains(&pair[0]));
    let names = flags.map(|pair| {
        pair[1]
            .trim_matches(['"', '\'', ')'])
            .trim_start_matches("./")
    });

    let is_compose = command
        .to_lowercase()
        .split(" -")
        .next()
        .is_some_and(|program| program.contains("compose"));
    names
        .filter(|name| is_compose && is_yaml(Path::new(name)))
        .collect()
}

/// True for a line that gives several files to Docker Compose. A link in Markdown has two names, too.
fn names_several_files(line: &str) -> bool {
    const MERGING_WORDS: [&str; 9] = [
        "`-f", "`pwd", "combin", "extend", "merg", "on top", "overlay", "overrid", "together",
    ];

    let is_link = line.contains("](") && !contains_any(line, &["-f ", "--file", "COMPOSE_FILE"]);
    // A line can name one file twice, as in `test -f compose.yaml || echo compose.yaml is missing`.
    let has_two_names = |text: &str| {
        let mut names = yaml_names(text);
        names.next().is_some_and(|first| {
            first.matches(".yml").count() + first.matches(".yaml").count() > 1
                || names.any(|other| other != first)
        })
    };

    // A sentence can name alternatives, and a line can have two commands with one file each.
    let mut parts = line.split('`').flat_map(|part| part.split("&&"));
    let is_about_merging = contains_any(&line.to_lowercase(), &MERGING_WORDS);
    !is_link && has_two_names(line) && (is_about_merging || parts.any(has_two_names))
}

fn yaml_names(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split([' ', '\t', '"', '\'', '`', ':', ';', ',', '=']);
    let paths = words.filter(|word| contains_any(word, &[".yml", ".yaml"]));
    paths.map(|path| path.trim_start_matches("./"))
}

/// True if a script or a page starts a compose file without others.
pub(super) fn is_used_alone(path: &Path, bounds: &Bounds) -> bool {
    any_file_around(path, bounds, is_script, |text| starts_alone(text, path))
        && !may_get_more_services(path, bounds)
}

/// True if a text has `compose -f FILE up` for this compose file.
pub(super) fn starts_alone(text: &str, path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    text.contains(&format!("compose -f {name} up"))
}
