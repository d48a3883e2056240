//! XF010: Flink looks for S3 at the wrong host.

use super::keys::may_use_presto;
use super::xf010_minio::{check_minio, check_provider};
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::manifest::contains_any;
use crate::config::masters::is_loopback;
use crate::flink::options::{STORAGE_DIR, recovery_directories};
use crate::flink::path::Path;
use crate::flink::s3::endpoint_host;
use crate::flink::target::Completeness;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF010",
    name: "loopback-endpoint",
    severity: Severity::Warning,
    summary: "Flink looks for S3 in its own container, or at another wrong host: it cannot reach the store",
    explain: "\
## What it checks
`s3.endpoint` and its other names, if a compose file or a manifest starts Flink with the configuration. The rule is silent if
`localhost` can lead to another program: with `network_mode` or `extra_hosts`, with `hostNetwork`, and in a pod with a
second container.

If a compose file keeps checkpoints or HA data on MinIO, the rule also reports a missing `s3.endpoint`, and a missing
`s3.path.style.access`. It is silent if the service can get options from `core-site.xml` or another file that fctl does not read.
Outside of compose files, it reports the missing path-style access for a host such as `minio` or `minio.storage.svc`.

If the endpoint is a service of the compose file that starts MinIO, the rule compares both. It reports the port of the console or of
the host, HTTPS without a certificate, a wrong password of the root user, and a JobManager without any keys. Flink uses HTTPS for an
endpoint without a scheme.
In a FlinkDeployment, it reports `SimpleAWSCredentialsProvider` if only variables have the keys. This is an info if a script of
the repository appends them to a configuration.

In each configuration, the rule reports a directory such as `s3://minio:9000/flink`, which has a server in place of the bucket.
It also reports `s3:///flink`, which has no bucket, and `s3://my_flink`, whose bucket is not a host name. Presto's plugin can use
a path without a bucket, so the rule is silent about that if the file names this plugin. A name with capital letters or with
the word `bucket` counts as a placeholder.

With a compose file, this is an info if the repository has jobs, but no path on S3.

## Why it matters
In a container, `localhost` is the container itself. A port that MinIO publishes on the host is not there. Flink cannot
write checkpoints or other files to the store.

Without an endpoint, Flink calls Amazon. Without path-style access, it puts the bucket before the name of the server, and
Docker does not know the host `flink.minio`.

## Example
```yaml
s3.endpoint: http://localhost:9000
```

## Fix
Write the name of the store's service:
```yaml
s3.endpoint: http://minio:9000
s3.path.style.access: true
```

## Flink versions
All. The mistakes with MinIO were tried with Hadoop's plugin of 1.13 and 2.3, and Presto's of 2.3.",
    check: Check::Config(check),
};

const ENDPOINTS: [&str; 4] = [
    "s3.endpoint",
    "s3a.endpoint",
    "fs.s3a.endpoint",
    "presto.s3.endpoint",
];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_minio(subject, findings);
    check_provider(subject, findings);
    check_buckets(subject, findings);
    check_bucket_names(subject, findings);
    check_loopback(subject, findings);
}

/// Reports the first directory whose bucket has a port.
fn check_buckets(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut directories = recovery_directories(subject.config, subject.version());
    let found = directories.find_map(|entry| {
        let path = Path::parse(&entry.text()).ok()?;
        let (host, port) = path.authority.as_deref()?.split_once(':')?;
        let is_s3 = ["s3", "s3a", "s3p"].contains(&path.scheme.as_deref()?);
        (is_s3 && port.parse::<u16>().is_ok()).then(|| (entry, host.to_owned()))
    });
    let Some((entry, host)) = found else { return };

    let message =
        format!("Flink takes `{host}` for the name of the bucket, and not for the server");
    findings
        .value(Severity::Warning, entry, message)
        .help("begin the path with the bucket, and name the server in the option s3.endpoint");
}

/// Reports the directories in which Java finds no host, and so no bucket.
fn check_bucket_names(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let directories = recovery_directories(subject.config, subject.version());
    let mut found = directories.filter_map(|entry| Some((entry, bucket_problem(subject, entry)?)));
    let Some((entry, (problem, help))) = found.next() else {
        return;
    };

    findings
        .value(
            Severity::Warning,
            entry,
            format!("`{}` {problem}", entry.key),
        )
        .also(
            found.map(|(other, _)| other.value_span),
            "no valid bucket either",
        )
        .help(help);
}

/// What is wrong with the bucket of a directory, and what to do.
fn bucket_problem(subject: &Subject<'_>, entry: &Entry) -> Option<(&'static str, &'static str)> {
    let is_for_ha = subject
        .found(STORAGE_DIR)
        .is_some_and(|own| own.key == entry.key);
    let path = Path::parse(&entry.text()).ok()?;
    let is_s3 = ["s3", "s3a"].contains(&path.scheme.as_deref()?);
    if !is_s3
        || subject.source.slice(entry.value_span).contains('$')
        || is_for_ha && !subject.settings.ha.mode.value.is_active()
    {
        return None;
    }

    let Some(bucket) = path.authority else {
        // HA008 reports this for HA data.
        return (!is_for_ha && !may_use_presto(subject, &entry.text())).then_some((
            "has no bucket: Flink cannot write there, except with Presto's plugin",
            "write exactly two slashes and then the bucket, as in s3://bucket/path",
        ));
    };

    // `BUCKET_NAME`, `your_bucket` and `__name__` are placeholders.
    let is_name = bucket
        .bytes()
        .all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b"-._".contains(&b))
        && !bucket.contains("__")
        && !bucket.contains("bucket");
    (is_name && bucket.contains('_')).then_some((
        "has a bucket with `_`, which is not valid in a host name: Flink cannot write there",
        "use a bucket whose name has only lowercase letters, digits and hyphens",
    ))
}

/// A patch, the values of a chart, a webhook that injects containers and some options can change the pods.
fn is_deployment_without_sidecar(subject: &Subject<'_>) -> bool {
    let mut keys = subject.config.entries.iter().map(|entry| &entry.key);
    subject
        .flink_deployment()
        .is_some_and(|object| object.has_own_localhost)
        && subject.target.completeness == Completeness::Complete
        && !subject.source.is_rendered()
        && !subject.source.text.contains("inject")
        && !keys.any(|key| key.contains("pod-template") || key.contains("hostnetwork"))
}

fn check_loopback(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let started = &subject.target.started;
    let mut processes = started.processes.iter();
    let is_alone = started.has_own_localhost
        || is_deployment_without_sidecar(subject)
        || !started.processes.is_empty() && processes.all(|process| process.has_own_localhost);
    // Another service of a compose file can join the network of this one.
    if !is_alone || subject.source.text.contains("network_mode") {
        return;
    }

    let mut entries = ENDPOINTS.iter().filter_map(|key| subject.config.get(key));
    let Some(entry) = entries.find(|entry| is_loopback(endpoint_host(&entry.text()))) else {
        return;
    };
    let message = format!(
        "`{}` leads to the container itself: Flink cannot reach the store",
        entry.key
    );
    findings
        .value(Severity::Warning, entry, message)
        .help(format!(
            "use the name of the store's service as the host, such as minio; for a store elsewhere, use an address that the container can reach{}",
            further_options_text(subject)
        ));
}

/// "; MinIO also needs ...", if the file has MinIO and does not mention these options.
fn further_options_text(subject: &Subject<'_>) -> &'static str {
    let text = subject.source.text.to_lowercase();
    if !text.contains("minio") {
        return "";
    }

    let has_path_style = contains_any(&text, &["path.style", "path-style"]);
    let has_keys = contains_any(&text, &["access-key", "access.key", "aws_", "credential"]);
    match (has_path_style, has_keys) {
        (true, true) => "",
        (false, true) => "; MinIO also needs `s3.path.style.access: true`",
        (true, false) => "; MinIO also needs s3.access-key and s3.secret-key",
        (false, false) => {
            "; MinIO also needs `s3.path.style.access: true`, s3.access-key and s3.secret-key"
        }
    }
}
