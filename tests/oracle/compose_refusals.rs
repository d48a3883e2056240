//! MA020 must be an error exactly where each version of Docker Compose refuses one of these services.

use crate::compose::programs;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

/// Mistakes, and correct lines that look like them.
const LINES: &[&str] = &[
    "environment: A=b",
    "environment: [A=b]",
    "environment:\n    - A: b",
    "environment:\n    - A:",
    "environment:\n    - A=b: c",
    "environment:\n    - 'A=b: c'",
    "environment:\n      A:",
    "ports:",
    "ports: 8081:8081",
    "ports:\n    - 8081: 8081",
    "ports:\n    - 8081:8081",
    "ports:\n    - target: 8081",
    "volumes:\n    - ./a: /a",
    "volumes:\n    - ./a:/a",
    "volumes:\n    - {type: tmpfs, target: /a}",
    "volumes: [data:/a]",
    "depends_on: [other]",
    "comand: jobmanager",
    "x-note: a",
    "healthcheck: {test: [curl, a]}",
    "healthcheck: {test: [CMD, curl, a]}",
    "healthcheck: {test: [NONE]}",
    "healthcheck: {test: a, timeout: 0}",
    "healthcheck: {test: a, timeout: '0'}",
    "healthcheck: {test: a, interval: 10}",
    "healthcheck: {test: a, interval: 5 s}",
    "healthcheck: {test: a, interval: 1m30s}",
    "healthcheck: {test: a, start_period: 1min}",
    "healthcheck: {test: a, start_period: 1d}",
    "healthcheck: {test: a, retry: 3}",
    "deploy: {memory: 1g}",
    "deploy: {resources: {memory: 1g}}",
    "deploy: {resources: {requests: {memory: 1g}}}",
    "deploy: {resources: {limits: {cpu: 1}}}",
    "deploy: {resources: {limits: {cpus: 1, memory: 4g, pids: 999}}}",
    "deploy: {resources: {reservations: {pids: 999}}}",
    "deploy: {resources: {reservations: {cpus: 1, memory: 1g, devices: [], generic_resources: []}}}",
    "stop_grace_period: 30",
    "stop_grace_period: 1m",
    "mem_limit: 2Gi",
    "mem_limit: 2GiB",
    "mem_limit: 2 GB",
    "mem_limit: 1,5g",
    "mem_limit: 1.5g",
    "mem_limit: 1_000_000_000",
    "mem_limit: 2Gi\n    profiles: [a]",
    "memswap_limit: -1",
    "shm_size: 512Mi",
    "deploy: {resources: {reservations: {memory: 2Gi}}}",
    "deploy: {resources: {limits: {cpus: 500m}}}",
    "cpus: '0.5'",
    "cpus: 500m",
    "restart: false",
    "restart: 'false'",
    "restart: no",
    "user: 9999",
    "user: !override 0",
    "restart: !reset false",
    "ports: !reset ['80811:80']",
    "user: '9999'",
    "user: 9999:9999",
    "ports: ['80811:8081']",
    "ports: ['8081:80811/tcp']",
    "ports: ['8081: 8081']",
    "ports: ['8081:']",
    "ports: [':8081', 8082, '8083-8085:8083', '8086/udp']",
    "ports: ['8081:8081:8081']",
    "ports: ['localhost:8081:8081']",
    "ports: ['127.0.0.1:8081:8081', '127.0.0.1::8082', '[::1]:8083:8083', '::1:8084:8084']",
    "ports: ['127.0.0.1:8081']",
    "depends_on: {a: {condition: healthy}}\n  a: {image: a}",
    "depends_on: {a: {condition: service_started}}\n  a: {image: a}",
    "depends_on: [boss]",
    "depends_on: [a]\n  a: {image: a, depends_on: [b]}\n  b: {image: b, depends_on: [boss]}",
    "depends_on: [a, b]\n  a: {image: a, depends_on: [b]}\n  b: {image: b}",
    "depends_on: {a: {condition: service_started, required: false}}\n  a: {image: a, depends_on: [boss]}",
    "logging: {max-size: 1m}",
    "logging: {driver: local, options: {max-size: 1m}}",
    "user: ${NAME:flink}",
    "user: ${NAME:-flink}",
    "container_name: boss\n    scale: 2",
];

fn run(program: &Path, arguments: &[&str], directory: &Path) -> Output {
    Command::new(program)
        .env_clear()
        .env("HOME", directory)
        .args(arguments)
        .current_dir(directory)
        .output()
        .expect("the program runs")
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn fctl_refuses_what_docker_compose_refuses() {
    let (scratch, programs) = (crate::scratch(), programs());
    let directory = scratch.path();

    for lines in LINES {
        let text = format!(
            "services:\n  boss:\n    image: flink:1.20.1\n    command: jobmanager\n    {lines}\n"
        );
        fs::write(directory.join("compose.yaml"), text).expect("a file");

        let is_refused = programs.iter().all(|program| {
            let answer = run(program, &["-p", "test", "config", "-q"], directory);
            !answer.status.success()
        });
        let fctl = Path::new(env!("CARGO_BIN_EXE_fctl"));
        let report = run(fctl, &["validate", "compose.yaml"], directory).stdout;
        let report = String::from_utf8_lossy(&report);
        assert!(!report.is_empty(), "{lines}");
        assert_eq!(
            report.contains("error [MA020]"),
            is_refused,
            "{lines}\n{report}"
        );
    }
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn an_undefined_name_only_counts_with_the_profile() {
    let scratch = crate::scratch();
    let directory = scratch.path();

    for field in [
        "depends_on: [db]",
        "networks: [back]",
        "volumes: ['data:/data']",
    ] {
        let text = format!(
            "services:\n  boss: {{image: flink}}\n  shop: {{image: flink, profiles: [a], {field}}}\n"
        );
        fs::write(directory.join("compose.yaml"), text).expect("a file");

        for program in programs() {
            let accepts = |flags: &[&str]| {
                let arguments = [flags, &["-p", "test", "config", "-q"]].concat();
                run(&program, &arguments, directory).status.success()
            };
            assert!(accepts(&[]) && !accepts(&["--profile", "a"]), "{field}");
        }
    }
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn an_included_file_must_have_the_missing_name() {
    let scratch = crate::scratch();
    let directory = scratch.path();
    let part = "services: {db: {image: db}}\nnetworks: {back: }\nvolumes: {data: }\n";
    fs::write(directory.join("part.yaml"), part).expect("a file");

    for (field, is_refused) in [
        (
            "depends_on: [db], networks: [back], volumes: ['data:/data']",
            false,
        ),
        ("depends_on: [cache]", true),
        ("networks: [front]", true),
        ("volumes: ['state:/data']", true),
    ] {
        let text = format!(
            "include: [part.yaml]\nservices:\n  boss: {{image: 'flink:1.20.1', command: jobmanager, {field}}}\n"
        );
        fs::write(directory.join("compose.yaml"), text).expect("a file");

        for program in programs() {
            let answer = run(&program, &["-p", "test", "config", "-q"], directory);
            assert_eq!(!answer.status.success(), is_refused, "{field}");
        }
        let fctl = Path::new(env!("CARGO_BIN_EXE_fctl"));
        let report = run(fctl, &["validate", "compose.yaml"], directory).stdout;
        let report = String::from_utf8_lossy(&report);
        assert_eq!(report.contains("error [MA020]"), is_refused, "{report}");
    }
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn an_included_file_can_use_the_names_of_the_including_one() {
    let scratch = crate::scratch();
    let directory = scratch.path();
    for name in [".git", "deploy", "flink"] {
        fs::create_dir(directory.join(name)).expect("a directory");
    }
    let part =
        "services:\n  boss: {image: 'flink:1.20.1', command: jobmanager, depends_on: [db]}\n";
    let whole = "include: [../flink/compose.yaml]\nservices: {db: {image: db}}\n";
    fs::write(directory.join("flink/compose.yaml"), part).expect("a file");
    fs::write(directory.join("deploy/compose.yaml"), whole).expect("a file");

    for program in programs() {
        let accepts = |name: &str| {
            let arguments = ["-p", "test", "config", "-q"];
            run(&program, &arguments, &directory.join(name))
                .status
                .success()
        };
        assert!(
            accepts("deploy") && !accepts("flink"),
            "{}",
            program.display()
        );
    }

    let fctl = Path::new(env!("CARGO_BIN_EXE_fctl"));
    let report = run(fctl, &["validate", "--recursive", "."], directory).stdout;
    let report = String::from_utf8_lossy(&report);
    assert!(
        report.contains("flink/compose.yaml") && !report.contains("MA020"),
        "{report}"
    );
}

#[test]
#[ignore = "needs Docker Compose: tests/run oracle"]
fn docker_compose_needs_each_named_file() {
    let scratch = crate::scratch();
    let directory = scratch.path();

    for naming in [
        "include: [base.yaml]",
        "  shop: {extends: {file: base.yaml, service: base}}",
        "  shop: {profiles: [a], extends: {file: base.yaml, service: base}}",
    ] {
        let text = format!("services:\n  boss: {{image: flink}}\n{naming}\n");
        fs::write(directory.join("compose.yaml"), text).expect("a file");

        for program in programs() {
            let answer = run(&program, &["-p", "test", "config", "-q"], directory);
            let error = String::from_utf8_lossy(&answer.stderr);
            assert!(!answer.status.success(), "{naming}");
            assert!(error.contains("base.yaml"), "{naming}: {error}");
        }
    }
}
