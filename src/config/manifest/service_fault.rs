//! Finds TaskManagers that do not reach their JobManager, because of its Service.
//!
//! In Kubernetes, only Services have names that other pods can look up. Without high availability, the
//! TaskManagers call `jobmanager.rpc.address`.

use super::arguments::Role;
use super::call_fault::ServiceFault;
use super::common_value::common_value;
use super::config_map_use::ConfigMapKeys;
use super::container_fault::{ContainerFault, FaultKind};
use super::embedded_config::EmbeddedConfig;
use super::leader_options::ADDRESS;
use super::object::Object;
use super::object_name::ObjectName;
use super::placed_text::PlacedText;
use super::pod_options::{BLOB_PORT, DEFAULT_RPC_PORT, RPC_PORT};
use super::process::{ConfigSource, FlinkProcess, ImageMaker};
use super::service::{Network, Pod, Service};
use super::template::contains_any;
use crate::config::entries::{Config, Origin};
use crate::config::source::Span;

const BIND_PORT: &str = "jobmanager.rpc.bind-port";

/// The port that the image's start script sets for [`BLOB_PORT`].
const IMAGE_BLOB_PORT: u64 = 6124;

/// With more Services and pods around a file, fctl does not compare them.
const MOST_OBJECTS: usize = 300;

/// How a TaskManager calls its JobManager.
#[derive(Debug)]
struct Call {
    address: PlacedText,
    service: ObjectName,
    rpc_port: u64,
    /// `None` for a random port.
    blob_port: Option<u64>,
    /// False if a file that fctl does not see can set the ports.
    shows_file: bool,
    /// The file of the TaskManager. `None` if it lets the JobManager listen on another port than
    /// `rpc_port`.
    file_with_ports: Option<ConfigSource>,
}

/// The Services and pods of a file, and of those around it.
pub(super) struct VisibleNetwork<'a> {
    own: &'a Network,
    /// The other files, with their paths.
    others: Vec<(&'a str, &'a Network)>,
    /// False if kustomize or Helm gives the objects their namespace.
    knows_namespaces: bool,
}

impl<'a> VisibleNetwork<'a> {
    /// `None` if further Services can exist, or if there are too many to compare them.
    pub(super) fn new(
        own: &'a Network,
        others: Vec<(&'a str, &'a Network)>,
        knows_namespaces: bool,
    ) -> Option<Self> {
        let all = || std::iter::once(own).chain(others.iter().map(|(_, network)| *network));
        let count: usize = all().map(|n| n.services.len() + n.pods.len()).sum();
        let is_known = !all().any(|network| network.hides_objects) && count <= MOST_OBJECTS;
        is_known.then_some(Self {
            own,
            others,
            knows_namespaces,
        })
    }

    /// Each Service, with its file if that is another one.
    fn services(&self) -> impl Iterator<Item = (Option<&'a str>, &'a Service)> {
        let own = self.own.services.iter().map(|service| (None, service));
        let others = self.others.iter().flat_map(|(file, network)| {
            let services = network.services.iter();
            services.map(move |service| (Some(*file), service))
        });
        own.chain(others)
    }

    pub(super) fn pods(&self) -> impl Iterator<Item = &'a Pod> {
        let others = self.others.iter().flat_map(|(_, network)| &network.pods);
        self.own.pods.iter().chain(others)
    }

    pub(super) fn config_maps(&self) -> impl Iterator<Item = &'a ConfigMapKeys> {
        let others = self
            .others
            .iter()
            .flat_map(|(_, network)| &network.config_maps);
        self.own.config_maps.iter().chain(others)
    }

    /// True if `address` is the name of a Service that selects `target`.
    pub(super) fn leads_to(&self, address: &str, caller: &Pod, target: &Pod) -> bool {
        service_name(address, &caller.object).is_some_and(|called| {
            self.services_named(&called)
                .any(|(_, service)| service.selects(target))
        })
    }

    fn services_named(
        &self,
        name: &ObjectName,
    ) -> impl Iterator<Item = (Option<&'a str>, &'a Service)> {
        self.services().filter(|(_, service)| {
            service.name.name == name.name && service.name.may_share_namespace(name)
        })
    }

    /// True if the file itself starts a TaskManager.
    pub(super) fn has_own_task_manager(&self) -> bool {
        let mut pods = self.own.pods.iter();
        pods.any(|pod| pod.role() == Some(Role::TaskManager))
    }

    /// What is wrong with the Service that the TaskManagers of a configuration call.
    pub(super) fn fault_of_config(&self, inner: &EmbeddedConfig) -> Option<ContainerFault> {
        let object = inner.object.as_deref()?;
        let mut processes = inner.started.processes.iter();
        processes.find_map(|process| {
            self.fault(object, process, Some(&inner.config))
                .or_else(|| self.ports_of_lone_job_manager(object, process, &inner.config))
        })
    }

    /// Reports missing ports if no TaskManager is visible. They must call the JobManager by its own
    /// address.
    fn ports_of_lone_job_manager(
        &self,
        object: &Object,
        process: &FlinkProcess,
        config: &Config,
    ) -> Option<ContainerFault> {
        // An argument with a host replaces the option.
        let has_task_manager = self.pods().any(|pod| pod.role() == Some(Role::TaskManager));
        if has_task_manager || process.host.is_some() {
            return None;
        }

        let call = read_call(object, process, Some(config)).filter(|call| call.shows_file)?;
        self.fault_of_call(&call, process).filter(|fault| {
            matches!(
                fault.kind,
                FaultKind::Service(ServiceFault::MissingPorts { .. })
            )
        })
    }

    /// What is wrong with the Service that a TaskManager calls. `object` has its configuration, or starts
    /// it.
    pub(super) fn fault(
        &self,
        object: &Object,
        process: &FlinkProcess,
        config: Option<&Config>,
    ) -> Option<ContainerFault> {
        if process.role != Role::TaskManager {
            return None;
        }

        self.other_namespace(object, process, config)
            .or_else(|| self.fault_of_call(&read_call(object, process, config)?, process))
            .or_else(|| self.dns_of_node(object, process, config))
    }

    fn fault_of_call(&self, call: &Call, caller: &FlinkProcess) -> Option<ContainerFault> {
        let job_managers: Vec<&Pod> = self
            .pods()
            .filter(|pod| pod.is_job_manager() && call.service.may_share_namespace(&pod.name))
            .collect();
        // The JobManager can be in another directory, together with its Service.
        if job_managers.is_empty() {
            return None;
        }

        let called: Vec<_> = self.services_named(&call.service).collect();
        if called.is_empty() {
            let fault = self
                .missing_service(call, &job_managers)
                .or_else(|| no_service_at_all(call, caller, &job_managers))?;
            return Some(fault_at(fault, call.address.span));
        }

        // One of several Services with the name can be the right one.
        let mut first_fault = None;
        for (file, service) in called {
            let fault = self.service_fault(call, file, service, &job_managers)?;
            let is_in_config = matches!(fault, ServiceFault::RandomBlobPort { .. });
            let place = if file.is_some() || is_in_config {
                call.address.span
            } else {
                service.place
            };
            first_fault.get_or_insert(fault_at(fault, place));
        }
        first_fault
    }

    /// Reports a Service that sends the requests for a JobManager to TaskManagers, too.
    pub(super) fn shared_rest_service(&self, job_manager: &Pod) -> Option<ContainerFault> {
        let is_task_manager = |pod: &&Pod| {
            // Kubernetes leaves out the pods that are not ready.
            let mut probes = pod.process.iter().flat_map(|process| &process.probes);
            pod.role() == Some(Role::TaskManager) && !probes.any(|probe| probe.port == 8081)
        };
        let (file, service) = self.services().find(|(_, service)| {
            let mut task_managers = self.pods().filter(is_task_manager);
            service.leads_to_rest_port
                && service.selects(job_manager)
                && task_managers.any(|pod| service.selects(pod))
        })?;

        let fault = ServiceFault::SelectsTaskManagers {
            service: service_text(file, service),
        };
        let name = job_manager.object.name.as_ref()?;
        let place = file.map_or(service.place, |_| name.span);
        Some(fault_at(fault, place))
    }

    /// Reports an address with the name of the JobManager's Service, and with another namespace.
    fn other_namespace(
        &self,
        object: &Object,
        process: &FlinkProcess,
        config: Option<&Config>,
    ) -> Option<ContainerFault> {
        if !self.knows_namespaces || !calls_address(object, process, config) {
            return None;
        }
        let address = called_address(object, process, config);
        // The script of another image can read the argument. MA013 reports it for Flink's image.
        let is_other_image = process.image_maker == ImageMaker::Other;
        let address =
            address.or_else(|| process.bare_address.clone().filter(|_| is_other_image))?;
        let parts: Vec<&str> = address.text.trim().split('.').collect();
        let [name, called, "svc", ..] = parts[..] else {
            return None;
        };
        // Anything else is a placeholder.
        let is_name = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
        if !called.bytes().all(is_name) {
            return None;
        }

        let namesakes = || self.services().filter(|(_, s)| s.name.name == name);
        let may_be_called = |service: &Service| {
            service
                .name
                .namespace
                .as_deref()
                .is_none_or(|n| n == called)
        };
        if namesakes().any(|(_, service)| may_be_called(service)) {
            return None;
        }
        let (file, service) = namesakes().find(|(_, service)| {
            let mut job_managers = self.pods().filter(|pod| pod.is_job_manager());
            service.name.namespace == object.namespace
                && job_managers.any(|pod| service.selects(pod))
        })?;

        let fault = ServiceFault::OtherNamespace {
            service: service_text(file, service),
            called: called.to_owned(),
            existing: service.name.namespace.clone()?,
            uses_dns_of_node: process.uses_dns_of_node,
        };
        Some(fault_at(fault, address.span))
    }

    /// Reports a TaskManager that calls a Service, but does not ask the cluster for its address.
    fn dns_of_node(
        &self,
        object: &Object,
        process: &FlinkProcess,
        config: Option<&Config>,
    ) -> Option<ContainerFault> {
        if !process.uses_dns_of_node || !calls_address(object, process, config) {
            return None;
        }

        let address = called_address(object, process, config)?;
        let called = service_name(&address.text, object)?.name;
        let is_service = self
            .services()
            .any(|(_, service)| service.name.name == called);
        let has_job_manager = self.pods().any(Pod::is_job_manager);
        (is_service && has_job_manager)
            .then(|| fault_at(ServiceFault::DnsOfNode { called }, address.span))
    }

    fn missing_service(&self, call: &Call, job_managers: &[&Pod]) -> Option<ServiceFault> {
        let mut existing = self.services().filter(|(_, service)| {
            let leads_to_job_manager = job_managers.iter().any(|pod| service.selects(pod));
            // A Service for the web page says nothing about the name that TaskManagers use.
            leads_to_job_manager && service.has_port(call.rpc_port)
        });
        let (file, service) = existing.next()?;
        Some(ServiceFault::NoService {
            called: call.service.name.clone(),
            existing: service_text(file, service),
        })
    }

    fn service_fault(
        &self,
        call: &Call,
        file: Option<&str>,
        service: &Service,
        job_managers: &[&Pod],
    ) -> Option<ServiceFault> {
        if !service.has_selector() {
            return None;
        }
        let text = service_text(file, service);
        if let Some((problem, help)) = service.refusal {
            return Some(ServiceFault::Refused {
                service: text,
                problem,
                help,
            });
        }

        let mut possible_pods = self
            .pods()
            .filter(|pod| pod.role() != Some(Role::TaskManager));
        if !possible_pods.any(|pod| service.selects(pod)) {
            return Some(ServiceFault::SelectsNothing { service: text });
        }

        let selected: Vec<&Pod> = job_managers
            .iter()
            .copied()
            .filter(|pod| service.selects(pod))
            .collect();
        let job_managers = if selected.is_empty() {
            job_managers
        } else {
            &selected
        };
        port_fault(call, service, text.clone(), job_managers).or_else(|| {
            let (port, target) = common_value(
                selected
                    .iter()
                    .map(|pod| wrong_target(call, service, pod))
                    .collect(),
            )?;
            Some(ServiceFault::WrongTarget {
                service: text,
                port,
                target: target.to_owned(),
                is_rpc_port: port == call.rpc_port,
            })
        })
    }
}

/// The port from which TaskManagers load jars, or 0 for a random one. `None` if it is not known, or
/// not needed.
fn blob_port(call: &Call, job_manager: &Pod) -> Option<u64> {
    // An application has its jar in the image.
    let process = job_manager
        .process
        .as_ref()
        .filter(|process| process.role == Role::JobManager)?;

    // The JobManager tells the TaskManagers this port, so its own option counts.
    let argument = option(process, None, BLOB_PORT).map(|port| port.text);
    match argument.or_else(|| job_manager.options.as_ref()?.blob_port.clone()) {
        // In a pod, the first port of a range is free.
        Some(own) => own.split(['-', ',']).next()?.trim().parse().ok(),
        None => call.blob_port.or(call.shows_file.then_some(0)),
    }
}

/// Reports the ports that a Service lacks. `text` names the Service.
fn port_fault(
    call: &Call,
    service: &Service,
    text: String,
    job_managers: &[&Pod],
) -> Option<ServiceFault> {
    let blob_port = common_value(
        job_managers
            .iter()
            .map(|pod| blob_port(call, pod))
            .collect(),
    );
    let needed = [call.rpc_port]
        .into_iter()
        .chain(blob_port.filter(|port| *port != 0));
    let ports: Vec<u64> = needed.filter(|port| !service.has_port(*port)).collect();
    if !ports.is_empty() {
        return Some(ServiceFault::MissingPorts {
            service: text,
            ports,
            has_rpc_port: service.has_port(call.rpc_port),
        });
    }

    (blob_port == Some(0) && service.limits_ports()).then(|| ServiceFault::RandomBlobPort {
        service: text,
        has_port: service.has_port(IMAGE_BLOB_PORT),
    })
}

/// The first port that the TaskManagers need and that leads elsewhere, with its `targetPort`.
fn wrong_target<'a>(
    call: &Call,
    service: &'a Service,
    job_manager: &Pod,
) -> Option<(u64, &'a str)> {
    // A sidecar can forward another port.
    let process = job_manager
        .process
        .as_ref()
        .filter(|process| process.has_own_localhost)?;
    let listens_on_called_port = process.shows_configuration()
        && call.file_with_ports.as_ref() == Some(&process.config_source)
        && option(process, None, BIND_PORT).is_none()
        && !job_manager.properties.contains(BIND_PORT)
        && job_manager
            .options
            .as_ref()
            .is_none_or(|options| options.rpc_port == Some(call.rpc_port));
    if !listens_on_called_port {
        return None;
    }

    let mut needed = [call.rpc_port]
        .into_iter()
        .chain(blob_port(call, job_manager));
    needed.find_map(|port| Some((port, service.other_target(port, job_manager)?)))
}

/// Reports a name that seems to mean the JobManager. Any other name can be that of a host.
fn no_service_at_all(
    call: &Call,
    caller: &FlinkProcess,
    job_managers: &[&Pod],
) -> Option<ServiceFault> {
    let called = &call.service.name;
    let means_job_manager = contains_any(called, &["flink", "manager"])
        || job_managers.iter().any(|pod| pod.name.name == *called);
    let mut processes = job_managers.iter().flat_map(|pod| &pod.process);
    let needs_service = caller.has_own_network && processes.all(|p| !p.uses_host_network);

    let is_sure = call.shows_file && caller.shows_arguments && means_job_manager && needs_service;
    is_sure.then(|| ServiceFault::NoServiceAtAll {
        called: called.clone(),
    })
}

const fn fault_at(fault: ServiceFault, place: Span) -> ContainerFault {
    ContainerFault::new(FaultKind::Service(fault), place)
}

/// `` `orders` in service.yaml ``.
fn service_text(file: Option<&str>, service: &Service) -> String {
    let file_name = file.and_then(|path| path.rsplit('/').next());
    let place = file_name.map_or_else(String::new, |name| format!(" in {name}"));
    format!("`{}`{place}", service.name.name)
}

/// True for a process in a pod whose cluster finds its JobManager by `jobmanager.rpc.address`.
fn calls_address(object: &Object, process: &FlinkProcess, config: Option<&Config>) -> bool {
    let is_known = process.service.is_none() && process.image_maker != ImageMaker::Bitnami;
    let has_ha = |key: &str| option(process, config, key).is_some_and(|mode| !is_off(&mode.text));
    is_known
        && !object.kind.starts_with("Flink")
        && !has_ha("high-availability")
        && !has_ha("high-availability.type")
}

/// The address of the JobManager, from an option or from the variable of the image.
fn called_address(
    object: &Object,
    process: &FlinkProcess,
    config: Option<&Config>,
) -> Option<PlacedText> {
    let reads_variable = process.config_source == ConfigSource::Image;
    let variable = process.called_address.clone().filter(|_| reads_variable);
    let mut address = option(process, config, ADDRESS).or(variable)?;
    if address.span == Span::default() {
        address.span = object.name.as_ref()?.span;
    }
    Some(address)
}

/// `None` if the address does not decide what the TaskManagers call.
fn read_call(object: &Object, process: &FlinkProcess, config: Option<&Config>) -> Option<Call> {
    if process.uses_host_network || !calls_address(object, process, config) {
        return None;
    }

    let address = called_address(object, process, config)?;
    let reads_variable = process.config_source == ConfigSource::Image;
    let port = |key: &str, default: u64| {
        option(process, config, key).map_or(Some(default), |port| port.text.trim().parse().ok())
    };
    // The start script adds the port to the file of the image, and not to one that is mounted.
    let default_blob_port = if reads_variable { IMAGE_BLOB_PORT } else { 0 };
    Some(Call {
        service: service_name(&address.text, object)?,
        address,
        shows_file: process.config_source != ConfigSource::Unseen,
        file_with_ports: option(process, config, BIND_PORT)
            .is_none()
            .then(|| process.config_source.clone()),
        rpc_port: port(RPC_PORT, DEFAULT_RPC_PORT)?,
        blob_port: Some(port(BLOB_PORT, default_blob_port)?).filter(|port| *port != 0),
    })
}

fn is_off(mode: &str) -> bool {
    ["", "none"].contains(&mode.trim().to_ascii_lowercase().as_str())
}

/// The value that an option has for a process. The arguments of other processes do not count.
fn option(process: &FlinkProcess, config: Option<&Config>, key: &str) -> Option<PlacedText> {
    let mut properties = process.properties.iter().rev();
    if let Some(property) = properties.find(|property| property.key == key) {
        return Some(PlacedText {
            text: property.value.clone(),
            span: property.argument.span,
        });
    }

    let mut entries = config?.entries.iter().rev();
    let entry = entries.find(|entry| entry.key == key && entry.origin != Origin::CommandLine)?;
    Some(PlacedText {
        text: entry.text().trim().to_owned(),
        span: entry.value_span,
    })
}

/// The Service that an address means: `orders` or `orders.shop.svc.cluster.local`. `None` for other
/// addresses, and for a Service in another namespace.
fn service_name(address: &str, caller: &Object) -> Option<ObjectName> {
    let parts: Vec<&str> = address.trim().trim_end_matches('.').split('.').collect();
    let (name, namespace) = match parts.as_slice() {
        [name] => (*name, caller.namespace.clone()),
        [name, namespace, "svc", ..] => (*name, Some((*namespace).to_owned())),
        _ => return None,
    };
    let is_elsewhere = caller.namespace.is_some() && caller.namespace != namespace;
    let is_name = name.starts_with(|c: char| c.is_ascii_lowercase())
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
    (is_name && !is_elsewhere && name != "localhost").then(|| ObjectName {
        name: name.to_owned(),
        namespace,
    })
}
