//! Finds options and primary keys with which Flink cannot use a table.

use super::faults::MOST_PLACES;
use super::statements::SqlStatement;
use super::table_options::{TableOption, TableOptions, are_similar, letters_of};
use super::tokens::SqlToken;
use crate::config::Span;
use crate::config::manifest::TableFault;
use crate::flink::Version;

/// A table with more options was not written by people.
const MOST_OPTIONS: usize = 200;

/// A table with fewer options is a sketch, or a base for others.
const FEWEST_OPTIONS: usize = 3;

/// The formats whose messages can only add rows.
const FORMATS_WITHOUT_UPDATES: [&str; 4] = ["avro", "csv", "json", "raw"];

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
}

const DEPENDENCIES: [Dependency; 5] = [
    Dependency {
        connector: "jdbc",
        key: "username",
        value: None,
        needed: "password",
    },
    Dependency {
        connector: "jdbc",
        key: "password",
        value: None,
        needed: "username",
    },
    Dependency {
        connector: "kafka",
        key: "key.format",
        value: None,
        needed: "key.fields",
    },
    Dependency {
        connector: "kafka",
        key: "scan.startup.mode",
        value: Some("timestamp"),
        needed: "scan.startup.timestamp-millis",
    },
    Dependency {
        connector: "kafka",
        key: "sink.delivery-guarantee",
        value: Some("exactly-once"),
        needed: "sink.transactional-id-prefix",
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
    let shows_whole_tables = !file.contains("/*+") && !parts.iter().any(|part| extends_table(part));

    let mut faults = Vec::new();
    for table in statements.iter().filter(|table| !table.options.is_empty()) {
        faults.extend(enforced_key(&table.body, *oldest));

        let options = TableOptions::read(table).filter(|options| options.all.len() <= MOST_OPTIONS);
        if let Some(options) = options {
            let mut of_table = option_faults(&options);
            of_table.extend(unfitting_key(&table.body, &options));
            of_table.retain(|(_, fault)| shows_whole_tables || !is_about_missing_part(fault));
            faults.extend(of_table);
        }
        if faults.len() >= MOST_PLACES {
            break;
        }
    }
    faults
}

/// True if `LIKE`, `ALTER TABLE` or a placeholder behind a table can add options or a primary key.
fn extends_table(tokens: &[SqlToken<'_>]) -> bool {
    tokens.windows(2).any(|pair| {
        pair[0].is("alter") && pair[1].is("table")
            || pair[0].is("like") && !pair[1].is_string()
            || pair[0].is(")") && is_placeholder(pair[1])
    })
}

const fn is_about_missing_part(fault: &TableFault) -> bool {
    matches!(
        fault,
        TableFault::MissingKey
            | TableFault::MissingOption { .. }
            | TableFault::MisspeltOption { .. }
    )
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
            None => (
                connector.place,
                TableFault::MissingOption { key, cause: None },
            ),
        });
    }

    DEPENDENCIES.iter().find_map(|dependency| {
        let option = options.get(dependency.key)?;
        let is_needed = dependency.connector == connector.value
            && dependency.value.is_none_or(|value| value == option.value);

        let fault = TableFault::MissingOption {
            key: dependency.needed,
            cause: Some(dependency.key),
        };
        (is_needed && is_missing(&dependency.needed)).then_some((option.place, fault))
    })
}

/// Reports a value that is another spelling or the beginning of an allowed one.
fn wrong_value(option: &TableOption<'_>) -> Option<(Span, TableFault)> {
    const SHORTEST_BEGINNING: usize = "group".len();

    let (allowed, ignores_case): (&[&'static str], bool) = match option.key {
        "scan.startup.mode" => (
            &[
                "earliest-offset",
                "group-offsets",
                "latest-offset",
                "specific-offsets",
            ],
            true,
        ),
        "sink.delivery-guarantee" => (&["at-least-once", "exactly-once"], true),
        key if key.ends_with("json.timestamp-format.standard") => (&["ISO-8601", "SQL"], false),
        _ => return None,
    };

    let value = option.value;
    let letters = letters_of(value);
    let meant = allowed.iter().copied().find(|allowed| {
        let right = letters_of(allowed);
        letters.trim_end_matches('s') == right.trim_end_matches('s')
            || letters.len() >= SHORTEST_BEGINNING && right.starts_with(&letters)
    })?;

    let is_right = value == meant || ignores_case && value.eq_ignore_ascii_case(meant);
    let has_placeholder = value.contains(['$', '%', '<', '@', '{']) || value.contains("__");
    let key = option.key.to_owned();
    (!is_right && !has_placeholder).then_some((option.place, TableFault::WrongValue { key, meant }))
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

/// The index of `PRIMARY` in `PRIMARY KEY`.
fn primary_key(columns: &[SqlToken<'_>]) -> Option<usize> {
    let mut pairs = columns.windows(2);
    pairs.position(|pair| pair[0].is("primary") && pair[1].is("key"))
}

/// Reports a primary key without `NOT ENFORCED`. `oldest` is the oldest Flink that can get the table.
fn enforced_key(columns: &[SqlToken<'_>], oldest: Version) -> Option<(Span, TableFault)> {
    let index = primary_key(columns)?;
    let next = match &columns[index + 2..] {
        [open, list @ ..] if open.is("(") => {
            list.iter().skip_while(|token| !token.is(")")).nth(1)?
        }
        // Older versions accept `id INT PRIMARY KEY`.
        [next, ..] if oldest >= Version::V1_17 => next,
        _ => return None,
    };

    next.is(", ) enforced")
        .then_some((columns[index].place, TableFault::EnforcedKey))
}

/// Reports a primary key that the connector refuses, or a missing one that it needs.
fn unfitting_key(
    columns: &[SqlToken<'_>],
    options: &TableOptions<'_>,
) -> Option<(Span, TableFault)> {
    // A page can have `(<columns>)`, and a template a condition around the key.
    let list_start = columns.iter().position(|token| token.is("("))?;
    let mut pairs = columns[list_start..].windows(2);
    if pairs.any(|pair| is_placeholder(pair[1]) || pair[0].is("( ,") && pair[1].is("<")) {
        return None;
    }

    match (options.connector.value, primary_key(columns)) {
        ("kafka", Some(index)) => FORMATS_WITHOUT_UPDATES
            .contains(&options.format()?)
            .then_some((columns[index].place, TableFault::KeyWithoutUpdates)),
        ("upsert-kafka", None) => Some((options.connector.place, TableFault::MissingKey)),
        _ => None,
    }
}

/// True for a token that a program or a template can replace by further text.
fn is_placeholder(token: SqlToken<'_>) -> bool {
    token.text.starts_with(['"', '#', '$', '%', '.', '@', '{']) || token.text.contains("__")
}
