//! CF013: a file that this Flink version does not read.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::FaultKind;
use crate::flink::target::FileRole;
use crate::report::Severity;
use crate::words::counted;

pub(super) static RULE: Rule = Rule {
    id: "CF013",
    name: "unread-file",
    severity: Severity::Error,
    summary: "This Flink version does not read this file",
    explain: "\
## What it checks
Whether the Flink version reads the file at all. Up to 1.20 Flink reads `flink-conf.yaml`, from 1.19 on `config.yaml`.
If both exist, 1.19 and 1.20 read only `flink-conf.yaml`. That is a warning if `config.yaml` has values that are neither
in `flink-conf.yaml` nor in Flink's own `config.yaml`.

A compose file or a Dockerfile can also give the file to a container in which Flink does not read it: because the image has
such a version, because Flink looks in another directory, or because it gets the single file as `flink-conf.yml`.
The rule also reports a Dockerfile or a command that writes into
the `flink-conf.yaml` of Flink 2, and a service that mounts a file that its Git repository does not have.

The images of 1.19 and 1.20 have only `config.yaml`. A Dockerfile that appends to `flink-conf.yaml` creates that file, and so hides
the memory sizes of the image. The rule warns about a service that gets its size in no other way.

A ConfigMap is reported if no pod of the project mounts it, and it sets high availability or checkpoints that the
JobManager beside it lacks. Outside of a project, the file must have the TaskManagers and a Service, too.
If only the JobManager or only the TaskManagers of a compose file get the file, the rule reports an option that the other
process lacks: high availability, the directory or interval of checkpoints, the number of slots, or the size of the TaskManager.

In a recursive search, fctl also reports a file that no container gets, if a compose file in its directory or above starts
Flink with Flink's own image, with that of Stateful Functions, or with one that is built from them. If the compose file sets
options itself, this is only a warning if high availability, checkpoints or a state backend are lost. The other findings of
this file are infos, apart from secrets. Name the file to check it fully.

## Why it matters
Changes in the wrong file have no effect, and there is no warning. After an upgrade to 2.0, a cluster with only
`flink-conf.yaml` does not start. One that also has a default `config.yaml` starts without high availability.

## Example
`conf/flink-conf.yaml` with `--flink-version 2.0`.

## Fix
Move the options to the file that the Flink version reads. `fctl config migrate` writes a `config.yaml` with the values
of a `flink-conf.yaml`.

## Flink versions
All. The file that Flink reads changes with 1.19 and with 2.0.",
    check: Check::Config(check),
};

/// `this file`, or its place in a manifest, which can have several.
fn file_text(subject: &Subject<'_>) -> String {
    let object = subject.target.object.as_deref();
    match object.filter(|_| subject.is_embedded) {
        Some(object) if object.name.is_some() => format!("the file in {}", object.title()),
        _ => "this file".to_owned(),
    }
}

/// Reports the `config.yaml` beside this file.
fn report_shadowed(subject: &Subject<'_>, findings: &mut Findings<'_>, lost_options: &[String]) {
    let fact = format!(
        "Flink {} reads this file and ignores config.yaml in the same directory",
        subject.version()
    );
    let effect = match lost_options {
        [] => {
            findings
                .file(Severity::Info, fact)
                .help("Flink 1.19 and 1.20 read flink-conf.yaml if it exists; 2.0 and later read only config.yaml");
            return;
        }
        [only] => format!("its value of `{only}` has no effect"),
        [first, others @ ..] => format!(
            "its values of `{first}` and {} have no effect",
            counted(others.len(), "more option")
        ),
    };
    findings
        .file(Severity::Warning, format!("{fact}: {effect}"))
        .help("move the options that you need into one of the two files, and delete the other; Flink 2.0 and later read only config.yaml");
}

/// Reports a mounted file that does not exist, and a Dockerfile that writes into the wrong file.
fn check_containers(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        if let FaultKind::MissingConfigFile { source } = &fault.kind {
            let message = format!(
                "this container mounts {source} as its configuration, but the file does not exist"
            );
            findings
                .fault(Severity::Warning, fault, message)
                .help("correct the path, which begins in the directory of the compose file");
        }
        if let FaultKind::OneSidedOption { option, service } = &fault.kind {
            let message =
                format!("the service {service} needs `{option}`, but does not get this file");
            findings
                .at(Severity::Warning, fault.place, message)
                .key(option)
                .help("give the file to the JobManager and to the TaskManagers");
        }
        if fault.kind == FaultKind::HiddenDefaults {
            let message = "the Dockerfile creates flink-conf.yaml, so Flink ignores the image's config.yaml with its memory sizes: this process does not start";
            findings
                .fault(Severity::Warning, fault, message)
                .help("set the Dockerfile's options in `FLINK_PROPERTIES`, and remove each command that writes into flink-conf.yaml");
        }
        if fault.kind == FaultKind::OldFileInCommand {
            let message = "this command writes options into flink-conf.yaml: Flink 2 reads only config.yaml, so they have no effect";
            findings
                .fault(Severity::Warning, fault, message)
                .help("give each option to Flink's script as `-Dkey=value` instead");
        }
        if matches!(fault.kind, FaultKind::OldFileInImage { .. }) {
            findings
                .fault(Severity::Warning, fault, "the Dockerfile of this image writes options into flink-conf.yaml: Flink 2 reads only config.yaml, so they have no effect")
                .help("set these options in `FLINK_PROPERTIES`, and remove them from the Dockerfile");
        }
    }
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    super::workloads::report_unused_config_map(subject, findings);

    check_containers(subject, findings);

    match &subject.target.role {
        FileRole::Read => {}
        FileRole::Shadows { lost_options } => report_shadowed(subject, findings, lost_options),
        FileRole::Misplaced { reason, help } => {
            let message = format!("{} has no effect: {reason}", file_text(subject));
            findings.file(Severity::Error, message).help(help.as_str());
        }
        FileRole::Unused {
            reason,
            help,
            is_problem,
        } => {
            let severity = if *is_problem {
                Severity::Warning
            } else {
                Severity::Info
            };
            findings.file(severity, reason.as_str()).help(help.as_str());
        }
        FileRole::Outdated { reason, help } => {
            let message = format!("{} has no effect: {reason}", file_text(subject));
            findings
                .file(Severity::Warning, message)
                .help(format!("{help}{}", missing_sizes_text(subject)));
        }
        FileRole::Ignored { reason: why, fatal } => {
            let consequence = match (*fatal, subject.is_legacy()) {
                (false, _) => "",
                (true, true) => "; without config.yaml, Flink does not start",
                (true, false) => "; without flink-conf.yaml, Flink does not start",
            };
            // Standard input has no file name that says which of the two files it is.
            let help = if subject.source.name == "<stdin>" {
                "fctl reads standard input as flink-conf.yaml; if it is a config.yaml, add --stdin-filename config.yaml"
            } else if subject.target.object.is_some() && subject.is_legacy() {
                "write these options as YAML below the key `config.yaml` instead, and use that name in the volumes, too"
            } else {
                "move the options to the other file, or give the right --flink-version (flink-conf.yaml: up to 1.20, config.yaml: 1.19 and later)"
            };
            findings
                .file(
                    Severity::Error,
                    format!("{} has no effect: {why}{consequence}", file_text(subject)),
                )
                .help(help);
        }
    }
}

/// The end of the help for a file that would replace the image's file, and so its memory sizes.
fn missing_sizes_text(subject: &Subject<'_>) -> &'static str {
    let mut keys = subject.config.entries.iter().map(|entry| &entry.key);
    if keys.any(|key| {
        key.ends_with(".process.size") || key.ends_with(".flink.size") || key.contains(".heap.")
    }) {
        return "";
    }
    "; either way, Flink then needs `jobmanager.memory.process.size` and `taskmanager.memory.process.size`"
}
