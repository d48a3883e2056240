//! Documents that may contain a configuration, and cannot be read.

use super::container_fault::{ContainerFault, FaultKind};
use crate::config::source::{Span, line_spans};
use crate::config::yaml::document::ABOVE_LIMITS;

/// Why a document could not be read that may contain a configuration.
#[derive(Debug)]
pub struct Failure {
    pub reason: String,
    /// The fault of a document that another program refuses, too.
    pub(super) fault: Option<ContainerFault>,
}

/// The reason for a document that begins with an [`indented_marker`].
pub(super) const INDENTED_MARKER: &str =
    "`---` has blanks in front of it, and starts no document; remove the blanks";

impl Failure {
    /// A template, which another program turns into a configuration.
    pub(super) fn of_template(reason: &str) -> Self {
        Self {
            reason: reason.to_owned(),
            fault: None,
        }
    }

    /// `document` is not valid YAML, for a reason and at a place of the whole file. `line` is the line
    /// of the place.
    pub(super) fn of_yaml(document: &str, reason: String, place: usize, line: usize) -> Self {
        let refusing_program = owner(document).filter(|_| reason != ABOVE_LIMITS);
        Self {
            reason: format!("line {line} is not valid YAML: {reason}"),
            fault: refusing_program.map(|program| {
                let kind = FaultKind::InvalidYaml { program, reason };
                ContainerFault::new(kind, Span::new(place, place))
            }),
        }
    }
}

/// The place of a `---` with blanks in front of it, if the document begins with one. YAML reads it as a
/// text, not as the start of a document.
pub(super) fn indented_marker(document: &str) -> Option<usize> {
    let text = document.trim_start();
    let start = document.len() - text.len();
    let is_marker = text.lines().next()?.trim_end() == "---";
    (is_marker && document[..start].ends_with([' ', '\t'])).then_some(start)
}

/// The program that reads a document, and refuses it if it is not valid YAML. `None` if that is not
/// known, as for the values of a chart.
pub(super) fn owner(document: &str) -> Option<&'static str> {
    let has_key = |key: &str| {
        let mut lines = document.lines();
        lines.any(|line| {
            line.strip_prefix(key)
                .is_some_and(|rest| rest.starts_with(':'))
        })
    };
    if has_key("apiVersion") && has_key("kind") {
        Some("kubectl")
    } else if has_key("services") {
        Some("Docker Compose")
    } else {
        None
    }
}

/// The places of the values that can be secrets in a text that is no YAML: those of variables, and all in a
/// file with a Secret. The report masks the values of sensitive keys by itself.
pub(super) fn possible_secrets(text: &str) -> impl Iterator<Item = Span> {
    let is_secret_kind = |line: &str| line.contains("kind:") && line.contains("Secret");
    let has_secret = text.lines().any(is_secret_kind);
    // The column of `value:`, while the following lines can belong to that value.
    let mut value_column = None;

    line_spans(text).filter_map(move |place| {
        let line = &text[place.start..place.end];
        let indentation = line.len() - line.trim_start().len();
        let is_blank = indentation == line.len();
        if value_column.is_some_and(|column| is_blank || indentation > column) {
            return (!is_blank).then(|| Span::new(place.start + indentation, place.end));
        }

        value_column = line.find("value:");
        let start = match value_column {
            Some(at) => at + "value:".len(),
            None if has_secret && line.starts_with([' ', '\t']) => {
                line.find(": ").map_or(0, |at| at + 1)
            }
            None => return None,
        };
        let value = line[start..].trim_start();
        // A key that opens a map has no secret, and neither has an action that only names a value.
        let is_written = !value.is_empty() && !value.ends_with(':') && !is_action(value);
        is_written.then(|| Span::new(place.end - value.len(), place.end))
    })
}

/// True for `{{ .Values.name }}`, but not for `{{ "text" | b64enc }}`.
fn is_action(value: &str) -> bool {
    let has_only_names = value
        .strip_prefix("{{")
        .is_some_and(|rest| rest.contains("include \"") || !rest.contains('"'));
    has_only_names && value.trim_end().ends_with("}}")
}
