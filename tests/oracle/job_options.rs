//! What a missing jar (MA026), HDFS without Hadoop (XF004) and wrong options of the job (KY027) do
//! to a real job.

use crate::ask;
use crate::jars::class_path;
use crate::option_cases::{OptionCase, option_cases};
use std::path::Path;
use std::process::Command;

/// Each option, and a part of the job's result.
const CASES: [(&str, &str); 3] = [
    ("pipeline.classpaths=file:///missing/birds.jar", "finished"),
    (
        "pipeline.jars=file:///missing/birds.jar",
        "/missing/birds.jar",
    ),
    (
        "state.checkpoints.dir=hdfs:///birds",
        "Hadoop is not in the classpath",
    ),
];

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_job_needs_its_jars_and_hadoop() {
    for version in ["1.12.5", "2.3.0"] {
        let directory = crate::scratch();
        let output = java_for_job(&class_path(version), directory.path())
            .arg(concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/tests/oracle/JobOptions.java"
            ))
            .args(CASES.map(|(option, _)| option))
            .output()
            .expect("java");

        let text = String::from_utf8_lossy(&output.stdout);
        let results: Vec<&str> = text
            .lines()
            .filter(|line| line.starts_with("result: "))
            .collect();
        assert_eq!(results.len(), CASES.len(), "{version}: {output:?}");
        for (result, (option, expected)) in results.iter().zip(CASES) {
            assert!(result.contains(expected), "{version}, {option}: {result}");
        }
    }
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn a_session_cluster_decides_how_many_checkpoints_remain() {
    for (version, backend) in [("1.12.5", "filesystem"), ("2.3.0", "hashmap")] {
        let directory = crate::scratch();
        let path = directory.path().display();
        let output = java_for_job(&class_path(version), directory.path())
            // The REST server cannot take uploads into a relative directory.
            .arg(format!("-Djava.io.tmpdir={path}"))
            .arg(concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/tests/oracle/Retains.java"
            ))
            .arg(format!("state.backend={backend}"))
            .arg(format!("state.checkpoints.dir=file://{path}/checkpoints"))
            .output()
            .expect("java");

        let text = String::from_utf8_lossy(&output.stdout);
        assert!(
            text.lines().any(|line| line == "retained=2"),
            "{version}: {output:?}"
        );
    }
}

/// A job with a value that no option takes shows whether Flink reads a key.
fn scripts_of(case: &OptionCase) -> [String; 2] {
    const QUERY: &str = "CREATE TABLE t (a INT) WITH ('connector'='datagen', 'number-of-rows'='1') ; SELECT COUNT(*) FROM t";

    [case.wrong, case.right].map(|(key, value)| {
        let value = if case.is_ignored { "nonsense" } else { value };
        format!("SET {key}={value} ; {QUERY}")
    })
}

#[test]
#[ignore = "needs Flink's jars: tests/run oracle"]
fn flink_ignores_or_refuses_the_reported_options() {
    let flags =
        ["lang", "util"].map(|name| format!("--add-opens=java.base/java.{name}=ALL-UNNAMED"));

    for cases in option_cases().chunk_by(|case, next| case.release == next.release) {
        let release = cases[0].release;
        let jars = [class_path(release), class_path(&format!("{release}/more"))];
        let scripts: Vec<String> = cases.iter().flat_map(scripts_of).collect();
        let answers = ask::lines_with_flags("Streams", &jars.join(":"), &flags, &scripts);

        for (case, pair) in cases.iter().zip(answers.chunks(2)) {
            let (working, failing) = if case.is_ignored {
                (&pair[0], &pair[1])
            } else {
                (&pair[1], &pair[0])
            };
            assert!(
                working == "row" && failing.contains("Exception"),
                "Flink {release}: {:?}: {pair:?}",
                case.wrong
            );
        }
    }
}

/// Java for a job that runs in its own process, for at most five minutes.
pub(crate) fn java_for_job(class_path: &str, directory: &Path) -> Command {
    let mut java = Command::new("timeout");
    java.args(["300", "java", "-Djava.io.tmpdir=.", "-cp", class_path])
        .arg("--add-opens=java.base/java.lang=ALL-UNNAMED")
        .arg("--add-opens=java.base/java.util=ALL-UNNAMED")
        .current_dir(directory);
    java
}
