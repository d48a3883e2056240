//! Finds jars and jobs that a cluster needs, and that nothing in its repository provides.

use super::cache::Cache;
use super::containers::{DescribedContainer, normalized, read_text, services_of};
use super::files_around::{any_file_around, has_extension, has_word, is_script, is_yaml};
use super::given_paths::{given_paths, is_given};
use super::jar_sources::{JarSources, may_fetch_jars};
use super::job_code::{JobCode, is_build_file};
use super::job_placement::JobPlacement;
use super::misplaced_connector::mounted_as_plugin;
use super::missing_paths::is_missing_file;
use super::project_files::{ProjectFiles, is_tracked, repository_root, skip_for_submodules};
use super::unexplained_copy::is_missing_connector;
use crate::config::Span;
use crate::config::dockerfile::GivenFile;
use crate::config::manifest::{
    ContainerFault, DerivedImage, FaultKind, JobFault, connector_for_flink_1, contains_any,
    file_name, is_directory_for_jars, is_host_directory,
};
use crate::config::source::line_spans;
use crate::flink::job_source::without_comments;
use crate::io::ConfigFile;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// What stands in front of the address of Kafka, in SQL and in Python.
const KAFKA_SETTINGS: [&str; 3] = [
    "bootstrap.servers'",
    "bootstrap.servers\"",
    "set_bootstrap_servers(",
];

/// `file` is the compose file, and `place` the image of its first service with Flink.
pub(super) fn missing_jar(file: &ConfigFile, place: Span) -> Option<ContainerFault> {
    let path = &file.bounds.real_path(file.file.as_deref()?)?;
    let all = services_of(path, &file.bounds);
    let (of_flink, others): (Vec<&DescribedContainer>, Vec<_>) = all
        .iter()
        .map(AsRef::as_ref)
        .partition(|service| service.role.is_some() || service.image.is_some());

    let fault = missing_mount(file, path, &of_flink)
        .or_else(|| {
            let kind = mounted_old_connector(&of_flink)
                .or_else(|| mounted_as_plugin(file, &of_flink))
                .or_else(|| unmet_needs(file, &of_flink, &others))?;
            Some(ContainerFault::new(kind, place))
        })
        .or_else(|| missing_mounted_job(file, path, &of_flink, &["py", "sql"]))
        .or_else(|| {
            missing_mounted_job(file, path, &of_flink, &["jar"])
                .filter(|_| !may_fetch_jars(file) && !may_build_jars(file))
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
    let volumes = services.iter().flat_map(|service| volumes_in_lib(service));
    let jars = volumes.filter(|volume| volume.source.ends_with(".jar"));
    let kind = |source, others| FaultKind::MissingJar { source, others };
    let is_missing = |source: &str| {
        is_missing_file(path, source, &file.bounds) && !may_fetch_jars(file)
            || is_missing_connector(path, source, &file.bounds)
    };
    first_missing(file, path, jars, is_missing, kind)
}

/// Reports mounted files with these extensions that are not there. MA017 reports the program of a
/// service.
fn missing_mounted_job(
    file: &ConfigFile,
    path: &Path,
    services: &[&DescribedContainer],
    extensions: &[&str],
) -> Option<ContainerFault> {
    let volumes = services.iter().flat_map(|service| {
        service
            .volumes
            .iter()
            .filter(|volume| service.variables.command.first() != Some(&volume.target))
    });
    let jobs = volumes.filter(|volume| has_extension(Path::new(&volume.source), extensions));
    let is_missing = |source: &str| is_missing_file(path, source, &file.bounds);
    let fault = first_missing(file, path, jobs, is_missing, |source, others| {
        FaultKind::MissingMountedJob { source, others }
    })?;
    match &fault.kind {
        FaultKind::MissingMountedJob { source, .. } if is_named_in_code(file, source) => None,
        _ => Some(fault),
    }
}

fn may_build_jars(file: &ConfigFile) -> bool {
    repository_root(file).is_none_or(|root| {
        let project = ProjectFiles::below(&root);
        project.files.iter().any(|path| is_build_file(path))
    })
}

/// True if a program or a build of the repository names a file, and so can write it.
fn is_named_in_code(file: &ConfigFile, source: &str) -> bool {
    static KNOWN: Cache<PathBuf, Option<String>> = Cache::new();

    let read_code = |root: &Path| {
        let files = ProjectFiles::present_texts(root)?.into_iter();
        let programs = files.filter(|(name, _)| {
            !is_yaml(Path::new(name)) && !is_script(Path::new(name)) && !name.ends_with(".jar")
        });
        let code: String = programs.map(|(_, text)| text + "\n").collect();

        // A job only reads the jars that it names by their URL in the container.
        let lines = code.split_inclusive('\n');
        Some(
            lines
                .filter(|line| !line.contains("file:///opt/flink/") || !line.contains(".jar"))
                .collect(),
        )
    };
    repository_root(file).is_none_or(|root| {
        let code = KNOWN.get(root.clone(), || read_code(&root));
        code.as_deref()
            .is_none_or(|code| code.contains(file_name(source)))
            || skip_for_submodules(&root)
    })
}

/// `kind` gets the first missing source in the compose file, and the number of the others.
fn first_missing<'a>(
    file: &ConfigFile,
    path: &Path,
    volumes: impl Iterator<Item = &'a GivenFile>,
    is_missing: impl Fn(&str) -> bool,
    kind: fn(String, usize) -> FaultKind,
) -> Option<ContainerFault> {
    /// Each check reads the files around, so only some sources are checked.
    const MOST_SOURCES: usize = 20;

    // A partial checkout can lack a file that a clone has.
    let is_in_git = |source: &str| {
        let wanted = normalized(&path.with_file_name(source));
        repository_root(file).and_then(|root| is_tracked(&root, &wanted)) == Some(true)
    };

    let mut beside = BTreeMap::new();
    for volume in volumes.filter(|own| own.source.starts_with('.') && !own.source.contains('$')) {
        beside.entry(&volume.source).or_insert(volume);
    }
    let missing: Vec<&GivenFile> = beside
        .into_values()
        .take(MOST_SOURCES)
        .filter(|own| is_missing(&own.source) && !is_in_git(&own.source))
        .collect();

    let text = (!missing.is_empty()).then(|| read_text(path))??;
    let places = missing
        .iter()
        .filter_map(|volume| Some((place_of_source(&text, volume)?, &volume.source)));
    let (place, source) = places.min_by_key(|(place, _)| place.start)?;
    Some(ContainerFault::new(
        kind(source.clone(), missing.len() - 1),
        place,
    ))
}

/// Reports connectors for Flink 1 that a service mounts into the `lib` of Flink 2.
fn mounted_old_connector(services: &[&DescribedContainer]) -> Option<FaultKind> {
    let mut official = services.iter().filter(|service| service.has_official_image);
    official.find_map(|service| {
        let names = volumes_in_lib(service).map(|volume| file_name(&volume.source));
        let jars: Vec<&str> = names.collect();
        connector_for_flink_1(
            &jars,
            service.image.as_ref()?,
            service.built_image.as_ref(),
            "a volume",
        )
    })
}

/// What a service mounts into Flink's `lib`.
fn volumes_in_lib(service: &DescribedContainer) -> impl Iterator<Item = &GivenFile> {
    let volumes = service.volumes.iter();
    volumes.filter(|volume| volume.target.starts_with("/opt/flink/lib/"))
}

/// The place of a volume's source. Another service can mount the same file elsewhere.
fn place_of_source(text: &str, volume: &GivenFile) -> Option<Span> {
    // The compose file can have `$PWD` for the first dot of the source.
    let mut places = Vec::new();
    for directory in [".", "${PWD}", "$PWD"] {
        let written = volume.source.replacen('.', directory, 1);
        let starts = starts_outside_comments(text, &written);
        places.extend(starts.map(|start| Span::new(start, start + written.len())));
    }

    let ending = format!(":{}", volume.target);
    let in_short_form = places
        .iter()
        .find(|own| text[own.end..].starts_with(&ending));
    let in_long_form = || {
        let mut targets = starts_outside_comments(text, &volume.target);
        let target = targets.find(|start| {
            let before = text[..*start].trim_end_matches([' ', '"', '\'']);
            before.ends_with("target:")
        })?;
        places.iter().min_by_key(|own| own.start.abs_diff(target))
    };
    in_short_form
        .or_else(in_long_form)
        .or(places.first())
        .copied()
}

/// The first place of a word in each line.
fn starts_outside_comments(text: &str, word: &str) -> impl Iterator<Item = usize> {
    line_spans(text).filter_map(move |line| {
        let code = text[line.start..line.end].split('#').next()?;
        code.find(word).map(|offset| line.start + offset)
    })
}

/// Reports the first file with SQL or Python that is meant for Flink, and that needs a jar that is
/// nowhere.
fn unmet_needs(
    file: &ConfigFile,
    of_flink: &[&DescribedContainer],
    others: &[&DescribedContainer],
) -> Option<FaultKind> {
    let given: Vec<PathBuf> = of_flink
        .iter()
        .flat_map(|service| given_paths(service))
        .collect();
    let shows_jars = |service: &&DescribedContainer| {
        has_only_jars_of_flink(service) || names_its_jars(service, file)
    };
    if !of_flink.iter().all(shows_jars) {
        return None;
    }

    let is_for_flink = |job_file: &Path| {
        let mut of_others = others.iter().flat_map(|service| &service.host_paths);
        // A file that Flink gets by its name is meant for Flink, even if others get its directory.
        if given.iter().any(|path| path == job_file) {
            return !of_others.any(|path| path == job_file);
        }
        is_given(job_file, &given) && !of_others.any(|path| job_file.starts_with(path))
    };
    let sources = JarSources::around(file)?;
    let sources = Option::as_ref(&sources)?;
    let has_no_further_jars =
        !sources.adds_jars && of_flink.iter().all(|c| has_only_jars_of_flink(c));
    if !has_no_further_jars && !sources.are_jars_known {
        return None;
    }

    first_unmet_needs(sources, is_for_flink)
        .or_else(|| submitted_unmet_needs(file, sources, of_flink, others))
}

/// Reports a job that is meant for the only cluster of the repository: a command submits it, or it calls
/// one of the `others` by a name that only containers know.
fn submitted_unmet_needs(
    file: &ConfigFile,
    sources: &JarSources,
    services: &[&DescribedContainer],
    others: &[&DescribedContainer],
) -> Option<FaultKind> {
    let code = (!sources.unserved_jobs.is_empty()).then(|| JobCode::around(file))?;
    if code.cluster_directories.len() > 1 || code.has_kubernetes_cluster {
        return None;
    }

    let placement = JobPlacement::of(services, &file.bounds)?;
    first_unmet_needs(sources, |job| {
        placement.is_submitted(job) || calls_kafka_service(job, others)
    })
}

/// True for a job that calls one of the `others` as its Kafka. False if one of these services can
/// run the job with jars of its own.
fn calls_kafka_service(job: &Path, others: &[&DescribedContainer]) -> bool {
    let may_run_job = |service: &&DescribedContainer| {
        contains_any(&service.service, &["client", "flink", "gateway", "sql-"])
            || service.host_paths.iter().any(|path| job.starts_with(path))
    };
    if others.iter().any(may_run_job) {
        return false;
    }

    let code = without_comments(&read_text(job).unwrap_or_default());
    let values = KAFKA_SETTINGS
        .iter()
        .flat_map(|setting| code.split(setting).skip(1));
    let mut hosts = values.filter_map(|rest| {
        let value = rest.trim_start_matches([' ', '\n', '\r', '\t', ',', ':', '=']);
        value
            .strip_prefix(['"', '\''])?
            .split([':', '"', '\''])
            .next()
    });
    hosts.any(|host| others.iter().any(|service| service.service == host))
}

/// Reports a job that needs a jar which neither its image nor any file of the repository names.
pub(super) fn unmet_needs_in_image(
    file: &ConfigFile,
    image: DerivedImage<'_>,
    job: &Path,
) -> Option<FaultKind> {
    let sources = JarSources::around(file)?;
    let sources = Option::as_ref(&sources)
        .filter(|sources| sources.are_jars_known && image.names_its_jars())?;
    first_unmet_needs(sources, |path| path == job)
}

fn first_unmet_needs(
    sources: &JarSources,
    is_started: impl Fn(&Path) -> bool,
) -> Option<FaultKind> {
    let (job_file, needs) = sources
        .unserved_jobs
        .iter()
        .find(|(path, _)| is_started(path))?;
    Some(FaultKind::UnmetNeeds {
        job_file: job_file.file_name()?.to_string_lossy().into_owned(),
        needs: needs.clone(),
    })
}

/// Reports TaskManagers without the `usrlib` of an application. Its JobManager sends them only the paths of these jars.
pub(super) fn missing_user_jars(services: &[&DescribedContainer]) -> Option<JobFault> {
    let job_manager = services.iter().find(|c| c.starts_job_manager())?;
    let command = job_manager.variables.command.join(" ").to_lowercase();
    if !command.contains("standalone-job") || !has_usrlib(job_manager) {
        return None;
    }

    let may_need_no_class = contains_any(&command, &["-py", "sql"]);
    let may_share_jars = command.contains("-jars")
        || !job_manager.config_files.is_empty()
        || contains_any(
            &read_text(&job_manager.path)?,
            &["pipeline.", "volumes_from"],
        );
    let lacks_jars = |service: &&DescribedContainer| {
        service.starts_task_manager()
            && !has_usrlib(service)
            && has_only_jars_of_flink(service)
            && !service.variables.has_entrypoint
    };
    (!may_need_no_class && !may_share_jars && services.iter().any(lacks_jars))
        .then_some(JobFault::NoUserJars)
}

fn has_usrlib(service: &DescribedContainer) -> bool {
    let copies = service
        .built_image
        .iter()
        .flat_map(|image| image.copies.iter().chain(&image.stage_copies));
    let mut files = service.volumes.iter().chain(copies);
    files.any(|file| file.target.starts_with("/opt/flink/usrlib"))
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
fn names_its_jars(service: &DescribedContainer, file: &ConfigFile) -> bool {
    let derived = service.built_image.as_ref().and_then(DerivedImage::of);
    let mut directories = service
        .volumes
        .iter()
        .filter(|volume| is_directory_for_jars(&volume.target));
    let mut words = service.variables.command.iter();

    (service.has_official_image || derived.is_some_and(DerivedImage::names_its_jars))
        && directories
            .next()
            .is_none_or(|volume| stays_empty(volume, &service.path, file))
        && directories.next().is_none()
        && !words.any(|word| contains_any(word, &["cp ", "ln ", "tar ", "unzip "]))
}

/// True for a directory below `lib` that the repository neither has nor fills. `path` is the real
/// path of the compose file.
fn stays_empty(volume: &GivenFile, path: &Path, file: &ConfigFile) -> bool {
    let directory = volume.source.trim_end_matches('/');
    // Git has no directory whose files it ignores.
    let sources = [directory, &format!("{directory}/any.jar")];
    let has_other_use = |text: &str| {
        text.lines()
            .any(|line| has_word(line, file_name(directory)) && !line.contains(&volume.target))
    };

    is_host_directory(directory)
        && !directory.contains('$')
        && volume.target.starts_with("/opt/flink/lib/")
        && sources
            .iter()
            .all(|source| is_missing_file(path, source, &file.bounds))
        && !may_fetch_jars(file)
        && !any_file_around(
            path,
            &file.bounds,
            |other| other == path || is_script(other),
            has_other_use,
        )
}
