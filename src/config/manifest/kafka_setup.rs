//! What a compose file says about Kafka: its brokers, and how the other services can reach them.

use super::compose_file::{ComposeFile, ServiceNetworks, pairs};
use super::kafka_broker::{FillIn, KafkaBroker, MOST_ENTRIES};
use super::process_variables::read_variables;
use super::template::contains_any;
use crate::config::yaml::document::{Part, documents};
use std::collections::HashMap;

/// A longer value is no list of addresses.
const LONGEST_VALUE: usize = 255;

#[derive(Debug, Default)]
pub struct KafkaSetup {
    pub brokers: Vec<KafkaBroker>,
    /// All other services, by their names.
    pub clients: HashMap<String, KafkaClient>,
}

#[derive(Debug)]
pub struct KafkaClient {
    networks: ServiceNetworks,
    /// The variables that can have an address of Kafka. A value is empty if it is not known.
    pub variables: HashMap<String, String>,
    /// True if the service can have further such variables.
    pub hides_variables: bool,
}

impl KafkaSetup {
    pub fn read(compose_text: &str, fill_in: FillIn<'_>) -> Self {
        let mut setup = Self::default();
        for (_, document) in documents(compose_text) {
            if let Some(root) = document.as_ref().ok().and_then(|document| document.root()) {
                setup.add_document(root, fill_in);
            }
        }
        setup.brokers.truncate(MOST_ENTRIES);
        setup
    }

    fn add_document(&mut self, root: Part<'_>, fill_in: FillIn<'_>) {
        let mut file = ComposeFile::default();
        file.add_document(root);

        for (name, service) in pairs(root, "services") {
            let networks = || file.networks_of(name, service);
            if let Some(broker) = KafkaBroker::read(name, service, networks(), fill_in) {
                self.brokers.push(broker);
            } else {
                self.clients.insert(
                    name.to_owned(),
                    KafkaClient::read(service, networks(), fill_in),
                );
            }
        }
    }
}

impl KafkaClient {
    fn read(service: Part<'_>, networks: ServiceNetworks, fill_in: FillIn<'_>) -> Self {
        let mut variables = read_variables(service.get("environment"));
        variables.retain(|variable| is_kafka_variable(variable.name));
        let values = variables.iter().take(MOST_ENTRIES).map(|variable| {
            let value = variable.value.filter(|value| value.len() <= LONGEST_VALUE);
            (
                variable.name.to_owned(),
                value.map(fill_in).unwrap_or_default(),
            )
        });

        Self {
            networks,
            variables: values.collect(),
            hides_variables: variables.len() > MOST_ENTRIES || service.get("env_file").is_some(),
        }
    }

    /// A network that this service must join to reach the broker.
    pub fn missing_network(&self, broker: &KafkaBroker) -> Option<String> {
        broker.networks.missing_in(&self.networks)
    }
}

/// True for `KAFKA_BROKERS`, `BOOTSTRAP_SERVERS` and similar names.
pub fn is_kafka_variable(name: &str) -> bool {
    let names_server =
        name.contains("KAFKA") && contains_any(name, &["ADDR", "SERVER", "URI", "URL"]);
    (names_server || contains_any(name, &["BOOTSTRAP", "BROKER"]))
        && name.len() <= LONGEST_VALUE
        && name.chars().all(|c| c.is_ascii_uppercase() || c == '_')
}
