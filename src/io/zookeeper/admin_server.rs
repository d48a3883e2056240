//! Lists the connections of a ZooKeeper server by its AdminServer. fctl needs that if the
//! four-letter word `cons` is switched off.

use crate::cluster::place::address;
use crate::cluster::reading::Connection;
use crate::io::http::json;
use serde_json::Value;
use std::time::Duration;

/// The connections of the ZooKeeper server on `client_port`, read from its AdminServer on
/// `admin_port` (ZooKeeper 3.5 and later). `None` if nothing answers there, or if the AdminServer
/// belongs to another ZooKeeper server of the same host.
pub(super) async fn connections(
    host: &str,
    client_port: u16,
    admin_port: u16,
    timeout: Duration,
) -> Option<Vec<Connection>> {
    let base = format!("http://{}/commands", address(host, admin_port));
    let client = crate::io::http::plain_client(&base, timeout).ok()?;

    // If several ZooKeeper servers run on one host, only one of them got the port.
    let configuration = json(&client, &format!("{base}/configuration")).await.ok()?;
    if configuration["client_port"].as_u64() != Some(client_port.into()) {
        return None;
    }

    let answer = json(&client, &format!("{base}/connections")).await.ok()?;
    parse_connections(&answer)
}

/// `{"connections": [{"remote_socket_address": "10.0.0.7:52444", "session_id": 72057706538041347,
/// ...}], ...}`
fn parse_connections(answer: &Value) -> Option<Vec<Connection>> {
    let plain = answer["connections"].as_array()?;
    let secure = answer["secure_connections"].as_array();
    let all = plain.iter().chain(secure.into_iter().flatten());
    Some(all.filter_map(parse_connection).collect())
}

/// `None` for a connection without a session.
fn parse_connection(connection: &Value) -> Option<Connection> {
    let client = connection["remote_socket_address"].as_str()?;
    let (host, _) = client.rsplit_once(':')?;
    let session = connection["session_id"].as_i64().filter(|id| *id != 0)?;
    Some(Connection {
        session,
        client: host.trim_matches(['[', ']']).to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::parse_connections;
    use serde_json::json;

    #[test]
    fn answers_of_the_admin_server() {
        let answer = json!({
            "connections": [
                {"remote_socket_address": "10.0.0.7:52444", "session_id": 72_057_706_538_041_347_i64},
                {"remote_socket_address": "[2001:db8::7]:52445", "session_id": 72_057_706_538_041_348_i64},
                // A four letter word, and nonsense.
                {"remote_socket_address": "10.0.0.8:52446", "session_id": 0},
                {"remote_socket_address": 7, "session_id": "x"},
            ],
            "secure_connections": [{"remote_socket_address": "jm3:52447", "session_id": 3}],
            "command": "connections",
            "error": null,
        });
        let connections = parse_connections(&answer).expect("connections");
        let sessions: Vec<(i64, &str)> = connections
            .iter()
            .map(|connection| (connection.session, connection.client.as_str()))
            .collect();
        assert_eq!(
            sessions,
            [
                (72_057_706_538_041_347, "10.0.0.7"),
                (72_057_706_538_041_348, "2001:db8::7"),
                (3, "jm3")
            ]
        );
        assert!(parse_connections(&json!({"error": "no such command"})).is_none());
    }
}
