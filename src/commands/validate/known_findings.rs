//! A file with values can belong to several releases. Each finding in it is reported once.

use crate::config::Span;
use crate::report::{Diagnostic, File, Report};
use std::collections::HashSet;

/// The findings that were already reported for a release.
#[derive(Default)]
pub(super) struct KnownFindings(HashSet<KnownFinding>);

#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct KnownFinding {
    rule: &'static str,
    file: String,
    span: Option<Span>,
    message: String,
}

/// A finding that several releases can share.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct ReleaseFinding {
    pub(super) known: KnownFinding,
    /// Each release can have another `fail-on`.
    pub(super) fails: bool,
}

impl KnownFinding {
    pub(super) fn of(finding: &Diagnostic, files: &[File]) -> Option<Self> {
        let (file, span) = finding.site.in_file()?;
        Some(Self {
            rule: finding.rule,
            file: files[file].source.name.clone(),
            span,
            message: finding.message.to_string(),
        })
    }
}

impl KnownFindings {
    /// Removes known findings, and remembers the others.
    pub(super) fn remove_from(&mut self, report: &mut Report) {
        let files = &report.files;
        report.diagnostics.retain(|finding| {
            KnownFinding::of(finding, files).is_none_or(|known| self.0.insert(known))
        });
    }
}
