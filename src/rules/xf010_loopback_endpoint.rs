//! XF010: a container looks for S3 in itself.

use super::{Check, Findings, Rule, Subject};
use crate::config::masters::is_loopback;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "XF010",
    name: "loopback-endpoint",
    severity: Severity::Warning,
    summary: "The endpoint of S3 is `localhost`, but Flink runs in a container: it cannot reach the store",
    explain: "\
## What it checks
`s3.endpoint` and its other names, if a compose file or a manifest starts Flink with the configuration. The rule is silent if
`localhost` can lead to another program: with `network_mode` or `extra_hosts`, with `hostNetwork`, and in a pod with a
second container.

## Why it matters
In a container, `localhost` is the container itself. A port that MinIO publishes on the host is not there. Flink cannot
write checkpoints or other files to the store.

## Example
```yaml
s3.endpoint: http://localhost:9000
```

## Fix
Write the name of the store's service:
```yaml
s3.endpoint: http://minio:9000
```

## Flink versions
All.",
    check: Check::Config(check),
};

const ENDPOINTS: [&str; 4] = [
    "s3.endpoint",
    "s3a.endpoint",
    "fs.s3a.endpoint",
    "presto.s3.endpoint",
];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let started = &subject.target.started;
    let mut processes = started.processes.iter();
    let is_alone = started.has_own_localhost
        || !started.processes.is_empty() && processes.all(|process| process.has_own_localhost);
    // Another service of a compose file can join the network of this one.
    if !is_alone || subject.source.text.contains("network_mode") {
        return;
    }

    let mut entries = ENDPOINTS.iter().filter_map(|key| subject.config.get(key));
    let Some(entry) = entries.find(|entry| is_loopback(host_of(&entry.text()))) else {
        return;
    };
    let message = format!(
        "`{}` leads to the container itself: Flink cannot reach the store",
        entry.key
    );
    findings
        .value(Severity::Warning, entry, message)
        .help("use the name of the store's service as the host, such as minio");
}

/// `localhost` for `http://localhost:9000/`.
fn host_of(endpoint: &str) -> &str {
    let address = endpoint
        .split_once("://")
        .map_or(endpoint, |(_, rest)| rest);
    address.trim().split([':', '/']).next().unwrap_or("")
}
