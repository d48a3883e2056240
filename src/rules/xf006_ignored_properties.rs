//! XF006: variables of a container that do not reach Flink.

use super::keys::advised_name;
use super::{Check, Findings, Rule, Subject};
use crate::config::Origin;
use crate::config::manifest::{
    EarlyTimeout, FaultKind, OptionPlace, PodFault, ScriptSource, WorkloadFault,
};
use crate::flink::options::{HA_MODE, HA_MODE_OLD};
use crate::report::Severity;
use crate::words::{self, counted};

pub(super) static RULE: Rule = Rule {
    id: "XF006",
    name: "ignored-properties",
    severity: Severity::Warning,
    summary: "`FLINK_PROPERTIES` or another variable of a container has no effect",
    explain: "\
## What it checks
- Containers that have `FLINK_PROPERTIES`, and a ConfigMap at the place of Flink's configuration file. In a compose file, a
  configuration file that is mounted with `:ro`.
- Containers that start `jobmanager.sh` or `taskmanager.sh` instead of the image's start script, which applies the
  variables. With an own image, only pods without a mounted configuration count.
- Services of a compose file whose `entrypoint` is a program in Flink's `bin`, such as `sql-gateway.sh`. Also services whose
  Dockerfile has an `ENTRYPOINT` that neither calls the start script nor reads `FLINK_PROPERTIES`, if fctl can read each script
  that it names. A script that replaces `/docker-entrypoint.sh` in a built image counts, too. Other findings about these
  options are at most infos.
- Services whose Dockerfile only unpacks Flink's archive. No script in it reads `FLINK_PROPERTIES` or `JOB_MANAGER_RPC_ADDRESS`.
- Variables that should set an option, but that no script of these images reads: `FLINK_CONF_FILE`,
  `TASK_MANAGER_HEAP_SIZE`, `HIGH_AVAILABILITY`, or `taskmanager.numberOfTaskSlots` as a variable of its own.
- A service that lists `FLINK_PROPERTIES` several times. Docker Compose keeps only the last.
- `-Xmx` in `JAVA_OPTS`, which no script reads, or in `JVM_ARGS`, behind which the scripts add their own `-Xmx`.
- `FLINK_CLASSPATH` with jars outside of Flink's `lib`, `plugins` and `usrlib`.
- A restart strategy that only the TaskManagers of a compose file have.
- Options for TaskManagers that only the JobManager of a compose file has: the number of slots, `jobmanager.rpc.port`, and
  `s3.endpoint` if checkpoints go to S3. Each container has its own configuration.
- A TaskManager of a compose file whose `heartbeat.timeout` is below the `heartbeat.interval` of the JobManager. The TaskManager's
  own interval has no effect. Tried with Flink 1.12 and 2.3.
- `execution.checkpointing.interval` of a session cluster, if the services that submit jobs lack it, and no job or script of
  the repository turns checkpoints on. A job takes this option from its client. Tried with Flink 1.12 and 2.3.
  If no service submits jobs, the rule also reports an interval that only the TaskManagers have.

A variable that only repeats what the mounted file sets is not reported.

On Kubernetes, the rule reports a number of slots that only the pod of the JobManager has.

## Why it matters
The start script of the image writes these lines into the configuration file. Files of a ConfigMap cannot be written, so
the script prints `Read-only file system`, and starts Flink without these options.

## Example
```yaml
env:
  - name: FLINK_PROPERTIES
    value: \"taskmanager.numberOfTaskSlots: 4\"
volumeMounts:
  - name: flink-config
    mountPath: /opt/flink/conf
```

## Fix
Write the options into the ConfigMap. Without one, write them into `FLINK_PROPERTIES`.

## Flink versions
All.",
    check: Check::Config(check),
};

/// ``set `taskmanager.numberOfTaskSlots` in FLINK_PROPERTIES``
fn right_place_text(subject: &Subject<'_>, option: &str, place: &OptionPlace) -> String {
    let place_name = match place {
        OptionPlace::Variable => "FLINK_PROPERTIES".to_owned(),
        OptionPlace::ConfigMap(name) => format!("the ConfigMap `{name}`"),
        OptionPlace::MountedFile => "the mounted configuration file".to_owned(),
    };
    if option.is_empty() && *place == OptionPlace::Variable {
        format!("write the options into {place_name}, without quotes around the values")
    } else if option.is_empty() {
        format!("write the options into {place_name}")
    } else if option == HA_MODE_OLD {
        let option = advised_name(subject, [HA_MODE, HA_MODE_OLD]);
        format!("set `{option}` and the other options for high availability in {place_name}")
    } else if option.contains(".memory.") {
        format!(
            "set `{option}` in {place_name}, and validate again: Flink does not start with a size that is too small"
        )
    } else {
        format!("set `{option}` in {place_name}")
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let Some(VariableMessage { message, help }) =
            variable_message(subject, &fault.kind).or_else(|| repeated_message(&fault.kind))
        else {
            continue;
        };
        let others = fault.other_places.iter().copied();
        findings
            .at(Severity::Warning, fault.place, message)
            .help(help)
            .also(others, "the same variable");
    }

    let mut entries = subject.config.entries.iter();
    let first = entries.find(|entry| entry.origin == Origin::File);
    let Some(entry) = first.filter(|_| subject.target.started.is_ignored) else {
        return;
    };

    let (message, help) = if subject.target.started.ignored_for.is_none() {
        (
            "FLINK_PROPERTIES has no effect: the start script cannot write into the mounted configuration file, which is read-only",
            "write these options into the mounted file, or mount it without `:ro`",
        )
    } else {
        (
            "FLINK_PROPERTIES has no effect: the start script cannot write into the files of a ConfigMap",
            if subject.target.started.shares_config_map {
                "write these options into the ConfigMap; if its JobManagers belong to different clusters, first give each cluster a ConfigMap of its own"
            } else {
                "write these options into the ConfigMap"
            },
        )
    };
    findings.entry(Severity::Warning, entry, message).help(help);
}

struct VariableMessage {
    message: String,
    help: String,
}

fn repeated_message(fault: &FaultKind) -> Option<VariableMessage> {
    matches!(fault, FaultKind::RepeatedProperties).then(|| VariableMessage {
        message: "this FLINK_PROPERTIES has no effect: the service has several, and Docker Compose keeps only the last".to_owned(),
        help: "write one entry `- |` with the line `FLINK_PROPERTIES=`, followed by one `key: value` in each line".to_owned(),
    })
}

/// `None` for a fault that is not about a variable without effect.
fn variable_message(subject: &Subject<'_>, fault: &FaultKind) -> Option<VariableMessage> {
    let (message, help) = match fault {
        FaultKind::SkippedVariable { variable, script } => (
            format!(
                "{variable} has no effect: this container starts {script} itself, without the start script of the image"
            ),
            format!(
                "remove this command, and give the image {} as its argument",
                script.trim_end_matches(".sh")
            ),
        ),
        FaultKind::UnreadVariable {
            variable,
            others,
            option,
            place,
        } => (
            match others {
                0 => format!("{variable} has no effect: no script of the image reads it"),
                _ => format!(
                    "{variable} and {} have no effect: no script of the image reads them",
                    counted(*others, "other variable")
                ),
            },
            right_place_text(subject, if *others == 0 { option } else { "" }, place),
        ),
        FaultKind::OptionAsVariable {
            option,
            others,
            has_own_file,
        } => (
            match others {
                0 => format!("`{option}` has no effect: Flink reads no options from variables"),
                _ => format!(
                    "`{option}` and {} have no effect: Flink reads no options from variables",
                    counted(*others, "other variable")
                ),
            },
            if *has_own_file {
                format!("set `{option}` in the configuration file of the container")
            } else {
                format!("set `{option}` in FLINK_PROPERTIES")
            },
        ),
        FaultKind::WrongContainer { option, service } => wrong_container_texts(option, service),
        FaultKind::Workload(WorkloadFault::Pod {
            fault: PodFault::SlotsOfJobManager { task_manager },
            ..
        }) => wrong_container_texts("taskmanager.numberOfTaskSlots", task_manager),
        FaultKind::StrategyOfTaskManager { service } => return Some(strategy_message(service)),
        FaultKind::EarlyHeartbeatTimeout(early) => heartbeat_texts(early),
        FaultKind::ClientWithoutInterval { client } => return Some(interval_message(client)),
        FaultKind::ClassPathInVariable => (
            "FLINK_CLASSPATH has no effect: Flink's scripts build the class path from `lib`".to_owned(),
            "delete it; mount the directory with the jars at /opt/flink/lib/more in each container of Flink".to_owned(),
        ),
        FaultKind::HeapInVariable { variable } => return Some(heap_message(variable)),
        _ => return no_start_script_message(fault),
    };
    Some(VariableMessage { message, help })
}

/// The message and the help.
fn wrong_container_texts(option: &str, task_manager: &str) -> (String, String) {
    (
        format!(
            "the TaskManager {task_manager} does not get `{option}`: only the JobManager has this line"
        ),
        format!("write this line into FLINK_PROPERTIES of {task_manager}, too"),
    )
}

/// The message and the help.
fn heartbeat_texts(early: &EarlyTimeout) -> (String, String) {
    let task_manager = &early.task_manager;
    let [timeout, interval] = [early.timeout_ms, early.interval_ms].map(words::millis);
    (
        format!("{task_manager} waits {timeout} for a heartbeat, but the JobManager sends one every {interval}: it keeps disconnecting, and its jobs fail"),
        "give the JobManager and all TaskManagers the same `heartbeat.interval` and `heartbeat.timeout`".to_owned(),
    )
}

fn strategy_message(job_manager: &str) -> VariableMessage {
    VariableMessage {
        message: "only TaskManagers have this restart strategy: it counts only for jobs that you submit from their containers".to_owned(),
        help: format!("move the options for restarts into FLINK_PROPERTIES of {job_manager}, and of each other JobManager"),
    }
}

fn interval_message(client: &str) -> VariableMessage {
    VariableMessage {
        message: format!(
            "a job gets this option from its client, and {client} lacks it: its jobs take no checkpoints, unless they turn them on themselves"
        ),
        help: format!(
            "give {client} this option, too: in FLINK_PROPERTIES if it has no `entrypoint`, otherwise with `-D` in its command"
        ),
    }
}

fn script_message(program: &str, source: ScriptSource, is_client: bool) -> VariableMessage {
    if source == ScriptSource::OwnFile {
        return VariableMessage {
            message: "FLINK_PROPERTIES has no effect: a script of the project replaces the image's /docker-entrypoint.sh, and does not read it".to_owned(),
            help: "give your script another path in the container, make it the entry point, and let it start Flink with `exec /docker-entrypoint.sh \"$@\"`".to_owned(),
        };
    }

    let is_in_dockerfile = source == ScriptSource::Dockerfile;
    let (starter, help) = if is_in_dockerfile && is_client {
        (
            "the Dockerfile",
            "write CMD instead of ENTRYPOINT in the Dockerfile, with all arguments: a `command` of the service replaces CMD",
        )
    } else if is_in_dockerfile {
        (
            "the Dockerfile",
            "delete ENTRYPOINT from the Dockerfile, and write the role as the `command`, for example jobmanager; a job that it starts needs a service of its own",
        )
    } else {
        (
            "`entrypoint`",
            "delete `entrypoint`, and write its words at the beginning of `command`",
        )
    };
    VariableMessage {
        message: format!(
            "FLINK_PROPERTIES has no effect: {starter} starts {program} instead of the image's start script"
        ),
        help: help.to_owned(),
    }
}

fn no_start_script_message(fault: &FaultKind) -> Option<VariableMessage> {
    let variable = match fault {
        FaultKind::ReplacedScript {
            program,
            is_client,
            source,
            is_first: true,
            is_unpacked: false,
        } => return Some(script_message(program, *source, *is_client)),
        FaultKind::UnreadAddress => "JOB_MANAGER_RPC_ADDRESS",
        FaultKind::ReplacedScript {
            is_unpacked: true,
            is_first: true,
            ..
        } => "FLINK_PROPERTIES",
        _ => return None,
    };

    Some(VariableMessage {
        message: format!("{variable} has no effect: the Dockerfile unpacks Flink's archive, in which no script reads it"),
        help: "base the Dockerfile on the image `flink`, and write the role as the `command`, for example taskmanager; delete ENTRYPOINT, and any step that installs Flink or adds its user".to_owned(),
    })
}

fn heap_message(variable: &str) -> VariableMessage {
    VariableMessage {
        message: format!(
            "`-Xmx` in {variable} has no effect: Flink calculates the heap from its memory options"
        ),
        help: "remove it, and size the process with `jobmanager.memory.process.size` or `taskmanager.memory.process.size`".to_owned(),
    }
}
