//! Recognises the parts of a statement that a program or a template replaces before Flink gets it.

use super::tokens::SqlToken;
use crate::config::placeholder::may_be_filled_in;

/// True if a key or the name of a format reaches Flink as it is written. Scripts also replace words
/// such as `FORMAT`.
pub(super) fn is_literal(name: &str) -> bool {
    !may_be_filled_in(name) && name.contains(char::is_lowercase)
}

/// True for a token outside of quotes that stands for further text, such as `{columns}` or `...`.
pub(super) fn is_placeholder(token: SqlToken<'_>) -> bool {
    token.text.starts_with(['"', '#', '$', '%', '.', '@', '{']) || token.text.contains("__")
}

/// True if the tokens of a query or a list have such a token. A single dot joins two names.
pub(super) fn has_placeholder(tokens: &[SqlToken<'_>]) -> bool {
    tokens
        .iter()
        .any(|token| is_placeholder(*token) && !token.is("."))
        || tokens
            .windows(2)
            .any(|pair| pair[0].is(".") && pair[1].is("."))
}

/// True for a token with which a template begins a condition or a loop.
pub(super) fn is_template_action(token: SqlToken<'_>) -> bool {
    token.text.starts_with("{%") || token.text.starts_with("{{-")
}
