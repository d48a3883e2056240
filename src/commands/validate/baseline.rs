//! `--baseline`: known findings, which the report leaves out.

use crate::advice::Advice;
use crate::config::{Source, decode};
use crate::error::Error;
use crate::io;
use crate::io::files::write::{FileUse, write};
use crate::report::{Diagnostic, Report, fingerprint, mask_and_escape};
use std::collections::{BTreeMap, HashSet};
use std::path::Path;

/// The first line of the file, with the number of the format.
const HEADER: &str = "# fctl baseline 1";

/// Ends the line of a finding in a rendered chart.
const RENDERED: &str = " (rendered)";

/// For the fingerprint of each known finding, its rule, file and key.
#[derive(Debug, Default)]
pub(super) struct Baseline(BTreeMap<String, String>);

/// The fingerprint of a line, and its finding. `None` if the line has no fingerprint, for example
/// after a merge conflict. An editor may have replaced the tab between the two by blanks.
fn read_finding(line: &str) -> Option<(&str, &str)> {
    let (fingerprint, finding) = line.split_once(['\t', ' '])?;
    let is_fingerprint = fingerprint.chars().all(|c| c.is_ascii_hexdigit());
    (is_fingerprint && !fingerprint.is_empty()).then(|| (fingerprint, finding.trim_start()))
}

/// `KY004 conf/config.yaml rest.port`
fn finding_text(finding: &Diagnostic, file: &str) -> String {
    let key = finding.key.as_deref().unwrap_or("");
    let text = mask_and_escape(&format!("{} {file} {key}", finding.rule));
    text.trim_end().to_owned()
}

impl Baseline {
    /// Reads a file of [`Self::write`].
    ///
    /// # Errors
    /// Fails if the file cannot be read, or has a format that this fctl does not know.
    pub(super) fn read(path: &str) -> Result<Self, Error> {
        let bytes = io::read_file(Path::new(path))?;
        let text =
            decode::decode_own(&bytes).map_err(|(reason, help)| Error::path(path, reason, help))?;
        let trimmed = text.split(['\n', '\r']).map(str::trim);
        let mut lines = trimmed.filter(|line| !line.is_empty());

        let header = lines.next().unwrap_or_default();
        if header != HEADER {
            let reason = if header.starts_with("# fctl baseline ") {
                "this baseline was written by a newer fctl"
            } else {
                "this is not a baseline of fctl"
            };
            let help = Advice::run(
                "to write a new baseline to another file",
                "fctl validate --baseline FILE --update-baseline PATH",
            );
            return Err(Error::path(path, reason, help));
        }

        let mut findings = BTreeMap::new();
        // People may write down why they accept a finding.
        for line in lines.filter(|line| !line.starts_with('#')) {
            let (fingerprint, finding) = read_finding(line).ok_or_else(|| {
                let reason = format!("this line is not a finding: {}", mask_and_escape(line));
                Error::path(
                    path,
                    reason,
                    "write the baseline again with --update-baseline",
                )
            })?;
            findings.insert(fingerprint.to_owned(), finding.to_owned());
        }
        Ok(Self(findings))
    }

    /// Removes the known findings from a report. Returns how many they were.
    pub(super) fn remove_known(&self, report: &mut Report, source: &Source) -> usize {
        let count = report.diagnostics.len();
        // The fingerprints are in the order of the findings.
        let mut fingerprints = fingerprint::fingerprints(report).into_iter();
        report.diagnostics.retain(|_| {
            let fingerprint = fingerprints.next();
            fingerprint.is_none_or(|fingerprint| !self.0.contains_key(&fingerprint))
        });

        if source.is_rendered() {
            self.remove_known_in_chart(report);
        } else if report.part_of_file.is_some() {
            self.remove_known_in_values(report);
        }
        count - report.diagnostics.len()
    }

    /// A baseline can be from a fctl that did not render charts. Its findings then have other
    /// fingerprints, and can be in any file of the chart. Newer lines never match: see [`RENDERED`].
    fn remove_known_in_chart(&self, report: &mut Report) {
        let lines: HashSet<&String> = self.0.values().collect();
        report.diagnostics.retain(|finding| {
            let mut files = report.files.iter();
            !files.any(|file| lines.contains(&finding_text(finding, &file.name)))
        });
    }

    /// A file with values can show a finding alone that an older fctl only saw in the rendered chart.
    fn remove_known_in_values(&self, report: &mut Report) {
        let lines: HashSet<&str> = self
            .0
            .values()
            .filter_map(|line| line.strip_suffix(RENDERED))
            .collect();
        report.diagnostics.retain(|finding| {
            let place = finding.site.in_file().filter(|_| finding.key.is_some());
            place.is_none_or(|(index, _)| {
                !lines.contains(finding_text(finding, &report.files[index].name).as_str())
            })
        });
    }

    /// A baseline with all findings of a report.
    pub(super) fn of(report: &Report, source: &Source) -> Self {
        let mark = if source.is_rendered() { RENDERED } else { "" };
        let findings = report.diagnostics.iter().map(|finding| {
            let location = finding.site.in_file();
            let file = location.map_or("", |(index, _)| &report.files[index].name);
            finding_text(finding, file) + mark
        });
        Self(
            fingerprint::fingerprints(report)
                .into_iter()
                .zip(findings)
                .collect(),
        )
    }

    pub(super) fn add(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Writes the file, and returns the number of findings. It replaces an older baseline, but no
    /// other file.
    ///
    /// The lines are sorted by rule, file and key, so that people can read the changes of the file.
    pub(super) fn write(&self, path: &str) -> Result<usize, Error> {
        let mut lines: Vec<(&String, &String)> = self
            .0
            .iter()
            .map(|(fingerprint, finding)| (finding, fingerprint))
            .collect();
        lines.sort_unstable();

        let has_content = Path::new(path).metadata().is_ok_and(|file| file.len() > 0);
        if has_content && Self::read(path).is_err() {
            return Err(Error::refused(
                format!("{path} exists, and is not a baseline that this fctl can read"),
                "name another file",
            ));
        }

        let usage = FileUse::Configuration {
            like: None,
            over: true,
        };
        write(Path::new(path), usage, |out| {
            writeln!(out, "{HEADER}")?;
            lines
                .iter()
                .try_for_each(|(finding, fingerprint)| writeln!(out, "{fingerprint}\t{finding}"))
        })?;

        Ok(lines.len())
    }
}
