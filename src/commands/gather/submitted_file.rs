//! Finds a script or jar that a command submits under another name than its container has.

use super::containers::{DescribedContainer, normalized, read_text};
use super::exercise::may_be_exercise;
use super::files_around::has_word;
use super::image_files::{ImageFiles, Presence, maven_names_differ};
use super::image_source::ImageSource;
use super::job_builds::JobBuilds;
use super::project_files::{is_tracked, repository_root};
use super::repository_lines::may_have_line;
use super::service_directories::volume_at;
use super::started_command::{StartedCommand, keeps_working_directory};
use crate::config::dockerfile::BuiltImage;
use crate::config::manifest::{
    FaultKind, JobClient, SubmitCommand, artifact_of, contains_any, file_name,
};
use crate::io::ConfigFile;
use std::path::{Path, PathBuf};

/// Programs and keys of a compose file that can bring files without naming them.
const BRINGING_WORDS: [&str; 12] = [
    "clone", "configs", "cp", "develop", "gradle", "gradlew", "ln", "mv", "mvn", "rsync", "tar",
    "unzip",
];

/// Directories in which Flink's own image has jobs.
const OWN_DIRECTORIES: [&str; 3] = ["/flink/examples/", "/flink/lib/flink-", "/flink/opt/"];

/// The path in the container that a command of `script` means. `None` if the working directory is
/// not known.
pub(super) fn absolute_path(
    container: &DescribedContainer,
    script: &Path,
    path: &str,
) -> Option<String> {
    if path.starts_with('/') {
        return Some(path.to_owned());
    }

    let directory = container
        .built_image
        .as_ref()
        .map_or("/opt/flink", |image| &image.directory);
    let is_known = container.official_base().is_some()
        && keeps_working_directory(container)
        && !contains_any(&read_text(script)?, &["cd ", "pushd ", "--workdir", " -w"]);
    is_known.then(|| {
        normalized(&Path::new(directory).join(path))
            .display()
            .to_string()
    })
}

/// Checks a job that should come from `image`, from a mount of one file, or from a mounted build.
pub(super) fn misnamed_job(
    file: &ConfigFile,
    container: &DescribedContainer,
    image: Option<BuiltImage>,
    script: &Path,
    job: &SubmitCommand,
) -> Option<FaultKind> {
    let path = submitted_path(container, script, job)?;

    let is_absent = if container.place_of(&path).is_some() {
        absent_mounted_file(container, &path)
            .is_some_and(|on_host| is_built_under_other_name(file, &on_host))
    } else {
        is_absent_from_image(file, container, image, &path)
    };
    if !is_absent || may_arrive_later(file, container, file_name(&path)) {
        return None;
    }

    Some(FaultKind::MissingJobFile {
        script: script.file_name()?.to_string_lossy().into_owned(),
        source: path,
    })
}

/// The file that `flink run` opens in the container. `None` if the path is not certain, or if the
/// project need not provide the file.
fn submitted_path(
    container: &DescribedContainer,
    script: &Path,
    job: &SubmitCommand,
) -> Option<String> {
    if job.client != JobClient::Run {
        return None;
    }

    let written = job.job_file().or_else(|| job.jar_job()?.jar)?;
    let path = absolute_path(container, script, written)?;

    let is_literal = path
        .chars()
        .all(|c| c.is_alphanumeric() || "/-._".contains(c))
        && !contains_any(&path, &["..", "//", "/./"]);
    let is_of_project =
        !contains_any(&path, &OWN_DIRECTORIES) && !may_be_exercise(script, file_name(&path));
    (is_literal && is_of_project).then_some(path)
}

/// Where the host would have a file of the container, if a mount of the project lacks that file.
fn absent_mounted_file(container: &DescribedContainer, path: &str) -> Option<PathBuf> {
    let is_of_project = volume_at(&container.volumes, path)?.source.starts_with('.');
    let on_host = normalized(&container.path.with_file_name(container.place_of(path)?));
    (is_of_project && !on_host.exists()).then_some(on_host)
}

fn is_built_under_other_name(file: &ConfigFile, missing: &Path) -> bool {
    let is_output_of_maven = missing.parent().is_some_and(|directory| {
        directory.ends_with("target") && directory.with_file_name("pom.xml").exists()
    });

    is_output_of_maven && maven_names_differ(file, file_name(&missing.to_string_lossy()))
        || renamed_jar(file, missing).is_some()
}

fn is_absent_from_image(
    file: &ConfigFile,
    container: &DescribedContainer,
    image: Option<BuiltImage>,
    path: &str,
) -> bool {
    gets_files_beside(container, path)
        && image.map_or(container.has_official_image, |built| {
            find_in_image(file, container, built, path) == Some(Presence::Absent)
        })
}

/// `jobs/orders-1.0.jar` for a missing `jobs/shop-1.0.jar`, if the repository has and builds the
/// first jar, and no build can make the second.
fn renamed_jar(file: &ConfigFile, missing: &Path) -> Option<PathBuf> {
    let name = missing
        .file_name()?
        .to_str()
        .filter(|name| name.ends_with(".jar"))?;
    let artifact = artifact_of(name);
    let ending = name.strip_prefix(artifact)?;
    let root = repository_root(file)?;
    let is_present = |path: &Path| path.exists() || is_tracked(&root, path) == Some(true);

    let builds = JobBuilds::around(file);
    let mut built_names = builds.all.iter().flat_map(|build| &build.jar.names);
    let mut built_jars = built_names
        .clone()
        .map(|built| missing.with_file_name(format!("{built}{ending}")));
    let renamed = built_jars.find(|jar| is_present(jar))?;

    let may_be_built = built_names.any(|built| name.contains(built))
        || may_have_line(file, |line| {
            line.contains(artifact) && !line.contains(name) && !line.starts_with("<!--")
        });
    (!may_be_built && !is_present(missing)).then_some(renamed)
}

/// True if a copy or a mount fills the directory of `path`. Otherwise, users can be expected to
/// bring the job.
fn gets_files_beside(container: &DescribedContainer, path: &str) -> bool {
    let path = Path::new(path);
    let copies = container
        .built_image
        .iter()
        .flat_map(|image| image.copies.iter().chain(&image.stage_copies));
    copies.chain(&container.volumes).any(|given| {
        let target = Path::new(&given.target);
        path.parent() == Some(target)
            || path.parent() == target.parent() && path.extension() == target.extension()
    })
}

fn find_in_image(
    file: &ConfigFile,
    container: &DescribedContainer,
    built: BuiltImage,
    path: &str,
) -> Option<Presence> {
    let build = container
        .build
        .as_ref()
        .filter(|build| !build.has_unknown_args)?;
    let source = &ImageSource {
        built,
        root: repository_root(file)?,
        dockerfile: container.dockerfile.clone()?,
        context: Some(normalized(&container.path.with_file_name(&build.context))),
        may_be_newer: false,
        is_certain: true,
    };
    Some(ImageFiles { source, file }.find(path))
}

/// True if the command of the container, or any line of the repository, can add a file with this
/// name.
fn may_arrive_later(file: &ConfigFile, container: &DescribedContainer, name: &str) -> bool {
    let brings_files = |text: &str| BRINGING_WORDS.iter().any(|word| has_word(text, word));
    let command = StartedCommand::of(container);
    let line = command.words.join(" ");
    let is_prepared = command
        .script(&file.bounds)
        .map_or_else(|| line.contains(".sh"), |(_, text)| brings_files(&text));

    is_prepared
        || brings_files(&line)
        || read_text(&container.path).is_none_or(|text| brings_files(&text))
        || may_have_line(file, |line| {
            let before_client = line
                .rsplit_once("flink run")
                .or_else(|| line.rsplit_once("standalone-job "))
                .map_or(line, |(before, _)| before);
            before_client.contains(name) && !before_client.starts_with("-py")
                || contains_any(line, &["docker", "compose", "podman", "target/", "$("])
                    && ["cp", "mv"].iter().any(|word| has_word(line, word))
        })
}
