//! Says how the options of a file can reach a container, so that Flink still starts.

use super::containers::{DescribedContainer, ImageOrigin, MountedFile, config_names, read_text};
use crate::config::manifest::contains_any;
use crate::config::masters::is_loopback;
use crate::config::{Config, Entry};
use crate::flink::options::recovery_directories;
use crate::flink::path::Path;
use crate::flink::target::Deployment;
use crate::flink::{Version, java, memory};
use crate::rules::xf004_missing_plugin::plugins_for;

/// "mount it at `/opt/flink/conf/config.yaml`"
pub(super) fn how_to_use_text(
    container: &DescribedContainer,
    name: &str,
    config: &Config,
    version: Version,
) -> String {
    mount_or_variable_text(container, name, config, version)
        + &preparations_text(container, config, version)
}

/// What else must change before the container gets these options, as the end of the help.
fn preparations_text(container: &DescribedContainer, config: &Config, version: Version) -> String {
    wrong_hosts_text(container, config)
        + wrong_address_text(container, config, version)
        + &rest_port_text(container, config).unwrap_or_default()
        + &plugin_text(container, config, version).unwrap_or_default()
}

/// "; leave out `rest.port`, which ...". `None` unless the compose file relies on the default port.
fn rest_port_text(container: &DescribedContainer, config: &Config) -> Option<String> {
    let entry = config
        .get("rest.bind-port")
        .or_else(|| config.get("rest.port"))?;
    // Flink takes the first free port of a range.
    let port: u16 = entry.text().split(['-', ',']).next()?.trim().parse().ok()?;

    let compose_file = read_text(&container.path)?;
    let needs_default = container.starts_job_manager()
        && compose_file.contains(":8081")
        && !compose_file.contains(&entry.key);
    (needs_default && port != 8081).then(|| {
        format!(
            "; leave out `{}`, which moves the web UI away from port 8081",
            entry.key
        )
    })
}

/// "; s3:// also needs the plugin flink-s3-fs-hadoop". `None` if the files of the container name or mount one.
fn plugin_text(
    container: &DescribedContainer,
    config: &Config,
    version: Version,
) -> Option<String> {
    recovery_directories(config, version).find_map(|entry| {
        let scheme = Path::parse(&entry.text()).ok()?.scheme?;
        let plugins = plugins_for(&scheme, version)?;

        let files = container.dockerfile.iter().chain([&container.path]);
        let is_named = files
            .filter_map(|file| read_text(file))
            .any(|text| contains_any(&text, plugins) || text.contains(":/opt/flink/plugins"));
        (!is_named).then(|| format!("; {scheme}:// also needs the plugin {}", plugins[0]))
    })
}

/// "; first remove `rest.address`: the host is wrong for these containers", or nothing.
fn wrong_hosts_text(container: &DescribedContainer, config: &Config) -> String {
    const OWN_HOST: &str = "taskmanager.host";

    let Some(compose_file) = read_text(&container.path).filter(|_| !container.service.is_empty())
    else {
        return String::new();
    };
    let is_wrong = |entry: &&Entry| {
        let host = entry.text().trim().to_owned();
        if is_loopback(&host) || container.starts_job_manager() && host == container.service {
            return entry.key == OWN_HOST && container.has_own_localhost;
        }
        let is_plain_name = host
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "-_".contains(c));
        is_plain_name && !compose_file.contains(&host)
    };

    let entries = [OWN_HOST, "rest.address"]
        .into_iter()
        .filter_map(|key| config.get(key));
    let keys: Vec<&str> = entries
        .filter(is_wrong)
        .map(|entry| entry.key.as_str())
        .collect();
    if keys.is_empty() {
        return String::new();
    }
    format!(
        "; first remove `{}`: the host is wrong for these containers",
        keys.join("` and `")
    )
}

/// The start script replaces the JobManager's address in a file, but keeps one in `FLINK_PROPERTIES`.
fn wrong_address_text(
    container: &DescribedContainer,
    config: &Config,
    version: Version,
) -> &'static str {
    let is_wrong = config.get("jobmanager.rpc.address").is_some_and(|entry| {
        let host = entry.text().trim().to_owned();
        // The compose file can give the service a fixed IP address.
        let is_name = !host.contains('$') && !host.starts_with(char::is_numeric);
        is_loopback(&host) || is_name && !container.host_names.contains(&host)
    });
    let goes_into_variable = use_variable_text(container, config, version).is_some();

    if is_wrong
        && goes_into_variable
        && container.starts_job_manager()
        && container.has_own_localhost
    {
        "; leave out its `jobmanager.rpc.address`, which does not name the JobManager's service"
    } else {
        ""
    }
}

fn mount_or_variable_text(
    container: &DescribedContainer,
    name: &str,
    config: &Config,
    version: Version,
) -> String {
    if let Some(advice) = use_variable_text(container, config, version) {
        return advice;
    }

    // A Dockerfile without a compose file cannot mount anything.
    let (verb, preposition) = if container.service.is_empty() {
        ("copy", "to")
    } else {
        ("mount", "at")
    };
    if config_names(version).contains(&name) {
        return format!("{verb} it {preposition} `/opt/flink/conf/{name}`");
    }
    let read_name = config_names(version)[0];
    format!(
        "write its options into a `{read_name}`, which Flink {version} reads, and {verb} that {preposition} `/opt/flink/conf/{read_name}`"
    )
}

/// "write the options into a `config.yaml` ...", for a file with a name that this version does not read.
pub(super) fn how_to_rename_text(
    container: &DescribedContainer,
    file: &MountedFile,
    config: &Config,
    version: Version,
) -> String {
    rename_or_variable_text(container, file, config, version)
        + &preparations_text(container, config, version)
}

fn rename_or_variable_text(
    container: &DescribedContainer,
    file: &MountedFile,
    config: &Config,
    version: Version,
) -> String {
    let read_name = config_names(version)[0];
    if let Some(use_variable) = use_variable_text(container, config, version) {
        // The container can need the other files of a mounted directory.
        return if file.is_in_mounted_directory() {
            format!(
                "copy the `{read_name}` of the image into this directory, and move the options that you need into it"
            )
        } else {
            format!("{use_variable}; do not give the file to the container")
        };
    }

    let (directory, _) = file.path.rsplit_once('/').unwrap_or_default();
    let command = if version >= Version::V2_0 {
        " (`fctl config migrate` does that)"
    } else {
        ""
    };
    format!(
        "write the options into a `{read_name}`{command}, and give it to the container as `{directory}/{read_name}`"
    )
}

/// "set its options in `FLINK_PROPERTIES`, because ...". `None` if the file can replace that of the image.
fn use_variable_text(
    container: &DescribedContainer,
    config: &Config,
    version: Version,
) -> Option<String> {
    let has_size = |process: &str| {
        let mut keys = config.entries.iter().map(|entry| &entry.key);
        let totals = [".process.size", ".flink.size", ".heap."];
        keys.any(|key| key.starts_with(process) && contains_any(key, &totals))
    };
    let has_sizes = has_size("jobmanager") && has_size("taskmanager");
    let sizes_fit = memory::job_manager(config, version, Deployment::Standalone).is_ok()
        && memory::task_manager(config, version, Deployment::Standalone).is_ok();

    let needs_flags = container.image.as_ref().and_then(java::of_image) >= Some(17);
    let mut values = config.entries.iter().map(Entry::text);
    let has_flags = values.any(|value| value.contains("--add-opens"));

    let reason = if !has_sizes && container.origin != ImageOrigin::StatefunMaster {
        "because the file lacks a memory size that Flink needs to start"
    } else if has_sizes && !sizes_fit {
        "without the memory sizes, with which Flink does not start"
    } else if needs_flags && !has_flags {
        "because the file lacks the image's `--add-opens` flags for Java"
    } else {
        return None;
    };
    let condition = if may_skip_start_script(container) {
        "; that variable only has an effect if the container's entry point calls `/docker-entrypoint.sh`"
    } else {
        ""
    };
    Some(format!(
        "set its options in `FLINK_PROPERTIES`, {reason}{condition}"
    ))
}

/// True if the service or its Dockerfile has an entry point that does not name the image's start
/// script.
fn may_skip_start_script(container: &DescribedContainer) -> bool {
    let variables = &container.variables;
    let of_image = container
        .built_image
        .as_ref()
        .and_then(|image| image.entrypoint.as_ref());
    variables
        .entrypoint
        .as_ref()
        .or(of_image)
        .is_some_and(|entrypoint| {
            let mut words = variables.command.iter().chain([entrypoint]);
            !words.any(|word| word.contains("docker-entrypoint"))
        })
}
