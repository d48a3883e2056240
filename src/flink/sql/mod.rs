//! Finds common mistakes and passwords in Flink SQL. This is no complete parser: jobs have
//! placeholders in their statements, and each Flink version has another grammar.
//!
//! Not here: which parts of a file are SQL, which `job_file` decides.

mod faults;
mod iceberg;
mod inserts;
mod known_tables;
mod metadata;
mod partitions;
mod passwords;
mod placeholders;
mod primary_keys;
mod queries;
mod reserved;
mod set_statements;
mod statements;
mod table_faults;
mod table_options;
mod tokens;

pub(super) use faults::syntax_faults;
pub(super) use iceberg::iceberg_faults;
pub(super) use inserts::{insert_beginnings, insert_faults};
pub(super) use partitions::{partition_functions, partition_words};
pub(super) use passwords::public_passwords;
pub(super) use set_statements::set_statements;
pub use statements::QueryText;
pub(super) use statements::{flink_statements, unread_table};
pub(super) use table_faults::table_faults;
pub(super) use tokens::{SqlToken, tokens};
