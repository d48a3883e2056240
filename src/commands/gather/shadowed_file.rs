//! A `config.yaml` that Flink 1.19 and 1.20 ignore, because a `flink-conf.yaml` is beside it.

use super::file_text::FileText;
use super::readers::FileReaders;
use crate::config::{self, Config, Origin, Reader, decode};
use crate::flink::same_value::comparable_values;
use crate::flink::shipped::is_shipped;
use crate::flink::target::{Choice, FileRole};
use crate::flink::{Version, catalogue};

/// Completes the role of a `flink-conf.yaml` that has a `config.yaml` beside it. A container that mounts
/// only the first file does not have the second.
pub(super) fn add_lost_options(
    choice: &mut Choice,
    text: &FileText<'_>,
    config: &Config,
    readers: &FileReaders,
) {
    if let FileRole::Shadows { lost_options } = &mut choice.role
        && !readers.get_only_this_file()
    {
        *lost_options = shadowed_options(text, config, choice.version);
    }
}

/// The options of the `config.yaml` beside a `flink-conf.yaml` that have no effect, although somebody has
/// set them. `config` is the `flink-conf.yaml`.
fn shadowed_options(text: &FileText<'_>, config: &Config, version: Version) -> Vec<String> {
    let Some(shadowed) = read_shadowed(text) else {
        return Vec::new();
    };
    let effective = comparable_values(config, version, Reader::Legacy);

    let mut lost = Vec::new();
    for (key, value) in comparable_values(&shadowed, version, Reader::Yaml) {
        let Some(entry) = shadowed.entries.get(value.entry) else {
            continue;
        };
        // What a container sets would win over both files.
        let changes_nothing = effective.get(&key).is_some_and(|other| {
            let origin = config.entries.get(other.entry).map(|entry| entry.origin);
            other.comparable_text == value.comparable_text || origin == Some(Origin::OtherFile)
        });
        if !changes_nothing && !is_shipped(entry) && catalogue::find_option(&key, version).is_some()
        {
            lost.push(entry.key.clone());
        }
    }
    lost
}

fn read_shadowed(text: &FileText<'_>) -> Option<Config> {
    let path = text.path.as_deref()?.with_file_name("config.yaml");
    let bytes = text.file.bounds.read_beside(&path)?.ok()?;
    let decoded = decode::decode(&bytes, Reader::Yaml);
    Some(config::read(&decoded, Reader::Yaml))
}
