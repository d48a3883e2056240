//! The Services of Kubernetes, and the pods that they can lead to.

use super::arguments::Role;
use super::object::Object;
use super::object_name::ObjectName;
use super::process::FlinkProcess;
use super::workload::{WORKLOADS, list};
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::BTreeMap;

/// At most this many Services and pods are kept for one file.
const MOST_OBJECTS: usize = 300;

type Labels = BTreeMap<String, String>;

/// A Service, which gives pods a name and some of their ports.
#[derive(Debug)]
pub(super) struct Service {
    pub(super) name: ObjectName,
    /// Where the name stands.
    pub(super) place: Span,
    /// The labels of its pods. Empty if something else sets its addresses.
    selector: Labels,
    /// `None` if the name leads to the pods themselves, with all of their ports.
    ports: Option<Vec<u64>>,
}

impl Service {
    fn read(object: &Object, part: Part<'_>) -> Option<Self> {
        let spec = part.get("spec")?;
        let text = |key: &str| spec.get(key).and_then(Part::text);
        let is_external = text("type") == Some("ExternalName");
        let has_ports = text("clusterIP") != Some("None") && !is_external;
        let numbers = list(spec, "ports").map(|port| port.get("port")?.text()?.parse().ok());
        Some(Self {
            name: ObjectName::of(object)?,
            place: object.name.as_ref()?.span,
            selector: labels(spec.get("selector")),
            // A port that fctl cannot read could be the right one.
            ports: if has_ports { numbers.collect() } else { None },
        })
    }

    pub(super) fn selects(&self, pod: &Pod) -> bool {
        let mut wanted = self.selector.iter();
        self.name.may_share_namespace(&pod.name)
            && !self.selector.is_empty()
            && wanted.all(|(name, value)| pod.labels.get(name) == Some(value))
    }

    pub(super) fn has_selector(&self) -> bool {
        !self.selector.is_empty()
    }

    pub(super) fn has_port(&self, port: u64) -> bool {
        let ports = self.ports.as_ref();
        ports.is_none_or(|ports| ports.contains(&port))
    }

    /// True if other ports than those of the Service lead nowhere.
    pub(super) fn limits_ports(&self) -> bool {
        self.ports.is_some()
    }
}

/// The pods that an object starts.
#[derive(Debug)]
pub(super) struct Pod {
    /// The name of the object.
    pub(super) name: ObjectName,
    labels: Labels,
    /// What its container of Flink runs. `None` if that is not known.
    pub(super) process: Option<FlinkProcess>,
}

impl Pod {
    pub(super) fn role(&self) -> Option<Role> {
        self.process.as_ref().map(|process| process.role)
    }

    pub(super) fn is_job_manager(&self) -> bool {
        self.role().is_some_and(|role| role != Role::TaskManager)
    }
}

/// The Services and pods of a file.
#[derive(Debug, Default)]
pub(super) struct Network {
    pub(super) services: Vec<Service>,
    pub(super) pods: Vec<Pod>,
    /// True if the file has further Services or pods that fctl cannot read.
    pub(super) hides_objects: bool,
}

impl Network {
    /// `processes` are those that the object starts.
    pub(super) fn add_object(
        &mut self,
        object: &Object,
        part: Part<'_>,
        processes: &[(&str, FlinkProcess)],
    ) {
        let is_workload = WORKLOADS.contains(&object.kind.as_str());
        if !is_workload && !["Pod", "Service"].contains(&object.kind.as_str()) {
            return;
        }
        if self.services.len() + self.pods.len() >= MOST_OBJECTS || object.is_in_template {
            self.hides_objects = true;
            return;
        }

        if object.kind == "Service" {
            self.services.extend(Service::read(object, part));
            return;
        }
        let template = if is_workload {
            part.at(&["spec", "template"])
        } else {
            Some(part)
        };
        let labels = labels(template.and_then(|template| template.at(&["metadata", "labels"])));
        let processes = processes.iter().map(|(_, process)| process);
        self.pods.extend(ObjectName::of(object).map(|name| {
            Pod {
                name,
                labels,
                // With a JobManager and a TaskManager in one pod, the JobManager counts.
                process: processes
                    .min_by_key(|process| !process.is_job_manager())
                    .cloned(),
            }
        }));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.services.is_empty() && self.pods.is_empty() && !self.hides_objects
    }
}

fn labels(part: Option<Part<'_>>) -> Labels {
    let pairs = part.into_iter().flat_map(Part::pairs).take(MOST_OBJECTS);
    let texts = pairs.filter_map(|(name, value)| {
        Some((
            name.text()?.to_owned(),
            value.text().unwrap_or("").to_owned(),
        ))
    });
    texts.collect()
}
