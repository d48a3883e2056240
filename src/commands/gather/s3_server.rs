//! Finds services of a compose file that lack an option for MinIO, or have a wrong one.

use super::containers::{DescribedContainer, read_text};
use super::merged_compose::may_get_more_services;
use crate::config::manifest::{
    ContainerFault, DIRECTORY_OPTIONS, DerivedImage, FaultKind, HA_DIRECTORY, MinioServer, S3Fault,
    contains_any,
};
use crate::config::placeholder::has_placeholder;
use crate::config::yaml::document::{Part, documents};
use crate::config::{Config, Entry, Span};
use crate::flink::s3::{endpoint_host, plain_bucket};
use crate::io::Bounds;

/// Texts with which a compose file or a Dockerfile can give Hadoop options that fctl does not read.
const OTHER_SOURCES: [&str; 5] = [
    "/etc/hadoop",
    "core-site",
    "hadoop_conf",
    "extends:",
    "include:",
];

/// Texts with which they can name the server.
const ENDPOINT_TEXTS: [&str; 3] = ["s3.endpoint", "s3a.endpoint", "aws_endpoint_url"];

/// Texts with which they can turn path-style access on, or give a bucket a host name.
const PATH_STYLE_TEXTS: [&str; 4] = ["s3.path", "s3a.path", "minio_domain", "extra_hosts"];

/// Texts with which they can give Flink keys: options, Java's properties, and `~/.aws`.
const KEY_TEXTS: [&str; 8] = [
    ".aws",
    "access-key",
    "access.key",
    "accesskey",
    "credential",
    "s3.access_key",
    "secret-key",
    "tool_options",
];

/// What the files of a service say, in lower case and without lines of comments.
struct ServiceTexts {
    /// The compose file and the Dockerfile.
    description: String,
    /// The configuration files that the service gets.
    configuration: String,
    /// True if MinIO only starts with a profile.
    has_optional_minio: bool,
}

/// Reports why the JobManager among the containers cannot use MinIO.
pub(super) fn s3_fault(
    containers: &[&DescribedContainer],
    config: &Config,
    bounds: &Bounds,
) -> Option<ContainerFault> {
    let job_manager = containers.iter().find(|c| c.starts_job_manager())?;
    let (fault, place) = wrong_option(job_manager, config, bounds)
        .or_else(|| missing_option(job_manager, config, bounds))?;

    let is_sure = !place.is_empty() && !may_get_more_services(&job_manager.path, bounds);
    is_sure.then(|| ContainerFault::new(FaultKind::S3(fault), place))
}

/// Compares the options with the service that the endpoint names.
fn wrong_option(
    job_manager: &DescribedContainer,
    config: &Config,
    bounds: &Bounds,
) -> Option<(S3Fault, Span)> {
    // Without an endpoint, the compose file need not be read.
    config.get(ENDPOINT_TEXTS[0])?;
    let compose_text = read_text(&job_manager.path)?;
    // `FLINK_PROPERTIES` can replace the value of a mounted file.
    let literal = |key: &str| {
        let entry = config.get(key)?;
        let value = entry.text().trim().trim_matches(['"', '\'']).to_owned();
        let is_replaced = compose_text.contains(key) && !compose_text.contains(&value);
        (!is_replaced && !value.contains(['$', '{', '<', '@'])).then_some((entry, value))
    };

    let (endpoint, address) = literal(ENDPOINT_TEXTS[0])?;
    let server = MinioServer::named(endpoint_host(&address), &compose_text)?;
    if let (Some(called), Some(right)) = (endpoint_port(&address), server.port)
        && called != right
    {
        return Some((S3Fault::WrongPort { right }, endpoint.value_span));
    }

    let keeps_https = || ServiceTexts::read(job_manager, bounds).is_some_and(|t| !t.names_ssl());
    let uses_https = address.starts_with("https://") || !address.contains("://") && keeps_https();
    if uses_https && !server.may_have_certificate {
        return Some((S3Fault::NeedsHttp, endpoint.value_span));
    }

    let root = server.root_login?;
    let (_, user) = literal("s3.access-key")?;
    let (secret, password) = literal("s3.secret-key")?;
    let option = secret.key.clone();
    (user == root.name && surely_differ(&password, root.value()))
        .then_some((S3Fault::WrongPassword { option }, secret.key_span))
}

/// 9000 for `http://minio:9000/`.
fn endpoint_port(endpoint: &str) -> Option<u16> {
    let (_, port) = endpoint.trim_end_matches('/').rsplit_once(':')?;
    port.parse().ok()
}

/// False if a script can replace one of the passwords, as for `CHANGE_ME`.
fn surely_differ(password: &str, root_password: &str) -> bool {
    let is_placeholder = |text: &str| {
        has_placeholder(text) || text.chars().all(|c| c.is_ascii_uppercase() || c == '_')
    };
    // Flink cuts a value at `#`, which CF005 reports.
    let may_be_cut = root_password.contains('#');

    password != root_password
        && !may_be_cut
        && !is_placeholder(password)
        && !is_placeholder(root_password)
}

/// Finds a directory on S3 for which the JobManager lacks an option.
fn missing_option(
    job_manager: &DescribedContainer,
    config: &Config,
    bounds: &Bounds,
) -> Option<(S3Fault, Span)> {
    let mut keys = DIRECTORY_OPTIONS.into_iter().chain([HA_DIRECTORY]);
    let (entry, bucket) = keys.find_map(|key| {
        let entry = config.get(key)?;
        Some((entry, plain_bucket(&entry.text())?))
    })?;
    let texts = ServiceTexts::read(job_manager, bounds)?;

    let endpoint = ENDPOINT_TEXTS[..2].iter().find_map(|key| config.get(key));
    Some(match endpoint {
        Some(endpoint) => {
            let fault = texts.no_path_style(endpoint, &bucket);
            let fault = fault.or_else(|| texts.no_keys(endpoint, job_manager))?;
            (fault, endpoint.value_span)
        }
        None => (texts.no_endpoint(entry)?, entry.value_span),
    })
}

impl ServiceTexts {
    /// `None` if the service can get options from elsewhere.
    fn read(container: &DescribedContainer, bounds: &Bounds) -> Option<Self> {
        let derived = container.built_image.as_ref().and_then(DerivedImage::of);
        let is_known_image =
            container.has_official_image || derived.is_some_and(DerivedImage::keeps_start_script);
        let shows_options = container.process.as_ref()?.shows_arguments
            && !container.variables.hides_properties
            && container.variables.config_directory.is_none();

        let paths = container.config_files.iter().map(|file| &file.host_path);
        let configuration = joined_text(paths.filter(|path| bounds.contain(path)));
        let mut volumes = container.volumes.iter();
        let has_own_file = !container.config_files.is_empty()
            || volumes.any(|volume| volume.target.starts_with("/opt/flink/conf"));
        if !is_known_image || !shows_options || has_own_file && configuration.is_empty() {
            return None;
        }

        let description = joined_text([&container.path].into_iter().chain(&container.dockerfile));
        let has_other_source = contains_any(&description, &OTHER_SOURCES)
            || contains_any(&configuration, &["hadoop.conf", "hadoopconf"]);
        (!has_other_source).then_some(Self {
            description,
            configuration,
            has_optional_minio: read_text(&container.path)
                .is_some_and(|text| has_optional_minio(&text)),
        })
    }

    /// True if an option can turn HTTPS off, such as `s3.connection.ssl.enabled`.
    fn names_ssl(&self) -> bool {
        let texts = [&self.description, &self.configuration];
        texts
            .iter()
            .any(|text| contains_any(text, &["ssl.enabled", "ssl-enabled"]))
    }

    fn no_endpoint(&self, directory: &Entry) -> Option<S3Fault> {
        let uses_minio = contains_any(&self.description, &["minio/minio", "/minio:", "minioadmin"])
            && !self.has_optional_minio
            || self.configuration.contains("minioadmin");
        let names_server = contains_any(&self.description, &ENDPOINT_TEXTS)
            || self.configuration.contains("endpoint");
        (uses_minio && !names_server).then(|| S3Fault::NoEndpoint {
            option: directory.key.clone(),
        })
    }

    fn no_path_style(&self, endpoint: &Entry, bucket: &str) -> Option<S3Fault> {
        let address = endpoint.text();
        let server = endpoint_host(&address);
        let host = format!("{bucket}.{server}");

        let is_service = server.contains("minio") && !server.contains(['.', '$']);
        let is_reached = contains_any(&self.description, &PATH_STYLE_TEXTS)
            || self.description.contains(&format!(".{server}"))
            || self.configuration.contains("style");
        (is_service && !is_reached).then_some(S3Fault::NoPathStyle { host })
    }

    fn no_keys(&self, endpoint: &Entry, job_manager: &DescribedContainer) -> Option<S3Fault> {
        let compose_text = read_text(&job_manager.path)?;
        MinioServer::named(endpoint_host(&endpoint.text()), &compose_text)?;

        let dockerfile = joined_text(job_manager.dockerfile.iter());
        let may_have_keys = job_manager.variables.may_have_aws_keys
            || job_manager.process.as_ref()?.is_prepared
            || contains_any(&dockerfile, &["aws_", ">>"])
            || contains_any(&self.description, &KEY_TEXTS)
            || contains_any(&self.configuration, &KEY_TEXTS);
        (!may_have_keys).then_some(S3Fault::NoKeys)
    }
}

/// True if a service with an image of MinIO has `profiles`.
fn has_optional_minio(compose_text: &str) -> bool {
    documents(compose_text).any(|(_, document)| {
        let root = document.as_ref().ok().and_then(|document| document.root());
        let services = root.and_then(|root| root.get("services"));
        services
            .into_iter()
            .flat_map(Part::pairs)
            .any(|(_, service)| {
                let image = service.get("image").and_then(Part::text).unwrap_or("");
                image.contains("/minio") && service.get("profiles").is_some()
            })
    })
}

fn joined_text<'a>(paths: impl Iterator<Item = &'a std::path::PathBuf>) -> String {
    let texts: Vec<String> = paths.filter_map(|path| read_text(path)).collect();
    let lines = texts.iter().flat_map(|text| text.lines());
    let code = lines.filter(|line| !line.trim_start().starts_with('#'));
    code.collect::<Vec<_>>().join("\n").to_lowercase()
}
