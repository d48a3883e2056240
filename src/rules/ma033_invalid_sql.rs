//! MA033: Flink cannot parse a statement of a job.

use super::ma032_failing_python_job::VERSION_HELP;
use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, SqlFault};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA033",
    name: "invalid-sql",
    severity: Severity::Warning,
    summary: "Flink refuses a statement of a job, for example because a column is called `timestamp`",
    explain: "\
## What it checks
Each `.sql` file and the strings of each job for PyFlink, if you name the file or `--recursive` finds it:

- In `CREATE TABLE` with a common `'connector'` of Flink, the name of a column or of a field in a `ROW` is a reserved word.
- Such a table lacks a comma between two columns or options, or has one behind the last.
- Such a table has `WATERMARK FOR` a column with a number or a text.
- A table with any connector or none has a function in `PARTITIONED BY`, such as `days(time)`, and options in `WITH`.
- An `INSERT` or a view has a reserved word behind `AS`. It must read a table of the same file for Kafka, Kinesis, Pulsar or
  generated data. Other statements can be meant for a database.

The rule finds only these mistakes, at up to 50 places each. It does not read Java, tables with unpaired brackets or quotes, and
strings of Python that are joined or have escaped quotes. The Flink version and the files that a search leaves out are the same
as for MA032.

All uses of one word in a file are one finding. To ignore it, write `-- fctl: ignore[MA033]` in or above the first marked line.

## Why it matters
The job ends with `SQL parse failed` before it starts. Flink reserves many usual names, such as `timestamp`, `value`, `user` and
`count`. New versions reserve further words, so an upgrade can break a job that has not changed.

## Example
```sql
CREATE TABLE clicks (id INT, timestamp BIGINT) WITH ('connector' = 'datagen');
```

## Fix
```sql
CREATE TABLE clicks (id INT, `timestamp` BIGINT) WITH ('connector' = 'datagen');
```

## Flink versions
All. The words come from the parser of each version, and each mistake was tried with it.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Sql(mistake) = &fault.kind else {
            continue;
        };

        let severity = if fault.kind.is_gap() {
            Severity::Info
        } else {
            Severity::Warning
        };
        let (message, help) = message_and_help(mistake);
        findings.fault(severity, fault, message).help(help);
    }
}

fn message_and_help(fault: &SqlFault) -> (String, &'static str) {
    let refused = |cause: &str| format!("{cause}: Flink refuses the statement");
    match fault {
        SqlFault::ReservedWord(word) => (
            refused(&format!("`{word}` is a reserved word")),
            "write the name in backticks, here and in each table, query, key or watermark that has it",
        ),
        SqlFault::MissingComma => (
            refused("this entry lacks a comma before it"),
            "add a comma behind the previous column or option",
        ),
        SqlFault::WatermarkWithoutTime => (
            "a watermark needs a column with a timestamp: Flink refuses the table".to_owned(),
            "add a column with a new name, such as `row_time AS TO_TIMESTAMP(text)` or from Flink 1.13 on `row_time AS TO_TIMESTAMP_LTZ(millis, 3)`, and use it on both sides of `AS` in the watermark",
        ),
        SqlFault::PartitionFunction => (
            refused("`PARTITIONED BY` can only have names of columns"),
            "add a column such as `event_day DATE`, fill it in the `INSERT`, and name it here; for a hidden partition of Iceberg, create the table with Spark or Trino",
        ),
        SqlFault::LastComma => (refused("a comma ends this list"), "delete the comma"),
        SqlFault::UnreadTable => (
            "this table was not checked completely: its brackets or quotes are not paired"
                .to_owned(),
            "pair them; in Python, write the statement as one string",
        ),
        SqlFault::UnknownVersion => (
            "the SQL was not checked: the job may be for a Flink that fctl does not know"
                .to_owned(),
            VERSION_HELP,
        ),
    }
}
