//! The listeners of the Kafka brokers in a compose file.

use super::job_fault::KafkaMistake;
use crate::config::masters::is_loopback;
use crate::config::yaml::document::{Part, documents};

/// Each job is searched for each address, so further brokers and listeners do not count.
const MOST_ENTRIES: usize = 10;

const DEFAULT_PORT: u16 = 9092;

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
    /// False if `bound` only repeats `advertised`, as in the images of Confluent.
    names_listeners: bool,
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
            names_listeners: variable(service, "LISTENERS").is_some(),
            advertised,
        })
    }

    /// False if a variable gives the broker a name.
    pub fn shows_names(&self) -> bool {
        self.host_names.iter().all(|name| !name.contains('$'))
    }

    pub fn has_name(&self, host: &str) -> bool {
        self.host_names.iter().any(|name| name == host)
    }

    /// True if fctl knows no reason why another container could not use the broker at `host:port`.
    pub fn works_at(&self, address: &str) -> bool {
        let (host, port) = address.split_once(':').unwrap_or_default();
        self.has_name(host)
            && port
                .parse()
                .is_ok_and(|port| self.mistake_at(port).is_none())
    }

    /// Why another container cannot use the broker at this port.
    pub fn mistake_at(&self, port: u16) -> Option<KafkaMistake> {
        let Some(bound) = self.bound.iter().find(|bound| bound.port == port) else {
            // Without `KAFKA_LISTENERS`, some images listen at the default port.
            let is_closed = self.names_listeners || port != DEFAULT_PORT;
            return is_closed.then_some(KafkaMistake::ClosedPort);
        };

        let advertised = self
            .advertised
            .iter()
            .find(|other| other.name == bound.name)?;
        is_loopback(&advertised.host).then(|| KafkaMistake::ListenerForHost {
            advertised: advertised.address(),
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
