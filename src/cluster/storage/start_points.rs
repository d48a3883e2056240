//! Checkpoints and savepoints from which a job can be started, by the directories in which Flink
//! writes them:
//!
//! ```text
//! <execution.checkpointing.dir>/<job id>/chk-12/_metadata
//! <execution.checkpointing.savepoint-dir>/savepoint-<6 digits of the job id>-<random>/_metadata
//! ```

use super::checkpoint_metadata::CheckpointMetadata;
use super::location::Location;
use crate::cluster::zookeeper::znode::is_job_id;

/// The file without which a checkpoint is not complete.
pub const METADATA: &str = "_metadata";

/// Directories beside the checkpoints of a job. They have state of several checkpoints.
const SHARED_DIRECTORIES: [&str; 2] = ["shared", "taskowned"];

/// What the name of a directory says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DirectoryName<'a> {
    /// `chk-12`.
    Checkpoint(u64),
    /// `savepoint-c93d9e-0a1b2c3d4e5f`, with the beginning of the job id.
    Savepoint(&'a str),
    /// A job id.
    Job,
    /// `shared` or `taskowned`.
    SharedState,
    Other,
}

impl<'a> DirectoryName<'a> {
    pub fn of(name: &'a str) -> Self {
        if let Some(id) = name.strip_prefix("chk-").and_then(|id| id.parse().ok()) {
            return Self::Checkpoint(id);
        }
        let savepoint = name.strip_prefix("savepoint-");
        if let Some((job, _)) = savepoint.and_then(|rest| rest.split_once('-')) {
            return Self::Savepoint(job);
        }
        if is_job_id(name) {
            Self::Job
        } else if SHARED_DIRECTORIES.contains(&name) {
            Self::SharedState
        } else {
            Self::Other
        }
    }
}

/// A checkpoint or savepoint from which a job can be started.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StartPoint {
    /// The argument of `flink run -s`.
    pub path: String,
    pub is_savepoint: bool,
    pub id: Option<i64>,
    /// When it was completed, by the clock of the storage, in milliseconds since 1970. 0 if that
    /// is not known.
    pub completed_ms: i64,
    /// What its `_metadata` says; every file that it names exists. `None` for a checkpoint of a
    /// recorded cluster or in a storage that fctl cannot open.
    pub metadata: Option<CheckpointMetadata>,
}

impl StartPoint {
    /// `checkpoint 12` or `savepoint 13`.
    pub fn text(&self) -> String {
        let kind = if self.is_savepoint {
            "savepoint"
        } else {
            "checkpoint"
        };
        self.id
            .map_or_else(|| kind.to_owned(), |id| format!("{kind} {id}"))
    }
}

/// A checkpoint or savepoint from which fctl does not start a job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LeftOut {
    pub path: String,
    /// In words, for example `the file hdfs://ns1/x is missing`.
    pub reason: String,
    /// True if Flink cannot restore it either. False if fctl could not find out.
    pub is_broken: bool,
    /// When it was written, in milliseconds since 1970. `None` if the storage does not say it, as S3
    /// for a directory.
    pub written_ms: Option<i64>,
}

/// The checkpoints and savepoints of a job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct JobStartPoints {
    /// `None` for a savepoint of an unknown job.
    pub job_id: Option<String>,
    /// The directory of the job, or of the savepoint. `None` if none was found.
    pub directory: Option<Location>,
    /// The latest one that can be used.
    pub latest: Option<StartPoint>,
    /// Later ones that cannot be used, the latest first.
    pub left_out: Vec<LeftOut>,
}

/// The job to which a savepoint belongs: the only one whose id begins like that. `None` if that is
/// not clear.
///
/// In application mode, the ids of all jobs begin with the same digits.
pub fn job_of_savepoint<'a>(
    prefix: &str,
    mut job_ids: impl Iterator<Item = &'a str>,
) -> Option<&'a str> {
    if prefix.len() < 6 || ["000000", "ffffff"].contains(&prefix) {
        return None;
    }
    let job_id = job_ids.find(|id| id.starts_with(prefix))?;
    let is_unique = !job_ids.any(|id| id != job_id && id.starts_with(prefix));
    is_unique.then_some(job_id)
}

#[cfg(test)]
mod tests {
    use super::{DirectoryName, job_of_savepoint};

    #[test]
    fn names_of_directories() {
        for (name, expected) in [
            ("chk-12", DirectoryName::Checkpoint(12)),
            ("chk-x", DirectoryName::Other),
            (
                "savepoint-c93d9e-0a1b2c3d4e5f",
                DirectoryName::Savepoint("c93d9e"),
            ),
            (
                "savepoint-before-upgrade",
                DirectoryName::Savepoint("before"),
            ),
            ("c93d9ed1356d167b6c07ea142203bb9c", DirectoryName::Job),
            ("shared", DirectoryName::SharedState),
            ("checkpoints", DirectoryName::Other),
        ] {
            assert_eq!(DirectoryName::of(name), expected, "{name}");
        }
    }

    #[test]
    fn a_savepoint_belongs_to_a_job_only_if_that_is_clear() {
        let ids = ["c93d9e00", "c93d9e11", "aabbcc00", "00000000"];
        let job_of = |prefix| job_of_savepoint(prefix, ids.into_iter());
        assert_eq!(job_of("aabbcc"), Some("aabbcc00"));
        assert_eq!(job_of("c93d9e"), None, "two jobs");
        assert_eq!(job_of("000000"), None, "application mode");
        assert_eq!(job_of("123456"), None);
    }
}
