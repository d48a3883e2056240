//! The names by which a configuration inside of another file is recognised.

/// The variable whose lines the Docker images add to Flink's file.
pub(super) const PROPERTIES: &str = "FLINK_PROPERTIES";

/// Names of objects, variables and files that contain a configuration of Flink.
pub(super) const NAMES: [&str; 7] = [
    "flinkConfiguration",
    "FlinkDeployment",
    "FlinkBlueGreenDeployment",
    "FlinkCluster",
    PROPERTIES,
    "flink-conf.yaml",
    "config.yaml",
];

/// The files in which a Flink process of a container looks for the format of its log.
pub const LOG_FILES: [&str; 2] = ["log4j-console.properties", "logback-console.xml"];

/// Where the images have the configuration.
const CONFIG_DIRECTORIES: [&str; 2] = ["/opt/flink/conf", "/opt/bitnami/flink/conf"];

/// True if a volume at this path hides the configuration of the image.
pub(super) fn covers_config(path: &str) -> bool {
    let path = path.trim_end_matches('/');
    CONFIG_DIRECTORIES.iter().any(|directory| {
        let is_above = directory.strip_prefix(path);
        let name = path.strip_prefix(directory);
        is_above.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
            || name.is_some_and(|name| ["/flink-conf.yaml", "/config.yaml"].contains(&name))
    })
}
