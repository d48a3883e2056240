//! Flink configurations inside of other files: objects of Kubernetes, values of Helm charts, compose
//! files.
//!
//! Not here: what the objects mean to Flink, which the rules say.

mod allowed_words;
mod alternatives;
mod applied_spec;
mod arguments;
mod build_failure;
mod called_script;
mod chart_template;
mod client_address;
mod closed_port;
mod cluster_faults;
mod collector;
mod compose;
mod compose_file;
mod compose_refusal;
mod compose_schema;
mod compose_variables;
mod config_map_file;
mod config_map_use;
mod configured_container;
mod container_directories;
mod container_fault;
mod container_faults;
mod container_images;
mod container_start;
mod context;
mod derived_image;
mod document_search;
mod embedded_config;
mod empty_lib;
mod entry_point_options;
mod env_file;
mod failure;
mod fields;
mod flink_container;
mod image;
mod is_object;
mod java_agent;
mod job_manager_address;
mod link_processes;
mod link_related;
mod lost_argument;
mod memory_limit;
mod names;
mod nested_keys;
mod object;
mod object_name;
mod option_map;
mod option_text;
mod other_form;
mod other_namespace;
mod patches;
mod permissions;
mod place;
mod placed_text;
mod plain_jars;
mod plugin_jar;
mod pod_container;
mod port_name;
mod probe;
mod process;
mod properties;
mod related;
mod rendered_pods;
mod repeated_variables;
mod search;
mod secret_variable;
mod service;
mod service_command;
mod service_fault;
mod service_link;
mod spec_options;
mod started;
mod submission;
mod template;
mod templated_object;
mod unreached_job_manager;
mod unread_variables;
mod unwritable_directory;
mod workload;
mod workload_fault;
mod workload_fields;
mod workload_refusal;
mod wrong_container;

pub use allowed_words::RefusedWord;
pub use arguments::{Property, PropertyFault, Role};
pub use build_failure::build_failure;
pub use called_script::file_name;
pub use chart_template::{chart_image, has_templated_file, known_options, may_add_plugins};
pub use cluster_faults::rpc_generation;
pub use compose::{ComposeBuild, ComposeService, ComposeVariables, read_services};
pub use config_map_file::turns_on_ha;
pub use container_directories::{DIRECTORY_OPTIONS, path_of_file_uri};
pub use container_fault::{
    BareEffect, ContainerFault, FaultKind, ImageFault, LostArgument, OptionPlace, PluginFault,
    Refusal, ServiceFault,
};
pub use derived_image::DerivedImage;
pub use embedded_config::{EmbeddedConfig, EnvFile, Form, Manifest};
pub use env_file::{EnvFileConfig, ImageVariables, first_secret, read_env_file};
pub use fields::{Correction, UnknownField};
pub use flink_container::HADOOP_CLASSPATH;
pub use image::ImageVersion;
pub use is_object::is_object;
pub use link_related::{OperatorDefaults, link_related};
pub use memory_limit::MemoryLimit;
pub use names::LOG_FILES;
pub use object::{Object, SessionCluster};
pub use other_form::OtherForm;
pub use patches::Patches;
pub use permissions::{AccessRules, FOR_HA, FOR_TASK_MANAGERS, Permission};
pub use placed_text::PlacedText;
pub use plugin_jar::absent_plugins_of_base;
pub use probe::{ClosedPort, ContainerProbe};
pub use process::{ConfigSource, Disk, FlinkProcess, ImageMaker};
pub use properties::remove_comments;
pub use related::{ObjectIndex, RelatedObjects};
pub use rendered_pods::add_rendered_pods;
pub use search::{find, find_in_values};
pub use service_command::OWNER_PROGRAMS;
pub use service_link::add_callers;
pub use started::{OldOperator, StartedProcesses};
pub use submission::{JobClient, SubmitCommand};
pub use templated_object::{add_templated_objects, has_templated_object};
pub use unread_variables::names_of_size;
pub use unwritable_directory::{
    HA_DIRECTORY, LOCAL_DIRECTORIES, first_local_directory, ha_path, is_host_directory,
};
pub use workload_fault::WorkloadFault;

#[cfg(test)]
mod tests;
pub use template::contains_any;
