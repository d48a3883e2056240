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
    let from_each_token = parts
        .iter()
        .flat_map(|part| (0..part.len()).map(|start| &part[start..]));
    from_each_token.filter_map(read_statement).collect()
}

/// Reads the statement with which the tokens begin.
fn read_statement<'a>(tokens: &[SqlToken<'a>]) -> Option<SetStatement<'a>> {
    let [word, key, sign, rest @ ..] = tokens else {
        return None;
    };
    if !word.is("set") || !sign.is("=") {
        return None;
    }

    // The SQL client trims the value.
    let is_whole_value = rest.get(1).is_none_or(|next| next.is("; set"));
    let value = rest.first().filter(|_| is_whole_value);
    let content = value.and_then(SqlToken::string_content).map(str::trim);
    Some(SetStatement {
        option: JobOption::new(key.string_content()?, content, key.place)?,
        harmless_places: [word.place, key.place, sign.place],
    })
}
