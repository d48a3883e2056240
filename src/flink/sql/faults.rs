//! Finds reserved words that are used as names, commas that are missing or left over, and
//! watermarks for columns without a time.

use super::reserved::reserving_versions;
use super::statements::{SqlStatement, is_alias};
use super::tokens::{SqlToken, depths};
use crate::config::Span;
use crate::config::manifest::SqlFault;
use crate::flink::Version;

/// A report marks at most this many places for each kind of mistake.
pub(super) const MOST_PLACES: usize = 50;

const TYPES: &str = "bigint binary boolean bytes char date decimal double float int integer map numeric row smallint \
    string time timestamp timestamp_ltz tinyint varbinary varchar";

/// A word must be reserved in all `versions`. These are empty for a version that fctl does not
/// know.
pub(in crate::flink) fn syntax_faults(
    statements: &[SqlStatement<'_>],
    versions: &[Version],
) -> Vec<(Span, SqlFault)> {
    if versions.is_empty() {
        let first = statements
            .first()
            .and_then(|statement| statement.body.first());
        return Vec::from_iter(first.map(|token| (token.place, SqlFault::UnknownVersion)));
    }

    let mut faults = reserved_names(statements, versions);
    let tables = statements
        .iter()
        .filter(|statement| !statement.options.is_empty());
    let missing = tables.clone().flat_map(missing_commas).take(MOST_PLACES);
    faults.extend(missing.map(|token| (token.place, SqlFault::MissingComma)));
    let timeless = tables
        .clone()
        .filter_map(watermark_without_time)
        .take(MOST_PLACES);
    faults.extend(timeless.map(|token| (token.place, SqlFault::WatermarkWithoutTime)));
    let left_over = tables.flat_map(last_commas).take(MOST_PLACES);
    faults.extend(left_over.map(|token| (token.place, SqlFault::LastComma)));
    faults
}

fn reserved_names(statements: &[SqlStatement<'_>], versions: &[Version]) -> Vec<(Span, SqlFault)> {
    let mut names: Vec<_> = statements.iter().flat_map(new_names).collect();
    names.retain(|name| {
        versions
            .iter()
            .all(|version| reserving_versions(name.text).contains(version))
    });
    names.sort_by_key(|name| name.place);
    names.truncate(MOST_PLACES);

    names
        .iter()
        .map(|name| {
            (
                name.place,
                SqlFault::ReservedWord(name.text.to_ascii_lowercase()),
            )
        })
        .collect()
}

/// The names that a statement gives to columns and to the fields of a `ROW`.
fn new_names<'a>(statement: &SqlStatement<'a>) -> impl Iterator<Item = SqlToken<'a>> {
    let is_query = statement.options.is_empty();
    let near_names = statement
        .body
        .windows(4)
        .zip(depths(&statement.body))
        .filter(move |(near, depth)| {
            if is_query {
                return is_alias(near);
            }
            let is_computed = *depth == 1 && near[2].is("as");
            near[0].is("( , <")
                && !near[1].is("case constraint not")
                && (is_computed || starts_type(near[2], near[3]))
        });
    near_names.map(|(near, _)| near[1])
}

/// Without `<`, `ARRAY` is the end of a type.
fn starts_type(first: SqlToken<'_>, second: SqlToken<'_>) -> bool {
    first.is(TYPES) || first.is("array") && second.is("<")
}

/// The columns and options that follow another one without a comma.
fn missing_commas<'a>(table: &SqlStatement<'a>) -> impl Iterator<Item = SqlToken<'a>> {
    let in_list = table
        .body
        .windows(4)
        .zip(depths(&table.body))
        .filter_map(|(near, depth)| (depth == 1).then_some(near));
    let columns =
        in_list.filter(|near| ends_column(near[0]) && starts_entry(near[1], near[2], near[3]));

    // The value of one option, and the key of the next.
    let options = table
        .options
        .windows(3)
        .filter(|near| near[0].is_string() && near[1].is_string() && near[2].is("="));
    columns.chain(options).map(|near| near[1])
}

fn ends_column(token: SqlToken<'_>) -> bool {
    token.is(TYPES) || token.is(")")
}

/// True for `name TYPE`, `WATERMARK FOR` and `PRIMARY KEY (`.
fn starts_entry(first: SqlToken<'_>, second: SqlToken<'_>, third: SqlToken<'_>) -> bool {
    let is_free_name =
        first.is_name() && !first.is(TYPES) && reserving_versions(first.text).is_empty();
    is_free_name && starts_type(second, third)
        || first.is("watermark") && second.is("for")
        || first.is("primary") && third.is("(")
}

/// The commas behind the last column and behind the last option.
fn last_commas<'a>(table: &SqlStatement<'a>) -> impl Iterator<Item = SqlToken<'a>> {
    [&table.body, &table.options]
        .into_iter()
        .filter_map(|list| list.iter().nth_back(1).copied())
        .filter(|token| token.is(","))
}

/// The name behind `WATERMARK FOR`, if the table gives that column a type for numbers or texts.
fn watermark_without_time<'a>(table: &SqlStatement<'a>) -> Option<SqlToken<'a>> {
    const TIMELESS_TYPES: &str = "bigint char decimal double float int integer string varchar";

    let in_list = || {
        let near = table.body.windows(4).zip(depths(&table.body));
        near.filter_map(|(near, depth)| (depth == 1).then_some(near))
    };
    // `WATERMARK FOR event.time` names a field of a column.
    let name =
        in_list().find(|near| near[0].is("watermark") && near[1].is("for") && near[3].is("as"))?[2];

    // A field of a `ROW<...>` can have the same name.
    let mut open_types = 0;
    let mut columns = in_list().filter(|near| {
        open_types += isize::from(near[0].is("<")) - isize::from(near[0].is(">"));
        open_types == 0 && near[0].is("( ,")
    });
    let column = columns.find(|near| near[1].unquoted_name() == name.unquoted_name())?;
    column[2].is(TIMELESS_TYPES).then_some(name)
}
