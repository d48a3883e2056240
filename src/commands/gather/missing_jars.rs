//! Finds jars that the cluster of a compose file needs, and that nothing in its repository provides.

use super::cache::Cache;
use super::containers::{DescribedContainer, read_text, services_of};
use super::files_around::{is_script, is_yaml};
use super::missing_paths::is_missing_file;
use super::named_jars::NamedJars;
use super::project_files::{ProjectFiles, repository_root};
use crate::config::Span;
use crate::config::manifest::{
    ContainerFault, DerivedImage, FaultKind, JobNeed, connector_for_flink_1, contains_any,
    file_name, is_directory_for_jars,
};
use crate::flink::connectors::{is_provided_in, needs_of_python, needs_of_sql};
use crate::io::ConfigFile;
use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// With more files or more text, a repository counts as unknown.
const MOST_FILES: usize = 1_000;
const MOST_BYTES: usize = 10_000_000;

/// The files that count besides scripts, pages, YAML and files with variables.
const EXTENSIONS: [&str; 9] = [
    "bat", "gradle", "kts", "py", "sbt", "sql", "toml", "txt", "xml",
];

/// Words with which a script or a page gets a jar.
const FETCHING_WORDS: [&str; 6] = ["curl", "download", "maven", "mvn", "urlretrieve", "wget"];

/// How jobs and clients add jars whose names the repository need not show.
const ADDING_TEXTS: [&str; 12] = [
    "--jar",
    "--library",
    ".sh -j ",
    ".sh -l ",
    "add jar",
    "add_classpaths",
    "add_jars",
    "embedded -j ",
    "embedded -l ",
    "flink/lib",
    "pipeline.classpaths",
    "pipeline.jars",
];

/// `file` is the compose file, and `place` the image of its first service with Flink.
pub(super) fn missing_jar(file: &ConfigFile, place: Span) -> Option<ContainerFault> {
    let path = &file.bounds.real_path(file.file.as_deref()?)?;
    let all = services_of(path, &file.bounds);
    let (of_flink, others): (Vec<&DescribedContainer>, Vec<_>) = all
        .iter()
        .map(AsRef::as_ref)
        .partition(|service| service.role.is_some() || service.image.is_some());

    let fault = missing_mount(file, path, &of_flink).or_else(|| {
        let kind =
            mounted_old_connector(&of_flink).or_else(|| unmet_needs(file, &of_flink, &others))?;
        Some(ContainerFault::new(kind, place))
    });
    let mut services = of_flink.iter();
    fault.filter(|_| !services.any(|service| service.may_have_other_volumes(&file.bounds)))
}

/// Reports the jars that services mount from beside the compose file, if they are not there.
fn missing_mount(
    file: &ConfigFile,
    path: &Path,
    services: &[&DescribedContainer],
) -> Option<ContainerFault> {
    /// Each check reads the files around, so only some jars are checked.
    const MOST_JARS: usize = 20;

    let sources = services.iter().flat_map(|service| sources_in_lib(service));
    let jars: BTreeSet<&str> = sources
        .filter(|source| source.starts_with('.') && source.ends_with(".jar"))
        .collect();
    let is_missing = |jar: &&str| !jar.contains('$') && is_missing_file(path, jar, &file.bounds);
    let missing: Vec<&str> = jars
        .into_iter()
        .take(MOST_JARS)
        .filter(is_missing)
        .collect();

    let text = (!missing.is_empty()).then(|| read_text(path))??;
    let places = missing
        .iter()
        .filter_map(|jar| Some((start_outside_comments(&text, jar)?, *jar)));
    let (start, source) = places.min()?;
    let kind = FaultKind::MissingJar {
        source: source.to_owned(),
        others: missing.len() - 1,
    };

    (!may_fetch_jars(file))
        .then(|| ContainerFault::new(kind, Span::new(start, start + source.len())))
}

/// Reports connectors for Flink 1 that a service mounts into the `lib` of Flink 2.
fn mounted_old_connector(services: &[&DescribedContainer]) -> Option<FaultKind> {
    let mut official = services.iter().filter(|service| service.has_official_image);
    official.find_map(|service| {
        let jars: Vec<&str> = sources_in_lib(service).map(file_name).collect();
        connector_for_flink_1(
            &jars,
            service.image.as_ref()?,
            service.built_image.as_ref(),
            "a volume",
        )
    })
}

/// What a service mounts into Flink's `lib`.
fn sources_in_lib(service: &DescribedContainer) -> impl Iterator<Item = &str> {
    let volumes = service.volumes.iter();
    let in_lib = volumes.filter(|volume| volume.target.starts_with("/opt/flink/lib/"));
    in_lib.map(|volume| volume.source.as_str())
}

/// True if a script, a build, a page or a submodule of the file's repository can bring jars.
pub(super) fn may_fetch_jars(file: &ConfigFile) -> bool {
    JarSources::around(file)
        .is_none_or(|sources| Option::as_ref(&sources).is_none_or(|sources| sources.can_fetch))
}

fn start_outside_comments(text: &str, word: &str) -> Option<usize> {
    let mut line_start = 0;
    text.split_inclusive('\n').find_map(|line| {
        let start = line.split('#').next()?.find(word).map(|at| line_start + at);
        line_start += line.len();
        start
    })
}

/// Reports the first file with SQL or Python that only services of Flink get, and that needs a jar that is nowhere.
fn unmet_needs(
    file: &ConfigFile,
    of_flink: &[&DescribedContainer],
    others: &[&DescribedContainer],
) -> Option<FaultKind> {
    let given: Vec<PathBuf> = of_flink
        .iter()
        .flat_map(|service| given_paths(service))
        .collect();
    if given.is_empty()
        || !of_flink
            .iter()
            .all(|c| has_only_jars_of_flink(c) || names_its_jars(c))
    {
        return None;
    }

    let is_for_flink = |job_file: &Path| {
        let mut of_others = others.iter().flat_map(|service| &service.host_paths);
        is_given(job_file, &given) && !of_others.any(|path| job_file.starts_with(path))
    };
    let sources = JarSources::around(file)?;
    let sources = Option::as_ref(&sources)?;
    let has_no_further_jars =
        !sources.adds_jars && of_flink.iter().all(|c| has_only_jars_of_flink(c));
    if !has_no_further_jars && !sources.are_jars_known {
        return None;
    }

    let (job_file, needs) = sources
        .unserved_jobs
        .iter()
        .find(|(path, _)| is_for_flink(path))?;
    Some(FaultKind::UnmetNeeds {
        job_file: job_file.file_name()?.to_string_lossy().into_owned(),
        needs: needs.clone(),
    })
}

/// The files and directories of the host that a service mounts, or that its Dockerfile copies.
pub(super) fn given_paths(service: &DescribedContainer) -> Vec<PathBuf> {
    let copies = service.built_image.iter().flat_map(|image| &image.copies);
    let copied = copies.filter_map(|copy| service.path_of_copy(&copy.source));
    let all = service.host_paths.iter().cloned().chain(copied);
    // The whole project also has the SQL of other programs.
    all.filter(|path| !service.path.starts_with(path)).collect()
}

/// True if one of the [`given_paths`] contains a file, or is a pattern such as `*.sql` for it.
pub(super) fn is_given(file: &Path, given: &[PathBuf]) -> bool {
    let extension = file.extension().unwrap_or_default();
    let pattern = file.with_file_name("*").with_extension(extension);
    given
        .iter()
        .any(|path| file.starts_with(path) || *path == pattern)
}

/// True if neither the image nor a volume or the command of a service can add a jar.
fn has_only_jars_of_flink(service: &DescribedContainer) -> bool {
    const JAR_WORDS: [&str; 5] = ["lib", "jar", "plugin", "connector", "$"];

    let derived = service.built_image.as_ref().and_then(DerivedImage::of);
    let targets = service.volumes.iter().map(|volume| &volume.target);
    let mut texts = targets.chain(&service.variables.command);
    (service.has_official_image || derived.is_some_and(DerivedImage::keeps_jars))
        && !texts.any(|text| contains_any(text, &JAR_WORDS) || text == "/opt/flink")
}

/// True if the image, the volumes and the command of a service add jars only one by one.
fn names_its_jars(service: &DescribedContainer) -> bool {
    let derived = service.built_image.as_ref().and_then(DerivedImage::of);
    let mut targets = service.volumes.iter().map(|volume| &volume.target);
    let mut words = service.variables.command.iter();

    (service.has_official_image || derived.is_some_and(DerivedImage::names_its_jars))
        && !targets.any(|target| is_directory_for_jars(target))
        && !words.any(|word| contains_any(word, &["cp ", "ln ", "tar ", "unzip "]))
}

/// How a repository can provide jars.
struct JarSources {
    /// True if a script, a build, a page or a submodule can bring jars.
    can_fetch: bool,
    /// True if a job, a script or a page gives jars to Flink.
    adds_jars: bool,
    /// True if fctl knows what each jar contains that the repository speaks of.
    are_jars_known: bool,
    /// The files with SQL or Python, each with its needs for which no file names a jar.
    unserved_jobs: Vec<(PathBuf, Vec<JobNeed>)>,
}

impl JarSources {
    /// The inner value is `None` if the repository is too large.
    fn around(file: &ConfigFile) -> Option<Arc<Option<Self>>> {
        static KNOWN: Cache<PathBuf, Option<JarSources>> = Cache::new();
        let root = repository_root(file)?;
        Some(KNOWN.get(root.clone(), || Self::read(&root)))
    }

    fn read(root: &Path) -> Option<Self> {
        let project = Some(ProjectFiles::below(root)).filter(|project| project.is_complete)?;
        let has_extension = |path: &Path, wanted: &str| path.extension() == Some(wanted.as_ref());
        let is_read = |path: &&PathBuf| {
            is_script(path)
                || is_yaml(path)
                || file_name(&path.to_string_lossy()).contains("env")
                || EXTENSIONS.iter().any(|end| has_extension(path, end))
        };
        let paths: Vec<&PathBuf> = project.files.iter().filter(is_read).collect();
        if paths.len() > MOST_FILES {
            return None;
        }

        let names = project
            .files
            .iter()
            .filter_map(|path| path.file_name()?.to_str());
        let mut all_text = names.collect::<Vec<_>>().join("\n");
        let mut can_fetch = root.join(".gitmodules").exists();
        let mut named = NamedJars::default();
        named.add_text(&all_text);

        let mut jobs = Vec::new();
        for path in paths {
            let text = read_text(path).unwrap_or_default();
            jobs.push((path.clone(), needs_of_file(path, &text)));

            let text = text.to_lowercase();
            // The jars of Spark or Kafka Connect do not count.
            if text.contains("flink") {
                named.add_text(&text);
            }
            can_fetch |= fetches_jars(path, &text);
            all_text.push_str(&text);
            if all_text.len() > MOST_BYTES {
                return None;
            }
        }

        remove_provided(&mut jobs, &all_text, &named);
        let adds_jars = contains_any(&all_text, &ADDING_TEXTS);
        let speaks_of_jars = adds_jars || contains_any(&all_text, &["jar", "org.apache.flink"]);
        Some(Self {
            can_fetch,
            adds_jars,
            are_jars_known: named.are_all_known() || !speaks_of_jars,
            unserved_jobs: jobs,
        })
    }
}

fn needs_of_file(path: &Path, text: &str) -> Vec<JobNeed> {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("sql") => needs_of_sql(text),
        Some("py") => needs_of_python(text),
        _ => Vec::new(),
    }
}

/// Removes the needs for which the text of the repository names a jar, and the jobs that have no others.
fn remove_provided(jobs: &mut Vec<(PathBuf, Vec<JobNeed>)>, text: &str, named: &NamedJars) {
    let mut unmet: HashSet<JobNeed> = jobs.iter().flat_map(|(_, needs)| needs).copied().collect();
    unmet.retain(|need| match need {
        JobNeed::Hadoop(_) if named.has_s3_outside_plugins => false,
        // XF004 reports the same cause for the directory of checkpoints.
        JobNeed::S3Plugin if text.contains("dir: s3") => false,
        _ => !is_provided_in(*need, text),
    });

    jobs.retain_mut(|(_, needs)| {
        needs.retain(|need| unmet.contains(need));
        !needs.is_empty()
    });
}

/// `text` is in lower case.
fn fetches_jars(path: &Path, text: &str) -> bool {
    if is_yaml(path) {
        // Each such file names the missing jar, and health checks use curl.
        text.lines()
            .any(|line| line.contains("://") && line.contains("jar"))
    } else if is_script(path)
        || path
            .extension()
            .is_some_and(|end| end == "py" || end == "bat")
    {
        text.contains("jar") && contains_any(text, &FETCHING_WORDS)
    } else {
        contains_any(text, &["maven-dependency-plugin", "type: copy", "<copy>"])
    }
}
