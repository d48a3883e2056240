//! Corrects the findings of a template, whose lines Flink never gets all at once.

use super::less_costly::make_info;
use super::subject::Subject;
use crate::config::Span;
use crate::config::template_branches::{Branches, jinja_comments};
use crate::report::{Diagnostic, Severity};

/// The rule that says that a later line wins.
const LAST_LINE_WINS: &str = "CF003";

/// The findings of these other rules need both their own line and the related ones.
const ABOUT_TWO_LINES: [&str; 7] = [
    "CF009", "HA001", "HA018", "KY007", "RS004", "RS005", "SE001",
];

/// The rules that take a comment of Jinja for an option or a value.
const ABOUT_SYNTAX: [&str; 3] = ["CF001", "CF005", "KY004"];

pub(super) fn silence(subject: &Subject<'_>, findings: &mut Vec<Diagnostic>) {
    if subject.is_embedded || findings.is_empty() {
        return;
    }

    soften_comments(&subject.source.text, findings);
    let Some(branches) = Branches::read(&subject.source.text) else {
        return;
    };

    findings.retain(|finding| !needs_other_branch(&branches, finding));
    // fctl has checked all branches as one file, so it cannot know what an edit does to each result.
    for fix in findings.iter_mut().filter_map(|f| f.fix.as_mut()) {
        fix.safe = false;
    }
}

/// True if a finding compares its line with one that a result of the template may not have.
fn needs_other_branch(branches: &Branches, finding: &Diagnostic) -> bool {
    let Some(own) = finding.site.span() else {
        return false;
    };

    let mut others = related_places(finding);
    match finding.rule {
        LAST_LINE_WINS => others.any(|other| !branches.implies(own.start, other.start)),
        rule if ABOUT_TWO_LINES.contains(&rule) => {
            others.any(|other| branches.exclude_each_other(own.start, other.start))
        }
        _ => false,
    }
}

fn soften_comments(text: &str, findings: &mut [Diagnostic]) {
    let comments = std::cell::LazyCell::new(|| jinja_comments(text));
    let touches_comment = |place: Span| {
        let next = comments.partition_point(|comment| comment.end <= place.start);
        comments.get(next).is_some_and(|own| own.start < place.end)
    };

    for finding in findings {
        if finding.severity != Severity::Info
            && ABOUT_SYNTAX.contains(&finding.rule)
            && finding.site.span().is_some_and(touches_comment)
            && related_places(finding).all(touches_comment)
        {
            make_info(finding, "Jinja removes the comment `{# ... #}`");
            finding.fix = None;
        }
    }
}

fn related_places(finding: &Diagnostic) -> impl Iterator<Item = Span> {
    finding.related.iter().filter_map(|label| label.site.span())
}
