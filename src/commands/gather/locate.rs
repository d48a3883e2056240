//! Finds and reads the configuration of the cluster that a command is about.

use super::assessed::{LoadOptions, LoadedConfig};
use super::configuration::load_config;
use super::context::Context;
use super::flink_file::unwritten;
use crate::cli::ClusterRequest;
use crate::cli::shared::{LiveArgs, TargetArgs};
use crate::commands::host::Host;
use crate::config::Load;
use crate::error::Error;
use crate::flink::target::{Distribution, FactSource};
use crate::io::{self, ConfigFile};
use crate::words::quoted;
use std::path::Path;

/// A configuration that was read.
#[derive(Debug)]
pub(super) struct LocatedConfig {
    pub(super) loaded: LoadedConfig,
    /// The `config.yaml` in the same directory, if fctl ignores it only because of an assumed Flink
    /// version.
    pub(super) other_file: Option<ConfigFile>,
}

/// Reads the configuration that the user named, else the first one that fctl finds. With
/// `has_none`, it is known that there is none.
pub(super) fn load(
    request: &ClusterRequest<'_>,
    has_none: bool,
    host: &mut Host<'_>,
) -> Result<LocatedConfig, Error> {
    let args = request.live;
    // With a flag for Kubernetes, a configuration that happens to be here is not what the user means.
    let is_on_kubernetes =
        args.conf.is_none() && (args.kubernetes.is_given() || request.is_about_all_namespaces);
    let file = if args.from.is_some() || has_none || is_on_kubernetes {
        None
    } else {
        find_file(request, host)?
    };

    let Some(file) = file else {
        return Ok(LocatedConfig {
            loaded: unwritten(&target(args), load_options(args)),
            other_file: None,
        });
    };

    let loaded = read(&file, args, host)?;
    let has_both = file.by_directory && file.beside.legacy && file.beside.yaml;
    let is_doubtful = has_both && loaded.target.version_how == FactSource::Assumed;
    Ok(LocatedConfig {
        loaded,
        other_file: is_doubtful.then(|| ConfigFile {
            by_directory: false,
            file: Some(Path::new(&file.given).join("config.yaml")),
            ..file
        }),
    })
}

/// The configuration that the user named, else the first one that fctl finds. `None` if the command
/// line names the cluster without a configuration.
fn find_file(request: &ClusterRequest<'_>, host: &Host<'_>) -> Result<Option<ConfigFile>, Error> {
    let args = request.live;
    let given = match (&args.conf, io::default_place(host.env)) {
        (Some(conf), _) => conf.clone(),
        (None, Ok(place)) if request.writes && !io::is_trusted(&place) => {
            let reason = format!(
                "the configuration in {} belongs to another user, and --conf does not name it",
                place.given
            );
            let help = format!("if you trust it, add --conf {}", quoted(&place.given));
            return Err(Error::refused(reason, help));
        }
        (None, _) if args.quorum.is_some() && args.cluster_id.is_some() => return Ok(None),
        (None, Ok(place)) => place.given,
        (None, Err(_)) if args.quorum.is_some() || !request.needs_configuration => return Ok(None),
        (None, Err(_)) => {
            return Err(Error::usage(
                "no Flink configuration found in $FLINK_CONF_DIR, $FLINK_HOME/conf, ./conf or the current directory",
                "name one with --conf, or name the cluster with --quorum HOST:PORT,... and --cluster-id; on Kubernetes, name the namespace with --namespace",
            ));
        }
    };

    let (files, errors) = io::find_config_files(&given, false);
    match files.into_iter().next() {
        Some(file) => Ok(Some(file)),
        None => {
            let nothing = || Error::path(&given, "no Flink configuration found", "");
            Err(errors.into_iter().next().unwrap_or_else(nothing))
        }
    }
}

fn read(file: &ConfigFile, args: &LiveArgs, host: &mut Host<'_>) -> Result<LoadedConfig, Error> {
    let options = load_options(args);
    let loaded = load_config(file, None, &target(args), options, &mut host.input())?;
    match &loaded.config.load {
        Load::Ok => Ok(loaded),
        Load::Refused(reason) | Load::Unjudged(reason) => Err(Error::path(
            loaded.source.name.clone(),
            format!("Flink does not load it: {reason}"),
            loaded.validate_advice(),
        )),
    }
}

/// Compares the cluster with that of the other file in the same directory. Returns a warning if
/// they are two different clusters.
///
/// # Errors
/// Refuses a command that changes a cluster, because it could change the wrong one.
pub(super) fn compare_files(
    request: &ClusterRequest<'_>,
    context: &Context,
    cluster_id: Option<&str>,
    other_file: &ConfigFile,
    host: &mut Host<'_>,
) -> Result<Option<String>, Error> {
    // Flink does not run with a file that it cannot load.
    let Ok(loaded) = read(other_file, request.live, host) else {
        return Ok(None);
    };

    let mut other = Context::new(loaded, request.live.quorum.is_some());
    if let Some(id) = cluster_id {
        other.set_cluster_id(id);
    }

    let (ours, theirs) = (context.cluster_text(), other.cluster_text());
    if ours == theirs {
        return Ok(None);
    }

    let both = format!(
        "{} names {ours}, but {} names {theirs}",
        context.from, other.from
    );
    let help = "add --flink-version, or name the right file with --conf";

    if request.writes {
        return Err(Error::refused(
            format!(
                "it is not clear which cluster is meant: {both}, and the Flink version is not known"
            ),
            help,
        ));
    }

    Ok(Some(format!(
        "fctl uses {}, as Flink 1.19 and 1.20 do, but another cluster may be meant: {both}; {help}",
        context.from
    )))
}

/// The Flink version for which the configuration is read, and the options of the command line.
fn target(args: &LiveArgs) -> TargetArgs {
    let options = [
        ("high-availability.zookeeper.quorum", &args.quorum),
        ("high-availability.cluster-id", &args.cluster_id),
    ];
    let named = options
        .iter()
        .filter_map(|(key, value)| Some(format!("{key}={}", value.as_ref()?)));

    TargetArgs {
        flink_version: args.flink_version.map(Into::into),
        reported_by: None,
        distribution: Some(Distribution::Apache),
        dynamic: args.dynamic.iter().cloned().chain(named).collect(),
        stdin_filename: None,
        read_as: None,
    }
}

fn load_options(args: &LiveArgs) -> LoadOptions {
    LoadOptions {
        deployment: args.deployment,
        named: true,
        ..LoadOptions::default()
    }
}
