//! Finds an `INSERT` whose query does not fit its table. Only tables and views of the same file count.

use super::faults::MOST_PLACES;
use super::placeholders::has_placeholder;
use super::primary_keys::{FORMATS_WITHOUT_UPDATES, has_primary_key};
use super::queries::{Query, QuerySource};
use super::statements::{SqlStatement, all_statements, created_name, creates};
use super::table_faults::shows_whole_tables;
use super::table_options::{TableOption, complete_options};
use super::tokens::{SqlToken, list_entries, through_brackets};
use crate::config::Span;
use crate::config::manifest::{AppendingSink, InsertFault, REQUIRE_ON_CONFLICT, UpdateCause};
use crate::flink::Version;
use std::collections::HashMap;

/// fctl follows a query through at most this many views and subqueries.
const MOST_LEVELS: usize = 8;

/// fctl checks at most this many statements with `INSERT` in a file.
const MOST_INSERTS: usize = 4 * MOST_PLACES;

/// The formats whose messages can update and delete rows.
const FORMATS_WITH_UPDATES: [&str; 3] = ["canal-json", "debezium-json", "maxwell-json"];

/// `file` is the text of the file, and `parts` are the tokens of each text with SQL in it. A fault must
/// hold in all `versions`, which are empty for a version that fctl does not know.
pub(in crate::flink) fn insert_faults(
    file: &str,
    parts: &[Vec<SqlToken<'_>>],
    versions: &[Version],
) -> Vec<(Span, InsertFault)> {
    let Some(oldest) = versions
        .iter()
        .min()
        .filter(|_| shows_whole_tables(file, parts))
    else {
        return Vec::new();
    };
    let needs_on_conflict = *oldest >= Version::V2_3 && !file.contains(REQUIRE_ON_CONFLICT);
    let holds = |fault: &InsertFault| {
        needs_on_conflict || !matches!(fault, InsertFault::UnhandledConflict { .. })
    };
    let definitions = Definitions::read(parts);

    let inserts = all_statements(parts)
        .filter_map(Insert::read)
        .take(MOST_INSERTS);
    let faults = inserts.filter_map(|insert| {
        Some((
            insert.sink.place,
            definitions.fault_of(&insert).filter(holds)?,
        ))
    });
    faults.take(MOST_PLACES).collect()
}

/// The places of each `INSERT INTO name`, which a report can show.
pub(in crate::flink) fn insert_beginnings(parts: &[Vec<SqlToken<'_>>]) -> Vec<Span> {
    let inserts = all_statements(parts).filter(|tokens| Insert::read(tokens).is_some());
    inserts
        .flat_map(|tokens| tokens.iter().take(3))
        .map(|token| token.place)
        .collect()
}

struct Insert<'t, 'a> {
    sink: SqlToken<'a>,
    names_columns: bool,
    query: &'t [SqlToken<'a>],
}

impl<'t, 'a> Insert<'t, 'a> {
    /// Reads `INSERT INTO name SELECT`, also with a list of columns behind the name.
    fn read(tokens: &'t [SqlToken<'a>]) -> Option<Self> {
        let [insert, into, sink, rest @ ..] = tokens else {
            return None;
        };
        if !insert.is("insert") || !into.is("into") || !sink.is_name() {
            return None;
        }

        let names_columns = rest.first()?.is("(");
        let list_length = if names_columns {
            through_brackets(rest)?.len()
        } else {
            0
        };
        let query = without_semicolon(&rest[list_length..]);
        query.first()?.is("select").then_some(Self {
            sink: *sink,
            names_columns,
            query,
        })
    }

    fn handles_conflicts(&self) -> bool {
        let mut pairs = self.query.windows(2);
        pairs.any(|pair| pair[0].is("on") && pair[1].is("conflict"))
    }
}

fn without_semicolon<'t, 'a>(tokens: &'t [SqlToken<'a>]) -> &'t [SqlToken<'a>] {
    tokens.split(|token| token.is(";")).next().unwrap_or(tokens)
}

/// What a table or a query gives to the query that reads it.
#[derive(Clone, Copy)]
enum Rows {
    /// New rows without end and without a key. Flink cannot read them in batch mode, which has no updates.
    Endless,
    Updated(UpdateCause),
}

enum Definition<'t, 'a> {
    Table(Table),
    View(&'t [SqlToken<'a>]),
    Unknown,
}

/// What fctl knows about a table. `None` stands for "not known".
struct Table {
    column_count: Option<usize>,
    rows: Option<Rows>,
    sink: Option<Sink>,
}

/// What a table does with the rows that it gets.
#[derive(Clone, Copy)]
enum Sink {
    Appending(AppendingSink),
    /// A row replaces the one with the same primary key.
    Keyed,
}

/// The tables and views of a file, by their names.
struct Definitions<'t, 'a>(HashMap<&'a str, Definition<'t, 'a>>);

impl<'t, 'a> Definitions<'t, 'a> {
    fn read(parts: &'t [Vec<SqlToken<'a>>]) -> Self {
        let mut all = HashMap::new();
        for tokens in all_statements(parts) {
            if let Some(name) = created_name(tokens) {
                // Of two definitions, either can be in use.
                all.entry(name)
                    .and_modify(|known| *known = Definition::Unknown)
                    .or_insert_with(|| read_definition(tokens).unwrap_or(Definition::Unknown));
            }
        }
        Self(all)
    }

    fn fault_of(&self, insert: &Insert<'_, '_>) -> Option<InsertFault> {
        let name = insert.sink.unquoted_name();
        let Definition::Table(table) = self.0.get(name)? else {
            return None;
        };

        if let Some(expected) = table.column_count.filter(|_| !insert.names_columns)
            && let Some(given) = Query::read(insert.query)?.column_count()
            && given != expected
        {
            return Some(InsertFault::ColumnCount {
                table: name.to_owned(),
                expected,
                given,
            });
        }

        let table_name = name.to_owned();
        match (self.rows_of(insert.query, MOST_LEVELS)?, table.sink?) {
            (Rows::Updated(cause), Sink::Appending(sink)) => Some(InsertFault::Updates {
                table: table_name,
                sink,
                cause,
            }),
            (Rows::Endless, Sink::Keyed) if !insert.handles_conflicts() => {
                Some(InsertFault::UnhandledConflict { table: table_name })
            }
            _ => None,
        }
    }

    fn rows_of(&self, tokens: &[SqlToken<'_>], levels: usize) -> Option<Rows> {
        let lower = levels.checked_sub(1)?;
        let query = Query::read(tokens).filter(|query| !query.may_have_final_rows())?;

        let read = match query.source {
            QuerySource::Name(name) => match self.0.get(name)? {
                Definition::Table(table) => table.rows,
                Definition::View(view) => self.rows_of(view, lower),
                Definition::Unknown => None,
            },
            QuerySource::Subquery(subquery) => self.rows_of(subquery, lower),
            QuerySource::Other => None,
        };

        match read? {
            Rows::Endless if query.aggregates_groups() => {
                Some(Rows::Updated(UpdateCause::Aggregate))
            }
            Rows::Endless => query.maps_single_rows().then_some(Rows::Endless),
            updated @ Rows::Updated(_) => Some(updated),
        }
    }
}

fn read_definition<'t, 'a>(tokens: &'t [SqlToken<'a>]) -> Option<Definition<'t, 'a>> {
    // With a database in front of it, the name can mean another table than it does alone.
    let mut beginning = tokens.iter().take_while(|token| !token.is("( as"));
    if beginning.any(|token| token.is(".")) {
        return None;
    }

    if creates(tokens, "view") {
        let start = tokens.iter().position(|token| token.is("as"))?;
        return Some(Definition::View(without_semicolon(&tokens[start + 1..])));
    }

    let table = SqlStatement::table(tokens)?;
    let columns = table
        .columns()
        .filter(|columns| !has_placeholder(columns))?;
    let options = complete_options(&table).unwrap_or_default();
    let has_key = has_primary_key(columns);
    Some(Definition::Table(Table {
        column_count: stored_column_count(columns),
        rows: rows_of_table(&options, has_key),
        sink: sink_of_table(&options, has_key),
    }))
}

/// `None` for a table with metadata, of which an `INSERT` fills only some.
fn stored_column_count(columns: &[SqlToken<'_>]) -> Option<usize> {
    let mut count = 0;
    for entry in list_entries(columns) {
        let [first, second, ..] = entry else {
            return None;
        };

        if entry.iter().any(|token| token.is("metadata")) {
            return None;
        }
        count += usize::from(!first.is("constraint primary") && !second.is("as for"));
    }
    Some(count)
}

fn value_of<'a>(options: &[TableOption<'a>], keys: &[&str]) -> Option<&'a str> {
    let option = options.iter().rfind(|option| keys.contains(&option.key))?;
    Some(option.value)
}

fn rows_of_table(options: &[TableOption<'_>], has_key: bool) -> Option<Rows> {
    let has_key_with = |text: &str| options.iter().any(|option| option.key.contains(text));
    let format = value_of(options, &["format", "value.format"]).unwrap_or("");

    // With these options, a table ends, or gives its changes as new rows.
    if ["append-only", "bounded", "number-of-rows", ".kind"]
        .into_iter()
        .any(has_key_with)
    {
        return None;
    }

    match value_of(options, &["connector"])? {
        "kafka" if FORMATS_WITH_UPDATES.contains(&format) => {
            Some(Rows::Updated(UpdateCause::Source))
        }
        "mysql-cdc" | "postgres-cdc" | "upsert-kafka" => Some(Rows::Updated(UpdateCause::Source)),
        // Flink can drop a `GROUP BY` of the primary key.
        "kafka" if FORMATS_WITHOUT_UPDATES.contains(&format) && !has_key => Some(Rows::Endless),
        "datagen" if !has_key => Some(Rows::Endless),
        _ => None,
    }
}

fn sink_of_table(options: &[TableOption<'_>], has_key: bool) -> Option<Sink> {
    let format = value_of(options, &["format", "value.format"]).unwrap_or("");
    let has_plain_rows = FORMATS_WITHOUT_UPDATES.contains(&format);

    match value_of(options, &["connector"])? {
        "filesystem" if has_plain_rows || format == "parquet" => {
            Some(Sink::Appending(AppendingSink::Files))
        }
        "jdbc" if !has_key => Some(Sink::Appending(AppendingSink::JdbcWithoutKey)),
        "jdbc" | "upsert-kafka" if has_key => Some(Sink::Keyed),
        // MA044 reports a primary key beside such a format.
        "kafka" if has_plain_rows && !has_key => Some(Sink::Appending(AppendingSink::Kafka)),
        _ => None,
    }
}
