//! The service accounts and ports of Flink's pods.

use crate::field_samples::severities;

const ACCOUNT: &str = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: heron}\n";

const DEPLOYMENT: &str = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n\
    metadata: {name: pond}\nspec:\n  flinkVersion: v1_20\n  serviceAccount: heron\n";

fn binding(subject: &str, role: &str) -> String {
    format!(
        "apiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: {{name: b}}\nsubjects: [{subject}]\nroleRef: {{name: {role}}}\n"
    )
}

fn role(resources: &str) -> String {
    let binding = binding("{kind: ServiceAccount, name: heron}", "wader");
    format!(
        "{binding}---\napiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {{name: wader}}\nrules:\n- {{apiGroups: ['', apps], resources: [{resources}], verbs: ['*']}}\n"
    )
}

fn permission_findings(manifest: &str, other_file: (&str, &str)) -> String {
    let files = [
        ("k8s/flink/job.yaml", manifest),
        ("k8s/account.yaml", ACCOUNT),
        other_file,
    ];
    severities("KY023", &files).join(",")
}

/// A Deployment of one process. `fields` are further fields of its container.
fn pods(role: &str, options: &str, fields: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {role}}}\nspec:\n  \
         selector: {{matchLabels: {{app: {role}}}}}\n  template:\n    \
         metadata: {{labels: {{app: {role}}}}}\n    spec:\n      serviceAccountName: heron\n      containers:\n      \
         - {{name: main, image: 'flink:1.20', args: [{role}], env: [{{name: FLINK_PROPERTIES, value: '{options}'}}], {fields}}}\n"
    )
}

#[test]
fn the_roles_of_an_account_can_be_anywhere_in_the_project() {
    for (name, text, expected) in [
        ("README.md", "Apply the files.".to_owned(), ""),
        ("roles/a.yaml", role("pods"), "warning"),
        ("roles/a.yaml", role("pods, deployments"), ""),
        (
            "roles/a.yaml",
            binding("{kind: ServiceAccount, name: stork}", "edit"),
            "warning",
        ),
        (
            "roles/a.yaml",
            binding("{kind: ServiceAccount, name: heron}", "edit"),
            "",
        ),
        (
            "roles/a.yaml",
            binding("{kind: Group, name: 'system:serviceaccounts'}", "edit"),
            "",
        ),
        (
            "roles/a.yaml",
            binding("{name: {{ .Values.account }} }", "edit"),
            "",
        ),
        (
            "README.md",
            "kubectl create clusterrolebinding".to_owned(),
            "",
        ),
        (
            "operator.yaml",
            "jobServiceAccount: {name: heron}".to_owned(),
            "",
        ),
    ] {
        assert_eq!(
            permission_findings(DEPLOYMENT, (name, &text)),
            expected,
            "{text}"
        );
    }
}

#[test]
fn only_a_job_manager_that_calls_the_api_server_needs_roles() {
    let with_ha = pods("jobmanager", "high-availability.type: kubernetes", "");
    for (manifest, resources, expected) in [
        (format!("{DEPLOYMENT}  mode: standalone\n"), "secrets", ""),
        (DEPLOYMENT.replace("heron", "undefined"), "secrets", ""),
        (
            format!("{DEPLOYMENT}---\n{ACCOUNT}").replace("heron", "flink"),
            "secrets",
            "",
        ),
        (pods("jobmanager", "rest.port: 8081", ""), "secrets", ""),
        (with_ha.clone(), "pods", "warning"),
        (with_ha, "configmaps", ""),
    ] {
        let found = permission_findings(&manifest, ("role.yaml", &role(resources)));
        assert_eq!(found, expected, "{manifest}");
    }
}

#[test]
fn the_api_server_refuses_some_names_of_ports() {
    for (name, expected) in [
        ("abcdefghijklmno", ""),
        ("1a", ""),
        ("'${PORT_NAME}'", ""),
        ("abcdefghijklmnop", "error"),
        ("blob_server", "error"),
        ("'8081'", "error"),
        ("a--b", "error"),
        ("rpc", "error"),
    ] {
        let ports = format!("ports: [{{name: rpc}}, {{name: {name}}}]");
        let manifest = pods("jobmanager", "rest.port: 8081", &ports);
        let found = severities("KY009", &[("pods.yaml", &manifest)]);
        assert_eq!(found.join(","), expected, "{name}");
    }
}

#[test]
fn the_service_is_checked_although_the_role_stands_in_command() {
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: pond}\n\
        spec: {selector: {app: jobmanager}, ports: [{port: 8081}]}\n";
    let [job_manager, task_manager] = ["jobmanager", "taskmanager"]
        .map(|role| pods(role, "jobmanager.rpc.address: pond", "").replace("args:", "command:"));
    let manifest = [service, &job_manager, &task_manager].join("---\n");

    let files = [("pods.yaml", manifest.as_str())];
    assert_eq!(severities("MA018", &files), ["error"]);
    assert_eq!(severities("MA017", &files), ["error", "error"]);
}
