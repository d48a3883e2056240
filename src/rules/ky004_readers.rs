//! Finds out for KY004 what does not start because of a wrong value.

use super::Subject;
use super::ky004_limits::reader_of_ports;
use super::ky004_start_texts::StartText;
use super::ky004_state_backend::is_read_for_each_job;
use super::ky004_texts::{CLASS_PATHS, is_text_of_jobs};
use crate::config::Entry;
use crate::config::manifest::{Object, Role};
use crate::flink::catalogue::Spec;
use crate::flink::memory::{MemoryError, job_manager, task_manager};
use crate::flink::message_size;
use crate::flink::starts::{Mistake, Starter};
use crate::flink::target::Completeness;

/// Beginnings of options, each with an option that can turn them off. For example, Flink reads no
/// `cleanup-strategy.exponential-delay.attempts` if `cleanup-strategy.type` is `none`.
const SWITCHES: [(&str, &str); 7] = [
    ("cleanup-strategy.exponential-delay.", "cleanup-strategy"),
    (
        "cleanup-strategy.exponential-delay.",
        "cleanup-strategy.type",
    ),
    (
        "completed-application-store.cache-size",
        "completed-application-store.type",
    ),
    (
        "execution.buffer-timeout.interval",
        "execution.buffer-timeout.enabled",
    ),
    ("jobstore.cache-size", "jobstore.type"),
    ("security.delegation.tokens.renewal.", DELEGATION_TOKENS),
    ("security.kerberos.tokens.renewal.", DELEGATION_TOKENS),
];

/// Options that a process only reads if a switch is on: the key, the switch, and what does not start.
#[rustfmt::skip]
const BEHIND_SWITCHES: [(&str, &str, Starter); 5] = [
    ("metrics.system-resource-probing-interval", "metrics.system-resource", Starter::Both),
    ("queryable-state.proxy.network-threads", QUERYABLE_STATE, Starter::TaskManager),
    ("queryable-state.proxy.query-threads", QUERYABLE_STATE, Starter::TaskManager),
    ("queryable-state.server.network-threads", QUERYABLE_STATE, Starter::TaskManager),
    ("queryable-state.server.query-threads", QUERYABLE_STATE, Starter::TaskManager),
];

const QUERYABLE_STATE: &str = "queryable-state.enable";

/// Beginnings of options that the JobManager of an application does not read.
const ONLY_FOR_SESSIONS: [&str; 3] = ["completed-application-store.", "jobstore.", STANDALONE];

const STANDALONE: &str = "resourcemanager.standalone.";

const DELEGATION_TOKENS: &str = "security.delegation.tokens.enabled";

/// `None` if everything starts, or if the process that would fail does not get the configuration.
pub(super) fn failing_start(
    opt: &Spec,
    mistake: Mistake,
    subject: &Subject<'_>,
) -> Option<Starter> {
    let started = &subject.target.started;
    reader_at_start(opt, mistake, subject).filter(|starter| match starter {
        Starter::JobManager => !started.leaves_out(true),
        Starter::TaskManager => !started.leaves_out(false),
        Starter::Both | Starter::Jobs => true,
    })
}

/// What reads an option each time it starts.
fn reader_at_start(opt: &Spec, mistake: Mistake, subject: &Subject<'_>) -> Option<Starter> {
    let config = subject.config;
    // Flink reads the old options for the heap size only if no new one is set.
    let is_old_heap = [".heap.size", ".heap.mb"]
        .iter()
        .any(|end| opt.key.ends_with(end));
    if is_old_heap {
        let (version, deployment) = (subject.version(), subject.target.deployment_for_memory());
        let is_reason = |error: Option<MemoryError>| error == Some(MemoryError::Value(opt.key));
        if is_reason(job_manager(config, version, deployment).err()) {
            return Some(Starter::JobManager);
        }
        if is_reason(task_manager(config, version, deployment).err()) {
            return Some(Starter::TaskManager);
        }
    }

    if opt.key == "classloader.resolve-order" {
        return Some(Starter::TaskManager);
    }
    if opt.key == CLASS_PATHS {
        return (job_manager_role(subject) == Some(Role::Application))
            .then_some(Starter::JobManager);
    }
    if !is_read_by_this_cluster(opt.key, subject) || has_current_name(opt, subject) {
        return None;
    }
    if let Some(starter) = reader_behind_switch(opt.key, subject) {
        return (mistake == Mistake::WrongType).then_some(starter);
    }

    // Flink reads the fraction only if no size is set.
    let is_managed_fraction = opt.key == "taskmanager.memory.managed.fraction";
    if is_managed_fraction && config.get("taskmanager.memory.managed.size").is_none() {
        return Some(Starter::TaskManager);
    }

    if is_read_for_each_job(opt.key, subject) || is_text_of_jobs(opt.key) {
        return Some(Starter::Jobs);
    }
    if message_size::KEYS.contains(&opt.key) {
        return Some(Starter::Both);
    }

    let of_tables = || Starter::failing_with(opt.key, mistake, subject.version());
    let starter = reader_of_ports(opt.key).or_else(of_tables);
    starter.or_else(|| Some(StartText::of(opt)?.starter))
}

/// True for an old name if the current one is set, too. The tables only list the old name because the
/// current option falls back to it.
fn has_current_name(opt: &Spec, subject: &Subject<'_>) -> bool {
    let mut options = subject.set_options.iter().map(|option| &option.spec);
    options.any(|current| {
        let mut old_names = current.fallbacks().filter(|own| own.deprecated);
        old_names.any(|old| old.key == opt.key) && subject.config.get(current.key).is_some()
    })
}

/// What reads an option because its switch is on.
fn reader_behind_switch(key: &str, subject: &Subject<'_>) -> Option<Starter> {
    let mut rows = BEHIND_SWITCHES.into_iter();
    let (_, switch, starter) = rows.find(|(own, ..)| *own == key)?;
    subject
        .found(switch)
        .is_some_and(is_true)
        .then_some(starter)
}

fn is_true(entry: &Entry) -> bool {
    entry.text().trim().eq_ignore_ascii_case("true")
}

/// The tables of wrong values are from a standalone session cluster with default options. Other
/// clusters do not read all of its options.
fn is_read_by_this_cluster(key: &str, subject: &Subject<'_>) -> bool {
    let may_be_off = |switch| subject.found(switch).is_some_and(|entry| !is_true(entry));
    let is_switched = SWITCHES
        .iter()
        .any(|(beginning, switch)| key.starts_with(beginning) && may_be_off(switch));

    let is_for_session = ONLY_FOR_SESSIONS
        .iter()
        .any(|beginning| key.starts_with(beginning));
    let lacks_session = is_for_session && job_manager_role(subject) != Some(Role::JobManager);
    let is_native = subject.flink_deployment().is_some_and(Object::is_native);
    let lacks_standalone = key.starts_with(STANDALONE) && is_native;

    !is_switched && !lacks_session && !lacks_standalone
}

/// The kind of JobManager that gets the configuration, if the files show it.
fn job_manager_role(subject: &Subject<'_>) -> Option<Role> {
    let Some(deployment) = subject.flink_deployment() else {
        return Some(subject.target.started.known_job_manager()?.role);
    };
    if deployment.has_job {
        return Some(Role::Application);
    }
    (subject.target.completeness == Completeness::Complete).then_some(Role::JobManager)
}
