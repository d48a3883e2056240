//! Jars that add no file system to Flink.

use super::called_script::file_name;
use super::template::contains_any;

/// Parts of the names of jars that contain no file system. Any other jar can bundle one.
pub(super) const PLAIN_JARS: [&str; 10] = [
    "avro",
    "connector",
    "jackson",
    "jdbc",
    "json",
    "kafka-clients",
    "metrics",
    "mysql",
    "parquet",
    "postgresql",
];

/// True for the path of a single jar that contains no file system.
pub(super) fn is_plain_jar(path: &str) -> bool {
    let name = file_name(path);
    name.ends_with(".jar")
        && contains_any(name, &PLAIN_JARS)
        && !contains_any(name, &["hadoop", "hive", "s3", "gcs", "oss"])
}
