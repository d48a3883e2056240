//! MA009: a line of `workers` for which no TaskManager starts.

use super::host_lines::{
    LineFault, check_host, check_is_text, check_saved_form, check_second_host,
};
use super::{Check, Findings, Rule, Subject};
use crate::config::masters::{self, HostLine, clean, is_ipv6};
use crate::config::placeholder::has_placeholder;
use crate::flink::target::Masters;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA009",
    name: "malformed-workers",
    severity: Severity::Error,
    summary: "A line of `workers` for which no TaskManager starts",
    explain: "\
## What it checks
The lines of `workers` beside the file, as `start-cluster.sh` reads them: the name or the address of a host, without a
port. Editors on Windows save the file in forms that the script misreads: with a carriage return at the end of each
line, with a byte order mark, or as UTF-16.

## Why it matters
The script connects to each host with `ssh`. If the name is wrong, the connection fails, and the cluster starts with
fewer slots than the jobs need.

## Example
```
tm1:6122
```

## Fix
```
tm1
```
With Windows line ends: `sed -i 's/\\r$//' workers`

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let Some(workers) = &subject.target.neighbours.workers else {
        return;
    };
    // The hosts of a template are filled in later.
    if !subject.is_standalone() || has_placeholder(&workers.source.text) {
        return;
    }

    let lines = masters::read_lines(&workers.source.text);
    let faults = match check_is_text(workers, &lines, "TaskManager") {
        Ok(()) => find_faults(workers, &lines),
        Err(fault) => vec![fault],
    };
    for fault in faults {
        let line = workers.source.position(fault.span.start).line;
        let message = format!("{}:{line}: {}", workers.source.name, fault.message);
        findings.file(Severity::Error, message).help(fault.help);
    }
}

fn find_faults(workers: &Masters, lines: &[HostLine]) -> Vec<LineFault> {
    let saved_form = check_saved_form(workers, lines, "TaskManager", |line| {
        let name = clean(&line.word);
        Some(format!(
            "start-cluster.sh connects to `{name}\\r` instead of {name}, and starts no TaskManager"
        ))
    });
    let line_faults = lines
        .iter()
        .take(super::findings::MOST)
        .filter_map(check_line);
    saved_form.err().into_iter().chain(line_faults).collect()
}

/// The reason why no TaskManager starts for the line. `None` if it starts.
fn check_line(line: &HostLine) -> Option<LineFault> {
    let word = clean(&line.word);
    // `ssh` connects to `USER@HOST`, and to an IPv6 address without brackets.
    let host = word.split_once('@').map_or(word, |(_, host)| host);
    if is_ipv6(host) {
        return None;
    }
    let host_fault = check_host(line, host, "TaskManager").err();
    host_fault.or_else(|| check_second_host(line, "TaskManager").err())
}
