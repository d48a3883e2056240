//! The largest input of each kind that fctl reads, in bytes. `docs/requirements.md` has the same
//! figures for users.
//!
//! Not here: limits that are about what the input means, such as the nesting of YAML, which are
//! beside the code that reads it.

/// A file that is read as a whole: a configuration, a manifest, `masters`, XML of Hadoop,
/// `fctl.toml` or a baseline; also standard input. Usual ones are a thousand times smaller.
pub const MAX_FILE_BYTES: u64 = 16 << 20;

/// A recorded cluster, or the backup of a repair. The largest cluster that fctl reads has a million
/// znodes, and its recording is below this limit.
pub const MAX_SNAPSHOT_BYTES: u64 = 1024 << 20;

/// The history of leader changes. An entry has about 500 bytes.
pub const MAX_HISTORY_BYTES: u64 = 256 << 20;

/// A line of a recorded cluster or of a history. A znode has up to 1 MiB, and a third more in
/// base64, unless `jute.maxbuffer` was raised.
pub const MAX_LINE_BYTES: u64 = 64 << 20;

/// An HTTP answer of Flink, YARN, a NameNode or ZooKeeper's AdminServer. The answer of a cluster
/// with ten thousand jobs has five million bytes.
pub const MAX_ANSWER_BYTES: u64 = 16 << 20;

/// The log of a standby JobManager. Flink begins a new file after 100 MiB.
pub const MAX_LOG_BYTES: u64 = 128 << 20;

/// A list of a Kubernetes API server, with all its pages. A ConfigMap has up to 1 MiB, and that of
/// a job a few kilobytes.
pub const MAX_API_ANSWER_BYTES: u64 = 128 << 20;

/// The objects in such a list. Kubernetes supports 150,000 pods. This is a number, not a size.
pub const MAX_API_OBJECTS: usize = 200_000;

/// Each output stream of a kubeconfig's login command. A token has a few kilobytes.
pub const MAX_LOGIN_OUTPUT_BYTES: u64 = 1 << 20;

/// The znodes of a cluster: five times those of a cluster with a hundred thousand pointers. This is a
/// number, not a size.
pub const MAX_ZNODES: usize = 1_000_000;

/// The paths and the data of all znodes of a cluster together.
pub const MAX_ZNODE_BYTES: u64 = 256 << 20;

/// A file below `high-availability.storageDir`. A checkpoint of 100,000 state files has about
/// 15 MiB. Reading a file takes up to twelve times its size in memory, whatever it contains.
pub const MAX_STORED_FILE_BYTES: u64 = 64 << 20;

/// A result file that is copied into the backup of a repair. Flink's result files have a few hundred
/// bytes and the accumulators of the job.
pub const MAX_RESULT_BYTES: u64 = 16 << 20;

/// A jar whose SHA-1 is checked.
pub const MAX_JAR_BYTES: u64 = 512 << 20;
