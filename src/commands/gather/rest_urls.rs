//! The addresses of the JobManagers' REST APIs in the configuration.

use super::Context;
use crate::cluster::place::address;

/// The REST URLs of the JobManagers in `conf/masters`, else the one of `rest.address` and
/// `rest.port`.
pub(super) fn rest_urls(context: &Context) -> Vec<String> {
    let value = |key: &str| {
        let entry = context.config.get(key)?;
        Some(entry.text().trim().to_owned())
    };
    let has_tls = context.login_settings().rest.has_tls;
    let scheme = if has_tls { "https" } else { "http" };
    let url = |host: &str, port: &str| {
        let port_number = port.parse().ok()?;
        Some(format!("{scheme}://{}", address(host, port_number)))
    };

    let default_port = value("rest.port").unwrap_or_else(|| "8081".to_owned());
    let masters = context.masters.as_ref().map_or(&[][..], |m| &m.masters);
    if masters.is_empty() {
        let host = value("rest.address").or_else(|| value("jobmanager.rpc.address"));
        let host_or_default = host.unwrap_or_else(|| "localhost".to_owned());
        return url(&host_or_default, &default_port).into_iter().collect();
    }

    let urls = masters.iter().filter_map(|master| {
        let port = master.port.as_ref().unwrap_or(&default_port);
        url(&master.host, port)
    });
    urls.collect()
}
