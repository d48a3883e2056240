//! Reads the files and directories that a service of a compose file gets from the host.

use super::image::with_default_values;
use crate::config::dockerfile::GivenFile;
use crate::config::yaml::document::Part;
use std::collections::HashMap;

/// The files of `configs` at the top of a compose file, by their names.
pub(super) fn read_config_files(root: Part<'_>) -> HashMap<&str, &str> {
    let configs = root.get("configs").into_iter().flat_map(Part::pairs);
    let files =
        configs.filter_map(|(name, config)| Some((name.text()?, config.get("file")?.text()?)));
    files.collect()
}

/// A file or directory of the host among the volumes of a service. `None` for another volume.
pub(super) fn read_volume(volume: Part<'_>) -> Option<GivenFile> {
    let (source, target, is_read_only) = if let Some(text) = volume.text() {
        let text = host_text(text);
        let mut parts = text.split(':');
        let (source, target) = (parts.next()?.to_owned(), parts.next()?.to_owned());
        let is_read_only = parts
            .next()
            .is_some_and(|mode| mode.split(',').any(|m| m == "ro"));
        (source, target, is_read_only)
    } else {
        let is_read_only = volume.get("read_only").and_then(Part::text) == Some("true");
        let text = |key: &str| volume.get(key).and_then(Part::text);
        (
            host_text(text("source")?),
            text("target")?.to_owned(),
            is_read_only,
        )
    };

    // Another word is the name of a volume that Docker keeps.
    let is_path = source.starts_with(['.', '/']);
    is_path.then_some(GivenFile {
        source,
        target,
        is_read_only,
    })
}

/// Reads one of the `configs` of a service: a name, or a map with `source` and `target`.
pub(super) fn read_config(
    config: Part<'_>,
    config_files: &HashMap<&str, &str>,
) -> Option<GivenFile> {
    let name = config.text().or_else(|| config.get("source")?.text())?;
    let target = config.get("target").and_then(Part::text);
    Some(GivenFile {
        source: host_text(config_files.get(name)?),
        target: target.map_or_else(|| format!("/{name}"), str::to_owned),
        is_read_only: false,
    })
}

/// A path of the host, with the default values of its variables.
pub(super) fn host_text(text: &str) -> String {
    let relative = text.replace("${PWD}", ".").replace("$PWD", ".");
    with_default_values(&relative)
}
