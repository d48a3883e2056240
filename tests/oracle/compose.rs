//! Docker Compose must read the same services from a file with `extends` as fctl does, and split a
//! command into the same words.

use crate::programs::versions_of;
use fctl::config::manifest::CommandWords;
use fctl::config::yaml::document::{Part, documents};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const BASE: &str = "\
services:
  base:
    image: flink:1.20.1
    build: {context: ., args: [A=1, B=1]}
    command: [jobmanager, -Da=1]
    entrypoint: [a, b]
    environment: [A=1, B=1]
    env_file: [a.env]
    labels: {a: one, b: one}
    ports: ['8081:8081', {target: 6123, published: '6123'}]
    volumes: ['./a:/a', './b:/b:ro', /c, {type: bind, source: ./d, target: /d}]
    networks: [one]
    depends_on: [kafka]
    healthcheck: {test: [CMD, a], interval: 10s}
    deploy: {resources: {limits: {memory: 2g, cpus: '1'}}}
    user: root
  kafka: {image: kafka}
  s3: {image: s3}
";

/// The keys of a service that extends `base`.
const HEIRS: [&str; 13] = [
    "command: taskmanager, user: flink",
    "command: [taskmanager], entrypoint: [c]",
    "environment: [B=2, C=2], build: {args: [B=2]}",
    "labels: {b: two, c: two}, env_file: [b.env]",
    "ports: ['8081:8081', '8082:8081', {target: 6123, published: '6124'}]",
    "volumes: ['./x:/b', './y:/c', './z:/d', './a:/e']",
    "volumes: [{type: bind, source: ./x, target: /a}]",
    "networks: [two], depends_on: [s3]",
    "networks: {two: {aliases: [a]}}, depends_on: {s3: {condition: service_healthy}}",
    "healthcheck: {test: [CMD, b]}, deploy: {resources: {limits: {memory: 1g}}}",
    "ports: !reset [], user: !reset null",
    "ports: !override ['1:1'], labels: !override {c: two}",
    "<<: {image: 'flink:2.0.0'}",
];

fn to_json(part: Part<'_>) -> Value {
    if let Some(text) = part.text() {
        text.into()
    } else if part.is_map() {
        part.pairs()
            .map(|(key, value)| (key.text().expect("a key").to_owned(), to_json(value)))
            .collect()
    } else {
        part.items().map(to_json).collect()
    }
}

/// What `docker-compose config` makes of a file. The order of ports and volumes means nothing.
fn normal_form(program: &Path, directory: &Path, text: &str) -> Value {
    fs::write(directory.join("compose.yaml"), text).expect("a file");
    let run = Command::new(program)
        .env_clear()
        .env("HOME", directory)
        .args(["-p", "test", "config", "--format", "json"])
        .current_dir(directory)
        .output()
        .expect("Docker Compose runs");
    assert!(
        run.status.success(),
        "{}\n{text}",
        String::from_utf8_lossy(&run.stderr)
    );

    let mut project: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    for service in project["services"]
        .as_object_mut()
        .expect("a map")
        .values_mut()
    {
        // A network without settings is null or an empty map.
        let networks = service["networks"].as_object_mut().expect("networks");
        for settings in networks.values_mut().filter(|settings| settings.is_null()) {
            *settings = json!({});
        }
        for key in ["ports", "volumes"] {
            if let Some(Value::Array(items)) = service.get_mut(key) {
                items.sort_by_key(Value::to_string);
            }
        }
    }
    project
}

pub(crate) fn programs() -> Vec<PathBuf> {
    versions_of("compose", "docker-compose")
}

/// Compares all sequences of three pieces, between two words and in both kinds of quotes.
#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn commands_are_split_as_in_docker_compose() {
    const PIECES: [&str; 10] = ["a", " ", "\n", "\\", "\"", "'", "&&", ";", " 2>", "|"];

    let middles = PIECES.iter().flat_map(|first| {
        PIECES
            .iter()
            .flat_map(move |second| PIECES.map(|third| format!("{first}{second}{third}")))
    });
    let commands: Vec<String> = middles
        .flat_map(|middle| ["", "\"", "'"].map(|quote| format!("x {quote}{middle}{quote} y")))
        .filter(|command| CommandWords::split(command).is_some())
        .collect();
    assert!(commands.len() > 1_000);

    let services: Value = commands
        .iter()
        .enumerate()
        .map(|(index, command)| {
            (
                format!("s{index}"),
                json!({"image": "x", "command": command}),
            )
        })
        .collect();
    let (directory, text) = (crate::scratch(), json!({"services": services}).to_string());

    for program in programs() {
        let project = normal_form(&program, directory.path(), &text);
        for (index, command) in commands.iter().enumerate() {
            let words = CommandWords::split(command).expect("words").words;
            let texts: Value = words.into_iter().map(|word| word.text).collect();
            let expected = &project["services"][format!("s{index}")]["command"];
            assert_eq!(texts, *expected, "{}: {command:?}", program.display());
        }
    }
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn services_inherit_as_in_docker_compose() {
    let directory = tempfile::tempdir().expect("a directory");
    for (name, text) in [("a.env", "D=1\nE=1\n"), ("b.env", "E=2\n")] {
        fs::write(directory.path().join(name), text).expect("a file");
    }
    let programs = programs();

    for keys in HEIRS {
        let written = format!(
            "{BASE}  heir: {{extends: base, {keys}}}\n  last: {{extends: {{service: heir}}}}\nnetworks: {{one: {{}}, two: {{}}}}\n"
        );
        let (_, document) = documents(&written).next().expect("a document");
        let merged = to_json(document.expect("YAML").root().expect("a map")).to_string();
        assert!(!merged.contains("extends"), "{keys}");

        for program in &programs {
            assert_eq!(
                normal_form(program, directory.path(), &merged),
                normal_form(program, directory.path(), &written),
                "{}: {keys}",
                program.display()
            );
        }
    }
}
