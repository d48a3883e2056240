//! The other names of a host. These functions ask the name service, and block meanwhile.

use crate::io::runtime::blocking;
use std::net::{IpAddr, ToSocketAddrs as _};

/// A host without the brackets of an IPv6 address, in lower case.
pub(super) fn plain(host: &str) -> String {
    host.trim_matches(['[', ']']).to_ascii_lowercase()
}

pub(super) fn is_address(host: &str) -> bool {
    host.parse::<IpAddr>().is_ok()
}

pub(super) fn addresses(host: &str) -> Vec<IpAddr> {
    let found = blocking(|| (host, 0).to_socket_addrs());
    found.into_iter().flatten().map(|one| one.ip()).collect()
}

/// The name that DNS has for the address of a host, as Java's `getCanonicalHostName`, which prefers
/// IPv4. `None` if there is none.
pub(super) fn reverse_name(host: &str) -> Option<String> {
    let address = addresses(host).into_iter().min_by_key(IpAddr::is_ipv6)?;
    let name = blocking(|| dns_lookup::lookup_addr(&address)).ok()?;
    (!is_address(&name)).then(|| plain(&name))
}
