//! The findings that files have when each is checked alone. A release does not repeat them.

use crate::report::{Diagnostic, File, Severity};
use std::collections::HashSet;

#[derive(Default)]
pub(super) struct ReportedAlone {
    lines: HashSet<RuleInLine>,
    /// The rule, option and file of each finding that can stand at a ConfigMap or at its pods.
    movable: HashSet<(&'static str, Option<String>, String)>,
}

#[derive(PartialEq, Eq, Hash)]
struct RuleInLine {
    rule: &'static str,
    file: String,
    line: Option<usize>,
}

impl RuleInLine {
    fn of(finding: &Diagnostic, files: &[File]) -> Option<Self> {
        let (index, span) = finding.site.in_file()?;
        let source = &files[index].source;
        Some(Self {
            rule: finding.rule,
            file: source.name.clone(),
            line: span.map(|span| source.position(span.start).line),
        })
    }
}

impl ReportedAlone {
    /// `is_one_object` is true for a FlinkDeployment, which has its options and its pods in one
    /// place.
    pub(super) fn add(&mut self, finding: &Diagnostic, files: &[File], is_one_object: bool) {
        if finding.severity == Severity::Info {
            return;
        }

        let place = RuleInLine::of(finding, files);
        if !is_one_object || finding.site.span().is_none() {
            let file = place.as_ref().map(|place| place.file.clone());
            self.movable
                .insert((finding.rule, finding.key.clone(), file.unwrap_or_default()));
        }
        self.lines.extend(place);
    }

    pub(super) fn has_line_of(&self, finding: &Diagnostic, files: &[File]) -> bool {
        RuleInLine::of(finding, files).is_some_and(|place| self.lines.contains(&place))
    }

    /// True if a finding of a built overlay is probably one of these at another place. If it stands
    /// in a `patch`, no other file alone can have shown it.
    pub(super) fn has_moved(&self, finding: &Diagnostic, patch: Option<&str>) -> bool {
        self.movable.iter().any(|(rule, key, file)| {
            patch.is_none_or(|patch| patch == file)
                && *rule == finding.rule
                && (*key == finding.key || key.is_none() || finding.key.is_none())
        })
    }
}
