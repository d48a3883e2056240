//! Kinds of mistakes in compose files, and in the Dockerfiles that they build.

use crate::field_samples::severities;

const GIT: (&str, &str) = (".git/HEAD", "");

/// A compose file with both processes. `both` are further lines of each service, and `end` follows them.
fn cluster(both: &str, end: &str) -> String {
    let lines = both.trim_end().replace('\n', "\n    ");
    format!(
        "services:
  jobmanager:
    command: jobmanager
    {lines}
  taskmanager:
    command: taskmanager
    {lines}
{end}"
    )
}

const IMAGE: &str = "image: flink:1.20.1\n";

fn count(rule: &str, compose: &str, others: &[(&str, &str)]) -> usize {
    let files = [&[GIT, ("compose.yaml", compose)], others].concat();
    let found = severities(rule, &files);
    found.iter().filter(|severity| *severity != "info").count()
}

#[test]
fn keys_and_values_that_the_schema_refuses() {
    for (end, expected) in [
        ("networks:\n  quay:\n  broker: {image: kafka}\n", 1),
        ("broker: {image: kafka}\n", 1),
        ("volume: {quay: }\n", 1),
        ("volumes:\n", 1),
        ("volumes: [quay]\n", 1),
        ("  volumes: {quay: }\n", 1),
        ("    enviroment: [A=b]\n", 1),
        ("    deploy: {replica: 2}\n", 1),
        ("    ports: 8081:8081\n", 1),
        ("    depends_on:\n", 1),
        ("    ports: !reset null\n", 0),
        ("    x-note: a\nx-other: {image: kafka}\n", 0),
        ("    type: compose\ntooling: {a: b}\n", 0),
        ("volumes: {quay: {driver: local}, pier: }\n", 0),
    ] {
        assert_eq!(count("MA020", &cluster(IMAGE, end), &[]), expected, "{end}");
    }
}

#[test]
fn a_dockerfile_that_cannot_be_built() {
    let compose = cluster("build: .", "");
    for (rule, lines, expected) in [
        ("MA020", "1.17.2-java17", 1),
        ("MA020", "1.18.1-java17", 0),
        ("MA020", "1.20.1\nRUN groupadd -r flink && id", 1),
        ("MA020", "1.20.1\nRUN groupadd -r flink || true", 0),
        ("MA020", "1.20.1\nRUN useradd quay -g flink", 0),
        ("MA020", "1.20.1\nCOPY --chown=flink:flink a/job.py /", 1),
        ("MA020", "1.20.1\nCOPY ../compose.yaml /", 0),
        ("MA020", "1.20.1\nCOPY job.jar /", 0),
        ("MA020", "1.20.1\nCOPY local.sql /", 0),
        ("MA015", "1.18\nRUN cp opt/flink-cep-1.18.0.jar lib", 1),
        ("MA015", "1.18\nRUN cp opt/flink-cep-1.18.1.jar lib", 0),
        ("MA015", "1.18\nRUN cp opt/flink-cep-*.jar lib", 0),
    ] {
        let dockerfile = format!("FROM flink:{lines}\n");
        let files = [("Dockerfile", &*dockerfile), (".gitignore", "*.sql\n")];
        assert_eq!(count(rule, &compose, &files), expected, "{lines}");
    }

    assert_eq!(count("MA020", &compose, &[]), 1);
    let pulled = cluster("image: flink:1.19-scala_2.11", "");
    assert_eq!(count("MA020", &pulled, &[]), 1);
}

#[test]
fn a_dockerfile_above_the_compose_file_is_read() {
    let compose = cluster("build: ..", "");
    let dockerfile = ("Dockerfile", "FROM flink:1.17.2-java17\n");
    let files = [GIT, ("docker/compose.yaml", &compose), dockerfile];
    assert_eq!(severities("MA020", &files), ["error"]);
}

#[test]
fn a_snapshot_has_jars_of_its_own() {
    let lines = "image: ghcr.io/apache/flink-docker:1.20-SNAPSHOT\nenvironment: [ENABLE_BUILT_IN_PLUGINS=flink-s3-fs-presto-1.20-SNAPSHOT.jar]";
    for image in [
        lines,
        &lines.replace("ghcr.io/apache/flink-docker", "flink"),
    ] {
        assert_eq!(count("MA015", &cluster(image, ""), &[]), 0);
    }
}

#[test]
fn a_mounted_file_that_nothing_creates() {
    let lines = "entrypoint: /start.sh\nvolumes: [./conf/config.yaml:/opt/flink/conf/config.yaml]";
    let compose = cluster(&format!("{IMAGE}{lines}"), "");
    for (other, expected) in [
        (("README.md", ""), 1),
        (("templates/config.tpl", ""), 0),
        (("infra/main.tf", "filename = \"../conf/config.yaml\""), 0),
        (("conf/.gitignore", "config.yaml"), 0),
    ] {
        assert_eq!(count("CF013", &compose, &[other]), expected, "{other:?}");
    }
}
