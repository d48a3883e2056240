//! Findings that depend on where a configuration runs, and on the files around it.

use crate::given_files::repository;
use crate::support::fctl;

/// The findings of one rule in a repository, each as `severity: message; help`.
pub(crate) fn findings_of(rule: &str, files: &[(&str, &str)]) -> Vec<String> {
    let directory = repository(files);
    let args = ["validate", "-r", ".", "--format", "json", "--select", rule];
    let report = fctl(args).dir(directory.path()).run().json();

    let findings = report["diagnostics"].as_array().expect("a list").iter();
    let text = |finding: &serde_json::Value| {
        let [severity, message, help] =
            ["severity", "message", "help"].map(|field| finding[field].as_str().unwrap_or(""));
        format!("{severity}: {message}; {help}")
    };
    findings.map(text).collect()
}

pub(crate) fn severities(rule: &str, files: &[(&str, &str)]) -> String {
    let findings = findings_of(rule, files);
    let words: Vec<&str> = findings
        .iter()
        .filter_map(|text| text.split(':').next())
        .collect();
    words.join(" ")
}

fn config_map(options: &str) -> String {
    let lines = options.replace('\n', "\n    ");
    format!(
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: otter\ndata:\n  flink-conf.yaml: |\n    {lines}\n"
    )
}

const DEPLOYMENT: &str = "\
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: otter}
spec:
  image: registry.example/otter:7
  flinkVersion: v1_14
";

#[test]
fn a_service_of_kubernetes_can_have_several_zookeeper_servers() {
    for (host, expected) in [
        ("otter-zookeeper", ""),
        ("otter-zookeeper-0", "warning"),
        ("10.0.0.7", "warning"),
    ] {
        let text = config_map(&format!(
            "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: {host}:2181"
        ));
        assert_eq!(
            severities("HA006", &[("map.yaml", &text)]),
            expected,
            "{host}"
        );
    }
}

#[test]
fn a_wrong_name_without_a_loss_is_an_info() {
    for (line, expected) in [
        ("heartbeat.timeot: 50000", "info"),
        ("heartbeat.timeot: 60000", "warning"),
        ("taskmanager.memory.jvm-metaspace.sise: 256m", "info"),
        ("data.port: 6121", "info"),
    ] {
        assert_eq!(
            severities("KY001", &[("map.yaml", &config_map(line))]),
            expected,
            "{line}"
        );
    }

    // Between hosts, a firewall can block a random port.
    assert_eq!(
        severities("KY001", &[("flink-conf.yaml", "data.port: 6121\n")]),
        "warning"
    );
}

#[test]
fn an_old_operator_accepts_old_flink_versions() {
    let old = "helm repo add flink https://example.org/flink-kubernetes-operator-1.4.0/\n";
    let both = format!("{old}{}", old.replace("1.4.0", "1.10.0"));
    for (readme, expected) in [(old, "info"), (&both, "warning"), ("", "warning")] {
        let files = [("k8s/otter.yaml", DEPLOYMENT), ("README.md", readme)];
        assert_eq!(severities("KY019", &files), expected, "{readme}");
    }
}

#[test]
fn the_operator_has_no_api_version_1() {
    assert_eq!(severities("KY009", &[("otter.yaml", DEPLOYMENT)]), "");

    let found = findings_of(
        "KY009",
        &[("otter.yaml", &DEPLOYMENT.replace("v1beta1", "v1"))],
    );
    assert!(
        found[0].ends_with("write `flink.apache.org/v1beta1`"),
        "{found:?}"
    );
}

#[test]
fn the_heap_for_an_old_version_follows_the_wanted_size() {
    let files = [
        ("flink-conf.yaml", "taskmanager.memory.process.size: 8g\n"),
        ("fctl.toml", "flink-version = \"1.9\"\n"),
    ];
    let found = findings_of("KY019", &files).join("\n");
    assert!(found.contains("`taskmanager.heap.size: 6144m`"), "{found}");
}

#[test]
fn old_names_do_not_prove_one_version() {
    let text = "jobmanager.heap.mb: 256\njobmanager.web.port: 8081\n";
    let found = findings_of("KY003", &[("flink-conf.yaml", text)]);
    assert!(
        found[0].contains("a Flink version before 1.12"),
        "{found:?}"
    );
}

#[test]
fn a_compose_file_can_have_any_name_and_a_directory_of_its_own() {
    let options = "yarn.application-attempts: 4\n";
    for (name, source, expected) in [
        ("stack.yml", "./conf", ""),
        ("docker/cluster.yaml", "../conf", ""),
        ("docker/cluster.yaml", "../other", "warning"),
    ] {
        let compose = format!(
            "services:\n  jobmanager:\n    image: flink:1.18.1\n    command: jobmanager\n    volumes: [\"{source}:/opt/flink/conf\"]\n"
        );
        let files = [("conf/flink-conf.yaml", options), (name, &compose)];
        assert_eq!(severities("YN004", &files), expected, "{name} {source}");
    }
}

/// A compose file whose services run a command before the start script.
fn prepared_services(command: &str, directory: &str) -> String {
    let service = |role: &str| {
        format!(
            "  {role}:
    image: flink:1.18.1
    command: bash -c \"{command} && /docker-entrypoint.sh {role}\"
    volumes: [\"data:/data\"]
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        execution.checkpointing.interval: 1min
        state.checkpoints.dir: {directory}
"
        )
    };
    format!(
        "volumes:\n  data:\nservices:\n{}{}",
        service("jobmanager"),
        service("taskmanager")
    )
}

#[test]
fn a_shell_can_call_the_start_script() {
    let download = "wget -P lib https://example.org/a.jar";
    for (command, directory, rule, expected) in [
        (download, "file:///tmp/otter", "HA007", "warning"),
        // These commands can change the configuration.
        ("cp /a /opt/flink/conf/", "file:///tmp/otter", "HA007", ""),
        ("/prepare.sh", "file:///tmp/otter", "HA007", ""),
        // This can bring the plugin.
        (download, "s3://otter/checkpoints", "XF004", ""),
        // The start script runs this as the user flink, who may not change a volume of root.
        ("chmod 777 /data", "file:///data/otter", "CP011", "warning"),
    ] {
        let text = prepared_services(command, directory);
        let found = severities(rule, &[("compose.yaml", &text)]);
        let worst = found.split(' ').find(|word| *word != "info");
        assert_eq!(worst.unwrap_or(""), expected, "{command} {rule}");
    }
}
