//! What the target of a `COPY` in a Dockerfile stands for.

use std::path::Path;

/// Where the images have the configuration.
pub(super) const CONFIG_DIRECTORIES: [&str; 2] = ["/opt/flink/conf", "/opt/bitnami/flink/conf"];

/// Where `COPY` puts a file or a directory of the host.
pub(super) fn path_in_image(host_path: &Path, target: &str) -> String {
    let path = target
        .strip_suffix("/.")
        .unwrap_or(target)
        .trim_end_matches('/');
    // `COPY a.yaml /opt/flink/conf` copies into the directory, too.
    let is_directory = path != target || CONFIG_DIRECTORIES.contains(&path);
    if let Some(name) = host_path
        .file_name()
        .filter(|_| is_directory && host_path.is_file())
    {
        return format!("{path}/{}", name.display());
    }

    // Whether `COPY . .` brings Flink's `conf` depends on `.dockerignore`, which fctl does not read.
    // With the dot, the path matches no file.
    let is_unsure = target.ends_with("/.") && "/opt/flink".starts_with(path);
    if is_unsure { target } else { path }.to_owned()
}
