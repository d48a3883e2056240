//! Runs the rules on one file, and then the steps that need all of their findings.

use super::findings::{self, Findings};
use super::rule::{Check, Rule};
use super::selection::Selection;
use super::subject::Subject;
use super::weaken;
use crate::report::Diagnostic;

/// Runs every selected rule on one file. The findings are in the order of the file.
pub fn run(
    rules: &[&'static Rule],
    subject: &Subject<'_>,
    selection: &Selection,
) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    for rule in rules.iter().filter(|rule| selection.takes(rule)) {
        if let Check::Config(check) = rule.check {
            check(
                subject,
                &mut Findings::new(rule.id, rule.name, subject, &mut diagnostics),
            );
        }
    }

    findings::adapt_to_missing_files(subject.target.completeness, &mut diagnostics);
    super::emptied_block::complete_help(subject, &mut diagnostics);
    weaken::remove_or_soften(subject, &mut diagnostics);
    for rule in rules {
        if let Check::Findings(check) = rule.check {
            check(
                subject,
                rules,
                &|rule| selection.takes(rule),
                &mut diagnostics,
            );
        }
    }

    weaken::remove_replaced(subject, &mut diagnostics);
    findings::keep_worst(&mut diagnostics);
    findings::sort_by_place(&mut diagnostics);
    diagnostics
}
