//! Charts whose values come from Argo CD, Flux, kustomize, another chart, or `--values`.

use crate::given_files::{problems, repository, validate};
use crate::plain_pods::findings;
use crate::support::fctl;

const TEMPLATE: &str = "apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: wren}
spec:
  image: registry.example/wren:4
  flinkVersion: {{ .Values.flinkVersion }}
  serviceAccount: flink
  flinkConfiguration:
    {{- toYaml .Values.flinkConfiguration | nindent 4 }}
";
const DEFAULTS: &str =
    "flinkVersion: v1_20\nflinkConfiguration:\n  high-availability.type: kubernetes\n";
const DIRECTORY: &str = "flinkConfiguration: {high-availability.storageDir: 's3://wren/ha'}";

fn with_chart(defaults: &str, others: &[(&str, &str)]) -> String {
    let chart = [
        ("charts/wren/Chart.yaml", "name: wren"),
        ("charts/wren/values.yaml", defaults),
        ("charts/wren/templates/flink.yaml", TEMPLATE),
    ];
    findings(&[&chart, others].concat())
}

#[test]
fn an_object_can_complete_the_chart_that_it_installs() {
    let objects = [
        "kind: HelmRelease\nspec:\n  chart: {spec: {chart: ./charts/NAME}}\n  values:\n    VALUES\n    debug: false",
        "kind: Application\nspec: {source: {path: charts/NAME, helm: {valuesObject: {VALUES}}}}",
        "kind: ApplicationSet\nspec: {template: {spec: {sources: [{chart: NAME, helm: {values: \"VALUES\"}}]}}}",
        "kind: Application\nspec: {source: {path: charts/NAME/, helm: {parameters: \
         [{name: 'flinkConfiguration.high-availability\\.storageDir', value: 's3://wren/ha'}]}}}",
        "kind: Kustomization\nhelmCharts: [{name: NAME, valuesInline: {VALUES}}]",
    ];
    for object in objects {
        for (name, is_reported) in [("wren", false), ("heron", true)] {
            let text = format!("apiVersion: v1\n{object}")
                .replace("NAME", name)
                .replace("VALUES", DIRECTORY);
            let found = with_chart(DEFAULTS, &[("apps/a.yaml", &text)]);
            assert_eq!(found.contains("HA003"), is_reported, "{text}: {found}");
        }
    }
}

#[test]
fn other_files_and_charts_can_complete_a_chart() {
    let outer = "name: shop\ndependencies: [{name: wren, alias: orders}]";
    let values = format!("orders:\n  {DIRECTORY}");
    let cases: [&[(&str, &str)]; 6] = [
        &[("values.yaml.tftpl", DIRECTORY)],
        &[(
            "deploy.sh",
            r"helm install a charts/wren --set 'flinkConfiguration.high-availability\.storageDir=s3://wren/ha'",
        )],
        &[(
            "main.tf",
            r#"resource "helm_release" "a" { set { name = "flinkConfiguration.high-availability\\.storageDir" } }"#,
        )],
        &[("envs/prod.yaml", DIRECTORY)],
        &[("shop/Chart.yaml", outer), ("shop/values.yaml", &values)],
        &[
            ("Chart.yaml", outer),
            ("values.yaml", "{}"),
            ("values-prod.yaml", &values),
        ],
    ];
    for others in cases {
        assert!(
            !with_chart(DEFAULTS, others).contains("HA003"),
            "{others:?}"
        );
    }
}

#[test]
fn a_subchart_gets_the_values_of_its_alias() {
    let outer = "name: shop\ndependencies: [{name: wren, alias: orders}]";
    let found = with_chart(
        DEFAULTS,
        &[
            ("Chart.yaml", outer),
            ("values.yaml", "orders: {flinkVersion: twenty}"),
        ],
    );
    assert!(found.contains("`twenty`"), "{found}");
}

#[test]
fn a_release_can_fill_an_empty_default() {
    let defaults = format!("{DEFAULTS}  high-availability.storageDir: \"\"\n");
    let found = with_chart(&defaults, &[("charts/wren/values-prod.yaml", DIRECTORY)]);
    assert!(!found.contains("HA003"), "{found}");
}

#[test]
fn the_tag_of_a_job_does_not_replace_the_default_version() {
    let values = "image: shop/wren-flink:1.15.2\nflinkConfiguration: {execution.checkpointing.dir: 's3://wren/a'}";
    let found = with_chart(DEFAULTS, &[("charts/wren/values-prod.yaml", values)]);
    assert!(!found.contains("KY003"), "{found}");
}

#[test]
fn merged_values_are_incomplete_if_a_template_adds_options() {
    for (line, is_reported) in [
        ("", true),
        ("    high-availability.storageDir: s3://wren/ha", false),
    ] {
        let template = format!("{TEMPLATE}{line}");
        let chart = repository(&[
            ("Chart.yaml", "name: wren"),
            ("values.yaml", DEFAULTS),
            ("templates/a.yaml", &template),
        ]);
        let found = problems(&validate(chart.path(), &["--values", "values.yaml"])).concat();
        assert_eq!(found.contains("HA003"), is_reported, "{found}");
    }
}

#[test]
fn a_baseline_of_the_rendered_chart_covers_the_values_alone() {
    let directory = repository(&[
        ("prod.yaml", "flinkConfiguration: {heartbeat.timeout: soon}"),
        (
            "known",
            "# fctl baseline 1\nabc\tKY004 prod.yaml heartbeat.timeout (rendered)\n",
        ),
    ]);
    let count = |args: &[&str]| problems(&validate(directory.path(), args)).len();
    assert_eq!(count(&["prod.yaml"]), 1);
    assert_eq!(count(&["--baseline", "known", "prod.yaml"]), 0);
}

fn application(helm: &str) -> String {
    format!(
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec:\n  source:\n    path: charts/wren\n    helm:\n      {helm}\n"
    )
}

#[test]
fn a_chart_is_rendered_with_the_values_of_each_object() {
    let defaults = "flinkVersion: v1_20\nflinkConfiguration:\n  heartbeat.timeout: soon\n";
    let correct = "flinkConfiguration: {heartbeat.timeout: 60s}";
    let first = application(&format!("valuesObject: {{{correct}}}"));
    let cases = [
        ("releaseName: heron", true),
        ("values: |\n        debug: true", true),
        ("values: |\n        debug: true\n        CORRECT", false),
        ("valuesObject:\n        debug: true", true),
        ("valuesObject:\n        debug: true\n        CORRECT", false),
        ("valueFiles: [elsewhere.yaml]", false),
    ];

    for (helm, is_reported) in cases {
        let second = application(&helm.replace("CORRECT", correct));
        let found = with_chart(
            defaults,
            &[("apps/a.yaml", &first), ("apps/b.yaml", &second)],
        );
        assert_eq!(
            found.contains("KY004: with b.yaml"),
            is_reported,
            "{helm}: {found}"
        );
    }
}

#[test]
fn one_object_can_lack_an_option_that_another_one_sets() {
    let complete = application(&format!("valuesObject: {{{DIRECTORY}}}"));
    let incomplete = application("releaseName: heron");

    let found = with_chart(
        DEFAULTS,
        &[("apps/a.yaml", &complete), ("apps/b.yaml", &incomplete)],
    );
    assert_eq!(found.matches("HA003").count(), 1, "{found}");
    assert!(found.contains("HA003: with b.yaml"), "{found}");
}

#[test]
fn a_password_that_no_template_uses_is_masked() {
    let values = "env:\n- name: DB_PASSWORD\n  value: Zq8vLk2Xw9\nflinkVersion: '1.20'";
    let object = application(&format!("valuesObject:\n{values}").replace('\n', "\n        "));

    for file in [
        ("apps/a.yaml", object.as_str()),
        ("charts/wren/values-prod.yaml", values),
    ] {
        let directory = repository(&[
            ("charts/wren/Chart.yaml", "name: wren"),
            ("charts/wren/values.yaml", &format!("{DEFAULTS}env: []")),
            ("charts/wren/templates/flink.yaml", TEMPLATE),
            file,
        ]);
        let path = directory.path().to_str().expect("UTF-8");

        let report = fctl(["validate", "--recursive", path]).run().stdout;
        assert!(
            report.contains("flinkVersion: '1.20'") && !report.contains("Zq8v"),
            "{report}"
        );
    }
}

#[test]
fn the_value_files_of_an_application_are_merged_in_their_order() {
    let cases = [
        ("valueFiles: [/envs/off.yaml, /envs/on.yaml]", true),
        ("valueFiles: [values.yaml, ../../envs/on.yaml]", true),
        ("valueFiles: [/envs/on.yaml, /envs/off.yaml]", false),
        (
            "{valueFiles: [/envs/on.yaml], valuesObject: {DIRECTORY}}",
            false,
        ),
        (
            "{valueFiles: [/envs/on.yaml], parameters: [{name: a, value: b}]}",
            false,
        ),
        (
            "{valueFiles: [/envs/on.yaml], valuesObject: {parameters: a}}",
            true,
        ),
        ("valueFiles: [/envs/on.yaml, /envs/absent.yaml]", false),
    ];
    for (helm, is_reported) in cases {
        let found = with_chart(
            DEFAULTS,
            &[
                (
                    "apps/a.yaml",
                    &application(&helm.replace("DIRECTORY", DIRECTORY)),
                ),
                (
                    "envs/on.yaml",
                    "flinkConfiguration: {high-availability.type: kubernetes}",
                ),
                (
                    "envs/off.yaml",
                    "flinkConfiguration: {high-availability.type: NONE}",
                ),
            ],
        );
        assert_eq!(
            found.contains("HA003: with a.yaml"),
            is_reported,
            "{helm}: {found}"
        );
    }
}

#[test]
fn value_files_of_another_repository_are_not_known() {
    let reported = ["shop", "other"].map(|origin| {
        let object = format!(
            "apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  sources:
  - {{repoURL: shop, path: charts/wren, helm: {{valueFiles: [$own/prod.yaml]}}}}
  - {{repoURL: {origin}, ref: own}}
"
        );
        let values = "flinkConfiguration: {heartbeat.timeout: 60s}";
        with_chart(DEFAULTS, &[("a.yaml", &object), ("prod.yaml", values)]).contains("HA003")
    });
    assert_eq!(reported, [true, false]);
}

#[test]
fn a_wrong_value_in_a_value_file_is_reported_once_unless_it_is_replaced() {
    for (own_values, count) in [("debug: true", 1), ("flinkVersion: v1_20", 0)] {
        let object = application(&format!(
            "{{valueFiles: [values-prod.yaml], valuesObject: {{{own_values}}}}}"
        ));
        let found = with_chart(
            DEFAULTS,
            &[
                ("apps/a.yaml", &object),
                ("charts/wren/values-prod.yaml", "flinkVersion: twenty"),
            ],
        );
        assert_eq!(found.matches("KY009").count(), count, "{found}");
    }
}

#[test]
fn a_secret_that_a_later_file_replaces_is_not_shown() {
    let template = [TEMPLATE, "    s3.secret-key: {{ .Values.login }}"].concat();
    let directory = repository(&[
        ("charts/wren/Chart.yaml", "name: wren"),
        ("charts/wren/values.yaml", DEFAULTS),
        ("charts/wren/templates/flink.yaml", &template),
        ("app.yaml", &application("valueFiles: [/a.yaml, /b.yaml]")),
        ("a.yaml", "login: Zq8vLk2Xw9\nflinkVersion: twenty"),
        ("b.yaml", "login: Zq8vR4mNw7"),
    ]);
    let path = directory.path().to_str().expect("UTF-8");

    let report = fctl(["validate", "--recursive", path]).run().stdout;
    assert!(
        report.contains("flinkVersion: twenty") && !report.contains("Zq8v"),
        "{report}"
    );
}
