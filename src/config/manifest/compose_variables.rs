//! Finds variables that Docker Compose refuses for the way in which they are written.

use super::compose_fault::Refusal;
use super::workload::list;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

/// The first entry of `environment` with a blank behind its name: `- NAME = value`.
pub(super) fn blank_behind_name(services: Part<'_>) -> Option<(Refusal, Span)> {
    let services = services.pairs().take(200);
    let mut entries = services.flat_map(|(_, service)| list(service, "environment"));
    let entry = entries.find(|entry| {
        let assignment = entry.text().and_then(|text| text.split_once('='));
        assignment.is_some_and(|(name, _)| name.ends_with([' ', '\t']))
    })?;
    Some((Refusal::BlankBehindName, entry.span()))
}

/// The first variable in a value that has a syntax of Spring or of a shell: `${PORT:8081}`, `${NAME%.jar}`.
///
/// Docker Compose also refuses `${project.version}`, but another program usually replaces that first.
pub(super) fn foreign_syntax(value: Part<'_>) -> Option<(Refusal, Span)> {
    let text = value.text().filter(|text| text.contains("${"))?;
    let unescaped = text.replace("$$", "");
    let variables = unescaped
        .split('}')
        .filter_map(|part| part.split_once("${"));

    let mut names = variables.filter_map(|(_, variable)| {
        let end = variable.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
        let (name, rest) = variable.split_at(end);
        let is_foreign = match rest.strip_prefix(':') {
            Some(behind_colon) => !behind_colon.starts_with(['-', '+', '?']),
            None => rest.starts_with(['#', '%', '/', '[']),
        };
        // Other programs have prefixes such as `${env:NAME}`, and a password can have `${` by chance.
        let is_usual_name = name.len() > 2 && !name.contains(|c: char| c.is_ascii_lowercase());
        (is_foreign && is_usual_name).then_some(name)
    });
    let name = names.next()?.to_owned();
    Some((Refusal::ForeignSyntax { name }, value.span()))
}
