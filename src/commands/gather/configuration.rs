//! Reads a configuration as its Flink version does. Every command uses this.

use super::assessed::{LoadOptions, LoadedConfig};
use super::file_downloads;
use super::file_text::{FileText, LoadedConfigs, known_version};
use super::job_file;
use super::project::Project;
use super::readers::FileReaders;
use super::single_dockerfile::{self, is_dockerfile};
use super::{embedding_file, flink_file, helmfile, job_code, leftover, readers, release};
use crate::advice::Advice;
use crate::cli::shared::TargetArgs;
use crate::commands::host::{Host, MachineInput};
use crate::config::script_addresses::is_script_name;
use crate::config::{decode, manifest};
use crate::error::Error;
use crate::flink::Version;
use crate::flink::job_file::JobLanguage;
use crate::flink::target::FileName;
use crate::io::{self, Beside, ConfigFile, InputPath};
use crate::words::quoted;
use std::path::{Path, PathBuf};

/// The paths that the user named, each once, or the default one.
pub(crate) fn input_paths(
    paths: &[String],
    target: &TargetArgs,
    host: &Host<'_>,
) -> Result<Vec<InputPath>, Error> {
    if target.stdin_filename.is_some() && !paths.iter().any(|path| path == "-") {
        return Err(Error::usage(
            "--stdin-filename has no effect, because standard input is not read",
            "add the path `-`, which stands for standard input",
        ));
    }
    if paths.is_empty() {
        return Ok(vec![io::default_place(host.env)?]);
    }

    let mut places: Vec<InputPath> = Vec::new();
    for given in paths {
        // Standard input can be read only once.
        if !places.iter().any(|place| place.given == *given) {
            places.push(InputPath {
                given: given.clone(),
                from: None,
            });
        }
    }
    Ok(places)
}

/// Reads the one configuration of a file.
///
/// # Errors
/// If the file cannot be read, or holds several configurations.
pub(crate) fn load_config(
    file: &ConfigFile,
    from: Option<String>,
    args: &TargetArgs,
    options: LoadOptions,
    input: &mut MachineInput<'_>,
) -> Result<LoadedConfig, Error> {
    let mut all = load_configs(file, from, args, options, input)?;
    match (all.pop(), all.len()) {
        (Some(one), 0) => one,
        (_, others) => Err(Error::NotJudged {
            path: file.given.clone(),
            reason: format!("the file contains {} Flink configurations", others + 1),
            help: Advice::run(
                "name a file with one configuration; to check all of these",
                format!("fctl validate {}", quoted(&file.given)),
            ),
        }),
    }
}

/// Reads all configurations of a file: a manifest of Kubernetes can hold several.
pub(crate) fn load_configs(
    file: &ConfigFile,
    from: Option<String>,
    args: &TargetArgs,
    options: LoadOptions,
    input: &mut MachineInput<'_>,
) -> Result<LoadedConfigs, Error> {
    let container_version = if options.uses_readers && file.by_directory {
        readers::version_of_directory(file)
    } else {
        None
    };
    let (name, path) = name_and_path(file, args, container_version);
    // A command about a cluster obeys only its own arguments, not the fctl.toml of a repository.
    let project = if options.named {
        None
    } else {
        Project::of(path.as_deref())?
    };

    let with_project = project.as_ref().map(|p| add_project(p, args, options));
    let (args, options) = match &with_project {
        Some((args, options)) => (args, *options),
        None => (args, options),
    };

    let bytes = read_bytes(file, &name, path.as_deref(), args, input)?;
    let text = FileText {
        name,
        path,
        bytes: &bytes,
        file,
        from,
    };

    let mut configs = read_all_parts(text, args, options, input)?;
    for loaded in configs.iter_mut().flatten() {
        let values_file = loaded.source.values_file().map(Path::new);
        let of_values = values_file.and_then(|path| Project::of(Some(path)).ok()?);
        loaded.project = of_values.or_else(|| project.clone());
        loaded.bounds = options.uses_readers.then(|| file.bounds.clone());
        loaded.target.discovery = leftover::discovery(file, loaded);
    }
    if options.uses_readers {
        job_code::add_job_code(file, &mut configs);
    }
    Ok(configs)
}

/// Reads all configurations in the merged values of a Helm release. The `fctl.toml` of the last file
/// applies.
pub(crate) fn load_values(
    file: &ConfigFile,
    paths: &[String],
    args: &TargetArgs,
    options: LoadOptions,
) -> Result<LoadedConfigs, Error> {
    let project = Project::of(paths.last().map(Path::new))?;
    let mut configs = match &project {
        Some(project) => {
            let (args, options) = add_project(project, args, options);
            release::load_files(file, paths, &args, options)?
        }
        None => release::load_files(file, paths, args, options)?,
    };
    for loaded in configs.iter_mut().flatten() {
        loaded.project.clone_from(&project);
    }
    Ok(configs)
}

/// Reads a file or standard input.
fn read_bytes(
    file: &ConfigFile,
    name: &str,
    path: Option<&Path>,
    args: &TargetArgs,
    input: &mut MachineInput<'_>,
) -> Result<Vec<u8>, Error> {
    let bytes = match (&file.text_override, path) {
        (Some(bytes), _) => Ok(bytes.clone()),
        (None, Some(path)) => file.bounds.read(path),
        (None, None) => io::read_stdin(input.stdin, name),
    };

    match bytes {
        // Editors check an empty file with --stdin-filename.
        Ok(bytes) if file.is_stdin() && args.stdin_filename.is_none() => {
            check_stdin(&bytes)?;
            Ok(bytes)
        }
        // A recursive search opens every YAML file. If it cannot read one, it may still be Flink's.
        Err(Error::Path { path, reason, help })
            if file.by_walk && FileName::of(name) == FileName::Other =>
        {
            Err(Error::NotJudged { path, reason, help })
        }
        bytes => bytes,
    }
}

/// Fails if nothing came on standard input. `helm template chart | fctl validate -` must not succeed
/// after helm has failed.
pub(crate) fn check_stdin(bytes: &[u8]) -> Result<(), Error> {
    if !decode::decode_text(bytes)
        .text
        .trim_matches(['\u{feff}', ' ', '\r', '\n'])
        .is_empty()
    {
        return Ok(());
    }
    Err(Error::path(
        "<stdin>",
        "nothing came on standard input: the command before the pipe probably failed",
        "run that command alone to see its error",
    ))
}

/// Adds the settings of `fctl.toml`. Those of the command line win.
fn add_project(
    project: &Project,
    args: &TargetArgs,
    given: LoadOptions,
) -> (TargetArgs, LoadOptions) {
    let args = TargetArgs {
        distribution: args.distribution.or(project.distribution),
        ..args.clone()
    };

    let options = LoadOptions {
        deployment: given.deployment.or(project.deployment),
        assume_shared: given.assume_shared || project.assume_shared,
        version: project.flink_version,
        ..given
    };

    (args, options)
}

/// The configurations of a file itself, those of its releases or overlays, and its downloads.
fn read_all_parts(
    text: FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
    input: &MachineInput<'_>,
) -> Result<LoadedConfigs, Error> {
    let downloads = file_downloads::load(&text, args, options);
    if is_script_name(&text.name) && (text.file.by_walk || !downloads.is_empty()) {
        return Ok(downloads);
    }

    let mut other_parts = embedding_file::read_releases(&text, args, options);
    other_parts.extend(downloads);
    let mut configs = match read_configs(text, args, options, input) {
        Err(error) if !other_parts.is_empty() => vec![Err(error)],
        configs => configs?,
    };
    configs.extend(other_parts);
    Ok(configs)
}

fn read_configs(
    text: FileText<'_>,
    args: &TargetArgs,
    options: LoadOptions,
    input: &MachineInput<'_>,
) -> Result<LoadedConfigs, Error> {
    let file_name = match text.name.as_str() {
        "<stdin>" => FileName::Yaml,
        name => FileName::of(name),
    };

    // Other commands than `validate` need options, and neither a job nor a Dockerfile has any.
    if options.uses_readers && args.read_as.is_none() {
        job_file::check_sql_is_for_flink(&text)?;
    }
    if let Some(language) = JobLanguage::of_job(&text.name, text.bytes)
        && (text.file.by_walk || options.uses_readers)
    {
        return Ok(job_file::load(&text, language, args, options));
    }
    if is_dockerfile(text.file, &text.name)
        && (text.file.by_walk || options.uses_readers && !text.is_read_by_flink(args))
    {
        return single_dockerfile::load(&text, args, options);
    }
    if let Some(configs) = helmfile::read(&text, args, options) {
        return Ok(configs);
    }

    // Flink reads a flink-conf.yaml line by line, whatever it contains.
    if file_name != FileName::Legacy || is_named_like_its_content(&text) {
        if let Some(configs) = embedding_file::read(&text, file_name, args, options)? {
            return Ok(configs);
        }
        if text.file.by_walk && file_name == FileName::Other {
            let Err(left_out) = embedding_file::check_has_no_options(&text) else {
                return Ok(Vec::new());
            };
            // A container can get the file under one of Flink's names.
            let readers = FileReaders::of(text.path.as_deref(), text.file);
            if !options.uses_readers || readers.file_name().is_none() {
                return Err(left_out);
            }
        }
    }

    let loaded = flink_file::read(text, args, options, input)?;
    Ok(vec![Ok(loaded)])
}

/// True for an object of Kubernetes in a file named `flink-conf.yaml`. People name a ConfigMap after
/// what it contains. In a directory with Flink's other files, Flink reads it all the same.
fn is_named_like_its_content(text: &FileText<'_>) -> bool {
    let may_be_object = memchr::memmem::find(text.bytes, b"apiVersion").is_some();
    may_be_object
        && !text.file.by_directory
        && manifest::is_object(&decode::decode_text(text.bytes).text)
}

/// Divides a searched directory with both of Flink's files, if containers get the file that would
/// be left out, and not the other one. Any other configuration is returned as it is.
pub(crate) fn split_directory(file: ConfigFile, args: &TargetArgs) -> Vec<ConfigFile> {
    if !file.by_walk || !file.by_directory {
        return vec![file];
    }

    let (chosen, _) = name_and_path(&file, args, readers::version_of_directory(&file));
    let paths = ["config.yaml", "flink-conf.yaml"].map(|name| Path::new(&file.given).join(name));
    let left_out = paths.iter().find(|path| *path != Path::new(&chosen));
    if !FileReaders::of(left_out.map(PathBuf::as_path), &file).get_no_other_config() {
        return vec![file];
    }

    let single_file = |path: PathBuf| ConfigFile {
        given: path.display().to_string(),
        beside: Beside {
            legacy: path.ends_with("flink-conf.yaml"),
            yaml: path.ends_with("config.yaml"),
            ..file.beside.clone()
        },
        file: Some(path),
        by_directory: false,
        ..file.clone()
    };
    paths.map(single_file).into()
}

/// The file to open. `None` for standard input.
pub(crate) fn config_path(file: &ConfigFile, args: &TargetArgs) -> Option<PathBuf> {
    name_and_path(file, args, None).1
}

/// The name that is shown, and the file to open; `None` for standard input.
///
/// `container_version` is the Flink version of the containers that get the directory.
fn name_and_path(
    file: &ConfigFile,
    args: &TargetArgs,
    container_version: Option<Version>,
) -> (String, Option<PathBuf>) {
    if file.by_directory {
        let known_version = known_version(&file.beside, args).map(|(version, _)| version);
        let version = known_version.or(container_version);
        let name = if reads_legacy(&file.beside, version) {
            "flink-conf.yaml"
        } else {
            "config.yaml"
        };
        let path = Path::new(&file.given).join(name);
        return (path.display().to_string(), Some(path));
    }

    match &file.file {
        Some(path) => (path.display().to_string(), Some(path.clone())),
        None => (
            args.stdin_filename
                .clone()
                .unwrap_or_else(|| "<stdin>".to_owned()),
            None,
        ),
    }
}

/// True if `flink-conf.yaml` counts in a directory: the Flink version reads it, or it is the only
/// file.
fn reads_legacy(beside: &Beside, version: Option<Version>) -> bool {
    match version {
        Some(version) if version >= Version::V2_0 => !beside.yaml,
        _ => beside.legacy,
    }
}
