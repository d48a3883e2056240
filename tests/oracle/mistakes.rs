//! Real configurations with the mistakes that people make: fctl reports an error exactly if Flink's own classes refuse to
//! start a JobManager, a TaskManager or a job.
//!
//! `FCTL_ORACLE_CONFIGS` names a directory with configurations to change. Without it, the fixtures and the files that Flink
//! ships are changed.

use crate::mistake_kinds::{Options, make_mistake};
use crate::random::Random;
use crate::refused_by_processes::REFUSED_TEXTS;
use crate::start_table::{self, OF_PROCESSES};
use crate::{ask, files_below, fixtures, setting, shipped};
use fctl::config::decode::decode;
use fctl::config::{self, Reader};
use fctl::flink::catalogue::find_option;
use fctl::flink::version::Version;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

/// One Flink version of each kind: the oldest, the last without ignored JVM flags, the last of 1.x, and the newest.
const RELEASES: &str = "1.12.5 1.17.2 1.20.5 2.3.0";

/// Errors that are not about a start, or about something that `Starts.java` does not ask.
const OTHER_ERRORS: [&str; 23] = [
    // Only clients read it.
    "for `execution.target`",
    // The processes start without an option, for example without high availability.
    "KY001",
    "KY003",
    "HA001",
    "without high availability",
    "is not set: Flink reads",
    "not set, because a line break is missing",
    // Two clusters share something. Each of them starts alone.
    "XF001",
    // The command that starts the process may add the size.
    "no total memory size",
    // The JVM refuses the size or the flag, not Flink.
    "of a JVM",
    "KY015",
    "Java takes",
    // Two servers need one port, and `Starts.java` opens none.
    "both need port",
    // The ZooKeeper client fails, which `Starts.java` does not start.
    "SE006",
    "SE007",
    // The file system refuses the path, or it is another directory than people think. Here is no file system.
    "HA008",
    "has two slashes after `file:`",
    // A process cannot create its login file there, which `tmp_directories.rs` shows.
    "for a directory: neither JobManager nor TaskManager starts",
    // The Kubernetes API server refuses the name.
    "HA022",
    // The election on Kubernetes fails after the start.
    "HA023",
    // Flink starts with one server and another path.
    "there can be only one chroot",
    // A list in YAML is a text with brackets for the ZooKeeper client.
    "the quorum string is a YAML list",
    // The name of a host that does not exist.
    "is not the name of a host",
];

/// A configuration that is changed.
struct Source {
    /// A hash of the file.
    id: u64,
    options: Options,
}

#[test]
#[ignore = "needs Flink's jars: tests/run mistakes"]
fn processes_start_unless_fctl_reports_an_error() {
    let seed = setting("FCTL_ORACLE_SEED", 20_261_224);
    let count = setting("FCTL_ORACLE_MISTAKES", 200);
    let sources = sources();
    let mut contradictions = String::new();
    for (release, minor) in crate::releases_or(RELEASES) {
        let version = Version::parse(&minor).expect("a release");
        let root = crate::scratch();
        let dirs: Vec<PathBuf> = (0..count)
            .map(|number| {
                let own_seed = seed.wrapping_mul(1_000_003).wrapping_add(number);
                let options = with_mistakes(&sources, own_seed, version);
                write(&root.path().join(number.to_string()), &options, version)
            })
            .collect();
        let starts = compare(&release, &minor, &dirs, &mut contradictions);
        println!("Flink {release} (seed {seed}): {count} configurations, {starts} start");
    }
    assert!(
        contradictions.is_empty(),
        "FCTL_ORACLE_SEED={seed}:\n{contradictions}"
    );
}

/// One of the configurations with one or two mistakes.
///
/// A new fixture takes the place of few others: each configuration depends only on its own seed.
fn with_mistakes(sources: &[Source], seed: u64, version: Version) -> Options {
    let chosen = sources
        .iter()
        .min_by_key(|source| Random::new(seed ^ source.id).next());
    let mut options = chosen.expect("a configuration").options.clone();

    let mut random = Random::new(seed);
    for _ in 0..=random.below(2) {
        make_mistake(&mut random, &mut options, version);
    }
    options
}

/// Asks Flink and fctl about each directory. Returns the number of configurations with which everything starts.
pub(crate) fn compare(
    release: &str,
    minor: &str,
    dirs: &[PathBuf],
    contradictions: &mut String,
) -> usize {
    let lines: Vec<String> = dirs.iter().map(|dir| dir.display().to_string()).collect();
    let answers = ask::lines("Starts", release, &lines);
    let errors = errors(minor, dirs);

    // Only real processes refuse these options, and the classes do not.
    let version = Version::parse(minor).expect("a release");
    let rows = start_table::rows_of(OF_PROCESSES, version).into_iter();
    let keys = rows
        .flat_map(|row| with_old_names(row.key, version))
        .chain(REFUSED_TEXTS.map(|(_, _, key, _)| key.to_owned()));
    let mut others: Vec<String> = keys.map(|key| format!("for `{key}`")).collect();
    others.extend(OTHER_ERRORS.map(str::to_owned));

    let mut starts = 0;
    for (dir, answer) in dirs.iter().zip(&answers) {
        let reasons = answer.split('\t').filter(|reason| !reason.is_empty());
        let refused = reasons.clone().any(|reason| !reason.ends_with("=?"));
        let none = Vec::new();
        let own = errors.get(dir).unwrap_or(&none);
        let about_start = own
            .iter()
            .find(|error| !others.iter().any(|other| error.contains(other)));
        let is_false = answer.is_empty() && about_start.is_some();
        if is_false || refused && own.is_empty() {
            let text = std::fs::read_dir(dir)
                .expect("a directory")
                .next()
                .expect("a file")
                .expect("an entry");
            let text = std::fs::read_to_string(text.path()).expect("UTF-8");
            let ours = about_start.map_or("no error", String::as_str);
            writeln!(
                contradictions,
                "Flink {release}: {answer}\nfctl: {ours}\n{text}"
            )
            .expect("a string");
        }
        starts += usize::from(answer.is_empty());
    }
    starts
}

fn with_old_names(key: String, version: Version) -> Vec<String> {
    let fallbacks = find_option(&key, version)
        .into_iter()
        .flat_map(|spec| spec.fallbacks());
    let old_names = fallbacks
        .filter(|own| own.deprecated)
        .map(|own| own.key.to_owned());
    old_names.chain([key]).collect()
}

/// The errors of fctl for each directory: the rule and its message.
fn errors(minor: &str, dirs: &[PathBuf]) -> BTreeMap<PathBuf, Vec<String>> {
    let output = Command::new(env!("CARGO_BIN_EXE_fctl"))
        .env_clear()
        .args([
            "validate",
            "--format",
            "json",
            "--deployment",
            "standalone",
            "--assume-shared",
        ])
        .args(["--flink-version", minor])
        .args(dirs)
        .output()
        .expect("fctl runs");
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let mut errors: BTreeMap<PathBuf, Vec<String>> = BTreeMap::new();
    for finding in report["diagnostics"].as_array().expect("a list") {
        let path = finding["location"]["path"]
            .as_str()
            .and_then(|path| Path::new(path).parent());
        if let Some(dir) = path.filter(|_| finding["severity"] == "error") {
            let text = format!("{} {}", finding["rule"], finding["message"]);
            errors.entry(dir.to_owned()).or_default().push(text);
        }
    }
    errors
}

/// The configurations that are changed.
fn sources() -> Vec<Source> {
    let files: Vec<(Reader, Vec<u8>)> = match std::env::var_os("FCTL_ORACLE_CONFIGS") {
        Some(dir) => files_below(Path::new(&dir))
            .into_iter()
            .filter_map(|path| Some((reader(path.to_str()?)?, std::fs::read(&path).ok()?)))
            .collect(),
        None => {
            let own = fixtures().into_iter();
            let shipped = shipped::releases()
                .flat_map(|(release, _)| files_below(&shipped::shipped(&release).join("conf")));
            let shipped = shipped
                .filter_map(|path| Some((reader(path.to_str()?)?, std::fs::read(&path).ok()?)));
            own.filter_map(|(name, bytes)| Some((reader(name)?, bytes)))
                .chain(shipped)
                .collect()
        }
    };
    let sources: Vec<Source> = files
        .iter()
        .map(|(reader, bytes)| {
            let config = config::read(&decode(bytes, *reader), *reader);
            let entries = config.effective();
            Source {
                id: hash(bytes),
                options: entries
                    .map(|entry| (entry.key.clone(), entry.text()))
                    .collect(),
            }
        })
        .filter(|source| !source.options.is_empty() && source.options.len() < 300)
        // Some people call a Kubernetes object `flink-conf.yaml`.
        .filter(|source| !source.options.iter().any(|(key, _)| key == "apiVersion"))
        // A template is not what Flink reads.
        .filter(|source| {
            let mut values = source.options.iter().map(|(_, value)| value);
            !values.any(|value| value.contains(['{', '%', '$']) || value.starts_with('@'))
        })
        .collect();
    assert!(!sources.is_empty(), "no configuration to change");
    sources
}

/// FNV-1a.
fn hash(bytes: &[u8]) -> u64 {
    let start = 0xCBF2_9CE4_8422_2325;
    bytes.iter().fold(start, |hash, byte| {
        (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01B3)
    })
}

fn reader(name: &str) -> Option<Reader> {
    if name.ends_with(crate::LEGACY) {
        Some(Reader::Legacy)
    } else {
        name.ends_with(crate::YAML).then_some(Reader::Yaml)
    }
}

/// Writes the file that the version reads into a new directory.
pub(crate) fn write(dir: &Path, options: &[(String, String)], version: Version) -> PathBuf {
    std::fs::create_dir(dir).expect("a directory");
    let is_yaml = version >= Version::V2_0;
    let text = if is_yaml {
        // A key that is there twice is another mistake.
        let last: BTreeMap<&String, &String> =
            options.iter().map(|(key, value)| (key, value)).collect();
        last.iter()
            .map(|(key, value)| format!("{key}: {}\n", yaml_scalar(value)))
            .collect::<String>()
    } else {
        options
            .iter()
            .map(|(key, value)| format!("{key}: {value}\n"))
            .collect()
    };
    std::fs::write(
        dir.join(if is_yaml { crate::YAML } else { crate::LEGACY }),
        text,
    )
    .expect("a file");
    dir.to_owned()
}

fn yaml_scalar(value: &str) -> String {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "._/# ".contains(c);
    if value.chars().all(is_plain) || value.starts_with('[') && value.ends_with(']') {
        value.to_owned()
    } else {
        serde_json::to_string(value).expect("a string")
    }
}
