//! The names of the server and of the bucket in options for S3.

use crate::flink::path::Path;

/// `minio` for `http://minio:9000/`.
pub fn endpoint_host(endpoint: &str) -> &str {
    let address = endpoint.rsplit("://").next().unwrap_or(endpoint);
    let behind_login = address.rsplit('@').next().unwrap_or(address);
    behind_login.trim().split([':', '/']).next().unwrap_or("")
}

/// The bucket of a directory. `None` for another storage, and for a name that cannot be part of a
/// host name.
pub fn plain_bucket(directory: &str) -> Option<String> {
    let path = Path::parse(directory.trim()).ok()?;
    let is_s3 = ["s3", "s3a", "s3p"].contains(&path.scheme?.as_str());
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    path.authority
        .filter(|bucket| is_s3 && bucket.len() > 2 && bucket.chars().all(is_plain))
}
