//! CP011: Flink cannot write its checkpoints to the volume of a compose file.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{Disk, FaultKind, HA_DIRECTORY, LOCAL_DIRECTORIES, path_of_file_uri};
use crate::flink::{Version, options};
use crate::report::Severity;
use std::path::Path;

pub(super) static RULE: Rule = Rule {
    id: "CP011",
    name: "unwritable-volume",
    severity: Severity::Warning,
    summary: "The volume for checkpoints belongs to root, and Flink runs as another user: jobs with checkpoints fail",
    explain: "\
## What it checks
The local directories for HA data, checkpoints and savepoints, and `state.backend.rocksdb.localdir`, if a compose file
starts Flink with images of the Flink project. The options can be in the compose file, or in a file that it mounts. The rule
reports a directory

- on a named volume, if the image has no directory at the place of the volume,
- in a directory beside the compose file that does not exist.

An image that the compose file builds `FROM flink` counts, too, if it keeps the entry point. Up to Flink 2.1, `USER root` and
`user: root` do not help: the start script changes to the user `flink`. From Flink 1.13 on, it does so for each `command`, so
`chown` fails there. From Flink 2.2 on, root stays root, and the rule is silent for that user.

The rule is silent if another program than Flink mounts the same volume, or if a script, a Makefile or a Dockerfile changes an
owner or permissions and names the directory.

The finding is an info if no job of the repository turns checkpoints on, if their interval is commented out, and for a
directory of the host if the repository names Docker Desktop, but not Linux.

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
$ mkdir -p checkpoints && sudo chown 9999:9999 checkpoints
```
Docker Desktop lets each user write.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::UnwritableDirectory {
            option,
            mount_path,
            volume,
            is_host_directory,
        } = &fault.kind
        else {
            continue;
        };
        let effect = match option.as_str() {
            LOCAL_DIRECTORIES => "jobs with RocksDB fail",
            HA_DIRECTORY if reads_results(subject) => "the JobManager does not start",
            HA_DIRECTORY => "the JobManager cannot store jobs",
            _ => "jobs with checkpoints fail",
        };
        let (message, help) = if *is_host_directory {
            (
                format!(
                    "on Linux, Docker creates the missing directory {volume} for root, and Flink runs as the user flink: {effect}"
                ),
                format!(
                    "create it first, for Flink's user: `mkdir -p {volume} && sudo chown 9999:9999 {volume}`"
                ),
            )
        } else {
            (
                format!(
                    "the volume {volume} belongs to root, and Flink runs as the user flink: {effect}"
                ),
                format!(
                    "build an image with `RUN install -d -o flink -g flink {mount_path}` (as root), and create the volume again"
                ),
            )
        };
        let others = fault.other_places.iter().copied();
        findings
            .at(Severity::Warning, fault.place, message)
            .key(option)
            .help(help + savepoints_hint_text(subject, option, mount_path))
            .also(others, "the same volume");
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

/// True if the JobManager lists the results of jobs in its HA directory when it starts.
fn reads_results(subject: &Subject<'_>) -> bool {
    subject.version() >= Version::V1_15 && subject.found("job-result-store.storage-path").is_none()
}
