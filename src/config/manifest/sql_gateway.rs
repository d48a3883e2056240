//! Finds containers that start the SQL gateway without the address that it requires.

use super::client_address::whole_command;
use super::container_fault::{ContainerFault, FaultKind};
use super::flink_container::{ContainerVariable, FlinkContainer};
use super::names::PROPERTIES;
use super::submission::{JobClient, SubmitCommand};
use super::template::contains_any;

/// Parts of a command or a variable that can give the gateway its address, or another endpoint.
const CONFIGURING_TEXTS: [&str; 5] = [
    "$",
    "CONF",
    "conf",
    "endpoint.rest.address",
    "endpoint.type",
];

pub(super) fn gateway_without_address(container: &FlinkContainer) -> Option<ContainerFault> {
    let command = whole_command(container);
    let is_gateway = |call: &SubmitCommand| {
        call.client == JobClient::Gateway
            && call
                .arguments
                .first()
                .is_some_and(|word| word == "start-foreground")
    };
    let has_other_script = command.iter().any(|text| {
        text.replace("sql-gateway.sh", "")
            .replace("docker-entrypoint.sh", "")
            .contains(".sh")
    });

    let can_set_it = |variable: &ContainerVariable| match variable.name.as_str() {
        PROPERTIES => variable.value.is_empty() || variable.value.lines().any(can_name_endpoint),
        name => name.starts_with("FLINK_CONF") || name.contains("GATEWAY"),
    };
    let shows_options = container.is_service()
        && container.may_be_official()
        && !container.has_other_config
        && !container.has_unseen_variables
        && !container.has_further_files
        && !has_other_script;

    let lacks_address = shows_options
        && SubmitCommand::in_command(&command).iter().any(is_gateway)
        && !command
            .iter()
            .any(|text| contains_any(text, &CONFIGURING_TEXTS))
        && !container.variables.iter().any(can_set_it);
    lacks_address.then(|| {
        container.official_fault(FaultKind::GatewayWithoutAddress, container.start_place())
    })
}

/// `line` is one of `FLINK_PROPERTIES`.
fn can_name_endpoint(line: &str) -> bool {
    let key = line.split(':').next().unwrap_or(line).trim();
    key.starts_with('$')
        || [
            "sql-gateway",
            "sql-gateway.endpoint.rest.address",
            "sql-gateway.endpoint.type",
        ]
        .contains(&key)
}
