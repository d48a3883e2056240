//! A task fails: the restart strategy decides whether and when the job restarts.

use super::delays::{all_pauses, ending_failure, ending_failure_text, granted_restarts};
use super::scenario::{Case, FailureKind, LostWork, Scenario, ScenarioEnd, sentence_case};
use super::span::{TimeSpan, TimeStep, span_text};
use crate::flink::restart::{Resolution, Strategy};
use crate::words::millis;

/// How the text of the step begins in which the restart strategy waits.
pub(super) const PAUSE_STEP: &str = "the pause before the restart";

pub(super) fn scenario(case: &Case<'_>) -> Scenario {
    let mut scenario = Scenario::new(
        FailureKind::Task,
        case,
        "the JobManager follows the restart strategy",
        ScenarioEnd::without_duration(""),
        case.lost_work(),
    );
    set_endings(case, &mut scenario, "", &[]);
    scenario.notes = notes(case, &scenario);
    scenario.run_book = sentence_case(&endings_text(case, &scenario));
    scenario
}

fn notes(case: &Case<'_>, scenario: &Scenario) -> Vec<String> {
    let mut notes = Vec::new();

    if let Some(otherwise) = &case.restarting.without_checkpoints {
        let what = match &otherwise.strategy {
            Ok(Strategy::None) => "fail for good at the first failure".to_owned(),
            Ok(strategy) => format!("restart with {strategy}"),
            Err(reason) => format!("cannot be submitted: {reason}"),
        };
        notes.push(format!(
            "this applies to jobs with checkpoints, which each job can turn on itself; jobs without checkpoints {what}"
        ));
    }

    let uses_up_attempts = case
        .restarting
        .apache
        .strategy
        .as_ref()
        .is_ok_and(|strategy| {
            matches!(strategy, Strategy::FixedDelay { .. })
                && ending_failure(strategy).is_some_and(|last| last > 1)
        });
    if uses_up_attempts {
        notes.push(
            "fixed-delay counts all failures of a job for as long as the same JobManager leads: used attempts do not come back"
                .to_owned(),
        );
    }

    let mut endings = std::iter::once(&scenario.ending).chain(&scenario.apache);
    if endings.any(|ending| ending.duration.is_none()) {
        let place = if case.settings.ha.is_by_kubernetes() {
            "the ConfigMaps"
        } else {
            "ZooKeeper"
        };
        notes.push(format!(
            "a FAILED job is not restored: Flink deletes its pointers in {place}, and its state can only be restored from a \
             retained checkpoint or a savepoint"
        ));
    }

    notes
}

/// Sets the ending under the chosen distribution and, if it differs, the one under Apache Flink,
/// with what is lost in each.
///
/// `steps_before` are the steps up to the restart. `prefix` is the text for them.
pub(super) fn set_endings(
    case: &Case<'_>,
    scenario: &mut Scenario,
    prefix: &str,
    steps_before: &[TimeStep],
) {
    let restarting = &case.restarting;
    let apache = restart_ending(case, &restarting.apache, prefix, steps_before);

    if !restarting.differs() {
        scenario.lost = lost_work(case, &apache);
        scenario.ending = apache;
        if restarting.is_promised {
            scenario.ending.outcome += " (MRS documents a restart with fixed-delay)";
        }
        return;
    }

    scenario.is_documented = true;
    scenario.ending = match &restarting.documented {
        Some(documented) => restart_ending(case, documented, prefix, steps_before),
        None => unlisted_ending(),
    };
    scenario.lost = lost_work(case, &scenario.ending);
    scenario.apache_lost = Some(lost_work(case, &apache));
    scenario.apache = Some(apache);
}

fn lost_work(case: &Case<'_>, ending: &ScenarioEnd) -> LostWork {
    if ending.duration.is_some() {
        case.lost_work()
    } else if ending.attempts.is_some() {
        LostWork::described("the job")
    } else {
        LostWork::described("no job runs")
    }
}

/// The ending if the job is restarted by this strategy.
fn restart_ending(
    case: &Case<'_>,
    resolution: &Resolution,
    prefix: &str,
    steps_before: &[TimeStep],
) -> ScenarioEnd {
    let strategy = match &resolution.strategy {
        Ok(strategy) => strategy,
        Err(reason) => {
            return ScenarioEnd {
                stops: "at once".to_owned(),
                ..ScenarioEnd::without_duration(format!("no job can be submitted: {reason}"))
            };
        }
    };
    let Some(pauses) = all_pauses(strategy, case.version) else {
        return ScenarioEnd {
            stops: "at once".to_owned(),
            attempts: Some(0),
            ..ScenarioEnd::without_duration("the job FAILS")
        };
    };

    let mut steps = steps_before.to_vec();
    steps.push(TimeStep::then(format!("{PAUSE_STEP}: {strategy}"), pauses));
    steps.push(case.deploy_step());

    let from = if case.restarting.checkpointing {
        " from its latest checkpoint"
    } else {
        " without its state, because it has no checkpoints"
    };
    ScenarioEnd {
        stops: ending_failure_text(strategy),
        attempts: granted_restarts(strategy),
        ..ScenarioEnd::after_steps(
            format!(
                "{prefix}the job restarts{from} ({})",
                strategy_text(strategy)
            ),
            steps,
        )
    }
}

/// What the vendor documents for a strategy that is missing in its list.
pub(super) fn unlisted_ending() -> ScenarioEnd {
    ScenarioEnd {
        stops: "at once".to_owned(),
        attempts: Some(0),
        ..ScenarioEnd::without_duration(
            "no job is restored, because only fixed-delay and failure-rate are listed",
        )
    }
}

/// `fixed-delay, 10 s`.
fn strategy_text(strategy: &Strategy) -> String {
    match strategy {
        Strategy::None => "none".to_owned(),
        Strategy::FixedDelay { delay_ms, .. } => format!("fixed-delay, {}", millis(*delay_ms)),
        Strategy::FailureRate { delay_ms, .. } => format!("failure-rate, {}", millis(*delay_ms)),
        Strategy::ExponentialDelay {
            initial_ms, max_ms, ..
        } => format!(
            "exponential-delay, {} to {}",
            millis(*initial_ms),
            millis(*max_ms)
        ),
    }
}

/// One sentence with outcome, time, loss and limit. If the vendor documents something else than
/// Apache Flink does, there is one sentence for each.
pub(super) fn endings_text(case: &Case<'_>, scenario: &Scenario) -> String {
    let ending = ending_text(&scenario.ending, &scenario.lost);
    match (&scenario.apache, &scenario.apache_lost) {
        (Some(apache), Some(lost)) => format!(
            "MRS documents: {ending} Apache Flink {}: {}",
            case.version,
            ending_text(apache, lost)
        ),
        _ => ending,
    }
}

fn ending_text(ending: &ScenarioEnd, lost: &LostWork) -> String {
    let Some(duration) = ending.duration else {
        return if ending.attempts.is_none() {
            format!("{}.", ending.outcome)
        } else {
            format!("{}; lost: {}.", ending.outcome, lost.words)
        };
    };

    let limit = if ending.stops.is_empty() {
        String::new()
    } else if let Some(limit) = ending.stops.strip_prefix("never ") {
        format!("; never gives up {limit}")
    } else {
        format!("; gives up at {}", ending.stops)
    };

    format!(
        "{}, RUNNING again {}; lost: {}{limit}.",
        ending.outcome,
        when_text(duration),
        lost.words
    )
}

/// `after 10-20 s`, `within 5 s`.
pub(super) fn when_text(span: TimeSpan) -> String {
    if span.min == 0 {
        format!("within {}", span_text(TimeSpan::new(span.max, span.max)))
    } else {
        format!("after {}", span_text(span))
    }
}
