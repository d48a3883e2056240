//! XF004: a path needs a file system plugin that is not installed.

use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::manifest::{FaultKind, HADOOP_CLASSPATH, JobFault, MISPLACED_PLUGIN, Role};
use crate::flink::options::{CHECKPOINTS, recovery_directories};
use crate::flink::path::Path;
use crate::flink::target::Completeness;
use crate::flink::version::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF004",
    name: "missing-plugin",
    severity: Severity::Warning,
    summary: "A path needs a plugin that is not installed in the Flink home of the file, or not enabled in its containers",
    explain: "\
## What it checks
`fs.default-scheme` and the directories for HA data, checkpoints and savepoints, compared with the jars below `plugins` and in
`lib`, if the file is in a Flink home. For containers and FlinkDeployments with an image of the Flink project, the variable
`ENABLE_BUILT_IN_PLUGINS` counts: these images enable no plugin for a file system by themselves. An image that the project
builds `FROM flink` for a compose file or a FlinkDeployment counts, too, if its Dockerfile keeps the entry point, runs no script, and adds
no unknown jar. Each plugin needs a directory of its own below `plugins`. The one for Presto does not open `s3a://`.
Hadoop's jars in `lib` do not replace a plugin, unless `fs.allowed-fallback-filesystems` names the scheme.

HDFS needs Hadoop's jars. The images have none, so the variable `HADOOP_CLASSPATH` must name some. In a Flink home, the rule
is silent about HDFS, because that variable can be set where the process is started. A fixed `hdfs://` path for checkpoints also
counts in the code of a job that a command submits to the cluster of a compose file.

The TaskManagers need the plugin for the checkpoints, too. fctl checks those of a compose file, and pods that get the same
ConfigMap as their JobManager.

## Why it matters
`Could not find a file system implementation for scheme 's3'`: the JobManager does not start, or each job with
checkpoints fails.

## Example
```yaml
high-availability.storageDir: s3://flink/recovery
```

## Fix
```
mkdir plugins/s3
cp opt/flink-s3-fs-presto-*.jar plugins/s3/
```
In a container:
```yaml
ENABLE_BUILT_IN_PLUGINS: flink-s3-fs-presto-1.20.1.jar
```

## Flink versions
All. The default configuration of the operator can enable plugins. So the finding for a FlinkDeployment is a warning only if fctl
sees the whole project, and no file there does that. If your operator enables the plugin, ignore the finding.",
    check: Check::Config(check),
};

/// The plugins for each scheme, as Flink's own error message proposes them.
pub const PLUGINS: [(&str, &[&str]); 9] = [
    ("s3", &["flink-s3-fs-hadoop", "flink-s3-fs-presto"]),
    ("s3a", &["flink-s3-fs-hadoop"]),
    ("s3p", &["flink-s3-fs-presto"]),
    ("oss", &["flink-oss-fs-hadoop"]),
    ("gs", &["flink-gs-fs-hadoop"]),
    ("abfs", &["flink-azure-fs-hadoop"]),
    ("abfss", &["flink-azure-fs-hadoop"]),
    ("wasb", &["flink-azure-fs-hadoop"]),
    ("wasbs", &["flink-azure-fs-hadoop"]),
];

/// The schemes for which Flink needs Hadoop's own client.
const HADOOP_SCHEMES: [&str; 3] = ["hdfs", "viewfs", "webhdfs"];

const HADOOP_HELP: &str = "use other storage, such as s3://, and enable its plugin with ENABLE_BUILT_IN_PLUGINS; or build an image with Hadoop's jars and configuration, and set HADOOP_CLASSPATH to their paths";

/// True if this Flink version has a plugin for the scheme. Google's and the newer Azure schemes
/// have one from 1.15 on.
pub fn has_plugin(scheme: &str, version: Version) -> bool {
    version >= Version::V1_15 || !["gs", "abfs", "abfss"].contains(&scheme)
}

const SAME_PLUGIN_HELP: &str = "give the TaskManagers the plugin in the same way as the JobManager: with ENABLE_BUILT_IN_PLUGINS, its image or a volume";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    report_jobs(subject, findings);
    report_task_managers(subject, findings);

    let in_flink_home = subject.target.neighbours.jars.as_ref();
    let Some(jars) = in_flink_home.or_else(|| container_plugins(subject)) else {
        return;
    };

    let directories = recovery_directories(subject.config, subject.version());
    for entry in directories.chain(subject.config.get("fs.default-scheme")) {
        let path = Path::parse(&entry.text()).ok();
        let Some(scheme) = path.and_then(|path| path.scheme) else {
            continue;
        };
        let needs_hadoop = HADOOP_SCHEMES.contains(&scheme.as_str());
        if needs_hadoop
            && in_flink_home.is_none()
            && !jars.iter().any(|jar| jar == HADOOP_CLASSPATH)
        {
            report_absent_hadoop(findings, entry, &scheme);
            return;
        }
        let Some(plugins) = plugins_for(&scheme, subject.version()) else {
            continue;
        };
        if opens_with_hadoop(subject, &scheme) {
            continue;
        }
        if has_jar(jars, &scheme, plugins) {
            report_task_manager_pods(subject, findings, entry, &scheme);
            continue;
        }

        let message =
            format!("no plugin for {scheme}:// is installed: Flink cannot open this path");
        let help = if in_flink_home.is_some() {
            format!(
                "copy the jar of {} from `opt` into a directory of its own below `plugins`",
                plugins[0]
            )
        } else if jars.iter().any(|jar| jar == MISPLACED_PLUGIN) {
            format!(
                "Flink ignores jars directly in `plugins`: in the Dockerfile, create /opt/flink/plugins/{scheme}, and put the jar of {} there",
                plugins[0]
            )
        } else {
            format!(
                "set the variable ENABLE_BUILT_IN_PLUGINS of the containers to {}-VERSION.jar, with the exact version of the image; replace a tag such as `latest` by that version{}",
                plugins[0],
                start_script_text(subject)
            )
        };
        findings.value(severity(subject), entry, message).help(help);
        if in_flink_home.is_none() {
            // The same variable enables the plugin for each directory.
            return;
        }
    }
}

/// The default configuration of the operator can enable plugins for all FlinkDeployments, and the
/// values of a chart can choose another image.
fn severity(subject: &Subject<'_>) -> Severity {
    let shows_all = subject.target.started.shows_all_plugins
        && subject.target.completeness == Completeness::Complete
        && !subject.source.is_rendered();
    if subject.is_operator_object() && !shows_all {
        Severity::Info
    } else {
        Severity::Warning
    }
}

fn report_jobs(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::Job(JobFault::UnusableHdfs {
            job_file,
            lacks_hadoop: true,
            ..
        }) = &fault.kind
        {
            let message = format!(
                "{job_file} writes checkpoints to HDFS, and the image of Flink has no Hadoop: the job fails"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .help(HADOOP_HELP);
        }
    }
}

fn report_task_managers(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::PluginOnlyInJobManager { scheme } = &fault.kind {
            findings
                .fault(Severity::Warning, fault, one_sided_text(scheme))
                .help(SAME_PLUGIN_HELP);
        }
    }
}

/// Reports the directory for checkpoints, if a pod with this configuration lacks the JobManager's plugin.
fn report_task_manager_pods(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    entry: &Entry,
    scheme: &str,
) {
    let plugins = plugins_for(scheme, subject.version()).unwrap_or_default();
    let lacks_plugin = subject.target.started.processes.iter().any(|process| {
        let is_pod = process.role == Role::TaskManager
            && process.service.is_none()
            && process.replica_count() > 0;
        is_pod
            && process
                .plugins
                .as_ref()
                .is_some_and(|jars| !has_jar(jars, scheme, plugins))
    });

    // A hook can copy the plugin.
    let has_hook = subject.source.text.contains("postStart:");
    let is_written_by_tasks = CHECKPOINTS.contains(&entry.key.as_str())
        && super::cp008_checkpoints_in_memory::cause(subject).is_none();
    if lacks_plugin && is_written_by_tasks && !has_hook {
        findings
            .value(Severity::Warning, entry, one_sided_text(scheme))
            .help(SAME_PLUGIN_HELP);
    }
}

/// "only the JobManager has the plugin for s3:// paths: ..."
fn one_sided_text(scheme: &str) -> String {
    format!(
        "only the JobManager has the plugin for {scheme}:// paths: jobs with checkpoints fail on the TaskManagers"
    )
}

fn report_absent_hadoop(findings: &mut Findings<'_>, entry: &Entry, scheme: &str) {
    let message = format!("the image of Flink has no Hadoop: Flink cannot open {scheme}://");
    findings
        .value(Severity::Warning, entry, message)
        .help(HADOOP_HELP);
}

/// The jars of plugins that the containers enable. `None` if the file does not show it, or if only
/// TaskManagers read the configuration: the one of the JobManager has the same directories.
fn container_plugins<'a>(subject: &'a Subject<'_>) -> Option<&'a Vec<String>> {
    // `containerized.master.env.ENABLE_BUILT_IN_PLUGINS` sets the variable, too. Another directory
    // for plugins or another start script can bring any plugin.
    let mut keys = subject.config.entries.iter().map(|entry| &entry.key);
    let endings = [
        "ENABLE_BUILT_IN_PLUGINS",
        "FLINK_PLUGINS_DIR",
        HADOOP_CLASSPATH,
        "kubernetes.entry.path",
    ];
    if keys.any(|key| endings.iter().any(|ending| key.ends_with(ending))) {
        return None;
    }

    let started = &subject.target.started;
    let mut processes = started.processes.iter();
    let job_manager = processes.find(|process| process.is_job_manager());
    let of_job_manager = job_manager.and_then(|process| process.plugins.as_ref());
    of_job_manager.or(started.plugins.as_ref())
}

/// The plugins that serve a scheme in this Flink version. `None` for a scheme that needs no plugin.
pub fn plugins_for(scheme: &str, version: Version) -> Option<&'static [&'static str]> {
    let mut known = PLUGINS.iter();
    let (_, plugins) = known.find(|(name, _)| *name == scheme && has_plugin(name, version))?;
    Some(plugins)
}

/// True if Hadoop's own file system may open the path, if its jars are there.
fn opens_with_hadoop(subject: &Subject<'_>, scheme: &str) -> bool {
    let entry = subject.found("fs.allowed-fallback-filesystems");
    let allowed = entry.map(Entry::text).unwrap_or_default();
    allowed.split([';', ',']).any(|name| name.trim() == scheme)
}

/// True if one of these jars is a plugin for the scheme.
pub fn has_jar(jars: &[String], scheme: &str, plugins: &[&str]) -> bool {
    // From 2.3 on, there is a third plugin for S3, which Flink does not propose.
    let native = scheme.starts_with("s3").then_some("flink-s3-fs-native");
    let mut names = plugins.iter().copied().chain(native);
    names.any(|name| jars.iter().any(|jar| jar.starts_with(name)))
}

/// "; only the image's start script ...", for pods that call one of Flink's scripts.
fn start_script_text(subject: &Subject<'_>) -> &'static str {
    if subject.target.object.is_some() && subject.source.text.contains("start-foreground") {
        "; only the image's start script reads it, so replace `command` by `args` such as `jobmanager`, without `start-foreground`"
    } else {
        ""
    }
}
