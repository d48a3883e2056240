//! Names the script or page with a command in a message.

use std::path::Path;

/// The name of a script or a page: `up.sh`. A README in a directory that is not above the compose
/// file also gets that directory: `flink/README.md`.
pub(super) fn script_text(script: &Path, compose_file: &Path) -> Option<String> {
    let (name, directory) = (script.file_name()?.to_string_lossy(), script.parent()?);
    if name != "README.md" || compose_file.starts_with(directory) {
        return Some(name.into_owned());
    }
    Some(format!(
        "{}/{name}",
        directory.file_name()?.to_string_lossy()
    ))
}
