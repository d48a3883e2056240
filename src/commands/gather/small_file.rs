//! Reads a file of the project around a configuration.

use crate::config::decode;
use crate::io;
use std::path::Path;

/// Larger files were not written by people.
const MOST_BYTES: u64 = 512 * 1024;

/// The size of a file that [`read_text`] reads. `None` for another one.
pub(super) fn readable_bytes(path: &Path) -> Option<u64> {
    let metadata = path.symlink_metadata().ok()?;
    (metadata.is_file() && metadata.len() <= MOST_BYTES).then_some(metadata.len())
}

/// The text of a file. `None` for a link: it could lead to a file that nobody meant.
pub(super) fn read_text(path: &Path) -> Option<String> {
    readable_bytes(path)?;
    let bytes = io::read_file(path).ok()?;
    Some(decode::decode_text(&bytes).text.into_owned())
}
