//! The result for one failure under one configuration: what happens, how long it takes, what is
//! lost.

use super::inputs::ForecastOptions;
use super::outage::OutageExits;
use super::span::{TimeSpan, TimeStep, total};
use super::strategies::JobRestartStrategies;
use crate::flink::election_times::ElectionTimes;
use crate::flink::settings::Settings;
use crate::flink::target::Deployment;
use crate::flink::version::Version;

/// Time that Flink itself needs to deploy the tasks. Measured: 0.1 to 2.8 s with small state
/// (`docs/measured.md`).
const DEPLOY: TimeSpan = TimeSpan { min: 0, max: 5_000 };

/// Time that a new leader needs to start its dispatcher, recover the jobs, connect the TaskManagers
/// and deploy the tasks. Measured: 0.3 to 4.5 s.
const TAKEOVER: TimeSpan = TimeSpan {
    min: 0,
    max: 10_000,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FailureKind {
    JobManager,
    TaskManager,
    Task,
    ZooKeeper,
    /// The API server of Kubernetes is away for so short a time that the leader keeps its lease.
    ApiServerPause,
    ApiServer,
    ResourceManager,
    NameNode,
}

impl FailureKind {
    /// The name in machine output.
    pub const fn id(self) -> &'static str {
        match self {
            Self::JobManager => "jobmanager-fails",
            Self::TaskManager => "taskmanager-fails",
            Self::Task => "task-fails",
            Self::ZooKeeper => "zookeeper-lost",
            Self::ApiServerPause => "api-server-pauses",
            Self::ApiServer => "api-server-lost",
            Self::ResourceManager => "resourcemanager-fails-over",
            Self::NameNode => "namenode-fails-over",
        }
    }

    /// The name in text for people.
    pub const fn text(self) -> &'static str {
        match self {
            Self::JobManager => "JobManager fails",
            Self::TaskManager => "TaskManager fails",
            Self::Task => "a task fails",
            Self::ZooKeeper => "ZooKeeper is out of reach",
            Self::ApiServerPause => "API server is away briefly",
            Self::ApiServer => "API server is away for longer",
            Self::ResourceManager => "ResourceManager fails over",
            Self::NameNode => "HDFS NameNode fails over",
        }
    }
}

/// How a failure ends for the jobs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioEnd {
    /// What happens to the jobs.
    pub outcome: String,
    /// Time until all tasks run again. `None` if they do not, or if the time was not measured.
    pub duration: Option<TimeSpan>,
    /// The shortest time until all tasks run again, if only that is known.
    pub earliest_ms: Option<i64>,
    /// What prevents the recovery, for example the last attempt. Empty if nothing does.
    pub stops: String,
    /// The number of granted restarts or attempts. `None` if there is no limit or nothing is
    /// counted.
    pub attempts: Option<i64>,
    /// The steps whose total is `duration`.
    pub steps: Vec<TimeStep>,
}

impl ScenarioEnd {
    /// The jobs are not affected.
    pub(super) fn unnoticed(outcome: impl Into<String>) -> Self {
        Self {
            duration: Some(TimeSpan::ZERO),
            ..Self::without_duration(outcome)
        }
    }

    /// The jobs do not recover, or the time was not measured.
    pub(super) fn without_duration(outcome: impl Into<String>) -> Self {
        Self {
            outcome: outcome.into(),
            duration: None,
            earliest_ms: None,
            stops: String::new(),
            attempts: None,
            steps: Vec::new(),
        }
    }

    /// The jobs run again after these steps.
    pub(super) fn after_steps(outcome: impl Into<String>, steps: Vec<TimeStep>) -> Self {
        Self {
            duration: Some(total(&steps)),
            steps,
            ..Self::without_duration(outcome)
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LostWork {
    /// The checkpoint interval in milliseconds: at most this much work is repeated. 0 if nothing is
    /// lost; `None` if the configuration does not tell the amount.
    pub ms: Option<i64>,
    /// What is lost, for example `all jobs`.
    pub words: String,
}

impl LostWork {
    pub(super) fn nothing() -> Self {
        Self {
            ms: Some(0),
            words: "nothing".to_owned(),
        }
    }

    /// A loss that has no amount in milliseconds.
    pub(super) fn described(words: &str) -> Self {
        Self {
            ms: None,
            words: words.to_owned(),
        }
    }
}

/// One row of the forecast.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Scenario {
    pub kind: FailureKind,
    pub deployment: Deployment,
    /// Which component reacts to the failure, and how.
    pub reaction: String,
    /// The ending under the chosen distribution.
    pub ending: ScenarioEnd,
    /// True if `ending` is what the vendor documents, not what was observed with Apache Flink.
    pub is_documented: bool,
    /// The ending under Apache Flink, if it differs from `ending`.
    pub apache: Option<ScenarioEnd>,
    pub lost: LostWork,
    /// What is lost under Apache Flink, if `apache` is set.
    pub apache_lost: Option<LostWork>,
    /// Time until Flink notices the failure, if the configuration decides that.
    pub detection: Option<TimeSpan>,
    /// Time until Flink notices a process that hangs or whose host does not respond.
    pub silence: Option<TimeSpan>,
    /// What happens to a job whose tasks run on several TaskManagers.
    pub spread: Option<SpreadJobFailures>,
    /// Time until a job FAILS because slots are missing, unless a TaskManager is started before.
    pub without_slots: Option<TimeSpan>,
    /// When processes exit while ZooKeeper does not respond.
    pub exits: Option<OutageExits>,
    /// A text in Flink's log that shows that this scenario is happening.
    pub log: Option<&'static str>,
    /// The event from which `duration` is counted.
    pub counted_from: &'static str,
    /// Further facts, with what was measured.
    pub notes: Vec<String>,
    /// A sentence for the run book.
    pub run_book: String,
}

impl Scenario {
    /// A scenario with the required fields only; all others are empty.
    pub(super) fn new(
        kind: FailureKind,
        case: &Case<'_>,
        acts: impl Into<String>,
        ending: ScenarioEnd,
        lost: LostWork,
    ) -> Self {
        Self {
            kind,
            deployment: case.deployment,
            reaction: acts.into(),
            ending,
            is_documented: false,
            apache: None,
            lost,
            apache_lost: None,
            detection: None,
            silence: None,
            spread: None,
            without_slots: None,
            exits: None,
            log: None,
            counted_from: "the failure",
            notes: Vec::new(),
            run_book: String::new(),
        }
    }

    pub(super) fn equals_except_deployment(&self, other: &Self) -> bool {
        let with_same_deployment = Self {
            deployment: other.deployment,
            ..self.clone()
        };
        with_same_deployment == *other
    }
}

/// The facts from which each scenario is made.
pub(super) struct Case<'a> {
    pub(super) settings: &'a Settings,
    pub(super) inputs: ForecastOptions,
    pub(super) version: Version,
    pub(super) deployment: Deployment,
    /// The number of JobManagers in `conf/masters`, if the file exists.
    pub(super) masters: Option<usize>,
    /// The number of JobManagers that a manifest starts, if the configuration is in one.
    pub(super) replicas: Option<u64>,
    /// The times of an election on Kubernetes, or why Flink refuses them.
    pub(super) election: Result<ElectionTimes, String>,
    pub(super) restarting: JobRestartStrategies,
    /// When processes exit while ZooKeeper does not respond, or why Flink refuses the values.
    pub(super) outage_exits: Result<OutageExits, String>,
}

impl Case<'_> {
    pub(super) fn deploy_step(&self) -> TimeStep {
        TimeStep::then(
            "Flink deploys the tasks (measured: 0.1-2.8 s; longer with large state)",
            DEPLOY,
        )
    }

    pub(super) fn takeover_step(&self) -> TimeStep {
        TimeStep::then(
            "the new leader restores the jobs and deploys the tasks (measured: 0.3-4.5 s; longer with large state)",
            TAKEOVER,
        )
    }

    /// The work since the latest checkpoint, or all state if the job has no checkpoints.
    pub(super) fn lost_work(&self) -> LostWork {
        let checkpointing = &self.settings.checkpointing;
        match checkpointing.interval.value {
            Some(ms) if checkpointing.is_on => LostWork {
                ms: Some(ms),
                words: format!("up to {} of work", crate::words::millis(ms)),
            },
            _ if checkpointing.interval.entry().is_none() => {
                LostWork::described("work since the job's latest checkpoint")
            }
            _ => LostWork::described("all state: no checkpoints"),
        }
    }
}

/// Returns the text with its first letter in upper case.
pub(super) fn sentence_case(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| {
        first.to_uppercase().collect::<String>() + chars.as_str()
    })
}

/// The failures of a job whose tasks exchange data between TaskManagers.
///
/// When one TaskManager is lost, the connections of the job break at once. Until Flink notices the
/// loss, each restart is sent to the lost TaskManager and fails, too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpreadJobFailures {
    /// The number of failures until Flink notices the loss; not milliseconds.
    pub failures: TimeSpan,
    /// The number of the failure that ends the job, if one does.
    pub ending: Option<i64>,
}

impl SpreadJobFailures {
    /// True if the job always ends before Flink notices the loss.
    pub fn fails(self) -> bool {
        self.ending.is_some_and(|last| self.failures.min >= last)
    }

    /// True if the job can end before Flink notices the loss.
    pub fn may_fail(self) -> bool {
        self.ending.is_some_and(|last| self.failures.max >= last)
    }
}
