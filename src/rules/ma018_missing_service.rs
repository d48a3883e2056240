//! MA018: TaskManagers that do not reach the JobManager, because of its Service.

use super::{Check, Findings, Rule, Subject};
use crate::config::manifest::{FaultKind, ServiceFault};
use crate::report::Severity;
use std::num::NonZeroU16;

pub(super) static RULE: Rule = Rule {
    id: "MA018",
    name: "missing-service",
    severity: Severity::Error,
    summary: "The TaskManagers call the JobManager by a name that no Service has, or its Service lacks a port",
    explain: "\
## What it checks
Without high availability, the TaskManagers call `jobmanager.rpc.address`, or the variable `JOB_MANAGER_RPC_ADDRESS`.
In Kubernetes, this must be the name of a Service that

- is in the namespace that the address names, as in `orders.shop.svc.cluster.local`,
- selects the pod of the JobManager,
- has the port `jobmanager.rpc.port` (6123), and
- in a session cluster, has the port `blob.server.port`, from which the TaskManagers load the jars of the jobs. It is
  6124 in the images. In a mounted configuration, it is random if it is not set.

The `targetPort` of both must be the same number, or the name of that port in the pod of the JobManager.

A Service with `clusterIP: None` needs no ports. With another image than Flink's own, the namespace in an argument
`jobmanager.rpc.address=HOST` without `-D` is checked, too. A wrong namespace is a warning.

If no Service at all leads to the JobManager's RPC port, that is a warning, unless another manifest of the project has the
Service or a script runs `kubectl expose`. The rule also reports a Service that the API server refuses: one of several ports
has no name, or a `nodePort` does not fit the type. It warns of a Service for port 8081 that selects TaskManagers, too.

It also warns of TaskManagers with `hostNetwork: true` and without `dnsPolicy: ClusterFirstWithHostNet`, or with
`dnsPolicy: Default`. They use the name servers of their nodes, and fctl cannot see whether those know the Services.

The Services are those in the same file, in the files of the same directory, and in the resources of its
`kustomization.yaml`. If these are only a part of a cluster, the directories above, beside and below count, too.
The rule is silent if no JobManager is among them, or if a template, a name prefix or a patch can change them.
Without a TaskManager, it only reports missing ports, of the Service that the JobManager has as its own address.
In a Helm chart with a `flink-conf.yaml` in a ConfigMap, the ports of the Service are checked with the
chart's default values.

## Why it matters
The name of a Deployment is not the name of a host. The TaskManagers do not find the JobManager, and exit after five
minutes. Kubernetes starts them again and again.

## Example
```yaml
kind: Service
metadata:
  name: orders-service
---
kind: Deployment
metadata:
  name: orders-taskmanager
        env:
          - name: JOB_MANAGER_RPC_ADDRESS
            value: orders-jobmanager
```

## Fix
```yaml
kind: Service
metadata:
  name: orders-jobmanager
```

## Flink versions
All.",
    check: Check::Config(check),
};

const USE_CLUSTER_DNS: &str =
    "set `dnsPolicy: ClusterFirstWithHostNet` in the pods of the JobManager and the TaskManagers";

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let FaultKind::Service(service_fault) = &fault.kind else {
            continue;
        };
        let only_jars = matches!(
            service_fault,
            ServiceFault::RandomBlobPort { .. }
                | ServiceFault::WrongTarget {
                    is_rpc_port: false,
                    ..
                }
                | ServiceFault::MissingPorts {
                    has_rpc_port: true,
                    ..
                }
        );
        // Flux and Argo CD can move the objects into another namespace, and a Service can come from
        // another repository. A node can forward names to the cluster.
        let is_unsure = matches!(
            service_fault,
            ServiceFault::OtherNamespace { .. }
                | ServiceFault::NoServiceAtAll { .. }
                | ServiceFault::DnsOfNode { .. }
        );
        let only_clients = matches!(service_fault, ServiceFault::SelectsTaskManagers { .. });
        let severity = if only_jars || only_clients || is_unsure {
            Severity::Warning
        } else {
            Severity::Error
        };
        findings
            .at(severity, fault.place, message_text(service_fault))
            .help(help_text(subject, service_fault));
    }
}

fn message_text(fault: &ServiceFault) -> String {
    match fault {
        ServiceFault::Refused {
            service, problem, ..
        } => format!(
            "the API server refuses the Service {service}, because {problem}: no TaskManager registers"
        ),
        ServiceFault::NoService { called, .. } | ServiceFault::NoServiceAtAll { called } => {
            format!(
                "no Service has the name `{called}`: the TaskManagers do not find the JobManager, and exit"
            )
        }
        ServiceFault::OtherNamespace {
            service,
            called,
            existing,
            ..
        } => format!(
            "the address names the namespace `{called}`, but the Service {service} is in `{existing}`: the TaskManagers do not find the JobManager"
        ),
        ServiceFault::DnsOfNode { called } => format!(
            "the TaskManagers use the name servers of their nodes: unless those know the Service `{called}`, no TaskManager registers"
        ),
        ServiceFault::SelectsNothing { service } => format!(
            "the Service {service} selects no pod of the JobManager: no TaskManager registers"
        ),
        ServiceFault::SelectsTaskManagers { service } => format!(
            "the Service {service} selects the TaskManagers, too: some requests for the JobManager go to them, and fail"
        ),
        ServiceFault::MissingPorts {
            service,
            ports,
            has_rpc_port,
        } => {
            let effect = effect_text(!has_rpc_port);
            let ports = ports_text(ports);
            format!("the Service {service} lacks {ports} of the JobManager: {effect}")
        }
        ServiceFault::WrongTarget {
            service,
            port,
            target,
            is_rpc_port,
        } => format!(
            "the Service {service} sends port {port} to `{target}`, which is not port {port} of the JobManager: {}",
            effect_text(*is_rpc_port)
        ),
        ServiceFault::RandomBlobPort { service, .. } => format!(
            "`blob.server.port` is not set, and the Service {service} cannot lead to a random port: the TaskManagers cannot load the jars of jobs"
        ),
    }
}

const fn effect_text(is_rpc_port: bool) -> &'static str {
    if is_rpc_port {
        "no TaskManager registers"
    } else {
        "the TaskManagers cannot load the jars of jobs"
    }
}

fn help_text(subject: &Subject<'_>, fault: &ServiceFault) -> String {
    match fault {
        ServiceFault::NoServiceAtAll { called } => new_service_text(subject, called),
        ServiceFault::Refused { help, .. } => (*help).to_owned(),
        ServiceFault::NoService { called, existing } => {
            format!("rename the Service {existing} to `{called}`")
        }
        ServiceFault::OtherNamespace {
            called,
            existing,
            uses_dns_of_node,
            ..
        } => {
            let help = format!("write `.{existing}.svc` instead of `.{called}.svc` in the address");
            if *uses_dns_of_node {
                format!("{help}, and {USE_CLUSTER_DNS}")
            } else {
                help
            }
        }
        ServiceFault::DnsOfNode { .. } => USE_CLUSTER_DNS.to_owned(),
        ServiceFault::SelectsNothing { .. } => {
            "replace the whole `selector` of the Service by the labels of the JobManager's pod".to_owned()
        }
        ServiceFault::SelectsTaskManagers { .. } => {
            "give the JobManager's pod a label of its own, and add it to the `selector` of the Service".to_owned()
        }
        ServiceFault::MissingPorts { ports, .. } => {
            format!("add {} to the Service; each of its ports needs a `name`", ports_text(ports))
        }
        ServiceFault::WrongTarget { port, .. } => format!("write `targetPort: {port}` for this port"),
        ServiceFault::RandomBlobPort { has_port: true, .. } => {
            "set `blob.server.port: 6124`".to_owned()
        }
        ServiceFault::RandomBlobPort { .. } => {
            "set `blob.server.port: 6124`, and add port 6124 to the Service; each of its ports needs a `name`".to_owned()
        }
    }
}

fn new_service_text(subject: &Subject<'_>, name: &str) -> String {
    let port_of = |key| {
        subject
            .config
            .get(key)?
            .text()
            .trim()
            .parse::<NonZeroU16>()
            .ok()
    };
    let rpc = port_of("jobmanager.rpc.port").map_or(6123, NonZeroU16::get);
    let blob = match port_of("blob.server.port") {
        Some(port) => port.to_string(),
        None => "6124; Flink needs `blob.server.port: 6124` for the second".to_owned(),
    };
    format!("add a Service `{name}` that selects the JobManager, with the ports {rpc} and {blob}")
}

/// `port 6123`, `the ports 6123 and 6124`.
fn ports_text(ports: &[u64]) -> String {
    match ports {
        [first, second] => format!("the ports {first} and {second}"),
        ports => {
            let numbers: Vec<String> = ports.iter().map(u64::to_string).collect();
            format!("port {}", numbers.join(", "))
        }
    }
}
