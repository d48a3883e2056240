//! Finds closed ports in a chart, whose ConfigMap, pods and Services are in several templates.

use super::container_fault::{ContainerFault, FaultKind, ServiceFault};
use super::embedded_config::{EmbeddedConfig, Form, Manifest};
use super::job_manager_address::ADDRESS;
use super::link_related::link_related;
use super::probe::ClosedPort;
use super::process::ConfigSource;
use super::related::ObjectIndex;
use super::search::find;
use crate::config::entries::Reader;
use crate::config::helm::chart_sketch::ChartSketch;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

const FILE_KEY: &str = "flink-conf.yaml: |";

/// The templates of a larger chart are not compared.
const MOST_CHART_BYTES: usize = 2_000_000;

/// Adds the faults of a chart's Services and probes to the `flink-conf.yaml` in one of its templates.
/// `text` is that template, and `values` is the root of `values.yaml`.
pub fn add_port_faults(
    manifest: &mut Manifest,
    text: &str,
    templates: &[String],
    values: Option<Part<'_>>,
) {
    let chart_bytes: usize = templates.iter().map(String::len).sum();
    let mut file_keys = text.match_indices(FILE_KEY);
    let (Some((key_start, _)), None) = (file_keys.next(), file_keys.next()) else {
        return;
    };
    // Pods that are valid YAML as they stand were compared with the configuration already.
    let Some(inner) = manifest.inner.iter_mut().find(|inner| is_file(inner)) else {
        return;
    };
    if !inner.started.processes.is_empty() || chart_bytes > MOST_CHART_BYTES {
        return;
    }

    let sketch = ChartSketch::new(text, templates, values);
    let Some(sketched) = sketched_config(&sketch) else {
        return;
    };

    let file_place = Span::new(key_start, key_start + FILE_KEY.len() - ": |".len());
    let address_place = text[key_start..]
        .find(&format!("  {ADDRESS}:"))
        .map(|offset| key_start + offset + 2)
        .map_or(file_place, |start| Span::new(start, start + ADDRESS.len()));
    let faults = &mut inner.started.faults;
    let service_fault = service_fault(&sketched, &sketch);
    faults.extend(service_fault.map(|kind| ContainerFault::new(kind, address_place)));
    for kind in probe_faults(&sketched) {
        let fault = ContainerFault::new(kind, file_place);
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
}

fn is_file(inner: &EmbeddedConfig) -> bool {
    inner.form == Form::File(Reader::Legacy)
}

/// The configuration in a sketch with its processes. `None` unless each of them mounts it by its name.
fn sketched_config(sketch: &ChartSketch) -> Option<EmbeddedConfig> {
    let mut manifest = find(&sketch.text);
    link_related(&mut manifest, "", &ObjectIndex::default());
    let inner = manifest.inner.into_iter().find(is_file)?;

    let mut processes = inner.started.processes.iter();
    let is_mounted = processes.all(|p| matches!(p.config_source, ConfigSource::ConfigMap(_)));
    is_mounted.then_some(inner)
}

/// A fault in the ports of the called Service. A sketch does not show that a Service is missing, or
/// which pods it selects.
fn service_fault(sketched: &EmbeddedConfig, sketch: &ChartSketch) -> Option<FaultKind> {
    // The TaskManagers learn this port from the JobManager, whose arguments replace the file.
    let processes = sketched.started.processes.iter();
    let mut arguments = processes.flat_map(|process| &process.properties);
    if arguments.any(|argument| argument.key == "blob.server.port") {
        return None;
    }

    let mut faults = sketched.started.faults.iter();
    faults.find_map(|fault| {
        let mut kind = fault.kind.clone();
        let FaultKind::Service(
            ServiceFault::MissingPorts { service, .. }
            | ServiceFault::RandomBlobPort { service, .. },
        ) = &mut kind
        else {
            return None;
        };
        *service = sketch.written_text(service);
        Some(kind)
    })
}

/// The probes that ask the random port of a TaskManager. A sketch can lack the options for other ports.
fn probe_faults(sketched: &EmbeddedConfig) -> Vec<FaultKind> {
    let entries = sketched.config.entries.iter();
    let options: Vec<(&str, String)> = entries
        .map(|entry| (entry.key.as_str(), entry.text()))
        .collect();

    let processes = sketched.started.processes.iter();
    processes
        .flat_map(|process| process.closed_probes(&options))
        .filter(|(_, reason)| *reason == ClosedPort::RandomTaskManagerPort)
        .map(|(probe, reason)| FaultKind::ClosedProbe {
            probe: probe.kind,
            port: probe.port,
            reason,
        })
        .collect()
}
