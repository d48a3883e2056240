//! Finds the statements `SET 'key' = 'value'`. Databases write their keys without quotes.

use super::tokens::SqlToken;
use crate::config::Span;
use crate::flink::job_options::JobOption;

pub(in crate::flink) struct SetStatement<'a> {
    pub(in crate::flink) option: JobOption<'a>,
    /// The places of `SET`, the key and `=`.
    pub(in crate::flink) harmless_places: [Span; 3],
}

/// `parts` are the tokens of each text with SQL.
pub(in crate::flink) fn set_statements<'a>(parts: &[Vec<SqlToken<'a>>]) -> Vec<SetStatement<'a>> {
    let statements = parts
        .iter()
        .flat_map(|part| part.split(|token| token.is(";")));
    statements.filter_map(read_statement).collect()
}

fn read_statement<'a>(tokens: &[SqlToken<'a>]) -> Option<SetStatement<'a>> {
    let [word, key, sign, rest @ ..] = tokens else {
        return None;
    };
    if !word.is("set") || !sign.is("=") {
        return None;
    }

    let value = match rest {
        [value] => value.string_content(),
        _ => None,
    };
    Some(SetStatement {
        option: JobOption::new(key.string_content()?, value, key.place)?,
        harmless_places: [word.place, key.place, sign.place],
    })
}
