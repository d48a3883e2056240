//! What the next leader does with a job: as fctl predicts it, and as it happens.

use super::cluster::{KubeCluster, LIMIT};
use crate::machine::wait;
use crate::takeover::Takeover;
use serde_json::Value;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    /// The job is restored from this checkpoint.
    Restored(i64),
    StartsFromNothing,
    /// The leader runs, but does not know the job.
    Forgotten,
    LeaderCrashes,
}

impl Fate {
    /// What a report of `recovery check` predicts for a job.
    pub(crate) fn predicted(report: &Value, job_id: &str) -> Self {
        let forecasts = report["data"]["takeover"].as_array().expect("a list");
        let Some(forecast) = forecasts.iter().find(|forecast| forecast["job"] == job_id) else {
            return Self::Forgotten;
        };

        match forecast["outcome"].as_str().expect("a word") {
            "restores" => Self::Restored(forecast["checkpoint"].as_i64().expect("an id")),
            "starts-fresh" => Self::StartsFromNothing,
            "fatal" => Self::LeaderCrashes,
            "forgotten" => Self::Forgotten,
            other => panic!("the outcome `{other}` in {report:#}"),
        }
    }
}

impl KubeCluster {
    /// Starts JobManager 0 of a session cluster, and waits for what it does with the job.
    pub(crate) fn start_next_leader(&mut self, job_id: &str) -> Fate {
        self.flink.manager(0);

        let recovered_jobs = wait("the recovery of the jobs", LIMIT, || {
            let process = self.flink.managers[0].as_mut().expect("it was started");
            let (lives, log) = (process.lives(), process.own_log());
            let count = log.split("Successfully recovered ").nth(1);
            let count = count
                .and_then(|rest| rest.split_once(' '))
                .map(|(count, _)| count.to_owned());
            (count.is_some() || !lives || log.contains("Fatal error")).then_some(count)
        });
        if recovered_jobs.as_deref() == Some("0") {
            return Fate::Forgotten;
        }
        self.wait_for_fate(job_id)
    }

    /// Waits until JobManager 0 has started the job, or has crashed.
    pub(crate) fn wait_for_fate(&mut self, job_id: &str) -> Fate {
        match self.flink.takeover(0, &[job_id.to_owned()]) {
            Takeover::Leads(restored) => {
                restored[job_id].map_or(Fate::StartsFromNothing, Fate::Restored)
            }
            Takeover::Dies(_) => Fate::LeaderCrashes,
        }
    }
}
