//! Finds keys and shapes that the schema of Docker Compose does not allow. The lists are those of the
//! schema in Docker Compose 5.5.

use super::compose_fault::Refusal;
use super::compose_values::{MOST_ENTRIES, is_scalar, value_refusal};
use super::names::PROPERTIES;
use crate::config::source::Span;
use crate::config::yaml::document::Part;
use strsim::osa_distance;

const FILE_KEYS: &str = "configs include models name networks secrets services version volumes";

const SERVICE_KEYS: &str = "\
    annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs \
    container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares \
    cpus cpuset credential_spec depends_on deploy develop device_cgroup_rules devices dns dns_opt \
    dns_search domainname entrypoint env_file environment expose extends external_links extra_hosts \
    gpus group_add healthcheck hostname image init ipc isolation label_file labels links logging \
    mac_address mem_limit mem_reservation mem_swappiness memswap_limit models network_mode networks \
    oom_kill_disable oom_score_adj pid pids_limit platform ports post_start pre_start pre_stop \
    privileged profiles provider pull_policy pull_refresh_after read_only restart runtime scale secrets \
    security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs tty ulimits \
    use_api_socket user userns_mode uts volumes volumes_from working_dir";

/// The paths of the maps inside of a service, each with its keys.
const SERVICE_MAPS: [(&[&str], &str); 6] = [
    (
        &["deploy"],
        "endpoint_mode labels mode placement replicas resources restart_policy rollback_config update_config",
    ),
    (&["deploy", "resources"], "limits reservations"),
    (&["deploy", "resources", "limits"], "cpus memory pids"),
    (
        &["deploy", "resources", "reservations"],
        "cpus devices generic_resources memory",
    ),
    (
        &["healthcheck"],
        "disable interval retries start_interval start_period test timeout",
    ),
    (&["logging"], "driver options"),
];

/// The sections beside `services`, each with the keys of its entries.
const SECTIONS: [(&str, &str); 2] = [
    (
        "networks",
        "attachable driver driver_opts enable_ipv4 enable_ipv6 external internal ipam labels name",
    ),
    ("volumes", "driver driver_opts external labels name"),
];

/// The keys of a service in the format without `services`, each with what has replaced it.
const OLD_KEYS: [(&str, &str); 5] = [
    ("dockerfile", "`context` and `dockerfile` below `build`"),
    ("log_driver", "`driver` below `logging`"),
    ("log_opt", "`options` below `logging`"),
    ("net", "`network_mode`"),
    ("volume_driver", "`driver` in the file's `volumes`"),
];

/// The keys of a service that need a list.
const LISTS: [&str; 4] = ["expose", "links", "ports", "volumes"];

/// The keys of a service that need a list or a map.
const COLLECTIONS: [&str; 3] = ["depends_on", "environment", "networks"];

/// The first key or value that Docker Compose does not allow. `None` for a file of another program.
pub(super) fn schema_refusal(root: Part<'_>) -> Option<(Refusal, Span)> {
    if let Some((key, value)) = unknown_entry(root, FILE_KEYS) {
        // Other programs have `services` beside keys of their own.
        let is_mistake = is_service(value) || similar_key(key.text()?, FILE_KEYS).is_some();
        return is_mistake.then(|| unknown_key(key, value, "the file", FILE_KEYS));
    }

    let mut services = entries(root.get("services")?);
    let in_service = services.find_map(|(name, service)| service_refusal(name, service));
    in_service.or_else(|| {
        let mut sections = SECTIONS.into_iter();
        sections.find_map(|(section, keys)| section_refusal(root, section, keys))
    })
}

/// The name of the first service of Flink, if all services stand at the top level of the file.
pub(super) fn top_level_flink_service(root: Part<'_>) -> Option<Span> {
    let services = || entries(root).filter(|(key, _)| !is_allowed(*key, FILE_KEYS));
    let is_of_flink = |service: Part<'_>| {
        let mut origins = ["image", "build"]
            .into_iter()
            .filter_map(|key| service.get(key)?.text());
        origins.any(|origin| origin.contains("flink"))
    };

    let (name, _) = services().find(|(_, service)| is_of_flink(*service))?;
    let has_only_services =
        services().all(|(_, part)| is_service(part) || part.get("extends").is_some());
    (has_only_services && root.get("services").is_none()).then(|| name.span())
}

fn service_refusal(name: Part<'_>, service: Part<'_>) -> Option<(Refusal, Span)> {
    let service_name = name.text()?;
    if let Some((key, value)) = unknown_entry(service, SERVICE_KEYS) {
        if SECTIONS.iter().any(|(section, _)| *section == service_name) {
            let refusal = Refusal::UnknownKey {
                key: service_name.to_owned(),
                parent: "`services`".to_owned(),
                help: "move it to the beginning of the line".to_owned(),
            };
            return Some((refusal, name.span()));
        }
        let parent = format!("the service {service_name}");
        return Some(unknown_key(key, value, &parent, SERVICE_KEYS));
    }

    let in_map = SERVICE_MAPS.into_iter().find_map(|(path, keys)| {
        let (key, value) = unknown_entry(service.at(path)?, keys)?;
        Some(unknown_key(
            key,
            value,
            &format!("`{}`", path.last()?),
            keys,
        ))
    });
    let in_dependencies = || {
        let mut dependencies = entries(service.get("depends_on")?);
        let (name, _) = dependencies.find(|(_, value)| is_scalar(*value))?;
        Some(wrong_type(name, "a map with `condition`"))
    };
    in_map
        .or_else(in_dependencies)
        .or_else(|| map_as_variable(service))
        .or_else(|| map_as_pair(service))
        .or_else(|| {
            entries(service).find_map(|(key, value)| {
                let key_text = key.text()?;
                let is_wrong = LISTS.contains(&key_text)
                    && (is_scalar(value) || is_plain_map(value))
                    || COLLECTIONS.contains(&key_text) && is_scalar(value);
                is_wrong.then(|| wrong_type(key, "a list"))
            })
        })
        .or_else(|| value_refusal(service))
}

/// The first `- NAME: value` in the list of `environment`. CF018 reports it for `FLINK_PROPERTIES`.
pub(super) fn map_as_variable(service: Part<'_>) -> Option<(Refusal, Span)> {
    let items = service.get("environment")?.items().take(MOST_ENTRIES);
    let key = items
        .filter_map(first_key)
        .find(|key| key.text().is_some_and(|name| !name.starts_with(PROPERTIES)))?;
    let name = key.text()?.split('=').next()?;
    let is_option = name.contains('.');
    Some((Refusal::MapAsVariable { is_option }, key.span()))
}

/// The first `- 8081: 8081` in `ports`, or `- ./conf: /opt/flink/conf` in `volumes`.
fn map_as_pair(service: Part<'_>) -> Option<(Refusal, Span)> {
    const LONG_FORM_KEYS: &str = "app_protocol bind consistency host_ip image mode name protocol \
        published read_only source target tmpfs type volume";

    ["ports", "volumes"].into_iter().find_map(|list| {
        let items = service.get(list)?.items().take(MOST_ENTRIES);
        let single_pairs = items.filter(|item| item.pairs().nth(1).is_none());
        let mut keys = single_pairs.filter_map(first_key);
        let key = keys.find(|key| !is_allowed(*key, LONG_FORM_KEYS))?;
        Some((Refusal::MapAsPair { list }, key.span()))
    })
}

/// The first key of a list's item that is a map. `None` for `- {name}`, which belongs to a template.
fn first_key(item: Part<'_>) -> Option<Part<'_>> {
    let (key, value) = item.pairs().next()?;
    let has_braces = item.span().start < key.span().start;
    (!has_braces || !value.is_null()).then_some(key)
}

/// Checks `networks` or `volumes` at the top of the file. `keys` are those of their entries.
fn section_refusal(root: Part<'_>, name: &str, keys: &str) -> Option<(Refusal, Span)> {
    let (section_key, section) = entries(root).find(|(key, _)| key.text() == Some(name))?;
    if is_scalar(section) || section.items().next().is_some() {
        return Some(wrong_type(section_key, "a map"));
    }

    entries(section).find_map(|(entry_name, entry)| {
        if is_service(entry) {
            return Some(unknown_key(entry_name, entry, &format!("`{name}`"), ""));
        }
        let (key, value) = unknown_entry(entry, keys)?;
        let parent = format!("the {} {}", name.trim_end_matches('s'), entry_name.text()?);
        Some(unknown_key(key, value, &parent, keys))
    })
}

fn entries(map: Part<'_>) -> impl Iterator<Item = (Part<'_>, Part<'_>)> {
    map.pairs().take(MOST_ENTRIES)
}

/// The first entry of a map whose key is neither one of `keys` nor an extension.
fn unknown_entry<'a>(map: Part<'a>, keys: &str) -> Option<(Part<'a>, Part<'a>)> {
    entries(map).find(|(key, _)| !is_allowed(*key, keys))
}

fn is_allowed(key: Part<'_>, keys: &str) -> bool {
    let key = key.text().unwrap_or("");
    key.starts_with("x-") || key == "<<" || keys.split(' ').any(|known| known == key)
}

fn unknown_key(key: Part<'_>, value: Part<'_>, parent: &str, keys: &str) -> (Refusal, Span) {
    let key_text = key.text().unwrap_or("");
    let old_key = OLD_KEYS
        .iter()
        .find(|(old, _)| *old == key_text && keys == SERVICE_KEYS);
    let help = if is_service(value) {
        "move this service below `services`, as far indented as the other services".to_owned()
    } else if let Some((_, new)) = old_key {
        format!("write {new} instead, for each service that has this key")
    } else if let Some(meant) =
        similar_key(key_text, keys).or_else(|| name_in_compose(key_text, keys))
    {
        format!("write `{meant}`")
    } else {
        "correct its indentation, or delete it".to_owned()
    };

    let refusal = Refusal::UnknownKey {
        key: key_text.to_owned(),
        parent: parent.to_owned(),
        help,
    };
    (refusal, key.span())
}

fn wrong_type(key: Part<'_>, expected: &'static str) -> (Refusal, Span) {
    let refusal = Refusal::WrongType {
        key: key.text().unwrap_or("").to_owned(),
        expected,
    };
    (refusal, key.span())
}

fn similar_key<'a>(key: &str, keys: &'a str) -> Option<&'a str> {
    let long_keys = keys.split(' ').filter(|known| known.len() > 4);
    let near = long_keys.filter(|known| known.len().abs_diff(key.len()) <= 2);
    let distances = near.map(|known| (osa_distance(known, key), known));
    let (distance, nearest) = distances.min()?;
    (distance <= 2).then_some(nearest)
}

/// What Docker Compose calls a key of Kubernetes.
fn name_in_compose<'a>(key: &str, keys: &'a str) -> Option<&'a str> {
    let name = match key {
        "cpu" => "cpus",
        "requests" => "reservations",
        _ => return None,
    };
    keys.split(' ').find(|known| *known == name)
}

fn is_service(part: Part<'_>) -> bool {
    part.get("image").is_some() || part.get("build").is_some()
}

/// False for `{{ ports }}` in a template, and for `!reset {}`.
fn is_plain_map(part: Part<'_>) -> bool {
    part.pairs().next().is_some()
}
