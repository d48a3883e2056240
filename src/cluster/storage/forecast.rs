//! How a job's next takeover ends.

/// How a job's next takeover ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TakeoverOutcome {
    /// The job is restored from its latest checkpoint.
    Restores,
    /// The new leader's process exits, and so does each standby JobManager that takes over after
    /// it.
    Fatal,
    /// The job fails and restarts as long as its restart strategy allows.
    RestartLoop,
    /// The job has no checkpoint, and starts without its state.
    StartsFresh,
    /// The next leader skips the pointer to the job, so the job is gone without an error.
    Forgotten,
    /// The job has ended, and the next leader only cleans up; or fctl cannot tell.
    Unknown,
}

impl TakeoverOutcome {
    /// The word in machine output.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Restores => "restores",
            Self::Fatal => "fatal",
            Self::RestartLoop => "restart-loop",
            Self::StartsFresh => "starts-fresh",
            Self::Forgotten => "forgotten",
            Self::Unknown => "unknown",
        }
    }
}

/// The forecast for one job.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forecast {
    pub job: String,
    pub outcome: TakeoverOutcome,
    /// The checkpoint that is restored, or that cannot be.
    pub checkpoint: Option<i64>,
    /// The reason, in words.
    pub reason: Option<String>,
    /// The pointer (a znode) that is the reason, if one is.
    pub pointer: Option<String>,
    /// Why the job has state that the next leader would not find, for example `checkpoint 12 is
    /// complete, but ZooKeeper has no pointer to any checkpoint`.
    pub state_loss: Option<String>,
    /// True if the next leader crashes before it looks at any job. Then it does not matter whether
    /// this job has ended.
    pub before_jobs: bool,
}
