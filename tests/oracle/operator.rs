//! What fctl says that the Flink Kubernetes operator refuses, and what the operator says.

use crate::{ask, jars};
use fctl::config::manifest;
use fctl::config::value::parse_memory;
use std::path::{Path, PathBuf};
use std::process::Command;

/// `tests/run` fetches it.
const RELEASE: &str = "1.7.0";

/// The rules about objects of the operator.
const RULES: [&str; 7] = [
    "HA010", "HA020", "HA021", "HA022", "KY009", "KY013", "KY018",
];

/// What only operators up to 1.9 say. HA029 tells it, in each case with high availability off.
const NO_LONGER_REFUSED: &str = "Job could not be upgraded with last-state while HA disabled";

/// What operators before 1.7 do not say, so that fctl has only a warning about it.
const NOT_YET_REFUSED: &str = "is not supported by this operator version";

/// Texts of objects that the operator is not asked about: Amazon's operator has fields of its own, and a
/// patch is only a part of an object. Helm has to fill in a template first. The question takes one object,
/// and not the roles beside it.
const OTHER_OBJECTS: [&str; 4] = [
    "kind: ServiceAccount",
    "{{",
    "emrReleaseLabel",
    "spec:\n  jobManager:\n    replicas: 2\n  job:",
];

/// The files of the fixtures, good and bad, that a condition on their text chooses.
fn fixtures(is_wanted: impl Fn(&str) -> bool) -> Vec<PathBuf> {
    let rules = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/rules");
    let folders = std::fs::read_dir(rules).expect("the fixtures");
    let folders = folders.map(|folder| folder.expect("a folder").path());
    let files = folders.flat_map(|folder| std::fs::read_dir(folder).expect("its files"));
    let files = files.map(|file| file.expect("a file").path());
    let is_chosen = |file: &PathBuf| {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        file.extension().is_some_and(|end| end == "yaml") && is_wanted(&text)
    };
    let mut files: Vec<PathBuf> = files.filter(is_chosen).collect();
    files.sort();
    files
}

const SESSION_JOB: &str = "kind: FlinkSessionJob";

/// Every FlinkDeployment that is alone in its file.
fn deployments() -> Vec<PathBuf> {
    fixtures(|text| {
        text.contains("kind: FlinkDeployment")
            && !text.contains(SESSION_JOB)
            && !OTHER_OBJECTS.iter().any(|other| text.contains(other))
    })
}

fn bytes(text: &str) -> Option<i64> {
    parse_memory(text).ok()
}

/// The sizes of both processes, as fctl reads them in an object.
fn sizes(file: &str) -> [Option<i64>; 2] {
    let text = std::fs::read_to_string(file).expect("a file");
    let inner = manifest::find(&text).inner;
    let size = |process| {
        let key = format!("{process}.memory.process.size");
        bytes(&inner[0].config.get(&key)?.text())
    };
    ["jobmanager", "taskmanager"].map(size)
}

#[test]
#[ignore = "needs the operator's jars: tests/run oracle"]
fn the_operator_refuses_what_fctl_says() {
    let files = deployments();
    assert!(files.len() > 8, "{} deployments", files.len());
    let names: Vec<String> = files.iter().map(|f| f.display().to_string()).collect();
    let path = jars::class_path_of("operator", RELEASE);
    let answers = ask::lines_with("Operator", &path, &names);
    for (file, answer) in names.iter().zip(answers) {
        let mut parts = answer.splitn(3, '\t');
        let given = [0; 2].map(|_| bytes(parts.next().expect("a size")));
        assert_eq!(sizes(file), given, "{file}");
        let answer = parts.next().unwrap_or("");
        if answer == NO_LONGER_REFUSED || answer.contains(NOT_YET_REFUSED) {
            continue;
        }
        assert_same_verdict(file, answer);
    }
}

/// Fails unless fctl has an error exactly if the operator refuses the object.
fn assert_same_verdict(file: &str, answer: &str) {
    let run = Command::new(env!("CARGO_BIN_EXE_fctl"))
        .env_clear()
        .args(["validate", "--fail-on", "error", "--quiet", "--select"])
        .args([&RULES.join(","), file])
        .output()
        .expect("fctl runs");
    let said = String::from_utf8_lossy(&run.stdout);
    println!("{file}: {answer}");
    assert_eq!(
        run.status.code() == Some(1),
        !answer.is_empty(),
        "{file}\n{answer}\n{said}"
    );
}

#[test]
#[ignore = "needs the operator's jars: tests/run oracle"]
fn the_operator_submits_what_fctl_says() {
    let files = fixtures(|text| text.contains(SESSION_JOB) && text.contains("jarURI: "));
    assert!(files.len() > 4, "{} session jobs", files.len());
    let names: Vec<String> = files.iter().map(|f| f.display().to_string()).collect();
    let path = jars::class_path_of("operator", RELEASE);
    let answers = ask::lines_with("SessionJobs", &path, &names);
    for (file, answer) in names.iter().zip(answers) {
        assert_same_verdict(file, &answer);
    }
}
