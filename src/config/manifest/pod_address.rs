//! Compares the address that the pod of a JobManager has with the one that its TaskManagers call.
//!
//! A JobManager drops each message that was sent to another name or port than its own, even if a
//! Service delivers it.

use super::arguments::Role;
use super::common_value::common_value;
use super::container_fault::ContainerFault;
use super::job_manager_address::mistake_in_variable;
use super::pod_options::{PodAddress, PodOptions};
use super::service::Pod;
use super::service_fault::VisibleNetwork;
use super::workload_fault::{AddressMistake, PodFault};
use crate::config::source::Span;

pub(super) fn address_fault(pod: &Pod, network: &VisibleNetwork<'_>) -> Option<ContainerFault> {
    let options = pod.options.as_ref()?;
    let (mistake, place) = unusable_address(pod, options).or_else(|| {
        let (called, port) = only_call(pod, network)?;
        difference(pod, options, called, port)
    })?;
    Some(pod.fault(PodFault::Address(mistake), place))
}

/// A mistake that the pod shows by itself.
fn unusable_address(pod: &Pod, options: &PodOptions) -> Option<(AddressMistake, Span)> {
    let process = pod.process.as_ref().filter(|_| !options.has_ha)?;
    match &options.address {
        // With Flink's own image, `job_manager_address.rs` reports it.
        PodAddress::Missing if !pod.is_job_manager() && pod.own_image.is_some() => {
            Some((AddressMistake::CallsItself, pod.object.name.as_ref()?.span))
        }
        PodAddress::Variable(address) => {
            Some((mistake_in_variable(&address.text, process)?, address.span))
        }
        _ => None,
    }
}

/// The address and the port with which all TaskManagers of a JobManager call its Service.
fn only_call<'a>(pod: &Pod, network: &VisibleNetwork<'a>) -> Option<(&'a str, u64)> {
    if !pod.is_job_manager() {
        return None;
    }

    let mut calls = Vec::new();
    for caller in network
        .pods()
        .filter(|other| other.role() == Some(Role::TaskManager))
    {
        let options = caller
            .options
            .as_ref()
            .filter(|options| !options.has_ha && caller.own_image == pod.own_image)?;
        let address = &options.address.literal()?.text;
        if network.has_own_task_manager() && is_compared_in_file(pod.options.as_ref()?, options) {
            return None;
        }
        if network.leads_to(address, caller, pod) {
            calls.push(options.rpc_port.map(|port| (address.as_str(), port)));
        }
    }
    let (called, port) = common_value(calls)?;

    // People keep alternatives in one directory, and these TaskManagers can be for another one.
    let mut others = network
        .pods()
        .filter(|other| other.is_job_manager() && !std::ptr::eq(*other, pod));
    let is_only_target = others.all(|other| !network.leads_to(called, pod, other));
    is_only_target.then_some((called, port))
}

/// True if XF005 reports the difference. It compares the `FLINK_PROPERTIES` of one file.
fn is_compared_in_file(job_manager: &PodOptions, caller: &PodOptions) -> bool {
    match (&job_manager.address, &caller.address) {
        (_, PodAddress::Option(_)) if job_manager.has_ha => true,
        (PodAddress::Option(own), PodAddress::Option(called)) => own.text != called.text,
        _ => false,
    }
}

fn difference(
    job_manager: &Pod,
    options: &PodOptions,
    called: &str,
    called_port: u64,
) -> Option<(AddressMistake, Span)> {
    let name = job_manager.object.name.as_ref()?;
    let called = called.to_owned();

    match &options.address {
        _ if options.has_ha => Some((AddressMistake::OnlyOwnHa, name.span)),
        PodAddress::OfPod(place) => Some((AddressMistake::PodAddress { called }, *place)),
        PodAddress::Missing => {
            let is_name_of_pod = match job_manager.object.kind.as_str() {
                "Pod" => called == name.text,
                "StatefulSet" => called.strip_suffix("-0") == Some(&name.text),
                _ => false,
            };
            (!is_name_of_pod).then_some((AddressMistake::Nameless { called }, name.span))
        }
        address => {
            let address = address.literal()?;
            let mistake = if address.text == called {
                let own = options.rpc_port.filter(|own| *own != called_port)?;
                AddressMistake::OtherPort {
                    own,
                    called: called_port,
                }
            } else {
                AddressMistake::OtherHost {
                    own: address.text.clone(),
                    called,
                }
            };
            Some((mistake, address.span))
        }
    }
}
