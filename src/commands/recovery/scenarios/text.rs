//! The tables of `recovery scenarios`: forecast, pauses of the restart strategy, run book.

use crate::advice::Advice;
use crate::cli::recovery::Scenarios;
use crate::commands::gather::LoadedConfig;
use crate::config::secrets;
use crate::flink::restart::{Resolution, Strategy};
use crate::flink::scenarios::delays::{ending_failure, pause_after};
use crate::flink::scenarios::span::span_text;
use crate::flink::scenarios::{
    JobRestartStrategies, Scenario, ScenarioEnd, job_restart_strategies,
};
use crate::flink::target::{Deployment, FactSource};
use crate::flink::version::Version;
use crate::report::{Section, row};
use crate::words::{millis, quoted};
use clap::ValueEnum as _;
use clap::builder::PossibleValue;

/// Largest number of pauses in the timeline of a restart strategy.
const MAX_PAUSES: i64 = 6;

pub(crate) fn sections(
    loaded: &LoadedConfig,
    scenarios: &[Scenario],
    verbose: bool,
) -> Vec<Section> {
    let target = &loaded.target;
    let restarting = job_restart_strategies(&loaded.settings, target.version, target.distribution);

    let mut sections = vec![forecast_section(loaded, scenarios)];
    sections.extend(timelines(&restarting, target.version));
    if verbose {
        let details = scenarios
            .iter()
            .map(|scenario| details_section(loaded, scenario));
        sections.extend(details);
        sections.push(run_book(loaded, scenarios));
    }
    sections
}

/// The last line of the report.
///
/// `errors` are the ids of the rules that find errors in the file. Flink refuses such a value, or
/// reads it differently than it was meant.
pub(crate) fn summary(loaded: &LoadedConfig, errors: &[&str]) -> String {
    if !errors.is_empty() {
        return format!(
            "the file has errors ({}); these tables are for the values that Flink reads from it",
            errors.join(", ")
        );
    }
    let verbose = "-v shows what to do, how the times add up, and what was measured";
    if loaded.target.deployment == Deployment::Unknown {
        format!("to see only one deployment, set --deployment; {verbose}")
    } else {
        verbose.to_owned()
    }
}

/// The command that checks the file. `None` if the user should first name the deployment.
pub(crate) fn validate_advice(
    args: &Scenarios,
    loaded: &LoadedConfig,
    errors: &[&str],
) -> Option<Advice> {
    let text = if !errors.is_empty() {
        "to see the errors"
    } else if loaded.target.deployment == Deployment::Unknown {
        return None;
    } else {
        "to check the file"
    };
    Some(Advice::run(text, validate_command(args)))
}

/// `fctl validate` for the same file, with the same options.
pub(crate) fn validate_command(args: &Scenarios) -> String {
    let target = &args.target;
    let name = |value: Option<PossibleValue>| value.map(|value| value.get_name().to_owned());
    let distribution = target.distribution.and_then(|d| d.to_possible_value());
    let read_as = target.read_as.and_then(|file| file.to_possible_value());
    let deployment = args.deployment.and_then(|d| d.to_possible_value());
    let options = [
        (
            "--flink-version",
            target.flink_version.map(|v| v.to_string()),
        ),
        ("--distribution", name(distribution)),
        ("--as", name(read_as)),
        ("--stdin-filename", target.stdin_filename.clone()),
        ("--deployment", name(deployment)),
    ];

    let mut command = "fctl validate".to_owned();
    for (option, value) in &options {
        if let Some(value) = value {
            command += &format!(" {option} {}", quoted(value));
        }
    }
    for property in &target.dynamic {
        // A secret would be masked, and the command would be wrong.
        if secrets::text(property) == property.as_str() {
            command += &format!(" -D {}", quoted(property));
        }
    }
    if let Some(path) = &args.path {
        command += &format!(" {}", quoted(path));
    }
    command
}

/// One row for each scenario; two where the vendor documents something else than Apache Flink does.
fn forecast_section(loaded: &LoadedConfig, scenarios: &[Scenario]) -> Section {
    let target = &loaded.target;
    let rows = scenarios.iter().flat_map(|scenario| rows(loaded, scenario));
    let header = ["if ...", "then ...", "back after", "lost", "gives up when"];

    Section::table(header, rows)
        .title(format!(
            "{}   Flink {} ({})   distribution {}",
            loaded.source.name,
            target.version,
            target.version_how,
            target.distribution.name()
        ))
        .footer(deployment_text(loaded))
        .widths(vec![18, 39, 12, 13, 16])
}

fn deployment_text(loaded: &LoadedConfig) -> String {
    let deployment = loaded.target.deployment;
    match &loaded.target.deployment_how {
        _ if deployment == Deployment::Unknown => {
            "deployment: not known from any option or masters file, so both are shown".to_owned()
        }
        FactSource::Detected(source) => format!("deployment: {} ({source})", deployment.name()),
        how => format!("deployment: {} ({how})", deployment.name()),
    }
}

fn rows(loaded: &LoadedConfig, scenario: &Scenario) -> Vec<Vec<String>> {
    let outcome = if scenario.is_documented {
        format!("MRS documents: {}", scenario.ending.outcome)
    } else {
        scenario.ending.outcome.clone()
    };

    let mut rows = vec![vec![
        failure_text(loaded, scenario),
        outcome,
        duration_text(&scenario.ending, scenario),
        scenario.lost.words.clone(),
        stops_text(&scenario.ending),
    ]];

    if let (Some(apache), Some(lost)) = (&scenario.apache, &scenario.apache_lost) {
        rows.push(vec![
            String::new(),
            format!("Apache Flink {}: {}", loaded.target.version, apache.outcome),
            duration_text(apache, scenario),
            lost.words.clone(),
            stops_text(apache),
        ]);
    }
    rows
}

/// What fails. The deployment follows, as in ` (yarn)`, if it is not known and both are shown.
fn failure_text(loaded: &LoadedConfig, scenario: &Scenario) -> String {
    let failure = scenario.kind.text();
    let shows_both = loaded.target.deployment == Deployment::Unknown;
    if shows_both && scenario.deployment != Deployment::Unknown {
        format!("{failure} ({})", scenario.deployment.name())
    } else {
        failure.to_owned()
    }
}

/// The time until all tasks run again.
fn duration_text(ending: &ScenarioEnd, scenario: &Scenario) -> String {
    if let Some(earliest_ms) = ending.earliest_ms {
        return format!("{} or more", millis(earliest_ms));
    }
    match ending.duration {
        Some(span) if span.max == 0 => "no pause".to_owned(),
        Some(span) if scenario.counted_from == "the failure" => span_text(span),
        Some(span) => format!("{} after it is back", span_text(span)),
        None if ending.attempts.is_some() || ending.stops == "at once" => "never".to_owned(),
        None => "not measured".to_owned(),
    }
}

fn stops_text(ending: &ScenarioEnd) -> String {
    if ending.stops.is_empty() {
        "-".to_owned()
    } else {
        ending.stops.clone()
    }
}

/// A timeline of the restarts; two if the vendor documents another strategy than Apache Flink's.
fn timelines(restarting: &JobRestartStrategies, version: Version) -> Vec<Section> {
    let apache = &restarting.apache;
    if !restarting.differs() {
        return vec![timeline("Restarts of a job", apache, version)];
    }

    let mut sections = Vec::new();
    if let Some(documented) = &restarting.documented {
        let title = "Restarts of a job, as documented by MRS";
        sections.push(timeline(title, documented, version));
    }
    let title = format!("Restarts of a job, Apache Flink {version}");
    sections.push(timeline(&title, apache, version));
    sections
}

/// The failures in one row, and the pause after each in the next.
fn timeline(title: &str, resolution: &Resolution, version: Version) -> Section {
    let strategy = match &resolution.strategy {
        Ok(strategy) => strategy,
        Err(reason) => return Section::of_lines([format!("{title}: {reason}")]),
    };

    let mut columns: Vec<(String, String)> = (1..=MAX_PAUSES)
        .map_while(|failure| {
            let pause = pause_after(strategy, version, failure)?;
            Some((failure.to_string(), span_text(pause)))
        })
        .collect();
    let ending_failure = ending_failure(strategy);
    // Between the last pause and the failure that ends the job, others may be left out.
    if ending_failure.is_none_or(|failure| failure > MAX_PAUSES + 1) {
        columns.push(("...".to_owned(), "...".to_owned()));
    }
    if let Some(failure) = ending_failure {
        columns.push((failure.to_string(), "FAILED".to_owned()));
    }

    let (mut failures, mut pauses) = (vec!["failure".to_owned()], vec!["pause".to_owned()]);
    for (failure, pause) in columns {
        failures.push(failure);
        pauses.push(pause);
    }
    Section::rows([failures, pauses])
        .title(format!("{title}: {strategy}"))
        .footer(strategy_text(strategy))
}

/// What the timeline does not show of a strategy.
fn strategy_text(strategy: &Strategy) -> String {
    match *strategy {
        Strategy::None | Strategy::FixedDelay { .. } => String::new(),
        Strategy::FailureRate { interval_ms, .. } => {
            format!("each failure counts for {}", millis(interval_ms))
        }
        Strategy::ExponentialDelay {
            max_ms, reset_ms, ..
        } => format!(
            "the pause grows to {}, and starts small again after {} without a failure",
            millis(max_ms),
            millis(reset_ms)
        ),
    }
}

/// How the times of a scenario add up, and what else an administrator should know.
fn details_section(loaded: &LoadedConfig, scenario: &Scenario) -> Section {
    let mut rows = Vec::new();
    if scenario.is_documented && !scenario.ending.steps.is_empty() {
        rows.push(row(["", "MRS", "as the vendor documents"]));
    }
    rows.extend(sum_rows(&scenario.ending, scenario));

    let apache = scenario.apache.as_ref();
    if let Some(apache) = apache.filter(|ending| !ending.steps.is_empty()) {
        let version = format!("Flink {}", loaded.target.version);
        rows.push(row(["", "Apache", &version]));
        rows.extend(sum_rows(apache, scenario));
    }

    rows.push(row(["", "reaction", &scenario.reaction]));
    rows.extend(scenario.log.map(|log| row(["", "in the log", log])));
    rows.extend(scenario.notes.iter().map(|note| row(["", "note", note])));
    Section::rows(rows).title(format!("If {}", failure_text(loaded, scenario)))
}

/// The steps until all tasks run again, and their sum.
fn sum_rows(ending: &ScenarioEnd, scenario: &Scenario) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    for (index, step) in ending.steps.iter().enumerate() {
        let sign = match (index, step.along) {
            (0, _) => "",
            (_, true) => "or longer",
            (_, false) => "+",
        };
        rows.push(row([sign, &span_text(step.span), &step.what]));
    }

    if let Some(duration) = ending.duration.filter(|_| !rows.is_empty()) {
        let since = format!("counted from {}", scenario.counted_from);
        rows.push(row(["=", &span_text(duration), &since]));
    }
    rows
}

fn run_book(loaded: &LoadedConfig, scenarios: &[Scenario]) -> Section {
    let line = |scenario: &Scenario| {
        let failure = failure_text(loaded, scenario);
        vec!["-".to_owned(), format!("{failure}: {}", scenario.run_book)]
    };
    Section::rows(scenarios.iter().map(line)).title("For the run book")
}
