//! How Flink reads paths (`org.apache.flink.core.fs.Path`), as far as storageDir and cluster-id
//! need it.
//!
//! `HighAvailabilityServicesUtils.getClusterHighAvailableStoragePath` builds
//! `new Path(new Path(storageDir), clusterId)`. This file gives the same results: which texts Flink
//! refuses, and which directory it uses for the others.

use crate::config::java;

/// The scheme, authority and path of a URI. The path may be relative.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Path {
    /// For example `hdfs` or `file`. `None` for a path without a scheme.
    pub scheme: Option<String>,
    /// Host and port, nameservice or bucket.
    pub authority: Option<String>,
    /// Has no doubled slashes, and no trailing one.
    pub path: String,
}

/// Why `getClusterHighAvailableStoragePath` throws.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum StorageError {
    /// storageDir is missing or blank.
    Missing,
    /// storageDir is not a path, for this reason.
    Invalid(String),
    /// The cluster-id cannot be appended, for this reason.
    ClusterId(String),
}

/// The directory of a cluster below storageDir.
///
/// # Errors
/// Fails if Flink refuses to start with these values.
pub fn cluster_storage_path(
    storage_dir: Option<&str>,
    cluster_id: &str,
) -> Result<String, StorageError> {
    let storage_dir = storage_dir
        .filter(|text| !text.chars().all(java::is_whitespace))
        .ok_or(StorageError::Missing)?;
    let parent = Path::parse(storage_dir).map_err(StorageError::Invalid)?;

    let cluster_directory = Path::parse(cluster_id)
        .and_then(|child| parent.join(child))
        .map_err(StorageError::ClusterId)?;
    Ok(cluster_directory.to_string())
}

impl Path {
    /// `new Path(String)`.
    ///
    /// # Errors
    /// Says why Java's URI class refuses the text.
    pub fn parse(text: &str) -> Result<Self, String> {
        if text.is_empty() {
            return Err("an empty text is not a path".to_owned());
        }

        // `C:/x` becomes `/C:/x`, so that the drive is not taken for a scheme.
        let text = if has_drive(text) {
            format!("/{text}")
        } else {
            text.to_owned()
        };

        // A colon behind the first slash belongs to the path.
        let (scheme, after_scheme) = match text.split_once(':') {
            Some((scheme, rest)) if !scheme.contains('/') => (Some(scheme.to_owned()), rest),
            _ => (None, text.as_str()),
        };
        let (authority, path) = match after_scheme.strip_prefix("//") {
            Some(rest) if !rest.is_empty() => {
                let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
                (Some(authority.to_owned()), path)
            }
            _ => (None, after_scheme),
        };

        Self::initialize(scheme, authority, path)
    }

    /// `Path.initialize`:
    /// `new URI(scheme, authority, normalizePath(path), null, null).normalize()`.
    fn initialize(
        scheme: Option<String>,
        authority: Option<String>,
        path: &str,
    ) -> Result<Self, String> {
        let path = normalize_slashes(path);

        match scheme.as_deref() {
            Some(scheme) if scheme.contains(['#', '?']) => {
                return Self::before_query(scheme, &path);
            }
            Some(scheme) => check_scheme(scheme, authority.as_deref(), &path)?,
            None if authority.is_none() && has_colon_in_first_part(&path) => {
                return Err("the path is relative and has a colon in its first part".to_owned());
            }
            None => {}
        }
        if let Some(authority) = &authority {
            check_authority(authority, &path)?;
        }

        Ok(Self {
            scheme,
            authority: authority.filter(|authority| !authority.is_empty()),
            path: remove_dots(&path),
        })
    }

    /// The path of a text with `#` or `?` before the colon. `URI.Parser` then finds no scheme: the
    /// part before the sign is a relative path. The rest is a query and a fragment, which `Path`
    /// drops.
    fn before_query(scheme: &str, path: &str) -> Result<Self, String> {
        check_absolute(scheme, path)?;

        let (kept, rest) = scheme.split_at(scheme.find(['#', '?']).unwrap_or(scheme.len()));
        let (query, fragment) = rest.split_once('#').unwrap_or((rest, ""));
        let query = query.strip_prefix('?').unwrap_or(query);
        let is_valid =
            is_uri_text(kept, "") && is_uri_text(query, "?[]") && is_uri_text(fragment, "?[]");
        if !is_valid {
            return Err(format!(
                "`{scheme}` has characters that are not allowed in a URI"
            ));
        }

        Ok(Self {
            scheme: None,
            authority: None,
            path: remove_dots(&decoded(kept)),
        })
    }

    /// `new Path(Path parent, Path child)`.
    fn join(&self, child: Self) -> Result<Self, String> {
        if let Some(scheme) = &child.scheme {
            return Err(format!(
                "because of the colon, `{scheme}` is read as the scheme of another path"
            ));
        }
        if child.path == "/" {
            return Err("an empty text is not a path".to_owned());
        }

        // Flink removes the leading slash of the child and parses the rest again.
        let relative = child.path.strip_prefix('/').unwrap_or(&child.path);
        let had_slash = relative.len() < child.path.len();

        if let Some(authority) = child.authority {
            // `//x/y` is a URI of its own with the parent's scheme. Without its slash, the path
            // becomes a part of the host: `xy`.
            let host = format!("{authority}{relative}");
            return Self::initialize(self.scheme.clone(), Some(host), "");
        }
        if had_slash && has_colon_in_first_part(relative) {
            // `/a:b` without its slash is a scheme and a path.
            let (scheme, path) = relative.split_once(':').unwrap_or((relative, ""));
            if !path.starts_with('/') {
                return Err(format!(
                    "because of the colon, `{scheme}` is read as a scheme"
                ));
            }
            return Self::initialize(Some(scheme.to_owned()), None, path);
        }

        self.resolve(relative)
    }

    /// `URI.resolvePath`: the relative path below this one.
    fn resolve(&self, relative: &str) -> Result<Self, String> {
        // A URI with a scheme and without a path gets a slash before the child; without a scheme it
        // does not.
        let base = match self.path.as_str() {
            "" if self.scheme.is_some() && !relative.is_empty() => "/".to_owned(),
            "" | "/" => self.path.clone(),
            path => format!("{path}/"),
        };
        let path = remove_dots(&format!("{base}{relative}"));

        match (&self.scheme, &self.authority) {
            (None, Some(authority)) if !path.starts_with('/') => {
                let joined = format!("{authority}{path}");
                let (authority, path) = joined.split_at(joined.find('/').unwrap_or(joined.len()));
                Ok(Self {
                    scheme: None,
                    authority: Some(authority.to_owned()),
                    path: remove_dots(path),
                })
            }
            _ => Self::initialize(self.scheme.clone(), self.authority.clone(), &path),
        }
    }
}

impl std::fmt::Display for Path {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if let Some(scheme) = &self.scheme {
            write!(f, "{scheme}:")?;
        }
        if let Some(authority) = &self.authority {
            write!(f, "//{authority}")?;
        }

        // `/C:/x` is shown as `C:/x`.
        let is_bare = self.scheme.is_none() && self.authority.is_none();
        let path = match self.path.strip_prefix('/') {
            Some(drive_path) if is_bare && has_drive(drive_path) => drive_path,
            _ => &self.path,
        };
        f.write_str(path)
    }
}

/// True for a path that begins with a drive of Windows, such as `C:/x`.
fn has_drive(path: &str) -> bool {
    let bytes = path.as_bytes();
    bytes.first().is_some_and(u8::is_ascii_alphabetic) && bytes.get(1) == Some(&b':')
}

/// True for `a:b/c`, where `a` would be taken for a scheme.
fn has_colon_in_first_part(path: &str) -> bool {
    path.split('/')
        .next()
        .is_some_and(|first| first.contains(':'))
}

/// Fails if the scheme is invalid, or does not fit what stands behind it.
fn check_scheme(scheme: &str, authority: Option<&str>, path: &str) -> Result<(), String> {
    let is_valid = scheme.starts_with(|c: char| c.is_ascii_alphabetic())
        && scheme
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c));
    if !is_valid {
        return Err(format!("`{scheme}` is not a URI scheme"));
    }

    check_absolute(scheme, path)?;
    if path.is_empty() && authority.is_none_or(str::is_empty) {
        return Err(format!("nothing follows `{scheme}:`"));
    }
    Ok(())
}

/// Fails if a path behind a scheme is relative.
fn check_absolute(scheme: &str, path: &str) -> Result<(), String> {
    if path.is_empty() || path.starts_with('/') {
        Ok(())
    } else {
        Err(format!(
            "the path after `{scheme}:` does not begin with a slash (relative path in absolute URI)"
        ))
    }
}

/// Fails if the authority is invalid, or does not fit the path behind it.
fn check_authority(authority: &str, path: &str) -> Result<(), String> {
    if authority.is_empty() && path.is_empty() {
        return Err("it has neither a host nor a path".to_owned());
    }

    if !path.is_empty() && !path.starts_with('/') {
        return Err(format!(
            "the path after `{authority}` does not begin with a slash"
        ));
    }

    if authority.contains(['[', ']']) && !is_ipv6(authority) {
        // The message must not show what stands before an `@`: it can be a password, which fctl
        // does not recognize without the rest of the URI.
        let host = authority.rsplit('@').next().unwrap_or(authority);
        return Err(format!(
            "`{host}` has brackets, but is not an IPv6 address and a port"
        ));
    }

    Ok(())
}

/// True if `URI.Parser.checkChars` accepts the text as a path in which the `extra` characters are
/// allowed.
fn is_uri_text(text: &str, extra: &str) -> bool {
    let bytes = text.as_bytes();
    text.char_indices().all(|(index, c)| match c {
        '%' => bytes
            .get(index + 1..index + 3)
            .is_some_and(|digits| digits.iter().all(u8::is_ascii_hexdigit)),
        c if c.is_ascii() => {
            c.is_ascii_alphanumeric() || "_-!.~'()*:@&=+$,;/".contains(c) || extra.contains(c)
        }
        c => !c.is_control() && !is_space_char(c),
    })
}

/// `Character.isSpaceChar`, for characters that are not ASCII.
fn is_space_char(c: char) -> bool {
    matches!(
        c,
        '\u{a0}' | '\u{1680}' | '\u{2000}'
            ..='\u{200a}' | '\u{2028}' | '\u{2029}' | '\u{202f}' | '\u{205f}' | '\u{3000}'
    )
}

/// The text with its escapes decoded, as `URI.getPath` returns it: `aB` for `a%42`.
fn decoded(text: &str) -> String {
    let bytes = text.as_bytes();
    let mut decoded = Vec::new();
    let mut index = 0;

    while let Some(byte) = bytes.get(index) {
        let escaped = text
            .get(index + 1..index + 3)
            .filter(|_| *byte == b'%')
            .and_then(|digits| u8::from_str_radix(digits, 16).ok());
        decoded.push(escaped.unwrap_or(*byte));
        index += if escaped.is_some() { 3 } else { 1 };
    }

    String::from_utf8_lossy(&decoded).into_owned()
}

/// True for `[address]` and `[address]:port`, with or without `user@` before it.
fn is_ipv6(authority: &str) -> bool {
    let host = authority
        .rsplit_once('@')
        .map_or(authority, |(_, host)| host);
    let Some((address, port)) = host
        .strip_prefix('[')
        .and_then(|inside| inside.split_once(']'))
    else {
        return false;
    };

    let address_without_zone = address.split('%').next().unwrap_or("");
    let is_address = address_without_zone.matches(':').count() >= 2
        && address_without_zone
            .bytes()
            .all(|byte| byte.is_ascii_hexdigit() || matches!(byte, b':' | b'.'));
    let is_port = port.is_empty()
        || port
            .strip_prefix(':')
            .is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_digit()));
    is_address && is_port
}

/// `Path.normalizePath`: turns backslashes into slashes, and removes doubled slashes and a trailing
/// one.
fn normalize_slashes(path: &str) -> String {
    let mut normalized = String::with_capacity(path.len());
    for c in path.chars().map(|c| if c == '\\' { '/' } else { c }) {
        if !(c == '/' && normalized.ends_with('/')) {
            normalized.push(c);
        }
    }

    // `/C:/` keeps its last slash.
    let is_root_of_drive = normalized
        .strip_prefix('/')
        .and_then(|rest| rest.strip_suffix(":/"))
        .is_some_and(|drive| {
            !drive.is_empty() && drive.bytes().all(|byte| byte.is_ascii_alphabetic())
        });
    if normalized.ends_with('/') && normalized != "/" && !is_root_of_drive {
        normalized.pop();
    }
    normalized
}

/// `URI.normalize`: removes `.`, and `..` with the part before it. A `..` at the beginning stays.
fn remove_dots(path: &str) -> String {
    if !path.split('/').any(|part| part == "." || part == "..") {
        return path.to_owned();
    }

    let mut parts: Vec<&str> = Vec::new();
    let mut ends_with_dots = false;
    for part in path.split('/').filter(|part| !part.is_empty()) {
        ends_with_dots = false;
        match part {
            "." => ends_with_dots = true,
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
                ends_with_dots = true;
            }
            other => parts.push(other),
        }
    }

    let first_slash = if path.starts_with('/') { "/" } else { "" };
    let has_last_slash = (ends_with_dots || path.ends_with('/')) && !parts.is_empty();
    let last_slash = if has_last_slash { "/" } else { "" };
    format!("{first_slash}{}{last_slash}", parts.join("/"))
}

/// `namenode:9000` for `hdfs:///namenode:9000/flink`. HDFS allows no colon in the name of a
/// directory (`DFSUtilClient.isValidName`).
pub fn host_in_hdfs_path(uri: &str) -> Option<&str> {
    let first = uri.trim().strip_prefix("hdfs:///")?.split('/').next()?;
    let (_, port) = first.split_once(':')?;
    port.parse::<u16>().is_ok().then_some(first)
}

#[cfg(test)]
mod tests {
    use super::{StorageError, cluster_storage_path};

    #[test]
    fn a_hash_or_question_mark_before_the_colon() {
        let below = |dir: &str| cluster_storage_path(Some(dir), "default").ok();
        let default = |dir: &str| Some(format!("{dir}default"));
        assert_eq!(below("hdfs#:///flink/recovery"), default("hdfs/"));
        assert_eq!(below("a%42?x#y://b/c"), default("aB/"));
        assert_eq!(below("#:/x"), default(""));
        for invalid in ["a#b:x", "a#b#c:/x", "a b#:/x", "a%4#:/x", "^?:/x"] {
            assert_eq!(below(invalid), None, "{invalid}");
        }
    }

    #[test]
    fn cluster_ids_are_joined_as_flink_does() {
        let with_id = |id: &str| cluster_storage_path(Some("hdfs://ns1/flink"), id);
        assert_eq!(
            with_id("/default"),
            Ok("hdfs://ns1/flink/default".to_owned())
        );
        assert_eq!(with_id("a//b"), Ok("hdfs://ns1/flink/a/b".to_owned()));
        assert_eq!(with_id("//x"), Ok("hdfs://x".to_owned()));
        assert_eq!(with_id("../x"), Ok("hdfs://ns1/x".to_owned()));
        assert_eq!(with_id("a#:/x"), Ok("hdfs://ns1/flink/a".to_owned()));
        let below_host = |id: &str| cluster_storage_path(Some("hdfs://ns1"), id);
        assert_eq!(below_host("a/.."), Ok("hdfs://ns1".to_owned()));
        assert_eq!(below_host("a"), Ok("hdfs://ns1/a".to_owned()));
        assert!(matches!(with_id(""), Err(StorageError::ClusterId(_))));
        assert!(matches!(with_id("/"), Err(StorageError::ClusterId(_))));
        assert!(matches!(with_id("a:b"), Err(StorageError::ClusterId(_))));
        assert_eq!(
            cluster_storage_path(Some(" "), "x"),
            Err(StorageError::Missing)
        );
        assert!(matches!(
            cluster_storage_path(Some("hdfs:x/y"), "x"),
            Err(StorageError::Invalid(_))
        ));
        assert!(matches!(
            cluster_storage_path(Some(" hdfs:///x"), "x"),
            Err(StorageError::Invalid(_))
        ));
    }
}
