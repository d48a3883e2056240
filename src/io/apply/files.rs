//! Removes one file of the HA storage.

use super::undone::Undone;
use crate::cluster::storage::FileSystem;
use crate::config::hadoop_xml::HadoopConf;
use crate::flink::s3::S3Settings;
use crate::io::storage::Hdfs;
#[cfg(feature = "s3")]
use crate::io::storage::S3;
use hdfs_native::HdfsError;
use std::time::Duration;

/// A storage from which files can be removed.
#[derive(Debug)]
pub enum Remover {
    /// HDFS, with its trash.
    Hdfs(Hdfs),
    /// The disk of this machine.
    Local,
    /// An S3 bucket. It has no trash, but if it keeps versions, a removed object can be restored.
    #[cfg(feature = "s3")]
    S3(S3),
}

impl Remover {
    /// Prepares to remove files from a file system, without connecting yet. `deadline` is the one
    /// that the caller will pass to [`Self::remove`].
    ///
    /// # Errors
    /// Returns why fctl cannot remove files from this file system.
    pub fn open(
        fs: &FileSystem,
        hadoop: &HadoopConf,
        s3: &S3Settings,
        deadline: Duration,
    ) -> Result<Self, String> {
        match fs.scheme.as_str() {
            "file" => Ok(Self::Local),
            "hdfs" | "viewfs" => Ok(Self::Hdfs(Hdfs::open(fs, hadoop, deadline)?)),
            #[cfg(feature = "s3")]
            "s3" => Ok(Self::S3(S3::open(s3.bucket(&fs.authority)?, deadline)?)),
            #[cfg(not(feature = "s3"))]
            "s3" => Err(crate::io::storage::without_s3(s3, fs)),
            other => Err(format!("fctl cannot remove files from `{other}:` storages")),
        }
    }

    /// Removes a file, never a directory, or moves it to the trash. Returns its path in the trash
    /// if it was moved there.
    ///
    /// # Errors
    /// Returns why the file is still there. A file that does not exist any more is not an error.
    pub async fn remove(
        &self,
        path: &str,
        to_trash: bool,
        deadline: Duration,
    ) -> Result<Option<String>, Undone> {
        let removing = async {
            match self {
                Self::Local => remove_local(path).await.map(|()| None),
                Self::Hdfs(hdfs) => remove_hdfs(hdfs, path, to_trash).await,
                #[cfg(feature = "s3")]
                Self::S3(s3) => remove_s3(s3, path).await.map(|()| None),
            }
        };

        match tokio::time::timeout(deadline, removing).await {
            Ok(result) => result.map_err(|undone| match undone {
                Undone::Nothing(reason) => Undone::Nothing(format!("{path}: {reason}")),
                Undone::Unsure(reason) => Undone::Unsure(format!("{path}: {reason}")),
            }),
            Err(_) => Err(Undone::Unsure(format!(
                "{path}: no answer within {} s",
                deadline.as_secs_f64()
            ))),
        }
    }
}

async fn remove_local(path: &str) -> Result<(), Undone> {
    let path = path.to_owned();
    let removed = tokio::task::spawn_blocking(move || std::fs::remove_file(path)).await;
    match removed {
        Ok(Ok(())) => Ok(()),
        Ok(Err(error)) if error.kind() == std::io::ErrorKind::NotFound => Ok(()),
        Ok(Err(error)) => Err(Undone::Nothing(error.to_string())),
        Err(error) => Err(Undone::Unsure(error.to_string())),
    }
}

async fn remove_hdfs(hdfs: &Hdfs, path: &str, to_trash: bool) -> Result<Option<String>, Undone> {
    let unchanged = |error: HdfsError| Undone::Nothing(hdfs.failure(&error).text());
    let client = hdfs.client().await.map_err(unchanged)?;
    match client.get_file_info(path).await {
        Ok(status) if status.isdir => return Err(Undone::Nothing("it is a directory".to_owned())),
        Ok(_) => {}
        Err(HdfsError::FileNotFound(_)) => return Ok(None),
        Err(error) => return Err(unchanged(error)),
    }

    let to_undone = |error: HdfsError| match error {
        HdfsError::TrashNotEnabled => Undone::Nothing(
            "HDFS has no trash (fs.trash.interval is 0); --skip-trash deletes files for good"
                .to_owned(),
        ),
        error if Hdfs::is_refusal(&error) => unchanged(error),
        error => Undone::Unsure(hdfs.failure(&error).text()),
    };

    if to_trash {
        return client.trash(path).await.map_err(to_undone);
    }
    // Not recursive: if there is a directory with this name by now, it stays.
    let removed = client.delete(path, false).await;
    removed.map(|_| None).map_err(to_undone)
}

/// Removes an object. S3 reports success for a key that does not exist, too. Objects below the key,
/// as in a directory, stay.
#[cfg(feature = "s3")]
async fn remove_s3(s3: &S3, path: &str) -> Result<(), Undone> {
    use crate::io::storage::StorageFailure;
    use object_store::ObjectStoreExt as _;
    let key = s3
        .key(path)
        .map_err(|failure| Undone::Nothing(failure.text()))?;

    match s3.ask(s3.client().delete(&key)).await {
        Ok(()) | Err(StorageFailure::Missing) => Ok(()),
        Err(StorageFailure::Denied(reason)) => Err(Undone::Nothing(reason)),
        Err(failure) => Err(Undone::Unsure(failure.text())),
    }
}
