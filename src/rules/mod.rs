//! The rules, with one file for each. A rule is a static value with a function, listed once below.
//!
//! Not here: how Flink behaves, which is in `flink`.

mod cf001_dropped_line;
mod cf002_tab_after_colon;
mod cf003_duplicate_key;
mod cf004_invalid_yaml;
mod cf005_hash_in_value;
mod cf006_quoted_value;
mod cf007_nested_block;
mod cf008_empty_value;
mod cf009_duplicate_flat_key;
mod cf010_odd_encoding;
mod cf011_unmoved_line;
mod cf012_unresolved_placeholder;
mod cf013_unread_file;
mod cf014_idle_suppression;
mod cf015_hidden_character;
mod cf016_swallowed_key;
mod cf018_unquoted_variable;
mod cf019_unread_values;
mod cf020_open_last_line;
mod cf021_refused_document;
mod cf022_changed_properties;
pub mod cf023_nested_key;
mod characters;
mod cluster_rule;
pub mod clusters;
mod cost;
mod cp001_missing_checkpoint_dir;
mod cp003_single_checkpoint;
mod cp004_shared_job_directory;
mod cp005_refused_checkpoint_dir;
mod cp006_unknown_state_backend;
mod cp007_deleted_checkpoints;
mod cp008_checkpoints_in_memory;
mod cp009_split_directory;
mod cp010_unshared_directory;
mod cp011_unwritable_volume;
mod cp012_unfinished_files;
mod effects;
mod explained;
pub mod file_checks;
mod findings;
mod ha001_inactive_ha_keys;
mod ha002_unknown_ha_mode;
mod ha003_missing_storage_dir;
mod ha004_missing_quorum;
mod ha005_malformed_quorum;
mod ha006_weak_quorum;
mod ha007_local_storage_dir;
mod ha008_malformed_storage_dir;
mod ha009_default_cluster_id;
mod ha010_given_cluster_id;
mod ha011_malformed_cluster_id;
mod ha012_ungranted_session;
mod ha013_hasty_revocation;
mod ha014_random_port;
mod ha015_learned_ensemble;
mod ha016_unnamed_kubernetes_cluster;
mod ha017_lasting_result;
mod ha018_nested_storage_dir;
mod ha020_unfit_upgrade_mode;
mod ha021_standby_without_ha;
mod ha022_malformed_object_name;
mod ha023_short_lease;
mod ha024_chroot_in_quorum;
mod ha025_faulty_zoo_cfg;
mod ha026_counted_restarts;
mod ha027_stateless_upgrade;
mod ha029_lost_with_the_pod;
mod ha030_final_lease_loss;
mod ha031_forgotten_namespace;
mod host_lines;
mod ignored_findings;
mod joined_options;
mod kb001_late_lease;
mod kb002_lost_lease;
mod kb003_operator_error;
mod kb004_shared_cluster_id;
mod kb005_job_runs_twice;
mod kb006_missing_checkpoint_map;
mod kb007_leader_behind_service;
mod kb008_old_application_result;
mod kb009_unlabelled_config_map;
mod kb010_older_checkpoint_restored;
mod kb011_unseen_pointer;
mod keys;
mod ky001_similar_keys;
mod ky001_unknown_key;
mod ky002_deprecated_key;
mod ky003_absent_key;
mod ky004_limits;
mod ky004_named_options;
mod ky004_other_unit;
mod ky004_segment_sizes;
mod ky004_state_backend;
mod ky004_texts;
mod ky004_turned_off;
pub mod ky004_wrong_value;
mod ky005_missing_unit;
mod ky006_clear_text_secret;
mod ky006_example_secrets;
mod ky006_variables;
mod ky007_two_spellings;
mod ky008_image_size;
mod ky008_process;
mod ky008_unfitting_memory;
mod ky009_refused_object_value;
mod ky010_unquoted_object_value;
mod ky011_unset_argument;
mod ky012_unknown_object_field;
mod ky013_missing_object_field;
mod ky014_replaced_option;
mod ky015_refused_jvm_flag;
mod ky016_half_configured_ssl;
mod ky017_closed_java_modules;
mod ky018_refused_session_job;
mod ky019_doubtful_flink_version;
mod ky020_other_namespace;
mod ky021_unread_archive;
mod ky022_reporter_without_factory;
mod ky023_missing_permission;
mod less_costly;
mod live;
mod ma001_loopback_address;
mod ma002_single_master;
mod ma003_malformed_masters;
mod ma004_unread_masters;
mod ma006_missed_rest_port;
mod ma007_published_wildcard;
mod ma008_borrowed_address;
mod ma009_malformed_workers;
mod ma010_no_hosts;
mod ma011_one_host_name;
mod ma012_replaced_address;
mod ma013_misplaced_argument;
mod ma014_localhost_image;
mod ma015_absent_plugin;
mod ma016_small_memory_limit;
mod ma017_idle_container;
mod ma018_missing_service;
mod ma019_closed_probe_port;
mod ma020_refused_compose_file;
mod ma021_removed_api_version;
mod ma022_no_task_manager;
mod ma023_old_connector;
mod ma024_old_job;
mod ma025_missing_jar;
mod ma026_unstartable_job;
mod ma027_failing_dockerfile;
mod ma028_unreached_kafka;
mod ma029_too_few_slots;
mod merged_findings;
mod misread;
pub mod mitigations;
mod nearest;
mod old_files;
mod on_kubernetes;
mod repository_use;
mod rs001_disabled_restart;
mod rs002_implicit_strategy;
mod rs003_no_default_restart;
mod rs004_unused_strategy_keys;
mod rs005_short_fixed_delay;
mod rs006_restart_storm;
mod rs007_idle_failure_rate;
mod rs008_unknown_strategy;
mod rs009_undocumented_none;
mod rs010_restart_without_state;
mod rule;
mod se001_creator_without_login;
mod se002_open_znodes;
mod se004_half_a_login;
mod se005_expiring_login;
mod se006_unshaded_zookeeper_class;
mod se007_tls_without_netty;
mod se008_ignored_server_principal;
mod se009_disabled_cipher;
mod se010_unused_zookeeper_login;
mod se011_published_password;
mod selection;
mod st001_dangling_graph_pointer;
mod st002_dangling_checkpoint_pointer;
mod st003_orphan_files;
mod st004_unknown_cluster_directory;
mod st005_dirty_job_result;
mod st006_storage_in_safe_mode;
mod st007_missing_blob;
mod st008_broken_ha_file;
mod st010_missing_state_file;
mod st011_unreachable_pointer;
mod st012_pointer_outside_storage_dir;
mod st013_broken_job_result;
mod st014_failover_loses_state;
mod st015_another_storage;
mod st016_storage_full;
mod st017_storage_read_only;
mod st018_fatal_upgrade;
mod st019_unknown_upgrade;
mod store;
mod subject;
mod unread_options;
mod weaken;
mod workloads;
mod wrapped_values;
mod xf001_shared_namespace;
mod xf002_split_masters;
mod xf003_unknown_nameservice;
pub mod xf004_missing_plugin;
mod xf005_lost_worker;
mod xf006_ignored_properties;
mod xf007_overwritten_address;
mod xf008_no_log;
mod xf009_missing_address;
mod xf010_loopback_endpoint;
mod xf011_shared_config_maps;
mod xf012_shared_ha_directory;
mod yn001_attempts_cut;
mod yn002_single_attempt;
mod yn003_unforgotten_failures;
mod yn004_attempts_without_ha;
mod yn005_forgetful_resource_manager;
mod yn006_last_attempt;
mod yn007_application_over;
mod yn008_yarn_unclear;
mod yn009_other_master;
mod yn010_costly_connections;
mod yn011_refused_yarn_path;
mod yn012_colliding_port;
mod yn012_job_manager_ports;
mod zk001_quorum_trouble;
mod zk002_cut_session_timeout;
mod zk003_missing_namespace;
mod zk004_no_leader;
mod zk005_split_leadership;
mod zk006_foreign_leader_info;
mod zk007_unreachable_leader;
mod zk008_no_standby;
mod zk009_mixed_layouts;
mod zk010_rewritten_leader_info;
mod zk011_foreign_lock;
mod zk012_oversized_znode;
mod zk013_stale_counter;
mod zk014_undecodable_pointer;
mod zk015_rest_disagreement;
mod zk016_leader_dead;
mod zk017_leader_address;
mod zk018_job_failed;
mod zk019_job_stuck;
mod zk020_job_missing;
mod zk021_state_lost;
mod zk022_job_not_running;
mod zk023_checkpoint_late;
mod zk024_leader_outside_chroot;
mod zk025_taskmanager_silent;
mod zk026_failover_in_progress;
mod zk027_foreign_standby;
mod zk028_dead_standby;
mod zk029_slow_checkpoints;
mod zk030_job_restarts;
mod zk031_locked_rest_api;
mod zookeeper_client;

pub use cluster_rule::{ClusterRule, Evidence, Relevance, Topic};
pub use cost::cost_rank;
pub use effects::{MergeContext, merge_effects};
pub use findings::Findings;
pub use ignored_findings::is_ignored;
pub use live::{LiveFindings, LiveSubject};
pub use merged_findings::merge_same_mistakes;
pub use nearest::nearest;
pub use repository_use::RepositoryUse;
pub use rule::{Check, Rule};
pub use selection::Selection;
pub use store::{StoreSubject, StoredJob, UnseenPointers, Upgrade};
pub use subject::Subject;

use crate::words::usual_word;

/// Every rule, in the order of the ids.
pub static RULES: &[&Rule] = &[
    &cf001_dropped_line::RULE,
    &cf002_tab_after_colon::RULE,
    &cf003_duplicate_key::RULE,
    &cf004_invalid_yaml::RULE,
    &cf005_hash_in_value::RULE,
    &cf006_quoted_value::RULE,
    &cf007_nested_block::RULE,
    &cf008_empty_value::RULE,
    &cf009_duplicate_flat_key::RULE,
    &cf010_odd_encoding::RULE,
    &cf011_unmoved_line::RULE,
    &cf012_unresolved_placeholder::RULE,
    &cf013_unread_file::RULE,
    &cf014_idle_suppression::RULE,
    &cf015_hidden_character::RULE,
    &cf016_swallowed_key::RULE,
    &cf018_unquoted_variable::RULE,
    &cf019_unread_values::RULE,
    &cf020_open_last_line::RULE,
    &cf021_refused_document::RULE,
    &cf022_changed_properties::RULE,
    &cf023_nested_key::RULE,
    &cp001_missing_checkpoint_dir::RULE,
    &cp003_single_checkpoint::RULE,
    &cp004_shared_job_directory::RULE,
    &cp005_refused_checkpoint_dir::RULE,
    &cp006_unknown_state_backend::RULE,
    &cp007_deleted_checkpoints::RULE,
    &cp008_checkpoints_in_memory::RULE,
    &cp009_split_directory::RULE,
    &cp010_unshared_directory::RULE,
    &cp011_unwritable_volume::RULE,
    &cp012_unfinished_files::RULE,
    &ha001_inactive_ha_keys::RULE,
    &ha002_unknown_ha_mode::RULE,
    &ha003_missing_storage_dir::RULE,
    &ha004_missing_quorum::RULE,
    &ha005_malformed_quorum::RULE,
    &ha006_weak_quorum::RULE,
    &ha007_local_storage_dir::RULE,
    &ha008_malformed_storage_dir::RULE,
    &ha009_default_cluster_id::RULE,
    &ha010_given_cluster_id::RULE,
    &ha011_malformed_cluster_id::RULE,
    &ha012_ungranted_session::RULE,
    &ha013_hasty_revocation::RULE,
    &ha014_random_port::RULE,
    &ha015_learned_ensemble::RULE,
    &ha016_unnamed_kubernetes_cluster::RULE,
    &ha017_lasting_result::RULE,
    &ha018_nested_storage_dir::RULE,
    &ha020_unfit_upgrade_mode::RULE,
    &ha021_standby_without_ha::RULE,
    &ha022_malformed_object_name::RULE,
    &ha023_short_lease::RULE,
    &ha024_chroot_in_quorum::RULE,
    &ha025_faulty_zoo_cfg::RULE,
    &ha026_counted_restarts::RULE,
    &ha027_stateless_upgrade::RULE,
    &ha029_lost_with_the_pod::RULE,
    &ha030_final_lease_loss::RULE,
    &ha031_forgotten_namespace::RULE,
    &kb001_late_lease::RULE,
    &kb002_lost_lease::RULE,
    &kb003_operator_error::RULE,
    &kb004_shared_cluster_id::RULE,
    &kb005_job_runs_twice::RULE,
    &kb006_missing_checkpoint_map::RULE,
    &kb007_leader_behind_service::RULE,
    &kb008_old_application_result::RULE,
    &kb009_unlabelled_config_map::RULE,
    &kb010_older_checkpoint_restored::RULE,
    &kb011_unseen_pointer::RULE,
    &ky001_unknown_key::RULE,
    &ky002_deprecated_key::RULE,
    &ky003_absent_key::RULE,
    &ky004_wrong_value::RULE,
    &ky005_missing_unit::RULE,
    &ky006_clear_text_secret::RULE,
    &ky007_two_spellings::RULE,
    &ky008_unfitting_memory::RULE,
    &ky009_refused_object_value::RULE,
    &ky010_unquoted_object_value::RULE,
    &ky011_unset_argument::RULE,
    &ky012_unknown_object_field::RULE,
    &ky013_missing_object_field::RULE,
    &ky014_replaced_option::RULE,
    &ky015_refused_jvm_flag::RULE,
    &ky016_half_configured_ssl::RULE,
    &ky017_closed_java_modules::RULE,
    &ky018_refused_session_job::RULE,
    &ky019_doubtful_flink_version::RULE,
    &ky020_other_namespace::RULE,
    &ky021_unread_archive::RULE,
    &ky022_reporter_without_factory::RULE,
    &ky023_missing_permission::RULE,
    &ma001_loopback_address::RULE,
    &ma002_single_master::RULE,
    &ma003_malformed_masters::RULE,
    &ma004_unread_masters::RULE,
    &ma006_missed_rest_port::RULE,
    &ma007_published_wildcard::RULE,
    &ma008_borrowed_address::RULE,
    &ma009_malformed_workers::RULE,
    &ma010_no_hosts::RULE,
    &ma011_one_host_name::RULE,
    &ma012_replaced_address::RULE,
    &ma013_misplaced_argument::RULE,
    &ma014_localhost_image::RULE,
    &ma015_absent_plugin::RULE,
    &ma016_small_memory_limit::RULE,
    &ma017_idle_container::RULE,
    &ma018_missing_service::RULE,
    &ma019_closed_probe_port::RULE,
    &ma020_refused_compose_file::RULE,
    &ma021_removed_api_version::RULE,
    &ma022_no_task_manager::RULE,
    &ma023_old_connector::RULE,
    &ma024_old_job::RULE,
    &ma025_missing_jar::RULE,
    &ma026_unstartable_job::RULE,
    &ma027_failing_dockerfile::RULE,
    &ma028_unreached_kafka::RULE,
    &ma029_too_few_slots::RULE,
    &rs001_disabled_restart::RULE,
    &rs002_implicit_strategy::RULE,
    &rs003_no_default_restart::RULE,
    &rs004_unused_strategy_keys::RULE,
    &rs005_short_fixed_delay::RULE,
    &rs006_restart_storm::RULE,
    &rs007_idle_failure_rate::RULE,
    &rs008_unknown_strategy::RULE,
    &rs009_undocumented_none::RULE,
    &rs010_restart_without_state::RULE,
    &se001_creator_without_login::RULE,
    &se002_open_znodes::RULE,
    &se004_half_a_login::RULE,
    &se005_expiring_login::RULE,
    &se006_unshaded_zookeeper_class::RULE,
    &se007_tls_without_netty::RULE,
    &se008_ignored_server_principal::RULE,
    &se009_disabled_cipher::RULE,
    &se010_unused_zookeeper_login::RULE,
    &se011_published_password::RULE,
    &st001_dangling_graph_pointer::RULE,
    &st002_dangling_checkpoint_pointer::RULE,
    &st003_orphan_files::RULE,
    &st004_unknown_cluster_directory::RULE,
    &st005_dirty_job_result::RULE,
    &st006_storage_in_safe_mode::RULE,
    &st007_missing_blob::RULE,
    &st008_broken_ha_file::RULE,
    &st010_missing_state_file::RULE,
    &st011_unreachable_pointer::RULE,
    &st012_pointer_outside_storage_dir::RULE,
    &st013_broken_job_result::RULE,
    &st014_failover_loses_state::RULE,
    &st015_another_storage::RULE,
    &st016_storage_full::RULE,
    &st017_storage_read_only::RULE,
    &st018_fatal_upgrade::RULE,
    &st019_unknown_upgrade::RULE,
    &xf001_shared_namespace::RULE,
    &xf002_split_masters::RULE,
    &xf003_unknown_nameservice::RULE,
    &xf004_missing_plugin::RULE,
    &xf005_lost_worker::RULE,
    &xf006_ignored_properties::RULE,
    &xf007_overwritten_address::RULE,
    &xf008_no_log::RULE,
    &xf009_missing_address::RULE,
    &xf010_loopback_endpoint::RULE,
    &xf011_shared_config_maps::RULE,
    &xf012_shared_ha_directory::RULE,
    &yn001_attempts_cut::RULE,
    &yn002_single_attempt::RULE,
    &yn003_unforgotten_failures::RULE,
    &yn004_attempts_without_ha::RULE,
    &yn005_forgetful_resource_manager::RULE,
    &yn006_last_attempt::RULE,
    &yn007_application_over::RULE,
    &yn008_yarn_unclear::RULE,
    &yn009_other_master::RULE,
    &yn010_costly_connections::RULE,
    &yn011_refused_yarn_path::RULE,
    &yn012_colliding_port::RULE,
    &zk001_quorum_trouble::RULE,
    &zk002_cut_session_timeout::RULE,
    &zk003_missing_namespace::RULE,
    &zk004_no_leader::RULE,
    &zk005_split_leadership::RULE,
    &zk006_foreign_leader_info::RULE,
    &zk007_unreachable_leader::RULE,
    &zk008_no_standby::RULE,
    &zk009_mixed_layouts::RULE,
    &zk010_rewritten_leader_info::RULE,
    &zk011_foreign_lock::RULE,
    &zk012_oversized_znode::RULE,
    &zk013_stale_counter::RULE,
    &zk014_undecodable_pointer::RULE,
    &zk015_rest_disagreement::RULE,
    &zk016_leader_dead::RULE,
    &zk017_leader_address::RULE,
    &zk018_job_failed::RULE,
    &zk019_job_stuck::RULE,
    &zk020_job_missing::RULE,
    &zk021_state_lost::RULE,
    &zk022_job_not_running::RULE,
    &zk023_checkpoint_late::RULE,
    &zk024_leader_outside_chroot::RULE,
    &zk025_taskmanager_silent::RULE,
    &zk026_failover_in_progress::RULE,
    &zk027_foreign_standby::RULE,
    &zk028_dead_standby::RULE,
    &zk029_slow_checkpoints::RULE,
    &zk030_job_restarts::RULE,
    &zk031_locked_rest_api::RULE,
];

/// The rule with this id or name.
pub fn find(text: &str) -> Option<&'static Rule> {
    let word = usual_word(text);
    RULES
        .iter()
        .copied()
        .find(|rule| rule.id.eq_ignore_ascii_case(&word) || rule.name == word)
}
