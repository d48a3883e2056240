//! What the build of an image needs, and where its jars must be.

use crate::complete_help::help;
use crate::hidden_faults::{in_compose, with_options};
use expect_test::expect;

const NONE: [&str; 0] = [];

fn build_help(dockerfile: &str) -> String {
    help("MA027", &[("Dockerfile", dockerfile)])
}

fn built_cluster(others: &str) -> String {
    with_options("", others).replace("image: flink:1.18.1", "build: .")
}

#[test]
fn apt_needs_the_archive_for_an_old_debian() {
    let check = |start| build_help(&format!("FROM {start}\nRUN apt-get update\n"));

    expect!["first replace the lines of /etc/apt/sources.list by `deb http://archive.debian.org/debian NAME main`, with the name of that Debian, such as buster; or use a newer base, with jars and packages that fit it"].assert_eq(&check("flink:1.13.1"));
    assert_ne!(
        check("python:3.8-slim-buster\nRUN pip install apache-flink"),
        ""
    );
    for start in [
        "flink:1.13",
        "flink:1.12.7",
        "python:3.8-buster",
        "flink:1.13.1\nCOPY servers.list /etc/apt/",
        "flink:1.13.1\nRUN sed -i s/deb.d/archive.d/ /etc/apt/sources.list",
    ] {
        assert_eq!(check(start), "", "{start}");
    }
}

#[test]
fn each_line_needs_an_instruction() {
    let check = |lines| build_help(&format!("FROM flink:1.20\n{lines}\n"));

    expect!["begin it with an instruction such as `RUN` or with `#`, or end the line before it with a backslash"].assert_eq(&check("RUN true\n  && true"));
    assert_ne!(build_help("\u{feff}FROM flink:1.20\nwget a\n"), "");
    for lines in [
        "run true \\ \r\n\n# a comment\n  && true",
        "RUN <<END\ntrue\nEND",
        "%%MORE%%",
    ] {
        assert_eq!(check(lines), "", "{lines}");
    }
}

#[test]
fn the_version_of_a_jar_has_three_numbers() {
    let check = |jar| {
        build_help(&format!(
            "FROM flink:1.20\nRUN wget https://repo1.maven.org/maven2/org/apache/flink/a/{jar}.jar\n"
        ))
    };

    expect![
        "in each such address, write the whole version of the artifact, as Maven Central lists it"
    ]
    .assert_eq(&check("flink-avro-1.20"));
    for jar in [
        "flink-avro-1.20.1",
        "flink-avro-1.20${PATCH%-*}",
        "flink-sql-connector-kafka-3.4.0-1.20",
        "flink-shaded-force-shading-17.0",
    ] {
        assert_eq!(check(jar), "", "{jar}");
    }
}

#[test]
fn a_used_stage_needs_its_files() {
    let check = |source, last_line| {
        let dockerfile =
            format!("FROM gradle AS jar\nCOPY {source} /a/\nFROM flink:1.20\n{last_line}\n");
        in_compose("MA020", &built_cluster(""), &[("Dockerfile", &dockerfile)])
    };

    assert_eq!(
        check("build.gradle.kts", "COPY --from=jar /a /a"),
        ["error"]
    );
    assert_eq!(check("lark/", "COPY --from=0 /a /a"), ["warning"]);
    assert_eq!(check("build.gradle.kts", ""), NONE);
}

#[test]
fn task_managers_need_the_usrlib_of_an_application() {
    const VOLUME: &str = "volumes: [./jars:/opt/flink/usrlib]";
    let check = |shared, command: &str| {
        let compose =
            with_options("", shared).replace("command: jobmanager", &format!("command: {command}"));
        help("MA026", &[("compose.yaml", &compose)])
    };

    expect![
        "give each TaskManager the same image and the same volumes for usrlib as the JobManager"
    ]
    .assert_eq(&check("", &format!("standalone-job\n    {VOLUME}")));
    let built = built_cluster("").replace("command: jobmanager", "command: standalone-job");
    assert_eq!(
        in_compose(
            "MA026",
            &built,
            &[("Dockerfile", "FROM flink:1.20\nCOPY target/ usrlib/\n")]
        ),
        NONE
    );
    assert_eq!(check(VOLUME, "standalone-job"), "");
    assert_eq!(check("", &format!("jobmanager\n    {VOLUME}")), "");
}

#[test]
fn a_job_names_a_jar_where_the_image_has_it() {
    const DOCKERFILE: &str = "FROM flink:1.20\nCOPY wren.py /jobs/\nRUN wget -P /opt/flink/lib https://repo.example/kafka-clients-3.4.0.jar\n";
    let check = |path, others| {
        let job = format!("import pyflink\nenv.add_jars('file:///opt/flink/{path}.jar')\n");
        help(
            "MA026",
            &[
                ("compose.yaml", &built_cluster(others)),
                ("Dockerfile", DOCKERFILE),
                ("wren.py", &job),
            ],
        )
    };

    expect!["remove this path from the job: Flink already loads kafka-clients-3.4.0.jar from /opt/flink/lib"].assert_eq(&check("lib/kafka-clients-3.2.0", ""));
    assert_ne!(check("usrlib/kafka-clients-3.4.0", ""), "");
    assert_eq!(check("lib/kafka-clients-3.4.0", ""), "");
    assert_eq!(
        check(
            "usrlib/kafka-clients-3.4.0",
            "volumes: [./jars:/opt/flink/usrlib]"
        ),
        ""
    );
}
