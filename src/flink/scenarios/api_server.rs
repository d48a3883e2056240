//! The API server of Kubernetes does not respond, so the leader cannot renew its lease.
//!
//! Measured with Flink 1.20.5 (`docs/measured.md`). Flink up to 1.17 has another elector.

use super::lease::{election_steps, without_leader, working_times};
use super::scenario::{Case, FailureKind, LostWork, Scenario, ScenarioEnd};
use super::span::{TimeSpan, TimeStep};
use super::task::when_text;
use crate::flink::election_times::ElectionTimes;
use crate::flink::version::Version;
use crate::words::millis;

/// The event from which the durations here are counted.
const API_SERVER_RETURN: &str = "the API server's return";

/// An outage in which the leader keeps its lease.
pub(super) fn short_outage(case: &Case<'_>) -> Scenario {
    predict(FailureKind::ApiServerPause, case, keeps_lease)
}

/// An outage in which the leader can miss its renew deadline.
pub(super) fn long_outage(case: &Case<'_>) -> Scenario {
    predict(FailureKind::ApiServer, case, loses_lease)
}

fn predict(
    kind: FailureKind,
    case: &Case<'_>,
    from_times: fn(&Case<'_>, ElectionTimes) -> Scenario,
) -> Scenario {
    let mut scenario = match working_times(case) {
        Err(reason) => without_leader(kind, case, &reason),
        Ok(_) if case.version < Version::V1_18 => unmeasured(kind, case),
        Ok(times) => from_times(case, times),
    };
    scenario.counted_from = API_SERVER_RETURN;
    scenario
}

fn unmeasured(kind: FailureKind, case: &Case<'_>) -> Scenario {
    let outcome =
        "the leader may step down, which restarts all jobs (not measured before Flink 1.18)";
    let ending = ScenarioEnd::without_duration(outcome);
    let mut scenario = Scenario::new(
        kind,
        case,
        "the leader may step down",
        ending,
        case.lost_work(),
    );
    scenario.run_book = format!(
        "When the API server is away, {outcome}. To do: afterwards, check the leader with `fctl leader status`."
    );
    scenario
}

fn keeps_lease(case: &Case<'_>, times: ElectionTimes) -> Scenario {
    let harmless_ms = times.harmless_outage_ms();
    let (ending, lost) = if harmless_ms == 0 {
        let outcome = "the leader steps down if a single renewal fails, which restarts all jobs";
        (ScenarioEnd::without_duration(outcome), case.lost_work())
    } else {
        let limit = millis(harmless_ms);
        let ending = ScenarioEnd {
            stops: format!("an outage of {limit}"),
            ..ScenarioEnd::unnoticed(format!(
                "for less than {limit}: the leader keeps its lease, and jobs keep running"
            ))
        };
        (ending, LostWork::nothing())
    };

    let run_book = format!(
        "If the API server is away {}.",
        match harmless_ms {
            0 => format!("even briefly, {}", ending.outcome),
            _ => ending.outcome.clone(),
        }
    );
    let mut scenario = Scenario::new(
        FailureKind::ApiServerPause,
        case,
        "the leader tries to renew its lease",
        ending,
        lost,
    );
    scenario.run_book = run_book;
    scenario.notes = vec![
        format!(
            "the leader renews its lease every {} (retry-period), and steps down {} after the last success (renew-deadline). So an outage can be too long although it is shorter than the deadline: with the defaults, 8 s were enough",
            millis(times.retry_ms),
            millis(times.deadline_ms)
        ),
        "this follows from the elector's code; what so short an outage does to a running checkpoint was not measured".to_owned(),
    ];
    scenario
}

fn loses_lease(case: &Case<'_>, times: ElectionTimes) -> Scenario {
    let deadline = millis(times.deadline_ms);
    let cause = format!(
        "no checkpoint completes, and the leader may lose its lease (always in an outage above {deadline})"
    );

    let (ending, to_do) = if case.version == Version::V1_18 {
        let outcome = format!(
            "{cause}; in 1.18.0 and 1.18.1 it never leads again, so only a standby JobManager can restore the jobs"
        );
        let ending = ScenarioEnd {
            stops: "each JobManager has lost its lease once".to_owned(),
            ..ScenarioEnd::without_duration(outcome)
        };
        (ending, "restart the JobManager that was the leader")
    } else {
        let expiry = TimeStep::then(
            "the lease expires, if it has not yet (lease-duration)",
            TimeSpan::new(0, times.lease_ms),
        );
        let steps = [expiry]
            .into_iter()
            .chain(election_steps(case, times))
            .collect();
        let outcome = format!("{cause}; then a leader is elected and restores all jobs");
        (
            ScenarioEnd::after_steps(outcome, steps),
            "check the leader with `fctl leader status`",
        )
    };

    let when = ending.duration.map_or_else(String::new, |span| {
        format!(", RUNNING again {} of its return", when_text(span))
    });
    let run_book = format!(
        "While the API server is away, {}{when}. To do: {to_do}.",
        ending.outcome
    );
    // No checkpoint completes during the outage, so the interval does not limit the loss.
    let lost = LostWork::described("work since the job's latest checkpoint");

    let mut scenario = Scenario::new(
        FailureKind::ApiServer,
        case,
        "the leader steps down; when the API server is back, a leader is elected",
        ending,
        lost,
    );
    scenario.run_book = run_book;
    scenario.notes = vec![
        "measured with Flink 1.20.5: in an outage of 40 s, the job kept running without checkpoints, and restarted when the API server was back. No process exited".to_owned(),
        "a longer renew-deadline and lease-duration let the leader survive longer outages, but make each failover slower".to_owned(),
    ];
    scenario
}
