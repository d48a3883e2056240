//! The backup of a change on Kubernetes: a local file with a header, one line for each edit or
//! result file, and a last line.
//!
//! It is not a ConfigMap, because the operator deletes those by their labels.

use super::subject::MapSubject;
use crate::cluster::kubernetes::pointer;
use crate::cluster::reading::RemovedFile;
use crate::config::secrets;
use crate::error::Error;
use crate::io;
use crate::io::files::write::{FileUse, create_parent_dir, write};
use crate::io::limits::MAX_SNAPSHOT_BYTES;
use crate::plan::config_maps::edit::MapEdit;
use serde::{Deserialize, Serialize};
use std::path::Path;

const SCHEMA: &str = "fctl.config-map-backup/1";
const HELP: &str = "name the backup that fctl recovery repair or fctl recovery clean printed";

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Line {
    Backup {
        schema: String,
        /// For example `flink/orders at https://10.0.0.1:6443`.
        cluster: String,
        at_ms: i64,
    },
    Edit(MapEdit),
    File(RemovedFile),
    End(bool),
}

#[derive(Debug, Default)]
pub(crate) struct MapBackup {
    pub(crate) edits: Vec<MapEdit>,
    pub(crate) files: Vec<RemovedFile>,
}

fn cluster_text(subject: MapSubject<'_>) -> String {
    let place = &subject.reading.live.place;
    format!("{} at {}", place.namespace, place.quorum_text())
}

impl MapBackup {
    pub(crate) fn write(self, subject: MapSubject<'_>, path: &Path) -> Result<(), Error> {
        self.edits.iter().try_for_each(check_no_password)?;
        let header = Line::Backup {
            schema: SCHEMA.to_owned(),
            cluster: cluster_text(subject),
            at_ms: subject.maps.at_ms,
        };
        let mut lines = std::iter::once(header)
            .chain(self.edits.into_iter().map(Line::Edit))
            .chain(self.files.into_iter().map(Line::File))
            .chain([Line::End(true)]);

        create_parent_dir(path)?;
        write(path, FileUse::Record, |out| {
            lines.try_for_each(|line| writeln!(out, "{}", serde_json::to_string(&line)?))
        })
    }

    /// Fails if the file is not a complete backup of this cluster.
    pub(crate) fn read(subject: MapSubject<'_>, file: &str) -> Result<Self, Error> {
        let wrong = |reason: &str| Error::usage(format!("{file} {reason}"), HELP);
        let not_a_backup = || wrong("is not the backup of a change on Kubernetes");
        let own_cluster = cluster_text(subject);
        let mut backup = Self::default();

        let lines = io::lines(Path::new(file), MAX_SNAPSHOT_BYTES, HELP)?;
        for (index, line) in lines.enumerate() {
            match (index, serde_json::from_str(&line?).ok()) {
                (
                    0,
                    Some(Line::Backup {
                        schema, cluster, ..
                    }),
                ) if schema == SCHEMA => {
                    if cluster != own_cluster {
                        let reason = format!("is a backup of {cluster}, not of {own_cluster}");
                        return Err(wrong(&reason));
                    }
                }
                (1.., Some(Line::Edit(edit))) => {
                    if !edit.is_within(&subject.maps.reading.cluster_id) {
                        let target = edit.target_text();
                        return Err(wrong(&format!(
                            "contains {target}, which fctl never changes"
                        )));
                    }
                    backup.edits.push(edit);
                }
                (1.., Some(Line::File(file))) => backup.files.push(file),
                (1.., Some(Line::End(_))) => return Ok(backup),
                _ => return Err(not_a_backup()),
            }
        }
        Err(wrong("was cut off: its last line is missing"))
    }
}

/// Fails if a value contains a password, which must not get into a backup.
fn check_no_password(edit: &MapEdit) -> Result<(), Error> {
    let has_password = |value: &String| {
        let bytes = pointer::decode(value).unwrap_or_else(|| value.clone().into_bytes());
        *secrets::bytes(&bytes) != *bytes
    };
    if !edit.values().into_iter().any(has_password) {
        return Ok(());
    }
    Err(Error::refused(
        format!(
            "{} contains a password in a URI, which must not get into a backup",
            edit.target_text()
        ),
        "save the ConfigMap with kubectl, then change it yourself",
    ))
}
