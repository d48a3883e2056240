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

    let faults = split_columns(columns).into_iter().filter_map(|entry| {
        let (key, place) = metadata_key(entry)?;
        let is_right = KAFKA_METADATA.contains(&key) || key.starts_with("value.");
        (is_literal(key) && !is_right).then_some((place, TableFault::UnknownMetadata))
    });
    faults.collect()
}

/// The tokens of each column. A type such as `MAP<STRING, BYTES>` has a comma of its own.
fn split_columns<'t, 'a>(columns: &'t [SqlToken<'a>]) -> Vec<&'t [SqlToken<'a>]> {
    let mut all = Vec::new();
    let (mut start, mut open_types) = (None, 0_usize);

    for (index, (token, depth)) in columns.iter().zip(depths(columns)).enumerate() {
        // In a computed column, `<` and `>` are comparisons.
        let opens_type =
            token.is("<") && columns[index.saturating_sub(1)].is("array map multiset row");
        open_types =
            (open_types + usize::from(opens_type)).saturating_sub(usize::from(token.is(">")));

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
