//! The steps that remove or soften findings after all rules have checked a file.

use super::subject::Subject;
use super::{
    cf007_nested_block, cf019_unread_values, cf022_comments, cf023_nested_key, explained,
    ky019_doubtful_flink_version, less_costly, old_files, template_lines, unread_options,
};
use crate::report::Diagnostic;

/// Removes the findings that another finding explains, and softens those that cost less in this file.
pub(super) fn remove_or_soften(subject: &Subject<'_>, findings: &mut Vec<Diagnostic>) {
    template_lines::silence(subject, findings);
    ky019_doubtful_flink_version::silence(subject, findings);
    cf007_nested_block::silence(subject.config, findings);
    cf019_unread_values::silence(subject, findings);
    cf022_comments::explain_refused_values(subject, findings);
    cf023_nested_key::soften_dropped_values(subject, findings);
    explained::silence(subject, findings);
    unread_options::silence(subject, findings);
    old_files::silence(subject, findings);
    less_costly::soften(subject, findings);
}

/// Removes the findings about values that kustomize replaces. A secret is published all the same.
pub(super) fn remove_replaced(subject: &Subject<'_>, findings: &mut Vec<Diagnostic>) {
    if !subject.source.is_rendered() {
        findings.retain(|finding| {
            finding.rule == less_costly::SECRET
                || !finding
                    .site
                    .span()
                    .is_some_and(|place| subject.is_replaced(place))
        });
    }
}
