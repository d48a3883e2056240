//! TaskManagers that call their JobManager through a Service in another file.

use crate::support::{Run, fctl};

const TASK_MANAGER: &str =
    "          env: [{name: JOB_MANAGER_RPC_ADDRESS, value: quay-jobmanager}]\n";

/// A Deployment with one container of Flink. `further` describes the container.
fn deployment(role: &str, further: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: quay-{role}}}\nspec:\n  template:\n    metadata: {{labels: {{quay: \
         {role}}}}}\n    spec:\n      containers:\n        - name: {role}\n          image: flink:1.20.1\n          args: [{role}]\n{further}"
    )
}

fn service(name: &str, ports: &[u16]) -> String {
    let ports: String = ports
        .iter()
        .map(|port| format!("    - {{name: p{port}, port: {port}}}\n"))
        .collect();
    format!(
        "apiVersion: v1\nkind: Service\nmetadata: {{name: {name}}}\nspec:\n  selector: {{quay: jobmanager}}\n  ports:\n{ports}"
    )
}

/// Checks a directory with a JobManager, a TaskManager and further files.
fn validate(task_manager: &str, others: &[(&str, &str)]) -> Run {
    let directory = tempfile::tempdir().expect("a directory");
    let job_manager = deployment("jobmanager", "");
    let written = [
        ("master.yaml", job_manager.as_str()),
        ("worker.yaml", task_manager),
    ];
    for (name, text) in written.iter().chain(others) {
        std::fs::write(directory.path().join(name), text).expect("a file");
    }
    fctl([
        "validate", "-r", ".", "--select", "MA018", "--format", "json",
    ])
    .dir(directory.path())
    .run()
}

#[test]
fn the_name_of_a_deployment_is_no_host() {
    let worker = deployment("taskmanager", TASK_MANAGER);
    let other_name = service("quay-service", &[6123, 6124, 8081]);
    let run = validate(&worker, &[("service.yaml", &other_name)]);
    let finding = &run.json()["diagnostics"][0];
    assert_eq!(finding["rule"], "MA018");
    assert_eq!(finding["location"]["path"], "./worker.yaml");
    let help = finding["help"].as_str().expect("a help");
    assert!(
        help.contains("`quay-service` in service.yaml to `quay-jobmanager`"),
        "{help}"
    );

    let right_name = service("quay-jobmanager", &[6123, 6124, 8081]);
    assert!(
        validate(&worker, &[("service.yaml", &right_name)])
            .rules()
            .is_empty()
    );
}

#[test]
fn a_service_without_the_ports_of_the_job_manager() {
    let worker = deployment(
        "taskmanager",
        "          env: [{name: FLINK_PROPERTIES, value: \"jobmanager.rpc.address: quay-jobmanager\"}]\n",
    );
    let only_web = service("quay-jobmanager", &[8081]);
    assert_eq!(
        validate(&worker, &[("service.yaml", &only_web)]).rules(),
        ["MA018"]
    );
}

#[test]
fn services_that_can_have_other_names_are_not_judged() {
    let worker = deployment("taskmanager", TASK_MANAGER);
    let other_name = service("jobmanager", &[6123, 6124, 8081]);
    let template = "kind: Service\nmetadata: {name: {{ .Values.name }}}\n";
    let prefix = "namePrefix: quay-\nresources: [service.yaml, master.yaml, worker.yaml]\n";
    for further in [("more.yaml", template), ("kustomization.yaml", prefix)] {
        let run = validate(&worker, &[("service.yaml", &other_name), further]);
        assert!(run.rules().is_empty(), "{}", further.0);
    }

    let wrong_prefix = prefix.replace("quay-", "live-");
    let run = validate(
        &worker,
        &[
            ("service.yaml", &other_name),
            ("kustomization.yaml", &wrong_prefix),
        ],
    );
    assert_eq!(run.rules(), ["MA018"]);
}

#[test]
fn with_high_availability_the_leader_says_its_address() {
    let worker = deployment(
        "taskmanager",
        "          env: [{name: FLINK_PROPERTIES, value: \"jobmanager.rpc.address: quay-jobmanager\\nhigh-availability.type: kubernetes\"}]\n",
    );
    let other_name = service("quay-service", &[6123, 6124, 8081]);
    assert!(
        validate(&worker, &[("service.yaml", &other_name)])
            .rules()
            .is_empty()
    );
}

#[test]
fn properties_from_the_mounted_config_map_hide_nothing() {
    let config_map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: quay}\ndata:\n  flink-conf.yaml: |\n    \
        high-availability: kubernetes\n    high-availability.storageDir: s3://quay/ha\n---\n";
    let job_manager = deployment(
        "jobmanager",
        "          env: [{name: FLINK_PROPERTIES, valueFrom: {configMapKeyRef: {name: quay, key: flink-conf.yaml}}}]\n          \
         volumeMounts: [{name: conf, mountPath: /opt/flink/conf}]\n      volumes: [{name: conf, configMap: {name: quay}}]\n",
    );
    let run = fctl(["validate", "--select", "HA016", "--format", "json", "-"])
        .stdin(format!("{config_map}{job_manager}"))
        .run();
    assert_eq!(run.json()["diagnostics"][0]["severity"], "error");
}
