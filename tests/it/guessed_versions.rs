//! Files whose Flink version no container and no option of the command line gives.

use crate::given_files::repository;
use crate::idle_options::{assert_reported, assert_silent};
use crate::setup_faults::assert_finding;
use crate::support::fctl;

const PLAIN: &str = "flink-conf.yaml";
const PROBING: &str = "metrics.system-resource-probing-interval: 500\n";

#[test]
fn the_scripts_of_the_repository_give_a_better_guess() {
    const DOWNLOAD: &str = "wget https://mirror.example/flink-1.16.2-bin-scala_2.12.tgz\n";

    for (script, version) in [
        (DOWNLOAD, "1.16"),
        ("export FLINK_VERSION=\"1.14.5\"\n", "1.14"),
        ("cp conf/* flink-1.13.2/conf\n# flink-1.17.1/bin\n", "1.13"),
        (&format!("{DOWNLOAD}cd flink-1.18.1/bin\n"), "1.20"),
        ("java -jar orders-flink-1.14.0.jar\n", "1.20"),
        (
            "cp orders-flink-1.1.0/conf/* conf\nrm -r /opt/flink-1.13.6/\n",
            "1.20",
        ),
        (
            "OLD_FLINK_VERSION=1.13.6\nFLINK_VERSION=${1:-1.18}\n",
            "1.18",
        ),
        // Flink 2 does not read this file.
        ("FLINK_VERSION=2.0.0\n", "1.20"),
    ] {
        let path = "cluster/flink-conf.yaml";
        let directory = repository(&[(".git/HEAD", ""), (path, PROBING), ("setup/a.sh", script)]);
        let run = fctl(["validate", path]).dir(directory.path()).run();

        let expected =
            format!("VERSION GUESSED: fctl checked this configuration for Flink {version};");
        assert!(run.stdout.contains(&expected), "{script}{}", run.stdout);
    }
}

#[test]
fn an_older_version_can_refuse_the_unit() {
    assert_reported(PLAIN, PROBING, "info KY005");
    assert_reported(PLAIN, PROBING, "older Flink versions accept no unit here");
    assert_reported(PLAIN, &PROBING.replace("500", "5"), "warning KY005");
    assert_silent(
        PLAIN,
        "execution.checkpointing.interval: 500",
        "accept no unit",
    );
}

#[test]
fn the_ververica_platform_has_the_version_in_its_artifact() {
    let text = "\
apiVersion: compute.streamnative.io/v1alpha1
kind: FlinkDeployment
metadata: {name: wren}
spec:
  template:
    artifact: {flinkVersion: 1.17.2}
    flinkConfiguration: {high-availability: kubernetes, state.checkpoints.dir: ''}
";
    let directory = repository(&[("wren.yaml", text)]);
    let run = fctl(["validate", "wren.yaml"]).dir(directory.path()).run();

    assert!(
        run.stdout.contains("Flink 1.17 (flinkVersion)"),
        "{}",
        run.stdout
    );
    assert!(!run.stdout.contains("error"), "{}", run.stdout);
}

#[test]
fn a_newer_option_refutes_the_version_of_a_script() {
    let directory = repository(&[
        (".git/HEAD", ""),
        (PLAIN, "high-availability.type: zookeeper\n"),
        ("old/install.sh", "FLINK_VERSION=1.13.6\n"),
    ]);
    let run = fctl(["validate", PLAIN]).dir(directory.path()).run();
    assert!(
        run.stdout.contains("Flink 1.20 (assumed)"),
        "{}",
        run.stdout
    );
}

#[test]
fn a_range_in_a_page_is_not_the_version_of_the_project() {
    let job = "CREATE TABLE birds (timestamp BIGINT) WITH ('connector' = 'datagen');\n";
    for (page, expected) in [("Needs Flink 1.9+", "timestamp"), ("Runs on Flink 1.9", "")] {
        let files = [
            (".git/HEAD", ""),
            ("Dockerfile", "FROM flink:1.20.1\n"),
            ("README.md", page),
            ("birds.sql", job),
        ];
        assert_finding("MA033", &files, expected);
    }
}

#[test]
fn jobs_that_were_not_checked_have_no_fault() {
    const JOB: &str = "from pyflink.table import TableEnvironment\n";

    let files = [
        ("a.py", JOB),
        ("b.py", JOB),
        ("requirements.txt", "apache-flink==1.11.3\n"),
    ];
    let directory = repository(&[&files[..], &[(".git/HEAD", "")]].concat());
    let run = fctl(["validate", "--recursive", "."])
        .dir(directory.path())
        .run();
    let line = "info [MA032] the imports and calls were not checked";
    assert!(run.stdout.contains(line), "{run:#?}");
}
