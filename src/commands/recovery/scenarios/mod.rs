//! `fctl recovery scenarios`: what happens with this configuration when a part of the cluster
//! fails.
//!
//! Not here: the forecast itself, which is in `flink/scenarios`.

mod data;
mod text;

use crate::advice::Advice;
use crate::cli::recovery::Scenarios;
use crate::commands::config::{first_file, verdict};
use crate::commands::gather::{self, LoadOptions, LoadedConfig};
use crate::commands::host::{Host, Outcome};
use crate::commands::validate;
use crate::config::Load;
use crate::error::{Error, Exit};
use crate::flink::scenarios::forecast;
use crate::report::{Diagnostic, File, Format, Report, Severity, Skipped, Style};
use crate::rules::Selection;
use crate::rules::list::RULES;

pub(crate) fn run(args: &Scenarios, style: Style, host: &mut Host<'_>) -> Result<Outcome, Error> {
    let loaded = load_config(args, host)?;
    let mut report = Report {
        command: "recovery scenarios",
        data: serde_json::json!([]),
        left_out: verdict::unknown_versions([&loaded]),
        ..Report::default()
    };

    if let Load::Refused(reason) | Load::Unjudged(reason) = &loaded.config.load {
        report.skipped.push(Skipped {
            check: loaded.given.clone(),
            reason: format!("Flink does not start with this file: {reason}"),
        });
        report.summary = format!(
            "Flink {} does not start with {}: {reason}{}",
            loaded.target.version,
            loaded.source.name,
            verdict::unknown_versions_text(&report.left_out)
        );
        let command = text::validate_command(args);
        report.next = Some(Advice::run("to see what is wrong", command));
        return Outcome::from_report(&report, args.format, style, Exit::Findings, Vec::new());
    }

    let scenarios = forecast(&loaded.config, &loaded.settings, &loaded.target);
    report.data = data::list(&loaded, &scenarios);
    report.sections.extend(loaded.ignored_lines_section());
    report
        .sections
        .extend(text::sections(&loaded, &scenarios, args.verbose));
    report.diagnostics = errors(&loaded, &mut report.files)?;
    let rules = rule_ids(&report.diagnostics);
    report.summary = text::summary(&loaded, &rules);
    report.next = text::validate_advice(args, &loaded, &rules);
    if args.format == Format::Text {
        // The summary names the rules. `fctl validate` shows the findings themselves.
        report.diagnostics.clear();
    }
    Outcome::from_report(&report, args.format, style, Exit::Good, Vec::new())
}

/// The errors that the rules find in the file.
fn errors(loaded: &LoadedConfig, files: &mut Vec<File>) -> Result<Vec<Diagnostic>, Error> {
    let all_rules = Selection::new(RULES, &[], &[]).map_err(|reason| Error::usage(reason, ""))?;
    let mut findings = validate::findings(loaded, &[], &all_rules, files);
    findings.retain(|finding| finding.severity == Severity::Error);
    Ok(findings)
}

/// The rules of the findings, each once.
fn rule_ids(findings: &[Diagnostic]) -> Vec<&'static str> {
    let mut rules: Vec<&str> = findings.iter().map(|finding| finding.rule).collect();
    rules.sort_unstable();
    rules.dedup();
    rules
}

/// Reads the configuration that is given, or else the first one that fctl finds.
fn load_config(args: &Scenarios, host: &mut Host<'_>) -> Result<LoadedConfig, Error> {
    let nothing =
        |given: &str| Error::path(given, "no configuration found", "name a configuration file");

    let paths: Vec<String> = args.path.iter().cloned().collect();
    let input_paths = gather::input_paths(&paths, &args.target, host)?;
    let Some(path) = input_paths.into_iter().next() else {
        return Err(nothing("."));
    };
    let file = first_file(&path.given, || nothing(&path.given))?;

    let options = LoadOptions {
        deployment: args.deployment,
        ..LoadOptions::default()
    };
    gather::load_config(&file, path.from, &args.target, options, &mut host.input())
}
