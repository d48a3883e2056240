//! Reads the storage of a cluster: lists its directories, and finds out whether the files exist
//! that it needs. `pointed_files.rs` and `state_files.rs` read the files.

use super::api::{Storage, StorageFailure};
use super::open::Stores;
use super::probes::{FileTarget, probe_files};
use super::progress::ReadProgress;
use super::requests::{
    ListedEntry, PARALLEL_REQUESTS, check_exists, classify, is_blob_directory, list_directory,
};
use super::safe_mode;
use crate::cluster::storage::reading::Sibling;
use crate::cluster::storage::{
    FileKind, ListingFailure, Location, PointerRef, Probe, StorePlace, StoreReading, Unwritable,
};
use futures::StreamExt as _;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// What to read besides the directories of the cluster.
#[derive(Debug, Clone, Default)]
pub struct ReadOptions {
    /// The pointers in ZooKeeper. fctl finds out whether their files exist.
    pub pointers: Arc<Vec<PointerRef>>,
    /// Read every checkpoint, and check its state files, its `_metadata` and the jars.
    pub deep: bool,
    /// Read every retained checkpoint and check its `_metadata`, even without `deep`.
    pub read_all_checkpoints: bool,
    /// List the other directories of storageDir.
    pub siblings: bool,
}

/// Reads the storage of a cluster. `deadline` limits each request.
///
/// # Errors
/// Fails if storageDir does not exist or cannot be reached. The error names the server and the
/// cause.
pub async fn read_store(
    mut stores: Stores,
    place: StorePlace,
    wanted: ReadOptions,
    deadline: Duration,
    at_ms: i64,
    progress: ReadProgress,
) -> Result<StoreReading, String> {
    stores.set_deadline(deadline);
    let storage = stores.get(&place.root.fs)?;
    let mut reading = StoreReading::new(place, at_ms);
    reading.deep = wanted.deep;

    check_root(&mut reading, &storage, &stores, deadline).await?;

    let mut reader = StoreReader {
        storage,
        deadline,
        progress,
        reading,
    };

    reader.list_cluster().await;
    if wanted.siblings {
        reader.list_siblings().await;
    }
    reader.probe_targets(&wanted.pointers, &mut stores).await;
    reader.read_pointed_files(&wanted).await;
    reader.read_results().await;
    reader.probe_state_files(wanted.deep, &mut stores).await;
    if wanted.deep || wanted.read_all_checkpoints {
        reader.check_metadata(&mut stores).await;
    }
    reader.check_jars(wanted.deep).await;
    reader.forget_vanished_files();
    Ok(reader.reading)
}

/// Records whether files can be written to storageDir. Fails if it does not exist or cannot be
/// reached.
async fn check_root(
    reading: &mut StoreReading,
    storage: &Arc<dyn Storage>,
    stores: &Stores,
    deadline: Duration,
) -> Result<(), String> {
    let root = reading.place.root.clone();
    let path = root.path.text();
    let addresses = safe_mode::web_urls(&root.fs, stores.hadoop());
    let (namenodes, existence, unwritable) = futures::join!(
        safe_mode::ask_namenodes(addresses, deadline),
        check_exists(Arc::clone(storage), root, deadline),
        tokio::time::timeout(deadline, storage.unwritable(&path))
    );

    reading.safe_mode = namenodes.is_in_safe_mode;
    reading.unwritable = if namenodes.free_bytes == Some(0) {
        Some(Unwritable::Full("HDFS has no free space".to_owned()))
    } else {
        unwritable.unwrap_or_default()
    };
    existence
}

/// The storage of one cluster, and what was read of it so far.
pub(super) struct StoreReader {
    pub(super) storage: Arc<dyn Storage>,
    pub(super) deadline: Duration,
    pub(super) progress: ReadProgress,
    pub(super) reading: StoreReading,
}

impl StoreReader {
    /// Lists everything below the cluster's directory and the two result stores.
    async fn list_cluster(&mut self) {
        let place = self.reading.place.clone();
        let cluster_path = place.cluster.path.text();
        let mut directories = vec![
            place.cluster.clone(),
            place.job_results.clone(),
            place.application_results.clone(),
        ];

        while !directories.is_empty() {
            let listed = self
                .list_directories(std::mem::take(&mut directories))
                .await;
            for (directory, entries) in listed {
                self.reading.files.reserve_exact(entries.len());
                for entry in entries {
                    if !entry.is_dir {
                        self.reading.files.push(classify(&place, entry));
                        continue;
                    }
                    // Only the blobs are in directories, two levels below. Flink makes no others
                    // here.
                    let name = entry.path.below(&cluster_path);
                    if name.is_some_and(|name| name == "blob" || is_blob_directory(&name)) {
                        directories.push(Location {
                            fs: Arc::clone(&directory.fs),
                            path: entry.path,
                        });
                    }
                }
            }
        }

        self.reading.files.sort_by(|a, b| a.path.cmp(&b.path));
        self.reading.files.dedup_by(|a, b| a.path == b.path);
    }

    /// Lists directories and records which of them failed. A directory that does not exist is
    /// listed as empty.
    async fn list_directories(
        &mut self,
        mut directories: Vec<Location>,
    ) -> Vec<(Location, Vec<ListedEntry>)> {
        directories.retain(|directory| directory.fs == self.reading.place.root.fs);
        let (deadline, progress) = (self.deadline, self.progress.clone());
        let listings: Vec<_> = futures::stream::iter(directories)
            .map(|directory| {
                let storage = Arc::clone(&self.storage);
                list_directory(directory, storage, deadline, progress.clone())
            })
            .buffer_unordered(PARALLEL_REQUESTS)
            .collect()
            .await;

        let mut listed = Vec::new();
        for (directory, listing) in listings {
            let path = directory.path.text();
            match listing.failure {
                None | Some(StorageFailure::Missing) => {
                    self.reading.listed.insert(path);
                }
                Some(failure) => self.reading.listing_failures.push(ListingFailure {
                    path,
                    denied: matches!(failure, StorageFailure::Denied(_)),
                    cause: failure.text(),
                }),
            }
            listed.push((directory, listing.entries));
        }
        listed
    }

    /// Lists the other directories of storageDir that look like those of a cluster.
    async fn list_siblings(&mut self) {
        let place = self.reading.place.clone();
        let root_path = place.root.path.text();
        let own_path = place.cluster.below(&place.root);
        let own_name = own_path.as_deref().and_then(|path| path.split('/').next());
        let result_stores = ["job-result-store", "application-result-store"];

        let root = self.list_directories(vec![place.root.clone()]).await;
        let root_entries = root.into_iter().flat_map(|(_, entries)| entries);
        let siblings = root_entries.filter(|entry| {
            let name = entry.path.below(&root_path).unwrap_or_default();
            let is_own = Some(name.as_str()) == own_name;
            entry.is_dir && !is_own && !result_stores.contains(&name.as_str())
        });
        let directories: Vec<Location> = siblings
            .map(|entry| Location {
                fs: Arc::clone(&place.root.fs),
                path: entry.path,
            })
            .collect();

        for (directory, entries) in self.list_directories(directories).await {
            let name = directory.below(&place.root).unwrap_or_default();
            self.reading.siblings.extend(sibling(name, entries));
        }
        self.reading.siblings.sort_by(|a, b| a.name.cmp(&b.name));
    }

    /// Finds out whether the files of the pointers exist.
    async fn probe_targets(&mut self, pointers: &[PointerRef], stores: &mut Stores) {
        let targets = pointers.iter().filter_map(PointerRef::file);
        // Most files are in the listing. Only the others are copied.
        let unknown = targets.filter(|location| self.reading.probe(location).is_none());
        self.probe_files(unknown.cloned().collect(), stores).await;
    }

    /// Finds out whether files exist. If the listing of the cluster does not show that, their own
    /// directory is listed, or the storage is asked for each file.
    pub(super) async fn probe_files(&mut self, files: BTreeSet<Location>, stores: &mut Stores) {
        let mut targets = Vec::new();
        for location in files {
            if self.reading.probe(&location).is_some() {
                continue;
            }
            match stores.get(&location.fs) {
                Ok(storage) => targets.push(FileTarget { location, storage }),
                Err(cause) => {
                    let probe = Probe::Unreachable { cause };
                    self.reading.probes.insert(location, probe);
                }
            }
        }

        self.probe(targets).await;
    }

    async fn probe(&mut self, targets: Vec<FileTarget>) {
        let answers = probe_files(targets, self.deadline, &self.progress).await;
        self.reading.probes.extend(answers);
    }

    /// Finds out whether files of the cluster's own storage exist. Files that are in the listing
    /// are not asked for.
    pub(super) async fn probe_own_files(&mut self, files: &BTreeSet<Location>) {
        let unknown = files
            .iter()
            .filter(|location| self.reading.probe(location).is_none());
        let targets = unknown.map(|location| FileTarget {
            location: location.clone(),
            storage: Arc::clone(&self.storage),
        });
        self.probe(targets.collect()).await;
    }
}

/// Sums up a directory beside the cluster's own. `None` if it is not the directory of a cluster.
fn sibling(name: String, entries: Vec<ListedEntry>) -> Option<Sibling> {
    let mut sibling = Sibling {
        name,
        files: 0,
        bytes: 0,
        newest_ms: None,
        known: None,
    };
    let mut is_cluster = false;

    for entry in entries {
        let name = entry.path.name().to_string();
        is_cluster |= entry.is_dir && name == "blob";
        if !entry.is_dir && FileKind::of_stored(&name) != FileKind::Unknown {
            is_cluster = true;
            sibling.files += 1;
            sibling.bytes += entry.size;
            sibling.newest_ms = sibling.newest_ms.max(Some(entry.modified_ms));
        }
    }

    is_cluster.then_some(sibling)
}
