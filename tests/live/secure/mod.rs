//! Secured clusters: fctl logs in with what Flink is configured with.
//!
//! `tests/run secure` runs all of these tests. CI skips those whose name starts with `every_`.

pub(crate) mod certificates;
mod clusters;
mod flink_config;
pub(crate) mod hadoop;
mod hadoop_operator;
mod hdfs;
mod hdfs_clients;
pub(crate) mod hdfs_servers;
pub(crate) mod kdc;
mod kerberos_errors;
mod rest_errors;
mod secrets;
mod servers;
mod table;
mod tls_errors;
mod watch;
mod yarn;
mod zookeeper_errors;
