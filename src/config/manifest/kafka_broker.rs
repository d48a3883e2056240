//! The listeners of the Kafka brokers in a compose file.

use crate::config::masters::is_loopback;
use crate::config::yaml::document::{Part, documents};

/// Each job is searched for each address, so further brokers and listeners do not count.
const MOST_ENTRIES: usize = 10;

/// `INTERNAL://kafka:29092`
#[derive(Debug, Clone)]
struct KafkaListener {
    name: String,
    host: String,
    port: u16,
}

#[derive(Debug)]
pub struct KafkaBroker {
    host_names: Vec<String>,
    bound: Vec<KafkaListener>,
    advertised: Vec<KafkaListener>,
}

impl KafkaBroker {
    /// The services whose variables show all of their listeners.
    pub fn all_in(compose_text: &str) -> Vec<Self> {
        let mut brokers = Vec::new();
        for (_, document) in documents(compose_text) {
            let root = document.as_ref().ok().and_then(|document| document.root());
            let services = root.and_then(|root| root.get("services"));
            let services = services.into_iter().flat_map(Part::pairs);
            brokers
                .extend(services.filter_map(|(name, service)| Self::read(name.text()?, service)));
        }
        brokers.truncate(MOST_ENTRIES);
        brokers
    }

    fn read(name: &str, service: Part<'_>) -> Option<Self> {
        let advertised = listeners(variable(service, "ADVERTISED_LISTENERS")?)?;
        let bound = match variable(service, "LISTENERS") {
            Some(text) => listeners(text)?,
            None => advertised.clone(),
        };

        let other_names = ["container_name", "hostname"].into_iter();
        let names = other_names.filter_map(|key| service.get(key)?.text());
        Some(Self {
            host_names: names.chain([name]).map(str::to_owned).collect(),
            bound,
            advertised,
        })
    }

    /// The addresses at which the broker sends its clients to localhost, each with what it advertises there.
    pub fn addresses_for_host(&self) -> impl Iterator<Item = (String, String)> {
        let ports = self.bound.iter().filter_map(|bound| {
            let advertised = self
                .advertised
                .iter()
                .find(|other| other.name == bound.name)?;
            is_loopback(&advertised.host).then_some((bound.port, advertised))
        });
        ports.flat_map(|(port, advertised)| {
            let names = self.host_names.iter();
            names.map(move |name| (format!("{name}:{port}"), advertised.address()))
        })
    }

    /// Prefers a listener whose name does not suggest a login.
    pub fn address_for_containers(&self) -> Option<String> {
        let usable = self.advertised.iter().filter(|listener| {
            listener.name != "CONTROLLER" && self.host_names.contains(&listener.host)
        });
        let plainest = usable
            .min_by_key(|listener| listener.name.contains("SSL") || listener.name.contains("SASL"));
        plainest.map(KafkaListener::address)
    }
}

impl KafkaListener {
    fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
}

/// The value of `KAFKA_NAME`, or of Bitnami's `KAFKA_CFG_NAME`.
fn variable<'a>(service: Part<'a>, name: &str) -> Option<&'a str> {
    let environment = service.get("environment")?;
    ["KAFKA_CFG_", "KAFKA_"].iter().find_map(|prefix| {
        let name = format!("{prefix}{name}");
        let mut lines = environment.items().filter_map(Part::text);
        let in_list = lines.find_map(|line| line.strip_prefix(&name)?.strip_prefix('='));
        in_list.or_else(|| environment.get(&name)?.text())
    })
}

fn listeners(text: &str) -> Option<Vec<KafkaListener>> {
    let listeners = text.split(',').take(MOST_ENTRIES).map(|listener| {
        let (name, address) = listener.trim().split_once("://")?;
        let (host, port) = address.rsplit_once(':')?;
        Some(KafkaListener {
            name: name.to_uppercase(),
            host: host.to_owned(),
            port: port.parse().ok()?,
        })
    });
    listeners.collect()
}
