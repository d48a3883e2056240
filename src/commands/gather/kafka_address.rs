//! Finds jobs whose address of Kafka does not work in the containers of a compose file.

use super::compose_environment::ComposeEnvironment;
use super::containers::{DescribedContainer, read_text, services_of};
use super::files_around::{any_file_around, has_word, is_script, is_yaml};
use super::job_commands::JobCommands;
use super::kafka_call::KafkaCallers;
use super::missing_jars::{given_paths, is_given};
use crate::config::manifest::{JobFault, KafkaMistake, KafkaSetup, contains_any, file_name};
use crate::flink::job_source::without_comments;
use crate::io::Bounds;
use std::cell::LazyCell;
use std::path::Path;

/// `jobs` are the text of each job, with its name below `root`. `services` are those with Flink.
pub(super) fn unreached_kafka(
    jobs: impl Iterator<Item = (String, String)>,
    services: &[&DescribedContainer],
    root: &Path,
    bounds: &Bounds,
) -> Option<JobFault> {
    let compose_file = &services.first()?.path;
    let compose_text = read_text(compose_file)?;
    let environment = ComposeEnvironment::of(compose_file, root);
    let setup = KafkaSetup::read(&compose_text, &|text| environment.resolve_variables(text));
    if setup.brokers.is_empty() || !services.iter().all(|service| service.has_own_localhost) {
        return None;
    }

    let all = services_of(compose_file, bounds);
    let callers = KafkaCallers {
        setup: &setup,
        services,
        host_names: all.iter().flat_map(|service| &service.host_names).collect(),
        environment: &environment,
    };
    let given: Vec<_> = services
        .iter()
        .flat_map(|service| given_paths(service))
        .collect();
    let commands = LazyCell::new(|| JobCommands::around(compose_file, bounds));
    let is_alone = LazyCell::new(|| shows_all_addresses(compose_file, &compose_text, bounds));

    let is_certain = |mistake: &KafkaMistake, job_file: &str| {
        let is_submitted = || commands.is_submitted_in_container(file_name(job_file));
        match mistake {
            KafkaMistake::ListenerForHost { .. } => true,
            // Any other job can be meant for the developer's machine.
            KafkaMistake::Localhost => is_submitted() && *is_alone,
            KafkaMistake::UnknownHost
            | KafkaMistake::ClosedPort
            | KafkaMistake::OtherNetwork { .. } => {
                let is_in_container =
                    !is_for_other_site(job_file) && is_given(&root.join(job_file), &given);
                (is_in_container || is_submitted()) && *is_alone
            }
        }
    };

    let mut failing = jobs.filter_map(|(job_file, text)| {
        let calls = callers.failing_calls(&without_comments(&text));
        let call = calls
            .into_iter()
            .find(|call| is_certain(&call.mistake, &job_file))?;
        Some((job_file, call))
    });
    let (job_file, call) = failing.next()?;
    let others = failing
        .filter(|(_, other)| other.address == call.address && other.variable == call.variable);

    Some(JobFault::UnreachedKafka {
        other_files: others.map(|(name, _)| name).collect(),
        job_file,
        address: call.address,
        variable: call.variable,
        mistake: call.mistake,
        working: call.working,
    })
}

fn is_for_other_site(job_file: &str) -> bool {
    job_file
        .split(['/', '.', '-', '_'])
        .any(|word| ["prod", "production", "staging"].contains(&word))
}

/// False if another file can bring a broker or a host name, or a command can change or forward an address.
fn shows_all_addresses(compose_file: &Path, compose_text: &str, bounds: &Bounds) -> bool {
    const OPEN_KEYS: [&str; 6] = [
        "dns:",
        "extends:",
        "external:",
        "external_links:",
        "include:",
        "network_mode:",
    ];

    let changes_address = |text: &str| {
        text.lines().any(|line| {
            contains_any(line, &["socat ", "network connect"])
                || has_word(line, "sed") && contains_any(line, &["localhost", "kafka", "909"])
        })
    };
    let is_other = |path: &Path| path != compose_file && is_yaml(path);
    !contains_any(compose_text, &OPEN_KEYS)
        && !changes_address(compose_text)
        && !any_file_around(compose_file, bounds, is_script, changes_address)
        && !any_file_around(compose_file, bounds, is_other, |text| {
            text.contains("services:")
                && contains_any(text, &["ADVERTISED_", "kafka:\n", "redpanda"])
        })
}
