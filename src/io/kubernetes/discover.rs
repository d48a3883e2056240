//! Finds the kubeconfig, or the service account of the pod in which fctl runs.

use super::failure::kubeconfig_error;
use crate::config::kubeconfig::{ChosenContext, Kubeconfig, TokenSource};
use crate::error::Error;
use crate::io::files::{is_own_file, read_file, read_file_with_metadata};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Where Kubernetes puts the token, the certificate and the namespace of a pod.
const SERVICE_ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

/// Returns a variable of the environment. An empty one counts as unset.
pub(super) type Variables<'a> = &'a (dyn Fn(&str) -> Option<OsString> + Sync);

/// What the command line and Flink's configuration say about the API server.
#[derive(Debug, Clone, Default)]
pub struct ApiOptions {
    /// `--kubeconfig`.
    pub kubeconfig: Option<String>,
    /// `kubernetes.config.file`. It is used if the file exists, and neither `--kubeconfig` nor
    /// `$KUBECONFIG` is given.
    pub flink_kubeconfig: Option<String>,
    /// `--context`.
    pub context: Option<String>,
    /// The time limit of a request.
    pub timeout: Duration,
}

/// A context, and where it was found.
#[derive(Debug)]
pub(super) struct FoundContext {
    pub(super) context: ChosenContext,
    /// The files that were read, for messages.
    pub(super) files: String,
}

/// What names the kubeconfig.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum NamedBy {
    Argument,
    Variable,
    Flink,
    Default,
}

/// True if there is a kubeconfig or a service account. A missing `--kubeconfig` counts, so that
/// the user gets the error about it.
pub(super) fn has_access(options: &ApiOptions, env: Variables<'_>) -> bool {
    let (named_by, paths) = candidates(options, env);
    named_by == NamedBy::Argument
        || paths.iter().any(|path| path.is_file())
        || pod_server(env).is_some()
}

/// Reads the kubeconfig and chooses the context.
pub(super) fn find_context(
    options: &ApiOptions,
    env: Variables<'_>,
) -> Result<FoundContext, Error> {
    let (named_by, searched) = candidates(options, env);
    let is_required = named_by == NamedBy::Argument;
    let paths: Vec<&PathBuf> = (searched.iter())
        .filter(|path| is_required || path.is_file())
        .collect();

    let mut merged = Kubeconfig::default();
    let mut is_foreign = false;
    for path in &paths {
        let (bytes, metadata) = read_file_with_metadata(path)?;
        is_foreign |= named_by == NamedBy::Flink && !is_own_file(&metadata);
        let config = Kubeconfig::read(&String::from_utf8_lossy(&bytes), path);
        merged.merge(config.map_err(|fault| kubeconfig_error(&fault, &paths_text([path])))?);
    }

    let may_use_pod = !is_required && !merged.has_contexts() && options.context.is_none();
    if may_use_pod && let Some(server) = pod_server(env) {
        return Ok(pod_context(server));
    }
    if paths.is_empty() {
        return Err(no_access_error(options, named_by, &searched));
    }

    let files = paths_text(paths);
    let context = merged.choose(options.context.as_deref());
    let context = context.map_err(|fault| kubeconfig_error(&fault, &files))?;
    if is_foreign {
        check_harmless(&context, &files)?;
    }
    Ok(FoundContext { context, files })
}

/// The files that may be the kubeconfig. They need not exist.
fn candidates(options: &ApiOptions, env: Variables<'_>) -> (NamedBy, Vec<PathBuf>) {
    if let Some(path) = &options.kubeconfig {
        return (NamedBy::Argument, vec![path.into()]);
    }
    if let Some(list) = env("KUBECONFIG") {
        let paths = std::env::split_paths(&list).filter(|path| !path.as_os_str().is_empty());
        return (NamedBy::Variable, paths.collect());
    }
    let flinks = options.flink_kubeconfig.as_ref().map(PathBuf::from);
    if let Some(path) = flinks.filter(|path| path.is_file()) {
        return (NamedBy::Flink, vec![path]);
    }

    let default = env("HOME").map(|home| Path::new(&home).join(".kube/config"));
    (NamedBy::Default, default.into_iter().collect())
}

/// Fails if the kubeconfig of another user would run a command as this user, or would send one of
/// this user's files to a server.
fn check_harmless(context: &ChosenContext, file: &str) -> Result<(), Error> {
    let action = match context.user.token_source() {
        Ok(TokenSource::Exec(_)) => "run its login command",
        Ok(TokenSource::File(_)) => "send its tokenFile",
        _ => return Ok(()),
    };
    Err(Error::Login {
        message: format!(
            "the kubeconfig {file} (kubernetes.config.file) belongs to another user, so fctl does not {action}"
        ),
        help: "if you trust the file, name it with --kubeconfig".into(),
    })
}

/// The URL of the API server, if fctl runs in a pod that has a token.
fn pod_server(env: Variables<'_>) -> Option<String> {
    let host = env("KUBERNETES_SERVICE_HOST")?.into_string().ok()?;
    let port = env("KUBERNETES_SERVICE_PORT").and_then(|port| port.into_string().ok());
    let port = port.as_deref().unwrap_or("443");

    let has_token = Path::new(SERVICE_ACCOUNT).join("token").is_file();
    has_token.then(|| {
        if host.contains(':') {
            format!("https://[{host}]:{port}")
        } else {
            format!("https://{host}:{port}")
        }
    })
}

fn pod_context(server: String) -> FoundContext {
    let directory = Path::new(SERVICE_ACCOUNT);
    let namespace = read_file(&directory.join("namespace")).ok();
    let namespace = namespace.map(|bytes| String::from_utf8_lossy(&bytes).trim().to_owned());

    FoundContext {
        context: ChosenContext::of_pod(server, directory, namespace.filter(|n| !n.is_empty())),
        files: SERVICE_ACCOUNT.to_owned(),
    }
}

fn no_access_error(options: &ApiOptions, named_by: NamedBy, searched: &[PathBuf]) -> Error {
    let mut details = Vec::new();
    if named_by == NamedBy::Variable {
        details.push(format!(
            "$KUBECONFIG: no such file: {}",
            paths_text(searched)
        ));
    } else {
        details.push("$KUBECONFIG: not set".to_owned());
        let flinks = options.flink_kubeconfig.iter();
        details.extend(flinks.map(|path| format!("kubernetes.config.file: no such file: {path}")));
        details.push(match searched.first() {
            Some(path) => format!("{}: no such file", path.display()),
            None => "~/.kube/config: $HOME is not set".to_owned(),
        });
    }
    details.push(match options.context {
        Some(_) => "the service account of a pod: not used with --context".to_owned(),
        None => "the service account of a pod: not found".to_owned(),
    });

    Error::Unreachable {
        message: "found no kubeconfig for the Kubernetes API server".to_owned(),
        details,
        help: "name one with --kubeconfig FILE, or give fctl the ConfigMaps: \
               `kubectl get configmaps -o json | fctl status --from -`"
            .into(),
    }
}

fn paths_text<P: AsRef<Path>>(paths: impl IntoIterator<Item = P>) -> String {
    let texts = paths
        .into_iter()
        .map(|path| path.as_ref().display().to_string());
    texts.collect::<Vec<_>>().join(", ")
}
