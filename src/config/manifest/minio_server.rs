//! The service of a compose file that starts MinIO.

use super::called_script::file_name;
use super::compose_file::pairs;
use super::flink_container::service_names;
use super::process_variables::read_variables;
use super::secret_variable::SecretVariable;
use super::service_command::command_line;
use super::template::contains_any;
use super::workload::list;
use crate::config::yaml::document::{Part, documents};

const DEFAULT_PORT: u16 = 9000;

#[derive(Debug)]
pub struct MinioServer {
    /// `None` if a variable sets it.
    pub port: Option<u16>,
    pub may_have_certificate: bool,
    /// The name and the password of the root user, if the file spells both out.
    pub root_login: Option<SecretVariable>,
}

impl MinioServer {
    /// `None` unless exactly one service has this name, and the file shows how it starts MinIO.
    pub fn named(host: &str, compose_text: &str) -> Option<Self> {
        let (_, document) = documents(compose_text).next()?;
        let document = document.ok()?;
        let mut called = pairs(document.root()?, "services").filter(|(name, service)| {
            // `links` and `extra_hosts` of a caller name the host, too.
            let is_caller = ["extra_hosts", "links"].map(|key| service.get(key).is_some());
            *name == host
                || !is_caller.contains(&true)
                    && service_names(name, *service).iter().any(|n| n == host)
        });

        let (_, service) = called.next().filter(|_| called.next().is_none())?;
        Self::read(service)
    }

    fn read(service: Part<'_>) -> Option<Self> {
        const OTHER_SOURCES: [&str; 6] = [
            "build",
            "configs",
            "env_file",
            "extends",
            "secrets",
            "volumes_from",
        ];

        let image = file_name(service.get("image")?.text()?);
        let line = command_line(service);
        let is_shown = image.split([':', '@']).next() == Some("minio")
            && line.split([' ', '"', '\'']).any(|word| word == "server")
            && !line.contains(['$', '{'])
            && OTHER_SOURCES.iter().all(|key| service.get(key).is_none());
        if !is_shown {
            return None;
        }

        let variables = read_variables(service.get("environment"));
        let has_variable = |part: &str| variables.iter().any(|v| v.name.contains(part));
        let literal = |name: &str| {
            let value = variables.iter().rfind(|v| v.name == name)?.value?;
            (!value.is_empty() && !value.contains(['$', '{', '<'])).then(|| value.to_owned())
        };
        let has_own_port = variables.iter().any(|v| v.name == "MINIO_ADDRESS");
        let mut volumes = list(service, "volumes");

        Some(Self {
            port: port_in(&line).filter(|_| !has_own_port && !has_variable("CONFIG")),
            may_have_certificate: contains_any(&line, &["cert", "config-dir", " -C", " -S"])
                || has_variable("CERT")
                || volumes.any(may_bring_certificate),
            root_login: literal("MINIO_ROOT_USER")
                .zip(literal("MINIO_ROOT_PASSWORD"))
                .filter(|_| !has_variable("_FILE"))
                .map(|(user, password)| SecretVariable::new(&user, &password)),
        })
    }
}

/// The port behind `--address`, or else the default.
fn port_in(command: &str) -> Option<u16> {
    let words = command.split([' ', '\n', '=', '"', '\'']);
    let words = words.filter(|word| !word.is_empty());
    let mut from_flag = words.skip_while(|word| word.trim_start_matches('-') != "address");
    if from_flag.next().is_none() {
        return Some(DEFAULT_PORT);
    }

    from_flag.next()?.rsplit(':').next()?.parse().ok()
}

/// MinIO looks for its certificate in `~/.minio/certs`.
fn may_bring_certificate(volume: Part<'_>) -> bool {
    let text = volume.get("target").unwrap_or(volume).text().unwrap_or("$");
    let in_container = text.split_once(':').map_or(text, |(_, rest)| rest);
    contains_any(in_container, &["$", ".minio", "/home", "/root", "cert"])
}
