//! Text to located entries, exactly as Flink's own readers see it.
//!
//! Not here: the options of Flink, which are in `flink`.

pub mod base64;
pub mod decode;
pub(crate) mod docker_hub;
pub mod dockerfile;
pub mod dockerfile_lines;
mod entries;
pub mod hadoop_xml;
pub mod helm;
pub mod ignore_comments;
pub mod jaas;
pub mod java;
pub mod java_properties;
pub mod kubeconfig;
pub mod kustomize;
pub mod legacy;
pub mod manifest;
pub mod masters;
pub mod merge_conflict;
pub mod migrate;
mod mount_text;
pub mod placeholder;
mod run_commands;
pub mod script_addresses;
mod script_commands;
pub mod secrets;
mod shell_variables;
pub mod source;
mod span;
pub mod template_branches;
pub(crate) mod traced_text;
pub mod value;
pub mod yaml;
mod yarn_site;
pub mod zoo_cfg;

pub use entries::{
    Block, Config, Entry, Load, NestedKey, Nesting, Note, NoteKind, Origin, Raw, Reader,
};
pub use source::{Source, Span};
pub use yarn_site::{AttemptsProblem, ResourceManager};

/// Reads decoded text with the given reader.
pub fn read(text: &decode::Decoded, reader: Reader) -> Config {
    let mut config = match reader {
        Reader::Legacy => legacy::read(&text.text),
        Reader::Yaml => yaml::read(text),
    };
    let mut notes = text.notes.clone();
    notes.append(&mut config.notes);
    config.notes = notes;
    config
}
