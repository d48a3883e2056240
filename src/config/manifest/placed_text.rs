//! A text in a document, and where it stands.

use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// Stands for a text that Helm fills in. The rules take it for a placeholder.
pub(super) const UNKNOWN_TEXT: &str = "{{ }}";

/// The text of a scalar with its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlacedText {
    pub text: String,
    pub span: Span,
}

impl PlacedText {
    /// `None` for a map or a list.
    pub(super) fn of(part: Part<'_>) -> Option<Self> {
        Some(Self {
            text: part.text()?.to_owned(),
            span: part.span(),
        })
    }

    /// The text of a field. `{{ x }}` without quotes, which YAML reads as a map in a map, is a text
    /// that Helm fills in.
    pub(super) fn of_field(part: Part<'_>) -> Option<Self> {
        if part.is_expression() {
            return Some(Self {
                text: UNKNOWN_TEXT.to_owned(),
                span: part.span(),
            });
        }
        Self::of(part)
    }
}
