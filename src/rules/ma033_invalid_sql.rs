//! MA033: Flink cannot parse a statement of a job.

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
- An `INSERT` or a view has a reserved word behind `AS`. It must read a table of the same file for Kafka, Kinesis, Pulsar or
  generated data. Other statements can be meant for a database.

The rule finds only these mistakes. It does not join strings, and does not read Java. The Flink version and the files that a
search leaves out are the same as for MA032. In SQL, an ignore comment is written as `-- fctl: ignore[MA033]`.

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

        let (cause, help) = match mistake {
            SqlFault::ReservedWords(words) => (
                &*reserved_text(words),
                "write such a name in backticks, here and wherever a query, a key or a watermark uses it",
            ),
            SqlFault::MissingComma => (
                "this entry lacks a comma before it",
                "add a comma behind the previous column or option",
            ),
            SqlFault::LastComma => ("a comma ends this list", "delete the comma"),
        };
        findings
            .at(
                Severity::Warning,
                fault.place,
                format!("{cause}: Flink refuses the statement"),
            )
            .also(fault.other_places.iter().copied(), "the same here")
            .help(help);
    }
}

/// "`date` and `time` are reserved words"
fn reserved_text(words: &[String]) -> String {
    match words {
        [others @ .., last] if !others.is_empty() => {
            format!("`{}` and `{last}` are reserved words", others.join("`, `"))
        }
        _ => format!("`{}` is a reserved word", words.concat()),
    }
}
