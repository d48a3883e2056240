//! Finds a health check that needs a command which ZooKeeper refuses by default.
//! `tests/live/claims.rs` checks the answers of a real server.

use super::compose_file::pairs;
use super::container_fault::{ContainerFault, FaultKind};
use super::health_check::{first_dependents, test_words};
use super::image::minor_release;
use super::image_fault::NeighbourFault;
use super::mounted_volume::service_volume;
use super::process_variables::read_variables;
use super::template::contains_any;
use super::workload::list;
use crate::config::yaml::document::Part;

/// `root` is a compose file, and `pulled` are its services that use their images as they are.
pub(super) fn refused_ruok(root: Part<'_>, pulled: &[Part<'_>]) -> Vec<ContainerFault> {
    let dependents = first_dependents(root);
    let is_pulled = |service: Part<'_>| pulled.iter().any(|other| other.span() == service.span());

    let checks = pairs(root, "services")
        .filter(|(name, service)| dependents.contains_key(name) && is_pulled(*service))
        .filter(|(_, service)| has_default_commands(*service))
        .filter_map(|(_, service)| service.get("healthcheck"))
        .filter(|check| needs_imok(*check));

    let kind = FaultKind::FailingNeighbour(NeighbourFault::RefusedRuok);
    checks
        .filter_map(|check| Some(ContainerFault::new(kind.clone(), check.get("test")?.span())))
        .collect()
}

/// True for `echo ruok | nc localhost 2181 | grep imok`. Without `grep`, any answer passes.
fn needs_imok(check: Part<'_>) -> bool {
    // Without a shell, Docker only runs `echo`.
    let words = test_words(check).unwrap_or_default();
    let line = match &words[..] {
        [shell, flag, line] if shell.ends_with("sh") && flag == "-c" => line,
        _ => return false,
    };
    let command = line.trim_end().trim_end_matches("|| exit 1");
    let last_step = command.rsplit('|').next().unwrap_or("");

    check.get("disable").is_none()
        && contains_any(command, &["echo ruok", "echo 'ruok'", "echo \"ruok\""])
        && !contains_any(command, &["||", ";", "!", " -v"])
        && last_step.trim_start().starts_with("grep ")
        && last_step.contains("imok")
}

/// True for a ZooKeeper that allows only `srvr`.
fn has_default_commands(service: Part<'_>) -> bool {
    let may_set_list = read_variables(service.get("environment"))
        .iter()
        .any(|variable| {
            // A variable without a value comes from the shell.
            let value = variable.value.unwrap_or("$");
            let text = format!("{}={value}", variable.name).to_ascii_lowercase();
            let has_flags = contains_any(variable.name, &["EXTRA", "FLAGS", "OPT"]);
            text.contains("4lw") || has_flags && value.contains('$')
        });
    let may_mount_options = list(service, "volumes").any(|volume| {
        service_volume(volume).is_none_or(|volume| contains_any(&volume.path, &["conf", "/etc/"]))
    });
    let has_own_start = ["command", "configs", "entrypoint", "env_file"]
        .iter()
        .any(|key| service.get(key).is_some());

    let image = service.get("image").and_then(Part::text);
    image.is_some_and(restricts_commands) && !may_set_list && !may_mount_options && !has_own_start
}

/// ZooKeeper 3.4 allows `ruok`. Confluent 5.4 has Kafka 2.4, which comes with ZooKeeper 3.5.
fn restricts_commands(image: &str) -> bool {
    let name = image.trim_start_matches("docker.io/");
    let (first, tag) = match name.split_once(':').unwrap_or((name, "latest")) {
        ("confluentinc/cp-zookeeper", tag) => ((5, 4), tag),
        ("zookeeper", tag) => ((3, 6), tag),
        _ => return false,
    };

    // `3.9-jre-17` is a release and its variant.
    let release = tag.split('-').next().and_then(minor_release);
    tag == "latest" || release.is_some_and(|release| release >= first)
}
