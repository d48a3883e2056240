//! The single requests to a storage. Each function owns everything that it needs, so that many can
//! run at the same time.

use super::api::{Storage, StorageFailure, StoredEntry, with_deadline};
use super::contents;
use super::progress::ReadProgress;
use crate::cluster::storage::job_result::DIRTY;
use crate::cluster::storage::{Contents, FileKind, Location, Probe, StorePlace, StoredFile};
use crate::cluster::zookeeper::packed::path::{SharedPath, Texts};
use futures::StreamExt as _;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;

/// The number of requests that run at the same time.
pub(super) const PARALLEL_REQUESTS: usize = 64;

/// The number of entries of a listing that are taken together, if so many have arrived.
const ENTRIES_AT_ONCE: usize = 1000;

/// How often a listing is repeated that broke off in the middle.
const MAX_REPETITIONS: usize = 3;

/// Fails if storageDir does not exist or cannot be reached.
pub(super) async fn check_exists(
    storage: Arc<dyn Storage>,
    root: Location,
    deadline: Duration,
) -> Result<(), String> {
    let path = root.path.text();
    let answer = with_deadline(deadline, async { Ok(storage.stat(&path).await) }).await;

    match (answer, storage.servers_text()) {
        (Ok(Ok(_)), _) => Ok(()),
        (Ok(Err(StorageFailure::Missing)), _) => Err(format!("{root} does not exist")),
        (Err(timeout), Some(servers)) => Err(format!("{servers}: {}", timeout.text())),
        (Ok(Err(failure)) | Err(failure), _) => Err(failure.text()),
    }
}

/// Finds out whether one file exists, and its size.
pub(super) async fn probe_file(
    location: Location,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: ReadProgress,
) -> (Location, Probe) {
    let answer = with_deadline(deadline, storage.stat(&location.path.text())).await;
    progress.step();

    let probe = match answer {
        Ok(entry) if entry.is_dir => Probe::Unreachable {
            cause: "it is a directory".to_owned(),
        },
        Ok(entry) => Probe::Found { size: entry.size },
        Err(StorageFailure::Missing) => Probe::Missing,
        Err(failure) => Probe::Unreachable {
            cause: failure.text(),
        },
    };
    (location, probe)
}

/// Reads and decodes one file.
pub(super) async fn read_contents(
    location: Location,
    kind: FileKind,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: ReadProgress,
) -> (Location, Contents) {
    let path = location.path.text();
    let contents = contents::read(storage.as_ref(), &path, kind, deadline).await;
    progress.step();
    (location, contents)
}

/// Checks the first bytes of one `_metadata` file, and its size.
pub(super) async fn check_metadata(
    location: Location,
    size: u64,
    expected_size: Option<u64>,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: ReadProgress,
) -> (Location, Contents) {
    let path = location.path.text();
    let storage = storage.as_ref();
    let contents = contents::check_metadata(storage, &path, size, expected_size, deadline).await;
    progress.step();
    (location, contents)
}

/// Reads one blob and checks its SHA-1.
pub(super) async fn check_blob(
    location: Location,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: ReadProgress,
) -> (Location, Contents) {
    let path = location.path.text();
    let contents = contents::check_blob(storage.as_ref(), &path, deadline).await;
    progress.step();
    (location, contents)
}

/// True for `blob/job_<job id>`, `blob/application_<id>` and `blob/no_job`.
pub(super) fn is_blob_directory(path: &str) -> bool {
    path.strip_prefix("blob/").is_some_and(|name| {
        let has_owner = name.starts_with("job_") || name.starts_with("application_");
        !name.contains('/') && (has_owner || name == "no_job")
    })
}

/// An entry of a directory. It is kept small, because there can be a hundred thousand of them.
#[derive(Debug)]
pub(super) struct ListedEntry {
    /// The absolute path, decoded.
    pub(super) path: SharedPath,
    pub(super) is_dir: bool,
    /// In bytes.
    pub(super) size: u64,
    /// Last change, in milliseconds since 1970.
    pub(super) modified_ms: i64,
}

/// Finds out by the path of a listed file what it is and to which job it belongs.
pub(super) fn classify(place: &StorePlace, entry: ListedEntry) -> StoredFile {
    let path_in_cluster = entry.path.below(&place.cluster.path.text());
    let (kind, job) = match path_in_cluster {
        Some(path) => {
            let (kind, job) = FileKind::in_cluster(&path);
            (kind, job.map(Box::from))
        }
        None => classify_result(place, &entry.path),
    };

    StoredFile {
        path: entry.path,
        kind,
        job,
        size: entry.size,
        modified_ms: entry.modified_ms,
    }
}

/// The kind of a file in a result store, and the id of its job or application.
fn classify_result(place: &StorePlace, path: &SharedPath) -> (FileKind, Option<Box<str>>) {
    let kind = if path.below(&place.job_results.path.text()).is_some() {
        FileKind::JobResult
    } else {
        FileKind::ApplicationResult
    };

    let name = path.name().to_string();
    match FileKind::parse_result_name(&name) {
        Some((id, _)) => (kind, Some(id.into())),
        // Flink reads every file with this ending, whatever the rest of its name is.
        None if name.ends_with(DIRTY) => (kind, None),
        None => (FileKind::Unknown, None),
    }
}

/// The entries of a directory.
#[derive(Debug)]
pub(super) struct Listing {
    pub(super) entries: Vec<ListedEntry>,
    /// Why there may be more entries. `None` if the listing is complete.
    pub(super) failure: Option<StorageFailure>,
}

impl Listing {
    /// True if some entries came before the storage failed.
    fn broke_off(&self) -> bool {
        !self.entries.is_empty() && matches!(self.failure, Some(StorageFailure::Failed(_)))
    }
}

/// Lists a directory. A listing that breaks off is repeated.
pub(super) async fn list_directory(
    directory: Location,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: ReadProgress,
) -> (Location, Listing) {
    let path: Arc<str> = directory.path.text().into();
    let list_once = || list_once(Arc::clone(&path), Arc::clone(&storage), deadline, &progress);
    let mut listing = list_once().await;

    // If the active NameNode exits in the middle of a listing, the other one needs a while to
    // become active. The whole listing is repeated, because nothing says where it broke off.
    for _ in 0..MAX_REPETITIONS {
        if !listing.broke_off() {
            break;
        }
        listing = list_once().await;
    }

    (directory, listing)
}

/// Some entries of a listing. `None` at its end.
type Page = Option<Vec<Result<StoredEntry, StorageFailure>>>;

async fn list_once(
    path: Arc<str>,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    progress: &ReadProgress,
) -> Listing {
    let (mut entries, mut texts) = (Vec::new(), Texts::default());

    // The storage already looks for the next page while fctl takes over the last one.
    let (sender, mut pages) = mpsc::channel(1);
    tokio::spawn(send_pages(Arc::clone(&path), storage, deadline, sender));

    loop {
        let unfinished = || Err(StorageFailure::Failed("the listing broke off".to_owned()));
        let page = match pages.recv().await.unwrap_or_else(unfinished) {
            Ok(Some(page)) => page,
            Ok(None) => break,
            Err(failure) => {
                return Listing {
                    entries,
                    failure: Some(failure),
                };
            }
        };
        for entry in page {
            let entry = match entry {
                Ok(entry) => entry,
                Err(failure) => {
                    return Listing {
                        entries,
                        failure: Some(failure),
                    };
                }
            };
            progress.step();
            // A storage lists a file as itself.
            if *entry.path != *path {
                entries.push(ListedEntry {
                    path: texts.path(&entry.path),
                    is_dir: entry.is_dir,
                    size: entry.size,
                    modified_ms: entry.modified_ms,
                });
            }
        }
    }
    Listing {
        entries,
        failure: None,
    }
}

/// Reads a listing until it ends or fails, or until nobody needs it any more.
async fn send_pages(
    path: Arc<str>,
    storage: Arc<dyn Storage>,
    deadline: Duration,
    pages: mpsc::Sender<Result<Page, StorageFailure>>,
) {
    // One deadline for each entry would cost more than to decode it.
    let mut entries = storage.list(&path).ready_chunks(ENTRIES_AT_ONCE);
    loop {
        let page = with_deadline(deadline, async { Ok(entries.next().await) }).await;
        let is_last = !matches!(page, Ok(Some(_)));
        if pages.send(page).await.is_err() || is_last {
            return;
        }
    }
}
