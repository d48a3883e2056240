//! Finds options with which the SQL client does not reach its embedded gateway. The client calls a
//! random port of localhost, but the gateway follows `rest.bind-port` and `rest.bind-address`.
//! `tests/oracle/sql_client.rs` starts the client with them.

use super::cluster_slots::given_options;
use super::containers::{DescribedContainer, read_text, services_of};
use super::repository_lines::may_have_line;
use super::script_name::script_text;
use super::service_file::ServiceFile;
use crate::config::manifest::{JobClient, JobFault, SubmitCommand, contains_any};
use crate::flink::Version;
use crate::io::{Bounds, ConfigFile};
use std::path::Path;

/// `job` runs in `container`, and `script` is the file with its command. `file` is the compose file.
pub(super) fn unreached_gateway(
    file: &ConfigFile,
    container: &DescribedContainer,
    script: &Path,
    job: &SubmitCommand,
) -> Option<JobFault> {
    if !starts_gateway(job) {
        return None;
    }
    // The gateway gets these options from Flink 1.19.1 on (FLINK-31223).
    let (version, _) = container.version()?;
    if version < Version::V1_19 || container.official_base()?.release == "1.19.0" {
        return None;
    }

    let bounds = &file.bounds;
    let value = |key| value_in_file(container, key, version, bounds);
    let has_port = value("rest.bind-port")
        .is_some_and(|ports| ports.starts_with(|c: char| c.is_ascii_digit()));
    let has_address = value("rest.bind-address")
        .is_some_and(|host| is_address_of_service(&host, container, bounds));

    let script = script_text(script, &container.path)?;
    ((has_port || has_address) && !may_have_line(file, may_change_options)).then_some(
        JobFault::UnreachedGateway {
            script,
            has_port,
            has_address,
        },
    )
}

/// True for the SQL client, unless its first argument can name a gateway elsewhere or asks for help.
fn starts_gateway(job: &SubmitCommand) -> bool {
    let first = job.arguments.first().map_or("", String::as_str);
    job.client == JobClient::Sql
        && !first.starts_with('$')
        && !["--help", "-h", "gateway"].contains(&first)
}

/// The value of an option in the file that a client in the container reads. `None` if it is
/// unsure, or if the gateway has an option of its own.
fn value_in_file(
    container: &DescribedContainer,
    option: &str,
    version: Version,
    bounds: &Bounds,
) -> Option<String> {
    let options = given_options(container, bounds)?;
    let mut values = options.iter().filter(|(key, _)| key == option);
    let (_, value) = values.next()?;
    let own_option = format!("sql-gateway.endpoint.{option}");
    if options.iter().any(|(key, _)| *key == own_option) {
        return None;
    }

    // The start script cannot write `FLINK_PROPERTIES` into each mounted file.
    let is_in_file = ServiceFile::of_container(container, version, bounds).map_or_else(
        || container.arguments.iter().all(|(key, _)| key != option),
        |file| file.sets(option, value),
    );
    (is_in_file && values.all(|(_, other)| other == value)).then(|| value.trim().to_owned())
}

/// True if `host` is the name of a service, and so cannot lead to localhost.
fn is_address_of_service(host: &str, container: &DescribedContainer, bounds: &Bounds) -> bool {
    let services = services_of(&container.path, bounds);
    let mut names = services.iter().flat_map(|service| &service.host_names);
    container.has_own_localhost
        && host != "localhost"
        && names.any(|name| name == host)
        && read_text(&container.path).is_some_and(|text| !text.contains("extra_hosts"))
}

/// True if a line of the repository can give the client other options than those of its container.
fn may_change_options(line: &str) -> bool {
    line.contains("FLINK_CONF_DIR")
        || line.contains("bind-") && contains_any(line, &["-D", "sed ", "sql-gateway"])
        || contains_any(line, &["flink/conf", "HOME/conf"]) && contains_any(line, &["cp ", " > "])
}
