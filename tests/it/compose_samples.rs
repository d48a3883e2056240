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
