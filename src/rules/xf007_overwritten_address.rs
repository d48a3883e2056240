//! XF007: the start script of a TaskManager replaces the address of the JobManager by its own.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{ConfigSource, FlinkProcess};
use crate::flink::Version;
use crate::report::Severity;

const ADDRESS: &str = "jobmanager.rpc.address";

pub(super) static RULE: Rule = Rule {
    id: "XF007",
    name: "overwritten-address",
    severity: Severity::Error,
    summary: "The start script of a TaskManager container replaces the JobManager's address in the mounted file",
    explain: "\
## What it checks
Containers of a compose file that start a TaskManager with Flink's own image, and that mount a `flink-conf.yaml` or
`config.yaml`. High availability is off. An image that is built `FROM flink` counts, too, if it keeps the entry point and no
command changes its options. Its Dockerfile can also copy the file. From Flink 2.2 on, the script cannot change a copy that
belongs to root, and the rule is silent.

## Why it matters
The start script writes `JOB_MANAGER_RPC_ADDRESS` into the mounted file, as `jobmanager.rpc.address`. Without this
variable, it writes the name of the container itself. The TaskManager then calls itself, and never registers.

Two files keep their address: one that is mounted with `:ro`, and up to 1.18 a single file that is mounted without its
directory. From 2.2 on, the script runs as the user `flink`, and the permissions of the file decide. The finding is then a warning.

## Example
```yaml
  worker:
    image: flink:1.20
    command: taskmanager
    volumes:
      - ./conf:/opt/flink/conf
```

## Fix
Add the variable to the environment of the TaskManager, with the name of the JobManager's service:
```yaml
    environment:
      JOB_MANAGER_RPC_ADDRESS: jobmanager
```

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut processes = subject.target.started.processes.iter();
    let lost_process = processes.find(|process| calls_itself(subject, process));
    let has_ha = subject.settings.ha.mode.value.is_active();
    let Some(process) = lost_process.filter(|_| !has_ha) else {
        return;
    };

    let service = process.service.as_deref();
    let container = service.map_or_else(String::new, |name| format!(" `{name}`"));
    let effect = format!(
        "the TaskManager{container} never registers: its start script writes its own host into `{ADDRESS}`"
    );
    // From 2.2 on, the script runs as the user `flink` by default.
    let (severity, message) = if subject.target.version >= Version::V2_2 {
        (
            Severity::Warning,
            format!("if the container can write the configuration file, {effect}"),
        )
    } else {
        (Severity::Error, effect)
    };

    let mut written = subject.written();
    let address = subject.written().find(|entry| entry.key == ADDRESS);
    let finding = match address.or_else(|| written.next()) {
        Some(entry) => findings.entry(severity, entry, message),
        None => findings.file(severity, message),
    };
    finding.help(
        "set the variable JOB_MANAGER_RPC_ADDRESS to the host of the JobManager, in this container and in that of the JobManager",
    );
}

/// True if the start script replaces the address, and no variable or argument sets it again.
fn calls_itself(subject: &Subject<'_>, process: &FlinkProcess) -> bool {
    // For a plain file, this is known since its containers were found.
    let is_sure = !subject.is_embedded
        || process.config_source == ConfigSource::Host
            && process.shows_configuration()
            && subject.config.get(ADDRESS).is_none();
    process.calls_itself && process.has_own_network && is_sure
}
