//! What the rules about keys have in common.

use super::subject::Subject;
use crate::config::manifest::{ConfigSource, FlinkProcess, HADOOP_CLASSPATH, path_of_file_uri};
use crate::config::value;
use crate::config::{Entry, Origin, Span};
use crate::flink::catalogue::{KeyMeaning, Spec, meaning_of_key};
use crate::flink::ha::{HaMode, accepted_mode_text};
use crate::flink::options::RenamedOption;
use crate::flink::path::Path;
use crate::flink::same_value::is_default;
use crate::flink::target::Deployment;
use crate::flink::{Version, catalogue, options};
use crate::report::Severity;

/// True for options of high availability, restarts and ZooKeeper. A mistake in them is an error.
pub(super) fn is_critical(key: &str) -> bool {
    [
        "high-availability",
        "restart-strategy",
        "recovery.",
        "zookeeper.",
    ]
    .iter()
    .any(|front| key.starts_with(front))
}

/// The option that a key sets in this Flink version, or sets in another one.
pub(super) fn option_of_key(key: &str, version: Version) -> Option<Spec> {
    match meaning_of_key(key, version) {
        KeyMeaning::Option(spec) | KeyMeaning::Entry(spec) | KeyMeaning::Named(spec, _) => {
            Some(spec)
        }
        KeyMeaning::Fallback(options) => options.first().map(|(spec, _)| *spec),
        KeyMeaning::Elsewhere(_) => catalogue::option_history(key).pop(),
        _ => None,
    }
}

/// For a change after which a cluster looks for its HA data in another place.
pub(super) const STOP_JOBS_FIRST: &str =
    "before the change, stop each job with a savepoint, and start it from there afterwards";

/// True if a cluster does not find its jobs after this option has got another value.
pub(super) fn locates_ha_data(subject: &Subject<'_>, key: &str) -> bool {
    let option = option_of_key(key, subject.version());
    match option.as_ref().map_or(key, |option| option.key) {
        options::CLUSTER_ID | options::ROOT | "kubernetes.cluster-id" => true,
        // There is HA data only if a JobManager has run with high availability and a directory.
        options::STORAGE_DIR => {
            let has_ha = subject.settings.ha.mode.value != HaMode::None;
            has_ha && subject.found(options::STORAGE_DIR).is_some()
        }
        _ => false,
    }
}

/// True if each container with this configuration gets this value from a variable of Flink's image.
pub(super) fn is_set_by_variable(subject: &Subject<'_>, key: &str, value: &str) -> bool {
    let has_variable = |process: &FlinkProcess| match key {
        "jobmanager.rpc.address" => process
            .called_address
            .as_ref()
            .is_some_and(|address| address.text == value),
        "taskmanager.numberOfTaskSlots" => process.slots_variable.as_deref() == Some(value),
        _ => false,
    };
    // The start script cannot write into a file that is mounted read-only.
    let mut processes = subject.target.started.processes.iter();
    processes.len() > 0
        && processes.all(|process| !process.may_mount_config() && has_variable(process))
}

/// True if Flink does what the entry says although it ignores the entry. `option` is the one that
/// the entry should set.
pub(super) fn is_in_effect_anyway(
    subject: &Subject<'_>,
    entry: &Entry,
    option: &'static str,
) -> bool {
    if is_default(entry, option, subject.version()) {
        return true;
    }
    if subject.found(option).is_some() {
        return false;
    }

    let text = entry.text().trim().to_ascii_lowercase();
    if options::CHECKPOINT_STORAGE.contains(&option) {
        let has_directory = subject.set(options::CHECKPOINTS).is_some();
        return text
            == if has_directory {
                "filesystem"
            } else {
                "jobmanager"
            };
    }

    // `FLINK_PROPERTIES` only changes the image's own file, which has these sizes.
    let image_size = match option {
        "jobmanager.memory.process.size" => "1600m",
        "taskmanager.memory.process.size" => "1728m",
        _ => return false,
    };
    let processes = &subject.target.started.processes;
    let has_image_file = subject.target.is_part
        && !processes.is_empty()
        && processes
            .iter()
            .all(|process| process.config_source == ConfigSource::Image);
    has_image_file && value::parse_memory(&text) == value::parse_memory(image_size)
}

/// The severity of a finding that says that this option is not set.
pub(super) fn unset_severity(key: &str) -> Severity {
    if is_critical(key) {
        Severity::Error
    } else {
        Severity::Warning
    }
}

/// The entries that Flink uses, without those whose keys have placeholders.
pub(super) fn plain<'a>(subject: &Subject<'a>) -> impl Iterator<Item = &'a Entry> {
    subject
        .config
        .effective()
        .filter(|entry| !entry.key.contains(['{', '$', '%', '<']) || entry.key.starts_with('$'))
}

/// The lines that turn on high availability, without those that the configuration has:
/// `` `high-availability.type: zookeeper` and `high-availability.storageDir: hdfs:///flink/recovery` ``.
pub(super) fn ha_lines_text(subject: &Subject<'_>, mode: HaMode) -> String {
    // With two names of one option in the file, one of them would have no effect.
    let written = subject.entry(subject.settings.ha.mode.entry());
    let mode_option = match written {
        Some(entry) => &entry.key,
        None => advised_name(subject, [options::HA_MODE, options::HA_MODE_OLD]),
    };
    let is_by_kubernetes = mode == HaMode::Kubernetes;
    let storage = storage_text(subject, is_by_kubernetes || is_in_container(subject));
    let storage_dir = format!("{storage}/recovery");

    let mode_name = mode.name().to_lowercase();
    let mode_text = accepted_mode_text(&mode_name, subject.version());

    let mut lines = vec![(mode_option, mode_text.to_owned())];
    if is_missing(subject, options::STORAGE_DIR) {
        lines.push((options::STORAGE_DIR, storage_dir));
    }
    if !is_by_kubernetes && is_missing(subject, options::QUORUM) {
        lines.push((options::QUORUM, "zk1:2181,zk2:2181,zk3:2181".to_owned()));
    }

    let lines: Vec<String> = lines
        .iter()
        .map(|(key, value)| format!("`{key}: {value}`"))
        .collect();
    match lines.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => lines.concat(),
    }
}

/// A directory that every process can reach: `hdfs:///flink/checkpoints`.
pub(super) fn shared_directory(subject: &Subject<'_>, name: &str) -> String {
    format!("{}/{name}", storage_text(subject, is_in_container(subject)))
}

/// The lines with which Flink writes checkpoints to a directory: `` `state.checkpoints.dir: s3://flink` ``.
/// Flink 1.12 also needs a state backend for that.
pub(super) fn checkpoint_lines_text(subject: &Subject<'_>, directory: &str) -> String {
    let line = format!(
        "`{}: {directory}`",
        advised_name(subject, options::CHECKPOINTS)
    );
    if subject.version() < Version::V1_13 && subject.set(options::STATE_BACKEND).is_none() {
        format!("`state.backend: filesystem` and {line}")
    } else {
        line
    }
}

/// True if Presto's plugin can serve a path on S3 without a bucket. The other plugins refuse it.
pub(super) fn may_use_presto(subject: &Subject<'_>, directory: &str) -> bool {
    let mut code = subject
        .source
        .text
        .lines()
        .filter_map(|line| line.split('#').next());
    match directory.trim_end_matches('/').split_once(":/") {
        Some(("s3p", _)) => true,
        Some(("s3", _)) => code.any(|line| line.contains("presto")),
        _ => false,
    }
}

fn is_in_container(subject: &Subject<'_>) -> bool {
    let started = &subject.target.started;
    subject.target.deployment == Deployment::Kubernetes
        || !started.processes.is_empty()
        || started.is_in_compose
        || started.is_given_to_container
}

/// `hdfs:///flink`. The images of Flink have no Hadoop, so containers get a directory on S3.
fn storage_text(subject: &Subject<'_>, is_in_container: bool) -> String {
    let usual = if is_in_container {
        "s3://flink"
    } else {
        "hdfs:///flink"
    };
    used_storage(subject).unwrap_or_else(|| usual.to_owned())
}

/// The end of a help that proposes a file system: what Flink needs for it. Empty if the cluster has that.
pub(super) fn storage_hint_text(subject: &Subject<'_>) -> &'static str {
    if used_storage(subject).is_some() {
        ""
    } else if is_in_container(subject) && subject.source.text.contains("minio") {
        "; S3 also needs its plugin and credentials, and MinIO needs the bucket and the options s3.endpoint and s3.path.style.access"
    } else if is_in_container(subject) {
        "; S3 also needs its plugin and credentials"
    } else if subject.target.deployment == Deployment::Yarn {
        ""
    } else {
        "; HDFS also needs HADOOP_CLASSPATH"
    }
}

fn used_storage(subject: &Subject<'_>) -> Option<String> {
    own_storage(subject).or_else(|| shared_volume(subject))
}

/// `file:///data`, if a FlinkDeployment keeps other directories on a volume there that all its pods share.
/// That needs no plugin.
fn shared_volume(subject: &Subject<'_>) -> Option<String> {
    let deployment = subject.flink_deployment()?;
    let mut directories = options::recovery_directories(subject.config, subject.version());
    directories.find_map(|entry| {
        let path = path_of_file_uri(&entry.text())?;
        let (parent, _) = path.trim_end_matches('/').rsplit_once('/')?;
        let is_plain = parent
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "/-._".contains(c));
        let is_shared = matches!(deployment.volume(parent)?, "persistentVolumeClaim" | "nfs");
        (is_plain && is_shared).then(|| format!("file://{parent}"))
    })
}

/// A directory for Flink on the file system that the configuration uses for other directories:
/// `gs://bucket/flink`. `None` if they are all on local disks.
fn own_storage(subject: &Subject<'_>) -> Option<String> {
    let lacks_hadoop = lacks_hadoop(subject);
    let mut directories = options::recovery_directories(subject.config, subject.version());
    directories.find_map(|entry| {
        let text = entry.text();
        let path = Path::parse(&text).ok()?;
        let scheme = path
            .scheme
            .filter(|scheme| !scheme.eq_ignore_ascii_case("file"))
            .filter(|scheme| scheme != "hdfs" || !lacks_hadoop)?;
        // Hadoop's configuration can name the server, but never a bucket.
        let authority = path.authority.filter(|name| !name.is_empty()).or_else(|| {
            ["hdfs", "maprfs", "viewfs"]
                .contains(&scheme.as_str())
                .then(String::new)
        })?;
        // No credentials. In a manifest, a step before Flink can fill in `${BUCKET}`.
        let signs = if subject.target.is_part {
            "-._:${}"
        } else {
            "-._:"
        };
        let is_usual = |c: char| c.is_ascii_alphanumeric() || signs.contains(c);
        // On Azure, `@` stands between the container and the account.
        let is_on_azure = ["abfs", "abfss", "wasb", "wasbs"].contains(&scheme.as_str())
            && !authority.contains(':');
        if !authority
            .chars()
            .all(|c| is_usual(c) || is_on_azure && c == '@')
        {
            return None;
        }
        // A bucket of this name needs no such directory.
        let directory = if authority == "flink" { "" } else { "/flink" };
        Some(format!("{scheme}://{authority}{directory}"))
    })
}

/// True if a container is known to have no jars of Hadoop.
fn lacks_hadoop(subject: &Subject<'_>) -> bool {
    let processes = subject.target.started.processes.iter();
    let mut plugins = processes.filter_map(|process| process.plugins.as_ref());
    plugins.any(|jars| !jars.iter().any(|jar| jar == HADOOP_CLASSPATH))
}

/// The lines of a restart strategy that does not give up soon: `` `restart-strategy.type: exponential-delay` ``.
pub(super) fn strategy_lines_text(version: Version) -> String {
    let option = options::strategy(version);
    if version >= Version::V1_13 {
        format!("`{option}: exponential-delay`")
    } else {
        format!(
            "`{option}: fixed-delay` and `{}: 2147483647`",
            options::FIXED_ATTEMPTS
        )
    }
}

/// The name of an option for an advice. If a process can have an older Flink version, it is the
/// name that older versions know, too.
pub(super) fn advised_name(subject: &Subject<'_>, names: RenamedOption) -> &'static str {
    let [_, old_name] = names;
    let version = subject.version();
    let is_still_read = !catalogue::options_with_fallback(old_name, version).is_empty();
    if is_still_read && !subject.has_one_version() {
        old_name
    } else {
        options::key_in(names, version)
    }
}

fn is_missing(subject: &Subject<'_>, option: &'static str) -> bool {
    subject
        .found(option)
        .is_none_or(|entry| entry.text().trim().is_empty())
}

/// The edit that replaces a key. Empty if the key is nested in YAML or is not in the file.
pub(super) fn rename(subject: &Subject<'_>, entry: &Entry, to: &str) -> Vec<(Span, String)> {
    let is_whole_key = subject.source.slice(entry.key_span) == entry.key;
    if entry.origin == Origin::File && is_whole_key {
        vec![(entry.key_span, to.to_owned())]
    } else {
        Vec::new()
    }
}
