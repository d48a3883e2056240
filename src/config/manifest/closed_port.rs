//! Finds probes of Kubernetes that ask a port at which no process of Flink listens.

use super::arguments::Role;
use super::probe::{ClosedPort, ContainerProbe, METRICS_PORTS, WEB_PORT};
use super::process::FlinkProcess;

impl FlinkProcess {
    /// The probes whose ports nothing opens. `options` are those of the configuration, without the
    /// arguments of the process.
    pub fn closed_probes(&self, options: &[(&str, String)]) -> Vec<(&ContainerProbe, ClosedPort)> {
        if self.probes.is_empty() || !self.shows_configuration() {
            return Vec::new();
        }
        let arguments = self.properties.iter();
        let all: Vec<(&str, &str)> = options
            .iter()
            .map(|(key, value)| (*key, value.as_str()))
            .chain(arguments.map(|property| (property.key.as_str(), property.value.as_str())))
            .collect();
        let probes = self.probes.iter();
        probes
            .filter_map(|probe| Some((probe, closed_port(self.role, probe.port, &all)?)))
            .collect()
    }
}

fn closed_port(role: Role, port: u64, options: &[(&str, &str)]) -> Option<ClosedPort> {
    let value = |wanted: &str| {
        let mut found = options.iter().rev().filter(|(key, _)| *key == wanted);
        found.next().map(|(_, value)| value.trim())
    };
    let is_random = |key: &str| value(key).is_none_or(|port| port == "0");
    let number = port.to_string();
    let is_port_of = |(key, value): &(&str, &str)| {
        let range = value.trim().split_once('-');
        let range = range.and_then(|(first, last)| Some(first.parse().ok()?..=last.parse().ok()?));
        let has_port =
            value.contains(number.as_str()) || range.is_some_and(|range| range.contains(&port));
        *key != "jobmanager.rpc.port" && has_port
    };
    let opens_port = options.iter().any(is_port_of);

    let is_task_manager = role == Role::TaskManager;
    if is_task_manager && port == 6122 && !opens_port && is_random("taskmanager.rpc.port") {
        return Some(ClosedPort::RandomTaskManagerPort);
    }
    if is_task_manager && port == 6121 && !opens_port && is_random("taskmanager.data.port") {
        return Some(ClosedPort::RandomDataPort);
    }

    let mut own_options = options.iter().filter(|(key, _)| !key.starts_with("rest."));
    if is_task_manager && port == WEB_PORT && !own_options.any(is_port_of) {
        return Some(ClosedPort::WebPortOfTaskManager);
    }

    let modes = ["high-availability.type", "high-availability"];
    let mode = modes.into_iter().find_map(value).unwrap_or("");
    let has_zookeeper = mode.eq_ignore_ascii_case("zookeeper");
    let is_rpc_port = value("jobmanager.rpc.port").unwrap_or("6123") == number;
    let is_random_by_ha = has_zookeeper && is_random("high-availability.jobmanager.port");
    if !is_task_manager && is_rpc_port && is_random_by_ha && !opens_port {
        return Some(ClosedPort::RandomJobManagerPort);
    }

    let has_reporter = options
        .iter()
        .any(|(key, _)| key.starts_with("metrics.reporter"));
    let is_closed = METRICS_PORTS.contains(&port) && !has_reporter && !opens_port;
    is_closed.then_some(ClosedPort::NoReporter)
}
