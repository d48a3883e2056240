//! KY026: options of a reporter for the Pushgateway with which metrics are lost.

use super::ky004_named_options::{is_reporter_used, is_unseen};
use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::config::placeholder::has_placeholder;
use crate::flink::Version;
use crate::report::Severity;
use std::collections::BTreeSet;

pub(super) static RULE: Rule = Rule {
    id: "KY026",
    name: "faulty-pushgateway",
    severity: Severity::Warning,
    summary: "Metrics do not reach the Pushgateway of Prometheus, or replace each other there",
    explain: "\
## What it checks
The options of Flink's `PrometheusPushGatewayReporter`:

- `randomJobNameSuffix: false` in a configuration that several processes get, or that one file repeats for them. The rule is silent if
  `jobName` or `groupingKey` has a variable or names a process, and if `hostUrl` has a path, because that can be another kind of server.
- An address that the Flink version does not read. Up to 1.14, Flink needs `host` and `port`. From 2.0 on, it needs `hostUrl`.
- A `hostUrl` without `http://` or `https://`.

## Why it matters
The Pushgateway keeps one set of metrics for each name, and each push replaces that set. If the JobManager and the TaskManagers
use one name, Prometheus sees only the process that pushed last. Without a valid address, Flink writes an error to its log and
runs without the reporter.

## Example
```yaml
metrics.reporter.push.factory.class: org.apache.flink.metrics.prometheus.PrometheusPushGatewayReporterFactory
metrics.reporter.push.jobName: orders
metrics.reporter.push.randomJobNameSuffix: false
```

## Fix
Keep the random suffix, and tell clusters apart by a label:
```yaml
metrics.reporter.push.randomJobNameSuffix: true
metrics.reporter.push.groupingKey: cluster=orders
```

## Flink versions
All. A finding that depends on the Flink version is an info if the version is only assumed.",
    check: Check::Config(check),
};

/// The class of the reporter. Its factory has the same name with `Factory` at the end.
const CLASS: &str = "org.apache.flink.metrics.prometheus.PrometheusPushGatewayReporter";

const NO_START: &str = "the reporter does not start";

/// The options of one reporter.
struct Reporter<'a> {
    subject: &'a Subject<'a>,
    /// `metrics.reporter.push.`
    prefix: String,
}

impl<'a> Reporter<'a> {
    fn option(&self, name: &str) -> Option<&'a Entry> {
        self.subject.config.get(&format!("{}{name}", self.prefix))
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let names = subject.config.effective().filter_map(|entry| {
        let (name, option) = entry
            .key
            .strip_prefix("metrics.reporter.")?
            .split_once('.')?;
        let is_class = ["class", "factory.class"].contains(&option);
        (is_class && entry.text().starts_with(CLASS)).then_some(name)
    });

    for name in names.collect::<BTreeSet<_>>() {
        if is_reporter_used(subject, name) {
            let prefix = format!("metrics.reporter.{name}.");
            let reporter = Reporter { subject, prefix };
            check_address(&reporter, findings);
            check_shared_name(&reporter, findings);
        }
    }
}

fn check_address(reporter: &Reporter<'_>, findings: &mut Findings<'_>) {
    let (subject, prefix) = (reporter.subject, &reporter.prefix);
    let version = subject.version();
    let severity = if subject.is_release_sure() {
        Severity::Warning
    } else {
        Severity::Info
    };

    match (reporter.option("host"), reporter.option("hostUrl")) {
        (Some(host), None) if version >= Version::V2_0 => {
            let message = format!("Flink 2 no longer reads `host` and `port`: {NO_START}");
            findings
                .entry(severity, host, message)
                .rests_on_missing()
                .help(format!("write `{prefix}hostUrl: http://HOST:PORT` instead"));
        }
        (None, Some(url)) if version < Version::V1_15 => {
            let message = format!("Flink reads `hostUrl` only from 1.15 on: {NO_START}");
            findings
                .entry(severity, url, message)
                .rests_on_missing()
                .help(format!("set `{prefix}host` and `{prefix}port` instead"));
        }
        (_, Some(url)) if version >= Version::V1_15 && lacks_scheme(&url.text()) => {
            let message = format!("this address has no scheme: {NO_START}");
            findings
                .value(Severity::Warning, url, message)
                .help("begin it with `http://` or `https://`");
        }
        _ => {}
    }
}

/// True for `gateway:9091`, but not for a word that a script can replace.
fn lacks_scheme(url: &str) -> bool {
    url.contains([':', '.']) && !url.contains("://") && !has_variable(url)
}

fn check_shared_name(reporter: &Reporter<'_>, findings: &mut Findings<'_>) {
    let subject = reporter.subject;
    let Some(suffix) = reporter.option("randomJobNameSuffix") else {
        return;
    };
    let is_off = suffix.text().trim().eq_ignore_ascii_case("false")
        && !is_unseen(suffix, subject.target.reader, subject.version());

    let text = |name: &str| reporter.option(name).map(Entry::text).unwrap_or_default();
    let may_differ = ["jobName", "groupingKey"]
        .map(text)
        .iter()
        .any(|name| has_variable(name) || names_role(name));
    let has_path = text("hostUrl").trim_end_matches('/').matches('/').count() > 2;
    if is_off && !may_differ && !has_path && is_for_several_processes(reporter) {
        let message = "all processes push under one name: the Pushgateway keeps only the metrics of the one that pushed last";
        findings.value(Severity::Warning, suffix, message).help(format!(
            "write `true`, and select the cluster in your queries by a label from `{}groupingKey`",
            reporter.prefix
        ));
    }
}

/// False if only one process gets the options, or if a process has a name of its own as an argument.
fn is_for_several_processes(reporter: &Reporter<'_>) -> bool {
    let processes = &reporter.subject.target.started.processes;
    let mut arguments = processes.iter().flat_map(|process| &process.properties);
    let has_own_name = arguments.any(|argument| {
        let option = argument.key.strip_prefix(&reporter.prefix);
        option.is_some_and(|option| ["groupingKey", "jobName"].contains(&option))
    });
    let is_alone = matches!(&processes[..], [only] if only.replica_count() < 2);
    !has_own_name && (!is_alone || is_repeated_in_file(reporter))
}

/// True for a TaskManager whose file has these options several times, and always with the same values.
fn is_repeated_in_file(reporter: &Reporter<'_>) -> bool {
    const COMPARED: [&str; 6] = [
        "groupingKey",
        "host",
        "hostUrl",
        "jobName",
        "port",
        "randomJobNameSuffix",
    ];

    let subject = reporter.subject;
    let lines_with = |name: &str| {
        let start = format!("{}{name}:", reporter.prefix);
        let lines = subject.source.text.lines().map(str::trim);
        lines
            .filter(|line| line.starts_with(&start))
            .collect::<Vec<_>>()
    };
    let copy_count = lines_with("randomJobNameSuffix").len();
    let is_always_equal = |name: &&str| {
        let lines = lines_with(name);
        lines.is_empty() || lines.len() == copy_count && lines.iter().all(|line| *line == lines[0])
    };

    let text = &subject.source.text;
    let has_argument = ["-D", "-D "]
        .iter()
        .any(|flag| text.contains(&format!("{flag}{}", reporter.prefix)));
    // The other copy of a JobManager's options could belong to a client.
    let is_task_manager = subject.target.started.job_manager_count() == 0;
    is_task_manager && !has_argument && copy_count > 1 && COMPARED.iter().all(is_always_equal)
}

/// Also true for a word such as `POD_NAME`, which a script can replace.
fn has_variable(text: &str) -> bool {
    let mut words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    let is_in_capitals =
        |word: &str| word.len() > 3 && word.bytes().all(|b| b.is_ascii_uppercase() || b == b'_');
    text.contains('$') || has_placeholder(text) || words.any(is_in_capitals)
}

/// True for `orders-jm`. The other process then has a file of its own.
fn names_role(name: &str) -> bool {
    let mut words = name.split(|c: char| !c.is_ascii_alphabetic());
    words.any(|word| ["jm", "jobmanager", "taskmanager", "tm"].contains(&word))
}
