//! Why fctl cannot log in, and what it has to tell the user although it could.

use crate::error::Error;
use crate::io::read_file;
use std::fmt;
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// What was tried and why it failed, and what to change. It contains no secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoginFailure {
    pub message: String,
    pub help: String,
}

impl LoginFailure {
    pub(crate) fn new(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            help: help.into(),
        }
    }

    /// Puts what was tried in front of the cause.
    #[must_use]
    pub(crate) fn during(self, step: &str) -> Self {
        Self::new(format!("{step}: {}", self.message), self.help)
    }
}

impl fmt::Display for LoginFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}; {}", self.message, self.help)
    }
}

impl std::error::Error for LoginFailure {}

impl From<LoginFailure> for Error {
    fn from(failure: LoginFailure) -> Self {
        Self::Login {
            message: failure.message,
            help: failure.help.into(),
        }
    }
}

/// Reads a file that a login needs. `kind` is what it is, for example `the keytab`.
pub(super) fn read(kind: &str, path: &str, help: &str) -> Result<Vec<u8>, LoginFailure> {
    read_file(Path::new(path)).map_err(|error| {
        let reason = match error {
            Error::Path { reason, .. } => reason,
            other => other.to_string(),
        };
        LoginFailure::new(format!("cannot read {kind} {path}: {reason}"), help)
    })
}

/// Locks a value that stays valid if a thread panics.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Something that the user should know about a login.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LoginNote {
    /// fctl does not log in as Flink does, or sees less for that reason.
    Difference(String),
    /// What fctl has used. It is shown with `-v`.
    Detail(String),
}

static NOTES: Mutex<Vec<LoginNote>> = Mutex::new(Vec::new());

pub(crate) fn note(note: LoginNote) {
    let mut notes = lock(&NOTES);
    if !notes.contains(&note) {
        notes.push(note);
    }
}

/// Removes a note, because an error or a finding says the same.
pub(super) fn withdraw(note: &LoginNote) {
    lock(&NOTES).retain(|other| other != note);
}

/// The notes since the last call.
pub fn take_notes() -> Vec<LoginNote> {
    std::mem::take(&mut lock(&NOTES))
}
