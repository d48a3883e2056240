//! `fctl snapshot`: records a cluster in a file.

use super::gather::read_store::read_store;
use super::gather::storage::StorageOptions;
use super::gather::{ClusterAccess, cluster};
use super::host::{Host, Outcome};
use crate::cli::Snapshot;
use crate::cluster::reading::Live;
use crate::cluster::snapshot;
use crate::error::{Error, Exit};
use crate::io::files::write::{FileUse, check_writable, write};
use crate::report::mask_and_escape;
use crate::words::counted;
use std::path::Path;

pub(crate) fn run(
    args: &Snapshot,
    access: &ClusterAccess,
    host: &mut Host<'_>,
) -> Result<Outcome, Error> {
    if args.output != "-" {
        check_writable(Path::new(&args.output), FileUse::Record)?;
    }

    let mut reading = cluster::read(access, !args.no_rest, host)?;
    // ACLs contain digests of passwords. Only the backup of a repair needs them.
    reading.live.removed.clear();

    let mut errors = Vec::new();
    let configured = reading.context.settings.ha.storage_dir.value.is_some();
    if !args.no_storage && access.recording.is_none() && configured {
        let options = StorageOptions {
            is_deep: args.store.deep,
            ..StorageOptions::default()
        };
        match read_store(access, options, Some(&reading), host) {
            Ok((store, _)) => reading.live.store = Some(store),
            // The rest is recorded without the list of files.
            Err(error) => errors.push(error),
        }
    }

    let count = reading.live.tree.nodes.len();
    let exit = match (errors.is_empty(), count) {
        (false, _) => Exit::Unanswered,
        (true, 0) => Exit::Findings,
        (true, _) => Exit::Good,
    };
    let done = |text: String, errors| Outcome { text, errors, exit };

    if args.output == "-" {
        let mut text = String::new();
        for line in snapshot::lines(&reading.live) {
            text.push_str(&line);
            text.push('\n');
        }
        return Ok(done(text, errors));
    }

    write(Path::new(&args.output), FileUse::Record, |out| {
        snapshot::lines(&reading.live).try_for_each(|line| writeln!(out, "{line}"))
    })?;

    let (namespace, output) = (&reading.live.place.namespace, &args.output);
    let kubernetes = reading.live.kubernetes.as_ref();
    if count == 0 {
        let object = kubernetes.map_or("znode", |_| "ConfigMap");
        let list = access.arguments.command("fctl cluster list");
        let text = format!(
            "{output}: no {object} was recorded, because {namespace} does not exist; to see the clusters: {list}"
        );
        return Ok(done(mask_and_escape(&text) + "\n", errors));
    }

    let quorum = reading.live.place.quorum_text();
    let stored = stored_files_text(&reading.live);
    let objects = match kubernetes {
        Some(own) => counted(own.config_maps.len(), "ConfigMap"),
        None => format!("{count} znodes"),
    };
    let text = format!("{output}: recorded {objects} of {namespace} on {quorum}{stored}");
    Ok(done(mask_and_escape(&text) + "\n", errors))
}

/// `, 12 stored files of hdfs://ha/flink/orders`. Empty if the storage was not read.
fn stored_files_text(live: &Live) -> String {
    let Some(store) = &live.store else {
        return String::new();
    };
    let files = counted(store.files.len(), "stored file");
    format!(", {files} of {}", store.place.cluster)
}
