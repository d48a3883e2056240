//! MA013: arguments at a place where Flink does not read them.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{
    BareEffect, FaultKind, FlinkProcess, GivenToJob, ImageMaker, LostArgument, Property,
    PropertyFault, Role,
};
use crate::flink::Version;
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA013",
    name: "misplaced-argument",
    severity: Severity::Error,
    summary: "An argument of a container stands where Flink does not read it, such as `--fromSavepoint` behind the job's arguments",
    explain: "\
## What it checks
The arguments of containers in a manifest or compose file.

- Behind `standalone-job`, Flink reads its own options up to the first argument that is none of them. That one and all
  others belong to the job. In a compose file, a variable with `SAVEPOINT` or `RESTORE` in its name counts if the
  repository sets it to `--fromSavepoint ...`.
- `jobmanager.sh` reads its arguments as `[HOST [PORT]]`, unless the first of them is `-D` alone. `jobmanager` starts a
  session cluster, which ignores `--job-classname` and `--fromSavepoint`.
- Behind `jobmanager` and `taskmanager`, `key=value` without `-D` sets no option. Only Flink's own image is checked for
  this, because the script of another image can read such arguments.
- In a compose file, a volume such as `./jars:/opt/flink/usrlib` becomes an argument if the line `volumes:` is missing.

## Why it matters
With `--fromSavepoint` behind the first argument of the job, the job starts without its state, and without a message.
`--job-id`, `--allowNonRestoredState` and `-D` have no effect there, either. From 2.0 on, Flink has no option `--host`:
everything from there on belongs to the job.

With `jobmanager -Dkey=value`, the JobManager exits up to Flink 1.20: `Missing argument for option: h`. From 2.0 on, it
starts, but `-Dkey=value` is its address then, and no TaskManager registers.

## Example
```yaml
command: standalone-job --job-classname org.example.Orders /opt/orders.yaml --fromSavepoint /savepoints/s-1
```

## Fix
Write the options of Flink first:
```yaml
command: standalone-job --job-classname org.example.Orders --fromSavepoint /savepoints/s-1 /opt/orders.yaml
```
Behind `jobmanager`, write two arguments, `-D` and `key=value`. Up to Flink 1.14, `jobmanager.sh` reads no options at
all: set them in `FLINK_PROPERTIES`.

## Flink versions
All. Tested with the scripts of 1.14, 1.15, 1.18 and 2.3.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::LostArgument(argument) = &fault.kind else {
            continue;
        };
        let LostMessage {
            severity,
            message,
            help,
        } = lost_message(argument);
        let others = fault.other_places.iter().copied();
        findings
            .at(severity, fault.place, message)
            .help(help)
            .also(others, "the same argument");
    }

    for process in &subject.target.started.processes {
        let has_scripts = process.image_maker == ImageMaker::Flink;
        let Some(property) = misplaced_property(process, subject.version()) else {
            continue;
        };

        let key = &property.key;
        let consequence = if subject.version() < Version::V2_0 {
            "the JobManager does not start"
        } else {
            "no TaskManager registers"
        };
        let message = format!(
            "behind `jobmanager`, the start script takes `-D{key}` for a host or a port: {consequence}"
        );
        let help = if subject.version() < Version::V1_15 {
            format!("set `{key}` in FLINK_PROPERTIES: this script reads no options")
        } else {
            format!(
                "write two arguments: `-D` and `{}`",
                property.assignment_text()
            )
        };
        // Another image can have a start script of its own.
        let severity = if has_scripts {
            Severity::Error
        } else {
            Severity::Warning
        };
        findings
            .at(severity, property.argument.span, message)
            .key(key)
            .help(help);
    }
}

/// The first option that `jobmanager.sh` does not take for one.
fn misplaced_property(process: &FlinkProcess, version: Version) -> Option<&Property> {
    let reads_no_options = process.role == Role::JobManager && version < Version::V1_15;
    let mut properties = process.properties.iter();
    properties.find(|property| {
        property.fault == Some(PropertyFault::Positional)
            || reads_no_options && property.fault.is_none()
    })
}

struct LostMessage {
    severity: Severity,
    message: String,
    help: String,
}

fn without_flag_message(key: &str, effect: BareEffect) -> LostMessage {
    let (severity, consequence) = match effect {
        BareEffect::TakenForHost => (
            Severity::Error,
            "the start script takes the whole argument for the JobManager's host or port",
        ),
        BareEffect::NoAddress => (
            Severity::Error,
            "the TaskManager does not find its JobManager",
        ),
        BareEffect::Ignored => (
            Severity::Warning,
            "Flink ignores it, and all arguments behind it",
        ),
    };
    LostMessage {
        severity,
        message: format!("without `-D`, the argument does not set `{key}`: {consequence}"),
        help: "set the option in the configuration; from Flink 1.15 on, you can also write `-D` as an argument before it".to_owned(),
    }
}

/// The argument in backticks, or a description of one that can be a secret.
fn argument_text(first: Option<&str>) -> String {
    first.map_or_else(
        || "the job's first argument".to_owned(),
        |word| format!("`{word}`"),
    )
}

fn given_to_job_message(given: &GivenToJob) -> LostMessage {
    let (option, first) = (&given.option, argument_text(given.first.as_deref()));
    let (severity, consequence) = if given.loses_state {
        (Severity::Error, "the job starts without its state")
    } else {
        (Severity::Warning, "it has no effect")
    };

    let help = if given.is_other_version && given.first.as_deref() == Some("--host") {
        "write `-D jobmanager.rpc.address=...` instead of `--host`, which Flink 2 does not have"
            .to_owned()
    } else if given.is_other_version {
        format!("remove {first}: this Flink version does not have it")
    } else if given.loses_state {
        // With a wrong directory, the JobManager does not start at all.
        format!(
            "to start from a savepoint, write `{option}` with its own directory before {first}; else remove the option"
        )
    } else {
        format!("move `{option}` before {first}")
    };

    LostMessage {
        severity,
        message: format!(
            "Flink gives all arguments from {first} on to the job, `{option}` too: {consequence}"
        ),
        help,
    }
}

fn lost_message(argument: &LostArgument) -> LostMessage {
    match argument {
        LostArgument::GivenToJob(given) => given_to_job_message(given),
        LostArgument::SavepointVariable { name, first } => {
            let first = argument_text(first.as_deref());
            LostMessage {
                severity: Severity::Error,
                message: format!(
                    "Flink gives all arguments from {first} on to the job, the savepoint in {name} too: the job starts without its state"
                ),
                help: format!("move the variable {name} before {first}"),
            }
        }
        LostArgument::WithoutFlag { key, effect } => without_flag_message(key, *effect),
        LostArgument::Volume => LostMessage {
            severity: Severity::Warning,
            message: "this volume is an argument of the command: Docker does not mount it"
                .to_owned(),
            help: "write a line with `volumes:` in front of it".to_owned(),
        },
        LostArgument::NoJob { option } => LostMessage {
            severity: Severity::Warning,
            message: format!(
                "`jobmanager` starts a session cluster without a job: `{option}` has no effect"
            ),
            help: "write `standalone-job` instead of `jobmanager`; or delete the arguments of the job, if a client submits it".to_owned(),
        },
    }
}
