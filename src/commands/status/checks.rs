//! The checks of `status` by name, each with the worst that was found about it.

use crate::advice::Advice;
use crate::cluster::Cluster;
use crate::cluster::address::authority;
use crate::cluster::reading::Rest;
use crate::cluster::storage::PointerState;
use crate::cluster::yarn::{AfterFailure, Yarn};
use crate::commands::gather::storage::StorageReading;
use crate::commands::verdict;
use crate::report::{Diagnostic, Section, Severity, row};
use crate::rules::{self, Topic};
use crate::words::counted;
use serde_json::{Value, json};

/// One check: its name, how it ended, what was seen, and what to do next.
#[derive(Debug)]
pub(super) struct StatusCheck {
    name: &'static str,
    status: &'static str,
    detail: String,
    next: Option<Advice>,
}

pub(super) fn all(recovery: &StorageReading, findings: &[Diagnostic]) -> Vec<StatusCheck> {
    let reading = recovery.reading.as_ref();
    let is_on_yarn = reading.is_some_and(|reading| reading.live.yarn.is_some());
    let topics = Topic::ALL.into_iter();
    topics
        .filter(|topic| is_on_yarn || *topic != Topic::Yarn)
        .map(|topic| check(recovery, findings, topic))
        .collect()
}

fn check(recovery: &StorageReading, findings: &[Diagnostic], topic: Topic) -> StatusCheck {
    let is_about = |finding: &&Diagnostic| {
        rules::clusters::cluster_rule(finding).is_some_and(|rule| rule.topic == topic)
    };
    let reading = recovery.reading.as_ref();
    let name = match reading.and_then(|reading| reading.live.kubernetes.as_ref()) {
        Some(_) if topic == Topic::ZooKeeper => "kubernetes",
        _ => topic.name(),
    };

    let mut findings = findings.iter().filter(|f| f.severity > Severity::Info);
    // The findings are sorted, the worst first.
    if let Some(worst) = findings.find(is_about) {
        return StatusCheck {
            name,
            status: match worst.severity {
                Severity::Error => "fail",
                _ => "warn",
            },
            detail: worst.message.to_string(),
            next: worst.help.clone(),
        };
    }

    let detail = well(recovery, topic);
    StatusCheck {
        name,
        status: if detail.is_some() { "pass" } else { "skipped" },
        detail: detail.unwrap_or_else(|| "not known".to_owned()),
        next: None,
    }
}

/// What was seen if there is no finding, for example `1 standby JobManager`. `None` if that is not known.
fn well(recovery: &StorageReading, topic: Topic) -> Option<String> {
    let reading = recovery.reading.as_ref()?;
    let (live, cluster) = (&reading.live, &reading.cluster);
    let rest = live.rest.as_ref().filter(|rest| rest.error.is_none());

    match topic {
        Topic::ZooKeeper if live.kubernetes.is_some() => {
            let config_maps = &live.kubernetes.as_ref()?.config_maps;
            Some(counted(config_maps.len(), "ConfigMap"))
        }
        // ConfigMaps do not show standby JobManagers.
        Topic::Standby if live.kubernetes.is_some() => None,
        Topic::ZooKeeper => {
            let up = live.members.iter().filter(|m| m.serves()).count();
            let servers = counted(live.members.len(), "ZooKeeper server");
            (up > 0).then(|| format!("{up} of {servers} up"))
        }
        Topic::Leader => {
            let owner = cluster.component("dispatcher")?.owner?;
            Some(format!("{} leads", reading.evidence().host(owner)?))
        }
        Topic::Yarn => yarn_text(live.yarn.as_ref()?, cluster),
        Topic::Standby => {
            let standbys = cluster.main_queue().len().checked_sub(1)?;
            Some(counted(standbys, "standby JobManager"))
        }
        Topic::Jobs => rest.map(verdict::running),
        Topic::TaskManagers => task_managers_text(rest?),
        Topic::Checkpoints => {
            let jobs = cluster.jobs.iter();
            let with_checkpoint = jobs.filter(|job| job.latest_checkpoint_id().is_some());
            let count = counted(with_checkpoint.count(), "job");
            Some(format!("{count} with a checkpoint"))
        }
        Topic::Failover => {
            recovery.store.as_ref()?;
            let pointers = recovery.check.pointers.iter();
            let readable = pointers.filter(|pointer| pointer.state == PointerState::Ok);
            Some(match readable.count() {
                1 => "1 file that the next leader reads exists".to_owned(),
                count => format!("{count} files that the next leader reads exist"),
            })
        }
    }
}

/// The attempt that leads, and the active ResourceManager. `None` if YARN did not say enough.
fn yarn_text(yarn: &Yarn, cluster: &Cluster) -> Option<String> {
    let application = yarn.application.as_ref()?;
    if application.next_failure() == AfterFailure::Unknown {
        return None;
    }

    let (number, id) = (
        application.leading_attempt(cluster)?.number,
        &application.id,
    );
    let failures = application.failures_text();
    let manager = authority(&yarn.active()?.web);

    Some(format!(
        "attempt {number} of {id} leads, {failures} count; {manager} is active"
    ))
}

/// For example `2 TaskManagers, 3 free slots`.
fn task_managers_text(rest: &Rest) -> Option<String> {
    let count = usize::try_from(rest.task_managers?).ok()?;
    let free = rest.free_slots.and_then(|free| usize::try_from(free).ok());
    let free_text = free.map(|free| format!(", {}", counted(free, "free slot")));
    let count_text = counted(count, "TaskManager");
    Some(format!("{count_text}{}", free_text.unwrap_or_default()))
}

/// A line for each.
pub(super) fn section(checks: &[StatusCheck]) -> Section {
    let checks = checks.iter();
    Section::rows(checks.map(|check| row([check.status, check.name, &check.detail])))
}

pub(super) fn data(
    recovery: &StorageReading,
    found: &[Diagnostic],
    verdict: &str,
    checks: &[StatusCheck],
) -> Value {
    let reading = recovery.reading.as_ref();
    let worst = found.iter().find(|d| d.severity > Severity::Info);
    let check = |seen: &StatusCheck| json!({"name": seen.name, "status": seen.status, "detail": seen.detail, "next": seen.next});

    json!({
        "verdict": verdict,
        "next": worst.and_then(|d| d.help.clone()),
        "cluster": reading.map(|r| r.live.place.namespace.clone()),
        "checks": checks.iter().map(check).collect::<Vec<_>>(),
    })
}
