//! Options that several clusters, or containers with different Flink versions, get from one place.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::support::fctl;
use std::fs;

/// Whether `--fix` renames `state.backend` in the first file.
fn is_renamed(files: &[(&str, &str)]) -> bool {
    let directory = repository(files);
    let (name, _) = files[0];
    fctl(["validate", "--fix", name])
        .dir(directory.path())
        .run();

    let text = fs::read_to_string(directory.path().join(name)).expect("the file");
    text.contains("state.backend.type")
}

#[test]
fn a_fix_keeps_the_name_that_an_older_service_needs() {
    const NEW: &str = "\
services:
  new:
    image: flink:1.20.1
    command: jobmanager
    environment: &variables
      FLINK_PROPERTIES: |
        state.backend: rocksdb
";

    for (other, is_safe) in [
        ("extends: new, image: 'flink:1.16.3'", false),
        (
            "image: 'flink:1.16.3', command: taskmanager, environment: *variables",
            false,
        ),
        (
            "image: 'flink:1.16.3', command: bin/sql-client.sh, environment: *variables",
            false,
        ),
        (
            "build: ., command: taskmanager, environment: *variables",
            false,
        ),
        (
            "image: 'flink:1.20.0', command: taskmanager, environment: *variables",
            true,
        ),
        ("image: 'flink:1.16.3', command: taskmanager", true),
        (
            r#"image: 'flink:1.16.3', command: jobmanager, environment: {FLINK_PROPERTIES: "state.backend: rocksdb\n"}"#,
            true,
        ),
    ] {
        let compose = format!("{NEW}  other: {{{other}}}\n");
        let files = [
            ("compose.yaml", compose.as_str()),
            ("Dockerfile", "FROM flink:1.16.3\n"),
        ];
        assert_eq!(is_renamed(&files), is_safe, "{other}");
    }
}

#[test]
fn a_fix_keeps_the_name_that_another_compose_file_needs() {
    const NEW: &str = "services:\n  new:\n    image: flink:1.20.1\n    command: jobmanager\n    environment:\n      FLINK_PROPERTIES: |\n        state.backend: rocksdb\n";

    for (name, service, is_safe) in [
        ("compose.override.yaml", "new:", false),
        (
            "compose.old.yaml",
            "old:\n    extends:\n      file: compose.yaml\n      service: new",
            false,
        ),
        ("compose.old.yaml", "old:\n    command: jobmanager", true),
    ] {
        let other = format!("services:\n  {service}\n    image: flink:1.16.3\n");
        assert_eq!(
            is_renamed(&[("compose.yaml", NEW), (name, &other)]),
            is_safe,
            "{other}"
        );
    }
}

fn config_map(options: &str) -> String {
    format!(
        "\
apiVersion: v1
kind: ConfigMap
metadata: {{name: options}}
data:
  flink-conf.yaml: |
    jobmanager.memory.process.size: 1600m
    taskmanager.memory.process.size: 1728m
    {options}
"
    )
}

/// A Deployment of a cluster that mounts the ConfigMap.
fn deployment(cluster: &str, role: &str, version: &str) -> String {
    format!(
        "\
---
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {cluster}-{role}}}
spec:
  selector: {{matchLabels: {{app: {cluster}-{role}}}}}
  template:
    metadata: {{labels: {{app: {cluster}-{role}}}}}
    spec:
      containers:
      - name: flink
        image: flink:{version}
        args: [{role}]
        env: [{{name: FLINK_PROPERTIES, value: 'jobmanager.rpc.address: {cluster}'}}]
        volumeMounts: [{{name: options, mountPath: /opt/flink/conf}}]
      volumes: [{{name: options, configMap: {{name: options}}}}]
"
    )
}

#[test]
fn a_fix_keeps_the_name_that_an_older_pod_needs() {
    for (version, is_safe) in [("1.16.3", false), ("1.20.0", true)] {
        let own = config_map("state.backend: rocksdb") + &deployment("a", "jobmanager", version);
        let other = deployment("b", "jobmanager", "1.20.1");
        assert_eq!(
            is_renamed(&[("a.yaml", &own), ("b.yaml", &other)]),
            is_safe,
            "{version}"
        );
    }
}

#[test]
fn two_clusters_need_two_config_maps() {
    let options = config_map("jobmanager.rpc.address: localhost");
    let cluster = |name: &str| {
        ["jobmanager", "taskmanager"]
            .map(|role| deployment(name, role, "1.18.1"))
            .concat()
    };
    let (first, second) = (cluster("a"), cluster("b"));
    let together = format!("{options}{first}{second}");

    let cases: [(&[(&str, &str)], bool); 3] = [
        (&[("all.yaml", &together)], true),
        (
            &[
                ("options.yaml", &options),
                ("a.yaml", &first),
                ("b.yaml", &second),
            ],
            true,
        ),
        (&[("options.yaml", &options), ("a.yaml", &first)], false),
    ];
    for (files, is_shared) in cases {
        let found = findings(files);
        assert!(
            found.contains("MA001") && found.contains("XF006"),
            "{found}"
        );
        for help in [
            "each cluster a ConfigMap of its own",
            "each cluster a configuration of its own",
        ] {
            assert_eq!(found.contains(help), is_shared, "{found}");
        }
    }
}
