//! The errors and exit codes of fctl.
//!
//! An error says that fctl cannot answer, for example because a file cannot be read. What is wrong
//! with a configuration or a cluster is a finding, which is in `report/diagnostic.rs`.

use crate::advice::Advice;

/// The exit codes, the same for every command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// No problem was found, or the change was made.
    Good,
    /// Findings at or above `--fail-on`, an unhealthy cluster, or a plan that was not carried out.
    Findings,
    /// The command line is invalid.
    Usage,
    /// Something could not be read, or did not respond.
    Unanswered,
    /// Refused, and nothing was changed.
    Refused,
    /// Something was changed, but the result is incomplete.
    Incomplete,
    /// A critical state in the sense of Nagios.
    Critical,
}

impl Exit {
    pub const fn code(self) -> u8 {
        match self {
            Self::Good => 0,
            Self::Findings => 1,
            Self::Usage | Self::Critical => 2,
            Self::Unanswered => 3,
            Self::Refused => 4,
            Self::Incomplete => 5,
        }
    }

    /// The worse of two results, for example [`Self::Unanswered`] rather than [`Self::Findings`].
    #[must_use]
    pub fn worse(self, other: Self) -> Self {
        let rank = |exit: Self| match exit {
            Self::Good => 0,
            Self::Findings | Self::Critical => 1,
            Self::Unanswered => 2,
            Self::Usage => 3,
            Self::Refused => 4,
            Self::Incomplete => 5,
        };
        if rank(other) > rank(self) {
            other
        } else {
            self
        }
    }
}

/// Why fctl cannot answer, or makes no change. `help` says what to do.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The command line is invalid for a reason that clap does not check.
    #[error("{message}")]
    Usage { message: String, help: Advice },
    /// A file or directory could not be read or checked.
    #[error("{path}: {reason}")]
    Path {
        /// The path as given.
        path: String,
        reason: String,
        help: Advice,
    },
    /// A kind of file that fctl never checks, whatever its content. A recursive search skips it.
    #[error("{path}: {reason}")]
    NotJudged {
        /// The path as given.
        path: String,
        reason: String,
        help: Advice,
    },
    /// A cluster could not be read.
    #[error("{message}")]
    Unreachable {
        /// What could not be read.
        message: String,
        /// A line for each ZooKeeper server or step that failed, with the reason.
        details: Vec<String>,
        help: Advice,
    },
    /// A service runs, but fctl cannot log in to it.
    #[error("{message}")]
    Login { message: String, help: Advice },
    /// fctl refused to make a change.
    #[error("REFUSED, nothing was changed: {message}")]
    Refused { message: String, help: Advice },
    /// The output could not be written. A closed pipe is no error.
    #[error("cannot write the output: {0}")]
    Output(#[from] std::io::Error),
}

impl Error {
    pub fn usage(message: impl Into<String>, help: impl Into<Advice>) -> Self {
        Self::Usage {
            message: message.into(),
            help: help.into(),
        }
    }

    pub fn refused(message: impl Into<String>, help: impl Into<Advice>) -> Self {
        Self::Refused {
            message: message.into(),
            help: help.into(),
        }
    }

    pub fn path(
        path: impl Into<String>,
        reason: impl Into<String>,
        help: impl Into<Advice>,
    ) -> Self {
        Self::Path {
            path: path.into(),
            reason: reason.into(),
            help: help.into(),
        }
    }

    /// True if one service of the cluster could not be read. The others may still be readable.
    pub const fn is_about_service(&self) -> bool {
        matches!(self, Self::Unreachable { .. } | Self::Login { .. })
    }

    /// The exit code of fctl after this error.
    pub const fn exit(&self) -> Exit {
        match self {
            Self::Usage { .. } => Exit::Usage,
            Self::Refused { .. } => Exit::Refused,
            Self::Path { .. }
            | Self::NotJudged { .. }
            | Self::Unreachable { .. }
            | Self::Login { .. }
            | Self::Output(_) => Exit::Unanswered,
        }
    }

    /// What to do about the error, to change it. `None` if the output cannot be written.
    pub const fn advice_mut(&mut self) -> Option<&mut Advice> {
        match self {
            Self::Usage { help, .. }
            | Self::Path { help, .. }
            | Self::NotJudged { help, .. }
            | Self::Unreachable { help, .. }
            | Self::Login { help, .. }
            | Self::Refused { help, .. } => Some(help),
            Self::Output(_) => None,
        }
    }

    /// What to do about the error. `None` if the output cannot be written.
    pub const fn advice(&self) -> Option<&Advice> {
        match self {
            Self::Usage { help, .. }
            | Self::Path { help, .. }
            | Self::NotJudged { help, .. }
            | Self::Unreachable { help, .. }
            | Self::Login { help, .. }
            | Self::Refused { help, .. } => Some(help),
            Self::Output(_) => None,
        }
    }
}
