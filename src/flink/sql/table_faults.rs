//! Finds out why Flink cannot use a table: a wrong or missing option, or its primary key.

use super::faults::MOST_PLACES;
use super::metadata::unknown_metadata;
use super::placeholders::is_placeholder;
use super::primary_keys::{enforced_key, unfitting_key};
use super::statements::SqlStatement;
use super::table_options::{TableOption, TableOptions, are_similar, letters_of, written_options};
use super::tokens::SqlToken;
use crate::config::Span;
use crate::config::manifest::{TableFault, TableUse};
use crate::config::placeholder::may_be_filled_in;
use crate::flink::Version;
use std::collections::HashMap;

/// A file has at most this many findings of MA044.
const MOST_FAULTS: usize = 50;

/// A table with fewer options is a sketch, or a base for others.
const FEWEST_OPTIONS: usize = 3;

/// For each connector, the options that it needs. Either key of an inner list is enough.
const REQUIRED_OPTIONS: [(&str, &[&[&str]]); 3] = [
    ("jdbc", &[&["url"], &["table-name"]]),
    (
        "kafka",
        &[
            &["topic", "topic-pattern"],
            &["properties.bootstrap.servers"],
            &["format", "value.format"],
        ],
    ),
    (
        "upsert-kafka",
        &[
            &["topic", "topic-pattern"],
            &["properties.bootstrap.servers"],
            &["key.format"],
            &["value.format"],
        ],
    ),
];

/// An option that needs another one.
struct Dependency {
    connector: &'static str,
    key: &'static str,
    /// `None` for any value.
    value: Option<&'static str>,
    needed: &'static str,
    failing_use: TableUse,
}

const DEPENDENCIES: [Dependency; 5] = [
    Dependency {
        connector: "jdbc",
        key: "username",
        value: None,
        needed: "password",
        failing_use: TableUse::Any,
    },
    Dependency {
        connector: "jdbc",
        key: "password",
        value: None,
        needed: "username",
        failing_use: TableUse::Any,
    },
    Dependency {
        connector: "kafka",
        key: "key.format",
        value: None,
        needed: "key.fields",
        failing_use: TableUse::Any,
    },
    Dependency {
        connector: "kafka",
        key: "scan.startup.mode",
        value: Some("timestamp"),
        needed: "scan.startup.timestamp-millis",
        failing_use: TableUse::Reading,
    },
    Dependency {
        connector: "kafka",
        key: "sink.delivery-guarantee",
        value: Some("exactly-once"),
        needed: "sink.transactional-id-prefix",
        failing_use: TableUse::Writing,
    },
];

/// The values of an option that people often misspell.
struct AllowedValues {
    key: &'static str,
    values: &'static [&'static str],
    ignores_case: bool,
    failing_use: TableUse,
}

impl AllowedValues {
    /// The key of a format has a beginning such as `value.` or `debezium-`.
    fn is_for(&self, key: &str) -> bool {
        key == self.key || self.key.starts_with("json.") && key.ends_with(self.key)
    }
}

const ALLOWED_VALUES: [AllowedValues; 3] = [
    AllowedValues {
        key: "json.timestamp-format.standard",
        values: &["ISO-8601", "SQL"],
        ignores_case: false,
        failing_use: TableUse::Any,
    },
    // Flink 1.12 can still write such a table.
    AllowedValues {
        key: "scan.startup.mode",
        values: &[
            "earliest-offset",
            "group-offsets",
            "latest-offset",
            "specific-offsets",
        ],
        ignores_case: true,
        failing_use: TableUse::Reading,
    },
    AllowedValues {
        key: "sink.delivery-guarantee",
        values: &["at-least-once", "exactly-once"],
        ignores_case: true,
        failing_use: TableUse::Any,
    },
];

/// `file` is the text of the file, and `parts` are the tokens of each text with SQL in it. A fault must
/// hold in all `versions`, which are empty for a version that fctl does not know.
pub(in crate::flink) fn table_faults(
    file: &str,
    parts: &[Vec<SqlToken<'_>>],
    statements: &[SqlStatement<'_>],
    versions: &[Version],
) -> Vec<(Span, TableFault)> {
    let Some(oldest) = versions.iter().min() else {
        return Vec::new();
    };
    let are_tables_whole = shows_whole_tables(file, parts);

    let mut faults = Vec::new();
    for table in statements.iter().filter(|table| !table.options.is_empty()) {
        faults.extend(enforced_key(&table.body, *oldest));
        faults.extend(options_for_s3(table));

        if let Some(options) = TableOptions::read(table) {
            let mut of_table = option_faults(&options);
            of_table.extend(unfitting_key(&table.body, &options));
            of_table.extend(unknown_metadata(&table.body, &options));
            of_table.retain(|(_, fault)| are_tables_whole || !fault.is_about_missing_part());
            faults.extend(of_table);
        }
    }

    within_limits(faults)
}

/// Keeps the first 50 different faults, each at its first 50 places. So one mistake in many tables hides
/// no other mistake.
fn within_limits(mut faults: Vec<(Span, TableFault)>) -> Vec<(Span, TableFault)> {
    let mut counts: HashMap<TableFault, usize> = HashMap::new();

    faults.retain(|(_, fault)| {
        if counts.len() >= MOST_FAULTS && !counts.contains_key(fault) {
            return false;
        }
        let count = counts.entry(fault.clone()).or_default();
        *count += 1;
        *count <= MOST_PLACES
    });
    faults
}

/// False if a hint or another statement can change the options or columns of a table.
pub(super) fn shows_whole_tables(file: &str, parts: &[Vec<SqlToken<'_>>]) -> bool {
    !file.contains("/*+") && !parts.iter().any(|part| extends_table(part))
}

/// True if `LIKE`, `ALTER TABLE` or a placeholder behind a table can add options or a primary key.
fn extends_table(tokens: &[SqlToken<'_>]) -> bool {
    tokens.windows(2).any(|pair| {
        pair[0].is("alter") && pair[1].is("table")
            || pair[0].is("like") && !pair[1].is_string()
            || pair[0].is(")") && is_placeholder(pair[1])
    })
}

/// Reports the first option for S3 in a table for `filesystem`. Iceberg and Paimon have such options.
fn options_for_s3(table: &SqlStatement<'_>) -> Option<(Span, TableFault)> {
    let options = written_options(table)?;
    let connector = options.iter().rfind(|option| option.key == "connector")?;
    let is_for_s3 = |key: &str| {
        ["fs.s3a.", "s3."]
            .iter()
            .any(|start| key.starts_with(start))
    };

    let option = options.iter().find(|option| is_for_s3(option.key))?;
    (connector.value == "filesystem").then_some((option.place, TableFault::OptionForS3))
}

fn option_faults(options: &TableOptions<'_>) -> Vec<(Span, TableFault)> {
    let mut faults = Vec::new();
    let mut has_wrong_key = false;

    for option in &options.all {
        if let Some(correction) = options.correction_of(option.key) {
            let key = option.key.to_owned();
            faults.push((
                option.place,
                TableFault::UnsupportedOption { key, correction },
            ));
            has_wrong_key = true;
        } else if options.connector.value != "jdbc" {
            faults.extend(wrong_value(option).or_else(|| contrary_option(option, options)));
        }
    }

    // An option with a wrong key is missing, too.
    if !has_wrong_key && options.is_complete {
        faults.extend(missing_option(options));
    }
    faults
}

fn missing_option(options: &TableOptions<'_>) -> Option<(Span, TableFault)> {
    let connector = options.connector;
    let (_, required) = REQUIRED_OPTIONS
        .iter()
        .find(|(name, _)| *name == connector.value && options.all.len() >= FEWEST_OPTIONS)?;

    let is_missing = |key: &&str| options.get(key).is_none();
    if let Some([key, ..]) = required.iter().find(|keys| keys.iter().all(is_missing)) {
        let misspelt = options
            .all
            .iter()
            .find(|option| are_similar(&letters_of(option.key), &letters_of(key)));
        return Some(match misspelt {
            Some(option) => (option.place, TableFault::MisspeltOption { key }),
            None => (connector.place, TableFault::MissingOption { key }),
        });
    }

    DEPENDENCIES.iter().find_map(|dependency| {
        let option = options.get(dependency.key)?;
        let is_needed = dependency.connector == connector.value
            && dependency.value.is_none_or(|value| value == option.value);

        let fault = TableFault::MissingCompanion {
            key: dependency.needed,
            cause: dependency.key,
            failing_use: dependency.failing_use,
        };
        (is_needed && is_missing(&dependency.needed)).then_some((option.place, fault))
    })
}

/// Reports a value that is another spelling or the beginning of an allowed one.
fn wrong_value(option: &TableOption<'_>) -> Option<(Span, TableFault)> {
    const SHORTEST_BEGINNING: usize = "group".len();

    let allowed = ALLOWED_VALUES
        .iter()
        .find(|allowed| allowed.is_for(option.key))?;
    let value = option.value;
    let letters = letters_of(value);
    let meant = allowed.values.iter().copied().find(|right_value| {
        let right = letters_of(right_value);
        letters.trim_end_matches('s') == right.trim_end_matches('s')
            || letters.len() >= SHORTEST_BEGINNING && right.starts_with(&letters)
    })?;

    let is_right = value == meant || allowed.ignores_case && value.eq_ignore_ascii_case(meant);
    let fault = TableFault::WrongValue {
        key: option.key.to_owned(),
        meant,
        failing_use: allowed.failing_use,
    };
    (!is_right && !may_be_filled_in(value)).then_some((option.place, fault))
}

/// Reports `json.fail-on-missing-field` beside `json.ignore-parse-errors`.
fn contrary_option(
    option: &TableOption<'_>,
    options: &TableOptions<'_>,
) -> Option<(Span, TableFault)> {
    let side = option.key.strip_suffix("json.fail-on-missing-field")?;
    let other = options.get(&format!("{side}json.ignore-parse-errors"))?;

    let are_both_on = [option.value, other.value]
        .iter()
        .all(|value| value.eq_ignore_ascii_case("true"));
    are_both_on.then_some((option.place, TableFault::ContraryOptions))
}
