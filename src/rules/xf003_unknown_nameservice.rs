//! XF003: a path uses an HDFS name that Hadoop's configuration does not know.

use super::{Check, Findings, Rule, Subject};
use crate::config::hadoop_xml::HadoopConf;
use crate::config::manifest::{FaultKind, JobFault};
use crate::config::masters::is_loopback;
use crate::flink::options::recovery_directories;
use crate::flink::path::{Path, host_in_hdfs_path};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF003",
    name: "unknown-nameservice",
    severity: Severity::Warning,
    summary: "A path uses an HDFS name that `hdfs-site.xml` does not know",
    explain: "\
## What it checks
Paths such as `hdfs://cluster/flink`, compared with the `hdfs-site.xml` beside the file, or else the one that Flink
reads on this machine. The name must be a nameservice there, or the host of a NameNode. The rule is silent for names
with a dot or a port, and if that file has no nameservice.

With or without that file, the rule reports `hdfs:///namenode:9000/flink`, in which a third slash makes the host a directory.
Such a path for checkpoints also counts in the code of a job that a command submits to the cluster of a compose file.

## Why it matters
Hadoop takes an unknown name for a host. This ends in an UnknownHostException, and the JobManager does not start.

## Example
```yaml
high-availability.storageDir: hdfs://mycluster/flink/recovery
```
and an `hdfs-site.xml` in which `dfs.nameservices` is `prod`.

## Fix
`hdfs://prod/flink/recovery`, or `hdfs:///flink/recovery` for the file system that `core-site.xml` names.

## Flink versions
All.",
    check: Check::Config(check),
};

const REMOVE_SLASH: &str = "remove one of the three slashes";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    report_host_in_path(subject, findings);
    report_jobs(subject, findings);

    let Some(site) = &subject.target.neighbours.hdfs else {
        return;
    };
    let services = site.conf.list("dfs.nameservices");
    if services.is_empty() {
        return;
    }
    let variable = site.conf.unknown_variable("dfs.nameservices");

    for entry in recovery_directories(subject.config, subject.version()) {
        let Some(name) = hdfs_name(&entry.text()).filter(|name| !is_known(&site.conf, name)) else {
            continue;
        };

        if let Some(variable) = &variable {
            let message = format!(
                "fctl cannot tell whether `{name}` is an HDFS name: `dfs.nameservices` in {} contains `${{{variable}}}`",
                site.path
            );
            let kind_and_name = match variable.strip_prefix("env.") {
                Some(name) => format!("environment variable `{name}`"),
                None => format!("Java system property `{variable}`"),
            };
            let help =
                format!("compare it with the value of the {kind_and_name} of Flink's processes");
            findings.value(Severity::Info, entry, message).help(help);
        } else {
            let message = format!(
                "{} does not know the HDFS name `{name}`: Hadoop takes it for a host",
                site.path
            );
            let help = format!("use a name from that file: {}", services.join(", "));
            findings.value(Severity::Warning, entry, message).help(help);
        }
    }
}

fn report_jobs(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::Job(JobFault::UnusableHdfs {
            job_file,
            has_host_in_path: true,
            ..
        }) = &fault.kind
        {
            let message = format!(
                "{job_file} has `hdfs:///` in front of the NameNode: HDFS refuses this path for checkpoints"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .help(REMOVE_SLASH);
        }
    }
}

fn report_host_in_path(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for entry in recovery_directories(subject.config, subject.version()) {
        if let Some(first) = host_in_hdfs_path(&entry.text()) {
            let message = format!(
                "after three slashes, `{first}` is a directory and not the NameNode: HDFS refuses this path"
            );
            findings
                .value(Severity::Warning, entry, message)
                .help(REMOVE_SLASH);
        }
    }
}

/// The authority of an HDFS path if it could be a nameservice.
fn hdfs_name(path: &str) -> Option<String> {
    let path = Path::parse(path).ok()?;
    let name = path
        .authority
        .filter(|_| path.scheme.as_deref() == Some("hdfs"))?;
    let is_candidate =
        !name.is_empty() && !is_loopback(&name) && !name.contains(['.', ':', '$', '{']);
    is_candidate.then_some(name)
}

/// True for a nameservice, and for the host of a NameNode.
fn is_known(conf: &HadoopConf, name: &str) -> bool {
    if conf
        .list("dfs.nameservices")
        .iter()
        .any(|service| service == name)
    {
        return true;
    }

    let mut options = conf.names();
    options.any(|option| {
        let is_address = option.starts_with("dfs.namenode.rpc-address");
        let address = is_address.then(|| conf.trimmed(option)).flatten();
        address.is_some_and(|address| {
            let host = address.split(':').next().unwrap_or("");
            host == name || host.split('.').next() == Some(name)
        })
    })
}
