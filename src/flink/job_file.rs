//! Checks a file with a job, in Python or in SQL.

use super::job_options::{JobOption, KEY_BEGINNINGS, option_faults};
pub use super::sql::QueryText;
use super::sql::{
    SqlToken, flink_statements, iceberg_faults, insert_beginnings, insert_faults,
    partition_functions, partition_words, public_passwords, set_statements, syntax_faults,
    table_faults, tokens, unread_table,
};
use super::{Version, pyflink};
use crate::config::Span;
use crate::config::manifest::{ContainerFault, FaultKind, SqlFault, merge_same};
use std::collections::HashSet;

/// The keys that say which kind of table or catalog a statement creates.
const KIND_KEYS: [&str; 2] = ["'connector'", "'type'"];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum JobLanguage {
    Python,
    Sql,
}

impl JobLanguage {
    pub fn of_name(file_name: &str) -> Option<Self> {
        match file_name.rsplit_once('.')? {
            (_, "py") => Some(Self::Python),
            (_, "sql") => Some(Self::Sql),
            _ => None,
        }
    }

    /// `None` unless the file imports PyFlink, or has a table, a catalog or an option for Flink.
    pub fn of_job(file_name: &str, text: &[u8]) -> Option<Self> {
        Self::of_name(file_name).filter(|language| match language {
            Self::Python => contains(text, "from pyflink") || contains(text, "import pyflink"),
            Self::Sql => {
                let content = String::from_utf8_lossy(text);
                let parts = language.sql_parts(&content);
                !flink_statements(&parts).is_empty() || !set_statements(&parts).is_empty()
            }
        })
    }

    /// A fault must hold in all `versions`. These are empty for a version that fctl does not know.
    pub fn find_faults(self, text: &str, versions: &[Version]) -> Vec<ContainerFault> {
        let parts = self.sql_parts(text);
        let statements = flink_statements(&parts);
        let mut options = self.options_in_code(text);
        options.extend(
            set_statements(&parts)
                .iter()
                .map(|statement| statement.option),
        );

        let of_python = match self {
            Self::Python => pyflink::find_faults(text, versions),
            Self::Sql => Vec::new(),
        };

        let mut of_syntax = syntax_faults(&statements, versions);
        of_syntax.extend(unread_table(text, &parts).map(|place| (place, SqlFault::UnreadTable)));
        if !versions.is_empty() {
            let places = partition_functions(&parts).into_iter();
            of_syntax.extend(places.map(|place| (place, SqlFault::PartitionFunction)));
        }
        // A file with only `SET` has no other place for the info about an unknown version.
        if self == Self::Sql && versions.is_empty() && statements.is_empty() {
            let first = options.first();
            of_syntax.extend(first.map(|option| (option.place, SqlFault::UnknownVersion)));
        }

        let of_tables = table_faults(text, &parts, &statements, versions);
        // A missing comma also changes the number of columns.
        let lacks_comma = of_syntax
            .iter()
            .any(|(_, fault)| *fault == SqlFault::MissingComma);
        let of_inserts = if lacks_comma {
            Vec::new()
        } else {
            insert_faults(text, &parts, versions)
        };

        let faults = [
            with_kind(of_python, FaultKind::Python),
            with_kind(of_syntax, FaultKind::Sql),
            with_kind(of_tables, FaultKind::Table),
            with_kind(of_inserts, FaultKind::Insert),
            with_kind(iceberg_faults(&statements), FaultKind::Catalog),
            with_kind(option_faults(&options, versions), FaultKind::JobOption),
            with_kind(public_passwords(&statements), FaultKind::SecretVariable),
        ];
        merge_same(faults.concat())
    }

    /// The sorted places that a report hides. Of SQL, it shows only the names and signs in the
    /// statements for Flink.
    pub fn possible_secrets(self, text: &str, query_text: QueryText) -> Vec<Span> {
        let parts = self.sql_parts(text);
        let mut harmless: Vec<Span> = flink_statements(&parts)
            .iter()
            .flat_map(|statement| statement.harmless_places(text, query_text))
            .collect();
        if matches!(query_text, QueryText::Aliases) {
            let of_sql = set_statements(&parts).into_iter();
            harmless.extend(of_sql.flat_map(|statement| statement.harmless_places));
            harmless.extend(self.options_in_code(text).iter().map(|option| option.place));
            harmless.extend(insert_beginnings(&parts));
            harmless.extend(partition_words(&parts));
        }
        harmless.sort_unstable();
        harmless.dedup();

        let hidden = match self {
            Self::Python => pyflink::possible_secrets(text),
            Self::Sql => vec![Span::new(0, text.len())],
        };
        subtract(hidden, harmless)
            .into_iter()
            .filter_map(|place| trimmed(text, place))
            .collect()
    }

    /// The names of the tables that fctl checks.
    pub fn table_names(self, text: &str) -> HashSet<&str> {
        let statements = flink_statements(&self.sql_parts(text));
        statements
            .iter()
            .filter_map(|table| table.table_name())
            .collect()
    }

    /// The options that the job sets outside of SQL.
    fn options_in_code(self, text: &str) -> Vec<JobOption<'_>> {
        match self {
            Self::Python => pyflink::set_options(text),
            Self::Sql => Vec::new(),
        }
    }

    fn sql_parts(self, text: &str) -> Vec<Vec<SqlToken<'_>>> {
        let places = match self {
            _ if !may_have_sql(text.as_bytes()) => Vec::new(),
            Self::Python => pyflink::string_contents(text),
            Self::Sql => vec![Span::new(0, text.len())],
        };
        places
            .into_iter()
            .map(|place| tokens(text, place))
            .collect()
    }
}

fn contains(text: &[u8], words: &str) -> bool {
    memchr::memmem::find(text, words.as_bytes()).is_some()
}

/// False if a file has nothing that fctl checks. That is much faster than splitting it into tokens.
fn may_have_sql(text: &[u8]) -> bool {
    let has_key = |start: &&str| contains(text, &format!("'{start}"));
    KIND_KEYS.iter().any(|words| contains(text, words)) || KEY_BEGINNINGS.iter().any(has_key)
}

fn with_kind<T>(faults: Vec<(Span, T)>, kind: fn(T) -> FaultKind) -> Vec<ContainerFault> {
    let all = faults.into_iter();
    all.map(|(place, fault)| ContainerFault::new(kind(fault), place))
        .collect()
}

/// Both lists are sorted, and each hole is in one of the places.
fn subtract(places: Vec<Span>, holes: Vec<Span>) -> Vec<Span> {
    let mut holes = holes.into_iter().peekable();
    let mut rests = Vec::new();
    for mut place in places {
        while let Some(hole) = holes.next_if(|hole| hole.end <= place.end) {
            rests.push(Span::new(place.start, hole.start));
            place.start = hole.end;
        }
        rests.push(place);
    }
    rests
}

/// A place without the spaces at its ends, and without the `;` of the statement before it.
/// `None` if it has nothing else.
fn trimmed(text: &str, place: Span) -> Option<Span> {
    let content = text
        .get(place.start..place.end)?
        .trim_start_matches(|c: char| c.is_whitespace() || c == ';');
    let start = place.end - content.len();
    (!content.is_empty()).then(|| Span::new(start, start + content.trim_end().len()))
}
