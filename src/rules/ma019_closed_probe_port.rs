//! MA019: a probe of Kubernetes that asks a port at which Flink does not listen.

use super::{Check, Findings, Rule, Subject};
use crate::config::Span;
use crate::config::manifest::{ClosedPort, FaultKind, WorkloadFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA019",
    name: "closed-probe-port",
    severity: Severity::Error,
    summary: "A probe of Kubernetes asks a port that Flink does not open: the container is restarted again and again",
    explain: "\
## What it checks
The `livenessProbe`, `startupProbe` and `readinessProbe` of containers with Flink:

- A TaskManager opens port 6122 only if `taskmanager.rpc.port` names it, and 6121 only if `taskmanager.data.port` does. By default,
  both ports are random.
- With ZooKeeper, the JobManager uses `high-availability.jobmanager.port` instead of `jobmanager.rpc.port`. This is
  random, too.
- A TaskManager does not open port 8081 of the web UI. In a FlinkDeployment, it gets the probes of `spec.podTemplate`.
- A port for metrics, such as 9249, needs a metrics reporter.
- At port 8081, a JobManager has no `/health`, `/ready` or similar path. This also counts for `curl --fail` and `wget` in `exec`.

If several kinds of probes ask the same closed port, only one kind is reported.

A Helm chart is checked with its default values.

## Why it matters
Kubernetes kills a container whose `livenessProbe` or `startupProbe` fails, with all tasks that it runs. With a failing
`readinessProbe`, the pod never becomes ready: Services leave it out, and an update of the Deployment does not finish.

## Example
```yaml
containers:
  - name: taskmanager
    image: flink:1.20.1
    args: [\"taskmanager\"]
    livenessProbe:
      tcpSocket:
        port: 6122
```

## Fix
```yaml
taskmanager.rpc.port: 6122
```

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    report_unknown_paths(subject, findings);

    let closed = closed_probes(subject);
    for probe in &closed {
        // One change opens the port for all probes. The first of those that kill the container is reported.
        let same_port = closed
            .iter()
            .filter(|other| (other.port, other.reason) == (probe.port, probe.reason));
        let worst = same_port.min_by_key(|other| other.kind == "readinessProbe");
        if worst.is_some_and(|worst| worst.kind == probe.kind) {
            report(findings, probe.place, probe.kind, probe.port, probe.reason);
        }
    }
}

struct ClosedProbe {
    /// `livenessProbe`
    kind: &'static str,
    port: u64,
    place: Span,
    reason: ClosedPort,
}

fn closed_probes(subject: &Subject<'_>) -> Vec<ClosedProbe> {
    let mut closed = Vec::new();
    for fault in &subject.target.started.faults {
        if let FaultKind::ClosedProbe {
            probe,
            port,
            reason,
        } = fault.kind
        {
            closed.push(ClosedProbe {
                kind: probe,
                port,
                place: fault.place,
                reason,
            });
        }
    }

    // Such a configuration was only made for the faults, which were added above.
    if subject.config.entries.is_empty() {
        return closed;
    }
    let entries = subject.config.entries.iter();
    let options: Vec<(&str, String)> = entries
        .map(|entry| (entry.key.as_str(), entry.text()))
        .collect();
    for process in &subject.target.started.processes {
        for (probe, reason) in process.closed_probes(&options) {
            closed.push(ClosedProbe {
                kind: probe.kind,
                port: probe.port,
                place: probe.place,
                reason,
            });
        }
    }
    closed
}

fn report_unknown_paths(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in super::workloads::faults(subject) {
        if let WorkloadFault::UnknownProbePath { probe } = kind {
            let (severity, effect) = consequence(probe);
            findings
                .fault(
                    severity,
                    fault,
                    format!(
                        "the {probe} asks for a path that a JobManager does not have: {effect}"
                    ),
                )
                .help("in each probe, ask for `/config` at the port of the REST API");
        }
    }
}

fn consequence(probe: &str) -> (Severity, &'static str) {
    if probe == "readinessProbe" {
        (Severity::Warning, "the pod never becomes ready")
    } else {
        (
            Severity::Error,
            "Kubernetes restarts the container again and again",
        )
    }
}

fn report(findings: &mut Findings<'_>, place: Span, probe: &str, port: u64, reason: ClosedPort) {
    let (severity, effect) = consequence(probe);
    let (cause, help) = match reason {
        ClosedPort::RandomTaskManagerPort => (
            "the port of the TaskManager is random",
            format!("set `taskmanager.rpc.port: {port}`"),
        ),
        ClosedPort::RandomDataPort => (
            "the data port of the TaskManager is random",
            format!("set `taskmanager.data.port: {port}`"),
        ),
        ClosedPort::RandomJobManagerPort => (
            "with ZooKeeper, the port of the JobManager is random",
            format!("set `high-availability.jobmanager.port: {port}`"),
        ),
        ClosedPort::WebPortOfTaskManager => (
            "only a JobManager has the web UI",
            "set `taskmanager.rpc.port: 6122`, and ask that port with `tcpSocket`".to_owned(),
        ),
        ClosedPort::WebPortInCommonTemplate => (
            "TaskManagers get this template, too, and have no web UI",
            "move the probes for this port into `spec.jobManager.podTemplate`".to_owned(),
        ),
        ClosedPort::NoReporter => (
            "no metrics reporter is configured",
            format!(
                "ask port 8081 of a JobManager or 6122 of a TaskManager instead, or configure a reporter for port {port}"
            ),
        ),
    };
    findings
        .at(
            severity,
            place,
            format!("the {probe} asks port {port}, but {cause}: {effect}"),
        )
        .help(help);
}
