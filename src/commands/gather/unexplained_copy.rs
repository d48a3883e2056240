//! Finds files that a Dockerfile copies or a service mounts, and that only their author has.

use super::cache::Cache;
use super::containers::{DescribedContainer, read_text};
use super::copy_source::{is_build_output, is_plain_source, is_written_file, path_in_context};
use super::created_paths::is_template_of;
use super::files_around::{has_extension, is_yaml};
use super::jar_sources::may_fetch_jars;
use super::job_code::is_build_file;
use super::missing_paths::exists_from_root;
use super::plain_path::normalized;
use super::project_files::{ProjectFiles, is_tracked, root_above, skip_for_submodules};
use crate::config::dockerfile::{BuiltImage, is_dockerfile_name};
use crate::config::manifest::{ImageFault, artifact_of, contains_any, file_name, shell_in_copy};
use crate::io::{self, Bounds, ConfigFile};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Each check searches the text of the repository, so further missing files are not checked.
const MOST_SOURCES: usize = 5;

/// Reports the first missing source of a `COPY`, if nothing says where it comes from. `file` is the
/// compose file.
pub(super) fn unexplained_copy(
    file: &ConfigFile,
    container: &DescribedContainer,
) -> Option<ImageFault> {
    let root = root_above(container.path.parent()?, &file.bounds)?;
    let dockerfile = read_text(container.dockerfile.as_deref()?)?;
    let is_missing = |source: &&String| {
        let path = container.path_of_copy(source);
        is_checked_source(source, &dockerfile)
            && path.is_some_and(|path| path.starts_with(root) && path.symlink_metadata().is_err())
            && !exists_from_root(&container.path, source)
    };
    let may_have_origin = |source: &str| {
        // The reasons below hold for most jars, but not for a connector that nothing names.
        if is_unexplained_connector(root, source) {
            return false;
        }

        let origins = FileOrigins::of(root);
        Option::as_ref(&origins)
            .is_none_or(|origins| origins.explain(file_name(source.trim_end_matches('/'))))
            // A script can clone or generate a directory above it.
            || has_no_extension(source) && container.path_of_copy(source).is_none_or(|path| !path.parent().is_some_and(Path::exists))
            || source.ends_with(".jar") && may_fetch_jars(file)
    };

    // A partial checkout can lack a file that a clone has.
    let is_in_git = |source: &str| {
        let path = container.path_of_copy(source);
        path.and_then(|path| is_tracked(root, &path)) == Some(true)
    };

    let sources = container.built_image.as_ref()?.needed_sources();
    let mut missing = sources.filter(is_missing).take(MOST_SOURCES);
    let source = missing
        .find(|source| !may_have_origin(source) && !is_in_git(source))?
        .clone();
    (!skip_for_submodules(root)).then_some(ImageFault::UnexplainedCopy { source })
}

/// Reports the first source of a `COPY` whose name the repository has nowhere. `file` is a
/// Dockerfile whose context is not known, `path` its real path and `dockerfile` its text.
pub(super) fn copy_without_source(
    file: &ConfigFile,
    path: &Path,
    dockerfile: &str,
    image: &BuiltImage,
) -> Option<ImageFault> {
    // The words behind `||` are no files, and have a finding of their own.
    if shell_in_copy(image).is_some() {
        return None;
    }

    let root = root_above(path.parent()?, &file.bounds)?;
    let is_missing = |source: &&String| {
        let mut contexts = path
            .ancestors()
            .skip(1)
            .take_while(|level| level.starts_with(root));
        is_checked_source(source, dockerfile)
            && contexts.all(|context| {
                context
                    .join(path_in_context(source))
                    .symlink_metadata()
                    .is_err()
            })
    };
    let is_unexplained = |source: &&String| {
        let origins = FileOrigins::of(root);
        let is_explained = Option::as_ref(&origins)
            .is_none_or(|origins| origins.explain_path(source))
            || source.ends_with(".jar") && may_fetch_jars(file);
        !is_explained && !has_entry(root, file_name(source.trim_end_matches('/')))
    };

    let sources = image.copies.iter().map(|copy| &copy.source);
    let source = sources
        .filter(is_missing)
        .take(MOST_SOURCES)
        .find(is_unexplained)?
        .clone();
    (!skip_for_submodules(root)).then_some(ImageFault::UnexplainedCopy { source })
}

/// True for a missing connector that a service mounts, if nothing says where it comes from. Git can
/// ignore the jar. `path` is the real path of the compose file, and `source` begins there.
pub(super) fn is_missing_connector(path: &Path, source: &str, bounds: &Bounds) -> bool {
    let wanted = normalized(&path.with_file_name(source));
    root_above(path, bounds).is_some_and(|root| {
        wanted.starts_with(root)
            && wanted.symlink_metadata().is_err()
            && !exists_from_root(path, source)
            && is_unexplained_connector(root, source)
            && !skip_for_submodules(root)
    })
}

/// True if the repository at `root` neither names this connector nor tells people to download one.
/// The build of a job and the downloads of a Dockerfile can explain other jars, but not this one.
fn is_unexplained_connector(root: &Path, source: &str) -> bool {
    const BEGINNINGS: [&str; 4] = [
        "flink-connector-",
        "flink-sql-connector-",
        "iceberg-flink-runtime-",
        "paimon-flink-",
    ];

    let name = file_name(source);
    let is_connector =
        name.ends_with(".jar") && BEGINNINGS.iter().any(|start| name.starts_with(start));
    if !is_connector || is_build_output(source) {
        return false;
    }

    Option::as_ref(&FileOrigins::of(root)).is_some_and(|origins| {
        !origins.mentions_download && !origins.text.contains(artifact_of(name))
    })
}

/// True if a file or directory of a repository has this name, or Git's index contains the name.
fn has_entry(root: &Path, name: &str) -> bool {
    let project = ProjectFiles::below(root);
    project
        .files
        .iter()
        .chain(&project.directories)
        .any(|path| path.ends_with(name))
        || io::read_file(&root.join(".git/index"))
            .is_ok_and(|index| String::from_utf8_lossy(&index).contains(name))
}

/// False for archives, patterns, results of builds and paths with variables.
fn is_checked_source(source: &str, dockerfile: &str) -> bool {
    (is_written_file(source) || source.ends_with(".jar") || has_no_extension(source))
        && is_plain_source(source)
        && contains_any(
            dockerfile,
            &[&format!(" {source} "), &format!("\"{source}\"")],
        )
}

/// True for most directories and programs.
fn has_no_extension(source: &str) -> bool {
    !file_name(source.trim_end_matches('/')).contains('.')
}

/// What a repository says about files that it does not contain.
struct FileOrigins {
    file_names: Vec<String>,
    /// All lines that can say where a file comes from.
    text: String,
    builds_jars: bool,
    /// True if one of those lines is about the download of a jar.
    mentions_download: bool,
}

impl FileOrigins {
    fn of(root: &Path) -> Arc<Option<Self>> {
        static KNOWN: Cache<PathBuf, Option<FileOrigins>> = Cache::new();
        KNOWN.get(root.to_owned(), || Self::read(root))
    }

    /// `None` if the repository is too large, or can get files whose names it does not show.
    fn read(root: &Path) -> Option<Self> {
        let (mut file_names, mut text) = (Vec::new(), String::new());
        for (name, content) in ProjectFiles::present_texts(root)? {
            text.extend(origin_lines(&name, &content).flat_map(|line| [line, "\n"]));
            file_names.push(name);
        }

        let builds_jars = file_names.iter().any(|name| is_build_file(Path::new(name)));
        let mentions_download = text.to_lowercase().lines().any(is_about_download);
        (!text.lines().any(copies_unnamed_files)).then_some(Self {
            file_names,
            text,
            builds_jars,
            mentions_download,
        })
    }

    /// True if the repository explains any part of a path. Plugins of Maven, Gradle and sbt can
    /// also put directories and jars into a context of their own.
    fn explain_path(&self, path: &str) -> bool {
        let mut names = path
            .split('/')
            .filter(|name| !["", ".", ".."].contains(name));
        self.builds_jars && !is_written_file(path)
            || names.any(|name| {
                if has_no_extension(name) {
                    self.mentions_directory(name)
                } else {
                    self.explain(name)
                }
            })
    }

    /// For `lib`, neither `libraries` nor a job's address of a jar in its container counts.
    fn mentions_directory(&self, name: &str) -> bool {
        self.text.match_indices(name).any(|(start, _)| {
            let (before, after) = (&self.text[..start], &self.text[start + name.len()..]);
            !before.ends_with("file:///opt/flink/")
                && !after.starts_with(|c: char| c.is_ascii_lowercase())
        })
    }

    /// True if the repository names the file, has a template of it, or can build it.
    fn explain(&self, name: &str) -> bool {
        let may_be_built =
            self.builds_jars && name.ends_with(".jar") && !name.contains("connector");
        may_be_built
            || self.text.contains(name.trim_end_matches(".jar"))
            || self
                .file_names
                .iter()
                .any(|other| is_template_of(other, name))
    }
}

/// Leaves out the lines that only use or ignore a file.
fn origin_lines<'a>(name: &str, content: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
    let has_only_uses = is_dockerfile_name(name) || name.ends_with("ignore");
    let is_compose_file = is_yaml(Path::new(name)) && name.contains("compose");
    let is_job = has_extension(Path::new(name), &["java", "py", "scala", "sql"]);

    content.lines().filter(move |line| {
        let loads_jar = is_job
            && !contains_any(line, &[" # ", " // ", " -- "])
            && contains_any(line, &[".add_jars(", "file:///opt/flink/", "pipeline.jars"]);
        let may_write = !is_compose_file || contains_any(line, &[" -o ", ">", "cp ", "mv "]);
        line.trim_start().starts_with('#') || !has_only_uses && may_write && !loads_jar
    })
}

/// True for "download the connectors", `wget $url/$name.jar` and the like. `line` is in lower case.
fn is_about_download(line: &str) -> bool {
    const SOURCES: [&str; 5] = [
        "copy-dependencies",
        "dependency:copy",
        "maven central",
        "maven2",
        "mvnrepository",
    ];
    // The last word is Chinese for "download".
    const ACTIONS: [&str; 5] = ["curl", "download", "urlretrieve", "wget", "下载"];

    let is_about_jar = contains_any(line, &["connector", "dependenc", "jar", "lib"]);
    let links_to_jar = line.contains("://") && line.contains("jar");
    contains_any(line, &SOURCES) || links_to_jar || is_about_jar && contains_any(line, &ACTIONS)
}

fn copies_unnamed_files(line: &str) -> bool {
    let unpacks_only_data = line.contains(".csv.");
    contains_any(line, &["rsync ", "tar -x", "tar x", "unzip "]) && !unpacks_only_data
        || line.contains("cp ") && contains_any(line, &["$", "*", " -R", " -a", " -r"])
}
