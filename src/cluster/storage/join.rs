//! Joins the pointers of ZooKeeper and a reading of the storage to one [`StorageCheck`].

use super::check::StorageCheck;
use super::file_state::file_states;
use super::location::Location;
use super::needs;
use super::other_storage::other_directory;
use super::pointer_state::check_pointers;
use super::pointers::PointerRef;
use super::reading::StoreReading;
use super::takeover::forecast_takeover;
use crate::cluster::Cluster;

impl StorageCheck {
    /// Joins pointers and a reading of the storage. Without a reading, every pointer is
    /// unreachable. Without the cluster, or if a part of its namespace could not be read, no file
    /// is an orphan. `min_age_ms` is the grace period.
    pub fn join(
        pointers: Vec<PointerRef>,
        store: Option<&StoreReading>,
        cluster: Option<&Cluster>,
        min_age_ms: i64,
    ) -> Self {
        let mut check = Self {
            pointers: check_pointers(pointers, store),
            ..Self::default()
        };
        check.index_jobs();

        if let Some(store) = store {
            check.add_pointer_times(store);
            check.add_files(store, cluster, min_age_ms);
        }

        if let Some(cluster) = cluster {
            check.takeover = forecast_takeover(cluster, &check, store);
        }
        check
    }

    /// A ConfigMap does not say when a pointer was written. Flink wrote its file just before.
    fn add_pointer_times(&mut self, store: &StoreReading) {
        let pointers = self.pointers.iter_mut().map(|checked| &mut checked.pointer);
        for pointer in pointers.filter(|pointer| pointer.written_ms == 0) {
            let files = &store.files;
            let find = |location: &Location| {
                files
                    .binary_search_by(|file| file.path.cmp(&location.path))
                    .ok()
            };
            let file = pointer
                .file()
                .and_then(find)
                .and_then(|index| files.get(index));
            pointer.written_ms = file.map_or(0, |file| file.modified_ms);
        }
    }

    fn add_files(&mut self, store: &StoreReading, cluster: Option<&Cluster>, min_age_ms: i64) {
        self.other_storage = other_directory(&self.pointers, store);
        let is_right_directory = self.other_storage.is_none();

        // Clusters on Kubernetes share a directory if `high-availability.cluster-id` is not set, or if
        // they have the same name in two namespaces.
        let is_complete =
            |cluster: &Cluster| cluster.denied.is_empty() && cluster.kubernetes.is_none();
        let all_pointers_known = is_right_directory && cluster.is_some_and(is_complete);
        (self.file_states, self.pointer_indexes) =
            file_states(&self.pointers, store, all_pointers_known, min_age_ms);

        self.dirty = needs::dirty_results(store);
        self.missing_state = needs::missing_state(&self.pointers, store);
        self.uncertain_state = needs::open_state(&self.pointers, store);

        if is_right_directory {
            self.missing_blobs = needs::missing_blobs(&self.pointers, store);
            self.uncertain_blobs = needs::open_blobs(&self.pointers, store);
        } else {
            // The blobs and results of this cluster are in the other directory. What is missing or
            // broken here says nothing about it.
            for result in &mut self.dirty {
                result.undecodable_reason = None;
            }
        }
    }
}
