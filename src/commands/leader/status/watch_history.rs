//! What `--watch` reads in the history, and what it writes there.

use super::change_text::change_line;
use crate::cluster::changes::{ChangeKind, ClusterChange, LeaderLossReason};
use crate::cluster::place::ClusterLocation;
use crate::cluster::zookeeper::znode::session_text;
use crate::commands::host::{Host, history_file};
use crate::error::Error;
use crate::io;
use crate::plan::history::{HistoryEvent, HistoryLine, Who};
use std::path::PathBuf;

/// Two users who watch the same cluster see a change at slightly different times. If the times
/// differ by less than this, in milliseconds, it is the same change, and the history gets it once.
const SAME_CHANGE_MS: i64 = 10_000;

/// The history of the watched cluster.
pub(super) struct WatchHistory {
    file: PathBuf,
    place: ClusterLocation,
    /// The user who watches.
    who: Who,
}

impl WatchHistory {
    /// Fails if the file cannot be written. `audit_log` is the file that the user named.
    pub(super) fn open(
        audit_log: Option<&str>,
        place: &ClusterLocation,
        host: &Host<'_>,
    ) -> Result<Self, Error> {
        let file = history_file(audit_log, host.env)?;
        io::history::prepare(&file)?;
        Ok(Self {
            file,
            place: place.clone(),
            who: io::history::current_user(host.env),
        })
    }

    /// The same change. If the history has a switchover shortly before it, that becomes the reason.
    pub(super) fn with_reason(&self, change: &ClusterChange) -> ClusterChange {
        let mut change = change.clone();
        let (ChangeKind::LeaderLost { reason, .. } | ChangeKind::LeaderElected { reason, .. }) =
            &mut change.what
        else {
            return change;
        };
        if *reason == LeaderLossReason::Crash {
            return change;
        }

        let history = io::history::read(&self.file).ok().flatten();
        let entries = history.unwrap_or_default().entries;
        let mut newest_first = entries.iter().rev().map(|entry| &entry.line);
        let begun = newest_first.find(|line| {
            line.event == Some(HistoryEvent::SwitchoverBegun) && line.is_of(&self.place)
        });
        if begun.is_some_and(|line| line.caused_change_at(change.at_ms)) {
            *reason = LeaderLossReason::Switchover;
        }
        change
    }

    /// Writes a change of the leader into the history, unless another user who watches has already
    /// done so.
    pub(super) fn record(&self, change: &ClusterChange) -> Result<(), Error> {
        let place = &self.place;
        let (event, session_id) = match &change.what {
            ChangeKind::LeaderElected { to, .. } => (HistoryEvent::LeaderElected, to.session),
            ChangeKind::LeaderLost { from, .. } => (HistoryEvent::LeaderLost, from.session),
            _ => return Ok(()),
        };
        let session = session_text(session_id);

        let is_same = |line: &HistoryLine| {
            let leader = match event {
                HistoryEvent::LeaderElected => &line.to,
                _ => &line.from,
            };
            let line_session = leader.as_ref().and_then(|leader| leader.session.as_ref());
            let line_ms = line.at_ms();
            line.event.as_ref() == Some(&event)
                && line.is_of(place)
                && line.component == change.component
                && line_session == Some(&session)
                && line_ms.is_some_and(|ms| (ms - change.at_ms).abs() < SAME_CHANGE_MS)
        };
        let line = change_line(change, place, Some(&self.who));
        io::history::append_once(&self.file, &line, is_same)
    }
}
