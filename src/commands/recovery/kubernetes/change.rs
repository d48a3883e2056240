//! Carries out edits of ConfigMaps, and records them in the history.

use super::backup::MapBackup;
use super::subject::{MapSubject, api_server};
use crate::cluster::kubernetes::config_map::ConfigMap;
use crate::commands::audit::Audit;
use crate::commands::gather::ClusterAccess;
use crate::commands::host::{Host, history_file};
use crate::error::Error;
use crate::io::Runtimes;
use crate::io::apply::{Undone, edit_map};
use crate::io::files::write::{FileUse, check_writable};
use crate::plan::config_maps::edit::{MapEdit, lease_text};
use crate::plan::history::HistoryEvent;
use crate::report::mask_and_escape;
use crate::words::{counted, time};
use serde_json::json;
use std::path::PathBuf;
use std::sync::atomic::Ordering;

/// A change that was planned and confirmed.
pub(crate) struct Change<'a> {
    pub(crate) access: &'a ClusterAccess,
    pub(crate) subject: MapSubject<'a>,
    pub(crate) edits: &'a [MapEdit],
    /// True if the change must stop as soon as a JobManager writes a lease.
    pub(crate) watches_leases: bool,
    pub(crate) events: [HistoryEvent; 2],
    pub(crate) audit_log: Option<&'a str>,
    /// The backup that is written, or that is undone.
    pub(crate) backup_path: PathBuf,
}

#[derive(Debug, Default)]
pub(crate) struct ChangeOutcome {
    pub(crate) done: usize,
    /// Why the other steps were not done.
    pub(crate) failed: Vec<Undone>,
    /// Why the last line is missing in the history.
    pub(crate) unrecorded: Option<Error>,
    pub(crate) backup: String,
}

/// A file beside the history, for example `repair-20261125T041209.123Z.jsonl`.
pub(crate) fn default_backup_path(
    command: &str,
    audit_log: Option<&str>,
    host: &Host<'_>,
) -> Result<PathBuf, Error> {
    let now = time((host.now)()).replace([':', '-'], "");
    let history = history_file(audit_log, host.env)?;
    Ok(history.with_file_name(format!("{command}-{now}.jsonl")))
}

impl Change<'_> {
    /// Writes the backup, if there is one, and then changes the cluster. `change_files` does the steps
    /// in the storage, and returns the result of each.
    pub(crate) fn carry_out(
        self,
        backup: Option<MapBackup>,
        change_files: impl FnOnce() -> Vec<Result<(), Undone>>,
        host: &mut Host<'_>,
    ) -> Result<ChangeOutcome, Error> {
        let runtimes = Runtimes::new()?;
        let live = &self.subject.reading.live;
        let mut outcome = ChangeOutcome {
            backup: self.backup_path.display().to_string(),
            ..ChangeOutcome::default()
        };
        if backup.is_some() {
            check_writable(&self.backup_path, FileUse::Record)?;
        }

        let planned = self.subject.edits_data(self.edits);
        let about = json!({"planned": planned, "backup": outcome.backup});
        let events = self.events.clone();
        let audit = Audit::begin(self.audit_log, events, &live.place, None, about, host)?;
        if let Some(backup) = backup {
            if let Err(error) = backup.write(self.subject, &self.backup_path) {
                let _ = audit.end(json!({"removed": 0, "failed": [error.to_string()]}), host);
                return Err(error);
            }
            // Printed before the first change: the backup is needed to undo it.
            let line = format!("backup: {}\n", mask_and_escape(&outcome.backup));
            let _ = host.stderr.write_all(line.as_bytes());
        }

        // The files come first, because a new lease lets a JobManager begin.
        for result in change_files() {
            match result {
                Ok(()) => outcome.done += 1,
                Err(undone) => outcome.failed.push(undone),
            }
        }
        self.edit_maps(&runtimes, &mut outcome);

        let failures: Vec<String> = outcome.failed.iter().map(ToString::to_string).collect();
        let about = json!({"removed": outcome.done, "failed": failures, "backup": outcome.backup});
        outcome.unrecorded = audit.end(about, host);
        Ok(outcome)
    }

    /// Changes one ConfigMap after the other, until a step fails or the user interrupts.
    fn edit_maps(&self, runtimes: &Runtimes, outcome: &mut ChangeOutcome) {
        let interrupted = runtimes.stop_flag();
        let maps = self.subject.maps.reading.config_maps.iter();
        let is_watched = |map: &&ConfigMap| self.watches_leases && has_cluster_lease(map);
        let mut leases: Vec<ConfigMap> = maps.filter(is_watched).cloned().collect();

        let mut left = self.edits.len();
        for edits in self.edits.chunk_by(|a, b| a.map_name == b.map_name) {
            if interrupted.load(Ordering::SeqCst) || !outcome.failed.is_empty() {
                let message = format!("stopped: {} not done", counted(left, "step"));
                outcome.failed.push(Undone::Nothing(message));
                return;
            }

            match self.edit_one_map(edits, leases.clone(), runtimes) {
                Ok(()) => outcome.done += edits.len(),
                Err(undone) => outcome.failed.push(undone),
            }
            left -= edits.len();
            // The lease that fctl itself has changed is no sign of a JobManager.
            let is_own = |map: &ConfigMap| {
                let mut own = edits.iter().filter(|edit| edit.map_name == map.name());
                own.any(MapEdit::changes_lease)
            };
            leases.retain(|map| !is_own(map));
        }
    }

    fn edit_one_map(
        &self,
        edits: &[MapEdit],
        leases: Vec<ConfigMap>,
        runtimes: &Runtimes,
    ) -> Result<(), Undone> {
        let api = api_server(self.access).map_err(|error| Undone::Nothing(error.to_string()))?;
        let (api, edits) = (api.clone(), edits.to_vec());
        let namespace = self.subject.maps.reading.namespace.clone();

        let request = async move { edit_map(&api, &namespace, &edits, &leases).await };
        let answer = runtimes.run(self.access.timeout * 8, request);
        answer.unwrap_or_else(|_| Err(Undone::Unsure("the API server did not answer".to_owned())))
    }
}

/// True for a ConfigMap with a lease that a JobManager takes before it starts any job.
fn has_cluster_lease(map: &ConfigMap) -> bool {
    lease_text(map).is_some() && !map.name().ends_with("-jobmanager-leader")
}
