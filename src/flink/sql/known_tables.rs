//! Finds out what the tables and views of a file give to a query, and what the tables can take.

use super::placeholders::has_placeholder;
use super::primary_keys::{FORMATS_WITHOUT_UPDATES, has_primary_key};
use super::queries::{Query, QuerySource};
use super::statements::{SqlStatement, all_statements, created_name, creates};
use super::table_options::{TableOption, complete_options};
use super::tokens::{SqlToken, list_entries};
use crate::config::manifest::{AppendingSink, UpdateCause, contains_any};
use std::collections::HashMap;

/// fctl follows a query through at most this many subqueries.
const MOST_LEVELS: usize = 8;

/// The formats whose messages can update and delete rows.
const FORMATS_WITH_UPDATES: [&str; 3] = ["canal-json", "debezium-json", "maxwell-json"];

/// Parts of options with which a table ends, or gives its changes as new rows.
const LIMITING_OPTIONS: [&str; 4] = ["append-only", "bounded", "number-of-rows", ".kind"];

/// What a table or a query gives to the query that reads it.
#[derive(Clone, Copy)]
pub(super) enum Rows {
    /// New rows without a key. They never end, so the job cannot be a batch job.
    Endless,
    Updated(UpdateCause),
}

/// What a table does with the rows that it gets.
#[derive(Clone, Copy)]
pub(super) enum Sink {
    Appending(AppendingSink),
    /// A row replaces the one with the same primary key.
    Keyed,
}

/// What fctl knows about a table or a view. `None` stands for "not known".
#[derive(Default)]
pub(super) struct KnownTable {
    /// The number of columns that an `INSERT` fills.
    pub(super) column_count: Option<usize>,
    pub(super) sink: Option<Sink>,
    rows: Option<Rows>,
}

/// The tables and views of a file, by their names.
#[derive(Default)]
pub(super) struct KnownTables<'a>(HashMap<&'a str, KnownTable>);

impl<'a> KnownTables<'a> {
    pub(super) fn read(parts: &[Vec<SqlToken<'a>>]) -> Self {
        let mut counts: HashMap<&str, usize> = HashMap::new();
        for name in all_statements(parts).filter_map(created_name) {
            *counts.entry(name).or_default() += 1;
        }

        let mut known = Self::default();
        for tokens in all_statements(parts) {
            // In another catalog or database, the same names mean other tables.
            if tokens.first().is_some_and(|first| first.is("use")) {
                known = Self::default();
            }

            // If a name has two definitions, either can be in use.
            if let Some(name) = created_name(tokens).filter(|name| counts.get(name) == Some(&1))
                && let Some(table) = known.read_one(tokens)
            {
                known.0.insert(name, table);
            }
        }
        known
    }

    pub(super) fn get(&self, name: &str) -> Option<&KnownTable> {
        self.0.get(name)
    }

    /// True if a query reads one of the tables or views. Other queries can be meant for a database.
    pub(super) fn are_read_by(&self, query: &[SqlToken<'_>]) -> bool {
        let mut pairs = query.windows(2);
        pairs.any(|pair| pair[0].is("from table") && self.0.contains_key(pair[1].unquoted_name()))
    }

    pub(super) fn rows_of(&self, query: &[SqlToken<'_>]) -> Option<Rows> {
        self.rows_within(query, MOST_LEVELS)
    }

    fn rows_within(&self, tokens: &[SqlToken<'_>], levels: usize) -> Option<Rows> {
        let query = Query::read(tokens).filter(|query| !query.may_hide_updates())?;
        let source_rows = match query.source {
            QuerySource::Name(name) => self.get(name)?.rows?,
            QuerySource::Subquery(subquery) => {
                self.rows_within(subquery, levels.checked_sub(1)?)?
            }
            QuerySource::Other => return None,
        };

        match source_rows {
            Rows::Endless if query.aggregates_groups() => {
                Some(Rows::Updated(UpdateCause::Aggregate))
            }
            Rows::Endless => query.maps_single_rows().then_some(Rows::Endless),
            Rows::Updated(_) => Some(source_rows),
        }
    }

    fn read_one(&self, tokens: &[SqlToken<'_>]) -> Option<KnownTable> {
        // With a database in front of it, the name can mean another table than it does alone.
        let mut beginning = tokens.iter().take_while(|token| !token.is("( as"));
        if beginning.any(|token| token.is(".")) {
            return None;
        }

        if creates(tokens, "view") {
            let start = tokens.iter().position(|token| token.is("as"))?;
            let rows = self.rows_of(&tokens[start + 1..]);
            return Some(KnownTable {
                rows,
                ..KnownTable::default()
            });
        }

        let table = SqlStatement::table(tokens)?;
        let columns = table
            .columns()
            .filter(|columns| !has_placeholder(columns))?;
        let kind = complete_options(&table).and_then(|options| TableKind::new(&options, columns));
        Some(KnownTable {
            column_count: stored_column_count(columns),
            sink: kind.as_ref().and_then(TableKind::sink),
            rows: kind.as_ref().and_then(TableKind::rows),
        })
    }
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

/// What decides whether a table gives or takes updates.
struct TableKind<'a> {
    connector: &'a str,
    /// Empty for a connector without formats.
    format: &'a str,
    has_primary_key: bool,
    has_limiting_option: bool,
}

impl<'a> TableKind<'a> {
    fn new(options: &[TableOption<'a>], columns: &[SqlToken<'_>]) -> Option<Self> {
        let value_of = |keys: &[&str]| {
            let option = options.iter().rfind(|option| keys.contains(&option.key))?;
            Some(option.value)
        };
        let is_limiting = |option: &TableOption<'_>| contains_any(option.key, &LIMITING_OPTIONS);

        Some(Self {
            connector: value_of(&["connector"])?,
            format: value_of(&["format", "value.format"]).unwrap_or(""),
            has_primary_key: has_primary_key(columns),
            has_limiting_option: options.iter().any(is_limiting),
        })
    }

    fn rows(&self) -> Option<Rows> {
        let updated = Rows::Updated(UpdateCause::Source);
        match self.connector {
            _ if self.has_limiting_option => None,
            "kafka" if FORMATS_WITH_UPDATES.contains(&self.format) => Some(updated),
            "mysql-cdc" | "postgres-cdc" | "upsert-kafka" => Some(updated),
            // Flink can drop a `GROUP BY` of the primary key.
            _ if self.has_primary_key => None,
            "kafka" if FORMATS_WITHOUT_UPDATES.contains(&self.format) => Some(Rows::Endless),
            "datagen" => Some(Rows::Endless),
            _ => None,
        }
    }

    fn sink(&self) -> Option<Sink> {
        let has_plain_rows = FORMATS_WITHOUT_UPDATES.contains(&self.format);
        let appending = match self.connector {
            "jdbc" | "upsert-kafka" if self.has_primary_key => return Some(Sink::Keyed),
            "jdbc" => AppendingSink::JdbcWithoutKey,
            "filesystem" if has_plain_rows || self.format == "parquet" => AppendingSink::Files,
            // MA044 reports a primary key beside such a format.
            "kafka" if has_plain_rows && !self.has_primary_key => AppendingSink::Kafka,
            _ => return None,
        };
        Some(Sink::Appending(appending))
    }
}
