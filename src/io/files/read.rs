//! Reads files of this machine, up to a maximum size.

use crate::error::Error;
use crate::io::limits::MAX_FILE_BYTES;
use crate::words::mebibytes;
use rustix::fs::OFlags;
use std::fs::{File, Metadata};
use std::io::{ErrorKind, Read};
use std::os::unix::fs::{FileTypeExt as _, OpenOptionsExt as _};
use std::path::Path;

/// The path of a file relative to a directory above it. `None` if the file is somewhere else. For a
/// link, this is the path of the link itself.
pub fn below(directory: &Path, file: &str) -> Option<String> {
    let path = Path::new(file);
    path.symlink_metadata().ok()?;

    let parent = match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        _ => Path::new("."),
    };
    let absolute = parent.canonicalize().ok()?.join(path.file_name()?);

    let relative = absolute.strip_prefix(directory.canonicalize().ok()?).ok()?;
    relative.to_str().map(str::to_owned)
}

/// Reads a regular file.
///
/// # Errors
/// The path with the reason: missing, no permission, a directory, a pipe, a device, too large.
pub fn read_file(path: &Path) -> Result<Vec<u8>, Error> {
    let (file, size) = open(path, MAX_FILE_BYTES, "name a file or a conf directory")?;
    read_limited(file, &path_text(path), size)
}

/// As [`read_file`], with the metadata of the very file that was read. The path may name another
/// file by the time of a second look.
pub(crate) fn read_file_with_metadata(path: &Path) -> Result<(Vec<u8>, Metadata), Error> {
    let name = path_text(path);
    let (file, size) = open(path, MAX_FILE_BYTES, "name a file")?;
    let metadata = file.metadata().map_err(|error| unreadable(&name, &error))?;
    Ok((read_limited(file, &name, size)?, metadata))
}

/// Opens a regular file, and returns it with its size in bytes. Anything else is refused: reading
/// from a pipe could wait forever. A file above the limit is refused before it is read.
pub(super) fn open(path: &Path, limit: u64, help: &str) -> Result<(File, u64), Error> {
    let failed = |error: std::io::Error| unreadable(&path_text(path), &error);
    let mut options = File::options();
    options
        .read(true)
        .custom_flags(OFlags::NONBLOCK.bits().cast_signed());
    let file = options.open(path).map_err(failed)?;
    let metadata = file.metadata().map_err(failed)?;

    if let Some(kind) = kind(&metadata) {
        let reason = format!("it is {kind}, not a regular file");
        return Err(Error::path(path_text(path), reason, help));
    }
    if metadata.len() > limit {
        let size = mebibytes(metadata.len().cast_signed());
        let reason = format!("{} (it has {size})", too_large_text(limit));
        return Err(Error::path(path_text(path), reason, TOO_LARGE_HELP));
    }
    Ok((file, metadata.len()))
}

/// Reads standard input to its end.
///
/// # Errors
/// Fails if standard input is too large or cannot be read. `name` is its name in the message.
pub fn read_stdin(stdin: &mut dyn Read, name: &str) -> Result<Vec<u8>, Error> {
    read_limited(stdin, name, 0)
}

/// Reads to the end, but stops as soon as the limit is passed. `expected` is the expected size in
/// bytes: a buffer of that size halves the number of calls.
fn read_limited(input: impl Read, name: &str, expected: u64) -> Result<Vec<u8>, Error> {
    let capacity = usize::try_from(expected.min(MAX_FILE_BYTES)).unwrap_or(0) + 1;
    let mut bytes = Vec::with_capacity(capacity);
    input
        .take(MAX_FILE_BYTES + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| unreadable(name, &error))?;

    if bytes.len() as u64 > MAX_FILE_BYTES {
        return Err(too_large(name, MAX_FILE_BYTES));
    }
    Ok(bytes)
}

const TOO_LARGE_HELP: &str = "check that this is the right file";

pub(super) fn too_large(name: &str, limit: u64) -> Error {
    Error::path(name, too_large_text(limit), TOO_LARGE_HELP)
}

/// `larger than 16 MiB`.
fn too_large_text(limit: u64) -> String {
    format!("larger than {}", mebibytes(limit.cast_signed()))
}

pub(super) fn unreadable(name: &str, error: &std::io::Error) -> Error {
    let (reason, help) = match error.kind() {
        ErrorKind::NotFound => ("no such file or directory".to_owned(), "check the path"),
        ErrorKind::PermissionDenied => (
            "permission denied".to_owned(),
            "run fctl as a user with permission to read it",
        ),
        _ => (error.to_string(), ""),
    };
    Error::path(name, reason, help)
}

/// What a path is instead of a regular file, for example `a directory`. `None` for a regular file.
pub(super) fn kind(metadata: &Metadata) -> Option<&'static str> {
    let file_type = metadata.file_type();
    if file_type.is_symlink() {
        Some("a link")
    } else if file_type.is_fifo() {
        Some("a pipe (FIFO)")
    } else if file_type.is_socket() {
        Some("a socket")
    } else if file_type.is_block_device() || file_type.is_char_device() {
        Some("a device")
    } else {
        (!file_type.is_file()).then_some("a directory")
    }
}

pub(super) fn path_text(path: &Path) -> String {
    path.display().to_string()
}
