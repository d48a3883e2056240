//! What YARN knows of a cluster: its ResourceManagers, the application, its attempts, and what the
//! next failure would do.
//!
//! Not here: asking YARN, which is in `io/yarn`.

pub mod leader;

use crate::words::span;
use serde::{Deserialize, Serialize};

/// The state that fctl gives to an application that YARN does not know any more.
const FORGOTTEN: &str = "FORGOTTEN";

/// The application type of Flink in YARN.
pub const TYPE: &str = "Apache Flink";

/// A ResourceManager of YARN.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Manager {
    /// The web address at which it was asked.
    pub web: String,
    /// `active` or `standby`; none if it did not respond.
    pub state: Option<String>,
    /// Why it did not respond.
    pub error: Option<String>,
    /// Its Hadoop version, for example `3.3.6`; empty if it is not known.
    pub version: String,
}

/// An attempt of an application: one start of its ApplicationMaster, which is the JobManager.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Attempt {
    pub number: i64,
    pub id: String,
    /// `LAUNCHED` while it waits to become the leader, `RUNNING` when it is. Empty if it is not
    /// known.
    pub state: String,
    /// Why the state is not known.
    pub state_error: Option<String>,
    /// The container in which it runs.
    pub container: String,
    /// The NodeManager that runs the container.
    pub node: String,
    /// When it started, in milliseconds by the clock of YARN.
    pub began_at: i64,
    /// When it ended, by the same clock.
    pub ended_at: Option<i64>,
    /// The exit status of its container, if YARN says it.
    pub exit: Option<i64>,
}

/// Exit statuses that YARN does not count as failures of the application: preempted, lost with its
/// node, a full disk, killed by the ResourceManager
/// (`RMAppAttemptImpl.shouldCountTowardsMaxAttemptRetry`).
const FORGIVEN: [i64; 4] = [-102, LOST, -101, -106];
/// The exit status of a container whose node is lost. Its process may still run.
const LOST: i64 = -100;

impl Attempt {
    pub fn has_ended(&self) -> bool {
        matches!(self.state.as_str(), "FINISHED" | "FAILED" | "KILLED")
    }

    /// `the state of application attempt 1 is not known (HTTP 404 Not Found)`; none if it is known.
    pub fn unknown_text(&self) -> Option<String> {
        if !self.state.is_empty() {
            return None;
        }
        let reason = match &self.state_error {
            Some(reason) => format!(" ({reason})"),
            None => String::new(),
        };
        Some(format!(
            "the state of application attempt {} is not known{reason}",
            self.number
        ))
    }

    /// True if its process has surely ended. This is not sure in three cases: a process that was
    /// only asked to stop may need seconds for that, a process on a lost node may still run, and
    /// after SIGTERM (143) the shell around the process ends first.
    pub fn is_dead(&self) -> bool {
        self.has_ended() && self.exit.is_some_and(|exit| exit >= 0 && exit != 143)
    }

    /// True if closed ports prove that its process has ended. That is so for an attempt that has
    /// ended, unless its node is lost.
    pub fn closed_ports_prove_exit(&self) -> bool {
        self.has_ended() && self.exit != Some(LOST)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Application {
    pub id: String,
    pub name: String,
    /// The user who submitted it.
    pub user: String,
    /// `ACCEPTED`, `RUNNING`, `FINISHED`, `FAILED`, `KILLED`.
    pub state: String,
    /// Why it ended, as YARN says.
    pub diagnostics: String,
    /// When YARN said all this, in milliseconds by the clock of YARN.
    pub at_ms: i64,
    /// When it ended, by the same clock.
    pub ended_at: Option<i64>,
    /// Host and port of the REST API of its ApplicationMaster, as YARN lists them.
    pub rest: Option<String>,
    /// Oldest first.
    pub attempts: Vec<Attempt>,
    /// After how many failures YARN ends the application.
    pub limit: i64,
    /// True if `limit` and `validity_ms` come from the ApplicationMaster and the ResourceManager,
    /// or if the application has ended. Otherwise they come from files of this machine.
    pub is_sure: bool,
    /// For how long a failure counts, in milliseconds. All failures count if this is 0 or negative.
    pub validity_ms: i64,
    /// Whether there is memory for the next ApplicationMaster.
    pub room: Option<NextMasterMemory>,
    /// Why `room` is not known.
    pub room_error: Option<String>,
}

/// The memory that the next ApplicationMaster needs, and the state of the node where the current
/// one runs.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct NextMasterMemory {
    pub free_mb: i64,
    pub needed_mb: i64,
    /// `RUNNING`, `LOST`, `UNHEALTHY`.
    pub node_state: String,
}

/// What happens if the ApplicationMaster fails now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AfterFailure {
    /// YARN starts the attempt with this number.
    Attempt(i64),
    /// The application ends, and its jobs end with it.
    End,
    /// Either of the two: YARN does not say how some attempts ended.
    Unknown,
}

impl Application {
    /// An application that YARN does not know any more: YARN forgets the oldest ones that have
    /// ended.
    pub fn forgotten(id: &str, ended_at: Option<i64>) -> Self {
        Self {
            id: id.to_owned(),
            name: "-".to_owned(),
            state: FORGOTTEN.to_owned(),
            ended_at,
            ..Self::default()
        }
    }

    /// `YARN has ended application_1700000000000_0042 (KILLED)`.
    pub fn end_text(&self) -> String {
        if self.state == FORGOTTEN {
            format!("YARN does not know {} any more", self.id)
        } else {
            format!("YARN has ended {} ({})", self.id, self.state)
        }
    }

    /// The latest attempt. All others have ended.
    pub fn current(&self) -> Option<&Attempt> {
        self.attempts.last()
    }

    pub fn has_ended(&self) -> bool {
        matches!(
            self.state.as_str(),
            "FINISHED" | "FAILED" | "KILLED" | FORGOTTEN
        )
    }

    /// The times of the failures that still count.
    pub fn failures(&self) -> impl Iterator<Item = i64> {
        let ended = self.attempts.iter().filter(|attempt| attempt.has_ended());
        ended.filter_map(|attempt| self.failure_time(attempt))
    }

    /// Attempts that have ended in an unknown way, so that each of them may count as a failure. The
    /// latest one comes first.
    fn possible_failures(&self) -> impl Iterator<Item = &Attempt> {
        let mut attempts = self.attempts.iter().rev();
        // Only the latest attempt may still run.
        let latest = attempts.next().filter(|attempt| attempt.ended_at.is_some());
        let ended = latest.into_iter().chain(attempts);
        ended.filter(|attempt| attempt.state.is_empty() && self.failure_time(attempt).is_some())
    }

    /// When an attempt that has ended failed, if YARN still counts that as a failure.
    fn failure_time(&self, attempt: &Attempt) -> Option<i64> {
        let ended_ms = attempt.ended_at.unwrap_or(self.at_ms);
        let is_forgiven = attempt.exit.is_some_and(|exit| FORGIVEN.contains(&exit));
        let is_recent =
            self.validity_ms <= 0 || ended_ms.saturating_add(self.validity_ms) >= self.at_ms;
        (is_recent && !is_forgiven).then_some(ended_ms)
    }

    pub fn next_failure(&self) -> AfterFailure {
        let to_i64 = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        let failures = to_i64(self.failures().count()).saturating_add(1);
        let possible = to_i64(self.possible_failures().count());

        if failures >= self.limit {
            return AfterFailure::End;
        }
        match self.current() {
            Some(current) if failures.saturating_add(possible) < self.limit => {
                AfterFailure::Attempt(current.number.saturating_add(1))
            }
            _ => AfterFailure::Unknown,
        }
    }

    /// Why it is not known what the next failure does.
    pub fn unknown_text(&self) -> Option<String> {
        if self.next_failure() != AfterFailure::Unknown {
            return None;
        }
        let attempt_text = self.possible_failures().find_map(Attempt::unknown_text);
        Some(attempt_text.unwrap_or_else(|| "YARN lists no application attempt".to_owned()))
    }

    /// How many failures count: `1 of 2 failures within 10 s`.
    pub fn failures_text(&self) -> String {
        let within = match self.validity_ms {
            ..=0 => "in total".to_owned(),
            ms => format!("within {}", crate::words::millis(ms)),
        };
        let failures = self.failures().count();
        format!("{failures} of {} failures {within}", self.limit)
    }

    /// How long it takes until the oldest failure does not count any more, for example `5 s`.
    /// `None` if no failure counts, or if failures count for ever.
    pub fn oldest_failure_expires_text(&self) -> Option<String> {
        if self.validity_ms <= 0 || self.at_ms <= 0 {
            return None;
        }
        let counts_until_ms = self.failures().min()?.saturating_add(self.validity_ms);
        let left_ms = counts_until_ms.saturating_sub(self.at_ms);
        // Rounded up to whole seconds.
        Some(span(left_ms.saturating_add(999)))
    }

    /// `application_1700000000000_0042 (orders, RUNNING)`.
    pub fn summary_text(&self) -> String {
        format!("{} ({}, {})", self.id, self.name, self.state)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Yarn {
    pub managers: Vec<Manager>,
    pub application: Option<Application>,
    /// Why nothing is known of the application.
    pub error: Option<String>,
    /// True if YARN does not know the application, or not any more.
    pub is_unknown: bool,
    /// Where the ResourceManagers accept calls of clients, as far as they do.
    pub rpc: Vec<String>,
    /// True if the ResourceManagers require Kerberos.
    pub is_secured: bool,
    /// True if their web port asks for a Kerberos login. Without one, it lets no user change anything.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    pub has_spnego: bool,
    /// What to change if `error` is about TLS or a login.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub login_help: Option<String>,
}

impl Yarn {
    /// The URL at which YARN passes requests on to the application, if that runs.
    pub fn proxy_url(&self) -> Option<String> {
        let application = self
            .application
            .as_ref()
            .filter(|one| one.rest.is_some() && !one.has_ended())?;
        Some(format!("{}/proxy/{}", self.active()?.web, application.id))
    }

    /// The active ResourceManager.
    pub fn active(&self) -> Option<&Manager> {
        let mut managers = self.managers.iter();
        managers.find(|manager| manager.state.as_deref() == Some("active"))
    }
}

/// The number of the attempt to which a container belongs: 2 for
/// `container_e05_1700000000000_0042_02_000001`.
pub fn attempt_number(container: &str) -> Option<i64> {
    container.rsplit('_').nth(1)?.parse().ok()
}

/// True for the form of an application id: `application_1700000000000_0042`.
pub fn is_application(id: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    let numbers = id.strip_prefix("application_");
    numbers
        .and_then(|numbers| numbers.split_once('_'))
        .is_some_and(|(cluster, application)| is_number(cluster) && is_number(application))
}

#[cfg(test)]
mod tests {
    use super::{AfterFailure, Application, Attempt, attempt_number};

    fn application(limit: i64, validity_ms: i64, ended: &[(i64, Option<i64>)]) -> Application {
        let over = ended.iter().zip(1..).map(|((at, exit), number)| Attempt {
            number,
            state: "FAILED".to_owned(),
            ended_at: Some(*at),
            exit: *exit,
            ..Attempt::default()
        });
        let current = Attempt {
            number: 1 + i64::try_from(ended.len()).expect("a few"),
            state: "RUNNING".to_owned(),
            ..Attempt::default()
        };
        Application {
            at_ms: 100_000,
            limit,
            validity_ms,
            attempts: over.chain([current]).collect(),
            ..Application::default()
        }
    }

    #[test]
    fn what_the_next_failure_does() {
        let next =
            |limit, validity, ended: &[_]| application(limit, validity, ended).next_failure();
        assert_eq!(next(2, 10_000, &[]), AfterFailure::Attempt(2));
        assert_eq!(next(1, 10_000, &[]), AfterFailure::End);
        assert_eq!(next(2, 10_000, &[(95_000, Some(137))]), AfterFailure::End);
        // Forgotten, forgiven, and never forgotten.
        assert_eq!(
            next(2, 10_000, &[(80_000, Some(137))]),
            AfterFailure::Attempt(3)
        );
        assert_eq!(
            next(2, 10_000, &[(95_000, Some(-102))]),
            AfterFailure::Attempt(3)
        );
        assert_eq!(next(2, -1, &[(10, None)]), AfterFailure::End);
        let last = application(2, 10_000, &[(95_000, None)]);
        assert_eq!(last.failures_text(), "1 of 2 failures within 10 s");
        assert_eq!(last.oldest_failure_expires_text().as_deref(), Some("5 s"));
    }

    #[test]
    fn attempts_of_unknown_state() {
        let next = |limit, validity, ended: &[_]| {
            let mut application = application(limit, validity, ended);
            for attempt in &mut application.attempts {
                attempt.state.clear();
            }
            (application.next_failure(), application.unknown_text())
        };
        let unknown = "the state of application attempt 1 is not known".to_owned();
        assert_eq!(
            next(2, 10_000, &[(95_000, None)]),
            (AfterFailure::Unknown, Some(unknown))
        );
        // However they ended, another one follows, or none.
        assert_eq!(
            next(3, -1, &[(95_000, None)]),
            (AfterFailure::Attempt(3), None)
        );
        assert_eq!(
            next(2, 10_000, &[(80_000, None)]),
            (AfterFailure::Attempt(3), None)
        );
        assert_eq!(next(1, -1, &[(80_000, None)]), (AfterFailure::End, None));
        let none = Application {
            limit: 2,
            ..Application::default()
        };
        assert_eq!(none.next_failure(), AfterFailure::Unknown);
        assert_eq!(
            none.unknown_text().as_deref(),
            Some("YARN lists no application attempt")
        );
    }

    #[test]
    fn containers_name_their_attempt() {
        assert_eq!(
            attempt_number("container_e05_1795411823665_0005_03_000002"),
            Some(3)
        );
        assert_eq!(attempt_number("localhost:4444-aa"), None);
    }
}
