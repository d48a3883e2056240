//! A chart is rendered once more for each file with values. The report only gets the errors and
//! warnings that neither the default values nor that file alone show.

use crate::config::manifest::file_name;
use crate::report::{Diagnostic, File, Report, Severity};
use std::collections::HashSet;

/// The lines that have an error or a warning, each with its rule.
#[derive(Default)]
pub(super) struct ReportedLines(HashSet<RuleInLine>);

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

impl ReportedLines {
    pub(super) fn add(&mut self, findings: &[Diagnostic], files: &[File]) {
        let serious = findings
            .iter()
            .filter(|finding| finding.severity > Severity::Info);
        self.0
            .extend(serious.filter_map(|finding| RuleInLine::of(finding, files)));
    }

    /// Keeps the errors and warnings of a release that are new.
    pub(super) fn keep_new(&self, report: &mut Report) {
        report.diagnostics.retain(|finding| {
            let place = RuleInLine::of(finding, &report.files);
            finding.severity > Severity::Info && place.is_none_or(|place| !self.0.contains(&place))
        });
    }
}

/// Says with which values a finding in another file of the chart appears.
pub(super) fn name_values(values_file: &str, report: &mut Report) {
    for finding in &mut report.diagnostics {
        let place = RuleInLine::of(finding, &report.files);
        if place.is_none_or(|place| place.file != values_file) {
            let start = format!("with {}, ", short_name(values_file));
            finding.message.fact.insert_str(0, &start);
        }
    }
}

/// `prod/values.yaml` for `deploy/prod/values.yaml`. A baseline must not depend on the directory in
/// which fctl runs, so a name such as `values-prod.yaml` stands alone.
pub(super) fn short_name(values_file: &str) -> String {
    let name = file_name(values_file);
    let directory = values_file
        .rsplit('/')
        .nth(1)
        .filter(|_| name == "values.yaml");
    directory.map_or_else(
        || name.to_owned(),
        |directory| format!("{directory}/{name}"),
    )
}
