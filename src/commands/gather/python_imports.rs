//! Finds jobs for PyFlink that import a package which the image of their client lacks.

use super::containers::{DescribedContainer, read_text};
use super::repository_lines::may_have_line;
use super::started_command::{StartedCommand, project_file};
use crate::config::dockerfile::BuiltImage;
use crate::config::manifest::{DerivedImage, JobFault, SubmitCommand, contains_any, file_name};
use crate::io::ConfigFile;

/// Common modules with their packages. Neither PyFlink nor one of these packages depends on any of
/// them.
const PACKAGES: [(&str, &str); 10] = [
    ("boto3", "boto3"),
    ("cassandra", "cassandra-driver"),
    ("confluent_kafka", "confluent-kafka"),
    ("dotenv", "python-dotenv"),
    ("elasticsearch", "elasticsearch"),
    ("kafka", "kafka-python"),
    ("psycopg2", "psycopg2-binary"),
    ("pymssql", "pymssql"),
    ("pymysql", "pymysql"),
    ("sklearn", "scikit-learn"),
];

/// Arguments of `pip install` that bring none of the [`PACKAGES`].
const NEUTRAL_ARGUMENTS: [&str; 13] = [
    "--break-system-packages",
    "--no-cache-dir",
    "--upgrade",
    "-u",
    "apache-flink",
    "apache-flink-libraries",
    "numpy",
    "pandas",
    "pip",
    "redis",
    "requests",
    "setuptools",
    "wheel",
];

/// Texts, in lower case, with which a file can give Python further modules.
const PATH_TEXTS: [&str; 12] = [
    "-packages/",
    "-pyclientexec",
    "client.executable",
    "client_executable",
    "-pyarch",
    "-pyfiles",
    "-pyfs",
    "-pypath",
    "python.archives",
    "python.files",
    "pythonpath",
    "sys.path",
];

/// `client` is the container that submits the job, and `image` its image.
pub(super) fn missing_packages(
    file: &ConfigFile,
    client: &DescribedContainer,
    image: &BuiltImage,
    job: &SubmitCommand,
) -> Option<JobFault> {
    let path = job.job_file().filter(|_| job.starts_python())?;
    let on_host = project_file(client, path, &file.bounds)?.host_path;
    let (code, installed) = (read_text(&on_host)?, installed_packages(image)?);

    let is_own_module = |module: &str| {
        let beside = on_host.with_file_name(module);
        let mut targets = client
            .files
            .iter()
            .map(|given| file_name(given.path.trim_end_matches('/')));
        beside.exists()
            || beside.with_extension("py").exists()
            || targets.any(|name| name.trim_end_matches(".py") == module)
    };
    let packages: Vec<&str> = PACKAGES
        .into_iter()
        .filter(|(module, package)| {
            imports(&code, module) && !installed.contains(package) && !is_own_module(module)
        })
        .map(|(_, package)| package)
        .collect();
    if packages.is_empty() || code.contains("install") || may_get_packages(file, client, &packages)
    {
        return None;
    }

    let job_file = file_name(path).to_owned();
    Some(JobFault::MissingPackages { job_file, packages })
}

/// An indented import does not count: it can be optional, or run only in a TaskManager.
fn imports(code: &str, module: &str) -> bool {
    let outside_texts = code
        .split("\"\"\"")
        .flat_map(|part| part.split("'''"))
        .step_by(2);
    outside_texts.flat_map(str::lines).any(|line| {
        let mut words = line.split([' ', '.', ',']);
        matches!(words.next(), Some("from" | "import")) && words.next() == Some(module)
    })
}

/// The [`PACKAGES`] of an image. `None` if it can have a package whose dependencies fctl does not
/// know.
fn installed_packages(image: &BuiltImage) -> Option<Vec<&'static str>> {
    let mut without_pip = image.clone();
    let calls: Vec<String> = without_pip
        .steps
        .extract_if(.., |step| {
            contains_any(step, &["pip install ", "pip3 install "])
        })
        .collect();

    let mut of_apt = image
        .steps
        .iter()
        .flat_map(|step| step.split(' '))
        .filter_map(|word| word.strip_prefix("python3-"));
    let has_no_other_packages = DerivedImage::of(&without_pip)?.lacks_pyflink()
        && of_apt.all(|name| ["dev", "pip", "setuptools", "venv"].contains(&name));
    if !has_no_other_packages || image.computes_variables() {
        return None;
    }

    let mut installed = Vec::new();
    let arguments = calls
        .iter()
        .filter_map(|call| Some(call.split_once(" install ")?.1));
    for argument in arguments.flat_map(str::split_whitespace) {
        let name = argument
            .trim_matches(['"', '\''])
            .split(['=', '<', '>', '~'])
            .next()?
            .to_lowercase()
            .replace('_', "-");
        if !NEUTRAL_ARGUMENTS.contains(&name.as_str()) {
            let (_, package) = PACKAGES.into_iter().find(|(_, package)| *package == name)?;
            installed.push(package);
        }
    }
    Some(installed)
}

/// True if an argument of the build, a volume or a command can add packages to the container.
fn may_get_packages(file: &ConfigFile, client: &DescribedContainer, packages: &[&str]) -> bool {
    let adds_packages = |line: &str| {
        contains_any(&line.to_lowercase(), &PATH_TEXTS)
            || line.contains("install")
                && (contains_any(line, &["exec", " -r ", " -t "]) || contains_any(line, packages))
    };
    let command = StartedCommand::of(client);
    let started = command
        .script(&file.bounds)
        .map_or_else(|| command.words.join(" "), |(_, text)| text);
    let mut targets = client.volumes.iter().map(|volume| &volume.target);

    client
        .build
        .as_ref()
        .is_none_or(|build| build.has_unknown_args)
        || contains_any(&started, &[".sh", "install"])
        || targets.any(|target| {
            contains_any(
                target,
                &["conda", "entrypoint", "env", "-packages", "/usr/"],
            )
        })
        || may_have_line(file, adds_packages)
}
