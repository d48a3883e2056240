//! Reads the storages that can hold the HA directory: HDFS, the local disk and S3. Each of them
//! implements the trait in `api.rs`.
//!
//! Not here: removing files, which is in `io/apply`.

mod api;
mod checkpoint_search;
mod contents;
mod hadoop;
mod hdfs;
mod hdfs_failure;
mod hdfs_options;
mod local;
mod open;
mod pointed_files;
mod probes;
mod progress;
mod reader;
mod requests;
#[cfg(feature = "s3")]
mod s3;
#[cfg(feature = "s3")]
mod s3_failure;
mod safe_mode;
mod start_point;
mod state_files;

pub use api::{Storage, StorageFailure, StoredEntry};
pub use checkpoint_search::{CheckpointSearch, FoundStartPoints, SearchRoot, find_start_points};
pub use hadoop::{ConfigDirectory, find_site_file, hadoop_conf};
pub use hdfs::{Hdfs, log_in};
pub use local::LocalDisk;
pub use open::Stores;
#[cfg(not(feature = "s3"))]
pub(crate) use open::without_s3;
pub use progress::ReadProgress;
pub use reader::{ReadOptions, read_store};
#[cfg(feature = "s3")]
pub use s3::S3;
