//! What happens when a part of the cluster fails, for one configuration and Flink version: which
//! component reacts, how long the recovery takes, and what is lost.
//!
//! Not here: tables and run-book lines, which are in `commands/recovery/scenarios`.
//!
//! Time ranges come from the options in the configuration and from measurements on real clusters
//! (`docs/measured.md`). Where nothing was measured, the text says so. What the HA documentation
//! of MapReduce Service (MRS) promises is always marked as the vendor's statement, and the
//! behaviour of Apache Flink is shown beside it where the two differ.

mod api_server;
pub mod delays;
pub mod inputs;
mod jobmanager;
mod lease;
mod namenode;
mod outage;
mod resourcemanager;
mod scenario;
pub mod span;
mod strategies;
mod task;
mod taskmanager;
mod zookeeper;

pub use outage::OutageExits;
pub use scenario::{FailureKind, LostWork, Scenario, ScenarioEnd, SpreadJobFailures};
pub use span::{TimeSpan, TimeStep};
pub use strategies::{JobRestartStrategies, job_restart_strategies};

use super::election_times::ElectionTimes;
use super::settings::Settings;
use super::target::{Deployment, Target};
use crate::config::Config;
use inputs::ForecastOptions;
use scenario::Case;

type Predict = fn(&Case<'_>) -> Scenario;

/// One function for each kind of failure, in the order of the output.
const SCENARIOS: &[Predict] = &[
    jobmanager::scenario,
    taskmanager::scenario,
    task::scenario,
    zookeeper::scenario,
    resourcemanager::scenario,
    namenode::scenario,
];

/// The same if Kubernetes elects the leader.
const KUBERNETES_SCENARIOS: &[Predict] = &[
    jobmanager::scenario,
    taskmanager::scenario,
    task::scenario,
    api_server::short_outage,
    api_server::long_outage,
    resourcemanager::scenario,
    namenode::scenario,
];

/// Predicts what each kind of failure does under a configuration.
///
/// If the deployment is unknown, a failure that differs between standalone and YARN has a scenario
/// for each of the two.
pub fn forecast(config: &Config, settings: &Settings, target: &Target) -> Vec<Scenario> {
    let mut inputs =
        ForecastOptions::read(config, target.version, settings.ha.mode.value.is_active());
    inputs.attempts = inputs
        .attempts
        .map(|attempts| attempts.granted_by(target.yarn.as_ref()));

    let case_on = |deployment| Case {
        settings,
        inputs: inputs.clone(),
        version: target.version,
        deployment,
        masters: target.masters.as_ref().map(|file| file.masters.len()),
        replicas: job_manager_replicas(target),
        election: ElectionTimes::read(config, target.version),
        restarting: job_restart_strategies(settings, target.version, target.distribution),
        outage_exits: OutageExits::from_config(config, settings, target.version),
    };

    let scenarios = if settings.ha.is_by_kubernetes() {
        KUBERNETES_SCENARIOS
    } else {
        SCENARIOS
    };
    if target.deployment != Deployment::Unknown {
        let case = case_on(target.deployment);
        return scenarios.iter().map(|scenario| scenario(&case)).collect();
    }

    let standalone = case_on(Deployment::Standalone);
    let yarn = case_on(Deployment::Yarn);
    scenarios
        .iter()
        .flat_map(|scenario| merge_if_equal(scenario(&standalone), scenario(&yarn)))
        .collect()
}

/// How many JobManagers a manifest starts. `None` if the files do not show it.
fn job_manager_replicas(target: &Target) -> Option<u64> {
    let object = target.object.as_ref()?;
    if object.is_deployment() {
        return object
            .replicas
            .as_ref()
            .map_or(Some(1), |count| count.text.parse().ok());
    }

    // A `Job` has `parallelism` instead of `replicas`, which fctl does not read.
    let replicas = target.started.known_job_manager()?.replicas.as_ref()?;
    replicas.text.trim().parse().ok()
}

/// Returns one scenario without a deployment if both are the same, else both.
fn merge_if_equal(standalone: Scenario, yarn: Scenario) -> Vec<Scenario> {
    if !standalone.equals_except_deployment(&yarn) {
        return vec![standalone, yarn];
    }
    vec![Scenario {
        deployment: Deployment::Unknown,
        ..standalone
    }]
}
