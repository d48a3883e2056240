//! Decides which findings the ignore comments of a file hide.

use crate::config::ignore_comments::IgnoreComments;
use crate::report::{Diagnostic, FileId};

/// True if a comment of this file ignores the finding.
pub fn is_ignored(comments: &IgnoreComments, file: FileId, finding: &Diagnostic) -> bool {
    let mut places = finding.places_for_comments();
    let Some((_, span)) = places.find(|(own_file, _)| *own_file == file) else {
        return false;
    };
    if [finding.rule, finding.name]
        .iter()
        .any(|rule| comments.ignores_in_file(rule))
    {
        return true;
    }

    let comments_here = span.map_or(&[][..], |span| comments.at(span.start));
    let mut words = comments_here.iter().flat_map(|comment| &comment.rules);
    words.any(|word| is_for_rule(word, finding))
}

/// True if the word is the id or the name of the finding's rule.
pub(super) fn is_for_rule(word: &str, finding: &Diagnostic) -> bool {
    word.eq_ignore_ascii_case(finding.rule) || word.eq_ignore_ascii_case(finding.name)
}
