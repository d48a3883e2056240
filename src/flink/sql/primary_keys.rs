//! Finds primary keys that Flink or a connector refuses, and missing ones.

use super::placeholders::is_placeholder;
use super::table_options::TableOptions;
use super::tokens::SqlToken;
use crate::config::Span;
use crate::config::manifest::TableFault;
use crate::flink::Version;

/// The formats whose messages can only add rows.
pub(super) const FORMATS_WITHOUT_UPDATES: [&str; 4] = ["avro", "csv", "json", "raw"];

/// The index of `PRIMARY` in `PRIMARY KEY`.
fn primary_key(columns: &[SqlToken<'_>]) -> Option<usize> {
    let mut pairs = columns.windows(2);
    pairs.position(|pair| pair[0].is("primary") && pair[1].is("key"))
}

pub(super) fn has_primary_key(columns: &[SqlToken<'_>]) -> bool {
    primary_key(columns).is_some()
}

/// Reports a primary key without `NOT ENFORCED`. `oldest` is the oldest Flink that can get the table.
pub(super) fn enforced_key(
    columns: &[SqlToken<'_>],
    oldest: Version,
) -> Option<(Span, TableFault)> {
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
pub(super) fn unfitting_key(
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
