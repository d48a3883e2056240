//! Makes infos of findings that cost little where the configuration is used: in a cluster on one machine,
//! and in an example whose placeholders were never filled in.

use super::ky006_example_secrets::is_compose_file;
use super::subject::Subject;
use crate::config::manifest::FaultKind;
use crate::config::masters::is_loopback;
use crate::flink::ha::HaMode;
use crate::flink::options;
use crate::flink::quorum;
use crate::flink::target::Deployment;
use crate::report::{Diagnostic, Severity};

/// Advice for clusters that have to run for months, or to survive the loss of a machine.
const FOR_PRODUCTION: [&str; 5] = ["HA006", "HA009", "MA002", "MA007", "RS005"];

/// The rule about directories that not every process can reach.
const LOCAL_DIRECTORY: &str = "HA007";

/// The rule that says that a manifest is still an example.
const PLACEHOLDER: &str = "CF012";

/// The rule about `FLINK_PROPERTIES` that nothing reads. Flink never sees these options, so mistakes in them
/// have no effect.
const IGNORED_PROPERTIES: &str = "XF006";

pub(super) fn soften(subject: &Subject<'_>, findings: &mut [Diagnostic]) {
    let started = &subject.target.started;
    let is_unread = started
        .faults
        .iter()
        .any(|fault| matches!(fault.kind, FaultKind::ReplacedScript { .. }));
    if is_unread {
        // A finding without an option is about the container or the whole file.
        let others = findings
            .iter_mut()
            .filter(|finding| finding.rule != IGNORED_PROPERTIES && finding.key.is_some());
        for finding in others {
            finding.severity = Severity::Info;
        }
    }

    let is_sample = started.is_sample();
    let is_in_compose = is_in_compose(subject);
    let is_on_one_machine = is_in_compose || has_local_zookeeper(subject);

    let warnings = findings
        .iter_mut()
        .filter(|finding| finding.severity == Severity::Warning);
    for finding in warnings {
        let costs_little = if finding.rule == LOCAL_DIRECTORY {
            is_in_compose && !is_written(subject, finding) || has_local_zookeeper(subject)
        } else {
            is_on_one_machine && FOR_PRODUCTION.contains(&finding.rule)
        };
        if is_sample && finding.rule != PLACEHOLDER || costs_little {
            finding.severity = Severity::Info;
        }
    }
}

/// True if Docker Compose starts Flink with this configuration.
fn is_in_compose(subject: &Subject<'_>) -> bool {
    let started = &subject.target.started;
    let mut processes = started.processes.iter();
    started.is_in_compose
        || processes.any(|process| process.service.is_some())
        || subject.is_embedded && is_compose_file(subject)
}

/// True if the only JobManager uses a ZooKeeper server on its own machine.
fn has_local_zookeeper(subject: &Subject<'_>) -> bool {
    let ha = &subject.settings.ha;
    let (HaMode::ZooKeeper, Some(text)) = (ha.mode.value, ha.quorum.value.as_deref()) else {
        return false;
    };
    let servers = quorum::read(text, subject.version()).servers;
    let is_local = servers.iter().all(|server| is_loopback(&server.host));
    // In a container, `localhost` is the container itself, and ZooKeeper is not there.
    let target = subject.target;
    let may_be_elsewhere = matches!(target.deployment, Deployment::Kubernetes | Deployment::Yarn)
        || !target.started.processes.is_empty()
        || target.started.is_in_compose
        || target.neighbours.worker_hosts().len() > 1
        || subject.master_hosts().len() > 1;
    is_local && !servers.is_empty() && !may_be_elsewhere
}

/// False for a directory to which Flink only writes when somebody asks for a savepoint, or turns on
/// checkpoints in a job.
fn is_written(subject: &Subject<'_>, finding: &Diagnostic) -> bool {
    let key = finding.key.as_deref().unwrap_or("");
    if options::SAVEPOINTS.contains(&key) {
        return false;
    }
    !options::CHECKPOINTS.contains(&key) || subject.settings.checkpointing.is_on
}
