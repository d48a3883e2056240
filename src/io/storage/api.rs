//! The trait that every storage implements.

use crate::cluster::storage::Unwritable;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use std::time::Duration;

/// A file or directory of a storage.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredEntry {
    /// The absolute path, decoded.
    pub path: String,
    pub is_dir: bool,
    /// In bytes.
    pub size: u64,
    /// Last change, in milliseconds since 1970.
    pub modified_ms: i64,
}

/// Why a storage gave no answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StorageFailure {
    /// The path does not exist.
    Missing,
    /// The path exists, but this user has no permission to read it.
    Denied(String),
    /// Any other failure: host, port and cause, in words.
    Failed(String),
}

impl StorageFailure {
    pub fn text(&self) -> String {
        match self {
            Self::Missing => "no such file or directory".to_owned(),
            Self::Denied(cause) | Self::Failed(cause) => cause.clone(),
        }
    }
}

/// A storage that can be read. Paths are absolute and decoded.
pub trait Storage: Send + Sync + std::fmt::Debug {
    /// The entries of a directory, in any order. The listing of a file has the file as its only
    /// entry.
    fn list<'a>(&'a self, directory: &'a str)
    -> BoxStream<'a, Result<StoredEntry, StorageFailure>>;

    /// What the storage says about one file or directory.
    fn stat<'a>(&'a self, path: &'a str) -> BoxFuture<'a, Result<StoredEntry, StorageFailure>>;

    /// The first `limit` bytes of a file, or the whole file if it is shorter.
    fn read<'a>(
        &'a self,
        path: &'a str,
        limit: u64,
    ) -> BoxFuture<'a, Result<Vec<u8>, StorageFailure>>;

    /// Why no file can be written to a directory. `None` if no reason is known. This is found out
    /// without writing anything.
    fn unwritable<'a>(&'a self, _directory: &'a str) -> BoxFuture<'a, Option<Unwritable>> {
        Box::pin(std::future::ready(None))
    }

    /// The servers, for the message that they do not answer: `ns1 (nn1:8020, nn2:8020)`. `None` if
    /// the storage names them itself, or has none.
    fn servers_text(&self) -> Option<&str> {
        None
    }
}

/// Waits for an answer, no longer than `deadline`.
pub(super) async fn with_deadline<T>(
    deadline: Duration,
    answer: impl Future<Output = Result<T, StorageFailure>>,
) -> Result<T, StorageFailure> {
    match tokio::time::timeout(deadline, answer).await {
        Ok(answer) => answer,
        Err(_) => Err(StorageFailure::Failed(format!(
            "no answer within {} s",
            deadline.as_secs_f64()
        ))),
    }
}
