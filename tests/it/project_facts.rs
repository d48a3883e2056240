//! What the other files of a repository say about a configuration: its Flink version, whether
//! anything uses it, and what the jobs set themselves.

use crate::field_samples::severities;

const NONE: [&str; 0] = [];
const REPOSITORY: (&str, &str) = (".git/HEAD", "ref: refs/heads/main\n");
const SIZES: &str =
    "jobmanager.memory.process.size: 1600m\ntaskmanager.memory.process.size: 1728m\n";

/// KY022 is a warning if the version is known to be 1.17 or later, and an info if it is assumed.
const REPORTER: &str = "metrics.reporter.jmx.class: org.apache.flink.metrics.jmx.JMXReporter";

/// A compose file with one JobManager. `image` is its `image` or its `build`.
fn compose(image: &str, option: &str) -> String {
    format!(
        "services:
  jobmanager:
    {image}
    command: jobmanager
    environment:
      FLINK_PROPERTIES: |
        {option}
"
    )
}

fn of_plain_file(rule: &str, options: &str) -> Vec<String> {
    severities(rule, &[("flink-conf.yaml", &format!("{SIZES}{options}"))])
}

#[test]
fn an_own_image_has_the_version_of_the_dockerfiles() {
    let manifest = compose("image: harbour/cranes:7", REPORTER);
    let with = |first: &str, second: &str| {
        let files = [
            REPOSITORY,
            ("run/compose.yaml", manifest.as_str()),
            ("cranes/Dockerfile", first),
            ("ships/Dockerfile", second),
        ];
        severities("KY022", &files)
    };

    assert_eq!(with("FROM flink:1.18.1\n", "FROM redis:7\n"), ["warning"]);
    assert_eq!(with("FROM flink:1.15.4\n", "FROM flink:1.15.2\n"), NONE);
    assert_eq!(with("FROM flink:1.15.4\n", "FROM flink:1.18.1\n"), ["info"]);
}

#[test]
fn a_dockerfile_above_the_compose_file_counts_only_in_the_same_repository() {
    let manifest = compose("build: ../cranes", REPORTER);
    let files = [
        ("run/compose.yaml", manifest.as_str()),
        ("cranes/Dockerfile", "FROM flink:1.18.1\n"),
        REPOSITORY,
    ];
    assert_eq!(severities("KY022", &files), ["warning"]);
    assert_eq!(severities("KY022", &files[..2]), ["info"]);
}

#[test]
fn the_directory_of_a_download_names_the_version() {
    let options = format!("{SIZES}{REPORTER}\n");
    let at = |path: &str| severities("KY022", &[(path, &options)]);
    assert_eq!(at("flink-1.18.1/conf/flink-conf.yaml"), ["warning"]);
    assert_eq!(at("flink-1.15.4/conf/flink-conf.yaml"), NONE);
    assert_eq!(at("flink-1.18-tools/conf/flink-conf.yaml"), ["info"]);
}

#[test]
fn an_unused_file_with_checkpoints_is_a_warning_wherever_the_compose_file_is() {
    let manifest = compose("image: flink:1.18.1", "parallelism.default: 2");
    for place in ["compose.yaml", "docker/compose.yaml"] {
        let with = |option: &str| {
            let options = format!("jobmanager.rpc.address: jobmanager\n{SIZES}{option}\n");
            let files = [
                REPOSITORY,
                (place, manifest.as_str()),
                ("config/flink-conf.yaml", &options),
            ];
            severities("CF013", &files)
        };
        assert_eq!(with("execution.checkpointing.interval: 1 min"), ["warning"]);
        assert_eq!(with("web.submit.enable: false"), ["info"]);
    }
}

#[test]
fn a_job_can_choose_the_storage_of_its_checkpoints() {
    let options = format!("{SIZES}execution.checkpointing.interval: 1 min\n");
    let with = |code: &str| {
        let files = [
            REPOSITORY,
            ("conf/flink-conf.yaml", options.as_str()),
            ("src/Cranes.java", code),
        ];
        severities("CP001", &files)
    };
    assert_eq!(with("config.setCheckpointStorage(path);\n"), ["info"]);
    assert_eq!(with("// config.setCheckpointStorage(path);\n"), ["warning"]);
}

#[test]
fn a_stateless_job_may_keep_checkpoints_in_memory() {
    let with = |mode: &str| {
        let manifest = format!(
            "apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {{name: cranes}}
spec:
  flinkVersion: v1_18
  flinkConfiguration: {{execution.checkpointing.interval: 1 min}}
  job: {{jarURI: 'local:///cranes.jar'{mode}}}
"
        );
        severities("CP001", &[("cranes.yaml", &manifest)])
    };
    assert_eq!(with(", upgradeMode: stateless"), ["info"]);
    assert_eq!(with(""), ["warning"]);
}

#[test]
fn an_old_name_of_the_checkpoint_directory_needs_a_job_with_checkpoints_too() {
    let manifest = compose(
        "image: flink:1.14.6",
        "state.backend.fs.checkpointdir: file:///state",
    );
    assert_eq!(
        severities("HA007", &[("compose.yaml", &manifest)]),
        ["info"]
    );
}

#[test]
fn an_author_who_writes_milliseconds_means_them() {
    let interval = "execution.checkpointing.interval: 500\n";
    let timeout = "execution.checkpointing.timeout: 60000\n";
    let delay = "restart-strategy.fixed-delay.delay: 10\n";
    assert_eq!(of_plain_file("KY005", interval), ["warning"]);
    assert_eq!(
        of_plain_file("KY005", &[interval, timeout].concat()),
        ["info"]
    );
    assert_eq!(
        of_plain_file("KY005", &[delay, timeout].concat()),
        ["warning"]
    );
}

#[test]
fn a_removed_switch_is_an_info() {
    let with = |option: &str| {
        let manifest = compose("image: flink:1.20.1", option);
        severities("KY003", &[("compose.yaml", &manifest)])
    };
    assert_eq!(
        with("execution.checkpointing.prefer-checkpoint-for-recovery: true"),
        ["info"]
    );
}

#[test]
fn a_reporter_is_no_factory() {
    let with = |class: &str| {
        let option =
            format!("metrics.reporter.jmx.factory.class: org.apache.flink.metrics.jmx.{class}\n");
        of_plain_file("KY022", &option)
    };
    assert_eq!(with("JMXReporter"), ["warning"]);
    assert_eq!(with("JMXReporterFactory"), NONE);
}

#[test]
fn an_object_store_on_the_docker_host_is_local() {
    let with = |host: &str| {
        let options = format!("s3.endpoint: http://{host}:9000\ns3.secret-key: k7Qm2xWp9Lr4\n");
        of_plain_file("KY006", &options)
    };
    assert_eq!(with("host.docker.internal"), ["info"]);
    assert_eq!(with("store.harbour.example"), ["warning"]);
}

#[test]
fn a_container_can_mount_the_old_file_under_the_new_name() {
    let mounted_as = |name: &str| {
        let manifest = format!(
            "apiVersion: v1
kind: ConfigMap
metadata: {{name: cranes}}
data:
  flink-conf.yaml: |
    jobmanager.memory.process.size: 1600m
---
apiVersion: v1
kind: Pod
metadata: {{name: cranes}}
spec:
  containers:
    - name: flink
      image: flink:2.0.0
      args: [jobmanager]
      volumeMounts: [{{name: conf, mountPath: /opt/flink/conf/{name}, subPath: flink-conf.yaml}}]
  volumes: [{{name: conf, configMap: {{name: cranes}}}}]
"
        );
        severities("CF013", &[("cranes.yaml", &manifest)])
    };
    assert_eq!(mounted_as("flink-conf.yaml"), ["error"]);
    assert_eq!(mounted_as("config.yaml"), NONE);
}

#[test]
fn only_old_memory_options_show_a_version_before_1_12() {
    let old =
        "jobmanager.heap.mb: 1024\ntaskmanager.heap.mb: 1024\ntaskmanager.memory.fraction: 0.5\n";
    assert_eq!(severities("KY003", &[("flink-conf.yaml", old)]), ["info"]);
    assert_eq!(of_plain_file("KY003", old), ["warning"]);
}

#[test]
fn an_option_of_an_unused_file_is_not_lost_if_compose_has_its_old_name() {
    let manifest = compose("image: flink:1.18.1", "state.backend: rocksdb");
    let options = format!("{SIZES}state.backend.type: rocksdb\n");
    let files = [
        ("compose.yaml", manifest.as_str()),
        ("flink-conf.yaml", &options),
    ];
    assert_eq!(severities("CF013", &files), ["info"]);
}
