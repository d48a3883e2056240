//! Manifests of Kubernetes whose objects and patches are in several files.

use crate::field_samples::severities;

const CONFIG_MAP: &str = "apiVersion: v1
kind: ConfigMap
metadata: {name: quay}
data:
  flink-conf.yaml: |
    jobmanager.rpc.address: quay
";

const MOUNTS_CONFIG: &str = "volumeMounts: [{name: conf, mountPath: /opt/flink/conf}]";
const MOUNTS_STATE: &str = "volumeMounts: [{name: state, mountPath: /state}]";

const SERVICE: &str = "apiVersion: v1
kind: Service
metadata: {name: quay, namespace: port}
spec: {selector: {app: jobmanager}, ports: [{name: rpc, port: 6123}, {name: blob, port: 6124}]}
";

/// A Deployment with the name of its role. `fields` are further fields of the container.
fn deployment(role: &str, arguments: &str, fields: &[&str]) -> String {
    let fields = fields.join("\n          ");
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata: {{name: {role}, namespace: port}}
spec:
  template:
    metadata: {{labels: {{app: {role}}}}}
    spec:
      volumes:
        - {{name: conf, configMap: {{name: quay}}}}
        - {{name: state, persistentVolumeClaim: {{claimName: state}}}}
      containers:
        - name: main
          image: flink:1.20.1
          args: [{role}, {arguments}]
          {fields}
"
    )
}

fn variable(name: &str, value: &str) -> String {
    format!("env: [{{name: {name}, value: \"{value}\"}}]")
}

/// The findings of a rule for a base with one file. `overlay` is the end of a kustomization.
fn of_base(rule: &str, base: &str, overlay: &str) -> Vec<String> {
    // These patches are empty, so the built overlay still has the fault.
    let overlay = format!("# fctl: ignore-file[{rule}]\nresources: [../../base]\n{overlay}\n");
    let patch = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: quay}\n";
    let component = "kind: Component\npatches: [{target: {kind: ConfigMap}, patch: '[]'}]\n";
    let files = [
        ("base/flink.yaml", base),
        ("base/kustomization.yaml", "resources: [flink.yaml]\n"),
        ("overlays/live/kustomization.yaml", &overlay),
        ("overlays/live/patch.yaml", patch),
        ("sizes/kustomization.yaml", component),
    ];
    severities(rule, &files)
}

#[test]
fn a_patch_can_add_options_to_a_base() {
    let job_manager = deployment("jobmanager", "", &[MOUNTS_CONFIG]);
    let base = format!("{CONFIG_MAP}---\n{job_manager}");

    for overlay in [
        "patches: [{path: patch.yaml}]",
        "patches: [{path: patch.yaml, target: {name: 'qu.*'}}]",
        "patchesStrategicMerge: [patch.yaml]",
        "patchesStrategicMerge: ['{kind: ConfigMap, metadata: {name: quay}}']",
        "patchesJson6902: [{target: {kind: ConfigMap, name: quay}, patch: '[]'}]",
        "patches: [{target: {kind: Deployment, name: jobmanager}, patch: 'path: /args/-'}]",
        "configMapGenerator: [{name: quay, behavior: replace}]",
        "replacements: [{targets: [{select: {kind: ConfigMap}}]}]",
        "transformers: [sizes.yaml]",
        "components: [../../sizes]",
    ] {
        assert!(of_base("KY008", &base, overlay).is_empty(), "{overlay}");
    }
    for overlay in [
        "namePrefix: live-",
        "patches: [{target: {kind: Deployment}, patch: 'path: /labels/environment'}]",
        "configMapGenerator: [{name: other, behavior: merge}]",
        "patches: [{target: {kind: Deployment, name: jobmanager}, patch: 'path: /replicas'}]",
        "patches: [{target: {kind: Deployment, name: database}, patch: 'path: /args/-'}]",
    ] {
        assert_eq!(of_base("KY008", &base, overlay), ["error"], "{overlay}");
    }
}

#[test]
fn a_patch_can_add_a_volume_to_a_base() {
    let options = variable("FLINK_PROPERTIES", "state.checkpoints.dir: file:///state");
    let base = deployment("jobmanager", "", &[&options]);
    let overlay = "patches: [{target: {kind: Deployment}, patch: 'path: /volumeMounts'}]";

    assert_eq!(of_base("HA007", &base, ""), ["error"]);
    assert!(of_base("HA007", &base, overlay).is_empty());
}

fn of_cluster(rule: &str, job_manager: &str, task_manager: &str) -> Vec<String> {
    let files = [
        ("jobmanager.yaml", job_manager),
        ("taskmanager.yaml", task_manager),
        ("service.yaml", SERVICE),
    ];
    severities(rule, &files)
}

#[test]
fn an_address_names_another_namespace() {
    let job_manager = deployment("jobmanager", "", &[]);
    let calling = |address: &str| {
        let address = variable("JOB_MANAGER_RPC_ADDRESS", address);
        let task_manager = deployment("taskmanager", "", &[&address]);
        of_cluster("MA018", &job_manager, &task_manager)
    };
    assert_eq!(calling("quay.dock.svc.cluster.local"), ["warning"]);
    assert!(calling("quay.port.svc.cluster.local").is_empty());
    assert!(calling("quay.$(NAMESPACE).svc").is_empty());
    assert!(calling("other.dock.svc").is_empty());

    let task_manager = deployment("taskmanager", "jobmanager.rpc.address=quay.dock.svc", &[]);
    let of_other_image = task_manager.replace("image: flink", "image: port/flink");
    assert_eq!(
        of_cluster("MA018", &job_manager, &of_other_image),
        ["warning"]
    );
}

#[test]
fn task_managers_in_another_file_lack_the_volume() {
    let options = variable("FLINK_PROPERTIES", "state.savepoints.dir: file:///state/s");
    let job_manager = deployment("jobmanager", "", &[&options, MOUNTS_STATE]);
    let without_volume = deployment("taskmanager", "", &[&options]);
    let with_volume = deployment("taskmanager", "", &[&options, MOUNTS_STATE]);

    assert_eq!(
        of_cluster("CP010", &job_manager, &without_volume),
        ["warning"]
    );
    assert!(of_cluster("HA007", &job_manager, &without_volume).is_empty());
    assert!(of_cluster("CP010", &job_manager, &with_volume).is_empty());
}

#[test]
fn an_option_as_an_argument_needs_its_flag() {
    let findings = |text: &str| severities("MA013", &[("flink.yaml", text)]);
    let of_arguments = |role, arguments| findings(&deployment(role, arguments, &[]));
    let address = "jobmanager.rpc.address=quay";

    assert_eq!(of_arguments("jobmanager", address), ["error"]);
    assert_eq!(of_arguments("taskmanager", address), ["error"]);
    assert_eq!(
        of_arguments("taskmanager", "blob.server.port=7000"),
        ["warning"]
    );
    assert!(of_arguments("taskmanager", "-D, blob.server.port=7000").is_empty());
    assert!(of_arguments("standalone-job", address).is_empty());

    let task_manager = deployment("taskmanager", address, &[]);
    let controller = task_manager.replace(
        "apps/v1\nkind: Deployment",
        "v1\nkind: ReplicationController",
    );
    assert_eq!(findings(&controller), ["error"]);
    assert!(findings(&task_manager.replace("image: flink", "image: port/flink")).is_empty());
}

#[test]
fn one_overlay_does_not_hide_the_mistakes_of_another() {
    let job_manager = deployment("jobmanager", "", &[MOUNTS_CONFIG]);
    let base = format!("{CONFIG_MAP}---\n{job_manager}");
    let replacing = "resources: [../base]\nconfigMapGenerator: [{name: quay, behavior: replace}]\n";
    let with_production = |production: &str| {
        let files = [
            ("base/flink.yaml", base.as_str()),
            ("base/kustomization.yaml", "resources: [flink.yaml]\n"),
            ("dev/kustomization.yaml", replacing),
            ("production/kustomization.yaml", production),
        ];
        severities("KY008", &files)
    };
    assert_eq!(with_production("resources: [../base]\n"), ["error"]);
    assert!(with_production(replacing).is_empty());
}

#[test]
fn the_job_manager_can_set_the_port_for_jars_with_an_argument() {
    let with_arguments = |arguments: &str| {
        let job_manager = deployment("jobmanager", arguments, &[MOUNTS_CONFIG]);
        let task_manager = deployment("taskmanager", "", &[MOUNTS_CONFIG]);
        let all = [CONFIG_MAP, &job_manager, &task_manager, SERVICE].join("---\n");
        severities("MA018", &[("flink.yaml", &all)])
    };
    assert_eq!(with_arguments(""), ["warning"]);
    assert!(with_arguments("-Dblob.server.port=6124").is_empty());
}

#[test]
fn a_secret_among_the_arguments_is_no_option() {
    let task_manager = deployment("taskmanager", "-Ds3.secret-key=, hush.HUSH7=", &[]);
    assert!(severities("MA013", &[("flink.yaml", &task_manager)]).is_empty());
}
