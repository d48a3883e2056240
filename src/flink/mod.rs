//! What a configuration means to a Flink version: its options, high availability, restarts and
//! storages, and what happens to the cluster after a failure (`scenarios`).
//!
//! Not here: running clusters, which are in `cluster`; rules, which are in `rules`.

pub mod autoscaler;
pub mod catalogue;
pub mod cdc_tables;
pub mod connectors;
pub mod convert;
pub mod election_times;
pub mod ha;
pub mod image_release;
pub mod java;
pub mod job_build;
pub mod job_file;
pub mod job_kafka;
pub(crate) mod job_options;
pub mod job_servers;
pub mod job_slots;
pub mod job_source;
pub mod kafka_tables;
pub mod kubernetes_relative;
pub mod lake_tables;
pub mod login;
pub mod memory;
pub mod message_size;
pub mod options;
pub mod origin;
pub mod other_files;
pub mod package_limits;
pub mod path;
mod pyflink;
pub mod quorum;
pub mod relative;
pub mod removed_classes;
pub mod removed_values;
pub mod restart;
pub mod s3;
pub mod same_value;
pub mod scenarios;
pub mod sensitive;
pub mod settings;
pub mod shipped;
mod sql;
pub mod start_from;
pub mod starts;
pub mod stored_jobs;
pub mod system_properties;
mod table_definitions;
pub mod table_storage;
pub mod target;
pub mod upgrade;
pub mod version;
pub mod which_file;

pub use origin::Setting;
pub use relative::ClusterIdentity;
pub use settings::Settings;
pub use target::Target;
pub use version::Version;
