//! CP010: JobManager and TaskManagers have different volumes at the directory for checkpoints.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, path_of_file_uri};
use crate::flink::options::{CHECKPOINTS, SAVEPOINTS};
use crate::flink::target::Deployment;
use crate::report::Severity;
use std::path::Path;

pub(super) static RULE: Rule = Rule {
    id: "CP010",
    name: "unshared-directory",
    severity: Severity::Warning,
    summary: "Only one of JobManager and TaskManager has the volume with the checkpoints: they cannot be restored",
    explain: "\
## What it checks
The directories for checkpoints and savepoints with the scheme `file:` in a compose file or manifest. The containers of
the JobManager and of the TaskManagers must mount the same volume there. HA007 reports a directory that the JobManager has
on its own disk. The options can also be in a file that a compose file mounts, or that its Dockerfile copies. If the
jobs of the repository name exactly one such directory in their code, it counts for a compose file, too, unless that file
names only the classes of other jobs. So does a constant or the default of a setting, if no file of the project names another
place for checkpoints, or any remote storage. A variable such as `CHECKPOINT_DIR` counts if the job reads it and the compose
file gives it one fixed value, unless that file also has Spark.

In Kubernetes, the TaskManagers can be in another file of the same directory or kustomization. They are reported if there
is only one JobManager, and none of them has a shared volume at the directory.

The finding is an info if no job of the repository turns checkpoints on, or if their interval is commented out.

In a FlinkDeployment, a claim or an NFS volume must not be in the `podTemplate` of the JobManager alone. Elsewhere, two
different PersistentVolumeClaims count as two volumes.

## Why it matters
TaskManagers write the state, and the JobManager writes the list of its files. If they write to different disks, no
checkpoint or savepoint is complete in one place. After a failure, the job cannot be restored, unless its state is so small that
Flink keeps all of it in that list.

## Example
```yaml
services:
  jobmanager:
    environment:
      FLINK_PROPERTIES: \"state.checkpoints.dir: file:///checkpoints\"
    volumes: [checkpoints:/checkpoints]
  taskmanager:
    volumes: []
```

## Fix
Mount the volume into the JobManager and all TaskManagers.

## Flink versions
All.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let target = subject.target;
    if target.assume_shared || target.deployment == Deployment::Local {
        return;
    }

    check_flink_deployment(subject, findings);
    for fault in &target.started.faults {
        if let FaultKind::UnsharedJobDirectory { job_file, path } = &fault.kind {
            let message = format!(
                "{job_file} writes checkpoints to {path}, where JobManager and TaskManager share no volume: another container cannot restore them"
            );
            findings
                .at(Severity::Warning, fault.place, message)
                .help(help_text(path));
        }

        let FaultKind::UnsharedDirectory {
            option,
            path,
            other_container,
        } = &fault.kind
        else {
            continue;
        };
        let message = format!(
            "the container {other_container} does not have the JobManager's volume at {path}: another container cannot restore the state that it writes there"
        );
        findings
            .at(Severity::Warning, fault.place, message)
            .key(option)
            .help(help_text(path) + &savepoints_hint_text(subject, path));
    }
}

fn check_flink_deployment(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let has_template_file = || {
        subject
            .config
            .entries
            .iter()
            .any(|entry| entry.key.contains("pod-template-file"))
    };
    let Some(deployment) = subject.flink_deployment().filter(|_| !has_template_file()) else {
        return;
    };

    // With this storage, only the JobManager writes files.
    let mut storages = [
        "execution.checkpointing.storage",
        "state.checkpoint-storage",
    ]
    .into_iter()
    .filter_map(|key| subject.config.get(key));
    if storages.any(|entry| entry.text().trim().eq_ignore_ascii_case("jobmanager")) {
        return;
    }

    let mut directories = [CHECKPOINTS, SAVEPOINTS]
        .into_iter()
        .filter_map(|names| subject.set(names));
    let unshared = directories.find(|entry| {
        path_of_file_uri(&entry.text())
            .is_some_and(|path| deployment.has_volume_only_in_job_manager(&path))
    });
    if let Some(entry) = unshared {
        findings
            .value(Severity::Warning, entry, "only the JobManager has the volume of this directory: state that the TaskManagers write there cannot be restored")
            .rests_on_missing()
            .help("give the TaskManagers the same volume and mount; on several nodes, a claim needs `ReadWriteMany`");
    }
}

fn help_text(path: &str) -> String {
    format!(
        "mount the same volume at {path} into the JobManager and all TaskManagers; the user of each container, usually flink, must be able to write there (`fctl explain CP011`)"
    )
}

/// The end of the help if savepoints are in another local directory: only the first one is reported.
fn savepoints_hint_text(subject: &Subject<'_>, reported: &str) -> String {
    let entry = subject.set(SAVEPOINTS);
    let path = entry.and_then(|entry| path_of_file_uri(entry.text().trim()));
    match path.filter(|path| !Path::new(path).starts_with(reported)) {
        Some(path) => format!("; they must share {path} for savepoints, too"),
        None => String::new(),
    }
}
