//! Manifests that another tool completes or reads.

use crate::complete_help::help;

fn pod(container: &str, others: &str) -> String {
    format!(
        "apiVersion: v1\nkind: Pod\nmetadata:\n  name: jobmanager\nspec:\n  containers:\n  - name: jobmanager\n    image: flink:1.20\n    {container}\n  {others}\n"
    )
}

#[test]
fn a_script_can_fill_in_the_arguments() {
    assert_ne!(help("MA017", &[("wren.yaml", &pod("args: []", ""))]), "");
    assert_eq!(
        help("MA017", &[("wren.yaml", &pod("args: {words}", ""))]),
        ""
    );
}

#[test]
fn a_template_can_have_the_key_of_a_config_map() {
    let pod = pod(
        "args: [jobmanager]\n    volumeMounts: [{name: flink-birds, mountPath: /birds}]",
        "volumes:\n  - name: flink-birds\n    configMap: {name: flink-birds, items: [{key: wren, path: wren}]}",
    );
    let config_map = |data| {
        format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: flink-birds\ndata:\n  {data}\n"
        )
    };
    let check = |name, data| {
        help(
            "KY013",
            &[
                ("pod.yaml", &pod),
                ("local.yaml", &config_map("lark: a")),
                ("site.yaml", &config_map(data).replace("flink-birds", name)),
            ],
        )
    };

    assert_ne!(check("flink-birds", "lark: b"), "");
    let template = "wren: |\n    host: \"{{$name}}\"";
    assert_ne!(check("flink-birds-old", template), "");
    assert_eq!(check("flink-birds", template), "");
}

#[test]
fn the_settings_of_lightbends_operator_are_no_options() {
    let check = |api| {
        let cluster = format!(
            "apiVersion: {api}\nkind: FlinkCluster\nmetadata: {{name: wren}}\nspec:\n  flinkConfiguration: {{num_taskmanagers: 3}}\n"
        );
        help("KY010", &[("wren.yaml", &cluster)])
    };

    assert_ne!(check("flinkoperator.k8s.io/v1beta1"), "");
    assert_eq!(check("lightbend.com/v1"), "");
}
