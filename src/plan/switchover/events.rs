//! The events of a switchover, as text and for machine output.

use crate::cluster::zookeeper::znode::{session, session_text};
use crate::words::{counted, precise};
use serde::Serialize;

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "event", rename_all = "kebab-case")]
pub enum SwitchoverEvent {
    /// fctl has attached to the ZooKeeper session of the leader.
    Attached {
        #[serde(with = "session")]
        session: i64,
    },
    /// The old leader has stepped down.
    SteppedDown {
        /// The host of the old leader, or its session.
        who: String,
    },
    /// fctl tries again to replace the leader, for this reason.
    #[serde(rename = "attempt-repeated")]
    Again { cause: String },
    /// The leader lost its connection while a checkpoint was being completed.
    #[serde(rename = "checkpoint-entangled")]
    Entangled,
    /// fctl has closed the session of the leader.
    SessionClosed {
        #[serde(with = "session")]
        session: i64,
    },
    /// YARN has ended an attempt of the ApplicationMaster.
    #[serde(rename = "yarn-attempt-failed")]
    AttemptFailed { attempt: i64 },
    /// On Kubernetes, fctl waits for the moment before the leader renews its lease.
    RenewalAwaited,
    /// The lease has the placeholder of fctl as its holder.
    LeaseTaken,
    /// The lease has the next leader as its holder. That JobManager leads when it next reads the lease.
    LeaseHandedOver {
        /// The host of the next leader, or its identity.
        who: String,
    },
    /// The lease has the old leader as its holder again.
    LeaseReturned,
    /// The placeholder has expired, and a JobManager has taken the lease by itself.
    PlaceholderLost,
    /// The command of the operator has started.
    CommandStarted,
    CommandEnded {
        /// The exit code. `None` if a signal ended the command.
        code: Option<i32>,
    },
    /// Another JobManager is first in the queue.
    LeaderElected {
        /// The host of the new leader, or its session.
        who: String,
        /// Only up to Flink 1.14, where each component has its own election.
        component: Option<String>,
    },
    /// A JobManager that had been elected crashed, or lost its connection to ZooKeeper.
    SuccessorLost {
        /// The host of this JobManager, or its session.
        who: String,
        led_for_ms: i64,
    },
    /// The new leader has published the addresses of all components that moved.
    AllPublished {
        /// The host of the new leader, or its session.
        who: String,
    },
    /// The REST API of the new leader answers.
    RestAnswers,
    /// As many TaskManagers are registered as before.
    TaskManagersBack { count: i64 },
    /// A job runs again.
    JobRunning {
        #[serde(rename = "job")]
        id: String,
        /// The name of the job, or its id.
        #[serde(skip)]
        name: String,
        /// The checkpoint that the job was restored from.
        #[serde(skip)]
        restored: Option<i64>,
        /// The oldest checkpoint that the job may be restored from.
        #[serde(skip)]
        expected: Option<i64>,
    },
    /// A job that ran again is restarted once more.
    JobRestarted {
        #[serde(rename = "job")]
        id: String,
        /// The name of the job, or its id.
        #[serde(skip)]
        name: String,
    },
    /// No TaskManager could find a job, so fctl asked the new leader to publish the job's address
    /// again.
    AddressRequested {
        #[serde(rename = "job")]
        id: String,
        /// The name of the job, or its id.
        #[serde(skip)]
        name: String,
        /// Why fctl could not ask the leader. `None` if it did.
        #[serde(skip_serializing_if = "Option::is_none")]
        failure: Option<String>,
    },
    /// Every job runs, but Flink may restart them once more.
    SecondRestartAwaited {
        /// How much longer Flink may do that, in milliseconds.
        wait_ms: i64,
    },
    /// A JobManager that did not wait before waits now. Usually it is the old leader.
    StandbyQueued {
        /// The host of this JobManager, or its session.
        who: String,
    },
    /// It is not known whether the old leader can lead again (CURATOR-525).
    StandbyUnchecked {
        /// The host of the old leader, or its session.
        who: String,
        reason: String,
    },
}

impl SwitchoverEvent {
    /// The event for people, for example `jm2:8081 leads`.
    pub fn words(&self) -> String {
        match self {
            Self::Attached { session } => {
                format!("attached to ZooKeeper session {}", session_text(*session))
            }
            Self::SteppedDown { who } => format!("{who} stepped down"),
            Self::Again { cause } => format!("trying again: {cause}"),
            Self::Entangled => {
                "a checkpoint was being completed: fctl will check its pointer".to_owned()
            }
            Self::SessionClosed { .. } => "ZooKeeper session closed".to_owned(),
            Self::AttemptFailed { attempt } => format!("YARN ended attempt {attempt}"),
            Self::RenewalAwaited => "waiting for the leader to renew its lease".to_owned(),
            Self::LeaseTaken => "lease taken from the leader".to_owned(),
            Self::LeaseHandedOver { who } => format!("lease given to {who}"),
            Self::LeaseReturned => "lease given back to the old leader".to_owned(),
            Self::PlaceholderLost => {
                "the lease has expired, and a JobManager has taken it".to_owned()
            }
            Self::CommandStarted => "the command has started".to_owned(),
            Self::CommandEnded { code: Some(code) } => {
                format!("the command exited with code {code}")
            }
            Self::CommandEnded { code: None } => "a signal ended the command".to_owned(),
            Self::LeaderElected {
                who,
                component: None,
            } => format!("{who} leads"),
            Self::LeaderElected {
                who,
                component: Some(component),
            } => format!("{who} leads {component}"),
            Self::SuccessorLost { who, led_for_ms } => {
                let led_for = precise(*led_for_ms);
                format!("{who} lost the leadership after {led_for}")
            }
            Self::AllPublished { who } => format!("{who} has published all addresses"),
            Self::RestAnswers => "the REST API of the new leader responds".to_owned(),
            Self::TaskManagersBack { count } => {
                let count = counted(usize::try_from(*count).unwrap_or(0), "TaskManager");
                format!("{count} registered")
            }
            Self::JobRunning {
                name,
                restored,
                expected,
                ..
            } => running_text(name, *restored, *expected),
            Self::JobRestarted { name, .. } => format!("Flink restarts {name} once more"),
            Self::AddressRequested { name, failure, .. } => address_text(name, failure.as_deref()),
            Self::SecondRestartAwaited { wait_ms } => {
                let wait = precise(*wait_ms);
                format!("waiting up to {wait}: Flink may restart the jobs once more")
            }
            Self::StandbyQueued { who } => format!("{who} waits as standby"),
            Self::StandbyUnchecked { who, reason } => {
                format!("it is not known whether {who} can lead again: {reason}")
            }
        }
    }
}

fn running_text(job_name: &str, restored: Option<i64>, expected: Option<i64>) -> String {
    match (restored, expected) {
        (Some(restored), Some(expected)) => {
            format!("{job_name} RUNNING from checkpoint {restored} (expected {expected})")
        }
        (Some(restored), None) => format!("{job_name} RUNNING from checkpoint {restored}"),
        (None, _) => format!("{job_name} RUNNING"),
    }
}

fn address_text(job_name: &str, failure: Option<&str>) -> String {
    let missing = format!("{job_name} had no address in ZooKeeper, so its tasks did not start");
    match failure {
        Some(failure) => {
            format!("{missing}; fctl could not ask the leader to publish it: {failure}")
        }
        None => format!("{missing}; fctl asked the leader to publish it"),
    }
}
