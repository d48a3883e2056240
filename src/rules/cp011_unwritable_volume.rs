//! CP011: Flink cannot write to a directory in a container.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{
    ContainerUser, Disk, FaultKind, HA_DIRECTORY, JobFault, LOCAL_DIRECTORIES, is_host_directory,
    path_of_file_uri, read_services,
};
use crate::flink::{Version, options};
use crate::report::Severity;
use crate::words::quoted;
use std::path::Path;

pub(super) static RULE: Rule = Rule {
    id: "CP011",
    name: "unwritable-volume",
    severity: Severity::Warning,
    summary: "A volume or directory belongs to root, and Flink runs as another user: jobs fail, or a process does not start",
    explain: "\
## What it checks
The local directories for HA data, checkpoints and savepoints, and `state.backend.rocksdb.localdir`, if a compose file
starts Flink with images of the Flink project. The options can be in the compose file, or in a file that it mounts. The rule
reports a directory

- on a named volume, if the image has no directory at the place of the volume,
- in a directory beside the compose file that does not exist.

The code of a job can name the directory for checkpoints, too, also with a constant of the same file, which can begin with Java's
`user.dir`. The rule then also reports a missing directory below a mount of `.`, because the checkout belongs to the user who cloned it.

The same holds for the directories without which a process does not start: `io.tmp.dirs`, `blob.storage.directory`,
`web.upload.dir` or else `web.tmpdir`, `process.working-dir` and `taskmanager.state.local.root-dirs`. These are also reported
outside any volume, if they are at a place such as `/data`, where only root can write in Flink's image.
Without such options, Flink needs `/tmp`: the rule reports a missing directory of the host that is mounted there.

An image that the compose file builds `FROM flink` counts, too, if it keeps the entry point. Up to Flink 2.1, `USER root` and
`user: root` do not help: the start script changes to the user `flink`. From Flink 1.13 on, it does so for each `command`, so
`chown` fails there. From Flink 2.2 on, root stays root, and the rule is silent for that user.

In a FlinkDeployment with Flink's image, the rule reports such a place without a volume for `io.tmp.dirs`,
`blob.storage.directory`, `web.upload.dir`, the local files of RocksDB, and the checkpoints of Flink's StateMachineExample. HA007
reports the checkpoints of other jobs.

The rule is silent if another program than Flink mounts the same volume or a directory above it (not the whole checkout), or if
a script, a Makefile or a Dockerfile changes an owner or permissions and names the directory. Prometheus does not count as such a program.
It is silent, too, if a page has `docker exec ... chown flink:flink PATH`, or if a merged compose file can change the owner.
If a comment names a script, and fctl sees neither a repository nor any script, the rule does not report directories of the host.
It is also silent for a named volume in a file with `podman` in its name: Podman gives a new volume to the user of the container.

The finding is an info if no job or SQL file of the repository turns checkpoints on, if their interval is commented out, and for a
directory of the host if the repository names Docker Desktop, but not Linux, or if a mount begins with `${USERPROFILE}`.

A volume of the TaskManagers with a name such as `output` counts, too, if a job that reads Kafka or CDC writes files there.

## Why it matters
Docker gives a new volume to root, and creates a missing directory as root. The images run Flink as the user `flink`, who cannot write there. A job with
checkpoints then fails when it starts: `Failed to create directory for shared state`. With RocksDB, it fails with `No local
storage directories available`. From Flink 1.15 on, a JobManager that cannot write its HA data does not start.

## Example
```yaml
services:
  jobmanager:
    image: flink:1.20.1
    command: jobmanager
    environment:
      FLINK_PROPERTIES: \"state.checkpoints.dir: file:///checkpoints\"
    volumes: [checkpoints:/checkpoints]
```

## Fix
Build an image that has the directory. A new volume gets the owner of that directory:
```dockerfile
FROM flink:1.20.1
USER root
RUN install -d -o flink -g flink /checkpoints
USER flink
```
Docker does not change a volume that has files. Delete the volume if it is empty, or change the owner of its files.

For a directory of the host, create it and give it to the user 9999, as which the images run Flink:
```console
$ mkdir -p -m 775 checkpoints && sudo chown 9999 checkpoints
```
Docker Desktop lets each user write.

## Flink versions
All. StateMachineExample was tried with 2.3.",
    check: Check::Config(check),
};

const EXITS: &str = "the container exits at its start";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let mut reported_volumes = Vec::new();
    for fault in &subject.target.started.faults {
        let FaultKind::UnwritableDirectory {
            option,
            mount_path,
            volume,
            ..
        } = &fault.kind
        else {
            continue;
        };

        // One finding for the volume is enough, unless it becomes an info for lack of checkpoints.
        let may_become_info = options::CHECKPOINTS.contains(&option.as_str())
            && !subject.settings.checkpointing.is_on;
        let stops_start = !may_become_info && is_needed_at_start(subject, volume);
        if stops_start {
            reported_volumes.push(volume.as_str());
        }

        let effect = match option.as_str() {
            _ if stops_start => EXITS,
            LOCAL_DIRECTORIES => "jobs with RocksDB fail",
            HA_DIRECTORY if reads_results(subject) => "the JobManager does not start",
            HA_DIRECTORY => "the JobManager cannot store jobs",
            name if options::SAVEPOINTS.contains(&name) => "savepoints fail",
            _ => "jobs with checkpoints fail",
        };
        let (message, help) = message_and_help(volume, mount_path, effect);
        let others = fault.other_places.iter().copied();
        findings
            .at(Severity::Warning, fault.place, message)
            .key(option)
            .help(
                help + savepoints_hint_text(subject, option, mount_path) + root_hint_text(subject),
            )
            .also(others, "the same volume");
    }

    report_start_directories(subject, findings, reported_volumes);
    report_output_directory(subject, findings);
    report_checkout(subject, findings);
    super::cp011_pod_directory::check(subject, findings);
}

fn report_checkout(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::UnwritableCheckout { directory } = &fault.kind {
            let message = format!(
                "on Linux, the user flink cannot create {directory} in the mounted checkout: jobs with checkpoints fail"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .key(options::CHECKPOINTS[0])
                .help(creation_text(directory));
        }
    }
}

/// "create it first, ...: `mkdir -p -m 775 ./state && sudo chown 9999 ./state`". The directory keeps
/// its group, so the user can still write there.
fn creation_text(directory: &str) -> String {
    let directory = quoted(directory);
    format!(
        "create it first, in the directory of the compose file: `mkdir -p -m 775 {directory} && sudo chown 9999 {directory}`"
    )
}

fn report_output_directory(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::Job(JobFault::UnwritableOutput {
            job_file,
            volume,
            mount_path,
        }) = &fault.kind
        {
            let (message, help) = message_and_help(
                volume,
                mount_path,
                &format!("{job_file} cannot write its files"),
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .help(help);
        }
    }
}

fn is_needed_at_start(subject: &Subject<'_>, source: &str) -> bool {
    subject
        .target
        .started
        .faults
        .iter()
        .any(|fault| match &fault.kind {
            FaultKind::UnwritableStartDirectory {
                volume: Some(volume),
                ..
            } => volume.source == source,
            _ => false,
        })
}

/// Reports the directories without which a process does not start, unless their volume is `reported`.
fn report_start_directories<'a>(
    subject: &Subject<'a>,
    findings: &mut Findings<'_>,
    mut reported: Vec<&'a str>,
) {
    for fault in &subject.target.started.faults {
        let FaultKind::UnwritableStartDirectory { option, volume } = &fault.kind else {
            continue;
        };

        let (message, help) = match volume {
            Some(volume) if reported.contains(&volume.source.as_str()) => continue,
            Some(volume) => {
                reported.push(volume.source.as_str());
                message_and_help(&volume.source, &volume.target, EXITS)
            }
            None => (
                format!(
                    "in Flink's image, only root can write to the directory of `{option}`, and Flink runs as the user flink: {EXITS}"
                ),
                "choose a directory below /tmp or /opt/flink, or delete the option".to_owned(),
            ),
        };
        findings
            .at(Severity::Warning, fault.place, message)
            .key(option)
            .help(help);
    }
}

fn message_and_help(volume: &str, mount_path: &str, effect: &str) -> (String, String) {
    if is_host_directory(volume) {
        (
            format!(
                "on Linux, Docker creates the missing directory {volume} for root, and Flink runs as the user flink: {effect}"
            ),
            creation_text(volume),
        )
    } else {
        let mount_path = quoted(mount_path);
        (
            format!(
                "the volume {volume} belongs to root, and Flink runs as the user flink: {effect}"
            ),
            format!(
                "build an image with `RUN install -d -o flink -g flink {mount_path}` (as root); if the volume exists already, run `chown flink:flink {mount_path}` as root in the container"
            ),
        )
    }
}

/// The end of the help if savepoints are on another volume: only the JobManager's first volume is reported.
fn savepoints_hint_text(subject: &Subject<'_>, option: &str, mount_path: &str) -> &'static str {
    let entry = subject
        .set(options::SAVEPOINTS)
        .filter(|_| option != LOCAL_DIRECTORIES);
    let is_on_other_volume = |path: String| {
        let mut processes = subject.target.started.processes.iter();
        !Path::new(&path).starts_with(mount_path)
            && processes.any(|process| process.disk(&path) == Disk::Shared)
    };

    if entry
        .and_then(|entry| path_of_file_uri(entry.text().trim()))
        .is_some_and(is_on_other_volume)
    {
        "; the user flink must own the volume for savepoints, too"
    } else {
        ""
    }
}

/// The end of the help if the file tries to run Flink as root.
fn root_hint_text(subject: &Subject<'_>) -> &'static str {
    let mut services = read_services(&subject.source.text).into_iter();
    let has_root =
        services.any(|service| service.role.is_some() && service.user == ContainerUser::Root);
    if subject.version() < Version::V2_2 && has_root {
        "; `user: root` does not help, because the start script changes to the user flink"
    } else {
        ""
    }
}

/// True if the JobManager lists the results of jobs in its HA directory when it starts.
fn reads_results(subject: &Subject<'_>) -> bool {
    subject.version() >= Version::V1_15 && subject.found("job-result-store.storage-path").is_none()
}
