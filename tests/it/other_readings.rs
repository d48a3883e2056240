//! Files that mean something else than they seem to: those for a fork, an old version or an example.

use crate::field_samples::severities;
use crate::given_files::{repository, validate};
use crate::hidden_faults::{GIT, with_options};
use crate::support::fctl;

const NONE: [&str; 0] = [];

fn in_file(rule: &str, text: &str) -> Vec<String> {
    severities(rule, &[("flink-conf.yaml", text)])
}

/// A FlinkDeployment with a job, an unquoted number, and checkpoints on the disk of the pod.
fn deployment(jar: &str, upgrade_mode: &str) -> String {
    format!(
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: tern}}
spec:
  image: flink:1.20.1
  flinkVersion: v1_20
  flinkConfiguration:
    parallelism.default: 2
    execution.checkpointing.interval: 1 min
    execution.checkpointing.dir: file:///tmp/state
  job: {{jarURI: 'local:///opt/flink/{jar}', upgradeMode: {upgrade_mode}}}\n"
    )
}

#[test]
fn a_state_backend_with_options_of_its_own_can_be_in_a_fork() {
    let check = |name: &str, owner: &str| {
        let text = format!("state.backend: {name}\nstate.backend.{owner}.threads: 2\n");
        in_file("CP006", &text)
    };
    assert_eq!(check("quartz", "quartz"), ["info"]);
    assert_eq!(check("quartz", "rocksdb"), ["error"]);
    let of_flink = "state.backend: changelog\nstate.backend.changelog.enabled: true\n";
    assert_eq!(in_file("CP006", of_flink), ["error"]);
    for name in ["rockdb", "rocks", "forst", "fs"] {
        assert_eq!(check(name, name), ["error"], "{name}");
    }
}

#[test]
fn a_file_for_flink_1_6_has_a_rest_port() {
    let text = "taskmanager.heap.mb: 4096\ntaskmanager.memory.fraction: 0.5\nrest.port: 8081\n";
    assert_eq!(in_file("KY003", text), ["info"]);
}

#[test]
fn a_comment_in_a_build_file_names_no_version() {
    let check = |name, text| {
        let config = ("flink-conf.yaml", "taskmanager.memory.process.size: 2g\n");
        severities("KY019", &[GIT, config, (name, text)])
    };
    let old = "<flink.version>1.9.0</flink.version>";
    let in_comment = format!("<!--\n{old}\n-->");
    assert!(!check("pom.xml", old).is_empty());
    assert_eq!(check("pom.xml", &in_comment), NONE);
    assert_eq!(check("build.gradle", "// flinkVersion = '1.9.0'"), NONE);
}

#[test]
fn a_path_is_no_secret() {
    let check = |value: &str| in_file("KY006", &format!("s3.secret-key: {value}\n"));
    assert_eq!(check("/run/secrets/store"), NONE);
    assert_eq!(check("/q7Lx2Vb9/Tn4Rc8Wd1Zk5"), ["warning"]);
}

#[test]
fn a_factory_stands_under_another_key() {
    let factory = "org.apache.flink.metrics.jmx.JMXReporterFactory";
    let check = |keys: &[&str]| {
        let line = |key: &&str| format!("metrics.reporter.jmx.{key}: {factory}\n");
        in_file("KY022", &keys.iter().map(line).collect::<String>())
    };
    for key in ["factory", "factory-class", "class"] {
        assert_eq!(check(&[key]), ["warning"], "{key}");
        assert_eq!(check(&[key, "factory.class"]), NONE, "{key}");
    }
}

#[test]
fn an_example_of_flink_has_no_state_to_lose() {
    let check = |jar, mode| severities("HA007", &[("tern.yaml", &deployment(jar, mode))]);
    assert_eq!(check("examples/a.jar", "stateless"), ["info"]);
    assert_eq!(check("examples/a.jar", "savepoint"), ["error"]);
    assert_eq!(check("usrlib/a.jar", "stateless"), ["error"]);
}

#[test]
fn the_crd_of_the_project_wants_texts() {
    let check = |schema: &str| {
        let crd = format!(
            "kind: CustomResourceDefinition\nmetadata:\n  name: flinkdeployments.flink.apache.org
spec:\n  openAPIV3Schema:\n    flinkConfiguration:\n      {schema}\n"
        );
        let job = deployment("a.jar", "stateless");
        severities("KY010", &[("crd.yaml", &crd), ("tern.yaml", &job)])
    };
    assert_eq!(
        check("additionalProperties:\n        type: string"),
        ["warning"]
    );
    assert_eq!(
        check("x-kubernetes-preserve-unknown-fields: true"),
        ["info"]
    );
}

#[test]
fn a_field_of_the_metadata_is_not_indented() {
    let job = format!("namespace: coast\n{}", deployment("a.jar", "stateless"));
    let report = validate(repository(&[("a.yaml", &job)]).path(), &["a.yaml"]).stdout;
    assert!(
        report.contains("move it to `metadata.namespace`"),
        "{report}"
    );
}

#[test]
fn a_secret_of_the_file_dot_env_is_not_shown_in_the_name_of_an_image() {
    let check = |name: &str| {
        let compose = with_options("", "").replace("1.18.1", &format!("1.18.1-${{{name}}}"));
        let variables = format!("{name}=hushhush");
        let files = [GIT, ("compose.yaml", &compose), (".env", &variables)];
        let directory = repository(&files);
        let command = fctl(["validate", "-v", "compose.yaml"]).dir(directory.path());
        command.run().stdout
    };
    assert!(check("FLAVOUR").contains("hushhush"));
    assert!(!check("API_TOKEN").contains("hushhush"));
}
