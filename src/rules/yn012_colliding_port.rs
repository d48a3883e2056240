//! YN012: a fixed port, although several of Flink's processes can run on one host.

use super::{Check, Findings, Rule, Subject};
use crate::config::Entry;
use crate::flink::options::JVM_FLAGS;
use crate::flink::target::Deployment;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "YN012",
    name: "colliding-port",
    severity: Severity::Warning,
    summary: "Several of Flink's processes or servers on one host need the same port: only the first of them gets it",
    explain: "\
## What it checks
Options that fix a port, on YARN, which often starts several containers on one host. Without YARN, the ports of
TaskManagers count only if `conf/workers` has a host twice.
- `taskmanager.rpc.port`, `taskmanager.data.port` and their `bind-port` options
- ports for JMX and for a debugger in `env.java.opts.all` (`env.java.opts` up to 1.16) and in
  `env.java.opts.taskmanager`
- `metrics.reporter.NAME.port` (an info)
- `rest.port`, `rest.bind-port`, `blob.server.port` and `yarn.application-master.port` (an info)

In a standalone cluster without high availability, it is an error if the JobManager's servers for RPC, REST and BLOBs do
not have different ports. The JobManager does not start then.

## Why it matters
The second TaskManager on a host cannot open its port and exits. YARN starts another container, which may fail in the
same way. A metrics reporter without its port reports nothing, and Flink only logs an error. The ports of the JobManager
collide if two applications run their JobManagers on the same host, which uses up an application attempt.

## Example
```yaml
execution.target: yarn-application
taskmanager.rpc.port: 6122
```

## Fix
Delete the option: Flink then takes a free port. If a firewall requires certain ports, set a range:
```yaml
execution.target: yarn-application
taskmanager.rpc.port: 50100-50200
```

## Flink versions
All. `taskmanager.data.bind-port` accepts a range from 1.19 on.",
    check: Check::Config(check),
};

/// The ports of a TaskManager. The first option of a pair decides which port is opened.
const TASK_MANAGER_PORTS: [[&str; 2]; 2] = [
    ["taskmanager.rpc.bind-port", "taskmanager.rpc.port"],
    ["taskmanager.data.bind-port", "taskmanager.data.port"],
];

/// The ports of a JobManager that YARN does not choose.
const JOB_MANAGER_PORTS: [&str; 3] = [
    "rest.bind-port",
    "blob.server.port",
    "yarn.application-master.port",
];

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    super::yn012_job_manager_ports::check(subject, findings);

    let is_on_yarn = subject.target.deployment == Deployment::Yarn;
    if !is_on_yarn && !has_repeated_worker(subject) {
        return;
    }

    let task_manager_ports = TASK_MANAGER_PORTS
        .iter()
        .filter_map(|names| names.iter().find_map(|key| subject.found(key)));
    report(
        subject,
        findings,
        Severity::Warning,
        task_manager_ports,
        "only one TaskManager can run on a host: the next one finds the port in use, and exits",
        "delete the option, or set a range of ports, for example `taskmanager.rpc.port: 50100-50200`",
    );

    check_jvm_options(subject, findings);

    let reporter_ports = subject.config.effective().filter(|entry| {
        let name = entry.key.strip_prefix("metrics.reporter.");
        name.is_some_and(|name| name.ends_with(".port")) && opens_port(subject, &entry.key)
    });
    report(
        subject,
        findings,
        Severity::Info,
        reporter_ports,
        "only one process on a host gets this port: the metrics of the others are missing",
        "set a range of ports, for example 9250-9300",
    );

    if is_on_yarn {
        let job_manager_ports = JOB_MANAGER_PORTS
            .iter()
            .filter_map(|key| subject.found(key));
        report(
            subject,
            findings,
            Severity::Info,
            job_manager_ports,
            "only one JobManager can run on a host: that of a second application exits there",
            "delete the option, or set a range of ports",
        );
    }
}

/// Reports the entries that fix a port, all in one finding.
fn report<'a>(
    subject: &Subject<'_>,
    findings: &mut Findings<'_>,
    severity: Severity,
    entries: impl Iterator<Item = &'a Entry>,
    message: &str,
    help: &str,
) {
    let mut fixed_ports = entries.filter(|entry| is_port(&entry.text()));
    let Some(first) = fixed_ports.next() else {
        return;
    };
    let finding = findings
        .entry(severity, first, message)
        .help(help)
        .also(fixed_ports.map(|entry| entry.key_span), "fixed, too");
    if !subject.has_execution_target() {
        finding.rests_on_missing();
    }
}

/// True for a single port. 0 lets the system choose, and a range has a sign.
fn is_port(text: &str) -> bool {
    text.trim().parse::<u16>().is_ok_and(|port| port != 0)
}

/// True if the reporter of this key listens on its port. Others, such as Graphite and StatsD, send
/// to the port of a server.
fn opens_port(subject: &Subject<'_>, port_key: &str) -> bool {
    let reporter = port_key.strip_suffix("port").unwrap_or(port_key);
    let classes =
        ["factory.class", "class"].map(|end| subject.config.get(&format!("{reporter}{end}")));
    classes.into_iter().flatten().any(|entry| {
        let class = entry.text();
        class.contains(".PrometheusReporter") || class.contains(".JMXReporter")
    })
}

/// True if `start-cluster.sh` starts two TaskManagers on one host.
fn has_repeated_worker(subject: &Subject<'_>) -> bool {
    let workers = subject.target.neighbours.workers.as_ref();
    let line_count = workers.map_or(0, |workers| workers.masters.len());
    subject.is_standalone() && line_count > subject.target.neighbours.worker_hosts().len()
}

fn check_jvm_options(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let entries = [
        subject.set(JVM_FLAGS),
        subject.found("env.java.opts.taskmanager"),
    ];
    for entry in entries.into_iter().flatten() {
        let text = entry.text();
        let Some((what, help)) = text.split_whitespace().find_map(jvm_port) else {
            continue;
        };
        let message = format!(
            "only one TaskManager can run on a host: the next one finds the port for {what} in use, and its JVM exits"
        );
        let finding = findings.value(Severity::Warning, entry, message).help(help);
        if !subject.has_execution_target() {
            finding.rests_on_missing();
        }
    }
}

/// What an option of the JVM opens a fixed port for, and what to write instead.
fn jvm_port(option: &str) -> Option<(&'static str, &'static str)> {
    let option = option.trim_matches(['"', '\'']);
    if let Some(port) = option.strip_prefix("-Dcom.sun.management.jmxremote.port=") {
        let help = "remove `-Dcom.sun.management.jmxremote.port`, and set a range for Flink's own JMX server, for example `jmx.server.port: 9010-9110`";
        return is_port(port).then_some(("JMX", help));
    }

    let debugger = option
        .strip_prefix("-agentlib:jdwp=")
        .or_else(|| option.strip_prefix("-Xrunjdwp:"))?;
    let is_server = debugger.split(',').any(|part| part == "server=y");
    let address = debugger
        .split(',')
        .find_map(|part| part.strip_prefix("address="))?;
    let port = address.rsplit(':').next().unwrap_or(address);
    let help =
        "remove the debugger, or write `address=0`: the JVM then takes a free port and prints it";
    (is_server && is_port(port)).then_some(("the debugger", help))
}
