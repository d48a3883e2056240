//! FlinkDeployments, and what the other files of their project say about them.

use crate::circumstances::severities;

const DEPLOYMENT: &str = "\
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: wren}
spec:
  image: registry.example/wren:3
  flinkVersion: v1_20
  serviceAccount: flink
  jobManager: {resource: {memory: 2048m}}
  taskManager: {resource: {memory: 2048m}}
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: \"2\"
  job:
    jarURI: local:///opt/wren.jar
    parallelism: 2
";

/// The severities of a rule's findings after a text of the object was replaced.
fn of_project(rule: &str, from: &str, to: &str, other_file: (&str, &str)) -> String {
    let deployment = DEPLOYMENT.replace(from, to);
    severities(rule, &[("jobs/wren.yaml", &deployment), other_file])
}

const NO_FILE: (&str, &str) = ("notes.txt", "");

#[test]
fn a_python_file_is_no_jar() {
    for (to, expected) in [
        ("wren.py", "error"),
        ("wren.py\n    args: [-py, /opt/wren.py]", ""),
        (
            "wren.py\n    entryClass: org.apache.flink.client.python.PythonDriver",
            "",
        ),
    ] {
        assert_eq!(
            of_project("KY018", "wren.jar", to, NO_FILE),
            expected,
            "{to}"
        );
    }
}

#[test]
fn the_default_account_has_no_role() {
    let binding = ("setup.sh", "kubectl create clusterrolebinding wren");
    let (from, to) = ("Account: flink", "Account: default");
    assert_eq!(of_project("KY023", from, to, NO_FILE), "warning");
    assert_eq!(of_project("KY023", from, to, binding), "");
    assert_eq!(
        of_project("KY023", from, &format!("{to}\n  mode: standalone"), NO_FILE),
        ""
    );
}

#[test]
fn an_old_operator_refuses_numbers() {
    for (script, expected) in [
        ("flink-kubernetes-operator-1.12.1", "warning"),
        ("flink-kubernetes-operator-1.13.0", "info"),
        (
            "flink-kubernetes-operator-1.9.0 flink-kubernetes-operator-1.14.0",
            "info",
        ),
    ] {
        let found = of_project("KY010", "\"2\"", "2", ("setup/tools/install.sh", script));
        assert_eq!(found, expected, "{script}");
    }
}

#[test]
fn the_defaults_of_the_operator_can_be_in_another_directory() {
    let to = "parallelism: 2\n    upgradeMode: last-state";
    for (option, expected) in [
        ("state.checkpoints.dir: s3://wren/checkpoints", ""),
        ("# state.checkpoints.dir: s3://wren/checkpoints", "error"),
    ] {
        let values = format!("defaultConfiguration:\n  flink-conf.yaml: |\n    {option}\n");
        let found = of_project(
            "HA020",
            "parallelism: 2",
            to,
            ("operator/values.yaml", &values),
        );
        assert_eq!(found, expected, "{option}");
    }
}

#[test]
fn a_program_can_fill_in_an_object() {
    for (name, text, expected) in [
        (
            "run.py",
            "job = load('jobs/wren.yaml')\njob['spec']['job'] = {}",
            "",
        ),
        (
            "run.sh",
            "yq '.spec.job.parallelism = 2' jobs/wren.yaml",
            "",
        ),
        (
            "run.sh",
            "kubectl get -f jobs/wren.yaml -o jsonpath={.spec.job}",
            "error",
        ),
    ] {
        let found = of_project("KY013", "    parallelism: 2\n", "", (name, text));
        assert_eq!(found, expected, "{text}");
    }
}

#[test]
fn a_batch_job_has_no_state_to_lose() {
    for (mode, expected) in [("STREAMING", "info"), ("BATCH", "")] {
        let options = format!(
            "  flinkConfiguration:\n    execution.runtime-mode: {mode}\n    execution.checkpointing.interval: 1 min\n    state.checkpoints.dir: s3://wren/checkpoints"
        );
        let found = of_project("HA027", "  flinkConfiguration:", &options, NO_FILE);
        assert_eq!(found, expected, "{mode}");
    }
}
