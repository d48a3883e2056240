//! What waits in a compose file, and why it can wait in vain.

use super::wait_condition::AwaitedCommand;

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct HealthCheck {
    pub service: String,
    /// `None` if the service has no `healthcheck`.
    pub commands: Option<Vec<AwaitedCommand>>,
    /// The first service that only starts when this one is healthy.
    pub dependent: Option<String>,
}

/// What repeats a command that always fails.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Waiter {
    /// `dependent` only starts when the health check passes.
    HealthCheck { dependent: Option<String> },
    /// The same for the `HEALTHCHECK` in the Dockerfile of `service`.
    ImageHealthCheck { service: String, dependent: String },
    /// A loop in the file with this name.
    Loop { file: String },
}

/// Why a health check or the condition of a loop always fails.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum WaitFailure {
    NoHealthCheck {
        service: String,
    },
    /// The image lacks `program`, which is in the package `package` of Debian and Ubuntu.
    MissingProgram {
        program: String,
        package: String,
    },
    /// The first item after `CMD` has a program and arguments.
    UnsplitCommand,
    /// `sh` gets a redirection to `/dev/tcp`.
    NeedsBash,
    /// A JobManager answers each request with the method HEAD with 404.
    HeadRequest {
        is_wget: bool,
    },
    /// The first part of a path that a JobManager does not have.
    UnknownPath(&'static str),
    /// The port at which only the host reaches the JobManager.
    PublishedPort(u64),
    WebPortOfTaskManager,
    /// A client asks `localhost` instead of the service `job_manager`.
    OwnLocalhost {
        job_manager: String,
    },
}
