//! Computes paths without asking the file system.

use std::path::{Component, Path, PathBuf};

/// An absolute path without `.` and `..`.
pub(super) fn normalized(path: &Path) -> PathBuf {
    let mut normalized = PathBuf::new();
    for part in path.components() {
        match part {
            Component::CurDir => {}
            Component::ParentDir => {
                normalized.pop();
            }
            part => normalized.push(part),
        }
    }
    normalized
}

/// `./../b` for the path `/a/b` and the directory `/a/c`.
pub(super) fn path_from(directory: &Path, path: &Path) -> Option<String> {
    directory
        .ancestors()
        .enumerate()
        .find_map(|(levels, above)| {
            let rest = path.strip_prefix(above).ok()?.to_str()?;
            let relative = format!("./{}{rest}", "../".repeat(levels));
            Some(relative.trim_end_matches('/').to_owned())
        })
}
