//! The checks for clusters on YARN. There no standby waits: YARN starts the next attempt, if the
//! application has one left.

use super::input::{
    CheckOutcome, CheckStatus, Move, PlanInput, fail, have_crashed, pass, skip, warn,
};
use crate::cluster::namespaces::yarn_application;
use crate::cluster::yarn::{AfterFailure, Application, Attempt};
use crate::flink::target::Deployment;
use crate::words::quoted;

/// True if the cluster runs on YARN.
pub(super) fn is_on(input: &PlanInput<'_>) -> bool {
    input.live.yarn.is_some()
        || input.deployment == Deployment::Yarn
        || yarn_application(&input.live.place.namespace).is_some()
}

/// The application as YARN shows it. If YARN did not answer, or is not needed for this method,
/// returns the result of the check instead.
fn application<'a>(input: &PlanInput<'a>) -> Result<&'a Application, CheckOutcome> {
    if !input.options.method.by_yarn {
        return Err(skip(format!(
            "not needed for method {}",
            input.options.method.name
        )));
    }

    let yarn = input.live.yarn.as_ref();
    let known = yarn.filter(|yarn| !yarn.is_unknown);

    known
        .and_then(|yarn| yarn.application.as_ref())
        .ok_or_else(|| {
            let reason = yarn.and_then(|yarn| yarn.error.clone());
            fail(reason.unwrap_or_else(|| "YARN was not asked".to_owned()))
        })
}

pub(super) fn resource_manager(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    if let Err(outcome) = application(input) {
        return outcome;
    }
    // If the leader has crashed, fctl only closes its ZooKeeper session, and sends no command to
    // YARN.
    if let Some(reason) = &input.options.yarn_failure
        && !have_crashed(moves)
    {
        return fail(reason);
    }

    let managers = input.live.yarn.iter().flat_map(|yarn| &yarn.managers);
    let texts: Vec<String> = managers
        .map(|manager| match &manager.state {
            Some(state) => format!("{} is {state}", manager.web),
            None => {
                let reason = manager.error.as_deref().unwrap_or("?");
                format!("{} does not respond ({reason})", manager.web)
            }
        })
        .collect();
    pass(texts.join(", "))
}

/// The attempt whose ApplicationMaster leads, or was the last one to lead.
pub(super) fn leader<'a>(input: &PlanInput<'a>) -> Option<&'a Attempt> {
    let application = input.live.yarn.as_ref()?.application.as_ref()?;
    application.leading_attempt(input.cluster)
}

/// Fails if YARN may not start another attempt after the one that leads.
pub(super) fn attempts(input: &PlanInput<'_>, moves: &[Move]) -> CheckOutcome {
    let application = match application(input) {
        Ok(application) => application,
        // The check `resource_manager` names the reason.
        Err((CheckStatus::Fail, _)) => return skip("not known"),
        Err(outcome) => return outcome,
    };
    if application.has_ended() {
        return fail(format!("{}, so no attempt follows", application.end_text()));
    }

    let Some(attempt) = leader(input) else {
        let current = application.current();
        if current.is_some_and(|current| current.state == "RUNNING" && current.container.is_empty())
        {
            return fail(format!(
                "YARN shows the attempts of {} only to users with VIEW_APP, such as its owner {}, and only with SPNEGO",
                application.id, application.user
            ));
        }
        return fail(format!(
            "no ApplicationMaster of {} leads {}: its latest attempt is {}",
            application.id,
            input.live.place.namespace,
            current.map_or("missing", |current| current.state.as_str())
        ));
    };
    if !moves_whole_process(input, moves) {
        return fail(
            "YARN can only replace a whole JobManager, but no single one leads all components",
        );
    }
    if let Some(unknown) = attempt.unknown_text() {
        return fail(unknown);
    }

    if !attempt.has_ended() {
        return check_next_attempt(
            application,
            attempt.number,
            input.options.allows_last_attempt,
        );
    }
    if moves.iter().all(|leader| leader.crashed) {
        pass(format!(
            "attempt {} has ended, and the next one waits for the end of its ZooKeeper session",
            attempt.number
        ))
    } else {
        fail(format!(
            "attempt {} has ended, but its process may still be shutting down",
            attempt.number
        ))
    }
}

/// True if one session leads everything that is moved, and also the dispatcher and the REST server.
fn moves_whole_process(input: &PlanInput<'_>, moves: &[Move]) -> bool {
    let is_moved = |name: &str| {
        let component = input.cluster.component(name);
        let owner = component.and_then(|component| component.owner);
        moves
            .iter()
            .all(|leader| Some(leader.from.session) == owner)
    };
    moves.len() <= 1 && is_moved("dispatcher") && is_moved("rest_server")
}

/// Fails if the attempt with this number may be the last one. `insists` is true if the operator
/// wants to end it even then.
fn check_next_attempt(application: &Application, number: i64, insists: bool) -> CheckOutcome {
    let id = &application.id;
    let next = application.next_failure();

    if application.is_sure
        && let AfterFailure::Attempt(next_number) = next
    {
        return pass(format!(
            "{} count, so attempt {next_number} follows",
            application.failures_text()
        ));
    }
    if insists {
        return warn(format!(
            "attempt {number} may be the last one: then {id} ends with all its jobs"
        ));
    }

    let force = format!(
        "--force --app {} overrides this, and may end all jobs",
        quoted(id)
    );
    if !application.is_sure {
        return fail(format!(
            "attempt {number} may be the last one: its ApplicationMaster or YARN's ResourceManager does not report the limit; {force}"
        ));
    }
    if let AfterFailure::Unknown = next {
        let unknown = application.unknown_text().unwrap_or_default();
        return fail(format!(
            "attempt {number} may be the last one: {unknown}; {force}"
        ));
    }

    let wait = match application.oldest_failure_expires_text() {
        Some(wait) => format!("; try again in {wait}"),
        None => String::new(),
    };
    fail(format!(
        "attempt {number} is the last one ({} count): YARN would end {id} with all its jobs{wait}; {force}",
        application.failures_text(),
    ))
}

/// Fails if the NodeManager of the leader would not receive the command to kill it. Warns if YARN
/// has too little memory for another ApplicationMaster.
pub(super) fn node(input: &PlanInput<'_>, _: &[Move]) -> CheckOutcome {
    let Ok(application) = application(input) else {
        return skip("not known");
    };
    let Some(room) = &application.room else {
        return skip(match &application.room_error {
            Some(reason) => format!("not known: {reason}"),
            None => "not known".to_owned(),
        });
    };

    let current = application.current();
    let node = current.map_or("", |attempt| attempt.node.as_str());
    if room.node_state != "RUNNING" && input.options.method.via == "rest" {
        return fail(format!(
            "the NodeManager {node} is {}: it would not receive the request to kill the container",
            room.node_state
        ));
    }
    if room.free_mb < room.needed_mb {
        return warn(format!(
            "{} MB are free, but an ApplicationMaster needs {} MB: the next one may wait until the old one has ended",
            room.free_mb, room.needed_mb
        ));
    }
    pass(format!(
        "{} MB are free, {} MB are needed, {node} is {}",
        room.free_mb, room.needed_mb, room.node_state
    ))
}
