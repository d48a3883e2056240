//! XF009: a TaskManager or a client has no address of its JobManager, or a wrong one.

use super::{Check, Findings, Rule, Subject, workloads};
use crate::config::Entry;
use crate::config::manifest::{
    AddressMistake, ConfigSource, FaultKind, FlinkProcess, ImageMaker, JobClient, PodFault, Role,
    TargetMistake, WorkloadFault, has_underscore, mistake_in_address,
};
use crate::config::masters::is_loopback;
use crate::flink::Version;
use crate::flink::target::FileRole;
use crate::report::Severity;
use crate::words::quoted;

pub(super) static RULE: Rule = Rule {
    id: "XF009",
    name: "missing-address",
    severity: Severity::Error,
    summary: "JobManager or TaskManager has no address of the JobManager, or a wrong one: no TaskManager registers",
    explain: "\
## What it checks
The containers with an image of the Flink project, if high availability is off and the file shows all of their options.
Each needs `jobmanager.rpc.address` in `FLINK_PROPERTIES`, or the variable `JOB_MANAGER_RPC_ADDRESS`. In a compose file,
the address must not be nearly the name of the JobManager's service, and both processes must have the same one. Two
different addresses are only a warning if the containers mount a configuration file or build their image.
An empty `FLINK_PROPERTIES` counts like a missing one. In a file without a JobManager, the address must not be that of a
TaskManager.

An image that the compose file builds `FROM flink` counts, too, if its Dockerfile changes neither the entry point nor the
configuration, and runs no script except one that only downloads files.

In a compose file with one JobManager, the address must be the name of a service, a container or an alias, and the TaskManagers
must have a network in common with the JobManager. The address can also be in a mounted file that the start script cannot change.
The rule is silent about both if a network is external, or if the file is merged with another one. With `env_file` or a copied
configuration, it reports an unknown name only if the JobManager has that address, too.
A TaskManager with `network_mode: host` cannot resolve the name of a service. That is a warning,
because the host can know the name.

On Kubernetes, the JobManager must have exactly the name and the port with which the TaskManagers call its Service:
`orders` and `orders.shop.svc` are different addresses. For an image that the project builds `FROM flink`, the findings about
pods are warnings. If the JobManager has high availability, its TaskManagers need it, too.

In any configuration, the address cannot contain a scheme, a port or an underscore. If fctl sees no container for it,
that is a warning, and an info for an underscore in another name than `..._jobmanager`.
A TaskManager cannot have `localhost` in `JOB_MANAGER_RPC_ADDRESS`.

A ConfigMap that a TaskManager mounts must have the address itself: the start script cannot write into it.

`jobmanager start-foreground` is a wrong address, too: `jobmanager.sh` takes the second word for the name of the host.

A service that runs `flink run`, `sql-client.sh` or `sql-gateway.sh` needs an address, too. It gets a warning if it has no
configuration file, no `rest.address` and no argument such as `-m`. `jobmanager.rpc.address` is enough only up to Flink 1.14:
later images have their own `rest.address`. The finding is an info if a job of the repository can name its cluster itself.
The command can also be in the Dockerfile, or in a script of the project that uses variables only for the class of the job.
A pod with Flink's own image that calls `flink run` gets the same finding.

A wrong address after `flink run -m` is a warning, too: one without a port, with 6123, or up to Flink 1.18 with `http://`. In a
compose file, the rule also reports `localhost` in another container, a name of the JobManager that no service has, and a
port of the host.
Another warning is for `execution.target: local` beside the address of a JobManager on another host.

## Why it matters
Without an address, the start script of the image writes the name of the container itself into the configuration. The
TaskManager then calls itself. A JobManager ignores messages that are sent to another name than its own.

## Example
```yaml
services:
  taskmanager:
    image: flink:1.20.1
    command: taskmanager
```

## Fix
Set the name of the JobManager's service for both processes:
```yaml
    environment:
      JOB_MANAGER_RPC_ADDRESS: jobmanager
```

## Flink versions
All.",
    check: Check::Config(check),
};

/// False if a mounted file turns high availability on, or if the start script cannot write into it.
fn uses_addresses(subject: &Subject<'_>) -> bool {
    !subject.settings.ha.mode.value.is_active() && !subject.target.started.is_ignored
}

fn check(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    check_clients(subject, findings);
    check_config_map(subject, findings);
    check_containers(subject, findings);
    check_pods(subject, findings);
    check_option(subject, findings);
    check_local_target(subject, findings);
}

/// Reports `execution.target: local` in the configuration of a session cluster.
fn check_local_target(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let target = subject.config.get("execution.target");
    let target = target.filter(|entry| entry.text().trim().eq_ignore_ascii_case("local"));
    let address = subject
        .config
        .get("jobmanager.rpc.address")
        .map(Entry::text);
    let (Some(entry), Some(address)) = (target, address) else {
        return;
    };

    // A client can get the option on purpose, in `FLINK_PROPERTIES` of its own.
    let mut processes = subject.target.started.processes.iter();
    let is_for_cluster = processes.any(|process| process.role == Role::JobManager)
        || !subject.is_embedded && subject.target.started.processes.is_empty();
    if is_for_cluster && !is_loopback(address.trim()) && address.trim() != "0.0.0.0" {
        let message = "with this file, `flink run` starts a cluster in its own process: it submits no job to the JobManager, even with `-m`";
        findings
            .value(Severity::Warning, entry, message)
            .help("delete the line, or write `remote`");
    }
}

/// Reports a scheme, a port or an underscore in `jobmanager.rpc.address`.
fn check_option(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    // YARN, Flink's own deployment on Kubernetes and the operator replace the address.
    let target = subject.config.get("execution.target");
    let is_replaced = subject.flink_deployment().is_some()
        || target.is_some_and(|entry| entry.text().trim() != "remote");
    let entry = subject.config.get("jobmanager.rpc.address");
    let Some(entry) = entry.filter(|_| !is_replaced && uses_addresses(subject)) else {
        return;
    };

    let Some(mistake) = mistake_in_address(entry.text().trim()) else {
        return;
    };

    let severity = match mistake {
        _ if !subject.target.started.processes.is_empty() => Severity::Error,
        // A script can replace a word such as `master_host`. `flink_jobmanager` is a real name.
        AddressMistake::Underscore { ref host }
            if subject.is_standalone() && host.ends_with("_jobmanager") =>
        {
            Severity::Warning
        }
        AddressMistake::Underscore { .. } if subject.is_standalone() => Severity::Info,
        AddressMistake::Underscore { .. } => return,
        _ => Severity::Warning,
    };
    let (message, help) = message_and_help(&mistake);
    findings.value(severity, entry, message).help(help);
}

fn check_pods(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for (fault, kind) in workloads::faults(subject) {
        let WorkloadFault::Pod {
            fault: PodFault::Address(mistake),
            own_image,
        } = kind
        else {
            continue;
        };

        let severity = workloads::pod_severity(own_image.as_ref());
        let (message, help) = message_and_help(mistake);
        findings
            .at(severity, fault.place, message)
            .key("jobmanager.rpc.address")
            .help(help);
    }
}

fn message_and_help(mistake: &AddressMistake) -> (String, String) {
    match mistake {
        AddressMistake::CallsItself => (
            "this TaskManager looks for the JobManager in its own container: it never registers".to_owned(),
            "set JOB_MANAGER_RPC_ADDRESS to the name of the JobManager's service, for JobManager and TaskManagers".to_owned(),
        ),
        AddressMistake::CallsTaskManager { service } => (
            format!("the TaskManagers look for the JobManager at {service}, but this service starts a TaskManager: no job can run"),
            "start `jobmanager` in this service, or add a service that does and write its name as the address".to_owned(),
        ),
        AddressMistake::NoHost { host } => (
            "the address of the JobManager must be a host without scheme and port: no TaskManager registers".to_owned(),
            format!("write `{host}`{}", rename_hint(host)),
        ),
        AddressMistake::Underscore { host } => (
            "Flink cannot call a host with an underscore in its name: no TaskManager registers".to_owned(),
            format!(
                "call the JobManager by a name without `_` in each address; if its service or host has no such name, rename it to {}",
                host.replace('_', "-")
            ),
        ),
        AddressMistake::Nameless { called } => (
            format!("this JobManager does not know its name, and ignores TaskManagers that call {called}: none of them registers"),
            format!("set JOB_MANAGER_RPC_ADDRESS to {called} here, too{}", rename_hint(called)),
        ),
        AddressMistake::OtherHost { own, called } => (
            format!("the JobManager takes `{own}` for its address: it then ignores the TaskManagers, which call `{called}`"),
            format!("write `{called}`{}", rename_hint(called)),
        ),
        AddressMistake::PodAddress { called } => (
            format!("the JobManager takes the IP address of its pod for its own: it then ignores the TaskManagers, which call `{called}`"),
            format!("write `{called}` as a fixed value: only high availability needs the address of the pod"),
        ),
        AddressMistake::OnlyOwnHa => (
            "this JobManager has high availability, and its TaskManagers do not: none of them registers".to_owned(),
            "give the TaskManagers the same options for high availability, including the cluster-id".to_owned(),
        ),
        AddressMistake::OtherPort { own, called } => (
            format!("the JobManager has port {own}, and the TaskManagers call port {called}: none of them registers"),
            format!("set `jobmanager.rpc.port: {called}` for the JobManager, too"),
        ),
    }
}

fn check_containers(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let (message, help) = match &fault.kind {
            FaultKind::NoAddress { service } => (
                "this TaskManager has no address of the JobManager and calls itself: it never registers".to_owned(),
                format!(
                    "set JOB_MANAGER_RPC_ADDRESS to {} in the containers of JobManager and TaskManagers",
                    service.as_deref().unwrap_or_else(|| any_service_text(subject))
                ),
            ),
            FaultKind::ActionAsAddress { action } => (
                format!("the JobManager takes {action} for its address: no TaskManager registers"),
                format!("remove {action}: the start script of the image adds it"),
            ),
            FaultKind::NamelessJobManager { name } => {
                message_and_help(&AddressMistake::Nameless { called: name.clone() })
            }
            FaultKind::UnusableAddress(mistake) => message_and_help(mistake),
            FaultKind::UnknownService { name, meant } => (
                format!("no service is called {name}: the TaskManager never registers"),
                format!("write {meant}"),
            ),
            FaultKind::UnknownHost { name, service, .. } => (
                format!("no service is called {name}: the TaskManager never registers"),
                format!("write {service}, for the JobManager and for the TaskManagers"),
            ),
            FaultKind::SeparateNetworks { service, network } => (
                format!("this TaskManager has no network in common with the service {service}: it never registers"),
                format!("add {network} to the `networks` of the TaskManager"),
            ),
            FaultKind::NameOnHost { name } => (
                format!("with `network_mode: host`, Docker does not resolve the name {name}: the TaskManager never registers"),
                "remove `network_mode` from the JobManager and the TaskManagers, or give all of them an address of the host".to_owned(),
            ),
            FaultKind::OtherAddress {
                own,
                called,
                is_called,
                ..
            } if uses_addresses(subject) => {
                let (own, called) = (own.clone(), called.clone());
                if *is_called {
                    stray_caller_texts(&own, &called)
                } else {
                    message_and_help(&AddressMistake::OtherHost { own, called })
                }
            }
            _ => continue,
        };
        let others = fault.other_places.iter().copied();
        findings
            .at(container_severity(&fault.kind), fault.place, message)
            .key("jobmanager.rpc.address")
            .help(help + rename_hint(proposed_service(&fault.kind)))
            .also(others, "the same here");
    }
}

const fn container_severity(kind: &FaultKind) -> Severity {
    match kind {
        // The file /etc/hosts of the host can have the name.
        FaultKind::NameOnHost { .. } | FaultKind::OtherAddress { is_sure: false, .. } => {
            Severity::Warning
        }
        _ => Severity::Error,
    }
}

/// The message and the help for a TaskManager that calls another address than the others.
fn stray_caller_texts(own: &str, called: &str) -> (String, String) {
    (
        format!(
            "this TaskManager calls `{called}`, but the JobManager takes `{own}` for its address: it never registers"
        ),
        format!("write `{own}`, as in the other TaskManagers"),
    )
}

/// The end of a help that proposes the name of a service as the address.
fn rename_hint(service: &str) -> &'static str {
    if has_underscore(service) {
        "; replace `_` by `-` there and in the name of the service, because Flink cannot call a host with `_`"
    } else {
        ""
    }
}

/// The service that the help proposes as the address. Empty if it proposes none.
fn proposed_service(kind: &FaultKind) -> &str {
    match kind {
        FaultKind::NoAddress {
            service: Some(service),
        }
        | FaultKind::UnknownService { meant: service, .. }
        | FaultKind::UnknownHost { service, .. } => service,
        _ => "",
    }
}

/// On Kubernetes, a pod has no name that others can call, and the Service can be missing, too.
fn any_service_text(subject: &Subject<'_>) -> &'static str {
    if subject.target.object.is_some() {
        "a Service that leads to the JobManager's ports 6123 and 6124,"
    } else {
        "the JobManager's service"
    }
}

/// Reports a ConfigMap without an address. The start script cannot add one to it.
fn check_config_map(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    let is_about_address = |key: &str| key.contains("address") && key.contains("manager");
    let lacks_address = |process: &FlinkProcess| {
        let mut keys = process.properties.iter().map(|property| &property.key);
        matches!(process.config_source, ConfigSource::ConfigMap(_))
            && !process.is_job_manager()
            && process.image_maker == ImageMaker::Flink
            && process.shows_arguments
            && !keys.any(|key| is_about_address(key) || key.starts_with("high-availability"))
    };

    // Other rules report an address in a line that Flink ignores.
    let mut written = subject.written();
    let is_whole = !subject.target.is_part
        && matches!(subject.target.role, FileRole::Read)
        && subject.config.notes.is_empty()
        && !written.any(|entry| is_about_address(&entry.key));
    let mut processes = subject.target.started.processes.iter();
    let has_ha = subject.settings.ha.mode.value.is_active();
    let (Some(first), true) = (subject.written().next(), is_whole && !has_ha) else {
        return;
    };

    if processes.any(|process| lacks_address(process)) {
        let message = "this ConfigMap replaces the image's configuration, and has no `jobmanager.rpc.address`: the TaskManager does not start";
        findings
            .entry(Severity::Error, first, message)
            .key("jobmanager.rpc.address")
            .rests_on_missing()
            .help("add `jobmanager.rpc.address` with the name of the JobManager's Service");
    }
}

fn check_clients(subject: &Subject<'_>, findings: &mut Findings<'_>) {
    for fault in &subject.target.started.faults {
        let refuses_scheme = subject.is_release_sure() && subject.version() < Version::V1_19;
        if let FaultKind::ClientTarget(mistake) = &fault.kind
            && (*mistake != TargetMistake::Scheme || refuses_scheme)
        {
            let (problem, help) = target_texts(mistake);
            findings
                .fault(
                    Severity::Warning,
                    fault,
                    format!("{problem}: it submits no job"),
                )
                .help(help);
        }

        let FaultKind::ClientWithoutAddress {
            service,
            client,
            may_have_rpc_address,
            command_file,
        } = &fault.kind
        else {
            continue;
        };
        // A patch of kustomize can give a pod its options.
        if subject.target.started.has_overlay {
            continue;
        }

        let help = if *client == JobClient::Run {
            let place = command_file.as_ref().map(|name| format!(" in {name}"));
            format!(
                "add `-m {}:8081` behind `flink run`{}",
                quoted(service),
                place.unwrap_or_default()
            )
        } else {
            format!(
                "set `rest.address: {service}` in FLINK_PROPERTIES; start the client with `command` or `CMD`, because an entry point replaces the script that reads this variable"
            )
        };
        let message = if *may_have_rpc_address {
            "this client ignores any `jobmanager.rpc.address`, and calls the image's `rest.address`, which is its own container: it submits no job"
        } else {
            "this client has no address of the JobManager and calls its own container: it submits no job"
        };
        findings
            .fault(Severity::Warning, fault, message)
            .key("rest.address")
            .help(help);
    }
}

/// What is wrong with the address after `-m`, and the help.
fn target_texts(mistake: &TargetMistake) -> (String, String) {
    const WRITE_PORT: &str = "write the port of `rest.port`, which is 8081 unless you set it";

    let write_service = |service: &str| {
        format!(
            "write {service} as the host after `-m`, with the port of its container, usually 8081{}",
            rename_hint(service)
        )
    };
    match mistake {
        TargetMistake::NoPort => (
            "`flink run` refuses an address without a port after `-m`".to_owned(),
            WRITE_PORT.to_owned(),
        ),
        TargetMistake::Scheme => (
            "up to Flink 1.18, `flink run` refuses an address with a scheme after `-m`".to_owned(),
            "write only the host and the port".to_owned(),
        ),
        TargetMistake::RpcPort => (
            "`flink run` needs the JobManager's REST API, and 6123 is its port for TaskManagers"
                .to_owned(),
            WRITE_PORT.to_owned(),
        ),
        TargetMistake::OtherPort(port) => (
            format!(
                "`flink run` calls port {port}, at which the JobManager's container has no REST API"
            ),
            "write 8081; containers do not use the ports of the host".to_owned(),
        ),
        TargetMistake::OwnContainer { service } => (
            "`flink run` calls localhost, and so misses the JobManager's container".to_owned(),
            write_service(service),
        ),
        TargetMistake::UnknownHost { name, service } => (
            format!("`flink run` calls {name}, but no service has this name"),
            write_service(service),
        ),
    }
}
