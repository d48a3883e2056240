//! Writes one small file of the HA storage: a job result, by `fctl recovery repair`.

use super::files::Remover;
use super::undone::Undone;
use crate::io::files::write::{FileUse, write};
use crate::io::storage::Hdfs;
use hdfs_native::HdfsError;
use hdfs_native::client::WriteOptions;
use std::path::Path;
use std::time::Duration;

impl Remover {
    /// Writes a file. The old content stays complete until the new content has been written.
    ///
    /// # Errors
    /// Returns why the file was not written.
    pub async fn write_file(
        &self,
        path: &str,
        bytes: Vec<u8>,
        deadline: Duration,
    ) -> Result<(), Undone> {
        let writing = async {
            match self {
                Self::Local => write_local(path, bytes).await,
                Self::Hdfs(hdfs) => write_hdfs(hdfs, path, bytes).await,
                #[cfg(feature = "s3")]
                Self::S3(s3) => write_s3(s3, path, bytes).await,
            }
        };

        match tokio::time::timeout(deadline, writing).await {
            Ok(result) => result,
            Err(_) => Err(Undone::Unsure(format!(
                "{path}: no answer within {} s",
                deadline.as_secs_f64()
            ))),
        }
    }
}

/// Writes a file of this machine. It gets the owner and the mode of the old file, so that Flink can
/// read it.
async fn write_local(path: &str, bytes: Vec<u8>) -> Result<(), Undone> {
    let path = path.to_owned();
    let writing = move || {
        let usage = FileUse::Configuration {
            like: None,
            over: true,
        };
        write(Path::new(&path), usage, |out| out.write_all(&bytes))
    };

    match tokio::task::spawn_blocking(writing).await {
        Ok(result) => result.map_err(|error| Undone::Nothing(error.to_string())),
        Err(error) => Err(Undone::Unsure(error.to_string())),
    }
}

/// Writes a new file beside the old one, and renames it.
async fn write_hdfs(hdfs: &Hdfs, path: &str, bytes: Vec<u8>) -> Result<(), Undone> {
    let reason = |error: &HdfsError| format!("{path}: {}", hdfs.failure(error).text());
    let client = hdfs.client().await;
    let client = client.map_err(|error| Undone::Nothing(reason(&error)))?;

    // If the renaming fails, this file stays. Flink does not read files with this name.
    let temporary_path = format!("{path}.fctl");
    let writing = async {
        let options = WriteOptions::default().overwrite(true);
        let mut writer = client.create(&temporary_path, options).await?;
        writer.write_bytes(bytes.into()).await?;
        writer.close().await?;
        client.rename(&temporary_path, path, true).await
    };

    writing.await.map_err(|error| {
        if Hdfs::is_refusal(&error) {
            Undone::Nothing(reason(&error))
        } else {
            Undone::Unsure(reason(&error))
        }
    })
}

#[cfg(feature = "s3")]
async fn write_s3(s3: &crate::io::storage::S3, path: &str, bytes: Vec<u8>) -> Result<(), Undone> {
    use object_store::ObjectStoreExt as _;
    let with_path = |reason: String| format!("{path}: {reason}");
    let key = s3
        .key(path)
        .map_err(|failure| Undone::Nothing(with_path(failure.text())))?;

    match s3.ask(s3.client().put(&key, bytes.into())).await {
        Ok(_) => Ok(()),
        Err(failure) => Err(Undone::Unsure(with_path(failure.text()))),
    }
}
