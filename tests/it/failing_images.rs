//! Images that a new machine cannot pull, build or start.

use crate::given_files::{compose, repository, validate};
use crate::support::fctl;

/// How many errors and warnings a rule has for a Git repository.
fn count(rule: &str, files: &[(&str, &str)]) -> usize {
    let others = [
        (".git/HEAD", ""),
        ("other/flink-conf.yaml", "parallelism.default: 2\n"),
    ];
    let directory = repository(&[files, &others].concat());
    let report = validate(directory.path(), &["-r", ".", "--min-severity", "warning"]).json();
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    findings.filter(|finding| finding["rule"] == rule).count()
}

fn count_beside_flink(rule: &str, service: &str) -> usize {
    let text = compose(
        "flink:1.20.1",
        &format!("  one: {{{service}}}\n  two: {{{service}}}\n"),
    );
    count(rule, &[("compose.yaml", &text)])
}

const KAFKA: &str = "image: confluentinc/cp-kafka, environment: [KAFKA_ZOOKEEPER_CONNECT=zk]";

#[test]
fn failing_neighbours_are_one_finding_that_the_help_removes() {
    for (service, wrong, right) in [
        (KAFKA, "cp-kafka", "cp-kafka:7.9.0"),
        (
            "image: wurstmeister/zookeeper:3.4.6",
            "wurstmeister/zookeeper:3.4.6",
            "zookeeper:3.4.14",
        ),
        (
            "image: quay.io/minio/mc, entrypoint: [sh, -c, mc config host add a]",
            "config host add",
            "alias set",
        ),
        (
            "image: mysql:8, command: --default-authentication-plugin=mysql_native_password",
            "mysql:8",
            "mysql:8.0",
        ),
    ] {
        assert_eq!(count_beside_flink("MA037", service), 1, "{service}");
        assert_eq!(
            count_beside_flink("MA037", &service.replace(wrong, right)),
            0,
            "{service}"
        );
    }
}

#[test]
fn neighbours_that_can_work() {
    for service in [
        &format!("{KAFKA}, command: kafka-topics --list"),
        &KAFKA.replace("=zk", "=zk, KAFKA_PROCESS_ROLES=broker"),
        "image: minio/mc:RELEASE.2024-01-05T05-04-32Z, entrypoint: mc config host add a",
        "image: mysql:8-debian, command: --default-authentication-plugin=a",
        "image: 'mysql:8-oracle@sha256:0a', command: --default-authentication-plugin=a",
    ] {
        assert_eq!(count_beside_flink("MA037", service), 0, "{service}");
    }
}

#[test]
fn a_removed_image_beside_an_old_flink() {
    let text = compose("flink:1.10.3-scala_2.11", "  s3:\n    image: minio/minio\n");
    assert_eq!(count("MA031", &[("compose.yaml", &text)]), 1);
}

#[test]
fn a_path_and_an_import_do_not_explain_an_image() {
    let text = compose("pyflink", "    volumes:\n      - ./:/home/pyflink\n");
    let notebook = "[\n  \"from pyflink.table import Table\"\n]";
    assert_eq!(
        count("MA031", &[("compose.yaml", &text), ("a.ipynb", notebook)]),
        1
    );
}

#[test]
fn bases_of_bitnami_and_amazon() {
    let maven =
        "https://dlcdn.apache.org/maven/maven-3/3.9.6/binaries/apache-maven-3.9.6-bin.tar.gz";
    for (text, expected) in [
        ("FROM bitnami/flink:1.18.1\n", 1),
        ("FROM bitnamilegacy/flink:1.18.1\n", 0),
        (
            &format!(
                "FROM public.ecr.aws/emr-on-eks/flink/emr-7.0.0-flink:latest\nRUN wget {maven}\n"
            ),
            1,
        ),
    ] {
        assert_eq!(count("MA027", &[("Dockerfile", text)]), expected, "{text}");
    }
}

#[test]
fn only_an_argument_of_the_same_name_changes_a_dockerfile() {
    let dockerfile =
        "ARG FLINK=1.20.1\nFROM flink:$FLINK\nRUN apt-get update && apt-get install -y python\n";
    for (argument, expected) in [("NODE=20", 1), ("FLINK=1.14.0", 0), ("$each", 0)] {
        let script = format!("docker build --build-arg {argument} .\n");
        assert_eq!(
            count(
                "MA027",
                &[("Dockerfile", dockerfile), ("build.sh", &script)]
            ),
            expected,
            "{argument}"
        );
    }
}

const MISSING_JAR: &str = "https://repo1.maven.org/maven2/org/apache/flink/flink-sql-connector-kafka/1.20.1/flink-sql-connector-kafka-1.20.1.jar";

#[test]
fn only_the_stages_that_the_repository_builds() {
    let wrong = format!("FROM flink:1.20.1 AS wrong\nRUN wget {MISSING_JAR}\n");
    let right = "FROM flink:1.20.1 AS right\n";
    let wrong_is_last = format!("{right}{wrong}");

    for (dockerfile, script, expected) in [
        (&wrong_is_last, "docker build -t a --target right .", 0),
        (
            &wrong_is_last,
            "docker build -t a --target right .\ndocker build -t a .",
            1,
        ),
        (&wrong_is_last, "docker build -t a --target $1 .", 1),
        (
            &wrong_is_last,
            "docker build -t a --target right .\n$(DOCKER) build -t b .",
            1,
        ),
        (&wrong_is_last, "", 1),
        (
            &format!("{wrong}{right}"),
            "docker build -t a --target=wrong .",
            1,
        ),
    ] {
        let files = [("Dockerfile", dockerfile.as_str()), ("build.sh", script)];
        assert_eq!(count("MA027", &files), expected, "{script}");
    }
}

#[test]
fn the_script_behind_run_is_checked() {
    let fallback = MISSING_JAR.replace("1.20.1", "3.3.0-1.20");
    for (start, script, expected) in [
        ("RUN <<EOT", format!("set -e\nwget {MISSING_JAR}"), 1),
        (
            "USER flink\nRUN <<EOT",
            "set -e\napt-get update".to_owned(),
            1,
        ),
        (
            "RUN <<EOT",
            format!("wget {MISSING_JAR} ||\n  wget {fallback}"),
            0,
        ),
        ("RUN cat <<EOT > get.sh", format!("wget {MISSING_JAR}"), 0),
    ] {
        let text = format!("FROM flink:1.20.1\n{start}\n{script}\nEOT\n");
        assert_eq!(count("MA027", &[("Dockerfile", &text)]), expected, "{text}");
    }
}

#[test]
fn a_pod_whose_image_always_starts_a_job_manager() {
    let dockerfile =
        "FROM flink:1.20.1\nENTRYPOINT [\"/opt/flink/bin/jobmanager.sh\", \"start-foreground\"]\n";
    let pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: worker}\nspec:\n  containers:\n    - name: taskmanager\n      image: acme/my-flink:1\n      args: [taskmanager]\n";

    for (rest, expected) in [("", 1), ("      command: [/docker-entrypoint.sh]\n", 0)] {
        let files = [
            ("Dockerfile", dockerfile),
            ("build.sh", "docker build -t acme/my-flink:1 ."),
            ("pod.yaml", &format!("{pod}{rest}")),
        ];
        assert_eq!(count("MA022", &files), expected, "{rest}");
    }
}

#[test]
fn no_role_is_called_standalone_jobmanager() {
    let text = compose("flink:1.20.1", "").replace("jobmanager", "standalone-jobmanager");
    assert_eq!(count("MA017", &[("compose.yaml", &text)]), 1);
}

#[test]
fn the_arguments_of_minios_client_are_hidden() {
    for command in [
        "mc config host add",
        "until (/usr/bin/mc config host add",
        "mc admin user add",
    ] {
        let client = format!(
            "  client:\n    image: minio/mc\n    entrypoint: sh -c \"{command} s3 me hunter2\"\n"
        );
        let directory = repository(&[("compose.yaml", &compose("flink:1.20.1", &client))]);

        let report = fctl(["validate", "compose.yaml"])
            .dir(directory.path())
            .run()
            .stdout;
        assert!(
            report.contains("entrypoint:") && !report.contains("hunter2"),
            "{report}"
        );
    }
}
