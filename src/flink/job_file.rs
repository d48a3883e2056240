//! Checks a file with a job, in Python or in SQL.

pub use super::sql::QueryText;
use super::sql::{
    SqlStatement, SqlToken, flink_statements, public_passwords, syntax_faults, table_faults,
    tokens, unread_table,
};
use super::{Version, pyflink};
use crate::config::Span;
use crate::config::manifest::{ContainerFault, FaultKind, SqlFault, merge_same};

/// Each table of Flink SQL that fctl checks has this text.
const TABLE_OPTION: &str = "'connector'";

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

    /// `None` unless the file imports PyFlink, or creates a table with a connector of Flink.
    pub fn of_job(file_name: &str, text: &[u8]) -> Option<Self> {
        let has = |words: &str| memchr::memmem::find(text, words.as_bytes()).is_some();
        Self::of_name(file_name).filter(|language| match language {
            Self::Python => has("from pyflink") || has("import pyflink"),
            Self::Sql => {
                has(TABLE_OPTION)
                    && !language
                        .statements(&String::from_utf8_lossy(text))
                        .is_empty()
            }
        })
    }

    /// A fault must hold in all `versions`. These are empty for a version that fctl does not know.
    pub fn find_faults(self, text: &str, versions: &[Version]) -> Vec<ContainerFault> {
        let python = match self {
            Self::Python => pyflink::find_faults(text, versions),
            Self::Sql => Vec::new(),
        };
        let of_python = python
            .into_iter()
            .map(|(place, fault)| ContainerFault::new(FaultKind::Python(fault), place));

        let parts = self.sql_parts(text);
        let unread = unread_table(text, &parts).map(|place| (place, SqlFault::UnreadTable));
        let statements = flink_statements(&parts);
        let of_sql = syntax_faults(&statements, versions)
            .into_iter()
            .chain(unread)
            .map(|(place, fault)| ContainerFault::new(FaultKind::Sql(fault), place));
        let of_tables = table_faults(text, &parts, &statements, versions)
            .into_iter()
            .map(|(place, fault)| ContainerFault::new(FaultKind::Table(fault), place));
        let passwords = public_passwords(&statements)
            .into_iter()
            .map(|(place, secret)| ContainerFault::new(FaultKind::SecretVariable(secret), place));
        merge_same(
            of_python
                .chain(of_sql)
                .chain(of_tables)
                .chain(passwords)
                .collect(),
        )
    }

    /// The sorted places that a report hides. Of SQL, it shows only the names and signs in the
    /// statements for Flink.
    pub fn possible_secrets(self, text: &str, query_text: QueryText) -> Vec<Span> {
        let statements = self.statements(text);
        let mut harmless: Vec<Span> = statements
            .iter()
            .flat_map(|statement| statement.harmless_places(text, query_text))
            .collect();
        harmless.sort_unstable();

        let hidden = match self {
            Self::Python => pyflink::possible_secrets(text),
            Self::Sql => vec![Span::new(0, text.len())],
        };
        subtract(hidden, harmless)
            .into_iter()
            .filter_map(|place| trimmed(text, place))
            .collect()
    }

    fn statements(self, text: &str) -> Vec<SqlStatement<'_>> {
        flink_statements(&self.sql_parts(text))
    }

    fn sql_parts(self, text: &str) -> Vec<Vec<SqlToken<'_>>> {
        let places = match self {
            _ if !text.contains(TABLE_OPTION) => Vec::new(),
            Self::Python => pyflink::string_contents(text),
            Self::Sql => vec![Span::new(0, text.len())],
        };
        places
            .into_iter()
            .map(|place| tokens(text, place))
            .collect()
    }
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
