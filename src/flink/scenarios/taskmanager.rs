//! A TaskManager is lost: how Flink notices it, and where its tasks run afterwards.
//!
//! Measured with 1.12.5, 1.13.6, 1.14.6, 1.17.2, 1.20.5 and 2.3.0 (`docs/measured.md`).

use super::delays::{ending_failure, failures_within, granted_restarts, time_until_job_ends};
use super::inputs::Heartbeats;
use super::scenario::{
    Case, FailureKind, LostWork, Scenario, ScenarioEnd, SpreadJobFailures, sentence_case,
};
use super::span::{TimeSpan, TimeStep, span_text, total};
use super::task::{self, when_text};
use crate::flink::options;
use crate::flink::restart::Strategy;
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::words::millis;

/// Time until YARN has started a container and the TaskManager in it. Measured: 10.8 and 13.1 s on
/// an idle cluster.
const CONTAINER_START: TimeSpan = TimeSpan {
    min: 5_000,
    max: 30_000,
};

/// Added to each detection time: ResourceManager and JobMaster send their heartbeats independently,
/// and messages take time.
const CLOCKS_MS: i64 = 1_000;

/// Time from a restart on a lost TaskManager until that restart fails.
const FAILED_RESTART: TimeSpan = TimeSpan { min: 20, max: 500 };

pub(super) fn scenario(case: &Case<'_>) -> Scenario {
    if case.deployment == Deployment::Local {
        return one_process(case);
    }

    let heartbeats = match &case.inputs.heartbeats {
        Ok(heartbeats) => *heartbeats,
        Err(reason) => return refused_heartbeats(case, reason),
    };

    let (acts, prefix) = replacement_text(case.deployment);
    let mut scenario = Scenario::new(
        FailureKind::TaskManager,
        case,
        acts,
        ScenarioEnd::without_duration(""),
        case.lost_work(),
    );

    let detection_step = detection_step(case, heartbeats);
    let detection = detection_step.span;
    let mut steps = vec![detection_step];
    if case.deployment == Deployment::Yarn {
        steps.push(TimeStep::then(
            "YARN starts a new container with a TaskManager (measured: 10.8 and 13.1 s on an idle cluster)",
            CONTAINER_START,
        ));
    }

    task::set_endings(case, &mut scenario, prefix, &steps);
    allow_pause_during_detection(&mut scenario);

    scenario.log = Some(if heartbeats.is_by_delivery() {
        "is no longer reachable"
    } else {
        "timed out"
    });
    scenario.detection = Some(detection);
    scenario.silence = Some(heartbeats.silence().plus(TimeSpan::new(0, CLOCKS_MS)));
    scenario.spread = spread(case, detection);
    scenario.without_slots = without_slots(case, detection);
    scenario.notes = notes(case, heartbeats, &scenario);
    scenario.run_book = run_book_text(case, &scenario, heartbeats);
    scenario
}

/// A local cluster: JobManager and TaskManager share one process.
fn one_process(case: &Case<'_>) -> Scenario {
    let ending = ScenarioEnd {
        stops: "at once".to_owned(),
        attempts: Some(0),
        ..ScenarioEnd::without_duration("everything runs in this process: all jobs are lost")
    };

    let mut scenario = Scenario::new(
        FailureKind::TaskManager,
        case,
        "nobody",
        ending,
        LostWork::described("all jobs"),
    );
    scenario.run_book = "Everything runs in one process: start it again.".to_owned();
    scenario
}

/// Flink refuses the heartbeat options.
fn refused_heartbeats(case: &Case<'_>, reason: &str) -> Scenario {
    let mut scenario = Scenario::new(
        FailureKind::TaskManager,
        case,
        "nobody",
        ScenarioEnd::without_duration(format!("Flink does not start: {reason}")),
        case.lost_work(),
    );
    scenario.run_book = format!("Flink does not start with this file: {reason}.");
    scenario
}

/// Which component replaces the TaskManager, and the text for it before `the job restarts`.
fn replacement_text(deployment: Deployment) -> (&'static str, &'static str) {
    match deployment {
        Deployment::Yarn => (
            "the JobManager detects the loss; YARN starts a new container",
            "YARN starts a new container; ",
        ),
        Deployment::Kubernetes => (
            "the JobManager detects the loss; Kubernetes starts a new pod",
            "a new pod starts; if it runs in time or other TaskManagers have free slots, ",
        ),
        _ => (
            "the JobManager detects the loss; nothing starts a new TaskManager",
            "if other TaskManagers have free slots, ",
        ),
    }
}

/// Sets the minimum of the pause before the restart to 0.
///
/// The tasks of a job on several TaskManagers fail at once. Such a job pauses while Flink still has
/// to notice the loss, so the pause does not always add to the total time.
fn allow_pause_during_detection(scenario: &mut Scenario) {
    for ending in std::iter::once(&mut scenario.ending).chain(&mut scenario.apache) {
        for step in &mut ending.steps {
            if step.what.starts_with(task::PAUSE_STEP) {
                step.what.push_str(
                    "; for a job on several TaskManagers, this pause can end before Flink detects the loss",
                );
                step.span.min = 0;
            }
        }
        ending.duration = ending.duration.map(|_| total(&ending.steps));
    }
}

/// Time until Flink notices that the process has exited.
fn detection_step(case: &Case<'_>, heartbeats: Heartbeats) -> TimeStep {
    let interval = millis(heartbeats.interval_ms);
    let mut what = match delivery_threshold(heartbeats) {
        Some(threshold) => format!(
            "Flink detects the loss by {threshold} undeliverable heartbeats in a row ({} {threshold}), one every {interval} (heartbeat.interval)",
            options::RPC_FAILURES
        ),
        None => format!(
            "Flink detects the loss by heartbeat.timeout ({}), counted from the last heartbeat, which is up to {interval} old \
             (heartbeat.interval)",
            millis(heartbeats.timeout_ms)
        ),
    };

    let mut span = heartbeats.process_loss();
    if case.deployment == Deployment::Yarn {
        // The NodeManager reports the end of the container. How fast the job reacts was not
        // measured.
        span.min = 0;
        what.push_str("; or earlier, if YARN reports that the container has ended (not measured)");
    }
    if case.deployment == Deployment::Kubernetes {
        span = TimeSpan::new(0, heartbeats.silence().max);
        what.push_str(
            "; up to heartbeat.timeout if the address of the pod is gone; or earlier, if the TaskManager stops in order or Flink's native mode sees the pod end (not measured with pods)",
        );
    }
    span.max = span.max.saturating_add(CLOCKS_MS);

    TimeStep::then(what, span)
}

/// The number of undeliverable heartbeats that reveals a lost process. `None` if the timeout is
/// earlier.
fn delivery_threshold(heartbeats: Heartbeats) -> Option<i32> {
    heartbeats.threshold.filter(|_| heartbeats.is_by_delivery())
}

/// How often a job on several TaskManagers fails before Flink notices the loss.
///
/// Measured: with 1.14.6 and 1.20.5 each restart fails at once (`RecipientUnreachableException`)
/// until Flink notices the loss. 1.12.5 and 1.13.6 delay the restart of the lost tasks until then.
fn spread(case: &Case<'_>, detection: TimeSpan) -> Option<SpreadJobFailures> {
    let strategy = case.restarting.apache.strategy.as_ref().ok()?;
    let ending = ending_failure(strategy);
    if ending == Some(1) {
        // The first failure ends the job, whether Flink has noticed the loss or not.
        return None;
    }

    let failures = if case.version < Version::V1_14 || case.inputs.is_adaptive {
        TimeSpan { min: 1, max: 1 }
    } else {
        // Long pauses and slow restarts leave time for few failures; short and fast ones for many.
        let fewest = failures_within(
            strategy,
            case.version,
            detection.min,
            FAILED_RESTART.max,
            |pause| pause.max,
        );
        let most = failures_within(
            strategy,
            case.version,
            detection.max,
            FAILED_RESTART.min,
            |pause| pause.min,
        );
        TimeSpan::new(fewest, most)
    };
    Some(SpreadJobFailures { failures, ending })
}

/// Time until a job on a standalone cluster FAILS because no slots are free.
///
/// Each restart fails, at once or after `slot.request.timeout`. Measured with 1.12.5 and 1.20.5: a
/// leader refuses slots at once if it is older than `resourcemanager.standalone.start-up-time`.
fn without_slots(case: &Case<'_>, detection: TimeSpan) -> Option<TimeSpan> {
    let is_standalone = matches!(
        case.deployment,
        Deployment::Standalone | Deployment::Unknown
    );
    if !is_standalone || case.inputs.is_adaptive {
        return None;
    }

    let strategy = case.restarting.apache.strategy.as_ref().ok()?;
    let restarts = granted_restarts(strategy)?;
    let mut pauses = time_until_job_ends(strategy, case.version)?;
    if matches!(strategy, Strategy::FailureRate { .. }) {
        // Failures that waited for slots can be too far apart to count. Failures after the start-up
        // time are not.
        pauses = pauses.plus(TimeSpan::new(0, pauses.max));
    }

    let slot_wait_ms = case.inputs.slot_wait_ms.as_ref().ok()?.max(&0);
    let start_up_ms = case.inputs.start_up_ms.as_ref().ok()?.max(&0);
    let longest_wait_ms = slot_wait_ms.saturating_add(CLOCKS_MS);
    let all_waits_ms = longest_wait_ms
        .saturating_mul(restarts)
        .min(start_up_ms.saturating_add(longest_wait_ms));

    Some(detection.plus(pauses).plus(TimeSpan::new(0, all_waits_ms)))
}

fn notes(case: &Case<'_>, heartbeats: Heartbeats, scenario: &Scenario) -> Vec<String> {
    let mut notes = vec![
        "Akka's DeathWatch, which the HA documentation names, has no effect in Flink 1.12 to 2.3: Flink logs the broken \
         connection at once (\"address is now gated\"), but does not react to it"
            .to_owned(),
    ];

    if heartbeats.is_by_delivery() {
        notes.push(format!(
            "if a TaskManager hangs or its host does not respond, only heartbeat.timeout detects that: after {}",
            span_text(heartbeats.silence())
        ));
    }

    notes.push(match case.deployment {
        Deployment::Yarn => "if YARN has no room for a new container, the job waits".to_owned(),
        Deployment::Kubernetes => {
            "the kubelet restarts a container that has exited; a lost pod is replaced by its Deployment, or in native mode by Flink. fctl does not know how long a pod needs to start: without free slots, the job waits for it".to_owned()
        }
        _ => without_slots_note(case, scenario.without_slots),
    });

    if case.inputs.is_adaptive {
        notes.push(
            "the adaptive scheduler was not measured: it may continue with fewer slots".to_owned(),
        );
    }

    notes.extend(scenario.spread.map(|spread| spread_note(case, spread)));
    notes
}

fn without_slots_note(case: &Case<'_>, without_slots: Option<TimeSpan>) -> String {
    let start_up = case
        .inputs
        .start_up_ms
        .as_ref()
        .map_or_else(|_| "its start-up time".to_owned(), |ms| millis(*ms));
    let end = without_slots.map_or_else(String::new, |span| {
        format!(
            "; the job FAILS {} after the loss, unless a TaskManager is started before",
            span_text(span)
        )
    });

    format!(
        "without free slots, each restart fails and uses up an attempt: at once if the leader has led for more than {start_up} \
         (resourcemanager.standalone.start-up-time), else after slot.request.timeout{end}"
    )
}

fn spread_note(case: &Case<'_>, spread: SpreadJobFailures) -> String {
    let how = if case.version < Version::V1_14 {
        "its restart waits until Flink detects the loss"
    } else {
        "until Flink detects the loss, each restart uses the lost TaskManager and fails"
    };

    let TimeSpan { min, max } = spread.failures;
    let failures = match (min, max) {
        (1, 1) => "1 failure".to_owned(),
        _ if min == max => format!("{max} failures"),
        _ => format!("{min} to {max} failures"),
    };

    let end = if spread.fails() {
        ": the job FAILS before Flink detects the loss"
    } else if spread.may_fail() {
        ": the job may FAIL before Flink detects the loss"
    } else {
        ""
    };

    format!(
        "a job that exchanges data between TaskManagers fails within 0.2 s, because its connections break; {how}; the restart \
         strategy counts {failures}{end}"
    )
}

fn run_book_text(case: &Case<'_>, scenario: &Scenario, heartbeats: Heartbeats) -> String {
    let when = scenario.detection.map_or_else(String::new, when_text);
    let signal = match delivery_threshold(heartbeats) {
        Some(_) if case.deployment == Deployment::Kubernetes => {
            "undeliverable heartbeats or heartbeat.timeout".to_owned()
        }
        Some(1) => "an undeliverable heartbeat".to_owned(),
        Some(threshold) => format!("{threshold} undeliverable heartbeats"),
        None => "heartbeat.timeout".to_owned(),
    };

    let spread = match scenario.spread {
        Some(spread) if spread.fails() => {
            " Jobs that exchange data between TaskManagers FAIL before that: their attempts are used up."
        }
        Some(spread) if spread.may_fail() => {
            " Jobs that exchange data between TaskManagers may FAIL before that: their attempts are used up."
        }
        _ => "",
    };

    format!(
        "Flink detects the loss {when} by {signal}, not by Akka's DeathWatch.{spread} {}{}",
        sentence_case(&task::endings_text(case, scenario)),
        to_do_text(case, scenario)
    )
}

/// What the operator has to do. Empty if that is nothing.
fn to_do_text(case: &Case<'_>, scenario: &Scenario) -> String {
    let is_replaced = matches!(case.deployment, Deployment::Yarn | Deployment::Kubernetes);
    if is_replaced || case.restarting.apache.strategy.is_err() {
        return String::new();
    }
    match scenario.without_slots {
        Some(span) => format!(
            " To do: start the TaskManager again, because nothing else does; without free slots, the job FAILS {}.",
            when_text(span)
        ),
        None => " To do: start the TaskManager again, because nothing else does.".to_owned(),
    }
}
