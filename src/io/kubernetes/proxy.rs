//! Decides whether requests to the API server go through an HTTP or SOCKS proxy, as kubectl does.

use super::discover::Variables;
use reqwest::Url;
use std::net::IpAddr;

/// The proxy that the environment has for a server, with the name of its variable.
pub(super) fn from_variables(server: &Url, env: Variables<'_>) -> Option<(&'static str, String)> {
    let variable = |names: [&'static str; 2]| {
        let mut names = names.into_iter();
        names.find_map(|name| Some((name, env(name)?.into_string().ok()?)))
    };

    let (_, exempt) = variable(["NO_PROXY", "no_proxy"]).unwrap_or_default();
    if is_loopback(server) || exempt.split(',').any(|entry| is_exempt(entry, server)) {
        return None;
    }
    variable(match server.scheme() {
        "https" => ["HTTPS_PROXY", "https_proxy"],
        _ => ["HTTP_PROXY", "http_proxy"],
    })
}

/// The URL of a proxy as reqwest needs it. `None` if the text is not one.
pub(super) fn parse_url(text: &str) -> Option<Url> {
    let url = match text.split_once("://") {
        // Go lets a SOCKS proxy resolve the host name. reqwest calls that `socks5h`.
        Some(("socks5" | "socks5h", rest)) => format!("socks5h://{rest}"),
        Some(("http" | "https", _)) => text.to_owned(),
        Some(_) => return None,
        None => format!("http://{text}"),
    };
    Url::parse(&url).ok().filter(Url::has_host)
}

/// The host of a URL without the brackets of an IPv6 address.
pub(super) fn plain_host(url: &Url) -> &str {
    url.host_str().unwrap_or_default().trim_matches(['[', ']'])
}

pub(super) fn is_loopback(url: &Url) -> bool {
    let host = plain_host(url);
    host == "localhost" || host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

/// True if an entry of `$NO_PROXY` covers the server: `*`, a network, an address or a domain.
fn is_exempt(entry: &str, server: &Url) -> bool {
    let entry = entry.trim().to_ascii_lowercase();
    let host = plain_host(server);
    if entry == "*" {
        return true;
    }
    if let Some((network, bits)) = entry.split_once('/') {
        return is_in_network(host, network, bits) == Some(true);
    }

    let port = server.port_or_known_default().unwrap_or_default();
    let name = entry.strip_suffix(&format!(":{port}")).unwrap_or(&entry);
    let name = name.trim_matches(['[', ']']).trim_start_matches('*');
    if host.parse::<IpAddr>().is_ok() {
        return name == host;
    }
    // `.example.org` covers only the hosts below that domain, `example.org` also itself.
    let subdomains = format!(".{}", name.trim_start_matches('.'));
    !name.is_empty() && (host == name || host.ends_with(&subdomains))
}

/// `None` if the texts are not two addresses of the same family and a number of bits.
fn is_in_network(host: &str, network: &str, bits: &str) -> Option<bool> {
    let equal_bits = match (host.parse().ok()?, network.parse().ok()?) {
        (IpAddr::V4(a), IpAddr::V4(b)) => (a.to_bits() ^ b.to_bits()).leading_zeros(),
        (IpAddr::V6(a), IpAddr::V6(b)) => (a.to_bits() ^ b.to_bits()).leading_zeros(),
        _ => return None,
    };
    Some(equal_bits >= bits.parse().ok()?)
}

#[cfg(test)]
mod tests {
    use super::from_variables;

    fn uses_proxy(server: &str, no_proxy: &str) -> bool {
        let env = |name: &str| match name {
            "https_proxy" => Some("proxy:3128".into()),
            "NO_PROXY" => Some(no_proxy.into()),
            _ => None,
        };
        from_variables(&server.parse().unwrap(), &env).is_some()
    }

    #[test]
    fn no_proxy_is_read_as_go_reads_it() {
        let name = "https://api.example.org:6443";
        for list in [
            "*",
            "a, example.org",
            ".example.org",
            "*.example.org",
            "API.example.org:6443",
        ] {
            assert!(!uses_proxy(name, list), "{list}");
        }
        for list in [
            "",
            "ample.org",
            ".api.example.org",
            "example.org:443",
            "10.0.0.0/8",
        ] {
            assert!(uses_proxy(name, list), "{list}");
        }

        assert!(!uses_proxy("https://10.96.0.1", "10.96.0.0/12"));
        assert!(!uses_proxy("https://[fd00::1]", "fd00::/8"));
        assert!(uses_proxy("https://10.96.0.1", "10.0.0.0/12,0.1"));
        assert!(!uses_proxy("https://127.0.0.1:6443", ""));
        assert!(!uses_proxy("http://api.example.org", ""));
    }
}
