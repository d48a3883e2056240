//! The values and the pod templates of FlinkDeployments.

use crate::given_files::{repository, validate};
use crate::operator_cases::{case, cases, deployment};
use crate::plain_pods::findings;
use expect_test::{expect, expect_file};
use serde_json::Value;

pub(crate) fn yaml(object: &Value) -> String {
    serde_yaml::to_string(object).expect("YAML")
}

pub(crate) fn check(object: &Value, others: &[(&str, &str)]) -> String {
    findings(&[&[("orders.yaml", yaml(object).as_str())], others].concat())
}

/// The messages of one rule, with its infos.
fn messages(object: &Value, rule: &str) -> String {
    let directory = repository(&[("orders.yaml", &yaml(object))]);
    let report = validate(directory.path(), &["--select", rule, "orders.yaml"]).json();
    let all = report["diagnostics"].as_array().expect("findings").iter();
    all.filter_map(|finding| finding["message"].as_str())
        .collect::<Vec<_>>()
        .join("\n")
}

#[test]
fn only_the_correct_cases_have_no_finding() {
    let mut sections = Vec::new();
    for (heading, object) in cases() {
        let found = check(&object, &[]);
        assert_eq!(
            found.is_empty(),
            heading.starts_with("accepted, correct"),
            "{heading}\n{found}"
        );
        if !found.is_empty() {
            sections.push(format!("== {heading}\n{found}\n"));
        }
    }
    expect_file!["../../fixtures/operator/cases.out"].assert_eq(&sections.join("\n"));
}

#[test]
fn the_operators_defaults_can_merge_by_name() {
    let values = "defaultConfiguration:\n  flink-conf.yaml: |\n    kubernetes.operator.pod-template.merge-arrays-by-name: true\n";
    assert_eq!(
        check(
            &case("a variable replaces another"),
            &[("operator/values.yaml", values)]
        ),
        ""
    );
}

#[test]
fn a_patch_can_add_the_volume() {
    let kustomization = "resources: [orders.yaml]
patches:
- target: {kind: FlinkDeployment}
  patch: '[{op: add, path: /spec/podTemplate/spec/volumes, value: [{name: data}]}]'
";
    assert_eq!(
        check(
            &case("a mount without a volume"),
            &[("kustomization.yaml", kustomization)]
        ),
        ""
    );
}

#[test]
fn placeholders_are_not_refused() {
    let object = deployment(
        "imagePullPolicy: PULL_POLICY
job: {parallelism: '${PARALLELISM}', args: $ARGS, jarURI: 'local://${JAR}'}
podTemplate: {spec: {containers: [{MAIN, volumeMounts: [{name: data, mountPath: /data}]}], volumes: $VOLUMES}}",
    );
    assert_eq!(check(&object, &[]), "");
}

#[test]
fn a_session_job_has_the_same_types() {
    let job = "apiVersion: flink.apache.org/v1beta1
kind: FlinkSessionJob
metadata: {name: orders}
spec:
  deploymentName: shared
  job: {jarURI: 'https://repo.example/orders.jar', parallelism: '2'}
";
    expect![[r#"
        error KY009: `job.parallelism` must be a number: the API server refuses the object
          remove the quotes"#]]
    .assert_eq(&findings(&[("job.yaml", job)]));
}

#[test]
fn flink_2_takes_no_key_that_is_a_prefix() {
    let mut object = deployment(
        "flinkConfiguration:
  state.backend: rocksdb
  state.backend.incremental: 'true'
  job.autoscaler.target.utilization: '0.6'
  job.autoscaler.target.utilization.boundary: '0.2'",
    );
    assert_eq!(messages(&object, "KY025"), "");

    object["spec"]["flinkVersion"] = "v2_0".into();
    expect!["`state.backend` is a prefix of `state.backend.incremental`: operator 1.12 and later do not start Flink 2 with both"].assert_eq(&messages(&object, "KY025"));
}

#[test]
fn only_a_volume_for_jars_can_bring_a_plugin() {
    let change = "image: flink:1.19.1
flinkConfiguration: {state.checkpoints.dir: 's3://flink/checkpoints'}
podTemplate: {spec: {containers: [{MAIN, volumeMounts: [{name: a, mountPath: /data}]}], volumes: [{name: a}]}}";

    expect!["no plugin for s3:// is installed: Flink cannot open this path"]
        .assert_eq(&messages(&deployment(change), "XF004"));
    assert_eq!(
        messages(
            &deployment(&change.replace("/data", "/opt/flink/plugins/s3")),
            "XF004"
        ),
        ""
    );
}

#[test]
fn the_operators_defaults_can_have_what_is_missing() {
    for (title, option) in [
        (
            "a rollback without high availability",
            "high-availability.storageDir: s3://flink/ha\n    high-availability.type: kubernetes",
        ),
        (
            "a jar from plain HTTP",
            "user.artifacts.raw-http-enabled: true",
        ),
    ] {
        let values = format!("defaultConfiguration:\n  flink-conf.yaml: |\n    {option}\n");
        assert_eq!(
            check(&case(title), &[("operator/values.yaml", &values)]),
            ""
        );
    }
}

#[test]
fn each_object_of_a_file_has_its_own_way_to_merge() {
    let objects =
        ["variables merged by name", "a variable replaces another"].map(|title| yaml(&case(title)));
    assert!(findings(&[("all.yaml", &objects.join("---\n"))]).starts_with("warning KY024"));
}

#[test]
fn a_program_can_fill_in_the_object() {
    let script = "job = load('orders.yaml')\njob['spec']['job']['parallelism'] = 4\n";
    assert_eq!(check(&case("no parallelism"), &[("deploy.py", script)]), "");

    let template = deployment(
        "podTemplate: {spec: {containers: [{name: logs, image: null}, {name: '${NAME}'}]}}",
    );
    assert_eq!(check(&template, &[]), "");
}

#[test]
fn an_unknown_field_hides_only_what_it_can_explain() {
    let without_account = |change: &str| {
        let text = yaml(&deployment(change)).replace("  serviceAccount: flink\n", "");
        findings(&[("orders.yaml", &text)])
    };

    expect![[r#"
        error KY013: `spec.serviceAccount` is missing: the operator refuses the FlinkDeployment
          add `serviceAccount: flink`, or the account that was created for jobs
        warning KY012: there is no field `spec.persistence`: `kubectl apply` refuses the object, Helm 3 drops the field
          delete the field, or look up its name in the reference of the operator
        error KY009: `spec.ingress` has no `template`: the operator refuses the object
          add `template` with the host name of the web UI, or remove `ingress`"#]].assert_eq(&without_account(
        "persistence: true\ningress: {className: nginx}",
    ));
    assert!(!without_account("job: {serviceAccount: jobs}").contains("KY013"));
}

#[test]
fn the_required_fields_of_the_first_operators_are_not_known() {
    let text = yaml(&deployment("job: {parallelism: 1}")).replace("  serviceAccount: flink\n", "");
    let is_reported = |text: &str| findings(&[("orders.yaml", text)]).contains("KY013");

    assert!(is_reported(&text));
    assert!(!is_reported(&text.replace("v1beta1", "v1alpha1")));
}

#[test]
fn the_help_names_both_missing_directories() {
    expect![[r#"
        error HA020: `savepoint` needs a checkpoint directory: the operator refuses the FlinkDeployment
          set `state.checkpoints.dir: s3://flink/checkpoints` and `state.savepoints.dir: s3://flink/savepoints` in `spec.flinkConfiguration`, unless the operator's defaults do; S3 also needs its plugin and credentials"#]].assert_eq(&check(&deployment("job: {upgradeMode: savepoint}"), &[]));
}

#[test]
fn the_help_for_a_secret_fits_a_read_only_configuration() {
    let object = deployment("flinkConfiguration: {security.ssl.keystore-password: h7Kq2LxV9mTz}");
    expect![[r#"
        warning KY006: the value of `security.ssl.keystore-password` is a secret in clear text
          keep it out of the repository: write a placeholder that is replaced before `kubectl apply`, or use a role if the service supports that; change the value if others could read it"#]].assert_eq(&check(&object, &[]));
}

#[test]
fn very_large_pods_are_left_out() {
    let with_containers = |count| {
        let container = format!(
            "{{name: same, image: busybox, env: [{}]}},",
            "{name: A},".repeat(199)
        );
        deployment(&format!(
            "podTemplate: {{spec: {{containers: [{}]}}}}",
            container.repeat(count)
        ))
    };

    assert!(check(&with_containers(2), &[]).contains("two containers have `name: same`"));
    assert_eq!(check(&with_containers(3), &[]), "");
}

#[test]
fn a_tag_makes_a_number_of_a_quoted_value() {
    let text = yaml(&deployment("{}")).replace("parallelism: 2", "parallelism: !!int '2'");
    assert_eq!(findings(&[("orders.yaml", &text)]), "");
}

#[test]
fn the_operators_defaults_can_add_the_volume_of_a_secret() {
    let object = yaml(&deployment(
        "podTemplate: {spec: {containers: [{MAIN, volumeMounts: [{name: tls-volume, mountPath: /a}]}]}}",
    ));
    let defaults = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: flink-operator-config}\ndata:\n  flink-conf.yaml: |\n    kubernetes.secrets: tls:/tls\n    kubernetes.operator.reconcile.interval: 15 s\n";

    assert!(findings(&[("all.yaml", &object)]).contains("no volume `tls-volume`"));
    assert_eq!(
        findings(&[("all.yaml", &format!("{object}---\n{defaults}"))]),
        ""
    );
}

#[test]
fn a_session_job_or_an_unquoted_value_hides_no_fault_of_the_pods() {
    let mut object = case("a mount without a volume");
    let job = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkSessionJob\nmetadata: {name: a}\nspec: {deploymentName: b, job: {jarURI: 'https://repo.example/a.jar'}}\n";
    assert_eq!(
        findings(&[("all.yaml", &format!("{job}---\n{}", yaml(&object)))]),
        check(&object, &[])
    );

    object["spec"]["podTemplate"]["metadata"]["labels"]["shard"] = 1.into();
    assert!(check(&object, &[]).contains("but no volume"));
}

#[test]
fn only_root_can_create_a_directory() {
    let with_options = |options: &str| {
        let change = format!(
            "image: flink:1.19.1\njob: {{jarURI: 'local:///opt/flink/examples/streaming/StateMachineExample.jar'}}\nflinkConfiguration: {options}"
        );
        messages(&deployment(&change), "CP011")
    };

    expect!["no volume is mounted at /data/tmp, and in Flink's image only root can write there: the JobManager does not start"].assert_eq(&with_options("{io.tmp.dirs: /data/tmp}"));
    expect!["no volume is mounted at /data, and in Flink's image only root can write there: jobs with RocksDB fail"].assert_eq(&with_options(
        "{state.backend: rocksdb, state.backend.rocksdb.localdir: /data}",
    ));
    expect!["no volume is mounted at /data, and in Flink's image only root can write there: the job fails"].assert_eq(&with_options("{state.checkpoints.dir: 'file:///data'}"));
    for options in [
        "{io.tmp.dirs: /opt/flink/tmp}",
        "{state.backend.rocksdb.localdir: /data}",
        "{io.tmp.dirs: /data/tmp}\npodTemplate: {spec: {containers: [{MAIN, volumeMounts: [{name: a, mountPath: /data}]}], volumes: [{name: a}]}}",
    ] {
        assert_eq!(with_options(options), "", "{options}");
    }
}

#[test]
fn the_variables_of_the_ingress_do_not_make_a_template() {
    let mut object = case("a mount without a volume");
    let without_ingress = check(&object, &[]);
    object["spec"]["ingress"]["template"] = "/{{namespace}}/{{name}}(/|$)(.*)".into();
    assert_eq!(check(&object, &[]), without_ingress);
}
