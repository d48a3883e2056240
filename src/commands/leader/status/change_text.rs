//! Shows a change of a cluster as a line for people, and as an object for programs and the history.

use crate::cluster::changes::{ChangeKind, ClusterChange};
use crate::cluster::place::ClusterLocation;
use crate::cluster::zookeeper::znode::session_text;
use crate::plan::history::{Who, WrittenLine};
use crate::words::{counted, precise, time};

/// For example `03:12:45.120  jm2:8081 leads, after jm1:8081 (it crashed)   2.10 s without a
/// working leader`. For some changes, the line shows the verdict at that moment.
pub(super) fn change_text(
    change: &ClusterChange,
    place: &ClusterLocation,
    verdict: &str,
) -> String {
    let component = match &change.component {
        Some(component) => format!("{component}: "),
        None => String::new(),
    };
    let time = time(change.at_ms);
    let clock = time.get(11..23).unwrap_or(&time);
    format!(
        "{clock}  {component}{}",
        what_text(&change.what, place, verdict)
    )
}

/// The service that fctl watches: `ZooKeeper` or `Kubernetes`.
pub(super) const fn service_text(place: &ClusterLocation) -> &'static str {
    match place.api_server {
        Some(_) => "Kubernetes",
        None => "ZooKeeper",
    }
}

fn what_text(change: &ChangeKind, place: &ClusterLocation, verdict: &str) -> String {
    let standby = |id| {
        format!(
            "standby JobManager (ZooKeeper session {})",
            session_text(id)
        )
    };
    let service = service_text(place);
    let task_managers = |count: i64| counted(usize::try_from(count).unwrap_or(0), "TaskManager");

    match change {
        ChangeKind::Watching | ChangeKind::LeaderDead { .. } | ChangeKind::LeaderSilent { .. } => {
            verdict.to_owned()
        }
        ChangeKind::LeaderAnswers { from } => format!("{} responds again", from.address),
        ChangeKind::LeaderLost { from, reason } => {
            format!("LEADER LOST  {}: {}", from.address, reason.words())
        }
        ChangeKind::LeaderElected {
            from,
            to,
            without_ms,
            reason,
        } => {
            let before = match from {
                Some(from) => format!(", after {} ({})", from.address, reason.words()),
                None => String::new(),
            };
            let gap = match without_ms {
                Some(ms) => format!("   {} without a working leader", precise(*ms)),
                None => String::new(),
            };
            format!("{} leads{before}{gap}", to.address)
        }
        ChangeKind::StandbyJoined { session } => format!("{} joined", standby(*session)),
        ChangeKind::StandbyLeft { session } => format!("{} left", standby(*session)),
        ChangeKind::TaskManagersGone { lost, left } => {
            format!("lost {}, {left} left", task_managers(*lost))
        }
        ChangeKind::TaskManagersBack { count } => {
            format!("{} again, as before", task_managers(*count))
        }
        ChangeKind::JobAdded { job } => format!("job {job} appeared"),
        ChangeKind::JobRemoved { job } => format!("job {job} is gone"),
        ChangeKind::Disconnected { cause } => {
            format!("not connected to {service}: {cause}; fctl tries again")
        }
        ChangeKind::Reconnected {
            unseen_ms,
            new_session,
        } => {
            let session = match (&place.api_server, new_session) {
                (Some(_), _) => "",
                (None, true) => " (a new session)",
                (None, false) => " (the same session)",
            };
            let unseen = precise(*unseen_ms);
            format!("connected to {service} again{session}; fctl saw nothing for {unseen}")
        }
    }
}

/// The object of a change. `who` is the user who watched; only the history has it.
pub(super) fn change_line<'a>(
    change: &'a ClusterChange,
    place: &'a ClusterLocation,
    who: Option<&'a Who>,
) -> WrittenLine<'a, &'a ClusterChange> {
    WrittenLine {
        at: time(change.at_ms),
        event: None,
        who,
        quorum: place.quorum_text(),
        cluster: &place.namespace,
        about: change,
    }
}
