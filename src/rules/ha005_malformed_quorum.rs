//! HA005: the ZooKeeper client refuses the quorum string, or reads it differently than intended.

use super::{Check, Findings, Rule, Subject};
use crate::config::placeholder::has_placeholder;
use crate::config::secrets::begins_with_login;
use crate::config::{Entry, Reader, Span};
use crate::flink::ha::HaMode;
use crate::flink::quorum::{self, Harm, Problem};
use crate::report::Severity;
use crate::words::counted;

/// How many problems get a finding of their own. Each of these findings shows the whole line, so
/// the others share one.
const MOST: usize = 10;

pub(super) static RULE: Rule = Rule {
    id: "HA005",
    name: "malformed-quorum",
    severity: Severity::Error,
    summary: "The ZooKeeper client refuses the quorum string, or reads it differently than intended",
    explain: "\
## What it checks
`high-availability.zookeeper.quorum`, as the ZooKeeper client of the Flink version parses it: ports, `;`, more than one
chroot, spaces, empty elements, duplicates, IPv6 addresses without brackets.

## Why it matters
With an invalid port, the process exits. With `;` between them, two hosts are read as one. If each host has a chroot,
everything after the first host is read as one path. Up to Flink 1.14 (client 3.4), a space after a comma becomes part
of the next host name.

## Example
```yaml
high-availability.zookeeper.quorum: zk1:2181;zk2:2181;zk3:2181
```

## Fix
`zk1:2181,zk2:2181,zk3:2181`: commas and no spaces. Write a path into `high-availability.zookeeper.path.root`, because
Flink 1.15 to 2.2 can lose a chroot (HA024).

## Flink versions
All. Spaces and empty elements are harmless from 1.15 on (info).",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let ha = &subject.settings.ha;
    let (HaMode::ZooKeeper, Some(entry), Some(text)) = (
        ha.mode.value,
        subject.entry(ha.quorum.entry()),
        ha.quorum.value.as_deref(),
    ) else {
        return;
    };
    // No host has a `$` in its name: CF012 reports the placeholder.
    if has_placeholder(text) || text.contains('$') {
        return;
    }

    // The other findings would quote parts of the login.
    if text.split(',').chain([text]).any(begins_with_login) {
        let message =
            "the quorum string has a login, which the ZooKeeper client takes for a part of a host";
        findings
            .value(Severity::Error, entry, message)
            .help("write only host:port for each server; a login belongs in a JAAS file");
        return;
    }

    let written = subject.source.slice(entry.value_span);
    let is_legacy = subject.target.reader == Reader::Legacy;
    if !is_legacy && written.starts_with(['[', '-']) {
        findings
            .value(
                Severity::Error,
                entry,
                "the quorum string is a YAML list: the ZooKeeper client gets it as one text, with the brackets",
            )
            .note("not a list of servers for ZooKeeper")
            .help("write z1:2181,z2:2181,z3:2181 on one line (Flink 1.19-2.3)");
        return;
    }

    if is_legacy && let Some(effect) = effect_of_brackets(text) {
        report_brackets(entry, effect, findings);
        return;
    }

    // The positions of the problems are only right if the file contains the value unchanged.
    let is_literal = written == text || is_legacy;
    report_problems(subject, entry, text, is_literal, findings);
}

/// What the client does with `[zk1:2181,zk2:2181]` or `[zk1:2181]`. `None` for other texts, such as
/// the IPv6 address `[::1]`.
fn effect_of_brackets(text: &str) -> Option<&'static str> {
    let inside = text.strip_prefix('[')?.strip_suffix(']')?;
    if inside.contains(',') {
        return Some("throws an exception");
    }
    (inside.matches(':').count() == 1).then_some("reaches no server")
}

fn report_brackets(entry: &Entry, effect: &str, findings: &mut Findings<'_>) {
    let Span { start, end } = entry.value_span;
    let brackets = [
        Span::new(start, start + 1),
        Span::new(end.saturating_sub(1), end),
    ];
    let is_in_file = entry.value_span.end > 0;
    findings
        .value(
            Severity::Error,
            entry,
            format!("the brackets are part of the quorum string: the ZooKeeper client {effect}"),
        )
        .help("remove the brackets")
        .fix(
            "remove the brackets",
            true,
            brackets
                .into_iter()
                .filter(|_| is_in_file)
                .map(|span| (span, String::new()))
                .collect(),
        );
}

fn report_problems(
    subject: &Subject<'_>,
    entry: &Entry,
    text: &str,
    is_literal: bool,
    findings: &mut Findings<'_>,
) {
    let severity = |problem: &Problem| match problem.harm {
        Harm::Broken => Severity::Error,
        Harm::Odd => Severity::Info,
    };
    // A problem quotes a part of the value, and a secret cannot be recognized in a part.
    let text_without_secrets = crate::config::secrets::recorded(text);
    let problems = quorum::read(&text_without_secrets, subject.version()).problems;
    let (shown, others) = problems.split_at(problems.len().min(MOST));

    for problem in shown {
        let severity = severity(problem);
        let message = format!("in the quorum string: {}", problem.what);
        let start = entry.value_span.start;
        let place = Span::new(start + problem.span.start, start + problem.span.end);
        let finding = if is_literal && !problem.span.is_empty() && !entry.value_span.is_empty() {
            findings.at(severity, place, message).key(&entry.key)
        } else {
            findings.value(severity, entry, message)
        };
        finding.help("write host:port,host:port,host:port; a path belongs into high-availability.zookeeper.path.root");
    }

    if let Some(worst) = others.iter().map(severity).max() {
        let message = format!(
            "in the quorum string: {}",
            counted(others.len(), "more problem")
        );
        findings
            .value(worst, entry, message)
            .help("list each ZooKeeper server once");
    }
}
