//! Dockerfiles that a search checks by themselves.

use crate::given_files::repository;
use crate::hidden_faults::GIT;
use crate::support::fctl;

const OLD_PLUGIN: &str =
    "FROM flink:1.17.2\nRUN cp opt/flink-s3-fs-presto-1.17.1.jar plugins/s3/\n";

/// `Dockerfile:2:5 MA027` for each error and warning about an image.
fn findings(files: &[(&str, &str)]) -> Vec<String> {
    let directory = repository(&[&[GIT], files].concat());
    let args = [
        "validate",
        "-r",
        ".",
        "--format",
        "concise",
        "--select",
        "MA015,MA020,MA023,MA027",
    ];
    let output = fctl(args).dir(directory.path()).run().stdout;
    let lines = output.lines().filter_map(|line| {
        let (place, _) = line.split_once(": ")?;
        let (_, rule) = line.strip_suffix(']')?.rsplit_once('[')?;
        Some(format!("{place} {rule}"))
    });
    lines.collect()
}

fn download(artifact: &str, version: &str) -> String {
    format!(
        "wget https://repo1.maven.org/maven2/org/apache/flink/flink-{artifact}/{version}/flink-{artifact}-{version}.jar"
    )
}

#[test]
fn a_fault_is_reported_in_its_line() {
    let old_connector = format!(
        "FROM flink:2.0.0\nRUN {}\n",
        download("sql-connector-kafka", "3.4.0-1.20")
    );
    for (text, expected) in [
        (OLD_PLUGIN, "2:12 MA015"),
        (&old_connector, "2:58 MA023"),
        ("FROM flink:1.17-java17\n", "1:1 MA027"),
        (
            "FROM flink:1.20\n# pip\nCOPY a.txt /pipeline/\nRUN pip install wren\n",
            "4:5 MA027",
        ),
        ("FROM flink:1.20\nRUN useradd flink\n", "2:5 MA027"),
        (
            "FROM flink:1.20\nRUN a || b\nCOPY a /a || true\n",
            "3:11 MA027",
        ),
    ] {
        assert_eq!(
            findings(&[("Dockerfile", text)]),
            [format!("Dockerfile:{expected}")]
        );
    }
}

#[test]
fn a_connector_no_longer_has_the_version_of_flink() {
    let missing = download("connector-kafka", "1.18.0");
    let existing = download("connector-kafka", "3.2.0-1.18");
    for (command, count) in [
        (missing.clone(), 1),
        (format!("if {missing}; then echo done; fi"), 1),
        (download("connector-jdbc_2.12", "1.17.0"), 1),
        (download("connector-jdbc", "1.16.3"), 0),
        (download("sql-connector-kafka", "1.17.2"), 0),
        (missing.replace("repo1.maven.org", "jars.example"), 0),
        (format!("{missing} || {existing}"), 0),
        (format!("curl --version # {missing}"), 0),
        (format!("if false; then {missing}; fi"), 0),
        (existing, 0),
    ] {
        let text = format!("FROM flink:1.18.1\nRUN {command}\n");
        assert_eq!(findings(&[("Dockerfile", &text)]).len(), count, "{command}");
    }
}

#[test]
fn a_finding_in_another_file_is_not_repeated() {
    let compose =
        "services:\n  jobmanager:\n    build: .\n    image: wren-flink\n    command: jobmanager\n";
    let object = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: a}\nspec:\n  image: wren\n  flinkVersion: v1_17\n";
    for other in [("compose.yaml", compose), ("wren.yaml", object)] {
        let found = findings(&[("Dockerfile", OLD_PLUGIN), other]);
        assert!(
            matches!(&found[..], [only] if only.starts_with(other.0)),
            "{found:?}"
        );
    }
}

#[test]
fn a_dockerfile_that_is_not_built_as_written_is_left_out() {
    let with_argument = format!("ARG TAG=1.17.2\n{}", OLD_PLUGIN.replace("1.17.2", "$TAG"));
    assert_eq!(findings(&[("Dockerfile", &with_argument)]).len(), 1);

    let ignored = OLD_PLUGIN.replace("RUN", "# fctl: ignore[MA015]\nRUN");
    let cases: [&[(&str, &str)]; 4] = [
        &[("dockerfile_test.go", OLD_PLUGIN)],
        &[
            ("Dockerfile", &with_argument),
            ("build.sh", "docker build --build-arg TAG=1.17.1 ."),
        ],
        &[("Dockerfile.old", OLD_PLUGIN)],
        &[("Dockerfile", &ignored)],
    ];
    for files in cases {
        assert!(findings(files).is_empty(), "{files:?}");
    }
}

#[test]
fn the_lines_around_a_finding_show_no_secret() {
    let text = "FROM flink:1.20\nENV DB_PASSWORD tern4711\nRUN useradd -p tern4711 flink\nRUN curl -ume:tern4711 jars.example\n";
    let directory = repository(&[("Dockerfile", text)]);
    let output = fctl(["validate", "-r", "."])
        .dir(directory.path())
        .run()
        .stdout;
    assert!(
        output.contains("MA027") && !output.contains("tern4711"),
        "{output}"
    );
}
