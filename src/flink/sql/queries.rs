//! Reads the parts of a simple query: its columns, its first source, and what follows that.

use super::placeholders::has_placeholder;
use super::tokens::{SqlToken, depths, list_entries, through_brackets};

/// These functions put rows into windows. `TUMBLE_START` and the like begin with their names.
const WINDOW_FUNCTIONS: [&str; 4] = ["cumulate", "hop", "session", "tumble"];

/// One `SELECT`, without `UNION`, `INTERSECT` or `EXCEPT`.
pub(super) struct Query<'t, 'a> {
    tokens: &'t [SqlToken<'a>],
    columns: &'t [SqlToken<'a>],
    pub(super) source: QuerySource<'t, 'a>,
    /// The tokens behind the first source: its alias, joins, `WHERE` and so on.
    clauses: &'t [SqlToken<'a>],
}

#[derive(Clone, Copy)]
pub(super) enum QuerySource<'t, 'a> {
    /// A table or a view, without a database in front of its name.
    Name(&'a str),
    Subquery(&'t [SqlToken<'a>]),
    Other,
}

impl<'t, 'a> Query<'t, 'a> {
    /// `None` for another query, and for one that a placeholder can change.
    pub(super) fn read(tokens: &'t [SqlToken<'a>]) -> Option<Self> {
        let (first, rest) = tokens.split_first()?;
        let outer = || {
            rest.iter()
                .zip(depths(rest))
                .map(|(token, depth)| (depth == 0).then_some(token))
        };
        let is_combined = outer()
            .flatten()
            .any(|token| token.is("except intersect select union"));
        if !first.is("select") || is_combined || has_placeholder(tokens) {
            return None;
        }

        let from = outer().position(|token| token.is_some_and(|token| token.is("from")))?;
        let (columns, behind_from) = (&rest[..from], &rest[from + 1..]);
        // This `FROM` belongs to `IS DISTINCT FROM`.
        if columns.last()?.is("distinct") {
            return None;
        }

        let (source, clauses) = match behind_from {
            [open, ..] if open.is("(") => {
                let subquery = through_brackets(behind_from)?;
                let inner = subquery.get(1..subquery.len() - 1)?;
                (QuerySource::Subquery(inner), &behind_from[subquery.len()..])
            }
            [_, next, ..] if next.is("( .") => (QuerySource::Other, behind_from),
            [name, clauses @ ..] => (QuerySource::Name(name.unquoted_name()), clauses),
            [] => return None,
        };
        Some(Self {
            tokens,
            columns,
            source,
            clauses,
        })
    }

    /// `None` if a column is `*`.
    pub(super) fn column_count(&self) -> Option<usize> {
        let entries = list_entries(self.columns);
        let is_one_column =
            |entry: &&[SqlToken<'_>]| entry.last().is_some_and(|last| !last.is("*"));
        entries.iter().all(is_one_column).then_some(entries.len())
    }

    /// True if windows, ranks or patterns can turn updates into final rows.
    pub(super) fn may_have_final_rows(&self) -> bool {
        let opens_window = |pair: &[SqlToken<'_>]| {
            let mut functions = WINDOW_FUNCTIONS.iter();
            let beginning = pair[0].text.split('_').next().unwrap_or("");
            pair[1].is("(") && functions.any(|name| name.eq_ignore_ascii_case(beginning))
        };
        let mut words = self.tokens.iter().map(SqlToken::unquoted_name);

        self.tokens.windows(2).any(opens_window)
            || self
                .tokens
                .iter()
                .any(|token| token.is("match_recognize over"))
            || self.has_clause("join ,") && words.any(|word| word == "window_start")
    }

    /// True for a query such as `SELECT a, COUNT(*) FROM t GROUP BY a`.
    pub(super) fn aggregates_groups(&self) -> bool {
        let is_aggregate =
            |pair: &[SqlToken<'_>]| pair[0].is("avg count max min sum") && pair[1].is("(");
        // Python can join the query with a text that has the rest of `GROUP BY`.
        let is_complete = self.clauses.last().is_some_and(|last| !last.is(", by"));

        self.has_clause("group")
            && is_complete
            && self.columns.windows(2).any(is_aggregate)
            && !self.columns.iter().any(|token| token.is("select"))
    }

    /// True if each row of the source gives at most one row, whatever the other rows are.
    pub(super) fn maps_single_rows(&self) -> bool {
        let is_call = |token: &SqlToken<'_>| token.is("avg count distinct max min select sum");
        !self.has_clause(", fetch group having join limit order")
            && !self.columns.iter().any(is_call)
    }

    /// True if one of the words stands behind the source, outside of brackets.
    fn has_clause(&self, words: &str) -> bool {
        let mut tokens = self.clauses.iter().zip(depths(self.clauses));
        tokens.any(|(token, depth)| depth == 0 && token.is(words))
    }
}
