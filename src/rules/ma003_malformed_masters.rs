//! MA003: a line of `masters` for which no JobManager starts.

use super::host_lines::{
    LineFault, check_host, check_is_text, check_saved_form, check_second_host,
};
use super::{Check, Findings, Rule, Subject};
use crate::config::java;
use crate::config::masters::{self, HostLine, clean, is_ipv6};
use crate::config::placeholder::has_placeholder;
use crate::flink::Version;
use crate::flink::ha::HaMode;
use crate::flink::target::Masters;
use crate::report::Severity;
use std::collections::HashSet;

const HELP: &str = "write `HOST:PORT`, with one line for each JobManager";

pub(super) static RULE: Rule = Rule {
    id: "MA003",
    name: "malformed-masters",
    severity: Severity::Error,
    summary: "A line of `masters` for which no JobManager starts",
    explain: "\
## What it checks
The lines of `masters` beside the file, as `start-cluster.sh` reads them: a host, and after a colon the port of the web
UI, 0 to 65535. Also whether a line is there twice, because the second JobManager then finds its port in use. With
`rest.bind-port`, the web UI uses that port, and the one in `masters` only has to be a number.

Editors on Windows save the file in forms that the script misreads: with a carriage return at the end of each line, with
a byte order mark, or as UTF-16.

## Why it matters
`start-cluster.sh` passes the port to the JobManager and prints that it has started it. But the JobManager exits at
once, and there is no standby JobManager.

## Example
```
jm1:8081
jm2:80811
```

## Fix
`jm2:8081`

With Windows line ends: `sed -i 's/\\r$//' masters`

## Flink versions
All. From 2.0 on, the JobManager ignores a carriage return after the port, and reads a range such as `8081-8090`.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let is_read = subject.is_standalone() && subject.settings.ha.mode.value == HaMode::ZooKeeper;
    let (Some(file), Some(masters)) = (subject.masters_file, &subject.target.masters) else {
        return;
    };
    // The hosts of a template are filled in later.
    if !is_read || has_placeholder(&masters.source.text) {
        return;
    }

    let lines = masters::read_lines(&masters.source.text);
    let ports = PortReader {
        is_range: subject.version() >= Version::V2_0,
        is_used: subject.config.get("rest.bind-port").is_none(),
    };
    let faults = match check_is_text(masters, &lines, "JobManager") {
        Ok(()) => find_faults(masters, &lines, ports),
        Err(fault) => vec![fault],
    };
    for fault in faults {
        findings
            .elsewhere(Severity::Error, file, fault.span, fault.message)
            .help(fault.help);
    }
}

fn find_faults(masters: &Masters, lines: &[HostLine], ports: PortReader) -> Vec<LineFault> {
    let saved_form = check_saved_form(masters, lines, "JobManager", |line| damage(line, ports));
    let mut faults: Vec<LineFault> = saved_form.err().into_iter().collect();

    let mut seen = HashSet::new();
    for line in lines.iter().take(super::findings::MOST) {
        let is_twice = !seen.insert((line.master_host(), line.master_port()));
        faults.extend(check_line(line, is_twice, ports).err());
    }
    faults
}

/// How the JobManager reads the port that the start script passes on.
#[derive(Clone, Copy)]
struct PortReader {
    /// From Flink 2.0 on, the port can be a range such as `8081-8090`, with blanks around it.
    is_range: bool,
    /// False if the web UI uses the ports of `rest.bind-port`.
    is_used: bool,
}

impl PortReader {
    /// True if the JobManager starts with this port.
    fn accepts(self, port: &str) -> bool {
        let is_port = |text: &str| {
            let number = java::parse_int(text);
            number.is_some_and(|number| (0..=65_535).contains(&number))
        };
        if !self.is_range {
            let is_number = || java::parse_int(port).is_some();
            return is_port(port) || !self.is_used && is_number();
        }
        let mut ends = java::trim(port).split([',', '-']);
        !self.is_used || ends.all(|end| is_port(java::trim(end)))
    }
}

/// What a carriage return at the end of the line does. `None` if the JobManager starts.
fn damage(line: &HostLine, ports: PortReader) -> Option<String> {
    let host = line.master_host();
    if host.contains('\r') {
        let name = clean(host);
        return Some(format!(
            "start-cluster.sh connects to `{name}\\r` instead of {name}, and starts no JobManager"
        ));
    }

    let port = line.master_port()?;
    (!ports.accepts(port)).then(|| {
        let shown = port.replace('\r', "\\r");
        format!("the JobManager on {host} gets the port `{shown}`, and exits with a NumberFormatException")
    })
}

/// Fails if no JobManager starts for the line, or if it gets another port.
fn check_line(line: &HostLine, is_twice: bool, ports: PortReader) -> Result<(), LineFault> {
    let word = clean(&line.word);
    let host = clean(line.master_host());
    let port = line.master_port().map(clean);
    if word.is_empty() {
        return Ok(());
    }

    let is_ipv6 = word.starts_with('[') || is_ipv6(word);
    if host.is_empty() || is_ipv6 {
        let message = if is_ipv6 {
            "this line has no host name: `masters` cannot contain IPv6 addresses"
        } else {
            "this line has no host name, and the JobManagers after it get the wrong ports"
        };
        return Err(LineFault::new(line, message.to_owned(), HELP));
    }
    check_host(line, host, "JobManager")?;
    check_second_host(line, "JobManager")?;

    let Some(port) = port else {
        return check_lost_port(line, host);
    };
    if !ports.accepts(port) {
        // Up to Flink 1.20, the JobManager ignores a negative number.
        let is_ignored = !ports.is_range && java::parse_int(port).is_some_and(|number| number < 0);
        let consequence = if is_ignored {
            "uses `rest.port` instead"
        } else {
            "does not start"
        };
        let message = format!("`{port}` is not a port: the JobManager on {host} {consequence}");
        return Err(LineFault::new(line, message, HELP));
    }
    if is_twice && ports.is_used && port != "0" {
        let message = format!(
            "this line is there twice: the port of the second JobManager on {host} is already in use"
        );
        return Err(LineFault::new(line, message, HELP));
    }
    Ok(())
}

/// Fails if a blank separates the port from the host.
fn check_lost_port(line: &HostLine, host: &str) -> Result<(), LineFault> {
    let port = line.ignored_word.as_deref().unwrap_or_default();
    let digits = port.trim_start_matches(':');
    if digits.is_empty() || !digits.bytes().all(|digit| digit.is_ascii_digit()) {
        return Ok(());
    }
    let message = format!(
        "start-cluster.sh does not read the port after the blank: the web UI on {host} gets a random port"
    );
    Err(LineFault::new(
        line,
        message,
        format!("write `{host}:{digits}`"),
    ))
}
