//! Finds columns with `METADATA` that the connectors for Kafka do not offer.

use super::placeholders::is_literal;
use super::table_options::TableOptions;
use super::tokens::{SqlToken, depths};
use crate::config::Span;
use crate::config::manifest::{KAFKA_METADATA, TableFault};

/// `columns` are the tokens of a table up to the end of its columns.
pub(super) fn unknown_metadata(
    columns: &[SqlToken<'_>],
    options: &TableOptions<'_>,
) -> Vec<(Span, TableFault)> {
    if options.connector.value == "jdbc" {
        return Vec::new();
    }

    let faults = entries(columns).into_iter().filter_map(|entry| {
        let (key, place) = metadata_key(entry)?;
        let is_right = KAFKA_METADATA.contains(&key) || key.starts_with("value.");
        let is_of_format = options.format() == Some("debezium-json") && is_of_debezium(key);
        (is_literal(key) && !is_right)
            .then_some((place, TableFault::UnknownMetadata { is_of_format }))
    });
    faults.collect()
}

fn is_of_debezium(key: &str) -> bool {
    let of_source = ["database", "properties", "schema", "table", "timestamp"];
    ["ingestion-timestamp", "schema"].contains(&key)
        || key
            .strip_prefix("source.")
            .is_some_and(|rest| of_source.contains(&rest))
}

/// The tokens of each column. A type such as `MAP<STRING, BYTES>` has a comma of its own.
fn entries<'t, 'a>(columns: &'t [SqlToken<'a>]) -> Vec<&'t [SqlToken<'a>]> {
    let mut all = Vec::new();
    let (mut start, mut open_types) = (None, 0_isize);

    for (index, (token, depth)) in columns.iter().zip(depths(columns)).enumerate() {
        open_types += isize::from(token.is("<")) - isize::from(token.is(">"));
        let is_border = depth == 1 && token.is(",") && open_types == 0
            || depth == 1 && token.is("(")
            || depth == 0 && token.is(")");
        if is_border {
            all.extend(start.map(|start| &columns[start..index]));
            start = Some(index + 1);
        }
    }
    all
}

/// The key behind `METADATA FROM`, or else the name of the column. The place is that of `METADATA`.
fn metadata_key<'a>(entry: &[SqlToken<'a>]) -> Option<(&'a str, Span)> {
    let [name, kind, rest @ ..] = entry else {
        return None;
    };
    // A computed column, or a field of a row, can be called `metadata`.
    let start = rest.iter().rposition(|token| token.is("metadata"))?;
    if !name.is_name() || name.is("constraint primary watermark") || kind.is("as") {
        return None;
    }

    let key = match &rest[start + 1..] {
        [from, key, ..] if from.is("from") => key.string_content()?,
        [] => name.text.trim_matches('`'),
        [next, ..] if next.is("comment virtual") => name.text.trim_matches('`'),
        _ => return None,
    };
    Some((key, rest[start].place))
}
