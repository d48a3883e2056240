//! Finds the passwords in the options of tables whose servers are on the internet.

use super::statements::SqlStatement;
use super::tokens::SqlToken;
use crate::config::Span;
use crate::config::manifest::{SecretVariable, contains_any};
use core::net::Ipv4Addr;

/// A report marks at most this many passwords.
const MOST_PASSWORDS: usize = 50;

/// The options of connectors that name the server.
const SERVER_KEYS: &str =
    "'base-url' 'fenodes' 'hostname' 'hosts' 'jdbc-url' 'properties.bootstrap.servers' 'uri' 'url'";

/// Other endings can be those of a private network, or of a Service in Kubernetes.
const PUBLIC_DOMAINS: [&str; 8] = ["cloud", "cn", "co", "com", "io", "net", "org", "tech"];

const EXAMPLE_TEXTS: [&str; 7] = ["*", "<", "company", "domain", "example", "xxx", "your"];

/// The password of a server in a private network mostly belongs to a test set-up.
pub(in crate::flink) fn public_passwords(
    statements: &[SqlStatement<'_>],
) -> Vec<(Span, SecretVariable)> {
    statements
        .iter()
        .filter(|table| {
            options(table)
                .any(|(key, value)| key.is(SERVER_KEYS) && has_public_host(unquoted(value)))
        })
        .flat_map(options)
        .filter_map(|(key, value)| Some((value.place, secret_in(key, unquoted(value))?)))
        .take(MOST_PASSWORDS)
        .collect()
}

fn options<'a>(table: &SqlStatement<'a>) -> impl Iterator<Item = (SqlToken<'a>, SqlToken<'a>)> {
    // Python can join a value with a variable, and its quotes then end early.
    let is_option =
        |near: &&[SqlToken<'_>]| near[1].is("=") && near[2].is_string() && near[3].is(", )");
    let options = table.options.windows(4).filter(is_option);
    options.map(|near| (near[0], near[2]))
}

fn unquoted(token: SqlToken<'_>) -> &str {
    token.text.trim_matches('\'')
}

fn secret_in(key: SqlToken<'_>, value: &str) -> Option<SecretVariable> {
    let password = if key.is("'properties.sasl.jaas.config'") {
        value
            .split_once("password=")?
            .1
            .split(['"', '\'', '\\', ';'])
            .find(|part| !part.is_empty())?
    } else {
        key.is("'jdbc.password' 'password' 'properties.password'")
            .then_some(value)?
    };

    is_real_password(password).then(|| SecretVariable::new(unquoted(key), password))
}

/// False for a placeholder, an encrypted value, and the simple passwords of examples.
fn is_real_password(text: &str) -> bool {
    let is_placeholder = text.contains(['{', '<', '[', '(', '"', '*', ' '])
        || text.starts_with(['$', '%', '_', '@', '#'])
        || contains_any(&text.to_lowercase(), &["changeme", "password"]);
    let has_letters_and_digits =
        text.contains(char::is_alphabetic) && text.contains(char::is_numeric);
    text.is_ascii() && text.len() >= 8 && has_letters_and_digits && !is_placeholder
}

/// True for `jdbc:mysql://db.shop.net:3306/orders`, and for a public IP address.
fn has_public_host(address: &str) -> bool {
    let rest = address.rsplit("//").next().unwrap_or(address);
    let authority = rest.split(['/', ';', '?']).next().unwrap_or(rest);
    let hosts = authority.rsplit('@').next().unwrap_or(authority);
    let host = hosts.split([':', ',']).next().unwrap_or(hosts);

    if let Ok(ip) = host.parse::<Ipv4Addr>() {
        // 100.64.0.0/10 is shared by the networks of providers and by VPNs.
        let is_shared = matches!(ip.octets(), [100, 64..=127, ..]);
        let is_local =
            ip.is_private() || ip.is_loopback() || ip.is_link_local() || ip.is_unspecified();
        let is_example = ip.is_documentation() || host == "1.2.3.4";
        return !is_local && !is_shared && !is_example;
    }

    let has_public_domain = host
        .rsplit_once('.')
        .is_some_and(|(_, domain)| PUBLIC_DOMAINS.contains(&domain));
    has_public_domain && !contains_any(&host.to_lowercase(), &EXAMPLE_TEXTS)
}
