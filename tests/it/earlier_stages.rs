//! Failing steps in the stages from which a Dockerfile copies files (MA027).

use crate::given_files::{repository, validate};

const JARS: &str = "FROM alpine:3.20 AS jars\nRUN wget https://repo1.maven.org/maven2/org/apache/flink/\
    flink-sql-connector-kafka/1.18.1/flink-sql-connector-kafka-1.18.1.jar\n";
const TOOLS: &str = "FROM debian:12 AS tools\nRUN curl -O https://dl.bintray.com/wren-1.deb\n";

fn reported_lines(dockerfile: &str, script: &str) -> Vec<u64> {
    let directory = repository(&[
        ("Dockerfile", dockerfile),
        ("build.sh", script),
        (".git/HEAD", ""),
    ]);
    let report = validate(directory.path(), &["--recursive", "."]).json();
    let findings = report["diagnostics"].as_array().expect("findings").iter();
    findings
        .map(|finding| finding["location"]["line"].as_u64().expect("a line"))
        .collect()
}

#[test]
fn only_needed_stages_count() {
    for (rest, lines) in [
        ("FROM flink:1.18.1", &[][..]),
        (
            "FROM jars AS more\nFROM flink:1.18.1\nCOPY --from=more /a /a",
            &[2],
        ),
        (
            "RUN python <<END\nfrom a import b\nEND\nFROM openjdk:11\nFROM flink:1.18.1\nCOPY --from=2 /a /a",
            &[8],
        ),
        ("FROM flink:1.18.1\nCOPY --from=jars /a /a", &[2]),
        ("FROM flink:1.18.1\nCOPY --from=1 /a /a", &[4]),
        (
            "COPY --from=jars /a /a\nFROM flink:1.18.1\nCOPY --from=tools /a /a",
            &[2, 4],
        ),
        (
            "FROM jars AS more\nFROM flink:1.18.1\nCOPY --from=jars /a /a\nCOPY --from=more /b /b",
            &[2],
        ),
        ("FROM eclipse-temurin:17\nCOPY --from=jars /a /a", &[2]),
        ("FROM eclipse-temurin:17\nCOPY --from=tools /a /a", &[]),
    ] {
        assert_eq!(
            reported_lines(&format!("{JARS}{TOOLS}{rest}\n"), ""),
            lines,
            "{rest}"
        );
    }
}

#[test]
fn an_argument_hides_only_what_it_can_change() {
    let check = |dockerfile: &str| reported_lines(dockerfile, "docker build --build-arg V=$V .");
    let stage = JARS
        .replace("1.18.1", "${V}")
        .replace("RUN", "ARG V=1.18.1\nRUN");

    assert!(
        check(&format!(
            "{stage}FROM flink:1.18.1\nCOPY --from=jars /a /a\n"
        ))
        .is_empty()
    );
    assert!(check("ARG V=2.2.0\nFROM flink:$V\nRUN apt-get update\n").is_empty());
    assert_eq!(
        check("FROM flink:2.2.0\nARG V=1\nRUN apt-get update\n"),
        [3]
    );
}

#[test]
fn options_of_the_shell_hide_no_failure() {
    let check = |end| {
        reported_lines(
            &format!("FROM flink:2.2.0\nRUN set -eux; apt-get update && ls{end}\n"),
            "",
        )
    };

    assert_eq!(check(""), [2]);
    assert!(check("; ls").is_empty());
    assert!(check(" || true").is_empty());
}

#[test]
fn a_later_stage_can_have_the_fallback() {
    let check = |end: &str, step: &str| {
        let rest =
            format!("FROM jars AS more\n{step}\nFROM flink:1.18.1\nCOPY --from=more /a /a\n");
        reported_lines(&format!("{}{end}\n{rest}", JARS.trim_end()), "")
    };
    let fallback = JARS
        .lines()
        .last()
        .expect("a download")
        .replace("1.18.1", "3.1.0-1.18");

    assert!(check(" || true", &fallback).is_empty());
    assert_eq!(check(" || true", "RUN ls"), [2]);
    assert_eq!(check("", &fallback), [2]);
}
