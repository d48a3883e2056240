//! MA017: the command of a container leaves no process of Flink running.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, ScriptFault, WorkloadFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA017",
    name: "idle-container",
    severity: Severity::Error,
    summary: "The command of a container starts no process of Flink, or ends as soon as it has started one",
    explain: "\
## What it checks
The commands of containers with an image of the Flink project, and of services whose Dockerfile keeps its start script:

- No command: the image prints how it is used, and exits. A warning for a pod whose image the project builds without `CMD`.
  Also a warning if all services of Flink lack `command`, in a repository's only compose file for Flink, under a default name.
- `command: [\"jobmanager\"]` in a pod, or `entrypoint: jobmanager` in a compose file: this replaces the start script of
  the image, and there is no program `jobmanager`.
- `jobmanager` or `taskmanager` as the command for Bitnami's image, which takes the role from `FLINK_MODE`.
- `jobmanager.sh start` and `start-cluster.sh`: they start a process in the background and end, and the container with
  them. The `CMD` of the Dockerfile counts, too.
- `jobmanager`, `taskmanager` or such a script as the last command of `bash -c`.
- A word that the start script does not know, such as `sql-client`, `run` or `webclient`.
- `flink sql-client`. As the last command of `bash -c`, it also counts with another image of Flink.
- `flink run` as the command of the service that the TaskManagers call, in a compose file without a JobManager.
- `start-jobmanager.sh` and `start-taskmanager.sh`, which Flink does not have.
- A script that a compose file mounts and starts, but that the Git repository does not have.
- A script of the project that a service starts, and that is not executable or has the line ends of Windows. This is a
  warning, because the file can differ on another machine. The rule is silent if the Dockerfile, the README or a script
  beside or above the compose file can call `chmod` or `dos2unix` for it.
  An entry point also needs `#!` at its very beginning, and `ENTRYPOINT [\"./NAME\"]` needs the script in the `WORKDIR`.
- A service with a command such as `jobmanager`, whose entry point only runs `tail -f /dev/null` or `sleep infinity`. This is a
  warning, because people can start Flink in the container later.
- `apt-get` in the `command` of a compose file. From Flink 1.13 on, the start script runs each command as the user `flink`.
  From 2.2 on, an `entrypoint` has that user, too, unless the service sets `user`.
- `chown` for a named volume in such a command. The rule is silent if another service or a script can change the volume's owner.
- `standalone-job`, if the container mounts nothing into `usrlib` or `lib`, and names no jar. For a pod, this is a warning.
- `sql-gateway.sh` in a compose file, without `sql-gateway.endpoint.rest.address`. Tried with Flink 1.17, 1.18 and 2.3.
- A directory beside a compose file that is mounted at `/opt/flink/lib`, and has jars, but none of Flink's own, or that the
  Git repository does not have. The rule is silent if a script can copy Flink's jars there. It is also silent if `.gitignore`
  hides jars, unless the scripts only download named jars into the directory.
  With `env_file` or an image of somebody else, the finding is a warning.
- A directory of a Git repository that is mounted at `/opt/flink` of Flink's image, and has files, but no `bin`. The rule is
  silent if a script or another service can fill the directory.
- A file beside a compose file that is mounted at a directory of the image, such as `./connector.jar:/opt/flink/lib`.
- An `emptyDir` at `/opt/flink/lib` of a pod, if its init containers only download single jars with an image such as `busybox`,
  or only copy other files. If the pod calls `jobmanager.sh` or `taskmanager.sh` itself, the finding is a warning, with any image.

## Why it matters
The container exits at once, is restarted again and again, or runs without Flink.

## Example
```yaml
containers:
  - name: jobmanager
    image: flink:1.20.1
    command: [\"jobmanager\"]
```

## Fix
```yaml
    args: [\"jobmanager\"]
```

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let Some((message, help, label)) = texts_of(&fault.kind) else {
            continue;
        };

        // A patch, or the user of a chart, can give a pod another image.
        let is_pod_without_jar =
            fault.kind == FaultKind::NoJobJar && subject.target.object.is_some();
        if is_pod_without_jar && subject.source.is_rendered() {
            continue;
        }

        let severity = if is_pod_without_jar {
            Severity::Warning
        } else {
            severity_of(&fault.kind)
        };
        findings
            .at(severity, fault.place, message)
            .help(help)
            .also(fault.other_places.iter().copied(), label);
    }
}

/// The message, the help, and the label of further places. `None` for a fault of another rule.
fn texts_of(kind: &FaultKind) -> Option<(String, &str, &'static str)> {
    let texts = match kind {
        FaultKind::MissingProgram { source } => (
            format!("this program is mounted from {source}, which does not exist: the container does not start"),
            "add the file to the repository, or correct the path in `volumes`",
            "the same program",
        ),
        FaultKind::UnstartableScript { script, cause } => {
            let (reason, help) = script_reason_and_help(*cause);
            (format!("{script} {reason}: the container does not start"), help, "the same script")
        }
        FaultKind::IdleEntrypoint => (
            "the entry point only waits, and ignores the command: this service starts no process of Flink".to_owned(),
            "use the start script of Flink's image here: remove the other entry point from the Dockerfile or the service",
            "the same here",
        ),
        FaultKind::NoCommands => (
            "this service has no command: the image prints how it is used, and exits".to_owned(),
            "add `command: jobmanager` to the JobManager, and `command: taskmanager` to each TaskManager",
            "the same here",
        ),
        FaultKind::ClientAsJobManager { service } => (
            format!("the TaskManagers call `{service}`, but `flink run` only submits a job: no service starts a JobManager"),
            "write `command: jobmanager` here, and submit the job from a further service with `flink run -m HOST:8081`",
            "the same command",
        ),
        FaultKind::GatewayWithoutAddress => (
            "the SQL gateway has no `sql-gateway.endpoint.rest.address`: it exits at once".to_owned(),
            "add `-Dsql-gateway.endpoint.rest.address=0.0.0.0` to the command",
            "the same command",
        ),
        FaultKind::NoJobJar => (
            "`standalone-job` finds no job, because this container has no jar in /opt/flink/usrlib: the JobManager exits".to_owned(),
            "mount the jar of the job into /opt/flink/usrlib, here and for the TaskManagers",
            "the same command",
        ),
        FaultKind::Workload(WorkloadFault::NoCommandInOwnImage { .. }) => {
            (
                "neither this container nor the project's Dockerfile has a command: the image prints how it is used, and exits".to_owned(),
                "add `args` with jobmanager, standalone-job or taskmanager",
                "the same image",
            )
        }
        FaultKind::NothingRuns { command, help } => {
            (command_text(command), help.as_str(), "the same command")
        }
        _ => return mount_texts(kind).or_else(|| missing_root_texts(kind)),
    };

    Some(texts)
}

fn mount_texts(kind: &FaultKind) -> Option<(String, &str, &'static str)> {
    let (message, help) = match kind {
        FaultKind::HiddenJars { directory, .. } => (
            format!(
                "{directory} hides the jars in /opt/flink/lib, and is missing or has no flink-dist: Flink does not start"
            ),
            "mount the directory below Flink's own, for example at /opt/flink/lib/extra",
        ),
        FaultKind::HiddenHome { directory } => (
            format!("{directory} hides all files in /opt/flink, and has no Flink of its own: the container exits at its start"),
            "mount it at a directory that the image does not have, such as /opt/flink/usrlib, and correct the paths of its files",
        ),
        FaultKind::EmptyLib { .. } => (
            "this volume hides the jars in /opt/flink/lib, and nothing copies them into it: Flink does not start".to_owned(),
            "mount each further jar by itself with `subPath`, or the volume at /opt/flink/lib/extra",
        ),
        FaultKind::FileAtDirectory { source, directory } => (
            format!("{source} is a file, and Docker cannot mount it at the directory {directory}: the container does not start"),
            match directory.as_str() {
                "/opt/flink/conf" => "add the file's name to the path in the container; a file with Flink's options must be called flink-conf.yaml there (config.yaml in Flink 2)",
                "/opt/flink/plugins" => "add a directory for this plugin and the file's name to the path in the container",
                _ => "add the file's name to the path in the container",
            },
        ),
        _ => return None,
    };
    Some((message, help, "the same volume"))
}

fn missing_root_texts(kind: &FaultKind) -> Option<(String, &str, &'static str)> {
    let (message, help) = match kind {
        FaultKind::NeedsRoot { command } => (
            format!(
                "`{command}` needs root, but the image runs it as the user flink: the container exits at once"
            ),
            "install the packages in a Dockerfile, after `USER root`; `user: root` does not help before Flink 2.2",
        ),
        FaultKind::ChownWithoutRoot { volume } => (
            format!(
                "Docker creates the volume `{volume}` for root, and the image runs `chown` as the user flink: the container exits at once"
            ),
            "move the `chown` to the `entrypoint` of another service with this volume and `user: root`, and wait for it with `depends_on` and `condition: service_completed_successfully`",
        ),
        _ => return None,
    };
    Some((message, help, "the same command"))
}

/// A fault is a warning if another checkout or another image can be without it, or if people can
/// start Flink in the container later.
const fn severity_of(kind: &FaultKind) -> Severity {
    match kind {
        FaultKind::HiddenJars { is_sure: false, .. }
        | FaultKind::EmptyLib { is_sure: false }
        | FaultKind::IdleEntrypoint
        | FaultKind::NoCommands
        | FaultKind::UnstartableScript { .. }
        | FaultKind::Workload(WorkloadFault::NoCommandInOwnImage { .. }) => Severity::Warning,
        _ => Severity::Error,
    }
}

const fn script_reason_and_help(cause: ScriptFault) -> (&'static str, &'static str) {
    match cause {
        ScriptFault::NotExecutable => (
            "is not executable in this checkout",
            "run `chmod +x` and `git add --chmod=+x` for the file; rebuild an image that copies it",
        ),
        ScriptFault::NoInterpreter => (
            "is the entry point, but does not begin with `#!`",
            "make `#!/bin/bash` the first line, without a blank line or a byte order mark before it; rebuild an image that copies it",
        ),
        ScriptFault::OtherDirectory => (
            "is not copied into the `WORKDIR`, where `ENTRYPOINT` looks for it",
            "in `ENTRYPOINT`, write the absolute path to which `COPY` puts the script",
        ),
        ScriptFault::WindowsLineEnds => (
            "has the line ends of Windows (CRLF)",
            "save the file with LF, and give it `eol=lf` in .gitattributes; rebuild an image that copies it",
        ),
    }
}

/// ``the image has no program `webclient`: the container does not start``
fn command_text(command: &str) -> String {
    if command.is_empty() {
        "this container has no command: the image prints how it is used, and exits".to_owned()
    } else if command == "start-cluster.sh" || command.ends_with(".sh start") {
        format!("`{command}` starts Flink in the background: the container exits at once")
    } else {
        format!("the image has no program `{command}`: the container does not start")
    }
}
