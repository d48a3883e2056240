//! The process of the leading JobManager exits (kill -9, out of memory, a fatal error): which one
//! becomes leader, and when.
//!
//! Most of the time is spent waiting until ZooKeeper ends the session of the old leader. Measured
//! with a session timeout of 60 s, of which the server granted 40 s: the new leader was there after
//! 40.0 to 42.4 s on standalone, after 41.7 s on YARN (`docs/measured.md`).

use super::delays::ordinal;
use super::inputs::YarnAttempts;
use super::lease;
use super::outage::{TICK_MS, granted_session};
use super::scenario::{Case, FailureKind, LostWork, Scenario, ScenarioEnd, sentence_case};
use super::span::{TimeSpan, TimeStep, span_text};
use super::task;
use crate::flink::ha::HaMode;
use crate::flink::target::Deployment;
use crate::words::millis;

/// Time that YARN needs to start the next attempt, until its JobManager can become leader.
/// Measured: 5.4 to 12.1 s.
pub(super) const ATTEMPT_START: TimeSpan = TimeSpan {
    min: 5_000,
    max: 15_000,
};

/// A ZooKeeper client sends a ping after a third of its session timeout, and at least every 10 s
/// (`ClientCnxn`).
const MAX_PING_MS: i64 = 10_000;

const BROKEN_POINTER_NOTE: &str = "if one pointer in the HA data is broken, the new leader crashes, and so does each standby JobManager after it";
const RESTART_STRATEGY_NOTE: &str = "the restart strategy does not matter here: the new leader restores the jobs (also measured with `none`)";

/// The scenario under the chosen distribution.
///
/// If the restart strategy is missing in the vendor's list, the vendor's statement comes first and
/// the behaviour of Apache Flink second.
pub(super) fn scenario(case: &Case<'_>) -> Scenario {
    let mut scenario = apache_scenario(case);

    if case.restarting.is_unlisted
        && (scenario.ending.duration.is_some() || scenario.ending.earliest_ms.is_some())
    {
        scenario.run_book = format!(
            "MRS documents: no job is restored with exponential-delay. Apache Flink {}: {}",
            case.version, scenario.run_book
        );
        scenario.apache = Some(std::mem::replace(
            &mut scenario.ending,
            task::unlisted_ending(),
        ));
        scenario.apache_lost = Some(std::mem::replace(
            &mut scenario.lost,
            LostWork::described("all jobs"),
        ));
        scenario.is_documented = true;
    }

    scenario
}

/// What Apache Flink does.
pub(super) fn apache_scenario(case: &Case<'_>) -> Scenario {
    if case.settings.ha.is_by_kubernetes() && case.deployment != Deployment::Local {
        return lease::leader_exits(case);
    }

    match case.settings.ha.mode.value {
        HaMode::None => without_ha(case),
        HaMode::ZooKeeper => match case.deployment {
            Deployment::Yarn => yarn(case),
            Deployment::Standalone | Deployment::Unknown => standalone(case),
            Deployment::Local => one_process(case),
            Deployment::Kubernetes => unmeasured(case, "Kubernetes starts the pod again"),
        },
        HaMode::Kubernetes | HaMode::FactoryClass => unmeasured(
            case,
            "the HA services of this configuration elect the next leader",
        ),
    }
}

/// Time until ZooKeeper ends the session of a client that has exited.
pub(super) fn session_end_step(case: &Case<'_>) -> TimeStep {
    let requested_ms = case.settings.ha.session_timeout_ms.value;
    let granted = granted_session(requested_ms);
    let ping_age_ms = (granted.min / 3).min(MAX_PING_MS);

    TimeStep::then(
        format!(
            "ZooKeeper ends the old session after its timeout. Flink requests {}; a server with the usual tickTime of 2 s \
             grants 4 to 40 s. The timeout starts with the last ping, which is up to a third of the timeout (at most 10 s) \
             before the failure. Sessions end only on a tick",
            millis(requested_ms)
        ),
        TimeSpan::new(
            granted.min.saturating_sub(ping_age_ms),
            granted.max.saturating_add(TICK_MS),
        ),
    )
}

fn standalone(case: &Case<'_>) -> Scenario {
    let acts = match case.masters {
        Some(2..) | None => {
            "ZooKeeper ends the old session; a standby JobManager becomes the leader"
        }
        Some(_) => "ZooKeeper ends the old session; nothing starts a JobManager",
    };
    let outcome = match case.masters {
        Some(count @ 2..) => {
            format!(
                "another one of the {count} JobManagers in conf/masters becomes the leader and restores all jobs"
            )
        }
        Some(count) => format!(
            "no standby (conf/masters lists {count}): when you start a JobManager again, it restores all jobs"
        ),
        None => {
            "a standby JobManager, if one runs, becomes the leader and restores all jobs".to_owned()
        }
    };

    let session_end = session_end_step(case);
    let detection = session_end.span;
    let ending = ScenarioEnd {
        stops: "no standby is left".to_owned(),
        ..ScenarioEnd::after_steps(outcome, vec![session_end, case.takeover_step()])
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        acts,
        ending,
        case.lost_work(),
    );
    scenario.detection = Some(detection);
    scenario.log = Some("granted leadership");
    scenario.notes = vec![
        "after an orderly stop (SIGTERM), a standby JobManager leads after 0.2-1.3 s (measured): the session ends at once".to_owned(),
        BROKEN_POINTER_NOTE.to_owned(),
        RESTART_STRATEGY_NOTE.to_owned(),
    ];
    scenario.run_book = run_book_text(
        &scenario,
        "check the leader with `fctl leader status`, then start the failed JobManager again as standby",
    );
    scenario
}

fn yarn(case: &Case<'_>) -> Scenario {
    let attempts = match &case.inputs.attempts {
        Ok(attempts) => *attempts,
        Err(reason) => return refused_by_yarn(case, reason),
    };

    let session_end = session_end_step(case);
    let detection = session_end.span;

    let (ending, lost) = if attempts.limit() == 1 {
        let ending = ScenarioEnd {
            stops: "at once".to_owned(),
            attempts: Some(1),
            ..ScenarioEnd::without_duration("the application FAILS: it has only one attempt")
        };
        (ending, LostWork::described("the application"))
    } else {
        let next_attempt = TimeStep::beside(
            "at the same time, YARN starts the next application attempt (measured: 5.4-12.1 s on an idle cluster)",
            ATTEMPT_START,
        );
        let ending = ScenarioEnd {
            stops: yarn_limit_text(case),
            attempts: Some(i64::from(attempts.limit())),
            ..ScenarioEnd::after_steps(
                "YARN starts the next application attempt, which restores all jobs when the old session has ended",
                vec![session_end, next_attempt, case.takeover_step()],
            )
        };
        (ending, case.lost_work())
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        "YARN starts the next application attempt; ZooKeeper ends the old session",
        ending,
        lost,
    );

    scenario.detection = Some(detection);
    scenario.log = Some("granted leadership");
    scenario.notes = vec![
        granted_attempts_text(attempts),
        "until the next attempt leads, no job runs, and none can be submitted".to_owned(),
        "TaskManagers keep their containers; the loss of a whole NodeManager host was not measured".to_owned(),
        "the HA data of a failed application stays: a new application with the same cluster-id restores its jobs"
            .to_owned(),
        BROKEN_POINTER_NOTE.to_owned(),
    ];
    scenario.run_book = run_book_text(&scenario, "check the attempts of the application in YARN");
    scenario
}

/// How many of the requested attempts YARN grants, for example `Flink asks for 5 attempts, but YARN
/// grants 2 (yarn-site.xml)`.
fn granted_attempts_text(attempts: YarnAttempts) -> String {
    match attempts.granted {
        Some(granted) if attempts.is_left_to_yarn() => {
            format!("Flink leaves the number of attempts to YARN, which grants {granted} (yarn-site.xml)")
        }
        Some(granted) if granted < attempts.requested => format!(
            "Flink asks for {} attempts, but YARN grants {granted} (yarn-site.xml)",
            attempts.requested
        ),
        Some(_) => "YARN grants all attempts that Flink asks for (yarn-site.xml)".to_owned(),
        None => "YARN may grant fewer attempts than Flink asks for; no yarn-site.xml was read \
                 (yarn.resourcemanager.am.global.max-attempts, else yarn.resourcemanager.am.max-attempts, default 2)"
            .to_owned(),
    }
}

/// Which failure ends the application, and where that limit comes from: `the 2nd failure within 10
/// s, Flink's default`.
pub(super) fn yarn_limit_text(case: &Case<'_>) -> String {
    let Ok(attempts) = &case.inputs.attempts else {
        return String::new();
    };

    let origin = if attempts.is_left_to_yarn() {
        ", YARN's default"
    } else if attempts.limit() < attempts.requested {
        ", YARN's limit"
    } else if attempts.is_set {
        ""
    } else {
        ", Flink's default"
    };

    format!(
        "the {} failure {}{origin}",
        ordinal(i64::from(attempts.limit())),
        attempts.counted_text()
    )
}

fn without_ha(case: &Case<'_>) -> Scenario {
    match case.deployment {
        Deployment::Standalone | Deployment::Unknown => without_ha_on_standalone(case),
        Deployment::Yarn => without_ha_on_yarn(case),
        Deployment::Kubernetes => unmeasured(
            case,
            "Kubernetes starts the pod again, but there is no high availability",
        ),
        Deployment::Local => one_process(case),
    }
}

fn without_ha_on_standalone(case: &Case<'_>) -> Scenario {
    let ending = ScenarioEnd {
        stops: "at once".to_owned(),
        attempts: Some(0),
        ..ScenarioEnd::without_duration(
            "every job is lost: nothing starts a new JobManager, and it would not know the jobs",
        )
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        "nobody",
        ending,
        LostWork::described("all jobs"),
    );

    scenario.notes = vec![
        "a job can only be restored from a retained checkpoint or a savepoint (flink run -s)"
            .to_owned(),
    ];
    scenario.run_book =
        "Without high availability, every job is lost with its JobManager: start a JobManager and submit each job again from \
         its latest retained checkpoint or savepoint (flink run -s)."
            .to_owned();
    scenario
}

fn without_ha_on_yarn(case: &Case<'_>) -> Scenario {
    let attempts = match &case.inputs.attempts {
        Ok(attempts) => *attempts,
        Err(reason) => return refused_by_yarn(case, reason),
    };

    let (outcome, stops) = if attempts.limit() == 1 {
        (
            "the application ends, and its jobs are lost: it has one attempt and no high availability",
            "at once".to_owned(),
        )
    } else {
        (
            "a new attempt may start, but without high availability it does not know the jobs",
            yarn_limit_text(case),
        )
    };
    let ending = ScenarioEnd {
        stops,
        attempts: Some(i64::from(attempts.limit())),
        ..ScenarioEnd::without_duration(outcome)
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        "YARN",
        ending,
        LostWork::described("all jobs"),
    );
    scenario.notes = vec![
        "taken from Flink's code, not measured: without high availability, YarnClusterDescriptor asks for 1 attempt".to_owned(),
    ];
    scenario.run_book =
        "Without high availability, the jobs are lost with their ApplicationMaster: submit each again from its latest retained \
         checkpoint or savepoint (flink run -s)."
            .to_owned();
    scenario
}

/// A local cluster: JobManager and TaskManager share one process.
fn one_process(case: &Case<'_>) -> Scenario {
    let ending = ScenarioEnd {
        stops: "at once".to_owned(),
        attempts: Some(0),
        ..ScenarioEnd::without_duration(
            "everything runs in this process: all jobs are lost, and nothing starts it again",
        )
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        "nobody",
        ending,
        LostWork::described("all jobs"),
    );
    scenario.run_book = "Everything runs in one process: start it again.".to_owned();
    scenario
}

/// Flink refuses the number of attempts, so no application can be started.
fn refused_by_yarn(case: &Case<'_>, reason: &str) -> Scenario {
    unmeasured(
        case,
        &format!("the application cannot be submitted: {reason}"),
    )
}

/// A scenario without a time range.
fn unmeasured(case: &Case<'_>, outcome: &str) -> Scenario {
    let lost = if case.settings.ha.mode.value.is_active() {
        case.lost_work()
    } else {
        LostWork::described("all jobs")
    };

    let mut scenario = Scenario::new(
        FailureKind::JobManager,
        case,
        outcome,
        ScenarioEnd::without_duration(format!("{outcome} (not measured)")),
        lost,
    );

    scenario.notes = vec!["no time is given, because this was not measured".to_owned()];
    scenario.run_book = format!(
        "{}; how long that takes was not measured.",
        sentence_case(outcome)
    );
    scenario
}

/// Outcome, time, loss and limit of a scenario, and what the operator has to do.
fn run_book_text(scenario: &Scenario, to_do: &str) -> String {
    let ending = &scenario.ending;
    let duration = ending.duration.map_or_else(String::new, |span| {
        format!(", RUNNING again {} after the crash", span_text(span))
    });
    let stops = if ending.stops.is_empty() || ending.duration.is_none() {
        String::new()
    } else {
        format!(" Gives up when: {}.", ending.stops)
    };

    format!(
        "{}{duration}. Lost: {}.{stops} To do: {to_do}.",
        sentence_case(&ending.outcome),
        scenario.lost.words
    )
}
