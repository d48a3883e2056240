//! Runs the rules about clusters, and sorts their findings.

use super::list::{RULES, find};
use super::{Check, ClusterRule, LiveFindings, LiveSubject, StoreSubject, Topic};
use crate::report::Diagnostic;

/// Runs every rule about clusters. The worst findings come first.
pub fn run_live(subject: &LiveSubject<'_>) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    for rule in RULES {
        if let Check::Live(check, cluster_rule) = rule.check
            && subject.can_judge(rule.id, cluster_rule)
        {
            check(
                subject,
                &mut LiveFindings::new(rule.id, rule.name, &mut diagnostics),
            );
        }
    }
    sort(&mut diagnostics);
    diagnostics
}

/// Runs every rule about HA data. The worst findings come first.
pub fn run_store(subject: &StoreSubject<'_>) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    for rule in RULES {
        if let Check::Store(check, _) = rule.check {
            check(
                subject,
                &mut LiveFindings::new(rule.id, rule.name, &mut diagnostics),
            );
        }
    }
    sort(&mut diagnostics);
    diagnostics
}

/// Sorts findings about clusters: the worst come first. Of the same severity, findings about
/// leaders and jobs come before those about files, except for rules with [`ClusterRule::is_first`].
pub fn sort(findings: &mut [Diagnostic]) {
    let is_about_files = |finding: &Diagnostic| {
        let rule = cluster_rule(finding);
        rule.is_some_and(|rule| rule.topic == Topic::Failover && !rule.is_first)
    };
    findings.sort_by_cached_key(|finding| {
        let worst_first = std::cmp::Reverse(finding.severity);
        (worst_first, is_about_files(finding), finding.rule)
    });
}

/// How the rule of a finding fits into the commands about clusters. `None` for a finding about a
/// configuration file.
pub fn cluster_rule(finding: &Diagnostic) -> Option<ClusterRule> {
    find(finding.rule)?.cluster_rule()
}
