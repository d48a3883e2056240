//! MA044: the options or the primary key of a table do not fit its connector.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, KAFKA_METADATA, KeyCorrection, TableFault, TableUse};
use crate::report::Severity;

pub(super) static RULE: Rule = Rule {
    id: "MA044",
    name: "refused-table",
    severity: Severity::Warning,
    summary: "A table of Flink SQL has an option or a primary key that its connector refuses",
    explain: "\
## What it checks
The same tables as MA033, in `.sql` files and in jobs for PyFlink. A primary key must end with `NOT ENFORCED`, and a table for
`filesystem` cannot have options such as `s3.endpoint`. For the connectors `kafka`, `upsert-kafka` and `jdbc`, the rule also reports:

- A key that is nearly right, such as `table_name`, or `group.id` without `properties.` in front of it.
- An option of a format with the wrong beginning. Beside `'value.format' = 'json'`, these options begin with `value.json.`.
- An option of `kafka` that `upsert-kafka` does not have, such as `scan.startup.mode`.
- A value that is nearly right, for `scan.startup.mode`, `sink.delivery-guarantee` and `timestamp-format.standard`.
- `json.fail-on-missing-field` together with `json.ignore-parse-errors`.
- A missing option, in a table with three or more.
- A primary key for `kafka` with the format `json`, `csv`, `avro` or `raw`, and a missing one for `upsert-kafka`.
- A column with `METADATA` that Kafka's connector does not offer, such as `op`, or `source.table` without `value.` in front of it.

The rule does not report other unknown keys, because vendors and new releases add options. It reports nothing as missing if a
placeholder can bring it, or if the file has `LIKE`, `ALTER TABLE` or a hint. The same holds if a line elsewhere in the Git repository
has one of these with the name of a table of the file. It does not check whether the release of your connector already has an
option, nor options among which a template chooses with `{% if %}`. It reports the first 50 different mistakes of a file, each
at up to 50 places.

## Why it matters
Flink accepts most of these tables in `CREATE TABLE`. It only fails at the first statement that uses them, for example with
`Unsupported options found for 'kafka'`.

## Example
```sql
CREATE TABLE clicks (id INT) WITH (
  'connector' = 'kafka', 'topic' = 'clicks', 'properties.bootstrap.servers' = 'kafka:9092',
  'value.format' = 'json', 'json.ignore-parse-errors' = 'true');
```

## Fix
```sql
  'value.format' = 'json', 'value.json.ignore-parse-errors' = 'true');
```

## Flink versions
All. The mistakes were tried with Flink 2.3 and the connectors for Kafka 5.0 and JDBC 4.0. Except for those with `avro` and
`sink.delivery-guarantee`, they were also tried with Flink 1.12 and its connectors.
Up to 1.16, Flink accepts `PRIMARY KEY` without `NOT ENFORCED` directly behind the type of a column.",
    check: Check::Config(check),
};

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Table(mistake) = &fault.kind else {
            continue;
        };

        let (message, help) = message_and_help(mistake);
        findings.fault(Severity::Warning, fault, message).help(help);
    }
}

fn message_and_help(fault: &TableFault) -> (String, String) {
    let (cause, help) = match fault {
        TableFault::UnsupportedOption { key, correction } => (
            format!("this table cannot have the option `{key}`"),
            correction_text(correction),
        ),
        TableFault::WrongValue { key, meant, .. } => (
            format!("`{key}` cannot have this value"),
            format!("write `'{meant}'`"),
        ),
        TableFault::MissingOption { key } => (
            format!("this table lacks the option `{key}`"),
            format!("add the option `'{key}'`"),
        ),
        TableFault::MissingCompanion { key, cause, .. } => (
            format!("with this `{cause}`, the table also needs `{key}`"),
            format!("add the option `'{key}'`"),
        ),
        TableFault::MisspeltOption { key } => (
            format!("this key is misspelt, so the table lacks `{key}`"),
            format!("write `'{key}'`"),
        ),
        TableFault::ContraryOptions => (
            "`fail-on-missing-field` and `ignore-parse-errors` cannot both be true".to_owned(),
            "delete this option to skip wrong messages, or the other one to let the job fail at them".to_owned(),
        ),
        TableFault::OptionForS3 => (
            "a table for `filesystem` cannot have options for S3".to_owned(),
            "move them into the configuration of the JobManager and the TaskManagers, as `s3.endpoint`, `s3.access-key`, `s3.secret-key` and `s3.path.style.access`".to_owned(),
        ),
        TableFault::EnforcedKey => (
            "this primary key lacks `NOT ENFORCED`".to_owned(),
            "write `NOT ENFORCED` behind the key: Flink does not check that keys are unique".to_owned(),
        ),
        TableFault::KeyWithoutUpdates => (
            "with this format, a table for `kafka` cannot have a primary key".to_owned(),
            "delete the primary key; or, if later rows should replace earlier ones, use the connector `upsert-kafka` with `key.format` and `value.format`".to_owned(),
        ),
        TableFault::MissingKey => (
            "a table for `upsert-kafka` needs a primary key".to_owned(),
            "add `PRIMARY KEY (...) NOT ENFORCED` with the columns in the key of the messages".to_owned(),
        ),
        TableFault::UnknownMetadata => (
            "the connector for Kafka has no metadata with this name".to_owned(),
            format!(
                "write `METADATA FROM` with one of {}, or with `value.` in front of a name that the format offers; otherwise delete the column",
                KAFKA_METADATA.join(", ")
            ),
        ),
    };

    let verb = match fault.failing_use() {
        TableUse::Reading => "reads",
        TableUse::Writing => "writes",
        TableUse::Any => "uses",
    };
    (format!("{cause}: a job that {verb} the table fails"), help)
}

/// "write `'table-name'`"
fn correction_text(correction: &KeyCorrection) -> String {
    match correction {
        KeyCorrection::Rename(meant) => format!("write `'{meant}'`"),
        KeyCorrection::Merge(meant) => {
            format!("the table already has `{meant}`: give that option the value that you mean, and delete this one")
        }
        KeyCorrection::ReadFromBeginning => {
            "delete the option; `upsert-kafka` then reads the topic from its beginning. Only `kafka` can start elsewhere".to_owned()
        }
        KeyCorrection::UsePrimaryKey => {
            "delete the option; the primary key then decides the key of the messages".to_owned()
        }
        KeyCorrection::Delete => {
            "delete the option if the job can do without this setting; the connector or format of this table does not have it".to_owned()
        }
    }
}
