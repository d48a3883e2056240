//! Reads and checks a file with environment variables that a compose file names.

use super::assessed::{LoadOptions, LoadedConfig, build_target, overlay};
use super::containers::{normalized, read_text};
use super::embedded_version::{choose_for_part, image_version};
use super::missing_paths::is_missing_file;
use super::project_files::{ProjectFiles, is_tracked, repository_root};
use super::repository_lines::may_have_line;
use crate::cli::shared::TargetArgs;
use crate::config::manifest::{
    EnvFile, FaultKind, Form, Refusal, file_name, first_secret, read_env_file,
};
use crate::config::{Source, decode};
use crate::flink::target::FactSource;
use crate::flink::{Settings, Version, java};
use crate::io::{Beside, ConfigFile};
use std::path::PathBuf;

/// The configuration in an `env_file`. `None` if the file does not exist, or has no
/// `FLINK_PROPERTIES`.
pub(super) fn load(
    env_file: &EnvFile,
    common_version: Option<(Version, FactSource)>,
    file: &ConfigFile,
    args: &TargetArgs,
    options: LoadOptions,
) -> Option<LoadedConfig> {
    let directory = file.file.as_deref()?.parent()?;
    let path = directory.join(&env_file.path);
    // An earlier step of a CI job can have written secrets into a file that Git does not track.
    let text = if file.bounds.is_search() {
        tracked_text(file, &env_file.path)?
    } else {
        let bytes = file.bounds.read_beside(&path)?.ok()?;
        decode::decode_text(&bytes).text.into_owned()
    };
    let read = read_env_file(&text)?;

    let version = args
        .named_version()
        .or_else(|| image_version(env_file.image.as_ref()))
        .or(common_version);
    let choice = choose_for_part(Form::Appended, version);
    let mut config = if choice.version >= Version::V1_19 {
        read.newer_config
    } else {
        read.config
    };
    overlay(&mut config, args);

    let mut target = build_target(choice, &config, &Beside::default(), args, options);
    target.is_part = true;
    target.java = env_file.image.as_ref().and_then(java::of_image);
    Some(LoadedConfig {
        given: file.given.clone(),
        from: None,
        manifest_part: Some(format!("{}, FLINK_PROPERTIES", env_file.service)),
        source: Source::new(path.display().to_string(), text),
        settings: Settings::resolve(&config, target.version, target.distribution),
        config,
        target,
        offsets_match: false,
        is_foreign: false,
        around: None,
        joined_files: Vec::new(),
        project: None,
        bounds: None,
    })
}

/// A secret in an `env_file` that everybody with the repository has. `path` begins at the compose file.
pub(super) fn published_secret(compose_file: &ConfigFile, path: &str) -> Option<FaultKind> {
    let mut secret = first_secret(&tracked_text(compose_file, path)?)?;
    secret.env_file = Some(path.to_owned());
    Some(FaultKind::SecretVariable(secret))
}

/// Reports an `env_file` that the repository lacks, if no other file mentions it. `path` begins at
/// the compose file.
pub(super) fn missing_env_file(compose_file: &ConfigFile, path: &str) -> Option<FaultKind> {
    let bounds = &compose_file.bounds;
    let real_path = bounds.real_path(compose_file.file.as_deref()?)?;
    if path.contains(['$', '~', '{']) || !is_missing_file(&real_path, path, bounds) {
        return None;
    }

    // A partial checkout can lack a file that a clone has.
    let wanted = normalized(&real_path.with_file_name(path));
    let is_in_git = is_tracked(&repository_root(compose_file)?, &wanted) == Some(true);

    // Portainer writes `stack.env` itself. A similar file can be an example or an encrypted copy.
    let is_similar = |other: &PathBuf| file_name(&other.to_string_lossy()).contains("env");
    let has_other_source = wanted.ends_with("stack.env")
        || ProjectFiles::directly_in(wanted.parent()?)
            .files
            .iter()
            .any(is_similar);

    // Any line with the name can tell people to write the file, except for the entry itself.
    let name = file_name(path);
    let explains_file = |line: &str| {
        let entry = line.trim_start_matches("env_file:");
        line.contains(name) && entry.trim_matches([' ', '-', '[', ']', '"', '\'']) != path
    };

    let is_missing = !is_in_git && !has_other_source && !may_have_line(compose_file, explains_file);
    let path = path.to_owned();
    is_missing.then_some(FaultKind::RefusedFile(Refusal::MissingEnvFile { path }))
}

/// `None` unless Git tracks the file. `path` begins at the compose file.
fn tracked_text(compose_file: &ConfigFile, path: &str) -> Option<String> {
    let bounds = &compose_file.bounds;
    let given = compose_file.file.as_deref()?.with_file_name(path);
    let real_path = bounds
        .real_path(&given)
        .filter(|_| bounds.contain(&given))?;
    let is_tracked = is_tracked(&repository_root(compose_file)?, &real_path)?;
    is_tracked.then(|| read_text(&real_path))?
}
