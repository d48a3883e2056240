//! The options of a pod that starts with the configuration file of its image.

use super::leader_options::{ADDRESS, ADDRESS_VARIABLE, turns_on_ha};
use super::names::PROPERTIES;
use super::placed_text::PlacedText;
use super::pod_container::variable;
use super::process::{ConfigSource, FlinkProcess, ImageMaker};
use super::process_variables::read_variables;
use super::workload::words;
use crate::config::entries::Config;
use crate::config::legacy;
use crate::config::source::Span;
use crate::config::yaml::document::Part;

pub(super) const RPC_PORT: &str = "jobmanager.rpc.port";
pub(super) const BLOB_PORT: &str = "blob.server.port";
pub(super) const DEFAULT_RPC_PORT: u64 = 6123;

/// What a process takes for the address of the JobManager.
#[derive(Debug)]
pub(super) enum PodAddress {
    Option(PlacedText),
    Variable(PlacedText),
    /// The IP address of its own pod.
    OfPod(Span),
    /// The start script then takes the name of the pod.
    Missing,
    Unknown,
}

impl PodAddress {
    /// `None` also for a URL, and for a placeholder such as `${HOST}` or `HOST_NAME`.
    pub(super) fn literal(&self) -> Option<&PlacedText> {
        let (Self::Option(address) | Self::Variable(address)) = self else {
            return None;
        };
        let is_in_address =
            |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c);
        (!address.text.is_empty() && address.text.chars().all(is_in_address)).then_some(address)
    }
}

/// How a process finds the JobManager, and what else must fit between pods.
#[derive(Debug)]
pub(super) struct PodOptions {
    pub(super) address: PodAddress,
    pub(super) has_ha: bool,
    pub(super) has_slots_variable: bool,
    pub(super) slots: Option<PlacedText>,
    /// `None` if the value is no number.
    pub(super) rpc_port: Option<u64>,
    /// `None` if the pod does not set it.
    pub(super) blob_port: Option<String>,
}

impl PodOptions {
    /// `None` if the manifest does not show all that is added to the file of the image.
    pub(super) fn read(pod: Part<'_>, container: Part<'_>, process: &FlinkProcess) -> Option<Self> {
        let properties = variable(container, PROPERTIES);
        let config = legacy::read(properties.as_ref().map_or("", |value| &value.text));
        let option = |key: &str| {
            let (text, span) = match process
                .properties
                .iter()
                .rfind(|property| property.key == key)
            {
                Some(property) => (property.value.clone(), property.argument.span),
                None => (
                    config.get(key)?.text().trim().to_owned(),
                    properties.as_ref()?.span,
                ),
            };
            Some(PlacedText { text, span })
        };

        let has_unknown_ha =
            turns_on_ha(|key| Some(option(key)?.text).filter(|mode| mode.contains(['$', '{'])));
        if !has_plain_start(process) || has_faulty_option(process, &config) || has_unknown_ha {
            return None;
        }

        let address = match (&process.host, option(ADDRESS)) {
            (Some(host), _) if process.announces_pod_address() => PodAddress::OfPod(host.span),
            (Some(_), _) => PodAddress::Unknown,
            _ if may_hide_host(container) => PodAddress::Unknown,
            (None, Some(address)) => PodAddress::Option(address),
            (None, None) => address_of_variable(pod, container),
        };
        Some(Self {
            address,
            has_ha: turns_on_ha(|key| Some(option(key)?.text)),
            has_slots_variable: read_variables(container.get("env"))
                .iter()
                .any(|variable| variable.name.contains("SLOTS")),
            slots: option("taskmanager.numberOfTaskSlots"),
            rpc_port: option(RPC_PORT)
                .map_or(Some(DEFAULT_RPC_PORT), |port| port.text.parse().ok()),
            blob_port: option(BLOB_PORT).map(|port| port.text),
        })
    }
}

fn has_plain_start(process: &FlinkProcess) -> bool {
    process.config_source == ConfigSource::Image
        && process.image_maker != ImageMaker::Bitnami
        && process.shows_arguments
        && process.has_own_network
        && !process.is_prepared
}

/// Other rules report such an argument, or such a line of `FLINK_PROPERTIES`.
fn has_faulty_option(process: &FlinkProcess, properties: &Config) -> bool {
    let (mut arguments, mut entries) = (process.properties.iter(), properties.entries.iter());
    process.bare_address.is_some()
        || arguments.any(|argument| argument.fault.is_some())
        || entries.any(|entry| entry.text().contains(": "))
        || !properties.notes.is_empty()
}

fn address_of_variable(pod: Part<'_>, container: Part<'_>) -> PodAddress {
    let variables = read_variables(container.get("env"));
    match variables
        .iter()
        .rfind(|variable| variable.name == ADDRESS_VARIABLE)
    {
        Some(variable) if variable.is_pod_address => PodAddress::OfPod(variable.place),
        Some(variable) => variable
            .placed_value()
            .map_or(PodAddress::Unknown, PodAddress::Variable),
        None if pod.get("hostname").is_some() => PodAddress::Unknown,
        None => PodAddress::Missing,
    }
}

/// True for an argument such as `$(HOST)`.
fn may_hide_host(container: Part<'_>) -> bool {
    let mut arguments = ["command", "args"]
        .into_iter()
        .flat_map(|key| words(container.get(key)));
    arguments.any(|word| word.text.starts_with('$') || word.text.starts_with("--host=$"))
}
