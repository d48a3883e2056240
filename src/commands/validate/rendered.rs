//! The findings in what a chart renders.

use crate::config::Source;
use crate::config::helm::render::UNKNOWN_VALUE;
use crate::report::{Diagnostic, File};
use crate::rules;

/// Removes the findings about values that users have to set, or that the project replaces. Their
/// places are still those of the rendered text.
pub(super) fn remove_uncertain(source: &Source, findings: &mut Vec<Diagnostic>) {
    findings.retain(|finding| {
        let line = finding.site.span().map(|span| source.line_at(span.start));
        let is_uncertain_line = line.is_some_and(|line| {
            source.slice(line).contains(UNKNOWN_VALUE) || source.has_replaced_value(line)
        });
        !is_uncertain_line && !finding.message.to_string().contains(UNKNOWN_VALUE)
    });
}

/// Applies the ignore comments that did not reach the rendered text, such as those in the values.
pub(super) fn remove_ignored(files: &[File], findings: &mut Vec<Diagnostic>) {
    findings.retain(|finding| {
        let mut places = finding.places_for_comments();
        !places.any(|(file, _)| rules::is_ignored(files[file].comments(), file, finding))
    });
}
