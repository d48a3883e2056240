//! Plain configurations, and the compose files and Dockerfiles that give them to Flink.

use crate::support::{Run, fctl};
use std::fs;
use std::path::Path;

/// Writes files, each with its text, into a new directory.
pub(crate) fn repository(files: &[(&str, &str)]) -> tempfile::TempDir {
    let directory = tempfile::tempdir().expect("a directory");
    for (name, text) in files {
        let path = directory.path().join(name);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a directory");
        fs::write(path, text).expect("a file");
    }
    directory
}

pub(crate) fn validate(directory: &Path, args: &[&str]) -> Run {
    let format = ["--format", "json"];
    fctl(["validate"].iter().chain(args).chain(&format))
        .dir(directory)
        .run()
}

/// `1.17 (image flink:1.17 in docker-compose.yml)`, for the only configuration of a report.
fn version(directory: &Path, args: &[&str]) -> String {
    let run = fctl(["validate", "-v"].iter().chain(args))
        .dir(directory)
        .run();
    let (_, version) = run.stdout.split_once("   Flink ").expect("a version");
    let (version, _) = version.split_once(')').expect("a source");
    format!("{version})")
}

/// The messages of the errors and warnings, each with its rule and file. A missing TaskManager and
/// missing memory sizes are left out, because the files of these tests have only what they are about.
pub(crate) fn problems(run: &Run) -> Vec<String> {
    let report = run.json();
    let findings = report["diagnostics"].as_array().expect("a list").iter();
    let is_about_gap = |finding: &serde_json::Value| {
        let message = finding["message"].as_str().unwrap_or("");
        finding["rule"] == "MA022" || message.contains("has no total memory size")
    };
    let serious =
        findings.filter(|finding| finding["severity"] != "info" && !is_about_gap(finding));
    let text = |finding: &serde_json::Value| {
        let path = finding["location"]["path"].as_str().unwrap_or("");
        let rule = finding["rule"].as_str().unwrap_or("");
        let message = finding["message"].as_str().unwrap_or("");
        format!("{rule} {}: {message}", path.trim_start_matches("./"))
    };
    serious.map(text).collect()
}

const OPTIONS: &str = "parallelism.default: 2\n";

/// A compose file with one JobManager. `rest` are further lines of the service.
pub(crate) fn compose(image: &str, rest: &str) -> String {
    format!("services:\n  boss:\n    image: {image}\n    command: jobmanager\n{rest}")
}

#[test]
fn the_flink_version_of_the_container() {
    let mount = |source: &str, target: &str| format!("    volumes:\n      - {source}:{target}\n");
    let in_conf = "/opt/flink/conf/flink-conf.yaml";
    let cases = [
        (
            "docker-compose.yml",
            compose("flink:1.17.2", &mount("./conf", "/opt/flink/conf/")),
            "1.17 (image flink:1.17.2 in docker-compose.yml)",
        ),
        (
            "compose.prod.yaml",
            compose(
                "flink:${FLINK:-1.16}",
                &mount("${PWD}/conf/flink-conf.yaml", in_conf),
            ),
            "1.16 (image flink:1.16 in compose.prod.yaml)",
        ),
        (
            "conf/compose.yml",
            compose(
                "bitnamilegacy/flink:1.18.1",
                &mount("../conf", "/opt/bitnami/flink/conf:ro"),
            ),
            "1.18 (image flink:1.18.1 in compose.yml)",
        ),
        (
            "docker-compose.yml",
            compose("flink:1.15", "")
                + "    configs:\n      - source: flink\n        target: /opt/flink/conf/flink-conf.yaml\nconfigs:\n  flink:\n    file: conf/flink-conf.yaml\n",
            "1.15 (image flink:1.15 in docker-compose.yml)",
        ),
        (
            "Dockerfile",
            "ARG V=1.14\nFROM flink:$V-java11\nCOPY conf/* $FLINK_HOME/conf/\n".to_owned(),
            "1.14 (image flink:1.14-java11 in Dockerfile)",
        ),
        (
            "conf/Dockerfile.dev",
            "FROM debian:12\nENV FLINK_VERSION=1.13.6\nCOPY conf/flink-conf.yaml /opt/flink/conf\n"
                .to_owned(),
            "1.13 (FLINK_VERSION=1.13.6 in Dockerfile.dev)",
        ),
        (
            "Dockerfile",
            "FROM debian:12\nCOPY packages/flink-1.18.1-bin-scala_2.12.tgz /tmp/\nCOPY conf/flink-conf.yaml /opt/flink/conf/\n"
                .to_owned(),
            "1.18 (image flink-1.18.1 in Dockerfile)",
        ),
        // The file is not given to Flink.
        (
            "docker-compose.yml",
            compose("flink:1.17", &mount("./other", "/opt/flink/conf")),
            "1.20 (assumed)",
        ),
        // Flink keeps its own file.
        (
            "Dockerfile",
            "FROM flink:1.17\nCOPY conf/flink-conf.yaml /tmp/\n".to_owned(),
            "1.20 (assumed)",
        ),
    ];
    for (name, text, expected) in cases {
        let directory = repository(&[("conf/flink-conf.yaml", OPTIONS), (name, &text)]);
        for args in [&["conf/flink-conf.yaml"][..], &["conf"]] {
            assert_eq!(version(directory.path(), args), expected, "{args:?} {text}");
        }
        let args = ["conf/flink-conf.yaml", "--flink-version", "1.12"];
        assert_eq!(version(directory.path(), &args), "1.12 (given)");
    }
}

/// Each repository, what is wrong with it, and nothing else.
#[test]
fn problems_between_a_file_and_its_container() {
    let boss = "services:\n  boss:\n    command: jobmanager\n    image: ";
    let worker = "  worker:\n    command: taskmanager\n    image: ";
    let mounts = "    volumes: ['./conf:/opt/flink/conf']\n";
    let address = "    environment: {JOB_MANAGER_RPC_ADDRESS: boss}\n";
    let sizes = "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 400m\n";
    let both = |image: &str| format!("{boss}{image}\n{mounts}{address}{worker}{image}\n{mounts}");
    let cases = [
        // The TaskManager does not start with 400m, if it reads the file.
        (sizes, format!("{boss}flink:1.18\n{mounts}"), ""),
        (
            sizes,
            both("flink:1.18") + address,
            "KY008 conf/flink-conf.yaml",
        ),
        // `FLINK_PROPERTIES` replaces the size.
        (
            sizes,
            both("flink:1.18")
                + "    environment:\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: boss\n        taskmanager.memory.process.size: 2g\n",
            "",
        ),
        ("parallelism.default: 2\n", both("flink:1.20") + address, ""),
        (
            "parallelism.default: 2\n",
            both("flink:1.20"),
            "XF007 conf/flink-conf.yaml",
        ),
        (
            "parallelism.default: 2\n",
            both("flink:2.0") + address,
            "CF013 conf/flink-conf.yaml",
        ),
        // No other container sees the checkpoints.
        (
            "execution.checkpointing.interval: 1min\nstate.checkpoints.dir: file:///checkpoints\n",
            both("flink:1.18") + address,
            "HA007 conf/flink-conf.yaml",
        ),
        // The port of the web UI is in the file, and the other option in the compose file.
        (
            "rest.port: 9081\n",
            format!(
                "{boss}flink:1.18\n{mounts}    environment: {{FLINK_PROPERTIES: 'rest.bind-port: 9081'}}\n"
            ),
            "",
        ),
    ];
    for (options, compose, expected) in cases {
        let files = [
            ("conf/flink-conf.yaml", options),
            ("conf/log4j-console.properties", ""),
            ("compose.yaml", &compose),
        ];
        let run = validate(repository(&files).path(), &["-r", "."]);
        let found = problems(&run);
        let titles: Vec<_> = found
            .iter()
            .filter_map(|text| text.split(':').next())
            .collect();
        assert_eq!(titles.join(", "), expected, "{options}{compose}{found:#?}");
    }
}

/// A repository of somebody else must not bring other files of this machine into the report.
#[test]
fn where_fctl_looks() {
    let compose = compose("flink:1.17", "    volumes: ['.:/opt/flink/conf']\n");
    let deep = compose.replace("'.:", "'./a/b/c/d/e/f:");
    let near = compose.replace("'.:", "'./c/d/e/f:");
    let directory = repository(&[
        ("docker-compose.yml", &deep),
        ("a/b/docker-compose.yml", &near),
        ("a/b/c/d/e/f/flink-conf.yaml", OPTIONS),
    ]);
    let found = |args: &[&str]| version(directory.path(), args);
    let detected = "1.17 (image flink:1.17 in docker-compose.yml)";
    assert_eq!(found(&["a/b/c/d/e/f"]), detected);
    assert_eq!(found(&["-r", "a/b"]), detected);
    // A search does not leave its directory.
    assert_eq!(found(&["-r", "a/b/c"]), "1.20 (assumed)");

    // Above the root of the repository.
    fs::create_dir(directory.path().join("a/b/c/.git")).expect("a directory");
    assert_eq!(found(&["a/b/c/d/e/f"]), "1.20 (assumed)");
    fs::remove_dir(directory.path().join("a/b/c/.git")).expect("a directory");

    // Six levels above, and a link.
    let near = directory.path().join("a/b/docker-compose.yml");
    fs::rename(&near, directory.path().join("a/b/text")).expect("a file");
    assert_eq!(found(&["a/b/c/d/e/f"]), "1.20 (assumed)");
    std::os::unix::fs::symlink("text", &near).expect("a link");
    assert_eq!(found(&["a/b/c/d/e/f"]), "1.20 (assumed)");
}

/// The container decides which of two files counts.
#[test]
fn a_directory_with_both_files() {
    for (image, file) in [
        ("flink:1.20", "flink-conf.yaml"),
        ("flink:2.1", "config.yaml"),
    ] {
        // With this port, the compose file has no finding: TaskManagers can run on other hosts.
        let rest = "    volumes: ['./conf:/opt/flink/conf']\n    ports: ['6123:6123']\n";
        let compose = compose(image, rest);
        let directory = repository(&[
            ("conf/flink-conf.yaml", OPTIONS),
            ("conf/config.yaml", "parallelism:\n  default: 2\n"),
            ("compose.yaml", &compose),
        ]);
        for args in [&["-r", "."][..], &["conf"]] {
            let report = validate(directory.path(), args).json();
            let path = report["data"][0]["file"]
                .as_str()
                .expect("a file")
                .to_owned();
            assert!(path.ends_with(file), "{image}: {path}");
        }
    }
}

/// A ConfigMap with a `flink-conf.yaml`, and a TaskManager that mounts it and has these variables.
fn deployment(image: &str, mount: &str, variables: &str) -> String {
    format!(
        "apiVersion: v1
kind: ConfigMap
metadata: {{name: harbour}}
data:
  flink-conf.yaml: |
    jobmanager.rpc.address: boss
    taskmanager.numberOfTaskSlots: 4
    taskmanager.memory.flink.size: 1280m
  log4j-console.properties: ''
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: crane}}
spec:
  selector: {{matchLabels: {{app: crane}}}}
  template:
    metadata: {{labels: {{app: crane}}}}
    spec:
      containers:
      - name: taskmanager
        image: {image}
        args: [taskmanager]
        env:
        - {{name: JOB_MANAGER_RPC_ADDRESS, value: boss}}
        - {{{variables}}}
        volumeMounts:
        - {{name: conf, {mount}}}
      volumes:
      - {{name: conf, configMap: {{name: harbour}}}}
"
    )
}

/// What a container with a ConfigMap reads, by the version of its image.
#[test]
fn variables_beside_a_config_map() {
    let directory = "mountPath: /opt/flink/conf";
    let single_file = "mountPath: /opt/flink/conf/flink-conf.yaml, subPath: flink-conf.yaml";
    let other_slots = "name: FLINK_PROPERTIES, value: 'taskmanager.numberOfTaskSlots: 2'";
    let same_slots = "name: FLINK_PROPERTIES, value: 'taskmanager.numberOfTaskSlots: 4'";
    let unread_slots = "name: TASKMANAGER_NUMBER_OF_TASK_SLOTS, value: '2'";
    let cases = [
        ("flink:1.18", directory, other_slots, "XF006"),
        ("flink:1.18", directory, same_slots, ""),
        ("flink:1.18", directory, unread_slots, ""),
        // Flink 2 has the `config.yaml` of its image, and the variable works.
        ("flink:2.1", single_file, other_slots, "CF013"),
        ("flink:latest", single_file, other_slots, "CF013"),
        (
            "apache/flink:scala_2.12-java17",
            single_file,
            other_slots,
            "CF013",
        ),
        // Nobody knows the version of this image.
        ("registry.example/crane:latest", single_file, same_slots, ""),
    ];
    for (image, mount, variables, expected) in cases {
        let manifest = deployment(image, mount, variables);
        let run = validate(
            repository(&[("crane.yaml", &manifest)]).path(),
            &["crane.yaml"],
        );
        let found = problems(&run);
        let rules: Vec<&str> = found
            .iter()
            .filter_map(|text| text.split(' ').next())
            .collect();
        assert_eq!(
            rules.join(", "),
            expected,
            "{image} {mount} {variables} {found:#?}"
        );
        let says_that_it_stops = run.stdout.contains("does not start");
        assert!(
            !says_that_it_stops,
            "the image has a config.yaml: {found:#?}"
        );
    }

    // The ConfigMap is in another file.
    let manifest = deployment(
        "flink:1.18",
        directory,
        "name: JOBMANAGER_RPC_PORT, value: '7123'",
    );
    let (config_map, workload) = manifest.split_once("---\n").expect("two objects");
    let files = repository(&[("map.yaml", config_map), ("crane.yaml", workload)]);
    let run = validate(files.path(), &["crane.yaml"]);
    assert_eq!(run.rules(), ["XF006"]);
    assert!(
        run.stdout.contains("in the ConfigMap `harbour`"),
        "{}",
        run.stdout
    );
    let with_slots = workload.replace("JOBMANAGER_RPC_PORT", "TASKMANAGER_NUMBER_OF_TASK_SLOTS");
    fs::write(files.path().join("crane.yaml"), with_slots).expect("a file");
    assert!(problems(&validate(files.path(), &["-r", "."])).is_empty());
}

/// The name of an image that a compose file builds says less than its Dockerfile.
#[test]
fn an_image_that_another_service_builds() {
    let mounts = "    volumes: ['./flink-conf.yaml:/opt/flink/conf/flink-conf.yaml']\n";
    let compose = format!(
        "services:\n  boss:\n    build: .\n    image: flink:1.20\n    pull_policy: build\n    command: jobmanager\n{mounts}  crane:\n    image: flink:1.20\n    command: taskmanager\n{mounts}"
    );
    let directory = repository(&[
        ("compose.yaml", &compose),
        ("Dockerfile", "FROM flink:1.17.1\n"),
        ("flink-conf.yaml", "jobmanager.rpc.address: boss\n"),
    ]);
    // Up to 1.18, the start script cannot replace a single mounted file.
    assert!(problems(&validate(directory.path(), &["-r", "."])).is_empty());
    fs::write(directory.path().join("Dockerfile"), "FROM flink:1.19\n").expect("a file");
    let found = problems(&validate(directory.path(), &["-r", "."]));
    assert!(
        found.len() == 1 && found[0].starts_with("XF007"),
        "{found:#?}"
    );
}

#[test]
fn a_comment_behind_the_address_of_the_job_manager() {
    let service = |name: &str, address: &str| {
        format!(
            "  {name}:\n    image: flink:1.20\n    command: {name}\n    environment:\n      FLINK_PROPERTIES: |\n        jobmanager.rpc.address: {address}\n"
        )
    };
    for (address, is_same) in [
        ("jobmanager   # the boss", true),
        ("foreman # the boss", false),
    ] {
        let services = [
            service("jobmanager", "jobmanager # the boss"),
            service("taskmanager", address),
        ];
        let compose = format!("services:\n{}", services.concat());
        let directory = repository(&[("compose.yaml", &compose)]);
        let found = problems(&validate(directory.path(), &["-r", "."]));
        let is_reported = found.iter().any(|text| text.starts_with("XF005"));
        assert_eq!(is_reported, !is_same, "{found:#?}");
    }
}

/// A search reports a file that nothing gives to Flink once. A file that the user names is checked fully.
#[test]
fn a_file_that_no_container_gets() {
    let plain = compose("flink:1.20", "");
    let broken = "jobmanager.memory.process.size: 300m\n";
    let unused = [
        ("conf/flink-conf.yaml", broken),
        ("compose.yaml", plain.as_str()),
    ];
    let directory = repository(&unused);
    let found = problems(&validate(directory.path(), &["-r", "."]));
    let expected =
        "compose.yaml starts Flink without this file: `jobmanager.memory.process.size` is not set";
    assert_eq!(found, [format!("CF013 conf/flink-conf.yaml: {expected}")]);
    let named = problems(&validate(directory.path(), &["conf/flink-conf.yaml"]));
    assert!(
        named.len() == 1 && named[0].starts_with("KY008"),
        "{named:#?}"
    );

    // Something else may give the file to Flink.
    let workspace = compose(
        "flink:1.20",
        "    volumes: ['.:/srv']\n    environment: {FLINK_CONF_DIR: /srv/conf}\n",
    );
    for (name, text) in [
        (
            "compose.yaml",
            compose("registry.example/flink-harbour:7", "").as_str(),
        ),
        ("compose.yaml", workspace.as_str()),
        ("run.sh", "cp conf/flink-conf.yaml /opt/flink/conf/\n"),
        ("kustomization.yaml", "resources: []\n"),
        ("conf/masters", "a.example:8081\n"),
    ] {
        let mut files = unused.to_vec();
        files.push((name, text));
        let found = problems(&validate(repository(&files).path(), &["-r", "."]));
        assert!(
            found.iter().all(|text| !text.starts_with("CF013")),
            "{name}: {found:#?}"
        );
    }
}

/// Flink reads `flink-conf.yml` only if a container gets it under another name.
#[test]
fn a_file_with_a_shorter_extension() {
    let file = ("flink-conf.yml", "jobmanager.memory.process.size: 300m\n");
    let mount = "    volumes: ['./flink-conf.yml:/opt/flink/conf/flink-conf.yaml']\n";
    for (volumes, rule) in [("", "CF013"), (mount, "KY008")] {
        let services = compose("flink:1.20", volumes);
        let directory = repository(&[file, ("compose.yaml", &services)]);
        let found = problems(&validate(directory.path(), &["-r", "."]));
        assert!(found.len() == 1 && found[0].starts_with(rule), "{found:#?}");
    }
}
