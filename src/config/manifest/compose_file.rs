//! What a compose file says about several of its services: who builds an image, and who can reach
//! whom.

use super::image::known_text;
use super::process::ImageMaker;
use super::service_command::{command_line, only_uses_volumes, started_role};
use super::workload::{image_maker, list};
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use std::collections::{HashMap, HashSet};

/// At most this many services and networks are read.
const MOST_ITEMS: usize = 200;

#[derive(Debug, Default)]
pub(super) struct ComposeFile {
    /// The images that a service builds.
    built_images: HashSet<String>,
    /// The images that the repository builds outside of this file.
    pub(super) outside_images: Vec<String>,
    /// The images with which a service starts Flink, each as [`image_source`] names it.
    flink_images: HashSet<String>,
    /// The services and containers whose network another service joins with `network_mode`.
    joined: HashSet<String>,
    /// The services whose `extends` fctl could not follow.
    pub(super) with_unread_base: HashSet<String>,
    /// The services whose volumes a process of Flink gets with `volumes_from`.
    lenders: HashSet<String>,
    /// The name that Docker gives to each network of the file. `None` for an external one.
    networks: HashMap<String, Option<String>>,
    /// True if the file includes others, which can define its networks.
    pub(super) has_include: bool,
}

/// How a service is connected to the others.
#[derive(Debug, Default)]
pub(super) struct ServiceNetworks {
    /// `None` if the service can reach containers that the file does not show.
    pub(super) names: Option<Vec<String>>,
    /// The key of its first network. A service joins a network by this key, and not by its `name`.
    first_key: String,
    /// True if other hosts can call a JobManager in this service.
    pub(super) publishes_rpc_port: bool,
    /// The ports of the container in `ports`, with their places. `None` if a port is not a number.
    pub(super) container_ports: Option<Vec<(u64, Span)>>,
    /// `container_name` and the aliases of the service.
    pub(super) other_names: Vec<String>,
    /// The place of `container_name`.
    pub(super) name_place: Option<Span>,
    /// The entries of `links`: `jobmanager:leader`.
    pub(super) links: Vec<String>,
    /// True if the service resolves names as the host does.
    pub(super) has_names_of_host: bool,
    /// False if `localhost` can lead to the host or to another container.
    pub(super) has_own_localhost: bool,
}

impl ServiceNetworks {
    /// Of a pod, fctl only knows whether a sidecar or the node can listen on its `localhost`.
    pub(super) fn of_pod(pod: Part<'_>) -> Self {
        let has_others = list(pod, "containers").count() > 1
            || list(pod, "initContainers")
                .any(|container| container.get("restartPolicy").is_some());
        Self {
            has_own_localhost: !has_others && pod.get("hostNetwork").is_none(),
            ..Self::default()
        }
    }

    /// A network that `caller` must join to reach this service. `None` if they have one in common,
    /// or can have one.
    pub(super) fn missing_in(&self, caller: &Self) -> Option<String> {
        let (own, joined) = (self.names.as_ref()?, caller.names.as_ref()?);
        let is_shared = own.iter().any(|name| joined.contains(name));
        (!is_shared).then(|| self.first_key.clone())
    }
}

/// `orders` for `orders:latest`. Both are one image.
pub(super) fn image_key(image: &str) -> &str {
    image.strip_suffix(":latest").unwrap_or(image)
}

/// Equal for two services with the same image, whether they name it or build it.
fn image_source(service: Part<'_>) -> String {
    let build = service.get("build");
    let parts = [
        service.get("image"),
        build,
        service.at(&["build", "context"]),
        service.at(&["build", "dockerfile"]),
        service.at(&["build", "target"]),
    ];
    let texts = parts.map(|part| part.and_then(Part::text).unwrap_or(""));
    if texts[0].is_empty() {
        texts.join(" ")
    } else {
        texts[0].to_owned()
    }
}

impl ComposeFile {
    pub(super) fn add_document(&mut self, root: Part<'_>) {
        self.has_include |= root.get("include").is_some();
        for (service_name, service) in pairs(root, "services") {
            let text = |key: &str| service.get(key).and_then(Part::text);
            if let (Some(image), Some(_)) = (text("image"), service.get("build")) {
                self.built_images.insert(image_key(image).to_owned());
            }
            let line = command_line(service);
            let starts_flink = line.starts_with("jobmanager") || started_role(&line).is_some();
            if starts_flink {
                self.flink_images.insert(image_source(service));
            }
            if starts_flink || line.starts_with("taskmanager") {
                let lenders =
                    list(service, "volumes_from").filter_map(|part| part.text()?.split(':').next());
                self.lenders.extend(lenders.map(str::to_owned));
            }
            let mode = text("network_mode").and_then(known_text);
            if let Some((_, name)) = mode.as_deref().and_then(|mode| mode.split_once(':')) {
                self.joined.insert(name.to_owned());
            }
            if service.get("extends").is_some() {
                self.with_unread_base.insert(service_name.to_owned());
            }
        }

        for (key, network) in pairs(root, "networks") {
            let name = network.get("name").and_then(Part::text).unwrap_or(key);
            let name = known_text(name).filter(|_| network.get("external").is_none());
            self.networks.insert(key.to_owned(), name);
        }
    }

    /// True if fctl does not know all that one of the services inherits.
    pub(super) fn has_unread_base(&self) -> bool {
        !self.with_unread_base.is_empty()
    }

    /// True if the service builds its image, or another service or file does.
    pub(super) fn is_built(&self, service: Part<'_>) -> bool {
        let image = service.get("image").and_then(Part::text);
        service.get("build").is_some()
            || image.is_some_and(|image| {
                self.built_images.contains(image_key(image)) || self.is_built_outside(image)
            })
    }

    /// True if a process of Flink gets all volumes of this service, also those without a name.
    pub(super) fn lends_volumes(&self, name: &str) -> bool {
        self.lenders.contains(name)
    }

    pub(super) fn is_built_outside(&self, image: &str) -> bool {
        self.outside_images.iter().any(|name| name == image)
    }

    /// False for a service with the image of Flink that only runs one of Flink's programs, and
    /// for Prometheus, whose image starts the server without a script.
    pub(super) fn may_prepare_volumes(&self, service: Part<'_>) -> bool {
        let source = image_source(service);
        let is_prometheus = source.split(':').next() == Some("prom/prometheus");
        if is_prometheus && !self.is_built(service) && service.get("entrypoint").is_none() {
            return false;
        }

        let has_flink_image = self.flink_images.contains(&source)
            || !self.is_built(service) && image_maker(&source) == Some(ImageMaker::Flink);
        !has_flink_image || !only_uses_volumes(&command_line(service))
    }

    /// False if the service has the network of the host, or shares one with another container.
    pub(super) fn has_own_network(&self, name: &str, service: Part<'_>) -> bool {
        let container_name = service.get("container_name").and_then(Part::text);
        let mut names = std::iter::once(name).chain(container_name);
        service.get("network_mode").is_none() && !names.any(|name| self.joined.contains(name))
    }

    /// False if `localhost` can lead to the host or to another container.
    pub(super) fn has_own_localhost(&self, name: &str, service: Part<'_>) -> bool {
        self.has_own_network(name, service)
            && service.get("extends").is_none()
            && !adds_hosts(service)
    }

    pub(super) fn networks_of(&self, name: &str, service: Part<'_>) -> ServiceNetworks {
        let listed = list(service, "networks").filter_map(Part::text);
        let described = pairs(service, "networks").map(|(key, _)| key);
        let mut keys: Vec<&str> = listed.chain(described).collect();
        if keys.is_empty() {
            keys.push("default");
        }
        let name_of = |key: &str| match self.networks.get(key) {
            Some(name) => name.clone(),
            None => (key == "default").then(|| key.to_owned()),
        };
        let names: Option<Vec<String>> = keys.iter().copied().map(name_of).collect();

        let has_other_names = adds_hosts(service)
            || ["dns", "dns_search", "extends"]
                .iter()
                .any(|key| service.get(key).is_some());
        let is_closed = !has_other_names && service.get("network_mode").is_none();
        let mut ports =
            list(service, "ports").filter_map(|port| port.get("target").unwrap_or(port).text());
        let aliases = pairs(service, "networks").flat_map(|(_, network)| list(network, "aliases"));
        let other_names = service.get("container_name").into_iter().chain(aliases);
        let text_of = |part: Part<'_>| part.text().map(str::to_owned);
        let is_on_host = service.get("network_mode").and_then(Part::text) == Some("host");
        ServiceNetworks {
            first_key: keys[0].to_owned(),
            other_names: other_names.filter_map(text_of).collect(),
            name_place: service.get("container_name").map(Part::span),
            links: list(service, "links").filter_map(text_of).collect(),
            has_names_of_host: is_on_host && !has_other_names,
            has_own_localhost: self.has_own_localhost(name, service),
            names: names.filter(|_| is_closed),
            publishes_rpc_port: ports.any(|port| port.contains("6123")),
            container_ports: list(service, "ports").map(container_port).collect(),
        }
    }
}

/// 8081 for `8082:8081/tcp`, and for a map with this `target`.
fn container_port(entry: Part<'_>) -> Option<(u64, Span)> {
    let text = entry.get("target").unwrap_or(entry).text()?;
    let port = text.trim_end_matches("/tcp").rsplit(':').next()?;
    Some((port.parse().ok()?, entry.span()))
}

/// True if `extra_hosts` has another name than the usual one for the host.
fn adds_hosts(service: Part<'_>) -> bool {
    let listed = list(service, "extra_hosts").map(|entry| entry.text().unwrap_or(""));
    let mut entries = listed.chain(pairs(service, "extra_hosts").map(|(name, _)| name));
    entries.any(|entry| !entry.starts_with("host.docker.internal"))
}

/// The entries of the map that a key has.
pub(super) fn pairs<'a>(
    part: Part<'a>,
    key: &str,
) -> impl Iterator<Item = (&'a str, Part<'a>)> + use<'a> {
    let pairs = part.get(key).into_iter().flat_map(Part::pairs);
    let named = pairs.filter_map(|(name, value)| Some((name.text()?, value)));
    named.take(MOST_ITEMS)
}
