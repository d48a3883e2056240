//! `fctl explain`: the documentation of a rule, of a check of a switchover, or of an option.
//!
//! Not here: the texts, which are in the file of each rule and in `plan/switchover/check_list.rs`.

mod key;

use super::host::Outcome;
use crate::advice::Advice;
use crate::cli::Explain;
use crate::error::Error;
use crate::flink::version::NamedVersion;
use crate::flink::{Version, catalogue, version};
use crate::plan::switchover::{CHECKS, SwitchoverCheck, check_list};
use crate::rules::list::RULES;
use crate::rules::{self, Rule};

pub(crate) fn run(args: &Explain) -> Result<Outcome, Error> {
    let Some(name) = &args.what else {
        return Ok(Outcome::text(all_pages()));
    };
    let name = &crate::report::mask_and_escape(name);

    if let Some(text) = rules_or_check_text(name) {
        if args.flink_version.is_some() {
            return Err(Error::usage(
                "--flink-version is for options; the text of a rule names the Flink versions itself",
                "leave --flink-version out",
            ));
        }
        return Ok(Outcome::text(text));
    }

    let version = args.flink_version.and_then(NamedVersion::nearest);
    let page = key::page(name, version).ok_or_else(|| unknown_name(name, version))?;
    Ok(Outcome::text(match unknown_version_text(args) {
        Some(remark) => format!("{remark}\n\n{page}"),
        None => page,
    }))
}

/// `Flink 1.10 is older than the versions that fctl knows. This page is about 1.12.`
fn unknown_version_text(args: &Explain) -> Option<String> {
    let named = args.flink_version.filter(|named| named.known().is_none())?;
    let version = named.nearest()?;
    let remark = named.unknown_text();
    Some(format!(
        "Flink {named} is {remark}. This page is about {version}."
    ))
}

/// Every rule and every check.
fn all_pages() -> String {
    let rules = RULES.iter().map(|rule| rule_page(rule));
    let pages: Vec<String> = rules.chain(CHECKS.iter().map(check_page)).collect();
    pages.join("\n")
}

/// The page of a rule or of a check, or the list of a family of rules.
fn rules_or_check_text(name: &str) -> Option<String> {
    if let Some(rule) = rules::list::find(name) {
        return Some(rule_page(rule));
    }
    if let Some(check) = check_list::find(name) {
        return Some(check_page(check));
    }
    Some(family_list(name)).filter(|list| !list.is_empty())
}

/// Two lines for each rule of a family such as `HA`; empty if there is no such family.
fn family_list(family: &str) -> String {
    RULES
        .iter()
        .filter(|rule| rule.id[..2].eq_ignore_ascii_case(family))
        .map(|rule| {
            format!(
                "{}  {:7}  {}\n       {}\n",
                rule.id,
                rule.severity.name(),
                rule.name,
                rule.summary
            )
        })
        .collect()
}

/// The error for an unknown name. It proposes the most similar name that fctl knows.
fn unknown_name(name: &str, flink_version: Option<Version>) -> Error {
    let latest = version::ALL[version::ALL.len() - 1];
    let rules = RULES.iter().flat_map(|rule| [rule.id, rule.name]);
    let checks = CHECKS.iter().map(|check| check.name);
    let similar = rules::nearest(name, rules.chain(checks)).or_else(|| {
        let option = catalogue::most_similar_key(name, flink_version.unwrap_or(latest))?;
        Some(option.key)
    });

    let purpose = match similar {
        Some(similar) => format!("did you mean `{similar}`? To see every rule"),
        None => "to see every rule".to_owned(),
    };
    Error::usage(
        format!("there is no rule, check or Flink option with the name `{name}`"),
        Advice::run(purpose, "fctl explain --all"),
    )
}

/// The page of a check of `fctl leader switchover`.
fn check_page(check: &SwitchoverCheck) -> String {
    format!(
        "# {} (a check of fctl leader switchover; {})\n\n{}\n",
        check.name,
        check.weight.words(),
        check.explain
    )
}

fn rule_page(rule: &Rule) -> String {
    format!(
        "# {} {} ({})\n\n{}\n\n{}\n",
        rule.id,
        rule.name,
        rule.severity.name(),
        rule.summary,
        rule.explain.trim()
    )
}
