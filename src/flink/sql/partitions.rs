//! Finds partitions as Spark has them: `PARTITIONED BY (days(time))`. Flink only takes names there.

use super::faults::MOST_PLACES;
use super::statements::{all_statements, creates};
use super::tokens::{SqlToken, through_brackets};
use crate::config::Span;

/// The place of the first function in each `PARTITIONED BY`.
pub(in crate::flink) fn partition_functions(parts: &[Vec<SqlToken<'_>>]) -> Vec<Span> {
    let lists = all_statements(parts).filter_map(partition_clause);
    let functions = lists.filter_map(|clause| {
        let is_call =
            |near: &&[SqlToken<'_>]| near[0].is("( ,") && near[1].is_name() && near[2].is("(");
        Some(clause.windows(3).find(is_call)?[1].place)
    });
    functions.take(MOST_PLACES).collect()
}

/// The places of the names and signs in each `PARTITIONED BY`, which a report can show.
pub(in crate::flink) fn partition_words(parts: &[Vec<SqlToken<'_>>]) -> Vec<Span> {
    let tokens = all_statements(parts).filter_map(partition_clause).flatten();
    let shown = tokens.filter(|token| token.is_name() || token.is("( ) ,"));
    shown.map(|token| token.place).collect()
}

/// `PARTITIONED BY (...)`, if options in Flink's form follow it. Spark has `TBLPROPERTIES` there.
fn partition_clause<'t, 'a>(statement: &'t [SqlToken<'a>]) -> Option<&'t [SqlToken<'a>]> {
    let columns = through_brackets(statement).filter(|_| creates(statement, "table"))?;
    let rest = &statement[columns.len()..];
    let start = rest
        .windows(3)
        .position(|near| near[0].is("partitioned") && near[1].is("by") && near[2].is("("))?;
    let clause = through_brackets(&rest[start..])?;

    let [with, open, key, ..] = &rest[start + clause.len()..] else {
        return None;
    };
    (with.is("with") && open.is("(") && key.is_string()).then_some(clause)
}
