//! KY027: Flink ignores or refuses an option that a job sets itself.

use super::{Check, Findings, Rule, Subject, ky004_wrong_value, rs008_unknown_strategy};
use crate::config::manifest::{FaultKind, JobOptionFault, OptionMistake};
use crate::flink::job_options::is_of_cluster;
use crate::flink::{Version, catalogue};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "KY027",
    name: "job-option",
    severity: Severity::Warning,
    summary: "A job in SQL or Python sets an option whose key Flink ignores, or whose value Flink refuses",
    explain: "\
## What it checks
Each `SET 'key' = 'value';` in a `.sql` file, and each call such as `config.set_string(\"key\", \"value\")` in a job for PyFlink:

- The key is nearly that of an option, such as `execution.checkpoint.interval`.
- The job's Flink version has the option under another name. If it does not have the option at all, the finding is an info.
- The value does not fit the type of the option, names no restart strategy, or names a state backend that Flink 2 has removed.
- The job sets the number of retained checkpoints. A session cluster reads that only from its own configuration. This is an info.

The rule checks keys that begin with `execution.`, `parallelism.`, `pipeline.`, `python.`, `restart-strategy`, `sql-client.`, `state.`
or `table.`. It does not report an ignored key if the file also sets the right one. It does not read Java, keys without quotes or
with digits or capitals, lists, maps, and values with a placeholder. It checks the first 200 options of a file, and an info
names the next one.

A mistake must hold in each Flink version that the project names, as for MA032.

## Why it matters
Flink accepts any key without a warning. With an ignored key, a job can run without checkpoints, or start without its savepoint.

## Example
```sql
SET 'execution.state-recovery.path' = 's3://flink/savepoints/savepoint-1';
```
Flink 1.19 does not know this key, and starts the job without its state.

## Fix
```sql
SET 'execution.savepoint.path' = 's3://flink/savepoints/savepoint-1';
```

## Flink versions
All. fctl knows the options from the jars of each version.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::JobOption(option) = &fault.kind else {
            continue;
        };

        // Jobs mostly work without an option that their version does not have, or that only the cluster reads.
        let severity = if fault.kind.is_gap()
            || matches!(
                option.mistake,
                OptionMistake::Absent { .. } | OptionMistake::OfCluster
            ) {
            Severity::Info
        } else {
            Severity::Warning
        };
        let version = Version::of_release(&option.version).unwrap_or_else(|| subject.version());
        let (message, help) = message_and_help(option, version);

        findings.fault(severity, fault, message).help(help);
    }
}

fn message_and_help(fault: &JobOptionFault, version: Version) -> (String, String) {
    let key = &fault.key;
    let refused = format!("`{key}` cannot have this value: Flink throws when it reads the option");

    match &fault.mistake {
        OptionMistake::Misspelt { meant, is_sure } => (
            format!("Flink ignores `{key}`: it has no such option"),
            if is_of_cluster(meant) {
                cluster_help(meant)
            } else if *is_sure {
                format!("write `{meant}` if you mean that option; otherwise delete this one")
            } else {
                format!(
                    "delete this option, or replace it by one that fits its purpose and value; `fctl explain {meant}` describes the most similar one"
                )
            },
        ),
        OptionMistake::OtherName { name } => (
            format!("Flink {version} ignores `{key}`: it has another name for this option"),
            if is_of_cluster(name) {
                cluster_help(name)
            } else {
                format!("write `{name}`")
            },
        ),
        OptionMistake::OfCluster => (
            format!("a session cluster ignores `{key}` in a job"),
            cluster_help(key),
        ),
        OptionMistake::Absent { available } => (
            format!("Flink {version} ignores `{key}`: it does not have this option"),
            format!("delete the option, or use a Flink that has it ({available})"),
        ),
        OptionMistake::WrongType { option } => {
            let spec = catalogue::find_option(option, version);
            let help = spec.map(|spec| ky004_wrong_value::example(&spec, version));
            (refused, help.unwrap_or_default())
        }
        OptionMistake::UnknownStrategy { strategy } => (
            refused,
            rs008_unknown_strategy::help_text(strategy, version),
        ),
        OptionMistake::TooMany => (
            "the options from here on were not checked: the file has too many".to_owned(),
            "split the file".to_owned(),
        ),
        OptionMistake::RemovedValue { replacement } => (
            format!(
                "Flink 2 has removed this value of `{key}`: it throws when it reads the option"
            ),
            format!("write `{replacement}`"),
        ),
    }
}

fn cluster_help(option: &str) -> String {
    format!("set `{option}` in the configuration of the JobManager instead")
}
