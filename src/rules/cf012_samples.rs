//! CF012 for the text of an example that the user should have replaced.

use super::{Findings, Subject};
use crate::config::manifest::{FaultKind, contains_any};
use crate::config::placeholder::has_placeholder;
use crate::flink::options;
use crate::flink::target::Discovery;
use crate::report::Severity;

/// True if the value is still text of Flink's examples, with `port` where a number should be.
fn is_sample(value: &str) -> bool {
    value.contains(":port/") || value.ends_with(":port") || value.contains("IP address")
}

/// Reports text of Flink's examples in options, and in the arguments of containers.
pub(super) fn check_samples(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::SampleArgument { text } = &fault.kind else {
            continue;
        };
        let effect = if text.starts_with('<') {
            "the job gets these words as an argument"
        } else {
            "the JobManager does not find this class, and exits"
        };
        let message = format!("`{text}` is still the text of Flink's example: {effect}");
        findings
            .at(Severity::Warning, fault.place, message)
            .also(fault.other_places.iter().copied(), "the same text")
            .help("name the class and the arguments of your job, and remove the words in `<>`");
    }

    for entry in subject.written().filter(|e| is_sample(&e.text())) {
        let message = format!(
            "`{}` still has the text of an example as its value",
            entry.key
        );
        findings
            .value(Severity::Warning, entry, message)
            .help("write your own host and port; Flink uses this text as it is");
    }

    check_sample_hosts(subject, findings);
}

/// True for `s3://<bucket>/state` and `s3://your-bucket/state`.
fn has_sample_host(value: &str) -> bool {
    let behind_scheme = value.split_once("://").map_or("", |(_, rest)| rest);
    let host = behind_scheme.split('/').next().unwrap_or("");
    let words = format!("-{}-", host.to_lowercase().replace(['_', '.', '@'], "-"));

    let is_sample = host.contains('<') && host.contains('>')
        || words.starts_with("-your-")
        || contains_any(&words, &["-change-me-", "-changeme-", "-replace-me-"]);
    is_sample && !has_placeholder(host) && !host.contains('$')
}

/// Reports directories whose bucket or host the user should have filled in.
fn check_sample_hosts(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let directories = options::recovery_directories(subject.config, subject.version());
    let mut samples =
        directories.filter(|entry| has_sample_host(&entry.text()) && !is_sample(&entry.text()));
    let Some(first) = samples.next() else {
        return;
    };

    // A search also finds examples that are kept as patterns.
    let is_named = subject.target.discovery == Discovery::Named;
    let severity = if is_named {
        Severity::Warning
    } else {
        Severity::Info
    };
    let message = format!("`{}` has a placeholder as its bucket or host", first.key);
    findings
        .value(severity, first, message)
        .also(samples.map(|entry| entry.value_span), "a placeholder, too")
        .help("write the real name, or check the file that is made from this one; Flink uses this text as it is");
}
