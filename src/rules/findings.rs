//! Collects the findings of rules about configuration files.

use super::keys::{STOP_JOBS_FIRST, locates_ha_data};
use super::subject::Subject;
use crate::advice::Advice;
use crate::config::manifest::ContainerFault;
use crate::config::{Entry, Origin, Span};
use crate::flink::target::Completeness;
use crate::report::{Diagnostic, FileId, FindingLocation, Fix, Label, Severity};

/// Collects the findings of one rule about one file.
#[derive(Debug)]
pub struct Findings<'a> {
    rule_id: &'static str,
    rule_name: &'static str,
    file: FileId,
    fixable: bool,
    out: &'a mut Vec<Diagnostic>,
    /// Findings about options that another file sets. They are reported there, and dropped here.
    of_other_files: Vec<Diagnostic>,
}

impl<'a> Findings<'a> {
    pub fn new(
        rule_id: &'static str,
        rule_name: &'static str,
        subject: &Subject<'_>,
        out: &'a mut Vec<Diagnostic>,
    ) -> Self {
        Self {
            rule_id,
            rule_name,
            file: subject.file,
            fixable: subject.fixable,
            out,
            of_other_files: Vec::new(),
        }
    }

    /// A finding at a span of the file.
    pub fn at(
        &mut self,
        severity: Severity,
        span: Span,
        message: impl Into<String>,
    ) -> Finding<'_> {
        self.add(severity, Some(span), message.into())
    }

    /// A finding at all places of a fault.
    pub fn fault(
        &mut self,
        severity: Severity,
        fault: &ContainerFault,
        message: impl Into<String>,
    ) -> Finding<'_> {
        let finding = self.at(severity, fault.place, message);
        finding.diagnostic.names_gap = fault.kind.is_gap();
        finding.also(fault.other_places.iter().copied(), "the same here")
    }

    /// A finding at the value of an entry. An entry from `-D` has no place in the file.
    pub fn value(
        &mut self,
        severity: Severity,
        entry: &Entry,
        message: impl Into<String>,
    ) -> Finding<'_> {
        let span = (!entry.value_span.is_empty()).then_some(entry.value_span);
        self.add_for(entry, severity, span, message.into())
    }

    /// A finding at a whole entry, key and value.
    pub fn entry(
        &mut self,
        severity: Severity,
        entry: &Entry,
        message: impl Into<String>,
    ) -> Finding<'_> {
        let span = Span::new(
            entry.key_span.start,
            entry.value_span.end.max(entry.key_span.end),
        );
        let place = (!span.is_empty()).then_some(span);
        self.add_for(entry, severity, place, message.into())
    }

    /// A finding in another file of the report.
    pub fn elsewhere(
        &mut self,
        severity: Severity,
        file: FileId,
        span: Span,
        message: impl Into<String>,
    ) -> Finding<'_> {
        let mut finding = self.add(severity, None, message.into());
        finding.fixable = false;
        finding.diagnostic.site = FindingLocation::File {
            file,
            span: Some(span),
        };
        finding
    }

    /// A finding about the file as a whole.
    pub fn file(&mut self, severity: Severity, message: impl Into<String>) -> Finding<'_> {
        self.add(severity, None, message.into())
    }

    fn add_for(
        &mut self,
        entry: &Entry,
        severity: Severity,
        span: Option<Span>,
        message: String,
    ) -> Finding<'_> {
        let mut diagnostic = self.diagnostic(severity, span, message);
        diagnostic.key = Some(entry.key.clone());
        if entry.origin == Origin::OtherFile {
            added(&mut self.of_other_files, diagnostic, false)
        } else {
            added(self.out, diagnostic, self.fixable)
        }
    }

    fn add(&mut self, severity: Severity, span: Option<Span>, message: String) -> Finding<'_> {
        let diagnostic = self.diagnostic(severity, span, message);
        added(self.out, diagnostic, self.fixable)
    }

    fn diagnostic(&self, severity: Severity, span: Option<Span>, message: String) -> Diagnostic {
        Diagnostic {
            rule: self.rule_id,
            name: self.rule_name,
            severity,
            message: message.into(),
            note: String::new(),
            site: FindingLocation::File {
                file: self.file,
                span,
            },
            key: None,
            rests_on_missing: false,
            names_gap: false,
            related: Vec::new(),
            help: None,
            fix: None,
        }
    }
}

/// Adds a finding to a list.
fn added(findings: &mut Vec<Diagnostic>, diagnostic: Diagnostic, fixable: bool) -> Finding<'_> {
    findings.push(diagnostic);
    let last = findings.len() - 1;
    Finding {
        diagnostic: &mut findings[last],
        fixable,
    }
}

/// Removes the findings that another file can make wrong. If only the chart can do so, errors and
/// warnings become infos that say it.
pub(super) fn adapt_to_missing_files(completeness: Completeness, findings: &mut Vec<Diagnostic>) {
    match completeness {
        Completeness::Complete => {}
        Completeness::Part => findings.retain(|finding| !finding.rests_on_missing),
        Completeness::WithoutChart => {
            findings.retain(|f| !f.rests_on_missing || f.severity > Severity::Info);
            let weak = findings.iter_mut().filter(|f| f.rests_on_missing);
            for finding in weak {
                finding.severity = Severity::Info;
                let message = &mut finding.message;
                let last_part = if message.effect.is_empty() {
                    &mut message.fact
                } else {
                    &mut message.effect
                };
                last_part.push_str(", unless the chart sets more");
            }
        }
    }
}

/// At most this many findings are kept for one file. Those of a file of 16 MB might not fit into
/// memory.
pub(super) const MOST: usize = 100_000;

/// Removes findings above [`MOST`]. The worst ones decide the exit code, and are kept.
pub(super) fn keep_worst(findings: &mut Vec<Diagnostic>) {
    if findings.len() > MOST {
        findings.sort_by_key(|finding| std::cmp::Reverse(finding.severity));
        findings.truncate(MOST);
    }
}

/// At most this many related places are shown for one finding.
pub(super) const MAX_RELATED: usize = 20;

/// The finding that was just added. Its methods add the optional parts.
#[derive(Debug)]
pub struct Finding<'a> {
    diagnostic: &'a mut Diagnostic,
    fixable: bool,
}

impl Finding<'_> {
    /// A short text that is shown right at the place.
    pub fn note(self, note: impl Into<String>) -> Self {
        self.diagnostic.note = note.into();
        self
    }

    pub fn help(self, help: impl Into<Advice>) -> Self {
        self.diagnostic.help = Some(help.into());
        self
    }

    /// The key of the option that the finding is about.
    pub fn key(self, key: impl Into<String>) -> Self {
        self.diagnostic.key = Some(key.into());
        self
    }

    /// Says that the finding is only right if no other file sets an option that is missing here.
    /// [`adapt_to_missing_files`] then removes or weakens it where other files are not known.
    pub fn rests_on_missing(self) -> Self {
        self.diagnostic.rests_on_missing = true;
        self
    }

    /// A further place in the same file.
    pub fn related(self, span: Span, note: impl Into<String>) -> Self {
        if let Some((file, _)) = self.diagnostic.site.in_file() {
            return self.elsewhere(file, span, note);
        }
        self
    }

    /// Further places in the same file with the same mistake, at most [`MAX_RELATED`].
    pub fn also(mut self, places: impl Iterator<Item = Span>, note: &str) -> Self {
        for span in places.take(MAX_RELATED) {
            self = self.related(span, note);
        }
        self
    }

    /// A further place in any file. An empty span is ignored.
    pub fn elsewhere(self, file: FileId, span: Span, note: impl Into<String>) -> Self {
        if !span.is_empty() {
            self.diagnostic.related.push(Label {
                site: FindingLocation::File {
                    file,
                    span: Some(span),
                },
                note: note.into(),
            });
        }
        self
    }

    /// An edit that fixes the mistake. It is ignored if offsets in the decoded text are not those
    /// of the file.
    pub fn fix(self, title: impl Into<String>, safe: bool, edits: Vec<(Span, String)>) -> Self {
        if self.fixable && !edits.is_empty() {
            self.diagnostic.fix = Some(Fix {
                title: title.into(),
                safe,
                edits,
            });
        }
        self
    }

    /// Names the options to which the advice gives another value. If the cluster would then look for
    /// its jobs in another place, the edit becomes unsafe, and the advice says how to keep the jobs.
    /// Call this after [`Self::help`] and [`Self::fix`].
    pub fn changes<'k>(
        self,
        subject: &Subject<'_>,
        keys: impl IntoIterator<Item = &'k str>,
    ) -> Self {
        if !keys.into_iter().any(|key| locates_ha_data(subject, key)) {
            return self;
        }

        if let Some(fix) = &mut self.diagnostic.fix {
            fix.safe = false;
        }
        if let Some(help) = &mut self.diagnostic.help {
            help.text = format!("{}; {STOP_JOBS_FIRST}", help.text);
        }
        self
    }
}

/// Sorts findings in the order of the file. At one place, the worst comes first.
pub(super) fn sort_by_place(findings: &mut [Diagnostic]) {
    findings.sort_by_key(|finding| {
        let start = finding.site.span().map(|span| span.start);
        (start, std::cmp::Reverse(finding.severity), finding.rule)
    });
}
