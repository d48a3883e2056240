//! CF014: an unused ignore comment.

use super::ignored_findings::{is_for_rule, is_ignored};
use super::rule::{RuleFilter, find_in};
use super::{Check, Findings, Rule, Subject, nearest};
use crate::config::ignore_comments::{IgnoreComment, IgnoreComments};
use crate::config::{Load, Span};
use crate::flink::target::Completeness;
use crate::report::{Diagnostic, Severity};
use std::collections::{BTreeMap, BTreeSet};

pub(super) static RULE: Rule = Rule {
    id: "CF014",
    name: "idle-suppression",
    severity: Severity::Info,
    summary: "An unused `# fctl: ignore[...]` comment",
    explain: "\
## What it checks
Comments `# fctl: ignore[RULE]` and `# fctl: ignore-file[RULE]`: whether they name a rule, whether that rule exists,
and whether it found something there. The last check is only made for rules that ran, and only in a file that Flink
loads: not in one that this Flink version does not read, and not in a broken one. It is not made in a part of a
configuration either, such as one file with values: the comment may be needed once the files are merged.

## Why it matters
A comment that is no longer needed hides the next mistake on that line. A comment with a typing error hides nothing.

## Example
```yaml
# fctl: ignore[HA07]
high-availability.storageDir: file:///mnt/nfs/flink
```

## Fix
Name the rule by its id or its name, and write the reason after it: `# fctl: ignore[HA007] /mnt/nfs is on every host`.
Or delete the comment.

## Flink versions
All. Flink does not read comments.",
    check: Check::Findings(check),
};

/// Removes the findings that the comments of the file ignore, and reports unused comments.
fn check(subject: &Subject<'_>, rules: &[&Rule], ran: RuleFilter<'_>, found: &mut Vec<Diagnostic>) {
    // `masters` can have ignore comments, too.
    let masters = subject.masters_file.zip(subject.target.masters.as_ref());
    if let Some((file, masters)) = masters {
        let comments = IgnoreComments::read(&masters.source.text);
        found.retain(|finding| !is_ignored(&comments, file, finding));
    }
    let comments = subject.whole_file.comments();
    if comments.is_empty() {
        return;
    }

    // With the other parts of a configuration, or with other values, a rule can find more.
    let is_whole =
        subject.target.completeness != Completeness::Part && !subject.target.started.has_overlay;
    let can_judge = |rule: &Rule| is_whole && subject.config.load == Load::Ok && ran(rule);
    let unused = unused_comments(subject, &|word| why_idle(word, rules, &can_judge), found);
    found.retain(|finding| !is_ignored(comments, subject.file, finding));
    if ran(&RULE) {
        report(subject, &unused, found);
    }
}

/// The comments that ignore nothing, each with the reason. If the file has several configurations,
/// each checks only the comments at its own lines.
fn unused_comments<'a>(
    subject: &Subject<'a>,
    reason_for: &dyn Fn(&str) -> Option<String>,
    found: &[Diagnostic],
) -> Vec<(&'a IgnoreComment, String)> {
    let own_findings = found.iter().filter_map(|finding| {
        let (file, span) = finding.site.in_file()?;
        (file == subject.file).then_some((span, finding))
    });
    let own_findings: Vec<(Option<Span>, &Diagnostic)> = own_findings.collect();
    let all_rules = own_findings.iter().flat_map(|(_, f)| [f.rule, f.name]);
    let all_rules: BTreeSet<String> = all_rules.map(str::to_ascii_lowercase).collect();
    let mut by_place: BTreeMap<usize, Vec<&Diagnostic>> = BTreeMap::new();
    for (span, finding) in own_findings {
        if let Some(span) = span {
            by_place.entry(span.start).or_default().push(finding);
        }
    }

    let mut unused = Vec::new();
    let comments = subject.whole_file.comments();
    if !subject.is_embedded {
        for comment in &comments.for_file {
            let is_used = |word: &str| all_rules.contains(&word.to_ascii_lowercase());
            unused.extend(unused_text(comment, &is_used, reason_for).map(|text| (comment, text)));
        }
    }
    for comment in own_line_comments(subject) {
        let reach = comment.reach();
        let is_used = |word: &str| {
            let mut here = by_place.range(reach.start..=reach.end);
            here.any(|(_, findings)| findings.iter().any(|finding| is_for_rule(word, finding)))
        };
        unused.extend(unused_text(comment, &is_used, reason_for).map(|text| (comment, text)));
    }
    unused
}

/// The comments for one line that belong to this configuration.
fn own_line_comments<'a>(subject: &Subject<'a>) -> Vec<&'a IgnoreComment> {
    let comments = subject.whole_file.comments();
    if !subject.is_embedded {
        return comments.for_lines.iter().collect();
    }

    let entries = subject.config.entries.iter();
    let at_entries = entries.map(|entry| comments.at(entry.key_span.start));
    // Several entries can stand in one line.
    let by_line: BTreeMap<usize, &[IgnoreComment]> = at_entries
        .filter_map(|here| Some((here.first()?.span.start, here)))
        .collect();
    by_line.into_values().flatten().collect()
}

/// Why a comment is unused, for example `HA007 finds nothing here`. `None` if it is used.
fn unused_text(
    comment: &IgnoreComment,
    is_used: &dyn Fn(&str) -> bool,
    reason_for: &dyn Fn(&str) -> Option<String>,
) -> Option<String> {
    if comment.rules.is_empty() {
        return Some("it names no rule".to_owned());
    }
    let unused = comment.rules.iter().filter(|word| !is_used(word));
    let reasons: Vec<String> = unused.filter_map(|word| reason_for(word)).collect();
    (!reasons.is_empty()).then(|| reasons.join("; "))
}

/// Why the comment ignores nothing. `None` if the rule did not run.
fn why_idle(word: &str, rules: &[&Rule], ran: RuleFilter<'_>) -> Option<String> {
    match find_in(rules, word) {
        // These rules compare several files, so they do not run for a single one.
        Some(rule) if rule.id.starts_with("XF") => None,
        Some(rule) if ran(rule) && matches!(rule.check, Check::Config(_)) => {
            Some(format!("{} finds nothing here", rule.id))
        }
        Some(_) => None,
        None => {
            let known = rules.iter().flat_map(|rule| [rule.id, rule.name]);
            let near = nearest(word, known);
            let hint = near.map_or_else(String::new, |near| format!(" (did you mean `{near}`?)"));
            Some(format!("no rule is called `{word}`{hint}"))
        }
    }
}

fn report(subject: &Subject<'_>, unused: &[(&IgnoreComment, String)], found: &mut Vec<Diagnostic>) {
    let mut findings = Findings::new(RULE.id, RULE.name, subject, found);
    for (comment, reason) in unused {
        findings
            .at(
                Severity::Info,
                comment.span,
                format!("unused ignore comment: {reason}"),
            )
            .help(
                "write `# fctl: ignore[RULE] reason` on the line or above it, or delete the comment",
            );
    }
}
