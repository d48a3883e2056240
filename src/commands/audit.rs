//! Records the changes that fctl makes in the history: one line before the change, and one with its
//! result.

use super::host::{Host, history_file};
use crate::advice::Advice;
use crate::cluster::place::ClusterLocation;
use crate::cluster::zookeeper::tree::ZnodeTree;
use crate::error::Error;
use crate::io::history;
use crate::io::lock::{Claim, claim};
use crate::plan::history::{HistoryEvent, WrittenLine};
use crate::words::time;
use serde_json::Value;
use std::path::PathBuf;

/// A recorded change. While this value exists, no other fctl on this machine changes the cluster.
#[derive(Debug)]
pub(crate) struct Audit {
    file: PathBuf,
    ends: HistoryEvent,
    cluster: String,
    quorum: String,
    _claim: Claim,
}

impl Audit {
    /// Writes the first line.
    ///
    /// # Errors
    /// Refuses the change if the line cannot be written, or if another fctl changes the cluster.
    pub(crate) fn begin(
        given: Option<&str>,
        [begins, ends]: [HistoryEvent; 2],
        place: &ClusterLocation,
        tree: Option<&ZnodeTree>,
        about: Value,
        host: &Host<'_>,
    ) -> Result<Self, Error> {
        let file = history_file(given, host.env)?;
        let (cluster, quorum) = (place.namespace.clone(), place.quorum_text());

        let namespace = tree.and_then(|tree| tree.get(&cluster));
        let created = namespace.and_then(|znode| znode.stat);
        // Many Kubernetes clusters have namespaces with the same names.
        let name = format!("{cluster}{}", place.api_server.as_deref().unwrap_or(""));
        let claim = claim(&name, created).ok_or_else(|| {
            let help = Advice::run(
                "wait until it has finished; to see what it does",
                "fctl leader history",
            );
            Error::refused(format!("another fctl is changing {cluster} now"), help)
        })?;

        let audit = Self {
            file,
            ends,
            cluster,
            quorum,
            _claim: claim,
        };

        let begun = audit.write(begins, about, host);
        begun.map_err(|error| {
            let help = error.advice().cloned().unwrap_or_default();
            Error::refused(error.to_string(), help)
        })?;
        Ok(audit)
    }

    /// Writes the last line. Returns an error if that fails: the change has been made by then.
    pub(crate) fn end(&self, about: Value, host: &Host<'_>) -> Option<Error> {
        let error = self.write(self.ends.clone(), about, host).err()?;
        Some(Error::Unreachable {
            message: "the result of the change could not be added to the history".to_owned(),
            details: vec![error.to_string()],
            help: "keep this output: the history only says that the change was started".into(),
        })
    }

    fn write(&self, event: HistoryEvent, about: Value, host: &Host<'_>) -> Result<(), Error> {
        let line = WrittenLine {
            at: time((host.now)()),
            event: Some(event),
            who: Some(&history::current_user(host.env)),
            quorum: self.quorum.clone(),
            cluster: &self.cluster,
            about,
        };
        history::append(&self.file, &line)
    }
}
