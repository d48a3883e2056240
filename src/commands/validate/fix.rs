//! `--fix` and `--diff`: applies the edits of findings, unless they make the file worse.
//!
//! An edit makes a file worse if a rule then finds more than before. But an edit that removes an error
//! may bring a warning.

use super::check::AppliedFixes;
use super::checked_config::findings;
use super::validate_run::{ValidateRun, load_configs};
use crate::commands::host::MachineInput;
use crate::config::Span;
use crate::error::Error;
use crate::io::ConfigFile;
use crate::io::files::write::{FileUse, write};
use crate::report::{Diagnostic, File, Fix, Severity};
use std::collections::BTreeMap;
use std::path::Path;

/// Which edits are applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Edits {
    /// Those that cannot change what was meant.
    Safe,
    All,
}

/// How many texts are checked for one file at most.
const MAX_CHECKS: usize = 200;

/// A text, and what the rules find in it.
#[derive(Clone)]
struct CheckedText {
    name: String,
    text: String,
    /// The text without secrets.
    masked: String,
    findings: Vec<Diagnostic>,
}

impl CheckedText {
    /// The number of findings of each rule. Infos do not count: they say what to know about an option
    /// that now takes effect.
    fn counts(&self) -> BTreeMap<&str, usize> {
        let mut counts = BTreeMap::new();
        for finding in self.findings.iter().filter(|f| f.severity > Severity::Info) {
            *counts.entry(finding.rule).or_default() += 1;
        }
        counts
    }

    /// True if no rule finds more than it did before.
    fn is_no_worse_than(&self, before: &Self) -> bool {
        let counts_before = before.counts();
        self.counts().into_iter().all(|(rule, count)| {
            counts_before
                .get(rule)
                .is_some_and(|before| count <= *before)
        })
    }

    /// The number of errors of each rule.
    fn error_counts(&self) -> BTreeMap<&str, usize> {
        let mut counts = BTreeMap::new();
        for finding in self
            .findings
            .iter()
            .filter(|f| f.severity == Severity::Error)
        {
            *counts.entry(finding.rule).or_default() += 1;
        }
        counts
    }

    /// True if there are fewer errors than before, and no new one.
    fn has_fewer_errors_than(&self, before: &Self) -> bool {
        let (counts, counts_before) = (self.error_counts(), before.error_counts());
        let total = |counts: &BTreeMap<&str, usize>| counts.values().sum::<usize>();
        let has_no_new_error = counts.iter().all(|(rule, count)| {
            counts_before
                .get(rule)
                .is_some_and(|before| count <= before)
        });
        has_no_new_error && total(&counts) < total(&counts_before)
    }
}

/// A file with edits that were tried, but not written.
struct FixedText {
    /// The file as it is.
    bytes: Vec<u8>,
    original: CheckedText,
    current: CheckedText,
    /// Findings that are fixed.
    count: usize,
}

/// Fixes a file: writes it with `--fix`, and only says what would change with `--diff`.
pub(super) fn fix_file(
    file: &ConfigFile,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
) -> Result<AppliedFixes, Error> {
    let edits = if run.args.unsafe_fixes {
        Edits::All
    } else {
        Edits::Safe
    };
    let Some(fixed) = try_edits(file, run, input, edits)? else {
        return Ok(AppliedFixes::default());
    };

    if run.args.fix {
        let path = Path::new(&fixed.original.name);
        if file.bounds.read(path)? != fixed.bytes {
            return Err(Error::refused(
                format!("{} was changed by another program", fixed.original.name),
                "run the command again",
            ));
        }
        write_text(path, &fixed.current.text)?;
    }
    Ok(AppliedFixes {
        count: fixed.count,
        diff: diff(&fixed.original, &fixed.current),
        text: Some(fixed.current.text.into_bytes()),
    })
}

/// How many findings `--diff` would fix in a file.
pub(super) fn count_fixes(
    file: &ConfigFile,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
    edits: Edits,
) -> usize {
    let fixed = try_edits(file, run, input, edits).ok().flatten();
    fixed.map_or(0, |fixed| fixed.count)
}

/// Tries the edits of a file. `None` if none of them helps.
fn try_edits(
    file: &ConfigFile,
    run: &ValidateRun<'_>,
    input: &mut MachineInput<'_>,
    edits: Edits,
) -> Result<Option<FixedText>, Error> {
    let mut fixer = Fixer {
        file,
        run,
        input,
        edits,
        checks_left: MAX_CHECKS,
    };

    let Some(original) = fixer.check(None) else {
        return Ok(None);
    };

    let bytes = file.bounds.read(Path::new(&original.name))?;
    // Edits are positions in the text. They only fit the file if both have the same bytes.
    if bytes != original.text.as_bytes() {
        return Ok(None);
    }

    let mut current = original.clone();
    let mut count = 0;
    while let Some((next, fixed)) = fixer.next_text(&current) {
        current = next;
        count += fixed;
    }
    Ok((count > 0).then_some(FixedText {
        bytes,
        original,
        current,
        count,
    }))
}

fn write_text(path: &Path, text: &str) -> Result<(), Error> {
    // A symbolic link stays: the file to which it points is replaced.
    let real_path = path.canonicalize().unwrap_or_else(|_| path.to_path_buf());
    let usage = FileUse::Configuration {
        like: None,
        over: true,
    };
    write(&real_path, usage, |out| out.write_all(text.as_bytes()))
}

/// The difference in the form of `git diff`, without secrets.
fn diff(before: &CheckedText, after: &CheckedText) -> String {
    let name = before.name.trim_start_matches("./");
    similar::TextDiff::from_lines(&before.masked, &after.masked)
        .unified_diff()
        .header(&format!("a/{name}"), &format!("b/{name}"))
        .to_string()
}

/// Tries edits on the text of one file.
struct Fixer<'a, 'b> {
    file: &'a ConfigFile,
    run: &'a ValidateRun<'a>,
    input: &'a mut MachineInput<'b>,
    edits: Edits,
    /// How many texts may still be checked.
    checks_left: usize,
}

impl Fixer<'_, '_> {
    /// The text with all edits, or else with the first one that makes nothing worse.
    ///
    /// Returns the number of fixed findings, too. `None` if no edit helps.
    fn next_text(&mut self, current: &CheckedText) -> Option<(CheckedText, usize)> {
        let with_all = self.text_with(current, &current.findings);
        if let Some((next, count)) = with_all
            && next.is_no_worse_than(current)
        {
            return Some((next, count));
        }

        current.findings.iter().find_map(|finding| {
            let (next, count) = self.text_with(current, std::slice::from_ref(finding))?;
            let helps = next.is_no_worse_than(current) || next.has_fewer_errors_than(current);
            helps.then_some((next, count))
        })
    }

    /// The text with the edits of these findings. `None` if they have none.
    fn text_with(
        &mut self,
        current: &CheckedText,
        findings: &[Diagnostic],
    ) -> Option<(CheckedText, usize)> {
        let (text, count) = apply_edits(&current.text, findings, self.edits)?;
        self.checks_left = self.checks_left.checked_sub(1)?;
        Some((self.check(Some(text))?, count))
    }

    /// Checks the file, or another text in its place. `None` if it cannot be read.
    fn check(&mut self, text: Option<String>) -> Option<CheckedText> {
        let file = ConfigFile {
            text_override: text.map(String::into_bytes),
            ..self.file.clone()
        };
        let mut files: Vec<File> = Vec::new();
        let mut all_findings = Vec::new();
        let configs = load_configs(&file, None, self.run, self.input).ok()?;
        for loaded in configs.into_iter().flatten() {
            if !loaded.is_foreign {
                let selection = self.run.selection(&loaded);
                all_findings.extend(findings(&loaded, &[], &selection, &mut files));
            }
        }

        let file = files.into_iter().next()?;
        Some(CheckedText {
            name: file.source.name.clone(),
            text: file.source.text.clone(),
            masked: file.shown().text.clone(),
            findings: all_findings,
        })
    }
}

/// The text with the edits of the findings, and how many findings that fixes. `None` if no edit
/// changes the text.
///
/// An edit that touches an earlier one is left for the next round.
fn apply_edits(text: &str, findings: &[Diagnostic], edits: Edits) -> Option<(String, usize)> {
    let fixes = findings
        .iter()
        .filter_map(|finding| finding.fix.as_ref())
        .filter(|fix| fix.safe || edits == Edits::All);
    let mut chosen: Vec<&(Span, String)> = Vec::new();
    let mut count = 0;
    for fix in fixes {
        if !touches(fix, &chosen) {
            chosen.extend(&fix.edits);
            count += 1;
        }
    }
    chosen.sort_by_key(|(span, _)| span.start);

    let mut new_text = String::with_capacity(text.len());
    let mut copied = 0;
    for (span, replacement) in chosen {
        new_text.push_str(text.get(copied..span.start)?);
        new_text.push_str(replacement);
        copied = span.end;
    }
    new_text.push_str(text.get(copied..)?);
    (count > 0 && new_text != text).then_some((new_text, count))
}

/// True if an edit of the fix overlaps one of the others, or begins where it ends.
fn touches(fix: &Fix, others: &[&(Span, String)]) -> bool {
    fix.edits.iter().any(|(new, _)| {
        others
            .iter()
            .any(|(old, _)| new.start <= old.end && old.start <= new.end)
    })
}

#[cfg(test)]
mod tests {
    use super::{Edits, apply_edits};
    use crate::config::Span;
    use crate::report::{Diagnostic, FindingLocation, Fix, Severity};

    fn finding(start: usize, end: usize, new: &str, safe: bool) -> Diagnostic {
        Diagnostic {
            rule: "X",
            name: "x",
            severity: Severity::Error,
            message: "".into(),
            note: String::new(),
            site: FindingLocation::Znode(String::new()),
            rests_on_missing: false,
            names_gap: false,
            key: None,
            related: Vec::new(),
            help: None,
            fix: Some(Fix {
                title: String::new(),
                safe,
                edits: vec![(Span::new(start, end), new.to_owned())],
            }),
        }
    }

    #[test]
    fn edits_that_touch_wait() {
        let all = [
            finding(0, 1, "x", true),
            finding(1, 2, "y", true),
            finding(4, 5, "z", false),
        ];
        assert_eq!(
            apply_edits("abcde", &all, Edits::All),
            Some(("xbcdz".to_owned(), 2))
        );
        assert_eq!(
            apply_edits("abcde", &all, Edits::Safe),
            Some(("xbcde".to_owned(), 1))
        );
        assert_eq!(apply_edits("abcde", &all[2..], Edits::Safe), None);
    }
}
