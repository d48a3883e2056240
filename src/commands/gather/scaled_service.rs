//! Finds commands that ask Docker Compose for several containers of a service with `container_name`.

use super::cache::Cache;
use super::files_around::{files_around, is_script};
use super::job_code::JobCode;
use crate::config::manifest::{FaultKind, Refusal};
use crate::io::{Bounds, ConfigFile};
use std::collections::HashMap;
use std::path::{Path, PathBuf};

/// Reports the first script or page around a compose file that scales the service.
pub(super) fn scaling_fault(file: &ConfigFile, service: &str) -> Option<FaultKind> {
    static KNOWN: Cache<PathBuf, HashMap<String, String>> = Cache::new();

    let path = file.bounds.real_path(file.file.as_deref()?)?;
    let scripts = KNOWN.get(path.clone(), || scaling_scripts(&path, &file.bounds));
    let script = scripts.get(service)?.clone();

    // The command can run in any directory of the repository.
    (JobCode::around(file).cluster_directories.len() <= 1)
        .then_some(FaultKind::RefusedFile(Refusal::ScaledName { script }))
}

/// Each scaled service, with the name of the first script that scales it.
fn scaling_scripts(compose_file: &Path, bounds: &Bounds) -> HashMap<String, String> {
    let mut scripts = HashMap::new();
    // A page can tell its reader to remove the name first.
    for (path, text) in files_around(compose_file, bounds, is_script)
        .filter(|(_, text)| !text.contains("container_name"))
    {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let joined = text.replace('\r', "").replace("\\\n", " ");
        let code = joined.lines().filter_map(|line| line.split('#').next());
        let commands = code.flat_map(|line| line.split(['&', ';']));
        for service in commands.flat_map(|command| scaled_services(command, compose_file)) {
            scripts
                .entry(service.to_owned())
                .or_insert_with(|| name.to_string());
        }
    }
    scripts
}

/// `worker` for `docker compose up --scale worker=2`. Empty for a command about another file.
fn scaled_services<'a>(command: &'a str, compose_file: &Path) -> Vec<&'a str> {
    let arguments = command.split_once("compose ").map_or("", |(_, rest)| rest);
    let words = arguments.split([' ', '\t', '=', '`', '"', '\'']);
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();

    let names_other_file = |pair: &[&str]| {
        ["-f", "--file"].contains(&pair[0])
            && !compose_file.ends_with(pair[1].trim_start_matches("./"))
    };
    if words.windows(2).any(names_other_file) {
        return Vec::new();
    }

    let scaled = words.windows(3).filter_map(|words| match words {
        ["--scale" | "scale", service, count] => {
            (count.parse::<u32>().ok()? > 1).then_some(*service)
        }
        _ => None,
    });
    scaled.collect()
}
