//! A rule: its documentation and its function.

use super::cluster_rule::ClusterRule;
use super::findings::Findings;
use super::live::{LiveFindings, LiveSubject};
use super::store::StoreSubject;
use super::subject::Subject;
use crate::report::{Diagnostic, RuleDescription, Severity};
use crate::words::usual_word;

/// A rule: its documentation and its function.
#[derive(Debug)]
pub struct Rule {
    /// Two letters and three digits; never reused.
    pub id: &'static str,
    /// In kebab-case, for example `missing-storage-dir`.
    pub name: &'static str,
    /// The worst severity of its findings.
    pub severity: Severity,
    pub summary: &'static str,
    /// The documentation, under fixed headings.
    pub explain: &'static str,
    /// Checks a file or a cluster.
    pub check: Check,
}

/// True for the rules that are selected.
pub(super) type RuleFilter<'a> = &'a dyn Fn(&Rule) -> bool;

/// What a rule checks, with its function.
#[derive(Debug)]
pub enum Check {
    /// A configuration file.
    Config(fn(&Subject<'_>, &mut Findings<'_>)),
    /// The findings of the other rules about a configuration file. The filter says which rules are
    /// selected.
    Findings(fn(&Subject<'_>, &[&Rule], RuleFilter<'_>, &mut Vec<Diagnostic>)),
    /// A cluster as it was read at one moment.
    Live(fn(&LiveSubject<'_>, &mut LiveFindings<'_>), ClusterRule),
    /// The pointers in ZooKeeper and the files that they point to.
    Store(fn(&StoreSubject<'_>, &mut LiveFindings<'_>), ClusterRule),
}

impl Rule {
    /// How the rule fits into the commands about clusters. `None` for a rule about configuration
    /// files.
    pub const fn cluster_rule(&self) -> Option<ClusterRule> {
        match self.check {
            Check::Live(_, rule) | Check::Store(_, rule) => Some(rule),
            Check::Config(_) | Check::Findings(_) => None,
        }
    }

    /// The description of the rule for reports.
    pub fn about(&self) -> RuleDescription {
        RuleDescription {
            id: self.id,
            name: self.name,
            severity: self.severity,
            summary: self.summary,
            explain: self.explain,
        }
    }
}

/// The one of `rules` with this id or name.
pub(super) fn find_in<'a>(rules: &[&'a Rule], text: &str) -> Option<&'a Rule> {
    let word = usual_word(text);
    rules
        .iter()
        .copied()
        .find(|rule| rule.id.eq_ignore_ascii_case(&word) || rule.name == word)
}
