//! The lines of the configuration file that comes with Flink and with its images. People leave them where
//! they are, so such a line says nothing about what its owner wants.

use crate::config::Entry;

/// Options that the image sets, or for which it has a good value.
const SET_BY_IMAGE: [&str; 10] = [
    "blob.server.port",
    "env.java.opts.all",
    "jobmanager.bind-host",
    "jobmanager.rpc.address",
    "jobmanager.rpc.port",
    "query.server.port",
    "rest.address",
    "rest.bind-address",
    "taskmanager.bind-host",
    "taskmanager.host",
];

/// The values that these options have in the distribution and in the images.
const ADDRESSES: [&str; 5] = ["localhost", "0.0.0.0", "6123", "6124", "6125"];

/// The other options with their values, also those of old versions, and two that say "off".
const VALUES: [(&str, &str); 12] = [
    ("high-availability", "none"),
    ("high-availability.type", "none"),
    ("jobmanager.execution.failover-strategy", "region"),
    ("jobmanager.heap.mb", "1024"),
    ("jobmanager.heap.size", "1024m"),
    ("jobmanager.memory.process.size", "1600m"),
    ("parallelism.default", "1"),
    ("rest.port", "8081"),
    ("taskmanager.heap.mb", "1024"),
    ("taskmanager.heap.size", "1024m"),
    ("taskmanager.memory.process.size", "1728m"),
    ("taskmanager.numberOfTaskSlots", "1"),
];

/// True if a container with Flink's image does not miss this line.
pub fn is_supplied_by_image(entry: &Entry) -> bool {
    SET_BY_IMAGE.contains(&entry.key.as_str()) || is_shipped(entry)
}

/// True for a line of Flink's own file.
pub fn is_shipped(entry: &Entry) -> bool {
    let value = entry.text().to_ascii_lowercase();
    let (key, value) = (entry.key.as_str(), value.as_str());
    VALUES.contains(&(key, value))
        || SET_BY_IMAGE.contains(&key) && ADDRESSES.contains(&value)
        || key == "env.java.opts.all" && value.starts_with("--add-exports=")
}
