//! The list in `data` of `recovery scenarios`: `schemas/report.v1.json`.

use crate::commands::gather::LoadedConfig;
use crate::flink::restart::Resolution;
use crate::flink::scenarios::delays::{ending_failure, granted_restarts, pause_after};
use crate::flink::scenarios::{
    FailureKind, JobRestartStrategies, OutageExits, Scenario, ScenarioEnd, SpreadJobFailures,
    TimeSpan, TimeStep, job_restart_strategies,
};
use crate::flink::version::Version;
use serde_json::{Value, json};

/// Largest number of pauses in the list `pauses_ms`.
const MAX_PAUSES: i64 = 16;

/// One object for each scenario.
pub(crate) fn list(loaded: &LoadedConfig, scenarios: &[Scenario]) -> Value {
    let target = &loaded.target;
    let restarting = job_restart_strategies(&loaded.settings, target.version, target.distribution);
    scenarios
        .iter()
        .map(|scenario| scenario_data(loaded, scenario, &restarting))
        .collect()
}

fn scenario_data(
    loaded: &LoadedConfig,
    scenario: &Scenario,
    restarting: &JobRestartStrategies,
) -> Value {
    let version = loaded.target.version;
    let apache = scenario.apache.as_ref();
    let mut row = json!({
        "scenario": scenario.kind.id(),
        "deployment": scenario.deployment.name(),
        "flink_version": version.to_string(),
        "distribution": loaded.target.distribution.name(),
        "acts": scenario.reaction,
        "outcome": scenario.ending.outcome,
        "outcome_by": if scenario.is_documented { "mrs" } else { "apache" },
        "apache_outcome": apache.map(|end| &end.outcome),
        "duration_ms": scenario.ending.duration.map(span_data),
        "apache_duration_ms": apache.and_then(|end| end.duration).map(span_data),
        "counted_from": scenario.counted_from,
        "detection_ms": scenario.detection.map(span_data),
        "silence_ms": scenario.silence.map(span_data),
        "spread_job": scenario.spread.map(spread_data),
        "without_slots_ms": scenario.without_slots.map(span_data),
        "exits": scenario.exits.map(exits_data),
        "log": scenario.log,
        "lost_ms": scenario.lost.ms,
        "lost": scenario.lost.words,
        "apache_lost": scenario.apache_lost.as_ref().map(|lost| &lost.words),
        "stops": not_empty(&scenario.ending.stops),
        "apache_stops": apache.and_then(|end| not_empty(&end.stops)),
        "attempts": scenario.ending.attempts,
        "apache_attempts": apache.and_then(|end| end.attempts),
        "steps": steps_data(&scenario.ending),
        "apache_steps": apache.map(steps_data),
        "notes": scenario.notes,
        "run_book": scenario.run_book,
        "restarts": null,
    });

    if let Some(earliest_ms) = scenario.ending.earliest_ms {
        row["earliest_ms"] = json!(earliest_ms);
    }
    if scenario.kind == FailureKind::Task {
        row["restarts"] = json!({
            "checkpointing": restarting.checkpointing,
            "documented": restarting.documented.as_ref().map(|resolution| restarts_data(resolution, version)),
            "apache": restarts_data(&restarting.apache, version),
        });
    }
    row
}

/// What happens to a job whose tasks run on several TaskManagers.
fn spread_data(spread: SpreadJobFailures) -> Value {
    let fails = if spread.fails() {
        "yes"
    } else if spread.may_fail() {
        "maybe"
    } else {
        "no"
    };
    json!({
        "failures": {"min": spread.failures.min, "max": spread.failures.max},
        "ending_failure": spread.ending,
        "fails": fails,
    })
}

/// When each process exits, in the order in which they are started again.
fn exits_data(exits: OutageExits) -> Value {
    let all = [
        ("leading-jobmanager", Some(exits.leader)),
        ("standby-jobmanager", exits.standby),
        ("taskmanager", Some(exits.taskmanager)),
        ("idle-taskmanager", Some(exits.idle_taskmanager)),
    ];
    all.into_iter()
        .filter_map(|(process, after)| {
            Some(json!({"process": process, "after_ms": span_data(after?)}))
        })
        .collect()
}

fn not_empty(text: &str) -> Option<&str> {
    (!text.is_empty()).then_some(text)
}

fn span_data(span: TimeSpan) -> Value {
    json!({"min": span.min, "max": span.max})
}

fn steps_data(ending: &ScenarioEnd) -> Vec<Value> {
    let step_data = |step: &TimeStep| {
        json!({
            "what": step.what, "min_ms": step.span.min, "max_ms": step.span.max, "beside_the_last": step.along,
        })
    };
    ending.steps.iter().map(step_data).collect()
}

/// A restart strategy, with the pause after each failure.
fn restarts_data(resolution: &Resolution, version: Version) -> Value {
    let strategy = resolution.strategy.as_ref().ok();
    let pauses: Vec<Value> = strategy.map_or_else(Vec::new, |strategy| {
        (1..=MAX_PAUSES)
            .map_while(|failure| pause_after(strategy, version, failure))
            .map(span_data)
            .collect()
    });

    let mut value = crate::commands::config::data::strategy_data(resolution);
    value["pauses_ms"] = json!(pauses);
    value["restarts"] = json!(strategy.and_then(granted_restarts));
    value["ending_failure"] = json!(strategy.and_then(ending_failure));
    value
}
