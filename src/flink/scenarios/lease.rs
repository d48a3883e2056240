//! The process of the leading JobManager exits while Kubernetes elects the leader. The next leader
//! has to wait until the lease of the old one has expired.
//!
//! Measured with plain processes on a real API server, without pods (`docs/measured.md`).

use super::scenario::{Case, FailureKind, LostWork, Scenario, ScenarioEnd};
use super::span::{TimeSpan, TimeStep, span_text, total};
use crate::flink::election_times::{ElectionFault, ElectionTimes};
use crate::flink::target::Deployment;
use crate::flink::version::Version;
use crate::words::millis;

const POD_START_NOTE: &str = "fctl does not know how long a pod needs to start. After repeated crashes, the kubelet waits longer each time";

pub(super) fn leader_exits(case: &Case<'_>) -> Scenario {
    let times = match working_times(case) {
        Ok(times) => times,
        Err(reason) => return without_leader(FailureKind::JobManager, case, &reason),
    };

    let expiry = TimeSpan::new(
        times.lease_ms.saturating_sub(times.retry_ms),
        times.lease_ms,
    );
    let expiry_step = TimeStep::then(
        format!(
            "the lease expires {} (lease-duration) after its last renewal, which is up to {} old (retry-period)",
            millis(times.lease_ms),
            millis(times.retry_ms)
        ),
        expiry,
    );
    let steps: Vec<TimeStep> = [expiry_step]
        .into_iter()
        .chain(election_steps(case, times))
        .collect();

    let mut scenario = if case.replicas.is_some_and(|count| count < 2) {
        without_standby(case, &steps)
    } else {
        with_standby(case, steps)
    };
    scenario.detection = Some(expiry);
    scenario.log = Some("granted leadership");
    scenario.notes.extend([
        POD_START_NOTE.to_owned(),
        "an orderly stop (SIGTERM, as when a pod is deleted) is rarely faster: in 7 of 8 runs, the next leader had to wait for the lease, too".to_owned(),
        "the jobs wait 30 s longer if the new ResourceManager first reads the address of the old leader (cluster.registration.refused-registration-delay)".to_owned(),
    ]);
    scenario
}

/// The times of the election.
///
/// # Errors
/// Why no JobManager stays the leader with them.
pub(super) fn working_times(case: &Case<'_>) -> Result<ElectionTimes, String> {
    let times = case.election.clone()?;
    match times.fault(case.version) {
        Some(ElectionFault::NeverStarts) => Err("retry-period is 0".to_owned()),
        Some(ElectionFault::MissesDeadline) => {
            Err("the renew deadline passes before the leader renews its lease".to_owned())
        }
        None => Ok(times),
    }
}

/// The scenario for a configuration with which the election does not work.
pub(super) fn without_leader(kind: FailureKind, case: &Case<'_>, reason: &str) -> Scenario {
    let ending = ScenarioEnd {
        stops: "at once".to_owned(),
        ..ScenarioEnd::without_duration(format!("no JobManager stays the leader: {reason}"))
    };
    let mut scenario = Scenario::new(
        kind,
        case,
        "nobody",
        ending,
        LostWork::described("no job runs"),
    );
    scenario.run_book = format!("No JobManager stays the leader with this file: {reason}.");
    scenario
}

/// The steps from an expired lease until all tasks run.
pub(super) fn election_steps(case: &Case<'_>, times: ElectionTimes) -> Vec<TimeStep> {
    let mut steps = vec![
        TimeStep::then(
            "a JobManager takes the lease at its next attempt; it pauses for 1 to 2.2 times retry-period between two attempts",
            TimeSpan::new(0, times.longest_look_ms()),
        ),
        case.takeover_step(),
    ];
    if case.version <= Version::V1_15 {
        steps.push(TimeStep::then(
            "up to Flink 1.15, tasks can start up to two retry-periods later (measured: 5-10 s)",
            TimeSpan::new(0, times.retry_ms.saturating_mul(2)),
        ));
    }
    steps
}

/// Who starts the process again: `the kubelet restarts the container`.
fn restart_text(case: &Case<'_>) -> &'static str {
    if case.deployment == Deployment::Kubernetes {
        "the kubelet restarts the container"
    } else {
        "in a pod, the kubelet restarts the container"
    }
}

fn with_standby(case: &Case<'_>, steps: Vec<TimeStep>) -> Scenario {
    let duration = total(&steps);
    let restart = restart_text(case);
    let outcome = match case.replicas {
        Some(count) => format!(
            "when the lease has expired, another one of the {count} JobManagers becomes the leader and restores all jobs"
        ),
        None => format!(
            "when the lease has expired, a standby JobManager restores all jobs; without one, {restart}, which can take longer"
        ),
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        format!("a standby JobManager takes the expired lease; {restart}"),
        ScenarioEnd::after_steps(outcome, steps),
        case.lost_work(),
    );
    scenario.run_book = format!(
        "With a standby JobManager, the jobs are RUNNING again {} after the crash. Without one, they also wait until the JobManager has started again: {restart}. Lost: {}. To do: check the leader with `fctl leader status`.",
        span_text(duration),
        scenario.lost.words
    );
    scenario
}

/// The new process has a new identity, so it waits for the lease like a standby JobManager.
fn without_standby(case: &Case<'_>, steps: &[TimeStep]) -> Scenario {
    let duration = total(steps);
    let restart = restart_text(case);
    let ending = ScenarioEnd {
        earliest_ms: Some(duration.min),
        steps: steps.to_vec(),
        ..ScenarioEnd::without_duration(format!(
            "no standby: {restart}; the new JobManager restores all jobs when it has started and the lease has expired"
        ))
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        restart,
        ending,
        case.lost_work(),
    );
    scenario.notes.push(format!(
        "if the JobManager starts before the old lease has expired, the jobs run again after {}",
        span_text(duration)
    ));
    scenario.run_book = format!(
        "There is no standby JobManager: {restart}. The jobs are RUNNING again {} after the crash, or later if the pod starts slowly. Lost: {}. To do: check that the pod runs, then check the leader with `fctl leader status`.",
        span_text(duration),
        scenario.lost.words
    );
    scenario
}
