//! Builds that Docker Compose skips (MA040). `tests/oracle/compose_pull.rs` asks the real program.

use crate::setup_faults::{assert_finding, cluster};

const DOCKERFILE: (&str, &str) = ("Dockerfile", "FROM flink:1.20.1\n");
const PULLS: &str = "pulls `flink:1.20.1` and skips `build`";

#[test]
fn only_a_published_name_is_pulled() {
    for (image, lines, expected) in [
        ("flink:1.20.1", "build: .", PULLS),
        ("flink", "build: {context: .}", "pulls `flink` and"),
        ("flink:1.20.1", "build: .\n    pull_policy: build", ""),
        ("flink:1.20.1", "", ""),
        ("flink:1.20.1-python", "build: .", ""),
        ("flink:1.17.2-java17", "build: .", ""),
        ("flink:${TAG}", "build: .", ""),
        ("flink:2.1-SNAPSHOT", "build: .", ""),
        ("flink:1.0.0", "build: .", ""),
        ("my-flink", "build: .", ""),
    ] {
        let text = cluster(lines).replace("flink:1.20.1", image);
        assert_finding("MA040", &[("compose.yaml", &text), DOCKERFILE], expected);
    }
}

#[test]
fn a_script_or_a_page_can_ask_for_the_build() {
    let text = cluster("build: .");
    for (name, content, expected) in [
        ("README.md", "Run `docker compose up -d`.", PULLS),
        ("README.md", "Run `docker compose up --build`.", ""),
        ("bin/up", "docker compose up --build", ""),
        ("Makefile", "up:\n\t$(DC) build\n", ""),
        ("docs/start/local.md", "docker-compose \\\n build", ""),
    ] {
        let files = [
            ("compose.yaml", text.as_str()),
            DOCKERFILE,
            (".git/HEAD", ""),
            (name, content),
        ];
        assert_finding("MA040", &files, expected);
    }
}

#[test]
fn the_build_of_a_client_need_not_replace_the_image_of_the_cluster() {
    let text = cluster("") + "  client: {image: 'flink:1.20.1', build: .}\n";
    let dockerfile = "FROM flink:1.20.1\nENTRYPOINT [\"tail\", \"-f\", \"/dev/null\"]\n";

    let files = [("compose.yaml", text.as_str()), ("Dockerfile", dockerfile)];
    assert_finding("MA040", &files, PULLS);
    assert_finding("MA017", &files, "");
}
